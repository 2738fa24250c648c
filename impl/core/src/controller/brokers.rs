//! Brokers as the controller sees them: registration, heartbeats, sessions, fencing and controlled shutdown.

use bellwether_trace::{Event, NodeId, Rule};
use bellwether_wire::ResponseError;

use super::election::Departure;
use super::{Controller, Decision};
use crate::{Endpoints, MetadataRecord, Millis};

/// A BrokerRegistration request.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Registration {
    /// The broker's cluster id, empty if it has not joined a cluster yet.
    pub cluster: String,
    /// The broker.
    pub broker: NodeId,
    /// The random id of its process.
    pub incarnation: u128,
    /// The addresses of its listeners.
    pub listeners: Endpoints,
    /// Its rack, if it has one.
    pub rack: Option<String>,
    /// The broker epoch in its clean shutdown marker, -1 without one (KIP-966).
    pub previous_broker_epoch: i64,
}

/// A BrokerHeartbeat request.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Heartbeat {
    /// The broker.
    pub broker: NodeId,
    /// Its broker epoch.
    pub broker_epoch: i64,
    /// The offset up to which it has applied the metadata log, -1 for none.
    pub metadata_offset: i64,
    /// It wants to stop: its leaderships move, it is fenced, and then it may stop.
    pub want_shut_down: bool,
}

/// The response to a heartbeat.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct HeartbeatReply {
    /// Whether it has applied its own registration.
    pub is_caught_up: bool,
    /// Whether it is fenced.
    pub is_fenced: bool,
    /// Whether it may stop.
    pub should_shut_down: bool,
}

/// A live broker's session. It is kept in memory only.
#[derive(Clone, Copy, Debug)]
pub(super) struct Session {
    /// The time of its last request.
    pub(super) heard: Millis,
    /// The metadata offset that it last reported.
    metadata_offset: i64,
}

impl Controller {
    /// BrokerRegistration: returns the broker epoch. INCONSISTENT_CLUSTER_ID for a broker of another cluster. A
    /// repeated request from the same process gets the same response. Another process with the id of a broker whose
    /// session is alive gets DUPLICATE_BROKER_REGISTRATION, until that session times out (ClusterControlManager.java).
    ///
    /// If the request has the epoch of the broker's previous registration, the broker has stopped cleanly: it leaves
    /// the ISRs as if it were fenced. Any other broker may have lost records, and leaves the ELRs as well.
    pub fn register(&mut self, now: Millis, request: Registration) -> Decision<Result<i64, ResponseError>> {
        let Registration { cluster, broker, incarnation, listeners, rack, previous_broker_epoch } = request;
        if !cluster.is_empty() && cluster != self.image.cluster_id() {
            return self.reply(Err(ResponseError::InconsistentClusterId));
        }
        if broker < 0 {
            return self.reply(Err(ResponseError::InvalidRequest));
        }
        if let Some(known) = self.image.broker(broker) {
            // The same process has missed the response. A second registration would needlessly take it out of its ISRs.
            if known.incarnation == incarnation {
                let epoch = known.broker_epoch;
                self.touch(now, broker, -1);
                return self.reply(Ok(epoch));
            }
            if self.own_broker != Some(broker) && self.session_lives(now, broker) {
                return self.reply(Err(ResponseError::DuplicateBrokerRegistration));
            }
        }
        // A clean shutdown marker counts only if the last incarnation wrote it, so the marker must have that
        // incarnation's broker epoch.
        // Kafka forgets the epoch of a broker that an operator unregisters.
        let remembers = self.rules.on(Rule::RegistrationAfterUnregister) || self.image.broker(broker).is_some();
        let known = self.image.last_epoch(broker).filter(|_| remembers);
        // A broker that was never registered has not stopped at all.
        let proven = self.rules.holds(Rule::RegistrationCleanProof, known == Some(previous_broker_epoch));
        let clean = proven && known.is_some();
        let departure = if clean { Departure::LogIntact } else { Departure::Unclean };
        // The broker may have restarted within its session, and so still be in ISRs with records that it has lost.
        let leaves_isr = self.rules.on(Rule::RegistrationLeavesIsr);
        let (mut records, changes) = self.removal(broker, departure, leaves_isr);
        // The registration comes last: its offset is the broker epoch, so a broker that has applied it has also applied
        // the changes to its partitions.
        records.push(MetadataRecord::RegisterBroker { broker, incarnation, listeners, rack });
        self.sessions.insert(broker, Session { heard: now, metadata_offset: -1 });
        self.commit(records, |offset| {
            let event = Event::Register { broker, broker_epoch: offset, clean, metadata_offset: offset, changes };
            (vec![event], Ok(offset))
        })
    }

