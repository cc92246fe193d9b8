//! Converts between the gateway's JSON and the generated messages of the API.
//!
//! The gateway may be newer than the console. So, as in binary protobuf, an unknown field is skipped and an unknown enum value
//! becomes an unknown number. The `Deserialize` of the generated messages refuses both, and most messages do not have one.

use prost_reflect::{DeserializeOptions, DynamicMessage, Kind, MessageDescriptor};
use serde::de::{Deserialize, Deserializer, Error};
use serde_json::{Map, Value};

use super::ApiError;
use super::refusal_error;

/// Stands for an enum value that this version does not know. No enum of the API has a negative value.
const UNKNOWN_ENUM_NUMBER: i32 = -1;

/// A generated message that the console reads or sends.
pub(crate) trait ApiMessage: prost::Message + Default {
    const FULL_NAME: &str;
}

macro_rules! api_messages {
    ($($package:ident: $($message:ident),+;)+) => {$($(
        impl ApiMessage for tongguan_api::$package::v1::$message {
            const FULL_NAME: &str = concat!("tongguan.", stringify!($package), ".v1.", stringify!($message));
        }
    )+)+};
}

api_messages! {
    clearance: Case, CaseEvent, Certificate, CertificateCheck, Difference, LicenceBatch, ListDocumentFilesResponse,
        ManifestVerification, OpenMovement, OverrideStep, Statistics, Verification, YoungCar, ZeroKmFigure;
    clearance: AttachPaperScanResponse, BuyerLink, BuyerView, Car, CarResults, Company, FormLicenceBatchesResponse, InspectionOrder,
        ListCarsResponse, ListLicenceBatchesResponse, ListPapersResponse, PaperFile, ProposeCommodityCodesResponse;
    destinations: EstimateChargesResponse, Market, Rule;
    gateway: Invitation, ListAccountsResponse, Session, SignInPolicy,
        ApiKey, Attempt, Endpoint, ListDeliveriesResponse, ListEventsResponse, ListRequestsResponse, Listing, MagicVin,
        Readiness, ReadinessJob, ReadinessRow;
    inspection: Anomaly, Inspection, InspectionBody, InspectionDraft, InspectionForm, VinPlateReading;
    maintenance: History, OdometerAnalysis, Source, SourceHealth;
    clearance: Contract, ListContractsResponse;
    registry: BatchGetVehiclesResponse, BatchRegisterVehiclesResponse, DecodeVinResponse, Vehicle;
}

// Requests.
api_messages! {
    clearance: AttachDocumentRequest, AttachPaperScanRequest, BatchAddCarsRequest, BatchAttachScansRequest,
        BatchMoveCarsRequest, BatchRenewCarsRequest, CorrectCarVinRequest, RemoveCarDocumentRequest,
        BatchTakeBackDeregistrationsRequest, BatchTakeBackExitsRequest, CorrectDeregistrationRequest,
        CorrectLicenceNumberRequest, CorrectReportedExitRequest, RemoveFromLicenceBatchRequest, TakeBackLicenceRequest,
        BatchReportDeregistrationsRequest, BatchReportExitsRequest, BatchRequestInspectionsRequest, BatchSubmitCarsRequest,
        BatchUpdateCarsRequest, CancelLicenceBatchRequest, CheckCertificateRequest, ConfirmMandateRequest,
        ConsumeCertificateRequest, RevokeMandateRequest,
        CreateBuyerLinkRequest, CreateContractRequest, DecideCaseRequest, FormLicenceBatchesRequest, OverrideDecisionRequest,
        DownloadBuyerFileRequest, PrintPaperRequest, ProposeCommodityCodesRequest, ReadBuyerViewRequest, RecordExitRequest, RecordLicenceRequest,
        ReleaseReservationRequest, ReportLicenceRequest, ReserveCertificateRequest, SaveCompanyRequest,
        SetPaperValuesRequest, SubmitCaseRequest, SubmitLicenceBatchRequest, UpdateContractRequest, VerifyCertificateRequest,
        VerifyManifestRequest, WithdrawBuyerLinkRequest, WithdrawCaseRequest;
    destinations: EstimateChargesRequest;
    gateway: AcceptInvitationRequest, CancelReadinessJobRequest, ChangePasswordRequest, CheckReadinessRequest,
        CorrectCompanyCodeRequest, CreateApiKeyRequest, CreateEndpointRequest, CreateInvitationRequest, CreatePasswordResetRequest,
        LookUpInvitationRequest, PriceReadinessResultsRequest, RemoveAccountRequest, ResendDeliveryRequest, ResetPasswordRequest,
        RetryReadinessJobRequest, RevokeApiKeyRequest, RevokeInvitationRequest, RotateSecretRequest, SendTestEventRequest,
        SetAccountRolesRequest, SetUpRequest, SignInRequest, SignOutRequest;
    inspection: ReadVinPlateRequest, ResolveAnomalyRequest, SaveInspectionDraftRequest, SubmitInspectionDraftRequest;
    maintenance: AnalyseOdometerRequest, LookupHistoryRequest;
    registry: BatchGetVehiclesRequest, BatchRegisterVehiclesRequest, DeregisterVehicleRequest, RecordEncumbranceRequest,
        RecordHistoryRequest, RecordOdometerRequest, RecordStatusRequest,
        RecordTransferPendingExportRequest, RegisterVehicleRequest, UpdateVehicleRequest;
}

