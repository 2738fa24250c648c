//! The bounds explored by the scopes `quick`, `standard` and `deep`.

use super::bounds::{Bound, NOTHING};
use crate::bound::Scope;

/// The defaults of a custom bound: one record with acks=all, read by consumers, without faults.
pub const BASE: Bound = Bound { records: 1, acks_all: true, reads: true, ..NOTHING };

/// Two brokers. The second one falls behind, and is elected anyway.
const UNCLEAN: Bound =
    Bound { brokers: 2, acks0: true, reads: true, min_isr: 1, unclean: true, crashes: 1, shrinks: 1, ..NOTHING };

/// The bounds of a scope. Together they witness every `sometimes` invariant and take every kind of action.
pub fn bounds(scope: Scope) -> Vec<Bound> {
    let quick = [
        // BASE with a lossy crash that clients would notice.
        Bound { crashes: 1, lossy: 1, ..BASE },
        // Elections at any time while the ISR changes.
        Bound { elections: 1, shrinks: 1, ..BASE },
        // Two elections: epochs without records, leaders that miss an epoch.
        Bound { records: 2, acks1: true, reads: true, elections: 2, ..NOTHING },
        // Two fetches of one follower in flight, to different leaders.
        Bound { records: 3, acks0: true, elections: 1, flights: 2, ..NOTHING },
        // A superseded fetch or its response arrives late: within an epoch, and across a lossy crash.
        Bound { brokers: 2, records: 2, acks0: true, reads: true, elections: 1, stale: 2, ..NOTHING },
        Bound { brokers: 2, min_isr: 1, crashes: 1, lossy: 1, stale: 1, ..BASE },
        // After a broker has crashed, one of its heartbeats arrives late, or a fetch that its leader answers.
        Bound { brokers: 2, min_isr: 1, crashes: 1, lossy: 1, beats: 1, ..BASE },
        Bound { brokers: 2, min_isr: 1, crashes: 1, lossy: 1, orphans: 1, ..BASE },
        // A leader's AlterPartition request arrives twice, and its new member is fenced in between.
        Bound { brokers: 2, min_isr: 1, shrinks: 1, fences: 1, copies: 1, ..BASE },
        // Replicas delete old records.
        Bound { brokers: 2, records: 2, acks0: true, elections: 1, deletes: true, ..NOTHING },
        // Batches of one and two records, truncated by a lossy crash.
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
            ..BASE
        },
        // A consumer reads from leader and follower, elections are unclean, and it is told of truncated records.
        Bound { consumers: 1, follower_reads: true, records: 2, ..UNCLEAN },
        // Sessions expire, producers retry, messages are lost.
        Bound { reads: false, fences: 1, retries: 1, loss: true, ..BASE },
        // A lossy crash of one of two brokers, and of the last replica standing.
        Bound { brokers: 2, reads: false, crashes: 1, lossy: 1, shrinks: 1, ..BASE },
        // The same with eligible leader replicas, where nothing is lost; and with as many crashes as copies.
        Bound { elr: true, brokers: 2, reads: false, crashes: 1, lossy: 1, shrinks: 1, ..BASE },
        Bound { elr: true, brokers: 2, reads: false, crashes: 2, lossy: 1, ..BASE },
        // A clean shutdown, and a lossy crash.
        Bound { elr: true, brokers: 2, reads: false, crashes: 1, lossy: 1, stops: 1, ..BASE },
        // Unclean elections, without and with eligible leader replicas.
        Bound { brokers: 2, reads: false, min_isr: 1, unclean: true, crashes: 1, shrinks: 1, ..BASE },
        Bound { elr: true, brokers: 2, reads: false, min_isr: 1, unclean: true, crashes: 1, shrinks: 1, ..BASE },
        // A controlled shutdown; reassignments; changes of min.insync.replicas.
        Bound { brokers: 2, shutdowns: 1, ..BASE },
        Bound { brokers: 2, spares: 1, reassigns: 1, ..BASE },
        Bound { elr: true, brokers: 2, fences: 1, configures: 1, ..BASE },
    ];
    let standard = [
        // A broker crashes at any time, and returns with its log.
        Bound { records: 2, acks0: true, crashes: 1, ..NOTHING },
        // A lossy crash after an ISR shrink: 4.6 million states.
        Bound { records: 1, acks0: true, reads: true, crashes: 1, lossy: 1, shrinks: 1, ..NOTHING },
        Bound { fences: 1, elections: 1, ..BASE },
        Bound { records: 2, acks0: true, reads: true, crashes: 1, ..NOTHING },
        Bound { records: 1, acks0: true, reads: true, elections: 2, shrinks: 1, ..NOTHING },
        Bound { brokers: 2, crashes: 2, lossy: 2, shrinks: 1, ..BASE },
        Bound { elr: true, brokers: 2, reads: false, crashes: 2, lossy: 2, shrinks: 1, ..BASE },
        Bound { elr: true, crashes: 1, lossy: 1, ..BASE },
        Bound { elr: true, brokers: 2, stops: 2, shrinks: 1, ..BASE },
        Bound { brokers: 3, shutdowns: 1, ..BASE },
        Bound { elr: true, brokers: 2, shutdowns: 1, crashes: 1, lossy: 1, ..BASE },
        Bound { elr: true, brokers: 2, spares: 1, shrinks: 1, reassigns: 1, ..BASE },
        Bound { brokers: 2, reassigns: 2, crashes: 1, lossy: 1, ..BASE },
        Bound { elr: true, brokers: 2, min_isr: 1, crashes: 1, lossy: 1, shrinks: 1, configures: 1, ..BASE },
        // Late heartbeats of a previous incarnation, with eligible leader replicas; a late fetch among three brokers.
        Bound { elr: true, brokers: 2, crashes: 2, lossy: 1, beats: 2, ..BASE },
        Bound { acks0: true, acks_all: false, crashes: 1, orphans: 1, ..BASE },
        Bound { brokers: 2, min_isr: 1, shrinks: 1, fences: 2, elections: 1, copies: 2, reads: false, ..BASE },
        // An operator requests an unclean election.
        Bound { brokers: 2, crashes: 1, lossy: 1, shrinks: 1, elections: 1, forced: true, ..BASE },
    ];
    let deep = [
        // Three brokers, one record, a crash that loses it, a session that expires: 36 million states.
        Bound { elr: true, crashes: 1, lossy: 1, fences: 1, ..BASE },
        // A lossy crash during the replacement of a replica, without and with eligible leader replicas: 6 million
        // states each.
        Bound { brokers: 2, spares: 1, reassigns: 1, crashes: 1, lossy: 1, ..BASE },
        Bound { elr: true, brokers: 2, spares: 1, reassigns: 1, crashes: 1, lossy: 1, ..BASE },
        Bound { brokers: 4, elections: 1, shrinks: 1, ..BASE },
        // One ISR shrink, and one lossy crash among three copies.
        Bound { elr: true, crashes: 1, lossy: 1, shrinks: 1, ..BASE },
    ];
    match scope {
        Scope::Quick => quick.to_vec(),
        Scope::Standard => [&quick[..], &standard].concat(),
        Scope::Deep => [&quick[..], &standard, &deep].concat(),
    }
}
