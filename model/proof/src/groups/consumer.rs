//! The tie of `groups-consumer.spec`: membership with KIP-848.

use bellwether_model::groups::step::{holder, reported};
use bellwether_model::groups::{Action, Bound, Client, Group, MemberId, ReplyKind, RequestKind, Set};
use bellwether_trace::Rule;

use super::{GroupTie, LATE_READS, Node, Protocol};
use crate::spec::Spec;
use crate::structure::{Structure, Value};
use crate::theorems::{Models, Ties};
use crate::tie::{Calls, names};

names!(Consumer {
    sorts: epoch;
    symbols: group_epoch, present, member_epoch, target, assigned, revoking, since, known_epoch, reads, given,
        heartbeat_response, response_assigns, deposed_epoch, deposed_holds;
    actions: replicate, join, remove, leave_temporarily, replace, begin_epoch, assign, heartbeat, late_heartbeat,
        receive, apply_assignment, lose_response, reset, deposed_heartbeat;
});

/// The ties for the bounds with KIP-848.
pub fn ties(spec: &Spec, models: Models) -> Ties {
    super::ties::<Consumer>(spec, models)
}

impl Protocol for Consumer {
    const IS_CONSUMER: bool = true;
    const BOUNDS: &[Bound] = &[
        // A late commit with an older epoch, for a partition that the member has kept (KIP-1251).
        Bound { partitions: 2, ..LATE_READS },
        // A member is removed, and joins again with the same id while its commit is late.
        Bound { expiries: 1, ..LATE_READS },
        Bound { members: 1, joins: 1, expiries: 1, failovers: 1, ..LATE_READS },
        // A failover loses a part of the log.
        Bound { failovers: 1, uncommitted: 2, ..LATE_READS },
        // Static members.
        Bound { instances: 2, joins: 3, leaves: 1, failovers: 1, ..LATE_READS },
    ];

    fn new(spec: &Spec) -> Result<Self, String> {
        Consumer::of(spec)
    }

    fn explain(tie: &GroupTie<Self>, before: &Node, action: Action, after: &Node, calls: &mut Calls) {
        let (names, old, new) = (&tie.protocol, &before.state, &after.state);
        tie.explain_log(before, action, after, calls);
        match action {
            Action::Heartbeat { member, .. } if new.client(member).reply.said == ReplyKind::Heartbeat => {
                let client = old.client(member);
                let reports = client.owned == client.given || !tie.config().rules.holds(Rule::MemberReconciledOwned);
                let changes = before.appends(after);
                if changes {
                    tie.admit(&old.group, member, client.epoch, &new.group, calls);
                }
                let [c, sent, set, next] =
                    [member, client.epoch, client.owned.0, new.group.member(member).epoch].map(Value::from);
                calls.push(names.heartbeat, &[c, sent, reports.into(), set, changes.into(), next]);
            }
            Action::Arrive { member, .. } if before.appends(after) => {
                let late = old.client(member).late;
                if late.kind == RequestKind::Heartbeat {
                    tie.admit(&old.group, member, late.epoch, &new.group, calls);
                    let owned = reported(late.set);
                    let (set, next) = (owned.unwrap_or_default().0, new.group.member(member).epoch);
                    calls.push(names.late_heartbeat, &[member.into(), owned.is_some().into(), set.into(), next.into()]);
                }
            }
            Action::Receive { member } if old.client(member).reply.said == ReplyKind::Heartbeat => {
                calls.push(names.receive, &[member.into(), old.client(member).reply.epoch.into()]);
            }
            Action::Receive { member } | Action::Lose { member } => calls.push(names.lose_response, &[member.into()]),
            Action::Deposed(_) => tie.explain_deposed(before, action, calls),
            Action::Reconcile { member } => calls.push(names.apply_assignment, &[member.into()]),
            // The heartbeat was refused.
            Action::Heartbeat { member, .. } | Action::Crash { member } => calls.push(names.reset, &[member.into()]),
            Action::Leave { member } => {
                calls.push(names.reset, &[member.into()]);
                if before.appends(after) && new.group.member(member).away {
                    calls.push(names.leave_temporarily, &[member.into()]);
                } else if before.appends(after) {
                    calls.push(names.remove, &[member.into(), new.group.epoch.into()]);
                }
            }
            Action::Expire { member } => calls.push(names.remove, &[member.into(), new.group.epoch.into()]),
            // Without `loads-uncommitted`, the model counts the batches that a failover keeps as committed.
            Action::Failover { keep } | Action::Depose { keep } if keep > 0 && new.appended == 0 => {
                calls.push(names.replicate, &[before.version(keep)])
            }
            _ => {}
        }
    }

