//! Privacy classes of message fields: which fields are counted, named in the audit log, or hidden.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};
use std::sync::LazyLock;

use prost_reflect::prost_types::field_descriptor_proto::Type as FieldType;
use prost_reflect::{DescriptorPool, DynamicMessage, FieldDescriptor, MessageDescriptor, Value};

use super::descriptors::collect_nested_message_types;
use crate::audit::domain::{AuditRecord, MAX_SUBJECTS, normalize_audit_subject};

/// Values of `tongguan.common.v1.Privacy`.
const VIN: i32 = 2;
const PERSONAL: i32 = 3;

/// Fields that name a vehicle or a resource, in a request and in the messages within it.
const SUBJECT_FIELDS: [&str; 6] = [
    "vin",
    "vins",
    "case_id",
    "case_ids",
    "certificate_id",
    "batch_id",
];
/// Fields that name a resource in the request itself. In the messages within it, they name parts, such as photographs.
const TOP_LEVEL_SUBJECT_FIELDS: [&str; 6] =
    ["id", "inspection", "inspections", "lookup", "job", "sha256"];

/// Number of fields in a response, by privacy class.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
struct SensitiveFieldCounts {
    vin: u64,
    personal: u64,
}

/// Returns the value of the field's `privacy` option in the proto files: [`VIN`], [`PERSONAL`], or 0 for a field that
/// identifies nobody.
fn privacy_class_of_field(field: &FieldDescriptor) -> i32 {
    static CLASSES: LazyLock<HashMap<String, i32>> = LazyLock::new(|| {
        let pool = tongguan_api::descriptors();
        let Some(option) = pool.get_extension_by_name("tongguan.common.v1.privacy") else {
            return HashMap::new();
        };

        pool.all_messages()
            .flat_map(|message| message.fields().collect::<Vec<_>>())
            .filter_map(|field| {
                let class = field.options().get_extension(&option).as_enum_number()?;
                (class >= VIN).then(|| (field.full_name().to_owned(), class))
            })
            .collect()
    });

    CLASSES.get(field.full_name()).copied().unwrap_or(0)
}

/// True if a field in this type of message identifies a vehicle or a person.
pub(crate) fn identifies_vehicle_or_person(message: &MessageDescriptor) -> bool {
    has_field_at_any_depth(message, |field| privacy_class_of_field(field) >= VIN)
}

/// True if this type of message, or a type nested in it, has a field that matches.
fn has_field_at_any_depth(
    message: &MessageDescriptor,
    matches: impl Fn(&FieldDescriptor) -> bool,
) -> bool {
    let mut messages = BTreeMap::new();
    collect_nested_message_types(message, &mut messages);
    messages
        .values()
        .flat_map(MessageDescriptor::fields)
        .any(|field| matches(&field))
}

/// Counts the set fields of a message, at any depth, that identify a vehicle or a person. In a list, each element counts.
fn count_vin_and_personal_fields(message: &DynamicMessage) -> SensitiveFieldCounts {
    let mut counts = SensitiveFieldCounts::default();
    for (field, value) in message.fields() {
        let class = privacy_class_of_field(&field);
        for_each_element(value, &mut |element| match element {
            Value::Message(inner) => {
                let inner = count_vin_and_personal_fields(inner);
                counts.vin += inner.vin;
                counts.personal += inner.personal;
                // A personal message counts at least once, even if none of its own fields is personal.
                counts.personal += u64::from(class == PERSONAL && inner.personal == 0);
            }
            _ if class == PERSONAL => counts.personal += 1,
            _ if class == VIN => counts.vin += 1,
            _ => {}
        });
    }
    counts
}

/// Adds the fields and the vehicles of a message that is shown abroad to its audit entry.
pub(crate) fn add_disclosure_counts_to_record(message: &DynamicMessage, record: &mut AuditRecord) {
    let fields = count_vin_and_personal_fields(message);
    record.vin_fields += fields.vin;
    record.personal_fields += fields.personal;
    collect_vehicle_identifiers(message, &mut record.cars);
}

/// Adds the vehicles in a message: each by its VIN, or else by the subject of an event or the caller's own reference.
fn collect_vehicle_identifiers(message: &DynamicMessage, identifiers: &mut BTreeSet<String>) {
    let vehicle_in_field = |name: &str| {
        let (_, value) = message
            .fields()
            .find(|(field, _)| field.name() == name && privacy_class_of_field(field) == VIN)?;
        value.as_str().map(normalize_audit_subject)
    };
    let vehicle = ["vin", "subject", "key"]
        .into_iter()
        .find_map(vehicle_in_field);
    if let Some(vehicle) = vehicle {
        identifiers.insert(vehicle);
    }

    for (_, value) in message.fields() {
        for_each_element(value, &mut |element| {
            if let Value::Message(inner) = element {
                collect_vehicle_identifiers(inner, identifiers);
            }
        });
    }
}

/// Calls `visit` for each element of a list or map, or for the value itself.
fn for_each_element(value: &Value, visit: &mut dyn FnMut(&Value)) {
    match value {
        Value::List(values) => values
            .iter()
            .for_each(|value| for_each_element(value, visit)),
        Value::Map(values) => values
            .values()
            .for_each(|value| for_each_element(value, visit)),
        value => visit(value),
    }
}

