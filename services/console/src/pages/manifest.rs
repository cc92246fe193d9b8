//! Manifest page: checks the certificates of all cars on a ship against the VINs on its manifest.

use std::cmp::Reverse;

use askama::Template;
use axum::body::Body;
use http::Response;
use tongguan_answer::headline::read_headline;
use tongguan_api::clearance::v1::{
    ManifestLine, ManifestVerification, Side, VerifyManifestRequest,
};
use tongguan_language::headline::Headline;

use super::{Page, PageContext};
use crate::address;
use crate::api::refusal_error;
use crate::border::{Banner, BorderSignal};
use crate::form;
use crate::locale::Locale;
use crate::page::{Layout, render_page};
use crate::scan;
use crate::texts::text;

/// Maximum number of certificates in one JSON request.
const MAX_CERTIFICATES: usize = 1_500;

/// Helpers with which the templates display a [`ManifestLine`].
trait ManifestLineExt {
    fn signal(&self) -> BorderSignal;

    /// `None` if the signature is not valid.
    fn to_headline(&self) -> Option<Headline>;

    fn to_banner(&self, locale: &Locale) -> Banner;
}

impl ManifestLineExt for ManifestLine {
    fn signal(&self) -> BorderSignal {
        let signal = BorderSignal::from(self.verdict());
        if self.warnings.is_empty() {
            signal
        } else {
            signal.max(BorderSignal::CheckFirst)
        }
    }

    fn to_headline(&self) -> Option<Headline> {
        (!self.vin.is_empty()).then(|| read_headline(self.headline.as_ref(), self.simulated))
    }

    fn to_banner(&self, locale: &Locale) -> Banner {
        let kind = self.to_headline().map(|headline| headline.kind);
        Banner::new(
            self.signal(),
            self.signal() == BorderSignal::Release,
            kind,
            locale,
        )
    }
}

/// Helpers with which the templates display a [`ManifestVerification`].
trait ManifestVerificationExt {
    /// An outage or a missing list of VINs gives `CheckFirst`, not `Stop`. Missing certificates do too, unless they outnumber
    /// the `unread` files, which may contain them.
    fn signal(&self, has_manifest_vins: bool, unread: usize) -> BorderSignal;
}

impl ManifestVerificationExt for ManifestVerification {
    fn signal(&self, has_manifest_vins: bool, unread: usize) -> BorderSignal {
        let has_mismatch = self.vins_without_certificate.len() > unread
            || !self.vins_not_on_manifest.is_empty()
            || !self.vins_twice.is_empty();
        if has_mismatch
            || self
                .lines
                .iter()
                .any(|line| line.signal() == BorderSignal::Stop)
        {
            BorderSignal::Stop
        } else if self.all_valid && has_manifest_vins && unread == 0 {
            BorderSignal::Release
        } else {
            BorderSignal::CheckFirst
        }
    }
}

#[derive(Template)]
#[template(path = "manifest.html")]
struct ManifestPage {
    layout: Layout,
    found: Option<(Banner, ManifestVerification)>,
    good: usize,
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
        good: 0,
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
            ..Default::default()
        };
        let mut answer = context.gateway.call(&request_body).await?;
        answer.lines.sort_by_key(|line| Reverse(line.signal()));

        // The weakest certificate names the ship.
        let kinds = answer
            .lines
            .iter()
            .filter_map(|line| Some(line.to_headline()?.kind));
        let signal = answer.signal(!vins.is_empty(), unread.len());
        let is_good = answer.all_valid && unread.is_empty();
        Some((Banner::new(signal, is_good, kinds.min(), locale), answer))
    };

    let good = found.iter().flat_map(|(_, answer)| &answer.lines);
    Ok(render_page(&ManifestPage {
        layout: context.layout("border"),
        good: good
            .filter(|line| line.signal() == BorderSignal::Release)
            .count(),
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

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn ship_is_released_when_every_vin_has_one_valid_certificate() {
        let answer = |verdict: &str, twice: &[&str], without: &[&str]| -> ManifestVerification {
            let answer = json!({
                "allValid": verdict == "VERDICT_VALID" && without.is_empty(), "lines": [{ "verdict": verdict }],
                "vinsTwice": twice, "vinsWithoutCertificate": without,
            });
            crate::api::message_from_json(answer)
        };
        let valid = |twice: &[&str], without: &[&str]| answer("VERDICT_VALID", twice, without);

        assert_eq!(valid(&[], &[]).signal(true, 0), BorderSignal::Release);
        assert_eq!(valid(&[], &[]).signal(false, 0), BorderSignal::CheckFirst);
        assert_eq!(valid(&["A"], &[]).signal(true, 0), BorderSignal::Stop);
        assert_eq!(valid(&[], &["A"]).signal(true, 0), BorderSignal::Stop);
        // The file without a readable code may be the missing certificate.
        assert_eq!(valid(&[], &["A"]).signal(true, 1), BorderSignal::CheckFirst);
        assert_eq!(valid(&[], &["A", "B"]).signal(true, 1), BorderSignal::Stop);
        assert_eq!(valid(&[], &[]).signal(true, 1), BorderSignal::CheckFirst);

        let revoked = answer("VERDICT_REVOKED", &[], &[]);
        assert_eq!(revoked.signal(true, 0), BorderSignal::Stop);
        let away = answer("VERDICT_COULD_NOT_CHECK", &[], &[]);
        assert_eq!(away.signal(true, 0), BorderSignal::CheckFirst);
        assert_eq!(away.lines[0].signal(), BorderSignal::CheckFirst);
    }
}
