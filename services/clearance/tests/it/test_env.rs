//! Clearance in process with its peers, callers with tokens, and sample documents.

use std::time::Duration;

use tokio_stream::StreamExt as _;
use tongguan_access::{Access, Grant, Role};
use tongguan_api::clearance::v1 as pb;
use tongguan_api::clearance::v1::export_clearance_client::ExportClearanceClient;
use tongguan_api::clearance::v1::export_trade_client::ExportTradeClient;
use tongguan_api::common::v1::Problem;
use tongguan_api::destinations::v1::{Effect, Outcome, RuleVerdict};
use tongguan_api::google::r#type::Date;
use tongguan_clearance::{Config, Error, serve};
use tongguan_rpc::{Channel, Tasks};
use tongguan_storage::{Database, on};
use tongguan_testkit::noon;
use tongguan_vocabulary::{Clock, ClockAndIds, Ids};
use tonic::{Request, Response, Status, Streaming};

use crate::peers::{MockPeers, verdict_with_unmet_rule};

pub(crate) const VIN: &str = "LSVWY4180KN246094";
pub(crate) const EXPORTER_CODE: &str = "91310000MA1FL0AB1X";
pub(crate) const EXPORTER_NAME: &str = "上海某某汽车贸易有限公司";
pub(crate) const CODE: &str = "8703234110";

pub(crate) type Client = ExportClearanceClient<Channel>;

/// Clearance on a test database, with its clock and mock peers.
pub(crate) struct TestEnv {
    pub(crate) client: Client,
    pub(crate) trade: ExportTradeClient<Channel>,
    pub(crate) clock: Clock,
    pub(crate) mock_peers: MockPeers,
    pub(crate) tenant: &'static str,
    pub(crate) access: Access,
    db: Database,
    tasks: Tasks,
}

/// A caller: name, role and organisation.
#[derive(Clone, Copy)]
pub(crate) struct TestCaller(
    pub(crate) &'static str,
    pub(crate) Role,
    pub(crate) Option<&'static str>,
);

pub(crate) const EXPORTER: TestCaller = TestCaller("wang", Role::Exporter, Some(EXPORTER_CODE));
pub(crate) const OTHER_EXPORTER: TestCaller =
    TestCaller("zhao", Role::Exporter, Some("91440300MA5DA1XX2P"));
pub(crate) const AGENT: TestCaller =
    TestCaller("market", Role::MarketplaceAgent, Some("91110105MA00AAAA1C"));
pub(crate) const OFFICER: TestCaller = TestCaller("li", Role::LicenceOfficer, None);
pub(crate) const SECOND_OFFICER: TestCaller = TestCaller("chen", Role::LicenceOfficer, None);
pub(crate) const CUSTOMS: TestCaller = TestCaller("customs-1", Role::CustomsOfficer, None);

impl TestEnv {
    pub(crate) async fn with_database(db: Database) -> Self {
        let (clock_and_ids, access) = clock_ids_and_access(Clock::fixed(noon()));
        Self::start_with_keys(db, clock_and_ids, access, MockPeers::new(VIN).0, "").await
    }

    /// Starts the service with the issuer's keys in files, which outlive it.
    pub(crate) async fn with_key_folder(
        db: Database,
        clock: Clock,
        mock_peers: MockPeers,
        keys: &str,
    ) -> Self {
        let (clock_and_ids, access) = clock_ids_and_access(clock);
        Self::start_with_keys(db, clock_and_ids, access, mock_peers, keys).await
    }

    /// Returns the configuration of the tests; the keys are in memory.
    pub(crate) fn config() -> Config {
        Config {
            keys: String::new(),
            worker_interval_ms: 5,
            watch_interval_ms: 5,
            follow_interval_ms: 5,
            pack_interval_ms: 5,
            ..Config::default()
        }
    }

    /// Starts the service with another configuration, or returns the error that prevents the start.
    pub(crate) async fn try_with_config(db: Database, config: Config) -> Result<Self, Error> {
        let (clock_and_ids, access) = clock_ids_and_access(Clock::fixed(noon()));
        Self::start(db, clock_and_ids, access, MockPeers::new(VIN).0, config).await
    }

