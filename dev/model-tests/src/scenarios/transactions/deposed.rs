//! A transaction coordinator that goes on running after the other broker was elected.

use bellwether_core::driver::ReadOnlyLog;
use bellwether_core::{TxnRequest, TxnResponse};

use super::logs::Topic;
use super::{Cluster, transaction_coordinator};

impl Cluster {
    /// Like [`Cluster::elect`], but the old transaction coordinator is not told.
    pub(crate) fn depose(&mut self) {
        let unloaded = transaction_coordinator(self.rules, self.logs.leader(Topic::State).leader_epoch());
        let old = self.transactions.depose(unloaded);
        self.elect(Topic::State);
        self.deposed = Some(old);
    }

    /// The deposed coordinator's response to a request. None if it sends none.
    pub(crate) fn ask_deposed(&mut self, request: TxnRequest) -> Option<TxnResponse> {
        let deposed = self.deposed.as_mut()?;
        let log = ReadOnlyLog(|event| self.logs.record_on_follower(Topic::State, event));
        let token = deposed.on(log, self.metadata.at(self.now)).request(&None, request);
        deposed.response(token).cloned()
    }

    /// The deposed coordinator learns of its successor.
    pub(super) fn stop_deposed(&mut self) {
        let Some(mut deposed) = self.deposed.take() else { return };
        let unloaded = transaction_coordinator(self.rules, self.logs.leader(Topic::State).leader_epoch());
        let log = ReadOnlyLog(|event| self.logs.record_on_follower(Topic::State, event));
        deposed.on(log, self.metadata.at(self.now)).resign(unloaded);
    }
}
