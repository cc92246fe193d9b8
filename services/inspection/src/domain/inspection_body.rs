//! Inspection bodies: their accreditations with validity periods, and their suspensions.

use serde::{Deserialize, Serialize};
use time::{Date, OffsetDateTime};
use tongguan_vocabulary::{PartialDate, Tenant};
use uuid::Uuid;

use super::signing_key::SigningPublicKey;
use super::standard::normalise_standard_name;
use super::vehicle::Category;

/// The Chinese scheme under which an inspection body is accredited.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum AccreditationScheme {
    /// Mandatory approval of inspection bodies.
    Cma,
    /// China National Accreditation Service.
    Cnas,
    /// Import and export commodity inspection qualification.
    CommodityInspection,
}

/// A standard with the vehicle categories that are covered.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct AccreditationScope {
    pub(crate) standard: String,
    pub(crate) categories: Vec<Category>,
}

/// An accreditation. Both dates are exact days and inclusive.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Accreditation {
    pub(crate) scheme: AccreditationScheme,
    /// Number on the certificate.
    pub(crate) number: String,
    pub(crate) valid_from: PartialDate,
    pub(crate) valid_until: PartialDate,
    pub(crate) scopes: Vec<AccreditationScope>,
}

/// A period in which an inspection body may not report. Dates are exact days and inclusive.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Suspension {
    pub(crate) from: PartialDate,
    /// Last day; `None` while the suspension has no end.
    pub(crate) until: Option<PartialDate>,
    pub(crate) reason: String,
    /// True if an authority ordered the suspension for every tenant.
    #[serde(default, skip_serializing_if = "is_default")]
    pub(crate) by_authority: bool,
}

impl Accreditation {
    /// True if the accreditation allows tests of this vehicle category under this standard.
    fn covers(&self, standard_id: &str, category: Category) -> bool {
        // Bodies registered before standard names were normalised have the names as typed.
        self.scopes.iter().any(|scope| {
            normalise_standard_name(&scope.standard) == standard_id
                && scope.categories.contains(&category)
        })
    }

    fn is_valid_on(&self, day: Date) -> bool {
        self.valid_from.first() <= day && day <= self.valid_until.first()
    }
}

impl Suspension {
    pub(crate) fn covers(&self, day: Date) -> bool {
        self.from.first() <= day && self.until.is_none_or(|until| day <= until.first())
    }
}

/// An organisation that is accredited to inspect vehicles and to submit reports.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct InspectionBody {
    pub(crate) id: Uuid,
    pub(crate) name: String,
    /// Unified social credit code.
    pub(crate) organisation: String,
    pub(crate) accreditations: Vec<Accreditation>,
    /// Suspensions, the oldest first.
    pub(crate) suspensions: Vec<Suspension>,
    /// Keys for signing reports. Bodies stored before keys existed have none.
    #[serde(default)]
    pub(crate) keys: Vec<SigningPublicKey>,
    /// Days after a test in which the body tests again only items that did not pass; 0 means that every test is complete.
    #[serde(default)]
    pub(crate) retest_days: u16,
    /// True if an authority registered or admitted the body. Then only an authority changes it.
    #[serde(default, skip_serializing_if = "is_default")]
    pub(crate) admitted_by_authority: bool,
    /// Credit code of the company whose invitation registered the body; empty if it works for the whole tenant.
    #[serde(default, skip_serializing_if = "is_default")]
    pub(crate) invited_by: String,
    /// Increases by one with each change.
    pub(crate) version: i64,
    pub(crate) created_at: OffsetDateTime,
    pub(crate) updated_at: OffsetDateTime,
}

/// The data needed to register an inspection body.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub(crate) struct NewInspectionBody {
    pub(crate) name: String,
    /// Unified social credit code.
    pub(crate) organisation: String,
    pub(crate) accreditations: Vec<Accreditation>,
    pub(crate) keys: Vec<SigningPublicKey>,
    /// Like [`InspectionBody::retest_days`]. Left out if 0, so that the version before still recognises a repeated request.
    #[serde(skip_serializing_if = "is_default")]
    pub(crate) retest_days: u16,
    /// The tenant in which an authority admits the body; `None` for the caller's own.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) tenant: Option<Tenant>,
    /// Like [`InspectionBody::invited_by`].
    #[serde(skip_serializing_if = "is_default")]
    pub(crate) invited_by: String,
}

fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

impl InspectionBody {
    /// True if the body has a key that may sign on this day.
    pub(crate) fn has_valid_signing_key(&self, day: Date) -> bool {
        self.keys.iter().any(|key| key.is_valid_on(day))
    }

    /// The suspension that covers `day`.
    pub(crate) fn suspension_on(&self, day: Date) -> Option<&Suspension> {
        self.suspensions
            .iter()
            .find(|suspension| suspension.covers(day))
    }

