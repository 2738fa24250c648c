//! Shows the answers for a user's own settings: on the terminal, as JSON and as a page.

use std::fmt::Write as _;
use std::process::ExitCode;
use std::time::Instant;

use bellwether_check::{Format, progress_bar};
use bellwether_lint::answers::Answers;
use bellwether_lint::question::Question;
use bellwether_lint::settings::{Entry, Origin};
use bellwether_model::guarantees::Limits;
use bellwether_model::guarantees::advice::{Advisor, Anomaly, Finding, Log, Possibility};
use maud::{Markup, html};
use serde_json::{Value, json};

use super::args::OwnArgs;
use super::sentences::{self, Explanation};
use crate::report::{answer as evidence, counterexample, itf, page, print, save};

pub(super) fn run(args: &OwnArgs, limits: Limits, format: Format) -> anyhow::Result<ExitCode> {
    let (start, question) = (Instant::now(), args.request().read()?);
    let bar = progress_bar(format == Format::Human);
    let tick = |depth: u32, states: u64, _: u64| {
        bar.set_message(format!("{states} states, depth {depth}"));
        bar.tick();
    };
    let answers = Answers::of(&question, &mut Advisor::new(limits, Some(&tick)));
    bar.finish_and_clear();

    let result = sentences::result(&question, &answers, &args.require);
    // People read the worst answer first. JSON keeps a fixed order.
    let [worst_first, in_order] = [answers.worst_first(&args.require), answers.all().collect()]
        .map(|all| sentences::explain(&question, all, answers.is_complete()));
    let required: Vec<_> = args.require.iter().map(|guarantee| sentences::requirement(*guarantee, &answers)).collect();
    let is_violated = args.require.iter().any(|guarantee| answers.violates(*guarantee) == Possibility::May);
    print(&match format {
        Format::Human => text(&result, &question, &worst_first, &required, args.verbose)?,
        Format::Json => {
            let required = args.require.iter().map(|guarantee| (guarantee.name(), holds(answers.violates(*guarantee))));
            let all = json!({
                "command": "guarantees", "ok": !is_violated && answers.is_complete(), "complete": answers.is_complete(),
                "protocol": question.protocol, "client": question.client.name(),
                "assumptions": sentences::assumptions(&question),
                "answers": in_order.iter().map(|item| answer(&question, item)).collect::<Vec<_>>(),
                "required": required.collect::<Value>(), "notes": question.notes, "unread": question.unread,
                "sources": question.sources.iter().map(source).collect::<Value>(),
                "summary": result, "seconds": start.elapsed().as_secs_f64(),
            });
            format!("{all}\n")
        }
    })?;
    if let Some(path) = &args.html {
        save(path, &page::page("bellwether guarantees", body(&result, &question, &worst_first, &required)))?;
    }
    if let Some(path) = &args.itf {
        itf::save_first(path, in_order.iter().find_map(|item| item.answer.example.as_ref()))?;
    }
    Ok(ExitCode::from(match (is_violated, answers.is_complete()) {
        (true, _) => 1,
        (false, false) => 3,
        (false, true) => 0,
    }))
}

fn holds(violates: Possibility) -> Option<bool> {
    (violates != Possibility::Undecided).then_some(violates == Possibility::Never)
}

