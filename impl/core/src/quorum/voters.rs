//! A set of voters.

use std::collections::BTreeMap;

use bellwether_trace::{IntoMap as _, NodeId, ReplicaKey};
use bellwether_wire::batch::VoterRecord;

use crate::{Endpoint, Endpoints};

/// The voters, with their directories and listeners.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Voters(BTreeMap<NodeId, (u128, Endpoints)>);

impl FromIterator<(ReplicaKey, Endpoints)> for Voters {
    fn from_iter<I: IntoIterator<Item = (ReplicaKey, Endpoints)>>(voters: I) -> Voters {
        Voters(voters.into_iter().map(|(key, endpoints)| (key.id, (key.directory, endpoints))).into_map())
    }
}

impl From<Vec<VoterRecord>> for Voters {
    fn from(records: Vec<VoterRecord>) -> Voters {
        let voter = |VoterRecord { id, directory, listeners }| {
            let endpoints = listeners.into_iter().map(|(name, host, port)| (name, Endpoint::new(host, port)));
            (ReplicaKey { id, directory }, endpoints.into_map())
        };
        records.into_iter().map(voter).collect()
    }
}

impl Voters {
    /// The voters with their listeners, by ascending id.
    pub fn iter(&self) -> impl Iterator<Item = (ReplicaKey, &Endpoints)> {
        self.0.iter().map(|(id, (directory, endpoints))| (ReplicaKey { id: *id, directory: *directory }, endpoints))
    }

    /// The voters, by ascending id.
    pub fn keys(&self) -> impl Iterator<Item = ReplicaKey> {
        self.iter().map(|(key, _)| key)
    }

    /// The voter with this id.
    pub fn key(&self, id: NodeId) -> Option<ReplicaKey> {
        self.0.get(&id).map(|(directory, _)| ReplicaKey { id, directory: *directory })
    }

    /// The listeners of the voter with this id.
    pub fn endpoints(&self, id: NodeId) -> Option<&Endpoints> {
        self.0.get(&id).map(|(_, endpoints)| endpoints)
    }

    /// Whether the set is kept in the log and can change (`kraft.version` 1). Only such voters have directories.
    pub fn is_dynamic(&self) -> bool {
        self.keys().any(|key| key.directory != 0)
    }

    /// The content of a VotersRecord.
    pub fn records(&self) -> Vec<VoterRecord> {
        let record = |(ReplicaKey { id, directory }, endpoints): (ReplicaKey, &Endpoints)| {
            let listeners = endpoints.iter().map(|(name, at)| (name.clone(), at.host.clone(), at.port)).collect();
            VoterRecord { id, directory, listeners }
        };
        self.iter().map(record).collect()
    }

    pub(super) fn count(&self) -> usize {
        self.0.len()
    }

    pub(super) fn majority(&self) -> usize {
        self.count() / 2 + 1
    }

    /// This set with a voter added or replaced.
    pub(super) fn with(&self, key: ReplicaKey, endpoints: &Endpoints) -> Voters {
        self.iter().chain([(key, endpoints)]).map(|(key, endpoints)| (key, endpoints.clone())).collect()
    }

    pub(super) fn without(&self, id: NodeId) -> Voters {
        self.iter().filter(|(key, _)| key.id != id).map(|(key, endpoints)| (key, endpoints.clone())).collect()
    }
}
