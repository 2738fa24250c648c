//! Describes a step in words: who sends what to whom.

use bellwether_trace::{ErrorCode, FetchEffect, FetchResult};

use super::action::{Action, Config, LogLoss};
use super::log::Log;
use super::producers::Batch;
use super::state::{Alter, AlterStatus, BrokerId, FetchResponse, MetaEntry, Phase, State};
use super::step::{compared_epoch, fetch_verdict, fetched_outcome, read_late, step};

/// Kafka's name for an error code.
pub fn error_name(code: ErrorCode) -> String {
    let mut name = String::new();
    for c in format!("{code:?}").chars() {
        if c.is_uppercase() && !name.is_empty() {
            name.push('_');
        }
        name.push(c.to_ascii_uppercase());
    }
    name
}

/// Describes a step in one line. `after` is the state that the step leads to.
pub fn describe<L: Log>(before: &State<L>, action: &Action, after: &State<L>, config: &Config) -> String {
    let b = |b: BrokerId| &before.brokers[usize::from(b)];
    match *action {
        Action::Register { broker, clean, .. } => {
            let clean = if clean { " after a clean stop" } else { "" };
            format!("controller: registers broker {broker} again{clean}, fenced{}", changes(before, after))
        }
        Action::Fence { broker, .. } => format!("controller: fences broker {broker}{}", changes(before, after)),
        Action::Unregister { broker, .. } => {
            format!("operator → controller: unregister broker {broker}{}", changes(before, after))
        }
        Action::Unfence { broker } => {
            let late = late_heartbeat(before, after);
            format!("controller: unfences broker {broker}{late}{}", changes(before, after))
        }
        Action::Elect { leader, unclean } => {
            let asked = if unclean { ", unclean, as an operator allowed" } else { "" };
            format!("controller: elects broker {leader}{asked}{}", changes(before, after))
        }
        Action::ShutDown { broker, .. } => {
            format!(
                "controller: broker {broker} wants to stop{}{}",
                late_heartbeat(before, after),
                changes(before, after)
            )
        }
        Action::Reassign { target: Some(target), .. } => {
            format!("operator → controller: reassign to {target}{}", changes(before, after))
        }
        Action::Reassign { target: None, .. } => {
            format!("operator → controller: cancel the reassignment{}", changes(before, after))
        }
        Action::Configure { min_isr, unclean } => {
            let unclean = if unclean { ", unclean elections allowed" } else { "" };
            format!("operator → controller: min.insync.replicas={min_isr}{unclean}{}", changes(before, after))
        }
        Action::AlterPartition { broker, .. } => match b(broker).alter {
            Some(alter) => decided(before, broker, &alter, after, config),
            None => format!("controller: decides nothing for broker {broker}"),
        },
        Action::AlterAgain { broker, nth, .. } => match b(broker).copies.get(usize::from(nth)) {
            Some(copy) => format!("{} (another copy of the request)", decided(before, broker, copy, after, config)),
            None => format!("controller: decides nothing for broker {broker}"),
        },
        Action::Crash { broker, keep, .. } if keep < b(broker).log.end() => {
            format!("broker {broker}: stops, and loses its records from offset {keep}")
        }
        Action::Crash { broker, .. } => format!("broker {broker}: stops, and keeps its log"),
        Action::Stop { broker, .. } => format!("broker {broker}: stops cleanly"),
        Action::LoseLog { broker, cause } => match cause {
            LogLoss::EmptyDisk => format!("broker {broker}: loses its disk, and gets an empty one"),
            LogLoss::FailedDirectory => {
                format!("broker {broker}: the directory of its log fails, and it stops cleanly without that directory")
            }
            LogLoss::MissingLog => format!("broker {broker}: its log is deleted while it is down"),
        },
        Action::CutPower { rack, kept } => {
            let outcome = |broker| match kept.of(broker) {
                end if end < b(broker).log.end() => format!("broker {broker} loses its records from offset {end}"),
                _ => format!("broker {broker} keeps its log"),
            };
            format!("operator: a rack loses power; {}", Vec::from_iter(rack.iter().map(outcome)).join(", "))
        }
        Action::Restart { broker } => {
            let r = b(broker);
            format!("broker {broker}: starts, log end {}, high watermark {}", r.log.end(), r.high_watermark)
        }
        Action::Apply { broker, index } => match before.metadata.get(index) {
            Some(entry) => format!("controller → broker {broker}: metadata, {}", partition(entry)),
            None => format!("controller → broker {broker}: metadata"),
        },
        Action::Produce { broker, acks, batch } => {
            let acks = acks.name();
            let at = b(broker).log.end();
            let epoch = before.view(broker).map_or(0, |v| v.leader_epoch);
            let lost = match batch.first.checked_sub(before.used.records) {
                None | Some(0) => String::new(),
                Some(_) => format!(" (what it sent from record {} on did not arrive)", before.used.records),
            };
            let (who, what) = (producer(batch), records(batch, before.used.records));
            format!("{who} → broker {broker}: produce, acks={acks}, {what}: at offset {at}, epoch {epoch}{lost}")
        }
        Action::OutOfOrder { broker, batch } => {
            let (who, what) = (producer(batch), records(batch, before.used.records));
            format!("{who} → broker {broker}: produce, {what}: OUT_OF_ORDER_SEQUENCE_NUMBER")
        }
        Action::Reject { broker } => format!("broker {broker} → producer: acks=all refused, NOT_ENOUGH_REPLICAS"),
        Action::Duplicate { broker, batch: None, end } => {
            format!("producer → broker {broker}: retries the batch that ends at {end}")
        }
        Action::Duplicate { broker, batch: Some(batch), end } => {
            let (who, what) = (producer(batch), records(batch, before.used.records));
            format!("{who} → broker {broker}: produce, {what}: a duplicate of what ends at offset {end}")
        }
        Action::Ack { broker, end, error: ErrorCode::None } => {
            format!("broker {broker} → producer: acks=all, acknowledged up to offset {end}")
        }
        Action::Ack { broker, end, error } => {
            format!("broker {broker} → producer: acks=all up to offset {end}, {}", error_name(error))
        }
        Action::HighWatermark { broker, to } => {
            format!("broker {broker}: high watermark {} → {to}", b(broker).high_watermark)
        }
        Action::Read { broker, end } => format!("broker {broker} → consumer: records up to offset {end}"),
        Action::Delete { broker, end } => format!("broker {broker}: deletes its records up to offset {end}"),
        Action::Validate { broker } => {
            let read = before.consumer.as_ref().map_or(0, |c| c.log.end());
            let told = before.consumer.as_ref().zip(after.consumer.as_ref()).filter(|(was, is)| was.log != is.log);
            let asks = format!("consumer → broker {broker}: is offset {read} valid in this leader epoch?");
            match told {
                Some((_, is)) => {
                    format!("{asks} No, its records were truncated, and it continues from {}", is.log.end())
                }
                None => format!("{asks} Yes"),
            }
        }
        Action::Resume { broker, offset } => {
            let how = if config.commits_epoch { "with" } else { "without" };
            let start = after.consumer.as_ref().map_or(0, |c| c.log.end());
            let reset = if start == offset { String::new() } else { format!(", and is reset to {start}") };
            format!("consumer → broker {broker}: resumes at committed offset {offset}, {how} its leader epoch{reset}")
        }
        Action::Fetch { follower, leader } => {
            let f = b(follower);
            let epoch = before.view(follower).map_or(0, |v| v.leader_epoch);
            let last = compared_epoch(f, config).map_or("none".into(), |e| e.to_string());
            let at = f.log.end();
            format!("broker {follower} → broker {leader}: fetch, epoch {epoch}, offset {at}, last epoch {last}")
        }
        Action::Receive { follower, leader, nth } => match fetch_verdict(before, follower, leader, nth, config) {
            Some((FetchResult::Diverging { epoch, end }, _)) => {
                format!("broker {leader} → broker {follower}: diverging, epoch {epoch} ends at {end}{}", late(nth))
            }
            Some((FetchResult::Error(error), _)) => {
                format!("broker {leader} → broker {follower}: fetch refused, {}{}", error_name(error), late(nth))
            }
            _ => {
                let at = b(follower).flight(leader, nth).map_or(0, |f| f.fetch_offset);
                let late = late(nth);
                format!("broker {leader}: receives the fetch of broker {follower}, whose log ends at {at}{late}")
            }
        },
        Action::Respond { follower, leader, end, nth }
            if read_late(before, follower, leader, nth, config).is_some() =>
        {
            format!("broker {leader} → broker {follower}: the records that its log has there now, up to offset {end}")
        }
        Action::Respond { follower, leader, nth, .. } => {
            let late = late(nth);
            let responded = step(before, action, config).ok();
            let phase = responded.as_ref().and_then(|s| s.brokers[usize::from(follower)].flight(leader, nth));
            match phase.map(|f| (&f.phase, f.fetch_offset)) {
                Some((Phase::Answered(FetchResponse::Records { records, high_watermark }), from)) => {
                    let what = match records.end() {
                        0 => "no records".to_owned(),
                        1 => format!("the record at offset {from}"),
                        n => format!("the records from offset {from} to {}", from + n - 1),
                    };
                    format!("broker {leader} → broker {follower}: {what}, high watermark {high_watermark}{late}")
                }
                Some((Phase::Answered(FetchResponse::Error(error)), _)) => {
                    format!("broker {leader} → broker {follower}: fetch refused, {}{late}", error_name(*error))
                }
                _ => format!("broker {leader} → broker {follower}: response"),
            }
        }
        Action::Fetched { follower, leader, nth } => match fetched_outcome(before, follower, leader, nth, config) {
            Some((FetchEffect::Appended, end, hw, _)) => {
                format!("broker {follower}: processes the response, log end {end}, high watermark {hw}{}", late(nth))
            }
            Some((FetchEffect::Truncated, end, hw, _)) => {
                format!("broker {follower}: truncates to offset {end}, high watermark {hw}{}", late(nth))
            }
            _ => format!("broker {follower}: drops the response of broker {leader}{}", late(nth)),
        },
        Action::ProposeIsr { broker, isr } => {
            format!("broker {broker} → controller: alter partition, ISR {isr} instead of {}", b(broker).isr)
        }
        Action::LearnIsr { broker } => {
            let error = match b(broker).alter.map(|a| a.status) {
                Some(AlterStatus::Decided { error, .. }) => error_name(error),
                _ => "nothing".to_owned(),
            };
            let isr = after.brokers[usize::from(broker)].isr;
            format!("controller → broker {broker}: response to alter partition, {error}; its ISR is {isr}")
        }
    }
}