/// Clears every personal field.
pub(crate) fn clear_personal_fields(message: &mut DynamicMessage) {
    let personal: Vec<FieldDescriptor> = message
        .fields()
        .map(|(field, _)| field)
        .filter(|field| privacy_class_of_field(field) == PERSONAL)
        .collect();
    for field in personal {
        message.clear_field(&field);
    }

    for (_, value) in message.fields_mut() {
        modify_nested_messages(value, clear_personal_fields);
    }
}

/// Removes every field that this version does not know, at any depth, because its privacy class is unknown too.
pub(crate) fn clear_unknown_fields(message: &mut DynamicMessage) {
    message.take_unknown_fields().for_each(drop);
    for (_, value) in message.fields_mut() {
        modify_nested_messages(value, clear_unknown_fields);
    }
}

/// Applies `change` to a value that is a message, or to each message in a list or map.
fn modify_nested_messages(value: &mut Value, change: fn(&mut DynamicMessage)) {
    match value {
        Value::Message(message) => change(message),
        Value::List(values) => values
            .iter_mut()
            .for_each(|value| modify_nested_messages(value, change)),
        Value::Map(values) => values
            .values_mut()
            .for_each(|value| modify_nested_messages(value, change)),
        _ => {}
    }
}

/// Like [`audit_subjects_of`], for an encoded request.
pub(crate) fn audit_subjects_of_encoded_request(
    request_type: &MessageDescriptor,
    message: &[u8],
) -> Vec<String> {
    /// A larger request is mostly a list of cars. Nearly all of its bytes are facts and reports, which name no subject.
    const LARGE_REQUEST_BYTES: usize = 16 * 1024;
    static SHALLOW_TYPES: LazyLock<DescriptorPool> = LazyLock::new(build_shallow_types);

    let is_mostly_facts =
        message.len() > LARGE_REQUEST_BYTES || request_type.name() == "CheckReadinessRequest";
    let request_type = is_mostly_facts
        .then(|| SHALLOW_TYPES.get_message_by_name(request_type.full_name()))
        .flatten()
        .unwrap_or_else(|| request_type.clone());
    DynamicMessage::decode(request_type, message)
        .map_or_else(|_| Vec::new(), |message| audit_subjects_of(&message))
}

/// The types of the API, in which each nested message that cannot name a subject is plain bytes, so that decoding skips it.
fn build_shallow_types() -> DescriptorPool {
    let api = tongguan_api::descriptors();
    let types_without_subjects: HashSet<String> = api
        .all_messages()
        .filter(|message| !can_name_subject(message))
        .map(|message| format!(".{}", message.full_name()))
        .collect();

    let mut files = Vec::new();
    for mut file in api.file_descriptor_protos().cloned() {
        file.source_code_info = None;
        file.service.clear();
        let messages = file.message_type.iter_mut();
        for field in messages.flat_map(|message| &mut message.field) {
            field.options = None;
            if types_without_subjects.contains(field.type_name()) {
                field.type_name = None;
                field.set_type(FieldType::Bytes);
            }
        }
        files.push(file);
    }

    let mut types = DescriptorPool::new();
    // If this fails, the pool stays empty, and requests are decoded whole.
    let _invalid = types.add_file_descriptor_protos(files);
    types
}

/// True if a message of this type, as part of a request, can name a vehicle or a resource.
fn can_name_subject(message: &MessageDescriptor) -> bool {
    has_field_at_any_depth(message, |field| SUBJECT_FIELDS.contains(&field.name()))
}

/// Returns the VINs and resource names in a message, at most 20 and nothing personal.
pub(crate) fn audit_subjects_of(message: &DynamicMessage) -> Vec<String> {
    let mut names = BTreeSet::new();
    collect_audit_subjects(message, &TOP_LEVEL_SUBJECT_FIELDS, &mut names);
    names.into_iter().collect()
}

/// Adds the VINs and resource ids in a message and its nested messages to `subjects`, up to [`MAX_SUBJECTS`]. `extra_fields`
/// names further fields that count at this level only.
fn collect_audit_subjects(
    message: &DynamicMessage,
    extra_fields: &[&str],
    subjects: &mut BTreeSet<String>,
) {
    for (field, value) in message.fields() {
        if privacy_class_of_field(&field) == PERSONAL {
            continue;
        }

        let is_subject =
            SUBJECT_FIELDS.contains(&field.name()) || extra_fields.contains(&field.name());
        for_each_element(value, &mut |element| match element {
            _ if subjects.len() >= MAX_SUBJECTS => {}
            Value::String(text) if is_subject => {
                let subject = normalize_audit_subject(text);
                if !subject.is_empty() {
                    subjects.insert(subject);
                }
            }
            Value::Message(inner) => collect_audit_subjects(inner, &[], subjects),
            _ => {}
        });
    }
}

#[cfg(test)]
mod tests {
    use prost::Message as _;
    use prost_reflect::{Kind, ReflectMessage as _};

    use super::*;

