//! Encodes the headline, the sources, the demands and the conditions of a certificate as protobuf.

use tongguan_api::clearance::v1 as pb;
use tongguan_api::clearance::v1::headline::Kind;
use tongguan_border::Decision;
use tongguan_border::demands::{add_particulars, encode_demands};
use tongguan_border::wire::encode_decision;
use tongguan_certificate::Condition;
use tongguan_language::headline::{Headline, HeadlineKind};

use crate::cases::wire::encode_sources;
use crate::certificates::service::conditions::to_condition;
use crate::certificates::service::sources::Background;

/// The fields of a response that come from a [`Background`]; empty without one.
#[derive(Default)]
pub(crate) struct EncodedBackground {
    pub(crate) headline: Option<pb::Headline>,
    pub(crate) sources: Option<pb::Sources>,
    pub(crate) demands: Vec<pb::Demand>,
    pub(crate) conditions: Vec<pb::Condition>,
}

pub(crate) fn encode_background(background: Option<&Background>) -> EncodedBackground {
    background.map_or_default(|background| EncodedBackground {
        headline: Some(encode_headline(background.headline.clone())),
        sources: Some(encode_sources(background.basis.sources.clone())),
        demands: encode_demands(&background.basis.demands),
        conditions: background
            .conditions
            .iter()
            .map(to_condition)
            .map(|Condition { en, zh }| pb::Condition { en, zh })
            .collect(),
    })
}

/// Encodes the decision about one car, with notes that say what they mean for it.
pub(super) fn encode_decision_about_car(
    decision: &Decision,
    background: Option<&Background>,
) -> pb::BorderDecision {
    let mut encoded = encode_decision(decision);
    if let Some(background) = background {
        add_particulars(
            &mut encoded,
            &background.basis.demands,
            &background.headline,
        );
    }
    encoded
}

pub(crate) fn encode_headline(headline: Headline) -> pb::Headline {
    let kind = match headline.kind {
        HeadlineKind::Test => Kind::Test,
        HeadlineKind::ExportersStatement => Kind::ExportersStatement,
        HeadlineKind::PartlyRecorded => Kind::PartlyRecorded,
        HeadlineKind::RecordedByAuthority => Kind::RecordedByAuthority,
        HeadlineKind::NoAuthorityKnown
        | HeadlineKind::NotSeen
        | HeadlineKind::Revoked
        | HeadlineKind::Suspended => Kind::Unspecified,
    };
    let waivers = headline.waivers.into_iter().map(|waiver| pb::Waiver {
        kind: waiver.kind,
        by_authority: waiver.by_authority,
    });

    pb::Headline {
        kind: kind.into(),
        waivers: waivers.collect(),
        changed_facts: headline.changed_facts,
    }
}
