//! `cargo xtask deep`: chooses the steps, runs them, and writes each result to the page as soon as it is known.

use std::cmp::Reverse;
use std::fs;
use std::hash::{BuildHasher as _, RandomState};
use std::path::Path;

use super::results::{self, LastRun, PAGE, Results};
use super::run::{self, Ending};
use super::steps::{self, Step};
use super::{choose, watched};
use crate::dist::at;

/// Seeds are below this number, so that a step can count on from its seed in 32 bits.
const SEEDS: u32 = 1_000_000_000;

/// Runs the slow checks, or those that the arguments select.
pub(crate) fn deep(root: &Path, arguments: &[&str]) -> Result<bool, String> {
    run_steps(root, &steps::deep(), arguments)
}

fn run_steps(root: &Path, all: &[Step], arguments: &[&str]) -> Result<bool, String> {
    let page = root.join(PAGE);
    let mut results = Results::read(&page)?;
    let write = |results: &Results| fs::write(&page, results.page(all)).map_err(at(&page));
    if let ["--merge", pages @ ..] = arguments {
        for other in pages {
            results.merge(Results::read(Path::new(other))?);
        }
        results.mark_unchanged(root, all);
        write(&results)?;
        return Ok(report(root, all, &results));
    }
    let options = Options::parse(arguments)?;
    results.mark_unchanged(root, all);
    write(&results)?;
    let chosen = options.select(all, &expected_times(root, all, &options)?, |step| {
        (options.names.is_empty() && results.still_stands(root, step))
            || (options.only_remaining && results.has_passed_here(root, step))
    })?;
    let seed = options.seed.unwrap_or_else(|| RandomState::new().hash_one(()) as u32 % SEEDS);
    let passed = watched(root, || {
        let mut outcomes = Vec::new();
        for step in &chosen {
            let (before, seeded) = (results::revision(root), step.seeded(seed));
            let mut outcome = run::alone(root, seeded.as_ref().unwrap_or(step))?;
            // A step that has changed the tree, or seen it change, has checked no commit.
            if results::revision(root) != before {
                println!("FAILED: the tree changed while `{}` ran", step.name);
                outcome.ending = Ending::Failed;
            }
            let run = LastRun {
                passed: outcome.ending == Ending::Passed,
                revision: before,
                ended: results::now()?,
                seconds: outcome.time.as_secs(),
                seed: seeded.map(|_| seed),
                unchanged_at: None,
            };
            // Another run in this checkout may have added results meanwhile.
            results = Results::read(&page)?;
            results.0.insert(step.name.to_owned(), run);
            write(&results)?;
            outcomes.push(outcome);
        }
        Ok(outcomes)
    })?;
    report(root, all, &results);
    Ok(passed)
}

/// The committed results, without the time of the steps that will be skipped. Every shard computes the same.
fn expected_times(root: &Path, all: &[Step], options: &Options<'_>) -> Result<Results, String> {
    let mut committed = Results::committed(root)?;
    for step in all {
        if options.names.is_empty() && committed.still_stands(root, step) {
            committed.0.entry(step.name.to_owned()).and_modify(|run| run.seconds = 0);
        }
    }
    Ok(committed)
}

/// Says how many steps have passed on this tree, and returns whether all have.
fn report(root: &Path, all: &[Step], results: &Results) -> bool {
    let passed = all.iter().filter(|step| results.has_passed_here(root, step)).count();
    println!("{passed} of {} steps have passed on this tree; see {PAGE}", all.len());
    passed == all.len()
}

/// The arguments of a run.
struct Options<'a> {
    names: Vec<&'a str>,
    /// Which shard, counted from 1, and of how many.
    shard: (usize, usize),
    only_remaining: bool,
    seed: Option<u32>,
}

