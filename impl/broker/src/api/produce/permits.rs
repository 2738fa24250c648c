//! The permits for the batches of a transactional produce request (`ReplicaManager.handleProduceAppend`).

use std::collections::BTreeMap;

use bellwether_core::Permit;
use bellwether_trace::Producer;
use bellwether_wire::ResponseError;
use bellwether_wire::batch::{self, NotAdmitted};
use bellwether_wire::messages::TransactionalId;
use bellwether_wire::messages::produce_request::TopicProduceData;

use crate::api::Api;
use crate::host::TxnProtocol;
use crate::replica::{NOWHERE, Refused, plain};

/// For each batch of a transaction, by its place in the request: its permit, or why it has none.
pub(super) type Permits = BTreeMap<usize, Result<Permit, Refused>>;

/// Gets the permits from the partitions, and from the coordinator if necessary. An error fails the whole request. It
/// comes from [`batch::check_transactional_request`], or is INVALID_PRODUCER_ID_MAPPING for batches of different
/// producers.
pub(super) async fn permits(
    api: &Api,
    version: i16,
    id: &TransactionalId,
    topics: &[TopicProduceData],
    denials: &[Option<ResponseError>],
) -> Result<Permits, ResponseError> {
    let partitions =
        || topics.iter().flat_map(|topic| topic.partition_data.iter().map(move |partition| (topic, partition)));
    batch::check_transactional_request(version, partitions().filter_map(|(_, partition)| partition.records.as_ref()))?;
    let (mut permits, mut slots, mut batches, mut producer) = (Permits::new(), Vec::new(), Vec::new(), None);
    let is_denied = |place: usize| matches!(denials.get(place), Some(Some(_)));
    let denied =
        topics.iter().enumerate().flat_map(|(place, topic)| topic.partition_data.iter().map(move |_| is_denied(place)));
    for (slot, ((topic, partition), _)) in partitions().zip(denied).enumerate().filter(|(_, (_, is_denied))| !is_denied)
    {
        let header =
            batch::only(partition.records.clone(), version).ok().and_then(|only| batch::parse_header(&only).ok());
        let Some(header) = header.filter(|header| header.is_transactional() && header.is_idempotent()) else {
            continue;
        };
        match api.metadata.replica_of(version >= 13, &topic.name, topic.topic_id, partition.index) {
            Ok(replica) => {
                let this = Producer { id: header.producer_id, epoch: header.producer_epoch };
                if *producer.get_or_insert(this) != this {
                    return Err(ResponseError::InvalidProducerIdMapping);
                }
                slots.push(slot);
                batches.push((replica, Some(header.base_sequence)));
            }
            Err(error) => drop(permits.insert(slot, Err(error.into()))),
        }
    }
    let txn_protocol = match version {
        ..=10 => TxnProtocol::Older,
        11 => TxnProtocol::Abortable,
        12.. => TxnProtocol::Kip890,
    };
    if let Some(producer) = producer {
        let given = api.transactions.permits(id, producer, txn_protocol, &batches).await;
        permits.extend(
            slots.into_iter().zip(given.into_iter().map(|permit| permit.map_err(|error| refused(txn_protocol, error)))),
        );
    }
    Ok(permits)
}

/// Translates a coordinator's errors, which producers do not expect here. NOT_ENOUGH_REPLICAS makes every producer
/// retry.
fn refused(txn_protocol: TxnProtocol, error: ResponseError) -> Refused {
    use ResponseError::*;
    let (error, message) = match error {
        ConcurrentTransactions if txn_protocol == TxnProtocol::Kip890 => return error.into(),
        ConcurrentTransactions
        | NetworkException
        | CoordinatorLoadInProgress
        | CoordinatorNotAvailable
        | NotCoordinator => {
            (NotEnoughReplicas, format!("the transaction coordinator could not confirm the partition: {error:?}"))
        }
        InvalidTxnState => (error, "the partition is not in the producer's transaction".to_owned()),
        _ => return error.into(),
    };
    Refused { why: NotAdmitted { message, ..plain(error) }, placed: NOWHERE }
}
