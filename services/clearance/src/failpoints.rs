//! Named points at which a test can abort the process, as in a power cut; release builds contain none.

/// Steps with a fail point directly before and after them: each commit, and the signing. They follow the order of a case.
#[cfg(feature = "fail-points")]
pub const STEPS: &[&str] = &[
    "bundle",
    "open",
    "hold",
    "follow",
    "packs",
    "leave",
    "change",
    "claim",
    "settle",
    "create",
    "batch",
    "draw",
    "sign",
    "issue",
    "certificate",
    "checkpoint",
    "lapse",
    "looked",
    "exit",
    "advance",
    "release",
];

#[cfg(feature = "fail-points")]
static ENABLED_FAIL_POINT: std::sync::Mutex<String> = std::sync::Mutex::new(String::new());

/// Arms a fail point, `STEP.before` or `STEP.after`. The process aborts when it next reaches the point.
#[cfg(feature = "fail-points")]
pub fn enable_fail_point(point: &str) {
    let mut armed = ENABLED_FAIL_POINT
        .lock()
        .unwrap_or_else(std::sync::PoisonError::into_inner);
    point.clone_into(&mut armed);
}

/// Aborts the process if this fail point is armed.
#[cfg(feature = "fail-points")]
pub(crate) fn abort_at_fail_point(name: &str) {
    let step = name.split_once('.').map_or(name, |(step, _)| step);
    assert!(STEPS.contains(&step), "{step} is not in the list");
    let armed = ENABLED_FAIL_POINT
        .lock()
        .unwrap_or_else(std::sync::PoisonError::into_inner);
    if *armed == name {
        // An abort runs no drain, no flush and no destructor, like SIGKILL.
        std::process::abort();
    }
}

/// Does nothing, because this build has no fail points.
#[cfg(not(feature = "fail-points"))]
pub(crate) const fn abort_at_fail_point(_name: &str) {}

/// Like [`tongguan_storage::transaction!`], with fail points directly before and after the commit.
macro_rules! transaction {
    ($step:literal, $db:expr, $error:ty, |$tx:ident| $body:block) => {{
        let result: ::std::result::Result<_, $error> = tongguan_storage::transaction!(
            $db,
            $error,
            |$tx| $body,
            before_commit: $crate::failpoints::abort_at_fail_point(concat!($step, ".before"))
        );
        result.inspect(|_| $crate::failpoints::abort_at_fail_point(concat!($step, ".after")))
    }};
}

/// Runs a signing, or a statement that commits by itself, between two fail points.
macro_rules! with_fail_points {
    ($step:literal, $work:expr) => {{
        $crate::failpoints::abort_at_fail_point(concat!($step, ".before"));
        $work.inspect(|_| $crate::failpoints::abort_at_fail_point(concat!($step, ".after")))
    }};
}

pub(crate) use {transaction, with_fail_points};
