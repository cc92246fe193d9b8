//! The fonts: finds the glyph of each character, and embeds the glyphs that a paper uses. See files/README.md for their origins.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::io::{Error, Read as _};
use std::sync::OnceLock;

use flate2::read::ZlibDecoder;
use pdf_writer::types::{CidFontType, FontFlags, SystemInfo, UnicodeCmap};
use pdf_writer::{Content, Filter, Finish as _, Name, Pdf, Rect, Ref, Str};
use subsetter::GlyphRemapper;
use ttf_parser::{Face, RawFace, Tag};

use super::compress;
use crate::arabic;

const SYSTEM: SystemInfo<'_> = SystemInfo {
    registry: Str(b"Adobe"),
    ordering: Str(b"Identity"),
    supplement: 0,
};

/// The most characters that a warning names.
const MAX_NAMED_CHARACTERS: usize = 40;

/// A character comes from the first font that has it.
static FONT_FILES: [FontFile; 7] = [
    FontFile::new(
        b"F1",
        b"TGPAPA+WenQuanYiMicroHei",
        include_bytes!("../files/micro-hei.ttf.zlib"),
    ),
    FontFile::new(
        b"F2",
        b"TGPAPB+OtherAlphabets",
        include_bytes!("../files/other-alphabets.ttf.zlib"),
    ),
    FontFile::new(
        b"F7",
        b"TGPAPG+Arabic",
        include_bytes!("../files/arabic.ttf.zlib"),
    ),
    FontFile::new(
        b"F3",
        b"TGPAPC+ExtensionA",
        include_bytes!("../files/extension-a.ttf.zlib"),
    ),
    FontFile::new(
        b"F4",
        b"TGPAPD+RareHanzi",
        include_bytes!("../files/rare-hanzi.otf.zlib"),
    ),
    FontFile::new(
        b"F5",
        b"TGPAPE+CurrencySigns",
        include_bytes!("../files/currency-signs.ttf.zlib"),
    ),
    FontFile::new(
        b"F6",
        b"TGPAPF+DramSign",
        include_bytes!("../files/dram-sign.ttf.zlib"),
    ),
];

/// A font in the program. It is unpacked once, when a paper first needs it.
struct FontFile {
    resource_name: Name<'static>,
    base_name: Name<'static>,
    compressed: &'static [u8],
    data: OnceLock<Vec<u8>>,
    face: OnceLock<Option<Face<'static>>>,
}

impl FontFile {
    const fn new(
        resource_name: &'static [u8],
        base_name: &'static [u8],
        compressed: &'static [u8],
    ) -> Self {
        Self {
            resource_name: Name(resource_name),
            base_name: Name(base_name),
            compressed,
            data: OnceLock::new(),
            face: OnceLock::new(),
        }
    }

    /// The unpacked file; empty if it is damaged.
    fn data(&self) -> &[u8] {
        self.data.get_or_init(|| {
            let mut data = Vec::new();
            match ZlibDecoder::new(self.compressed).read_to_end(&mut data) {
                Ok(_) => data,
                Err(_) => Vec::new(),
            }
        })
    }

    fn face(&'static self) -> Option<&'static Face<'static>> {
        self.face
            .get_or_init(|| Face::parse(self.data(), 0).ok())
            .as_ref()
    }
}

#[derive(Clone, Copy)]
struct Glyph {
    /// Index into [`FONT_FILES`].
    font: usize,
    id: u16,
    /// Width at size 1.
    width: f32,
}

/// True for the characters that only steer the joining and the order of others.
fn is_invisible(character: char) -> bool {
    matches!(character, '\u{200c}'..='\u{200f}' | '\u{2066}'..='\u{2069}')
}

/// The glyph of a character in the first built-in font that has it.
fn find_glyph(character: char) -> Option<Glyph> {
    if is_invisible(character) {
        return None;
    }

    FONT_FILES.iter().enumerate().find_map(|(font, file)| {
        let face = file.face()?;
        let id = face.glyph_index(character)?;
        let width = f32::from(face.glyph_hor_advance(id)?) / f32::from(face.units_per_em());
        Some(Glyph {
            font,
            id: id.0,
            width,
        })
    })
}

/// The characters of a text that no font has, each once.
pub fn find_unprintable_characters(text: &str) -> String {
    let distinct: BTreeSet<char> = arabic::join_letters(text)
        .chars()
        .filter(|character| !character.is_ascii() && !is_invisible(*character))
        .collect();
    distinct
        .into_iter()
        .filter(|character| find_glyph(*character).is_none())
        .take(MAX_NAMED_CHARACTERS)
        .collect()
}

/// Consecutive characters of one font.
struct GlyphRun {
    font: Name<'static>,
    /// Their numbers in the subset, two bytes each.
    codes: Vec<u8>,
}

/// The glyphs of one font that a paper uses.
#[derive(Default)]
struct FontSubset {
    numbers: GlyphRemapper,
    /// Character and width, by number in the subset.
    glyphs: BTreeMap<u16, (char, f32)>,
}

/// The fonts of one PDF.
#[derive(Default)]
pub struct Fonts {
    cache: HashMap<char, Option<Glyph>>,
    subsets: BTreeMap<usize, FontSubset>,
}

impl Fonts {
    fn glyph(&mut self, character: char) -> Option<Glyph> {
        *self
            .cache
            .entry(character)
            .or_insert_with(|| find_glyph(character))
    }

