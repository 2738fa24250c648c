//! The HTTP addresses of one cluster of `bellwether sweep`.

use std::io;
use std::sync::Arc;

use bellwether_env::task::Boxed;
use tokio::net::TcpListener;
use tokio::task::JoinSet;

use super::{RegistryAddress, control_token};
use crate::runner::{Servers, Setup};
use crate::service::ControlService;

const FREE_PORT: &str = "127.0.0.1:0";

/// Serves the control address on a free port, and the Schema Registry if the sweep has one. See [`Setup::serve`].
pub fn serve_job(service: Arc<ControlService>, setup: &Setup) -> Boxed<'_, io::Result<Servers>> {
    Box::pin(async move {
        let listener = TcpListener::bind(FREE_PORT).await?;
        let mut servers = Servers { control: listener.local_addr()?, direct_registry_url: None, tasks: JoinSet::new() };
        servers.tasks.spawn(service.clone().serve(listener, control_token()));
        if setup.schema_registry {
            // The service keeps the first URL, which is the application's.
            let listener = TcpListener::bind(FREE_PORT).await?;
            let (_, with_faults) = service.clone().schema_registry(listener, RegistryAddress::WithFaults)?;
            servers.tasks.spawn(with_faults);

            let listener = TcpListener::bind(FREE_PORT).await?;
            let (url, direct) = service.schema_registry(listener, RegistryAddress::Direct)?;
            servers.tasks.spawn(direct);
            servers.direct_registry_url = Some(url);
        }
        Ok(servers)
    })
}
