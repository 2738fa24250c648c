//! Prints findings as a compiler does.

use std::io::IsTerminal as _;
use std::path::Path;

use annotate_snippets::{AnnotationKind, Group, Level, Origin, Renderer, Snippet};
use bellwether_lint::checks::{Check, Severity};
use bellwether_lint::place::{Place, printable};
use bellwether_lint::report::{Report, UNREAD};

use super::summary::summary;

pub(super) fn text(report: &Report) -> String {
    let has_colours = std::io::stdout().is_terminal()
        && bellwether_process::terminal_has_colours()
        && std::env::var_os("NO_COLOR").is_none_or(|value| value.is_empty());
    let renderer = if has_colours { Renderer::styled() } else { Renderer::plain() };
    let mut parts = vec![summary(report)];
    let mut to_explain = None;
    // Nobody can act on the note about Kafka's own defects.
    for all in report.grouped_findings().iter().filter(|all| all.first.check != Check::KafkaDefects) {
        let finding = all.first;
        let level = match finding.severity {
            Severity::Error => Level::ERROR,
            Severity::Warning => Level::WARNING,
            Severity::Note => Level::NOTE,
        };
        let group =
            located(report, Group::with_title(level.primary_title(&all.message).id(finding.check.id())), &all.places);
        parts.push(renderer.render(&[group.elements(finding.fix.iter().map(|fix| Level::HELP.message(fix)))]));
        to_explain = to_explain.or((finding.severity != Severity::Note).then_some(finding));
    }
    for unread in report.grouped_unread() {
        let title = Level::WARNING.with_name(UNREAD).primary_title(&unread.message);
        parts.push(renderer.render(&[located(report, Group::with_title(title), &unread.places)]));
    }
    let mut advice = Vec::new();
    if let Some(finding) = to_explain {
        let id = finding.check.id();
        advice.push(format!("To see how it happens, run `bellwether lint --explain {id}`."));
        advice.push(how_to_accept("a finding", &id, &finding.place));
    }
    // A folder cannot hold a comment.
    let in_a_file = report.unread.iter().find(|unread| !Path::new(&*unread.place.file).is_dir());
    advice.extend(in_a_file.map(|unread| how_to_accept("an unread setting", UNREAD, &unread.place)));
    if !advice.is_empty() {
        advice.push(
            "To accept all of these, run once with `--write-baseline FILE`, and then with `--baseline FILE`.".into(),
        );
        parts.push(advice.join("\n"));
    }
    parts.join("\n\n") + "\n"
}

fn how_to_accept(what: &str, id: &str, place: &Place) -> String {
    let position = if place.line.is_some() { "above its line" } else { "at the top of its file" };
    format!("To accept {what}, put the comment `bellwether: allow {id}` {position}.")
}

/// Adds the places, and the text of the first if it can be shown.
fn located<'a>(report: &Report, group: Group<'a>, places: &[&Place]) -> Group<'a> {
    let Some((place, others)) = places.split_first() else { return group };
    let file = printable(&place.file);
    let group = match (place.line, report.lines.shown(place)) {
        (Some(line), Some(text)) => {
            let text = printable(&text.trim_end().replace('\t', "    "));
            let marked = AnnotationKind::Primary.span(text.len() - text.trim_start().len()..text.len());
            group.element(Snippet::source(text).path(file).line_start(line).annotation(marked))
        }
        (Some(line), None) => group.element(Origin::path(file).line(line)),
        (None, _) => group.element(Origin::path(file)),
    };
    let others: Vec<String> = others.iter().map(ToString::to_string).collect();
    group.elements((!others.is_empty()).then(|| Level::NOTE.with_name("also at").message(others.join("\n"))))
}
