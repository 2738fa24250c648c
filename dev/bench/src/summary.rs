//! The summary at the top of the page of benchmarks, and its chart.
//!
//! Both are made from the data file, so they stay complete when a run measures only a part.

mod chart;

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::Context as _;

use crate::report::{Part, median, number};
use crate::scenario::Better::{self, Less, More};
use crate::scenario::SINGLE_CPU;
use crate::system::System;
use crate::{data, whole_test};

/// Where the summary begins and ends in the page. Everything around it stays.
const MARKS: [&str; 2] = ["<!-- summary: cargo xtask bench writes from here -->", "<!-- summary: to here -->"];

/// A system, and its name for people.
type Column = (System, &'static str);

const KAFKA: Column = (System::Kafka, "Apache Kafka");
const MOCK: Column = (System::Mock, "librdkafka's mock cluster");
const KFAKE: Column = (System::Kfake, "kfake");

/// The columns of the first table.
const SYSTEMS: [Column; 5] =
    [(System::Memory, "Bellwether in memory"), (System::Files, "Bellwether with files"), KAFKA, MOCK, KFAKE];
/// The columns of the table of clients.
const UNDER_CLIENTS: [Column; 4] = [(System::Embedded, "Bellwether"), KAFKA, MOCK, KFAKE];

/// A row of the summary: its label, which way is better, and the part, title and scenario of its figure.
type Source = (&'static str, Better, [&'static str; 3]);

const GENERAL: &str = "general";
const START: &str = "Start: to Metadata with all brokers, ms";
const PRODUCE: &str = "Produce: MB/s";
const PRODUCE_CPU: &str = "Produce: broker CPU seconds per GB";
const ONE_PRODUCER: &str = "1 node, acks=1, 1 KiB";
const ONE_PARTITION: &str = "1 node, 1 partition a transaction";

/// The chart shows the first six.
const SOURCES: [Source; 14] = [
    ("start, ms", Less, [GENERAL, START, "1 node"]),
    ("idle memory, MiB", Less, [GENERAL, "Idle: resident memory after the start, MiB per node", "1 node"]),
    ("produce, MB/s", More, [GENERAL, PRODUCE, ONE_PRODUCER]),
    ("consume, MB/s", More, [GENERAL, "Consume: MB/s", "1 node, 1 KiB"]),
    ("end to end, p99, ms", Less, [GENERAL, "End to end: p99, ms", "1 node, acks=1, 1000 a second"]),
    ("transactions, records/s", More, ["transactions", "Transactions: records a second", ONE_PARTITION]),
    ("commit, p50, ms", Less, ["transactions", "Transactions: time of a commit, p50, ms", ONE_PARTITION]),
    ("share group, records/s", More, ["shares", "Share group: accepted records a second", "1 node, 100 B"]),
    ("produce, CPU seconds per GB", Less, [GENERAL, PRODUCE_CPU, ONE_PRODUCER]),
    ("produce over TLS, MB/s", More, ["general over TLS", PRODUCE, ONE_PRODUCER]),
    ("the first test with the start, ms", Less, [GENERAL, whole_test::TITLE, whole_test::FIRST]),
    ("each later test, ms", Less, [GENERAL, whole_test::TITLE, whole_test::LATER]),
    ("start of 3 nodes, ms", Less, [GENERAL, START, "3 nodes"]),
    ("produce on 3 nodes, acks=all, MB/s", More, [GENERAL, PRODUCE, "3 nodes, acks=all, 1 KiB"]),
];

/// The sentences below the table. Each gives the range of a ratio over all scenarios of a figure, in place of `{}`.
const RATIOS: [(&str, [&str; 2], [System; 2]); 5] = [
    (
        "In memory, Bellwether accepts records {} times as fast as Apache Kafka.",
        [GENERAL, PRODUCE],
        [System::Memory, System::Kafka],
    ),
    ("With files, it accepts them {} times as fast.", [GENERAL, PRODUCE], [System::Files, System::Kafka]),
    (
        "With `--control`, a write takes {} times the CPU time that it takes without.",
        [GENERAL, PRODUCE_CPU],
        [System::Control, System::Memory],
    ),
    ("With `--verify`, it takes {} times that CPU time.", [GENERAL, PRODUCE_CPU], [System::Verify, System::Memory]),
    (
        "A write of a single record takes {} times as much CPU time with `--control` as without.",
        [Part::Single.name(), SINGLE_CPU],
        [System::Control, System::Memory],
    ),
];

