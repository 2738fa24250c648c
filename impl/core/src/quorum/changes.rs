//! Changes of the voters, one at a time (KIP-853).

use std::ops::RangeInclusive;

use bellwether_trace::{QuorumRole, ReplicaKey, Rule};
use bellwether_wire::ResponseError;

use super::{Effects, Quorum, VoterChange, Voters};
use crate::{Endpoint, Endpoints, Millis};

/// The error for a change of the voters, and its message.
pub type VoterChangeError = (ResponseError, String);

impl Quorum {
    /// Appends a change of the voters. The new set applies at once. The change is complete when the log is committed up
    /// to its present end.
    pub fn change_voters(
        &mut self,
        now: Millis,
        change: &VoterChange,
        fx: &mut Effects,
    ) -> Result<(), VoterChangeError> {
        self.check_change(change)?;
        self.check_settled()?;
        let voters = self.changed(now, change)?;
        if voters != *self.log.voters() {
            self.write_control(now, None, Some(voters), fx);
        }
        Ok(())
    }

    /// Checks a change without making it. For a new voter, returns the address at which the other nodes will call it.
    /// The host must reach the voter there first, because an unreachable voter counts against every majority
    /// (`AddVoterHandler`).
    pub fn voter_to_probe(&self, now: Millis, change: &VoterChange) -> Result<Option<Endpoint>, VoterChangeError> {
        let VoterChange::Add(key, endpoints) = change else { return Ok(None) };
        self.check_change(change)?;
        self.check_settled()?;
        self.changed(now, change)?;
        Ok(self.address(key.id).or_else(|| endpoints.get(&self.config.listener).cloned()))
    }

    /// Upgrades to `kraft.version` 1: writes the configured voters to the log, each with the directory id that its
    /// fetches have named.
    pub fn make_dynamic(&mut self, now: Millis, validate_only: bool, fx: &mut Effects) -> Result<(), VoterChangeError> {
        if self.log.voters().is_dynamic() {
            return Ok(());
        }
        self.check_settled()?;
        let me = self.config.me;
        let identified = |(voter, endpoints): (ReplicaKey, &Endpoints)| match self.progress_of(voter) {
            _ if voter.id == me.id => Ok((me, self.config.endpoints.clone())),
            Some(known) if known.last_caught_up.is_some() => Ok((known.replica, endpoints.clone())),
            _ => {
                Err((ResponseError::InvalidUpdateVersion, format!("Voter {voter} has not caught up with this leader")))
            }
        };
        let voters = self.log.voters().iter().map(identified).collect::<Result<_, _>>()?;
        if !validate_only {
            self.write_control(now, None, Some(voters), fx);
        }
        Ok(())
    }

    /// Checks the epoch and the supported levels of `kraft.version` that a voter reports, in UpdateRaftVoter or when a
    /// new voter is probed.
    pub fn check_update(&self, epoch: i32, levels: RangeInclusive<i16>) -> Result<(), ResponseError> {
        self.check_leader(epoch)?;
        let fits = *levels.start() >= 0 && levels.contains(&self.log.voters().is_dynamic().into());
        if fits { Ok(()) } else { Err(ResponseError::InvalidRequest) }
    }

    pub(super) fn voters_are_committed(&self) -> bool {
        self.log.last_change() <= self.high_watermark
    }

    /// The change that this node requests from the leader: add this node as a voter, remove its old entry after it has
    /// lost its disk, or correct its listeners.
    pub(super) fn own_change(&self) -> Option<VoterChange> {
        let (me, endpoints, voters) = (self.config.me, &self.config.endpoints, self.log.voters());
        // The node's set of voters could be outdated unless it has caught up.
        let is_current = self.round.caught_up || self.role == QuorumRole::Leader && self.has_committed();
        if !is_current || !voters.is_dynamic() || !self.voters_are_committed() || self.stopping {
            return None;
        }
        match voters.key(me.id) {
            Some(voter) if voter == me => {
                (voters.endpoints(me.id) != Some(endpoints)).then(|| VoterChange::Update(me, endpoints.clone()))
            }
            Some(old) => self.config.joins.then_some(VoterChange::Remove(old)),
            None => self.config.joins.then(|| VoterChange::Add(me, endpoints.clone())),
        }
    }

