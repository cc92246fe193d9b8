//! Encodes markets, rules, packs and publications as protobuf.

use std::collections::BTreeSet;

use tongguan_answer::Language;
use tongguan_answer::words::document_name;
use tongguan_api::common::v1::SourceKind;
use tongguan_api::destinations::v1 as pb;
use tongguan_rpc::{convert_enum, wire};
use tongguan_rules::{LayerRef, Pack, Rule, day, tariff_code};

use super::answer::{
    encode_day, encode_effect, encode_pack_ref, encode_source, encode_status, encode_text,
    party_responsible_for_remedy,
};
use crate::domain::{
    ImpactReport, OutcomeChange, PackProblem, PackSchedule, Publication, PublicationState,
};
use crate::service::publishing::ValidationResult;
use crate::service::{MarketDetails, PackWithYaml};

/// Encodes a market without names, documents and facts.
pub(crate) fn encode_market_without_details(
    view: &MarketDetails,
    now: time::OffsetDateTime,
) -> pb::Market {
    let pack = &view.pack;
    pb::Market {
        market: pack.market.clone(),
        layers: pack
            .layers
            .iter()
            .map(|layer| layer.market.clone())
            .collect(),
        layer: pack.layer,
        country: pack.is_country(),
        pack: Some(encode_pack_ref(pack)),
        rules: saturating_u32(pack.rules.len()),
        referred_rules: saturating_u32(pack.count_text_only_rules()),
        scheduled: view
            .scheduled
            .as_ref()
            .map(|scheduled| encode_publication(scheduled, now)),
        no_rules: pack.rules.is_empty(),
        // A pack without rules, or without any date, records no state of the law.
        as_of: day::to_date(pack.as_of)
            .filter(|_| !pack.rules.is_empty() && pack.as_of > day::MIN)
            .map_or_else(String::new, |date| date.to_string()),
        source_counts: encode_source_counts(pack),
        tariff: view.tariff.as_deref().map(encode_pack_ref),
        ..Default::default()
    }
}

pub(crate) fn encode_rule_versions(
    schedule: &PackSchedule,
    refresh_seconds: u32,
) -> pb::RuleVersions {
    let encode_versions = |code: &str| {
        let versions = schedule.list_versions(code);
        pb::PackVersions {
            in_force: versions.in_force.map(|pack| encode_pack_ref(pack)),
            scheduled: versions
                .scheduled
                .iter()
                .map(|pack| encode_pack_ref(pack))
                .collect(),
        }
    };

    let catalogue = schedule.packs_in_force();
    let markets = catalogue
        .iter()
        .chain(catalogue.packs_without_rules())
        .map(|pack| pb::MarketVersions {
            market: pack.market.clone(),
            rules: Some(encode_versions(&pack.market)),
            tariff: Some(encode_versions(&tariff_code(&pack.market))),
        });
    pb::RuleVersions {
        markets: markets.collect(),
        rates_digest: schedule.packs_in_force().rates_digest().to_owned(),
        refresh_seconds,
    }
}

/// The number of rules for each kind of source that occurs.
fn encode_source_counts(pack: &Pack) -> Vec<pb::SourceCount> {
    let counts = pack.count_sources();

    [
        (SourceKind::LegalText, counts.legal_text),
        (SourceKind::OfficialPage, counts.official_page),
        (SourceKind::Secondary, counts.secondary),
        (SourceKind::None, counts.none),
        (SourceKind::Unspecified, counts.unstated),
    ]
    .into_iter()
    .filter(|(_, rules)| *rules > 0)
    .map(|(kind, rules)| pb::SourceCount {
        kind: kind.into(),
        rules,
    })
    .collect()
}

/// Encodes a market with its name, and the documents and facts that its rules use.
pub(crate) fn encode_market(view: &MarketDetails, now: time::OffsetDateTime) -> pb::Market {
    let pack = &view.pack;
    let documents: BTreeSet<&String> = pack
        .rules
        .iter()
        .flat_map(|rule| {
            rule.needs
                .iter()
                .chain(rule.cure.iter().flat_map(|cure| &cure.documents))
        })
        .collect();

    // A decision can also ask for a document that only the condition of a rule names.
    let mut named_documents = documents.clone();
    named_documents.extend(pack.documents.iter().map(|document| &document.code));

    pb::Market {
        name: Some(encode_text(&pack.name)),
        document_names: named_documents
            .iter()
            .filter_map(|code| encode_document_name(pack, code))
            .collect(),
        documents: documents.into_iter().cloned().collect(),
        facts: pack.facts().into_iter().map(str::to_owned).collect(),
        ..encode_market_without_details(view, now)
    }
}

