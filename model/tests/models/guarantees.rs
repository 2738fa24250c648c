//! The derived table: its answers, that it notices a violated guarantee, and that its page is up to date.

use std::time::Duration;

use bellwether_model::engine::{Options, explore};
use bellwether_model::guarantees::transactions::{self, Fault, Isolation, OffsetCommit};
use bellwether_model::guarantees::{
    Election, GuaranteeModel, Limits, Question, Report, Setting, Table, answer_of, derive, find_examples, page, split,
};
use bellwether_model::replication::bounds::NOTHING;
use bellwether_model::replication::{Acks, Bound, Noted};

const TABLES: &str = include_str!("../../../specs/guarantees.md");
const WITNESSES: &str = include_str!("../../../specs/witnesses.md");

const LIMITS: Limits = Limits { threads: 2, max_memory: u64::MAX, max_time: Duration::MAX };

fn setting(acks: Acks, min_insync_replicas: u32, election: Election, lossy_crashes: u32) -> Setting {
    Setting { acks, min_insync_replicas, election, lossy_crashes, idempotence: false }
}

fn table(settings: &[Setting]) -> Table {
    derive(settings, &LIMITS, &|_, _| (), None)
}

/// The settings for which both a loss and a changed re-read have a witness that is found quickly.
fn failing() -> Vec<Setting> {
    let all = Setting::all().into_iter();
    all.filter(|s| !s.idempotence)
        .filter(|s| match (s.election, s.min_insync_replicas) {
            (Election::Clean, _) => s.lossy_crashes > 0,
            (Election::CleanElr, min) => s.lossy_crashes >= min,
            (Election::Unclean | Election::UncleanElr, min) => s.lossy_crashes >= 2 * (min - 1),
        })
        .collect()
}

#[test]
fn every_configuration_has_one_row() {
    let all = Setting::all();
    assert_eq!(all.len(), 96);
    assert!(all.iter().enumerate().all(|(i, s)| !all[..i].contains(s)));
}

#[test]
fn records_are_lost_by_one_crash_with_data_loss_without_an_elr_and_by_two_with_it() {
    for (election, losses) in [(Election::Clean, 1), (Election::CleanElr, 2)] {
        let table = table(&[setting(Acks::All, 2, election, losses)]);
        let row = &table.rows[0];
        assert_eq!((row.lose, row.reread, row.complete, table.ok), (Some("may"), Some("may-change"), true, true));
        let witness = row.witness.as_ref().unwrap();
        for w in [&witness.lose, &witness.reread].into_iter().flatten() {
            assert_eq!(w.steps.len() as u32, w.depth);
            assert!(w.steps.iter().any(|s| s.contains("stops, and loses its records from offset 0")), "{:?}", w.steps);
        }
        assert!(witness.lose.as_ref().unwrap().steps.iter().any(|s| s.contains("acknowledged up to offset 1")));
        assert!(witness.reread.as_ref().unwrap().steps.iter().any(|s| s.contains("consumer")));
    }
}

#[test]
fn a_crash_with_data_loss_among_two_brokers_loses_records_only_without_an_elr() {
    let one = Bound { brokers: 2, records: 1, acks_all: true, crashes: 1, lossy: 1, shrinks: 1, ..NOTHING };
    for elr in [true, false] {
        let model = GuaranteeModel::new(Bound { elr, ..one }, Noted::Acknowledged, Question::Lose);
        let outcome = explore(&model, &Options { stop_at: 1, ..Options::default() }, None);
        assert_eq!((outcome.complete(), outcome.discoveries[0].is_none()), (elr, elr));
    }
}

#[test]
fn acks_0_and_1_lose_records_of_a_deposed_leader_without_any_crash() {
    for (acks, min) in [(Acks::None, 1), (Acks::One, 2)] {
        let bound = Bound { brokers: 2, records: 1, elections: 1, min_isr: min, ..NOTHING };
        let bound = Bound { acks0: acks == Acks::None, acks1: acks == Acks::One, ..bound };
        let steps = |noted| {
            let model = GuaranteeModel::new(bound, noted, Question::Lose);
            explore(&model, &Options::default(), None).discoveries[0].as_ref().map(|t| t.steps.clone())
        };
        let lost = steps(Noted::Sent).unwrap();
        assert!(lost.len() == 3 && lost[1].contains(&format!("broker 0: produce, acks={}", acks.name())), "{lost:?}");
        assert!(lost.iter().all(|s| !s.contains("stops")), "{lost:?}");
        // With acks=0 nothing is acknowledged, so nothing acknowledged can be lost. With `Noted::Nothing` the state
        // remembers no records, so the search finds no loss.
        assert_eq!(steps(Noted::Acknowledged).is_some(), acks == Acks::One);
        assert_eq!(steps(Noted::Nothing), None);
    }
}

