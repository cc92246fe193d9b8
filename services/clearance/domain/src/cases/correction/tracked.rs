//! Which values are compared between two submissions, and when a value counts as changed.
//!
//! Plans and events are not compared: the dates of a trip move, a mortgage is paid off, and an odometer advances.

use std::collections::BTreeMap;

use serde_json::{Value, json};
use tongguan_facts::Fact;
use tongguan_vocabulary::PartialDate;

use super::{CurrentSubmission, EarlierSubmission, FIRST_REGISTERED};
use crate::cases::case::Case;
use crate::cases::checks::FILING_APPROVAL;
use crate::cases::document::{Document, DocumentKind};
use crate::cases::evidence::{FactMap, GatheredEvidence};

const PROHIBITED: &str = Fact::Prohibitions.name();

/// Prohibited situations that no ordinary event ends.
const LASTING_SITUATIONS: [&str; 4] = [
    "scrap_limit",
    "obtained_by_crime",
    "smuggled_or_assembled",
    "barred_by_law",
];

/// Facts from which the registry works out the end of a car's service life.
const SERVICE_LIFE_INPUTS: [&str; 5] = [
    FIRST_REGISTERED,
    Fact::Manufactured.name(),
    Fact::UseNature.name(),
    Fact::Category.name(),
    Fact::Body.name(),
];

/// What a fact is about. It is compared only with submissions that share this subject.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum FactSubject {
    Car,
    Exporter,
    /// The sale by one exporter to one destination, under one contract.
    Sale,
}

/// Says whether a fact that the exporter states is about the car, the exporter or the sale, which determines the earlier
/// submissions to compare it with. `None` for a fact whose changes are not tracked.
pub(super) fn subject_of_tracked_fact(name: &str) -> Option<FactSubject> {
    match Fact::from_name(name) {
        // These change in the ordinary course of an export.
        Some(Fact::OdometerKm | Fact::HoldsDocuments) => None,
        Some(Fact::Prohibitions | Fact::Modified | Fact::CccValid) => Some(FactSubject::Car),
        Some(
            Fact::TransferPendingExport
            | Fact::InMiitAnnouncement
            | Fact::ExporterKind
            | Fact::ExporterFiled
            | Fact::CreditState
            | Fact::UnrectifiedViolations
            | Fact::Appraisers,
        ) => Some(FactSubject::Exporter),
        Some(Fact::ContractDate) => Some(FactSubject::Sale),
        _ if name.starts_with("vehicle.") || name.starts_with("registry.scrap_") => {
            Some(FactSubject::Car)
        }
        _ if name.starts_with("importer.") => Some(FactSubject::Sale),
        _ => None,
    }
}

/// The old values of those facts that the exporter alone stated, and that differ between two submissions of a car.
pub(super) fn find_old_values_of_changed_facts(
    earlier: EarlierSubmission<'_>,
    current: CurrentSubmission<'_>,
) -> FactMap {
    let is_same_exporter =
        earlier.is_same_tenant && earlier.case.exporter.code == current.case.exporter.code;
    // A new contract is only the exporter's word, so it does not undo a refusal for the same destination.
    let is_same_sale = is_same_exporter
        && earlier.case.destination == current.case.destination
        && (earlier.case.was_stopped() || !has_other_contract(earlier.case, current.case));
    let is_comparable = |name: &str| match subject_of_tracked_fact(name) {
        Some(FactSubject::Car) => true,
        Some(FactSubject::Exporter) => is_same_exporter,
        Some(FactSubject::Sale) => is_same_sale,
        None => false,
    };

    let mut old_values = FactMap::new();
    for (name, old) in &earlier.submission.facts {
        if !is_comparable(name) || is_backed_by_other_source(name, current) {
            continue;
        }

        let new = current.facts.get(name);
        if name == PROHIBITED {
            if let Some(situations) = restore_lasting_prohibitions(old, new) {
                old_values.insert(name.clone(), situations);
            }
        } else if !is_same_or_more_exact(old, new) {
            old_values.insert(name.clone(), old.clone());
        }
    }
    old_values
}

