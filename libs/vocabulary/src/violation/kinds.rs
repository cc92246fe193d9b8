//! The kinds of violation. Their codes and the names of their arguments are public, and never change.

use std::fmt::Display;

use super::FieldFault;

/// Declares each kind with its code, and a constructor of [`FieldFault`] that takes its arguments and the description.
macro_rules! violation_kinds {
    ($($kind:ident $code:literal $constructor:ident($($argument:ident),*);)*) => {
        /// The kind of a fault. Programs act on it, and it selects the translation.
        #[derive(Debug, Clone, Copy, PartialEq, Eq)]
        pub enum ViolationKind {
            $(#[doc = concat!("`", $code, "`")] $kind,)*
        }

        impl ViolationKind {
            /// All kinds, in the order of the API reference.
            pub const ALL: &[Self] = &[$(Self::$kind),*];

            /// Its code in the API, such as `TOO_LONG`.
            pub const fn code(self) -> &'static str {
                match self {
                    $(Self::$kind => $code,)*
                }
            }

            /// `None` for a code that only a newer version knows.
            pub fn from_code(code: &str) -> Option<Self> {
                match code {
                    $($code => Some(Self::$kind),)*
                    _ => None,
                }
            }

            /// The names of its arguments, such as `max`.
            pub const fn argument_names(self) -> &'static [&'static str] {
                match self {
                    $(Self::$kind => &[$(stringify!($argument)),*],)*
                }
            }
        }

        impl FieldFault {$(
            #[doc = concat!("A fault of the kind `", $code, "`.")]
            pub fn $constructor($($argument: impl Display,)* description: impl Into<String>) -> Self {
                Self {
                    kind: ViolationKind::$kind,
                    values: vec![$($argument.to_string()),*],
                    description: description.into(),
                }
            }
        )*}
    };
}

