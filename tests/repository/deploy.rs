//! Checks that the deployment files parse, and that their roles, configuration keys and metrics exist.

mod documented;
mod files;
mod metrics;
mod network;
mod overlay;
mod pods;
mod settings_page;
mod telemetry;
mod threats;

use std::collections::BTreeSet;

use serde_json::Value;
use tongguan::{Installation as _, Role, Settings};
use tongguan_runtime::config::Layers;

use files::{list_deploy_files, read_file, read_yaml};
use overlay::{find_object, render_overlay};

fn role_names() -> BTreeSet<String> {
    Role::ALL
        .iter()
        .map(|role| role.name().to_owned())
        .collect()
}

#[test]
fn every_manifest_parses() {
    let files = list_deploy_files(&["yaml", "json"]);
    assert!(files.len() > 20, "the folder was not found: {files:?}");
    for path in files {
        let documents = read_yaml(&path);
        assert!(!documents.is_empty(), "{path} is empty");
        assert!(
            documents.iter().all(Value::is_object),
            "{path} holds something that is no mapping"
        );
    }
}

#[test]
fn compose_and_kubernetes_start_exactly_one_process_per_role() {
    let compose = &read_yaml("deploy/compose.yaml")[0];
    let mut started = BTreeSet::new();
    for (name, service) in compose["services"].as_object().unwrap() {
        if let Some(role) = served_role(&service["command"]) {
            assert_eq!(&role, name, "the service is named for its role");
            started.insert(role);
        }
    }
    // The web console is also a process, in front of the gateway.
    assert!(started.remove("console"), "deploy/compose.yaml");
    assert_eq!(started, role_names(), "deploy/compose.yaml");

    let objects = render_overlay("small");
    let deployments = objects
        .iter()
        .filter(|object| object["kind"] == "Deployment");
    assert_eq!(deployments.count(), Role::ALL.len());

    for role in role_names() {
        let container = &pod_of(&objects, "Deployment", &role)["containers"][0];
        assert_eq!(served_role(&container["args"]).as_ref(), Some(&role));

        let url = find_variable(
            container,
            &format!("TONGGUAN_{}__DATABASE__URL", role.to_uppercase()),
        );
        assert_eq!(
            url["valueFrom"]["secretKeyRef"]["name"],
            format!("tongguan-db-{role}")
        );
    }
}

/// Returns the pod of the deployment or job `tongguan-<name>`.
fn pod_of<'a>(objects: &'a [Value], kind: &str, name: &str) -> &'a Value {
    &find_object(objects, kind, &format!("tongguan-{name}"))["spec"]["template"]["spec"]
}

fn find_variable<'a>(container: &'a Value, name: &str) -> &'a Value {
    let mut variables = container["env"].as_array().unwrap().iter();
    variables
        .find(|variable| variable["name"] == name)
        .unwrap_or_else(|| panic!("no variable {name}"))
}

/// Returns the role in `[serve, <role>]`, also if `console` follows.
fn served_role(arguments: &Value) -> Option<String> {
    match strings(arguments).as_slice() {
        [serve, role] if serve == "serve" => Some(role.clone()),
        [serve, role, console] if serve == "serve" && console == "console" => Some(role.clone()),
        _ => None,
    }
}

fn strings(list: &Value) -> Vec<String> {
    list.as_array()
        .into_iter()
        .flatten()
        .filter_map(|item| item.as_str().map(str::to_owned))
        .collect()
}

#[test]
fn every_service_has_a_database_and_a_login_of_its_own() {
    let sql = read_file("deploy/postgres/init.sql");
    let objects = render_overlay("production");
    let cluster = find_object(&objects, "Cluster", "tongguan");
    let logins: BTreeSet<String> = cluster["spec"]["managed"]["roles"]
        .as_array()
        .unwrap()
        .iter()
        .map(|role| role["name"].as_str().unwrap().to_owned())
        .collect();
    assert_eq!(logins, role_names());

    let owned: BTreeSet<String> = objects
        .iter()
        .filter(|object| object["kind"] == "Database")
        .map(|database| database["spec"]["owner"].as_str().unwrap().to_owned())
        .collect();
    assert_eq!(owned, role_names());

    for role in role_names() {
        assert!(
            sql.contains(&format!("'{role}'")),
            "{role} has no login in init.sql"
        );
    }
}

#[test]
fn every_deployed_variable_is_a_valid_setting() {
    let variables = files::read_variables("deploy");
    assert!(variables.len() > 15, "{variables:?}");
    let mut layers = Layers::defaults();
    for (name, value) in &variables {
        let alone = Layers::defaults()
            .with_variable(name, value)
            .load::<Settings>();
        assert!(alone.is_ok(), "{name}={value}: {}", alone.unwrap_err());
        layers = layers.with_variable(name, value);
    }

    let settings = layers.load::<Settings>().unwrap().settings;
    assert_eq!(settings.server.listen, "0.0.0.0:7070");
    assert!(settings.registry.database.url.starts_with("postgres://"));
}

