//! The summary at the top of the page of benchmarks, and its chart.
//!
//! Both are read from the page's own tables. So they agree with the tables even if a run has measured only a part.

mod chart;

use std::fs;
use std::path::Path;

use anyhow::Context as _;

use crate::report::{marks, number, put_between};
use crate::scenario::Better::{self, Less, More};
use crate::system::System;
use crate::whole_test;

const MARKS: &str = "summary";

/// The columns, with their names for people.
const SYSTEMS: [(System, &str); 5] = [
    (System::Memory, "Bellwether in memory"),
    (System::Files, "Bellwether with files"),
    (System::Kafka, "Apache Kafka"),
    (System::Mock, "librdkafka's mock cluster"),
    (System::Kfake, "kfake"),
];

/// A row of the summary: its label, which way is better, and the title and row of its table.
type Source = (&'static str, Better, &'static str, &'static str);

const START: &str = "Start: to Metadata with all brokers, ms";
const PRODUCE: &str = "Produce: MB/s";
const ONE_PRODUCER: &str = "1 node, acks=1, 1 KiB";
const ONE_PARTITION: &str = "1 node, 1 partition a transaction";

/// The chart shows the first six.
const SOURCES: [Source; 12] = [
    ("start, ms", Less, START, "1 node"),
    ("idle memory, MiB", Less, "Idle: resident memory after the start, MiB per node", "1 node"),
    ("produce, MB/s", More, PRODUCE, ONE_PRODUCER),
    ("consume, MB/s", More, "Consume: MB/s", "1 node, 1 KiB"),
    ("end to end, p99, ms", Less, "End to end: p99, ms", "1 node, acks=1, 1000 a second"),
    ("transactions, records/s", More, "Transactions: records a second", ONE_PARTITION),
    ("commit of a transaction, p50, ms", Less, "Transactions: time of a commit, p50, ms", ONE_PARTITION),
    ("produce request, p99, ms", Less, "Produce: latency of a request under that load, p99, ms", ONE_PRODUCER),
    ("the first test with the start, ms", Less, whole_test::TITLE, whole_test::FIRST),
    ("each later test, ms", Less, whole_test::TITLE, whole_test::LATER),
    ("start of 3 nodes, ms", Less, START, "3 nodes"),
    ("produce on 3 nodes, acks=all, MB/s", More, PRODUCE, "3 nodes, acks=all, 1 KiB"),
];

/// One figure of all systems.
struct Line {
    label: &'static str,
    better: Better,
    /// The medians, in the order of [`SYSTEMS`].
    values: [Option<f64>; SYSTEMS.len()],
}

impl Line {
    /// None if the page lacks the figure.
    fn read(page: &str, (label, better, title, scenario): Source) -> Option<Line> {
        let (_, table) = page.split_once(&format!("\n### {title}\n\n"))?;
        let mut rows = table.lines().take_while(|line| line.starts_with('|')).map(cells);
        let head = rows.next()?;
        let row = rows.find(|row| row.first() == Some(&scenario))?;
        let median = |(system, _): (System, &str)| {
            let cell = row.get(head.iter().position(|name| *name == system.name())?)?;
            cell.split(' ').next()?.trim_matches('*').parse().ok()
        };
        Some(Line { label, better, values: SYSTEMS.map(median) })
    }

    fn markdown(&self) -> String {
        let best = self.values.iter().flatten().copied().reduce(if self.better == More { f64::max } else { f64::min });
        let cell = |value: Option<f64>| match value {
            None => "–".to_string(),
            Some(figure) if value == best => format!("**{}**", number(figure)),
            Some(figure) => number(figure),
        };
        format!("| {} | {} |\n", self.label, self.values.map(cell).join(" | "))
    }

    /// Whether the system in this column is better than our broker in memory.
    fn wins(&self, column: usize) -> bool {
        let ([Some(ours), ..], Some(&Some(theirs))) = (self.values, self.values.get(column)) else { return false };
        if self.better == More { theirs > ours } else { theirs < ours }
    }
}

fn cells(row: &str) -> Vec<&str> {
    row.split('|').skip(1).map(str::trim).collect()
}

fn lines(page: &str) -> Vec<Line> {
    SOURCES.into_iter().filter_map(|source| Line::read(page, source)).collect()
}

fn table(lines: &[Line]) -> String {
    let head = SYSTEMS.map(|(_, name)| name).join(" | ");
    let rows: String = lines.iter().map(Line::markdown).collect();
    format!("| | {head} |\n|---|{}\n{rows}", "--:|".repeat(SYSTEMS.len()))
}

/// The page with a new summary, and the chart to which it refers as `image`.
fn summarise(page: &str, image: &str) -> (String, String) {
    let lines = lines(page);
    let mut text = table(&lines);
    for (column, (_, name)) in SYSTEMS.iter().enumerate().filter(|(_, (system, _))| *system != System::Files) {
        let lost: Vec<_> =
            lines.iter().filter(|line| line.wins(column)).map(|line| format!("*{}*", line.label)).collect();
        if !lost.is_empty() {
            text += &format!("\nWhere {name} does better than Bellwether in memory:\n{}.\n", lost.join(";\n"));
        }
    }
    text += &format!("\n![The first rows of the summary as bars]({image})\n");
    (put_between(page, MARKS, &text), chart::draw(&lines))
}

/// Whether a page has the marks of a summary.
pub(crate) fn is_in(page: &str) -> bool {
    page.contains(&marks(MARKS).0)
}

/// Writes the page to `path` with a new summary, and its chart to `images/NAME.svg` beside it.
pub(crate) fn update(path: &Path, page: &str) -> anyhow::Result<()> {
    let image = format!("images/{}.svg", path.file_stem().unwrap_or_default().display());
    let (page, chart) = summarise(page, &image);
    let write = || {
        fs::write(path, page)?;
        fs::create_dir_all(path.with_file_name("images"))?;
        fs::write(path.with_file_name(&image), chart)
    };
    write().with_context(|| format!("{}, {image}", path.display()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::report::Report;

    fn read(path: &str) -> String {
        fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(path)).unwrap()
    }

    #[test]
    fn the_summary_has_the_medians_and_says_where_the_mock_is_better() {
        let mut report = Report::default();
        for (repetition, ours) in [10.0, 90.0, 20.0].into_iter().enumerate() {
            for (title, scenario) in [(START, "1 node"), (PRODUCE, ONE_PRODUCER)] {
                report.add(title, scenario, System::Memory, repetition, ours);
                report.add(title, scenario, System::Recent, repetition, 1.0);
                report.add(title, scenario, System::Mock, repetition, 30.0);
            }
        }
        let (page, chart) = summarise(&report.markdown(), "a.svg");
        let rows = "| start, ms | **20.0** | – | – | 30.0 | – |\n| produce, MB/s | 20.0 | – | – | **30.0** | – |\n\n";
        assert!(
            page.contains(rows) && page.contains("cluster does better than Bellwether in memory:\n*produce, MB/s*.\n"),
            "{page}"
        );
        assert_eq!(chart.matches(">30.0<").count(), 2, "{chart}");
    }

    #[test]
    fn the_summary_and_the_chart_of_the_manual_agree_with_its_tables() {
        let page = read("docs/benchmarks.md");
        assert_eq!(lines(&page).len(), SOURCES.len(), "docs/benchmarks.md lacks a figure of the summary");
        let written = (page.clone(), read("docs/images/benchmarks.svg"));
        let agree = summarise(&page, "images/benchmarks.svg") == written;
        assert!(agree, "the summary is stale. To rewrite it, run: cargo xtask bench --redraw --out docs/benchmarks.md");
    }

    #[test]
    fn the_readme_repeats_the_first_rows_of_the_summary() {
        let rows = table(&lines(&read("docs/benchmarks.md"))[..3]);
        assert!(read("README.md").contains(&rows), "README.md should have this table:\n{rows}");
    }
}
