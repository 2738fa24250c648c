//! Answers for a user's own settings, and shows the answers on the terminal, as JSON and as a page.

use std::fmt::Write as _;
use std::process::ExitCode;
use std::time::Instant;

use bellwether_model::exchange::Exchange;
use bellwether_model::guarantees::Limits;
use bellwether_model::guarantees::advice::{Advisor, Finding, Harm, Log, Possibility};
use maud::{Markup, html};
use serde_json::{Value, json};

use super::answers::Answers;
use super::question::{OwnArgs, Question};
use super::words::Told;
use crate::check::{Format, progress_bar, write_exchange};
use crate::report::{itf, page, print, save};

pub(super) fn run(args: &OwnArgs, limits: Limits, format: Format) -> anyhow::Result<ExitCode> {
    let (start, question) = (Instant::now(), args.read()?);
    let bar = progress_bar(format == Format::Human);
    let tick = |depth: u32, states: u64, _: u64| {
        bar.set_message(format!("{states} states, depth {depth}"));
        bar.tick();
    };
    let answers = Answers::of(&question, &mut Advisor::new(limits, Some(&tick)));
    bar.finish_and_clear();

    let told = question.tell(&answers);
    let verdicts: Vec<String> = args.require.iter().map(|promise| promise.verdict(&answers)).collect();
    let is_broken = args.require.iter().any(|promise| answers.breaks(*promise) == Possibility::May);
    print(&match format {
        Format::Human => text(&question, &told, &verdicts)?,
        Format::Json => {
            let required = args.require.iter().map(|promise| (promise.name(), holds(answers.breaks(*promise))));
            let all = json!({
                "command": "guarantees", "ok": !is_broken && answers.is_complete(), "complete": answers.is_complete(),
                "protocol": question.protocol, "client": question.client.name(), "assumptions": question.assumptions(),
                "answers": told.iter().map(|told| answer(&question, told)).collect::<Vec<_>>(),
                "required": required.collect::<Value>(), "notes": question.notes, "unread": question.unread,
                "seconds": start.elapsed().as_secs_f64(),
            });
            format!("{all}\n")
        }
    })?;
    if let Some(path) = &args.html {
        save(path, &page::page("bellwether guarantees", body(&question, &told, &verdicts)))?;
    }
    if let Some(path) = &args.itf {
        itf::save_first(path, told.iter().find_map(|told| told.answer.example.as_ref()))?;
    }
    Ok(ExitCode::from(match (is_broken, answers.is_complete()) {
        (true, _) => 1,
        (false, false) => 3,
        (false, true) => 0,
    }))
}

fn holds(breaks: Possibility) -> Option<bool> {
    (breaks != Possibility::Undecided).then_some(breaks == Possibility::Never)
}

/// The headline of an earlier answer with the same example, or the same bounds.
fn shown_before<'a>(told: &'a [Told<'_>], nth: usize) -> Option<&'a str> {
    let shown = |told: &Told<'_>| (told.answer.example.clone(), told.bounds());
    told[..nth].iter().find(|earlier| shown(earlier) == shown(&told[nth])).map(|earlier| earlier.headline.as_str())
}

fn text(question: &Question, all: &[Told<'_>], verdicts: &[String]) -> Result<String, std::fmt::Error> {
    let mut out = format!("{}\n\n", question.first_sentence());
    for told in all {
        writeln!(out, "{}", told.headline)?;
        told.advice.iter().chain(&told.availability()).try_for_each(|sentence| writeln!(out, "    {sentence}"))?;
    }
    writeln!(out)?;
    question.assumptions().iter().try_for_each(|line| writeln!(out, "{line}"))?;
    question.warnings().iter().try_for_each(|line| writeln!(out, "Note: {line}"))?;
    for (nth, told) in all.iter().enumerate() {
        writeln!(out, "\n== {}", told.headline)?;
        told.details.iter().try_for_each(|sentence| writeln!(out, "  {sentence}"))?;
        match (&told.answer.example, shown_before(all, nth)) {
            (Some(_), Some(earlier)) => writeln!(out, "  The example is that of \"{earlier}\"")?,
            (None, Some(earlier)) => writeln!(out, "  The faults and bounds are those of \"{earlier}\"")?,
            (Some(example), None) => {
                writeln!(out, "  A shortest example in {}:", told.bounds().concat())?;
                write_exchange(&mut out, example)?;
            }
            (None, None) => {
                writeln!(out, "  {}", told.faults())?;
                told.bounds().iter().try_for_each(|bound| writeln!(out, "    {bound}"))?;
            }
        }
    }
    if !verdicts.is_empty() {
        writeln!(out, "\n{}", verdicts.join("\n"))?;
    }
    Ok(out)
}

fn answer(question: &Question, told: &Told<'_>) -> Value {
    let answer = told.answer;
    let name = match answer.harm {
        Harm::Lost(Log::Topic) => "lost",
        Harm::Lost(Log::Offsets) => "offsets-lost",
        Harm::Lost(Log::Transactions) => "transactions-lost",
        Harm::Repeated => "repeated",
        Harm::Reordered => "reordered",
        Harm::Missed => "missed",
        Harm::Twice => "twice",
    };
    let (faults, unexplored) = answer.faults();
    let example = |example: &Exchange| json!({"model": example.model, "bound": example.bound, "steps": example.steps, "wrong": example.wrong});
    json!({
        "question": name, "answer": (answer.possibility != Possibility::Undecided).then_some(answer.possibility),
        "sentence": told.headline, "topics": told.group.map(|group| &group.topics),
        "brokers_down": told.group.map(|group| group.availability),
        "example": answer.example.as_ref().map(example),
        "change": answer.remedy.as_ref().map(|changes| question.changes(changes)),
        "finding": answer.finding, "on_kafka": answer.on_kafka,
        "explored": answer.explored, "faults": faults, "unexplored": unexplored, "details": told.details,
    })
}

fn body(question: &Question, all: &[Told<'_>], verdicts: &[String]) -> Markup {
    let finding = |told: &Told<'_>| told.answer.finding.or(told.answer.on_kafka);
    let mut findings: Vec<Finding> = all.iter().filter_map(finding).collect();
    findings.sort_by_key(|finding| finding.page);
    findings.dedup();
    html! {
        h1 { "bellwether guarantees" }
        p { (question.first_sentence()) }
        ul {
            @for (nth, told) in all.iter().enumerate() {
                li {
                    a href={ "#answer-" (nth) } { strong { (told.headline) } }
                    @for sentence in told.advice.iter().chain(&told.availability()) { " " (sentence) }
                    @if let Some(finding) = finding(told) { " " a href={ "#" (finding.page) } { "See the finding." } }
                }
            }
        }
        @for verdict in verdicts { p { strong { (verdict) } } }
        @for line in question.assumptions() { p { (line) } }
        @for line in question.warnings() { p { mark { "Note:" } " " (line) } }
        @for (nth, told) in all.iter().enumerate() {
            h2 id={ "answer-" (nth) } { (told.headline) }
            @for sentence in &told.details { p { (sentence) } }
            @if let Some(example) = &told.answer.example {
                p { "A shortest example in " code { (told.bounds().concat()) } ":" }
                (page::steps(&example.start, &example.steps, &example.wrong, false))
            } @else {
                p { (told.faults()) }
                ul { @for bound in told.bounds() { li { code { (bound) } } } }
            }
        }
        @for finding in findings {
            h2 id=(finding.page) { "From specs/" (finding.page) }
            @if let Some(paragraph) = crate::spec::introduction(finding.page) { p { (paragraph) } }
        }
    }
}
