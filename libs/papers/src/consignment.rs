//! Turns the cars of a licence batch, or chosen cars, into the drafts of their papers.

mod conformity;
mod derived;
mod editable;
mod incoterms;
mod prices;
mod shipment;
mod unshared;
mod warnings;

use std::collections::BTreeSet;
use std::sync::Arc;

use time::Date;
use tongguan_vocabulary::evidence::CarFinding;

pub use conformity::{RuleCheck, RuleResult, RuleStatus};
pub(crate) use derived::{TAX_LINE, add_total_in_words, add_totals, depends_on_other_cars};
pub use editable::EditableValue;
pub(crate) use incoterms::{COSTS, EDITION};
pub use shipment::is_about_shipment;
pub(crate) use shipment::shared_name_of;

use crate::draft::Draft;
use crate::kind::Kind;
use crate::library::TemplateLibrary;
use crate::record::Values;
use crate::text::Text;

const MAX_CARS_ON_LICENCE: usize = 20;
/// The most cars that one sales contract can have.
pub const MAX_CARS_ON_CONTRACT: usize = 200;

/// One car with all that is known about it, also the values that it shares with others.
#[derive(Debug, Clone, Default)]
pub struct Car {
    /// The values by name. `car.vin` must be set, and differ from that of the other cars.
    pub values: Values,
    /// Fuel, such as `petrol`; empty if unknown.
    pub fuel: String,
    /// True if the licence needs the manufacturer's confirmation for this car.
    pub is_young: bool,
    /// What the rules say about the car. Only the declaration of conformity needs it.
    pub rule_check: RuleCheck,
    /// The findings about the car, such as flood damage. The declaration of conformity and the sales contract print them.
    pub findings: Vec<CarFinding>,
    /// The values that two sources state differently.
    pub conflicts: Vec<Conflict>,
    /// The names of the values that come from a sales title, not from the registration certificate.
    pub guessed: Vec<&'static str>,
    /// The values under which the licence was granted; `None` if they are `values`.
    pub licensed_values: Option<Values>,
    /// The terms that were changed after the licence: the name of each value, and the warning for the papers that print it.
    pub changes_after_licence: Vec<(String, Text)>,
    /// True if the sale was cancelled. The car stays on its licence, but leaves the other papers of its batch.
    pub is_sale_cancelled: bool,
    /// True if its certificate was revoked, so that it is not declared with its batch.
    pub is_revoked: bool,
}

/// A value that the record and the clerk state differently. Each paper that needs the value warns of it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Conflict {
    /// Name of the value.
    pub name: String,
    /// The statement that papers follow.
    pub used: String,
    /// The other statement.
    pub unused: String,
}

/// The licence batch that holds the cars.
#[derive(Debug, Clone, Copy)]
pub struct Batch {
    /// Number of cars that the batch declares.
    pub declared_quantity: usize,
    /// True if the batch is cancelled.
    pub is_cancelled: bool,
}

/// The cars whose papers are written.
#[derive(Debug, Clone)]
pub struct Consignment {
    /// The cars, in the order of the papers.
    pub cars: Vec<Car>,
    /// Their batch; `None` for chosen cars.
    pub batch: Option<Batch>,
    /// For a sales contract, its terms of today and its clauses. They come before the cars' own,
    /// because a car that has left keeps the terms of that time.
    pub contract: Values,
    /// The day whose tariff applies.
    pub day: Date,
    /// True if the data comes from a sandbox.
    pub is_simulated: bool,
}

impl Car {
    fn manufacturer(&self) -> &str {
        self.values.get("car.manufacturer").unwrap_or_default()
    }

    /// True for a combustion car that goes by road or rail. Our entries of dangerous goods are those for ships, and only a
    /// traction battery matters to other carriers too.
    fn is_combustion_car_over_land(&self) -> bool {
        self.values.get("car.powertrain") == Some("ICE")
            && matches!(self.values.get("shipment.transport"), Some("road" | "rail"))
    }
}

impl Consignment {
    /// The manufacturers of the cars that were registered so recently that the licence needs their after-sales confirmation.
    fn manufacturers_that_must_confirm(&self) -> BTreeSet<&str> {
        self.cars
            .iter()
            .filter(|car| car.is_young)
            .map(Car::manufacturer)
            .collect()
    }
}

impl TemplateLibrary {
    /// Drafts every paper that concerns the cars. There is one after-sales letter for each manufacturer of recently registered
    /// cars, and no sheet of dangerous goods for trailers, or for combustion cars that go over land.
    pub fn draft_all_papers(self: &Arc<Self>, consignment: &Consignment) -> Vec<Draft> {
        let mut drafts = Vec::new();
        for kind in Kind::OF_CONSIGNMENT {
            if kind == Kind::AfterSalesConfirmation {
                let makers = consignment.manufacturers_that_must_confirm();
                drafts.extend(
                    makers
                        .into_iter()
                        .map(|maker| self.draft_after_sales_letter(consignment, maker)),
                );
                continue;
            }

            let is_dangerous = |car: &Car| {
                self.dangerous_goods_of(car).is_some() && !car.is_combustion_car_over_land()
            };
            if kind != Kind::DangerousGoods || consignment.cars.iter().any(is_dangerous) {
                drafts.push(self.draft_paper(consignment, kind, ""));
            }
        }
        drafts
    }