/// One figure of all systems.
struct Line {
    label: &'static str,
    better: Better,
    /// The median of each column.
    values: Vec<Option<f64>>,
}

impl Line {
    /// None if the data lack the figure.
    fn read(data: &str, (label, better, figure): Source, columns: &[Column]) -> Option<Line> {
        let values = Vec::from_iter(columns.iter().map(|(system, _)| median_of(data, figure, *system)));
        values.iter().any(Option::is_some).then_some(Line { label, better, values })
    }

    fn markdown(&self) -> String {
        let best = self.values.iter().flatten().copied().reduce(if self.better == More { f64::max } else { f64::min });
        let cell = |value: Option<f64>| match value {
            None => "–".to_string(),
            Some(figure) if value == best => format!("**{}**", number(figure)),
            Some(figure) => number(figure),
        };
        format!("| {} | {} |\n", self.label, Vec::from_iter(self.values.iter().copied().map(cell)).join(" | "))
    }
}

fn median_of(data: &str, figure: [&str; 3], system: System) -> Option<f64> {
    let mut values = data::values(data, figure, system);
    (!values.is_empty()).then(|| median(&mut values))
}

fn lines(data: &str) -> Vec<Line> {
    SOURCES.into_iter().filter_map(|source| Line::read(data, source, &SYSTEMS)).collect()
}

/// The whole test with each client. Empty if the data lack it.
fn table_of_clients(data: &str) -> String {
    let source = |label| (label, Less, [Part::Clients.name(), whole_test::WITH_DEFAULTS, label]);
    let lines = whole_test::CLIENTS.iter().filter_map(|client| Line::read(data, source(client.label), &UNDER_CLIENTS));
    let lines = Vec::from_iter(lines);
    if lines.is_empty() {
        return String::new();
    }
    format!("\nA whole test with each client's default settings, in ms:\n\n{}", table(&lines, &UNDER_CLIENTS))
}

fn table(lines: &[Line], columns: &[Column]) -> String {
    let head = Vec::from_iter(columns.iter().map(|(_, name)| *name)).join(" | ");
    let rows: String = lines.iter().map(Line::markdown).collect();
    format!("| | {head} |\n|---|{}\n{rows}", "--:|".repeat(columns.len()))
}

/// The smallest and the largest ratio of two systems, among the scenarios of a figure. None if no scenario ran on both.
/// Each ratio divides two medians, so that it agrees with the table.
fn range_of_ratios(data: &str, [part, title]: [&str; 2], systems: [System; 2]) -> Option<String> {
    let ratios = data::scenarios(data, part, title).into_iter().filter_map(|scenario| {
        let [above, below] = systems.map(|system| median_of(data, [part, title, scenario], system));
        Some(above? / below?)
    });
    let (least, most) = ratios.map(|ratio| (ratio, ratio)).reduce(|a, b| (a.0.min(b.0), a.1.max(b.1)))?;
    let (least, most) = (number(least), number(most));
    Some(if least == most { least } else { format!("{least} to {most}") })
}

/// Returns the page with a new summary, and the chart, which the page links to as `image`. If the page lacks the
/// summary's markers, they are added at its end.
fn summarise(page: &str, data: &str, image: &str) -> (String, String) {
    let lines = lines(data);
    let mut text = table(&lines, &SYSTEMS) + "\n";
    for (sentence, figure, systems) in RATIOS {
        text.extend(range_of_ratios(data, figure, systems).map(|range| sentence.replace("{}", &range) + "\n"));
    }
    text += &format!("\n![The first rows of the summary as bars]({image})\n");
    text += &(table_of_clients(data) + "\n");
    text.extend(data::conditions(data, GENERAL).iter().map(|line| format!("- {line}\n")));

    let [begin, end] = MARKS;
    let around = page.split_once(begin).and_then(|(before, rest)| Some((before, rest.split_once(end)?.1)));
    let (before, after) = around.unwrap_or((page, "\n"));
    (format!("{before}{begin}\n\n{text}\n{end}{after}"), chart::draw(&lines))
}

