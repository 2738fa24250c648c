//! Transaction coordinators, one for each partition of `__transaction_state`.

mod add;
mod delivery;
mod markers;
mod verify;

use std::sync::Arc;
use std::time::Duration;

use bellwether_core::{
    TransactionConfig, TransactionCoordinator, TransactionFilter, TxnReply, TxnRequest, TxnResponse,
};
use bellwether_env::time;
use bellwether_wire::ResponseError;
use bellwether_wire::messages::describe_transactions_response::TransactionState as Described;
use bellwether_wire::messages::list_transactions_response::TransactionState as Listed;

use super::{CoordinatorTopic, Groups, Host, Led, Shard};
use crate::config::Config;
use crate::metadata::{BrokerLinks, Metadata};
use crate::replica::Replica;
pub(crate) use add::fenced_as;
pub(crate) use verify::TxnProtocol;

type Coordinator = Arc<Shard<TransactionCoordinator, Led>>;

/// This broker's part in transactions: it coordinates some, and leads partitions of others.
pub(crate) struct Transactions {
    metadata: Arc<Metadata>,
    groups: Arc<Groups>,
    config: TransactionConfig,
    pub(super) host: Host<TransactionCoordinator>,
    to_coordinators: BrokerLinks,
    /// Markers have their own connections, because requests to coordinators may wait for markers, and would otherwise
    /// block them.
    to_leaders: BrokerLinks,
}

impl Transactions {
    pub(crate) fn new(metadata: Arc<Metadata>, groups: Arc<Groups>) -> Arc<Transactions> {
        let (config, rules) = (config_of(&metadata.runtime.config), metadata.runtime.config.rules);
        let machine = move |tp, epoch| TransactionCoordinator::new(config, rules, tp, epoch);
        let host = Host::new(metadata.clone(), CoordinatorTopic::Transactions, machine);
        let (to_coordinators, to_leaders) = Default::default();
        Arc::new(Transactions { metadata, groups, config, host, to_coordinators, to_leaders })
    }

    /// Starts or stops a partition's coordinator if its leadership has changed.
    pub(super) fn update_leadership(self: &Arc<Self>, replica: &Arc<Replica>) {
        if let Some(started) = self.host.update_leadership(replica) {
            self.metadata.runtime.spawn(delivery::deliver(self.clone(), started));
        }
    }

    /// Sends a request to the coordinator of its transactional id. If the coordinator needs a new producer id, gets one
    /// and sends the request again.
    pub(crate) async fn ask(&self, request: &TxnRequest) -> TxnResponse {
        let coordinator = self.coordinator_for(request)?;
        match ask(&coordinator, None, request.clone()).await? {
            TxnReply::NeedsProducerId => {
                ask(&coordinator, Some(self.metadata.next_producer_id().await?), request.clone()).await
            }
            reply => Ok(reply),
        }
    }

    /// [`Transactions::ask`] for adding partitions. The transactional id may be busy, mostly with the markers of its
    /// last transaction. The request then waits here for at most one back-off, and continues as soon as it can.
    /// deviation[broker.txn-add-waits]
    pub(crate) async fn ask_when_idle(&self, request: &TxnRequest) -> TxnResponse {
        let coordinator = self.coordinator_for(request)?;
        let (backoff, most) = self.backoff();
        let deadline = time::now() + backoff.min(most);
        loop {
            let changed = coordinator.changed();
            let response = ask(&coordinator, None, request.clone()).await;
            let busy = response == Err(ResponseError::ConcurrentTransactions);
            if !busy || time::now() >= deadline || time::timeout_at(deadline, changed).await.is_err() {
                return response;
            }
        }
    }

    /// The pause between attempts to add a partition, and the time for all of them.
    fn backoff(&self) -> (Duration, Duration) {
        let config = &self.metadata.runtime.config;
        (
            config.duration("add.partitions.to.txn.retry.backoff.ms"),
            config.duration("add.partitions.to.txn.retry.backoff.max.ms"),
        )
    }

    fn coordinator_for(&self, request: &TxnRequest) -> Result<Coordinator, ResponseError> {
        request.check(&self.config)?;
        self.host.shard_for(request.id().unwrap_or_default()).ok_or(ResponseError::NotCoordinator)
    }

    /// The transactional ids that pass the filter, of all coordinators on this broker.
    pub(crate) fn list(&self, filter: &TransactionFilter) -> Result<Vec<Listed>, ResponseError> {
        let mut all = Vec::new();
        for shard in self.host.shards() {
            all.extend(shard.look(|machine| machine.map_or(Ok(Vec::new()), |machine| machine.list(filter)))?);
        }
        Ok(all)
    }

    /// The state of a transactional id.
    pub(crate) fn describe(&self, id: &str) -> Result<Described, ResponseError> {
        let shard = self.host.shard_for(id).ok_or(ResponseError::NotCoordinator)?;
        shard.look(|machine| machine.ok_or(ResponseError::NotCoordinator)?.describe(id))
    }
}

/// Passes the request to the coordinator immediately, not when the returned future is first polled.
fn ask(
    coordinator: &Coordinator,
    unused_id: Option<i64>,
    request: TxnRequest,
) -> impl Future<Output = TxnResponse> + use<> {
    let reply = coordinator.ask(&unused_id, request);
    async { reply.get().await.unwrap_or(Err(ResponseError::NotCoordinator)) }
}

fn config_of(broker: &Config) -> TransactionConfig {
    let time = |name: &str| u64::try_from(broker.number(name)).unwrap_or(0);
    TransactionConfig {
        max_timeout_ms: broker.number("transaction.max.timeout.ms"),
        timeout_check_ms: time("transaction.abort.timed.out.transaction.cleanup.interval.ms"),
        id_expiration_ms: broker.number("transactional.id.expiration.ms"),
        expiration_check_ms: time("transaction.remove.expired.transaction.cleanup.interval.ms"),
    }
}