    /// Drafts one export document for the consignment. `manufacturer` matters only for the after-sales confirmation, of which
    /// each manufacturer issues its own. It may be empty if only one must confirm; with several, the draft then cannot be
    /// printed.
    pub fn draft_paper(
        self: &Arc<Self>,
        consignment: &Consignment,
        kind: Kind,
        manufacturer: &str,
    ) -> Draft {
        if kind != Kind::AfterSalesConfirmation {
            return self.draft_for_comparison(consignment, kind);
        }

        let makers = Vec::from_iter(consignment.manufacturers_that_must_confirm());
        match makers.as_slice() {
            [only_maker] if manufacturer.is_empty() => {
                self.draft_after_sales_letter(consignment, only_maker)
            }
            [_, _, ..] if manufacturer.is_empty() => {
                let mut draft = self.draft_paper_for_cars(consignment, kind, &[]);
                draft.obstacles = vec![self.phrase_with_arguments(
                    "several-makers",
                    &[("values", makers.join(", ").into())],
                )];
                draft
            }
            _ => self.draft_after_sales_letter(consignment, manufacturer),
        }
    }

    /// Drafts a document for all cars of the consignment, to compare it with an earlier print; the sheet of dangerous goods
    /// gets only the cars that are such goods. Unlike [`Self::draft_paper`], this keeps a car on an after-sales confirmation
    /// even if it is now too old to need one.
    pub fn draft_for_comparison(self: &Arc<Self>, consignment: &Consignment, kind: Kind) -> Draft {
        let is_cancelled =
            |car: &Car| car.is_sale_cancelled || car.is_revoked && kind == Kind::CustomsDeclaration;
        let omits_cancelled = consignment.batch.is_some()
            && !kind.is_part_of_application()
            && consignment.cars.iter().any(|car| !is_cancelled(car));
        let cars: Vec<&Car> = consignment
            .cars
            .iter()
            .filter(|car| kind != Kind::DangerousGoods || self.dangerous_goods_of(car).is_some())
            .filter(|car| !(omits_cancelled && is_cancelled(car)))
            .collect();
        self.draft_paper_for_cars(consignment, kind, &cars)
    }

    /// Drafts one manufacturer's after-sales confirmation, for those of its cars that need one.
    fn draft_after_sales_letter(
        self: &Arc<Self>,
        consignment: &Consignment,
        manufacturer: &str,
    ) -> Draft {
        let cars: Vec<&Car> = consignment
            .cars
            .iter()
            .filter(|car| car.is_young && car.manufacturer() == manufacturer)
            .collect();

        let mut draft = self.draft_paper_for_cars(consignment, Kind::AfterSalesConfirmation, &cars);
        manufacturer.clone_into(&mut draft.manufacturer);
        draft
    }

    /// Fills the template of one paper with these cars, and adds the reasons that prevent printing it and the warnings.
    fn draft_paper_for_cars(
        self: &Arc<Self>,
        consignment: &Consignment,
        kind: Kind,
        cars: &[&Car],
    ) -> Draft {
        let mut record = derived::build_template_input(self, consignment, kind, cars);
        if kind == Kind::ConformityDeclaration {
            conformity::add_met_and_open_rule_tables(self, cars, &mut record);
            conformity::add_table_of_findings(self, cars, &mut record);
        }

        let mut draft = Draft::new(self, kind, record);
        draft.vins = cars.iter().map(|car| car.values.vin().to_owned()).collect();
        draft
            .obstacles
            .extend(self.find_reasons_against_printing(consignment, kind, cars));
        let impossible = warnings::describe_impossible_amounts(self, &draft);
        draft.obstacles.extend(impossible);
        let warnings = warnings::find_warnings(self, consignment, &draft, cars);
        draft.warnings.extend(warnings);

        if kind == Kind::ConformityDeclaration {
            conformity::add_rule_results(self, cars, &mut draft);
            conformity::warn_of_findings(self, cars, &mut draft);
            conformity::ask_for_open_facts(self, cars, &mut draft);
        }
        // Without cars every value is missing. The obstacle that there are no cars says enough.
        if cars.is_empty() {
            draft.missing.clear();
            draft.warnings.clear();
        }
        draft
    }

    /// The reasons why a paper cannot be printed: its batch is cancelled, or it has no car or too many.
    fn find_reasons_against_printing(
        &self,
        consignment: &Consignment,
        kind: Kind,
        cars: &[&Car],
    ) -> Vec<Text> {
        let mut obstacles = Vec::new();
        if consignment.batch.is_some_and(|batch| batch.is_cancelled) {
            obstacles.push(self.phrase("batch-cancelled"));
        }

        if cars.is_empty() {
            obstacles.push(self.phrase(match kind {
                Kind::AfterSalesConfirmation => "no-young-cars",
                Kind::DangerousGoods => "no-dangerous-goods",
                _ => "no-cars",
            }));
        }

        if is_limited_to_one_licence(kind) && cars.len() > MAX_CARS_ON_LICENCE {
            obstacles.push(self.phrase_with_arguments(
                "too-many-cars",
                &[("limit", MAX_CARS_ON_LICENCE.to_string().into())],
            ));
        }
        if kind == Kind::SalesContract && cars.len() > MAX_CARS_ON_CONTRACT {
            obstacles.push(self.phrase_with_arguments(
                "contract-too-long",
                &[("limit", MAX_CARS_ON_CONTRACT.to_string().into())],
            ));
        }
        obstacles
    }
}

/// True for the papers that describe exactly one export licence, so that its limit on the number of cars applies.
fn is_limited_to_one_licence(kind: Kind) -> bool {
    matches!(
        kind,
        Kind::LicenceApplication | Kind::LicenceAnnex | Kind::CustomsDeclaration
    )
}
