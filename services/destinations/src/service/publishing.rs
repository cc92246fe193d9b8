//! Publishes packs after a check, a simulation, two signatures and a notice period.

use std::sync::Arc;

use time::{Duration, OffsetDateTime};
use tongguan_access::Caller;
use tongguan_rpc::run_blocking;
use tongguan_rules::{Pack, Problem, Version};
use tongguan_storage::IdempotentRequest;
use tongguan_vocabulary::day_in_china;

use super::Service;
use super::in_force::to_stored_pack;
use crate::domain::{Catalogue, PackProblem, Proposal, Publication};
use crate::error::Error;

/// A pack with the catalogue that contains it, or everything that is wrong with the pack.
pub(crate) type ValidationResult = Result<(Arc<Pack>, Catalogue), Vec<PackProblem>>;

impl Service {
    /// Checks a pack against the layers in force and runs its examples. Stores nothing.
    pub(crate) async fn validate_pack(&self, yaml: &str) -> Result<ValidationResult, Error> {
        Ok(validate_pack_on_blocking_thread(self.catalogue().await?, yaml).await)
    }

    /// Proposes a pack, or confirms the proposal of another person.
    pub(crate) async fn publish_pack(
        &self,
        caller: &Caller,
        request_id: &str,
        proposal: Proposal,
        validate_only: bool,
    ) -> Result<Publication, Error> {
        let tenant = &caller.tenant;
        if !self.can_publish(caller) {
            return Err(Error::TenantMayNotPublish(tenant.clone()));
        }
        if !validate_only && !caller.person {
            return Err(Error::PersonRequired);
        }

        let catalogue = self.catalogue().await?;
        let (pack, next) = validate_pack_on_blocking_thread(catalogue.clone(), &proposal.yaml)
            .await
            .map_err(Error::PackRefused)?;
        self.require_higher_version(&catalogue, &pack)?;
        self.require_impact_report(caller, &proposal, &pack, &next)
            .await?;

        let now = self.now();
        let notice = Duration::hours(i64::from(self.config.notice_hours));
        let (earliest, effective_at) = proposal.earliest_and_effective_time(now, notice);
        if effective_at < earliest {
            return Err(Error::NoticeTooShort(earliest));
        }
        self.require_no_dropped_changes(&catalogue, &pack, &proposal)
            .await?;
        // Only an emergency may take effect before a scheduled version. Being the higher version, it then keeps that one
        // from ever taking effect, which is how a wrong one is withdrawn.
        if !proposal.emergency {
            self.require_no_later_scheduled_version(&pack, effective_at)?;
        }

        let publication = Publication {
            id: self.world.ids.next(),
            market: pack.market.clone(),
            version: pack.version.to_string(),
            digest: pack.digest.clone(),
            yaml: proposal.yaml.clone(),
            proposed_by: caller.subject.clone(),
            confirmed_by: String::new(),
            effective_at,
            emergency: proposal.emergency,
            reason: proposal.reason.clone(),
            impact_report: proposal.impact_report.clone(),
            created_at: now,
        };
        if validate_only {
            return Ok(publication);
        }

        // Plain data with string keys always serialises.
        let canonical = serde_json::to_vec(&(&caller.subject, &proposal)).unwrap_or_default();
        let idempotency_key =
            IdempotentRequest::new(&caller.tenant, "PublishPack", request_id, &canonical, now);

        let event_id = self.world.ids.next();
        let stored_pack = to_stored_pack(&pack, &next);
        let notice_ends_at = now + notice;
        let signed = self
            .store
            .sign_publication(
                &caller.tenant,
                &idempotency_key,
                &publication,
                notice_ends_at,
                &stored_pack,
                event_id,
            )
            .await?;

        if signed.emergency && !signed.confirmed_by.is_empty() {
            tracing::warn!(
                market = signed.market,
                version = signed.version,
                reason = signed.reason,
                "a rule pack was published as an emergency, without a notice period"
            );
        }

        self.refresh_snapshot(now).await?;
        Ok(signed)
    }

    /// Requires that the pack keeps the changes of scheduled versions, unless the proposal takes them back.
    async fn require_no_dropped_changes(
        &self,
        catalogue: &Catalogue,
        pack: &Pack,
        proposal: &Proposal,
    ) -> Result<(), Error> {
        for (scheduled, rules) in self.find_dropped_scheduled_changes(catalogue, pack).await? {
            if !proposal.takes_back.contains(&scheduled.version) {
                return Err(Error::ScheduledChangeLost {
                    market: pack.market.clone(),
                    given: pack.version.to_string(),
                    scheduled: scheduled.version,
                    from: day_in_china(scheduled.effective_at),
                    rules,
                });
            }
        }
        Ok(())
    }

    /// Requires that no confirmed version of the pack takes effect after `effective_at`.
    fn require_no_later_scheduled_version(
        &self,
        pack: &Pack,
        effective_at: OffsetDateTime,
    ) -> Result<(), Error> {
        let publications = self.publications();
        if other_confirmed_versions(&publications, pack)
            .any(|other| other.effective_at > effective_at)
        {
            return Err(Error::EffectiveNotRising {
                market: pack.market.clone(),
                given: pack.version.to_string(),
            });
        }
        Ok(())
    }

