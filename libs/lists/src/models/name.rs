//! Reduces the title of a listing to what names its model: series, model year and trim.

use tongguan_rules::{Fact, Facts};
use tongguan_vocabulary::latin_and_chinese_names_of_make;

use crate::values::descriptions::read_emission_stages;
use crate::values::makes::find_make;
use crate::values::phrases::normalise_case;
use crate::values::spelling::normalize;
use crate::values::title::join_title_with_model;

/// Some sites add this word for "imported" to a title.
const IMPORTED: &str = "进口";

pub(super) struct ModelName {
    /// The title without letter case, spaces and punctuation.
    pub(super) title: String,
    /// The same without the make, the emission stage and 进口, which only some sites write.
    pub(super) core: String,
    /// The Latin name of the make that the title begins with.
    pub(super) make: Option<&'static str>,
}

impl ModelName {
    /// `None` for a car of which no more than the make is named.
    pub(super) fn parse(title: &str, facts: &Facts) -> Option<Self> {
        // "Pro+" is another trim than "Pro".
        let title = &join_title_with_model(title, facts.text(Fact::Model).unwrap_or_default())
            .replace(['+', '＋'], "plus");
        let make_names = find_make(title).and_then(latin_and_chinese_names_of_make);

        let lower_case = normalise_case(title);
        let mut words: Vec<&str> = lower_case.split_whitespace().collect();
        words.pop_if(|last| is_emission_stage(last));
        let mut core = normalize(&words.concat()).replace(IMPORTED, "");

        // Some sites write the make twice, as in "奥迪 奥迪A4L".
        if let Some((latin, chinese)) = make_names {
            let names = [normalize(latin), normalize(chinese)];
            while let Some(name) = names.iter().find(|name| core.starts_with(*name)) {
                core.drain(..name.len());
            }
        }

        (!core.is_empty()).then(|| Self {
            title: normalize(title),
            core,
            make: make_names.map(|(latin, _)| latin),
        })
    }
}

/// True for a word such as 国VI, and not for a trim that ends in one.
fn is_emission_stage(word: &str) -> bool {
    word.starts_with(['国', '欧']) && !read_emission_stages(word).is_empty()
}
