//! Lists the papers of cars with what each lacks and how its prints stand, and stores the values that complete them.

use std::collections::{BTreeMap, BTreeSet};

use tongguan_access::Caller;
use tongguan_papers::{
    Change, Draft, EditableValue, Kind, MAX_TEXT_CHARACTERS, TemplateLibrary, ValueDefinition,
    ValueFormat,
};
use tongguan_rpc::Violations;
use tongguan_vocabulary::{FieldFault, Vin};
use tracing::instrument;
use uuid::Uuid;

use super::cars::CarsForPapers;
use super::drafts::DraftCache;
use super::{PaperSelection, Papers, SelectedCases};
use crate::domain::papers::PrintedPaper;
use crate::domain::papers::changes::Comparison;
use crate::domain::papers::history::{IssueHistory, IssuedPaper, StoredPrint};
use crate::domain::papers::issue::{IssueIntent, IssueObstacle, KnownNumber};
use crate::domain::papers::price::currency_on_record;
use crate::domain::trade::entered::EnteredValues;
use crate::error::Error;
use crate::trade::service::edits::copy_terms_to_keep;

const MAX_PRINTS_PER_PAPER: usize = 20;

/// The papers of some cars, and the values that the clerk can change.
pub(crate) struct PaperList {
    pub(crate) numbers_unconfirmed: bool,
    pub(crate) papers: Vec<PaperView>,
    pub(crate) editable_values: Vec<EditableValueView>,
}

pub(crate) struct EditableValueView {
    pub(crate) value: EditableValue,
    pub(crate) cars: Vec<ValueOfCar>,
}

pub(crate) struct ValueOfCar {
    pub(crate) case_id: Uuid,
    pub(crate) vin: Vin,
    pub(crate) entered: Option<String>,
    /// The value that papers print if none is entered.
    pub(crate) automatic: Option<String>,
}

/// A paper with its cases and its prints.
pub(crate) struct PaperView {
    pub(crate) draft: Draft,
    /// The case of each VIN of the draft, in the same order.
    pub(crate) case_ids: Vec<Uuid>,
    pub(crate) prints: Vec<PrintView>,
    pub(crate) issued: Vec<IssuedView>,
    /// The cases that are still sold, and on no live paper of this kind.
    pub(crate) unissued: Vec<Uuid>,
}

/// An issued paper, and how it stands today.
pub(crate) struct IssuedView {
    pub(crate) paper: IssuedPaper,
    pub(crate) remaining_cars: Vec<Uuid>,
    pub(crate) changes: Vec<Change>,
}

/// A print, and the values on it that have changed since.
pub(crate) struct PrintView {
    pub(crate) stored: StoredPrint,
    pub(crate) changes: Vec<Change>,
}

impl Papers {
    #[instrument(skip_all)]
    pub(crate) async fn list_papers(
        &self,
        caller: &Caller,
        selection: &PaperSelection,
    ) -> Result<PaperList, Error> {
        let chosen = self
            .load_for_reading(caller, "ListPapers", selection)
            .await?;
        self.build_paper_list(&chosen).await
    }

    /// Stores values that a clerk enters to complete the papers, as pairs of name and value, for all selected cases. Returns the
    /// updated papers.
    #[instrument(skip_all)]
    pub(crate) async fn set_paper_values(
        &self,
        caller: &Caller,
        selection: &PaperSelection,
        values: Vec<(String, String)>,
    ) -> Result<PaperList, Error> {
        let library = self.library.get()?;
        let mut violations = Violations::default();
        for (index, (name, value)) in values.iter().enumerate() {
            match library.find_settable_value(name).map(|definition| {
                definition
                    .check_entry(value)
                    .map_err(|description| classify_wrong_entry(definition, value, description))
            }) {
                None => violations.add(
                    format!("values[{index}].name"),
                    FieldFault::not_one_of(&library.settable_names()),
                ),
                // An empty value is always allowed. The error describes what else is.
                Some(Err(fault)) if !value.is_empty() => {
                    violations.add(format!("values[{index}].value"), fault);
                }
                Some(_) => {}
            }
        }
        violations.finish()?;

        let caller = match selection.first_record() {
            Some(record) => &self.callers.switch_to_owning_tenant(caller, record).await?,
            None => caller,
        };
        let chosen = self.load_selected_cases(caller, selection).await?;
        self.ensure_may_prepare_all(&chosen)?;

        let tenant = chosen.caller.tenant.clone();
        let ids = chosen.ids();
        let values = EnteredValues(values.into_iter().collect());
        let cars = self.trade.read_cars(&tenant, &ids).await?;
        let mut changes = BTreeMap::new();
        for (id, car) in &cars {
            let currency = currency_on_record(&car.case, &car.trade.terms_of_sale());
            changes.insert(
                *id,
                values
                    .clone()
                    .with_price_currency(&car.trade.entered, currency.as_deref()),
            );
        }

        let kept = copy_terms_to_keep(cars.values().filter(|car| car.case.licence.is_some()));
        self.trade.store.save_kept_terms(&tenant, &kept).await?;

        self.trade
            .store
            .save_paper_values(&tenant, &changes)
            .await?;

        self.build_paper_list(&chosen).await
    }

