//! A case of a release that is read and written again has the same stored content.

use serde_json::{Value, json};
use tongguan_clearance_domain::cases::Case;
use tongguan_storage::packed::decode_packed_or_json;
use tongguan_storage::{Database, on, sqlx};

use super::{LAST_RELEASE, Release, collect_differences};

pub(super) async fn assert_cases_keep_their_content(release: Release, database: &Database) {
    const SELECT_BODIES: &str = "select cast(body as text), packed from cases";
    let rows: Vec<(String, Option<Vec<u8>>)> = on!(database, |pool| sqlx::query_as(SELECT_BODIES)
        .fetch_all(pool)
        .await)
    .unwrap();
    assert!(rows.len() >= 3, "{release} has {} cases", rows.len());

    for (text, packed) in rows {
        let mut stored: Value = decode_packed_or_json("cases.body", packed.as_deref(), Some(&text))
            .unwrap()
            .unwrap();

        let case: Case = serde_json::from_value(stored.clone()).unwrap();
        let written = json!(case);

        // The id of a submission's long-running operation, which the API no longer has.
        stored.as_object_mut().unwrap().remove("operation");
        // An older release lacks some fields, and writes those that are absent as null.
        let mut differences = Vec::new();
        collect_differences("case", &stored, &written, &mut differences);
        assert!(differences.is_empty(), "{release}: {differences:#?}");
        if release == LAST_RELEASE {
            assert_eq!(written, stored);
        }
    }
}
