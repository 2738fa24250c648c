//! The bounds in which each guarantee is checked, in order. The first bound with a witness settles the question.

use super::{Question, Setting};
use crate::replication::bounds::NOTHING;
use crate::replication::{Acks, Bound};

/// The bounds of a question, in order. They do not depend on the expected answer.
///
/// Every crash counts as one that loses data, even if it loses nothing: after an unclean shutdown, the controller
/// cannot know what is left on the disk (KIP-966). A configuration that allows no data loss still has one crash.
pub(super) fn basic(setting: &Setting, question: Question) -> Vec<Bound> {
    if question.is_about_resends() {
        return resends(setting, question);
    }
    let reads = question == Question::Reread;
    let no_faults = Bound {
        brokers: 3,
        records: 1,
        // To a consumer acks=0 and acks=1 look the same: the leader appends at once in both cases.
        acks0: setting.acks == Acks::None || reads && setting.acks == Acks::One,
        acks1: setting.acks == Acks::One && !reads,
        acks_all: setting.acks == Acks::All,
        reads,
        min_isr: setting.min_insync_replicas,
        unclean: setting.election.is_unclean(),
        elr: setting.election.has_elr(),
        ..NOTHING
    };
    let crash = Bound { crashes: setting.lossy_crashes.max(1), lossy: setting.lossy_crashes, ..no_faults };
    // Two brokers have few states, and are enough for most of what can go wrong. This bound adds an election.
    let mut bounds = vec![Bound { brokers: 2, shrinks: 1, elections: 1, ..crash }];
    if no_faults.unclean && no_faults.min_isr > 1 {
        // This bound lets a third replica fall behind, and then become leader while the other two replicas are
        // unavailable. With an ELR, those two both have to be fenced.
        let (shrinks, fences) = if no_faults.elr { (1, 2) } else { (2, 1) };
        bounds.push(Bound { shrinks, fences, ..no_faults });
    }
    bounds.extend([
        crash,
        Bound { shrinks: 1, elections: 1, ..no_faults },
        Bound { brokers: 2, records: 2, elections: 1, ..crash },
        Bound { brokers: 2, fences: 1, shrinks: 1, ..crash },
    ]);
    if crash.lossy > 0 && !reads {
        bounds.push(Bound { shrinks: 1, ..crash });
    }
    bounds
}

/// Larger bounds, for the table. They need the reduction, which the model of Apache Kafka does not have.
pub(super) fn larger(setting: &Setting, question: Question) -> Vec<Bound> {
    let known = basic(setting, question);
    let Some(&crash) = known.iter().rfind(|bound| bound.crashes > 0) else { return Vec::new() };
    let crash = Bound { brokers: 3, shrinks: 0, fences: 0, ..crash };
    if question.is_about_resends() {
        return vec![crash];
    }
    vec![
        Bound { shrinks: 1, elections: 1, ..crash },
        Bound { shrinks: 1, fences: 1, ..crash },
        Bound { records: 2, shrinks: 1, ..crash },
        Bound { brokers: 5, ..crash },
    ]
}

/// The bounds for a producer that retries after an error or a missing response. Two requests in flight include the case
/// of one.
///
/// acks=all gets one bound of its own first, because it may have a witness. The other bounds use acks=1: a leader
/// appends with acks=1 everything that it appends with acks=all, and waiting for a response changes no log. So whatever
/// is impossible with acks=1 is also impossible with acks=all.
fn resends(setting: &Setting, question: Question) -> Vec<Bound> {
    let plain = setting.acks != Acks::None && !setting.idempotence;
    let base = Bound {
        brokers: 2,
        records: 2,
        acks0: setting.acks == Acks::None,
        acks1: setting.acks != Acks::None,
        min_isr: setting.min_insync_replicas,
        idempotent: setting.idempotence,
        in_flight: if plain && question == Question::ReorderInFlight1 { 1 } else { 2 },
        resends: 1,
        ..NOTHING
    };
    let own = Bound { acks1: false, acks_all: true, elections: 1, ..base };
    // How leaders are elected makes no difference unless a broker stops or falls behind.
    let stops = Bound { unclean: setting.election.is_unclean(), elr: setting.election.has_elr(), crashes: 1, ..base };
    let (crashes, lossy) = (setting.lossy_crashes.max(1), setting.lossy_crashes);
    let mut bounds = vec![own; usize::from(setting.acks == Acks::All)];
    bounds.extend([
        Bound { elections: 2, ..base },
        Bound { records: 3, resends: 2, elections: 1, ..base },
        Bound { brokers: 3, elections: 1, ..base },
        Bound { brokers: 1, records: 3, resends: 2, crashes, lossy, ..stops },
        // An unclean election picks a replica that has fallen behind, and so loses records even if no crash loses data.
        if stops.unclean { Bound { shrinks: 1, ..stops } } else { Bound { lossy: lossy.min(1), ..stops } },
    ]);
    bounds
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_bound_fits_and_stays_within_the_rows_crashes_with_data_loss() {
        for setting in Setting::all() {
            for question in Question::ALL {
                let bounds = [basic(&setting, question), larger(&setting, question)].concat();
                assert!(bounds.iter().all(|b| b.check().is_ok() && b.lossy <= setting.lossy_crashes));
                assert!(bounds.iter().any(|b| b.lossy == setting.lossy_crashes && b.crashes >= b.lossy));
                // Every question is explored with an election and with three replicas.
                let any = |of: fn(&Bound) -> u32, n| bounds.iter().any(|b| of(b) >= n);
                assert!(any(|b| b.elections, 1) && any(|b| b.brokers, 3));
                assert!(bounds.iter().any(|b| b.unclean == setting.election.is_unclean()));
                assert!(bounds.iter().all(|b| b.reads == (question == Question::Reread)));
                let again = question.is_about_resends();
                assert!(bounds.iter().all(|b| (b.resends > 0, b.idempotent) == (again, again && setting.idempotence)));
                if !again {
                    assert!(any(|b| b.shrinks, 1) && any(|b| b.fences, 1));
                    assert!(bounds.iter().all(|b| b.unclean == setting.election.is_unclean()));
                }
            }
        }
    }
}