    /// Drafts every paper of the selected cases, and adds to each its latest prints and the values that have changed since they
    /// were printed.
    async fn build_paper_list(&self, chosen: &SelectedCases) -> Result<PaperList, Error> {
        let mut cache = DraftCache::default();
        let drafts = self.draft_all_papers(chosen, &mut cache).await?;
        let history = self.read_history_of(chosen).await?;

        let mut views = Vec::with_capacity(drafts.len());
        let mut numbers = BTreeMap::new();
        for draft in drafts {
            if let Some(name) = draft.kind.number_name()
                && let Some(KnownNumber::Own(number)) =
                    history.find_number(&draft, &self.build_print(chosen, &draft))
            {
                numbers.insert(name, number);
            }

            let case_ids = chosen.case_ids_of_vins(&draft.vins);
            let mut prints = Vec::new();
            for stored in select_latest_prints(&history, draft.kind, &case_ids) {
                if self.may_see_print(&chosen.caller, &stored.print).await? {
                    let changes = self
                        .find_changes_since_print(
                            &chosen.caller,
                            &stored.print,
                            &history,
                            &mut cache,
                        )
                        .await?;
                    prints.push(PrintView { stored, changes });
                }
            }

            let mut view = PaperView {
                draft,
                case_ids,
                prints,
                issued: Vec::new(),
                unissued: Vec::new(),
            };
            if view.draft.kind.is_issuable() {
                self.add_issued_papers(&mut view, chosen, &history, &mut cache)
                    .await?;
            }
            views.push(view);
        }
        Ok(PaperList {
            numbers_unconfirmed: self
                .trade
                .has_unconfirmed_numbers(&chosen.caller, chosen.exporter_code())
                .await?,
            papers: views,
            editable_values: list_editable_values(
                &*self.library.get()?,
                chosen,
                &cache.cars,
                &numbers,
            ),
        })
    }

    /// Adds the papers that are issued for the cars of a view, the cars without one, and what stands against issuing it.
    async fn add_issued_papers(
        &self,
        view: &mut PaperView,
        chosen: &SelectedCases,
        history: &IssueHistory,
        cache: &mut DraftCache,
    ) -> Result<(), Error> {
        let (caller, kind) = (&chosen.caller, view.draft.kind);
        let is_issued = |id: Uuid| match chosen.contract {
            Some(contract) => history.find_sales_contract(contract).is_some(),
            None => !history.papers_with_any(kind, &[id]).is_empty(),
        };
        view.unissued = view
            .case_ids
            .iter()
            .copied()
            .filter(|id| !history.cars.has_ended(*id) && !is_issued(*id))
            .collect();

        for paper in history.papers.iter().filter(|paper| paper.kind == kind) {
            let is_listed = match chosen.contract {
                Some(_) => paper.latest.contract == chosen.contract,
                None => view.case_ids.iter().any(|id| history.is_on(paper, *id)),
            };
            if !is_listed || !self.may_see_print(caller, &paper.latest).await? {
                continue;
            }

            view.issued
                .push(self.review_paper(caller, history, paper, cache).await?);
        }

        // Cars that all have their invoices need no warning.
        match self
            .plan_issue(chosen, &view.draft, history, &IssueIntent::IssueOrRevise)
            .await?
        {
            Err(IssueObstacle::OnOtherPapers(_) | IssueObstacle::CasesEnded(_))
                if view.unissued.is_empty() => {}
            Err(obstacle) => view
                .draft
                .warnings
                .extend(self.describe_obstacle(chosen, &obstacle)?),
            Ok(_) => {}
        }
        Ok(())
    }

    /// Finds what calls for a revision of an issued paper. The papers of cars, the register and the tasks all show this result.
    pub(super) async fn review_paper(
        &self,
        caller: &Caller,
        history: &IssueHistory,
        paper: &IssuedPaper,
        cache: &mut DraftCache,
    ) -> Result<IssuedView, Error> {
        let mut next_cars = None;
        if paper.is_live() {
            next_cars = self
                .find_cars_of_next_revision(&caller.tenant, history, &paper.latest, cache)
                .await?;
        }
        let ids = next_cars.as_ref().unwrap_or(&paper.cars);

        let mut changes = Vec::new();
        // An agent learns nothing about a later case of the sale, for which it has no mandate.
        let is_visible = paper.is_live() && self.may_see_cases(caller, ids).await?;
        if is_visible && !paper.marks.is_erased {
            let draft = self
                .draft_for_cases(caller, paper.kind, ids, None, cache)
                .await?;
            changes = history.find_reasons_to_revise(&draft, paper, Comparison::Outdating);
        }

        Ok(IssuedView {
            paper: self.without_hidden_revisions(caller, paper.clone()).await?,
            remaining_cars: next_cars
                .filter(|_| is_visible)
                .unwrap_or_else(|| history.remaining_cars(paper)),
            changes,
        })
    }

