//! Renders an overlay of `deploy/kubernetes`, with the subset of Kustomize that its files use.

use serde_json::Value;

use super::files::read_yaml;
use super::strings;

/// Returns the objects that `kubectl apply -k` would create from the overlay.
pub(super) fn render_overlay(overlay: &str) -> Vec<Value> {
    apply_kustomization(&format!("deploy/kubernetes/overlays/{overlay}"), Vec::new())
}

/// Returns the only object of a kind with this name.
pub(super) fn find_object<'a>(objects: &'a [Value], kind: &str, name: &str) -> &'a Value {
    let is_match = |object: &&Value| object["kind"] == kind && object["metadata"]["name"] == name;
    let mut matches = objects.iter().filter(is_match);
    let only = matches.next();
    assert!(matches.next().is_none(), "two of {kind} {name}");
    only.unwrap_or_else(|| panic!("no {kind} {name}"))
}

/// Applies a folder's `kustomization.yaml` to the objects from before.
fn apply_kustomization(folder: &str, mut objects: Vec<Value>) -> Vec<Value> {
    let file = read_yaml(&format!("{folder}/kustomization.yaml")).remove(0);
    for resource in strings(&file["resources"]) {
        let path = format!("{folder}/{resource}");
        objects.extend(match path.strip_suffix(".yaml") {
            Some(_) => read_yaml(&path),
            None => apply_kustomization(&path, Vec::new()),
        });
    }
    for component in strings(&file["components"]) {
        objects = apply_kustomization(&format!("{folder}/{component}"), objects);
    }

    for patch in file["patches"].as_array().into_iter().flatten() {
        let operations: Vec<Value> =
            serde_saphyr::from_str(patch["patch"].as_str().unwrap()).unwrap();
        let kind = &patch["target"]["kind"];
        let name = &patch["target"]["name"];
        let is_target = |object: &&mut Value| {
            object["kind"] == *kind && (name.is_null() || object["metadata"]["name"] == *name)
        };

        let mut changed = 0;
        for object in objects.iter_mut().filter(is_target) {
            for operation in &operations {
                apply_patch_operation(object, operation);
            }
            changed += 1;
        }
        assert!(
            changed > 0,
            "{folder}: a patch of {kind} {name} meets nothing"
        );
    }
    objects
}

/// Applies one operation of a JSON patch.
fn apply_patch_operation(object: &mut Value, operation: &Value) {
    let path = operation["path"].as_str().unwrap();
    let (pointer, key) = path.rsplit_once('/').unwrap();
    let value = operation["value"].clone();
    match object.pointer_mut(pointer) {
        Some(Value::Array(items)) if key == "-" => items.push(value),
        Some(Value::Array(items)) => items[key.parse::<usize>().unwrap()] = value,
        Some(Value::Object(fields)) => {
            fields.insert(key.to_owned(), value);
        }
        _ => panic!("{path} is not there"),
    }
}

#[test]
fn only_the_gateway_mounts_the_token_signing_key() {
    for overlay in ["small", "production"] {
        let objects = render_overlay(overlay);

        for role in super::role_names() {
            let pod = find_object(&objects, "Deployment", &format!("tongguan-{role}")).to_string();
            let is_gateway = role == "gateway";
            assert_eq!(pod.contains("tongguan-keys"), is_gateway, "{role}");
            assert_ne!(pod.contains("ACCESS__IDENTITY"), is_gateway, "{role}");
        }
    }
}

#[test]
fn every_object_is_in_the_namespace_of_the_installation() {
    for overlay in ["small", "production"] {
        let objects = apply_kustomization("deploy/kubernetes/public", render_overlay(overlay));

        for object in objects
            .iter()
            .filter(|object| object["kind"] != "Namespace")
        {
            let metadata = &object["metadata"];
            assert_eq!(metadata["namespace"], "tongguan", "{overlay}: {metadata}");
        }
    }
}
