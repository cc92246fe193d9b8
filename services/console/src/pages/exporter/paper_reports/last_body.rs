//! Remembers the inspection body whose report was entered last, so that its name, number and declaration are not asked for again.

use std::collections::BTreeSet;
use tongguan_api::clearance::v1::{Car, Document, ListCarsRequest, Scan, TaskKind};
use tongguan_language::Language;

use super::form::ISSUER;
use crate::api::{ApiError, default_if_refused};
use crate::api_date::format_api_date;
use crate::cases::CaseExt as _;
use crate::controls::{Control, Form};
use crate::documents::entered_result_of;
use crate::pages::PageContext;
use crate::pages::exporter::scan_names::BODY_DECLARATION;
use crate::pages::exporter::selection::CarExt as _;
use crate::pages::selection::MAX_CARS;
use crate::texts::text;

/// The checkbox that attaches the earlier declaration.
const REUSE: &str = "reuse_declaration";
const MAX_SEARCHED_PAGES: usize = 5;

#[derive(Default)]
pub(super) struct LastBody {
    /// Empty if no report was entered before.
    pub(super) report: Document,
    declaration: Option<Document>,
}

impl LastBody {
    /// A second test of a car mostly comes from the body of its first, so that one is preferred to the body of another car.
    pub(super) async fn find(context: &PageContext, cars: &[Car]) -> Result<Self, ApiError> {
        if let Some(car) = cars.first()
            && let Some(body) = Self::read_from_case(context, car).await?
        {
            return Ok(body);
        }

        let mut query = ListCarsRequest {
            page_size: MAX_CARS as i32,
            ..context.own_cars_query()
        };
        for _ in 0..MAX_SEARCHED_PAGES {
            let page = context.gateway.call(&query).await?;
            if let Some(car) = page.cars.iter().find(|car| car.inspection_on_paper) {
                return Ok(Self::read_from_case(context, car)
                    .await?
                    .unwrap_or_default());
            }
            if page.next_page_token.is_empty() {
                break;
            }
            query.page_token = page.next_page_token;
        }
        Ok(Self::default())
    }

    async fn read_from_case(context: &PageContext, car: &Car) -> Result<Option<Self>, ApiError> {
        let case = default_if_refused(context.gateway.get_case(&car.case_id).await)?;
        let is_valid = |document: &&Document| {
            document
                .valid_until
                .is_none_or(|day| format_api_date(&day) >= context.user.today)
        };
        // If two bodies have tested the car, nobody knows whose declaration it has.
        let bodies: BTreeSet<&String> = case
            .documents
            .iter()
            .filter(|document| entered_result_of(document).is_some())
            .map(|report| &report.issuer)
            .collect();
        let declaration = case
            .current_documents()
            .filter(is_valid)
            .find(|document| document.code == BODY_DECLARATION && document.sealed)
            .filter(|_| bodies.len() == 1)
            .cloned();

        let report = case
            .documents
            .into_iter()
            .rfind(|document| entered_result_of(document).is_some());
        Ok(report.map(|report| Self {
            report,
            declaration,
        }))
    }

    /// `None` if there is no declaration, or if no car lacks one.
    pub(super) fn offer_declaration(&self, cars: &[Car], language: Language) -> Option<Control> {
        let declaration = self
            .declaration
            .as_ref()
            .filter(|_| cars.iter().any(lacks_declaration))?;
        let label = text!(
            language,
            "exporter-reuse-declaration",
            body = self.report.issuer.as_str()
        );
        Some(
            Control::checkbox(REUSE, &label)
                .with_hint(&declaration.file_name)
                .with_value("yes"),
        )
    }

    /// The earlier declaration for those cars that lack one, unless the form names another body.
    pub(super) fn reuse_declaration<'a>(
        &self,
        form: &Form,
        cars: impl Iterator<Item = &'a Car>,
    ) -> Option<Scan> {
        let case_ids: Vec<String> = cars
            .filter(|car| lacks_declaration(car))
            .map(|car| car.case_id.clone())
            .collect();
        let is_wanted = !form.value(REUSE).is_empty()
            && form.value(ISSUER) == self.report.issuer
            && !case_ids.is_empty();

        let Document {
            sha256,
            code,
            file_name,
            sealed,
            issued,
            valid_until,
            ..
        } = self.declaration.clone().filter(|_| is_wanted)?;
        Some(Scan {
            sha256,
            code,
            file_name,
            sealed,
            issued,
            valid_until,
            case_ids,
            ..Default::default()
        })
    }
}

fn lacks_declaration(car: &Car) -> bool {
    car.lacks(TaskKind::Documents, BODY_DECLARATION)
}
