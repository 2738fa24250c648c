//! Error faults: which parts of a request fail, what the broker still gets, and what the client is told.

use std::collections::BTreeSet;
use std::sync::Arc;

use bellwether_broker::tap::Forward;
use bellwether_wire::ApiKey;
use bellwether_wire::ResponseError::{self, *};
use bellwether_wire::tree::{Exchange, Part, RequestTree, ResponseTree, Role};

use super::armed::{Armed, Claim};
use super::fault::When;
use super::topics::{key_in, key_of};

/// The errors that strike one request. Each part gets at most one.
#[derive(Default)]
pub(super) struct Failures(Vec<Failure>);

struct Failure {
    claim: Claim,
    code: i16,
    extent: Extent,
}

enum Extent {
    Request,
    /// Indices into the request's parts.
    Parts(BTreeSet<usize>),
}

impl Failures {
    /// Lets an error fault strike the parts that it matches, unless older faults have taken them.
    pub(super) fn offer(&mut self, armed: &Arc<Armed>, code: i16, exchange: Exchange, parts: &[Part]) {
        let selector = &armed.fault.selector;
        let is_taken = |at: usize, part: &Part| {
            self.0.iter().any(|older| match &older.extent {
                Extent::Request => true,
                // Faults for different topics share a request for all topics.
                Extent::Parts(taken) => {
                    taken.contains(&at)
                        && (!part.covers_every(Role::Topic) || older.claim.armed.fault.selector == *selector)
                }
            })
        };
        let free = parts.iter().enumerate().filter(|(at, part)| selector.matches(part) && !is_taken(*at, part));
        let chosen: BTreeSet<_> = free.map(|(at, _)| at).collect();
        let whole = match (exchange.api, ResponseError::try_from_code(code)) {
            (ApiKey::Fetch, Some(FetchSessionIdNotFound | InvalidFetchSessionEpoch | FetchSessionTopicIdError))
            | (ApiKey::Metadata, Some(RebootstrapRequired)) => true,
            // Kafka reports their other errors by topic or partition, and clients look for them only there.
            (ApiKey::Fetch | ApiKey::Metadata, _) if parts == [Part::default()] => return,
            (ApiKey::Fetch | ApiKey::Metadata, _) => false,
            _ => !exchange.has_errors_by_part() || (chosen.len() == parts.len() && !selector.is_by_topic()),
        };
        if chosen.is_empty() || (whole && !self.is_empty()) {
            return;
        }
        let extent = if whole { Extent::Request } else { Extent::Parts(chosen) };
        self.0.extend(armed.claim().map(|claim| Failure { claim, code, extent }));
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Counts the strikes that are due, and forgets faults that were removed first. Returns the oldest that struck.
    pub(super) fn strike(&mut self, when: When) -> Option<u64> {
        self.0.retain_mut(|failure| failure.when() != when || failure.claim.strike());
        self.0.iter().find(|failure| failure.when() == when).map(|failure| failure.claim.armed.id)
    }

    /// Takes the parts that fail before they take effect out of the request.
    pub(super) fn withhold(&self, request: &mut RequestTree, parts: &[Part]) -> Forward {
        let mut failed = BTreeSet::<usize>::new();
        for failure in self.0.iter().filter(|failure| failure.when() == When::Before) {
            match &failure.extent {
                Extent::Request => return Forward::Nothing,
                Extent::Parts(chosen) => failed.extend(chosen),
            }
        }
        // Only the response tells which topics "all" are. Such requests change nothing.
        failed.retain(|at| parts.get(*at).is_some_and(|part| !part.covers_every(Role::Topic)));
        match request.exchange.api {
            _ if failed.is_empty() => return Forward::Unchanged,
            // The broker's session must stay in step with the client's, so every partition stays. An error ends the wait.
            ApiKey::Fetch | ApiKey::ShareFetch => {
                request.body.set_int("max_wait_ms", 0);
                let failed = failed.iter().filter_map(|at| key_of(parts.get(*at)?)).collect::<BTreeSet<_>>();
                for topic in request.body.structs_mut("topics") {
                    let Some(mut key) = key_in(topic, 0) else { continue };
                    for partition in topic.structs_mut("partitions") {
                        key.2 = partition.int("partition_index").unwrap_or(-1);
                        partition.retain("acknowledgement_batches", |_| !failed.contains(&key));
                    }
                }
            }
            // Even without parts, Metadata lists the brokers, and ShareAcknowledge advances its session.
            api if failed.len() < parts.len() || matches!(api, ApiKey::Metadata | ApiKey::ShareAcknowledge) => {
                request.retain_parts((0..parts.len()).map(|at| !failed.contains(&at)));
            }
            _ => return Forward::Nothing,
        }
        Forward::Changed(request.write())
    }

    /// Puts the errors into the broker's response, or into a blank one.
    pub(super) fn apply(&self, request: &RequestTree, parts: &[Part], mut response: ResponseTree) -> ResponseTree {
        let exchange = request.exchange;
        let mut failed = Vec::new();
        for Failure { claim, code, extent } in &self.0 {
            let Extent::Parts(chosen) = extent else { return request.refusal(*code) };
            let selector = &claim.armed.fault.selector;
            let mut chosen: Vec<_> = chosen.iter().filter_map(|at| parts.get(*at).cloned()).collect();
            if chosen.iter().any(|part| part.covers_every(Role::Topic)) {
                // A response to one group does not repeat its name.
                let mut within = selector.clone();
                within.group.take_if(|_| parts.len() == 1);
                chosen = response.parts().into_iter().filter(|part| within.matches(part)).collect();
            }
            failed.extend(chosen.into_iter().map(|part| match exchange.api {
                ApiKey::Metadata => (part.without(&[Role::Partition]), *code),
                _ if selector.is_by_topic() => (part, *code),
                _ => (exchange.widest(part), *code),
            }));
        }
        // The broker's own error for the whole request leaves no results to change.
        if response.body.int("error_code").unwrap_or(0) == 0 {
            response.fail(&failed);
        }
        response
    }
}

impl Failure {
    fn when(&self) -> When {
        self.claim.armed.fault.action.when()
    }
}
