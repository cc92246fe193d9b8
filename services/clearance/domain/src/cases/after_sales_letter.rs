//! When a licence needs the manufacturer's after-sales confirmation (售后维修服务确认书).

use time::Date;
use time::macros::date;
use tongguan_vocabulary::PartialDate;

/// Returns true if the licence needs the manufacturer's after-sales letter (商贸函〔2025〕648号 一(一)). It does up to 180 days after the
/// first registration, unless the transfer or the application was before 2026. With unknown dates the letter is required.
pub fn is_after_sales_letter_required(
    first_registered: Option<PartialDate>,
    transfer: Option<PartialDate>,
    applied_on: Option<Date>,
) -> bool {
    const RULE_START: Date = date!(2026 - 01 - 01);
    const MAX_DAYS_REGISTERED: i64 = 180;

    if let (Some(first_registered), Some(applied_on)) = (first_registered, applied_on) {
        let days_registered = (applied_on - first_registered.last()).whole_days();
        if days_registered > MAX_DAYS_REGISTERED {
            return false;
        }
    }

    let was_transferred_before_rule = transfer.is_some_and(|day| day.last() < RULE_START);
    let was_applied_before_rule = applied_on.is_some_and(|day| day < RULE_START);
    !was_transferred_before_rule && !was_applied_before_rule
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn after_sales_letter_is_required_within_180_days_unless_transferred_before_2026() {
        let day = |text: &str| text.parse::<PartialDate>().ok();
        let table = [
            ("2025-09-03", "2026-02-20", true),
            ("2025-09-02", "2026-02-20", false),
            ("2025-12-01", "2025-12-31", false),
            ("2025-12-01", "2026-01-01", true),
            ("2025-08", "2026-02-20", false),
            ("2025-09", "", true),
            ("", "2026-02-20", true),
        ];
        for (first, transfer, expected) in table {
            let on = Some(date!(2026 - 03 - 02));
            assert_eq!(
                is_after_sales_letter_required(day(first), day(transfer), on),
                expected,
                "{first}"
            );
        }
    }
}
