//! The routes of the control address.

pub(crate) mod explorer;
mod guards;
mod job;
mod registry;
mod server;
mod watching;

use std::sync::Arc;

use axum::body::Bytes;
use axum::extract::{DefaultBodyLimit, Request, State};
use axum::http::{Method, StatusCode, Uri, header};
use axum::middleware::map_request;
use axum::response::{IntoResponse, Response};
use axum::routing::{get, post};
use axum::{Extension, Router};
use bellwether_security::Secret;
use serde_json::{Value, json};
use tokio::net::TcpListener;

use crate::error::Error;
use crate::faults::finish;
use crate::fields::{self, KINDS, OFFSETS, POINT, RECORDS, REQUESTS, RESET, TIMELINE, TOPIC, WAITS};
use crate::service::ControlService;
use crate::spelling::{quote, unknown};
use crate::summary::ConnectionGuard;
use crate::sweep::Session;
use guards::Guards;
pub use guards::{Allowed, TOKEN_VARIABLE, control_token};
pub use job::serve_job;
pub use registry::{RegistryAddress, local_url, serve_schema_registry};
use server::ClientPort;

/// The paths and their methods, for error messages.
const PATHS: [(&str, &str); 20] = [
    ("/faults", "GET, POST or DELETE"),
    ("/faults/ID", "GET or DELETE"),
    ("/wait", "POST"),
    ("/topics", "POST"),
    ("/reset", "POST"),
    ("/offsets", "POST"),
    ("/points", "POST"),
    ("/sweep", "POST"),
    ("/sweep/next", "POST"),
    ("/verdict", "GET"),
    ("/application", "GET"),
    ("/timeline", "GET"),
    ("/warnings", "GET"),
    ("/state", "GET"),
    ("/records", "GET or POST"),
    ("/requests", "GET"),
    ("/acls", "GET"),
    ("/kinds", "GET"),
    ("/metrics", "GET"),
    ("/health", "GET"),
];

type Shared = State<Arc<ControlService>>;
type JsonResult = Result<Json, Error>;

struct Json(Value);

impl IntoResponse for Json {
    fn into_response(self) -> Response {
        ([(header::CONTENT_TYPE, "application/json")], format!("{}\n", self.0)).into_response()
    }
}

impl IntoResponse for Error {
    fn into_response(self) -> Response {
        let status = match self {
            Error::Invalid(_) => StatusCode::BAD_REQUEST,
            Error::NotFound(_) => StatusCode::NOT_FOUND,
            Error::Refused(_) => StatusCode::CONFLICT,
            Error::Unavailable(_) => StatusCode::SERVICE_UNAVAILABLE,
            Error::TimedOut(_) => StatusCode::GATEWAY_TIMEOUT,
        };
        failure(status, &self.to_string())
    }
}

fn failure(status: StatusCode, reason: &str) -> Response {
    (status, Json(json!({"error": reason}))).into_response()
}

impl ControlService {
    /// Serves HTTP until the future is dropped. With a token, each call must present it. Public host names must be
    /// listed in `BELLWETHER_CONTROL_HOSTS`.
    pub async fn serve(self: Arc<Self>, listener: TcpListener, token: Option<Secret>) {
        let is_reachable = listener.local_addr().is_ok_and(|own| !own.ip().to_canonical().is_loopback());
        if is_reachable && token.is_none() {
            tracing::warn!(
                "anybody who reaches the control address can read and delete all data, whatever the ACLs say: set {TOKEN_VARIABLE}"
            );
        }
        server::serve(listener, routes(self), Guards::new(token), server::CONTROL).await;
    }
}

fn routes(service: Arc<ControlService>) -> Router {
    let session = Arc::new(Session::new(service.clone()));
    Router::new()
        .route("/faults", get(list).post(inject).delete(clear_all))
        .route("/faults/{id}", get(show).delete(clear))
        .route("/wait", post(wait))
        .route("/topics", post(create_topic))
        .route("/reset", post(reset))
        .route("/offsets", post(reset_offsets))
        .route("/points", post(point))
        .route("/sweep", post(begin_sweep).with_state(session.clone()))
        .route("/sweep/next", post(continue_sweep).with_state(session))
        .route_layer(map_request(without_query))
        .route("/verdict", get(verdict))
        .route("/application", get(application))
        .route("/timeline", get(timeline))
        .route("/warnings", get(warnings))
        .route("/state", get(state))
        .route("/records", get(records).post(produce).layer(DefaultBodyLimit::disable()))
        .route("/requests", get(requests))
        .route("/acls", get(acls))
        .route("/kinds", get(|| async { Json(fields::catalogue()) }))
        .route("/health", get(health))
        .merge(watching::routes())
        .with_state(service)
        .method_not_allowed_fallback(wrong_method)
        .fallback(wrong_path)
}

/// `DELETE /faults?id=2` must not clear every fault.
async fn without_query(request: Request) -> Result<Request, Error> {
    if request.uri().query().is_some_and(|query| !query.is_empty()) {
        let advice = "fields go into a JSON body, and a fault's id into the path, as in /faults/2";
        return Err(Error::Invalid(format!("{} takes no query: {advice}", quote(request.uri().path()))));
    }
    Ok(request)
}

async fn list(State(service): Shared) -> Json {
    Json(json!({"faults": service.faults.all()}))
}

async fn show(State(service): Shared, uri: Uri) -> JsonResult {
    service.faults.get(fault_id(&uri)?).map(Json)
}

