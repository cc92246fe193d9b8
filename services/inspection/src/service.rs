//! Use cases of the inspection intake. Each feature has a small service of its own, with only what it uses.

mod anomalies;
mod bodies;
mod callers;
mod car_findings;
mod catalogues;
mod compare;
mod drafts;
mod evidence;
mod failed_inspection_bans;
mod form;
mod inspections;
mod intake;
mod paging;
mod referrals;
mod report_pdf;
mod retest;
mod rights;
mod supervision;
mod upload;
mod validation;
mod vin_plate;
mod watch;

use std::sync::Arc;

use tokio::sync::Semaphore;
use tongguan_files::FileStore;
use tongguan_papers::ConfiguredLibrary;
use tongguan_rpc::Tasks;
use tongguan_storage::StreamWatch;
use tongguan_vocabulary::ClockAndIds;

use self::anomalies::Anomalies;
use self::bodies::Bodies;
use self::callers::Callers;
use self::car_findings::Findings;
use self::catalogues::Standards;
use self::drafts::Drafts;
use self::evidence::EvidenceFiles;
use self::failed_inspection_bans::FailureBans;
use self::form::Forms;
use self::inspections::Inspections;
use self::intake::Intake;
use self::referrals::Referrals;
use self::report_pdf::ReportPrinter;
use self::rights::Rights;
use self::supervision::Supervision;
use self::validation::ReportValidator;
use self::vin_plate::PlateReader;
use self::watch::Events;
use crate::config::Config;
use crate::domain::catalogue::CatalogueVersions;
use crate::error::Error;
use crate::peers::RegistryClient;
use crate::store::Store;

pub(crate) use anomalies::ReviewRequest;
pub(crate) use bodies::InspectionBodyChangeRequest;
pub(crate) use car_findings::{DismissRequest, InspectionHistories};
pub(crate) use drafts::DraftRow;
pub(crate) use evidence::EvidenceFile;
pub(crate) use form::{FormRequest, InspectionForm};
pub(crate) use inspections::WithdrawRequest;
pub(crate) use intake::SubmitRequest;
pub(crate) use rights::CallerWithToken;
use rights::check_caller_may_act_for_body;
pub(crate) use upload::UploadHeader;
pub(crate) use vin_plate::PlateReading;
pub(crate) use watch::POLL_INTERVAL;

/// The features that the handlers and the background tasks call.
#[derive(Clone)]
pub(crate) struct Service {
    pub(crate) standards: Arc<Standards>,
    pub(crate) failure_bans: Arc<FailureBans>,
    pub(crate) supervision: Arc<Supervision>,
    pub(crate) bodies: Arc<Bodies>,
    pub(crate) inspections: Arc<Inspections>,
    pub(crate) anomalies: Arc<Anomalies>,
    pub(crate) findings: Arc<Findings>,
    pub(crate) intake: Arc<Intake>,
    pub(crate) drafts: Arc<Drafts>,
    pub(crate) forms: Arc<Forms>,
    pub(crate) evidence: Arc<EvidenceFiles>,
    pub(crate) plates: Arc<PlateReader>,
    pub(crate) printer: Arc<ReportPrinter>,
    pub(crate) referrals: Arc<Referrals>,
    pub(crate) events: Arc<Events>,
    /// Wakes the watchers of events.
    pub(crate) stream_watch: StreamWatch,
    pub(crate) tasks: Tasks,
}

