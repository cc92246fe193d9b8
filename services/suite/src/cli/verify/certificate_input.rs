//! Reads the certificate to verify: a text, or a file in one of many formats.

use std::io::Cursor;
use std::path::Path;

use image::{DynamicImage, ImageFormat, ImageReader};
use tongguan_certificate::{Certificate, Error, TrustBundle, qr};
use tongguan_text::{Charset, UTF_8};

use crate::cli::{CommandError, join_texts, output};

/// Reads the argument: the text of a QR code, or the content of a file.
pub(super) fn read_presented_certificate(argument: &str) -> Result<Vec<u8>, CommandError> {
    const MAX_PATH_BYTES: usize = 4_096;
    const MAX_QUOTED_CHARS: usize = 80;

    let path = Path::new(argument);
    // An argument that looks like QR text is taken as such, unless a file has that name.
    if let Some(code) = restore_qr_text(argument)
        && !(argument.len() < MAX_PATH_BYTES && path.is_file())
    {
        return Ok(code);
    }

    let name: String = argument.chars().take(MAX_QUOTED_CHARS).collect();
    let bytes = std::fs::read(path).map_err(|error| {
        CommandError::Input(format!("{name}: neither QR text nor a file: {error}"))
    })?;

    if let Ok(format) = image::guess_format(&bytes) {
        return read_qr_picture(bytes, format)
            .map_err(|problem| CommandError::Input(format!("{name}: {problem}")));
    }
    let decoded = tongguan_text::decode(&bytes, Charset::Stated(UTF_8));
    // The COSE envelope and the PDF are no texts.
    if decoded.has_errors {
        return Ok(bytes);
    }
    Ok(restore_qr_text(&decoded.text).unwrap_or_else(|| decoded.text.as_bytes().to_vec()))
}

/// Restores the text of a code after changes by mail, clipboards and keyboards. Spaces of the code itself are kept.
fn restore_qr_text(text: &str) -> Option<Vec<u8>> {
    const PREFIX: &str = "TG";

    let text = text.trim();
    let has_prefix = text
        .get(..PREFIX.len())
        .is_some_and(|prefix| prefix.eq_ignore_ascii_case(PREFIX));
    if !has_prefix || !text.contains(':') {
        return None;
    }

    let restored = qr::restore_code_text(text).unwrap_or_else(|| text.replace(['\r', '\n'], ""));
    Some(restored.into_bytes())
}

/// Reads the certificate's code in a picture. If there is no readable code, returns the first bytes of the file. They tell the
/// verifier that the input was a picture, not a forged certificate.
fn read_qr_picture(mut file: Vec<u8>, format: ImageFormat) -> Result<Vec<u8>, String> {
    const SIGNATURE_BYTES: usize = 16;
    let decoded = ImageReader::with_format(Cursor::new(&file), format).decode();
    let picture = match decoded {
        Ok(picture) => picture,
        Err(_) if format == ImageFormat::Png => {
            file.truncate(SIGNATURE_BYTES);
            return Ok(file);
        }
        Err(error) => return Err(error.to_string()),
    };

    let width = picture.width() as usize;
    let mut texts = qr::read_grey(width, to_grey_pixels(picture)).unwrap_or_default();

    match texts.len() {
        0 => {
            file.truncate(SIGNATURE_BYTES);
            Ok(file)
        }
        1 => Ok(texts.remove(0).into_bytes()),
        count => {
            let ids = texts.iter().map(|text| {
                Certificate::from_qr_text(text).map_or_else(
                    |_| "unreadable".to_owned(),
                    |certificate| certificate.record().id.to_string(),
                )
            });
            Err(format!(
                "shows the codes of {count} certificates ({}): photograph one code alone",
                join_texts(ids, ", ")
            ))
        }
    }
}

/// Grey pixels; transparent parts of the picture get a white background.
fn to_grey_pixels(picture: DynamicImage) -> Vec<u8> {
    if !picture.color().has_alpha() {
        return picture.into_luma8().into_raw();
    }

    let pixels = picture.into_luma_alpha8().into_raw();
    let (pairs, _) = pixels.as_chunks::<2>();
    pairs
        .iter()
        .map(|[grey, alpha]| qr::blend_on_white(*grey, *alpha))
        .collect()
}

/// If the input is a verifiable credential (`.vc.jwt`), checks it and returns the certificate inside. Any other input is
/// returned unchanged; so is a forged credential, which the verifier then refuses.
pub(super) fn extract_certificate_from_credential(
    presented: Vec<u8>,
    bundle: &TrustBundle,
) -> Result<Vec<u8>, CommandError> {
    match std::str::from_utf8(&presented) {
        // `eyJ` is `{"` in base64url.
        Ok(jwt) if jwt.starts_with("eyJ") => {
            match Certificate::from_vc_jwt(jwt.trim_end(), bundle) {
                Ok(certificate) => Ok(certificate.to_cose()),
                // A newer trust bundle may have the key.
                Err(error @ Error::UnknownKey { .. }) => Err(CommandError::invalid_input(error)),
                Err(error) => {
                    output::print_notice(&error.to_string());
                    Ok(presented)
                }
            }
        }
        _ => Ok(presented),
    }
}

