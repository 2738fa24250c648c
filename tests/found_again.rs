//! `specs/findings/found-again.md`, about bugs of Kafka that the models find again: its rules, steps and times are true.

use std::collections::BTreeSet;
use std::path::Path;

use bellwether_model::check::{MODELS, planned};
use bellwether_model::rules::ExpectedResult;
use bellwether_trace::Rule;

fn read(path: &str) -> String {
    std::fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join(path)).unwrap()
}

/// Whether a text has this id, not only as part of a longer one.
fn mentions(text: &str, bug: &str) -> bool {
    text.split(|c: char| !c.is_ascii_alphanumeric() && c != '-').any(|word| word == bug)
}

/// Rows of `specs/findings/found-again.md` that differ from the registry, the mutants or the recorded runs, and bugs
/// that the page does not mention.
fn wrong_about_bugs(page: &str, runs: &str) -> Vec<String> {
    let mut wrong = Vec::new();
    let rows = page
        .lines()
        .filter(|line| line.starts_with("| KAFKA-") || line.contains("| `quorum.") || line.contains("| `share."));
    for row in rows {
        let cells: Vec<&str> = row.trim_matches('|').split('|').map(str::trim).collect();
        let [bug, _, rule, steps, seconds] = cells[..] else {
            wrong.push(format!("not a row: {row}"));
            continue;
        };
        let Ok(rule) = rule.trim_matches('`').parse::<Rule>() else {
            wrong.push(format!("{bug}: no rule {rule}"));
            continue;
        };
        if bug.starts_with("KAFKA-") && !mentions(rule.source(), bug) {
            wrong.push(format!("{bug}: the source of {rule} is {}", rule.source()));
        }
        if !planned(rule).is_some_and(|mutant| matches!(mutant.expected, ExpectedResult::Caught(_))) {
            wrong.push(format!("{bug}: nothing breaks without {rule}"));
        }
        let recorded = runs.lines().find(|line| line.contains(&format!("\"rule\": \"{rule}\""))).unwrap_or("");
        let run: serde_json::Value = serde_json::from_str(recorded.trim().trim_end_matches(',')).unwrap_or_default();
        let took = run["seconds"].as_f64().map_or(String::new(), |seconds| format!("{seconds:.3}"));
        if (run["depth"].to_string(), took) != (steps.to_owned(), seconds.to_owned()) {
            wrong.push(format!("{bug}: the recorded run has other figures: model/runs/mutants.py updates the page"));
        }
    }
    for rule in Rule::ALL {
        let bugs = rule.source().split([',', ' ']).filter(|word| word.starts_with("KAFKA-"));
        wrong.extend(bugs.filter(|bug| !mentions(page, bug)).map(|bug| format!("{bug} of {rule} is missing")));
    }
    wrong
}

#[test]
fn the_page_about_historical_bugs_is_true() {
    let page = read("specs/findings/found-again.md");
    let run = |model: &&str| read(&format!("model/runs/{model}_mutants.json"));
    let runs: String = MODELS.iter().map(run).collect();
    let bugs: BTreeSet<&str> =
        page.lines().filter_map(|line| line.strip_prefix("| KAFKA-")?.split(' ').next()).collect();
    let headline = format!("the models find {} of these again", bugs.len());
    assert!(read("README.md").contains(&headline), "the README should say that {headline}");
    let wrong = wrong_about_bugs(&page, &runs);
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));

    let row = "| KAFKA-17754 | text | `txn.new-epoch` | 99 | 0.000 |";
    assert!(wrong_about_bugs(row, &runs)[0].contains("other figures"));
    let other = wrong_about_bugs("| KAFKA-17754 | text | `txn.end-retry` | 1 | 0.000 |", &runs);
    assert!(other[0].contains("the source of") && other[1].contains("nothing breaks"), "{:?}", &other[..2]);
}

#[test]
fn the_page_lists_the_bugs_that_tests_of_the_log_find() {
    let tests = |path| -> BTreeSet<String> {
        let text = read(path);
        text.split(['`', ' ', '(']).filter(|word| word.ends_with("_is_found_again")).map(str::to_owned).collect()
    };
    let listed = tests("specs/findings/found-again.md");
    assert!(!listed.is_empty());
    assert_eq!(listed, tests("impl/log/src/compact/tests/histories.rs"));
}

#[test]
fn recorded_runs_name_commits_of_this_history() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let git = |args: &[&str]| std::process::Command::new("git").args(args).current_dir(root).output();
    // An export or a shallow clone lacks the history, so only the form of a revision can be checked there.
    let has_history = root.join(".git").exists()
        && git(&["rev-parse", "--is-shallow-repository"]).is_ok_and(|out| out.stdout.starts_with(b"false"));
    let mut wrong = Vec::new();
    for entry in std::fs::read_dir(root.join("model/runs")).unwrap() {
        let name = entry.unwrap().file_name().into_string().unwrap();
        if !name.ends_with(".json") {
            continue;
        }
        let run: serde_json::Value = serde_json::from_str(&read(&format!("model/runs/{name}"))).unwrap();
        let revision = run["revision"].as_str().unwrap_or_default();
        let is_hash = revision.len() >= 7 && revision.chars().all(|c| c.is_ascii_hexdigit());
        let is_ancestor = || git(&["merge-base", "--is-ancestor", revision, "HEAD"]).unwrap().status.success();
        if !is_hash || has_history && !is_ancestor() {
            wrong.push(format!("{name}: '{revision}'"));
        }
    }
    assert!(wrong.is_empty(), "record these runs again, as model/runs/README.md says:\n{}", wrong.join("\n"));
}
