//! The tasks after the decision: licence, exit and deregistration.

use tongguan_language::{Language, text};

use super::{
    Task, TaskAction, TaskKind, TaskListInput, TaskParty, application_period, export_limits,
    last_day_to_ship,
};
use crate::cases::case::Case;
use crate::cases::checks::find_age_limit_of_report;
use crate::cases::decision::{Reason, ReasonSeverity};
use crate::cases::reason::BilingualSentence;
use crate::cases::state_chart::State;
use crate::certificates::certificate::CertificateState;
use crate::certificates::standing::Standing;

pub(super) fn list_tasks_after_decision(situation: TaskListInput<'_>) -> [Task; 3] {
    [
        licence_task(situation),
        exit_task(situation),
        deregistration_task(situation.case),
    ]
}

/// The next step towards the export licence and the certificate, by the state of the case.
fn licence_task(situation: TaskListInput<'_>) -> Task {
    const KIND: TaskKind = TaskKind::Licence;
    let case = situation.case;

    let report_end = case.report_last_day().filter(|day| *day < situation.today);
    if let (State::Ready, Some(day)) = (case.state, report_end) {
        let reason = build_reason("REPORT-ENDED", |language| {
            text!(language, "licence-report-ended", day = day.to_string())
        });
        return Task::blocked(KIND, TaskAction::ResolveObstacle, vec![reason]);
    }

    let task = match case.state {
        State::Ready if situation.awaits_amendment && !must_be_submitted_again(situation) => {
            amendment_task(situation)
        }
        State::Ready if case.batch.is_none() => {
            return application_task(situation, TaskAction::FormBatch);
        }
        State::Ready if case.applied_on.is_none() => {
            return application_task(situation, TaskAction::ApplyForLicence);
        }
        // The worker reopens the case in a moment.
        State::Ready if must_be_submitted_again(situation) => {
            Task::waiting(KIND, TaskAction::AwaitCheck, TaskParty::Service)
        }
        State::Ready if situation.reports_own_steps => Task::to_do(KIND, TaskAction::EnterLicence),
        State::Ready => Task::waiting(KIND, TaskAction::EnterLicence, TaskParty::Officer),
        State::Licensed => Task::waiting(KIND, TaskAction::AwaitCertificate, TaskParty::Service),
        State::Certified | State::Reserved | State::Exited | State::Deregistered => {
            return certificate_task(situation);
        }
        // The clerk learns of days that cannot work before the papers are made.
        _ => return change_trip_task(situation).unwrap_or_else(|| Task::not_yet(KIND)),
    };
    task.due_on(last_day_to_ship(situation))
}

fn must_be_submitted_again(situation: TaskListInput<'_>) -> bool {
    matches!(situation.standing, Standing::Reopen(_))
}

/// A step of the application, with the days on which it gives a licence for the departure.
fn application_task(situation: TaskListInput<'_>, action: TaskAction) -> Task {
    const KIND: TaskKind = TaskKind::Licence;

    let missed_day = export_limits(situation)
        .apply_by
        .filter(|day| *day < situation.today);
    if let Some(day) = missed_day {
        let reason = build_reason("APPLY-BY", |language| {
            text!(language, "licence-apply-by-passed", day = day.to_string())
        });
        return Task::blocked(KIND, TaskAction::ResolveObstacle, vec![reason]);
    }
    if let Some(task) = change_trip_task(situation) {
        return task;
    }

    let mut task = Task::to_do(KIND, action);
    if must_be_submitted_again(situation) {
        task.action = Some(TaskAction::Submit);
        task.reasons.push(build_reason("SUBMIT-AGAIN", |language| {
            text!(language, "licence-submit-again").to_owned()
        }));
        task.reasons.extend_from_slice(situation.obstacles);
    }
    if let Some(period) = application_period(situation) {
        if period.not_before.is_some() && task.action == Some(action) {
            task = Task::waiting(KIND, action, TaskParty::Exporter);
            task.not_before = period.not_before;
        }
        task.set_due_for_application(period);
    }

    // After this day the car needs an officer, or a new report.
    let age_limit = situation.inspection.and_then(find_age_limit_of_report);
    let first_day = task.not_before.unwrap_or(situation.today);
    if let Some(day) =
        age_limit.filter(|day| *day >= first_day && task.due.is_none_or(|due| *day < due))
    {
        task.due = Some(day);
        task.holidays_unknown = false;
    }
    task
}