#[cfg(test)]
mod tests {
    use image::codecs::jpeg::JpegEncoder;
    use image::{GrayImage, Luma};
    use tongguan_certificate::verify::extract_cose;
    use tongguan_certificate::{
        Algorithm, FileKey, Record, Signer as _, Timestamp, Trust, TrustedKey, qr,
    };

    use super::*;

    fn test_vector() -> serde_json::Value {
        let vectors = include_str!("../../../../../libs/certificate/vectors/v1.json");
        let vectors: serde_json::Value = serde_json::from_str(vectors).unwrap();
        vectors["certificates"][0].clone()
    }

    #[test]
    fn forged_credential_is_not_unwrapped_and_unknown_key_is_an_input_error() {
        let key = FileKey::generate(Algorithm::Es256).unwrap();
        let start = Timestamp::from_seconds(0).unwrap();
        let end = Timestamp::MAX;
        let trust = |keys: Vec<TrustedKey>| {
            let trust = Trust {
                version: 1,
                issued_at: start,
                expires_at: end,
                issuer: "issuer".to_owned(),
                keys,
                logs: Vec::new(),
                witnesses: Vec::new(),
                quorum: 0,
            };
            trust.sign(&key).unwrap()
        };
        let bundle = trust(vec![TrustedKey {
            id: key.key_id().clone(),
            key: key.public_key().clone(),
            not_before: start,
            not_after: end,
            certificates: true,
            status_lists: true,
        }]);

        let mut record = Record::from_json(&test_vector()["record"].to_string()).unwrap();
        record.key_id = key.key_id().clone();
        let certificate = record.sign(&key).unwrap();
        let genuine = certificate.to_vc_jwt(&key).unwrap();

        let read = extract_certificate_from_credential(genuine.clone().into_bytes(), &bundle);
        assert_eq!(read.unwrap(), certificate.to_cose());

        let (signed, _) = genuine.rsplit_once('.').unwrap();
        let forged = format!("{signed}.{}", "A".repeat(86)).into_bytes();
        assert_eq!(
            extract_certificate_from_credential(forged.clone(), &bundle).unwrap(),
            forged
        );

        let unknown = extract_certificate_from_credential(genuine.into_bytes(), &trust(Vec::new()));
        assert!(
            matches!(unknown, Err(CommandError::Input(_))),
            "{unknown:?}"
        );
    }

    /// A photograph of a page with a code on a darker table: rotated, with light from one side and sensor noise.
    fn simulate_photograph(text: &str, degrees: f64) -> Vec<u8> {
        let code = image::load_from_memory(&qr::to_png(text).unwrap());
        let code = code.unwrap().into_luma8();
        let (sin, cos) = degrees.to_radians().sin_cos();
        let middle = f64::from(code.width()) / 2.0;
        let photo = GrayImage::from_fn(2_000, 1_500, |x, y| {
            // Two pixels of the photograph show one pixel of the code.
            let dx = (f64::from(x) - 1_100.0) / 2.0;
            let dy = (f64::from(y) - 750.0) / 2.0;
            let u = middle + dx * cos + dy * sin;
            let v = middle + dy * cos - dx * sin;
            let seen = if u < 0.0 || v < 0.0 {
                None
            } else {
                code.get_pixel_checked(u as u32, v as u32)
            };
            let ink = seen.map_or(120, |Luma([grey])| 40 + u32::from(*grey) * 3 / 5);
            let noise = (x * 7_919 + y * 104_729) % 17;
            Luma([(ink * (2_600 - x) / 2_600 + noise) as u8])
        });

        let mut jpeg = Vec::new();
        JpegEncoder::new_with_quality(&mut jpeg, 75)
            .encode_image(&photo)
            .unwrap();
        jpeg
    }

    #[test]
    fn line_breaks_are_removed_from_qr_text() {
        let wrapped = "\r\nTG1:AB C\r\n D\nE\n";
        assert_eq!(read_presented_certificate(wrapped).unwrap(), b"TG1:AB C DE");

        let file = std::env::temp_dir().join(format!("tongguan-code-{}.txt", std::process::id()));
        for (saved, read) in [(wrapped, "TG1:AB C DE"), ("<html>\n", "<html>\n")] {
            std::fs::write(&file, format!("\u{feff}{saved}")).unwrap();
            let bytes = read_presented_certificate(&file.display().to_string()).unwrap();
            assert_eq!(bytes, read.as_bytes());
        }
        std::fs::remove_file(&file).unwrap();
    }

    #[test]
    fn rotated_noisy_photograph_of_a_qr_code_is_read() {
        let vector = test_vector();
        let text = vector["qr"].as_str().unwrap();
        let file = std::env::temp_dir().join(format!("tongguan-photo-{}.jpg", std::process::id()));
        std::fs::write(&file, simulate_photograph(text, -8.0)).unwrap();

        let read = read_presented_certificate(&file.display().to_string()).unwrap();
        assert_eq!(extract_cose(&read), extract_cose(text.as_bytes()));

        for no_picture in [&b"\xff\xd8\xff"[..], b"GIF89a"] {
            std::fs::write(&file, no_picture).unwrap();
            let refused = read_presented_certificate(&file.display().to_string());
            assert!(
                matches!(refused, Err(CommandError::Input(_))),
                "{refused:?}"
            );
        }
        std::fs::remove_file(&file).unwrap();
    }
}
