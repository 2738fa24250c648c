//! The report on all schedules, and the exit code.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;

use clap::ValueEnum as _;

use super::case::{Case, Shrunk, Verdict};
use super::comparison::{Rates, compared_kinds};
use super::excuses::Excuse;
use super::failure::Kind;
use super::schedule::{Library, Schedule, Step, word};

/// How often one client has shown one kind of failure, over all its schedules. A race of ours that is too rare to stand
/// out in one schedule may do so here.
struct Total {
    client: Library,
    kind: Kind,
    /// The schedules whose first run has shown it.
    schedules: usize,
    rates: Rates,
}

fn totals(cases: &[Case]) -> Vec<Total> {
    let mut totals = Vec::new();
    for client in Library::value_variants().iter().copied() {
        let own = Vec::from_iter(cases.iter().filter(|case| case.schedule.client == client));
        for kind in compared_kinds(own.iter().map(|case| &case.first)) {
            let with_it = Vec::from_iter(own.iter().filter(|case| case.first.failure(kind).is_some()));
            let rates = Rates::of(kind, with_it.iter().flat_map(|case| &case.pairs));
            totals.push(Total { client, kind, schedules: with_it.len(), rates });
        }
    }
    totals
}

fn count(cases: &[Case], verdict: Verdict) -> usize {
    cases.iter().filter(|case| case.verdict() == verdict).count()
}

pub(super) fn exit_code(cases: &[Case]) -> u8 {
    let is_worse_in_total = totals(cases).iter().any(|total| total.rates.is_worse_here());
    if is_worse_in_total || count(cases, Verdict::Ours) + count(cases, Verdict::NotCompared) > 0 {
        1
    } else if count(cases, Verdict::Incomplete) > 0 {
        3
    } else {
        0
    }
}

pub(super) fn report(cases: &[Case]) -> String {
    let sections = [
        (Verdict::Ours, "failed through our broker's fault"),
        (Verdict::NotCompared, "failed, and did not run on Apache Kafka (--kafka)"),
        (Verdict::Incomplete, "could not be carried out"),
        (Verdict::Rare, "failed only here, but too seldom to tell from chance"),
        (Verdict::Both, "failed on both brokers"),
    ];
    let sections: Vec<_> = sections.into_iter().filter(|(verdict, _)| count(cases, *verdict) > 0).collect();
    let mut counts: Vec<_> =
        sections.iter().map(|(verdict, what)| format!("{} {what}", count(cases, *verdict))).collect();
    counts.push(format!("{} passed", count(cases, Verdict::Passed)));
    let result = match exit_code(cases) {
        0 => {
            "No record was lost, skipped or repeated without an excuse, and no client fails clearly more often than on Kafka"
        }
        1 => "FAILED",
        _ => "INCOMPLETE",
    };
    let mut text = format!("{result}: of {} schedules, {}.\n", cases.len(), counts.join("; "));
    text += &rates(cases);
    text += &excuses(cases);
    for (verdict, what) in sections {
        let _ = writeln!(text, "\n## Schedules that {what}");
        for case in cases.iter().filter(|case| case.verdict() == verdict) {
            let _ = write!(text, "\n{}", details(case));
        }
    }
    text + &coverage(cases)
}

fn rates(cases: &[Case]) -> String {
    let totals = totals(cases);
    if totals.is_empty() {
        return String::new();
    }
    let mut text = String::from(
        "\n## Failures of clients\n\n\
         | client | failure | schedules | more runs on each broker | failed here | on Kafka | |\n\
         |---|---|--:|--:|--:|--:|---|\n",
    );
    for Total { client, kind, schedules, rates } in totals {
        let remark = if rates.is_worse_here() { "FAILED: more often here " } else { "" };
        let Rates { pairs, here, on_kafka } = rates;
        let _ = writeln!(text, "| {} | {kind} | {schedules} | {pairs} | {here} | {on_kafka} | {remark}|", word(client));
    }
    text
}

/// For each excuse, the number of schedules in whose first run it has applied.
fn excuses(cases: &[Case]) -> String {
    let mut text = String::from("\n## Excuses\n\n| excuse | schedules |\n|---|--:|\n");
    for excuse in Excuse::value_variants() {
        let applied = cases.iter().filter(|case| case.first.excuses.contains(excuse)).count();
        let _ = writeln!(text, "| {} | {applied} |", word(*excuse));
    }
    text
}

/// What each broker did. Unless Kafka has the failures too, also the schedule.
fn details(case: &Case) -> String {
    let Schedule { client, cluster, producer, .. } = case.schedule;
    let mut text = format!("### {}: {}, {}, {}\n\n", case.name, word(client), word(cluster), word(producer));
    let here = case.runs_here().map(|run| ("Our broker", run));
    let on_kafka = case.pairs.iter().map(|pair| ("Kafka", &pair.on_kafka));
    let mut shown = BTreeSet::new();
    for (broker, run) in here.chain(on_kafka).filter(|(_, run)| !run.has_passed()) {
        let kinds = Vec::from_iter(run.failures.iter().map(|failure| failure.kind));
        if shown.insert((broker, kinds, run.error.is_some())) {
            let logs = run.logs.as_ref().map_or(String::new(), |dir| format!(" (logs: {})", dir.display()));
            let _ = writeln!(text, "- {broker}: {run}{logs}");
        }
    }
    for kind in compared_kinds(case.runs_here()).into_iter().filter(|_| !case.pairs.is_empty()) {
        let _ = writeln!(text, "- How often {kind}: {}", Rates::of(kind, &case.pairs));
    }
    if let Some(Shrunk { schedule, failure }) = &case.shrunk {
        let steps = case.schedule.steps.len();
        let _ = writeln!(text, "\nShrunk from {steps} steps. On our broker, {failure}\n\n```text\n{schedule}```");
    } else if case.verdict() != Verdict::Both {
        let _ = writeln!(text, "\n```text\n{}```", case.schedule);
    }
    text
}