impl<'a> Options<'a> {
    fn parse(arguments: &[&'a str]) -> Result<Self, String> {
        let mut options = Options { names: Vec::new(), shard: (1, 1), only_remaining: false, seed: None };
        let mut words = arguments.iter().flat_map(|argument| argument.splitn(2, '='));
        while let Some(word) = words.next() {
            match word {
                "--remaining" => options.only_remaining = true,
                "--shard" => options.shard = parse_shard(words.next().unwrap_or_default())?,
                "--seed" => options.seed = Some(parse_seed(words.next().unwrap_or_default())?),
                _ => options.names.push(word),
            }
        }
        Ok(options)
    }

    /// The steps to run. A shard depends only on the `committed` page, so shards never overlap, whichever have run.
    fn select(
        &self,
        all: &[Step],
        committed: &Results,
        is_skipped: impl Fn(&Step) -> bool,
    ) -> Result<Vec<Step>, String> {
        let named = match self.names.is_empty() {
            true => all.to_vec(),
            false => choose([all, &steps::deep_on_request()].concat(), &self.names)?,
        };
        let shards = balance(&named, committed, self.shard.1);
        let of_shard = named.into_iter().zip(shards).filter(|(_, shard)| shard + 1 == self.shard.0);
        Ok(of_shard.map(|(step, _)| step).filter(|step| !is_skipped(step)).collect())
    }
}

/// The shard of each step, counted from 0. The longest step goes first, each to the shard that has the least to do. A step
/// that has never run is taken to be an average one.
fn balance(steps: &[Step], times: &Results, count: usize) -> Vec<usize> {
    let known = Vec::from_iter(steps.iter().filter_map(|step| times.seconds(step)));
    let average = known.iter().sum::<u64>() / known.len().max(1) as u64;
    let seconds = |nth: usize| times.seconds(&steps[nth]).unwrap_or(average).max(1);
    let mut longest_first = Vec::from_iter(0..steps.len());
    longest_first.sort_by_key(|nth| Reverse(seconds(*nth)));

    let (mut shards, mut totals) = (vec![0; steps.len()], vec![0; count.min(steps.len())]);
    for nth in longest_first {
        shards[nth] = (0..totals.len()).min_by_key(|shard| totals[*shard]).unwrap_or_default();
        totals[shards[nth]] += seconds(nth);
    }
    shards
}

fn parse_seed(text: &str) -> Result<u32, String> {
    text.parse().ok().filter(|seed| *seed < SEEDS).ok_or(format!("--seed takes a number below {SEEDS}, not '{text}'"))
}

fn parse_shard(text: &str) -> Result<(usize, usize), String> {
    let numbers = text.split_once('/').and_then(|(nth, all)| Some((nth.parse().ok()?, all.parse().ok()?)));
    numbers
        .filter(|(nth, all)| (1..=*all).contains(nth))
        .ok_or(format!("--shard takes I/N, with I from 1 to N, not '{text}'"))
}

#[cfg(test)]
mod tests {
    use std::process::Command;

    use super::super::names;
    use super::*;
    use crate::dist::output;

    fn commit(root: &Path) {
        for line in
            ["init -q", "add .", "-c user.name=a -c user.email=a@example.com -c commit.gpgsign=false commit -qm a"]
        {
            output(Command::new("git").args(line.split(' ')).current_dir(root)).unwrap();
        }
    }

    /// A repository with an empty page, in which git ignores the folder `target`.
    fn repository() -> tempfile::TempDir {
        let root = tempfile::tempdir().unwrap();
        ["dev", "target"].iter().for_each(|folder| fs::create_dir(root.path().join(folder)).unwrap());
        fs::write(root.path().join(PAGE), "").unwrap();
        fs::write(root.path().join(".gitignore"), "target\n").unwrap();
        commit(root.path());
        root
    }

    #[test]
    fn the_page_has_a_row_for_each_step() {
        let page = crate::root().join(PAGE);
        let written = Results::read(&page).unwrap().page(&steps::deep());
        assert!(written == fs::read_to_string(page).unwrap(), "`cargo xtask deep --merge` writes {PAGE} again");
    }

