//! Decodes what a holder declares about the past of a vehicle.

use tongguan_api::registry::v1 as pb;
use tongguan_cars::evidence::decode_doubt;
use tongguan_rpc::{Invalid, Violations};
use tongguan_vocabulary::FieldFault;
use tongguan_vocabulary::evidence::{DeclaredHistory, ListDoubt};

use super::{ChangeRequest, decode_change_metadata};
use crate::domain::VehicleChange;

pub(crate) fn decode_record_history_request(
    request: pb::RecordHistoryRequest,
) -> Result<ChangeRequest, Invalid> {
    let mut violations = Violations::default();
    let metadata = decode_change_metadata(&mut violations, &request.request_id, "");
    let vin = violations.parse("vin", &request.vin);
    let history = decode_history(&mut violations, &request.history.unwrap_or_default());

    Ok(ChangeRequest {
        vin: violations.finish_with(vin)?,
        metadata,
        change: VehicleChange::History(history),
    })
}

pub(super) fn decode_history(
    violations: &mut Violations,
    history: &pb::DeclaredHistory,
) -> DeclaredHistory {
    let mut declared = DeclaredHistory {
        damage: decode_words(
            violations,
            "history.damage",
            &history.damage,
            DeclaredHistory::DAMAGE,
        ),
        previous_uses: decode_words(
            violations,
            "history.previous_uses",
            &history.previous_uses,
            DeclaredHistory::PREVIOUS_USES,
        ),
        odometer_tampered: history.odometer_tampered,
        unread_column: violations.optional_text(
            "history.unread_column",
            &history.unread_column,
            ListDoubt::MAX_CHARS,
        ),
        doubts: history
            .doubts
            .iter()
            .take(ListDoubt::MAX_COUNT)
            .map(decode_doubt)
            .collect(),
    };

    if !declared.has_current_doubts() {
        declared.doubts.clear();
    }
    declared
}

/// Each of the allowed words that is among the given ones, once.
fn decode_words(
    violations: &mut Violations,
    field: &str,
    given: &[String],
    allowed: &[&str],
) -> Vec<String> {
    let are_known = given.iter().all(|word| allowed.contains(&word.as_str()));
    violations.check(are_known, field, || {
        FieldFault::not_a_choice(
            allowed.join(", "),
            format!("has an unknown word; allowed: {}", allowed.join(", ")),
        )
    });

    allowed
        .iter()
        .map(ToString::to_string)
        .filter(|word| given.contains(word))
        .collect()
}
