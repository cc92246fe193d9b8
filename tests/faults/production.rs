//! Bad days on PostgreSQL: a follower is stuck, a database goes back in time, a replica lacks a setting.

mod connections;
mod silence;

use std::fs;

use tongguan::client::with_bearer;
use tongguan::journey::IssuedCertificate;
use tongguan::{Role, Suite};
use tongguan_access::{Grant, Role as Actor};
use tongguan_api::clearance::v1::export_clearance_client::ExportClearanceClient;
use tongguan_api::clearance::v1::verify_certificate_request::Presented;
use tongguan_api::clearance::v1::{self as pb, Verdict};
use tongguan_certificate::{
    Algorithm, PublicKey, StatusList, TrustBundle, Verdict as OfflineVerdict, VerifyOptions, verify,
};
use tongguan_rpc::Channel;
use tongguan_vocabulary::Clock;
use tonic::Status;

use crate::cars::Callers;
use crate::cluster::PostgresCluster;
use crate::deployment::Deployment;
use crate::fixed_address::FixedAddress;
use crate::ledger::CallLedger;
use crate::process::{fresh_folder, wait_until};

/// An installation whose databases have one address, which can lead to another server.
struct Production {
    deployment: Deployment,
    database_address: FixedAddress,
    primary: PostgresCluster,
    suite: Suite,
}

impl Production {
    async fn start(parts: &[&[Role]], variables: &[(&str, &str)]) -> Self {
        let folder = fresh_folder();
        let primary = PostgresCluster::start(&folder, "primary");
        let database_address = FixedAddress::open().await;
        database_address.forward_to(primary.host().parse().ok());

        let host = database_address.address.to_string();
        let database = async |role: Role| Some(primary.create_schema(role.name(), &host).await);
        let deployment = Deployment::start_with_variables(folder, parts, variables, database).await;
        Self {
            suite: deployment.suite(),
            deployment,
            database_address,
            primary,
        }
    }

    fn clearance(&self) -> ExportClearanceClient<Channel> {
        let channel = self
            .suite
            .routes
            .get(Role::Clearance.services()[0])
            .unwrap();
        ExportClearanceClient::new(channel.clone())
    }

    fn mint_token(&self, role: Actor) -> String {
        let grant = Grant::new("acme".parse().unwrap(), "officer").role(role);
        self.suite.access.mint_token(&grant.person())
    }

    async fn certify_car(&self, number: u32) -> IssuedCertificate {
        Callers::new(&self.deployment.suite(), &CallLedger::retrying())
            .certify_car(number)
            .await
    }

    async fn verify(&self, car: &IssuedCertificate) -> pb::Verification {
        let request = pb::VerifyCertificateRequest {
            presented: Some(Presented::QrText(car.qr_text.clone())),
            ..Default::default()
        };
        let response = self.clearance().verify_certificate(request).await;
        response.map_or_default(tonic::Response::into_inner)
    }

    async fn verify_offline(
        &self,
        car: &IssuedCertificate,
        list: &pb::StatusList,
    ) -> OfflineVerdict {
        let trust = self
            .clearance()
            .get_trust_bundle(pb::GetTrustBundleRequest {})
            .await
            .unwrap()
            .into_inner();
        let root = PublicKey::new(Algorithm::Es256, &trust.root_key).unwrap();
        let bundle = TrustBundle::open(&trust.bundle, &[root]).unwrap();

        let list = StatusList::open(&list.token, &bundle).unwrap();
        let options = VerifyOptions {
            status: Some(&list),
            ..VerifyOptions::default()
        };
        verify(
            car.qr_text.as_bytes(),
            &bundle,
            &options,
            Clock::system().now().into(),
        )
        .verdict
    }

    async fn wait_for_verdict(&self, car: &IssuedCertificate, verdict: Verdict) {
        wait_until(async || self.verify(car).await.verdict() == verdict).await;
    }

    async fn revoke(&self, car: &IssuedCertificate) {
        let request = pb::InvalidateCertificateRequest {
            certificate_id: car.certificate_id.clone(),
            reason: "the papers are forged".to_owned(),
            ..Default::default()
        };
        let request = with_bearer(&self.mint_token(Actor::LicenceOfficer), request);
        self.clearance()
            .invalidate_certificate(request)
            .await
            .unwrap();
    }

