//! Customs reserves, uses or releases a certificate, and sees the photograph of its car.

use image::ImageFormat;
use tongguan_api::clearance::v1::{
    ConsumeCertificateRequest, ReleaseReservationRequest, ReserveCertificateRequest,
};

use super::{Page, PageContext, validate_id};
use crate::address;
use crate::api::not_found;
use crate::content::{content_response, download_response};
use crate::page::redirect_to;
use crate::pages::shipping::read_declaration_number;

/// The photograph of a signed car. Only JPEG and PNG files are sent to the browser.
pub(super) async fn show_photograph(
    address::Photograph(sha256): address::Photograph,
    context: PageContext,
) -> Page {
    let bytes = context
        .gateway
        .get_photograph(validate_id(&sha256)?)
        .await?;
    let kind = match image::guess_format(&bytes) {
        Ok(ImageFormat::Jpeg) => "image/jpeg",
        Ok(ImageFormat::Png) => "image/png",
        _ => return Err(not_found()),
    };
    Ok(content_response(kind, bytes))
}

/// Downloads the certificate as the PDF that the gateway renders.
pub(super) async fn download_pdf(
    address::CertificatePdf(id): address::CertificatePdf,
    context: PageContext,
) -> Page {
    let certificate = context
        .gateway
        .get_certificate_with_pdf(validate_id(&id)?)
        .await?;
    Ok(download_response(
        "application/pdf",
        &super::shipping::name_certificate_file(&certificate, context.request.language),
        certificate.pdf,
    ))
}

/// Reserves a certificate for a border crossing.
pub(super) async fn reserve_certificate(
    address::ReserveCertificate(id): address::ReserveCertificate,
    context: PageContext,
) -> Page {
    let request = &context.request;
    let body = ReserveCertificateRequest {
        certificate_id: validate_id(&id)?.to_owned(),
        movement: read_declaration_number(&context, "movement")?,
        override_reason: request.field("reason").to_owned(),
        accept_test: request.is_demo,
        ..Default::default()
    };
    context.post_idempotent_change(&body).await?;
    Ok(redirect_to(address::Certificate(id)))
}

/// Marks a reserved certificate as used.
pub(super) async fn consume_certificate(
    address::ConsumeCertificate(id): address::ConsumeCertificate,
    context: PageContext,
) -> Page {
    let request = &context.request;
    let body = ConsumeCertificateRequest {
        certificate_id: validate_id(&id)?.to_owned(),
        reservation_id: request.field("reservation").to_owned(),
        override_reason: request.field("reason").to_owned(),
        accept_test: request.is_demo,
        ..Default::default()
    };
    context.post_idempotent_change(&body).await?;
    Ok(redirect_to(address::Certificate(id)))
}

pub(super) async fn release_reservation(
    address::ReleaseReservation(id): address::ReleaseReservation,
    context: PageContext,
) -> Page {
    let request = &context.request;
    let body = ReleaseReservationRequest {
        certificate_id: validate_id(&id)?.to_owned(),
        reservation_id: request.field("reservation").to_owned(),
        reason: request.field("reason").to_owned(),
        ..Default::default()
    };
    context.post_idempotent_change(&body).await?;
    Ok(redirect_to(address::Certificate(id)))
}
