//! The elements of the customs declaration that every commodity code has, and that no record holds.

use std::collections::BTreeMap;

use tongguan_api::clearance::v1::{Car, EditablePaperValue, PaperValue, SetPaperValuesRequest};

use crate::api::ApiError;
use crate::pages::PageContext;
use crate::pages::exporter::car_grid::{Entries, Question};
use crate::pages::exporter::outcome::BulkActionOutcome;
use crate::pages::shipping::{MAX_CARS_ON_PAPER, build_paper_control};

const ELEMENTS: [&str; 2] = ["car.brand_type", "shipment.preference"];

/// Asks the cars for which an element is not entered yet.
pub(super) fn list_questions(
    context: &PageContext,
    cars: &[Car],
    values: &[EditablePaperValue],
) -> Vec<Question> {
    let locale = context.request.locale();

    let questions = ELEMENTS.into_iter().filter_map(|name| {
        let of_element = || values.iter().filter(|value| value.name == name);
        let value = of_element().next()?;
        let control = build_paper_control(
            &value.form,
            &value.choices,
            name,
            locale.translate_paper_text(value.label.as_ref()),
            &locale,
        );

        Some(Question::new(control, cars, |car| {
            of_element()
                .flat_map(|value| &value.cars)
                .any(|of_car| of_car.case_id == car.case_id && of_car.entered.is_empty())
        }))
    });
    questions.collect()
}

/// Stores the answers, with one call for the cars that share them.
pub(super) async fn save(
    context: &PageContext,
    cars: &[Car],
    entries: &Entries<'_>,
    outcome: &mut BulkActionOutcome,
) -> Result<(), ApiError> {
    let mut cars_by_answers: BTreeMap<[&str; 2], Vec<&Car>> = BTreeMap::new();
    for car in cars {
        cars_by_answers
            .entry(ELEMENTS.map(|name| entries.text(name, car)))
            .or_default()
            .push(car);
    }
    cars_by_answers.remove(&[""; 2]);

    for (answers, cars) in cars_by_answers {
        let values: Vec<PaperValue> = ELEMENTS
            .into_iter()
            .zip(answers)
            .filter(|(_, answer)| !answer.is_empty())
            .map(|(name, answer)| PaperValue {
                name: name.to_owned(),
                value: answer.to_owned(),
            })
            .collect();

        for chunk in cars.chunks(MAX_CARS_ON_PAPER) {
            let request = SetPaperValuesRequest {
                case_ids: chunk.iter().map(|car| car.case_id.clone()).collect(),
                values: values.clone(),
                ..Default::default()
            };
            let response = context.post_change_without_key(&request).await.map(drop);
            for car in chunk {
                outcome.add_response(car, response.clone())?;
            }
        }
    }
    Ok(())
}
