//! Changes the fields of a stored message that an `update_mask` names.

use prost_reflect::DynamicMessage;
use tongguan_api::FieldMask;
use tongguan_rpc::{Invalid, Violations, violation};
use tongguan_vocabulary::FieldFault;

/// The paths of a mask; `None` if the request replaces everything, as it does without paths or with `*`.
pub(crate) fn decode_paths(mask: Option<&FieldMask>) -> Option<&[String]> {
    let paths = mask?.paths.as_slice();
    (!paths.is_empty() && paths != ["*"]).then_some(paths)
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