/// The dates on a submitted registration certificate of this car that another file has replaced since, where they differ from the
/// current facts.
pub(super) fn find_dates_of_replaced_title(
    earlier: EarlierSubmission<'_>,
    submitted: &[&Document],
    current: CurrentSubmission<'_>,
) -> FactMap {
    const TITLE: DocumentKind = DocumentKind::RegistrationCertificate;

    let present_file = current
        .case
        .latest_document(TITLE)
        .map(|title| &title.sha256);
    let replaced = submitted
        .iter()
        .rfind(|document| document.kind == TITLE)
        .filter(|title| {
            Some(&title.sha256) != present_file
                && earlier.is_same_tenant
                && !earlier.case.is_about_strangers_car()
        })
        .map(|title| &title.statements)
        .filter(|title| title.vins.is_empty() || title.vins.contains(&current.case.vin));

    replaced
        .into_iter()
        .flat_map(|title| {
            [
                (FIRST_REGISTERED, title.first_registered),
                (Fact::Manufactured.name(), title.manufactured),
            ]
        })
        .filter_map(|(name, printed)| {
            let printed = printed?;
            let present: PartialDate = current.facts.get(name)?.as_str()?.parse().ok()?;
            (!printed.overlaps(present)).then(|| (name.to_owned(), printed.to_string().into()))
        })
        .collect()
}

/// True if a later case rests on another sales contract: another file with another number.
fn has_other_contract(earlier: &Case, current: &Case) -> bool {
    let contract_of = |case| Case::latest_document(case, DocumentKind::Contract);

    contract_of(earlier)
        .zip(contract_of(current))
        .is_some_and(|(old, new)| {
            old.sha256 != new.sha256
                && !old.number.is_empty()
                && !new.number.is_empty()
                && old.number != new.number
        })
}

/// Returns true if the current value of a fact does not rest on the exporter's word alone.
fn is_backed_by_other_source(name: &str, current: CurrentSubmission<'_>) -> bool {
    let case = current.case;
    let compliance = case.decision_records.compliance();
    let inspection = current.gathered.inspection.as_ref();

    match Fact::from_name(name) {
        Some(Fact::BatterySoh) => inspection.is_some_and(|inspection| {
            !inspection.is_on_paper() && inspection.battery_soh_percent.is_some()
        }),
        Some(Fact::CreditState) => compliance.is_some(),
        Some(Fact::UnrectifiedViolations) => {
            compliance.is_some_and(|compliance| compliance.unrectified_violations.is_some())
        }
        Some(Fact::Appraisers) => {
            compliance.is_some_and(|compliance| compliance.appraisers.is_some())
        }
        // The exporter's filing is renewed every year, so an officer's record or the approval document explains a new value.
        Some(Fact::ExporterFiled) => {
            compliance.is_some_and(|compliance| compliance.filing_valid_until.is_some())
                || case
                    .current_documents()
                    .any(|document| document.code == FILING_APPROVAL)
        }
        _ => false,
    }
}

/// Checks whether a prohibition that normally never ends, such as "obtained by crime", has disappeared between two submissions.
/// If so, returns the new list of prohibitions with it put back.
fn restore_lasting_prohibitions(old: &Value, new: Option<&Value>) -> Option<Value> {
    let mut situations = new.and_then(known_set_members).unwrap_or_default().to_vec();
    let removed: Vec<Value> = known_set_members(old)?
        .iter()
        .filter(|situation| LASTING_SITUATIONS.iter().any(|word| *situation == word))
        .filter(|situation| !situations.contains(situation))
        .cloned()
        .collect();
    if removed.is_empty() {
        return None;
    }

    situations.extend(removed);
    Some(situations.into())
}

/// The certain members of a set-valued fact, which is either a complete list or an object whose `has` lists the members known so
/// far.
fn known_set_members(value: &Value) -> Option<&[Value]> {
    match value {
        Value::Array(members) => Some(members),
        Value::Object(bounds) => {
            let known = bounds.get("has").and_then(Value::as_array);
            Some(known.map_or_default(Vec::as_slice))
        }
        _ => None,
    }
}

/// Returns true if the new value of a fact equals the old one or only narrows it: a day within the old month, a set that keeps
/// the known members, or any value for an unknown one.
pub(super) fn is_same_or_more_exact(old: &Value, new: Option<&Value>) -> bool {
    let Some(new) = new else {
        return old.is_null();
    };
    let as_date = |value: &Value| value.as_str()?.parse::<PartialDate>().ok();

    if let (Some(old), Some(new)) = (as_date(old), as_date(new)) {
        return old.first() <= new.first() && new.last() <= old.last();
    }
    if let (Some(old), Some(new)) = (old.as_f64(), new.as_f64()) {
        return old.total_cmp(&new).is_eq();
    }

    if let (Some(old_members), Some(new_members)) = (known_set_members(old), known_set_members(new))
    {
        let keeps_all_members = old_members
            .iter()
            .all(|member| new_members.contains(member));

        // A list names all members. An object names the excluded ones under "not".
        let was_excluded = |member: &Value| match old.get("not").and_then(Value::as_array) {
            Some(excluded) => excluded.contains(member),
            None => old.is_array() && !old_members.contains(member),
        };
        return keeps_all_members && !new_members.iter().any(was_excluded);
    }

    old.is_null() || old == new
}

