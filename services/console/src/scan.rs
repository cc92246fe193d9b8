//! Reads certificates from the text of a QR code, a photograph, or the certificate's page or PDF.

use bytes::Bytes;
use tongguan_api::clearance::v1::verify_certificate_request::Presented;
use tongguan_certificate::{Certificate, Reason, qr, verify};
use tongguan_rpc::run_blocking_with_permit;

use crate::pictures::{self, MAX_WAIT, ScanError, WORKERS};

/// Stands for a file that is neither a certificate nor a text: a code without content, which counts as damaged.
const DAMAGED: &str = qr::PREFIX;

/// Reads the certificate that a typed or pasted text presents.
pub(crate) fn read_presented_text(text: &str) -> Presented {
    let text = text.trim();
    let restored = qr::restore_code_text(text);
    Presented::QrText(restored.unwrap_or_else(|| text.replace(['\r', '\n'], "")))
}

/// Reads the certificate that a file presents, on a thread for blocking work.
pub(crate) async fn read_presented_file(file: Bytes) -> Result<Presented, ScanError> {
    let Ok(Ok(worker)) = tokio::time::timeout(MAX_WAIT, WORKERS.acquire()).await else {
        return Err(ScanError::Busy);
    };

    let read = run_blocking_with_permit(worker, move || decode_file(&file));
    read.await.unwrap_or(Err(ScanError::NoCode))
}

/// Reads the certificate in a file: a picture of a QR code, a certificate's page or PDF, or a text.
fn decode_file(file: &[u8]) -> Result<Presented, ScanError> {
    if image::guess_format(file).is_ok() {
        let mut texts = pictures::find_qr_codes(file)?;
        return match texts.len() {
            0 => Err(ScanError::NoCode),
            1 => Ok(Presented::QrText(texts.remove(0))),
            _ => Err(ScanError::Several),
        };
    }
    match verify::extract_cose(file) {
        Ok(envelope) => Ok(Presented::Cose(envelope.into())),
        // A scan, or a picture of another format such as HEIC, may show a good code.
        Err(Reason::ImageUnreadable) => Err(ScanError::NoCode),
        Err(_) => Ok(read_presented_text(
            std::str::from_utf8(file).unwrap_or(DAMAGED),
        )),
    }
}

/// Reads the texts of the codes in a file: a picture, a certificate's page or PDF, or a text with one code per line. Returns no
/// text if the file shows no readable code.
pub(crate) async fn read_qr_texts(file: Bytes) -> Vec<String> {
    let Ok(worker) = WORKERS.acquire().await else {
        return Vec::new();
    };

    let read = run_blocking_with_permit(worker, move || extract_qr_texts(&file));
    read.await.unwrap_or_default()
}

/// Returns the QR text of each certificate in a file: a picture, a list of texts, or a certificate's page or PDF.
fn extract_qr_texts(file: &[u8]) -> Vec<String> {
    if image::guess_format(file).is_ok() {
        return pictures::find_qr_codes(file).unwrap_or_default();
    }
    // Texts are passed on unchanged, because the same certificate can have more than one text.
    if file.starts_with(qr::PREFIX.as_bytes()) {
        return non_empty_lines(&String::from_utf8_lossy(file));
    }
    let envelope = verify::extract_cose(file);
    if envelope == Err(Reason::ImageUnreadable) {
        return Vec::new();
    }
    let certificate = envelope
        .ok()
        .and_then(|envelope| Certificate::from_cose(&envelope).ok());
    match certificate.and_then(|certificate| certificate.to_qr_text().ok()) {
        Some(text) => vec![text],
        None => non_empty_lines(std::str::from_utf8(file).unwrap_or(DAMAGED)),
    }
}

/// Lines that are not empty.
pub(crate) fn non_empty_lines(text: &str) -> Vec<String> {
    let lines = text.lines().map(str::trim);
    lines
        .filter(|line| !line.is_empty())
        .map(str::to_owned)
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn vector() -> String {
        let vectors = include_str!("../../../libs/certificate/vectors/v1.json");
        let vectors: serde_json::Value = serde_json::from_str(vectors).unwrap();
        vectors["certificates"][0]["qr"]
            .as_str()
            .unwrap()
            .to_owned()
    }

    #[test]
    fn qr_code_is_read_from_pasted_text_and_from_a_picture() {
        let text = vector();
        assert_eq!(
            read_presented_text(&format!(" {text}\r\n")),
            Presented::QrText(text.clone())
        );
        assert!(
            matches!(decode_file(text.as_bytes()), Ok(Presented::Cose(envelope)) if !envelope.is_empty())
        );
        let picture = qr::to_png(&text).unwrap();
        assert_eq!(decode_file(&picture), Ok(Presented::QrText(text.clone())));
        assert_eq!(decode_file(&picture[..60]), Err(ScanError::NoCode));
        assert_eq!(extract_qr_texts(&picture), [text.as_str()]);
        assert_eq!(extract_qr_texts(text.as_bytes()), [text.as_str()]);
        let two = format!("{text}\r\n\r\nTG1:BROKEN");
        assert_eq!(
            extract_qr_texts(two.as_bytes()),
            [text.as_str(), "TG1:BROKEN"]
        );
    }

    #[test]
    fn unreadable_qr_code_is_not_reported_as_a_forgery() {
        for scan in [
            &b"%PDF-1.7 a scanned page"[..],
            b"\0\0\0\x18ftypheic\0\0\0\0",
        ] {
            assert_eq!(decode_file(scan), Err(ScanError::NoCode));
            assert!(extract_qr_texts(scan).is_empty());
        }
        let another = b"\xff\xfe no certificate";
        assert_eq!(
            decode_file(another),
            Ok(Presented::QrText(DAMAGED.to_owned()))
        );
        assert_eq!(extract_qr_texts(another), [DAMAGED]);
    }
}