    /// Finds the values on a printed paper that would be printed differently now.
    pub(super) async fn find_changes_since_print(
        &self,
        caller: &Caller,
        print: &PrintedPaper,
        history: &IssueHistory,
        cache: &mut DraftCache,
    ) -> Result<Vec<Change>, Error> {
        let Some(kind) = Kind::from_name(&print.kind) else {
            return Ok(Vec::new());
        };

        // A paper whose cars were renewed has left its batch behind.
        let mut ids = self
            .find_cars_of_next_revision(&caller.tenant, history, print, cache)
            .await?
            .unwrap_or_else(|| history.cases_of(print));
        if ids != print.case_ids && !self.may_see_cases(caller, &ids).await? {
            return Ok(Vec::new());
        }
        let batch = match print.batch.filter(|_| ids == print.case_ids) {
            Some(id) => self.licence_store.find_batch(&caller.tenant, id).await?,
            None => None,
        };
        if let Some(batch) = &batch {
            ids = batch.lines.iter().map(|line| line.case).collect();
        }

        let draft = self
            .draft_for_cases(caller, kind, &ids, batch.as_ref(), cache)
            .await?;
        Ok(history.find_changes(&draft, print))
    }
}

/// The values that the clerk has entered or is offered, for each selected car. `numbers` has those of the issued papers.
fn list_editable_values(
    library: &TemplateLibrary,
    chosen: &SelectedCases,
    cars: &CarsForPapers,
    numbers: &BTreeMap<&str, String>,
) -> Vec<EditableValueView> {
    let selected: Vec<_> = chosen
        .cases
        .iter()
        .filter_map(|case| Some((case, cars.get(&case.id)?)))
        .collect();
    let is_entered = |name: &str| {
        selected
            .iter()
            .any(|(_, car)| car.entered.get(name).is_some())
    };

    let describe = |value: EditableValue| {
        let name = value.name.as_str();
        let cars = selected.iter().map(|(case, described)| ValueOfCar {
            case_id: case.id,
            vin: case.vin,
            entered: described.entered.get(name).map(str::to_owned),
            automatic: match name {
                "car.name_en" => library.name_in_latin_letters(&described.car.values),
                _ => numbers.get(name).cloned(),
            },
        });
        EditableValueView {
            cars: cars.collect(),
            value,
        }
    };
    library
        .list_editable_values(is_entered)
        .into_iter()
        .map(describe)
        .collect()
}

/// Picks from the prints of one kind of paper those that are, for at least one of the cases, the latest print or the latest
/// scanned one.
fn select_latest_prints(history: &IssueHistory, kind: Kind, case_ids: &[Uuid]) -> Vec<StoredPrint> {
    let mut printed_cases = BTreeSet::new();
    let mut scanned_cases = BTreeSet::new();
    let mut latest = Vec::new();

    for stored in history
        .prints
        .iter()
        .filter(|stored| stored.print.kind == kind.as_str())
    {
        let mut is_latest = false;
        for id in history
            .cases_of(&stored.print)
            .into_iter()
            .filter(|id| case_ids.contains(id))
        {
            // `insert` is true the first time that a case is seen, which is in its newest print.
            is_latest |= printed_cases.insert(id);
            is_latest |= stored.scan_sha256.is_some() && scanned_cases.insert(id);
        }
        if is_latest {
            latest.push(stored.clone());
        }
    }

    latest.truncate(MAX_PRINTS_PER_PAPER);
    latest
}

/// The kind of fault of an entry that does not have the form of its value.
fn classify_wrong_entry(
    definition: &ValueDefinition,
    entry: &str,
    description: String,
) -> FieldFault {
    match definition.form {
        _ if entry.contains(char::is_control) => FieldFault::control_characters(description),
        ValueFormat::Text | ValueFormat::Place | ValueFormat::Colour => {
            FieldFault::too_long(MAX_TEXT_CHARACTERS, description)
        }
        ValueFormat::Number | ValueFormat::Amount => FieldFault::not_positive(description),
        ValueFormat::Date => FieldFault::wrong_format("2026-03-02", description),
        ValueFormat::Country => FieldFault::invalid_country(entry, description),
        ValueFormat::Currency => FieldFault::wrong_format("USD", description),
        ValueFormat::CommodityCode => FieldFault::invalid_commodity_code(description),
        ValueFormat::Choice => {
            FieldFault::not_a_choice(definition.list_choice_values().join(", "), description)
        }
    }
}
