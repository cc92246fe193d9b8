//! Configuration of the clearance service: the section `[clearance.service]`.

use serde::{Deserialize, Serialize};
use time::Duration;
use tongguan_certificate::HexBytes;
use tongguan_vocabulary::Tenant;

use crate::error::Error;

/// Settings of the clearance service. Every setting has a working default.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Config {
    /// Tenants of authorities. Their licence and customs officers act on the cases, batches and certificates of every exporter.
    /// They receive all later events of a case that they changed.
    pub authorities: Vec<Tenant>,
    /// True if no authority works in this installation, as in a company's own. Two officers of a tenant then decide what an
    /// authority's officer would, short of a legal ban.
    pub no_authority: bool,
    /// Tenants of customs offices in destination countries. Their officers record arrivals and import results, and subscribe to
    /// events of cars for their country. They cannot use other data of exporters.
    pub importing_authorities: Vec<Tenant>,
    /// Folder of the issuer's keys; the first start creates them. If empty, keys stay in memory and certificates do not outlive
    /// the process: for tests only.
    pub keys: String,
    /// Public keys of earlier roots, 65 bytes in hexadecimal, as in the file `root-key.hex` of a bundle folder. Keys from trust
    /// bundles signed by these roots stay trusted.
    pub former_roots: Vec<HexBytes<65>>,
    /// File with the vehicle manufacturers of the MIIT Announcement, one exact name per line, read at start. Only these may issue
    /// after-sales confirmations. If empty, clearance compares the issuer only with the registry's record.
    pub manufacturers: String,
    /// Folder with files that replace the built-in templates and tables of papers, read at start. If empty, all are built in.
    pub papers_folder: String,
    /// Largest accepted file of a document, bytes.
    pub max_document_bytes: usize,
    /// Most bytes of one exporter's files that no submitted case names.
    pub max_unattached_bytes: u64,
    /// Whether Poppler, Tesseract and libheif may run, to show and read scans.
    pub scan_programs: tongguan_scans::ProgramPolicy,
    /// Bucket that holds the files of documents. Without a name, the database holds them.
    pub document_bucket: tongguan_files::Bucket,
    /// A PKCS#11 token that holds keys instead of the folder.
    pub pkcs11: Pkcs11Config,
    /// Witnesses of the log. Each receives every checkpoint, and cosigns it if it continues the previous one.
    pub witnesses: Vec<WitnessConfig>,
    /// Number of witnesses that must cosign a checkpoint before it is published.
    pub witness_quorum: u64,
    /// Interval at which new checkpoints are sent to the witnesses, milliseconds.
    pub witness_interval_ms: u64,
    /// The issuer's name in certificates and in the trust bundle, 1 to 64 bytes.
    pub issuer: String,
    /// True if the issuer is simulated; every certificate states this. Only the operator of a real issuer sets false.
    pub simulated: bool,
    /// Contact for readers of a printed certificate, such as an office with its telephone number. If empty, none is printed.
    pub contact: String,
    /// Address of a web page that verifies certificates, such as `https://example.org/verify`. A second, small code on the
    /// printed certificate opens it with `?certificate=ID`. If empty, see [`Self::with_console_at`].
    pub verification_page: String,
    /// Public address of the gateway, such as `https://clearance.example.org`. Status lists that begin from now on are named by
    /// their URL there. If empty, they are named by a URN.
    pub status_list_address: String,
    /// Certificates per status list. Certificates contain their index on a list, so this value must stay as at the first start.
    pub status_list_size: u32,
    /// How long offline verifiers may use a status list, seconds.
    pub status_list_ttl: u64,
    /// How often an unchanged status list is signed again, seconds; at least twice within `status_list_ttl`. Changes are signed
    /// at once.
    pub status_list_renewal: u64,
    /// Validity of a trust bundle, days.
    pub trust_bundle_days: i64,
    /// Duration of a worker's lease on a case, seconds.
    pub lease_seconds: i64,
    /// Timeout of a call to a peer service, milliseconds.
    pub peer_timeout_ms: u64,
    /// How long a look-up waits for the sources of maintenance records, milliseconds.
    pub maintenance_wait_ms: u32,
    /// First retry delay of a parked case, seconds. The delay doubles up to one hour.
    pub retry_seconds: i64,
    /// Longest sleep of the worker when no case is due, milliseconds.
    pub worker_interval_ms: u64,
    /// How often clearance checks whether rule packs have changed, milliseconds.
    pub pack_interval_ms: u64,
    /// Longest delay before clearance reconnects to a peer's event stream that ended or failed, milliseconds.
    pub follow_interval_ms: u64,
    /// For how long clearance may fail to hear of thefts, reports and rules, seconds. After that it renews no status list, and a
    /// car that it cannot judge afresh gets COULD_NOT_CHECK. With 0 it only reports the age.
    pub max_knowledge_age_seconds: u64,
    /// Days before the deregistration deadline on which the exporter is reminded. The last reminder follows a day after it.
    pub deregistration_reminder_days: Vec<u16>,
    /// How often clearance looks for new events for open watch streams, milliseconds.
    pub watch_interval_ms: u64,
    /// Largest accepted request, bytes. A manifest with 5,000 QR texts is larger and must be sent in parts.
    pub max_message_bytes: usize,
}

