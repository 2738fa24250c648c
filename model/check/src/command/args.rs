//! The arguments of `check`, and the request that they describe.

use std::num::NonZeroU64;
use std::path::PathBuf;
use std::time::Duration;

use bellwether_model::check::{self, MODELS, Mutants, Request};
use bellwether_trace::Rule;
use clap::builder::PossibleValuesParser;

use super::drawn::{self, Plan};
use super::{breaks, liveness};
use crate::options::{As, BoundArgs, ChangeArgs, Format, Scope, bytes};

/// The default of `--max-states` for Stateright's checker, which then needs up to about 2 GB.
const MOST_STATES_FOR_STATERIGHT: u64 = 2_000_000;

/// Explore every state of a model within a bound, and check the model's properties in each state.
///
/// The report begins with the result, and with the worst counterexample if an invariant is violated. It then has a line for
/// each model, and says what some settings do not guarantee and which kinds of faults were not explored.
///
/// Without --bound, --survey or --simulate, the configurations are those of a scope: examples that we chose.
///
/// Exit codes: 0 nothing is violated; 1 an invariant or liveness is violated, or a mutant is not caught; 2 wrong usage;
/// 3 stopped before every state was explored, or the invariant of --breaks does not apply, so nothing is claimed to hold.
#[derive(clap::Args, Debug)]
#[command(after_help = "Examples:
  bellwether check
  bellwether check --breaks acks.one-is-lost
  bellwether check --as kafka-4.4 --breaks acks.all-is-durable
  bellwether check --as kafka-4.4 --with isr.keeps-proposal --bound brokers=2 min-isr=1 shrinks=1 elections=1 elr=false
  bellwether check replication --bound acks=all min.insync.replicas=1 brokers=2 crashes=1 lossy=1 shrinks=1
  bellwether check --survey --seed 7 --max-seconds 1800
  bellwether check replication --simulate --max-seconds 60
  bellwether check --liveness
  bellwether check quorum --engine stateright
  bellwether check --bounds replication
  bellwether check --as kafka-4.4 --bound elections=2 --html leader.html
  bellwether check groups --scope standard
  bellwether check --mutant isr.expand-epoch-start")]
pub struct Args {
    /// Models to explore [default: all]
    #[arg(value_name = "MODEL")]
    models: Vec<String>,
    /// How much to explore [default: quick; with --survey: deep, which includes the other scopes]
    #[arg(long, value_enum)]
    pub(super) scope: Option<Scope>,
    #[command(flatten)]
    bound: BoundArgs,
    /// Explore nothing: list the keys of a model's bound, with their meanings and defaults
    #[arg(long, value_name = "MODEL", value_parser = PossibleValuesParser::new(MODELS), conflicts_with_all = ["models", "bound", "mutant", "with", "without", "html", "itf", "drawn", "engine"])]
    pub(super) bounds: Option<String>,
    /// Which protocol to explore
    #[arg(long = "as", value_enum, default_value_t = As::Design, conflicts_with = "mutant")]
    pub(super) protocol: As,
    #[command(flatten)]
    changes: ChangeArgs,
    /// Disable one rule, or each rule in turn, and show what breaks
    #[arg(long, value_name = "RULE|all", value_parser = mutants)]
    mutant: Option<Mutants>,
    /// Show the steps for an invariant or a rule that `bellwether spec` lists. Without --bound or --scope, this repeats a
    /// known example, which may switch a rule off
    #[arg(long, value_name = "ID", value_parser = breaks::id)]
    breaks: Option<breaks::Id>,
    /// Instead of the invariants, check that every weakly fair execution recovers once faults stop. This keeps all states
    /// in memory, so by default it has smaller bounds than the scopes, and --max-memory 2G. With --mutant all: disable each
    /// rule that only recovery needs
    #[arg(long, conflicts_with_all = ["bounds", "breaks", "html", "itf", "threads", "drawn-options", "engine"])]
    pub(super) liveness: bool,
    /// Search with Stateright's own checker instead of ours, as a second opinion. It is slower, and does not check recovery
    #[arg(long, value_enum, group = "limited", conflicts_with = "max_memory")]
    engine: Option<Engine>,
    /// With --survey or --engine: give up on a configuration that has more states than this [default: 100000 for a
    /// survey, 2000000 for Stateright]
    #[arg(long, value_name = "N", requires = "limited")]
    max_states: Option<NonZeroU64>,
    /// Number of threads; at most 256 are used [default: one per processor]
    #[arg(long, value_name = "N")]
    threads: Option<std::num::NonZeroUsize>,
    /// Stop an exploration when its tables exceed this size (accepts the suffixes K, M and G)
    #[arg(long, value_name = "BYTES", value_parser = bytes)]
    max_memory: Option<u64>,
    /// Stop an exploration after this many seconds; with --survey or --simulate, the whole run; with --simulate --mutant all, each mutant
    #[arg(long, value_name = "SECONDS")]
    max_seconds: Option<u64>,
    /// Turn off the reduction: also explore the states that cannot change a result
    #[arg(long)]
    no_reduction: bool,
    /// Treat symmetric states as distinct. Implies --no-reduction
    #[arg(long)]
    no_symmetry: bool,
    /// Also write the counterexamples as a page, with a sequence diagram and each node's state after each step
    #[arg(long, value_name = "FILE")]
    pub(super) html: Option<PathBuf>,
    /// Also write one counterexample in the Informal Trace Format of Quint and Apalache
    #[arg(long, value_name = "FILE")]
    pub(super) itf: Option<PathBuf>,
    /// Also print what the models assume, the figures and properties of each search, and a counterexample to what the
    /// settings do not guarantee
    #[arg(long, short)]
    pub(super) verbose: bool,
    /// Output format
    #[arg(long, value_enum, default_value_t = Format::Human)]
    pub(super) format: Format,
    #[command(flatten, next_help_heading = "Survey and simulation")]
    drawn: drawn::Args,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, clap::ValueEnum)]