/// The name of a document in English, Chinese and Russian; `None` for an unknown code.
fn encode_document_name(pack: &Pack, code: &str) -> Option<pb::DocumentName> {
    let name = |language| document_name(Some(pack), code, language);
    Some(pb::DocumentName {
        code: code.to_owned(),
        name: Some(pb::Text {
            en: name(Language::English)?,
            zh: name(Language::Chinese)?,
            ru: name(Language::Russian)?,
        }),
    })
}

pub(crate) fn encode_rule_page(
    pack: &Pack,
    page: &[Rule],
    next_page_token: String,
) -> pb::ListRulesResponse {
    pb::ListRulesResponse {
        rules: page
            .iter()
            .map(|listed| encode_rule(pack, listed))
            .collect(),
        next_page_token,
        pack: Some(encode_pack_ref(pack)),
    }
}

/// Encodes a rule with its expressions as they are written in the pack.
fn encode_rule(pack: &Pack, rule: &Rule) -> pb::Rule {
    let expression = |part: &Option<String>| part.clone().unwrap_or_default();
    // A rule has two kinds of exception, `unless` and `exempt`. The API shows them as one expression, joined by "or".
    let unless = [&rule.unless, &rule.exempt]
        .into_iter()
        .flatten()
        .cloned()
        .collect::<Vec<_>>()
        .join(" || ");

    pb::Rule {
        charges: rule.charges.clone(),
        rule: rule.id.clone(),
        market: rule.from.clone(),
        category: rule.category.clone(),
        status: encode_status(rule.status).into(),
        effective_from: rule.effective.from.as_deref().and_then(encode_day),
        effective_to: rule.effective.to.as_deref().and_then(encode_day),
        decided_by: rule.effective.decided_by.to_owned(),
        applies: expression(&rule.applies),
        unless,
        require: expression(&rule.require),
        otherwise: encode_effect(rule.otherwise).into(),
        documents: rule.needs.clone(),
        text: Some(pb::Text {
            ru: rule.russian.clone().unwrap_or_default(),
            ..encode_text(&rule.text)
        }),
        source: Some(encode_source(rule)),
        cure_who: party_responsible_for_remedy(Some(rule)),
        facts: rule.facts().map(str::to_owned).collect(),
        examples: saturating_u32(count_examples(pack, &rule.id)),
        measured_at: rule.measured_at.to_owned(),
        review_by: rule
            .review_deadline()
            .and_then(day::to_date)
            .and_then(|date| encode_day(&date.to_string())),
    }
}

/// Number of a rule's examples in this pack. Examples of a layer's rule are in the layer.
fn count_examples(pack: &Pack, rule_id: &str) -> usize {
    let Some(rules) = pack.content()["rules"].as_array() else {
        return 0;
    };
    let Some(rule) = rules.iter().find(|rule| rule["id"] == rule_id) else {
        return 0;
    };
    rule["examples"].as_array().map_or(0, Vec::len)
}

/// Encodes a pack with its YAML text, its layers and its publication.
pub(crate) fn encode_pack(source: PackWithYaml, now: time::OffsetDateTime) -> pb::Pack {
    let PackWithYaml {
        pack,
        yaml,
        publication: published,
    } = source;
    let layer = |layer: &LayerRef| pb::PackRef {
        market: layer.market.clone(),
        version: layer.version.to_string(),
        digest: layer.digest.clone(),
    };
    pb::Pack {
        pack: Some(encode_pack_ref(&pack)),
        yaml,
        layers: pack.layers.iter().map(layer).collect(),
        publication: published
            .as_ref()
            .map(|published| encode_publication(published, now)),
    }
}

/// Encodes the result of checking a pack: its counts if it is valid, otherwise all its problems.
pub(crate) fn encode_validation_result(result: ValidationResult) -> pb::ValidatePackResponse {
    match result {
        Ok((pack, _)) => pb::ValidatePackResponse {
            valid: true,
            pack: Some(encode_pack_ref(&pack)),
            rules: saturating_u32(pack.rules.len()),
            examples: saturating_u32(pack.example_count()),
            ..Default::default()
        },
        Err(problems) => {
            let is_failed_example =
                |error: &&PackProblem| error.problem.path.contains(".examples[");
            pb::ValidatePackResponse {
                problems: problems.iter().map(encode_problem).collect(),
                examples_failed: saturating_u32(problems.iter().filter(is_failed_example).count()),
                ..Default::default()
            }
        }
    }
}

