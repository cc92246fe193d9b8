//! Manifest page: checks the certificates of all cars on a ship against the VINs on its manifest.

use std::cmp::Reverse;

use askama::Template;
use axum::body::Body;
use http::Response;
use tongguan_api::clearance::v1::{
    ManifestLine, ManifestVerification, Side, VerifyManifestRequest,
};
use tongguan_border::headline::read_headline;
use tongguan_border::{Decision, ShipDecision, Signal, StatedReason};
use tongguan_language::headline::{Headline, HeadlineKind};

use super::{Page, PageContext};
use crate::address;
use crate::api::refusal_error;
use crate::border::SignalExt as _;
use crate::form;
use crate::page::{Layout, render_page};
use crate::scan;
use crate::texts::text;

/// Maximum number of certificates in one JSON request.
const MAX_CERTIFICATES: usize = 1_500;

/// One car of the ship.
struct CarRow {
    line: ManifestLine,
    decision: Decision,
}

impl CarRow {
    /// `None` if the signature is not valid.
    fn to_headline(&self) -> Option<Headline> {
        let line = &self.line;
        (!line.vin.is_empty()).then(|| read_headline(line.headline.as_ref(), line.simulated))
    }
}

/// The answer about a ship.
struct Ship {
    /// Without its lines.
    answer: ManifestVerification,
    decision: Decision,
    /// The worst first.
    cars: Vec<CarRow>,
}

impl Ship {
    fn new(mut answer: ManifestVerification, decision: ShipDecision) -> Self {
        let lines = std::mem::take(&mut answer.lines).into_iter();
        let mut cars: Vec<CarRow> = lines
            .zip(decision.lines)
            .map(|(line, decision)| CarRow { line, decision })
            .collect();
        cars.sort_by_key(|car| Reverse(car.decision.severity()));

        Self {
            answer,
            decision: decision.whole,
            cars,
        }
    }

    /// The number of cars with each signal that occurs, the worst first.
    fn count_cars(&self) -> Vec<(Signal, usize)> {
        let groups = self
            .cars
            .chunk_by(|first, second| first.decision.signal() == second.decision.signal());
        groups
            .map(|cars| (cars[0].decision.signal(), cars.len()))
            .collect()
    }

    /// The reasons that no line has.
    fn list_own_reasons(&self) -> Vec<&StatedReason> {
        let is_of_a_line = |reason: &StatedReason| {
            self.cars
                .iter()
                .any(|car| car.decision.reasons().contains(reason))
        };
        self.decision
            .reasons()
            .iter()
            .filter(|reason| !is_of_a_line(reason))
            .collect()
    }

    /// The weakest certificate names the ship.
    fn find_weakest_headline(&self) -> Option<HeadlineKind> {
        self.cars
            .iter()
            .filter_map(|car| Some(car.to_headline()?.kind))
            .min()
    }
}

#[derive(Template)]
#[template(path = "manifest.html")]
struct ManifestPage {
    layout: Layout,
    found: Option<Ship>,
    problem: &'static str,
    /// Names of the files without a readable code.
    unread: Vec<String>,
    vins: String,
}

/// The form without a result.
pub(super) async fn show_manifest_form(
    _: address::Manifest,
    context: PageContext,
) -> Response<Body> {
    render_page(&ManifestPage {
        layout: context.layout("border"),
        found: None,
        problem: "",
        unread: Vec::new(),
        vins: String::new(),
    })
}

/// Verifies all uploaded or pasted certificates against the VINs on a ship's manifest, and shows the worst findings first.
pub(super) async fn verify_ship_manifest(
    _: address::Manifest,
    context: PageContext,
    body: Body,
) -> Page {
    let locale = &context.request.locale();
    let form = form::read_multipart(&context.request, body, form::MAX_UPLOAD_BYTES).await?;

    let mut texts = scan::non_empty_lines(form.field("codes"));
    let mut unread = Vec::new();
    for file in &form.files {
        let file_texts = scan::read_qr_texts(file.bytes.clone()).await;
        if file_texts.is_empty() {
            unread.push(file.name.clone());
        }
        texts.extend(file_texts);
    }
    if texts.len() > MAX_CERTIFICATES {
        return Err(refusal_error(
            413,
            text!(locale.language, "console-manifest-long"),
        ));
    }

    let typed = form.field("vins").to_uppercase();
    let vins: Vec<&str> = typed
        .split(|character: char| !character.is_ascii_alphanumeric())
        .filter(|vin| !vin.is_empty())
        .collect();
    let side = match form.field("side") {
        "import" => Side::Import,
        _ => Side::Export,
    };

    let found = if texts.is_empty() {
        None
    } else {
        let request_body = VerifyManifestRequest {
            qr_texts: texts,
            vins: vins.iter().map(ToString::to_string).collect(),
            side: side.into(),
            accept_test: context.request.is_demo,
            ..Default::default()
        };
        let answer = context.gateway.call(&request_body).await?;

        let mut decision = ShipDecision::read(&answer, side, !vins.is_empty());
        decision.add_unread_files(unread.len(), answer.vins_without_certificate.len());
        Some(Ship::new(answer, decision))
    };

    Ok(render_page(&ManifestPage {
        layout: context.layout("border"),
        problem: if found.is_none() || !unread.is_empty() {
            text!(locale.language, "console-no-code")
        } else {
            ""
        },
        found,
        unread,
        vins: typed,
    }))
}