    #[test]
    fn shards_divide_the_steps_whichever_have_passed() {
        let all = ["a", "b", "c", "d", "e"].map(|name| Step::new(name, "true"));
        let selected = |line: &str| {
            let options = Options::parse(&Vec::from_iter(line.split(' ')))?;
            options
                .select(&all, &Results::default(), |step| options.only_remaining && step.name == "a")
                .map(|it| names(&it))
        };
        assert_eq!(selected("--shard 1/2").unwrap(), "a, c, e");
        assert_eq!(selected("--remaining --shard=1/2").unwrap(), "c, e");
        assert_eq!(selected("--remaining --shard 2/2").unwrap(), "b, d");
        assert_eq!(selected("e a --remaining").unwrap(), "e");
        assert_eq!(selected("avro b").unwrap(), "b, avro");
        for wrong in ["--shard", "--shard 0/2", "--shard 3/2", "--shard 1/0", "--shard 1", "--remain", "--seed x"] {
            assert!(selected(wrong).is_err(), "{wrong}");
        }
    }

    #[test]
    fn shards_are_balanced_by_the_committed_times() {
        let folder = repository();
        let root = folder.path();
        let times = [("a", 30), ("b", 100), ("c", 40), ("d", 20)];
        let rows = times
            .map(|(name, seconds)| format!("| `{name}` | passed | 0123abcd | 2026-12-20 12:00:00 | {seconds} | |\n"));
        fs::write(root.join(PAGE), rows.concat()).unwrap();
        commit(root);
        let all = times.map(|(name, _)| Step::new(name, &format!("touch target/{name}")));
        let ran = |shard| {
            assert_eq!(run_steps(root, &all, &["--shard", shard]), Ok(true));
            String::from_iter(
                ["a", "b", "c", "d"].into_iter().filter(|name| fs::remove_file(root.join("target").join(name)).is_ok()),
            )
        };
        // The first shard writes a new time for its step, which must not change the second.
        assert_eq!([ran("1/2"), ran("2/2"), ran("9/9")], ["b", "acd", ""]);
    }

    #[test]
    fn each_run_has_a_fresh_seed_unless_one_is_given() {
        let folder = repository();
        let (root, all) = (folder.path(), [Step::new("draws", "touch target/$SEED"), Step::new("fixed", "true")]);
        let seed = |arguments: &[&str]| {
            assert_eq!(run_steps(root, &all, arguments), Ok(true));
            let results = Results::read(&root.join(PAGE)).unwrap().0;
            assert_eq!(results["fixed"].seed, None);
            let seed = results["draws"].seed.unwrap();
            assert!(root.join(format!("target/{seed}")).exists());
            seed
        };
        assert_ne!(seed(&[]), seed(&[]));
        assert_eq!(seed(&["--seed", "77"]), 77);
    }

    #[test]
    fn a_step_is_run_again_only_if_it_has_failed_or_the_tree_has_changed() {
        let folder = repository();
        let root = folder.path();
        let all = [Step::new("steady", "touch target/ran"), Step::new("late", "test -e target/ready")];
        // Whether the steps have passed, and whether the first was run.
        let remaining =
            || (run_steps(root, &all, &["--remaining"]).unwrap(), fs::remove_file(root.join("target/ran")).is_ok());
        assert_eq!(remaining(), (false, true));
        assert_eq!(run_steps(root, &all, &["--merge"]), Ok(false));
        fs::write(root.join("target/ready"), "").unwrap();
        assert_eq!(remaining(), (true, false));
        // Committing the page changes nothing.
        commit(root);
        assert_eq!((remaining(), run_steps(root, &all, &["--merge"])), ((true, false), Ok(true)));
        // A pass with changes counts for no tree, not even for the same.
        fs::write(root.join("new.rs"), "").unwrap();
        assert_eq!([remaining(), remaining()], [(true, true); 2]);
        commit(root);
        assert_eq!([remaining(), remaining()], [(true, true), (true, false)]);
    }

    /// A step that depends on the folder `pinned`, and leaves a file when it runs.
    fn settled_step(root: &Path) -> [Step; 1] {
        fs::create_dir(root.join("pinned")).unwrap();
        fs::write(root.join("pinned/version"), "1").unwrap();
        commit(root);
        let all = [Step { inputs: vec!["pinned"], ..Step::new("facts", "touch target/ran") }];
        assert!(is_run(root, &all, &[]));
        all
    }

    fn is_run(root: &Path, all: &[Step], arguments: &[&str]) -> bool {
        assert_eq!(run_steps(root, all, arguments), Ok(true));
        fs::remove_file(root.join("target/ran")).is_ok()
    }

