//! The oracle that follows a run event by event must agree with the oracle that sees the whole run, wherever the run is
//! cut.

use std::fs;
use std::path::{Path, PathBuf};

use bellwether_oracle::reader::{Run, read_runs, runs_of};
use bellwether_oracle::{LiveOracle, RejectedAt, Rules, judge};

fn corpus(folder: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../conformance/traces").join(folder)
}

#[test]
fn interim_verdicts_match_those_on_the_run_so_far() {
    let place = |rejected: Option<RejectedAt>| rejected.map(|r| (r.line, r.why));
    let mut with_open_decisions = 0;
    for entry in ["good", "bad"].into_iter().flat_map(|folder| fs::read_dir(corpus(folder)).unwrap()) {
        let run = read_runs(&[entry.unwrap().path()]).unwrap().remove(0).unwrap();
        let mut live = LiveOracle::default();
        for (nth, (_, line)) in run.lines().enumerate() {
            live.push(line.clone());
            if nth + 1 == run.order.len() || live.held() > 0 && nth % 19 == 0 {
                with_open_decisions += usize::from(live.held() > 0);
                let whole = judge(&Ok(Run { order: run.order[..=nth].to_vec(), ..run.clone() }), Rules::ALL);
                assert_eq!(place(live.interim(&[]).rejected_at), place(whole.rejected_at), "{}, event {nth}", run.id);
            }
        }
    }
    assert!(with_open_decisions > 0);
}

#[test]
fn a_file_may_hold_one_run_after_another_if_each_has_its_end() {
    let read = |name: &str| fs::read_to_string(corpus(name)).unwrap();
    let verdicts = |text: String| {
        let verdicts = runs_of(&[("t".into(), text.into())]).into_iter().map(|run| judge(&run, Rules::ALL));
        verdicts.map(|verdict| (verdict.files[0].0.clone(), verdict.accepted)).collect::<Vec<_>>()
    };
    let (first, second) = (read("good/groups.ndjson"), read("good/quorum.ndjson"));
    let all = [first.as_str(), &second, &read("bad/acks.min-isr.ndjson")].concat();
    assert_eq!(verdicts(all), [("t".into(), true), ("t#2".into(), true), ("t#3".into(), false)]);
    let (without_end, _) = first.trim_end().rsplit_once('\n').unwrap();
    assert_eq!(verdicts(format!("{without_end}\n{second}")), [("t".into(), false)]);
}
