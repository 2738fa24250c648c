//! Runs a path on the core, and compares the responses, the group's offsets and the committed outputs with the model's.

use std::collections::BTreeMap;

use bellwether_core::{GroupResponse, Markers, Millis, Permit, Rules, TxnReply, TxnRequest, Verification};
use bellwether_model::exactly_once::state::{Call, Outputs, Request, State};
use bellwether_model::exactly_once::{Action, Response, guards};
use bellwether_model::groups::{Action as GroupAction, MemberId};
use bellwether_model::transactions::OUTPUT;
use bellwether_trace::{Line, Producer};
use bellwether_wire::ResponseError;
use bellwether_wire::messages::offset_fetch_request::{OffsetFetchRequestGroup, OffsetFetchRequestTopics};

use super::{Path, Step, group_path, of_group};
use crate::model_based::groups::Membership;
use crate::model_based::{Compared, Mismatch, same};
use crate::scenarios::groups::clients::text;
use crate::scenarios::transactions::logs::Topic;
use crate::scenarios::transactions::{Cluster, GROUP, INPUTS, TIMEOUT, caller};

/// The time that passes for a timeout. Only the process that is to time out has a shorter transaction.timeout.ms.
const PAUSE: Millis = TIMEOUT / 2;

/// A success, or an error code.
type Outcome<T = ()> = Result<T, i16>;

struct Replay<'a> {
    path: &'a Path,
    cluster: Cluster,
    membership: Membership,
    /// The number of steps that the group has taken.
    group_steps: usize,
    /// The producer of each process, and that of its delayed request.
    producers: BTreeMap<MemberId, Producer>,
    late: BTreeMap<MemberId, Producer>,
    /// By transactional id, the markers that the coordinator has handed over last.
    markers: BTreeMap<String, Markers>,
    /// The partition and the offset of the input behind each output, in the order of the log.
    inputs: Vec<(usize, usize)>,
}

/// Replays a path in a core with these rules, up to the first difference. Also returns the core's trace.
pub(super) fn replay(path: &Path, rules: Rules) -> (Vec<Line>, Result<(), Mismatch>) {
    let cluster = Cluster::after(rules, |cluster| cluster.metadata.older = path.model.bound.older);
    let membership = Membership::of(&group_path(&path.model, &path.steps), !path.model.bound.no_stable);
    let (group_steps, producers, late, markers, inputs) = Default::default();
    let mut replay = Replay { path, cluster, membership, group_steps, producers, late, markers, inputs };
    path.model.groups.config.ids().for_each(|member| replay.init(member).expect("the transactional id is new"));
    let follow = |(nth, step)| replay.follow(step).map_err(|difference| Mismatch { step: nth, difference });
    let result = path.steps.iter().enumerate().try_for_each(follow);
    (replay.cluster.logs.lines, result)
}

fn id(member: MemberId) -> String {
    format!("process-{member}")
}

/// What an OffsetFetch response says about its first partition. As in the model, 0 stands for no offset.
fn fetched(response: Option<GroupResponse>) -> Option<Outcome<u8>> {
    let GroupResponse::Fetch(response) = response? else { return None };
    let row = response.topics.first()?.partitions.first()?;
    Some(if row.error_code == 0 { Ok(row.committed_offset.max(0) as u8) } else { Err(row.error_code) })
}

