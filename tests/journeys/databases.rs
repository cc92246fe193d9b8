//! Runs a journey on SQLite and on PostgreSQL.

use tongguan::Settings;
use tongguan_testkit::databases::postgres_url;

use crate::split_suite::set_all_databases;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Engine {
    Sqlite,
    Postgres,
}

tokio::task_local! {
    static ENGINE: Engine;
}

/// Runs a journey whose `Platform` stores its data in this engine.
pub(crate) async fn on_platform(engine: Engine, journey: impl AsyncFnOnce()) {
    Box::pin(ENGINE.scope(engine, journey())).await;
}

impl Engine {
    /// SQLite, unless [`on_platform`] runs the journey.
    pub(crate) fn of_platform() -> Self {
        ENGINE.try_get().unwrap_or(Self::Sqlite)
    }

    /// Gives each service of these settings an empty database of this engine.
    pub(crate) async fn configure(self, settings: &mut Settings) {
        if self == Self::Postgres {
            set_all_databases(settings, async |_| postgres_url().await).await;
        }
    }
}

/// Declares a test of each journey for each engine. `$run` sets up an installation, and passes it to the journey.
macro_rules! on_both_databases {
    ($run:path; $($name:ident),+ $(,)?) => {
        mod sqlite {
            $(#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
            async fn $name() {
                Box::pin($run(crate::databases::Engine::Sqlite, super::$name)).await;
            })+
        }
        mod postgres {
            $(#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
            #[ignore = "needs a PostgreSQL cluster: tests/run all starts one"]
            async fn $name() {
                Box::pin($run(crate::databases::Engine::Postgres, super::$name)).await;
            })+
        }
    };
}