#[test]
fn misspelt_environment_variable_is_refused() {
    let misspelt = Layers::defaults()
        .with_variable("TONGGUAN_REGISTRY__DATABASE__ULR", "postgres://a/b")
        .load::<Settings>();
    assert!(misspelt.unwrap_err().to_string().contains("ulr"));
}

/// Returns the settings of a process with these environment variables.
fn load_settings<'a>(variables: impl IntoIterator<Item = (&'a String, &'a str)>) -> Settings {
    let layers = variables
        .into_iter()
        .fold(Layers::defaults(), |layers, (name, value)| {
            layers.with_variable(name, value)
        });
    layers
        .load::<Settings>()
        .unwrap()
        .settings
        .with_default_paths()
}

#[test]
fn keys_and_evidence_are_on_persistent_volumes() {
    let compose = &read_yaml("deploy/compose.yaml")[0];
    let variables = files::read_variables("deploy/kubernetes");
    let pods = load_settings(variables.iter().map(|(name, value)| (name, value.as_str())));

    for role in Role::ALL {
        let service = &compose["services"][role.name()];
        assert_eq!(service["read_only"], true, "{role}");
        let variables = service["environment"]
            .as_object()
            .unwrap()
            .iter()
            .map(|(name, value)| (name, value.as_str().unwrap()));
        let volumes = strings(&service["volumes"]);
        let mounts: Vec<&str> = volumes
            .iter()
            .filter_map(|volume| volume.split(':').nth(1))
            .collect();
        for path in load_settings(variables).persistent_paths(role) {
            let is_persistent = mounts.iter().any(|mount| path.starts_with(mount));
            assert!(
                is_persistent,
                "compose: {} of {role} is on none of {mounts:?}",
                path.display()
            );
        }

        // A pod's `/data` is deleted with the pod; only inspection has a persistent volume claim there.
        for path in pods.persistent_paths(role) {
            let is_persistent = role == Role::Inspection || !path.starts_with("/data");
            assert!(
                is_persistent,
                "kubernetes: {} of {role} goes with its pod",
                path.display()
            );
        }
    }
}

#[test]
fn compose_mounts_the_token_signing_key_only_in_the_gateway() {
    let services = &read_yaml("deploy/compose.yaml")[0]["services"];

    for role in role_names() {
        let volumes = strings(&services[&role]["volumes"]);
        let has_token_key = volumes.iter().any(|volume| volume.starts_with("keys:"));
        assert_eq!(has_token_key, role == "gateway", "{role}");

        if role != "gateway" {
            let identity = format!("identity-{role}");
            assert!(volumes.contains(&format!("{identity}:/keys:ro")), "{role}");
            assert_eq!(services[&identity]["command"][1], role);
        }
    }
}

#[test]
fn roles_behind_the_gateway_require_client_certificates() {
    let compose = &read_yaml("deploy/compose.yaml")[0];
    for role in Role::ALL {
        let variables = compose["services"][role.name()]["environment"]
            .as_object()
            .unwrap()
            .iter()
            .map(|(name, value)| (name, value.as_str().unwrap()));
        let settings = load_settings(variables);
        let requires_certificate = !settings
            .server
            .tls
            .client_authorities
            .as_os_str()
            .is_empty();
        assert_eq!(requires_certificate, role != Role::Gateway, "{role}");
        for peer in role.dependencies() {
            assert!(
                settings.address(*peer).starts_with("https://"),
                "{role} asks {peer}"
            );
            assert!(
                !settings.peers.certificate.as_os_str().is_empty(),
                "{role} shows itself"
            );
        }
    }

    let variables = files::read_variables("deploy/kubernetes/overlays/production");
    assert!(variables["TONGGUAN_REGISTRY__ADDRESS"].starts_with("https://"));
    assert_eq!(
        variables["TONGGUAN_SERVER__TLS__CLIENT_AUTHORITIES"],
        "/tls/ca.crt"
    );
}

#[test]
fn pods_run_unprivileged_and_have_time_to_drain() {
    let objects = render_overlay("production");
    let deployment = pod_of(&objects, "Deployment", "registry");
    let job = pod_of(&objects, "Job", "migrate");
    for pod in [deployment, job] {
        assert_eq!(pod["securityContext"]["runAsNonRoot"], true);
        let container = &pod["containers"][0];
        assert_eq!(container["securityContext"]["readOnlyRootFilesystem"], true);
        assert_eq!(
            container["securityContext"]["allowPrivilegeEscalation"],
            false
        );
        assert!(container["resources"]["limits"]["memory"].is_string());
    }

    let variables = files::read_variables("deploy/kubernetes");
    let settings = load_settings(variables.iter().map(|(name, value)| (name, value.as_str())));
    let needed = settings.shutdown.unready + settings.shutdown.grace;
    let grace_period = deployment["terminationGracePeriodSeconds"]
        .as_u64()
        .unwrap();
    assert!(
        grace_period > needed.as_secs(),
        "killed after {grace_period} s, but draining takes {needed:?}"
    );
}
