//! The report of `check` for a terminal.

use std::fmt::{Result, Write as _};
use std::time::Duration;

use bellwether_model::bound;
use bellwether_model::check::{Examination, ModelReport, Mutants, PROMISES, Request, Verdict};
use bellwether_model::exchange::Exchange;
use bellwether_model::kafka::{LACKING, Protocol};
use bellwether_model::keys::Key;

pub(super) fn report(found: &Examination, request: &Request, elapsed: Duration) -> String {
    let mut out = String::new();
    // Writing into a string cannot fail.
    let _ = write_report(&mut out, found, request);
    out + &conclusion(found, request, elapsed, "above").join(" ") + "\n"
}

fn write_report(out: &mut String, found: &Examination, request: &Request) -> Result {
    if let Some(protocol) = protocol(found).filter(|_| request.mutants == Mutants::None) {
        writeln!(out, "{protocol}\n")?;
    }
    for model in &found.report.models {
        if model.distinct.is_some() {
            write_model(out, model, found)?;
        }
        write_mutants(
            out,
            model,
            found.counterexamples.first().filter(|_| matches!(request.mutants, Mutants::One(_))),
        )?;
    }
    if let Some(harm) = worst_harm(found) {
        writeln!(out, "What the configuration allows, in {}: {}", harm.model, bound::line(&harm.bound))?;
        write_exchange(out, harm)?;
        writeln!(out)?;
    }
    Ok(())
}

/// Which protocol was explored, if that makes a difference.
pub(super) fn protocol(found: &Examination) -> Option<String> {
    let explored = |model| found.report.models.iter().any(|report| report.model == model);
    let lacking = LACKING.iter().filter(|rule| explored(rule.model())).count();
    let rules = counted(lacking, "rule");
    (lacking > 0).then(|| match found.protocol {
        Protocol::Design => format!("This is our design, with {rules} that Apache Kafka lacks (see --as kafka-4.4)."),
        _ => format!("This is the model of Apache Kafka 4.4, without {rules} of our design (see specs/kafka.md)."),
    })
}

/// What the configurations allow, the worst and then the shortest first.
fn harms(found: &Examination) -> Vec<&Exchange> {
    let rank = |harm: &Exchange| PROMISES.iter().position(|(invariant, _)| Some(invariant.id()) == harm.invariant);
    let mut harms: Vec<&Exchange> = found.counterexamples.iter().filter(|exchange| !exchange.promised).collect();
    harms.sort_by_key(|harm| (rank(harm).unwrap_or(PROMISES.len()), harm.steps.len()));
    harms
}

pub(super) fn worst_harm(found: &Examination) -> Option<&Exchange> {
    harms(found).first().copied()
}

/// The promises that are not made, in words.
fn unpromised(found: &Examination, steps: &str) -> Vec<String> {
    let mut said = Vec::new();
    for id in harms(found).iter().filter_map(|harm| harm.invariant) {
        let words = PROMISES.iter().find(|(invariant, _)| invariant.id() == id).map_or(id, |(_, words)| words);
        if !said.contains(&words) {
            said.push(words);
        }
    }
    let mut said: Vec<String> = said.into_iter().map(str::to_owned).collect();
    if let Some(worst) = said.first_mut() {
        *worst += &format!(" (steps {steps})");
    }
    if found.report.models.iter().any(|model| model.bound.get("acks0").is_some_and(|on| on.is_set())) {
        said.push("that a record sent with acks=0 arrives".into());
    }
    said
}

/// The sentences of the last line. `steps` says where the reader finds those of the worst harm.
pub(super) fn conclusion(found: &Examination, request: &Request, elapsed: Duration, steps: &str) -> Vec<String> {
    let (report, seconds) = (&found.report, elapsed.as_secs_f64());
    if request.mutants != Mutants::None {
        let all = || report.models.iter().flat_map(|m| &m.mutants);
        let caught = all().filter(|m| m.caught_by.is_some()).count();
        let explained = all().filter(|m| m.explained.is_some()).count();
        let open = all().count() - caught - explained;
        return vec![format!("mutants: {caught} caught, {explained} explained, {open} open, {seconds:.1} s")];
    }
    let unpromised = unpromised(found, steps);
    let unexplored: Vec<_> = found.unexplored.iter().filter(|(_, faults)| !faults.is_empty()).collect();
    let said = match report.ok {
        true if !unpromised.is_empty() => "what is promised holds",
        true if !unexplored.is_empty() => "what was explored holds",
        true => "everything holds",
        false if report.violated() => "VIOLATED",
        false if report.complete() => "some expected situations were never reached",
        false => "INCOMPLETE: not every state was explored, so nothing is claimed to hold",
    };
    let states: u64 = report.models.iter().filter_map(|m| m.distinct).sum();
    let explorations = counted(report.models.len(), "exploration");
    let mut sentences = vec![format!("{explorations}, {states} distinct states, {seconds:.1} s: {said}.")];
    if !unpromised.is_empty() {
        sentences.push(format!("NOT PROMISED: {}.", unpromised.join("; ")));
    }
    for (model, faults) in unexplored {
        let of = if found.unexplored.len() > 1 { format!(" in {model}") } else { String::new() };
        sentences.push(format!("NOT EXPLORED{of}: {}.", faults.join(", ")));
    }
    sentences
}

