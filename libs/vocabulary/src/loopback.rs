//! Tells this machine from others, for what may travel without encryption.

use core::net::IpAddr;

/// True for `localhost` and for a loopback address. An IPv6 address may stand in brackets.
pub fn is_loopback_host(host: &str) -> bool {
    let address = host.trim_matches(['[', ']']).parse::<IpAddr>();
    host == "localhost" || address.is_ok_and(|address| address.is_loopback())
}
