//! An office whose registry can be taken away.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use tongguan::start::StartedSuite;
use tongguan::{Role, Settings};
use tongguan_rpc::{Body, Tasks, remote};
use tongguan_runtime::Shutdown;
use tonic::Status;
use tonic::transport::server::{Server, TcpIncoming};
use tower::{ServiceExt, service_fn};

use super::office::Office;
use super::wrong_clock::office_computer;
use crate::test_server::TestServer;

/// A registry behind a proxy, which refuses its calls during an outage.
pub(super) struct FlakyRegistry {
    /// The settings with which the office reaches this registry.
    pub(super) office_settings: Settings,
    is_down: Arc<AtomicBool>,
    shutdown: Shutdown,
    tasks: Tasks,
}

impl FlakyRegistry {
    pub(super) async fn open_office(mut settings: Settings) -> (Office, Self) {
        let world = office_computer();
        let started = Box::pin(StartedSuite::start(
            settings.clone(),
            &[Role::Registry],
            world.clone(),
            None,
        ))
        .await
        .unwrap();
        let channel = remote(&format!("http://{}", started.process.address())).unwrap();
        let incoming = TcpIncoming::bind(([127, 0, 0, 1], 0).into())
            .unwrap()
            .with_nodelay(Some(true));
        settings.registry.address = format!("http://{}", incoming.local_addr().unwrap());
        let registry = Self {
            office_settings: settings.clone(),
            is_down: Arc::default(),
            shutdown: started.process.shutdown.clone(),
            tasks: Tasks::new(),
        };
        registry.tasks.spawn(
            "registry",
            async move { started.serve(None).await.unwrap() },
        );

        let is_down = registry.is_down.clone();
        let proxy = service_fn(move |request: http::Request<Body>| {
            let is_refused =
                is_down.load(Ordering::SeqCst) && request.uri().path().starts_with("/tongguan.");
            let channel = channel.clone();
            async move {
                if is_refused {
                    return Ok(Status::unavailable("the registry is down").into_http());
                }
                channel.oneshot(request).await
            }
        });
        let stopping = registry.tasks.stopping();
        registry.tasks.spawn("proxy", async move {
            stopping
                .run_until_cancelled(Server::builder().serve_with_incoming(proxy, incoming))
                .await;
        });

        let server = Box::pin(TestServer::start_in(world, settings, &[]))
            .await
            .unwrap();
        let office = Office::open_on(server).await;
        office.complete_for_invoices().await;
        (office, registry)
    }

    pub(super) async fn while_down<T>(&self, work: impl Future<Output = T>) -> T {
        self.is_down.store(true, Ordering::SeqCst);
        let output = work.await;
        self.is_down.store(false, Ordering::SeqCst);
        output
    }

    pub(super) async fn stop(self) {
        self.shutdown.stop();
        self.tasks.stop().await;
    }
}