    /// Checks that the body may report a test of this standard and category. Returns the numbers of the accreditations that
    /// cover the test, or the reason for refusal.
    ///
    /// A suspension on either day refuses the report. Otherwise a suspended body could backdate its tests.
    pub(crate) fn check_accreditation(
        &self,
        standard: &str,
        category: Category,
        test_day: Date,
        report_day: Date,
    ) -> Result<Vec<String>, String> {
        if let Some(suspension) = self
            .suspension_on(test_day)
            .or_else(|| self.suspension_on(report_day))
        {
            let period = match suspension.until {
                Some(until) => format!("from {} to {until}", suspension.from),
                None => format!("since {}", suspension.from),
            };
            return Err(format!(
                "suspended {period}: no new reports are accepted in this period, nor reports of tests done in it"
            ));
        }

        let in_scope: Vec<_> = self
            .accreditations
            .iter()
            .filter(|accreditation| accreditation.covers(standard, category))
            .collect();
        if in_scope.is_empty() {
            return Err(format!(
                "no accreditation covers {standard} for category {category}"
            ));
        }

        let numbers: Vec<_> = in_scope
            .iter()
            .filter(|accreditation| accreditation.is_valid_on(test_day))
            .map(|accreditation| accreditation.number.clone())
            .collect();
        if numbers.is_empty() {
            let periods: Vec<_> = in_scope
                .iter()
                .map(|accreditation| {
                    format!(
                        "{} is valid from {} to {}",
                        accreditation.number, accreditation.valid_from, accreditation.valid_until
                    )
                })
                .collect();
            return Err(format!(
                "no accreditation is valid on {test_day}: {}",
                periods.join("; ")
            ));
        }

        Ok(numbers)
    }

    /// The suspensions that an authority ordered.
    pub(crate) fn authority_suspensions(&self) -> impl Iterator<Item = &Suspension> {
        self.suspensions
            .iter()
            .filter(|suspension| suspension.by_authority)
    }

    /// Adds a suspension, or replaces the one that starts on the same day.
    pub(crate) fn suspend(&mut self, suspension: Suspension, at: OffsetDateTime) {
        self.suspensions
            .retain(|existing| existing.from != suspension.from);
        self.suspensions.push(suspension);
        self.suspensions.sort_by_key(|existing| existing.from);
        self.increment_version(at);
    }

    /// Removes the suspension that starts on this day. False if there is none.
    pub(crate) fn take_back_suspension(&mut self, from: PartialDate, at: OffsetDateTime) -> bool {
        let count = self.suspensions.len();
        self.suspensions.retain(|existing| existing.from != from);

        let is_removed = self.suspensions.len() < count;
        if is_removed {
            self.increment_version(at);
        }
        is_removed
    }

    /// Raises the version and sets the time of the change.
    pub(crate) fn increment_version(&mut self, at: OffsetDateTime) {
        self.version += 1;
        self.updated_at = at;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use time::macros::{date, datetime};

    fn sample_inspection_body() -> InspectionBody {
        InspectionBody {
            id: Uuid::nil(),
            name: "Test station".to_owned(),
            organisation: "91310000MA1K000001".to_owned(),
            accreditations: vec![Accreditation {
                scheme: AccreditationScheme::Cma,
                number: "CMA-1".to_owned(),
                valid_from: "2025-01-01".parse().unwrap(),
                valid_until: "2026-12-31".parse().unwrap(),
                scopes: vec![AccreditationScope {
                    standard: "WM/T 8-2022".to_owned(),
                    categories: vec![Category::M1],
                }],
            }],
            suspensions: vec![],
            keys: vec![],
            retest_days: 0,
            admitted_by_authority: false,
            invited_by: String::new(),
            version: 1,
            created_at: datetime!(2025-01-01 0:00 UTC),
            updated_at: datetime!(2025-01-01 0:00 UTC),
        }
    }

    /// True if a car tested on this day may be reported today.
    fn may_report(body: &InspectionBody, day: Date, today: Date) -> bool {
        body.check_accreditation("WM/T 8-2022", Category::M1, day, today)
            .is_ok()
    }

    #[test]
    fn accreditation_must_be_valid_on_the_test_date() {
        let body = sample_inspection_body();
        for (day, valid) in [
            (date!(2024 - 12 - 31), false),
            (date!(2025 - 01 - 01), true),
            (date!(2026 - 12 - 31), true),
            (date!(2027 - 01 - 01), false),
        ] {
            assert_eq!(
                may_report(&body, day, date!(2028 - 01 - 01)),
                valid,
                "{day}"
            );
        }
    }

    #[test]
    fn accreditation_covers_only_its_standard_and_category() {
        let body = sample_inspection_body();
        let day = date!(2026 - 01 - 01);
        let covers = |standard, category| {
            body.check_accreditation(standard, category, day, day)
                .is_ok()
        };
        assert!(covers("WM/T 8-2022", Category::M1));
        assert!(!covers("WM/T 9-2022", Category::M1));
        assert!(!covers("WM/T 8-2022", Category::N1));
    }

    #[test]
    fn suspension_covers_its_period_and_can_be_ended() {
        let mut body = sample_inspection_body();
        let at = datetime!(2026-03-01 0:00 UTC);
        let open = Suspension {
            from: "2026-02-01".parse().unwrap(),
            until: None,
            reason: "audit".to_owned(),
            by_authority: false,
        };
        body.suspend(open.clone(), at);

        let before = date!(2026 - 01 - 31);
        let inside = date!(2026 - 02 - 28);
        let after = date!(2026 - 03 - 01);
        assert!(may_report(&body, before, before));
        assert!(!may_report(&body, after, after));
        assert!(
            !may_report(&body, before, inside),
            "a test dated before it, told in it"
        );

        body.suspend(
            Suspension {
                until: Some("2026-02-28".parse().unwrap()),
                ..open
            },
            at,
        );

        assert_eq!(body.suspensions.len(), 1);
        assert!(!may_report(&body, inside, after));
        assert!(!may_report(&body, before, inside));
        assert!(may_report(&body, before, after) && may_report(&body, after, after));
        assert_eq!(body.version, 3);
    }
}
