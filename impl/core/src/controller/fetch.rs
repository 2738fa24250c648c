//! The responses to brokers that fetch the metadata log, for programs that host a single controller in epoch 1. The
//! broker uses [`Quorum`](crate::Quorum) instead.

use bellwether_state::EpochCache;
use bellwether_wire::ResponseError;

/// The epoch of the controller.
pub const CONTROLLER_EPOCH: i32 = 1;

/// A broker's fetch.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct MetadataFetch {
    /// The controller epoch that the broker knows, -1 if none.
    pub leader_epoch: i32,
    /// The end of the broker's log.
    pub offset: i64,
    /// The epoch of the broker's last record, -1 if none.
    pub last_fetched_epoch: i32,
}

/// The controller's log.
#[derive(Clone, Copy, Debug)]
pub struct MetadataLog<'a> {
    /// The offset of the first record.
    pub start: i64,
    /// The offset after the last record.
    pub end: i64,
    /// Records below it are committed.
    pub committed: i64,
    /// The start offset of each epoch.
    pub epochs: &'a EpochCache,
}

/// The response to a fetch.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MetadataFetchResult {
    /// The committed records from the fetch offset on.
    Records,
    /// There are none yet: the fetch waits.
    NothingNew,
    /// The broker's log differs from the controller's.
    Diverging {
        /// The largest epoch in the controller's log that is at most the broker's last.
        epoch: i32,
        /// The end of that epoch.
        end: i64,
    },
    /// FENCED_LEADER_EPOCH, UNKNOWN_LEADER_EPOCH or OFFSET_OUT_OF_RANGE.
    Refused(ResponseError),
}

impl MetadataFetch {
    /// Responds to the fetch as a KRaft leader does (`KafkaRaftClient.tryCompleteFetchRequest`).
    pub fn respond(&self, log: &MetadataLog<'_>) -> MetadataFetchResult {
        match self.leader_epoch {
            ..0 | CONTROLLER_EPOCH => {}
            ..CONTROLLER_EPOCH => return MetadataFetchResult::Refused(ResponseError::FencedLeaderEpoch),
            _ => return MetadataFetchResult::Refused(ResponseError::UnknownLeaderEpoch),
        }
        if self.last_fetched_epoch >= 0 {
            match log.epochs.end_for(self.last_fetched_epoch, log.end) {
                None => return MetadataFetchResult::Refused(ResponseError::OffsetOutOfRange),
                Some((epoch, end)) if epoch < self.last_fetched_epoch || end < self.offset => {
                    return MetadataFetchResult::Diverging { epoch, end };
                }
                Some(_) => {}
            }
        }
        match self.offset {
            offset if !(log.start..=log.end).contains(&offset) => {
                MetadataFetchResult::Refused(ResponseError::OffsetOutOfRange)
            }
            offset if offset >= log.committed => MetadataFetchResult::NothingNew,
            _ => MetadataFetchResult::Records,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn respond(leader_epoch: i32, offset: i64, last_fetched_epoch: i32) -> MetadataFetchResult {
        let epochs = EpochCache::from_entries([(0, 0), (1, 4)]);
        let log = MetadataLog { start: 0, end: 9, committed: 7, epochs: &epochs };
        MetadataFetch { leader_epoch, offset, last_fetched_epoch }.respond(&log)
    }

    #[test]
    fn committed_records_are_sent_and_fetches_at_their_end_wait() {
        assert_eq!(respond(1, 0, -1), MetadataFetchResult::Records);
        assert_eq!(respond(-1, 6, 1), MetadataFetchResult::Records);
        assert_eq!(respond(1, 7, 1), MetadataFetchResult::NothingNew);
        assert_eq!(respond(1, 9, 1), MetadataFetchResult::NothingNew);
    }

    #[test]
    fn another_controller_epoch_is_refused() {
        assert_eq!(respond(0, 0, -1), MetadataFetchResult::Refused(ResponseError::FencedLeaderEpoch));
        assert_eq!(respond(2, 0, -1), MetadataFetchResult::Refused(ResponseError::UnknownLeaderEpoch));
    }

    #[test]
    fn a_broker_log_that_differs_from_the_controllers_diverges() {
        assert_eq!(respond(1, 5, 0), MetadataFetchResult::Diverging { epoch: 0, end: 4 });
        assert_eq!(respond(1, 10, 1), MetadataFetchResult::Diverging { epoch: 1, end: 9 });
        assert_eq!(respond(1, 5, 3), MetadataFetchResult::Refused(ResponseError::OffsetOutOfRange));
        for offset in [-1, 10] {
            assert_eq!(respond(1, offset, -1), MetadataFetchResult::Refused(ResponseError::OffsetOutOfRange));
        }
    }
}
