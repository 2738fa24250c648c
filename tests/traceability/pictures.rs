//! The sequence diagrams in `specs/pictures/` are up to date. `BELLWETHER_REWRITE=1` draws them.
//!
//! A page asks for a picture by showing it. `RULE.svg` is the counterexample of the rule's mutant, `INVARIANT.svg` is what
//! the settings allow, and any other `NAME.svg` is drawn from the lines of `NAME.steps`.

use std::collections::BTreeSet;

use bellwether_check::examples::{Cause, find};
use bellwether_check::report::diagram::picture;
use bellwether_model::check::examine;
use bellwether_model::counterexample::{Node, Step};
use bellwether_model::kafka::Protocol;

use crate::examples::{request, steps_of};
use crate::fail_with;
use crate::generated::{names_in, read, stale};

fn draw(name: &str) -> String {
    let example = match (name.parse(), name.parse()) {
        (Ok(rule), _) => examine(&request(Some(rule)), Protocol::Design, None).unwrap().counterexamples.remove(0),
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

#[test]
fn the_pictures_are_those_that_the_pages_show() {
    let pages: String = names_in("specs", ".md").iter().map(|name| read(&format!("specs/{name}"))).collect();
    let shown: BTreeSet<&str> = pages.split("](pictures/").skip(1).filter_map(|rest| rest.split(')').next()).collect();
    let check = |file: &&str| stale(&format!("specs/pictures/{file}"), &(draw(file.trim_end_matches(".svg")) + "\n"));
    fail_with(shown.iter().filter_map(check).collect());
    assert_eq!(names_in("specs/pictures", ".svg"), Vec::from_iter(shown));
}