/// The values that were typed from a document, by field name, without the empty ones.
pub(super) fn stated_document_fields(document: &Document) -> BTreeMap<String, Value> {
    let format_day = |day: Option<time::Date>| day.map(|day| day.to_string());
    let header_fields = json!({
        "number": document.number,
        "issuer": document.issuer,
        "issuer_kind": document.issuer_kind,
        "issued": format_day(document.issued),
        "valid_until": format_day(document.valid_until),
        "sealed": document.sealed,
    });
    let is_stated = |value: &Value| {
        !value.is_null() && *value != "" && *value != "UNSTATED" && *value != json!([])
    };

    let mut statements = json!(document.statements);
    let result = statements["inspection_result"].take();

    [header_fields, statements, result]
        .iter()
        .filter_map(Value::as_object)
        .flatten()
        .filter(|(_, value)| is_stated(value))
        .map(|(field, value)| (field.clone(), value.clone()))
        .collect()
}

/// The number of the inspection report that confirms the new value of a changed fact. The scrapping limit is computed from other
/// facts, so it counts as confirmed if all its changed inputs are.
pub(super) fn find_attesting_report<'a>(
    name: &str,
    changed_facts: &FactMap,
    current: CurrentSubmission<'a>,
) -> Option<&'a str> {
    let inspection = current.gathered.inspection.as_ref()?;
    let follows_service_life = name.starts_with("registry.scrap_limit_")
        || (name == PROHIBITED && is_only_scrap_limit_removed(changed_facts, current));

    let is_attested = if follows_service_life {
        let mut changed_inputs = SERVICE_LIFE_INPUTS
            .into_iter()
            .filter(|input| changed_facts.contains_key(*input))
            .peekable();
        changed_inputs.peek().is_some()
            && changed_inputs.all(|input| is_attested_by_inspector(input, current))
    } else {
        is_attested_by_inspector(name, current)
    };
    is_attested.then_some(inspection.report_number.as_str())
}

/// Returns true if no prohibition has disappeared since the earlier submission except that of the scrapping limit.
fn is_only_scrap_limit_removed(changed_facts: &FactMap, current: CurrentSubmission<'_>) -> bool {
    let now = current.facts.get(PROHIBITED).and_then(known_set_members);
    let before = changed_facts.get(PROHIBITED).and_then(known_set_members);

    before
        .unwrap_or_default()
        .iter()
        .filter(|situation| !now.unwrap_or_default().contains(situation))
        .all(|situation| situation == "scrap_limit")
}

/// Returns true if an independent inspection body read the same value for this fact as the registry has now, and its report is
/// not under review. Inspectors read only the four facts matched below.
fn is_attested_by_inspector(name: &str, current: CurrentSubmission<'_>) -> bool {
    let (Some(inspection), Some(vehicle)) =
        (&current.gathered.inspection, &current.gathered.vehicle)
    else {
        return false;
    };
    let Some(attested) = &inspection.registration else {
        return false;
    };

    let is_independent = inspection
        .body
        .as_ref()
        .is_some_and(|body| body.organisation != current.case.exporter.code);
    if inspection.under_review || !is_independent {
        return false;
    }

    let same_date = |seen: Option<PartialDate>, stated| seen.is_some() && seen == stated;
    let same_text = |seen: &str, stated: &str| !seen.is_empty() && seen == stated;
    match Fact::from_name(name) {
        Some(Fact::FirstRegistered) => {
            same_date(attested.first_registered, vehicle.first_registered)
        }
        Some(Fact::Manufactured) => same_date(attested.manufactured, vehicle.manufactured),
        Some(Fact::UseNature) => same_text(&attested.use_nature, &vehicle.use_nature),
        Some(Fact::Steering) => same_text(&attested.steering, &vehicle.steering),
        _ => false,
    }
}

/// The user who last corrected the registry's field behind a fact; `None` if nobody did.
pub(super) fn find_last_editor_in_registry(
    name: &str,
    gathered: &GatheredEvidence,
) -> Option<String> {
    let field = match Fact::from_name(name) {
        Some(Fact::Stolen) => "status_letters",
        Some(Fact::EmissionChina) => "emission_stage",
        Some(Fact::TransferPendingExport) => "transfer",
        _ => name.split_once('.')?.1,
    };
    let latest = gathered.vehicle.as_ref()?.corrections_of(field).last()?;
    Some(latest.actor.clone())
}
