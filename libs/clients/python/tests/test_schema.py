"""Tests which methods the installed package has."""

import sys
import unittest

from tongguan.common.v1.policy_pb2 import scope


class SchemaTest(unittest.TestCase):
    def test_has_no_peer_methods(self) -> None:
        # Importing the package loads the modules of all services.
        modules = [module for name, module in sys.modules.items() if name.startswith("tongguan.")]
        scopes = {
            method.name: method.GetOptions().Extensions[scope]
            for module in modules
            if module.__name__.endswith("_pb2")
            for service in module.DESCRIPTOR.services_by_name.values()
            for method in service.methods
        }

        self.assertEqual(scopes["RegisterVehicle"], "registry.write")
        self.assertEqual([name for name in scopes if scopes[name].endswith(".peer")], [])