fn amendment_task(situation: TaskListInput<'_>) -> Task {
    let mut task = if situation.reports_own_steps {
        Task::to_do(TaskKind::Licence, TaskAction::AmendLicence)
    } else {
        Task::waiting(
            TaskKind::Licence,
            TaskAction::AmendLicence,
            TaskParty::Officer,
        )
    };
    task.reasons.push(build_reason("MISTYPED-VIN", |language| {
        text!(language, "licence-names-mistyped-vin").to_owned()
    }));
    task
}

/// The task to change a departure that has passed, or that no licence of this car can reach.
fn change_trip_task(situation: TaskListInput<'_>) -> Option<Task> {
    let period = application_period(situation);
    let contract = situation.trade.contract.as_ref();
    let passed_departure = contract
        .and_then(|contract| contract.departure)
        .filter(|day| *day < situation.today);

    let reason = if let Some(day) = passed_departure {
        build_reason("DEPARTURE-PASSED", |language| {
            text!(language, "licence-departure-passed", day = day.to_string())
        })
    } else {
        let day = period?.leave_by?;
        build_reason("LEAVE-BY", |language| {
            text!(language, "licence-leave-by", day = day.to_string())
        })
    };

    let mut task = Task::to_do(TaskKind::Licence, TaskAction::ChangeTrip);
    task.reasons.push(reason);
    if let Some(period) = period {
        task.set_due_for_application(period);
    }
    Some(task)
}

fn build_reason(id: &str, text: impl Fn(Language) -> String) -> Reason {
    let sentence = BilingualSentence::new(&text(Language::English), &text(Language::Chinese));
    let mut reason = sentence.into_reason(id.to_owned(), ReasonSeverity::NeedsInformation);
    reason.rule.ru = text(Language::Russian);
    reason
}

/// The licence task of a certified case: done, unless the certificate is suspended or the car was left behind.
fn certificate_task(situation: TaskListInput<'_>) -> Task {
    let Some(CertificateState::Suspended { reason, .. }) = situation.certificate else {
        return left_behind_task(situation).unwrap_or_else(|| Task::done(TaskKind::Licence));
    };

    let chinese = match situation.case.missed_last_day() {
        Some(day) => format!("本车须在{day}（含）之前启运，目的国方可准入。证书已暂停。"),
        None => "证书签发后证据发生变化，证书已暂停。".to_owned(),
    };
    let sentence = BilingualSentence::new(reason, &chinese);
    let reason = sentence.into_reason(
        "CERTIFICATE-SUSPENDED".to_owned(),
        ReasonSeverity::NeedsInformation,
    );
    // No officer can reinstate a certificate while the export is banned, so the exporter must remove the cause.
    let party = if situation.case.is_barred() {
        TaskParty::Exporter
    } else {
        TaskParty::Officer
    };
    Task {
        party: Some(party),
        ..Task::blocked(
            TaskKind::Licence,
            TaskAction::ResolveSuspension,
            vec![reason],
        )
    }
}

/// The task of a car whose licence has cleared customs without it. Its exit task stays, because the cars of one declaration
/// can be recorded one after the other.
fn left_behind_task(situation: TaskListInput<'_>) -> Option<Task> {
    let declaration = situation.licence_used_for;
    if declaration.is_empty() {
        return None;
    }

    let mut task = Task::to_do(TaskKind::Licence, TaskAction::RenewLeftBehind);
    task.reasons.push(build_reason("LEFT-BEHIND", |language| {
        text!(language, "licence-left-behind", declaration = declaration)
    }));
    Some(task)
}

/// The task to record that the car left China. It can start once the car has a usable certificate.
fn exit_task(situation: TaskListInput<'_>) -> Task {
    const KIND: TaskKind = TaskKind::Exit;
    let case = situation.case;
    if case.way_out.exit().is_some() || case.way_out.deregistered().is_some() {
        return Task::done(KIND);
    }

    let can_leave = matches!(
        situation.certificate,
        Some(CertificateState::Live | CertificateState::Reserved { .. })
    );
    // A car that has missed its last day may have left before it.
    if !can_leave && !case.way_out.is_certificate_used() && case.missed_last_day().is_none() {
        return Task::not_yet(KIND);
    }

    let last_day = situation
        .caveats
        .earlier_last_day
        .or(case.certificate_last_day())
        .filter(|_| !case.way_out.is_certificate_used());
    let mut task = enter_exit_task(situation).due_on(last_day);
    task.reasons.extend(
        left_behind_task(situation)
            .into_iter()
            .flat_map(|renewal| renewal.reasons),
    );
    if situation.caveats.is_stopped() {
        task.reasons
            .push(build_reason("OPEN-DIFFERENCE", |language| {
                text!(language, "licence-car-differs").to_owned()
            }));
    }

    // A licensed case no longer follows its contract.
    let departure = situation
        .trade
        .contract
        .as_ref()
        .and_then(|contract| contract.departure);
    let signed_last_day = last_day.filter(|_| situation.caveats.earlier_last_day.is_none());
    if let Some(day) =
        signed_last_day.filter(|day| departure.is_some_and(|departure| departure > *day))
    {
        task.reasons
            .push(build_reason("DEPARTS-AFTER-CERTIFICATE", |language| {
                text!(
                    language,
                    "licence-departs-after-certificate",
                    day = day.to_string()
                )
            }));
    }
    task
}

