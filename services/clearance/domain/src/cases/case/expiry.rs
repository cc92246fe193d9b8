//! Expiry of a certificate, at the earliest of several limits, and what can follow it.

use serde::{Deserialize, Serialize};
use time::{Date, Duration, OffsetDateTime};
use tongguan_vocabulary::day_in_china;
use uuid::Uuid;

use super::way_out::RecordedExit;
use super::{Case, Trip};
use crate::cases::calendar::end_of_day_in_china;
use crate::cases::document::{Document, DocumentKind};
use crate::cases::exit::VehicleExit;
use crate::cases::state_chart::{STATES_OF_LATE_EXIT, State};

/// The limit that sets the last day of a certificate.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum ExpiryLimit {
    /// The last day to ship on which the market still admits the vehicle.
    Market,
    /// The last day of the licence.
    Licence,
    /// The last day of the inspection report.
    InspectionReport,
    /// An officer set an earlier end.
    Officer,
}

impl ExpiryLimit {
    /// Text for use within a sentence.
    pub const fn description(self) -> &'static str {
        match self {
            Self::Market => "the last day to ship",
            Self::Licence => "the licence",
            Self::InspectionReport => "the inspection report",
            Self::Officer => "the day an officer set",
        }
    }

    /// Text printed on the certificate, in English and Chinese.
    pub const fn printed_label(self) -> (&'static str, &'static str) {
        match self {
            Self::Market => ("the import rules of the destination", "目的国进口规定"),
            Self::Licence => ("the export licence", "出口许可证"),
            Self::InspectionReport => ("the inspection report", "检测报告"),
            Self::Officer => ("an officer", "审核人员"),
        }
    }

    /// The same in Russian.
    pub const fn russian_label(self) -> &'static str {
        match self {
            Self::Market => "правила ввоза страны назначения",
            Self::Licence => "экспортная лицензия",
            Self::InspectionReport => "отчёт об осмотре",
            Self::Officer => "решение сотрудника",
        }
    }
}

impl Case {
    /// Last possible day of a certificate for this case, and the limit that sets it. `None` without a licence.
    pub fn certificate_expiry_day_and_limit(&self) -> Option<(Date, ExpiryLimit)> {
        let licence_end = self.licence.as_ref()?.valid_until;
        let last_shipping_day = self.decision.as_ref().and_then(|decision| decision.ship_by);

        let limits = [
            (last_shipping_day, ExpiryLimit::Market),
            (Some(licence_end), ExpiryLimit::Licence),
            (self.report_last_day(), ExpiryLimit::InspectionReport),
        ];
        limits
            .into_iter()
            .filter_map(|(day, limit)| Some((day?, limit)))
            .min_by_key(|(day, _)| *day)
    }

    /// The instant at which a certificate for this case would expire. `None` without a licence.
    pub fn certificate_expiry(&self) -> Option<OffsetDateTime> {
        let (last_day, _) = self.certificate_expiry_day_and_limit()?;
        Some(end_of_day_in_china(last_day))
    }

    /// Last day of the inspection report, if it limits the certificate. A report that had expired before the licence application
    /// sets no limit: the case was permitted despite that.
    pub fn report_last_day(&self) -> Option<Date> {
        let applied_on = self.application_date();
        let last_day = self.vehicle.as_ref()?.report_until;
        last_day.filter(|last_day| applied_on.is_none_or(|day| day <= *last_day))
    }

    /// Last day of the latest certificate, which expires at the midnight after it.
    pub fn certificate_last_day(&self) -> Option<Date> {
        let expires_at = self.certificate_until()?;
        Some(day_in_china(expires_at - Duration::SECOND))
    }

    /// The unused certificate that had expired by `now`, or that is suspended only because its last day to ship has passed.
    pub fn lapsed_certificate(&self, now: OffsetDateTime) -> Option<Uuid> {
        let has_expired = self.certificate_until().is_some_and(|until| until <= now);
        let has_lapsed = STATES_OF_LATE_EXIT.contains(&self.state)
            && !self.way_out.is_certificate_used()
            && (has_expired || self.missed_last_day().is_some());
        self.certificate().filter(|_| has_lapsed)
    }

    /// Records that the car left while its certificate, which has expired since, was valid.
    pub fn record_late_exit(
        &mut self,
        exit: VehicleExit,
        reminder_days: &[u16],
        now: OffsetDateTime,
    ) {
        if self
            .missed_last_day()
            .is_some_and(|last_day| exit.date <= last_day)
        {
            self.clear_change_after_decision();
        }

        self.state = State::Exited;
        self.is_sale_cancelled = false;
        let recorded = RecordedExit {
            exit,
            is_reported_afterwards: true,
        };
        self.way_out.record_exit(recorded, reminder_days, now);
    }

    /// A new draft for the car of this case, with its facts and documents. It gets neither the days of this case's `trip` nor an
    /// agent's mandate.
    #[must_use]
    pub fn renew(&self, mut next_id: impl FnMut() -> Uuid, now: OffsetDateTime) -> Self {
        let trip = Trip {
            contract_date: self.trip.contract_date,
            entry_mode: self.trip.entry_mode.clone(),
            commodity_code: self.trip.commodity_code.clone(),
            value_usd: self.trip.value_usd,
            ..Trip::default()
        };
        let draft = Self::open(
            next_id(),
            self.vin,
            self.destination,
            self.exporter.clone(),
            trip,
            self.declared.clone(),
            now,
        );

        let documents = self
            .current_documents()
            .filter(|document| document.kind != DocumentKind::Mandate)
            .map(|document| Document {
                id: next_id(),
                ..document.clone()
            })
            .collect();
        Self {
            reference: self.reference.clone(),
            former_vins: self.former_vins.clone(),
            earlier_evidence: self.earlier_evidence.clone(),
            documents,
            ..draft
        }
    }
}

#[cfg(test)]
mod tests {
    use time::macros::date;

    use super::*;
    use crate::cases::DecisionOutcome;
    use crate::cases::case::Licence;
    use crate::cases::case::VehicleSummary;
    use crate::cases::decision::Decision;
    use crate::samples::sample_case;
    use crate::samples::sample_decision;

    #[test]
    fn certificate_expires_at_its_earliest_limit() {
        let may = date!(2026 - 05 - 11);
        let june = date!(2026 - 06 - 01);
        let july = date!(2026 - 07 - 01);
        let ended = date!(2026 - 02 - 20);
        let table = [
            (Some(may), june, Some(july), (may, ExpiryLimit::Market)),
            (Some(july), may, Some(june), (may, ExpiryLimit::Licence)),
            (
                Some(july),
                june,
                Some(may),
                (may, ExpiryLimit::InspectionReport),
            ),
            (None, june, None, (june, ExpiryLimit::Licence)),
            (None, june, Some(ended), (june, ExpiryLimit::Licence)),
        ];

        for (ship_by, licence, report_until, expected) in table {
            let mut case = sample_case();
            assert_eq!(case.certificate_expiry_day_and_limit(), None);
            case.licence = Some(Licence {
                number: "26-AB-1".into(),
                valid_until: licence,
                simulated: true,
                office: None,
            });
            case.decision = Some(Decision {
                ship_by,
                ..sample_decision(DecisionOutcome::Ready)
            });
            case.vehicle = Some(VehicleSummary {
                report_until,
                ..VehicleSummary::default()
            });
            assert_eq!(case.certificate_expiry_day_and_limit(), Some(expected));
        }
    }
}
