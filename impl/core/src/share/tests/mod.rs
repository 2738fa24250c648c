//! Tests of what the model-based tests cannot show: ranges, time, compaction, slow calls and bad input.

mod coordinator;
mod leader;

use std::ops::Range;

use super::{RecordState, StateRange};

fn range(offsets: Range<i64>, state: RecordState, deliveries: i16) -> StateRange {
    StateRange { offsets, state, deliveries }
}
