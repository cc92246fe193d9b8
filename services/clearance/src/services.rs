//! Builds the services of all features, each from what it uses.

use std::sync::Arc;

use tokio::sync::Notify;
use tongguan_access::Access;
use tongguan_papers::ConfiguredLibrary;
use tongguan_rpc::Tasks;
use tongguan_storage::{Database, StreamWatch};
use tongguan_vocabulary::ClockAndIds;

use crate::buyer_links::service::BuyerLinks;
use crate::buyer_links::store::BuyerLinkStore;
use crate::cases::archive::{self, DocumentArchive};
use crate::cases::service::Cases;
use crate::cases::service::callers::Callers;
use crate::cases::service::document_files::DocumentFiles;
use crate::cases::service::judge::Judge;
use crate::cases::service::no_authority::TenantsWithoutAuthority;
use crate::cases::store::document_files::DocumentFileStore;
use crate::cases::store::officer_accesses::AuthorityStore;
use crate::cases::store::work::WorkQueue;
use crate::cases::store::{CaseStore, STREAM};
use crate::certificates::issuer::Issuer;
use crate::certificates::service::Certificates;
use crate::certificates::service::verified::Verifications;
use crate::certificates::store::CertificateStore;
use crate::certificates::store::log::LogStore;
use crate::config::Config;
use crate::error::Error;
use crate::licences::service::Licences;
use crate::licences::store::LicenceStore;
use crate::manufacturers::Manufacturers;
use crate::papers::error::PaperError;
use crate::papers::service::Papers;
use crate::papers::store::PaperStore;
use crate::papers::store::sale_records::StoredSales;
use crate::peers::{PeerClients, Peers};
use crate::sales::service::Sales;
use crate::sales::store::SaleStore;
use crate::supervision::service::Supervision;
use crate::supervision::service::officers::Officers;
use crate::supervision::store::SupervisionStore;
use crate::trade::service::Trade;
use crate::trade::store::TradeStore;
use crate::worker::Worker;

/// The services of clearance.
pub(crate) struct Services {
    pub(crate) callers: Arc<Callers>,
    pub(crate) cases: Arc<Cases>,
    pub(crate) files: Arc<DocumentFiles>,
    pub(crate) licences: Arc<Licences>,
    pub(crate) verifications: Arc<Verifications>,
    pub(crate) certificates: Arc<Certificates>,
    pub(crate) trade: Arc<Trade>,
    pub(crate) buyer_links: Arc<BuyerLinks>,
    pub(crate) papers: Arc<Papers>,
    pub(crate) officers: Arc<Officers>,
    pub(crate) supervision: Arc<Supervision>,
    pub(crate) sales: Arc<Sales>,
    pub(crate) worker: Arc<Worker>,
}

