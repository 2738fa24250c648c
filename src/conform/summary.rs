//! The list with which the report on a cluster opens: a line for each problem, worst first.

use bellwether_suite::problems::{Problem, Severity};

/// With the result and an empty line, the list fits on the first 20 lines.
const MOST_LINES: usize = 18;
/// The most differences of one API that a line spells out.
const MOST_DIFFERENCES: usize = 4;
/// The most characters that a line shows of one problem. The details have the rest.
const WIDTH: usize = 130;

/// How readers see a severity.
pub(super) fn title(severity: Severity) -> String {
    severity.name().replace('-', " ")
}

/// A problem, ready to be shown.
pub(super) struct Item {
    pub severity: Severity,
    pub label: String,
    pub summary: String,
    pub failed: Vec<String>,
    pub blocked: usize,
}

impl Item {
    pub fn of(problem: &Problem<'_>, summary: String) -> Item {
        let failed = problem.failed.iter().map(|(check, _)| check.name()).collect();
        Item {
            severity: problem.severity,
            label: problem.label.into(),
            summary,
            failed,
            blocked: problem.blocked.len(),
        }
    }
}

/// The lines for these problems, which are ranked and numbered from 1. If there are too many, the mildest share lines.
pub(super) fn lines(items: &[Item]) -> Vec<String> {
    let is_same_api =
        |one: &Item, next: &Item| [one.severity, next.severity] == [Severity::Difference; 2] && one.label == next.label;
    let mut sizes: Vec<(Severity, usize)> =
        items.chunk_by(is_same_api).map(|row| (row[0].severity, row.len())).collect();
    while sizes.len() > MOST_LINES {
        // Each severity keeps a line of its own.
        let Some(last) = (1..sizes.len()).rfind(|row| sizes[*row].0 == sizes[row - 1].0) else { break };
        sizes[last - 1].1 += sizes.remove(last).1;
    }
    let mut first = 0;
    let line = |(severity, size): (Severity, usize)| {
        let row = &items[first..first + size];
        let numbers = if size == 1 { (first + 1).to_string() } else { format!("{}-{}", first + 1, first + size) };
        first += size;
        let is_whole = row.windows(2).all(|pair| is_same_api(&pair[0], &pair[1]));
        let text = if is_whole { spelled_out(row) } else { only_labels(row) };
        format!("{numbers:>5}  {:<16}  {text} ({})", title(severity), checks(row))
    };
    sizes.into_iter().map(line).collect()
}

fn spelled_out(row: &[Item]) -> String {
    let api = format!("{}: ", row[0].label);
    let text = |(nth, item): (usize, &Item)| {
        let text = item.summary.strip_prefix(&api).filter(|_| nth > 0).unwrap_or(&item.summary);
        text.chars().take(WIDTH).chain(text.chars().nth(WIDTH).map(|_| '…')).collect()
    };
    let mut texts: Vec<String> = row.iter().take(MOST_DIFFERENCES).enumerate().map(text).collect();
    texts.extend((row.len() > MOST_DIFFERENCES).then(|| format!("{} more", row.len() - MOST_DIFFERENCES)));
    texts.join("; ")
}

fn only_labels(row: &[Item]) -> String {
    let mut labels: Vec<&str> = row.iter().map(|item| item.label.as_str()).collect();
    labels.dedup();
    format!("also: {}", labels.join(", "))
}

fn checks(row: &[Item]) -> String {
    let mut names: Vec<&String> = row.iter().flat_map(|item| &item.failed).collect();
    names.sort();
    names.dedup();
    let failed = match names[..] {
        [name] => name.clone(),
        _ => format!("{} checks", names.len()),
    };
    match row.iter().map(|item| item.blocked).sum() {
        0_usize => failed,
        blocked => format!("{failed}; {blocked} more could not run"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn many_problems_fit_on_the_first_screen_and_each_is_named() {
        let severities =
            [(Severity::Records, 2), (Severity::Guarantee, 20), (Severity::Request, 3), (Severity::Difference, 9)];
        let item = |(number, severity)| {
            let label = format!("<{number}>");
            Item { severity, summary: format!("{label} in words"), label, failed: vec!["check".into()], blocked: 0 }
        };
        let items: Vec<Item> =
            (1..).zip(severities.into_iter().flat_map(|(one, count)| vec![one; count])).map(item).collect();
        let lines = lines(&items);
        assert_eq!(lines.len(), MOST_LINES);
        assert!(items.iter().all(|item| lines.iter().any(|line| line.contains(&item.label))), "{lines:#?}");
        assert_eq!(lines[0], "    1  lost or corrupt   <1> in words (check)");
        assert_eq!(lines[16], "23-25  failed request    also: <23>, <24>, <25> (check)");
    }
}