impl Default for Config {
    fn default() -> Self {
        Self {
            authorities: tongguan_access::default_authorities(),
            no_authority: false,
            importing_authorities: tongguan_access::default_importing_authorities(),
            keys: "data/clearance-keys".to_owned(),
            former_roots: Vec::new(),
            manufacturers: String::new(),
            papers_folder: String::new(),
            max_document_bytes: 32 * 1024 * 1024,
            max_unattached_bytes: 8 * 1024 * 1024 * 1024,
            scan_programs: tongguan_scans::ProgramPolicy::default(),
            document_bucket: tongguan_files::Bucket::default(),
            pkcs11: Pkcs11Config::default(),
            witnesses: Vec::new(),
            witness_quorum: 0,
            witness_interval_ms: 1_000,
            issuer: "tongguan-simulated".to_owned(),
            simulated: true,
            contact: String::new(),
            verification_page: String::new(),
            status_list_address: String::new(),
            status_list_size: 1 << 17,
            status_list_ttl: 7 * 86_400,
            status_list_renewal: 300,
            trust_bundle_days: 90,
            lease_seconds: 30,
            peer_timeout_ms: 5_000,
            maintenance_wait_ms: 3_000,
            retry_seconds: 30,
            worker_interval_ms: 1_000,
            pack_interval_ms: 15_000,
            follow_interval_ms: 5_000,
            max_knowledge_age_seconds: 300,
            deregistration_reminder_days: vec![30, 14, 3],
            watch_interval_ms: 250,
            max_message_bytes: 8 * 1024 * 1024,
        }
    }
}

impl Config {
    /// `None` if the age of knowledge is only reported.
    pub(crate) fn max_knowledge_age(&self) -> Option<std::time::Duration> {
        (self.max_knowledge_age_seconds > 0)
            .then(|| std::time::Duration::from_secs(self.max_knowledge_age_seconds))
    }

    /// The interval of work that must happen several times within the greatest age of knowledge.
    pub(crate) fn fit_into_knowledge_age(&self, usual: std::time::Duration) -> std::time::Duration {
        let quarter = self.max_knowledge_age().map_or(usual, |age| age / 4);
        usual.min(quarter.max(std::time::Duration::from_secs(1)))
    }

    /// Unless a verification page is set, certificates name that of the console at this public address, if there is one.
    #[must_use]
    pub fn with_console_at(self, public_url: &str) -> Self {
        let with_page = Self {
            verification_page: format!("{}/console/verify", public_url.trim_end_matches('/')),
            ..self.clone()
        };
        if self.verification_page.is_empty() && with_page.validate_verification_page_url().is_ok() {
            with_page
        } else {
            self
        }
    }

    /// Whether keys outlive the process.
    pub(crate) fn has_persistent_keys(&self) -> bool {
        !self.keys.is_empty() || !self.pkcs11.module.is_empty()
    }

