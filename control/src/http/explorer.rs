//! Puts our guards in front of Stateright's Explorer, whose own server serves pages of any origin.

use std::io;
use std::net::SocketAddr;

use axum::Router;
use axum::extract::{Request, State};
use axum::http::{Method, StatusCode, Uri, header};
use axum::response::{IntoResponse as _, Response};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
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

/// With HTTP/1.0, the body is simply the rest of the stream. No request of the Explorer's page has a body.
async fn ask(explorer: SocketAddr, method: &Method, uri: &Uri) -> io::Result<(StatusCode, Vec<u8>)> {
    let (mut stream, mut response) = (TcpStream::connect(explorer).await?, Vec::new());
    stream.write_all(format!("{method} {uri} HTTP/1.0\r\nContent-Length: 0\r\n\r\n").as_bytes()).await?;
    stream.read_to_end(&mut response).await?;
    let status = response.split(|byte| *byte == b' ').nth(1).and_then(|code| StatusCode::from_bytes(code).ok());
    let head = response.windows(4).position(|end| end == b"\r\n\r\n");
    let (status, head) = status.zip(head).ok_or(io::ErrorKind::InvalidData)?;
    Ok((status, response.split_off(head + 4)))
}
