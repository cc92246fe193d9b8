//! Issues, revises and voids papers.

use time::OffsetDateTime;
use tongguan_papers::{Draft, Kind, SecondLanguage};
use tongguan_storage::{self as storage, Instant, Result, Tx, execute, on};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::copies::insert_copy;
use super::{NewPrint, PaperStore, read_prints_of_cases, rewrite_print, save_print};
use crate::cases::store::restored_copy::ensure_released;
use crate::cases::store::sales::lock_sales;
use crate::domain::cases::sale::SoldCars;
use crate::domain::papers::PrintedPaper;
use crate::domain::papers::history::{IssueHistory, IssuedPaper};
use crate::domain::papers::issue::{IssueIntent, IssueObstacle, IssuePlan, KnownNumber};
use crate::domain::trade::number_series::NumberSeries;
use crate::error::Error;
use crate::trade::store::clauses::copy_clauses_to_contract;
use crate::trade::store::entered::forget_entered_value;
use crate::trade::store::number_series::LockedSeries;
use crate::trade::store::restored_numbers::SeriesKind;

/// Finds an exporter's paper of one kind by its number.
const FIND_NUMBER: &str = "
    select p.number
    from paper_prints p
    join paper_print_cases pc on pc.tenant_id = p.tenant_id and pc.number = p.number
    join cases c on c.tenant_id = pc.tenant_id and c.id = pc.case_id
    left join car_terms t on t.tenant_id = c.tenant_id and t.case_id = c.id
    left join contracts k on k.tenant_id = t.tenant_id and k.id = t.contract_id
    where p.tenant_id = $1
      and coalesce(k.exporter, c.exporter) = $2
      and p.body ->> 'kind' = $3
      and coalesce(p.body -> 'issue' ->> 'number', p.number) = $4
    limit 1";

/// A draft that is about to be issued.
pub(crate) struct NewIssue {
    pub(crate) new: NewPrint,
    pub(crate) draft: Draft,
    pub(crate) intent: IssueIntent,
    pub(crate) exporter: String,
    pub(crate) series: NumberSeries,
    pub(crate) cars: SoldCars,
    /// The print number that the latest revision must still have, if the draft was made from it.
    pub(crate) based_on: Option<String>,
}

impl PaperStore {
    /// Gives a draft its number and revision, and stores it with its copy. A new number comes from the exporter's series.
    pub(crate) async fn issue_print(
        &self,
        issue: &NewIssue,
    ) -> Result<Result<PrintedPaper, IssueObstacle>, Error> {
        let NewIssue { new, draft, .. } = issue;
        let tenant = &new.tenant;

        storage::transaction!(self.db, Error, |tx| {
            // The lock comes first, so that two calls at once cannot put one car on two invoices.
            let mut series = LockedSeries::lock(tx, tenant, &issue.exporter, &issue.series).await?;
            // The earlier revisions of a sales contract may have none of today's cars.
            let case_ids = match new.print.contract {
                Some(_) => issue.cars.selected(),
                None => &new.print.case_ids,
            };
            let history = lock_history(tx, tenant, &issue.cars, case_ids).await?;
            if let Some(number) = &issue.based_on
                && history
                    .papers
                    .iter()
                    .all(|paper| paper.latest.number != *number)
            {
                return Ok(Err(IssueObstacle::NotRevisable));
            }

            let plan = history.plan_issue(draft, &new.print, &issue.intent);
            if let (Ok(_), Some(contract)) = (&plan, new.print.contract) {
                copy_clauses_to_contract(tx, tenant, &issue.exporter, contract).await?;
            }

            let issued = match plan {
                Err(obstacle) => return Ok(Err(obstacle)),
                Ok(IssuePlan::Unchanged(paper)) => {
                    return Ok(Ok(record_reprint(tx, new, paper).await?));
                }
                Ok(IssuePlan::Revise(paper)) => {
                    ensure_released(tx).await?;
                    history.build_revision(new.print.clone(), paper)
                }
                Ok(IssuePlan::New { number, replaces }) => {
                    if !matches!(number, Some(KnownNumber::OfInvoices(_))) {
                        ensure_released(tx).await?;
                    }
                    if number.is_none()
                        && SeriesKind::for_paper(draft.kind)
                            .is_held(tx, tenant, &issue.exporter)
                            .await?
                    {
                        return Ok(Err(IssueObstacle::SeriesUnconfirmed));
                    }
                    let number = match number {
                        Some(number) => number,
                        None => KnownNumber::Own(take_untyped_number(tx, &mut series, new).await?),
                    };
                    if let KnownNumber::Own(own) = &number
                        && draft.kind != Kind::SalesContract
                    {
                        if is_number_issued(tx, issue, own).await? {
                            return Ok(Err(IssueObstacle::NumberInUse(own.clone())));
                        }
                        series.mark_as_used(tx, own).await?;
                    }
                    for paper in replaces
                        .into_iter()
                        .flat_map(|paper| history.papers_voided_with(paper))
                    {
                        mark_as_void(tx, tenant, paper, "", new.time).await?;
                    }
                    history.build_first_issue(new.print.clone(), &number)
                }
            };

            let copy = draft.finish(&issued.to_imprint(SecondLanguage::English))?;
            save_print(tx, new, &issued).await?;
            insert_copy(tx, tenant, &issued, &copy).await?;
            Ok(Ok(issued))
        })
    }