    fn parse_message(name: &str) -> DynamicMessage {
        let pool = tongguan_api::descriptors();
        DynamicMessage::new(pool.get_message_by_name(name).unwrap())
    }

    #[test]
    fn audit_entry_names_the_vins_of_the_request() {
        let mut request = parse_message("tongguan.registry.v1.BatchGetVehiclesRequest");
        let vins = ["B", "A", "A"].map(|vin| Value::String(vin.to_owned()));
        request.set_field_by_name("vins", Value::List(vins.to_vec()));
        let bytes = request.encode_to_vec();

        assert_eq!(
            audit_subjects_of_encoded_request(&request.descriptor(), &bytes),
            ["A", "B"]
        );
        assert!(audit_subjects_of_encoded_request(&request.descriptor(), &[0xff]).is_empty());
    }

    #[test]
    fn large_request_has_the_same_subjects_although_its_facts_are_skipped() {
        use tongguan_api::gateway::v1 as pb;

        let facts =
            serde_json::json!({ "vehicle": { "model": "x".repeat(150), "vin": "NO-SUBJECT" } });
        let listing = |number: u32| pb::Listing {
            vin: format!("VIN-{number:03}"),
            facts: Some(tongguan_rpc::wire::object(facts.as_object().unwrap())),
            ..Default::default()
        };
        let request = pb::AddToReadinessJobRequest {
            job: "job-1".to_owned(),
            listings: (0..200).map(listing).collect(),
            ..Default::default()
        };
        let bytes = request.encode_to_vec();
        let mut whole = parse_message("tongguan.gateway.v1.AddToReadinessJobRequest");
        whole.merge(bytes.as_slice()).unwrap();

        let subjects = audit_subjects_of_encoded_request(&whole.descriptor(), &bytes);

        assert_eq!(subjects, audit_subjects_of(&whole));
        assert_eq!(subjects.len(), MAX_SUBJECTS);
    }

    #[test]
    fn shallow_types_skip_facts_but_look_into_listings() {
        let shallow_types = build_shallow_types();
        let shallow_kind = |field: &FieldDescriptor| {
            let message = shallow_types.get_message_by_name(field.parent_message().full_name());
            message.unwrap().get_field(field.number()).unwrap().kind()
        };
        let kind_of = |message: &str, field: &str| {
            let message = parse_message(message).descriptor();
            shallow_kind(&message.get_field_by_name(field).unwrap())
        };

        assert_eq!(kind_of("tongguan.gateway.v1.Listing", "facts"), Kind::Bytes);
        let listings = kind_of("tongguan.gateway.v1.AddToReadinessJobRequest", "listings");
        assert_eq!(listings.as_message().unwrap().name(), "Listing");
    }

    #[test]
    fn audit_entry_names_the_ids_of_inspections_batches_and_cases() {
        let mut request = parse_message("tongguan.inspection.v1.GetInspectionRequest");
        request.set_field_by_name("id", Value::String("i-1".to_owned()));
        assert_eq!(audit_subjects_of(&request), ["i-1"]);

        let mut request = parse_message("tongguan.clearance.v1.AddToLicenceBatchRequest");
        request.set_field_by_name("batch_id", Value::String("b".to_owned()));
        let cases = ["c-1", "c-2"].map(|case| Value::String(case.to_owned()));
        request.set_field_by_name("case_ids", Value::List(cases.to_vec()));
        assert_eq!(audit_subjects_of(&request), ["b", "c-1", "c-2"]);
    }

    #[test]
    fn nul_character_is_removed_from_audit_subjects() {
        let mut request = parse_message("tongguan.registry.v1.BatchGetVehiclesRequest");
        let vins = ["A\0", "\0", ""].map(|vin| Value::String(vin.to_owned()));
        request.set_field_by_name("vins", Value::List(vins.to_vec()));
        let bytes = request.encode_to_vec();

        assert_eq!(
            audit_subjects_of_encoded_request(&request.descriptor(), &bytes),
            ["A"]
        );
    }

    #[test]
    fn only_messages_with_vin_or_personal_fields_identify_a_subject() {
        let about = |name: &str| identifies_vehicle_or_person(&parse_message(name).descriptor());
        assert!(about("tongguan.registry.v1.GetVehicleRequest"));
        assert!(about("tongguan.gateway.v1.Readiness"));
        assert!(!about("tongguan.gateway.v1.ListMagicVinsRequest"));
    }

    #[test]
    fn personal_fields_are_counted_and_can_be_cleared() {
        let pool = tongguan_api::descriptors();
        let personal = pool
            .all_messages()
            .flat_map(|message| message.fields().collect::<Vec<_>>())
            .find(|field| {
                privacy_class_of_field(field) == PERSONAL
                    && !field.is_list()
                    && field.kind() == Kind::String
            });
        let field = personal.unwrap();
        let mut message = DynamicMessage::new(field.parent_message().clone());
        message.set_field(&field, Value::String("somebody".to_owned()));

        assert_eq!(count_vin_and_personal_fields(&message).personal, 1);
        clear_personal_fields(&mut message);
        assert_eq!(
            count_vin_and_personal_fields(&message),
            SensitiveFieldCounts::default()
        );
    }
}
