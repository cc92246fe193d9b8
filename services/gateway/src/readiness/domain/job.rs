//! State machine of a readiness job, which checks many cars in the background.

use serde::{Deserialize, Serialize};
use serde_json::Value;
use time::OffsetDateTime;
use uuid::Uuid;

use super::{JobBasis, UploadedListInfo};

/// State of a job.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum JobState {
    /// Cars are being checked, or more cars will follow.
    Running,
    /// Every car has an answer.
    Succeeded,
    /// The caller cancelled the job.
    Cancelled,
}

impl JobState {
    pub(crate) const fn as_str(self) -> &'static str {
        match self {
            Self::Running => "running",
            Self::Succeeded => "succeeded",
            Self::Cancelled => "cancelled",
        }
    }
}

/// Why a job refuses a part, a retry or a rerun.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum JobChangeError {
    /// The job has ended.
    #[error("the job has already ended: it is {}", .0.as_str())]
    Over(JobState),
    /// The last part was already submitted.
    #[error("the job takes no more cars: its last part was handed in")]
    Closed,
    /// More cars may follow, so a copy could lack some.
    #[error("the job still waits for cars; send its last part or cancel it, and then run it again")]
    Open,
    /// Cars are missing between the stored ones and this part.
    #[error("the job has {have} cars, so the next part begins with row {have}, not {got}")]
    Gap {
        /// Number of stored cars.
        have: u64,
        /// First row of the part.
        got: u64,
    },
}

/// A part of a job's cars, each as its encoded message.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct JobUploadPart {
    pub(crate) job: Uuid,
    /// Row of its first car in the job; `None` puts it after the job's last car.
    pub(crate) first: Option<u64>,
    pub(crate) rows: Vec<Vec<u8>>,
    /// True if further parts follow.
    pub(crate) open: bool,
}

/// Maximum number of tries for a car while a service is unavailable. After the last try, the incomplete answer is final.
pub(crate) const MAX_TRIES: u32 = 5;
/// Seconds until the next try, by the number of tries so far.
const RETRY_DELAYS_SECONDS: [i64; MAX_TRIES as usize] = [0, 2, 10, 60, 300];

/// The stored answer for one car: JSON, or bytes in packed jobs.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct CheckedRow<A = Value> {
    pub(crate) answer: A,
    /// True if the car was refused.
    pub(crate) refused: bool,
    /// True if an unavailable service might have changed the answer.
    pub(crate) incomplete: bool,
}

/// A job. The answered rows are always the first ones.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct Job {
    pub(crate) id: Uuid,
    pub(crate) markets: Vec<String>,
    pub(crate) state: JobState,
    /// True if the job accepts more cars.
    pub(crate) open: bool,
    /// True if the cars are stored in blocks. Only jobs of the earlier storage format JSON have a row for each car.
    #[serde(default)]
    pub(crate) packed: bool,
    pub(crate) rows: u64,
    pub(crate) done: u64,
    pub(crate) refused: u64,
    /// Cars whose answer is incomplete because a service was unavailable.
    #[serde(default)]
    pub(crate) incomplete: u64,
    /// Time of the next try for these cars.
    #[serde(default)]
    pub(crate) retry_at: Option<OffsetDateTime>,
    /// The car list from which the job was made.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) list: Option<UploadedListInfo>,
    /// Credit code of the exporter that started the job; `None` if another kind of caller did.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) exporter: Option<String>,
    /// The party to which the job belongs; empty for the tenant as a whole.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub(crate) party: String,
    /// `None` if it is unknown. The stored responses of repeated requests do not need it.
    #[serde(skip)]
    pub(crate) basis: Option<JobBasis>,
    pub(crate) created: OffsetDateTime,
    pub(crate) updated: OffsetDateTime,
}

impl Job {
    /// A retry that is set for a later time than this was set under a clock that was ahead, and is due.
    pub(crate) fn latest_retry_time(now: OffsetDateTime) -> OffsetDateTime {
        let [.., longest_delay] = RETRY_DELAYS_SECONDS;
        tongguan_vocabulary::latest_credible_end(now, time::Duration::seconds(longest_delay))
    }

    /// Creates a running job. A job without rows to which no part follows has succeeded at once.
    pub(crate) fn start(
        id: Uuid,
        markets: Vec<String>,
        row_count: u64,
        more_parts_follow: bool,
        now: OffsetDateTime,
    ) -> Self {
        let job = Self {
            id,
            markets,
            state: JobState::Running,
            open: more_parts_follow,
            packed: true,
            rows: row_count,
            done: 0,
            refused: 0,
            incomplete: 0,
            retry_at: None,
            list: None,
            exporter: None,
            party: String::new(),
            basis: None,
            created: now,
            updated: now,
        };
        job.finish_if_complete()
    }