/// The number of schedules with each setting and each kind of step, among those that have passed. A stall leaves steps out.
fn coverage(cases: &[Case]) -> String {
    let schedules: Vec<&Schedule> =
        cases.iter().filter(|case| case.first.has_passed()).map(|case| &case.schedule).collect();
    let mut settings: BTreeMap<&str, BTreeMap<String, usize>> = BTreeMap::new();
    for (name, value) in schedules.iter().flat_map(|schedule| schedule.settings()) {
        *settings.entry(name).or_default().entry(value).or_default() += 1;
    }
    let mut text = String::from("\n## Covered by the schedules that passed\n\n| setting | schedules |\n|---|---|\n");
    for (name, values) in settings {
        let values: Vec<String> = values.iter().map(|(value, count)| format!("{value} {count}")).collect();
        let _ = writeln!(text, "| {name} | {} |", values.join(", "));
    }
    text += "\n| step | schedules |\n|---|--:|\n";
    for kind in Step::of_each_kind(1, &[1]).iter().map(Step::kind).collect::<BTreeSet<_>>() {
        let with_it = schedules.iter().filter(|schedule| schedule.steps.iter().any(|step| step.kind() == kind));
        let _ = writeln!(text, "| {kind} | {} |", with_it.count());
    }
    text
}

#[cfg(test)]
mod tests {
    use super::super::comparison::Pair;
    use super::super::comparison::tests::{broken_off, failing, stalls};
    use super::super::failure::Outcome;
    use super::super::schedule::tests::with_steps;
    use super::*;

    fn case(first: Outcome, pairs: Vec<Pair>) -> Case {
        Case { pairs, ..Case::new("seed 1".into(), with_steps(&["write"]), first) }
    }

    fn stalling(rates: Rates) -> Case {
        case(failing(Kind::GroupStalls), stalls(rates))
    }

    #[test]
    fn kafka_never_excuses_a_record() {
        for kind in [Kind::Lost, Kind::Skipped, Kind::Repeated] {
            let on_both = Pair { here: failing(kind), on_kafka: failing(kind) };
            assert_eq!(exit_code(&[case(failing(kind), vec![on_both])]), 1, "{kind}");
        }
    }

    #[test]
    fn a_record_that_is_lost_during_a_comparison_counts_too() {
        let pair = Pair { here: failing(Kind::Lost), on_kafka: failing(Kind::GroupStalls) };
        assert_eq!(exit_code(&[case(failing(Kind::GroupStalls), vec![pair])]), 1);
    }

    #[test]
    fn a_stall_that_is_clearly_more_frequent_here_fails() {
        let cases = [stalling(Rates { pairs: 6, here: 6, on_kafka: 1 })];
        assert_eq!(exit_code(&cases), 1);
        assert!(report(&cases).starts_with("FAILED: of 1 schedules, 1 failed through our broker's fault; 0 passed.\n"));
    }

    #[test]
    fn a_stall_that_kafka_has_as_often_is_counted_and_passes() {
        let cases = [stalling(Rates { pairs: 3, here: 2, on_kafka: 2 })];
        assert_eq!((exit_code(&cases), cases[0].verdict()), (0, Verdict::Both));
        assert!(report(&cases).contains("| java | the group stalls | 1 | 3 | 2 | 2 | |\n"));
    }

    #[test]
    fn rare_stalls_of_several_schedules_add_up() {
        let rare = || stalling(Rates { pairs: 10, here: 3, on_kafka: 0 });
        assert_eq!((exit_code(&[rare()]), rare().verdict()), (0, Verdict::Rare));
        let cases = [rare(), rare(), rare()];
        assert_eq!(exit_code(&cases), 1);
        assert!(report(&cases).contains("| 3 | 30 | 9 | 0 | FAILED: more often here |\n"));
    }

    #[test]
    fn a_stall_that_was_not_compared_does_not_pass() {
        assert_eq!(exit_code(&[case(failing(Kind::GroupStalls), Vec::new())]), 1);
    }

    #[test]
    fn a_run_that_was_not_carried_out_is_incomplete() {
        assert_eq!(exit_code(&[case(broken_off(), Vec::new())]), 3);
        let without_kafka = Pair { here: failing(Kind::GroupStalls), on_kafka: broken_off() };
        assert_eq!(exit_code(&[case(failing(Kind::GroupStalls), vec![without_kafka; 12])]), 3);
    }

    #[test]
    fn a_failure_outranks_a_run_that_was_not_carried_out() {
        let lost_before_the_end = Outcome { error: Some("no ports".into()), ..failing(Kind::Lost) };
        assert_eq!(exit_code(&[case(broken_off(), Vec::new()), case(lost_before_the_end, Vec::new())]), 1);
    }

    #[test]
    fn the_report_counts_each_excuse() {
        let excused = || case(Outcome { excuses: [Excuse::OldPosition].into(), ..Outcome::default() }, Vec::new());
        let text = report(&[excused(), excused()]);
        assert!(text.contains("| old-position | 2 |\n") && text.contains("| lost-group | 0 |\n"), "{text}");
    }
}