/// Encodes a problem of a pack, with the id of the rule that its path names.
fn encode_problem(error: &PackProblem) -> pb::PackProblem {
    let path = &error.problem.path;
    pb::PackProblem {
        line: u32::try_from(error.problem.line).unwrap_or(u32::MAX),
        column: u32::try_from(error.problem.column).unwrap_or(u32::MAX),
        rule: path
            .strip_prefix("rules.")
            .and_then(|rest| rest.split('.').next())
            .unwrap_or_default()
            .to_owned(),
        message: format!("{}: {path}: {}", error.market, error.problem.message),
    }
}

pub(crate) fn encode_publication(
    publication: &Publication,
    now: time::OffsetDateTime,
) -> pb::Publication {
    encode_publication_in_state(publication, publication.state(now))
}

/// Encodes a page of versions of packs.
pub(crate) fn encode_publication_page(
    page: &[(Publication, PublicationState)],
    next_page_token: String,
) -> pb::ListPublicationsResponse {
    pb::ListPublicationsResponse {
        publications: page
            .iter()
            .map(|(publication, state)| encode_publication_in_state(publication, *state))
            .collect(),
        next_page_token,
    }
}

convert_enum!(PublicationState, pb::PublicationState { Proposed Scheduled InForce Superseded });

/// Decodes the requested state; `None` means any.
pub(crate) fn decode_state_filter(state: i32) -> Option<PublicationState> {
    PublicationState::try_from(state).ok()
}

/// Encodes a publication with a state that the caller has determined.
fn encode_publication_in_state(
    publication: &Publication,
    state: PublicationState,
) -> pb::Publication {
    // A version that came with the program has no publisher.
    let is_built_in = publication.id.is_nil();
    let unless_built_in = |text: String| if is_built_in { String::new() } else { text };

    pb::Publication {
        publication: unless_built_in(publication.id.to_string()),
        pack: Some(pb::PackRef {
            market: publication.market.clone(),
            version: publication.version.clone(),
            digest: publication.digest.clone(),
        }),
        state: state.into(),
        proposed_by: publication.proposed_by.clone(),
        confirmed_by: unless_built_in(publication.confirmed_by.clone()),
        effective_time: Some(wire::timestamp(publication.effective_at)),
        emergency: publication.emergency,
        reason: publication.reason.clone(),
        impact_report: publication.impact_report.clone(),
        create_time: Some(wire::timestamp(publication.created_at)),
    }
}

/// Encodes an impact report, with a row for each vehicle that was refused as invalid.
pub(crate) fn encode_impact_report(
    report: ImpactReport,
    refused: Vec<pb::MatrixRow>,
) -> pb::ImpactReport {
    let encode_count = |(before, after, vehicles): &(String, String, u32)| pb::OutcomeCount {
        before: outcome_number_from_name(before),
        after: outcome_number_from_name(after),
        vehicles: *vehicles,
    };

    pb::ImpactReport {
        impact_report: report.id(),
        before: report.before.map(encode_pack_version),
        after: Some(encode_pack_version(report.after)),
        vehicles: report.vehicles,
        changes: report
            .changes
            .into_iter()
            .map(encode_outcome_change)
            .collect(),
        counts: report.counts.iter().map(encode_count).collect(),
        rules_added: report.added,
        rules_removed: report.removed,
        rules_changed: report.changed,
        refused,
        recorded: report.recorded,
        scheduled_changes_lost: report.lost,
    }
}

fn encode_outcome_change(change: OutcomeChange) -> pb::OutcomeChange {
    pb::OutcomeChange {
        key: change.key,
        before: outcome_number_from_name(&change.before),
        after: outcome_number_from_name(&change.after),
        rules: change.rules,
    }
}

fn encode_pack_version(version: crate::domain::PackVersion) -> pb::PackRef {
    pb::PackRef {
        market: version.market,
        version: version.number,
        digest: version.digest,
    }
}

/// The number of the API's outcome for a name in a stored report, such as `PERMITTED`.
fn outcome_number_from_name(name: &str) -> i32 {
    pb::Outcome::from_str_name(&format!("OUTCOME_{name}"))
        .unwrap_or_default()
        .into()
}

/// A count as the API's 32-bit number, or the greatest such number if it does not fit.
fn saturating_u32(number: usize) -> u32 {
    u32::try_from(number).unwrap_or(u32::MAX)
}
