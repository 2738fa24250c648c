//! Formats the results of the transactional runs as Markdown.

use std::fmt::Write as _;

use super::Progress;
use super::judge::Counts;
use crate::catalog::Processing;
use crate::page::Entry;
use crate::table::Summary;

/// The results of a client.
#[derive(Debug)]
pub(crate) struct Row {
    pub(super) client: &'static str,
    pub(super) processing: Processing,
    pub(super) progress: Progress,
    pub(super) outcome: Result<Counts, String>,
    pub(super) trace: Result<u64, String>,
    pub(super) seconds: f64,
}

impl Row {
    pub(crate) fn entry(&self) -> Entry {
        Entry::judged(self.client, "", self.summary().good())
    }

    pub(crate) fn summary(&self) -> Summary {
        Summary {
            name: format!("{}, transactions", self.client),
            versions: self.progress.versions.clone(),
            failure: self.outcome.clone().err(),
            trace: Some(self.trace.clone()),
            seconds: self.seconds,
        }
    }
}

/// The table of transactions, if there are any rows.
pub(crate) fn markdown(rows: &[Row]) -> String {
    if rows.is_empty() {
        return String::new();
    }
    let mut text = String::from(
        "## Transactions: members, leaders and coordinators are killed with SIGKILL; every input counts exactly once\n\n\
         *Committed* outputs are those read with `read_committed`; only `read_uncommitted` shows the *aborted* ones.\n\
         *Exits* counts processors that stopped with a fatal error and were replaced. Last column: the most seconds\n\
         from a kill until a later input was committed in every partition.\n\
         [tests/clients](../tests/clients/README.md#transactions) describes the run.\n\n\
         | client | method | kills | exactly once | inputs | committed | aborted | exits | longest pause |\n\
         |---|---|---|---|---|---|---|---|---|\n",
    );
    for row in rows {
        let method = match row.processing {
            Processing::IdPerMember => "one id per member",
            Processing::IdPerPartition => "one id per input partition",
            Processing::WordCount => "word count, `exactly_once_v2`",
        };
        let outcome = match row.outcome {
            Ok(Counts { inputs, committed, aborted }) => format!("ok | {inputs} | {committed} | {aborted}"),
            Err(_) => "**FAILED** | – | – | –".into(),
        };
        let Progress { kills, exits, longest_pause, .. } = row.progress;
        let pause = longest_pause.as_secs_f64();
        let _ = writeln!(text, "| {} | {method} | {kills} | {outcome} | {exits} | {pause:.1} |", row.client);
    }
    text + "\n"
}

#[cfg(test)]
mod tests {
    use super::*;

    const PASSED: Result<Counts, String> = Ok(Counts { inputs: 5, committed: 5, aborted: 2 });

    fn row(outcome: Result<Counts, String>, trace: Result<u64, String>) -> Row {
        let progress = Progress { kills: 20, exits: 1, ..Progress::default() };
        Row { client: "java", processing: Processing::IdPerMember, progress, outcome, trace, seconds: 1.0 }
    }

    #[test]
    fn a_row_passes_only_if_its_outcome_and_trace_do() {
        assert!(row(PASSED, Ok(1)).summary().good());
        assert!(!row(PASSED, Err("b".into())).summary().good());
        assert_eq!(row(Err("a".into()), Ok(1)).summary().faults(), ["java, transactions: a"]);
    }

    #[test]
    fn the_table_shows_counts_only_for_runs_that_passed() {
        assert_eq!(markdown(&[]), "");
        let text = markdown(&[row(PASSED, Ok(1)), row(Err("a".into()), Ok(1))]);
        assert!(text.contains("| java | one id per member | 20 | ok | 5 | 5 | 2 | 1 | 0.0 |\n"), "{text}");
        assert!(text.contains("| 20 | **FAILED** | – | – | – | 1 |"), "{text}");
    }
}
