//! Wrong settings of the sources are refused at start.

use tongguan_maintenance::{Config, SourceConfig, migrations, serve};
use tongguan_rpc::Failure;
use tongguan_runtime::Service as _;
use tongguan_testkit::databases::sqlite;

use crate::test_env::{TestEnv, default_source, provider_settings, simulator_with};

#[tokio::test]
async fn all_invalid_source_settings_are_refused_at_start() {
    let env = TestEnv::new(
        sqlite(&migrations()).await,
        simulator_with(&[]),
        default_source,
    )
    .await;
    let mut config = env.config.clone();
    "localhost".clone_into(&mut config.recalls.base_url);
    let unlisted = config.sources["shanghai"].clone();
    config.sources.insert("atlantis".to_owned(), unlisted);
    for (id, base_url) in [
        ("beijing", "localhost"),
        ("hunan", "ftp://localhost"),
        ("zhejiang", "http://localhost "),
    ] {
        let source = config.sources.get_mut(id).unwrap();
        base_url.clone_into(&mut source.base_url);
    }
    let hunan = config.sources.get_mut("hunan").unwrap();
    "foshan_get".clone_into(&mut hunan.profile);
    "8-20".clone_into(&mut hunan.hours);

    let served = serve(
        config,
        env.database.clone(),
        &env.access,
        env.world.clone(),
        &env.tasks,
    );
    let refused = served.await.err().unwrap();

    let fields: Vec<String> = refused
        .violations()
        .into_iter()
        .map(|violation| violation.field)
        .collect();
    assert_eq!(
        fields,
        [
            "maintenance.service.recalls.base_url",
            "maintenance.service.sources.beijing.base_url",
            "maintenance.service.sources.hunan.base_url",
            "maintenance.service.sources.zhejiang.base_url",
            "maintenance.service.sources.atlantis",
            "maintenance.service.sources.hunan.profile",
            "maintenance.service.sources.hunan.hours",
        ]
    );
    env.tasks.stop().await;
}

/// The wrong fields of a configuration whose only source, and default provider, is `hunan`.
fn list_wrong_fields(source: SourceConfig) -> Vec<String> {
    let config = Config {
        default_provider: "hunan".to_owned(),
        sources: [("hunan".to_owned(), source)].into(),
        ..Config::default()
    };
    let violations = config.check_settings().into_iter();
    violations
        .map(|violation| violation.field.rsplit('.').next().unwrap().to_owned())
        .collect()
}

#[test]
fn token_of_a_provider_goes_only_over_tls_or_to_loopback() {
    for (base_url, is_allowed) in [
        ("https://adapter.example.cn", true),
        ("http://127.0.0.1:7180/", true),
        ("http://[::1]:7180", true),
        ("http://localhost:7180", true),
        ("http://adapter.example.cn", false),
        ("http://localhost.example.cn:7180", false),
        ("http://127.0.0.1:1@adapter.example.cn", false),
        ("grpcs://adapter.example.cn", false),
        ("https://adapter.example.cn/path", false),
        ("", false),
    ] {
        let expected: &[&str] = if is_allowed { &[] } else { &["base_url"] };
        assert_eq!(
            list_wrong_fields(provider_settings(base_url)),
            expected,
            "{base_url}"
        );
    }
}

#[test]
fn commercial_provider_needs_a_name_and_a_budget() {
    let source = SourceConfig {
        name: " ".to_owned(),
        daily_orders: None,
        token: "two\nlines".to_owned(),
        ..provider_settings("https://adapter.example.cn")
    };

    assert_eq!(list_wrong_fields(source), ["name", "daily_orders", "token"]);
}

#[test]
fn budget_is_refused_for_a_source_that_would_not_obey_it() {
    let source = SourceConfig {
        base_url: "https://records.example.cn".to_owned(),
        daily_orders: Some(5),
        ..SourceConfig::default()
    };

    assert_eq!(
        list_wrong_fields(source),
        ["daily_orders", "default_provider"]
    );
}
