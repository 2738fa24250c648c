//! The timeouts of brokers and clients in a schedule, which are shorter than the defaults, and the limits of its waits.

use std::time::Duration;

use super::schedule::Membership;

/// After this time, a broker that was killed is fenced.
pub(super) const BROKER_SESSION: Duration = Duration::from_secs(3);
/// The metadata age `short`.
pub(super) const METADATA_AGE: Duration = Duration::from_secs(2);
/// A client or a reassignment stalls if it needs this much longer than its timeouts explain. Only a run that fails
/// waits so long.
pub(super) const STALL: Duration = Duration::from_secs(40);
/// The limit for a broker to start or stop, and for an admin request with its retries.
pub(super) const OPERATION: Duration = Duration::from_secs(120);

/// The members' session timeout. Static members have a longer one, so that they can restart within it.
pub(super) fn session(members: Membership) -> Duration {
    Duration::from_secs(match members {
        Membership::Dynamic => 10,
        Membership::Static => 30,
    })
}

/// The members' rebalance timeout, which Java and librdkafka call `max.poll.interval.ms`. A dynamic member's commit may
/// wait behind its JoinGroup for the session of a member that was killed, and must not run into this timeout.
pub(super) fn rebalance(members: Membership) -> Duration {
    Duration::from_secs(match members {
        Membership::Dynamic => 20,
        Membership::Static => 10,
    })
}
