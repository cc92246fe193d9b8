//! Tests with the files that offices send: protected PDFs, large scans and OFDs.

use std::io::{Cursor, Write as _};

use zip::ZipWriter;
use zip::write::SimpleFileOptions;

use super::{SCAN, compress, frame_header, sample_pdf};
use crate::media::ofd::OfdDocument;
use crate::media::{FileContent, FileFault, MediaType, classify_content, inspect};

fn fault_of(bytes: &[u8], media: MediaType) -> Option<FileFault> {
    inspect(bytes, media).unwrap_err().fault
}

fn pack(entries: &[(&str, &str)]) -> Vec<u8> {
    let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, content) in entries {
        archive
            .start_file(*name, SimpleFileOptions::default())
            .unwrap();
        archive.write_all(content.as_bytes()).unwrap();
    }
    archive.finish().unwrap().into_inner()
}

// The PDFs beside this file have one page each, and were written by `qpdf --object-streams=generate --encrypt`.
#[test]
fn pdf_that_is_protected_against_editing_is_accepted() {
    let files: [&[u8]; 3] = [
        include_bytes!("rc4.pdf"),
        include_bytes!("aes-128-linearized.pdf"),
        include_bytes!("aes-256.pdf"),
    ];

    for file in files {
        assert_eq!(inspect(file, MediaType::Pdf), Ok(()));
        assert_eq!(classify_content(file, MediaType::Pdf), FileContent::Unread);
    }
}

#[test]
fn encryption_hides_neither_a_script_nor_an_empty_page() {
    assert_eq!(
        fault_of(include_bytes!("script.pdf"), MediaType::Pdf),
        Some(FileFault::ActiveContent)
    );
    assert_eq!(
        classify_content(include_bytes!("empty.pdf"), MediaType::Pdf),
        FileContent::Blank
    );
}

#[test]
fn pdf_with_a_password_is_refused_for_that() {
    assert_eq!(
        fault_of(include_bytes!("password.pdf"), MediaType::Pdf),
        Some(FileFault::Password)
    );
}

#[test]
fn attachment_and_submit_button_are_accepted() {
    let pdf = sample_pdf(b"<< /Type /EmbeddedFile >> << /S /SubmitForm >>");

    assert_eq!(inspect(&pdf, MediaType::Pdf), Ok(()));
}

#[test]
fn eleven_lossless_colour_pages_are_accepted_and_fifty_are_not() {
    let pixels = compress(&vec![255; 2480 * 3508 * 3]);
    let page = [
        &b"1 0 obj << /Filter /FlateDecode >> stream\n"[..],
        &pixels,
        b"\nendstream endobj\n",
    ]
    .concat();

    assert_eq!(
        inspect(&sample_pdf(&page.repeat(11)), MediaType::Pdf),
        Ok(())
    );
    assert_eq!(
        fault_of(&sample_pdf(&page.repeat(50)), MediaType::Pdf),
        Some(FileFault::TooComplex)
    );
}

#[test]
fn photographs_of_50_and_64_megapixels_are_accepted() {
    let photograph = |width, height| {
        [
            &[0xFF, 0xD8][..],
            &frame_header(width, height),
            SCAN,
            &[0xFF, 0xD9],
        ]
        .concat()
    };

    assert_eq!(inspect(&photograph(8192, 6144), MediaType::Jpeg), Ok(()));
    assert_eq!(inspect(&photograph(9248, 6936), MediaType::Jpeg), Ok(()));
    assert_eq!(
        fault_of(&photograph(12_000, 9_000), MediaType::Jpeg),
        Some(FileFault::TooManyPixels)
    );
}

#[test]
fn ofd_is_accepted_and_its_values_stand_beside_their_labels() {
    let invoice = pack(&[
        (
            "OFD.xml",
            "<ofd:OFD><ofd:DocBody><ofd:DocRoot>Doc_0/Document.xml</ofd:DocRoot></ofd:DocBody></ofd:OFD>",
        ),
        (
            "Doc_0/Document.xml",
            r#"<Document><TemplatePage ID="2" BaseLoc="/Doc_0/Form.xml"/><Page BaseLoc="Pages/0.xml"/></Document>"#,
        ),
        (
            "Doc_0/Form.xml",
            r#"<Page><TextObject Boundary="10 30 9 4"><TextCode Y="3">买方</TextCode></TextObject></Page>"#,
        ),
        (
            "Doc_0/Pages/0.xml",
            r#"<Page><Template TemplateID="2"/>
               <TextObject Boundary="40 30.5 9 4"><TextCode Y="3">A &amp; B</TextCode></TextObject>
               <TextObject Boundary="40 50 9 4" Visible="false"><TextCode>hidden</TextCode></TextObject>
               <TextObject Boundary="40 10 9 4"><TextCode>发票</TextCode></TextObject></Page>"#,
        ),
    ]);

    assert_eq!(inspect(&invoice, MediaType::Ofd), Ok(()));
    assert_eq!(
        OfdDocument::open(&invoice).unwrap().read_page(0).unwrap(),
        "发票\n买方 A & B"
    );
    assert_eq!(
        fault_of(&invoice[..200], MediaType::Ofd),
        Some(FileFault::Damaged)
    );
}

#[test]
fn office_document_is_no_ofd() {
    assert_eq!(
        fault_of(&pack(&[("word/document.xml", "<w/>")]), MediaType::Ofd),
        Some(FileFault::UnknownType)
    );
}