impl Replay<'_> {
    fn follow(&mut self, step: &Step) -> Compared {
        let Step { before, action, after } = step;
        let is_committed = after.group.loaded && after.group.appended == 0;
        self.cluster.held = (!is_committed).then_some(Topic::Offsets);
        let mut response = None;
        match *action {
            Action::Group(_) if of_group(step).is_none() => {
                self.cluster.replicate(Topic::Offsets);
                if let Some(write) = before.writes[0].filter(|write| write.is_marker && write.is_awaited) {
                    self.report(write.member, Topic::Offsets);
                }
            }
            Action::Group(action) => self.group_step(action, after)?,
            Action::Transform { member, partition } => response = Some((member, self.write(before, member, partition))),
            Action::Send { member, call } => {
                response = Some((member, self.send(member, before.request(member, call), false)));
            }
            Action::Delay { member, .. } => _ = self.late.insert(member, self.producers[&member]),
            Action::Arrive { member } => {
                response = before.process(member).late.map(|request| (member, self.send(member, request, true)));
            }
            Action::Init { member } => response = Some((member, self.init(member))),
            Action::Marker { member, log } => self.mark(member, log)?,
            Action::Timeout { .. } => self.cluster.pass(PAUSE),
            Action::Failover => {
                self.markers.clear();
                self.cluster.elect(Topic::State);
                self.cluster.load(Topic::State);
                self.cluster.replicate(Topic::State);
            }
        }
        response.map_or(Ok(()), |(member, outcome)| self.compare_response(step, member, outcome))?;
        self.cluster.replicate(Topic::Offsets);
        if is_committed {
            self.compare_offsets(after)?;
        }
        same("the committed outputs", self.outputs(), after.outputs)
    }

    fn compare_response(&self, step: &Step, member: MemberId, outcome: Outcome) -> Compared {
        use ResponseError::{ConcurrentTransactions, InvalidProducerEpoch, InvalidTxnState, ProducerFenced};
        let is = |error: ResponseError| outcome == Err(error.code());
        let expected = match self.path.model.response(&step.before, step.action).ok_or("the step is impossible")? {
            Response::Done => Ok(()),
            Response::Again => Err(ConcurrentTransactions.code()),
            Response::Refused(error) => Err(error.code()),
            Response::Fenced if is(InvalidProducerEpoch) || is(InvalidTxnState) => outcome,
            // The core may refuse only after the markers. deviation[trace.transaction-paths]
            Response::Fenced if is(ConcurrentTransactions) && step.before.txn(member).phase.is_prepared() => outcome,
            Response::Fenced => Err(ProducerFenced.code()),
        };
        same("the response", outcome, expected)
    }

    /// Fetches each offset with `require_stable`, as an administrator. The model has no step for a fetch that must wait.
    fn compare_offsets(&mut self, state: &State) -> Compared {
        (0..self.path.model.bound.partitions as u8).zip(INPUTS).try_for_each(|(partition, name)| {
            let (mut topic, mut request) = (OffsetFetchRequestTopics::default(), OffsetFetchRequestGroup::default());
            (topic.name, topic.partition_indexes) = (text(name).into(), vec![0]);
            (request.group_id, request.topics) = (text(GROUP).into(), Some(vec![topic]));
            let response =
                self.cluster.step_groups(None, |c, at, token, fx| c.fetch_stable(at, token, &caller(), request, fx));
            let allowed = guards::may_return(self.path.model.groups.config.rules, state.is_pending(partition));
            let expected =
                allowed.map(|()| state.offset(partition)).or(Err(ResponseError::UnstableOffsetCommit.code()));
            same("the stable offset", fetched(response), Some(expected))
        })
    }

    /// Counts the outputs in the core's log whose next marker is a COMMIT.
    fn outputs(&self) -> Outputs {
        let (mut outputs, log) = (Outputs::default(), self.cluster.logs.batches(Topic::Data));
        let records = log.iter().enumerate().filter(|(_, batch)| batch.marker.is_none());
        for ((nth, record), &(p, at)) in records.zip(&self.inputs) {
            let mut markers = log[nth..].iter().filter_map(|batch| batch.marker);
            if markers.find(|marker| marker.producer.id == record.header.producer_id).is_some_and(|m| m.commit) {
                outputs[p][at] = (outputs[p][at] + 1).min(2);
            }
        }
        outputs
    }

    fn group_step(&mut self, action: GroupAction, after: &State) -> Compared {
        let response =
            self.cluster.step_groups(None, |c, at, token, fx| self.membership.give(self.group_steps, c, at, token, fx));
        self.group_steps += 1;
        match action {
            GroupAction::Resume { member, partition } => {
                let position = after.group.client(member).positions[usize::from(partition)];
                same("the fetched offset", fetched(response), Some(Ok(position)))?;
            }
            // The tests of groups run the deposed coordinator. Here only its successor does.
            GroupAction::Failover { keep } | GroupAction::Depose { keep } => {
                if keep > 0 {
                    self.cluster.logs.replicate(Topic::Offsets);
                }
                self.cluster.elect(Topic::Offsets);
            }
            GroupAction::Load => self.cluster.load(Topic::Offsets),
            _ => {}
        }
        Ok(())
    }

    /// Sends a request to the transaction coordinator.
    fn request(&mut self, member: MemberId, request: TxnRequest) -> Outcome<TxnReply> {
        let response = self.cluster.respond(member.into(), request).unwrap_or(Err(ResponseError::RequestTimedOut));
        response.map_err(|error| error.code())
    }

    /// Sends a request whose response has the producer's next epoch.
    fn request_epoch(&mut self, member: MemberId, request: TxnRequest) -> Outcome {
        if let TxnReply::Done(producer) = self.request(member, request)? {
            self.producers.insert(member, producer);
        }
        Ok(())
    }

    fn init(&mut self, member: MemberId) -> Outcome {
        self.request_epoch(member, self.init_request(member, None))
    }

    /// InitProducerId of a new producer, or of one that bumps its epoch.
    fn init_request(&self, member: MemberId, producer: Option<Producer>) -> TxnRequest {
        let times_out = self.path.actions().any(|action| action == Action::Timeout { member });
        let timeout_ms = if times_out { 1 } else { TIMEOUT as i32 };
        TxnRequest::Init { id: id(member), timeout_ms, producer }
    }

    /// A record reaches its leader, and its partition joins the transaction if necessary.
    fn permit(&mut self, member: MemberId, producer: Producer, topic: Topic, is_late: bool) -> Outcome<Permit> {
        let (older, partitions) = (self.path.model.bound.older, || [topic.name()].into());
        let how = if older { Verification::Confirm } else { Verification::Add };
        let permit = self.cluster.permit(producer, topic, how).map_err(|error| error.code())?;
        let adds = if older { !is_late } else { permit.needs_verification() };
        if adds {
            self.request(member, TxnRequest::Add { id: id(member), producer, partitions: partitions(), older })?;
        }
        let verify = TxnRequest::Verify { id: id(member), producer, partitions: partitions() };
        if permit.needs_verification() && older && self.request(member, verify)? != TxnReply::Missing([].into()) {
            return Err(ResponseError::InvalidTxnState.code());
        }
        Ok(permit)
    }

    fn write(&mut self, state: &State, member: MemberId, partition: u8) -> Outcome {
        let (producer, p) = (self.producers[&member], usize::from(partition));
        let permit = self.permit(member, producer, Topic::Data, false)?;
        self.cluster.append_numbered(permit, self.cluster.sequence(producer)).map_err(|error| error.code())?;
        self.inputs.push((p, state.group.client(member).positions[p].into()));
        Ok(())
    }

    fn send(&mut self, member: MemberId, request: Request, is_late: bool) -> Outcome {
        let (producer, bound) = (if is_late { &self.late } else { &self.producers }[&member], self.path.model.bound);
        if request.call != Call::Offsets {
            let commit = request.call == Call::Commit;
            let request = match request.call {
                Call::Bump => self.init_request(member, Some(producer)),
                _ => TxnRequest::End { id: id(member), producer, commit, older: bound.older },
            };
            return if is_late { self.request(member, request).map(drop) } else { self.request_epoch(member, request) };
        }
        let permit = Some(self.permit(member, producer, Topic::Offsets, is_late)?);
        let mut commit = self.membership.commit(member, request.generation, &request.offsets);
        if bound.no_metadata {
            (commit.member_id, commit.group_instance_id, commit.generation_id_or_member_epoch) = (text(""), None, -1);
        }
        let response = self.cluster.step_groups(permit, |c, at, token, fx| {
            c.commit_in_transaction(at, token, &caller(), producer.id, commit, fx);
        });
        // A refusal comes at once. A success may have to wait, and shows in the pending offsets.
        let Some(GroupResponse::Commit(response)) = response else { return Ok(()) };
        match response.topics[0].partitions[0].error_code {
            0 => Ok(()),
            error => Err(error),
        }
    }

    fn mark(&mut self, member: MemberId, log: u8) -> Compared {
        self.markers.extend(self.cluster.markers().into_iter().map(|markers| (markers.id.clone(), markers)));
        let topic = if log == OUTPUT { Topic::Data } else { Topic::Offsets };
        let markers = self.markers.get(&id(member)).filter(|markers| markers.partitions.contains(&topic.name()));
        let markers = markers.ok_or("the core has no such marker")?;
        let batches = self.cluster.logs.batches(topic).len();
        let is_committed = self.cluster.mark(topic, markers.marker);
        same("the number of batches", self.cluster.logs.batches(topic).len(), batches + 1)?;
        if is_committed {
            self.report(member, topic);
        }
        Ok(())
    }

    fn report(&mut self, member: MemberId, topic: Topic) {
        self.cluster.report(&self.markers[&id(member)], topic);
        self.cluster.pass(0);
    }
}
