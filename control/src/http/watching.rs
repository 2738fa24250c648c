//! The routes for watching a cluster: the page, its files, and `/metrics`.

use std::sync::Arc;

use axum::Router;
use axum::extract::{RawQuery, State};
use axum::http::{StatusCode, header};
use axum::response::{Html, IntoResponse, Response};
use axum::routing::get;

use crate::error::Error;
use crate::metrics;
use crate::page;
use crate::service::ControlService;

/// Allows nothing inline and nothing from another origin.
const POLICY: &str = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; \
                      base-uri 'none'; form-action 'self'; frame-ancestors 'none'";

/// The page, its files, and `/metrics`. None of these routes changes anything.
pub(super) fn routes() -> Router<Arc<ControlService>> {
    let file = |media_type: &'static str, text: &'static str| get(([(header::CONTENT_TYPE, media_type)], text));
    Router::new()
        .route("/", get(show_page))
        .route("/page.css", file("text/css; charset=utf-8", page::STYLE))
        .route("/page.js", file("text/javascript; charset=utf-8", page::SCRIPT))
        .route("/icon.svg", file("image/svg+xml", page::ICON))
        .route("/metrics", get(scrape))
}

async fn scrape(State(service): State<Arc<ControlService>>) -> Result<Response, Error> {
    let (state, counters) = (service.admin.state().await, service.requests.counters());
    // With thousands of partitions, this would hold up a thread that also serves clients.
    let text = tokio::task::spawn_blocking(move || metrics::render(&state, &counters)).await;
    let text = text.map_err(|error| Error::Unavailable(format!("the metrics could not be written: {error}")))?;
    Ok(([(header::CONTENT_TYPE, metrics::CONTENT_TYPE)], text).into_response())
}

async fn show_page(State(service): State<Arc<ControlService>>, RawQuery(query): RawQuery) -> Response {
    let (document, error) = page::render(&service, &query.unwrap_or_default()).await;
    let status = error.map_or(StatusCode::OK, |error| error.into_response().status());
    (status, [(header::CONTENT_SECURITY_POLICY, POLICY)], Html(document)).into_response()
}