    /// Restarts the service on the same database, with the same peers.
    pub(crate) async fn restart(&self, db: Database) -> Self {
        let clock_and_ids = ClockAndIds {
            clock: self.clock.clone(),
            ids: Ids::random(),
        };
        self.tasks.stop().await;
        Self::start_with_keys(
            db,
            clock_and_ids,
            self.access.clone(),
            self.mock_peers.clone(),
            "",
        )
        .await
    }

    async fn start_with_keys(
        db: Database,
        clock_and_ids: ClockAndIds,
        access: Access,
        mock_peers: MockPeers,
        keys: &str,
    ) -> Self {
        let config = Config {
            keys: keys.to_owned(),
            ..Self::config()
        };
        Self::start(db, clock_and_ids, access, mock_peers, config)
            .await
            .unwrap()
    }

    async fn start(
        db: Database,
        clock_and_ids: ClockAndIds,
        access: Access,
        mock_peers: MockPeers,
        config: Config,
    ) -> Result<Self, Error> {
        let peers = mock_peers.peers();
        let clock = clock_and_ids.clock.clone();
        let tasks = Tasks::new();
        let channel = serve(config, db.clone(), peers, &access, clock_and_ids, &tasks).await?;
        Ok(Self {
            client: ExportClearanceClient::new(channel.clone()),
            trade: ExportTradeClient::new(channel),
            clock,
            mock_peers,
            tenant: "acme",
            access,
            db,
            tasks,
        })
    }

    /// Stops the service.
    pub(crate) async fn stop(&self) {
        self.tasks.stop().await;
    }

    pub(crate) fn request_as<M>(&self, caller: TestCaller, message: M) -> Request<M> {
        self.request_in_tenant(self.tenant, caller, message)
    }

    pub(crate) fn request_in_tenant<M>(
        &self,
        tenant: &str,
        caller: TestCaller,
        message: M,
    ) -> Request<M> {
        let TestCaller(subject, role, organisation) = caller;
        let mut grant = Grant::new(tenant.parse().unwrap(), subject).role(role);
        grant.organisation = organisation.map(str::to_owned);
        grant.person = true;
        let mut request = Request::new(message);
        request.metadata_mut().insert(
            "authorization",
            format!("Bearer {}", self.access.mint_token(&grant))
                .parse()
                .unwrap(),
        );
        request
    }

    /// The event stream of a case, from its beginning.
    pub(crate) async fn watch_events(&self, case_id: &str) -> Streaming<pb::CaseEvent> {
        let watch = pb::WatchCasesRequest {
            case_id: case_id.into(),
            ..Default::default()
        };
        let answer = self
            .client
            .clone()
            .watch_cases(self.request_as(EXPORTER, watch))
            .await;
        answer.unwrap().into_inner()
    }

    /// Waits on the event stream until a case reaches a state.
    pub(crate) async fn wait_for_state(&self, case_id: &str, state: pb::CaseState) -> pb::Case {
        let mut events = self.watch_events(case_id).await;
        let reached = async {
            while let Some(event) = events.next().await {
                if self.get_case(case_id).await.state() == state {
                    return;
                }
                event.unwrap();
            }
        };
        let waited = tokio::time::timeout(Duration::from_mins(1), reached).await;
        let case = self.get_case(case_id).await;
        assert!(
            waited.is_ok(),
            "{case_id} is {:?}, not {state:?}",
            case.state()
        );

        case
    }

    /// Waits until a case has been parked `attempts` times.
    pub(crate) async fn wait_for_attempt(&self, case_id: &str, attempts: usize) -> pb::Case {
        let mut events = self.watch_events(case_id).await;
        let mut seen = 0;
        while seen < attempts {
            let event = tokio::time::timeout(Duration::from_mins(1), events.next())
                .await
                .unwrap()
                .unwrap()
                .unwrap();
            seen += usize::from(event.kind == "PARKED");
        }
        self.get_case(case_id).await
    }

