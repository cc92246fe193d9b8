//! An inspector can say in the console's form what the car is like, and nothing passes that nobody looked at.

use serde_json::{Value, json};

use super::car::{Car, list_objections, next_number, start_platform};
use crate::console_walk::forms::{PageForm, list_forms};
use crate::pdf_text::contains_text;
use crate::platform::{INSPECTOR, Person, TO_KAZAKHSTAN, text};

const PERIODIC_INSPECTION: &str = "safety.periodic_inspection@";
const BODYS_INSPECTOR: Person = INSPECTOR.of("91654004MA8TGD012L");

impl Car<'_> {
    async fn open_inspection_form(&self) -> String {
        let path = format!(
            "/console/yard/form?category=M1&drive=ICE&fuel=PETROL&vin={}",
            self.vin()
        );
        self.platform.open_page(BODYS_INSPECTOR, &path).await
    }

    /// The form of a sound car with a valid periodic inspection, without figures and photographs.
    async fn fill_inspection_form(&self) -> PageForm {
        let mut form = read_inspection_form(&self.open_inspection_form().await);
        let vehicle = &self.data["inspection"]["vehicle"];
        form.set("engine", text(&vehicle["engine_number"]));
        form.set("colour", text(&vehicle["colour"]));
        form.set("odometer", &vehicle["odometer"]["value"].to_string());
        form.set("number", &format!("F-{}", next_number()));
        form.set("inspector", &format!("I-{}", next_number()));
        form.set(PERIODIC_INSPECTION, "CONFORMING");
        for item in self.list_checks() {
            form.set(&format!("{item}@"), "CONFORMING");
        }
        form
    }

    fn list_checks(&self) -> impl Iterator<Item = &str> {
        let findings = self.data["inspection"]["findings"].as_array().unwrap();
        findings.iter().map(|finding| text(&finding["item"]))
    }

    /// Sends the form, and returns the page that follows.
    async fn send_inspection_form(&self, mut form: PageForm) -> String {
        form.set("action", "send");
        let session = self.platform.sign_in(BODYS_INSPECTOR).await;

        let response = form.send_without_file(&session).await;
        let location = response.headers()["location"].to_str().unwrap();
        self.platform.open_page(BODYS_INSPECTOR, location).await
    }

    async fn read_inspection(&self) -> Value {
        let path = format!("/v1/inspections?vin={}", self.vin());
        self.platform.get(BODYS_INSPECTOR, &path).await["inspections"][0].take()
    }
}

fn read_inspection_form(html: &str) -> PageForm {
    let mut forms = list_forms(html, "").into_iter();
    forms
        .find(|form| form.action.starts_with("/console/yard/"))
        .unwrap()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn does_not_apply_is_offered_only_for_what_a_car_can_lack_and_passes_nothing_else() {
    let platform = start_platform(|_| {}).await;
    let mut car = Car::take_on(&platform, TO_KAZAKHSTAN).await;
    let blank = car.open_inspection_form().await;
    let mut form = car.fill_inspection_form().await;

    // A phone may have kept a form of an earlier version.
    for item in car
        .list_checks()
        .filter(|item| !item.starts_with("identity."))
    {
        form.set(&format!("{item}@"), "NOT_APPLICABLE");
    }
    let result = car.send_inspection_form(form).await;
    car.reports.push(car.read_inspection().await);

    assert_eq!(blank.matches(r#"value="NOT_APPLICABLE""#).count(), 2);
    assert!(blank.contains(r#"name="emission.obd@" value="NOT_APPLICABLE""#));
    assert!(result.contains("A person must decide") && result.contains("Not checked: Seat belts"));
    assert!(list_objections(&car.submit().await).contains(&"CN-BAN-8"));
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn report_without_figures_and_photographs_passes_and_names_what_it_lacks() {
    let platform = start_platform(|_| {}).await;
    let car = Car::take_on(&platform, TO_KAZAKHSTAN).await;
    let mut form = car.fill_inspection_form().await;
    form.set(PERIODIC_INSPECTION, "");

    let refused = car.send_inspection_form(form).await;
    let mut form = read_inspection_form(&refused);
    form.set(PERIODIC_INSPECTION, "CONFORMING");
    let result = car.send_inspection_form(form).await;
    let inspection = car.read_inspection().await;
    let print = platform
        .read_pdf(&format!(
            "/v1/inspections/{}/report.pdf",
            text(&inspection["id"])
        ))
        .await;

    assert!(refused.contains("Still missing"));
    assert_eq!(refused.matches("No photograph yet").count(), 8);
    assert_eq!(inspection["verdict"], "VERDICT_PASSED");
    assert!(result.contains("Not measured, because the periodic inspection is valid"));
    assert!(result.contains("The vehicle from the front left") && !result.contains("front_left"));
    assert!(contains_text(&print, "未测量：轮胎花纹深度"), "{print:?}");
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn form_asks_who_is_at_fault_for_a_difference_and_stores_a_car_that_differs() {
    let platform = start_platform(|_| {}).await;

    for (input, value, check, shown, ban) in [
        (
            "engine",
            "ZZ99887766",
            "identity.engine_number@",
            "ZZ99887766",
            "CN-BAN-5",
        ),
        (
            "colour",
            "E",
            "identity.appearance@",
            "Colour: red",
            "CN-BAN-8",
        ),
    ] {
        let mut car = Car::take_on(&platform, TO_KAZAKHSTAN).await;
        let mut form = car.fill_inspection_form().await;
        form.set(input, value);

        let question = car.send_inspection_form(form).await;
        let mut form = read_inspection_form(&question);
        form.set(check, "NONCONFORMING");
        let result = car.send_inspection_form(form).await;
        let inspection = car.read_inspection().await;
        car.reports.push(inspection.clone());

        assert!(
            question.contains("does the car differ from it?")
                && !question.contains("Still missing")
        );
        assert!(question.contains(&format!("href=\"#{check}\"")));
        assert!(result.contains(shown), "{result}");
        assert_eq!(inspection["verdict"], "VERDICT_FAILED");
        // The body does not learn the registered value.
        assert_eq!(inspection["differences"][0]["reported"], json!(value));
        assert_eq!(inspection["differences"][0]["registered"], Value::Null);
        assert!(list_objections(&car.submit().await).contains(&ban));
    }
    platform.stop().await;
}