    /// BrokerHeartbeat: keeps the session alive. Unfences the broker once it has applied its own registration, and
    /// elects it for leaderless partitions where it is eligible. STALE_BROKER_EPOCH unless the sender is the registered
    /// incarnation; BROKER_ID_NOT_REGISTERED for an unregistered broker, which then does not register again by itself.
    ///
    /// A broker that wants to stop and leads nothing is fenced and may stop. Otherwise it first enters controlled
    /// shutdown: it leads nothing from then on, and may stop when every active broker has applied the record of that
    /// shutdown (`BrokerHeartbeatManager.calculateNextBrokerState`).
    pub fn heartbeat(&mut self, now: Millis, heartbeat: Heartbeat) -> Decision<Result<HeartbeatReply, ResponseError>> {
        let Heartbeat { broker, broker_epoch, metadata_offset, want_shut_down } = heartbeat;
        let registered = self.image.broker(broker);
        let current = registered.is_some_and(|b| b.broker_epoch == broker_epoch);
        let current = self.rules.holds(Rule::HeartbeatBrokerEpoch, current);
        let Some(known) = registered.filter(|_| current) else {
            if self.image.broker(broker).is_none() && self.image.last_epoch(broker).is_some() {
                return self.reply(Err(ResponseError::BrokerIdNotRegistered));
            }
            // This error makes the broker stop serving, so a deposed controller must not send it.
            return self.confirmed_reply(Err(ResponseError::StaleBrokerEpoch));
        };
        let (fenced, shutting_down) = (known.fenced, known.shutting_down);
        let is_caught_up = metadata_offset >= broker_epoch;
        let reply = |is_fenced, should_shut_down| Ok(HeartbeatReply { is_caught_up, is_fenced, should_shut_down });
        if fenced {
            if want_shut_down {
                self.sessions.remove(&broker);
                return self.reply(reply(true, true));
            }
            self.touch(now, broker, metadata_offset);
            // A broker in controlled shutdown is not unfenced until it has registered again.
            if !is_caught_up || shutting_down.is_some() {
                return self.reply(reply(true, false));
            }
            let (partitions, changes) = self.arrival(broker);
            let mut records = vec![MetadataRecord::UnfenceBroker { broker }];
            records.extend(partitions);
            return self.commit(records, |metadata_offset| {
                (vec![Event::Unfence { broker, metadata_offset, changes }], reply(false, false))
            });
        }
        self.touch(now, broker, metadata_offset);
        let leads = || self.image.partitions().any(|(_, state)| state.leader == Some(broker));
        // A broker in controlled shutdown may stop only when all active brokers know the new leaders. Until then they
        // would still send clients and fetches to it.
        match shutting_down {
            None if !want_shut_down => self.reply(reply(false, false)),
            None if leads() => self.begin_shutdown(broker).map_reply(|()| reply(false, false)),
            Some(offset) if leads() || !self.all_active_have(offset) => self.reply(reply(false, false)),
            _ => self.fence(broker).map_reply(|()| reply(true, true)),
        }
    }

    /// Puts a broker into controlled shutdown (KIP-841). Like a fenced broker, it gives up its leaderships and leaves
    /// the ISRs, but it keeps replicating. Without eligible leader replicas, it stays in any ISR whose only member it
    /// is.
    fn begin_shutdown(&mut self, broker: NodeId) -> Decision<()> {
        let leaves = self.rules.on(Rule::ShutdownLeavesIsr);
        let (mut records, changes) =
            if leaves { self.removal(broker, Departure::LogIntact, true) } else { Default::default() };
        // This record comes last, so a broker that reports its offset has also applied the new leaders.
        records.push(MetadataRecord::ControlledShutdown { broker });
        self.commit(records, |metadata_offset| (vec![Event::ShutDown { broker, metadata_offset, changes }], ()))
    }

    /// Whether all active brokers have reported that they applied the metadata log up to this offset.
    fn all_active_have(&self, offset: i64) -> bool {
        let mut active = self.image.brokers().iter().filter(|(_, b)| b.active());
        active.all(|(id, _)| self.sessions.get(id).is_some_and(|s| s.metadata_offset >= offset))
    }

    /// Fences a broker: it gives up its leaderships and leaves the ISRs. Without eligible leader replicas, it stays in
    /// any ISR whose only member it is. Does nothing if the broker is already fenced.
    pub fn fence(&mut self, broker: NodeId) -> Decision<()> {
        self.sessions.remove(&broker);
        if !self.image.unfenced(broker) {
            return self.reply(());
        }
        let leaves = self.rules.on(Rule::FencingLeavesIsr);
        let (mut records, changes) =
            if leaves { self.removal(broker, Departure::LogIntact, true) } else { Default::default() };
        records.push(MetadataRecord::FenceBroker { broker });
        self.commit(records, |metadata_offset| (vec![Event::Fence { broker, metadata_offset, changes }], ()))
    }

    /// Whether the broker's session is still alive. An unfenced broker that this controller has not heard from yet gets
    /// a full session timeout from now.
    pub(super) fn session_lives(&mut self, now: Millis, broker: NodeId) -> bool {
        let unfenced = self.image.unfenced(broker);
        let timeout = self.config.session_timeout_ms;
        let session = if unfenced {
            Some(*self.sessions.entry(broker).or_insert(Session { heard: now, metadata_offset: -1 }))
        } else {
            self.sessions.get(&broker).copied()
        };
        session.is_some_and(|s| now.saturating_sub(s.heard) <= timeout)
    }

    /// Renews the broker's session.
    fn touch(&mut self, now: Millis, broker: NodeId, metadata_offset: i64) {
        let session = self.sessions.entry(broker).or_insert(Session { heard: now, metadata_offset });
        *session = Session { heard: now, metadata_offset: session.metadata_offset.max(metadata_offset) };
    }
}
