//! Searches one bound of a model, and turns the engine's outcome into a report and counterexamples.

use bellwether_trace::{IntoMap as _, Invariant, Kind};

use super::{Engine, LevelReport, ModelReport, PropertyReport, PropertyResult, Request, watched};
use crate::checked::Checked;
use crate::counterexample::Counterexample;
use crate::engine::{Cut, Level, Options, Outcome, Progress, Trail, explore, explore_with_stateright};
use crate::rules::Rules;

/// Runs the searches of a request, and collects their counterexamples.
pub(super) struct Searcher<'a> {
    pub(super) request: &'a Request,
    pub(super) rules: Rules,
    pub(super) stops_at_violation: bool,
    pub(super) progress: Option<Progress<'a>>,
    pub(super) counterexamples: Vec<Counterexample>,
}

impl<'a> Searcher<'a> {
    pub(super) fn new(request: &'a Request, progress: Option<Progress<'a>>) -> Self {
        Searcher {
            request,
            rules: request.rules(),
            // Like a mutant, a protocol that lacks rules is expected to break an invariant. The states after a violation
            // add little information.
            stops_at_violation: request.rules() != Rules::ALL,
            progress,
            counterexamples: Vec::new(),
        }
    }

    /// Searches one bound with all rules of the searcher.
    pub(super) fn check_bound<M: Checked>(&mut self, bound: M::Bound) -> ModelReport {
        let request = self.request;
        let is_wanted = |invariant: Invariant| request.breaks.is_none_or(|wanted| wanted == invariant);
        let model = M::with(bound, self.rules);
        let own = M::properties_of(&bound);
        let harms = self.harms(&model, &own);
        let mut options = self.options();
        if self.stops_at_violation {
            options.stop_at = stop_at::<M>(&own, request.breaks);
            options.convergence &= is_wanted(M::CONVERGENCE);
        }
        let outcome = self.explore(&model, &harms, &options);

        let (own_trails, harm_trails) = outcome.discoveries.split_at(own.len());
        let allowed = Vec::from_iter(found(&harms, harm_trails));
        let replay = |invariant, trail| Counterexample::of((M::NAME, &model), M::values(&bound), invariant, trail);
        for (invariant, trail) in found(&own, own_trails) {
            if invariant.kind() == Kind::Always && is_wanted(invariant) {
                self.counterexamples.push(replay(Some(invariant), trail));
            }
        }
        self.counterexamples.extend(outcome.unhealed.as_ref().map(|trail| replay(Some(M::CONVERGENCE), trail)));
        self.counterexamples.extend(outcome.deadlock.as_ref().map(|trail| replay(None, trail)));
        for &(harm, trail) in &allowed {
            self.counterexamples.push(Counterexample { guaranteed: false, ..replay(Some(harm), trail) });
        }

        let mut checked = Vec::from_iter(own.iter().copied().zip(own_trails));
        // Convergence that was not checked must not be listed as holding.
        if options.convergence {
            checked.push((M::CONVERGENCE, &outcome.unhealed));
        }
        let mut properties = Vec::new();
        for (invariant, trail) in checked {
            let mut property = property_report(invariant, trail.as_ref(), &outcome);
            if request.finds_harms && property.result == PropertyResult::Holds {
                property.guaranteed = Some(allowed.iter().all(|(harm, _)| *harm != invariant));
            }
            properties.push(property);
        }
        ModelReport { bound: M::values(&bound), properties, ..self.statistics(&model, &outcome) }
    }

    pub(super) fn options(&self) -> Options {
        Options {
            reduction: self.request.uses_reduction(),
            threads: self.request.threads.max(1),
            symmetry: self.request.symmetry,
            convergence: self.request.engine.checks_convergence(),
            max_memory: self.request.max_memory,
            max_time: self.request.max_time,
            ..Options::default()
        }
    }

    /// Searches a model for its own properties, and then for the harms.
    pub(super) fn explore<M: Checked>(&self, model: &M, harms: &[Invariant], options: &Options) -> Outcome {
        let model = watched(model.clone(), harms.to_vec());
        match self.request.engine {
            Engine::Own { .. } => explore(&model, options, self.progress),
            Engine::Stateright { max_states } => {
                explore_with_stateright(model, &Options { max_states, ..*options }, self.progress)
            }
        }
    }