impl Service {
    /// Builds each feature after those that it calls.
    pub(crate) fn new(
        config: Config,
        store: &Store,
        stream_watch: StreamWatch,
        registry: &RegistryClient,
        clock_and_ids: &ClockAndIds,
        tasks: Tasks,
    ) -> Result<Self, Error> {
        let catalogues = CatalogueVersions::bundled().map_err(Error::Catalogue)?;
        let objects = FileStore::new(&config.evidence_bucket, &config.evidence_folder)?;
        let papers = ConfiguredLibrary::read(&config.papers_folder).map_err(Error::PapersFolder)?;
        let picture_permits = Arc::new(Semaphore::new(upload::MAX_CONCURRENT_PICTURES));
        let config = Arc::new(config);

        let callers = Arc::new(Callers {
            config: config.clone(),
            clock_and_ids: clock_and_ids.clone(),
        });
        let standards = Arc::new(Standards {
            catalogues: catalogues.clone(),
        });
        let rights = Arc::new(Rights {
            store: store.clone(),
            registry: registry.clone(),
        });
        let failure_bans = Arc::new(FailureBans {
            store: store.clone(),
            registry: registry.clone(),
            ban_sync: Arc::default(),
            tasks: tasks.clone(),
        });
        let supervision = Arc::new(Supervision {
            store: store.clone(),
            config: config.clone(),
            tasks: tasks.clone(),
            callers: callers.clone(),
            rights: rights.clone(),
        });
        let bodies = Arc::new(Bodies {
            store: store.clone(),
            clock_and_ids: clock_and_ids.clone(),
            callers: callers.clone(),
            supervision: supervision.clone(),
        });
        let inspections = Arc::new(Inspections {
            store: store.clone(),
            callers: callers.clone(),
            rights: rights.clone(),
            failure_bans: failure_bans.clone(),
            supervision: supervision.clone(),
            bodies: bodies.clone(),
        });
        let anomalies = Arc::new(Anomalies {
            store: store.clone(),
            callers: callers.clone(),
            rights: rights.clone(),
            failure_bans: failure_bans.clone(),
            supervision: supervision.clone(),
        });
        let findings = Arc::new(Findings {
            store: store.clone(),
            callers: callers.clone(),
            supervision: supervision.clone(),
            inspections: inspections.clone(),
        });
        let validator = Arc::new(ReportValidator {
            store: store.clone(),
            registry: registry.clone(),
            catalogues: catalogues.clone(),
            config: config.clone(),
            clock_and_ids: clock_and_ids.clone(),
        });
        let intake = Arc::new(Intake {
            store: store.clone(),
            callers: callers.clone(),
            failure_bans: failure_bans.clone(),
            validator: validator.clone(),
        });
        let drafts = Arc::new(Drafts {
            store: store.clone(),
            callers: callers.clone(),
            bodies: bodies.clone(),
            inspections: inspections.clone(),
            intake: intake.clone(),
        });
        let forms = Arc::new(Forms {
            store: store.clone(),
            registry: registry.clone(),
            catalogues: catalogues.clone(),
            clock_and_ids: clock_and_ids.clone(),
            standards: standards.clone(),
            rights: rights.clone(),
            supervision: supervision.clone(),
            bodies: bodies.clone(),
            inspections: inspections.clone(),
        });
        let evidence = Arc::new(EvidenceFiles {
            store: store.clone(),
            objects: objects.clone(),
            upload_permits: Arc::new(Semaphore::new(config.max_uploads)),
            picture_permits: picture_permits.clone(),
            config: config.clone(),
            tasks: tasks.clone(),
            callers: callers.clone(),
            rights: rights.clone(),
            supervision: Arc::clone(&supervision),
        });
        let plates = Arc::new(PlateReader {
            objects: objects.clone(),
            picture_permits: picture_permits.clone(),
            config: config.clone(),
            forms: forms.clone(),
            evidence: evidence.clone(),
        });
        let printer = Arc::new(ReportPrinter {
            store: store.clone(),
            objects: objects.clone(),
            picture_permits: picture_permits.clone(),
            registry: registry.clone(),
            papers,
            config: config.clone(),
            standards: standards.clone(),
            supervision: supervision.clone(),
            findings: findings.clone(),
        });
        let referrals = Arc::new(Referrals {
            store: store.clone(),
            catalogues: catalogues.clone(),
            clock_and_ids: clock_and_ids.clone(),
            tasks: tasks.clone(),
        });
        let events = Arc::new(Events {
            store: store.clone(),
            rights: rights.clone(),
        });

        Ok(Self {
            standards,
            failure_bans,
            supervision,
            bodies,
            inspections,
            anomalies,
            findings,
            intake,
            drafts,
            forms,
            evidence,
            plates,
            printer,
            referrals,
            events,
            stream_watch,
            tasks,
        })
    }
}
