//! The values that a clerk can correct or add, although no paper lacks them.

use super::shipment::is_about_shipment;
use crate::library::TemplateLibrary;
use crate::values::{ValueDefinition, is_per_car};

/// A value that the clerk has entered, or is offered.
#[derive(Debug, Clone)]
pub struct EditableValue {
    /// Name of the value.
    pub name: String,
    /// Its label and form.
    pub definition: ValueDefinition,
    /// True if the cars of one paper may differ in it.
    pub is_per_car: bool,
}

impl TemplateLibrary {
    /// The values that are offered for every car, and the others for which `is_entered` holds.
    pub fn list_editable_values(&self, is_entered: impl Fn(&str) -> bool) -> Vec<EditableValue> {
        self.settable_names()
            .into_iter()
            .map(|name| (name, self.value_definition(name)))
            .filter(|(name, definition)| definition.offered || is_entered(name))
            .map(|(name, definition)| EditableValue {
                name: name.to_owned(),
                definition: definition.clone(),
                is_per_car: is_per_car(name) || is_about_shipment(name),
            })
            .collect()
    }
}