/// Marks a heartbeat from a broker's previous incarnation.
fn late_heartbeat<L: Log>(before: &State<L>, after: &State<L>) -> &'static str {
    if after.used.beats > before.used.beats { " (a heartbeat from its previous incarnation)" } else { "" }
}

/// The controller's response to an AlterPartition request.
fn decided<L: Log>(before: &State<L>, broker: BrokerId, alter: &Alter, after: &State<L>, config: &Config) -> String {
    match super::step::decision(before.controller(), broker, alter, config).0 {
        ErrorCode::None => {
            let reassigned = before.controller().is_reassigning() && !after.controller().is_reassigning();
            let done = if reassigned { changes(before, after) } else { String::new() };
            format!("controller: accepts ISR {} from broker {broker}{done}", alter.isr)
        }
        error => format!("controller → broker {broker}: alter partition, {}", error_name(error)),
    }
}

/// Marks a message whose follower has since sent a newer one.
fn late(nth: u8) -> &'static str {
    if nth > 0 { " (the follower has sent a newer fetch since)" } else { "" }
}

fn producer(batch: Batch) -> &'static str {
    if batch.producer == 0 { "producer" } else { "second producer" }
}

/// A batch by its record numbers; a number below `next` was sent before.
fn records(batch: Batch, next: u32) -> String {
    let Batch { first, count, .. } = batch;
    let what = if count == 1 { format!("record {first}") } else { format!("records {first} to {}", first + count - 1) };
    if first < next { format!("{what} again") } else { what }
}

