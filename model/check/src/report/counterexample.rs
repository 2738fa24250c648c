//! A counterexample for the terminal, and the symbols and legend of its marks, which the page shares.

use std::fmt::{Result, Write as _};

use bellwether_model::counterexample::{Counterexample, Mark, MarkKind};

/// Writes what went wrong, `origin`, the marked steps, the legend, and the last state. Each line begins with `indent`.
pub fn write(out: &mut String, indent: &str, example: &Counterexample, origin: &str) -> Result {
    writeln!(out, "{indent}{}\n{indent}{origin}\n", example.wrong)?;
    for (number, step) in (1..).zip(&example.steps) {
        writeln!(out, "{indent}{:<3}{number:>3}. {}", symbols(&example.marks, number), step.text)?;
    }
    writeln!(out)?;
    legend(&example.marks).iter().try_for_each(|(symbol, meaning)| writeln!(out, "{indent}{symbol}  {meaning}"))?;
    writeln!(out, "\n{indent}The last state:")?;
    example.end().iter().try_for_each(|node| writeln!(out, "{indent}  {node}"))
}

fn symbol(kind: MarkKind) -> char {
    match kind {
        MarkKind::Fault => 'F',
        MarkKind::Changed => 'C',
        MarkKind::Refused => 'R',
        MarkKind::Violation => 'X',
    }
}

/// The symbols of the step with this number.
pub(super) fn symbols(marks: &[Mark], step: usize) -> String {
    let mut symbols: Vec<char> = marks.iter().filter(|mark| mark.step == step).map(|mark| symbol(mark.kind)).collect();
    symbols.dedup();
    symbols.into_iter().collect()
}

/// A symbol and its meaning, for each kind of mark and each missing rule that occurs.
pub(super) fn legend(marks: &[Mark]) -> Vec<(char, String)> {
    let group = |mark: &Mark| (mark.kind, mark.rule.map(|rule| rule.id()));
    let mut marks = marks.to_vec();
    marks.sort_by_key(group);
    let entry = |marks: &[Mark]| {
        let (kind, rule) = group(&marks[0]);
        let rule = rule.unwrap_or_default();
        let meaning = match kind {
            MarkKind::Fault => "a fault or other disturbance".to_owned(),
            MarkKind::Changed => format!("would have had a different effect with the rule {rule}"),
            MarkKind::Refused => format!("would have been impossible with the rule {rule}"),
            MarkKind::Violation => "this is where it goes wrong".to_owned(),
        };
        let steps: Vec<String> = marks.iter().map(|mark| mark.step.to_string()).collect();
        (symbol(kind), format!("{} {}: {meaning}", if steps.len() == 1 { "step" } else { "steps" }, steps.join(", ")))
    };
    marks.chunk_by(|a, b| group(a) == group(b)).map(entry).collect()
}
