//! The reasons of a decision, each with its severity and its sentence.

use tongguan_language::{Language, Message, message};

/// How much a reason weighs. The worst one of a decision counts.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Severity {
    /// The car is released all the same.
    Note,
    /// A person should look before the car passes. Only a person lets a program go on.
    Doubt,
    /// The car must wait, although nothing may be wrong with it.
    Unsettled,
    /// The car must not pass.
    Stop,
}

macro_rules! reasons {
    ($($name:ident $code:literal $severity:ident $message:literal;)*) => {
        /// One reason of a decision. They are ordered with the gravest first.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
        #[expect(missing_docs, reason = "the sentence in border.ftl explains each reason")]
        pub enum Reason { $($name,)* }

        impl Reason {
            /// All reasons, the gravest first.
            pub const ALL: &'static [Self] = &[$(Self::$name,)*];

            /// Its code in the API.
            pub const fn code(self) -> &'static str {
                match self { $(Self::$name => $code,)* }
            }

            /// How much it weighs.
            pub const fn severity(self) -> Severity {
                match self { $(Self::$name => Severity::$severity,)* }
            }

            const fn message(self) -> Message {
                match self { $(Self::$name => message!($message),)* }
            }
        }
    };
}

reasons! {
    NotGenuine "NOT_GENUINE" Stop "border-reason-not-genuine";
    UnknownAnswer "UNKNOWN_ANSWER" Stop "border-reason-unknown-answer";
    ReportedStolen "REPORTED_STOLEN" Stop "border-reason-reported-stolen";
    Revoked "REVOKED" Stop "border-reason-revoked";
    BannedAfterUse "BANNED_AFTER_USE" Stop "border-reason-banned-after-use";
    VinMistyped "VIN_MISTYPED" Stop "border-reason-vin-mistyped";
    OtherCar "OTHER_CAR" Stop "border-reason-other-car";
    OtherPhotograph "OTHER_PHOTOGRAPH" Stop "border-reason-other-photograph";
    TestRefused "TEST_REFUSED" Stop "border-reason-test-refused";
    IssuerSimulated "ISSUER_SIMULATED" Stop "border-reason-issuer-simulated";
    Superseded "SUPERSEDED" Stop "border-reason-superseded";
    Expired "EXPIRED" Stop "border-reason-expired";
    Used "USED" Stop "border-reason-used";
    Arrived "ARRIVED" Stop "border-reason-arrived";
    ArrivalTakenBack "ARRIVAL_TAKEN_BACK" Stop "border-reason-arrival-taken-back";
    NotExported "NOT_EXPORTED" Stop "border-reason-not-exported";
    Reserved "RESERVED" Stop "border-reason-reserved";
    ReservedForOtherDeclaration "RESERVED_FOR_OTHER_DECLARATION" Stop "border-reason-reserved-for-other-declaration";
    VinWithoutCertificate "VIN_WITHOUT_CERTIFICATE" Stop "border-reason-vin-without-certificate";
    VinNotOnManifest "VIN_NOT_ON_MANIFEST" Stop "border-reason-vin-not-on-manifest";
    VinTwice "VIN_TWICE" Stop "border-reason-vin-twice";
    LicenceUnknown "LICENCE_UNKNOWN" Stop "border-reason-licence-unknown";
    LicenceAmbiguous "LICENCE_AMBIGUOUS" Stop "border-reason-licence-ambiguous";
    ExporterDiffers "EXPORTER_DIFFERS" Stop "border-reason-exporter-differs";
    DestinationDiffers "DESTINATION_DIFFERS" Stop "border-reason-destination-differs";
    CommodityCodeDiffers "COMMODITY_CODE_DIFFERS" Stop "border-reason-commodity-code-differs";
    QuantityDiffers "QUANTITY_DIFFERS" Stop "border-reason-quantity-differs";
    OtherDeclaration "OTHER_DECLARATION" Stop "border-reason-other-declaration";
    NumberUsed "NUMBER_USED" Stop "border-reason-number-used";
    ClearedByExporter "CLEARED_BY_EXPORTER" Stop "border-reason-cleared-by-exporter";
    NotOnLicence "NOT_ON_LICENCE" Stop "border-reason-not-on-licence";
    NotDeclared "NOT_DECLARED" Stop "border-reason-not-declared";
    NoCertificate "NO_CERTIFICATE" Stop "border-reason-no-certificate";
    AlreadyCleared "ALREADY_CLEARED" Stop "border-reason-already-cleared";

    NotChecked "NOT_CHECKED" Unsettled "border-reason-not-checked";
    TheftNotChecked "THEFT_NOT_CHECKED" Unsettled "border-reason-theft-not-checked";
    DataLost "DATA_LOST" Unsettled "border-reason-data-lost";
    FileUnread "FILE_UNREAD" Unsettled "border-reason-file-unread";
    OtherDestination "OTHER_DESTINATION" Unsettled "border-reason-other-destination";
    OpenDifference "OPEN_DIFFERENCE" Unsettled "border-reason-open-difference";
    MissesLastDay "MISSES_LAST_DAY" Unsettled "border-reason-misses-last-day";
    LeftBehind "LEFT_BEHIND" Unsettled "border-reason-left-behind";
    NotReserved "NOT_RESERVED" Unsettled "border-reason-not-reserved";
    NotCleared "NOT_CLEARED" Unsettled "border-reason-not-cleared";

    RootNotChosen "ROOT_NOT_CHOSEN" Doubt "border-reason-root-not-chosen";
    NoAuthorityKnown "NO_AUTHORITY_KNOWN" Doubt "border-reason-no-authority-known";
    ExportersStatement "EXPORTERS_STATEMENT" Doubt "border-reason-exporters-statement";
    PartlyRecorded "PARTLY_RECORDED" Doubt "border-reason-partly-recorded";
    CarNotCompared "CAR_NOT_COMPARED" Doubt "border-reason-car-not-compared";
    VinNotListed "VIN_NOT_LISTED" Doubt "border-reason-vin-not-listed";
    Findings "FINDINGS" Doubt "border-reason-findings";
    RecordsUnread "RECORDS_UNREAD" Doubt "border-reason-records-unread";
    IssuerSilent "ISSUER_SILENT" Doubt "border-reason-issuer-silent";
    OtherColourSeen "OTHER_COLOUR_SEEN" Doubt "border-reason-other-colour-seen";
    LastDayMoved "LAST_DAY_MOVED" Doubt "border-reason-last-day-moved";
    LicenceUsed "LICENCE_USED" Doubt "border-reason-licence-used";
    DifferenceToAccept "DIFFERENCE_TO_ACCEPT" Doubt "border-reason-difference-to-accept";
    NumberReserved "NUMBER_RESERVED" Doubt "border-reason-number-reserved";
    LicencePartlyUsed "LICENCE_PARTLY_USED" Doubt "border-reason-licence-partly-used";
    TokenNotAccepted "TOKEN_NOT_ACCEPTED" Doubt "border-reason-token-not-accepted";
    OtherWarning "OTHER_WARNING" Doubt "border-reason-other-warning";

    TestCertificate "TEST_CERTIFICATE" Note "border-reason-test-certificate";
    FindingsNotSeen "FINDINGS_NOT_SEEN" Note "border-reason-findings-not-seen";
    Overridden "OVERRIDDEN" Note "border-reason-overridden";
    Waivers "WAIVERS" Note "border-reason-waivers";
    DifferenceAccepted "DIFFERENCE_ACCEPTED" Note "border-reason-difference-accepted";
    DemandNotMet "DEMAND_NOT_MET" Note "border-reason-demand-not-met";
    NearlyNew "NEARLY_NEW" Note "border-reason-nearly-new";
    RecordsNotLookedUp "RECORDS_NOT_LOOKED_UP" Note "border-reason-records-not-looked-up";
    Conditions "CONDITIONS" Note "border-reason-conditions";
}

impl Reason {
    /// `None` for a code of a later version.
    pub fn from_code(code: &str) -> Option<Self> {
        Self::ALL
            .iter()
            .copied()
            .find(|reason| reason.code() == code)
    }

    /// The sentence that states the reason, and the officer's next step.
    pub fn text(self, language: Language) -> &'static str {
        self.message().text(language)
    }
}
