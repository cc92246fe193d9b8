//! A message that can be sent to another server if the first one did not process the call.

use std::error::Error;
use std::iter::successors;
use std::pin::Pin;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::task::{Context, Poll, ready};

use bytes::Bytes;
use http_body::{Body as _, Frame};
use tonic::Status;

use crate::transport::Body;

/// Maximum size in bytes of a message that is kept until the call is answered. A longer message is sent only once.
const MAX_BUFFERED_BYTES: usize = 256 << 10;

/// The message of a call, which several servers can receive in turn.
#[derive(Clone)]
pub(crate) struct ReplayableBody(Arc<Mutex<ReplayState>>);

struct ReplayState {
    /// The part that was not sent yet; `None` after its end.
    unsent_body: Option<Body>,
    /// The part that was sent; `None` if it was too large to keep.
    sent: Option<Vec<Bytes>>,
    /// Index of the next frame for the current server.
    next: usize,
    /// Number of attempts that failed so far.
    failed_attempts: usize,
}

impl ReplayableBody {
    pub(crate) fn new(body: Body) -> Self {
        Self(Arc::new(Mutex::new(ReplayState {
            unsent_body: Some(body),
            sent: Some(Vec::new()),
            next: 0,
            failed_attempts: 0,
        })))
    }

    /// Returns the message from its beginning, for one server.
    pub(crate) fn start_attempt(&self) -> Body {
        let attempt = self.lock_state().failed_attempts;
        Body::new(AttemptBody {
            message: self.clone(),
            attempt,
        })
    }

    /// Ends the attempt on the current server, and returns true if retrying on another one is safe. `was_unprocessed` says that the
    /// failed server did not process the call.
    pub(crate) fn may_retry(&self, was_unprocessed: bool) -> bool {
        let mut state = self.lock_state();
        let nothing_was_sent = state.is_unsent();
        state.next = 0;
        // A transfer that still runs on the old connection gets no more data.
        state.failed_attempts += 1;
        // `sent` is `None` if the message could not be kept for another attempt.
        state.sent.is_some() && (nothing_was_sent || was_unprocessed)
    }

    /// True if the current server has not been sent any part of the message.
    pub(crate) fn is_unsent(&self) -> bool {
        self.lock_state().is_unsent()
    }

    fn lock_state(&self) -> MutexGuard<'_, ReplayState> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl ReplayState {
    /// True if the current attempt has read no frame, so that its server cannot have acted. An empty
    /// message has no frames, so it may have been sent all the same.
    fn is_unsent(&self) -> bool {
        self.next == 0 && !self.is_fully_sent()
    }

    /// True if the current attempt has received the whole message.
    fn is_fully_sent(&self) -> bool {
        let sent = self.sent.as_ref().map_or(0, Vec::len);
        self.next >= sent && self.unsent_body.as_ref().is_none_or(Body::is_end_stream)
    }

    /// Keeps a sent frame for a later attempt. Gives up the buffer for good at a frame without data, or when it grows too
    /// large.
    fn buffer_frame(&mut self, frame: &Frame<Bytes>) {
        self.sent = self
            .sent
            .take()
            .zip(frame.data_ref())
            .and_then(|(mut sent, data)| {
                sent.push(data.clone());
                (sent.iter().map(Bytes::len).sum::<usize>() <= MAX_BUFFERED_BYTES).then_some(sent)
            });
    }

    /// Reads the next frame that no attempt has sent yet, and keeps it for later attempts.
    fn poll_unsent_frame(
        &mut self,
        context: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Bytes>, Status>>> {
        let Some(unsent_body) = &mut self.unsent_body else {
            return Poll::Ready(None);
        };

        let next = ready!(Pin::new(unsent_body).poll_frame(context));
        match &next {
            Some(Ok(frame)) => self.buffer_frame(frame),
            Some(Err(_)) => self.sent = None,
            None => self.unsent_body = None,
        }
        Poll::Ready(next)
    }
}

/// True if the server said that it did not process the call (RFC 9113, 8.7). Either the connection was already closing, or the
/// call exceeded the number of streams. h2 reports this error for no other call of the connection.
pub(crate) fn server_did_not_process_call(failure: &(dyn Error + 'static)) -> bool {
    successors(Some(failure), |&error| error.source())
        .filter_map(|error| error.downcast_ref::<h2::Error>())
        .any(|error| match error.reason() {
            Some(h2::Reason::NO_ERROR) => error.is_remote() && error.is_go_away(),
            Some(h2::Reason::REFUSED_STREAM) => error.is_remote() && error.is_reset(),
            _ => false,
        })
}

/// True if the call failed because no connection could be made.
pub(crate) fn is_connect_failure(failure: &(dyn Error + 'static)) -> bool {
    successors(Some(failure), |&error| error.source())
        .any(<dyn Error + 'static>::is::<tonic::ConnectError>)
}

/// The message as one server receives it.
struct AttemptBody {
    message: ReplayableBody,
    attempt: usize,
}

impl http_body::Body for AttemptBody {
    type Data = Bytes;
    type Error = Status;

    fn poll_frame(
        self: Pin<&mut Self>,
        context: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Bytes>, Status>>> {
        let mut state = self.message.lock_state();
        // This attempt has been given up, so its body ends here.
        if state.failed_attempts != self.attempt {
            return Poll::Ready(None);
        }

        // Replay the frames that earlier attempts sent, and then continue with the rest of the message.
        let buffered = state.sent.as_ref().and_then(|sent| sent.get(state.next));
        let frame = match buffered {
            Some(data) => Some(Ok(Frame::data(data.clone()))),
            None => ready!(state.poll_unsent_frame(context)),
        };
        state.next += 1;
        Poll::Ready(frame)
    }

    fn is_end_stream(&self) -> bool {
        self.message.lock_state().is_fully_sent()
    }
}