violation_kinds! {
    // Presence and size
    Required "REQUIRED" required();
    RequiredWith "REQUIRED_WITH" required_with(other);
    Duplicate "DUPLICATE" duplicate();
    TooLong "TOO_LONG" too_long(max);
    TooShort "TOO_SHORT" too_short(min);
    TooManyBytes "TOO_MANY_BYTES" too_many_bytes(max);
    TooMany "TOO_MANY" too_many(max);
    WrongCount "WRONG_COUNT" wrong_count(count, min, max);
    ParagraphsDiffer "PARAGRAPHS_DIFFER" paragraphs_differ(count, expected);
    ParagraphTooLong "PARAGRAPH_TOO_LONG" paragraph_too_long(max);
    LimitReached "LIMIT_REACHED" limit_reached(max);

    // Numbers
    NotANumber "NOT_A_NUMBER" not_a_number();
    AmbiguousNumber "AMBIGUOUS_NUMBER" ambiguous_number(value);
    Negative "NEGATIVE" negative();
    NotPositive "NOT_POSITIVE" not_positive();
    TooLarge "TOO_LARGE" too_large(max);
    OutOfRange "OUT_OF_RANGE" out_of_range(min, max);
    WrongUnit "WRONG_UNIT" wrong_unit();
    InvalidPrice "INVALID_PRICE" invalid_price();

    // Texts and codes
    WrongFormat "WRONG_FORMAT" wrong_format(example);
    WrongCharacters "WRONG_CHARACTERS" wrong_characters(allowed);
    ControlCharacters "CONTROL_CHARACTERS" control_characters();
    WrongDigitCount "WRONG_DIGIT_COUNT" wrong_digit_count(digits);
    NotAChoice "NOT_A_CHOICE" not_a_choice(choices);
    UnknownValue "UNKNOWN_VALUE" unknown_value();
    UnknownField "UNKNOWN_FIELD" unknown_field();
    InvalidCountry "INVALID_COUNTRY" invalid_country(value);
    InvalidCommodityCode "INVALID_COMMODITY_CODE" invalid_commodity_code();
    InvalidCreditCode "INVALID_CREDIT_CODE" invalid_credit_code();
    WrongCheckCharacter "WRONG_CHECK_CHARACTER" wrong_check_character();
    InvalidSha256 "INVALID_SHA256" invalid_sha256();
    VinLength "VIN_LENGTH" vin_length(count);
    VinCharacter "VIN_CHARACTER" vin_character(value, position);
    VinCyrillic "VIN_CYRILLIC" vin_cyrillic(value, position);
    VinPlaceholder "VIN_PLACEHOLDER" vin_placeholder();
    LoginCharacters "LOGIN_CHARACTERS" login_characters();
    PasswordGuessable "PASSWORD_GUESSABLE" password_guessable();
    UrlNotAllowed "URL_NOT_ALLOWED" url_not_allowed();

    // Dates
    InvalidDate "INVALID_DATE" invalid_date(value);
    InvalidTimestamp "INVALID_TIMESTAMP" invalid_timestamp();
    NoSuchDay "NO_SUCH_DAY" no_such_day(value);
    DayNeeded "DAY_NEEDED" day_needed(value);
    InFuture "IN_FUTURE" in_future(value, today);
    TimeInFuture "TIME_IN_FUTURE" time_in_future(value, now);
    InPast "IN_PAST" in_past(value, today);
    TooEarly "TOO_EARLY" too_early(value, other);
    TooLate "TOO_LATE" too_late(latest);
    BeforeRegistration "BEFORE_REGISTRATION" before_registration(value, other);
    AfterRegistration "AFTER_REGISTRATION" after_registration(value, other);
    DatesOutOfOrder "DATES_OUT_OF_ORDER" dates_out_of_order();

    // Values that do not fit the records
    Contradictory "CONTRADICTORY" contradictory();
    DiffersFromRegistry "DIFFERS_FROM_REGISTRY" differs_from_registry();
    NotDeclarable "NOT_DECLARABLE" not_declarable();
    Unchanged "UNCHANGED" unchanged();
    UnsignedPrint "UNSIGNED_PRINT" unsigned_print();
    ScanOfOtherRevision "SCAN_OF_OTHER_REVISION" scan_of_other_revision();
    Unchangeable "UNCHANGEABLE" unchangeable();
    NumberTaken "NUMBER_TAKEN" number_taken();
    ContractHasCars "CONTRACT_HAS_CARS" contract_has_cars();
    FileMissing "FILE_MISSING" file_missing();

    // Inspections
    ItemMissing "ITEM_MISSING" item_missing(item, position);
    ItemFailed "ITEM_FAILED" item_failed();
    RetestRequired "RETEST_REQUIRED" retest_required(item, position);
    NotRetestable "NOT_RETESTABLE" not_retestable();
    DiffersFromCategory "DIFFERS_FROM_CATEGORY" differs_from_category(category);
    DiffersFromEarlierReport "DIFFERS_FROM_EARLIER_REPORT" differs_from_earlier_report();
    NotInspected "NOT_INSPECTED" not_inspected();
    BodyIsCompany "BODY_IS_COMPANY" body_is_company();
    BodyOfOtherCompany "BODY_OF_OTHER_COMPANY" body_of_other_company();

    // Licences
    CarNotReady "CAR_NOT_READY" car_not_ready(vin_ending);
    CarInBatch "CAR_IN_BATCH" car_in_batch(vin_ending);
    CarDoesNotFitBatch "CAR_DOES_NOT_FIT_BATCH" car_does_not_fit_batch(vin_ending);
    CarDeregistered "CAR_DEREGISTERED" car_deregistered();
    WrongQuantity "WRONG_QUANTITY" wrong_quantity(count, declared);
    LicenceTooLong "LICENCE_TOO_LONG" licence_too_long(latest);
    LicenceEndsBeforeDeparture "LICENCE_ENDS_BEFORE_DEPARTURE" licence_ends_before_departure();
    OtherDeclaration "OTHER_DECLARATION" other_declaration();
    DeclarationDiffers "DECLARATION_DIFFERS" declaration_differs();
    ExitNotRecorded "EXIT_NOT_RECORDED" exit_not_recorded();

    // The last entry of an error that is too large
    FurtherFaults "FURTHER_FAULTS" further_faults();

    // Faults that only their description explains
    Malformed "MALFORMED" malformed();
    FileContent "FILE_CONTENT" file_content();
    UnmetCondition "UNMET_CONDITION" unmet_condition();
}