fn counted(count: usize, noun: &str) -> String {
    format!("{count} {noun}{}", if count == 1 { "" } else { "s" })
}

fn write_model(out: &mut String, model: &ModelReport, found: &Examination) -> Result {
    let exchange = |invariant, promised| {
        let mut own = found.counterexamples.iter().filter(|exchange| exchange.bound == model.bound);
        own.find(|exchange| (exchange.invariant, exchange.promised) == (invariant, promised))
    };
    writeln!(out, "{}: {}", model.model, bound::line(&model.bound))?;
    let (distinct, generated) = (model.distinct.unwrap_or(0), model.generated.unwrap_or(0));
    let memory = model.peak_bytes.unwrap_or(0) as f64 / f64::from(1 << 20);
    let complete = match model.cut {
        None => "complete".to_owned(),
        Some("found") => "stopped at a violation".to_owned(),
        Some(cut) => format!("INCOMPLETE, stopped by the {cut} limit"),
    };
    writeln!(
        out,
        "  {distinct} distinct states, {generated} generated, depth {}, {:.2} s, {memory:.0} MiB, collisions {:.0e}, {complete}",
        model.depth.unwrap_or(0),
        model.seconds,
        model.collision_probability.unwrap_or(0.0)
    )?;
    for p in &model.properties {
        let result = match (p.result, exchange(Some(p.id), false)) {
            (Verdict::Holds, None) => "holds".to_owned(),
            (Verdict::Holds, Some(harm)) => {
                format!("NOT PROMISED: false at depth {}; holds where it is promised", harm.steps.len())
            }
            (Verdict::Violated, _) => format!("VIOLATED at depth {}", p.depth),
            (Verdict::Witnessed, _) => format!("witnessed at depth {}", p.depth),
            (Verdict::Unknown, _) if model.complete => "not reached in this bound".to_owned(),
            (Verdict::Unknown, _) => "unknown".to_owned(),
        };
        writeln!(out, "  {:<41} {:<12} {result}", p.id, p.kind)?;
        exchange(Some(p.id), true).map_or(Ok(()), |violation| write_exchange(out, violation))?;
    }
    if let Some(deadlock) = exchange(None, true) {
        writeln!(out, "  DEADLOCK")?;
        write_exchange(out, deadlock)?;
    }
    writeln!(out)
}

pub(crate) fn write_exchange(out: &mut String, exchange: &Exchange) -> Result {
    (1..).zip(&exchange.steps).try_for_each(|(nth, step)| writeln!(out, "    {nth:>3}. {}", step.text))?;
    writeln!(out, "\n    {}", exchange.wrong)?;
    exchange.end().iter().try_for_each(|node| writeln!(out, "      {node}"))
}

fn write_mutants(out: &mut String, model: &ModelReport, exchange: Option<&Exchange>) -> Result {
    if model.mutants.is_empty() {
        return Ok(());
    }
    writeln!(out, "{:<34} {:<36} {:>5} {:>9} {:>7}  bound", "without", "breaks", "depth", "states", "seconds")?;
    for m in &model.mutants {
        let breaks = match (m.caught_by, &m.explained) {
            (Some(id), _) => id,
            (None, Some(_)) => "nothing (explained)",
            (None, None) if m.complete => "NOTHING",
            (None, None) => "unknown",
        };
        let bound = bound::line(&m.bound);
        writeln!(out, "{:<34} {breaks:<36} {:>5} {:>9} {:>7.2}  {bound}", m.rule, m.depth, m.distinct, m.seconds)?;
        if let Some(why) = m.explained.as_ref() {
            writeln!(out, "    {why}")?;
        }
    }
    exchange.map_or(Ok(()), |exchange| write_exchange(out, exchange))?;
    writeln!(out)
}

/// The table of `check --bounds`.
pub(super) fn keys(model: &str, keys: &[Key]) -> String {
    let mut out = format!("{model}\n  {:<16}{:<9}meaning\n", "key", "default");
    for Key { key, default, meaning, setting, .. } in keys {
        let setting = setting.map(|name| format!(" [or {name}]")).unwrap_or_default();
        out += &format!("  {key:<16}{:<9}{meaning}{setting}\n", serde_json::json!(default).to_string());
    }
    out
}
