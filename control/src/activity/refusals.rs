//! The requests and connections that were refused, and whether the same request succeeded later.

use bellwether_wire::tree::Struct;
use bellwether_wire::{ApiKey, ResponseError, batch};

use super::now_ms;
use crate::summary::{PartitionSummary, RequestSummary};

/// The most refusals that are kept. Those that a client has got over make room first.
const MAX_REFUSALS: usize = 50;
/// The characters that are kept of a message.
const MAX_MESSAGE: usize = 300;

#[derive(Clone, Default)]
pub(crate) struct Refusals(pub Vec<Refusal>);

/// One refusal, with its repeats.
#[derive(Clone)]
pub(crate) struct Refusal {
    pub what: Refused,
    /// The message in the response.
    pub message: Option<String>,
    /// The id of the fault that caused it.
    pub fault: Option<u64>,
    /// For Produce, the batch's size in bytes and its number of records.
    pub batch: Option<(usize, i32)>,
    pub times: u64,
    pub first_ms: u64,
    pub last_ms: u64,
    /// Whether the same request has succeeded since.
    pub is_overcome: bool,
}

#[derive(Clone, PartialEq, Eq)]
pub(crate) enum Refused {
    /// `about` is a topic, a group or a transactional id, or empty.
    Request { client: String, api: ApiKey, about: String, error: ResponseError },
    /// With the reason, as a clause.
    Connection(String),
    /// A request to the Schema Registry. `request` has the method and the path.
    Schema { request: String, subject: Option<String>, status: u16 },
}

impl Refusal {
    pub(crate) fn is_retriable(&self) -> bool {
        !matches!(self.what, Refused::Request { error, .. } if !error.is_retriable())
    }
}

/// Whether an error is part of a protocol's normal course.
fn is_routine(api: ApiKey, error: ResponseError) -> bool {
    use ResponseError::{
        ConcurrentTransactions, IllegalGeneration, MemberIdRequired, RebalanceInProgress, UnknownMemberId,
    };
    match api {
        ApiKey::ApiVersions | ApiKey::GetTelemetrySubscriptions | ApiKey::PushTelemetry | ApiKey::LeaveGroup => true,
        ApiKey::JoinGroup | ApiKey::SyncGroup | ApiKey::Heartbeat | ApiKey::ConsumerGroupHeartbeat => {
            matches!(error, MemberIdRequired | RebalanceInProgress | UnknownMemberId | IllegalGeneration)
        }
        _ => error == ConcurrentTransactions,
    }
}

/// The first error message in a response.
fn message_in(fields: &Struct) -> Option<&str> {
    let lists = ["topics", "responses", "partition_responses", "results", "coordinators"];
    let own = fields.text("error_message").filter(|message| !message.is_empty());
    own.or_else(|| lists.into_iter().flat_map(|list| fields.structs(list)).find_map(message_in))
}

fn batch_of(row: &PartitionSummary) -> Option<(usize, i32)> {
    batch::parse_header(row.batches.first()?).ok().map(|header| (header.size(), header.record_count))
}

impl Refusals {
    pub(super) fn responded(&mut self, summary: &RequestSummary, response: &Struct, fault: Option<u64>, now: u64) {
        let (api, errors) = (summary.api, summary.reported_errors.as_deref().unwrap_or_default());
        let is_waiting = |refusal: &Refusal| {
            !refusal.is_overcome && matches!(refusal.what, Refused::Request { api: refused, .. } if refused == api)
        };
        if errors.is_empty() && !self.0.iter().any(is_waiting) {
            return;
        }
        let mut note = |about: &str, code: i16, message: Option<&str>, batch| {
            let Some(error) = ResponseError::try_from_code(code) else { return self.overcome(summary, about) };
            if !is_routine(api, error) {
                let what = Refused::Request { client: summary.client.clone(), api, about: about.to_owned(), error };
                self.add(what, message, (fault, batch), now);
            }
        };
        // Successes come first, so that one partition's success does not hide another's error.
        if matches!(api, ApiKey::Produce | ApiKey::Fetch) && !summary.rows.is_empty() {
            let mut rows = Vec::from_iter(summary.rows.values().filter(|row| !row.topic.is_empty()));
            rows.sort_by_key(|row| row.reported_error.is_some_and(|code| code != 0));
            for row in rows {
                note(&row.topic, row.reported_error.unwrap_or(0), message_in(response), batch_of(row));
            }
        } else if matches!(api, ApiKey::Metadata | ApiKey::CreateTopics) {
            for topic in response.structs("topics") {
                let code = topic.int("error_code").unwrap_or(0) as i16;
                note(topic.text("name").unwrap_or_default(), code, topic.text("error_message"), None);
            }
        } else {
            let about = summary.group.iter().chain(&summary.transaction).chain(&summary.topics).next();
            for code in errors.iter().copied().chain(errors.is_empty().then_some(0)) {
                note(about.map_or("", String::as_str), code, message_in(response), None);
            }
        }
    }

    /// Notes that a request about this topic, group or transaction has succeeded.
    pub(crate) fn overcome(&mut self, summary: &RequestSummary, subject: &str) {
        for refusal in &mut self.0 {
            refusal.is_overcome |= matches!(&refusal.what, Refused::Request { client, api, about, .. }
                if (client, *api, about.as_str()) == (&summary.client, summary.api, subject));
        }
    }

    /// Notes that the broker has closed a connection before it served a request.
    pub(crate) fn of_connection(&mut self, why: &str) {
        self.add(Refused::Connection(why.chars().take(MAX_MESSAGE).collect()), None, (None, None), now_ms());
    }

    /// Notes a response of the Schema Registry. `error` has the status and the message, unless the request succeeded.
    pub(crate) fn of_registry(&mut self, request: &str, subject: Option<&str>, error: Option<(u16, &str)>) {
        let short = |text: &str| String::from_iter(text.chars().take(MAX_MESSAGE));
        let (request, subject) = (short(request), subject.map(short));
        if let Some((status, message)) = error {
            return self.add(Refused::Schema { request, subject, status }, Some(message), (None, None), now_ms());
        }
        // A client may look a schema up in vain, and then register it. An incompatible schema stays refused.
        for refusal in &mut self.0 {
            refusal.is_overcome |= matches!(&refusal.what, Refused::Schema { request: asked, subject: of, status }
                if ![409, 422].contains(status) && (*asked == request || (of.is_some() && *of == subject)));
        }
    }

    fn add(
        &mut self,
        what: Refused,
        message: Option<&str>,
        (fault, batch): (Option<u64>, Option<(usize, i32)>),
        now: u64,
    ) {
        let earlier = self.0.iter().position(|refusal| refusal.what == what).map(|at| self.0.remove(at));
        if self.0.len() == MAX_REFUSALS {
            self.0.remove(self.0.iter().position(|refusal| refusal.is_overcome).unwrap_or(0));
        }
        let message = message.filter(|text| !text.is_empty()).map(|text| text.chars().take(MAX_MESSAGE).collect());
        let (times, first_ms) = earlier.filter(|it| !it.is_overcome).map_or((1, now), |it| (it.times + 1, it.first_ms));
        self.0.push(Refusal { what, message, fault, batch, times, first_ms, last_ms: now, is_overcome: false });
    }
}
