//! UnregisterBroker: removes a broker that will not return from the cluster's metadata.

use bellwether_trace::{Event, NodeId};
use bellwether_wire::ResponseError;

use super::create::{TopicError, refuse};
use super::{Controller, Decision};
use crate::MetadataRecord;

impl Controller {
    /// UnregisterBroker. Fences the broker first if necessary, as a separate decision. BROKER_ID_NOT_REGISTERED.
    ///
    /// A broker that is still running is excluded until it restarts, as in Kafka: its heartbeats are refused, and it
    /// does not register again by itself.
    pub fn unregister(&mut self, broker: NodeId) -> Result<Vec<Decision<()>>, TopicError> {
        if self.image.broker(broker).is_none() {
            let message = format!("Broker ID {broker} is not currently registered");
            return refuse(ResponseError::BrokerIdNotRegistered, message);
        }
        let fenced = self.fence(broker);
        let records = vec![MetadataRecord::UnregisterBroker { broker }];
        let gone = self.commit(records, |metadata_offset| (vec![Event::Unregister { broker, metadata_offset }], ()));
        Ok(vec![fenced, gone])
    }
}