/// The headline of an earlier answer with the same example, or the same bounds.
fn shown_before<'a>(all: &'a [Explanation<'_>], nth: usize) -> Option<&'a str> {
    let shown = |item: &Explanation<'_>| (item.answer.example.clone(), evidence::bounds(item.answer));
    all[..nth].iter().find(|earlier| shown(earlier) == shown(&all[nth])).map(|earlier| earlier.headline.as_str())
}

fn text(
    result: &str,
    question: &Question,
    all: &[Explanation<'_>],
    required: &[String],
    is_verbose: bool,
) -> Result<String, std::fmt::Error> {
    let mut out = format!("{result}\n\n");
    for item in all {
        writeln!(out, "{}{}", item.headline, if item.is_proved { " (proved for any size)" } else { "" })?;
        let is_own = item.group.is_some_and(|group| group.log == Log::Topic);
        let availability = item.availability().filter(|_| is_own || is_verbose);
        item.advice.iter().chain(&availability).try_for_each(|sentence| writeln!(out, "    {sentence}"))?;
    }
    writeln!(out, "\nSettings:")?;
    sentences::sources(question).iter().try_for_each(|line| writeln!(out, "    {line}"))?;
    sentences::warnings(question).iter().try_for_each(|line| writeln!(out, "Note: {line}"))?;
    writeln!(out, "\n{}", sentences::protocol(question))?;
    match is_verbose {
        true => write_evidence(&mut out, question, all)?,
        false => {
            let other = match all.iter().any(|item| item.is_proved) {
                true => "Reassigning or changing min.insync.replicas may leave fewer copies. Any other \"never\"",
                false => "\"Never\"",
            };
            writeln!(
                out,
                "{other} holds within explored bounds. --verbose shows them, the assumptions and the examples."
            )?;
        }
    }
    if !required.is_empty() {
        writeln!(out, "\n{}", required.join("\n"))?;
    }
    Ok(out)
}

/// Writes the assumptions, and each answer's example or bounds.
fn write_evidence(out: &mut String, question: &Question, all: &[Explanation<'_>]) -> std::fmt::Result {
    sentences::assumptions(question).iter().try_for_each(|line| writeln!(out, "{line}"))?;
    for (nth, item) in all.iter().enumerate() {
        writeln!(out, "\n== {}", item.headline)?;
        item.details.iter().try_for_each(|sentence| writeln!(out, "  {sentence}"))?;
        match (&item.answer.example, shown_before(all, nth)) {
            (Some(_), Some(earlier)) => writeln!(out, "  The example is the same as for \"{earlier}\"")?,
            (None, Some(earlier)) => writeln!(out, "  The faults and bounds are the same as for \"{earlier}\"")?,
            (Some(example), None) => {
                let origin = format!("A shortest example in {}:", evidence::bounds(item.answer).concat());
                counterexample::write(out, "  ", example, &origin)?;
            }
            (None, None) => {
                writeln!(out, "  {}", evidence::faults(item.answer))?;
                evidence::bounds(item.answer).iter().try_for_each(|bound| writeln!(out, "    {bound}"))?;
            }
        }
    }
    Ok(())
}

fn source((part, entry): &(&str, Entry)) -> Value {
    let place = if let Origin::Line(place, _) = &entry.origin { Some(place) } else { None };
    json!({
        "of": part, "setting": entry.key, "value": entry.value.trim(), "from": entry.origin.to_string(),
        "file": place.map(|place| &*place.file), "line": place.and_then(|place| place.line),
    })
}

fn answer(question: &Question, item: &Explanation<'_>) -> Value {
    let answer = item.answer;
    let name = match answer.anomaly {
        Anomaly::Lost(Log::Topic) => "lost",
        Anomaly::Lost(Log::Offsets) => "offsets-lost",
        Anomaly::Lost(Log::Transactions) => "transactions-lost",
        Anomaly::Repeated => "repeated",
        Anomaly::Reordered => "reordered",
        Anomaly::Missed => "missed",
        Anomaly::Twice => "twice",
    };
    let (faults, unexplored) = answer.faults();
    json!({
        "question": name, "answer": (answer.possibility != Possibility::Undecided).then_some(answer.possibility),
        "sentence": item.headline, "topics": item.group.map(|group| &group.topics),
        "brokers_down": item.group.map(|group| group.availability), "advice": item.advice,
        "example": answer.example.as_ref().map(evidence::example_json),
        "change": question.repair(answer), "departure": question.claim(answer.anomaly).departure(answer).map(evidence::departure_json),
        "finding": answer.finding, "on_kafka": answer.on_kafka,
        "explored": answer.explored, "faults": faults, "unexplored": unexplored, "details": item.details,
        "proved": item.is_proved,
    })
}

fn body(result: &str, question: &Question, all: &[Explanation<'_>], required: &[String]) -> Markup {
    let finding = |item: &Explanation<'_>| item.answer.finding.or(item.answer.on_kafka);
    let mut findings: Vec<Finding> = all.iter().filter_map(finding).collect();
    findings.sort_by_key(|finding| finding.page);
    findings.dedup();
    html! {
        h1 { "bellwether guarantees" }
        p.verdict { (result) }
        ul {
            @for (nth, item) in all.iter().enumerate() {
                li {
                    a href={ "#answer-" (nth) } { strong { (item.headline) } }
                    @for sentence in item.advice.iter().chain(&item.availability()) { " " (sentence) }
                    @if let Some(finding) = finding(item) { " " a href={ "#" (finding.page) } { "See the finding." } }
                }
            }
        }
        @for line in required { p { strong { (line) } } }
        pre { (sentences::sources(question).join("\n")) }
        p { (sentences::protocol(question)) }
        @for line in sentences::assumptions(question) { p { (line) } }
        @for line in sentences::warnings(question) { p { mark { "Note:" } " " (line) } }
        @for (nth, item) in all.iter().enumerate() {
            h2 id={ "answer-" (nth) } { (item.headline) }
            @for sentence in &item.details { p { (sentence) } }
            @if let Some(example) = &item.answer.example {
                @let origin = html! { "A shortest example in " code { (evidence::bounds(item.answer).concat()) } ":" };
                (page::counterexample(example, origin, false))
            } @else {
                p { (evidence::faults(item.answer)) }
                ul { @for bound in evidence::bounds(item.answer) { li { code { (bound) } } } }
            }
        }
        @for finding in findings {
            h2 id=(finding.page) { "More: " code { "bellwether spec " (finding.page) } }
            @if let Some(paragraph) = crate::spec::introduction(finding.page) { p { (paragraph) } }
        }
    }
}
