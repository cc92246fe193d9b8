//! Collects the summary and the workbook of a list car by car, in the order that the user asked for.

use std::fmt::Display;
use std::io;

use tongguan_answer::AnswerOrder;
use tongguan_results::{AnsweredCar, AnsweredCars, AnswersWorkbook, find_memory_limit};

use super::{CheckArgs, CommandError};
use crate::report::{ListSummary, ReportFormatter};

pub(super) struct ListResults<'a> {
    formatter: &'a ReportFormatter<'a>,
    /// With `--sort`, the cars wait here until the last one is answered.
    unsorted: Option<(AnswerOrder, AnsweredCars)>,
    pub(super) summary: ListSummary,
    /// `None` if no workbook is wanted. Its failure does not cost the user the summary.
    pub(super) workbook: Option<io::Result<AnswersWorkbook>>,
}

impl<'a> ListResults<'a> {
    pub(super) fn new(check: &CheckArgs, formatter: &'a ReportFormatter<'a>) -> Self {
        let memory_limit = find_memory_limit();
        let wants_workbook = check.result_args.wants_workbook(check.json);
        let order = check
            .charge_args
            .order()
            .filter(|_| wants_workbook || !check.json);
        Self {
            formatter,
            unsorted: order.map(|order| (order, AnsweredCars::with_memory_limit(memory_limit))),
            summary: formatter.start_summary(),
            workbook: wants_workbook.then(|| {
                Ok(AnswersWorkbook::new(
                    formatter.language,
                    check.cost_args.view(),
                    memory_limit,
                ))
            }),
        }
    }

    pub(super) fn add(&mut self, car: AnsweredCar) -> Result<(), CommandError> {
        if let Some((_, cars)) = &mut self.unsorted {
            return cars.push(car).map_err(sorting_error);
        }

        if let Ok(answer) = &car.answer {
            self.formatter
                .add_to_summary(&mut self.summary, car.line, &car_label(&car), answer);
        }
        if let Some(Ok(workbook)) = &mut self.workbook
            && let Err(error) = workbook.add(car)
        {
            self.workbook = Some(Err(error));
        }
        Ok(())
    }

    /// Sorts and adds the cars that have waited.
    pub(super) fn finish(&mut self) -> Result<(), CommandError> {
        let Some((order, mut cars)) = self.unsorted.take() else {
            return Ok(());
        };
        cars.sort(order).map_err(sorting_error)?;
        cars.read_all()
            .try_for_each(|car| self.add(car.map_err(sorting_error)?))
    }
}

fn sorting_error(error: impl Display) -> CommandError {
    CommandError::Input(format!(
        "the list cannot be sorted: {}",
        describe_temporary_file_error(error)
    ))
}

pub(super) fn describe_temporary_file_error(error: impl Display) -> String {
    format!(
        "{}: {error}; a long list needs room there, or another folder in TMPDIR",
        std::env::temp_dir().display()
    )
}

/// The name of the car in a table: its key or VIN, then its title. The table has a column for the line.
fn car_label(car: &AnsweredCar) -> String {
    let reference = if car.key == format!("line {}", car.line) {
        ""
    } else {
        &car.key
    };
    format!("{reference} {}", car.name).trim().to_owned()
}
