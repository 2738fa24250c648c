//! The step function, and what a process does. `step/` has the brokers' side.

mod log;
mod offsets;
mod transaction;

use bellwether_trace::ErrorCode;

use super::state::{Call, Process, Request, Stage, State, partitions};
use super::{Action, ExactlyOnce};
use crate::engine::Explore as _;
use crate::groups::{self, MemberId};
use crate::transactions::OUTPUT;

/// The response to a producer's request.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Response {
    /// Success. Steps without a request count as this too.
    Done,
    /// CONCURRENT_TRANSACTIONS.
    Again,
    /// The producer's epoch or transaction has ended.
    Fenced,
    /// The group refuses the offsets.
    Refused(ErrorCode),
}

impl ExactlyOnce {
    /// The response to the request of a step.
    pub fn response(&self, state: &State, action: Action) -> Option<Response> {
        self.apply(state, action, &mut State::default())
    }

    /// Takes an action that the model has listed, and overwrites `state`. None if the action is impossible.
    pub(super) fn apply(&self, before: &State, action: Action, state: &mut State) -> Option<Response> {
        *state = *before;
        match action {
            Action::Group(action) => self.group_step(before, action, state)?,
            Action::Transform { member, partition } => return Some(self.transform(state, member, partition)),
            Action::Send { member, call } => return self.send(state, member, call),
            Action::Delay { member, call } => {
                state.processes[usize::from(member)].late = Some(request(state, member, call));
                state.used.late += 1;
            }
            Action::Arrive { member } => {
                let request = state.processes[usize::from(member)].late.take()?;
                return self.handle(state, member, request, true);
            }
            Action::Init { member } => {
                let response = self.init(state, member);
                if response == Response::Done {
                    forget_transaction(state, member, Stage::Idle);
                }
                return Some(response);
            }
            Action::Marker { member, log } => self.mark(state, member, log)?,
            Action::Timeout { member } => self.time_out(state, member)?,
            Action::Failover => self.fail_over(state),
        }
        Some(Response::Done)
    }

    fn group_step(&self, before: &State, action: groups::Action, state: &mut State) -> Option<()> {
        if let groups::Action::Resume { partition, .. } = action {
            self.returns_offset(before, partition).then_some(())?;
        }
        self.groups.step_into(&before.group, action, &mut state.group).then_some(())?;
        self.follow_log(before, action, state)?;
        // Only the invariants of groups read this history.
        state.group.acked = Default::default();
        for member in self.groups.config.ids() {
            let (client, inputs) = (state.group.client(member), partitions(state.process(member).offsets));
            if client.stage == groups::Stage::Gone {
                forget_transaction(state, member, Stage::Idle);
            } else if !client.owned.includes(inputs) && !self.bound.no_listener {
                // The consumer gives up a partition only after the application has ended the transaction that read it.
                return None;
            }
        }
        Some(())
    }

    fn transform(&self, state: &mut State, member: MemberId, partition: u8) -> Response {
        let (m, p, age) = (usize::from(member), usize::from(partition), state.process(member).age);
        let response = self.verify(state, member, OUTPUT, age, false);
        if response == Response::Done {
            let (position, process) = (&mut state.group.clients[m].positions[p], &mut state.processes[m]);
            let count = &mut state.txns[m].outputs[p][usize::from(*position)];
            *count = (*count + 1).min(2);
            *position += 1;
            (process.stage, process.offsets[p]) = (Stage::Writing, *position);
            state.txns[m].append(OUTPUT, age);
        } else if response == Response::Fenced {
            self.start_over(state, member, Stage::Fenced);
        }
        response
    }

    fn send(&self, state: &mut State, member: MemberId, call: Call) -> Option<Response> {
        let request = request(state, member, call);
        let response = self.handle(state, member, request, false)?;
        match (response, call) {
            // The coordinator may have begun to abort the open transaction.
            (Response::Again, Call::Bump) => {}
            (Response::Again, _) => return None,
            (Response::Fenced, _) => self.start_over(state, member, Stage::Fenced),
            (Response::Refused(_), _) => state.processes[usize::from(member)].stage = Stage::Aborting,
            // The process gets this response when the offsets are committed.
            (Response::Done, Call::Offsets) => {}
            (Response::Done, Call::Commit) => forget_transaction(state, member, Stage::Idle),
            (Response::Done, Call::Abort | Call::Bump) => self.start_over(state, member, Stage::Idle),
        }
        Some(response)
    }

    fn handle(&self, state: &mut State, member: MemberId, request: Request, is_late: bool) -> Option<Response> {
        match request.call {
            Call::Offsets => self.commit_offsets(state, member, request, is_late),
            Call::Bump => Some(self.bump(state, member, request.age)),
            call => Some(self.end(state, member, request.age, call == Call::Commit)),
        }
    }

    /// A transaction has failed, so its process goes back to the committed offsets.
    fn start_over(&self, state: &mut State, member: MemberId, stage: Stage) {
        forget_transaction(state, member, stage);
        if !self.bound.no_rewind {
            let client = &mut state.group.clients[usize::from(member)];
            (client.resumed, client.positions) = Default::default();
        }
    }
}

/// Makes a request. Its process keeps to it until there is a response.
fn request(state: &mut State, member: MemberId, call: Call) -> Request {
    state.used.aborts += u8::from(call == Call::Abort && !state.must_abort(member));
    state.used.bumps += u8::from(call == Call::Bump && state.process(member).stage != Stage::Bumping);
    state.processes[usize::from(member)].stage = match call {
        Call::Offsets => Stage::Sending,
        Call::Commit => Stage::Committing,
        Call::Abort => Stage::Aborting,
        Call::Bump => Stage::Bumping,
    };
    state.request(member, call)
}

/// A process is done with its transaction. If it goes on, it has the coordinator's epoch.
fn forget_transaction(state: &mut State, member: MemberId, stage: Stage) {
    let process = &mut state.processes[usize::from(member)];
    *process = Process { stage, late: process.late, ..Process::default() };
}