impl Services {
    /// Opens the issuer, reads the operator's files and builds the services. Starts no task.
    pub(crate) async fn open(
        config: Config,
        database: Database,
        peers: Peers,
        access: &Access,
        clock_and_ids: ClockAndIds,
        tasks: &Tasks,
    ) -> Result<Self, Error> {
        let ClockAndIds { clock, ids } = clock_and_ids;
        let stream_watch = StreamWatch::new(&database, STREAM);
        let authorities: &[_] = if config.no_authority {
            &[]
        } else {
            &config.authorities
        };
        let case_store = CaseStore::new(database.clone())
            .with_authorities(authorities)
            .with_real_issuer(!config.simulated);

        let is_first_start = archive::will_create_issuer_keys(&config);
        let issuer = Arc::new(Issuer::open(&config, LogStore::new(database), clock.now()).await?);
        if is_first_start {
            archive::create_master_key(&config)?;
        }

        let manufacturers = Manufacturers::read(&config.manufacturers)?;

        config.validate_verification_page_url()?;

        let peers = PeerClients::new(&config, manufacturers, peers, access);
        let archive = DocumentArchive::new(&config)?;
        let library = ConfiguredLibrary::read(&config.papers_folder).map_err(PaperError::Folder)?;
        let config = Arc::new(config);
        let wake_worker = Arc::new(Notify::new());
        let tenant_added = Arc::new(Notify::new());

        let callers = Arc::new(Callers {
            authority_store: AuthorityStore::new(&case_store),
            case_store: case_store.clone(),
            config: Arc::clone(&config),
            clock: clock.clone(),
            ids: ids.clone(),
            tasks: tasks.clone(),
            tenants_without_authority: TenantsWithoutAuthority::default(),
        });

        let judge = Arc::new(Judge {
            store: case_store.clone(),
            sales: Box::new(StoredSales::new(&case_store)),
            callers: Arc::clone(&callers),
            peers: peers.clone(),
            clock: clock.clone(),
            ids: ids.clone(),
            wake_worker: Arc::clone(&wake_worker),
        });

        let cases = Arc::new(Cases {
            judge: Arc::clone(&judge),
            store: case_store.clone(),
            callers: Arc::clone(&callers),
            peers: peers.clone(),
            config: Arc::clone(&config),
            clock: clock.clone(),
            ids: ids.clone(),
            tasks: tasks.clone(),
            stream_watch,
            wake_worker: Arc::clone(&wake_worker),
            tenant_added: Arc::clone(&tenant_added),
        });

        let files = Arc::new(DocumentFiles {
            store: DocumentFileStore::new(&case_store),
            callers: Arc::clone(&callers),
            cases: Arc::clone(&cases),
            archive: Arc::new(archive),
            config: Arc::clone(&config),
            clock: clock.clone(),
            ids: ids.clone(),
            tasks: tasks.clone(),
        });

        let licences = Arc::new(Licences {
            store: LicenceStore::new(&case_store),
            case_store: case_store.clone(),
            callers: Arc::clone(&callers),
            judge: Arc::clone(&judge),
            clock: clock.clone(),
            ids: ids.clone(),
            wake_worker: Arc::clone(&wake_worker),
        });

        let certificates = Arc::new(Certificates {
            store: CertificateStore::new(&case_store),
            case_store: case_store.clone(),
            licence_store: LicenceStore::new(&case_store),
            callers: Arc::clone(&callers),
            cases: Arc::clone(&cases),
            judge: Arc::clone(&judge),
            peers: peers.clone(),
            issuer: Arc::clone(&issuer),
            config: Arc::clone(&config),
            clock: clock.clone(),
            ids: ids.clone(),
            wake_worker: Arc::clone(&wake_worker),
        });

        let verifications = Arc::new(Verifications {
            store: CertificateStore::new(&case_store),
            case_store: case_store.clone(),
            callers: Arc::clone(&callers),
            certificates: Arc::clone(&certificates),
            peers: peers.clone(),
            issuer: Arc::clone(&issuer),
            config: Arc::clone(&config),
            clock: clock.clone(),
            tasks: tasks.clone(),
        });

        let trade = Arc::new(Trade {
            store: TradeStore::new(&case_store),
            files: Arc::clone(&files),
            file_store: DocumentFileStore::new(&case_store),
            case_store: case_store.clone(),
            certificate_store: CertificateStore::new(&case_store),
            callers: Arc::clone(&callers),
            cases: Arc::clone(&cases),
            licences: Arc::clone(&licences),
            certificates: Arc::clone(&certificates),
            peers: peers.clone(),
            library: library.clone(),
            clock: clock.clone(),
            ids: ids.clone(),
            wake_worker: Arc::clone(&wake_worker),
            tenant_added: Arc::clone(&tenant_added),
        });

        let papers = Arc::new(Papers {
            store: PaperStore::new(&case_store),
            file_store: DocumentFileStore::new(&case_store),
            case_store: case_store.clone(),
            licence_store: LicenceStore::new(&case_store),
            callers: Arc::clone(&callers),
            files: Arc::clone(&files),
            judge: Arc::clone(&judge),
            licences: Arc::clone(&licences),
            trade: Arc::clone(&trade),
            peers: peers.clone(),
            library,
            clock: clock.clone(),
            ids: ids.clone(),
        });

        let buyer_links = Arc::new(BuyerLinks {
            store: BuyerLinkStore::new(&case_store),
            certificates: Arc::clone(&certificates),
            cases: Arc::clone(&cases),
            trade: Arc::clone(&trade),
            papers: Arc::clone(&papers),
            peers: peers.clone(),
            judge: Arc::clone(&judge),
            clock: clock.clone(),
            ids: ids.clone(),
        });

        let supervision = Arc::new(Supervision {
            store: SupervisionStore::new(&case_store),
            authority_store: AuthorityStore::new(&case_store),
            case_store: case_store.clone(),
            callers: Arc::clone(&callers),
            config: Arc::clone(&config),
            clock: clock.clone(),
            ids: ids.clone(),
            tasks: tasks.clone(),
            exporter_cache: Arc::default(),
        });

        let officers = Arc::new(Officers {
            judge: Arc::clone(&judge),
            store: SupervisionStore::new(&case_store),
            case_store: case_store.clone(),
            callers: Arc::clone(&callers),
            clock: clock.clone(),
            ids: ids.clone(),
            wake_worker: Arc::clone(&wake_worker),
        });

        let sales = Arc::new(Sales {
            store: SaleStore::new(&case_store, ids.clone()),
            trade: Arc::clone(&trade),
            papers: Arc::clone(&papers),
            buyer_links: Arc::clone(&buyer_links),
            officers: Arc::clone(&officers),
        });

        let worker = Arc::new(Worker {
            queue: WorkQueue::new(&case_store),
            file_store: DocumentFileStore::new(&case_store),
            case_store: case_store.clone(),
            certificate_store: CertificateStore::new(&case_store),
            callers: Arc::clone(&callers),
            judge: Arc::clone(&judge),
            certificates: Arc::clone(&certificates),
            trade: Arc::clone(&trade),
            peers: peers.clone(),
            issuer: Arc::clone(&issuer),
            config: Arc::clone(&config),
            clock: clock.clone(),
            ids: ids.clone(),
            tasks: tasks.clone(),
            wake_up: Arc::clone(&wake_worker),
            tenant_added: Arc::clone(&tenant_added),
        });

        Ok(Self {
            callers,
            cases,
            files,
            licences,
            verifications,
            certificates,
            trade,
            buyer_links,
            papers,
            officers,
            supervision,
            sales,
            worker,
        })
    }
}