    fn map(tie: &GroupTie<Self>, node: &Node, out: &mut Structure) {
        let names = &tie.protocol;
        out.resize(names.epoch, usize::from(node.highest) + 1);
        for (version, group) in (0..).zip(&node.versions) {
            out.set(names.group_epoch, &[version], group.epoch);
            for id in group.present().iter() {
                let (member, place) = (group.member(id), tie.place(id));
                out.set(names.present, &[version, id.into()], true);
                out.set(names.member_epoch, &[version, place], if member.away { 0 } else { member.epoch });
                for (partition, since) in (0..tie.config().partitions as Value).zip(member.since) {
                    out.set(names.since, &[version, place, partition], since);
                }
                let target = current_target(group, id);
                for (symbol, partitions) in
                    [(names.target, target), (names.assigned, member.assigned), (names.revoking, member.revoking)]
                {
                    partitions.iter().for_each(|partition| out.set(symbol, &[version, place, partition.into()], true));
                }
            }
        }
        for id in tie.config().ids() {
            let (client, c) = (node.state.client(id), Value::from(id));
            out.set(names.known_epoch, &[c], client.epoch);
            let mut assigns = Set::default();
            if client.reply.said == ReplyKind::Heartbeat {
                out.set(names.heartbeat_response, &[c, client.reply.epoch.into()], true);
                assigns = client.reply.set;
            }
            for (symbol, partitions) in
                [(names.reads, client.owned), (names.given, client.given), (names.response_assigns, assigns)]
            {
                partitions.iter().for_each(|partition| out.set(symbol, &[c, partition.into()], true));
            }
        }
    }

    fn unmapped(tie: &GroupTie<Self>) -> Vec<usize> {
        // Only commits depend on the epoch in which a member got a partition.
        let since = (tie.config().records == 0).then_some(tie.protocol.since);
        [tie.protocol.deposed_epoch, tie.protocol.deposed_holds].into_iter().chain(since).collect()
    }
}

impl GroupTie<Consumer> {
    /// Explains a heartbeat to the deposed coordinator, whose response arrives in the same step.
    fn explain_deposed(&self, before: &Node, action: Action, calls: &mut Calls) {
        let Some((member, Client { reply, .. })) = self.deposed_response(before, action) else { return };
        let (names, client) = (&self.protocol, before.state.client(member));
        let [c, sent, owned, epoch, assigned] =
            [member, client.epoch, client.owned.0, reply.epoch, reply.set.0].map(Value::from);
        if reply.said == ReplyKind::Heartbeat {
            let reports = client.owned == client.given;
            calls.push(names.deposed_heartbeat, &[c, sent, reports.into(), owned, epoch, assigned]);
            calls.push(names.receive, &[c, epoch]);
        } else {
            calls.push(names.reset, &[c]);
        }
    }

    /// Explains what an accepted heartbeat with this epoch changes before its member is reconciled.
    fn admit(&self, before: &Group, client: MemberId, epoch: u8, after: &Group, calls: &mut Calls) {
        let names = &self.protocol;
        match holder(before, client, self.config()) {
            None => calls.push(names.join, &[client.into(), after.epoch.into()]),
            Some(old) if epoch == 0 && self.config().is_static(client) => {
                calls.push(names.replace, &[client.into(), old.into()]);
                if after.epoch != before.epoch {
                    calls.push(names.begin_epoch, &[after.epoch.into()]);
                }
            }
            Some(_) => {}
        }
        for member in after.present().iter().filter(|_| after.target_epoch != before.target_epoch) {
            for partition in after.target_of(member).iter() {
                calls.push(names.assign, &[self.place(member), partition.into()]);
            }
        }
    }
}

/// A member's target for the group's epoch. It is empty until a heartbeat has called the assignor.
fn current_target(group: &Group, member: MemberId) -> Set {
    if group.target_epoch == group.epoch { group.target_of(member) } else { Set::default() }
}
