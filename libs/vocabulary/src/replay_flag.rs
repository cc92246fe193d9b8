//! Lets the storage tell the server that a call was answered from its idempotency key.
//!
//! Neither of the two knows the other, so the flag travels with the call's future, as the clock's
//! offset does.

use std::cell::Cell;
use std::future::poll_fn;
use std::pin::pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

thread_local! {
    static CURRENT_FLAG: Cell<Option<ReplayFlag>> = const { Cell::new(None) };
}

/// The flag of one call. Its clones share their state, also with other tasks.
#[derive(Debug, Clone, Default)]
pub struct ReplayFlag(Arc<AtomicBool>);

impl ReplayFlag {
    /// The flag of the running call; `None` outside [`Self::watch`].
    pub fn current() -> Option<Self> {
        let flag = CURRENT_FLAG.take();
        CURRENT_FLAG.set(flag.clone());
        flag
    }

    /// Notes that the response, or a part of it, is that of an earlier call.
    pub fn raise(&self) {
        self.0.store(true, Ordering::Relaxed);
    }

    /// Runs a call with a flag of its own. Returns its output, and true if the flag was raised.
    pub async fn watch<F: Future>(call: F) -> (F::Output, bool) {
        /// Restores the outer call's flag even if this call panics.
        struct Restore(Option<ReplayFlag>);
        impl Drop for Restore {
            fn drop(&mut self) {
                CURRENT_FLAG.set(self.0.take());
            }
        }

        let flag = Self::default();
        let mut call = pin!(call);
        let output = poll_fn(|context| {
            let _restore = Restore(CURRENT_FLAG.replace(Some(flag.clone())));
            call.as_mut().poll(context)
        })
        .await;
        (output, flag.0.load(Ordering::Relaxed))
    }
}
