//! Decodes a VIN without a database, and suggests corrections of mistyped VINs.

mod corrections;
mod years;

use serde::Deserialize;
use time::Date;
use tongguan_vocabulary::{CheckDigit, Doubt, PartialDate, Vin, VinError, is_placeholder_vin};

use super::identifier::normalise_identifier;
use super::notice::Notice;

use corrections::suggest_vin_corrections;
use years::possible_model_years;

/// Maximum number of suggested corrections. About fifty VINs one change away always pass, because the check digit has eleven
/// values.
const MAX_CORRECTIONS: usize = 20;

/// One row of the maker table.
#[derive(Debug, Clone, Deserialize)]
pub(crate) struct ManufacturerEntry {
    /// World manufacturer identifier.
    wmi: String,
    maker: String,
    source: String,
}

/// Result of decoding a text as a VIN.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) struct DecodedVin {
    /// The VIN, if the text is valid as written and no placeholder.
    pub(crate) vin: Option<Vin>,
    /// The normalised text: full-width characters as ASCII, capitals, no spaces.
    pub(crate) normalised: String,
    pub(crate) notices: Vec<Notice>,
    pub(crate) check_digit: Option<CheckDigit>,
    /// Name of the maker, and source of its row.
    pub(crate) maker: Option<(String, String)>,
    pub(crate) region: &'static str,
    /// Possible model years of position 10, best first.
    pub(crate) model_years: Vec<u32>,
    /// Suggested corrections whose check digit matches, likeliest first, at most [`MAX_CORRECTIONS`].
    pub(crate) repairs: Vec<Vin>,
    /// Total number of possible corrections.
    pub(crate) repair_count: usize,
}

/// Explains a text as a VIN: validity, check digit, maker, region and model years. Suggests corrections if it seems
/// mistyped. Model-year codes repeat every 30 years; `first_registered` and `today` rule out the later ones.
pub(crate) fn decode_vin(
    text: &str,
    first_registered: Option<PartialDate>,
    makers: &[ManufacturerEntry],
    today: Date,
) -> DecodedVin {
    let normalised = normalise_identifier(text).replace('-', "");
    let mut decoded = DecodedVin {
        vin: text.parse().ok().filter(|_| !is_placeholder_vin(text)),
        ..DecodedVin::default()
    };

    if normalised != text {
        decoded.notices.push(Notice::alarm(
            "VIN_NOT_AS_WRITTEN",
            "the text differs from its folded form in case, spaces or full-width characters",
        ));
    }
    let parsed = normalised.parse::<Vin>();
    match &parsed {
        Ok(vin) => decoded.fill_from_valid_vin(*vin, first_registered, makers, today),
        Err(error) => decoded
            .notices
            .push(Notice::alarm("VIN_MALFORMED", error.to_string())),
    }

    // Suggest corrections if the text is no VIN (so there is no check digit), or if a mandatory check digit is wrong.
    // Where makers need not set the digit, a wrong one proves no mistake.
    let is_mistyped = decoded
        .check_digit
        .is_none_or(|digit| matches!(digit, CheckDigit::WrongHard { .. }));
    if matches!(parsed, Err(VinError::Cyrillic { .. })) {
        decoded.repairs.extend(Vin::from_look_alikes(&normalised));
    }
    if is_mistyped && decoded.repairs.is_empty() && !is_placeholder_vin(&normalised) {
        decoded.repairs = suggest_vin_corrections(&normalised, makers);
    }
    decoded.repair_count = decoded.repairs.len();
    decoded.repairs.truncate(MAX_CORRECTIONS);

    decoded.normalised = normalised;
    decoded
}

/// Notices about the VIN of a registered vehicle, without suggested corrections.
pub(crate) fn vin_notices(
    vin: Vin,
    first_registered: PartialDate,
    makers: &[ManufacturerEntry],
) -> Vec<Notice> {
    let mut decoded = DecodedVin::default();
    let registered = first_registered.last();
    decoded.fill_from_valid_vin(vin, Some(first_registered), makers, registered);
    decoded.notices
}

impl DecodedVin {
    /// Fills in what a well-formed VIN tells: check digit, region, maker and model years. A placeholder tells nothing.
    fn fill_from_valid_vin(
        &mut self,
        vin: Vin,
        first_registered: Option<PartialDate>,
        makers: &[ManufacturerEntry],
        today: Date,
    ) {
        if is_placeholder_vin(vin.as_str()) {
            let message = format!("the text {}", Doubt::PlaceholderVin);
            self.notices.push(Notice::alarm("VIN_PLACEHOLDER", message));
            return;
        }

        let check_digit = vin.check_digit();
        self.check_digit = Some(check_digit);
        self.notices.extend(check_digit_notice(check_digit));

        self.region = manufacturing_region(vin);
        self.maker = makers
            .iter()
            .find(|row| row.wmi == vin.wmi())
            .map(|row| (row.maker.clone(), row.source.clone()));

        self.model_years = possible_model_years(vin, first_registered, today);
        if !years::is_model_year_code(vin.model_year_code()) {
            self.notices.push(Notice::hint(
                "VIN_MODEL_YEAR_CODE",
                "position 10 holds no model-year code",
            ));
        }
    }
}

/// The alarm for a wrong check digit where makers must set it.
pub(crate) fn wrong_check_digit_alarm(vin: Vin) -> Option<Notice> {
    check_digit_notice(vin.check_digit()).filter(|notice| notice.is_hard_evidence)
}