    async fn reserve(&self, car: &IssuedCertificate) -> Result<(), Status> {
        let request = pb::ReserveCertificateRequest {
            accept_test: true,
            certificate_id: car.certificate_id.clone(),
            movement: "940220260000000001".to_owned(),
            ..Default::default()
        };
        let request = with_bearer(&self.mint_token(Actor::CustomsOfficer), request);
        self.clearance()
            .reserve_certificate(request)
            .await
            .map(drop)
    }

    async fn read_status_list(&self) -> Result<pb::StatusList, Status> {
        let response = self
            .clearance()
            .get_status_list(pb::GetStatusListRequest::default())
            .await;
        response.map(tonic::Response::into_inner)
    }

    /// Lets the databases' address lead to another server, and ends the primary.
    fn switch_to(&self, server: &PostgresCluster) {
        self.database_address.forward_to(server.host().parse().ok());
        self.primary.kill();
    }

    fn remove(self) {
        let folder = self.deployment.folder.clone();
        drop(self);
        fs::remove_dir_all(folder).unwrap();
    }
}

fn has_reason(verification: &pb::Verification, code: &str) -> bool {
    let mut reasons = verification
        .decision
        .iter()
        .flat_map(|decision| &decision.reasons);
    reasons.any(|reason| reason.code == code)
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL's server binaries: tests/run all installs them"]
async fn stuck_follower_ends_good_verdicts_and_fresh_status_lists() {
    const OTHERS: &[Role] = &[
        Role::Inspection,
        Role::Maintenance,
        Role::Destinations,
        Role::Clearance,
        Role::Gateway,
    ];
    let variables = [
        (
            "TONGGUAN_CLEARANCE__SERVICE__MAX_KNOWLEDGE_AGE_SECONDS",
            "4",
        ),
        ("TONGGUAN_CLEARANCE__SERVICE__FOLLOW_INTERVAL_MS", "500"),
    ];
    let mut production = Production::start(&[&[Role::Registry], OTHERS], &variables).await;
    let (car, revoked) = tokio::join!(production.certify_car(1), production.certify_car(2));
    let usual_ttl = production.read_status_list().await.unwrap().time_to_live;

    // The registry has a new key for tokens, and clearance keeps the old one.
    production
        .deployment
        .set_variable("TONGGUAN_ACCESS__ISSUER_KEY", "rotated.p8");
    production.deployment.replace(0);
    let clearance = production.deployment.process(1);
    wait_until(async || {
        clearance
            .read_metric("tongguan_knowledge_age_seconds", &[])
            .await
            > 4
    })
    .await;

    assert_eq!(
        production.verify(&car).await.verdict(),
        Verdict::CouldNotCheck
    );
    production.revoke(&revoked).await;
    assert_eq!(
        production.verify(&revoked).await.verdict(),
        Verdict::Revoked
    );
    let list = production.read_status_list().await.unwrap();
    assert_eq!(
        production.verify_offline(&car, &list).await,
        OfflineVerdict::StaleStatus
    );
    assert_eq!(
        production.verify_offline(&revoked, &list).await,
        OfflineVerdict::Revoked
    );

    production
        .deployment
        .set_variable("TONGGUAN_ACCESS__ISSUER_KEY", "data/issuer.p8");
    production.deployment.replace(0);
    production.wait_for_verdict(&car, Verdict::Valid).await;
    wait_until(async || production.read_status_list().await.unwrap().time_to_live == usual_ttl)
        .await;
    production.remove();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL's server binaries: tests/run all installs them"]
async fn recovery_to_an_earlier_time_holds_clearance_until_the_runbook_is_done() {
    let mut production = Production::start(&[&Role::ALL], &[]).await;
    let (car, revoked) = tokio::join!(production.certify_car(1), production.certify_car(2));
    let earlier = production
        .primary
        .start_copy(&production.deployment.folder, "earlier");
    production.revoke(&revoked).await;
    let lost = production.certify_car(3).await;

    // The copy has another address, and knows nothing of the last process.
    production.deployment.replace(0);
    production.deployment.stop(0);
    production.switch_to(&earlier);
    let url = earlier
        .create_schema("unused", &earlier.host())
        .await
        .replace("unused", "clearance");
    production
        .deployment
        .set_variable("TONGGUAN_CLEARANCE__DATABASE__URL", &url);
    production.deployment.replace(0);

    assert_eq!(
        production.verify(&revoked).await.verdict(),
        Verdict::CouldNotCheck
    );
    assert!(
        production
            .reserve(&revoked)
            .await
            .unwrap_err()
            .message()
            .contains("has lost data")
    );
    assert!(
        production
            .read_status_list()
            .await
            .unwrap_err()
            .message()
            .contains("has lost data")
    );
    let external = ["restore", "--external", "--original-is-stopped"];
    let acknowledge = ["restore", "--acknowledge-loss"];
    for (command, advice) in [
        (&["doctor"][..], "--external"),
        (&acknowledge, "--external"),
        (&external, "still runs"),
    ] {
        let refusal = production.deployment.run_for_failure(command).unwrap();
        assert!(refusal.contains(advice), "{refusal}");
    }

    production.deployment.stop(0);
    assert_eq!(production.deployment.run_for_failure(&external), None);
    production.deployment.replace(0);
    assert_eq!(
        production.verify(&car).await.verdict(),
        Verdict::CouldNotCheck
    );
    production.revoke(&revoked).await;
    assert_eq!(production.deployment.run_for_failure(&acknowledge), None);

    production.wait_for_verdict(&car, Verdict::Valid).await;
    production.certify_car(4).await;
    production.deployment.replace(0);
    let verified = production.verify(&car).await;
    assert!(verified.verdict() == Verdict::Valid && !has_reason(&verified, "DATA_LOST"));
    for ended in [&revoked, &lost] {
        assert_eq!(production.verify(ended).await.verdict(), Verdict::Revoked);
    }
    production.reserve(&car).await.unwrap();
    drop(earlier);
    production.remove();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL's server binaries: tests/run all installs them"]
async fn standby_that_lacks_a_certificate_holds_the_running_services() {
    let production = Production::start(&[&Role::ALL], &[]).await;
    let car = production.certify_car(1).await;
    let late_standby = production
        .primary
        .start_copy(&production.deployment.folder, "standby");
    production.certify_car(2).await;
    // A loss of less than a second can escape.
    production.primary.execute("select pg_sleep(2)").await;

    production.switch_to(&late_standby);

    // Not even the first answers after the switch say yes.
    loop {
        assert_ne!(production.verify(&car).await.verdict(), Verdict::Valid);
        if production
            .read_status_list()
            .await
            .unwrap_err()
            .message()
            .contains("has lost data")
        {
            break;
        }
    }
    assert_eq!(
        production.verify(&car).await.verdict(),
        Verdict::CouldNotCheck
    );
    wait_until(async || {
        let report = production.deployment.run_for_failure(&["doctor"]);
        report.is_some_and(|report| report.contains("vouches for no certificate"))
    })
    .await;
    drop(late_standby);
    production.remove();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL's server binaries: tests/run all installs them"]
async fn replica_without_its_database_url_or_signing_key_does_not_start() {
    let production = Production::start(&[&Role::ALL], &[]).await;
    let deployment = &production.deployment;
    let folder = &deployment.folder;
    wait_until(async || {
        folder
            .join("data/expects-registry-on-postgres.txt")
            .exists()
    })
    .await;
    fs::create_dir(folder.join("some-keys")).unwrap();
    for key in ["root-es256.pk8", "log-ed25519.pk8"] {
        fs::copy(
            folder.join("data/clearance-keys").join(key),
            folder.join("some-keys").join(key),
        )
        .unwrap();
    }

    let without_url =
        deployment.start_replica(Role::Registry, "TONGGUAN_REGISTRY__DATABASE__URL", "");
    let without_key = deployment.start_replica(
        Role::Clearance,
        "TONGGUAN_CLEARANCE__SERVICE__KEYS",
        "some-keys",
    );

    assert!(without_url.is_none() && without_key.is_none());
    let log = fs::read_to_string(folder.join("log")).unwrap();
    assert!(log.contains("Set registry.database.url again"), "{log}");
    assert!(log.contains("issuer-es256.pk8 is missing"), "{log}");
    assert!(!folder.join("data/registry.db").exists());
    production.remove();
}
