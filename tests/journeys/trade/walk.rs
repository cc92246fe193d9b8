//! Changes sales in a seeded random order, with signatures, slips, hang-ups, outages and days that
//! pass, and keeps a ledger of its own.
//!
//! `TONGGUAN_TEST_SEED` chooses the order, and `TONGGUAN_TEST_ROUNDS` how often each step is taken.

mod calendar;
mod checks;
mod clerk;
mod ledger;
mod signatures;
mod slips;

use rand::rngs::StdRng;
use rand::seq::{IteratorRandom, SliceRandom};
use rand::{RngExt, SeedableRng};
use serde_json::{Value, json};
use tongguan::Settings;
use tongguan_testkit::read_number;

use super::office::{CLERK, Office, refusal_of, text, vin_of};
use super::outage::FlakyRegistry;
use super::yard::{eventually, items, yard_car, yard_car_under_other_vin};
use ledger::{Ledger, LedgerCar, LedgerContract};
use signatures::PaperStep;
use slips::Slip;

on_both_databases! { crate::trade::on_own_installation;
    changed_sales_agree_with_a_ledger_and_reach_their_end,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Trouble {
    None,
    HangUp,
    Outage,
    SimultaneousInvoice,
}

#[derive(Debug, Clone, Copy)]
enum Step {
    Cancel(Trouble),
    Move(Trouble),
    RefusedMove,
    CorrectVin,
    Reprice,
    Revise,
    Void,
    SwapInvoicedCar,
    FollowTasks,
    Slip(Slip),
    Paper(PaperStep),
    /// Eight days pass while a car with an old report is READY.
    LetReportAge,
    /// The office is closed for twelve days, in which certificates expire.
    CloseOffice,
}

const STEPS: [Step; 30] = [
    Step::Paper(PaperStep::Sign),
    Step::Paper(PaperStep::Reprice),
    Step::Paper(PaperStep::VoidContract),
    Step::Paper(PaperStep::ReviseAfterLicence),
    Step::Paper(PaperStep::ChangeBuyer),
    Step::Paper(PaperStep::WithdrawAfterSalesTerms),
    Step::Paper(PaperStep::Flood),
    Step::LetReportAge,
    Step::CloseOffice,
    Step::SwapInvoicedCar,
    Step::Slip(Slip::ExtraDigit),
    Step::Slip(Slip::WrongExit),
    Step::Slip(Slip::OutOfBatch),
    Step::Slip(Slip::SecondMove),
    Step::CorrectVin,
    Step::Cancel(Trouble::None),
    Step::Cancel(Trouble::HangUp),
    Step::Cancel(Trouble::Outage),
    Step::Cancel(Trouble::SimultaneousInvoice),
    Step::Move(Trouble::None),
    Step::Move(Trouble::HangUp),
    Step::Move(Trouble::Outage),
    Step::Move(Trouble::SimultaneousInvoice),
    Step::RefusedMove,
    Step::Reprice,
    Step::Revise,
    Step::Void,
    Step::FollowTasks,
    Step::FollowTasks,
    Step::FollowTasks,
];
const CARS: usize = 4;
/// More tasks than any car needs, even one that is left behind by all others.
const MAX_TASKS: usize = 10 * CARS;

struct Walk {
    office: Office,
    registry: FlakyRegistry,
    contracts: [String; 2],
    ledger: Ledger,
    random: StdRng,
    /// The steps so far, each with its car.
    taken: Vec<(Step, usize)>,
    /// Makes the numbers of licences and declarations.
    last_number: u32,
    /// The highest number of a yard car whose VIN or report is in use.
    last_yard_number: usize,
}

async fn changed_sales_agree_with_a_ledger_and_reach_their_end(settings: Settings) {
    let mut walk = Box::pin(Walk::start(
        settings,
        read_number("TONGGUAN_TEST_SEED").unwrap_or(1),
    ))
    .await;

    for _ in 0..read_number("TONGGUAN_TEST_ROUNDS").unwrap_or(1) {
        let mut steps = STEPS;
        steps.shuffle(&mut walk.random);
        for step in steps {
            Box::pin(walk.take(step)).await;
        }
    }

    Box::pin(walk.finish()).await;
}

impl Walk {
    /// Begins with licensed cars on one invoice, and a second contract.
    async fn start(settings: Settings, seed: u64) -> Self {
        let (office, registry) = FlakyRegistry::open_office(settings).await;
        office.set_company_clauses("Parts for a year.").await;
        let (_, ids) = office.sell_cars::<CARS>().await;
        let mut terms = office
            .get(&format!("/v1/contracts/{}", office.contract_id))
            .await;
        terms["number"] = json!("HT-2026-0002");
        terms["buyer"]["name"] = json!("Second LLP");
        let second = office
            .post("/v1/contracts", json!({ "contract": terms }))
            .await;

        let mut ledger = Ledger::default();
        for buyer in [&Office::contract_terms()["buyer"], &second["buyer"]] {
            ledger.contracts.push(LedgerContract {
                buyer: text(&buyer["name"]),
                has_after_sales_terms: true,
                last_scan: None,
            });
        }
        for (number, id) in (1..).zip(&ids) {
            ledger.cars.push(LedgerCar {
                number,
                vin: vin_of(&yard_car(number)).to_owned(),
                case_id: id.clone(),
                contract: Some(0),
                price: 9400.5,
                invoice: None,
                has_left: false,
                sample: yard_car(number),
                is_flooded: false,
            });
        }
        ledger.note_invoice(&office.review_invoices().await[0], &ids);

        Self {
            contracts: [office.contract_id.clone(), text(&second["contractId"])],
            office,
            registry,
            ledger,
            random: StdRng::seed_from_u64(seed),
            taken: Vec::new(),
            last_number: 0,
            last_yard_number: CARS,
        }
    }

    async fn take(&mut self, step: Step) {
        let in_china = (0..CARS).filter(|index| !self.ledger.cars[*index].has_left);
        let index = in_china.choose(&mut self.random).unwrap();
        self.sell_if_unsold(index).await;
        self.read_settled_car(index).await;
        let car = self.ledger.cars[index].clone();
        self.taken.push((step, index));

        match step {
            Step::Cancel(trouble) => self.end_billed_sale(index, None, trouble).await,
            Step::Move(trouble) => {
                self.end_billed_sale(index, car.contract.map(|contract| 1 - contract), trouble)
                    .await;
            }
            Step::RefusedMove => self.move_at_impossible_price(&car).await,
            Step::Reprice => self.reprice(index).await,
            Step::Slip(slip) => Box::pin(self.slip_and_correct(slip, index)).await,
            Step::Paper(step) => Box::pin(self.change_signed_paper(step, index)).await,
            Step::LetReportAge => Box::pin(self.let_report_age(index)).await,
            Step::CloseOffice => Box::pin(self.close_office(index)).await,
            Step::CorrectVin => self.correct_vin(index, |car| car).await,
            Step::SwapInvoicedCar => self.swap_invoiced_car(index).await,
            Step::Revise => self.revise_if_due(index).await,
            Step::Void => self.void_invoice(index).await,
            Step::FollowTasks => {
                for _ in 0..self.random.random_range(2..7) {
                    // Two cars stay in China, so that there are sales left to change.
                    let may_leave = self.ledger.cars.iter().filter(|car| !car.has_left).count() > 2;
                    if may_leave
                        || self.read_settled_car(index).await["nextStep"]["action"]
                            != "TASK_ACTION_ENTER_EXIT"
                    {
                        self.follow_task(index).await;
                    }
                }
            }
        }
        self.check_register().await;
        Box::pin(self.check_cars()).await;
    }

    async fn check_register(&self) {
        eventually(async || {
            self.ledger
                .compare(&self.office.review_invoices().await)
                .map_err(|fault| format!("{fault} after {:?}", self.taken))
        })
        .await;
    }

    async fn reprice(&mut self, index: usize) {
        let price: u32 = self.random.random_range(8_000..12_000);
        let car = &mut self.ledger.cars[index];
        self.office
            .set_price(&car.case_id, &price.to_string())
            .await;
        car.price = price.into();
    }

    /// Moves a car to the other contract, so that it passes every step again.
    async fn begin_new_sale(&mut self, index: usize) {
        let contract = self.ledger.cars[index]
            .contract
            .map(|contract| 1 - contract);
        self.end_billed_sale(index, contract, Trouble::None).await;
    }

    async fn sell_if_unsold(&mut self, index: usize) {
        if self.ledger.cars[index].contract.is_none() {
            self.end_sale(index, Some(0), Trouble::None).await;
        }
    }

    /// The cases under a car's contract that have no invoice.
    fn list_unbilled_cases(&self, index: usize) -> Vec<String> {
        let contract = self.ledger.cars[index].contract;
        self.ledger
            .cars
            .iter()
            .filter(|car| car.contract == contract && car.invoice.is_none())
            .map(|car| car.case_id.clone())
            .collect()
    }

    async fn void_invoice(&mut self, index: usize) {
        let Some(number) = self.ledger.cars[index].invoice.clone() else {
            return;
        };
        self.office
            .post(
                &format!("/v1/issuedPapers/{}:void", self.ledger.invoices[&number]),
                json!({ "reason": "by mistake" }),
            )
            .await;
        for car in &mut self.ledger.cars {
            car.invoice.take_if(|invoice| *invoice == number);
        }
    }

    async fn revise_if_due(&self, index: usize) {
        let car = &self.ledger.cars[index];
        let task = self.office.car(&car.case_id).await["revisionTask"].take();
        if task["action"] == "TASK_ACTION_REVISE_PAPERS" {
            let paper_id = &self.ledger.invoices[car.invoice.as_ref().unwrap()];
            self.office
                .post("/v1/papers:issue", json!({ "paperId": paper_id }))
                .await;
        }
    }

    /// Cancels a sale, and puts a new one in its place on the invoice.
    async fn swap_invoiced_car(&mut self, index: usize) {
        let car = self.ledger.cars[index].clone();
        self.end_sale(index, None, Trouble::None).await;
        self.end_sale(index, car.contract, Trouble::None).await;

        // An invoice that had no other car is void.
        let others = self.ledger.cars.iter();
        let mut ids: Vec<&String> = others
            .filter(|other| other.invoice.is_some() && other.invoice == car.invoice)
            .map(|other| &other.case_id)
            .collect();
        let Some(number) = car.invoice.filter(|_| !ids.is_empty()) else {
            return;
        };

        ids.push(&self.ledger.cars[index].case_id);
        let revision = json!({ "paperId": self.ledger.invoices[&number], "caseIds": ids });
        self.office.post("/v1/papers:issue", revision).await;
        self.ledger.cars[index].invoice = Some(number);
    }

    fn take_unused_yard_number(&mut self) -> usize {
        self.last_yard_number += 1;
        self.last_yard_number
    }

    /// Corrects a VIN, has the car inspected under it, and revises its invoice.
    async fn correct_vin(&mut self, index: usize, edit_report: impl FnOnce(Value) -> Value) {
        let unused_number = self.take_unused_yard_number();
        let right = edit_report(yard_car_under_other_vin(index + 1, unused_number));
        let (office, car) = (&self.office, &mut self.ledger.cars[index]);
        let mistyped = std::mem::replace(&mut car.vin, vin_of(&right).to_owned());
        car.sample = right.clone();

        office
            .post(
                &format!("/v1/vehicles/{mistyped}:deregister"),
                json!({ "date": office.day_after(0), "reason": "OTHER" }),
            )
            .await;
        let known = json!({ "statusLetters": ["A"], "transfer": right["transfer"] });
        office
            .post(
                "/v1/vehicles:batchRegister",
                json!({ "vehicles": [right["vehicle"]], "known": [known] }),
            )
            .await;
        let request = json!({ "vin": car.vin, "revokeCertificate": true });
        car.case_id = text(
            &office
                .post(&format!("/v1/cars/{}:correctVin", car.case_id), request)
                .await["caseId"],
        );

        office.inspect(&right).await;
        self.revise_if_due(index).await;
    }

    /// Ends a sale that has an invoice, or is just getting one.
    async fn end_billed_sale(
        &mut self,
        index: usize,
        next_contract: Option<usize>,
        trouble: Trouble,
    ) {
        if trouble == Trouble::SimultaneousInvoice {
            self.void_invoice(index).await;
        } else if self.ledger.cars[index].invoice.is_none() {
            let ids = self.list_unbilled_cases(index);
            let invoice = self
                .office
                .post(
                    "/v1/papers:issue",
                    json!({ "kind": "invoice", "caseIds": ids }),
                )
                .await;
            self.ledger.note_invoice(&invoice, &ids);
        }
        self.end_sale(index, next_contract, trouble).await;
    }

    /// Cancels a car's sale, or moves the car to another contract.
    async fn end_sale(&mut self, index: usize, next_contract: Option<usize>, trouble: Trouble) {
        let (office, id) = (&self.office, self.ledger.cars[index].case_id.clone());
        let call = match next_contract {
            None => office.post("/v1/cars:batchCancelSales", json!({ "caseIds": [id] })),
            Some(contract) => {
                let request = json!({ "contractId": self.contracts[contract], "cars": [{ "caseId": id }], "revokeCertificate": true });
                office.post("/v1/cars:batchMove", request)
            }
        };

        match trouble {
            Trouble::None => drop(call.await),
            Trouble::Outage => drop(self.registry.while_down(call).await),
            // The caller leaves as soon as the first write shows.
            Trouble::HangUp => {
                let first_write = async {
                    while !matches!(
                        office.get(&format!("/v1/cases/{id}")).await["state"].as_str(),
                        Some("CASE_STATE_WITHDRAWN" | "CASE_STATE_INVALIDATED")
                    ) {}
                };
                futures::future::select(Box::pin(call), Box::pin(first_write)).await;
            }
            Trouble::SimultaneousInvoice => {
                let ids = self.list_unbilled_cases(index);
                let issuing = office.post_as(
                    CLERK,
                    "/v1/papers:issue",
                    json!({ "kind": "invoice", "caseIds": ids }),
                );
                let delay = self.random.random_range(0..10);
                let ending = async {
                    for _ in 0..delay {
                        office.get("/v1/company").await;
                    }
                    call.await
                };
                let (invoice, _) = tokio::join!(issuing, ending);
                if refusal_of(&invoice) != "PAPER_NOT_OFFERED" {
                    self.ledger.note_invoice(&invoice, &ids);
                }
            }
        }

        let car = &mut self.ledger.cars[index];
        car.contract = next_contract;
        car.invoice = None;
        let open = office.get(&format!("/v1/cars?vins={}", car.vin)).await["cars"][0].clone();
        assert_eq!(
            open["contractId"],
            json!(next_contract.map(|contract| &self.contracts[contract]))
        );
        car.case_id = open["caseId"].as_str().map_or(id, str::to_owned);
    }

    async fn move_at_impossible_price(&self, car: &LedgerCar) {
        let read_state = async || {
            let stored = self.office.car(&car.case_id).await;
            (
                ["caseState", "certificateState", "batchId", "price"]
                    .map(|field| stored[field].clone()),
                self.office.review_invoices().await,
            )
        };
        let before = read_state().await;

        let request = json!({ "contractId": self.contracts[1 - car.contract.unwrap()], "cars": [{ "caseId": car.case_id, "price": "9400.555" }], "revokeCertificate": true });
        let response = self
            .office
            .post_as(CLERK, "/v1/cars:batchMove", request)
            .await;

        assert_eq!(
            response["results"][0]["problem"]["reason"],
            "ERROR_REASON_INVALID_FIELDS"
        );
        assert_eq!(read_state().await, before);
    }

    /// Takes every car to its deregistration by its tasks alone.
    async fn finish(mut self) {
        for index in 0..CARS {
            self.sell_if_unsold(index).await;
        }
        let mut busy: Vec<usize> = (0..CARS).collect();
        for _ in 0..MAX_TASKS {
            for index in std::mem::take(&mut busy) {
                if self.follow_task(index).await {
                    busy.push(index);
                }
            }
        }
        for index in 0..CARS {
            self.revise_if_due(index).await;
        }

        assert_eq!(
            items(&self.office.get("/v1/cars?stage=STAGE_DONE").await["cars"]).len(),
            CARS
        );
        self.check_register().await;
        for invoice in self.office.review_invoices().await {
            assert_eq!(invoice["changes"], Value::Null);
        }
        self.office.server.stop().await;
        self.registry.stop().await;
    }
}