    fn check_change(&self, change: &VoterChange) -> Result<(), VoterChangeError> {
        let (verb, key, endpoints) = match change {
            VoterChange::Add(key, endpoints) => ("Add", key, Some(endpoints)),
            VoterChange::Update(key, endpoints) => ("Update", key, Some(endpoints)),
            VoterChange::Remove(key) => ("Remove", key, None),
        };
        let listener = &self.config.listener;
        if key.id < 0 || key.directory == 0 {
            Err((ResponseError::InvalidRequest, format!("{verb} voter request didn't include a valid voter")))
        } else if endpoints.is_some_and(|endpoints| !endpoints.contains_key(listener)) {
            Err((ResponseError::InvalidRequest, format!("Voter {key} needs a listener named {listener}")))
        } else {
            Ok(())
        }
    }

    /// Checks that no earlier change is still open. Two uncommitted changes could leave majorities that do not overlap.
    /// A former leader may have an uncommitted change that this leader has never seen. Only a commit in the current
    /// epoch keeps the former leader from winning an election with that set of voters.
    fn check_settled(&self) -> Result<(), VoterChangeError> {
        if self.role != QuorumRole::Leader {
            Err((ResponseError::NotLeaderOrFollower, "This controller is not the leader".to_owned()))
        } else if !self.rules.holds(Rule::QuorumChangeAfterOwnEpoch, self.has_committed()) {
            Err((ResponseError::RequestTimedOut, "The leader has not committed a record of its epoch yet".to_owned()))
        } else if !self.rules.holds(Rule::QuorumOneChange, self.voters_are_committed()) {
            Err((ResponseError::RequestTimedOut, "The previous change of the voters is not committed yet".to_owned()))
        } else {
            Ok(())
        }
    }

    fn changed(&self, now: Millis, change: &VoterChange) -> Result<Voters, VoterChangeError> {
        let voters = self.log.voters();
        let fixed = |what| {
            let message = format!("Cluster doesn't support {what} voter because the kraft.version feature is 0");
            Err((ResponseError::UnsupportedVersion, message))
        };
        let all = || voters.keys().map(|voter| voter.to_string()).collect::<Vec<_>>().join(", ");
        match change {
            VoterChange::Add(..) if !voters.is_dynamic() => fixed("adding"),
            VoterChange::Remove(_) if !voters.is_dynamic() => fixed("removing"),
            VoterChange::Add(key, _) if voters.key(key.id).is_some() => {
                Err((ResponseError::DuplicateVoter, format!("Node {} is one of the voters {}", key.id, all())))
            }
            VoterChange::Add(key, endpoints) => {
                // A voter that is behind would hold up commits.
                let caught_up = self.progress_of(*key).and_then(|known| known.last_caught_up);
                match caught_up.is_some_and(|at| now <= at + self.config.fetch_timeout) {
                    true => Ok(voters.with(*key, endpoints)),
                    false => Err((ResponseError::RequestTimedOut, format!("Controller {key} has not caught up"))),
                }
            }
            VoterChange::Remove(key) | VoterChange::Update(key, _) if !self.is_voter(*key) => {
                Err((ResponseError::VoterNotFound, format!("{key} is not one of the voters {}", all())))
            }
            VoterChange::Remove(key) if voters.count() == 1 => {
                Err((ResponseError::VoterNotFound, format!("{key} is the only voter, and cannot be removed")))
            }
            VoterChange::Remove(key) => Ok(voters.without(key.id)),
            VoterChange::Update(key, endpoints) if voters.is_dynamic() => Ok(voters.with(*key, endpoints)),
            VoterChange::Update(..) => Ok(voters.clone()),
        }
    }
}
