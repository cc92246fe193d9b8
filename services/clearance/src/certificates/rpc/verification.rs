//! Verifies certificates for anybody. An officer's token, if there is one, says for which office, and in which country.

use tongguan_access::Caller;
use tongguan_api::clearance::v1 as pb;
use tongguan_vocabulary::Country;

use crate::certificates::service::abroad::caller_country;
use crate::certificates::service::verified::{Verification, Verifications};
use crate::certificates::wire;
use crate::error::Error;

/// A token that is not accepted counts as none here, so that an expired one keeps no officer from verifying. The caller is told.
pub(crate) fn find_token_warning<T>(
    request: &tonic::Request<T>,
) -> Option<pb::LicenceBatchWarning> {
    let has_token = request.metadata().contains_key("authorization");
    (has_token && tongguan_access::caller(request).is_err())
        .then(wire::warnings::warn_of_refused_token)
}

pub(crate) async fn verify_certificate(
    service: &Verifications,
    caller: Option<&Caller>,
    request: pb::VerifyCertificateRequest,
) -> Result<pb::Verification, Error> {
    let country = wire::decode_country(&request.country)?;
    let refuses_test = request.refuse_test;
    let (presented, seen, side) = wire::decode_verify_request(request)?;

    let mut verifications = [service
        .verify_certificate(caller, &presented, &seen, side)
        .await];
    add_alerts(service, caller, country, &mut verifications).await;

    let [mut verified] = verifications;
    if let Some(caller) = caller {
        service
            .note_authoritys_comparison(caller, &mut verified, seen)
            .await;
    }
    service.add_background(&mut verified);
    if refuses_test {
        verified.refuse_if_test();
    }
    let (findings, conditions) = service.read_findings_and_conditions(&mut verified).await;
    Ok(wire::encode_verification(
        verified,
        findings,
        conditions,
        &service.config.contact,
    ))
}

pub(crate) async fn verify_manifest(
    service: &Verifications,
    caller: Option<&Caller>,
    request: pb::VerifyManifestRequest,
) -> Result<pb::ManifestVerification, Error> {
    let country = wire::decode_country(&request.country)?;
    let refuses_test = request.refuse_test;
    let request = wire::decode_manifest(request)?;

    let mut manifest = service.verify_manifest(caller, request).await;
    add_alerts(service, caller, country, &mut manifest.lines).await;
    if refuses_test {
        manifest
            .lines
            .iter_mut()
            .for_each(Verification::refuse_if_test);
    }

    Ok(wire::encode_manifest(manifest))
}

/// Adds alerts about theft and a wrong destination to the results. If the caller is an officer in another country than the
/// destination, also records that.
async fn add_alerts(
    service: &Verifications,
    caller: Option<&Caller>,
    stated_country: Option<Country>,
    verifications: &mut [Verification],
) {
    let country = caller.and_then(caller_country).or(stated_country);
    service
        .add_theft_and_destination_alerts(verifications, country)
        .await;

    if let Some(caller) = caller {
        for line in &*verifications {
            service.alert_on_wrong_country(caller, line).await;
        }
    }
}
