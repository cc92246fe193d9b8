//! Verifies certificates where cars leave and where they arrive: with the command line, over REST and as the web page does.

use serde_json::{Value, json};
use tongguan_access::Role;
use tongguan_api::clearance::v1 as clearance;

use crate::test_server::TestServer;
use crate::verified::{DOUBT, NOW, VerifierEnv, assert_output};

/// Verifies over REST, as the page at `/` does.
async fn verify_over_rest(test_server: &TestServer, request: Value) -> Value {
    let client = reqwest::Client::new();
    let address = format!("{}/v1/certificates:verify", test_server.address);
    let response = client.post(address).body(request.to_string()).send().await;
    serde_json::from_str(&response.unwrap().text().await.unwrap()).unwrap()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn genuine_certificate_of_another_car_is_reported_as_other_car() {
    let env = VerifierEnv::with_cars(1).await;
    let issued = env.test_server.certify(&env.dossiers[0]).await.certificate;
    let file = env.fetch_certificate(&issued.certificate_id, "files");
    let picture = format!("{file}.png");
    let server = ["--server", &*env.test_server.address];
    let offline = ["--offline", "--bundle", "files"];

    for trust_arguments in [&server[..], &offline] {
        let other = [
            trust_arguments,
            &["--vin", "LSVAU2A37N2100006", "--colour", "белый"],
        ]
        .concat();
        let (code, output) = env.run_verify(&picture, NOW, &other);
        assert!(
            output
                .starts_with("OTHER_CAR (other_car)\nGenuine certificate, but not for this car.\n"),
            "{output}"
        );

        let mut lines = output.lines().skip(2);
        let signed = lines.next().unwrap();
        assert!(signed.starts_with("signed for       LSV"), "{output}");
        let seen = lines.next().unwrap();
        assert!(
            seen.starts_with("in front of you  LSVAU2A37N2100006"),
            "{output}"
        );
        assert_output((code, output), 1, "DIFFERS");

        let same = [
            trust_arguments,
            &["--vin", env.dossiers[0].vehicle.vin.as_str()],
        ]
        .concat();
        assert_output(
            env.run_verify(&picture, NOW, &same),
            DOUBT,
            "Genuine, and the car agrees.",
        );
    }
    env.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn certificate_already_used_for_export_is_accepted_at_the_importing_border() {
    let env = VerifierEnv::with_cars(1).await;
    let test_server = &env.test_server;
    let issued = test_server.certify(&env.dossiers[0]).await.certificate;
    let import = ["--side", "import", "--server", &*test_server.address];

    let early = env.run_verify(&issued.qr_text, NOW, &import);
    assert_output(early, 1, "NOT_EXPORTED (not_exported)\n");

    let reserve = clearance::ReserveCertificateRequest {
        accept_test: true,
        certificate_id: issued.certificate_id.clone(),
        movement: "310120260000000001".into(),
        ..Default::default()
    };
    let reserve = test_server.request_as(Role::CustomsOfficer, reserve);
    let reservation = test_server.clearance().reserve_certificate(reserve).await;

    let consume = clearance::ConsumeCertificateRequest {
        accept_test: true,
        certificate_id: issued.certificate_id.clone(),
        reservation_id: reservation.unwrap().into_inner().reservation_id,
        ..Default::default()
    };
    let consume = test_server.request_as(Role::CustomsOfficer, consume);
    test_server
        .clearance()
        .consume_certificate(consume)
        .await
        .unwrap();

    let (code, output) = env.run_verify(&issued.qr_text, NOW, &import);
    assert!(output.starts_with("EXPORTED (exported)\n"), "{output}");
    assert_output(
        (code, output),
        DOUBT,
        "under declaration “310120260000000001”\n",
    );
    assert_output(env.verify_online(&issued.qr_text), 1, "USED (used)\n");

    let request = json!({"qrText": issued.qr_text, "side": "SIDE_IMPORT"});
    let response = verify_over_rest(test_server, request).await;
    assert_eq!(response["verdict"], "VERDICT_EXPORTED");
    assert_eq!(
        response["export"]["declarationNumber"],
        "310120260000000001"
    );

    let picture = format!(
        "{}.png",
        env.fetch_certificate(&issued.certificate_id, "files")
    );
    let offline = ["--side", "import", "--offline", "--bundle", "files"];
    let output = env.run_verify(&picture, NOW, &offline);
    assert_output(output, 4, "\nExported or already presented: ask online.\n");
    env.stop().await;
}
