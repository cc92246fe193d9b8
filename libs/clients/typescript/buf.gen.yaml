# Messages and service descriptors as TypeScript. Both inputs are local; buf.build is not asked.
version: v2
clean: true # removes modules whose .proto file is gone
inputs:
  - directory: ../../../proto
    # The methods whose scope ends in `.peer`. buf selects only by name; tests/schema.test.mjs finds a missing one.
    exclude_types:
      - tongguan.clearance.v1.ExportClearance.BatchFindExits
      - tongguan.clearance.v1.ExportClearance.DeclareNoAuthority
      - tongguan.clearance.v1.ExportTrade.HandOverBuyerLinks
      - tongguan.clearance.v1.ExportTrade.ReplaceCompanyCode
      - tongguan.destinations.v1.DestinationRules.GetRuleVersions
      - tongguan.maintenance.v1.MaintenanceLookup.BatchFindAnswers
      - tongguan.maintenance.v1.MaintenanceLookup.ReadStoredHistories
      - tongguan.maintenance.v1.MaintenanceLookup.WatchAnswers
      - tongguan.registry.v1.VehicleRegistry.RecordBars
      - tongguan.registry.v1.VehicleRegistry.RecordMandate
  - directory: proto # google.rpc error details
plugins:
  - local: protoc-gen-es
    out: generated
    opt: [target=ts, import_extension=js]
