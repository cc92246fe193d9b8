//! An error that quotes long values stays a refusal on its way from process to process.

use futures::TryStreamExt as _;
use serde_json::{Map, json};
use tongguan::Settings;
use tongguan::client::with_bearer;
use tongguan_access::{Grant, Role};
use tongguan_api::common::v1::ErrorReason;
use tongguan_api::gateway::v1 as pb;
use tongguan_api::gateway::v1::export_readiness_client::ExportReadinessClient;
use tonic::Code;

use crate::dossiers::TempFolder;
use crate::split_suite::SplitSuite;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn very_long_facts_are_refused_for_their_row_alone() {
    let folder = TempFolder::fresh();
    let split = Box::pin(SplitSuite::start_with(
        Settings::in_folder(&folder.0),
        &[],
        async |_| String::new(),
    ))
    .await;
    let grant = Grant::new("acme".parse().unwrap(), "shop").role(Role::Exporter);
    let token = split.suite.access.mint_token(&grant);
    let mut client = ExportReadinessClient::new(tongguan_rpc::remote(&split.address).unwrap());
    let long_names: Map<_, _> = (0..60)
        .map(|number| (format!("{number}{}", "名".repeat(900)), json!(1)))
        .collect();
    let listings: Vec<pb::Listing> = serde_json::from_value(json!([
        { "facts": long_names },
        { "facts": { "vehicle.fuel": "油".repeat(20_000) } },
        { "facts": { "vehicle.fuel": "petrol" } },
    ]))
    .unwrap();
    let wait = Some(std::time::Duration::from_secs(30).into());

    let call = pb::CheckReadinessRequest {
        listing: Some(listings[0].clone()),
        wait,
        ..Default::default()
    };
    let refusal = client
        .check_readiness(with_bearer(&token, call))
        .await
        .unwrap_err();
    let stream = pb::StreamReadinessRequest {
        listings,
        wait,
        ..Default::default()
    };
    let rows = client
        .stream_readiness(with_bearer(&token, stream))
        .await
        .unwrap();
    let rows: Vec<_> = rows.into_inner().try_collect().await.unwrap();

    assert_eq!(refusal.code(), Code::InvalidArgument);
    assert!(refusal.message().len() + refusal.details().len() < 6_000);
    for row in &rows[..2] {
        assert_eq!(
            row.problem.as_ref().unwrap().reason(),
            ErrorReason::InvalidFields
        );
    }
    assert_eq!(rows[2].problem, None);
    assert!(rows[2].readiness.as_ref().unwrap().unreachable.is_empty());
    split.stop().await;
    folder.remove();
}