enum Engine {
    /// Stateright's breadth-first search
    Stateright,
}

impl Args {
    /// None without `--survey` and `--simulate`.
    pub(super) fn plan(&self) -> Option<Plan> {
        self.drawn.plan(self.max_seconds.is_some(), self.max_states)
    }

    /// An error says that `--breaks` does not go with the other arguments.
    pub(super) fn request(&self) -> Result<Request, String> {
        // A survey or a simulation draws its bounds from all scopes.
        let scope = self.scope.or(self.plan().map(|_| Scope::Deep));
        let defaults = Request::default();
        let default_memory = if self.liveness { liveness::MAX_MEMORY } else { defaults.max_memory };
        let mut request = Request {
            models: self.models.clone(),
            protocol: self.protocol.into(),
            changes: self.changes.changes(),
            scope: scope.map_or(defaults.scope, Into::into),
            bound: self.bound.pairs(),
            mutants: self.mutant.unwrap_or(defaults.mutants),
            engine: self.engine(),
            threads: self.threads.map_or(defaults.threads, usize::from),
            max_memory: self.max_memory.unwrap_or(default_memory),
            max_time: self.max_seconds.map_or(defaults.max_time, Duration::from_secs),
            symmetry: !self.no_symmetry && self.engine.is_none(),
            ..defaults
        };
        if let Some(id) = self.breaks {
            breaks::aim(&mut request, id, scope.is_some())?;
        }
        Ok(request)
    }

    fn engine(&self) -> check::Engine {
        match self.engine {
            Some(Engine::Stateright) => {
                let max_states = self.max_states.map_or(MOST_STATES_FOR_STATERIGHT, NonZeroU64::get);
                check::Engine::Stateright { max_states }
            }
            None => check::Engine::Own { reduction: !self.no_reduction },
        }
    }
}

fn mutants(text: &str) -> Result<Mutants, String> {
    if text == "all" { Ok(Mutants::All) } else { text.parse::<Rule>().map(Mutants::One) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_mutant_is_a_rule_or_all() {
        assert_eq!(mutants("all"), Ok(Mutants::All));
        assert_eq!(mutants("fetch.leader-epoch"), Ok(Mutants::One(Rule::FetchLeaderEpoch)));
        assert!(mutants("fetch.nonsense").is_err());
    }
}