/// The notice for a wrong check digit. It is only a hint where makers need not set the digit.
fn check_digit_notice(check_digit: CheckDigit) -> Option<Notice> {
    const CODE: &str = "VIN_CHECK_DIGIT_WRONG";

    match check_digit {
        CheckDigit::Matches => None,
        CheckDigit::WrongHard { expected } => {
            let message = format!(
                "a character is wrong: compare the VIN with the registration certificate. The other characters give {expected} for position 9, which makers of this region must set (GB 16735-2019, 49 CFR 565)"
            );
            Some(Notice::alarm(CODE, message))
        }
        CheckDigit::WrongAdvisory { expected } => {
            let message =
                format!("position 9 would be {expected}; makers of this region need not set it");
            Some(Notice::hint(CODE, message))
        }
    }
}

/// Region by the first character (ISO 3780).
fn manufacturing_region(vin: Vin) -> &'static str {
    match vin.as_str().as_bytes()[0] {
        b'H' | b'L' => "China",
        b'A'..=b'G' => "Africa",
        b'J'..=b'R' => "Asia",
        b'S'..=b'Z' => "Europe",
        b'1' | b'4' | b'5' => "United States",
        b'2' => "Canada",
        b'3' => "Mexico",
        b'6' | b'7' => "Oceania",
        b'8' | b'9' => "South America",
        _ => "",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const TODAY: Date = time::macros::date!(2026 - 12 - 22);

    fn manufacturer_table() -> Vec<ManufacturerEntry> {
        serde_json::from_str(include_str!("../../data/wmi.json")).unwrap()
    }

    #[test]
    fn makers_of_common_chinese_cars_are_named() {
        for wmi in ["LS4", "LW4", "L1N", "HJR", "LNB", "LDP", "LVR", "LM8"] {
            let decoded = decode_vin(
                &format!("{wmi}WY4180KN246094"),
                None,
                &manufacturer_table(),
                TODAY,
            );

            assert!(decoded.maker.is_some(), "{wmi}");
            assert_eq!(decoded.region, "China", "{wmi}");
        }
    }

    #[test]
    fn valid_vin_decodes_to_maker_and_model_years() {
        let decoded = decode_vin(
            "LSVWY4180KN246094",
            Some("2019-08".parse().unwrap()),
            &manufacturer_table(),
            TODAY,
        );
        assert_eq!(decoded.check_digit, Some(CheckDigit::Matches));
        assert_eq!(decoded.maker.unwrap().0, "SAIC Volkswagen");
        assert_eq!(decoded.model_years, [2019, 1989]);
        assert!(decoded.notices.is_empty());
    }

    #[test]
    fn manufacturer_table_has_unique_identifiers_each_with_a_source() {
        let makers = manufacturer_table();
        let identifiers: std::collections::BTreeSet<&str> =
            makers.iter().map(|row| row.wmi.as_str()).collect();
        assert_eq!(identifiers.len(), makers.len(), "each identifier once");
        for row in &makers {
            assert_eq!(row.wmi.len(), 3, "{row:?}");
            assert!(
                !row.maker.is_empty() && row.source.starts_with("https://"),
                "{row:?}"
            );
        }
    }

    #[test]
    fn full_width_or_lower_case_vin_is_reported_and_not_accepted() {
        let decoded = decode_vin("ｌsvwy4180kn246094", None, &manufacturer_table(), TODAY);
        assert_eq!(decoded.vin, None);
        assert_eq!(decoded.normalised, "LSVWY4180KN246094");
        assert_eq!(decoded.notices[0].code, "VIN_NOT_AS_WRITTEN");
    }

    #[test]
    fn letter_o_in_a_vin_is_corrected_to_zero() {
        let decoded = decode_vin("LSVWY418OKN246094", None, &manufacturer_table(), TODAY);
        assert_eq!(decoded.vin, None);
        assert!(
            decoded
                .repairs
                .contains(&"LSVWY4180KN246094".parse().unwrap())
        );
    }

    #[test]
    fn swapped_characters_are_corrected_and_wrong_european_check_digit_is_only_a_hint() {
        let decoded = decode_vin("LSVWY4180KN246904", None, &manufacturer_table(), TODAY);
        assert!(
            decoded
                .repairs
                .contains(&"LSVWY4180KN246094".parse().unwrap())
        );
        assert!(decoded.notices[0].is_hard_evidence);

        let european = decode_vin("WVWZZZ1JZXW000010", None, &manufacturer_table(), TODAY);
        assert!(!european.notices[0].is_hard_evidence);
        assert_eq!(european.repair_count, 0, "a valid number is not repaired");
        assert_eq!(european.maker.unwrap().0, "Volkswagen");
    }

    #[test]
    fn placeholder_is_not_valid_and_gets_no_corrections() {
        for text in ["11111111111111111", "LSVXXXXXXXXXXXXXX"] {
            let decoded = decode_vin(text, None, &manufacturer_table(), TODAY);

            assert_eq!((decoded.vin, decoded.repair_count), (None, 0));
            assert_eq!(decoded.notices[0].code, "VIN_PLACEHOLDER");
        }
    }

    #[test]
    fn cyrillic_letters_are_named_and_the_latin_vin_is_offered() {
        let decoded = decode_vin("LSVWУ4180КN246094", None, &manufacturer_table(), TODAY);

        assert!(decoded.notices[0].message.contains("Cyrillic"));
        assert_eq!(decoded.repairs, ["LSVWY4180KN246094".parse().unwrap()]);
    }

    #[test]
    fn decoding_any_text_as_a_vin_never_panics() {
        for text in [
            "",
            "转让待出口",
            "🚗🚗🚗🚗🚗🚗🚗🚗🚗🚗🚗🚗🚗🚗🚗🚗🚗",
            "LSVWY4180KN24609",
        ] {
            assert_eq!(
                decode_vin(text, None, &manufacturer_table(), TODAY).vin,
                None
            );
        }
    }
}