/// Where the measured values of a page are kept: `data/NAME.tsv` beside it.
pub(crate) fn data_file(page: &Path) -> PathBuf {
    page.with_file_name("data").join(page.file_name().unwrap_or_default()).with_extension("tsv")
}

/// Writes a page's data file, its summary, and its chart, which is `images/NAME.svg` beside it.
pub(crate) fn write(path: &Path, data: &str) -> anyhow::Result<()> {
    let image = format!("images/{}.svg", path.file_stem().unwrap_or_default().display());
    let (page, chart) = summarise(&read_if_there(path)?, data, &image);
    for (file, text) in [(data_file(path), data), (path.to_owned(), &page), (path.with_file_name(&image), &chart)] {
        let written = file.parent().map_or(Ok(()), fs::create_dir_all).and_then(|()| fs::write(&file, text));
        written.with_context(|| file.display().to_string())?;
    }
    Ok(())
}

/// A file's text, which is empty if there is no such file.
pub(crate) fn read_if_there(path: &Path) -> anyhow::Result<String> {
    match fs::read_to_string(path) {
        Err(error) if error.kind() == std::io::ErrorKind::NotFound => Ok(String::new()),
        read => read.with_context(|| path.display().to_string()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::report::Report;

    const DATA: &str = "docs/data/benchmarks.tsv";

    fn read(path: &str) -> String {
        fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(path)).unwrap()
    }

    #[test]
    fn the_summary_has_the_medians_and_the_range_of_the_ratios() {
        let mut report = Report::default();
        for (repetition, ours) in [10.0, 90.0, 20.0].into_iter().enumerate() {
            for (title, scenario, kafka) in
                [(START, "1 node", 30.0), (PRODUCE, ONE_PRODUCER, 40.0), (PRODUCE, "b", 5.0)]
            {
                report.add(title, scenario, System::Memory, repetition, ours);
                report.add(title, scenario, System::Kafka, repetition, kafka);
            }
        }
        let data = data::replace("", GENERAL, "- 2 cores", &report);
        let (page, chart) = summarise("# Title\n", &data, "a.svg");
        let rows = "| start, ms | **20.0** | – | 30.0 | – | – |\n| produce, MB/s | 20.0 | – | **40.0** | – | – |\n\n";
        assert!(page.contains(rows) && page.contains("0.500 to 4.00 times as fast as Apache Kafka.\n\n"), "{page}");
        assert!(page.starts_with("# Title\n<!--") && page.contains("\n- 2 cores\n"), "{page}");
        assert_eq!(chart.matches(">20.0<").count(), 2, "{chart}");
        let longer = page + "After.\n";
        assert_eq!(summarise(&longer, &data, "a.svg").0, longer, "only the summary is replaced");
    }

    #[test]
    fn the_clients_have_a_table_of_their_own() {
        let mut report = Report::default();
        report.add(whole_test::WITH_DEFAULTS, "Java", System::Embedded, 0, 30.0);
        report.add(whole_test::WITH_DEFAULTS, "Java", System::Kfake, 0, 20.0);
        let (page, _) = summarise("", &data::replace("", Part::Clients.name(), "", &report), "a.svg");
        assert!(page.contains("| Java | 30.0 | – | – | **20.0** |\n"), "{page}");
    }

    #[test]
    fn the_summary_and_the_chart_of_the_manual_agree_with_the_data() {
        let (page, data) = (read("docs/benchmarks.md"), read(DATA));
        assert_eq!(lines(&data).len(), SOURCES.len(), "{DATA} lacks a figure of the summary");
        let agree = summarise(&page, &data, "images/benchmarks.svg") == (page, read("docs/images/benchmarks.svg"));
        assert!(agree, "the summary is stale. To rewrite it, run: cargo xtask bench --redraw --out docs/benchmarks.md");
    }

    #[test]
    fn the_readme_repeats_the_first_rows_of_the_summary() {
        let rows = table(&lines(&read(DATA))[..3], &SYSTEMS);
        assert!(read("README.md").contains(&rows), "README.md should have this table:\n{rows}");
    }
}