    /// True if the job will answer more rows than it has answered so far.
    pub(crate) fn has_rows_to_come(&self) -> bool {
        self.state == JobState::Running && (self.open || self.done < self.rows)
    }

    /// Adds an uploaded part of the car list that begins with `first_row`. Returns the changed job, and how many rows of the
    /// part it had already, so that a client can safely repeat an upload.
    pub(crate) fn add_uploaded_rows(
        mut self,
        first_row: u64,
        row_count: u64,
        more_parts_follow: bool,
        now: OffsetDateTime,
    ) -> Result<(Self, u64), JobChangeError> {
        if first_row > self.rows {
            return Err(JobChangeError::Gap {
                have: self.rows,
                got: first_row,
            });
        }

        let already_stored = (self.rows - first_row).min(row_count);
        // A repeated part changes nothing. A part without new rows that closes a job which is still open is no repetition.
        let repeats_last_part = !self.open && first_row + row_count == self.rows;
        if already_stored == row_count && (more_parts_follow || repeats_last_part) {
            return Ok((self, already_stored));
        }

        match self.state {
            JobState::Running if self.open => {}
            JobState::Running => return Err(JobChangeError::Closed),
            ended => return Err(JobChangeError::Over(ended)),
        }

        self.rows += row_count - already_stored;
        self.open = more_parts_follow;
        self.updated = now;
        Ok((self.finish_if_complete(), already_stored))
    }

    /// Updates the job's counters for the next checked rows, and schedules a retry if an outage left some of them incomplete.
    pub(crate) fn record_checked_rows<A>(
        mut self,
        rows: &[CheckedRow<A>],
        now: OffsetDateTime,
    ) -> Self {
        self.done = (self.done + rows.len() as u64).min(self.rows);
        self.refused += count_rows(rows, |row| row.refused);

        let incomplete = count_rows(rows, |row| row.incomplete);
        self.incomplete += incomplete;
        if incomplete > 0 && self.retry_at.is_none() {
            self.retry_at = next_retry_time(1, now);
        }

        self.updated = now;
        self.finish_if_complete()
    }

    /// Updates the job's counters after incomplete rows were checked again, and schedules the next retry. `fewest_tries` is the
    /// smallest number of tries among the job's rows that are still incomplete; `None` if there are none.
    pub(crate) fn record_retried_rows<'a, A: 'a>(
        mut self,
        rows: impl Iterator<Item = &'a CheckedRow<A>>,
        fewest_tries: Option<u32>,
        now: OffsetDateTime,
    ) -> Self {
        let mut all_answered = true;
        for row in rows {
            if row.incomplete {
                all_answered = false;
            } else {
                self.incomplete = self.incomplete.saturating_sub(1);
                self.refused += u64::from(row.refused);
            }
        }

        // If every retried row got its answer, the outage is over, so the remaining rows are retried at once.
        let next_retry = fewest_tries.and_then(|tries| next_retry_time(tries, now));
        self.retry_at = next_retry.map(|next_retry| if all_answered { now } else { next_retry });
        self.updated = now;
        self.finish_if_complete()
    }

    /// Retries every incomplete row at once. A job without incomplete rows stays unchanged.
    pub(crate) fn schedule_retry(mut self, now: OffsetDateTime) -> Result<Self, JobChangeError> {
        if self.state == JobState::Cancelled {
            return Err(JobChangeError::Over(self.state));
        }
        if self.incomplete > 0 {
            self.state = JobState::Running;
            self.retry_at = Some(now);
            self.updated = now;
        }
        Ok(self)
    }

    /// Cancels a running job. A job that has ended stays unchanged.
    pub(crate) fn cancel(mut self, now: OffsetDateTime) -> Self {
        if self.state == JobState::Running {
            self.state = JobState::Cancelled;
            self.open = false;
            self.updated = now;
        }
        self
    }

    fn finish_if_complete(mut self) -> Self {
        let is_complete = !self.open && self.done == self.rows && self.retry_at.is_none();
        if self.state == JobState::Running && is_complete {
            self.state = JobState::Succeeded;
        }
        self
    }
}

fn count_rows<A>(rows: &[CheckedRow<A>], predicate: impl Fn(&&CheckedRow<A>) -> bool) -> u64 {
    rows.iter().filter(predicate).count() as u64
}

/// Returns the time of the next try; `None` after the last one.
fn next_retry_time(tries_so_far: u32, now: OffsetDateTime) -> Option<OffsetDateTime> {
    let seconds = RETRY_DELAYS_SECONDS.get(tries_so_far as usize)?;
    Some(now + time::Duration::seconds(*seconds))
}

#[cfg(test)]
mod tests {
    use super::JobState::{Cancelled, Running, Succeeded};
    use super::*;

    fn sample_answers(count: usize, refused: usize, incomplete: usize) -> Vec<CheckedRow> {
        let row = |number| CheckedRow {
            answer: Value::Null,
            refused: number < refused,
            incomplete: number >= refused && number < refused + incomplete,
        };
        (0..count).map(row).collect()
    }