#[test]
fn a_row_that_was_cut_short_is_incomplete_and_never_says_never() {
    let limits = Limits { max_memory: 1 << 20, ..LIMITS };
    let table = derive(&[setting(Acks::All, 2, Election::CleanElr, 1)], &limits, &|_, _| (), None);
    let row = &table.rows[0];
    assert_eq!((row.lose, row.reread, row.complete), (None, None, false));
    assert!(!table.ok && !table.complete() && !table.broken());
    let json = serde_json::to_string(&table).unwrap();
    assert!(json.contains(r#""lose":null"#) && !json.contains("never") && !json.contains("\"same\""), "{json}");
}

#[test]
fn retries_cause_duplicates_and_reordering_only_without_idempotence() {
    let plain = |acks| setting(acks, 2, Election::CleanElr, 1);
    let settings =
        [plain(Acks::None), plain(Acks::One), plain(Acks::All), Setting { idempotence: true, ..plain(Acks::All) }];
    let (never, may) = (Some("never"), Some("may"));
    let mut finished = Vec::new();
    for (setting, again) in settings.into_iter().zip([never, may, may, never]) {
        // Other tests cover loss and re-reads. The questions about retries take longer to answer.
        let answers = [Question::Duplicate, Question::Reorder, Question::ReorderInFlight1]
            .map(|question| answer_of(&setting, question, &LIMITS));
        let words = answers.each_ref().map(|(word, ..)| *word);
        assert_eq!(words, [again, again, never], "{setting:?}");
        for (question, (word, witness, explored)) in Question::ALL[2..].iter().zip(answers) {
            assert!(setting.guaranteed(*question) == (word == never), "{setting:?} {question:?}");
            assert_eq!(witness.is_some(), word == may);
            assert!(explored.iter().all(|e| e.exhausted) || word == may);
            finished.extend(witness.map(|w| (setting.acks.name(), *question, w)));
        }
    }
    assert_eq!(finished.len(), 4);
    for (acks, question, witness) in finished {
        assert_eq!(witness.steps.len(), 2, "{acks}: {:?}", witness.steps);
        assert!(witness.steps[1].contains("record 0 again: at offset 1"), "{:?}", witness.steps);
        let late = witness.steps[0].contains("record 1: at offset 0") && witness.steps[0].contains("did not arrive");
        assert_eq!(late, question == Question::Reorder, "{:?}", witness.steps);
    }
}

#[test]
fn a_table_that_guarantees_less_than_kafkas_documentation_is_broken() {
    let mut table = table(&[setting(Acks::All, 2, Election::Clean, 1)]);
    assert!(!table.broken());
    table.rows[0].config.lossy_crashes = 0;
    assert!(table.broken());
    let violations = Report::new(table.clone(), Vec::new(), Vec::new()).violations();
    let expected = "it: lost (acks=all, min.insync.replicas=2, clean, no ELR, no loss)\n 1. ";
    assert!(violations.len() == 2 && violations[0].contains(expected), "{violations:?}");
    table.rows[0].config.acks = Acks::One;
    assert!(table.broken(), "records that were read stay the same with any acks");
    table.rows[0].reread = Some("same");
    assert!(!table.broken(), "acks=1 guarantees nothing");
    table.rows[0].config.acks = Acks::None;
    assert!(table.broken(), "acks=0 never retries");
    table.rows[0].config = Setting { acks: Acks::All, idempotence: true, lossy_crashes: 1, ..table.rows[0].config };
    assert!(table.broken(), "idempotence");
    (table.rows[0].duplicate, table.rows[0].reorder) = (Some("never"), Some("never"));
    assert!(!table.broken());
    table.rows[0].reorder_in_flight_1 = Some("may");
    assert!(table.broken(), "one in flight keeps the order");
}

#[test]
fn exactly_once_needs_kip_890_offsets_in_the_transaction_and_read_committed() {
    let mut rows = transactions::derive(&LIMITS, None);
    let (section, _) = split(&transactions::section(&rows));
    assert!(TABLES.contains(&section), "specs/guarantees.md is stale");
    assert!(Report::new(table(&[]), rows.clone(), Vec::new()).table.ok);

    let setup = |row: &transactions::Row| (row.config.transaction_version, row.config.commit, row.config.isolation);
    for row in &rows {
        let safe = rows.iter().filter(|other| setup(other) == setup(row)).all(|other| other.witness.is_empty());
        assert_eq!(safe, setup(row) == (2, OffsetCommit::InTransaction, Isolation::ReadCommitted), "{:?}", row.config);
    }

    // KAFKA-17754 is known in the older protocol. In the newer one it would violate a guarantee.
    let older = (1, OffsetCommit::InTransaction, Isolation::ReadCommitted);
    let late = rows.iter_mut().find(|row| setup(row) == older && row.config.fault == Fault::Late).unwrap();
    assert_eq!(late.torn, Some("may"));
    late.config.transaction_version = 2;
    let report = Report::new(table(&[]), rows, Vec::new());
    assert!(report.broken() && !report.table.ok);
}

#[test]
fn the_page_has_the_rows_of_share_groups_and_only_kafka_breaks_them() {
    use bellwether_model::guarantees::shares;

    let rows = shares::derive(&LIMITS, None);
    assert!(TABLES.ends_with(&shares::section(&rows)), "specs/guarantees.md is stale:{}", shares::section(&rows));
    assert!(rows.iter().all(|row| row.complete() && !row.broken()));
    assert!(
        rows.iter().any(|row| row.kafka.skipped == Some("may"))
            && rows.iter().any(|row| row.kafka.again == Some("may"))
    );
    let cut_short = shares::derive(&Limits { max_time: Duration::ZERO, ..LIMITS }, None);
    assert!(cut_short.iter().all(|row| row.design.skipped.is_none()));
    assert!(!Report::new(table(&[]), Vec::new(), cut_short).table.ok);
}

#[test]
fn the_pages_have_the_prose_of_their_templates_and_the_common_set_ups() {
    let (expected, evidence) = split(&page(&table(&[])));
    let prose = |page: &str| {
        let lines = page.lines().filter(|l| !l.starts_with('|'));
        lines.take_while(|l| *l != "## Consumers of a group").map(str::to_owned).collect::<Vec<_>>()
    };
    assert_eq!(prose(TABLES), prose(&format!("{expected}\n")), "specs/guarantees.md is stale");
    assert_eq!(prose(WITNESSES), prose(&evidence), "specs/witnesses.md is stale");
    let (set_ups, _) = expected.split_once("## How to read the tables").unwrap();
    assert!(TABLES.starts_with(set_ups), "specs/guarantees.md is stale");
}

mod deep {
    use super::*;

    /// Checks only the answers that have a witness in these rows. `bellwether guarantees --check` checks the rest,
    /// which takes a minute with an optimised build.
    #[test]
    #[ignore = "slow: explores millions of states"]
    fn the_page_matches_the_witnesses_and_words_of_the_model() {
        let table = table(&failing());
        let cited = (1..).map(|number| format!("R{number}")).take_while(|name| TABLES.contains(&format!("({name})")));
        let examples = find_examples(&Vec::from_iter(cited), &LIMITS).unwrap();
        assert!(table.rows.len() > 24 && table.ok);
        for row in &table.rows {
            let witness = row.witness.as_ref().unwrap();
            let resent = [&witness.duplicate, &witness.reorder].into_iter().filter(|w| w.is_some());
            assert_eq!(resent.clone().count(), if row.config.acks == Acks::None { 0 } else { 2 });
            for w in [&witness.lose, &witness.reread].into_iter().chain(resent) {
                let w = w.as_ref().unwrap_or_else(|| panic!("a witness of {:?}", row.config));
                let name = &examples.iter().find(|example| example.witness.steps == w.steps).unwrap().name;
                assert!(TABLES.contains(&format!("may ({name})")), "specs/guarantees.md is stale: {:?}", row.config);
            }
        }
    }
}
