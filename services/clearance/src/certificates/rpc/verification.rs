//! Verifies certificates for anybody. An officer's token, if there is one, says for which office, and in which country.

use tongguan_access::Caller;
use tongguan_api::clearance::v1 as pb;
use tongguan_vocabulary::Country;

use crate::certificates::service::abroad::caller_country;
use crate::certificates::service::verified::{Verifications, Viewer};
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
    token_warning: Option<pb::LicenceBatchWarning>,
    request: pb::VerifyCertificateRequest,
) -> Result<pb::Verification, Error> {
    let country = choose_country(caller, &request.country)?;
    let accepts_test = request.accept_test;
    let (presented, seen, side) = wire::decode_verify_request(request)?;

    let viewer = Viewer {
        caller,
        side: service
            .choose_side(caller, side, country)
            .unwrap_or_default(),
        country,
        accepts_test,
    };
    let mut verified = service.verify_certificate(viewer, &presented, &seen).await;
    if let Some(caller) = caller {
        service.alert_on_wrong_country(caller, &verified).await;
        service
            .note_authoritys_comparison(caller, &mut verified, seen)
            .await;
    }
    service.add_background(&mut verified);
    service.add_conditions(&mut verified).await;

    Ok(wire::encode_verification(
        verified,
        token_warning,
        &service.config.contact,
    ))
}

pub(crate) async fn verify_manifest(
    service: &Verifications,
    caller: Option<&Caller>,
    token_warning: Option<pb::LicenceBatchWarning>,
    request: pb::VerifyManifestRequest,
) -> Result<pb::ManifestVerification, Error> {
    let country = choose_country(caller, &request.country)?;
    let request = wire::decode_manifest(request)?;

    let manifest = service.verify_manifest(caller, country, request).await;
    if let Some(caller) = caller {
        for line in &manifest.lines {
            service.alert_on_wrong_country(caller, line).await;
        }
    }

    Ok(wire::encode_manifest(manifest, token_warning))
}

/// The country of the caller's token, or else the one that the request states.
fn choose_country(caller: Option<&Caller>, stated: &str) -> Result<Option<Country>, Error> {
    let stated = wire::decode_country(stated)?;
    Ok(caller.and_then(caller_country).or(stated))
}
