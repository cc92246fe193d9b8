//! Queries a source, compares its answer with the previous one, and stores it with the encrypted raw bytes.

use std::sync::Arc;

use aws_lc_rs::digest::{SHA256, digest};
use tokio_util::sync::CancellationToken;
use tongguan_meters::{SOURCE_ANSWERS, label};
use tongguan_storage as storage;

use super::{FetchRequest, Fetcher, Key, Stored};
use crate::domain::findings::{Changes, changes};
use crate::domain::history::Answer;
use crate::domain::outcome::Outcome;
use crate::error::Error;
use crate::upstream::profile::VehicleId;
use crate::upstream::{Fetched, Upstream};

impl Fetcher {
    /// Queries the source, and compares its answer with `stored`, the latest stored one. The answer is not kept if the vehicle's
    /// data is `erased` meanwhile, or if another process has purged it since `stored` was read.
    ///
    /// Another process may store a newer answer meanwhile. A comparison with the older one still finds every record that
    /// vanished, except records that appeared and vanished during this request.
    pub(super) async fn fetch(
        &self,
        upstream: &Upstream,
        key: Key,
        request: &FetchRequest,
        stored: Result<Stored, Error>,
        erased: &CancellationToken,
    ) -> Arc<Answer> {
        let source = key.2.as_str();
        let vehicle = VehicleId {
            vin: request.vin,
            plate: request.plate.clone(),
        };
        let mut fetched = upstream.query(&vehicle).await;
        let today = self.world.clock.today_in_china();
        let records = crate::reading::records(source, &mut fetched, today);
        let mut answer = self.failure(source, Some(upstream), &request.consent, &fetched);
        let labels = [
            label("source", source.to_owned()),
            label("outcome", answer.outcome.as_str()),
        ];
        SOURCE_ANSWERS.add(1, &labels);
        tracing::info!(
            source,
            vin = request.vin.masked(),
            outcome = answer.outcome.as_str(),
            rows = answer.rows,
            "a maintenance source was asked"
        );
        answer.records = records;
        let _storing = self.erasure.read().await;
        if erased.is_cancelled() {
            return Arc::new(answer);
        }
        if !answer.outcome.is_answer() {
            let answer = Arc::new(answer);
            self.failures
                .insert((key, request.plate.clone()), answer.clone())
                .await;
            return answer;
        }
        // If the read failed, the latest purge is unknown. Then any purge of the last day keeps the answer from being stored.
        let purge = stored.as_ref().map_or(0, |(_, purge)| *purge);
        // One failed read must not hide that a record vanished.
        let stored = if stored.is_err() {
            self.stored(&key).await
        } else {
            stored
        };
        match stored {
            Ok((Some(before), _)) => answer.changes = compare(&before, &answer),
            Ok((None, _)) => {}
            Err(error) => tracing::warn!(%error, "the previous answer could not be read"),
        }
        let answer = Arc::new(answer);
        match self.keep(request, &answer, &fetched.raw, purge).await {
            Ok(true) => {}
            Ok(false) => return answer,
            Err(error) => {
                tracing::warn!(%error, "an answer could not be stored; it is only cached in memory");
            }
        }
        self.failures
            .invalidate(&(key.clone(), request.plate.clone()))
            .await;
        self.answers.insert(key, answer.clone()).await;
        answer
    }

    /// Stores an answer; false if its vehicle was purged meanwhile.
    async fn keep(
        &self,
        request: &FetchRequest,
        answer: &Arc<Answer>,
        raw: &[u8],
        purge: i64,
    ) -> Result<bool, storage::Error> {
        let (record, raw) = self.store.encode(answer, raw)?;
        let sealed = self
            .sealer
            .seal(&format!("{}/{}", request.tenant, answer.id), &raw)?;
        let answer = answer.clone();
        self.store
            .keep_answer(
                &request.tenant,
                &request.vin,
                answer,
                (record, sealed),
                purge,
            )
            .await
    }

    /// Creates an answer without records.
    pub(super) fn failure(
        &self,
        source: &str,
        upstream: Option<&Upstream>,
        consent: &str,
        fetched: &Fetched,
    ) -> Answer {
        let hash = if fetched.raw.is_empty() {
            String::new()
        } else {
            hex::encode(digest(&SHA256, &fetched.raw))
        };
        Answer {
            id: self.world.ids.next(),
            source: source.to_owned(),
            outcome: fetched.outcome,
            detail: fetched.detail.clone(),
            profile: upstream.map_or_else(String::new, |asked| asked.profile_label.clone()),
            simulated: upstream.is_some_and(|asked| asked.config.simulated),
            raw_sha256: hash,
            consent: consent.to_owned(),
            fetched_at: self.world.clock.now(),
            as_of: fetched.as_of,
            rows: fetched.rows.len() as u32 + fetched.unreadable,
            unreadable: fetched.unreadable,
            retry_after: fetched
                .retry_after
                .map(|wait| wait.as_secs().clamp(1, 86_400) as u32)
                .or_else(|| fetched.outcome.is_temporary().then_some(30)),
            records: Vec::new(),
            changes: Changes::default(),
        }
    }
}

/// Changes since the previous answer, and earlier changes that still hold: a vanished record stays a finding until it is back.
/// Equal bytes need no comparison.
fn compare(before: &Answer, now: &Answer) -> Changes {
    let earlier = &before.changes;
    let mut found = if before.raw_sha256 == now.raw_sha256 {
        Changes {
            left_out: earlier.left_out.clone(),
            ..Changes::default()
        }
    } else {
        changes(
            &before.records,
            &earlier.left_out,
            &now.records,
            now.outcome != Outcome::FoundPartial,
        )
    };
    let is_present = |key: &String| now.records.iter().any(|record| record.key == *key);
    let kept = |keys: &[String], list: &[String], present: bool| {
        let kept = keys
            .iter()
            .filter(|key| is_present(key) == present && !list.contains(key));
        kept.cloned().collect::<Vec<_>>()
    };
    found
        .changed
        .extend(kept(&earlier.changed, &found.changed, true));
    found
        .vanished
        .extend(kept(&earlier.vanished, &found.vanished, false));
    found
}
