//! Prints the report of `check`, and writes the files of `--html` and `--itf`.

use bellwether_model::bound;
use bellwether_model::check::Report;
use bellwether_model::counterexample::{Counterexample, ReducedSearch};
use maud::{Markup, html};

use super::json::{self, Method};
use super::summary::{self, List, Summary};
use super::{Args, not_covered, text};
use crate::Format;
use crate::report::{itf, page, print, save};

pub(super) fn write(
    args: &Args,
    report: &Report,
    mut summary: Summary<'_>,
    method: Method<'_>,
    reduced: &[ReducedSearch<'_>],
) -> anyhow::Result<()> {
    summary.lists.extend(not_covered::list(report));
    if args.verbose {
        summary.lists.extend(summary::assumptions(report));
    }
    print(&match args.format {
        Format::Human => text::report(report, &summary, args.verbose),
        Format::Json => json::report(report, &summary.result, method, reduced),
    })?;
    if let Some(path) = &args.html {
        save(path, &page::page("bellwether check", body(&summary)))?;
    }
    if let Some(path) = &args.itf {
        let first_violation = report.counterexamples.iter().find(|example| example.guaranteed);
        itf::save_first(path, first_violation.or(summary.allowed.first().copied()))?;
    }
    Ok(())
}

fn body(summary: &Summary<'_>) -> Markup {
    let section = |example: &Counterexample| {
        let bound = bound::line(&example.bound);
        let origin = html! { "The model " (example.model) ", in the bound " code { (bound) } ":" };
        html! { h2 { (summary::title(example)) } (page::counterexample(example, origin, true)) }
    };
    html! {
        h1 { "bellwether check" }
        p.verdict { (summary.result) }
        @for example in summary.violations.iter().take(1) { (section(example)) }
        @if !summary.lists.is_empty() || !summary.notes.is_empty() { h2 { "What the result covers" } }
        @for List { title, lines } in &summary.lists {
            @if let Some(title) = title { p { (title) } }
            ul { @for line in lines { li { (line) } } }
        }
        @for note in &summary.notes { p { (note) } }
        @for example in summary.violations.iter().skip(1).chain(&summary.allowed) { (section(example)) }
    }
}
