//! The way from a refusal of the API to the control that it concerns.
//!
//! A control declares its concerns, and pages only pass their results on. The name of a control in a row ends with `:` and the key
//! of that row, such as the id of a case. A fault that no control takes stands above the form.

use tongguan_api::common::v1::FieldViolation;
use tongguan_vocabulary::ViolationKind;

use super::{Control, Form, Input};
use crate::api::{ApiError, ApiRefusal};
use crate::locale::{Locale, read_violation};
use crate::texts::text;

/// A mistyped day of a licence causes these for each car. They are left out while a field is marked.
const FOLLOWING_FAULTS: [ViolationKind; 2] = [
    ViolationKind::LicenceEndsBeforeDeparture,
    ViolationKind::CarNotReady,
];

/// A fault that is shown at a control.
#[derive(Debug, Clone)]
pub(super) struct Concern {
    /// The end of a field's path, the kind of a violation, or the reason of a refusal.
    subject: String,
    /// Replaces the API's sentence.
    sentence: Option<&'static str>,
}

/// The part of a form that one call was made for.
#[derive(Clone, Copy, Default)]
struct Scope<'a> {
    /// The key of the row; empty if the call is about no single row.
    row: &'a str,
    /// The control for the faults that no other one takes; may be empty.
    control: &'a str,
    /// Names the row above the form; may be empty.
    label: &'a str,
}

impl Control {
    /// Also shows the faults of this field, kind of violation or reason.
    pub(crate) fn concerning(mut self, subject: &str) -> Self {
        self.concerns.push(Concern {
            subject: subject.to_owned(),
            sentence: None,
        });
        self
    }

    /// Like [`Self::concerning`], with a sentence that helps more than that of the API.
    pub(crate) fn explaining(mut self, subject: &str, sentence: &'static str) -> Self {
        self.concerns.push(Concern {
            subject: subject.to_owned(),
            sentence: Some(sentence),
        });
        self
    }

    fn find_concern(&self, subject: &str) -> Option<&Concern> {
        self.concerns.iter().rfind(|concern| {
            subject
                .strip_suffix(&concern.subject)
                .is_some_and(|parent| parent.is_empty() || parent.ends_with('.'))
        })
    }

    /// The key of the control's row. Keys are ids, which begin with a digit, unlike the end of a name such as `sale:price`.
    fn row(&self) -> Option<&str> {
        let (_, key) = self.name.rsplit_once(':')?;
        key.starts_with(|first: char| first.is_ascii_digit())
            .then_some(key)
    }
}

impl Form {
    /// Returns the response to this form, or `None` if the form now shows a refusal.
    pub(crate) fn accept<T>(
        &mut self,
        response: Result<T, ApiError>,
    ) -> Result<Option<T>, ApiError> {
        self.accept_at("", response)
    }

    /// Like [`Self::accept`], for a call that is about one control and its row.
    pub(crate) fn accept_at<T>(
        &mut self,
        control: &str,
        response: Result<T, ApiError>,
    ) -> Result<Option<T>, ApiError> {
        match response {
            Ok(response) => return Ok(Some(response)),
            Err(error) => self.show_refusal_at(control, error.into_refusal()?),
        }
        Ok(None)
    }

    pub(crate) fn show_refusal_at(&mut self, control: &str, refusal: ApiRefusal) {
        let (_, row) = control.rsplit_once(':').unwrap_or_default();
        self.show_in_scope(
            refusal,
            Scope {
                row,
                control,
                label: "",
            },
        );
    }

    pub(crate) fn show_refusal(&mut self, refusal: ApiRefusal) {
        self.show_in_scope(refusal, Scope::default());
    }

    /// Shows why one car failed. `question` is the column that the call was about; it may be empty.
    pub(crate) fn show_refusal_of_car(
        &mut self,
        refusal: ApiRefusal,
        case_id: &str,
        vin: &str,
        question: &str,
    ) {
        self.show_in_scope(
            refusal,
            Scope {
                row: case_id,
                control: &format!("{question}:{case_id}"),
                label: vin,
            },
        );
    }