/// Writes a request as proto3 JSON, which leaves out the fields that have their default value.
pub(crate) fn request_to_json<M: ApiMessage>(request: &M) -> Result<Value, ApiError> {
    encoded_to_json(M::FULL_NAME, &request.encode_to_vec())
}

fn encoded_to_json(message_name: &str, encoded: &[u8]) -> Result<Value, ApiError> {
    let message =
        DynamicMessage::decode(find_descriptor(message_name)?, encoded).map_err(invalid_request)?;
    let mut json = serde_json::to_value(message).map_err(invalid_request)?;

    // The entries of a map come in random order, but equal requests must give equal idempotency keys.
    json.sort_all_objects();
    Ok(json)
}

/// Reads a request from the values of a form. A value for which the request has no field is an error, so that none is lost.
pub(crate) fn request_from_json<M: ApiMessage>(json: Value) -> Result<M, ApiError> {
    let message = DynamicMessage::deserialize(find_descriptor(M::FULL_NAME)?, json)
        .map_err(invalid_request)?;
    message.transcode_to().map_err(invalid_request)
}

fn find_descriptor(message_name: &str) -> Result<MessageDescriptor, ApiError> {
    tongguan_api::descriptors()
        .get_message_by_name(message_name)
        .ok_or_else(|| invalid_request(format!("the API has no message {message_name}")))
}

fn invalid_request(error: impl ToString) -> ApiError {
    refusal_error(400, &error.to_string())
}

/// Converts facts to the `Struct` in which requests carry them.
pub(crate) fn to_struct(facts: Map<String, Value>) -> pbjson_types::Struct {
    let fields = facts
        .into_iter()
        .map(|(name, value)| (name, to_struct_value(value)));
    pbjson_types::Struct {
        fields: fields.collect(),
    }
}

fn to_struct_value(value: Value) -> pbjson_types::Value {
    use pbjson_types::value::Kind;

    let kind = match value {
        Value::Null => Kind::NullValue(0),
        Value::Bool(flag) => Kind::BoolValue(flag),
        Value::Number(number) => Kind::NumberValue(number.as_f64().unwrap_or_default()),
        Value::String(text) => Kind::StringValue(text),
        Value::Array(values) => Kind::ListValue(pbjson_types::ListValue {
            values: values.into_iter().map(to_struct_value).collect(),
        }),
        Value::Object(fields) => Kind::StructValue(to_struct(fields)),
    };
    pbjson_types::Value { kind: Some(kind) }
}

/// Deserializes a message, also one of a newer gateway.
pub(crate) struct ForwardCompatible<M>(pub(crate) M);

impl<'de, M: ApiMessage> Deserialize<'de> for ForwardCompatible<M> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let descriptor = tongguan_api::descriptors()
            .get_message_by_name(M::FULL_NAME)
            .ok_or_else(|| Error::custom(format!("the API has no message {}", M::FULL_NAME)))?;

        // prost-reflect would drop unknown values from lists without a trace.
        let mut json = Value::deserialize(deserializer)?;
        replace_unknown_enum_values(&descriptor, &mut json);

        let options = DeserializeOptions::new().deny_unknown_fields(false);
        let message = DynamicMessage::deserialize_with_options(descriptor, json, &options)
            .map_err(Error::custom)?;
        message.transcode_to().map(Self).map_err(Error::custom)
    }
}

/// A page of a list of messages.
pub(super) struct ItemPage<M> {
    pub(super) items: Vec<M>,
    pub(super) next_page_token: String,
}

impl<'de, M: ApiMessage> Deserialize<'de> for ItemPage<M> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let mut page = Map::deserialize(deserializer)?;

        // JSON leaves out an empty list.
        let items = match list_field_names(M::FULL_NAME).find_map(|name| page.remove(&name)) {
            Some(list) => Vec::<ForwardCompatible<M>>::deserialize(list).map_err(Error::custom)?,
            None => Vec::new(),
        };
        let next_page_token = page.get("nextPageToken").and_then(Value::as_str);

        Ok(Self {
            items: items
                .into_iter()
                .map(|ForwardCompatible(item)| item)
                .collect(),
            next_page_token: next_page_token.unwrap_or_default().to_owned(),
        })
    }
}

