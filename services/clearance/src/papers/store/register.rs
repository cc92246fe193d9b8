//! The list of all papers that a company has issued.

use tongguan_papers::Kind;
use tongguan_storage::{Result, build_query, push_list};
use tongguan_vocabulary::Tenant;

use super::{PaperStore, READ_PRINTS, sort_newest_first};
use crate::domain::cases::sale::SoldCars;
use crate::domain::papers::history::{IssueHistory, IssuedPaper};

/// The filters of the register.
pub(crate) struct RegisterQuery<'a> {
    pub(crate) exporter: Option<&'a str>,
    pub(crate) kind: Option<Kind>,
    /// The id of the last paper on the previous page.
    pub(crate) after: Option<&'a str>,
    pub(crate) limit: u32,
}

impl PaperStore {
    /// Lists issued papers, the highest number first. Contract numbers follow no series, so a list
    /// of sales contracts has the newest first.
    pub(crate) async fn list_issued_papers(
        &self,
        tenant: &Tenant,
        filter: &RegisterQuery<'_>,
    ) -> Result<Vec<IssuedPaper>> {
        const NUMBER: &str = "coalesce(body -> 'issue' ->> 'number', number)";
        const READ_IDS: &str = "
            select number
            from paper_prints p
            where body ->> 'first_print' is null
              and (body ->> 'issue' is not null or body ->> 'kind' = 'invoice')
              and tenant_id = ";
        // A contract follows the correction of a credit code, but a closed case does not.
        const OF_EXPORTER: &str = "
              and exists (select 1
                          from paper_print_cases pc
                          join cases c on c.tenant_id = pc.tenant_id and c.id = pc.case_id
                          left join car_terms t on t.tenant_id = c.tenant_id and t.case_id = c.id
                          left join contracts k on k.tenant_id = t.tenant_id and k.id = t.contract_id
                          where pc.tenant_id = p.tenant_id and pc.number = p.number and coalesce(k.exporter, c.exporter) = ";

        let order = match filter.kind {
            Some(Kind::SalesContract) => "latest_id",
            _ => NUMBER,
        };
        let ids: Vec<String> = build_query!(
            &self.db,
            READ_IDS,
            |query| {
                query.push_bind(tenant.as_str());
                if let Some(exporter) = filter.exporter {
                    query.push(OF_EXPORTER).push_bind(exporter).push(")");
                }
                if let Some(kind) = filter.kind {
                    query
                        .push(" and body ->> 'kind' = ")
                        .push_bind(kind.as_str());
                }
                if let Some(after) = filter.after {
                    query.push(format_args!(
                        " and ({order}, number) < (select {order}, number"
                    ));
                    query
                        .push(" from paper_prints where number = ")
                        .push_bind(after);
                    query
                        .push(" and tenant_id = ")
                        .push_bind(tenant.as_str())
                        .push(")");
                }
                query.push(format_args!(" order by {order} desc, number desc limit "));
                query.push_bind(i64::from(filter.limit));
            },
            |pool| query.build_query_scalar().fetch_all(pool).await
        )?;
        self.find_issued_papers(tenant, &ids).await
    }

    /// The papers with these ids, in their order.
    pub(crate) async fn find_issued_papers(
        &self,
        tenant: &Tenant,
        ids: &[String],
    ) -> Result<Vec<IssuedPaper>> {
        if ids.is_empty() {
            return Ok(Vec::new());
        }
        let rows = build_query!(
            &self.db,
            READ_PRINTS,
            |query| {
                query.push("p.tenant_id = ").push_bind(tenant.as_str());
                query.push(" and coalesce(p.body ->> 'first_print', p.number) in (");
                push_list(&mut query, ids.iter().map(String::as_str));
            },
            |pool| query.build_query_as().fetch_all(pool).await
        )?;

        let mut papers = IssueHistory::new(sort_newest_first(rows), SoldCars::default()).papers;
        papers.sort_by_key(|paper| ids.iter().position(|id| id == paper.id()));
        Ok(papers)
    }
}
