//! A port that a process can take before it accepts connections.

use std::io;
use std::net::SocketAddr;

use tokio::net::{TcpListener, TcpSocket, lookup_host};

/// The most connections that wait in the kernel's queue. The system's own limit may be lower.
const BACKLOG: u32 = 4_096;

pub(super) enum Port {
    /// The system refuses connections.
    Reserved(TcpSocket),
    Open(TcpListener),
}

impl Port {
    /// Binds the first address of `listen` that works.
    pub(super) async fn reserve(listen: &str) -> io::Result<(Self, SocketAddr)> {
        let mut last_error = io::Error::from(io::ErrorKind::AddrNotAvailable);
        for address in lookup_host(listen).await? {
            match bind(address) {
                Ok(socket) => {
                    let bound = socket.local_addr()?;
                    return Ok((Self::Reserved(socket), bound));
                }
                Err(error) => last_error = error,
            }
        }
        Err(last_error)
    }

    pub(super) fn listen(self) -> io::Result<TcpListener> {
        match self {
            Self::Reserved(socket) => socket.listen(BACKLOG),
            Self::Open(listener) => Ok(listener),
        }
    }
}

fn bind(address: SocketAddr) -> io::Result<TcpSocket> {
    let socket = match address {
        SocketAddr::V4(_) => TcpSocket::new_v4()?,
        SocketAddr::V6(_) => TcpSocket::new_v6()?,
    };
    // This lets a process restart at once. On Windows, it would let one take another's port.
    socket.set_reuseaddr(cfg!(not(windows)))?;
    socket.bind(address)?;
    Ok(socket)
}
