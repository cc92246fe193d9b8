//! A gateway without the console verifies certificates with a form at `/`.

use http::Request;
use tongguan_api::clearance::v1::comparison::Result as ComparisonResult;
use tongguan_api::clearance::v1::verify_certificate_request::Presented;
use tongguan_api::clearance::v1::{Side, Verdict, Verification, VerifyCertificateRequest};
use tongguan_rpc::Body;
use tonic::Status;

use crate::fakes::{FakePeers, FakeService, TestEnv, VIN, test_env, text_body};

const CERTIFICATE: &str = "019b40d4-2f4e-7cc3-98c1-4a1f53e3a4b4";

async fn fetch_page(env: &TestEnv, request: Request<Body>) -> (u16, String) {
    let response = env.send(request).await;
    let page = String::from_utf8(response.body().to_vec()).unwrap();
    (response.status().as_u16(), page)
}

fn submitted_form(form: &str) -> Request<Body> {
    Request::post("/")
        .header("content-type", "application/x-www-form-urlencoded")
        .body(text_body(form))
        .unwrap()
}

async fn gateway_with_verifier(
    verify: fn(VerifyCertificateRequest) -> Result<Verification, Status>,
) -> TestEnv {
    let clearance = FakeService::default().on("VerifyCertificate", verify);
    test_env(FakePeers {
        clearance,
        ..FakePeers::default()
    })
    .await
}

#[tokio::test]
async fn link_on_a_printed_certificate_opens_the_verification_form_in_the_browsers_language() {
    let env = test_env(FakePeers::default()).await;
    let request =
        Request::get(format!("/?certificate={CERTIFICATE}")).header("accept-language", "ru");

    let (status, page) = fetch_page(&env, request.body(text_body("")).unwrap()).await;

    assert_eq!(status, 200);
    assert!(
        page.contains(&format!("большой код сертификата {CERTIFICATE}")),
        "{page}"
    );
    assert!(page.contains("<form method=\"post\""));
    for external in ["http://", "https://", "src=", "<link", "<script"] {
        assert!(!page.contains(external), "{external}");
    }
}

#[tokio::test]
async fn invalid_certificate_id_in_the_url_is_not_echoed_on_the_page() {
    let env = test_env(FakePeers::default()).await;
    let request = Request::get("/?certificate=is+good")
        .body(text_body(""))
        .unwrap();

    let (status, page) = fetch_page(&env, request).await;

    assert_eq!(status, 200);
    assert!(!page.contains("is good"), "{page}");
}

#[tokio::test]
async fn submitted_form_shows_the_verdict_and_the_escaped_signed_values() {
    let env = gateway_with_verifier(|request| {
        assert_eq!(request.side(), Side::Import);
        assert_eq!(request.presented, Some(Presented::QrText("TG1:A B".into())));
        Ok(Verification {
            verdict: Verdict::Exported.into(),
            comparisons: Vec::from_iter(request.seen.map(|seen| {
                tongguan_api::clearance::v1::Comparison {
                    field: "vin".into(),
                    result: if seen.vin == VIN {
                        ComparisonResult::Agrees
                    } else {
                        ComparisonResult::Differs
                    }
                    .into(),
                    ..Default::default()
                }
            })),
            record_json: r#"{"vehicle": {"make": "<b>"}, "destination": "KE"}"#.into(),
            ..Default::default()
        })
    })
    .await;
    let form = "qr=TG1%3AA+B&side=import&colour=&vin=";

    let (status, compared) = fetch_page(&env, submitted_form(&format!("{form}{VIN}"))).await;
    let (_, not_compared) = fetch_page(&env, submitted_form(form)).await;

    assert_eq!(status, 200);
    assert!(compared.contains("green'><strong>RELEASE<"), "{compared}");
    assert!(compared.contains("&lt;b&gt;") && compared.contains("destination KE"));
    assert!(not_compared.contains("amber'><strong>CHECK FIRST<"));
}

#[tokio::test]
async fn outage_of_clearance_is_shown_as_not_checked() {
    let env = gateway_with_verifier(|_| Err(Status::unavailable("no connection"))).await;

    let (status, page) = fetch_page(&env, submitted_form("qr=TG1%3AA")).await;

    assert_eq!(status, 503);
    assert!(page.contains("amber'><strong>CHECK FIRST<"), "{page}");
}