    /// True if a new paper of this kind cannot have this number.
    pub(crate) async fn is_number_issued(
        &self,
        tenant: &Tenant,
        exporter: &str,
        kind: Kind,
        number: &str,
    ) -> Result<bool> {
        if !kind.uses_up_its_number() {
            return Ok(false);
        }
        let print: Option<String> = on!(&self.db, |pool| sqlx::query_scalar(FIND_NUMBER)
            .bind(tenant.as_str())
            .bind(exporter)
            .bind(kind.as_str())
            .bind(number)
            .fetch_optional(pool)
            .await)?;
        Ok(print.is_some())
    }

    /// Voids a paper, and the packing lists of an invoice. Without the exporter's `reason`, does so only if all its sales have ended.
    /// Returns false if they have not.
    pub(crate) async fn void_paper(
        &self,
        tenant: &Tenant,
        cars: &SoldCars,
        paper: &IssuedPaper,
        reason: Option<&str>,
        now: OffsetDateTime,
    ) -> Result<bool> {
        storage::transaction!(self.db, storage::Error, |tx| {
            let history = lock_history(tx, tenant, cars, &paper.cars).await?;
            let paper = history.find_paper(paper.id()).unwrap_or(paper);
            if reason.is_none() && !history.remaining_cars(paper).is_empty() {
                return Ok(false);
            }

            for voided in history.papers_voided_with(paper) {
                mark_as_void(tx, tenant, voided, reason.unwrap_or_default(), now).await?;
            }
            Ok(true)
        })
    }
}

/// Locks the sales, and reads the papers of these cases' cars. No sale can then end before the commit.
async fn lock_history(
    tx: &mut Tx,
    tenant: &Tenant,
    known: &SoldCars,
    case_ids: &[Uuid],
) -> Result<IssueHistory> {
    let cars = lock_sales(tx, tenant, known).await?;
    let prints = read_prints_of_cases(tx, tenant, &cars.all_cases_of(case_ids)).await?;
    Ok(IssueHistory::new(prints, cars))
}

async fn is_number_issued(tx: &mut Tx, issue: &NewIssue, number: &str) -> Result<bool> {
    if !issue.draft.kind.uses_up_its_number() {
        return Ok(false);
    }
    let print: Option<String> = on!(&mut *tx, |c| sqlx::query_scalar(FIND_NUMBER)
        .bind(issue.new.tenant.as_str())
        .bind(&issue.exporter)
        .bind(issue.draft.kind.as_str())
        .bind(number)
        .fetch_optional(&mut **c)
        .await)?;
    Ok(print.is_some())
}

/// Makes the latest revision the newest print. A paper that is printed for a batch follows that batch from then on.
async fn record_reprint(tx: &mut Tx, new: &NewPrint, paper: &IssuedPaper) -> Result<PrintedPaper> {
    let mut print = paper.latest.clone();
    if new.print.batch.is_some() && new.print.batch != print.batch {
        print.batch = new.print.batch;
        rewrite_print(tx, &new.tenant, &print).await?;
    }
    save_print(tx, new, &print).await?;
    Ok(print)
}

/// Voids a live paper. If the number of an invoice was typed, its cars forget it, because their next one needs another.
async fn mark_as_void(
    tx: &mut Tx,
    tenant: &Tenant,
    paper: &IssuedPaper,
    reason: &str,
    now: OffsetDateTime,
) -> Result<()> {
    const MARK: &str = "
        insert into paper_marks (tenant_id, paper_id, voided_at, void_reason)
        values ($1, $2, $3, $4)
        on conflict (tenant_id, paper_id) do update
        set voided_at = excluded.voided_at, void_reason = excluded.void_reason
        where paper_marks.voided_at is null";

    execute!(&mut *tx, |c| sqlx::query(MARK)
        .bind(tenant.as_str())
        .bind(paper.id())
        .bind(Instant(now))
        .bind(reason)
        .execute(&mut **c))?;

    if paper.kind.uses_up_its_number()
        && let Some(name) = paper.kind.number_name()
    {
        for case_id in &paper.cars {
            forget_entered_value(tx, tenant, *case_id, name, &paper.mark.number).await?;
        }
    }
    Ok(())
}

/// Takes the next number of a series that nobody has typed for a paper, printed or not.
async fn take_untyped_number(
    tx: &mut Tx,
    series: &mut LockedSeries<'_>,
    new: &NewPrint,
) -> Result<String> {
    const FIND_TYPED: &str = "
        select name
        from paper_values
        where tenant_id = $1 and value = $2 and name in ('invoice.number', 'proforma.number')
        limit 1";

    loop {
        let number = series.take_next_number(tx, new.print.date.year()).await?;
        let typed: Option<String> = on!(&mut *tx, |c| sqlx::query_scalar(FIND_TYPED)
            .bind(new.tenant.as_str())
            .bind(&number)
            .fetch_optional(&mut **c)
            .await)?;
        if typed.is_none() {
            return Ok(number);
        }
    }
}
