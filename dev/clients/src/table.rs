//! Formats the results as Markdown: a table of clients × compression types for each scenario, followed by the failures.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use crate::catalog::{COMPRESSIONS, Client, Protocol, Sends};
use crate::group_judge::Counts;
use crate::groups::{Progress, STEPS};
use crate::page::Entry;
use crate::scenario::{Cell, Scenario};

/// The results of a client.
#[derive(Debug)]
pub(crate) struct Row {
    pub(crate) client: &'static Client,
    pub(crate) versions: String,
    pub(crate) cells: BTreeMap<(Scenario, &'static str), Cell>,
    /// The number of events in the brokers' traces if the model explains them all, or the reason for rejection.
    pub(crate) trace: Result<u64, String>,
    pub(crate) seconds: f64,
}

impl Row {
    /// The result with each compression type, if the scenario was run.
    pub(crate) fn entries(&self, scenario: Scenario) -> Vec<Entry> {
        if !self.cells.keys().any(|(of, _)| *of == scenario) {
            return Vec::new();
        }
        let name = match (scenario, self.client.sends) {
            (Scenario::Kill, Sends::AtLeastOnce) => format!("{} (at least once)", self.client.name),
            _ => self.client.name.into(),
        };
        COMPRESSIONS.iter().map(|case| Entry::new(&name, case, &cell_text(self, scenario, case))).collect()
    }

    /// Whether everything passed.
    pub(crate) fn good(&self) -> bool {
        self.cells.values().all(|cell| matches!(cell, Cell::Good { .. }))
            && !self.cells.is_empty()
            && self.trace.is_ok()
    }

    /// All failures, one per line.
    pub(crate) fn faults(&self) -> Vec<String> {
        let name = self.client.name;
        let mut faults = Vec::new();
        for ((scenario, compression), cell) in &self.cells {
            if let Cell::Bad(why) = cell {
                faults.push(format!("{name}, {}, {compression}: {why}", scenario.name()));
            }
        }
        if let Err(why) = &self.trace {
            faults.push(format!("{name}, trace: {why}"));
        }
        faults
    }
}

/// The results of a client in groups.
#[derive(Debug)]
pub(crate) struct GroupRow {
    pub(crate) client: &'static Client,
    pub(crate) protocol: Protocol,
    pub(crate) progress: Progress,
    pub(crate) outcome: Result<Counts, String>,
    /// The number of events in the brokers' traces if the model explains them all, or the reason for rejection.
    pub(crate) trace: Result<u64, String>,
    pub(crate) seconds: f64,
}

impl GroupRow {
    pub(crate) fn name(&self) -> String {
        format!("{}, {}", self.client.name, self.protocol.name())
    }

    /// Whether everything passed.
    pub(crate) fn good(&self) -> bool {
        self.outcome.is_ok() && self.trace.is_ok()
    }

    /// All failures, one per line.
    pub(crate) fn faults(&self) -> Vec<String> {
        let outcome = self.outcome.as_ref().err().map(|why| format!("{}, group: {why}", self.name()));
        let trace = self.trace.as_ref().err().map(|why| format!("{}, trace: {why}", self.name()));
        outcome.into_iter().chain(trace).collect()
    }
}

/// The contribution of a run that has its own table to the common list of versions, traces and failures.
#[derive(Clone, Debug)]
pub(crate) struct Summary {
    pub(crate) name: String,
    pub(crate) versions: String,
    pub(crate) failure: Option<String>,
    /// As in [`Row::trace`].
    pub(crate) trace: Option<Result<u64, String>>,
    pub(crate) seconds: f64,
}

impl Summary {
    /// Whether everything passed.
    pub(crate) fn good(&self) -> bool {
        self.faults().is_empty()
    }

