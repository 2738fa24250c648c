//! A fast check for the most common requests that have no effect, so that the state need not be copied for them. It
//! only saves time.

use bellwether_trace::QuorumRole as Role;

use crate::quorum::action::{Action, Call, Delivery};
use crate::quorum::model::Quorum;
use crate::quorum::state::State;

/// Returns true only if the step function would also refuse the action. It may return false for an action without
/// effect.
#[inline(always)]
pub(super) fn has_no_effect(state: &State, action: &Action, model: &Quorum) -> bool {
    let (Action::Vote { call } | Action::Announce { call } | Action::Fetch { call, .. }) = *action else {
        return false;
    };
    let Call { from, to, delivery } = call;
    let (sender, receiver) = (state.node(from).standing, state.node(to).standing);
    let is_late = matches!(delivery, Delivery::LateRequest | Delivery::LateAnswer);
    let is_response_news = delivery == Delivery::Answered && sender.learn(receiver.epoch, receiver.leader).is_some();
    let is_ignored = match *action {
        Action::Announce { .. } => receiver.learn(sender.epoch, sender.leader).is_none(),
        // Even a refused fetch has an effect if it drops the delayed response to an earlier fetch.
        Action::Fetch { .. } => {
            receiver.serves_fetch(model.rules, sender.epoch).is_err() && state.late.iter().all(Option::is_none)
        }
        _ if sender.role == Role::Candidate && sender.epoch == receiver.epoch => {
            receiver.vote(model.rules, from, state.node(from).log.log_end(), state.node(to).log.log_end()).is_err()
        }
        _ => sender.epoch < receiver.epoch,
    };
    is_ignored && !is_late && !is_response_news
}

#[cfg(test)]
mod tests {
    use bellwether_trace::Rule;

    use super::*;
    use crate::bound::Scope;
    use crate::engine::Explore;
    use crate::quorum::step::{advance, step};
    use crate::quorum::{mutants, scopes};
    use crate::random_paths;

    #[test]
    fn the_steps_that_the_search_skips_have_no_effect() {
        let mutants = Rule::ALL.iter().filter_map(|rule| Some(Quorum::mutant(mutants::mutant(*rule)?.bound, *rule)));
        let mut skipped = 0;
        for model in scopes::bounds(Scope::Deep).into_iter().map(Quorum::new).chain(mutants) {
            random_paths::each_action(&model, |state, action| {
                if has_no_effect(state, &action, &model) {
                    skipped += 1;
                    assert!(!advance(state, &action, &model, &mut { *state }), "{action:?} in {state:?}");
                }
                if model.stutters(&action) {
                    assert_eq!(step(state, &action, &model), Some(*state));
                }
            });
        }
        assert!(skipped > 10_000, "only {skipped}");
    }
}
