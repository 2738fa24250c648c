//! The options of `--survey` and `--simulate`, whose configurations a seed draws.

use std::num::NonZeroU64;

use bellwether_model::check::{simulate, survey};

use crate::options::shard;

#[derive(clap::Args, Debug)]
#[group(id = "drawn-options")]
pub(super) struct Args {
    /// Explore configurations that nobody chose: the neighbours of the scope's bounds, which differ in one key, and then
    /// random mixes of several keys. Exits with 3 if the time ends before the neighbours are done
    #[arg(long, groups = ["drawn", "limited"], conflicts_with_all = ["bound", "breaks", "no_reduction", "no_symmetry"])]
    survey: bool,
    /// Follow random paths through bounds that are too large to explore completely: those that the seed draws, or that
    /// of --bound. Exits with 3 if a mutant is not caught
    #[arg(long, group = "drawn", conflicts_with_all = ["scope", "engine", "max_memory", "no_reduction", "no_symmetry"])]
    simulate: bool,
    /// The seed of the mixes and the paths [default: 0]
    #[arg(long, value_name = "N", requires = "drawn")]
    seed: Option<u64>,
    /// Do only every Nth part of the work, beginning with the Ith
    #[arg(long, value_name = "I/N", value_parser = shard, requires = "drawn")]
    shard: Option<(u32, u32)>,
    /// The survey's mixes of each model [default: 1000; with --max-seconds, as many as time allows]
    #[arg(long, value_name = "N", requires = "survey", conflicts_with = "simulate")]
    mixes: Option<usize>,
    /// Survey only mixes
    #[arg(long, requires = "survey", conflicts_with = "simulate")]
    no_neighbours: bool,
    /// The simulation's paths for each model or mutant [default: 50000; with --max-seconds, as many as time allows]
    #[arg(long, value_name = "N", requires = "simulate", conflicts_with = "survey")]
    paths: Option<NonZeroU64>,
}

pub(super) enum Plan {
    Survey(survey::Plan),
    Simulation(simulate::Plan),
}

impl Args {
    /// None without `--survey` and `--simulate`.
    pub(super) fn plan(&self, has_time_limit: bool, max_states: Option<NonZeroU64>) -> Option<Plan> {
        if self.simulate {
            let default = simulate::Plan::default();
            let default_paths = if has_time_limit { None } else { default.paths };
            return Some(Plan::Simulation(simulate::Plan {
                seed: self.seed.unwrap_or(default.seed),
                paths: self.paths.map(NonZeroU64::get).or(default_paths),
                shard: self.shard.unwrap_or(default.shard),
            }));
        }
        let default = survey::Plan::default();
        let default_mixes = if has_time_limit { None } else { default.mixes };
        self.survey.then_some(Plan::Survey(survey::Plan {
            seed: self.seed.unwrap_or(default.seed),
            mixes: self.mixes.or(default_mixes),
            neighbours: !self.no_neighbours,
            max_states: max_states.map_or(default.max_states, NonZeroU64::get),
            shard: self.shard.unwrap_or(default.shard),
        }))
    }
}
