//! Counts the hidden rows and the formulas without a result of .xlsx.

use quick_xml::events::Event;

use super::layout::{Comments, SheetLayout, SheetLayouts};
use super::package::{Package, find_attribute};

use crate::formats::xml::resolve_reference;

/// The layouts of the sheets of .xlsx; none for another document, such as a text of Word.
pub(super) fn read_layouts(package: &mut Package) -> Option<SheetLayouts> {
    // The workbook is usually `xl/workbook.xml`, but the package may name any other part.
    let workbook = package
        .read_relationships("")?
        .into_values()
        .find(|relationship| relationship.kind.ends_with("/officeDocument"))?;
    let mut relationships = package.read_relationships(&workbook.path)?;

    let mut sheets = Vec::new();
    package.visit_xml(&workbook.path, |event| {
        if let Event::Start(element) = event
            && element.local_name().as_ref() == "sheet"
        {
            sheets.extend(find_attribute(element, "name").zip(find_attribute(element, "id")));
        }
    })?;

    let layouts = sheets.into_iter().filter_map(|(name, id)| {
        let path = relationships.remove(&id)?.path;
        let layout = SheetLayout {
            comments: read_comments(package, &path).unwrap_or_default(),
            ..read_sheet(package, &path)?
        };
        Some((name, layout))
    });
    Some(layouts.collect())
}

/// Counts the hidden rows and the formulas without a result in the XML of one sheet. There, `c` is a cell, `f` its formula,
/// and `v` or `t` its value.
fn read_sheet(package: &mut Package, path: &str) -> Option<SheetLayout> {
    let mut layout = SheetLayout::default();
    let mut is_hidden = false;
    let mut is_text = false;
    let mut is_in_value = false;
    let mut lacks_result = false;

    package.visit_xml(path, |event| match event {
        Event::Start(element) => match element.local_name().as_ref() {
            "row" => {
                is_hidden = matches!(
                    find_attribute(element, "hidden").as_deref(),
                    Some("1" | "true")
                );
            }
            "mergeCells" => layout.has_merged_cells = true,
            "c" => {
                is_text = element.attributes_raw().contains("str")
                    && find_attribute(element, "t").as_deref() == Some("str");
            }
            "f" => lacks_result = true,
            "v" | "t" => {
                is_in_value = true;
                // The result of a formula may be an empty text.
                lacks_result &= !is_text;
            }
            _ => {}
        },
        Event::Text(_) if is_in_value => {
            lacks_result = false;
            // A hidden row is counted once, at its first value.
            layout.hidden_rows += usize::from(std::mem::take(&mut is_hidden));
        }
        Event::End(element) => {
            is_in_value = false;
            if element.local_name().as_ref() == "c" {
                layout.formulas_without_result += usize::from(std::mem::take(&mut lacks_result));
            }
        }
        _ => {}
    })?;
    Some(layout)
}

/// Reads the comments of the sheet at this path. A threaded comment has a copy among them.
fn read_comments(package: &mut Package, sheet_path: &str) -> Option<Comments> {
    let path = package.find_comments(sheet_path)?;
    let mut comments = Comments::default();
    let mut row = None;

    let is_read = package.visit_xml(&path, |event| match (event, row) {
        (Event::Start(element), _) if element.local_name().as_ref() == "comment" => {
            let cell = find_attribute(element, "ref").unwrap_or_default();
            row = cell.trim_start_matches(char::is_alphabetic).parse().ok();
        }
        (Event::End(element), Some(number)) if element.local_name().as_ref() == "comment" => {
            comments.append(number, "\n");
            row = None;
        }
        (Event::Text(text), Some(number)) => comments.append(number, &text.xml10_content()),
        (Event::GeneralRef(reference), Some(number)) => {
            comments.append(number, &resolve_reference(reference));
        }
        _ => {}
    });
    comments.are_unread = is_read.is_none();
    Some(comments)
}
