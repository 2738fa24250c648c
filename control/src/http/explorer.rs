//! Puts our guards in front of Stateright's Explorer, whose own server serves pages of any origin.

use std::net::SocketAddr;

use axum::Router;
use axum::body::{Body, Bytes, to_bytes};
use axum::extract::{Request, State};
use axum::http::{Method, StatusCode, Uri, header};
use axum::response::{IntoResponse as _, Response};
use hyper::client::conn::http1;
use hyper_util::rt::TokioIo;
use tokio::net::{TcpListener, TcpStream};

use super::guards::{Allowed, Guards};
use super::{failure, server};

/// Forwards requests to `explorer`, except those from another origin, until the future is dropped.
pub async fn guard_explorer(listener: TcpListener, explorer: SocketAddr) {
    let guards = Guards::without_token(Allowed::default());
    server::serve(listener, Router::new().fallback(forward).with_state(explorer), guards, server::CONTROL).await;
}

async fn forward(State(explorer): State<SocketAddr>, request: Request) -> Response {
    let (head, _) = request.into_parts();
    let (status, body) = match ask(explorer, &head.method, &head.uri).await {
        Ok(response) => response,
        Err(error) => return failure(StatusCode::BAD_GATEWAY, &format!("the Explorer does not respond: {error}")),
    };
    // The Explorer sends no content types, and our headers forbid browsers to guess them.
    let kind = match head.uri.path() {
        "/" => "text/html; charset=utf-8",
        path if path.ends_with(".css") => "text/css",
        path if path.ends_with(".js") => "text/javascript",
        _ if status.is_success() => "application/json",
        _ => "text/plain",
    };
    (status, [(header::CONTENT_TYPE, kind), (header::CONTENT_SECURITY_POLICY, "frame-ancestors 'none'")], body)
        .into_response()
}

/// No request of the Explorer's page has a body.
async fn ask(explorer: SocketAddr, method: &Method, uri: &Uri) -> anyhow::Result<(StatusCode, Bytes)> {
    let stream = TcpStream::connect(explorer).await?;
    let (mut sender, connection) = http1::handshake(TokioIo::new(stream)).await?;
    tokio::spawn(connection);
    let request = Request::builder().method(method).uri(uri);
    let request = request.header(header::HOST, explorer.to_string()).header(header::CONTENT_LENGTH, 0);
    let response = sender.send_request(request.body(Body::empty())?).await?;
    let status = response.status();
    Ok((status, to_bytes(Body::new(response.into_body()), usize::MAX).await?))
}
