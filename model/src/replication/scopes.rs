//! The bounds explored by the scopes `quick`, `standard` and `deep`.

use super::bounds::{Bound, NOTHING};
use crate::bound::Scope;

/// The defaults of a custom bound: one record with acks=all, read by consumers, without faults. Eligible leader replicas
/// are on, as in a new cluster of Apache Kafka 4.4.
pub const BASE: Bound = Bound { records: 1, acks_all: true, reads: true, elr: true, ..NOTHING };

/// The same without eligible leader replicas, as before Kafka 4.1.
pub const WITHOUT_ELR: Bound = Bound { elr: false, ..BASE };

/// One crash that loses unflushed records. Eligible leader replicas and min.insync.replicas=2 are meant to survive it.
const SAFE: Bound = Bound { elr: true, crashes: 1, lossy: 1, ..BASE };

/// Two brokers. The second one falls behind, and is elected anyway.
const UNCLEAN: Bound =
    Bound { brokers: 2, acks0: true, reads: true, min_isr: 1, unclean: true, crashes: 1, shrinks: 1, ..NOTHING };

/// The bounds of a scope. Together they witness every `sometimes` invariant and take every kind of action.
pub fn bounds(scope: Scope) -> Vec<Bound> {
    let quick = [
        // A crash that loses unflushed records.
        Bound { crashes: 1, lossy: 1, ..WITHOUT_ELR },
        // Elections at any time while the ISR changes.
        Bound { elections: 1, shrinks: 1, ..WITHOUT_ELR },
        // Two elections: epochs without records, leaders that miss an epoch.
        Bound { records: 2, acks1: true, reads: true, elections: 2, ..NOTHING },
        // Two fetches of one follower in flight, to different leaders.
        Bound { records: 3, acks0: true, elections: 1, flights: 2, ..NOTHING },
        // A superseded fetch or its response arrives late: within an epoch, and across a crash that loses records.
        Bound { brokers: 2, records: 2, acks0: true, reads: true, elections: 1, stale: 2, ..NOTHING },
        Bound { brokers: 2, min_isr: 1, crashes: 1, lossy: 1, stale: 1, ..WITHOUT_ELR },
        // After a broker has crashed, one of its heartbeats or fetches arrives late.
        Bound { brokers: 2, min_isr: 1, crashes: 1, lossy: 1, beats: 1, ..WITHOUT_ELR },
        Bound { brokers: 2, min_isr: 1, crashes: 1, lossy: 1, orphans: 1, ..WITHOUT_ELR },
        // A leader's AlterPartition request arrives twice, and its new member is fenced in between.
        Bound { brokers: 2, min_isr: 1, shrinks: 1, fences: 1, copies: 1, ..WITHOUT_ELR },
        // Replicas delete old records.
        Bound { brokers: 2, records: 2, acks0: true, elections: 1, deletes: true, ..NOTHING },
        // Batches of one and two records, which a crash may lose.
        Bound {
            brokers: 2,
            records: 3,
            batch: 2,
            acks0: true,
            reads: true,
            min_isr: 1,
            crashes: 1,
            lossy: 1,
            ..NOTHING
        },
        // Producers that retry, without and with sequence numbers.
        Bound { brokers: 2, records: 2, acks1: true, in_flight: 2, resends: 1, elections: 1, ..NOTHING },
        Bound {
            records: 3,
            producers: 2,
            idempotent: true,
            in_flight: 2,
            resends: 1,
            brokers: 2,
            elections: 1,
            reads: false,
            ..WITHOUT_ELR
        },
        // A consumer reads from leader and follower, elections are unclean, and it is told of truncated records.
        Bound { consumers: 1, follower_reads: true, records: 2, ..UNCLEAN },
        // Sessions expire, producers retry, messages are lost.
        Bound { reads: false, fences: 1, retries: 1, loss: true, ..WITHOUT_ELR },
        // One of two brokers loses records in a crash, perhaps as the last replica standing.
        Bound { brokers: 2, reads: false, crashes: 1, lossy: 1, shrinks: 1, ..WITHOUT_ELR },
        // The same with eligible leader replicas, where nothing is lost; and with as many crashes as copies.
        Bound { elr: true, brokers: 2, reads: false, crashes: 1, lossy: 1, shrinks: 1, ..BASE },
        Bound { elr: true, brokers: 2, reads: false, crashes: 2, lossy: 1, ..BASE },
        // Two clean shutdowns, perhaps without a registration in between, and a crash that loses records.
        Bound { elr: true, brokers: 2, reads: false, crashes: 1, lossy: 1, stops: 2, ..BASE },
        // Unclean elections, without and with eligible leader replicas.
        Bound { brokers: 2, reads: false, min_isr: 1, unclean: true, crashes: 1, shrinks: 1, ..WITHOUT_ELR },
        Bound { elr: true, brokers: 2, reads: false, min_isr: 1, unclean: true, crashes: 1, shrinks: 1, ..BASE },
        // A controlled shutdown; reassignments; changes of min.insync.replicas.
        Bound { brokers: 2, shutdowns: 1, ..WITHOUT_ELR },
        Bound { brokers: 2, spares: 1, reassigns: 1, ..WITHOUT_ELR },
        Bound { elr: true, brokers: 2, fences: 1, configures: 1, ..BASE },
        // Three brokers: a crash that loses one or two records, alone and after an ISR shrink.
        Bound { records: 2, crashes: 1, lossy: 1, ..WITHOUT_ELR },
        Bound { records: 1, acks0: true, reads: true, crashes: 1, lossy: 1, shrinks: 1, ..NOTHING },
        Bound { fences: 1, elections: 1, ..WITHOUT_ELR },
        Bound { records: 1, acks0: true, reads: true, elections: 2, shrinks: 1, ..NOTHING },
        Bound { elections: 3, ..WITHOUT_ELR },
        Bound { shutdowns: 1, ..WITHOUT_ELR },
        // The settings that are meant to survive the loss of unflushed records: with one more fault, and with five
        // brokers.
        Bound { crashes: 2, ..SAFE },
        Bound { fences: 1, ..SAFE },
        Bound { shrinks: 1, ..SAFE },
        Bound { shutdowns: 1, ..SAFE },
        Bound { brokers: 5, min_isr: 3, ..SAFE },
        Bound { brokers: 4, elections: 1, shrinks: 1, ..WITHOUT_ELR },
        // Two brokers that stop twice.
        Bound { brokers: 2, crashes: 2, lossy: 2, shrinks: 1, ..WITHOUT_ELR },
        Bound { elr: true, brokers: 2, reads: false, crashes: 2, lossy: 2, shrinks: 1, ..BASE },
        Bound { elr: true, brokers: 2, stops: 2, shrinks: 1, ..BASE },
        Bound { brokers: 2, shutdowns: 1, ..SAFE },
        Bound { brokers: 2, crashes: 2, beats: 2, ..SAFE },
        // An operator changes min.insync.replicas around a crash, or requests an unclean election.
        Bound { brokers: 2, min_isr: 1, shrinks: 1, configures: 1, ..SAFE },
        Bound { brokers: 2, crashes: 1, lossy: 1, shrinks: 1, elections: 1, forced: true, ..WITHOUT_ELR },
        // A disk is lost, in each of the three ways, while another broker restarts.
        Bound { brokers: 2, failed_dirs: 1, stops: 2, reads: false, ..BASE },
        Bound { brokers: 2, missing_logs: 1, stops: 2, ..BASE },
        Bound { brokers: 2, empty_disks: 1, crashes: 1, ..BASE },
        // A broker is unregistered, and the other one loses its disk.
        Bound { brokers: 2, unregisters: 1, empty_disks: 1, reads: false, ..BASE },
        // One of two racks loses power. With flushing, the only rack does.
        Bound { racks: 2, rack_outage: true, reads: false, ..BASE },
        Bound { brokers: 2, records: 2, racks: 1, rack_outage: true, flush: true, ..BASE },
        // A consumer resumes from its committed offset after an unclean election, with and without a leader epoch.
        Bound { consumers: 1, resumes: 1, records: 2, ..UNCLEAN },
        Bound { consumers: 1, resumes: 1, records: 2, no_commit_epoch: true, ..UNCLEAN },
    ];
    let standard = [
        Bound { records: 2, acks0: true, reads: true, crashes: 1, ..NOTHING },
        Bound { records: 2, elections: 3, ..WITHOUT_ELR },
        Bound { records: 2, idempotent: true, in_flight: 2, resends: 1, crashes: 1, reads: false, ..WITHOUT_ELR },
        // A crash that loses records, with two more faults or with more records.
        Bound { crashes: 2, fences: 1, ..SAFE },
        Bound { crashes: 2, lossy: 2, shrinks: 1, ..SAFE },
        Bound { crashes: 3, ..SAFE },
        Bound { fences: 1, shrinks: 1, ..SAFE },
        Bound { shrinks: 1, elections: 1, ..SAFE },
        Bound { records: 2, shrinks: 1, ..SAFE },
        Bound { records: 2, crashes: 2, ..SAFE },
        Bound { records: 3, ..SAFE },
        // A directory fails while the two other brokers restart.
        Bound { failed_dirs: 1, stops: 2, reads: false, ..BASE },
        // Five brokers with min.insync.replicas=3 survive two crashes that lose records.
        Bound { brokers: 5, min_isr: 3, crashes: 2, lossy: 2, ..SAFE },
        // Reassignments; a late fetch among three brokers; requests that arrive twice.
        Bound { elr: true, brokers: 2, spares: 1, shrinks: 1, reassigns: 1, ..BASE },
        Bound { brokers: 2, reassigns: 2, crashes: 1, lossy: 1, ..WITHOUT_ELR },
        Bound { acks0: true, acks_all: false, crashes: 1, orphans: 1, ..WITHOUT_ELR },
        Bound { brokers: 2, min_isr: 1, shrinks: 1, fences: 2, elections: 1, copies: 2, reads: false, ..WITHOUT_ELR },
    ];
    let deep = [
        // Four faults.
        Bound { fences: 1, shrinks: 1, elections: 1, ..SAFE },
        Bound { crashes: 2, fences: 1, shrinks: 1, ..SAFE },
        // Two records and three faults.
        Bound { records: 2, shrinks: 1, elections: 1, ..SAFE },
        Bound { records: 2, fences: 1, shrinks: 1, ..SAFE },
        // A crash that loses records while a replica is being replaced, without and with eligible leader replicas.
        Bound { brokers: 2, spares: 1, reassigns: 1, crashes: 1, lossy: 1, ..WITHOUT_ELR },
        Bound { brokers: 2, spares: 1, reassigns: 1, ..SAFE },
    ];
    match scope {
        Scope::Quick => quick.to_vec(),
        Scope::Standard => [&quick[..], &standard].concat(),
        Scope::Deep => [&quick[..], &standard, &deep].concat(),
    }
}

/// The bounds of a scope for Apache Kafka's model: the same, and some with the steps that only Kafka has.
pub(crate) fn kafka(scope: Scope) -> Vec<Bound> {
    let two = Bound { brokers: 2, reads: false, ..WITHOUT_ELR };
    let own = [
        Bound { early_starts: true, elr: true, crashes: 1, lossy: 1, ..two },
        Bound { late_configs: true, configures: 1, elections: 1, ..two },
        Bound { reorders: 1, fences: 1, ..two },
    ];
    bounds(scope).into_iter().chain(own).collect()
}