    /// Joins Arabic letters, and puts its code point in place of every character that no font has, so that nothing is lost.
    pub fn make_printable(&mut self, text: &str) -> String {
        let mut printable = String::with_capacity(text.len());
        for character in arabic::join_letters(text).chars() {
            if self.glyph(character).is_some() || is_invisible(character) {
                printable.push(character);
            } else {
                let code_point = format!("[U+{:04X}]", u32::from(character));
                printable.push_str(&code_point);
            }
        }
        printable
    }

    /// The width of a printable text, in points.
    pub fn text_width(&mut self, text: &str, size: f32) -> f32 {
        let width: f32 = text
            .chars()
            .filter_map(|character| self.glyph(character))
            .map(|glyph| glyph.width)
            .sum();
        width * size
    }

    /// Shows a line of [`wrap_text`](crate::wrap_text) in a text object that the caller has begun.
    pub fn show_line(&mut self, content: &mut Content, line: &str, size: f32) {
        for run in self.encode(line) {
            content.set_font(run.font, size).show(Str(&run.codes));
        }
    }

    /// Splits a text by font, and adds its glyphs to the subsets.
    fn encode(&mut self, text: &str) -> Vec<GlyphRun> {
        let mut runs: Vec<GlyphRun> = Vec::new();
        for character in text.chars() {
            let Some(glyph) = self.glyph(character) else {
                continue;
            };
            let subset = self.subsets.entry(glyph.font).or_default();
            let number = subset.numbers.remap(glyph.id);
            subset
                .glyphs
                .entry(number)
                .or_insert((character, glyph.width));

            let font = FONT_FILES[glyph.font].resource_name;
            match runs.last_mut() {
                Some(run) if run.font == font => run.codes.extend(number.to_be_bytes()),
                _ => runs.push(GlyphRun {
                    font,
                    codes: number.to_be_bytes().to_vec(),
                }),
            }
        }
        runs
    }

    /// Embeds the subsets, and returns the resource name and the object of each font.
    pub fn embed(
        &self,
        pdf: &mut Pdf,
        next_id: &mut Ref,
    ) -> Result<Vec<(Name<'static>, Ref)>, Error> {
        self.subsets
            .iter()
            .map(|(index, subset)| {
                let file = &FONT_FILES[*index];
                Ok((
                    file.resource_name,
                    embed_subset(pdf, next_id, file, subset)?,
                ))
            })
            .collect()
    }
}

/// Embeds the used glyphs of one font as a composite (Type 0) PDF font, and returns the font's object id.
fn embed_subset(
    pdf: &mut Pdf,
    next_id: &mut Ref,
    file: &'static FontFile,
    subset: &FontSubset,
) -> Result<Ref, Error> {
    let [font_id, glyphs_id, descriptor_id, file_id, unicode_id] =
        std::array::from_fn(|_| next_id.bump());
    let face = file
        .face()
        .ok_or_else(|| Error::other("a font is damaged"))?;
    let small_file = subsetter::subset(file.data(), 0, &subset.numbers).map_err(Error::other)?;
    // A PDF takes a TrueType font whole, but of a font with PostScript outlines only the table of outlines.
    let postscript_outlines = RawFace::parse(&small_file, 0)
        .ok()
        .and_then(|raw| raw.table(Tag::from_bytes(b"CFF ")));

    pdf.type0_font(font_id)
        .base_font(file.base_name)
        .encoding_predefined(Name(b"Identity-H"))
        .descendant_font(glyphs_id)
        .to_unicode(unicode_id);

    let widths = (0..subset.numbers.num_gids()).map(|number| {
        subset
            .glyphs
            .get(&number)
            .map_or(0.0, |(_, width)| width * 1_000.0)
    });
    let mut glyphs = pdf.cid_font(glyphs_id);
    glyphs
        .base_font(file.base_name)
        .system_info(SYSTEM)
        .font_descriptor(descriptor_id);
    glyphs.widths().consecutive(0, widths);
    if postscript_outlines.is_some() {
        glyphs.subtype(CidFontType::Type0);
    } else {
        glyphs
            .subtype(CidFontType::Type2)
            .cid_to_gid_map_predefined(Name(b"Identity"));
    }
    glyphs.finish();

    let scale = |units: i16| f32::from(units) * 1_000.0 / f32::from(face.units_per_em());
    let bounds = face.global_bounding_box();
    let mut descriptor = pdf.font_descriptor(descriptor_id);
    descriptor
        .name(file.base_name)
        .flags(FontFlags::SYMBOLIC)
        .bbox(Rect::new(
            scale(bounds.x_min),
            scale(bounds.y_min),
            scale(bounds.x_max),
            scale(bounds.y_max),
        ))
        .italic_angle(0.0)
        .ascent(scale(face.ascender()))
        .descent(scale(face.descender()))
        .cap_height(scale(face.ascender()))
        .stem_v(80.0);
    if let Some(outlines) = postscript_outlines {
        descriptor.font_file3(file_id);
        descriptor.finish();
        pdf.stream(file_id, &compress(outlines)?)
            .filter(Filter::FlateDecode)
            .pair(Name(b"Subtype"), Name(b"CIDFontType0C"));
    } else {
        descriptor.font_file2(file_id);
        descriptor.finish();
        pdf.stream(file_id, &compress(&small_file)?)
            .filter(Filter::FlateDecode)
            .pair(Name(b"Length1"), small_file.len() as i32);
    }

    // This map lets programs copy and search the text.
    let mut unicode = UnicodeCmap::new(file.resource_name, SYSTEM);
    for (number, (character, _)) in &subset.glyphs {
        unicode.pair_with_multiple(*number, arabic::base_letters(*character));
    }
    pdf.cmap(unicode_id, &unicode.finish());

    Ok(font_id)
}