    pub(crate) async fn get_case(&self, case_id: &str) -> pb::Case {
        let get = pb::GetCaseRequest {
            case_id: case_id.into(),
            ..Default::default()
        };
        self.client
            .clone()
            .get_case(self.request_as(EXPORTER, get))
            .await
            .unwrap()
            .into_inner()
    }

    pub(crate) async fn open_case(&self) -> String {
        self.client
            .clone()
            .open_case(self.request_as(EXPORTER, open_request(VIN)))
            .await
            .unwrap()
            .into_inner()
            .case_id
    }

    /// From now on, Kazakhstan's rule about age lacks a fact.
    pub(crate) fn make_age_rule_undetermined(&self) {
        let outcome = Outcome::Undetermined;
        let verdict = RuleVerdict::Unknown;
        let open = verdict_with_unmet_rule("KZ", outcome, "KZ-AGE-1", verdict, Effect::Prohibit);
        self.mock_peers.lock_script().verdicts[1] = open;
    }

    /// Opens a case with all its documents.
    pub(crate) async fn prepared_case(&self) -> String {
        let case_id = self.open_case().await;
        for document in required_documents() {
            self.attach_document(&case_id, document).await.unwrap();
        }
        self.wait_for_known_rule_packs().await;
        case_id
    }

    /// Waits until the service has stored the digests of the rule packs, which it does once the first case exists. It then marks
    /// all submitted cases for re-evaluation, so they would meet answers of the peers that a test changes without an event.
    pub(crate) async fn wait_for_known_rule_packs(&self) {
        const COUNT: &str = "select count(*) from followed where feed like 'pack/%'";
        let known = async {
            loop {
                let packs: i64 = on!(&self.db, |pool| sqlx::query_scalar(COUNT)
                    .fetch_one(pool)
                    .await)
                .unwrap();
                if packs > 0 {
                    return;
                }
                tokio::task::yield_now().await;
            }
        };
        tokio::time::timeout(Duration::from_mins(1), known)
            .await
            .unwrap();
    }

    pub(crate) async fn attach_document(
        &self,
        case_id: &str,
        document: pb::Document,
    ) -> Result<Response<pb::Document>, Status> {
        let attach = pb::AttachDocumentRequest {
            case_id: case_id.into(),
            document: Some(document),
            ..Default::default()
        };
        self.client
            .clone()
            .attach_document(self.request_as(EXPORTER, attach))
            .await
    }

    pub(crate) async fn submit_case(&self, case_id: &str) {
        assert_eq!(self.try_submit_as(EXPORTER, case_id).await.unwrap(), None);
    }

    /// Returns the problem of the car, if it was not submitted.
    pub(crate) async fn try_submit_as(
        &self,
        caller: TestCaller,
        case_id: &str,
    ) -> Result<Option<Problem>, Status> {
        let request = self.request_as(caller, submit_request(case_id));
        let submitted = self.trade.clone().batch_submit_cars(request).await?;
        Ok(submitted.into_inner().results.remove(0).problem)
    }

    pub(crate) async fn update_car(&self, update: pb::CarUpdate) -> Result<(), Status> {
        let request = pb::BatchUpdateCarsRequest {
            cars: vec![update],
            ..Default::default()
        };
        let updated = self
            .trade
            .clone()
            .batch_update_cars(self.request_as(EXPORTER, request))
            .await?;
        assert_eq!(updated.into_inner().results[0].problem, None);
        Ok(())
    }

    pub(crate) async fn ready_case(&self) -> String {
        let case_id = self.prepared_case().await;
        self.submit_case(&case_id).await;
        self.wait_for_state(&case_id, pb::CaseState::Ready).await;
        case_id
    }

