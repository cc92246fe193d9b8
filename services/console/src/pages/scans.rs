//! Scans beside the typed values of their cars, for officer and clerk.

pub(super) mod archive;
pub(super) mod file_names;
pub(super) mod findings;
pub(super) mod viewer;

use std::collections::BTreeSet;

use tongguan_api::clearance::v1::{CarScans, ComparedScan, ScanList};

use crate::address::{self, Url};

const REGISTRATION_CERTIFICATE: &str = "registration-certificate";
pub(super) const INSPECTION_REPORT: &str = "inspection-report";

/// Documents whose file belongs to one car only. They come first among a car's scans.
pub(super) const OWN_DOCUMENTS: [&str; 2] = [REGISTRATION_CERTIFICATE, INSPECTION_REPORT];

/// A scan with its car.
#[derive(Clone, Copy)]
pub(super) struct ScanOfCar<'a> {
    pub(super) car: &'a CarScans,
    pub(super) scan: &'a ComparedScan,
}

impl<'a> ScanOfCar<'a> {
    /// The scans that count, in the order of the viewer.
    pub(super) fn list(car: &'a CarScans) -> Vec<Self> {
        let mut scans: Vec<Self> = car
            .scans
            .iter()
            .filter(|scan| !scan.replaced)
            .map(|scan| Self { car, scan })
            .collect();
        scans.sort_by_key(|entry| OWN_DOCUMENTS.map(|code| entry.scan.code != code));
        scans
    }

    /// With a batch, the viewer leads through all its cars.
    pub(super) fn viewer_url(self, batch_id: &str) -> Url {
        viewer_url(&self.car.case_id, &self.scan.document_id, batch_id)
    }

    /// Equal for the documents of several cars that need to be seen only once, such as their contract.
    fn identity(self) -> [&'a str; 3] {
        let is_own = OWN_DOCUMENTS.contains(&self.scan.code.as_str());
        [
            &self.scan.sha256,
            &self.scan.code,
            if is_own { &self.car.case_id } else { "" },
        ]
    }
}

pub(super) fn viewer_url(case_id: &str, document_id: &str, batch_id: &str) -> Url {
    Url::from(address::ViewDocument(case_id, document_id)).with_query(&[("batch", batch_id)])
}

/// The scans of all cars. A shared file stands only with its first car.
fn list_each_file_once(list: &ScanList) -> Vec<ScanOfCar<'_>> {
    let mut seen = BTreeSet::new();
    list.cars
        .iter()
        .flat_map(ScanOfCar::list)
        .filter(|entry| seen.insert(entry.identity()))
        .collect()
}

fn count_cars_sharing(list: &ScanList, entry: ScanOfCar) -> usize {
    list.cars
        .iter()
        .filter(|car| {
            ScanOfCar::list(car)
                .iter()
                .any(|other| other.identity() == entry.identity())
        })
        .count()
}