    /// All failures, one per line.
    pub(crate) fn faults(&self) -> Vec<String> {
        let failure = self.failure.iter().map(|why| format!("{}: {why}", self.name));
        let rejected = self.trace.iter().filter_map(|trace| trace.as_ref().err());
        failure.chain(rejected.map(|why| format!("{}, trace: {why}", self.name))).collect()
    }
}

/// The table of groups, if there are any.
pub(crate) fn markdown_of_groups(rows: &[GroupRow]) -> String {
    let mut text = String::new();
    if rows.is_empty() {
        return text;
    }
    text.push_str(
        "## Groups: members and the coordinator are killed with SIGKILL; every record is processed at least once\n\n\
         Seconds until the members reported that they share all partitions. Last column: seconds until every\n\
         partition had a newer committed offset.\n\n",
    );
    let _ = writeln!(text, "| client | processed | {} |", STEPS.join(" | "));
    let _ = writeln!(text, "|---|---|{}", "---|".repeat(STEPS.len()));
    for row in rows {
        let processed = match &row.outcome {
            Ok(Counts { processed, again: 0, .. }) => format!("{processed}"),
            Ok(Counts { processed, again, .. }) => format!("{processed}, {again} of them twice"),
            Err(_) => "**FAILED**".into(),
        };
        let took = |step: usize| match row.progress.took.get(step) {
            Some(took) => format!("{:.1}", took.as_secs_f64()),
            None => "not reached".into(),
        };
        let took: Vec<String> = (0..STEPS.len()).map(took).collect();
        let _ = writeln!(text, "| {} | {processed} | {} |", row.name(), took.join(" | "));
    }
    text.push('\n');
    text
}

/// The tables of all scenarios that were run.
pub(crate) fn markdown(rows: &[Row]) -> String {
    let mut text = String::new();
    for (scenario, title) in [
        (Scenario::Steady, "Without faults or idempotence: written first, then read"),
        (Scenario::Kill, "A leader is killed with SIGKILL and restarted while the client writes and reads"),
    ] {
        if !rows.iter().any(|row| row.cells.keys().any(|(of, _)| *of == scenario)) {
            continue;
        }
        let _ = writeln!(text, "## {title}\n\n| client | {} |", COMPRESSIONS.join(" | "));
        let _ = writeln!(text, "|---|{}", "---|".repeat(COMPRESSIONS.len()));
        for row in rows {
            let cells: Vec<String> = COMPRESSIONS.iter().map(|c| cell_text(row, scenario, c)).collect();
            let guarantee = match (scenario, row.client.sends) {
                (Scenario::Kill, Sends::Idempotent) => ", idempotent",
                (Scenario::Kill, Sends::AtLeastOnce) => ", at least once",
                (Scenario::Steady, _) => "",
            };
            let _ = writeln!(text, "| {}{guarantee} | {} |", row.client.name, cells.join(" | "));
        }
        text.push('\n');
    }
    text
}

/// The versions and the trace of every run. [`failures`] lists what has failed.
pub(crate) fn runs(rows: &[Row], groups: &[GroupRow], others: &[Summary]) -> Vec<Summary> {
    let run = |name, versions: &str, trace, seconds| Summary {
        name,
        versions: versions.into(),
        failure: None,
        trace,
        seconds,
    };
    let alone = rows.iter().map(|row| run(row.client.name.into(), &row.versions, Some(row.trace.clone()), row.seconds));
    let groups = groups.iter().map(|row| run(row.name(), &row.progress.versions, Some(row.trace.clone()), row.seconds));
    alone.chain(groups).chain(others.iter().cloned()).collect()
}

/// The versions, the results for the traces, and the failures.
pub(crate) fn versions_and_faults(rows: &[Row], groups: &[GroupRow], others: &[Summary]) -> String {
    let head = "| client | versions | trace events of the brokers | seconds |\n|---|---|---|---|\n";
    let mut text = format!("## Versions and traces\n\n{head}");
    for Summary { name, versions, trace, seconds, .. } in runs(rows, groups, others) {
        let trace = match trace {
            Some(Ok(events)) => format!("{events} accepted"),
            Some(Err(_)) => "**FAILED**".into(),
            None => "not checked".into(),
        };
        let _ = writeln!(text, "| {name} | {versions} | {trace} | {seconds:.0} |");
    }
    text + &failures(rows, groups, others)
}

/// The section of failures, if there are any.
pub(crate) fn failures(rows: &[Row], groups: &[GroupRow], others: &[Summary]) -> String {
    let mut text = String::new();
    let faults: Vec<String> = rows
        .iter()
        .flat_map(Row::faults)
        .chain(groups.iter().flat_map(GroupRow::faults))
        .chain(others.iter().flat_map(Summary::faults))
        .collect();
    if !faults.is_empty() {
        text.push_str("\n## Failures\n\n");
        faults.iter().for_each(|fault| text.push_str(&item(fault)));
    }
    text
}

/// A list item, wrapped at 120 characters like the project's other prose.
pub(crate) fn item(words: &str) -> String {
    let mut text = String::from("-");
    let mut column = 1;
    for word in words.split_whitespace() {
        let length = word.chars().count();
        if column + 1 + length > 120 {
            text.push_str("\n ");
            column = 1;
        }
        let _ = write!(text, " {word}");
        column += 1 + length;
    }
    text + "\n"
}

fn cell_text(row: &Row, scenario: Scenario, compression: &str) -> String {
    let found = row.cells.iter().find(|((of, name), _)| *of == scenario && *name == compression);
    match found.map(|(_, cell)| cell) {
        Some(Cell::Good { again: 0 }) => "ok".into(),
        Some(Cell::Good { again }) => format!("ok, {again} twice"),
        Some(Cell::Bad(_)) => "**FAILED**".into(),
        None if row.client.compressions.contains(&compression) => "not run".into(),
        None => "not supported".into(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::catalog::named;

    fn row(cell: Cell, trace: Result<u64, String>) -> Row {
        let cells = BTreeMap::from([((Scenario::Kill, "none"), cell)]);
        Row { client: named("kafkajs").unwrap(), versions: "1".into(), cells, trace, seconds: 1.0 }
    }

    #[test]
    fn a_row_passes_only_if_all_its_cells_and_the_trace_do() {
        let good = || Cell::Good { again: 3 };
        assert!(row(good(), Ok(1)).good());
        assert!(!row(Cell::Bad("no".into()), Ok(1)).good());
        assert!(!row(good(), Err("no".into())).good());
        assert!(!Row { cells: BTreeMap::new(), ..row(good(), Ok(1)) }.good());
    }

    fn whole(row: Row) -> String {
        let rows = [row];
        markdown(&rows) + &versions_and_faults(&rows, &[], &[])
    }

    fn group(outcome: Result<Counts, String>, trace: Result<u64, String>) -> GroupRow {
        let client = named("java").unwrap();
        let progress = Progress { versions: "1".into(), took: vec![std::time::Duration::from_millis(1_234)] };
        GroupRow { client, protocol: Protocol::Consumer, progress, outcome, trace, seconds: 2.0 }
    }

    #[test]
    fn a_group_row_passes_only_if_its_outcome_and_trace_do() {
        assert!(group(Ok(Counts::default()), Ok(1)).good());
        let bad = group(Err("a\nb".into()), Err("c".into()));
        assert!(!bad.good() && !group(Ok(Counts::default()), Err("c".into())).good());
        assert_eq!(bad.faults(), ["java, consumer, group: a\nb", "java, consumer, trace: c"]);
        let text = versions_and_faults(&[], &[bad], &[]);
        assert!(
            text.contains("| java, consumer | 1 | **FAILED** | 2 |\n\n## Failures\n\n- java, consumer, group: a b\n")
        );
    }

    #[test]
    fn the_group_table_shows_how_far_each_run_got() {
        assert_eq!(markdown_of_groups(&[]), "");
        let counts = Counts { processed: 10, again: 3, commits: 1 };
        let text = markdown_of_groups(&[group(Ok(counts), Ok(1)), group(Err("a".into()), Ok(1))]);
        let rest = "| 1.2 | not reached | not reached | not reached | not reached |";
        assert!(text.contains(&format!("| java, consumer | 10, 3 of them twice {rest}\n")), "{text}");
        assert!(text.contains(&format!("| java, consumer | **FAILED** {rest}\n")), "{text}");
    }

    #[test]
    fn the_table_shows_every_kind_of_cell() {
        let text = whole(row(Cell::Good { again: 3 }, Ok(7)));
        assert!(
            text.contains("| kafkajs, idempotent | ok, 3 twice | not run | not run | not supported | not supported |"),
            "{text}"
        );
        assert!(text.contains("| kafkajs | 1 | 7 accepted | 1 |") && !text.contains("Failures"), "{text}");
        let text = whole(row(Cell::Bad("a\nb".into()), Err("c".into())));
        assert!(text.contains("| **FAILED** |") && text.contains("- kafkajs, kill, none: a b\n"), "{text}");
        assert!(text.contains("- kafkajs, trace: c"), "{text}");
    }

    #[test]
    fn failures_are_wrapped() {
        let text = item(&"word ".repeat(50));
        assert!(text.lines().all(|line| line.len() <= 120), "{text}");
        assert_eq!((text.lines().count(), text.matches("word").count()), (3, 50));
        assert!(text.lines().skip(1).all(|line| line.starts_with("  word")), "{text}");
    }
}
