//! The statement of the four demands in the API, and the notes that follow from it.

use tongguan_api::clearance::v1 as pb;
use tongguan_api::clearance::v1::demand::{Kind as PbKind, Level as PbLevel, Particulars};
use tongguan_api::google::r#type::Date;
use tongguan_certificate::demands::{Demands, Inspection, Kind, Level, Line, Report, Sender};
use tongguan_language::Language::{self, Chinese, English, Russian};
use tongguan_language::headline::Headline;
use tongguan_language::text;
use tongguan_vocabulary::PartialDate;

use crate::reason::Reason;

const KINDS: [(Kind, PbKind); 4] = [
    (Kind::Inspection, PbKind::Inspection),
    (Kind::RepairRecords, PbKind::RepairRecords),
    (Kind::Destination, PbKind::Destination),
    (Kind::NoZeroKm, PbKind::NoZeroKm),
];

const LEVELS: [(Level, PbLevel); 4] = [
    (Level::Attested, PbLevel::Attested),
    (Level::ExportersWord, PbLevel::ExportersWord),
    (Level::NotChecked, PbLevel::NotChecked),
    (Level::NotMet, PbLevel::NotMet),
];

/// The notes for what is lawful or was permitted, but is worth an officer's attention.
pub fn list_notes(demands: &Demands) -> impl Iterator<Item = Reason> + use<> {
    let is_looked_up = demands.repair_records.outcome.is_looked_up();
    [
        (demands.has_unmet(), Reason::DemandNotMet),
        (demands.usage.supervised_km.is_some(), Reason::NearlyNew),
        (!is_looked_up, Reason::RecordsNotLookedUp),
    ]
    .into_iter()
    .filter_map(|(holds, reason)| holds.then_some(reason))
}

/// Lets the notes of one car's decision say what they mean for this car.
pub fn add_particulars(decision: &mut pb::BorderDecision, demands: &Demands, headline: &Headline) {
    for stated in &mut decision.reasons {
        let Some(reason) = Reason::from_code(&stated.code) else {
            continue;
        };
        for (language, text) in [
            (English, &mut stated.text),
            (Chinese, &mut stated.text_zh),
            (Russian, &mut stated.text_ru),
        ] {
            if let Some(sentences) = describe_note(reason, demands, headline, language) {
                *text = sentences;
            }
        }
    }
}

/// `None` if the usual text of the reason says all that is known.
fn describe_note(
    reason: Reason,
    demands: &Demands,
    headline: &Headline,
    language: Language,
) -> Option<String> {
    let particulars = match reason {
        Reason::Conditions => {
            let names = demands.name_conditions(language)?;
            return Some(text!(
                language,
                "border-named-conditions",
                conditions = names
            ));
        }
        Reason::DemandNotMet => {
            let lines = demands.lines_in(language).into_iter();
            let unmet = lines.filter(|line| line.level == Level::NotMet);
            unmet.map(|line| line.text).collect::<Vec<_>>().join(" ")
        }
        Reason::NearlyNew => {
            let [.., usage] = demands.lines_in(language);
            usage.text
        }
        Reason::RecordsNotLookedUp => {
            let [_, records, ..] = demands.lines_in(language);
            return Some(records.text);
        }
        Reason::Waivers | Reason::Overridden => headline.describe_waivers(language).join(" "),
        _ => return None,
    };
    (!particulars.is_empty()).then(|| format!("{} {particulars}", reason.text(language)))
}

/// The four demands with their sentences in three languages.
pub fn encode_demands(demands: &Demands) -> Vec<pb::Demand> {
    let [english, chinese, russian] =
        [English, Chinese, Russian].map(|language| demands.lines_in(language));

    english
        .into_iter()
        .zip(chinese.into_iter().zip(russian))
        .map(|(line, (chinese, russian))| pb::Demand {
            kind: encode(&KINDS, line.kind).into(),
            level: encode(&LEVELS, line.level).into(),
            particulars: encode_particulars(demands, line.kind),
            notable: line.is_notable,
            text: line.text,
            text_zh: chinese.text,
            text_ru: russian.text,
        })
        .collect()
}