    #[test]
    fn incomplete_rows_are_retried_until_tries_run_out() {
        let now = OffsetDateTime::UNIX_EPOCH;
        let waiting = running_job(3, false).record_checked_rows(&sample_answers(3, 0, 2), now);
        assert_eq!((waiting.state, waiting.incomplete), (Running, 2));
        assert_eq!(waiting.retry_at, Some(now + time::Duration::seconds(2)));

        let one_left = waiting.record_retried_rows(sample_answers(2, 0, 1).iter(), Some(2), now);
        assert_eq!((one_left.state, one_left.incomplete), (Running, 1));

        let given_up =
            one_left.record_retried_rows(sample_answers(1, 0, 1).iter(), Some(MAX_TRIES), now);
        assert_eq!((given_up.state, given_up.incomplete), (Succeeded, 1));

        let restarted = given_up.schedule_retry(now).unwrap();
        assert_eq!((restarted.state, restarted.retry_at), (Running, Some(now)));

        let complete = restarted.record_retried_rows(sample_answers(1, 0, 0).iter(), None, now);
        assert_eq!((complete.state, complete.incomplete), (Succeeded, 0));

        let unchanged = complete.clone().schedule_retry(now);
        assert_eq!(unchanged, Ok(complete), "nothing to ask about");

        let cancelled = running_job(1, true).cancel(now).schedule_retry(now);
        assert_eq!(cancelled, Err(JobChangeError::Over(Cancelled)));
    }

    #[test]
    fn recovered_service_triggers_immediate_retry_of_other_rows() {
        let now = OffsetDateTime::UNIX_EPOCH;
        let waiting = running_job(3, false).record_checked_rows(&sample_answers(3, 0, 3), now);

        let back = waiting.record_retried_rows(sample_answers(1, 0, 0).iter(), Some(1), now);
        assert_eq!((back.retry_at, back.incomplete), (Some(now), 2));

        let away = back.record_retried_rows(sample_answers(2, 0, 1).iter(), Some(2), now);
        assert_eq!(away.retry_at, Some(now + time::Duration::seconds(10)));
    }

    fn running_job(rows: u64, open: bool) -> Job {
        Job::start(
            Uuid::nil(),
            vec!["KE".into()],
            rows,
            open,
            OffsetDateTime::UNIX_EPOCH,
        )
    }

    #[test]
    fn job_succeeds_when_all_uploaded_rows_are_checked() {
        let now = OffsetDateTime::UNIX_EPOCH;
        let open = running_job(2, true).record_checked_rows(&sample_answers(2, 1, 0), now);
        assert_eq!((open.state, open.done, open.refused), (Running, 2, 1));

        let (closed, already_stored) = open.add_uploaded_rows(2, 1, false, now).unwrap();
        assert_eq!((closed.state, closed.rows, already_stored), (Running, 3, 0));

        let finished = closed.record_checked_rows(&sample_answers(1, 0, 0), now);
        assert_eq!(finished.state, Succeeded);
        let state = finished.clone().cancel(now).state;
        assert_eq!(state, Succeeded, "what is over stays so");

        let refused = finished.add_uploaded_rows(3, 1, false, now);
        assert_eq!(refused, Err(JobChangeError::Over(Succeeded)));
    }

    #[test]
    fn uploaded_part_is_skipped_if_repeated_and_refused_if_it_leaves_a_gap() {
        let now = OffsetDateTime::UNIX_EPOCH;
        let (same, already_stored) = running_job(5, true)
            .add_uploaded_rows(2, 3, true, now)
            .unwrap();
        assert_eq!((same.rows, already_stored), (5, 3));

        let (more, already_stored) = same.add_uploaded_rows(4, 3, true, now).unwrap();
        assert_eq!(
            (more.rows, already_stored),
            (7, 1),
            "the overlap is skipped"
        );

        let refused = more.add_uploaded_rows(9, 1, true, now);
        assert_eq!(refused, Err(JobChangeError::Gap { have: 7, got: 9 }));
        assert_eq!(
            running_job(1, false).add_uploaded_rows(1, 1, false, now),
            Err(JobChangeError::Closed)
        );

        let finished = running_job(2, false).record_checked_rows(&sample_answers(2, 0, 0), now);
        let last = finished.clone().add_uploaded_rows(1, 1, false, now);
        assert_eq!(
            last,
            Ok((finished, 1)),
            "the answer to the last part was lost"
        );

        let other = running_job(2, false).add_uploaded_rows(0, 1, false, now);
        assert_eq!(
            other,
            Err(JobChangeError::Closed),
            "this is not the last part"
        );
        assert_eq!(
            running_job(0, false).state,
            Succeeded,
            "nothing to do is done"
        );
    }
}
