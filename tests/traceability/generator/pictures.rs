//! Draws the sequence diagrams in `specs/pictures/`.
//!
//! A page asks for a picture by showing it. `RULE.svg` is the counterexample of the rule's mutant, `INVARIANT.svg` is what
//! the settings allow, and any other `NAME.svg` is drawn from the lines of `NAME.steps`.

use bellwether_check::examples::{Cause, find};
use bellwether_check::report::diagram::picture;
use bellwether_model::counterexample::{Node, Step};

use super::examples::{counterexamples_of, steps_of};
use crate::files::read;

pub fn draw(name: &str) -> String {
    let example = match (name.parse(), name.parse()) {
        (Ok(rule), _) => counterexamples_of(rule).remove(0),
        (_, Ok(invariant)) => steps_of(&find(invariant, Cause::Settings).unwrap()).unwrap(),
        _ => return draw_lines(&read(&format!("specs/pictures/{name}.steps"))),
    };
    picture(&example.start, &example.steps, &example.marks)
}

/// Each line is `sender → receiver: text` or `node: text`.
fn draw_lines(lines: &str) -> String {
    let step = |line: &str| {
        let (parties, text) = line.split_once(": ").unwrap();
        Step { text: text.into(), parties: parties.split(" → ").map(str::to_owned).collect(), nodes: Vec::new() }
    };
    let steps: Vec<Step> = lines.lines().map(step).collect();
    let names = steps.iter().flat_map(|step| step.parties.clone());
    picture(&Vec::from_iter(names.map(|name| Node::new(name, []))), &steps, &[])
}