/// The lines of a response in one language. A demand of a later version is left out, and an unknown
/// level counts as not checked.
pub fn read_demands(demands: &[pb::Demand], language: Language) -> Vec<Line> {
    let to_line = |demand: &pb::Demand| {
        let text = match language {
            Chinese => &demand.text_zh,
            Russian => &demand.text_ru,
            _ => &demand.text,
        };
        Some(Line {
            kind: decode(&KINDS, demand.kind())?,
            level: decode(&LEVELS, demand.level()).unwrap_or(Level::NotChecked),
            text: text.clone(),
            is_notable: demand.notable,
        })
    };
    demands.iter().filter_map(to_line).collect()
}

fn encode<T: Copy + PartialEq, P: Copy + Default>(table: &[(T, P)], value: T) -> P {
    let row = table.iter().find(|(own, _)| *own == value);
    row.map_or_default(|(_, encoded)| *encoded)
}

fn decode<T: Copy, P: Copy + PartialEq>(table: &[(T, P)], value: P) -> Option<T> {
    let row = table.iter().find(|(_, encoded)| *encoded == value);
    row.map(|(own, _)| *own)
}

fn encode_particulars(demands: &Demands, kind: Kind) -> Option<Particulars> {
    let Demands {
        inspection,
        repair_records,
        destination,
        usage,
        ..
    } = demands;

    Some(match (kind, inspection) {
        (Kind::Inspection, Inspection::Report(report)) => {
            Particulars::Inspection(encode_report(report))
        }
        (Kind::Inspection, Inspection::Missing | Inspection::NotKnown) => return None,
        (Kind::RepairRecords, _) => Particulars::RepairRecords(pb::RepairRecordsDemand {
            outcome: repair_records.outcome.code().to_owned(),
            source: repair_records.source.clone(),
            date: repair_records.day.map(encode_date),
            visits: repair_records.visits,
            shows_damage: repair_records.shows_damage,
            simulated: repair_records.is_simulated,
        }),
        (Kind::Destination, _) => Particulars::Destination(pb::DestinationDemand {
            market: destination.market.to_string(),
            rules_version: destination.rules_version.clone(),
            conditions: destination
                .conditions
                .iter()
                .map(|name| name.en.clone())
                .collect(),
            unattested_facts: destination.unattested_facts.clone(),
        }),
        (Kind::NoZeroKm, _) => Particulars::ZeroKm(pb::ZeroKmDemand {
            days: usage.days,
            odometer_km: usage.odometer_km,
            has_makers_letter: usage.has_makers_letter,
            supervised_km: usage.supervised_km,
            unattested_facts: usage.unattested_facts.clone(),
        }),
    })
}

fn encode_report(report: &Report) -> pb::InspectionDemand {
    let (body_name, body_admitted_by_authority) = match &report.sender {
        Sender::Body {
            name,
            is_admitted_by_authority,
        } => (name.clone(), *is_admitted_by_authority),
        Sender::Exporter | Sender::Unknown => (String::new(), false),
    };

    pb::InspectionDemand {
        standard: report.standard.clone().unwrap_or_default(),
        date: report.day.map(encode_date),
        passed: report.has_passed,
        entered_by_exporter: report.sender == Sender::Exporter,
        body_name,
        body_admitted_by_authority,
        signed: report.form.map(|form| form.is_signed),
        has_measured_values: report.form.map(|form| form.has_measured_values),
        has_photographs: report.form.map(|form| form.has_photographs),
    }
}

fn encode_date(date: PartialDate) -> Date {
    Date {
        year: date.year(),
        month: date.month().into(),
        day: date.day().into(),
    }
}
