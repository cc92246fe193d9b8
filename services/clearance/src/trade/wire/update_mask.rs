//! Changes the fields of a stored message that an `update_mask` names.

use prost_reflect::{DynamicMessage, ReflectMessage as _};
use tongguan_api::FieldMask;
use tongguan_rpc::{Invalid, Violations, violation};
use tongguan_vocabulary::FieldFault;

/// The messages inside a company or a contract whose fields change one by one.
const RECORDS: [&str; 2] = ["Buyer", "ContractClauses"];

pub(crate) fn has_paths(mask: Option<&FieldMask>) -> bool {
    mask.is_some_and(|mask| !mask.paths.is_empty())
}

/// The paths that a request changes, as in AIP-134: those of its mask, or else the fields that are set.
/// `None` for the mask `*`, which replaces everything.
pub(crate) fn select_paths<M: prost::Name>(
    mask: Option<&FieldMask>,
    stated: &M,
) -> Option<Vec<String>> {
    match mask.map_or(&[][..], |mask| &mask.paths) {
        [] => Some(to_dynamic(stated).map_or_default(|stated| list_set_fields(&stated))),
        [path] if path == "*" => None,
        paths => Some(paths.to_vec()),
    }
}

/// The dotted paths of the fields that are set. A list is one value, and so is a message that has a
/// meaning only as a whole, such as a date, a sum of money, or a text with its translations.
fn list_set_fields(message: &DynamicMessage) -> Vec<String> {
    let mut paths = Vec::new();
    for (field, value) in message.fields() {
        let record = value
            .as_message()
            .filter(|inner| RECORDS.contains(&inner.descriptor().name()));
        match record {
            Some(record) => {
                let inner_paths = list_set_fields(record).into_iter();
                paths.extend(inner_paths.map(|path| format!("{}.{path}", field.name())));
            }
            None => paths.push(field.name().to_owned()),
        }
    }
    paths
}

/// Returns `stored` with the values of `stated` at these paths. A value that `stated` lacks is cleared.
pub(crate) fn apply_paths<M>(stored: &M, stated: &M, paths: &[String]) -> Result<M, Invalid>
where
    M: prost::Name + Default,
{
    let unreadable = || {
        Invalid(vec![violation(
            "update_mask",
            FieldFault::malformed("cannot be applied"),
        )])
    };
    let mut merged = to_dynamic(stored).ok_or_else(unreadable)?;
    let stated = to_dynamic(stated).ok_or_else(unreadable)?;

    let mut violations = Violations::default();
    for path in paths {
        let is_known = copy_field(&mut merged, &stated, path).is_some();
        violations.check(is_known, "update_mask", || {
            FieldFault::unknown_value(format!("{path:?} is not a field of {}", M::NAME))
        });
    }
    violations.finish()?;
    merged.transcode_to().map_err(|_| unreadable())
}

fn to_dynamic<M: prost::Name>(message: &M) -> Option<DynamicMessage> {
    let descriptor = tongguan_api::descriptors().get_message_by_name(&M::full_name())?;
    DynamicMessage::decode(descriptor, message.encode_to_vec().as_slice()).ok()
}

/// Copies the field at a dotted path. `None` if there is no such field.
fn copy_field(target: &mut DynamicMessage, source: &DynamicMessage, path: &str) -> Option<()> {
    if let Some((name, rest)) = path.split_once('.') {
        let inner_source = source.get_field_by_name(name)?;
        let inner_target = target.get_field_by_name_mut(name)?.as_message_mut()?;
        return copy_field(inner_target, inner_source.as_message()?, rest);
    }

    let value = source.get_field_by_name(path)?;
    if source.has_field_by_name(path) {
        target.set_field_by_name(path, value.into_owned());
    } else {
        target.clear_field_by_name(path);
    }
    Some(())
}
