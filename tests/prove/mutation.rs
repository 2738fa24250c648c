//! Each mutant of a specification breaks a proof or allows a forbidden history, or `not-needed.txt` says why not.

use std::collections::BTreeSet;
use std::path::Path;
use std::time::Duration;

use bellwether_proof::{Mutation, MutationResult, Solver, SolverName, mutations};

fn solver(folder: &Path) -> Solver {
    Solver::at(folder.join("z3"), SolverName::Z3, 0, Duration::from_secs(120)).unwrap()
}

/// The names in the list. Each paragraph begins with the reason for its names.
fn not_needed() -> BTreeSet<&'static str> {
    let mut names = BTreeSet::new();
    for paragraph in include_str!("not-needed.txt").split("\n\n") {
        assert!(paragraph.starts_with("# "), "this lacks a reason: {paragraph}");
        for name in paragraph.lines().skip_while(|line| line.starts_with('#')) {
            assert!(names.insert(name), "{name} is listed twice");
        }
    }
    names
}

fn check(mutants: impl Iterator<Item = Mutation<'static>>) {
    let (solver, listed) = (solver(&crate::z3()), not_needed());
    let (mut refuted, mut proved, mut wrong) = (0, 0, Vec::new());
    for mutant in mutants {
        let name = &mutant.name;
        match (mutant.check(&solver), listed.contains(name.as_str())) {
            (MutationResult::Refuted(_), false) => refuted += 1,
            (MutationResult::Proved, true) => proved += 1,
            (MutationResult::Refuted(by), true) => wrong.push(format!("listed, but {by} needs it: {name}")),
            (MutationResult::Proved, false) => wrong.push(format!("no proof needs it, and it is not listed: {name}")),
            (MutationResult::Undecided(why), _) => wrong.push(format!("undecided: {name} ({why})")),
        }
    }
    println!("{refuted} mutants are refuted, and {proved} are listed as not needed");
    assert!(wrong.is_empty() && refuted > 0, "{}", wrong.join("\n"));
}

fn named(prefix: &str) -> impl Iterator<Item = Mutation<'static>> {
    mutations().into_iter().filter(move |mutant| mutant.name.starts_with(prefix))
}

#[test]
fn the_list_names_only_mutants_that_exist() {
    let (all, mut listed) = (mutations(), not_needed());
    listed.retain(|name| all.iter().all(|mutant| mutant.name != *name));
    assert_eq!(listed, BTreeSet::new());
}

#[test]
fn the_theorem_on_groups_fails_if_an_accepted_commit_is_not_stored() {
    let stores = ["groups-consumer.accept_commit: stored_offset", "groups-classic.accept_commit: stored_offset"];
    for prefix in stores {
        assert!(matches!(named(prefix).next().unwrap().check(&solver(&crate::z3())), MutationResult::Refuted(_)));
    }
}

#[test]
fn the_theorem_on_transactions_fails_if_nobody_counts_as_fenced() {
    let result = named("transactions.define is_fenced as false").next().unwrap().check(&solver(&crate::z3()));
    assert!(matches!(&result, MutationResult::Refuted(why) if why.contains("`zombie_fenced` allows")), "{result:?}");
}

#[test]
fn a_sample_of_the_mutants_breaks_a_proof_or_is_listed() {
    check(mutations().into_iter().step_by(40));
}

#[cfg(unix)]
#[test]
fn a_solver_that_gives_up_decides_no_mutant() {
    let mutant = named("quorum.lead: require candidate(l)").next().unwrap();
    let result = mutant.check(&solver(crate::fake_z3("echo timeout").path()));
    assert!(matches!(result, MutationResult::Undecided(_)), "{result:?}");
}

mod deep {
    #[test]
    #[ignore = "slow: many runs of a solver"]
    fn every_mutant_breaks_a_proof_or_is_listed() {
        super::check(bellwether_proof::mutations().into_iter());
    }
}
