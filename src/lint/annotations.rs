//! The formats with which findings annotate a pull request: SARIF, and the workflow commands of GitHub Actions.

use std::path::Path;

use bellwether_lint::checks::{Check, Severity};
use bellwether_lint::place::{Place, abbreviated};
use bellwether_lint::report::{Group, Report, UNREAD};
use serde_json::{Value, json};

use super::summary::summary;

const UNREAD_TITLE: &str = "A setting that matters could not be read.";
const UNREAD_EXPLANATION: &str = "What could not be read is never a pass. Give the value a default, lint the rendered \
                                  file, or accept the line with a baseline or the comment \
                                  `bellwether: allow unread`.";

/// A finding, or something that was not read.
struct Annotation<'a> {
    id: String,
    severity: Severity,
    /// At least one.
    places: Vec<&'a Place>,
    text: String,
}

impl<'a> Annotation<'a> {
    /// An annotation stands at its first place, so its text names the others.
    fn new(id: String, severity: Severity, places: Vec<&'a Place>, mut text: String) -> Self {
        let others: Vec<String> = places.iter().skip(1).map(ToString::to_string).collect();
        if !others.is_empty() {
            text += &format!(" Also at {}.", abbreviated(&others));
        }
        Annotation { id, severity, places, text }
    }
}

fn annotations(report: &Report) -> impl Iterator<Item = Annotation<'_>> {
    let findings = report.grouped_findings().into_iter().map(|Group { first, message, places }| {
        let fix = first.fix.as_ref().map(|fix| format!(" To repair it, {fix}.")).unwrap_or_default();
        Annotation::new(first.check.id(), first.severity, places, message + &fix)
    });
    let unread = report.grouped_unread().into_iter();
    findings.chain(unread.map(|all| Annotation::new(UNREAD.to_owned(), Severity::Warning, all.places, all.message)))
}

pub(super) fn sarif(report: &Report) -> Value {
    let rule = |id: String, title: &str, explanation: &str, severity: Severity| {
        json!({
            "id": id, "shortDescription": {"text": title}, "fullDescription": {"text": explanation},
            "help": {"text": explanation}, "defaultConfiguration": {"level": severity.name()},
        })
    };
    let rules = Check::all().iter().map(|check| rule(check.id(), check.title(), check.explanation(), check.severity()));
    let rules: Value =
        rules.chain([rule(UNREAD.to_owned(), UNREAD_TITLE, UNREAD_EXPLANATION, Severity::Warning)]).collect();
    let result = |Annotation { id, severity, places, text }: Annotation<'_>| {
        // In a message of SARIF, single braces mark a placeholder.
        let text = text.replace('{', "{{").replace('}', "}}");
        let locations: Value = places.into_iter().map(location).collect();
        json!({"ruleId": id, "level": severity.name(), "message": {"text": text}, "locations": locations})
    };
    // Without this, a run that has found nothing to check would look like a pass.
    let level = if report.is_empty { "error" } else { "note" };
    let notification = json!({"level": level, "message": {"text": summary(report)}});
    json!({
        "$schema": "https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json",
        "version": "2.1.0",
        "runs": [{
            "tool": {"driver": {"name": "bellwether lint", "version": env!("CARGO_PKG_VERSION"), "rules": rules}},
            "invocations": [{"executionSuccessful": !report.is_empty, "toolExecutionNotifications": [notification]}],
            "results": annotations(report).map(result).collect::<Value>(),
        }],
    })
}

fn location(place: &Place) -> Value {
    // GitHub shows a result only if it has a line.
    let region = json!({"startLine": place.line.unwrap_or(1)});
    json!({"physicalLocation": {"artifactLocation": {"uri": uri(&place.file)}, "region": region}})
}

fn uri(file: &str) -> String {
    let escaped = |part: &str| form_urlencoded::byte_serialize(part.as_bytes()).collect::<String>().replace('+', "%20");
    let path = file.split('/').map(escaped).collect::<Vec<_>>().join("/");
    if Path::new(file).is_absolute() { format!("file://{path}") } else { path }
}

pub(super) fn github(report: &Report) -> String {
    let data = |text: &str| text.replace('%', "%25").replace('\r', "%0D").replace('\n', "%0A");
    let command = |Annotation { id, severity, places, text }: Annotation<'_>| {
        let place = places[0];
        let level = if severity == Severity::Note { "notice" } else { severity.name() };
        let file = data(&place.file).replace(':', "%3A").replace(',', "%2C").replace(char::is_control, "?");
        format!(
            "::{level} file={file},line={},title=bellwether lint ({id})::{}\n",
            place.line.unwrap_or(1),
            data(&text)
        )
    };
    // The note about Kafka's own defects would annotate every pull request.
    let shown = annotations(report).filter(|annotation| annotation.id != Check::KafkaDefects.id());
    let line = summary(report) + "\n";
    let of_run = report.is_empty.then(|| format!("::error title=bellwether lint::{line}"));
    [line].into_iter().chain(of_run).chain(shown.map(command)).collect()
}
