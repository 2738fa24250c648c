//! The address of the Schema Registry: beside a broker with its faults, or alone.

use std::io;
use std::net::{Ipv4Addr, Ipv6Addr, SocketAddr};
use std::sync::Arc;

use axum::body::to_bytes;
use axum::extract::{Request, State};
use axum::http::{StatusCode, header};
use axum::response::{IntoResponse as _, Response};
use axum::{Extension, Router};
use bellwether_env::task::Boxed;
use bellwether_registry::{self as registry, CONTENT_TYPE, MAX_BODY, Registry};
use tokio::net::TcpListener;

use super::guards::{Allowed, Guards};
use super::server::{self, Api, HangUp};
use crate::requests::RegistryRequest;
use crate::service::ControlService;

const API: Api = Api { max_body: |_| MAX_BODY, failure };

#[derive(Clone)]
enum Backend {
    Alone(Arc<Registry>),
    Broker { service: Arc<ControlService>, address: RegistryAddress },
}

/// Whether faults apply at an address of the Schema Registry.
#[derive(Clone, Copy, Debug)]
pub enum RegistryAddress {
    /// The address for applications.
    WithFaults,
    /// The address at which the test of a sweep checks its results.
    Direct,
}

/// Serves a registry without faults until the future is dropped.
pub fn serve_schema_registry(listener: TcpListener, registry: Arc<Registry>, allowed: Allowed) -> Boxed<'static, ()> {
    serve(listener, Backend::Alone(registry), allowed)
}

/// The URL at which programs on this machine reach a listener.
pub fn local_url(mut address: SocketAddr) -> String {
    if address.ip().is_unspecified() {
        address.set_ip(if address.is_ipv4() { Ipv4Addr::LOCALHOST.into() } else { Ipv6Addr::LOCALHOST.into() });
    }
    format!("http://{address}")
}

impl ControlService {
    /// Switches the Schema Registry on. Returns its URL, and a future that serves it until the future is dropped.
    pub fn schema_registry(
        self: Arc<Self>,
        listener: TcpListener,
        address: RegistryAddress,
    ) -> io::Result<(String, Boxed<'static, ()>)> {
        let url = local_url(listener.local_addr()?);
        self.registry_url.get_or_init(|| url.clone());
        let server = serve(listener, Backend::Broker { service: self.clone(), address }, Allowed::default());
        // Read the schemas of an earlier process at once. A reset must know their ids, even if the nodes are down by then.
        Ok((url, Box::pin(async move { tokio::join!(server, async { drop(self.registry.decoder().await) }).0 })))
    }
}

fn serve(listener: TcpListener, backend: Backend, allowed: Allowed) -> Boxed<'static, ()> {
    let routes = Router::new().fallback(respond).with_state(backend);
    Box::pin(server::serve(listener, routes, Guards::without_token(allowed), API))
}

async fn respond(State(backend): State<Backend>, request: Request) -> Response {
    let (head, body) = request.into_parts();
    // The server has read the body, and has checked its size.
    let body = to_bytes(body, MAX_BODY).await.unwrap_or_default();
    let (method, path) = (head.method.as_str(), head.uri.path_and_query().map_or("/", |path| path.as_str()));
    let (service, address) = match backend {
        Backend::Alone(registry) => return http(registry.respond(method, path, &body).await),
        Backend::Broker { service, address } => (service, address),
    };
    let response = service.unless_reset(async {
        let respond = Box::pin(service.registry.respond(method, path, &body));
        match address {
            RegistryAddress::WithFaults => {
                service.requests.to_registry(&RegistryRequest::new(method, path), respond).await
            }
            RegistryAddress::Direct => Some(respond.await),
        }
    });
    match response.await {
        Ok(Some(response)) => http(response),
        Ok(None) => Extension(HangUp).into_response(),
        Err(error) => failure(StatusCode::SERVICE_UNAVAILABLE, &error.to_string()),
    }
}

fn failure(status: StatusCode, reason: &str) -> Response {
    http(registry::Response::error(status.as_u16().into(), reason))
}

fn http(response: registry::Response) -> Response {
    let status = StatusCode::from_u16(response.status).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
    (status, [(header::CONTENT_TYPE, CONTENT_TYPE)], response.body).into_response()
}
