//! Encodes the history of a car.

use tongguan_api::clearance::v1 as pb;
use tongguan_cars::evidence::{encode_car_readings, encode_findings};
use tongguan_rpc::wire;

use crate::cases::service::timeline::Timeline;
use crate::cases::wire::decisions::encode_reason;
use crate::domain::cases::car_history::timeline::{HistoryEntry, Observation};

impl From<Timeline> for pb::CarHistory {
    fn from(timeline: Timeline) -> Self {
        let encode = |entry: HistoryEntry| pb::HistoryEntry {
            caller_can_settle: timeline.open_to_reader.contains(&entry.id),
            caller_can_reopen: timeline.reopenable_by_reader.contains(&entry.id),
            ..encode_entry(entry)
        };
        Self {
            incomplete: timeline.history.records.has_more_cases || !timeline.unreachable.is_empty(),
            entries: timeline.entries.into_iter().map(encode).collect(),
        }
    }
}

fn encode_entry(entry: HistoryEntry) -> pb::HistoryEntry {
    let mut message = pb::HistoryEntry {
        entry_id: entry.id,
        time: Some(wire::timestamp(entry.at)),
        actor: entry.actor,
        text: entry.text,
        by_authority: entry.by_authority,
        notable: entry.is_notable,
        settled: entry.is_settled,
        ..Default::default()
    };
    if let Some(source) = entry.source {
        message.case_id = source.id.to_string();
        message.vin = source.vin.to_string();
        message.exporter_name = source.exporter.name;
    }

    let kind = match entry.observation {
        Observation::Step(kind) => return pb::HistoryEntry { kind, ..message },
        Observation::Stop => "STOP",
        Observation::Finding(finding) => {
            message.finding = encode_findings(vec![finding]).pop();
            "FINDING"
        }
        Observation::Reading(reading) => {
            message.reading = encode_car_readings(vec![reading]).pop();
            "READING"
        }
        Observation::LowMileage(reading) => {
            message.reading = encode_car_readings(vec![reading]).pop();
            "LOW_MILEAGE"
        }
        Observation::Difference(fields) => {
            message.differing_fields.extend(fields);
            "DIFFERENCE"
        }
        Observation::Hold { reason, .. } => {
            message.reason = Some(encode_reason(*reason));
            "HOLD"
        }
        Observation::Correction(reason) => {
            message.reason = Some(encode_reason(*reason));
            "CORRECTION"
        }
    };
    pb::HistoryEntry {
        kind: kind.to_owned(),
        ..message
    }
}