    /// The harms to search for, beside the model's `own` properties.
    fn harms<M: Checked>(&self, model: &M, own: &[Invariant]) -> Vec<Invariant> {
        if !self.request.finds_harms {
            return Vec::new();
        }
        let always = own.iter().copied().filter(|invariant| invariant.kind() == Kind::Always);
        match self.request.breaks {
            Some(possibility) if possibility.kind() == Kind::Sometimes => always.chain([possibility]).collect(),
            _ => always.chain(model.harmful()).collect(),
        }
    }

    /// The report on a search, without its bound and its properties.
    fn statistics<M: Checked>(&self, model: &M, outcome: &Outcome) -> ModelReport {
        let reduction = model.reduction().filter(|_| self.request.uses_reduction());
        // Each bit of a fingerprint that the reduction ignores doubles the chance of a collision.
        let ignored_bits = reduction.map_or(0, |reduction| reduction.most_spent());
        let collision_probability = outcome.collision_probability() * f64::from(ignored_bits).exp2();
        let measures_memory = matches!(self.request.engine, Engine::Own { .. });
        ModelReport {
            model: M::NAME,
            complete: outcome.complete(),
            cut: outcome.cut.map(cut_name),
            distinct: Some(outcome.distinct),
            generated: Some(outcome.generated),
            depth: Some(outcome.depth),
            seconds: outcome.elapsed.as_secs_f64(),
            peak_bytes: measures_memory.then_some(outcome.peak_bytes),
            symmetry: self.request.symmetry,
            collision_probability: Some(collision_probability.min(1.0)),
            actions: model.action_names().iter().copied().zip(outcome.actions.iter().copied()).into_map(),
            levels: outcome
                .levels
                .iter()
                .map(|&Level { states, generated }| LevelReport { states, generated })
                .collect(),
            deadlock: outcome.deadlock.as_ref().map(|trail| trail.steps.clone()),
            ..ModelReport::default()
        }
    }
}

/// The properties for which a search has found a path, each with that path.
pub(super) fn found<'a>(
    properties: &'a [Invariant],
    trails: &'a [Option<Trail>],
) -> impl Iterator<Item = (Invariant, &'a Trail)> {
    properties.iter().zip(trails).filter_map(|(property, trail)| Some((*property, trail.as_ref()?)))
}

/// A bit mask of the `always` properties at which a search stops: only `wanted` if it is given, and otherwise all of
/// them.
pub(super) fn stop_at<M: Checked>(properties: &[Invariant], wanted: Option<Invariant>) -> u64 {
    // Convergence is not a property of single states. The engine stops for it if any bit is set, even one that belongs
    // to no property.
    if wanted == Some(M::CONVERGENCE) {
        return 1 << (u64::BITS - 1);
    }
    let stops =
        |property: &Invariant| property.kind() == Kind::Always && wanted.is_none_or(|wanted| wanted == *property);
    (0..).zip(properties).filter(|(_, property)| stops(property)).map(|(nth, _)| 1 << nth).sum()
}

fn cut_name(cut: Cut) -> &'static str {
    match cut {
        Cut::States => "states",
        Cut::Memory => "memory",
        Cut::Time => "time",
        Cut::Found => "found",
    }
}

fn property_report(invariant: Invariant, trail: Option<&Trail>, outcome: &Outcome) -> PropertyReport {
    let (kind, found, not_found) = match invariant.kind() {
        Kind::Always => ("always", PropertyResult::Violated, PropertyResult::Holds),
        Kind::Sometimes => ("sometimes", PropertyResult::Witnessed, PropertyResult::Unknown),
        Kind::Convergence => ("convergence", PropertyResult::Violated, PropertyResult::Holds),
    };
    PropertyReport {
        id: invariant.id(),
        kind,
        result: match trail {
            Some(_) => found,
            None if outcome.complete() => not_found,
            None => PropertyResult::Unknown,
        },
        guaranteed: None,
        depth: trail.map_or(outcome.depth, |trail| trail.depth),
        steps: trail.map(|trail| trail.steps.clone()),
    }
}
