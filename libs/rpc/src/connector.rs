//! Opens connections to one replica, and remembers when its address was silent.
//!
//! The address of a pod that is gone refuses nothing: it is silent, and each attempt takes its whole timeout. tonic connects once
//! for each waiting call, one after the other. Without this memory, twenty calls would wait for twenty timeouts.

use std::io;
use std::net::SocketAddr;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use hyper_util::rt::TokioIo;
use tokio::net::TcpStream;
use tokio::time::{Instant, timeout};

/// Timeout for a TCP connection.
pub(crate) const CONNECT_TIMEOUT: Duration = Duration::from_secs(2);
/// For this long after an attempt got no answer, further attempts fail at once.
const FAIL_FAST_PERIOD: Duration = Duration::from_secs(1);

/// Connects to one address; cheap to clone.
#[derive(Clone)]
pub(crate) struct Connector {
    address: SocketAddr,
    last_timeout: Arc<Mutex<Option<Instant>>>,
}

impl Connector {
    pub(crate) fn new(address: SocketAddr) -> Self {
        Self {
            address,
            last_timeout: Arc::default(),
        }
    }

    /// Opens a TCP connection to the replica, and remembers if the address did not answer. Fails at once if that happened
    /// within the last second.
    pub(crate) async fn connect(self) -> io::Result<TokioIo<TcpStream>> {
        let timed_out = || io::Error::new(io::ErrorKind::TimedOut, "the address does not answer");
        if self.has_just_timed_out() {
            return Err(timed_out());
        }

        let outcome = timeout(CONNECT_TIMEOUT, TcpStream::connect(self.address))
            .await
            .unwrap_or_else(|_| Err(timed_out()));

        // A refusal takes no time, and the server may listen again in the next moment.
        let got_no_answer = outcome.as_ref().is_err_and(|error| {
            matches!(
                error.kind(),
                io::ErrorKind::TimedOut | io::ErrorKind::HostUnreachable
            )
        });
        *self
            .last_timeout
            .lock()
            .unwrap_or_else(PoisonError::into_inner) = got_no_answer.then(Instant::now);

        let socket = outcome?;
        socket.set_nodelay(true)?;
        Ok(TokioIo::new(socket))
    }

    fn has_just_timed_out(&self) -> bool {
        self.last_timeout
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .is_some_and(|time| time.elapsed() < FAIL_FAST_PERIOD)
    }
}
