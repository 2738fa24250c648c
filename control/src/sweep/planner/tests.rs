//! The planner, with a function in place of the test and the cluster.

use bellwether_wire::ApiKey;

use super::*;

/// Sweeps a client with this many writes. `fails` gets each schedule's line, and how often it has run before.
fn sweep(options: Options, writes: u64, fails: impl Fn(&str, usize) -> bool) -> Report {
    let (mut planner, mut lines) = (Planner::new(options), Vec::new());
    while let Next::Run(trial) = planner.next_trial() {
        let (line, scheduled) = (trial.schedule.to_string(), &trial.schedule.0);
        let faults =
            vec![SweepFault::LostResponse, SweepFault::Refused, SweepFault::LostRequest, SweepFault::ErrorBefore];
        let before_fault = scheduled.first().map_or(0, |(point, _)| point.count);
        let series = vec![SeriesCount {
            series: Series::new("shop", ApiKey::Produce, "t"),
            count: writes,
            before_fault,
            faults,
        }];
        let applied = scheduled.iter().filter(|(point, _)| point.count <= writes).count();
        let failure =
            fails(&line, lines.iter().filter(|earlier| **earlier == line).count()).then(|| "exit 1".to_owned());
        lines.push(line);
        let observed = Observed { has_clients: true, series, applied, ..Observed::default() };
        planner.record(trial, failure, String::new(), Duration::ZERO, observed);
    }
    planner.report()
}

fn failures(report: &Report) -> Vec<String> {
    report.failures.iter().map(|failure| failure.schedule.to_string()).collect()
}

#[test]
fn many_requests_have_at_most_three_times_the_schedules_of_one() {
    let [one, many] = [1, 10_000].map(|writes| sweep(Options::default(), writes, |_, _| false));
    assert!(one.is_ok() && many.is_ok());
    assert_eq!((one.tried.len(), many.tried.len()), (4, 10));
    assert_eq!(sweep(Options { all_points: true, ..Options::default() }, 9, |_, _| false).tried.len(), 36);
}

#[test]
fn one_cause_is_reported_once_and_its_later_points_are_skipped() {
    let report = sweep(Options::default(), 9, |line, _| line.ends_with("refused") || line.ends_with("lost-request"));
    assert_eq!(failures(&report), ["shop:Produce:t:1:refused"]);
    assert_eq!(
        (report.count(ScheduleResult::Failed), report.count(ScheduleResult::Skipped), report.is_ok()),
        (2, 3, false)
    );
}

#[test]
fn the_text_opens_with_the_result_and_gives_the_remedy_before_the_details() {
    let mut report = sweep(Options::default(), 1, |line, _| line.ends_with("refused"));
    report.failures[0].output = "a detail".into();
    let text = report.text(Duration::ZERO, &|_| "again".into());
    assert!(text.starts_with("The test fails for 1 cause.\n\nFAILED when the 1st Produce to t "), "{text}");
    assert!(text.find("usual remedy").unwrap() < text.find("a detail").unwrap(), "{text}");
}

#[test]
fn a_failure_that_does_not_repeat_is_counted_but_not_reported() {
    let report = sweep(Options::default(), 1, |line, earlier| line.ends_with("refused") && earlier == 0);
    assert_eq!((report.count(ScheduleResult::FailedOnce), report.is_ok()), (1, true));
}

#[test]
fn a_failure_is_steady_only_if_each_repeat_fails() {
    for (passes_at, is_steady) in [(1, false), (2, false), (3, true)] {
        let report = sweep(Options::default(), 1, |line, earlier| line.ends_with("refused") && earlier != passes_at);
        assert_eq!(report.failures[0].is_steady, is_steady);
    }
}

#[test]
fn a_test_that_fails_without_faults_at_any_time_is_unusable() {
    let reason = |report: Report| report.unusable.map(|(why, _)| why).unwrap_or_default();
    assert!(reason(sweep(Options::default(), 1, |_, _| true)).starts_with("the test fails without faults"));
    assert!(reason(sweep(Options::default(), 1, |line, earlier| !line.is_empty() || earlier > 0)).contains("flaky"));
}

#[test]
fn pairs_find_what_no_single_fault_does() {
    let fails = |line: &str, _| line.matches("refused").count() == 2;
    assert!(sweep(Options::default(), 3, fails).is_ok());
    let report = sweep(Options { pairs: true, ..Options::default() }, 3, fails);
    assert_eq!(failures(&report), ["shop:Produce:t:1:refused+shop:Produce:t:2:refused"]);
}

#[test]
fn shards_share_out_the_schedules() {
    let tried = |shard| sweep(Options { shard, ..Options::default() }, 9, |_, _| false).tried;
    let lines = |all: Vec<Tried>| all.into_iter().map(|tried| tried.schedule).collect::<Vec<_>>();
    let (mut parts, mut whole) = ([1, 2, 3].map(|part| lines(tried(Some((part, 3))))).concat(), lines(tried(None)));
    parts.sort();
    whole.sort();
    assert_eq!(parts, whole);
}

#[test]
fn a_schedule_whose_point_never_comes_does_not_pass() {
    let report =
        sweep(Options { only: "shop:Produce:t:5:refused".parse().ok(), ..Options::default() }, 4, |_, _| false);
    assert_eq!((report.count(ScheduleResult::NotReached), report.is_complete, report.is_ok()), (1, false, false));
}
