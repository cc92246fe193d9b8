//! Reads a car's documents from a folder that the list names or that is named after the VIN.

use std::fs;
use std::path::Path;

use serde_json::{Value, json};
use tongguan_certificate::Digest;
use tongguan_lists::{CarRow, api};
use tongguan_vocabulary::UsualDocument;

use super::lenient_json::normalise_document;

/// File with the inspection body's report as data: `inspection_body` and `inspection` of a dossier, or under `paper_report`
/// the fields of the report's document.
const INSPECTION_FILE: &str = "inspection.json";
/// Maximum number of files in a folder.
const MAX_FILES: usize = 100;

/// Adds the documents of a folder to a dossier, each with its SHA-256, and the inspection data in the folder. The car's `row`
/// in the list can state something about all documents.
pub(super) fn attach_documents_from_folder(
    dossier: &mut Value,
    folder: &Path,
    row: &CarRow,
) -> Result<(), String> {
    let mut documents = Vec::new();
    let mut files = Vec::new();
    let mut paper_report = None;

    for name in list_file_names(folder)? {
        let path = folder.join(&name);
        let path_text = path.display().to_string();
        let bytes = fs::read(&path).map_err(|error| format!("{path_text}: {error}"))?;

        if name.eq_ignore_ascii_case(INSPECTION_FILE) {
            let report: Value =
                serde_json::from_slice(&bytes).map_err(|error| format!("{path_text}: {error}"))?;
            for field in ["inspection_body", "inspection"] {
                if let Some(value) = report.get(field) {
                    dossier[field] = value.clone();
                }
            }
            paper_report = report.get("paper_report").cloned();
            continue;
        }

        let Some(document) = document_json_from_file(&name, &bytes, row) else {
            return Err(format!(
                "{path_text}: unknown document name or file type; use a name such as contract.pdf or 合同.pdf"
            ));
        };
        documents.push(document);
        files.push(path_text);
    }

    if let Some(values) = paper_report {
        add_values_of_paper_report(&mut documents, values)
            .map_err(|problem| format!("{}: {problem}", folder.join(INSPECTION_FILE).display()))?;
    }

    dossier["documents"] = json!(documents);
    dossier["files"] = json!(files);
    Ok(())
}

fn add_values_of_paper_report(documents: &mut [Value], mut values: Value) -> Result<(), String> {
    normalise_document(&mut values)?;
    let Value::Object(values) = values else {
        return Err("paper_report must be an object with the fields of a document".to_owned());
    };
    let report = documents
        .iter_mut()
        .rfind(|document| document["kind"] == "KIND_INSPECTION_REPORT")
        .and_then(Value::as_object_mut)
        .ok_or("paper_report needs inspection-report.pdf in the same folder")?;

    report.extend(values);
    Ok(())
}

/// The sorted names of the files in a folder, without hidden files and the lock files of office programs.
fn list_file_names(folder: &Path) -> Result<Vec<String>, String> {
    let mut names: Vec<String> = fs::read_dir(folder)
        .map_err(|error| format!("{}: {error}", folder.display()))?
        .flatten()
        .filter(|entry| entry.path().is_file())
        .filter_map(|entry| entry.file_name().into_string().ok())
        .filter(|name| !name.starts_with(['.', '~']))
        .collect();
    if names.len() > MAX_FILES {
        return Err(format!("{}: more than {MAX_FILES} files", folder.display()));
    }

    names.sort_unstable();
    Ok(names)
}

/// Converts a file to a document; `None` if its name or type is unknown.
fn document_json_from_file(file_name: &str, bytes: &[u8], row: &CarRow) -> Option<Value> {
    let (stem, extension) = file_name.rsplit_once('.')?;
    let stem = stem.trim().to_lowercase();

    // Any other name is a document's code in the rules of a market, such as `eaeu-emission-test.pdf`.
    let kind = UsualDocument::find_by_name(&stem).map_or("KIND_OTHER", |document| document.kind);
    let is_code = stem
        .bytes()
        .all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
    if kind == "KIND_OTHER" && !is_code {
        return None;
    }

    let media_type = match extension.to_ascii_lowercase().as_str() {
        "pdf" => "application/pdf",
        "png" => "image/png",
        "jpg" | "jpeg" => "image/jpeg",
        _ => return None,
    };

    let stated_in_row = |field: &str| row.get(field).map(|value| api::field_to_json(field, value));
    let mut document = json!({
        "kind": kind,
        "sha256": Digest::of(bytes).to_string(),
        "media_type": media_type,
        "size_bytes": bytes.len(),
        "sealed": stated_in_row("papers_sealed").unwrap_or(false.into()),
    });

    if kind == "KIND_OTHER" {
        document["code"] = json!(stem);
    }
    if kind == "KIND_CONTRACT" {
        document["number"] = stated_in_row("contract_number").unwrap_or("".into());
        if let Some(terms) = stated_in_row("after_sales_terms") {
            document["statements"] = json!({ "after_sales_terms": terms });
        }
    }
    Some(document)
}

#[cfg(test)]
mod tests {
    use tongguan_lists::{Cell, Value as Read};

    use super::*;

    #[test]
    fn file_name_selects_the_document_kind() {
        let mut row = CarRow::default();
        row.cells.extend(
            [
                ("after_sales_terms", Read::Truth(true)),
                ("papers_sealed", Read::Truth(true)),
                ("contract_number", Read::Text("HT-1".to_owned())),
            ]
            .map(|(field, value)| Cell {
                field: field.into(),
                value,
            }),
        );

        let contract = document_json_from_file("合同.PDF", b"x", &row).unwrap();
        assert_eq!(contract["kind"], "KIND_CONTRACT");
        assert_eq!(
            (&contract["sealed"], &contract["number"]),
            (&json!(true), &json!("HT-1"))
        );
        assert_eq!(contract["statements"]["after_sales_terms"], true);

        let other = document_json_from_file("eaeu-emission-test.pdf", b"x", &row).unwrap();
        assert_eq!(
            (&other["kind"], &other["code"]),
            (&json!("KIND_OTHER"), &json!("eaeu-emission-test"))
        );

        for name in ["扫描件.pdf", "contract.exe", "contract"] {
            assert_eq!(document_json_from_file(name, b"x", &row), None, "{name}");
        }
    }
}