    #[test]
    fn a_settled_step_is_skipped_while_its_inputs_are_the_same_and_its_row_says_so() {
        let folder = repository();
        let (root, all) = (folder.path(), settled_step(folder.path()));
        ["pinned.rs", "pinned/README.md"].iter().for_each(|file| fs::write(root.join(file), "").unwrap());
        commit(root);
        assert!(!is_run(root, &all, &[]));
        let row = format!("| `facts` | passed; inputs unchanged at {} |", results::revision(root));
        assert!(fs::read_to_string(root.join(PAGE)).unwrap().contains(&row));
        assert_eq!(run_steps(root, &all, &["--merge"]), Ok(true));
        assert!(is_run(root, &all, &["facts"]));
    }

    #[test]
    fn a_settled_step_runs_again_when_an_input_changes_appears_or_moves_away() {
        let changes: [fn(&Path) -> std::io::Result<()>; 3] = [
            |root| fs::write(root.join("pinned/version"), "2"),
            |root| fs::write(root.join("pinned/new"), ""),
            |root| fs::rename(root.join("pinned/version"), root.join("version")),
        ];
        for change in changes {
            let folder = repository();
            let (root, all) = (folder.path(), settled_step(folder.path()));
            change(root).unwrap();
            assert_eq!(run_steps(root, &all, &["--merge"]), Ok(false));
            commit(root);
            assert!(is_run(root, &all, &[]));
        }
    }

    #[test]
    fn a_settled_step_that_has_failed_runs_again() {
        let folder = repository();
        let all = [Step { inputs: vec!["pinned"], ..Step::new("facts", "test -e target/ready") }];
        assert_eq!(run_steps(folder.path(), &all, &[]), Ok(false));
        assert_eq!(run_steps(folder.path(), &all, &[]), Ok(false));
    }

    #[test]
    fn a_step_that_changes_the_tree_has_failed() {
        let folder = repository();
        assert_eq!(run_steps(folder.path(), &[Step::new("writes", "touch new.rs")], &[]), Ok(false));
        assert!(!Results::read(&folder.path().join(PAGE)).unwrap().0["writes"].passed);
    }

    #[test]
    fn a_step_during_which_another_commit_is_checked_out_has_failed() {
        let folder = repository();
        fs::write(folder.path().join("new.rs"), "").unwrap();
        commit(folder.path());
        assert_eq!(run_steps(folder.path(), &[Step::new("moves", "git checkout -q HEAD~")], &[]), Ok(false));
    }

    #[test]
    fn a_result_that_another_run_writes_meanwhile_is_kept() {
        let folder = repository();
        let (root, row) = (folder.path(), "| `b` | passed | 0123abcd | 2026-12-20 12:00:00 | 7 | |\n");
        fs::write(root.join("target/other.md"), row).unwrap();
        let all = [Step::new("a", &format!("cp target/other.md {PAGE}")), Step::new("b", "false")];
        assert_eq!(run_steps(root, &all, &["a"]), Ok(true));
        assert!(fs::read_to_string(root.join(PAGE)).unwrap().contains(row));
    }

    #[test]
    fn a_merge_keeps_the_later_run_of_each_step_and_refuses_a_damaged_page() {
        let folder = repository();
        let (root, all) = (folder.path(), ["a", "b"].map(|name| Step::new(name, "true")));
        let other = root.join("target/shard.md");
        let merge = |text: &str| {
            fs::write(&other, text).unwrap();
            run_steps(root, &all, &["--merge", other.to_str().unwrap()])
        };
        let row = |name, result, day| format!("| `{name}` | {result} | 0123abcd | 2026-12-{day} 12:00:00 | 7 | |\n");
        merge(&(row("a", "passed", 20) + &row("b", "passed", 20))).unwrap();
        merge(&(row("a", "FAILED", 21) + &row("b", "FAILED", 19)).replace('\n', "\r\n")).unwrap();
        assert!(
            merge(&row("a", "good", 22)).is_err_and(|why| why.ends_with("shard.md:1: this is not a row of results"))
        );
        assert!(
            fs::read_to_string(root.join(PAGE)).unwrap().contains(&(row("a", "FAILED", 21) + &row("b", "passed", 20)))
        );
    }
}
