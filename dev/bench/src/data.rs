//! The data file of the manual's benchmarks: every measured value, as tab-separated text.
//!
//! Each line starts with the name of the part that wrote it, so that a run replaces only the parts that it measured.
//! A line whose second column is `#` describes the machine and the versions.

use crate::report::Report;
use crate::system::System;

const HEAD: &str = "part\tfigure\tscenario\tsystem\tvalue of each repetition";

/// The file's text with new lines for one part.
pub(crate) fn replace(data: &str, part: &str, conditions: &str, report: &Report) -> String {
    let others = data.lines().skip(1).filter(|line| line.split('\t').next() != Some(part)).map(String::from);
    let conditions = conditions.lines().map(|line| format!("{part}\t#\t{}", line.trim_start_matches("- ")));
    let figures = report.figures().map(|(title, scenario, system, values)| {
        let values: Vec<String> = values.iter().map(|value| format!("{value:.4}")).collect();
        format!("{part}\t{title}\t{scenario}\t{}\t{}", system.name(), values.join("\t"))
    });
    [HEAD.to_owned()].into_iter().chain(others).chain(conditions).chain(figures).map(|line| line + "\n").collect()
}

/// The columns after `start` in each line that starts with these columns.
fn after<'a>(data: &'a str, start: &[&str]) -> impl Iterator<Item = &'a str> + use<'a> {
    let start = start.join("\t") + "\t";
    data.lines().filter_map(move |line| line.strip_prefix(&start))
}

/// The lines that describe how a part was measured.
pub(crate) fn conditions<'a>(data: &'a str, part: &str) -> Vec<&'a str> {
    after(data, &[part, "#"]).collect()
}

/// The value of each repetition. Empty if the figure was not measured on this system.
pub(crate) fn values(data: &str, [part, title, scenario]: [&str; 3], system: System) -> Vec<f64> {
    let columns = after(data, &[part, title, scenario, system.name()]).flat_map(|rest| rest.split('\t'));
    columns.filter_map(|value| value.parse().ok()).collect()
}

/// The scenarios in which a figure was measured.
pub(crate) fn scenarios<'a>(data: &'a str, part: &str, title: &str) -> Vec<&'a str> {
    let mut found: Vec<&str> = after(data, &[part, title]).filter_map(|rest| rest.split('\t').next()).collect();
    found.dedup();
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    fn report(values: &[f64]) -> Report {
        let mut report = Report::default();
        for (repetition, value) in values.iter().enumerate() {
            report.add("Rate", "1 KiB", System::Memory, repetition, *value);
        }
        report
    }

    #[test]
    fn a_run_replaces_only_its_own_part() {
        let first = replace("", "general", "- old machine\n", &report(&[1.0]));
        let both = replace(&first, "general over TLS", "- other machine\n", &report(&[2.0]));
        let data = replace(&both, "general", "- new machine\n", &report(&[3.0, 0.25]));
        assert_eq!(values(&data, ["general", "Rate", "1 KiB"], System::Memory), [3.0, 0.25]);
        assert_eq!(values(&data, ["general over TLS", "Rate", "1 KiB"], System::Memory), [2.0]);
        assert!(values(&data, ["general", "Rate", "1 KiB"], System::Kafka).is_empty());
        assert_eq!(conditions(&data, "general"), ["new machine"]);
        assert_eq!(scenarios(&data, "general", "Rate"), ["1 KiB"]);
        assert_eq!(data.matches(HEAD).count(), 1);
    }
}
