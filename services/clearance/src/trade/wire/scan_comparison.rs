//! Converts the comparison of scans from and to protobuf.

use std::collections::BTreeSet;

use tongguan_api::clearance::v1 as pb;
use tongguan_rpc::{Invalid, Violations};
use tongguan_scans::Place;
use tongguan_vocabulary::{FieldFault, Vin};
use uuid::Uuid;

use super::requests::decode_case_id_list;
use crate::cases::service::scan_readings::ScanState;
use crate::cases::wire::document_files::decode_hash;
use crate::trade::service::scan_comparison::{CarScans, ComparedScan, ScanList, ScanMatch};
use crate::wire::encode_partial_date;

const MAX_FILES: usize = 500;
const MAX_OTHER_VINS: usize = 5;

/// Returns the IDs of the cases, and the hashes of the files.
pub(crate) fn decode_match_request(
    message: &pb::MatchScansRequest,
) -> Result<(Vec<Uuid>, Vec<String>), Invalid> {
    let mut violations = Violations::default();
    let ids = decode_case_id_list(&mut violations, "case_ids", &message.case_ids);
    violations.check(message.hashes.len() <= MAX_FILES, "hashes", || {
        FieldFault::too_many(MAX_FILES, format!("has more than {MAX_FILES} entries"))
    });
    let hashes = message
        .hashes
        .iter()
        .take(MAX_FILES)
        .enumerate()
        .map(|(index, hash)| decode_hash(&mut violations, &format!("hashes[{index}]"), hash))
        .collect();
    violations.finish_with(Some((ids, hashes)))
}

impl From<ScanList> for pb::ScanList {
    fn from(list: ScanList) -> Self {
        Self {
            cars: list.cars.into_iter().map(encode_car).collect(),
            unreachable: list.unreachable.into_iter().map(str::to_owned).collect(),
        }
    }
}

impl From<ScanMatch> for pb::ScanMatch {
    fn from(found: ScanMatch) -> Self {
        Self {
            sha256: found.sha256,
            state: encode_state(&found.state).into(),
            case_ids: found.case_ids.iter().map(ToString::to_string).collect(),
            other_vins: encode_vins(&found.other_vins),
        }
    }
}

fn encode_car(car: CarScans) -> pb::CarScans {
    pb::CarScans {
        case_id: car.case.id.to_string(),
        vin: car.case.vin.to_string(),
        destination: car.case.destination.to_string(),
        first_registered: encode_partial_date(car.typed.first_registered),
        odometer_km: car.typed.odometer_km,
        scans: car.scans.into_iter().map(encode_scan).collect(),
    }
}

fn encode_scan(scan: ComparedScan) -> pb::ComparedScan {
    let ComparedScan {
        document,
        state,
        findings,
    } = scan;
    let (page_count, pages_read) = match &state {
        ScanState::Read(reading) => (reading.page_count, reading.pages_read()),
        ScanState::Waiting | ScanState::NotRead => (0, 0),
    };
    let encode_place = |place: Place| pb::ScanPlace {
        page_number: place.page,
        embedded_only: place.is_embedded_only,
        without_label: place.is_without_label,
    };

    pb::ComparedScan {
        document_id: document.id.to_string(),
        replaced: !document.is_current(),
        code: document.code,
        file_name: document.file_name,
        sha256: document.sha256,
        state: encode_state(&state).into(),
        page_count,
        pages_read,
        vin_place: findings.vin.map(encode_place),
        first_registered_place: findings.first_registered.map(encode_place),
        odometer_place: findings.odometer.map(encode_place),
        other_vins: encode_vins(&findings.other_vins),
    }
}

fn encode_state(state: &ScanState) -> pb::ScanState {
    match state {
        ScanState::Waiting => pb::ScanState::Waiting,
        ScanState::Read(_) => pb::ScanState::Read,
        ScanState::NotRead => pb::ScanState::NotRead,
    }
}

fn encode_vins(vins: &BTreeSet<Vin>) -> Vec<String> {
    vins.iter()
        .take(MAX_OTHER_VINS)
        .map(ToString::to_string)
        .collect()
}
