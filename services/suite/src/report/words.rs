//! The messages of the catalogue for the statuses, actions, deadlines and API codes of an answer.

use tongguan_language::{Language, Message};

use crate::answer::{Action, CarStatus, DeadlineKind};
use crate::texts::{TEXTS, message, text};

/// The status in the headline of a car with `step_count` next steps.
pub(super) fn describe_status(status: CarStatus, step_count: usize, language: Language) -> String {
    let message = match status {
        CarStatus::Missing => return text!(language, "cli-status-missing", count = step_count),
        CarStatus::Left => message!("cli-status-left"),
        CarStatus::Certified | CarStatus::Ready => message!("cli-status-certified"),
        CarStatus::Open => message!("cli-status-open"),
        CarStatus::Waits => message!("cli-status-waits"),
        CarStatus::Mistake => message!("cli-status-mistake"),
        CarStatus::Refused => message!("cli-status-refused"),
        CarStatus::Ended => message!("cli-status-ended"),
    };
    message.text(language).to_owned()
}

/// The status in a cell of a table.
pub(super) fn abbreviate_status(
    status: CarStatus,
    step_count: usize,
    language: Language,
) -> String {
    let message = match status {
        CarStatus::Missing => {
            return text!(language, "cli-short-status-missing", count = step_count);
        }
        CarStatus::Left | CarStatus::Ended => return describe_status(status, step_count, language),
        CarStatus::Certified | CarStatus::Ready => message!("cli-short-status-certified"),
        CarStatus::Open => message!("cli-short-status-open"),
        CarStatus::Waits => message!("cli-short-status-waits"),
        CarStatus::Mistake => message!("cli-short-status-mistake"),
        CarStatus::Refused => message!("cli-short-status-refused"),
    };
    message.text(language).to_owned()
}

pub(super) const fn action_message(action: Action) -> Message {
    match action {
        Action::ApplyForLicence => message!("cli-action-apply"),
        Action::ApplyAndShip => message!("cli-action-ship"),
        Action::StateCommodityCode => message!("cli-action-commodity-code"),
        Action::NameReportClient => message!("cli-action-report-client"),
        Action::Wait => message!("cli-action-wait"),
        Action::RunAgain => message!("cli-action-run-again"),
        Action::Register => message!("cli-action-register"),
        Action::Inspect => message!("cli-action-inspect"),
        Action::ReviewInspection => message!("cli-action-review-inspection"),
        Action::DecideInspection => message!("cli-action-decide-inspection"),
        Action::CheckVin => message!("cli-action-check-vin"),
        Action::CheckIdentity => message!("cli-action-check-identity"),
        Action::SubmitAgain => message!("cli-action-again"),
        Action::AskAuthority => message!("cli-action-authority-confirmation"),
        Action::ChooseOtherMarket => message!("cli-action-other-market"),
        Action::GiveUp => message!("cli-action-stays"),
        Action::ReleaseRecords => message!("cli-action-release-records"),
        Action::AwaitRecords => message!("cli-action-await-release"),
        Action::RetryRecords => message!("cli-action-records-again"),
        Action::CheckRecordsInput => message!("cli-action-records-input"),
    }
}

pub(super) const fn deadline_message(kind: DeadlineKind) -> Message {
    match kind {
        DeadlineKind::TemporaryPlate => message!("cli-deadline-temporary-plate"),
        DeadlineKind::InspectionReport => message!("cli-deadline-inspection-report"),
        DeadlineKind::ExporterFiling => message!("cli-deadline-filing"),
        DeadlineKind::Certificate => message!("cli-deadline-certificate-end"),
        DeadlineKind::ShipBy => message!("cli-deadline-ship-by"),
    }
}

/// The remedy for a deadline that ends before the trip.
pub(super) const fn remedy_message(kind: DeadlineKind) -> Message {
    match kind {
        DeadlineKind::TemporaryPlate => message!("cli-remedy-temporary-plate"),
        DeadlineKind::InspectionReport => message!("cli-remedy-inspection-report"),
        DeadlineKind::ExporterFiling => message!("cli-remedy-filing"),
        DeadlineKind::Certificate => message!("cli-remedy-certificate-end"),
        DeadlineKind::ShipBy => message!("cli-remedy-ship-by"),
    }
}

/// The name of the field at the end of a path such as `vehicle.first_registered`.
pub(super) fn field_name(path: &str, language: Language) -> &str {
    let field = path.rsplit('.').next().unwrap_or_default();
    translate_code("cli-field", field, language)
}

/// The text for a code of the API. A service can send codes that the catalogue lacks; these are shown as they are.
pub(super) fn translate_code<'a>(
    message_prefix: &str,
    code: &'a str,
    language: Language,
) -> &'a str {
    TEXTS
        .for_code(message_prefix, code)
        .map_or(code, |message| message.text(language))
}

#[cfg(test)]
mod tests {
    use tongguan_api::common::v1::ErrorReason;

    use super::*;

    #[test]
    fn known_code_is_translated_and_unknown_code_is_kept() {
        let translate = |prefix, code| translate_code(prefix, code, Language::English);

        assert_eq!(translate("cli-fault", "NOT_SEALED"), "no official seal");
        assert_eq!(translate("cli-source", "OTHER_DOCUMENT"), "another paper");
        assert_eq!(translate("cli-fault", "NEW_FAULT"), "NEW_FAULT");
        assert_eq!(field_name("vehicle.brand", Language::English), "make");
    }

    #[test]
    fn every_translated_refusal_message_matches_an_error_reason_of_the_api() {
        for reason in TEXTS
            .messages()
            .filter_map(|message| message.id().strip_prefix("cli-refusal-"))
        {
            let name = format!("ERROR_REASON_{}", reason.to_uppercase().replace('-', "_"));

            assert!(ErrorReason::from_str_name(&name).is_some(), "{name}");
        }
    }
}
