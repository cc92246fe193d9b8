//! Answers probes while a process waits for something without which it cannot start.

use crate::{AdminService, Error, Health, Server, ServerConfig, Shutdown};

/// Serves the operators' port until `wait` ends. The process is alive meanwhile, so that no orchestrator restarts it. It is
/// ready only as `health` says, which also holds the reason.
pub(crate) async fn serve_admin_while(
    config: &ServerConfig,
    health: Health,
    wait: impl Future<Output = ()>,
) -> Result<(), Error> {
    let server = Server::bind(config).await?;
    let admin = AdminService::new(health, None);
    let shutdown = Shutdown::new();

    let wait_and_stop = async {
        wait.await;
        shutdown.abandon();
    };
    tokio::join!(
        Box::pin(server.serve(admin, shutdown.clone())),
        wait_and_stop
    );
    Ok(())
}