    /// Rejects an address that phones cannot open safely, because it is printed on every certificate.
    pub(crate) fn validate_verification_page_url(&self) -> Result<(), Error> {
        const MAX_URL_BYTES: usize = 200;

        let page = self.verification_page.trim();
        let is_safe = page.starts_with("https://") || is_plain_http_to_this_machine(page);
        if !page.is_empty() && (!is_safe || page.len() > MAX_URL_BYTES) {
            return Err(Error::VerificationPage {
                page: page.to_owned(),
            });
        }
        Ok(())
    }

    /// How often a status list is signed again.
    pub(crate) fn status_list_renewal_interval(&self) -> Duration {
        let seconds = self.status_list_renewal.min(self.status_list_ttl / 2);
        Duration::seconds(i64::try_from(seconds).unwrap_or(i64::MAX))
    }

    /// Certificates per status list, limited to what a list can hold.
    pub(crate) fn status_list_capacity(&self) -> u32 {
        self.status_list_size
            .clamp(4, tongguan_certificate::status::MAX_STATUSES)
    }
}

/// Anybody on the network could change a page that another machine sends over `http://`.
fn is_plain_http_to_this_machine(page: &str) -> bool {
    let is_local = page.parse::<reqwest::Url>().is_ok_and(|url| {
        url.host_str()
            .is_some_and(tongguan_vocabulary::is_loopback_host)
    });
    page.starts_with("http://") && is_local
}

/// A PKCS#11 token. Without a module, all keys are files.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Pkcs11Config {
    /// Path of the PKCS#11 module, such as `/usr/lib/softhsm/libsofthsm2.so`; empty means that keys are files.
    pub module: String,
    /// The token's label.
    pub label: String,
    /// The user's PIN. An environment variable or `pin_file` is safer.
    pub pin: String,
    /// File with the user's PIN. It takes precedence over `pin`.
    pub pin_file: String,
    /// Label of the P-256 key pair that signs certificates and status lists; empty means the file.
    pub issuer: String,
    /// Label of the next P-256 key pair for certificates and status lists. The trust bundle announces it in advance.
    pub next_issuer: String,
    /// Label of the P-256 key pair that signs trust bundles; empty means the file.
    pub root: String,
    /// Label of the Ed25519 key pair that signs the log; empty means the file.
    pub log: String,
}

impl Default for Pkcs11Config {
    fn default() -> Self {
        Self {
            module: String::new(),
            label: "tongguan".to_owned(),
            pin: String::new(),
            pin_file: String::new(),
            issuer: "tongguan-issuer".to_owned(),
            next_issuer: String::new(),
            root: String::new(),
            log: String::new(),
        }
    }
}

/// A witness of the log.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct WitnessConfig {
    /// The public key that the witness prints at start: `name+id+base64`.
    pub vkey: String,
    /// Address to which clearance sends checkpoints, such as `http://witness:7070`.
    pub address: String,
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check_page(page: &str) -> Result<(), Error> {
        let config = Config {
            verification_page: page.to_owned(),
            ..Config::default()
        };
        config.validate_verification_page_url()
    }

    #[test]
    fn verification_page_must_be_a_short_and_safe_web_address() {
        for page in [
            "",
            "https://example.org/verify",
            "http://localhost:8080/verify",
            "http://[::1]:8080/verify",
        ] {
            assert!(check_page(page).is_ok(), "{page}");
        }
        let long = format!("https://example.org/{}", "v".repeat(200));
        for page in [
            "example.org/verify",
            "http://example.org/verify",
            "ftp://example.org",
            &long,
        ] {
            let refused = check_page(page).unwrap_err().to_string();
            for part in ["clearance.service.verification_page", page, "https://"] {
                assert!(refused.contains(part), "{refused}");
            }
        }
    }

    #[test]
    fn certificate_names_the_console_only_at_a_safe_address() {
        for (console, page) in [
            ("https://example.org/", "https://example.org/console/verify"),
            ("http://192.0.2.1:8080", ""),
        ] {
            assert_eq!(
                Config::default().with_console_at(console).verification_page,
                page
            );
        }
    }
}
