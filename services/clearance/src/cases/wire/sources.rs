//! Encodes the sources of decisions and certificates as protobuf.

use tongguan_api::clearance::v1 as pb;
use tongguan_certificate::sources::{AdmittedBy, Attestation, DecidedBy, Party, Recorder, Sources};

pub(crate) fn encode_sources(sources: Sources) -> pb::Sources {
    use pb::sources::DecidedBy as Wire;
    let decided_by = match sources.decided_by {
        DecidedBy::Rules => Wire::Rules,
        DecidedBy::Authority => Wire::Authority,
        DecidedBy::ExporterOfficers => Wire::ExporterOfficers,
        DecidedBy::ExporterWithoutAuthority => Wire::ExporterWithoutAuthority,
        DecidedBy::UnknownOfficers => Wire::UnknownOfficers,
    };

    pb::Sources {
        declared: sources.declared,
        documented: sources.documented,
        attested: sources
            .attested
            .into_iter()
            .map(encode_attestation)
            .collect(),
        decided_by: decided_by.into(),
        licence: encode_recorder(sources.licence).into(),
        customs_use: encode_recorder(sources.customs_use).into(),
        exit: encode_recorder(sources.exit).into(),
        reinstatement: encode_recorder(sources.reinstatement).into(),
        exit_reported_afterwards: sources.exit_reported_afterwards,
    }
}

fn encode_attestation(attestation: Attestation) -> pb::Attestation {
    let party = match attestation.party {
        Party::InspectionBody => pb::attestation::Party::InspectionBody,
        Party::Authority => pb::attestation::Party::Authority,
        Party::Register => pb::attestation::Party::Register,
    };
    let admitted_by = match attestation.admitted_by {
        AdmittedBy::Exporter => pb::attestation::AdmittedBy::Exporter,
        AdmittedBy::Authority => pb::attestation::AdmittedBy::Authority,
        AdmittedBy::Operator => pb::attestation::AdmittedBy::Operator,
    };

    pb::Attestation {
        party: party.into(),
        name: attestation.name,
        admitted_by: admitted_by.into(),
        facts: attestation.facts,
    }
}

fn encode_recorder(recorder: Option<Recorder>) -> pb::sources::Recorder {
    match recorder {
        None => pb::sources::Recorder::Unspecified,
        Some(Recorder::Exporter) => pb::sources::Recorder::Exporter,
        Some(Recorder::Authority) => pb::sources::Recorder::Authority,
        Some(Recorder::Unknown) => pb::sources::Recorder::Unknown,
    }
}
