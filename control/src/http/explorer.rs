//! Serves the page of `bellwether explore`, behind the guards of a control address.

use axum::Router;
use axum::extract::RawQuery;
use axum::http::{StatusCode, header};
use axum::response::{Html, IntoResponse as _};
use axum::routing::get;
use tokio::net::TcpListener;

use super::guards::{Allowed, Guards};
use super::{failure, server};

const POLICY: &str = "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'";

/// Serves the page that `render` returns for each query, until the future is dropped. An error of `render` says what is
/// wrong with the query.
pub async fn serve_explorer<F>(listener: TcpListener, render: F)
where
    F: Fn(&str) -> Result<String, String> + Clone + Send + Sync + 'static,
{
    let show = move |RawQuery(query): RawQuery| async move {
        match render(&query.unwrap_or_default()) {
            Ok(page) => ([(header::CONTENT_SECURITY_POLICY, POLICY)], Html(page)).into_response(),
            Err(why) => failure(StatusCode::NOT_FOUND, &why),
        }
    };
    let guards = Guards::without_token(Allowed::default());
    server::serve(listener, Router::new().route("/", get(show)), guards, server::CONTROL).await;
}
