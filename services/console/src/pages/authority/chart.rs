//! A column chart of cars, with the 0-km cars as the lower part of each column.

use askama::Template;

const WIDTH: u64 = 936;
const MARGIN: u64 = 12;
const BASELINE: u64 = 200;
const MAX_HEIGHT: u64 = 150;

pub(super) struct Column {
    /// Stands below the column; may be empty.
    pub(super) label: String,
    /// Stands above the column.
    pub(super) caption: String,
    /// The column in a sentence.
    pub(super) description: String,
    pub(super) cars: u64,
    pub(super) zero_km: u64,
}

#[derive(Template)]
#[template(path = "authority/chart.html")]
pub(super) struct Chart {
    pub(super) title: &'static str,
    pub(super) columns: Vec<Column>,
    /// A dashed line with its label, before the column with this index.
    pub(super) threshold: Option<(usize, &'static str)>,
}

/// A column with its coordinates.
struct PlacedColumn<'a> {
    column: &'a Column,
    left: u64,
    middle: u64,
    width: u64,
    height: u64,
    zero_km_height: u64,
}

impl Chart {
    fn step(&self) -> u64 {
        WIDTH / self.columns.len().max(1) as u64
    }

    fn place_columns(&self) -> Vec<PlacedColumn<'_>> {
        let step = self.step();
        let gap = step / 8;
        let most_cars = self
            .columns
            .iter()
            .map(|column| column.cars)
            .fold(1, u64::max);
        // Rounding up keeps a single car visible.
        let height_of = |cars: u64| (cars * MAX_HEIGHT).div_ceil(most_cars);

        self.columns
            .iter()
            .zip(0..)
            .map(|(column, index)| PlacedColumn {
                column,
                left: MARGIN + index * step + gap,
                middle: MARGIN + index * step + step / 2,
                width: step - 2 * gap,
                height: height_of(column.cars),
                zero_km_height: height_of(column.zero_km),
            })
            .collect()
    }

    fn place_threshold(&self) -> Option<(u64, &'static str)> {
        self.threshold
            .map(|(index, label)| (MARGIN + index as u64 * self.step(), label))
    }
}
