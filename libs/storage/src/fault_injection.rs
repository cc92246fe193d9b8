//! Bugs that a test can switch on to show that the crash harness finds them; a shipped build contains none of them.
//!
//! `tests/faults/fault_injection.rs` runs the binary with each bug. To add one, add a row here and a check where it takes effect.

/// Name and effect of every bug.
#[cfg(feature = "fault-injection")]
pub const BUGS: &[(&str, &str)] = &[
    ("early-answer", "answers before the commit"),
    (
        "lost-event",
        "now and then stores a change without its event",
    ),
    ("forgotten-request", "does not remember request ids"),
    (
        "any-body",
        "answers another request under a known id as if it were the same",
    ),
    (
        "lost-line",
        "now and then stores a change of a case without its audit line",
    ),
    (
        "lost-checkpoint",
        "issues certificates whose proof ends in a checkpoint that is not kept",
    ),
];

/// True if `TONGGUAN_TEST_BUG` switches this bug on in this process.
#[cfg(feature = "fault-injection")]
pub fn is_enabled(bug: &str) -> bool {
    static INJECTED_BUG: std::sync::LazyLock<String> = std::sync::LazyLock::new(|| {
        #[expect(
            clippy::disallowed_methods,
            reason = "only test builds read this variable"
        )]
        std::env::var("TONGGUAN_TEST_BUG").unwrap_or_default()
    });
    assert!(
        BUGS.iter().any(|(name, _)| *name == bug),
        "{bug} is not in the list"
    );
    *INJECTED_BUG == bug
}

/// Runs `work` a little later, although the caller believes that it is done.
#[cfg(feature = "fault-injection")]
pub(crate) fn run_delayed(work: impl Future<Output = crate::Result<()>> + Send + 'static) {
    #[expect(
        clippy::disallowed_methods,
        reason = "the injected bug is that nobody waits for this task"
    )]
    let _nobody_waits = tokio::spawn(async move {
        tokio::time::sleep(std::time::Duration::from_millis(60)).await;
        work.await
    });
}

/// Always false, because this build contains no bugs to switch on.
#[cfg(not(feature = "fault-injection"))]
pub const fn is_enabled(_bug: &str) -> bool {
    false
}
