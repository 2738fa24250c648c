//! Error faults: which parts of a request fail, what the broker still gets, and what the client is told.
//!
//! A fault's selector chooses parts. The [`Level`] of its error decides what fails with them.

use std::collections::BTreeSet;
use std::sync::Arc;

use bellwether_broker::tap::Forward;
use bellwether_wire::tree::{self, Exchange, Part, RequestTree, ResponseTree, Role};
use bellwether_wire::{ApiKey, ResponseError};

use super::armed::{Armed, Claim};
use super::fault::{Selector, When};
use super::levels::Level;
use super::results;
use crate::summary::{key_in, key_of};

/// The error faults that apply to one request. Each part gets at most one error.
#[derive(Default)]
pub(super) struct Failures(Vec<Failure>);

struct Failure {
    claim: Claim,
    code: i16,
    level: Level,
    /// The indices of the request's parts that the selector chose.
    chosen: BTreeSet<usize>,
    /// The chosen parts, and the parts that fail together with them.
    failed: BTreeSet<usize>,
    /// Only the broker's response shows whether the error has a place in it. Such requests are read-only, so they can
    /// be forwarded in any case.
    needs_response: bool,
}

impl Failures {
    /// Applies an error fault to the parts that it matches, unless older faults have taken them.
    pub(super) fn offer(&mut self, armed: &Arc<Armed>, code: i16, request: &RequestTree, parts: &[Part]) {
        let (selector, exchange) = (&armed.fault.selector, request.exchange);
        let level = Level::of(exchange, code);
        let is_taken = |at: usize, part: &Part| {
            // If a request is for all topics, several faults with different selectors can apply to it.
            let shares =
                |older: &Failure| older.needs_response && asks_for_all(exchange, part) && older.selector() != selector;
            let is_narrow = |level| matches!(level, Level::Part | Level::Topic | Level::Described);
            self.0.iter().any(|older| {
                older.failed.contains(&at) && !(is_narrow(level) && is_narrow(older.level) && shares(older))
            })
        };
        let has_place = has_place(request, level, parts.len());
        let indexed = || parts.iter().enumerate();
        let free = indexed().filter(|(at, part)| selector.matches(part) && has_place(part) && !is_taken(*at, part));
        // An error at the level of a group, a transaction or the request fails all parts of that unit. Such an error
        // cannot apply if an older fault has already failed one of these parts.
        let unit = |part| unit_of(level, part);
        let blocked: BTreeSet<_> =
            indexed().filter(|(at, part)| is_taken(*at, part)).flat_map(|(_, part)| unit(part)).collect();
        let chosen: Vec<_> = free.filter(|(_, part)| unit(part).is_none_or(|unit| !blocked.contains(&unit))).collect();
        if chosen.is_empty() {
            return;
        }
        let needs_response = match level {
            Level::Described | Level::Directory => true,
            Level::Part | Level::Topic => chosen.iter().all(|(_, part)| asks_for_all(exchange, part)),
            _ => false,
        };
        let units: BTreeSet<_> = chosen.iter().flat_map(|(_, part)| unit(part)).collect();
        let chosen: BTreeSet<_> = chosen.into_iter().map(|(at, _)| at).collect();
        let with_them = indexed().filter(|(_, part)| unit(part).is_some_and(|unit| units.contains(&unit)));
        let failed = with_them.map(|(at, _)| at).chain(chosen.iter().copied()).collect();
        self.0.extend(armed.claim().map(|claim| Failure { claim, code, level, chosen, failed, needs_response }));
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Counts the errors that are due at this stage as applied, and drops those whose faults were removed. Returns the
    /// id of the oldest fault that was applied.
    pub(super) fn record_applied(&mut self, when: When) -> Option<u64> {
        self.0.retain_mut(|failure| failure.when() != when || failure.claim.apply());
        self.0.iter().find(|failure| failure.when() == when).map(|failure| failure.claim.armed.id)
    }

    /// Forgets the errors for which the broker's response has no place, so that they do not count as applied.
    pub(super) fn forget_misses(&mut self, exchange: Exchange, parts: &[Part], response: &ResponseTree) {
        self.0.retain(|failure| match failure.level {
            _ if !failure.needs_response => true,
            Level::Directory => response.body.structs("results").next().is_some(),
            _ => !failure.in_response(exchange, parts, response).is_empty(),
        });
    }

    /// Takes the parts that fail before they take effect out of the request.
    pub(super) fn withhold(&self, request: &mut RequestTree, parts: &[Part]) -> Forward {
        let mut failed = BTreeSet::<usize>::new();
        for failure in self.0.iter().filter(|failure| failure.when() == When::Before) {
            let is_withheld = |at: &&usize| {
                failure.level == Level::Group
                    || parts.get(**at).is_some_and(|part| !asks_for_all(request.exchange, part))
            };
            match failure.level {
                Level::Request | Level::Member | Level::User => return Forward::Nothing,
                _ => failed.extend(failure.failed.iter().filter(is_withheld)),
            }
        }
        match request.exchange.api {
            _ if failed.is_empty() => return Forward::Unchanged,
            // The broker's fetch session must stay in step with the client's, so every partition stays in the request.
            // An error is returned at once, so the fetch must not wait for records.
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
        for failure @ Failure { code, level, chosen, .. } in &self.0 {
            let code = *code;
            let listed = failure.failed.iter().filter_map(|at| Some((at, parts.get(*at)?.clone())));
            match level {
                Level::Request => return request.refusal(code),
                Level::Member => return results::fail_members(request, code).unwrap_or_else(|| request.refusal(code)),
                Level::User => return results::fail_users(request, code).unwrap_or_else(|| request.refusal(code)),
                Level::Directory => results::fail_directories(&mut response.body, code),
                Level::Described => {
                    let found = failure.in_response(exchange, parts, &response);
                    let names: BTreeSet<_> = found.iter().map(|part| part.text(Role::Topic)).collect();
                    let topics =
                        response.body.structs_mut("topics").filter(|topic| names.contains(&topic.text("name")));
                    topics.for_each(|topic| results::fail_described(topic, code));
                }
                Level::Group => failed.extend(listed.map(|(_, part)| (exchange.widest(part), code))),
                Level::Transaction => failed.extend(listed.map(|(_, part)| (part, code))),
                Level::PartOfTransaction => failed.extend(listed.map(|(at, part)| {
                    (part, if chosen.contains(at) { code } else { ResponseError::OperationNotAttempted.code() })
                })),
                Level::Part | Level::Topic => {
                    let listed = listed.map(|(_, part)| part).filter(|part| !asks_for_all(exchange, part));
                    let left_out: &[_] = if *level == Level::Topic { &[Role::Partition] } else { &[] };
                    let all = listed.chain(failure.in_response(exchange, parts, &response));
                    failed.extend(all.map(|part| (part.without(left_out), code)));
                }
            }
        }
        // The broker's own error for a group, or for the whole request, leaves no results to change.
        let groups = response.body.structs("groups").filter(|group| group.int("error_code").unwrap_or(0) != 0);
        let refused: BTreeSet<_> = groups.filter_map(|group| group.text("group_id")).collect();
        failed.retain(|(part, _)| {
            part.partition().is_none() || part.text(Role::Group).is_none_or(|group| !refused.contains(group))
        });
        if response.body.int("error_code").unwrap_or(0) == 0 {
            response.fail(&failed);
        }
        response
    }
}

impl Failure {
    fn when(&self) -> When {
        if self.needs_response { When::After } else { self.claim.armed.fault.action.when() }
    }

    fn selector(&self) -> &Selector {
        &self.claim.armed.fault.selector
    }

    /// The partitions that get the error although the request does not list them.
    fn in_response(&self, exchange: Exchange, parts: &[Part], response: &ResponseTree) -> Vec<Part> {
        let chosen = || self.chosen.iter().filter_map(|at| parts.get(*at));
        let groups: BTreeSet<_> =
            chosen().filter(|part| asks_for_all(exchange, part)).map(|part| part.text(Role::Group)).collect();
        let described = chosen().filter(|_| self.level == Level::Described);
        let topics: BTreeSet<_> = described.filter_map(|part| part.text(Role::Topic)).collect();
        if groups.is_empty() && topics.is_empty() {
            return Vec::new();
        }
        let mut within = self.selector().clone();
        within.group = None;
        let mut found = response.parts();
        found.retain(|part| {
            // If the request is for a single group, the response does not name the group.
            let is_of_all = part.text(Role::Group).map_or(!groups.is_empty(), |group| groups.contains(&Some(group)));
            let is_named = part.text(Role::Topic).is_some_and(|topic| topics.contains(topic));
            part.partition().is_some() && (is_named || (is_of_all && within.matches(part)))
        });
        found
    }
}

fn asks_for_all(exchange: Exchange, part: &Part) -> bool {
    part.covers_every(Role::Topic) || (exchange.api == ApiKey::DescribeTopicPartitions && *part == Part::default())
}

/// The unit whose parts fail together at this level: a group, a transaction, or with `Some(None)` the whole request.
/// `None` if the part fails alone.
fn unit_of(level: Level, part: &Part) -> Option<Option<&str>> {
    match level {
        Level::Part | Level::Topic | Level::Described => None,
        Level::Group => Some(part.text(Role::Group)),
        Level::Transaction | Level::PartOfTransaction => Some(part.text(Role::TransactionalId)),
        Level::Request | Level::Member | Level::User | Level::Directory => Some(None),
    }
}

/// Whether a part's response can show an error of this level. A request that lists nothing has no results.
fn has_place(request: &RequestTree, level: Level, parts: usize) -> impl Fn(&Part) -> bool {
    let exchange = request.exchange;
    let by_partition = tree::can_name(exchange.api, Role::Partition);
    move |part| match level {
        Level::Request | Level::Directory => true,
        Level::Member => request.body.structs("members").next().is_some(),
        Level::User => request.body.structs("users").next().is_some(),
        Level::Group => part.text(Role::Group).is_some(),
        _ if asks_for_all(exchange, part) => true,
        _ if by_partition => part.partition().is_some(),
        _ if parts > 1 => true,
        _ => {
            let mut response = ResponseTree::blank(exchange);
            response.fail(&[(part.clone(), -1)]);
            !response.errors().is_empty()
        }
    }
}
