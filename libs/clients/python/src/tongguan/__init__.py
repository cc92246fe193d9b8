"""A client of Tongguan: all services on one channel, with a token on every call and refusals as exceptions.

Example:

    from tongguan.registry.v1.registry_pb2 import DecodeVinRequest

    with tongguan.connect("http://127.0.0.1:7070", token) as client:
        print(client.registry.DecodeVin(DecodeVinRequest(text="LSVTGA219N2000001")).maker)
"""

from __future__ import annotations

import grpc

from tongguan._address import to_base_url
from tongguan._calls import Calls
from tongguan.clearance.v1 import clearance_pb2_grpc, papers_pb2_grpc, trade_pb2_grpc
from tongguan.destinations.v1 import destinations_pb2_grpc
from tongguan.errors import TongguanError, Violation
from tongguan.gateway.v1 import accounts_pb2_grpc, events_pb2_grpc, readiness_pb2_grpc, sandbox_pb2_grpc
from tongguan.inspection.v1 import inspection_pb2_grpc
from tongguan.inspection.v1 import papers_pb2_grpc as inspection_papers_pb2_grpc
from tongguan.lists import CheckedList, check_list, read_cost_sheet, upload_model_catalogue
from tongguan.maintenance.v1 import maintenance_pb2_grpc
from tongguan.papers import attach_scan, save_paper
from tongguan.registry.v1 import registry_pb2_grpc

__all__ = [
    "CheckedList",
    "Client",
    "TongguanError",
    "Violation",
    "attach_scan",
    "check_list",
    "connect",
    "read_cost_sheet",
    "save_paper",
    "upload_model_catalogue",
]

_OPTIONS = [
    ("grpc.max_receive_message_length", -1),  # the server's own limits hold
    # Without pings, a watch would wait for ever for a server that lost its power or its network.
    ("grpc.keepalive_time_ms", 30_000),
    ("grpc.keepalive_timeout_ms", 10_000),
    ("grpc.http2.max_pings_without_data", 0),  # a watch sends no data
    # By default, gRPC waits from one second to two minutes before it tries a restarted server again.
    ("grpc.initial_reconnect_backoff_ms", 100),
    ("grpc.max_reconnect_backoff_ms", 1_000),
]


class Client:
    """The stubs of every service on one channel. Use it in a `with` block, or close it yourself."""

    def __init__(self, channel: grpc.Channel, url: str | None = None, token: str | None = None) -> None:
        self.channel = channel
        self.url = url
        self.token = None if token is None else token.strip()
        self.registry = registry_pb2_grpc.VehicleRegistryStub(channel)
        self.inspection = inspection_pb2_grpc.InspectionIntakeStub(channel)
        self.maintenance = maintenance_pb2_grpc.MaintenanceLookupStub(channel)
        self.destinations = destinations_pb2_grpc.DestinationRulesStub(channel)
        self.clearance = clearance_pb2_grpc.ExportClearanceStub(channel)
        self.trade = trade_pb2_grpc.ExportTradeStub(channel)
        self.papers = papers_pb2_grpc.ExportPapersStub(channel)
        self.inspection_papers = inspection_papers_pb2_grpc.InspectionPapersStub(channel)
        self.readiness = readiness_pb2_grpc.ExportReadinessStub(channel)
        self.events = events_pb2_grpc.EventsStub(channel)
        self.webhooks = events_pb2_grpc.WebhooksStub(channel)
        self.sandbox = sandbox_pb2_grpc.SandboxStub(channel)
        self.accounts = accounts_pb2_grpc.AccountsStub(channel)

    def close(self) -> None:
        """Closes the channel and cancels its open calls."""
        self.channel.close()

    def __enter__(self) -> Client:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()


def connect(
    address: str,
    token: str | None = None,
    *,
    credentials: grpc.ChannelCredentials | None = None,
    timeout: float | None = 30.0,
) -> Client:
    """Returns a client of the server at `address`: "http://127.0.0.1:7070", "https://…", or "host:port" alone.

    The connection uses TLS unless the host is loopback or the address says "http://", with which others on the network
    can read the token. "https://" and `credentials` ask for TLS on loopback too. The system's certificate authorities
    are trusted; pass `credentials` from `grpc.ssl_channel_credentials` for other authorities or a client certificate.

    `token` is the output of `tongguan token`; without one only public methods can be called. `timeout` is the default
    deadline of a call in seconds; streams have none. The client connects at the first call.

    Raises ValueError for an unknown scheme or a malformed address.
    """
    url = to_base_url(address, force_tls=credentials is not None)
    scheme, _, server = url.partition("://")

    # Without a resolver's name, gRPC would take a host such as "unix" for one.
    target = f"dns:///{server}"
    if scheme == "https":
        channel = grpc.secure_channel(target, credentials or grpc.ssl_channel_credentials(), _OPTIONS)
    else:
        channel = grpc.insecure_channel(target, _OPTIONS)
    return Client(grpc.intercept_channel(channel, Calls(token, timeout)), url, token)