fn enter_exit_task(situation: TaskListInput<'_>) -> Task {
    if situation.reports_own_steps {
        Task::to_do(TaskKind::Exit, TaskAction::EnterExit)
    } else {
        Task::waiting(TaskKind::Exit, TaskAction::EnterExit, TaskParty::Customs)
    }
}

/// The tasks of an expired case: the car has left in time, or needs a new licence.
pub(super) fn list_tasks_after_expiry(situation: TaskListInput<'_>) -> Vec<Task> {
    // A car that is still in China may have few days left to apply again.
    let last_day = export_limits(situation)
        .last_day_to_apply(situation.today)
        .filter(|day| *day >= situation.today);
    let mut tasks = vec![Task::to_do(TaskKind::Licence, TaskAction::SettleExpiry).due_on(last_day)];
    if situation.case.certificate().is_some() {
        tasks.push(enter_exit_task(situation));
    }
    tasks
}

/// The tasks of a car whose case would have expired, but for the clock guard.
pub(super) fn list_tasks_during_clock_jump(situation: TaskListInput<'_>) -> Vec<Task> {
    let mut tasks = list_tasks_after_expiry(situation);
    if let Some(settle_expiry) = tasks.first_mut() {
        settle_expiry
            .reasons
            .push(build_reason("CLOCK-JUMPED", |language| {
                text!(language, "licence-expiry-held-by-clock").to_owned()
            }));
    }
    tasks
}

fn deregistration_task(case: &Case) -> Task {
    const KIND: TaskKind = TaskKind::Deregistration;
    if case.way_out.deregistered().is_some() {
        Task::done(KIND)
    } else if case.way_out.is_certificate_used() {
        Task::to_do(KIND, TaskAction::EnterDeregistration).due_on(case.way_out.deregister_by())
    } else {
        Task::not_yet(KIND)
    }
}

#[cfg(test)]
mod tests {
    use time::Date;
    use time::macros::date;

    use super::*;
    use crate::certificates::caveats::Caveats;
    use crate::samples::sample_case;
    use crate::trade::TradeData;
    use crate::trade::tasks::TaskState;

    fn licence_task_in_december(departure: Date) -> Task {
        let mut case = sample_case();
        case.state = State::Ready;
        case.trip.departure = Some(departure.into());

        licence_task(TaskListInput {
            awaits_amendment: false,
            case: &case,
            trade: &TradeData::default(),
            assessment: None,
            certificate: None,
            judgement: None,
            standing: &Standing::Holds,
            obstacles: &[],
            inspection: None,
            caveats: &Caveats::default(),
            filed_documents: &[],
            reports_own_steps: true,
            has_successor: false,
            licence_used_for: "",
            today: date!(2026 - 12 - 14),
        })
    }

    #[test]
    fn licence_for_a_departure_in_the_new_year_waits_for_1_january() {
        let this_year = licence_task_in_december(date!(2026 - 12 - 31));
        let next_year = licence_task_in_december(date!(2027 - 02 - 15));

        assert_eq!(this_year.state, TaskState::ToDo);
        assert_eq!(next_year.state, TaskState::Waiting);
        assert_eq!(this_year.not_before, None);
        assert_eq!(this_year.due, Some(date!(2026 - 12 - 28)));
        assert_eq!(next_year.not_before, Some(date!(2027 - 01 - 01)));
        // The Spring Festival lies between the application and the departure.
        assert_eq!(next_year.due, Some(date!(2027 - 02 - 03)));
        assert!(!next_year.holidays_unknown);
    }

    #[test]
    fn deadline_beyond_the_holiday_table_says_so() {
        assert!(licence_task_in_december(date!(2046 - 02 - 15)).holidays_unknown);
    }
}
