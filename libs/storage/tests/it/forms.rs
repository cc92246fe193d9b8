//! Records stored in each format, side by side.

use std::collections::BTreeMap;

use serde_json::{Value, json};
use sqlx::types::Json;
use tongguan_storage::{
    Column, Database, Dictionary, On, Packed, PushRows as _, RecordColumns, build_query,
    decode_record, execute, on, records, transaction,
};
use tongguan_testkit::on_every_database;
use uuid::Uuid;

on_every_database! { crate::fixtures::migrations();
    records_in_every_storage_format_can_be_read_and_shown_as_json,
}

async fn records_in_every_storage_format_can_be_read_and_shown_as_json(db: Database) {
    let create = match &db {
        On::Sqlite(_) => "create table papers (id blob not null, body text not null, packed blob)",
        On::Postgres(_) => {
            "create table papers (id uuid not null, body jsonb not null, packed bytea)"
        }
    };
    execute!(&db, |pool| sqlx::query(create).execute(pool)).unwrap();
    let ids = [1, 2, 3].map(Uuid::from_u128);
    let papers = ids.map(|id| json!({ "owner": "新疆霍城", "of": id, "pages": [1, 2.5] }));
    let packed = |dictionary, paper| RecordColumns::encode_many(dictionary, [paper].into_iter());
    let formats = [
        [
            Column::Json(vec![papers[0].to_string().into()]),
            Column::MaybeBytes(vec![None]),
        ],
        packed(Dictionary::General, &papers[1]).unwrap(),
        packed(Dictionary::Papers, &papers[2]).unwrap(),
    ];
    for (id, columns) in ids.iter().zip(formats) {
        let written: tongguan_storage::Result<u64> =
            transaction!(db, tongguan_storage::Error, |tx| {
                build_query!(
                    &mut *tx,
                    "insert into papers (id, body, packed) ",
                    |query| {
                        let mut row = vec![Column::Uuid(vec![*id])];
                        row.extend(columns.clone());
                        query.push_rows(row);
                    }
                )
            });
        written.unwrap();
    }
    type Row = (Uuid, Option<Json<Value>>, Option<Packed<Value>>);
    const READ: &str = "select id, case when packed is null then body end, packed from papers";
    let rows: Vec<Row> = on!(&db, |pool| sqlx::query_as(READ).fetch_all(pool).await).unwrap();
    let read = rows
        .into_iter()
        .map(|(id, text, packed)| (id, decode_record(text, packed).unwrap()));
    let expected: BTreeMap<Uuid, Value> = ids.into_iter().zip(papers.clone()).collect();
    assert_eq!(read.collect::<BTreeMap<_, _>>(), expected);

    for (id, paper) in ids.iter().zip(&papers) {
        let id = id.to_string();
        let shown = records::find_rows(&db, "papers", &id)
            .await
            .unwrap()
            .unwrap();
        assert_eq!(shown, [json!({ "id": id, "body": paper })]);
    }
    let none = records::find_rows(&db, "papers", "nobody").await.unwrap();
    assert_eq!(none, Some(Vec::new()));
    assert_eq!(records::find_rows(&db, "no_such", "x").await.unwrap(), None);
}
