//! Prints of version 0.3.0 and earlier. Those versions stored the printed values, but no copy.

use super::{Change, Draft, PrintedValue};
use crate::amount::USUAL_DECIMALS;
use crate::consignment::{COSTS, TAX_LINE, add_total_in_words};
use crate::record::{DECIMALS, TemplateValue, Values};

impl Draft {
    /// This draft with the values of an earlier print of the same cars in place of today's.
    #[must_use]
    pub fn with_printed_values(&self, earlier_print: &[PrintedValue]) -> Self {
        let mut record = self.record.clone();
        for printed in earlier_print {
            let values = if printed.vin.is_empty() {
                Some(&mut record.values)
            } else {
                record
                    .lists
                    .get_mut("cars")
                    .and_then(|cars| cars.iter_mut().find(|car| car.vin() == printed.vin))
            };
            if let Some(values) = values {
                restore_value(values, &printed.name, &printed.value);
            }
        }

        // A print of 0.3.0 or earlier has no tax number, two decimals in every currency, and the costs under every Incoterm.
        let values = &mut record.values;
        restore_value(values, TAX_LINE, "");
        restore_value(values, DECIMALS, &USUAL_DECIMALS.to_string());
        for cost in &COSTS {
            let total = values.get(cost.total).unwrap_or_default().to_owned();
            restore_value(values, cost.included_total, &total);
        }
        add_total_in_words(values);

        Self::new(&self.library, self.kind, record)
    }

    /// An earlier print does not record that it left the tax number out.
    pub(super) fn find_added_tax_number(&self, earlier_print: &[PrintedValue]) -> Option<Change> {
        let current = self.shared_value(TAX_LINE)?;
        let is_added = self.needs_value(TAX_LINE)
            && earlier_print.iter().all(|printed| printed.name != TAX_LINE);
        is_added.then(|| self.describe_change(TAX_LINE, String::new(), current))
    }
}

/// A print stores only the Chinese of a translated value, so an unchanged value is left as it is.
fn restore_value(values: &mut Values, name: &str, printed: &str) {
    if printed.is_empty() {
        values.0.remove(name);
    } else if values.get(name) != Some(printed) {
        values.insert(name, TemplateValue::Known(printed.into()));
    }
}