fn partition(entry: &MetaEntry) -> String {
    let leader = entry.leader.map_or("no leader".to_owned(), |l| format!("leader {l}"));
    let fenced = if entry.fenced.is_empty() { String::new() } else { format!(", fenced {}", entry.fenced) };
    let elr = if entry.elr.is_empty() { String::new() } else { format!(", ELR {}", entry.elr) };
    let last = entry.last_known_leader.map_or(String::new(), |l| format!(", last known leader {l}"));
    let stopping = if entry.stopping.is_empty() { String::new() } else { format!(", stopping {}", entry.stopping) };
    let moving = if entry.is_reassigning() {
        format!(", replicas {}, adding {}, removing {}", entry.replicas, entry.adding, entry.removing)
    } else {
        String::new()
    };
    format!("{leader}, epoch {}, ISR {}{elr}{last}{fenced}{stopping}{moving}", entry.leader_epoch, entry.isr)
}

fn changes<L: Log>(before: &State<L>, after: &State<L>) -> String {
    let (was, is) = (before.controller(), after.controller());
    let parts = |e: &MetaEntry| (e.leader, e.leader_epoch, e.isr, e.elr, e.last_known_leader);
    let replicas = if was.replicas == is.replicas { String::new() } else { format!("; replicas {}", is.replicas) };
    let moved = was.is_reassigning() != is.is_reassigning();
    if parts(was) == parts(is) && !moved { replicas } else { format!("{replicas}; {}", partition(is)) }
}
