//! The page at the control address. All HTML is rendered here, where maud escapes it; the script only swaps it in.

mod brokers;
mod faults;
mod groups;
mod layout;
mod parts;
mod place;
mod records;
mod requests;
mod topics;
mod verdict;

use std::sync::Arc;

use axum::Router;
use axum::extract::{RawQuery, State};
use axum::http::{StatusCode, header};
use axum::response::{Html, IntoResponse, Response};
use axum::routing::get;
use maud::{Markup, html};
use serde_json::Value;

use crate::{Door, Error, NodeView, admin, metrics};
use parts::{heading, known, link, name, number, visible};
use place::{Place, View};

/// Allows nothing inline and nothing from another origin.
const POLICY: &str = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; \
                      base-uri 'none'; form-action 'self'; frame-ancestors 'none'";

/// The page, its files, and `/metrics`. None of these routes changes anything.
pub fn routes() -> Router<Arc<Door>> {
    let file = |media_type: &'static str, text: &'static str| get(([(header::CONTENT_TYPE, media_type)], text));
    Router::new()
        .route("/", get(page))
        .route("/page.css", file("text/css; charset=utf-8", include_str!("page/assets/page.css")))
        .route("/page.js", file("text/javascript; charset=utf-8", include_str!("page/assets/page.js")))
        .route("/icon.svg", file("image/svg+xml", include_str!("page/assets/icon.svg")))
        .route("/metrics", get(scrape))
}

async fn scrape(State(door): State<Arc<Door>>) -> Result<Response, Error> {
    let (state, counters) = (door.admin.state().await, door.requests.counters());
    // With thousands of partitions, this would hold up a thread that also serves clients.
    let text = tokio::task::spawn_blocking(move || metrics::render(&state, &counters)).await;
    let text = text.map_err(|error| Error::Unavailable(format!("the metrics could not be written: {error}")))?;
    Ok(([(header::CONTENT_TYPE, metrics::CONTENT_TYPE)], text).into_response())
}

async fn page(State(door): State<Arc<Door>>, RawQuery(query): RawQuery) -> Response {
    let place = Place::parse(&query.unwrap_or_default());
    let (view, status) = match view(&door, &place).await {
        Ok(view) => (view, StatusCode::OK),
        Err(error) => (failure(&error), error.into_response().status()),
    };
    let document = layout::document(&place, view, door.faults.all());
    (status, [(header::CONTENT_SECURITY_POLICY, POLICY)], Html(document.into_string())).into_response()
}

async fn view(door: &Door, place: &Place) -> Result<Markup, Error> {
    let admin = &door.admin;
    match place.view()? {
        View::Cluster => Ok(cluster(place, &admin.state().await, &admin.controllers(), &door.faults.all())),
        View::Broker(id) => brokers::view(place, &admin.state().await, &door.faults.all(), id),
        View::Topic(topic) => {
            topics::view(place, &admin.state().await, topic, &admin.settings(topic).await.unwrap_or_default())
        }
        View::Records(topic, from) => Ok(records::of_topic(place, topic, admin.window(topic, from).await?)),
        View::Partition(topic, index) => Ok(records::view(place, admin.records(topic, index, records::LIMIT).await?)),
        View::Group(id) => groups::view(place, &admin.state().await, id),
        View::Requests => {
            Ok(requests::view(place, door.requests.log(0), door.requests.permissions.least(true).unwrap_or_default().0))
        }
        View::Verdict => match door.verdict().await {
            Ok(verdict) => Ok(verdict::view(place, &verdict)),
            Err(error) => {
                Ok(verdict::of_application(place, &door.application().await.map_err(|_| error.clone())?, &error))
            }
        },
    }
}

fn cluster(place: &Place, state: &admin::State, controllers: &[NodeView], faults: &[Value]) -> Markup {
    let answers = state.brokers.iter().any(|broker| broker.answers);
    let addresses = html! {
        @for (at, broker) in state.brokers.iter().enumerate() { @if at > 0 { "," wbr; } (broker.address) }
    };
    let partitions: usize = state.topics.iter().map(|topic| topic.partitions.len()).sum();
    let facts = [
        ("Bootstrap servers", html! { code { (addresses) } }),
        ("Cluster id", html! { code { (known(state.cluster_id.as_deref().map(name))) } }),
        ("Partitions", known(answers.then(|| number(partitions)))),
    ];
    html! {
        (heading("Cluster", html! {}, &facts))
        (brokers::table(place, state, faults))
        @if !controllers.is_empty() { (brokers::controllers(place, controllers)) }
        @if answers {
            (topics::table(place, state))
            (groups::table(place, state))
        } @else {
            p.note.warn { "No broker answers, so topics and groups are unknown. Start one, or clear the faults." }
        }
    }
}

fn failure(error: &Error) -> Markup {
    let title = match error {
        Error::Invalid(_) => "Invalid address",
        Error::NotFound(_) => "Not found",
        Error::Refused(_) => "Not available",
        Error::Unavailable(_) | Error::TimedOut(_) => "Waiting for the cluster",
    };
    html! {
        h1 { (title) }
        p.note.warn.sentence { (visible(&error.to_string())) }
        p { (link(&Place::default(), "Back to the cluster")) }
    }
}
