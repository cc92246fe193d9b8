//! Names a car in Latin letters, for readers abroad.

use tongguan_fonts::is_full_width;

use super::TemplateLibrary;
use crate::record::Values;

/// 款 follows the model year, and the trim level follows 款.
const MODEL_YEAR_SIGN: char = '款';
/// As in Tank 300.
const MAX_DIGITS_IN_NAME: usize = 3;

impl TemplateLibrary {
    /// Make and model of the car with these values, such as "Toyota Camry", without its type code. A part that has no known Latin
    /// name stays Chinese, unless the type code says which model it is. `None` if the brand is not known.
    pub fn name_in_latin_letters(&self, car: &Values) -> Option<String> {
        let brand = car.get("car.brand")?;
        let make = car.get("car.brand_en").unwrap_or(brand);
        let type_code = car.get("car.type_code");
        let model = car.get("car.model").unwrap_or_default();

        let without_code = |title: &str| {
            type_code.map_or_else(|| title.to_owned(), |code| title.replace(code, ""))
        };
        let latin_model = [car.get("car.title").unwrap_or_default(), model]
            .into_iter()
            .find_map(|title| self.translate_model(&without_code(title), brand, make));

        Some(match (latin_model, type_code) {
            (Some(latin_model), _) => format!("{make} {latin_model}"),
            (None, Some(_)) => make.to_owned(),
            (None, None) => format!("{make} {model}"),
        })
    }

    /// The model in a sales title, without make, model year and trim level. `None` if it has a Chinese name that is not listed.
    fn translate_model(&self, title: &str, brand: &str, make: &str) -> Option<String> {
        let brand = brand.trim_end_matches('牌').trim_end_matches("汽车");

        let mut words: Vec<&str> = Vec::new();
        let mut is_after_digit = false;
        for run in split_by_script(without_model_year(title)) {
            if !run.contains(is_full_width) {
                words.extend(run.split_whitespace());
                is_after_digit = run.ends_with(|character: char| character.is_ascii_digit());
                continue;
            }

            // A joint venture or 牌 ("brand") may stand around the make, as in 上汽大众 or 大众汽车牌.
            let after_make = run.rsplit_once(brand).map_or(run, |(_, rest)| rest);
            let name = after_make
                .trim_start_matches("汽车")
                .trim_start_matches('牌');
            match self.find_model_name(name) {
                Some(latin) => words.extend(latin.split_whitespace()),
                None if name.is_empty() => {}
                // The rest can be anything, such as a plate or a price. A number before it has this word as its unit.
                None => {
                    words.pop_if(|word| is_after_digit && is_number(word));
                    break;
                }
            }
        }

        words.dedup_by(|second, first| first.eq_ignore_ascii_case(second));
        words.retain(|word| {
            !word.eq_ignore_ascii_case(make) && word.contains(char::is_alphanumeric)
        });
        // After the name, a long number is a year, a mileage or a price.
        let is_figure = |word: &&str| is_number(word) && word.len() > MAX_DIGITS_IN_NAME;
        if let Some(index) = words.iter().skip(1).position(is_figure) {
            words.truncate(index + 1);
        }
        (!words.is_empty()).then(|| words.join(" "))
    }

    /// The longest listed name in a run of Chinese characters. A name of one character must be the whole run.
    fn find_model_name(&self, run: &str) -> Option<&str> {
        self.model_names
            .iter()
            .filter(|(chinese, _)| match chinese.chars().count() {
                1 => run == chinese.as_str(),
                _ => run.contains(chinese.as_str()),
            })
            .max_by_key(|(chinese, _)| chinese.len())
            .map(|(_, latin)| latin.as_str())
    }
}

/// The part of a title before "2022款", or after it if the title begins with it.
fn without_model_year(title: &str) -> &str {
    let Some((before, after)) = title.split_once(MODEL_YEAR_SIGN) else {
        return title;
    };
    let digits = before
        .bytes()
        .rev()
        .take(4)
        .take_while(u8::is_ascii_digit)
        .count();
    match before[..before.len() - digits].trim() {
        "" => after,
        name => name,
    }
}

/// Splits a text wherever it changes between Chinese and other characters.
fn split_by_script(text: &str) -> Vec<&str> {
    let mut runs = Vec::new();
    let mut rest = text;
    while let Some(first) = rest.chars().next() {
        let end = rest.find(|character| is_full_width(character) != is_full_width(first));
        let (run, after) = rest.split_at(end.unwrap_or(rest.len()));
        runs.push(run);
        rest = after;
    }
    runs
}

fn is_number(word: &str) -> bool {
    word.chars()
        .all(|character| character.is_ascii_digit() || matches!(character, '.' | ','))
}