    pub(crate) async fn create_batch(&self, case_ids: Vec<String>) -> String {
        let request = pb::FormLicenceBatchesRequest {
            case_ids,
            ..Default::default()
        };
        let mut trade = self.trade.clone();
        let formed = trade.form_licence_batches(self.request_as(EXPORTER, request));
        let mut formed = formed.await.unwrap().into_inner();

        assert!(
            formed.results.iter().all(|result| result.problem.is_none()),
            "{formed:?}"
        );
        assert_eq!(formed.batches.len(), 1);
        formed.batches.remove(0).batch_id
    }

    /// Reports the deregistration of a case's car, and returns the case.
    pub(crate) async fn deregister(&self, case_id: &str, day: Date) -> Result<pb::Case, Problem> {
        let request = deregistration_request(case_id, day);
        let mut trade = self.trade.clone();
        let reported = trade.batch_report_deregistrations(self.request_as(EXPORTER, request));

        match reported
            .await
            .unwrap()
            .into_inner()
            .results
            .remove(0)
            .problem
        {
            Some(problem) => Err(problem),
            None => Ok(self.get_case(case_id).await),
        }
    }

    /// Submits a licence batch with one case; returns the batch's id.
    pub(crate) async fn submit_new_batch(&self, case_id: &str) -> String {
        let batch_id = self.create_batch(vec![case_id.into()]).await;
        let submit = pb::SubmitLicenceBatchRequest {
            batch_id: batch_id.clone(),
            ..Default::default()
        };
        self.client
            .clone()
            .submit_licence_batch(self.request_as(EXPORTER, submit))
            .await
            .unwrap();
        batch_id
    }

    pub(crate) async fn record_licence(
        &self,
        batch_id: &str,
    ) -> Result<Response<pb::LicenceBatch>, Status> {
        self.client
            .clone()
            .record_licence(self.request_as(OFFICER, licence_request(batch_id)))
            .await
    }

    /// Returns the ids of a certified case and of its certificate.
    pub(crate) async fn certified_case(&self) -> (String, String) {
        let case_id = self.ready_case().await;
        let batch_id = self.submit_new_batch(&case_id).await;
        self.record_licence(&batch_id).await.unwrap();
        let case = self
            .wait_for_state(&case_id, pb::CaseState::Certified)
            .await;
        (case_id, case.certificate_id)
    }

    pub(crate) async fn get_certificate(&self, certificate_id: &str) -> pb::Certificate {
        let get = pb::GetCertificateRequest {
            certificate_id: certificate_id.into(),
            with_html: true,
            with_credential: true,
            with_pdf: true,
            with_sources_statement: true,
        };
        self.client
            .clone()
            .get_certificate(self.request_as(EXPORTER, get))
            .await
            .unwrap()
            .into_inner()
    }

    pub(crate) async fn reserve_certificate(
        &self,
        certificate_id: &str,
        movement: &str,
    ) -> Result<pb::Reservation, Status> {
        let reserve = pb::ReserveCertificateRequest {
            accept_test: true,
            certificate_id: certificate_id.into(),
            movement: movement.into(),
            ..Default::default()
        };
        self.client
            .clone()
            .reserve_certificate(self.request_as(CUSTOMS, reserve))
            .await
            .map(Response::into_inner)
    }

    /// The status list as it is published now.
    pub(crate) async fn status_list(
        &self,
        bundle: &tongguan_certificate::TrustBundle,
    ) -> tongguan_certificate::StatusList {
        let fetched = self
            .client
            .clone()
            .get_status_list(pb::GetStatusListRequest::default())
            .await
            .unwrap()
            .into_inner();
        tongguan_certificate::StatusList::open(&fetched.token, bundle).unwrap()
    }

    pub(crate) async fn verify(&self, qr_text: &str) -> pb::Verification {
        self.verify_with(qr_text, pb::VerifyCertificateRequest::default())
            .await
    }

    /// Verifies a QR text with the other fields of `asked`.
    pub(crate) async fn verify_with(
        &self,
        qr_text: &str,
        asked: pb::VerifyCertificateRequest,
    ) -> pb::Verification {
        let shown = pb::verify_certificate_request::Presented::QrText(qr_text.into());
        let verify = pb::VerifyCertificateRequest {
            presented: Some(shown),
            accept_test: true,
            ..asked
        };
        // The method is public: no token is needed.
        self.client
            .clone()
            .verify_certificate(verify)
            .await
            .unwrap()
            .into_inner()
    }
}

