//! The page of the Explorer. Its address has the choices so far, so each step is a link, and the page needs no script.

use std::sync::OnceLock;

use bellwether_model::check::Report;
use bellwether_model::counterexample::Counterexample;
use bellwether_model::stepper::{Position, Problem, Stepper};
use maud::{Markup, PreEscaped, html};

use crate::report::diagram::picture;
use crate::report::{counted, page};

/// The choices are on the left, and the diagram is on the right. A long diagram opens at its last step.
const LAYOUT: &str = "
body { max-width: none; padding: 0.5rem 1rem; }
h1 { font-size: 1.2em; margin: 0; }
h2 { font-size: 1em; margin: 0.8rem 0 0.3rem; }
p, li { max-width: none; }
p, ul { margin: 0.3rem 0; }
ul { padding-left: 1.2rem; }
.bound, .choices, .nodes, .paths { font-size: 0.87em; }
.columns { display: grid; grid-template-columns: minmax(0, 1fr) minmax(0, 2fr); gap: 1.5rem; }
.choices { max-height: 55vh; overflow-y: auto; }
.steps { display: flex; flex-direction: column-reverse; max-height: 55vh; overflow-y: auto; }
.steps svg { flex: none; max-width: 100%; height: auto; }
.wrong { font-size: 1em; }
";

pub(super) struct Explorer {
    pub(super) title: String,
    pub(super) stepper: Box<dyn Stepper>,
    /// What `check` has found in the same model, once its search has ended.
    pub(super) searched: OnceLock<Result<Report, String>>,
}

impl Explorer {
    /// The page for a query such as `steps=0.2.1`.
    pub(super) fn render(&self, query: &str) -> Result<String, String> {
        let written = query.strip_prefix("steps=").unwrap_or(query).split_terminator('.');
        let choices = written.map(str::parse).collect::<Result<Vec<usize>, _>>().ok();
        let position = choices.and_then(|choices| self.stepper.follow(&choices));
        let position = position.ok_or("the model cannot take these steps; was the link made with another bound?")?;
        let body = html! {
            style { (PreEscaped(LAYOUT)) }
            h1 { (self.title) }
            p.bound { "The bound: " code { (self.stepper.bound()) } }
            div.columns {
                nav { (choices_at(&position)) h2 { "Shortest paths" } div.paths { (self.shortest_paths()) } }
                section { (self.verdict(&position)) (steps_and_nodes(&position.path)) }
            }
        };
        Ok(page::page("bellwether explore", body))
    }

    fn counterexamples(&self) -> &[Counterexample] {
        self.searched.get().and_then(|report| report.as_ref().ok()).map_or(&[], |report| &report.counterexamples)
    }

    fn verdict(&self, Position { path, problems, .. }: &Position) -> Markup {
        // A deadlock or a failure to recover is not a property of one state, so only the search knows of it.
        let is_about_recovery = |example: &&Counterexample| {
            let is_shown = problems.iter().any(|problem| Some(problem.invariant.id()) == example.invariant);
            example.choices == path.choices && !is_shown
        };
        let stuck = self.counterexamples().iter().find(is_about_recovery);
        html! {
            @if let Some((Problem { invariant, guaranteed, step, wrong }, others)) = problems.split_first() {
                p.wrong { strong { (label(Some(invariant.id()), *guaranteed)) ", after step " (step) ". " } (wrong) }
                @if !others.is_empty() {
                    ul.legend { @for other in others {
                        li { "Also: " (label(Some(other.invariant.id()), other.guaranteed)) ", after step " (other.step) "." }
                    } }
                }
            } @else if stuck.is_none() {
                p.fine { "These steps violate no invariant." }
            }
            @if let Some(example) = stuck {
                p.wrong { strong { (label(example.invariant, example.guaranteed)) ". " } (example.wrong) }
            }
        }
    }

    fn shortest_paths(&self) -> Markup {
        let report = match self.searched.get() {
            None => return html! { p.searching { "The search is still running. Reload the page to see its result." } },
            Some(Err(why)) => return html! { p { "The search has failed: " (why) } },
            Some(Ok(report)) => report,
        };
        let states = counted(report.models.iter().filter_map(|model| model.distinct).sum::<u64>(), "state");
        html! {
            ul { @for example in &report.counterexamples {
                li {
                    a href=(link(&example.choices)) { (label(example.invariant, example.guaranteed)) }
                    ", in " (counted(example.choices.len(), "step"))
                }
            } }
            p {
                @if report.violated() { "The search ended at a violation, after " (states) "." }
                @else if report.complete() { "No guarantee is violated in the " (states) " of this bound." }
                @else { "The search was stopped after " (states) ", so nothing is claimed to hold. Use check." }
            }
        }
    }
}

fn label(invariant: Option<&str>, guaranteed: bool) -> String {
    match (invariant, guaranteed) {
        (None, _) => "A deadlock".to_owned(),
        (Some(id), true) => format!("VIOLATED: {id}"),
        (Some(id), false) => format!("The settings allow this: {id}"),
    }
}

fn link(choices: &[usize]) -> String {
    format!("?steps={}", Vec::from_iter(choices.iter().map(usize::to_string)).join("."))
}

fn choices_at(Position { path, next, .. }: &Position) -> Markup {
    html! {
        h2 { "Choose a step" }
        @if next.is_empty() { p { "No further step is possible within the bound." } }
        ul.choices { @for (choice, text) in next {
            li { a href=(link(&[&path.choices[..], &[*choice]].concat())) { (text) } }
        } }
        @if let Some((_, before)) = path.choices.split_last() {
            p { a href=(link(before)) { "Undo the last step" } " or " a href=(link(&[])) { "start again" } "." }
        }
    }
}

fn steps_and_nodes(path: &Counterexample) -> Markup {
    html! {
        @if !path.steps.is_empty() {
            div.steps tabindex="0" { (PreEscaped(picture(&path.start, &path.steps, &path.marks))) }
        }
        (page::legend_of(&path.marks))
        h2 { "The nodes now" }
        ul.nodes { @for node in path.end() { li { (node) } } }
    }
}
