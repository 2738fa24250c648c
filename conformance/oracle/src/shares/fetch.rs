//! Checks the records that a leader acquires for a share fetch. A fetch may stop anywhere, so the event lists the
//! changed records, and the model's guards decide whether each change is allowed.

use bellwether_model::rules::Rules;
use bellwether_model::shares::guards;
use bellwether_model::shares::state::Stage;
use bellwether_trace::ShareAction;
use rangemap::RangeSet;

use super::leader::{Leader, Record};
use super::stored::{Entries, offsets, pieces};
use super::{Checked, LogFacts, Reason, need};

impl Leader {
    pub(super) fn fetch(&mut self, rules: Rules, log: &LogFacts, fetch: &ShareAction, changes: &Entries) -> Checked {
        let ShareAction::Fetch { member, lock, last_batch, window, stable, aborted } = fetch else { return Ok(()) };
        let ((first, _), (last, _)) = changes
            .first_range_value()
            .zip(changes.last_range_value())
            .ok_or_else(|| Reason::new("nothing has changed"))?;
        need(
            first.start >= guards::first_of_batch(rules, 0, self.start),
            "records below the start offset are finished",
        )?;
        // The group's setting and the log decide what a fetch may deliver, whatever the fetch says of itself.
        let read_committed = log.read_committed.unwrap_or(stable.is_some());
        let first_open = stable.iter().copied().chain(log.first_open).min().filter(|_| read_committed);
        let hidden = aborted.iter().chain(&log.aborted).filter(|_| read_committed);
        let hidden: RangeSet<i64> = hidden.map(offsets).collect::<Result<_, _>>()?;
        let (end, mut acquired_end, mut taken_end) = (self.end, 0, last.end);
        for (range, &(stage, count)) in changes.iter() {
            for (offsets, known) in pieces(&self.records, range.clone()) {
                let record = known.unwrap_or(Record::unlocked(Stage::Available, 0));
                if !guards::acquire(rules, record.stage, record.pending()) {
                    let overruns = stage == Stage::Acquired && count == record.count && !guards::clips_gap(rules);
                    need(overruns, "a record is not Available, or its release is being written")?;
                    continue;
                }
                let is_delivery = Some(count) == record.count.checked_add(1);
                let mut after = Record::unlocked(stage, count);
                if stage == Stage::Acquired {
                    need(is_delivery, "a delivery raises the count by one")?;
                    need(offsets.end <= guards::readable(rules, offsets.end, first_open), "a transaction is open")?;
                    need(!guards::archives(rules, hidden.overlaps(&offsets)), "a record is aborted")?;
                    (after.lock, acquired_end) = (Some((*lock, member.as_str().into())), offsets.end);
                } else if (stage, count) == (Stage::Available, 0) {
                    // With `record_limit`, Kafka takes the rest of the last batch into its window.
                    need(count == record.count && range == last, "only the rest of a new batch can become Available")?;
                    taken_end = range.start;
                } else {
                    // An archived record keeps its delivery count only if compaction has removed it.
                    let is_aborted = is_delivery && hidden.gaps(&offsets).next().is_none();
                    need(stage == Stage::Archived && (is_aborted || count == record.count), "a fetch cannot do this")?;
                }
                self.records.insert(offsets, after);
            }
        }
        if acquired_end > end {
            let [in_flight, window] =
                [end.max(*last_batch) - self.start, *window].map(|n| u32::try_from(n.max(0)).unwrap_or(u32::MAX));
            need(*last_batch < acquired_end, "the last batch begins after its records")?;
            need(guards::extend(rules, in_flight, window, first.start < end), "the window is full")?;
        }
        self.end = end.max(last.end);
        for (_, record) in pieces(&self.records, self.start..taken_end) {
            let record = record.ok_or_else(|| Reason::new("new records were passed over"))?;
            let is_free = guards::acquire(Rules::ALL, record.stage, record.pending());
            need(!is_free || !guards::returns_to_released(rules), "an Available record was passed over")?;
        }
        if changes.iter().any(|(_, (stage, _))| *stage == Stage::Archived) {
            self.advance_unwritten(rules);
        }
        Ok(())
    }
}
