//! Self-contained HTML pages: no scripts, and nothing that is loaded from elsewhere.

use bellwether_model::counterexample::{Counterexample, Mark, Node, Step};
use maud::{DOCTYPE, Markup, PreEscaped, html};

use super::counterexample::legend;
use super::diagram::diagram;

/// A page may have its own styles and the pictures that it contains, and nothing else.
const POLICY: &str = "default-src 'none'; style-src 'unsafe-inline'; img-src data:";

const STYLE: &str = "
:root { color-scheme: light dark; --rule: #8884; --mark: #ffd54f55; --wrong: #d9383a; }
body { font: 15px/1.5 system-ui, sans-serif; max-width: 78rem; margin: 0 auto; padding: 1rem 1.5rem 4rem; }
p, li { max-width: 52rem; overflow-wrap: anywhere; }
h2 { margin-top: 2.5rem; overflow-wrap: anywhere; }
code, pre { font: 0.9em/1.4 ui-monospace, monospace; }
img { max-width: 100%; }
pre, .wide { overflow-x: auto; }
table { border-collapse: collapse; font-size: 0.87em; }
th, td { border: 1px solid var(--rule); padding: 0.25rem 0.5rem; text-align: left; vertical-align: top; }
tbody th { font-weight: normal; min-width: 13rem; }
td div { min-width: 7rem; }
mark { background: var(--mark); color: inherit; font-weight: 600; }
summary { cursor: pointer; font-weight: 600; margin: 1rem 0 0.5rem; }
.verdict { font-size: 1.2em; font-weight: 600; }
.legend { font-size: 0.87em; }
ul.legend { list-style: none; padding: 0; }
rect.cause { fill: var(--mark); }
.checks td:nth-child(2) { white-space: nowrap; }
.failed a { color: var(--wrong); font-weight: 600; }
.wrong { border-left: 4px solid var(--wrong); padding: 0.4rem 0.8rem; font-size: 1.1em; }
";

/// A whole page with this title and body.
pub fn page(title: &str, body: Markup) -> String {
    let page = html! {
        (DOCTYPE)
        html lang="en" {
            head {
                meta charset="utf-8";
                meta name="viewport" content="width=device-width, initial-scale=1";
                meta http-equiv="Content-Security-Policy" content=(POLICY);
                title { (title) }
                style { (PreEscaped(STYLE)) }
            }
            body { main { (body) } }
        }
    };
    page.0
}

/// A counterexample of a model. `origin` says where it comes from. With `open`, the table of states is unfolded.
pub fn counterexample(example: &Counterexample, origin: Markup, open: bool) -> Markup {
    html! {
        p.wrong { (example.wrong) }
        @if !origin.0.is_empty() { p { (origin) } }
        (marked_steps(&example.start, &example.steps, &example.marks, open))
    }
}

/// What went wrong, and the steps that led there, without marks.
pub fn steps(start: &[Node], steps: &[Step], wrong: &str, open: bool) -> Markup {
    html! { p.wrong { (wrong) } (marked_steps(start, steps, &[], open)) }
}

/// A diagram, the legend of its marks, and a table of the nodes after each step. With `open`, the table is unfolded.
pub fn marked_steps(start: &[Node], steps: &[Step], marks: &[Mark], open: bool) -> Markup {
    let mut columns: Vec<&str> = Vec::new();
    for node in start.iter().chain(steps.iter().flat_map(|step| &step.nodes)) {
        if !columns.contains(&node.name.as_str()) {
            columns.push(&node.name);
        }
    }
    let before = std::iter::once(start).chain(steps.iter().map(|step| &step.nodes[..]));
    html! {
        @if !steps.is_empty() { div.wide tabindex="0" { (diagram(start, steps, marks)) } }
        (legend_of(marks))
        @if !columns.is_empty() {
            details open[open] {
                summary { "Each node after each step, with changes marked" }
                div.wide tabindex="0" { table {
                    thead { tr { th { "step" } @for name in &columns { th { (name) } } } }
                    tbody {
                        @if !start.is_empty() { (row("at first", &columns, start, start)) }
                        @for (nth, (step, before)) in steps.iter().zip(before).enumerate() {
                            (row(&format!("{}. {}", nth + 1, step.text), &columns, before, &step.nodes))
                        }
                    }
                } }
            }
        }
    }
}

/// What each mark means.
pub fn legend_of(marks: &[Mark]) -> Markup {
    html! {
        @if !marks.is_empty() {
            ul.legend { @for (symbol, meaning) in legend(marks) { li { mark { (symbol) } " " (meaning) } } }
        }
    }
}

fn row(step: &str, columns: &[&str], before: &[Node], after: &[Node]) -> Markup {
    let facts = |nodes: &[Node], name: &str| -> Vec<String> {
        let facts = nodes.iter().filter(|node| node.name == name).flat_map(|node| &node.facts);
        facts.map(|(name, fact)| format!("{name} {fact}")).collect()
    };
    html! {
        tr {
            th scope="row" { (step) }
            @for name in columns {
                @let old = facts(before, name);
                td {
                    @for fact in facts(after, name) {
                        div { @if before.is_empty() || old.contains(&fact) { (fact) } @else { mark { (fact) } } }
                    }
                }
            }
        }
    }
}