/// Returns a clock and ids, and the issuer of tokens.
fn clock_ids_and_access(clock: Clock) -> (ClockAndIds, Access) {
    let ids = Ids::random();
    let clock_and_ids = ClockAndIds { clock, ids };
    let key = tongguan_access::generate_key().unwrap();
    let access = Access::embedded(&key, clock_and_ids.clock.clone()).unwrap();
    (clock_and_ids, access)
}

pub(crate) fn date(year: i32, month: i32, day: i32) -> Date {
    Date { year, month, day }
}

pub(crate) fn open_request(vin: &str) -> pb::OpenCaseRequest {
    pb::OpenCaseRequest {
        vin: vin.into(),
        destination: "KZ".into(),
        exporter: Some(pb::Exporter {
            code: EXPORTER_CODE.into(),
            name: EXPORTER_NAME.into(),
            kind: pb::exporter::Kind::Trading.into(),
            filing_valid_until: Some(date(2026, 12, 31)),
        }),
        trip: Some(pb::Trip {
            arrival: Some(date(2026, 4, 10)),
            entry_mode: "land".into(),
            commodity_code: CODE.into(),
            value_usd: 9_800,
            ..Default::default()
        }),
        ..Default::default()
    }
}

pub(crate) fn submit_request(case_id: &str) -> pb::BatchSubmitCarsRequest {
    pb::BatchSubmitCarsRequest {
        case_ids: vec![case_id.into()],
        ..Default::default()
    }
}

pub(crate) fn deregistration_request(
    case_id: &str,
    day: Date,
) -> pb::BatchReportDeregistrationsRequest {
    pb::BatchReportDeregistrationsRequest {
        request_id: String::new(),
        case_ids: vec![case_id.into()],
        date: Some(day),
        document: "注销 000001".into(),
    }
}

pub(crate) fn licence_request(batch_id: &str) -> pb::RecordLicenceRequest {
    pb::RecordLicenceRequest {
        batch_id: batch_id.into(),
        licence_number: "26-AB-100001".into(),
        issuer: "上海市商务委员会".into(),
        issued: Some(date(2026, 3, 2)),
        quantity: 1,
        simulated: true,
        ..Default::default()
    }
}

pub(crate) fn test_document(kind: pb::document::Kind) -> pb::Document {
    pb::Document {
        kind: kind.into(),
        sha256: format!("{:02x}", kind as i32).repeat(32),
        issued: Some(date(2026, 2, 20)),
        sealed: true,
        ..Default::default()
    }
}

/// Returns the five documents that every application needs, consistent with the registry.
pub(crate) fn required_documents() -> Vec<pb::Document> {
    use pb::document::Kind;
    let car = pb::Statements {
        owner_name: EXPORTER_NAME.into(),
        vins: vec![VIN.into()],
        brand: "大众".into(),
        model: "SVW71811".into(),
        ..Default::default()
    };
    let contract = pb::Statements {
        after_sales_terms: Some(true),
        destination: "KZ".into(),
        language: "zh".into(),
        ..car.clone()
    };
    let certificate = pb::Statements {
        first_registered: Some(date(2021, 3, 15)),
        transfer_pending_export: Some(date(2026, 2, 20)),
        engine_number: "CLS123456".into(),
        ..car.clone()
    };
    vec![
        pb::Document {
            statements: Some(contract),
            ..test_document(Kind::Contract)
        },
        pb::Document {
            statements: Some(certificate),
            ..test_document(Kind::RegistrationCertificate)
        },
        pb::Document {
            number: "R-2026-1".into(),
            statements: Some(car),
            ..test_document(Kind::InspectionReport)
        },
        test_document(Kind::InspectionBodyDeclaration),
        test_document(Kind::DestinationStandardDeclaration),
    ]
}
