//! Turns one page of a file into a picture.

use std::time::Duration;

use bytes::Bytes;
use image::DynamicImage;
use tokio::task::spawn_blocking;
use tongguan_files::media::MediaType;
use tongguan_files::media::ofd::OfdDocument;
use tongguan_files::pictures::{decode_scan, encode_jpeg};

use crate::{Error, Job, Program, Tools, convert_heic};

/// About 170 dots per inch on A4. Even a page of noise then fits into one gRPC message.
const DISPLAY_SIDE: u32 = 2_000;
const MAX_SHOWN_CHARS: usize = 100_000;
const RENDER_TIMEOUT: Duration = Duration::from_secs(20);

/// One page of a file.
#[derive(Debug)]
pub struct Page {
    /// Counted from 1.
    pub number: u32,
    /// The number of pages of the file.
    pub count: u32,
    /// `None` if this page cannot be drawn; others may be.
    pub content: Option<PageContent>,
}

/// What is shown of a page.
#[derive(Debug)]
pub enum PageContent {
    /// A JPEG that we encoded ourselves, so that no byte of the upload reaches a browser.
    Picture(Vec<u8>),
    /// The text of an OFD.
    Text(String),
}

impl Tools {
    /// Returns the page that is nearest to `number`, turned to the right.
    pub async fn show_page(
        &self,
        file: &Bytes,
        media: MediaType,
        number: u32,
        quarter_turns: u32,
    ) -> Result<Page, Error> {
        if !self.can_show(media) {
            return Err(Error::NoProgram);
        }
        let count = self.count_pages(file, media).await?;
        let number = number.clamp(1, count);

        let draw = async {
            if media == MediaType::Ofd {
                return Ok::<_, Error>(PageContent::Text(
                    self.extract_text(file, media, number).await?,
                ));
            }
            let picture = self.render_page(file, media, number, DISPLAY_SIDE).await?;
            spawn_blocking(move || {
                Ok(PageContent::Picture(encode_jpeg(turn_right(
                    picture,
                    quarter_turns,
                ))?))
            })
            .await?
        };
        Ok(Page {
            number,
            count,
            content: draw.await.ok(),
        })
    }

    /// At least 1.
    pub(crate) async fn count_pages(&self, file: &Bytes, media: MediaType) -> Result<u32, Error> {
        match media {
            MediaType::Jpeg | MediaType::Png | MediaType::Heic => Ok(1),
            MediaType::Ofd => read_ofd(file, |document| Some(document.page_count() as u32)).await,
            MediaType::Pdf => {
                let poppler = self.poppler.as_ref().ok_or(Error::NoProgram)?;
                let output = run_on_pdf(&poppler.info, &["-"], file).await?;
                // The title comes earlier, and its author can write such a line into it.
                String::from_utf8_lossy(&output)
                    .lines()
                    .rev()
                    .find_map(|line| line.strip_prefix("Pages:")?.trim().parse().ok())
                    .filter(|count| *count > 0)
                    .ok_or_else(|| Error::File("the PDF has no page".into()))
            }
        }
    }

    pub(crate) async fn render_page(
        &self,
        file: &Bytes,
        media: MediaType,
        number: u32,
        max_side: u32,
    ) -> Result<DynamicImage, Error> {
        let picture: Bytes = match (media, &self.poppler, &self.heic_converter) {
            (MediaType::Jpeg | MediaType::Png, ..) => file.clone(),
            (MediaType::Heic, _, Some(converter)) => {
                convert_heic(converter, file, RENDER_TIMEOUT).await?.into()
            }
            (MediaType::Pdf, Some(poppler), _) => {
                // PDF readers show only the crop box, so nothing outside it may count as found.
                let line = format!(
                    "-f {number} -l {number} -cropbox -scale-to {max_side} -jpeg -jpegopt quality=92 -"
                );
                run_on_pdf(
                    &poppler.renderer,
                    &line.split(' ').collect::<Vec<_>>(),
                    file,
                )
                .await?
                .into()
            }
            _ => return Err(Error::NoProgram),
        };
        spawn_blocking(move || Ok(decode_scan(&picture, media, max_side)?)).await?
    }

    /// The embedded text of a page; empty for a picture.
    pub(crate) async fn extract_text(
        &self,
        file: &Bytes,
        media: MediaType,
        number: u32,
    ) -> Result<String, Error> {
        let text = match (media, &self.poppler) {
            (MediaType::Ofd, _) => {
                read_ofd(file, move |document| {
                    document.read_page(number as usize - 1)
                })
                .await?
            }
            (MediaType::Pdf, Some(poppler)) => {
                let page = number.to_string();
                let arguments = [
                    "-f", &page, "-l", &page, "-layout", "-enc", "UTF-8", "-", "-",
                ];
                String::from_utf8_lossy(
                    &run_on_pdf(&poppler.text_extractor, &arguments, file).await?,
                )
                .into_owned()
            }
            _ => String::new(),
        };
        Ok(text.chars().take(MAX_SHOWN_CHARS).collect())
    }
}

async fn run_on_pdf(program: &Program, arguments: &[&str], input: &[u8]) -> Result<Vec<u8>, Error> {
    Ok(program
        .run(Job {
            arguments,
            input,
            folder: None,
            timeout: RENDER_TIMEOUT,
        })
        .await?)
}

async fn read_ofd<T: Send + 'static>(
    file: &Bytes,
    read: impl FnOnce(&mut OfdDocument) -> Option<T> + Send + 'static,
) -> Result<T, Error> {
    let file = file.clone();
    spawn_blocking(move || {
        OfdDocument::open(&file)
            .as_mut()
            .and_then(read)
            .ok_or_else(|| Error::File("the OFD is damaged".into()))
    })
    .await?
}

pub(crate) fn turn_right(picture: DynamicImage, quarter_turns: u32) -> DynamicImage {
    match quarter_turns % 4 {
        1 => picture.rotate90(),
        2 => picture.rotate180(),
        3 => picture.rotate270(),
        _ => picture,
    }
}
