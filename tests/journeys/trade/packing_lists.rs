//! A packing list follows the cars of its invoice.

use serde_json::{Value, json};
use tongguan::Settings;

use super::invoices::numbered_car;
use super::office::Office;
use super::yard::items;

on_both_databases! { crate::trade::on_own_installation;
    packing_list_gains_the_car_that_takes_a_cancelled_ones_place,
    lists_for_parts_of_an_invoice_stay_apart,
}

impl Office {
    async fn take_on_for_papers<const N: usize>(&self, first_number: usize) -> [String; N] {
        let mut ids = Vec::new();
        for number in first_number..first_number + N {
            ids.push(self.take_on_for_invoice(&numbered_car(number)).await);
        }
        ids.try_into().unwrap()
    }

    async fn issue_paper(&self, request: Value) -> Value {
        self.post("/v1/papers:issue", request).await
    }

    /// The live packing lists that have this number.
    async fn find_packing_lists(&self, number: &Value) -> Vec<Value> {
        let register = self
            .get("/v1/issuedPapers?kind=packing-list&withChanges=true")
            .await;
        let mut lists = items(&register["papers"]).to_vec();
        lists.retain(|list| list["paperNumber"] == *number && list["voidTime"].is_null());
        lists
    }
}

async fn packing_list_gains_the_car_that_takes_a_cancelled_ones_place(settings: Settings) {
    let office = Office::open_for_invoices(settings).await;

    for (first_number, way) in [(1, "revise"), (4, "issue")] {
        let [kept, cancelled, new] = office.take_on_for_papers(first_number).await;
        let invoice = office
            .issue_paper(json!({ "kind": "invoice", "caseIds": [kept, cancelled] }))
            .await;
        let list = office
            .issue_paper(json!({ "kind": "packing-list", "caseIds": [kept, cancelled] }))
            .await;
        office
            .post(
                "/v1/cars:batchCancelSales",
                json!({ "caseIds": [cancelled] }),
            )
            .await;
        office
            .issue_paper(json!({ "paperId": invoice["paperId"], "caseIds": [kept, new] }))
            .await;
        let due = office.find_packing_lists(&invoice["paperNumber"]).await;
        assert!(!items(&due[0]["changes"]).is_empty(), "{due:?}");

        let both = json!({ "kind": "packing-list", "caseIds": [new, kept] });
        match way {
            "revise" => {
                office
                    .issue_paper(json!({ "paperId": list["paperId"] }))
                    .await
            }
            _ => office.issue_paper(both).await,
        };

        let lists = office.find_packing_lists(&invoice["paperNumber"]).await;
        assert_eq!(lists.len(), 1, "{way}");
        assert_eq!(items(&lists[0]["caseIds"]).len(), 2, "{way}");
        assert_eq!(lists[0]["changes"], Value::Null, "{way}");
    }
    office.server.stop().await;
}

async fn lists_for_parts_of_an_invoice_stay_apart(settings: Settings) {
    let office = Office::open_for_invoices(settings).await;
    let [first, second] = office.take_on_for_papers(1).await;
    office
        .set_paper_value(&[&first, &second], "invoice.number", "INV-7")
        .await;
    office.issue("invoice", &[&first, &second]).await;

    for id in [&first, &second] {
        assert_eq!(office.issue("packing-list", &[id]).await, "INV-7/0");
        let lists = office.find_packing_lists(&json!("INV-7")).await;
        assert!(
            lists.iter().all(|list| list["changes"].is_null()),
            "{lists:?}"
        );
    }

    assert_eq!(office.find_packing_lists(&json!("INV-7")).await.len(), 2);
    office.server.stop().await;
}
