//! Faults on the requests to the Schema Registry.

use std::sync::Arc;

use bellwether_env::task::Boxed;
use bellwether_registry::Response;
use percent_encoding::percent_decode_str;
use serde_json::Value;
use tokio::time::Instant;

use super::armed::Claim;
use super::journal::shortened;
use super::{Action, Armed, RequestFault, Requests, When};
use crate::spelling::quote;

/// The registry's error code for a failure of its store.
pub(crate) const STORE_ERROR: u32 = 50001;

/// What faults know of a request to the registry.
pub(crate) struct RegistryRequest {
    pub method: String,
    /// The decoded parts of its path.
    pub path: Vec<String>,
    pub subject: Option<String>,
}

/// The part of a fault on the registry that a [`RequestFault`] lacks. A request must match everything that is set.
pub(crate) struct RegistryFault {
    pub method: Option<String>,
    pub subject: Option<String>,
    /// The start of the path.
    pub path: Option<String>,
    /// Replaces Kafka's code in [`Action::Error`].
    pub code: u32,
}

/// What a client gets instead of the registry's response.
#[derive(Clone, Copy)]
pub(crate) enum RegistryFailure {
    Error(u32),
    /// The connection closes.
    Drop,
}

fn segments(path: &str) -> Vec<String> {
    let parts = path.split('/').filter(|part| !part.is_empty());
    parts.map(|part| percent_decode_str(part).decode_utf8_lossy().into_owned()).collect()
}

impl RegistryRequest {
    pub(crate) fn new(method: &str, path_and_query: &str) -> RegistryRequest {
        let (path, query) = path_and_query.split_once('?').unwrap_or((path_and_query, ""));
        let path = segments(path);
        let in_path = path.iter().skip_while(|part| !["subjects", "config", "mode"].contains(&part.as_str())).nth(1);
        let in_query = form_urlencoded::parse(query.as_bytes()).find(|(name, _)| name == "subject");
        let subject = in_path.cloned().or(in_query.map(|(_, subject)| subject.into_owned()));
        RegistryRequest { method: method.to_owned(), path, subject }
    }

    /// The method and the path.
    fn line(&self) -> String {
        format!("{} /{}", self.method, self.path.join("/"))
    }
}

impl RegistryFault {
    fn matches(&self, request: &RegistryRequest) -> bool {
        self.method.as_ref().is_none_or(|method| *method == request.method)
            && (self.subject.is_none() || self.subject == request.subject)
            && self.path.as_ref().is_none_or(|start| request.path.starts_with(&segments(start)))
    }
}

impl Requests {
    pub(crate) fn add_on_registry(&self, id: u64, fault: RequestFault, details: RegistryFault) -> Arc<Armed> {
        let armed = Arc::new(Armed::new(id, fault));
        self.registry_faults.lock().push((armed.clone(), details));
        armed
    }

    /// Takes a request through the faults. It takes effect if `respond` is awaited. `None` closes the connection.
    pub(crate) async fn to_registry(
        &self,
        request: &RegistryRequest,
        respond: Boxed<'_, Response>,
    ) -> Option<Response> {
        let schedule = self.schedule.lock().clone();
        let swept = match schedule {
            Some(schedule) => schedule.at_registry(request).await,
            None => None,
        };
        let swept = |when| swept.filter(|(_, due)| *due == when).map(|(failure, _)| failure);
        let mut claims = self.claim_registry_faults(request);
        let mut failure = self.apply_to_registry(request, &mut claims, When::Before).await.or(swept(When::Before));
        let mut response = None;
        if failure.is_none() {
            response = Some(respond.await).inspect(|response| self.note_registry_response(request, response));
            failure = self.apply_to_registry(request, &mut claims, When::After).await.or(swept(When::After));
        }
        match failure {
            None => response,
            Some(RegistryFailure::Error(code)) => Some(Response::error(code, "Bellwether injected this error")),
            Some(RegistryFailure::Drop) => None,
        }
    }

    fn note_registry_response(&self, request: &RegistryRequest, response: &Response) {
        // Clients ask for a subject's own settings although it seldom has any, and tests delete what may not exist.
        let is_setting = request.path.first().is_some_and(|first| first == "config" || first == "mode");
        if response.status == 404 && (is_setting || request.method == "DELETE") {
            return;
        }
        let error = (response.status >= 400).then(|| serde_json::from_str::<Value>(&response.body).unwrap_or_default());
        let message = error.as_ref().map(|error| error.get("message").and_then(Value::as_str).unwrap_or_default());
        let (line, mut journal) = (request.line(), self.journal.lock());
        journal.activity.refusals.of_registry(
            &line,
            request.subject.as_deref(),
            message.map(|why| (response.status, why)),
        );
        if error.is_some() {
            journal.timeline.event(format!(
                "the Schema Registry refuses {} with {}",
                shortened(&line),
                response.status
            ));
        }
    }

    /// All matching delays, and then the oldest error or drop.
    fn claim_registry_faults(&self, request: &RegistryRequest) -> Vec<(Claim, u32)> {
        let (mut claims, mut ending) = (Vec::new(), None);
        for (armed, details) in self.registry_faults.lock().iter().filter(|(_, details)| details.matches(request)) {
            let claim = || armed.claim().map(|claim| (claim, details.code));
            match armed.fault.action {
                Action::Delay(..) => claims.extend(claim()),
                _ => ending = ending.or_else(claim),
            }
        }
        claims.extend(ending);
        claims
    }

    async fn apply_to_registry(
        &self,
        request: &RegistryRequest,
        claims: &mut [(Claim, u32)],
        when: When,
    ) -> Option<RegistryFailure> {
        for (claim, code) in claims {
            if claim.armed.fault.action.when() == when && claim.apply() {
                self.note(format!("the Schema Registry gets {} (fault {})", quote(&request.line()), claim.armed.id));
                match claim.armed.fault.action {
                    Action::Delay(time, _) => claim.armed.hold(Instant::now() + time).await,
                    Action::Error(..) => return Some(RegistryFailure::Error(*code)),
                    _ => return Some(RegistryFailure::Drop),
                }
            }
        }
        None
    }
}