    /// Requires an impact report for exactly this pack. The report must cover recorded decisions, if there are any.
    async fn require_impact_report(
        &self,
        caller: &Caller,
        proposal: &Proposal,
        pack: &Pack,
        next_catalogue: &Catalogue,
    ) -> Result<(), Error> {
        let report = self
            .store
            .find_impact_report(&caller.tenant, &proposal.impact_report)
            .await?
            .filter(|report| report.after.digest == pack.digest)
            .ok_or_else(|| Error::ImpactReportMissing(pack.digest.clone()))?;

        if report.recorded == 0
            && !self
                .load_recorded_vehicles(caller, pack, next_catalogue)
                .await?
                .is_empty()
        {
            return Err(Error::ImpactReportEmpty(pack.market.clone()));
        }
        Ok(())
    }

    /// Requires a version higher than the one in force and every confirmed one.
    fn require_higher_version(&self, catalogue: &Catalogue, pack: &Pack) -> Result<(), Error> {
        let publications = self.publications();
        let confirmed = other_confirmed_versions(&publications, pack)
            .filter_map(|other| other.version.parse::<Version>().ok());
        let in_force = catalogue
            .find(&pack.market)
            .filter(|in_force| in_force.digest != pack.digest)
            .map(|in_force| in_force.version.clone());

        match confirmed.chain(in_force).max() {
            Some(highest) if pack.version <= highest => Err(Error::VersionNotRising {
                market: pack.market.clone(),
                now: highest.to_string(),
                given: pack.version.to_string(),
            }),
            _ => Ok(()),
        }
    }
}

/// Other versions of a pack that two people signed. A proposal by one person does not count.
pub(super) fn other_confirmed_versions<'a>(
    publications: &'a [Publication],
    pack: &'a Pack,
) -> impl Iterator<Item = &'a Publication> {
    publications.iter().filter(|other| {
        other.market == pack.market && other.digest != pack.digest && !other.confirmed_by.is_empty()
    })
}

/// Loads and checks a pack against the catalogue on a blocking thread, because a large pack takes long to compile.
pub(super) async fn validate_pack_on_blocking_thread(
    catalogue: Arc<Catalogue>,
    yaml: &str,
) -> ValidationResult {
    let yaml = yaml.to_owned();
    run_blocking(move || load_and_lint_pack(&catalogue, &yaml)).await
}

/// Loads a pack, which runs its examples. Besides errors of the rule language, reports rules without enough examples, and rules
/// that let cars pass by mistake.
fn load_and_lint_pack(catalogue: &Catalogue, yaml: &str) -> ValidationResult {
    let (pack, next) = catalogue.with_pack(yaml)?;
    let rule_problem = |rule: &str, path: String, message: String| {
        let (line, column) = find_rule_position(yaml, rule);
        PackProblem {
            market: pack.market.clone(),
            problem: Problem {
                path,
                line,
                column,
                message,
            },
        }
    };

    let missing_examples = pack.rules_with_few_examples().into_iter().map(|rule| {
        let message = "at least three examples are needed".to_owned();
        rule_problem(&rule, format!("rules.{rule}.examples"), message)
    });
    let loopholes = pack
        .find_loopholes()
        .into_iter()
        .map(|(rule, fault)| rule_problem(rule, format!("rules.{rule}"), fault));
    let problems: Vec<PackProblem> = missing_examples.chain(loopholes).collect();

    if problems.is_empty() {
        Ok((pack, next))
    } else {
        Err(problems)
    }
}

/// Position of a rule in its pack's text: line and column of its id, or (0, 0) if the text does not contain it.
fn find_rule_position(yaml: &str, rule_id: &str) -> (u64, u64) {
    for (line, line_number) in yaml.lines().zip(1..) {
        let entry = line.trim_start().trim_start_matches("- ").trim_start();
        let Some(id) = entry.strip_prefix("id:").map(str::trim_start) else {
            continue;
        };
        let Some(rest) = id.trim_start_matches(['"', '\'']).strip_prefix(rule_id) else {
            continue;
        };

        // `KE-1` must not match the line of `KE-10`.
        let is_longer_id = rest.starts_with(|next: char| next.is_alphanumeric() || next == '-');
        if !is_longer_id {
            let column = line.len() - id.len() + 1;
            return (line_number, column as u64);
        }
    }
    (0, 0)
}

#[cfg(test)]
mod tests {
    use super::find_rule_position;

    #[test]
    fn rule_position_is_the_line_and_column_of_its_id() {
        let yaml = "market: KE\nrules:\n  - id: KE-AGE-10\n  - category: age\n    id: \"KE-AGE-1\" # the limit\n";
        assert_eq!(find_rule_position(yaml, "KE-AGE-10"), (3, 9));
        assert_eq!(find_rule_position(yaml, "KE-AGE-1"), (5, 9));
        assert_eq!(find_rule_position(yaml, "KE-AGE-2"), (0, 0));
    }
}
