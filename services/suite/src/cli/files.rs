//! Writes certificates as files in all formats, with the files for offline verification.

use std::fs::{self, File, TryLockError};
use std::io::{self, Write as _};
use std::path::{Path, PathBuf};

use tongguan_api::clearance::v1 as clearance;
use tongguan_api::clearance::v1::declared_car::Car;
use tongguan_certificate::{Certificate, qr};

use crate::journey::Outcome;
use crate::settings::SCRATCH_MARKER;

/// Signed list of trusted keys.
pub(super) const TRUST_BUNDLE_FILE: &str = "trust-bundle.cose";
/// Signed status list.
pub(super) const STATUS_LIST_FILE: &str = "status-list.cose";
/// The bundle signer's public key, 130 hex digits (SEC 1 uncompressed).
pub(super) const ROOT_KEY_FILE: &str = "root-key.hex";

/// Empties the folder of an earlier demo or load run; refuses any other folder that is not empty. No other run can use the folder
/// until the returned file is closed.
pub(super) fn empty_and_lock_folder(folder: &Path) -> io::Result<File> {
    let refuse = |problem: &str| {
        let message = format!("{} {problem}: choose another folder", folder.display());
        Err(io::Error::new(io::ErrorKind::AlreadyExists, message))
    };

    fs::create_dir_all(folder)?;
    let marker = folder.join(SCRATCH_MARKER);
    if !marker.exists() && fs::read_dir(folder)?.next().is_some() {
        return refuse("is not empty, and no earlier run created it");
    }

    // Not truncated, because it may belong to another run.
    let mut lock = File::options()
        .write(true)
        .create(true)
        .truncate(false)
        .open(&marker)?;
    if matches!(lock.try_lock(), Err(TryLockError::WouldBlock)) {
        return refuse("belongs to a run that has not ended");
    }
    lock.write_all(
        b"made by `tongguan demo`, `tongguan clear` or `tongguan load`, which delete its content\n",
    )?;

    for entry in fs::read_dir(folder)? {
        let path = entry?.path();
        if path.is_dir() {
            fs::remove_dir_all(path)?;
        } else if path != marker {
            fs::remove_file(path)?;
        }
    }
    Ok(lock)
}

/// Removes the subfolders `first_number`, `first_number` + 1, … of an earlier, larger run. Stops at the first gap, because a user may keep a
/// copy under a higher number.
pub(super) fn remove_numbered_folders(folder: &Path, first_number: usize) -> io::Result<()> {
    (first_number..)
        .map(|index| folder.join(index.to_string()))
        .take_while(|subfolder| subfolder.join(SCRATCH_MARKER).exists())
        .try_for_each(fs::remove_dir_all)
}

/// Writes the certificate of an outcome, if it has one, and records the paths.
pub(super) fn save_certificate_of_outcome(outcome: &mut Outcome, folder: &Path) -> io::Result<()> {
    let Some(issued) = &mut outcome.certificate else {
        return Ok(());
    };
    issued.files = save_certificate(
        &outcome.name,
        &issued.certificate,
        &issued.trust,
        &issued.status_list,
        folder,
    )?;
    Ok(())
}

/// Writes a certificate as envelope, QR picture, page, PDF, record and W3C credential, with the trust files and the statement of
/// sources. Returns the paths of the certificate's own files.
pub(super) fn save_certificate(
    name: &str,
    issued: &clearance::Certificate,
    trust: &clearance::TrustBundle,
    status_list: &[u8],
    folder: &Path,
) -> io::Result<Vec<String>> {
    fs::create_dir_all(folder)?;
    let certificate = Certificate::from_cose(&issued.cose).map_err(io::Error::other)?;
    let png = qr::to_png(&issued.qr_text).map_err(io::Error::other)?;

    let json = certificate.record().to_json().map_err(io::Error::other)?;

    let mut files = Vec::new();
    for (extension, bytes) in [
        ("cose", issued.cose.as_ref()),
        ("png", &png),
        ("html", issued.html.as_bytes()),
        ("pdf", issued.pdf.as_ref()),
        ("json", json.as_bytes()),
        ("vc.jwt", issued.credential.as_bytes()),
    ] {
        // The credential is empty if the certificate's key has been replaced.
        if bytes.is_empty() {
            continue;
        }
        let path = folder.join(format!("{name}.{extension}"));
        fs::write(&path, bytes)?;
        files.push(path.display().to_string());
    }

    if !issued.sources_statement.is_empty() {
        fs::write(
            folder.join(format!("{name}.sources")),
            &issued.sources_statement,
        )?;
    }

    fs::write(folder.join(TRUST_BUNDLE_FILE), &trust.bundle)?;
    fs::write(folder.join(STATUS_LIST_FILE), status_list)?;
    fs::write(folder.join(ROOT_KEY_FILE), hex::encode(&trust.root_key))?;
    Ok(files)
}

/// Saves a declaration whose cars are named by VIN, as the JSON of `CheckExportDeclaration`.
pub(super) fn save_declaration(
    declaration: &clearance::ExportDeclaration,
    folder: &Path,
) -> io::Result<PathBuf> {
    let vins = declaration
        .cars
        .iter()
        .filter_map(|declared| match &declared.car {
            Some(Car::Vin(vin)) => Some(serde_json::json!({ "vin": vin })),
            _ => None,
        });
    let request = serde_json::json!({ "declaration": {
        "declarationNumber": declaration.declaration_number,
        "licenceNumber": declaration.licence_number,
        "exporterCode": declaration.exporter_code,
        "destination": declaration.destination,
        "commodityCode": declaration.commodity_code,
        "quantity": declaration.quantity,
        "acceptTest": declaration.accept_test,
        "cars": vins.collect::<Vec<_>>(),
    } });

    let path = folder.join("declaration.json");
    fs::write(&path, format!("{request:#}\n"))?;
    Ok(path)
}

#[cfg(test)]
mod tests {
    use tongguan_vocabulary::Ids;

    use super::*;

    #[test]
    fn folder_is_not_emptied_while_another_run_uses_it() {
        let folder = std::env::temp_dir().join(format!("tongguan-run-{}", Ids::random().next()));
        let first = empty_and_lock_folder(&folder).unwrap();
        let database = folder.join("registry.db");
        std::fs::write(&database, "cars").unwrap();

        let refused = empty_and_lock_folder(&folder).unwrap_err().to_string();
        assert!(refused.contains("a run that has not ended"), "{refused}");
        let marker = std::fs::read_to_string(folder.join(SCRATCH_MARKER)).unwrap();
        assert!(
            database.exists() && marker.starts_with("made by"),
            "{marker}"
        );

        drop(first);
        let second = empty_and_lock_folder(&folder);
        assert!(second.is_ok() && !database.exists(), "{second:?}");
        std::fs::remove_dir_all(folder).unwrap();
    }
}
