//! A transaction coordinator that goes on running after the other broker was elected.

use bellwether_core::{HostEffect, Machine, TxnEffect, TxnRequest, TxnResponse};

use super::logs::Topic;
use super::{Cluster, effects, transaction_coordinator};

impl Cluster {
    /// Like [`Cluster::elect`], but the old transaction coordinator is not told.
    pub(crate) fn depose(&mut self) {
        let unloaded = transaction_coordinator(self.rules, self.logs.leader(Topic::State).leader_epoch());
        let mut old = std::mem::replace(&mut self.transactions, unloaded);
        // No round of confirmation can succeed any more, so what it holds is never released.
        old.held().expect("a transaction coordinator holds responses").require_confirmation(true);
        self.elect(Topic::State);
        self.deposed = Some(old);
    }

    /// The deposed coordinator's response to a request. None if it sends none.
    pub(crate) fn ask_deposed(&mut self, request: TxnRequest) -> Option<TxnResponse> {
        let deposed = self.deposed.as_mut()?;
        self.token += 1;
        let fx = effects(self.now, |at, fx| deposed.request(at, self.token, &None, request, fx));
        self.carry_out_deposed(fx)
    }

    /// The deposed coordinator learns of its successor.
    pub(super) fn stop_deposed(&mut self) {
        if let Some(deposed) = self.deposed.take() {
            self.carry_out_deposed(effects(self.now, |_, fx| deposed.resign(fx)));
        }
    }

    fn carry_out_deposed(&mut self, fx: Vec<TxnEffect>) -> Option<TxnResponse> {
        let mut sent = None;
        for effect in fx {
            match effect {
                HostEffect::Trace(event) => self.logs.record_on_follower(Topic::State, event),
                HostEffect::Reply { response, .. } => sent = Some(response),
                // Its records are never committed.
                HostEffect::Append { .. } => {}
            }
        }
        sent
    }
}
