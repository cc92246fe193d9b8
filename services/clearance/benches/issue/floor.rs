//! Baseline: writes the same rows without the service, in large durable commits, and makes the same number of bare signatures.

use sqlx::{Executor as _, Row as _, TypeInfo as _, ValueRef as _};
use tongguan_certificate::{Algorithm, Digest, FileKey, Signer as _};
use tongguan_storage::{Column, Database, On, PushRows as _, Sqlite, begin, build_query, commit};

/// Certificates per commit, as the worker claims them.
const COMMIT: usize = 256;

/// Tables that certifying a case writes: the statements that read the rows afterwards, and those that write them.
const TABLES: [(&str, &str); 6] = [
    (
        "select * from certificates order by id",
        "insert into certificates ",
    ),
    (
        "select * from log_entries order by log_index",
        "insert into log_entries ",
    ),
    (
        "select * from case_events where kind = 'CERTIFIED' order by case_id",
        "insert into case_events ",
    ),
    (
        "select * from outbox where payload like '%certificate%' order by seq",
        "insert into outbox ",
    ),
    (
        "select tenant_id, id, state, version, body, updated_at from cases order by id",
        "update cases set state = v.column3, version = v.column4, body = v.column5, updated_at = v.column6 from (",
    ),
    (
        "select tenant_id, case_id, due_at from case_work order by case_id",
        "update case_work set due_at = v.column3, lease_owner = null, lease_until = null from (",
    ),
];
/// End of an update statement, after its rows.
const OF_CASES: &str = ") as v where cases.tenant_id = v.column1 and cases.id = v.column2";
const OF_WORK: &str =
    ") as v where case_work.tenant_id = v.column1 and case_work.case_id = v.column2";

/// Undoes all writes.
const UNDO: &str = "
    delete from certificates;
    delete from log_entries;
    delete from case_events where kind = 'CERTIFIED';
    delete from outbox where payload like '%certificate%';
    update cases set state = 'LICENSED';";

/// The values of one column.
pub(crate) enum ColumnValues {
    Int(Vec<Option<i64>>),
    Text(Vec<String>),
    Bytes(Vec<Vec<u8>>),
}

impl ColumnValues {
    fn read(rows: &[<Sqlite as sqlx::Database>::Row], column: usize) -> Self {
        let kind = |row: &<Sqlite as sqlx::Database>::Row| {
            let value = row.try_get_raw(column).unwrap();
            (!value.is_null()).then(|| value.type_info().name().to_owned())
        };
        match rows.iter().find_map(kind).as_deref() {
            Some("TEXT") => Self::Text(rows.iter().map(|row| row.get(column)).collect()),
            Some("BLOB") => Self::Bytes(rows.iter().map(|row| row.get(column)).collect()),
            // In a column without values, NULL fits any type.
            _ => Self::Int(rows.iter().map(|row| row.get(column)).collect()),
        }
    }

    fn column(&self) -> Column<'_> {
        match self {
            Self::Int(values) => Column::Int(values.clone()),
            Self::Text(values) => Column::text(values.iter().map(String::as_str)),
            Self::Bytes(values) => Column::Bytes(values.iter().map(Vec::as_slice).collect()),
        }
    }
}

/// One statement: how it begins, and its rows.
pub(crate) type Written = (&'static str, Vec<ColumnValues>);

/// Removes the rows that certifying wrote from a database; returns them, grouped by commit.
pub(crate) async fn take_written_rows(done: &Database) -> Vec<Vec<Written>> {
    let On::Sqlite(pool) = done else {
        panic!("the floor is measured on SQLite")
    };
    let mut commits: Vec<Vec<Written>> = Vec::new();
    for (read, write) in TABLES {
        let rows = sqlx::query(read).fetch_all(pool).await.unwrap();
        assert!(!rows.is_empty(), "the baseline lacks rows: {read}");
        for (place, rows) in rows.chunks(COMMIT).enumerate() {
            let columns = 0..rows[0].len();
            let values = columns
                .map(|column| ColumnValues::read(rows, column))
                .collect();
            if commits.len() <= place {
                commits.push(Vec::new());
            }
            commits[place].push((write, values));
        }
    }
    pool.execute(UNDO).await.unwrap();
    commits
}

/// Makes one signature per certificate, and writes the rows of all commits.
pub(crate) async fn measure_baseline(db: &Database, certificates: usize, commits: &[Vec<Written>]) {
    let key = FileKey::generate(Algorithm::Es256).unwrap();
    for number in 0..certificates {
        let _signature = key.sign(&Digest::of(&number.to_be_bytes()).0).unwrap();
    }
    for written in commits {
        let mut tx = begin(db).await.unwrap();
        for (write, values) in written {
            build_query!(&mut tx, *write, |query| {
                query.push_rows(values.iter().map(ColumnValues::column).collect());
                if write.starts_with("update cases") {
                    query.push(OF_CASES);
                } else if write.starts_with("update") {
                    query.push(OF_WORK);
                }
            })
            .unwrap();
        }
        commit(tx).await.unwrap();
    }
}
