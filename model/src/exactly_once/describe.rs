//! Describes steps in words. As in the model of groups, a process is a "client", and "coordinator" is the group's.

use super::state::{Call, Request, State, partitions};
use super::{Action, ExactlyOnce, Response};
use crate::engine::Explore as _;
use crate::transactions::{OUTPUT, Phase};

/// The name of the transaction coordinator.
pub(crate) const COORDINATOR: &str = "txn coordinator";

/// Describes a step in one line. `after` is the state that the step leads to.
pub(super) fn describe(model: &ExactlyOnce, before: &State, action: Action, after: &State) -> String {
    let response = match model.response(before, action) {
        Some(Response::Again) => "CONCURRENT_TRANSACTIONS",
        Some(Response::Fenced) => "refused, the transaction has ended",
        Some(Response::Refused(_)) => "refused, the group has fenced this consumer",
        _ if after.group.appended > before.group.appended => "appended",
        _ => "accepted",
    };
    let sends = |member, late, sent: Request| {
        let to = if sent.call == Call::Offsets { "coordinator" } else { COORDINATOR };
        format!("client {member} → {to}: {late}{}: {response}", request(model, sent))
    };
    match action {
        Action::Group(action) => model.groups.describe(&before.group, &action, &after.group),
        Action::Transform { member, partition } => {
            let input = before.group.client(member).positions[usize::from(partition)];
            format!("client {member} → output: the result of record {input} of p{partition}: {response}")
        }
        Action::Send { member, call } => sends(member, "", before.request(member, call)),
        Action::Delay { member, call } => {
            format!("client {member}: gets no response to its {}", request(model, before.request(member, call)))
        }
        Action::Arrive { member } => sends(member, "late ", before.process(member).late.unwrap_or_default()),
        Action::Init { member } => format!("client {member} → {COORDINATOR}: InitProducerId: {response}"),
        Action::Marker { member, log } => {
            let to = if log == OUTPUT { "output" } else { "coordinator" };
            let outcome = if before.txn(member).phase == Phase::PrepareCommit { "COMMIT" } else { "ABORT" };
            format!("{COORDINATOR} → {to}: {outcome} marker of client {member}")
        }
        Action::Timeout { member } => format!("{COORDINATOR}: the transaction of client {member} times out"),
        Action::Failover => format!("{COORDINATOR}: another broker leads, and writes the markers again"),
    }
}

fn request(model: &ExactlyOnce, Request { call, generation, offsets, .. }: Request) -> String {
    let each = partitions(offsets).iter().map(|p| format!(", p{p} at {}", offsets[usize::from(p)]));
    match call {
        Call::Offsets if model.bound.no_metadata => format!("TxnOffsetCommit of no member{}", String::from_iter(each)),
        Call::Offsets => format!("TxnOffsetCommit of epoch {generation}{}", String::from_iter(each)),
        Call::Commit => "EndTxn, commit".to_owned(),
        Call::Abort => "EndTxn, abort".to_owned(),
        Call::Bump => "InitProducerId with its epoch".to_owned(),
    }
}
