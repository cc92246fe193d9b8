"""Tests how the client connects, without a server: `python -m unittest discover tests`."""

import json
import pickle
import unittest
from pathlib import Path
from unittest import mock

import grpc

import tongguan

ADDRESSES = json.loads((Path(__file__).parents[2] / "test-addresses.json").read_text())


class Connect(unittest.TestCase):
    def test_a_watch_notices_that_its_server_is_gone(self) -> None:
        with mock.patch("grpc.insecure_channel") as channel:
            tongguan.connect("http://127.0.0.1:7070/").close()
        address, options = channel.call_args.args
        settings = dict(options)
        self.assertEqual(address, "dns:///127.0.0.1:7070")
        self.assertLessEqual(settings["grpc.keepalive_time_ms"] + settings["grpc.keepalive_timeout_ms"], 60_000)
        # By default, gRPC stops after two pings if a call sends no data.
        self.assertEqual(settings["grpc.http2.max_pings_without_data"], 0)

    def test_uses_tls_unless_the_address_is_loopback_or_says_http(self) -> None:
        for address, url in ADDRESSES["urls"].items():
            scheme, _, server = url.partition("://")
            with mock.patch("grpc.secure_channel") as secure, mock.patch("grpc.insecure_channel") as insecure:
                client = tongguan.connect(address)

            used, unused = (secure, insecure) if scheme == "https" else (insecure, secure)
            self.assertEqual(client.url, url, address)
            self.assertEqual(used.call_args.args[0], f"dns:///{server}", address)
            unused.assert_not_called()

    def test_credentials_turn_tls_on_for_calls_and_workbooks(self) -> None:
        credentials = grpc.ssl_channel_credentials()
        for address in ("localhost:7070", "http://localhost:7070"):
            with mock.patch("grpc.secure_channel") as secure:
                client = tongguan.connect(address, credentials=credentials)

            self.assertIs(secure.call_args.args[1], credentials)
            self.assertEqual(client.url, "https://localhost:7070")

    def test_unknown_scheme_is_refused_by_its_name(self) -> None:
        for address in ADDRESSES["unknownSchemes"]:
            scheme = address.partition(":")[0]
            with self.subTest(address), self.assertRaisesRegex(ValueError, f"unknown scheme {scheme}://"):
                tongguan.connect(address)

    def test_malformed_address_is_refused_and_not_repeated(self) -> None:
        for address in ADDRESSES["malformed"]:
            with self.subTest(address), self.assertRaisesRegex(ValueError, "^(?!.*secret).*not a host with a port"):
                tongguan.connect(address)

    def test_error_can_be_sent_to_another_process(self) -> None:
        call = mock.Mock(code=lambda: grpc.StatusCode.NOT_FOUND, details=lambda: "no car", trailing_metadata=tuple)
        error = tongguan.TongguanError(call)
        error.violations.append(tongguan.Violation("vin", "is too short"))

        copy = pickle.loads(pickle.dumps(error))

        self.assertEqual((type(copy), vars(copy), copy.args), (tongguan.TongguanError, vars(error), error.args))


if __name__ == "__main__":
    unittest.main()