async fn inject(State(service): Shared, body: Bytes) -> JsonResult {
    let (kind, values) = fields::choose(KINDS, "kind", &body)?;
    service.change(|service| service.inject(kind, values)).await.map(Json)
}

async fn clear(State(service): Shared, uri: Uri) -> JsonResult {
    let id = fault_id(&uri)?;
    service.requests.note(format!("fault {id} is cleared"));
    finish(async move { service.faults.clear(id).await }).await.map(Json)
}

async fn clear_all(State(service): Shared, body: Bytes) -> JsonResult {
    if !fields::object(&body)?.is_empty() {
        return Err(Error::Invalid("DELETE /faults takes no fields; DELETE /faults/ID clears one fault".into()));
    }
    if !service.faults.all().is_empty() {
        service.requests.note("all faults are cleared".into());
    }
    finish(async move { service.faults.clear_all().await }).await.map(Json)
}

async fn wait(State(service): Shared, body: Bytes) -> JsonResult {
    let (condition, values) = fields::choose(WAITS, "until", &body)?;
    service.wait(condition, values).await.map(Json)
}

async fn create_topic(State(service): Shared, body: Bytes) -> JsonResult {
    let values = TOPIC.check(fields::object(&body)?)?;
    service.change(|service| service.create_topic(values)).await.map(Json)
}

async fn reset(State(service): Shared, body: Bytes) -> JsonResult {
    service.reset(RESET.check(fields::object(&body)?)?).await.map(Json)
}

async fn verdict(State(service): Shared) -> JsonResult {
    service.verdict().await.map(Json)
}

async fn application(State(service): Shared) -> JsonResult {
    service.application().await.map(Json)
}

async fn timeline(State(service): Shared, uri: Uri) -> JsonResult {
    let since_ms = TIMELINE.check_query(uri.query().unwrap_or_default())?.get("since_ms");
    Ok(Json(service.timeline(since_ms.unwrap_or(0)).await))
}

async fn point(State(service): Shared, Extension(ClientPort(port)): Extension<ClientPort>, body: Bytes) -> JsonResult {
    let name = POINT.check(fields::object(&body)?)?.need("name")?;
    // The server drops this future, and with it the guard, when the client closes the connection.
    let open = ConnectionGuard::of_port(port);
    let connection = open.0.clone();
    // The fault may kill the caller, and must run to its end all the same.
    let response = finish(async move { service.point(name, connection).await }).await;
    if open.0.is_abandoned() { std::future::pending().await } else { response.map(Json) }
}

async fn begin_sweep(State(session): State<Arc<Session>>, body: Bytes) -> JsonResult {
    finish(async move { session.begin(&body).await }).await.map(Json)
}

async fn continue_sweep(State(session): State<Arc<Session>>, body: Bytes) -> JsonResult {
    finish(async move { session.next(&body).await }).await.map(Json)
}

async fn warnings(State(service): Shared) -> Json {
    Json(json!({"warnings": service.warnings()}))
}

async fn state(State(service): Shared) -> Json {
    Json(json!(service.admin.state().await))
}

async fn records(State(service): Shared, uri: Uri) -> JsonResult {
    let query = uri.query().unwrap_or_default();
    // An empty parameter counts as absent, so every record would match.
    if query.split('&').any(|pair| pair == "key=") {
        return Err(Error::Invalid("'key' cannot be empty".into()));
    }
    service.records(&RECORDS.check_query(query)?).await.map(Json)
}

async fn produce(State(service): Shared, body: Bytes) -> JsonResult {
    service.change(|service| async move { service.produce(&body).await }).await.map(Json)
}

async fn reset_offsets(State(service): Shared, body: Bytes) -> JsonResult {
    let values = OFFSETS.check(fields::object(&body)?)?;
    service.change(|service| async move { service.reset_offsets(&values).await }).await.map(Json)
}

async fn requests(State(service): Shared, uri: Uri) -> JsonResult {
    let after = REQUESTS.check_query(uri.query().unwrap_or_default())?.get("after");
    Ok(Json(json!({"requests": service.requests.log(after.unwrap_or(0))})))
}

async fn acls(State(service): Shared) -> JsonResult {
    let (acls, is_complete) = service.requests.permissions.least(false)?;
    let warning = (!is_complete)
        .then_some("The list is incomplete: there were too many permissions, or names that are too long.");
    Ok(Json(json!({"acls": acls, "complete": is_complete, "warnings": warning.as_slice()})))
}

async fn health(State(service): Shared) -> JsonResult {
    service.health().map(Json)
}

async fn wrong_method(method: Method, uri: Uri) -> Response {
    let path = if uri.path().starts_with("/faults/") { "/faults/ID" } else { uri.path() };
    let methods = PATHS.iter().find(|(known, _)| *known == path).map_or("GET", |(_, methods)| methods);
    failure(StatusCode::METHOD_NOT_ALLOWED, &format!("{path} takes {methods}, not {}", quote(method.as_str())))
}

async fn wrong_path(uri: Uri) -> Error {
    Error::NotFound(unknown("path", uri.path(), PATHS.map(|(path, _)| path)))
}

fn fault_id(uri: &Uri) -> Result<u64, Error> {
    let id = uri.path().rsplit('/').next().unwrap_or_default();
    id.parse().map_err(|_| Error::Invalid(format!("a fault's id is a whole number, not {}", quote(id))))
}