/// The JSON names of the API's repeated fields whose elements are the message `item_name`, such as `cars` for `Car`. Of each
/// response message, only its first such field counts.
fn list_field_names(item_name: &str) -> impl Iterator<Item = String> {
    tongguan_api::descriptors()
        .all_messages()
        .filter_map(move |response| {
            let list = response.fields().find(|field| {
                field.is_list()
                    && matches!(field.kind(), Kind::Message(item) if item.full_name() == item_name)
            })?;
            Some(list.json_name().to_owned())
        })
}

/// Reads a message from the JSON that a test wrote.
#[cfg(test)]
pub(crate) fn message_from_json<M: ApiMessage>(json: Value) -> M {
    let ForwardCompatible(message) = serde_json::from_value(json).unwrap();
    message
}

/// Replaces each enum name that this version does not know with [`UNKNOWN_ENUM_NUMBER`], also in nested messages and lists.
fn replace_unknown_enum_values(descriptor: &MessageDescriptor, json: &mut Value) {
    let Value::Object(fields) = json else {
        return;
    };

    for (name, value) in fields {
        let Some(field) = descriptor.get_field_by_json_name(name) else {
            continue;
        };
        let elements = match value {
            Value::Array(elements) => elements.as_mut_slice(),
            element => std::slice::from_mut(element),
        };

        for element in elements {
            match (field.kind(), element.as_str()) {
                (Kind::Enum(values), Some(name)) if values.get_value_by_name(name).is_none() => {
                    *element = UNKNOWN_ENUM_NUMBER.into();
                }
                // Well-known types such as `Struct` have a JSON form of their own.
                (Kind::Message(message), _) if message.package_name() != "google.protobuf" => {
                    replace_unknown_enum_values(&message, element);
                }
                _ => {}
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;
    use tongguan_api::clearance::v1::{ManifestVerification, Verdict};
    use tongguan_api::destinations::v1::Market;

    use super::*;

    #[test]
    fn unknown_field_is_skipped_and_unknown_enum_value_is_kept() {
        let line = json!({ "vin": "V", "newField": 1, "verdict": "VERDICT_NEW", "alerts": ["BORDER_ALERT_NEW"] });

        let ForwardCompatible::<ManifestVerification>(manifest) =
            serde_json::from_value(json!({ "lines": [line] })).unwrap();

        assert_eq!(manifest.lines[0].vin, "V");
        assert_eq!(manifest.lines[0].verdict(), Verdict::Unspecified);
        assert_eq!(manifest.lines[0].alerts, [UNKNOWN_ENUM_NUMBER]);
    }

    #[test]
    fn list_response_items_come_from_the_first_repeated_field_of_their_type() {
        let response = json!({ "markets": [{ "market": "KZ" }], "withoutRules": [{ "market": "QX" }], "nextPageToken": "2" });

        let page: ItemPage<Market> = serde_json::from_value(response).unwrap();

        assert_eq!(page.items.len(), 1);
        assert_eq!(page.items[0].market, "KZ");
        assert_eq!(page.next_page_token, "2");
    }

    #[test]
    fn request_keeps_a_stated_no_or_zero_and_leaves_out_other_defaults() {
        let company = json!({ "name": "", "unrectifiedViolations": false, "appraisers": 0 });
        let request: tongguan_api::clearance::v1::SaveCompanyRequest =
            request_from_json(json!({ "company": company })).unwrap();

        let sent = request_to_json(&request).unwrap();

        assert_eq!(
            sent,
            json!({ "company": { "unrectifiedViolations": false, "appraisers": 0 } })
        );
    }

    #[test]
    fn facts_are_sent_whole_and_in_the_same_order_each_time() {
        let facts = json!({ "e": false, "d": [], "c": ["hail"], "b": 0, "a": "" });
        let request = tongguan_api::clearance::v1::SubmitCaseRequest {
            declared_facts: facts.as_object().cloned().map(to_struct),
            ..Default::default()
        };

        let sent = request_to_json(&request).unwrap();

        assert_eq!(
            sent.to_string(),
            r#"{"declaredFacts":{"a":"","b":0.0,"c":["hail"],"d":[],"e":false}}"#
        );
    }

    #[test]
    fn form_value_without_a_field_in_the_request_is_refused() {
        let request = request_from_json::<tongguan_api::gateway::v1::SignInRequest>(
            json!({ "logon": "li.wei" }),
        );

        assert!(
            matches!(request, Err(ApiError::Refused(refusal)) if refusal.message.contains("logon"))
        );
    }
}
