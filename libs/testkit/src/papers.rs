//! Made-up papers as PDFs. They embed no font, so Poppler draws them with the system's.

use std::fmt::Write as _;

/// The drawing commands of an A4 page. Distances are points from its lower left corner.
#[derive(Debug, Default)]
pub struct PaperPage {
    /// May be extended with any PDF operator.
    pub commands: String,
}

impl PaperPage {
    /// A page with these lines.
    pub fn with_lines(lines: &[&str]) -> Self {
        let mut page = Self::default();
        for (line, y) in lines.iter().zip((0..760).rev().step_by(30)) {
            page.write(60, y, "/Helvetica", 14, line);
        }
        page
    }

    /// Writes Chinese in a Song face, and the rest in `/Helvetica`, `/Times-Roman` or `/Courier`.
    pub fn write(&mut self, x: u32, y: u32, latin_font: &str, size: u32, text: &str) {
        let _ = write!(self.commands, "BT {x} {y} Td ");
        for character in text.chars() {
            let (font, digits) = if character.is_ascii() {
                (latin_font, 2)
            } else {
                ("/Song", 4)
            };
            let _ = write!(
                self.commands,
                "{font} {size} Tf <{:0digits$X}> Tj ",
                u32::from(character)
            );
        }
        self.commands.push_str("ET\n");
    }
}

/// Binds pages into a PDF.
pub fn write_pdf(pages: &[PaperPage]) -> Vec<u8> {
    const FONTS: &str = "<< /Font <<
        /Helvetica << /Type /Font /Subtype /Type1 /BaseFont /Helvetica >>
        /Times-Roman << /Type /Font /Subtype /Type1 /BaseFont /Times-Roman >>
        /Courier << /Type /Font /Subtype /Type1 /BaseFont /Courier >>
        /Song << /Type /Font /Subtype /Type0 /BaseFont /STSong-Light /Encoding /UniGB-UCS2-H /DescendantFonts [<<
            /Type /Font /Subtype /CIDFontType0 /BaseFont /STSong-Light
            /CIDSystemInfo << /Registry (Adobe) /Ordering (GB1) /Supplement 4 >> >>] >> >> >>";

    let kids = (0..pages.len())
        .map(|index| format!("{} 0 R", 3 + 2 * index))
        .collect::<Vec<_>>()
        .join(" ");
    let mut objects = vec![
        "<< /Type /Catalog /Pages 2 0 R >>".to_owned(),
        format!(
            "<< /Type /Pages /Count {} /Kids [{kids}] /MediaBox [0 0 595 842] /Resources {FONTS} >>",
            pages.len()
        ),
    ];
    for PaperPage { commands } in pages {
        objects.push(format!(
            "<< /Type /Page /Parent 2 0 R /Contents {} 0 R >>",
            objects.len() + 2
        ));
        objects.push(format!(
            "<< /Length {} >>\nstream\n{commands}\nendstream",
            commands.len()
        ));
    }

    let size = objects.len() + 1;
    let mut body = "%PDF-1.4\n".to_owned();
    let mut table = format!("xref\n0 {size}\n0000000000 65535 f \n");
    for (object, number) in objects.iter().zip(1..) {
        let _ = writeln!(table, "{:010} 00000 n ", body.len());
        let _ = writeln!(body, "{number} 0 obj\n{object}\nendobj");
    }
    format!(
        "{body}{table}trailer\n<< /Size {size} /Root 1 0 R >>\nstartxref\n{}\n%%EOF\n",
        body.len()
    )
    .into_bytes()
}
