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
            Self::Reserved(socket) => {
                allow_restart(&socket)?;
                socket.listen(BACKLOG)
            }
            Self::Open(listener) => Ok(listener),
        }
    }
}

fn bind(address: SocketAddr) -> io::Result<TcpSocket> {
    let socket = match address {
        SocketAddr::V4(_) => TcpSocket::new_v4()?,
        SocketAddr::V6(_) => TcpSocket::new_v6()?,
    };
    // Two sockets that both allow a restart can share a port until one of them listens. So that
    // is allowed this early only if the connections of the last process still hold the port.
    if socket.bind(address).is_err() {
        allow_restart(&socket)?;
        socket.bind(address)?;
    }
    Ok(socket)
}

/// On Windows, this option would let a process take another's port.
fn allow_restart(socket: &TcpSocket) -> io::Result<()> {
    socket.set_reuseaddr(cfg!(not(windows)))
}

#[cfg(test)]
mod tests {
    use tokio::net::TcpStream;

    use super::*;

    #[tokio::test]
    async fn reserved_port_cannot_be_reserved_again() {
        let (_port, address) = Port::reserve("127.0.0.1:0").await.unwrap();

        let second = Port::reserve(&address.to_string()).await;

        let error_kind = second.err().map(|error| error.kind());
        assert_eq!(error_kind, Some(io::ErrorKind::AddrInUse));
    }

    #[tokio::test]
    async fn port_can_be_opened_again_while_a_closed_connection_lingers() {
        let (port, address) = Port::reserve("127.0.0.1:0").await.unwrap();
        let listener = port.listen().unwrap();
        let _client = TcpStream::connect(address).await.unwrap();
        drop(listener.accept().await.unwrap());
        drop(listener);

        let (port, _) = Port::reserve(&address.to_string()).await.unwrap();

        assert_eq!(port.listen().unwrap().local_addr().unwrap(), address);
    }
}
