"""Reads the address of a server, and decides whether the connection uses TLS."""

from __future__ import annotations

import ipaddress
import re
from contextlib import suppress

_SCHEMES = ("http", "https", "grpc", "grpcs")
_SCHEME = re.compile(r"([a-z][a-z0-9+.-]*)://")
_HOST_AND_PORT = re.compile(r"(?P<host>\[[0-9a-f:.]+\]|[\w.-]+)(?::(?P<port>[0-9]{1,5}))?/*")
_MAX_PORT = 65_535
_ADVICE = "use https://HOST:PORT, or http://HOST:PORT to send the token without encryption"


def to_base_url(address: str, *, force_tls: bool = False) -> str:
    """Returns `https://HOST:PORT`, or `http://HOST:PORT` for a connection without TLS.

    An error does not repeat the address, which may contain a password.
    """
    address = address.strip().lower()
    prefix = _SCHEME.match(address)
    scheme = prefix[1] if prefix else None
    if scheme is not None and scheme not in _SCHEMES:
        message = f"the address of Tongguan has the unknown scheme {scheme}://; {_ADVICE}"
        raise ValueError(message)

    server = _HOST_AND_PORT.fullmatch(address, prefix.end() if prefix else 0)
    if server is None or int(server["port"] or 0) > _MAX_PORT:
        message = f"the address of Tongguan is not a host with a port; {_ADVICE}"
        raise ValueError(message)

    host, port = server["host"], server["port"]
    asks_for_tls = force_tls or scheme in ("https", "grpcs")
    if not asks_for_tls and (scheme == "http" or _is_loopback(host)):
        return f"http://{host}:{port or 80}"
    return f"https://{host}:{port or 443}"


def _is_loopback(host: str) -> bool:
    with suppress(ValueError):
        return ipaddress.ip_address(host.strip("[]")).is_loopback
    return host == "localhost"
