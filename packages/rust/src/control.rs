//! One call to a control address.

use std::future::poll_fn;
use std::sync::{Arc, Mutex, PoisonError, mpsc};
use std::task::{Poll, Waker};
use std::time::Duration;

use serde_json::Value;

use crate::Error;

/// The broker limits each call itself. This timeout only matters if its process is frozen.
const RESPOND_WITHIN: Duration = Duration::from_secs(120);

pub(crate) fn refusal(status: u16, text: &str) -> Error {
    let json = serde_json::from_str::<Value>(text).unwrap_or_default();
    Error::Control { status, message: json["error"].as_str().unwrap_or(text).to_owned() }
}

/// Each call has its own connection, so a wait blocks no other thread.
pub(crate) fn exchange(
    control: &str,
    token: Option<&str>,
    method: &str,
    path: &str,
    body: Option<Value>,
) -> Result<(u16, String), ureq::Error> {
    let in_query = path.rsplit_once("&timeout_ms=").and_then(|(_, ms)| ms.parse().ok());
    let wait =
        Duration::from_millis(body.as_ref().and_then(|body| body["timeout_ms"].as_u64()).or(in_query).unwrap_or(0));
    let config = ureq::Agent::config_builder().proxy(None).http_status_as_error(false);
    let agent = config.timeout_global(Some(RESPOND_WITHIN + wait)).build().new_agent();
    let mut request = ureq::http::Request::builder().method(method).uri(format!("http://{control}{path}"));
    if let Some(token) = token {
        request = request.header("Authorization", format!("Bearer {token}"));
    }
    let mut response = match body {
        Some(body) => agent.run(request.header("Content-Type", "application/json").body(body.to_string())?),
        None => agent.run(request.body(())?),
    }?;
    Ok((response.status().as_u16(), response.body_mut().with_config().read_to_string()?))
}

/// Does blocking work in a thread of its own, for any runtime.
pub(crate) async fn in_thread<T: Send + 'static>(work: impl FnOnce() -> T + Send + 'static) -> T {
    let (own, (sender, result)) = (Arc::new(Mutex::new(Waker::noop().clone())), mpsc::channel());
    let waker = own.clone();
    std::thread::spawn(move || {
        let _ = sender.send(work());
        waker.lock().unwrap_or_else(PoisonError::into_inner).wake_by_ref();
    });
    poll_fn(move |context| {
        own.lock().unwrap_or_else(PoisonError::into_inner).clone_from(context.waker());
        result.try_recv().map_or(Poll::Pending, Poll::Ready)
    })
    .await
}
