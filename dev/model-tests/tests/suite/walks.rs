//! Tests that the oracle accepts random walks of the model, written as traces.

use std::path::PathBuf;

use bellwether_model::replication::Rules;
use bellwether_model_tests::walk::{Plan, Walk};
use bellwether_oracle::reader::runs_of;
use bellwether_oracle::{Coverage, Verdict, judge};

fn plan(i: u64, steps: usize) -> Plan {
    Plan {
        brokers: [3, 3, 2, 5, 1][i as usize % 5],
        combined: i.is_multiple_of(2),
        partitions: 1 + (i % 3) as i32,
        min_isr: 1 + (i % 2) as u32,
        unclean: i % 7 == 6,
        elr: i % 4 < 2,
        spares: i32::from(i % 3 == 1 && i % 5 < 4),
        operators: !i.is_multiple_of(3),
        lossy: i % 4 == 3,
        rules: Rules::ALL,
        drivable: false,
        steps,
    }
}

fn verdict(texts: Vec<Vec<u8>>) -> Verdict {
    let named: Vec<_> =
        texts.into_iter().enumerate().map(|(i, t)| (PathBuf::from(format!("walk-{i}.ndjson")), t)).collect();
    judge(&runs_of(&named)[0])
}

fn show(verdict: &Verdict) -> String {
    verdict.rejected_at.as_ref().map_or(String::new(), |r| {
        format!(
            "{}:{} {}\n{:?} {}\n{}\n{:#?}\n{:#?}",
            r.file.display(),
            r.line,
            r.shown,
            r.id,
            r.why,
            r.last_state,
            r.exchange,
            r.nearest
        )
    })
}

#[test]
fn all_walks_are_accepted_and_together_cover_the_whole_model() {
    let mut coverage = Coverage::default();
    // In the last one, a reassignment is completed by the request of a leader that it removes.
    for seed in (0..44).chain([172]) {
        let walk = Walk::new(seed, plan(seed, 600));
        let one = verdict(vec![walk.one_file()]);
        assert!(one.accepted, "seed {seed}: {}", show(&one));
        let each = verdict(walk.a_file_each());
        assert!(each.accepted, "seed {seed}, one file per process: {}", show(&each));
        assert_eq!(one.coverage, each.coverage);
        coverage.add(&one.coverage);
    }
    assert_eq!(coverage.missing_actions(), Vec::<&str>::new());
    assert_eq!(coverage.missing_outcomes(), Vec::<&str>::new());
}
