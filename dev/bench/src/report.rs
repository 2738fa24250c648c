//! Tables of the results: medians with their range, and our figures divided by the others', repetition by repetition.

use std::fmt::Write as _;

use crate::system::System;

/// The columns of ratios: ours, and what it is divided by.
const RATIOS: [(System, System); 10] = [
    (System::Control, System::Memory),
    (System::Verify, System::Memory),
    (System::Memory, System::Kafka),
    (System::Files, System::Kafka),
    (System::Memory, System::Mock),
    (System::Recent, System::Mock),
    (System::Memory, System::Kfake),
    (System::Embedded, System::Kafka),
    (System::Embedded, System::Mock),
    (System::Embedded, System::Kfake),
];

/// A set of figures that is measured and stored together. Measuring one leaves the others as they are.
#[derive(Clone, Copy)]
pub(crate) enum Part {
    General,
    Transactions,
    Shares,
    Clients,
    Single,
}

impl Part {
    /// Its name in the data file.
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Part::General => "general",
            Part::Transactions => "transactions",
            Part::Shares => "shares",
            Part::Clients => "clients",
            Part::Single => "single",
        }
    }
}

/// All figures of a run.
#[derive(Default)]
pub(crate) struct Report(Vec<Table>);

struct Table {
    title: String,
    rows: Vec<Row>,
}

struct Row {
    scenario: String,
    /// (system, repetition, value)
    values: Vec<(System, usize, f64)>,
}

impl Report {
    /// Adds one figure.
    pub(crate) fn add(&mut self, title: &str, scenario: &str, system: System, repetition: usize, value: f64) {
        let at = self.0.iter().position(|t| t.title == title).unwrap_or_else(|| {
            self.0.push(Table { title: title.to_string(), rows: Vec::new() });
            self.0.len() - 1
        });
        let Some(table) = self.0.get_mut(at) else { return };
        match table.rows.iter_mut().find(|r| r.scenario == scenario) {
            Some(row) => row.values.push((system, repetition, value)),
            None => {
                let values = vec![(system, repetition, value)];
                table.rows.push(Row { scenario: scenario.to_string(), values });
            }
        }
    }

    /// Every figure: its title, its scenario, the system, and the value of each repetition.
    pub(crate) fn figures(&self) -> impl Iterator<Item = (&str, &str, System, Vec<f64>)> {
        let rows = self.0.iter().flat_map(|table| table.rows.iter().map(move |row| (table, row)));
        let all = rows.flat_map(|(table, row)| System::ALL.map(|s| (&*table.title, &*row.scenario, s, row.of(s))));
        all.filter(|(.., values)| !values.is_empty())
    }

    /// All tables in Markdown.
    pub(crate) fn markdown(&self) -> String {
        let mut out = String::new();
        for table in &self.0 {
            // Writing to a string cannot fail.
            let _ = table.write(&mut out);
        }
        out
    }
}

impl Table {
    fn write(&self, out: &mut String) -> std::fmt::Result {
        let has = |system| self.rows.iter().any(|r| r.values.iter().any(|v| v.0 == system));
        let columns: Vec<_> = System::ALL.into_iter().filter(|s| has(*s)).collect();
        let ratios: Vec<_> = RATIOS.into_iter().filter(|(a, b)| has(*a) && has(*b)).collect();
        writeln!(out, "\n### {}\n", self.title)?;
        write!(out, "| |")?;
        columns.iter().try_for_each(|s| write!(out, " {} |", s.name()))?;
        ratios.iter().try_for_each(|(a, b)| write!(out, " {} ÷ {} |", a.name(), b.name()))?;
        write!(out, "\n|---|")?;
        (0..columns.len() + ratios.len()).try_for_each(|_| write!(out, "--:|"))?;
        writeln!(out)?;
        for row in &self.rows {
            write!(out, "| {} |", row.scenario)?;
            for system in &columns {
                write!(out, " {} |", spread(row.of(*system)))?;
            }
            for (ours, theirs) in &ratios {
                write!(out, " {} |", spread(row.ratios(*ours, *theirs)))?;
            }
            writeln!(out)?;
        }
        Ok(())
    }
}

impl Row {
    fn of(&self, system: System) -> Vec<f64> {
        self.values.iter().filter(|v| v.0 == system).map(|v| v.2).collect()
    }

    /// The ratios within each repetition, in which the figures were measured one after another.
    fn ratios(&self, ours: System, theirs: System) -> Vec<f64> {
        let find = |system, repetition| self.values.iter().find(|v| v.0 == system && v.1 == repetition).map(|v| v.2);
        let ratio = |v: &(System, usize, f64)| Some(v.2 / find(theirs, v.1).filter(|t| *t > 0.0)?);
        self.values.iter().filter(|v| v.0 == ours).filter_map(ratio).collect()
    }
}

/// The median of the repetitions, and their range.
fn spread(mut values: Vec<f64>) -> String {
    let median = median(&mut values);
    match values.as_slice() {
        [] => "–".to_string(),
        [one] => number(*one),
        [least, .., most] => format!("**{}** ({}–{})", number(median), number(*least), number(*most)),
    }
}

/// The median. Sorts the values.
pub(crate) fn median(values: &mut [f64]) -> f64 {
    values.sort_by(f64::total_cmp);
    let at = |i: usize| values.get(i).copied().unwrap_or(f64::NAN);
    let half = values.len() / 2;
    if values.len().is_multiple_of(2) { f64::midpoint(at(half.saturating_sub(1)), at(half)) } else { at(half) }
}

/// Three significant digits.
pub(crate) fn number(value: f64) -> String {
    match value.abs() {
        v if v >= 100.0 => format!("{value:.0}"),
        v if v >= 10.0 => format!("{value:.1}"),
        v if v >= 1.0 => format!("{value:.2}"),
        _ => format!("{value:.3}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_table_has_medians_ranges_and_ratios_within_a_repetition() {
        let mut report = Report::default();
        for (repetition, (ours, theirs)) in [(30.0, 10.0), (10.0, 5.0), (2000.0, 2000.0)].into_iter().enumerate() {
            report.add("Rate", "1 KiB", System::Memory, repetition, ours);
            report.add("Rate", "1 KiB", System::Kafka, repetition, theirs);
        }
        let text = report.markdown();
        // The table shows 2, the median of the ratios 3, 2 and 1. The ratio of the medians would be 3.
        assert!(
            text.contains("| 1 KiB | **30.0** (10.0–2000) | **10.0** (5.00–2000) | **2.00** (1.00–3.00) |"),
            "{text}"
        );
        assert!(text.contains("| | memory | kafka | memory ÷ kafka |"), "{text}");
    }

    #[test]
    fn missing_figures_are_shown_as_a_dash() {
        let mut report = Report::default();
        report.add("Rate", "a", System::Memory, 0, 1.0);
        report.add("Rate", "b", System::Mock, 0, 0.5);
        let text = report.markdown();
        assert!(text.contains("| a | 1.00 | – | – |") && text.contains("| b | – | 0.500 | – |"), "{text}");
    }

    #[test]
    fn an_even_number_of_values_has_its_median_between_them() {
        assert_eq!(median(&mut [4.0, 1.0, 9.0, 2.0]), 3.0);
        assert_eq!(median(&mut [7.0]), 7.0);
    }
}
