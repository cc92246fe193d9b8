//! Writes a paper as a PDF on A4, with its glyphs embedded and its text extractable. The same paper gives the same bytes.

mod layout;
mod pages;

use pdf_writer::{Filter, Finish as _, Name, Pdf, Rect, Ref, TextStr};
use tongguan_fonts::compress;

use crate::document::{FilledDocument, PageNotices};
use crate::error::Error;
use crate::library::TemplateLibrary;
use crate::record::Jpeg;
use crate::text::Languages;
use pages::picture_resource_name;

/// Lays out a filled paper, and returns it as a PDF file with its fonts and pictures embedded.
pub(crate) fn write_pdf(
    library: &TemplateLibrary,
    document: &FilledDocument,
    notices: &PageNotices,
    languages: Languages,
) -> Result<Vec<u8>, Error> {
    let pages = layout::draw_document(library, document, notices, languages);

    let mut pdf = Pdf::new();
    let mut next_id = Ref::new(1);
    let catalog_id = next_id.bump();
    let tree_id = next_id.bump();
    pdf.catalog(catalog_id).pages(tree_id);
    pdf.document_info(next_id.bump())
        .title(TextStr(&document.title.side_by_side(languages, " ")))
        .producer(TextStr("Tongguan"));

    let fonts = pages
        .fonts
        .embed(&mut pdf, &mut next_id)
        .map_err(Error::while_writing)?;
    let pictures: Vec<Ref> = pages
        .pictures
        .iter()
        .map(|picture| embed_picture(&mut pdf, next_id.bump(), picture))
        .collect();

    let mut page_ids = Vec::new();
    for content in pages.contents {
        let page_id = next_id.bump();
        let content_id = next_id.bump();
        pdf.page(page_id).parent(tree_id).contents(content_id);
        pdf.stream(
            content_id,
            &compress(&content.finish()).map_err(Error::while_writing)?,
        )
        .filter(Filter::FlateDecode);
        page_ids.push(page_id);
    }

    // The pages inherit their size and their resources.
    let (width, height) = pages::sheet_size(document.is_landscape);
    let mut tree = pdf.pages(tree_id);
    tree.count(page_ids.len() as i32)
        .kids(page_ids)
        .media_box(Rect::new(0.0, 0.0, width, height));
    let mut resources = tree.resources();
    resources.fonts().pairs(fonts);
    let mut picture_names = resources.x_objects();
    for (index, id) in pictures.into_iter().enumerate() {
        picture_names.pair(Name(picture_resource_name(index).as_bytes()), id);
    }
    picture_names.finish();
    resources.finish();
    tree.finish();

    Ok(pdf.finish())
}

fn embed_picture(pdf: &mut Pdf, id: Ref, picture: &Jpeg) -> Ref {
    let mut image = pdf.image_xobject(id, &picture.bytes);
    image
        .width(picture.width as i32)
        .height(picture.height as i32)
        .filter(Filter::DctDecode);
    image.bits_per_component(8).color_space().device_rgb();
    id
}