    /// Marks the controls that these faults of a row concern. The page lists the faults with their rows.
    pub(crate) fn mark_controls(&mut self, violations: &[FieldViolation], row: &str) {
        for violation in violations {
            self.place_violation(violation, row);
        }
    }

    fn show_in_scope(&mut self, mut refusal: ApiRefusal, scope: Scope) {
        let locale = Locale::new(self.language);
        locale.hide_technical_codes(&mut refusal);

        let of_reason = self.find_control(scope.row, |control| {
            control.find_concern(&refusal.reason).is_some()
        });
        let explanation =
            of_reason.and_then(|control| control.find_concern(&refusal.reason)?.sentence);
        let fallback = of_reason
            .map_or(scope.control, |control| &control.name)
            .to_owned();
        let has_fallback = self.controls().any(|control| control.name == fallback);

        let mut unplaced = Vec::new();
        let is_unreadable = refusal
            .fields
            .iter()
            .any(|violation| locale.translate_fault(violation).is_none());
        if locale.prefers_headline(&refusal.fields) || explanation.is_some() && is_unreadable {
            unplaced.push(explanation.unwrap_or(refusal.headline()).to_owned());
        } else {
            let count = refusal.fields.len();
            refusal
                .fields
                .retain(|violation| !self.place_violation(violation, scope.row));

            if refusal.fields.len() < count {
                refusal.fields.retain(|violation| {
                    FOLLOWING_FAULTS
                        .iter()
                        .all(|kind| kind.code() != violation.reason)
                });
            }

            let describe = if has_fallback {
                Locale::describe_fault
            } else {
                Locale::describe_violation
            };
            unplaced.extend(
                refusal
                    .fields
                    .iter()
                    .map(|violation| describe(&locale, violation)),
            );
            unplaced.dedup();
        }

        match (unplaced.join(" "), scope.label) {
            (faults, _) if faults.is_empty() && self.has_errors() => {}
            (faults, _) if faults.is_empty() => {
                self.add_problem(text!(self.language, "console-refused"));
            }
            (faults, label) if has_fallback || label.is_empty() => {
                self.add_error(&fallback, &faults);
            }
            (faults, label) => self.add_problem(&format!("{label}: {faults}")),
        }
    }

    /// Returns false if no control takes the violation. A control keeps its first fault, from which the others often follow.
    fn place_violation(&mut self, violation: &FieldViolation, row: &str) -> bool {
        let known = read_violation(violation);
        let value = known.as_ref().and_then(|known| known.argument("value"));
        // An element of a list is typed into the control of the whole list.
        let field = violation
            .field
            .strip_suffix(']')
            .and_then(|field| field.rsplit_once('['))
            .map_or(violation.field.as_str(), |(list, _)| list);

        let found = self
            .find_control(row, |control| control.find_concern(field).is_some())
            .or_else(|| {
                self.find_control(row, |control| {
                    control.input == Input::Date && value == Some(control.value())
                })
            })
            .or_else(|| {
                self.find_control(row, |control| {
                    control.find_concern(&violation.reason).is_some()
                })
            });
        let Some(control) = found else {
            return false;
        };

        if control.error.is_empty() {
            let name = control.name.clone();
            match control
                .find_concern(field)
                .and_then(|concern| concern.sentence)
            {
                Some(sentence) => self.add_error(&name, sentence),
                None => {
                    self.add_error(&name, &Locale::new(self.language).describe_fault(violation));
                }
            }
        }
        true
    }

    /// The matching control of a row, or else one that belongs to no row.
    fn find_control(&self, row: &str, matches: impl Fn(&Control) -> bool) -> Option<&Control> {
        let matching = || self.controls().filter(|control| matches(control));
        matching()
            .find(|control| control.row() == Some(row))
            .or_else(|| matching().find(|control| control.row().is_none()))
    }
}
