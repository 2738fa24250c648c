//! Recognises the most common requests without effect, before the state is copied for them. This only saves time.

use bellwether_trace::QuorumRole as Role;

use crate::quorum::action::{Action, Call, Delivery};
use crate::quorum::model::Quorum;
use crate::quorum::state::State;

/// True only if the step function would refuse the action too.
#[inline(always)]
pub(super) fn is_futile(state: &State, action: &Action, model: &Quorum) -> bool {
    let (Action::Vote { call } | Action::Announce { call } | Action::Fetch { call, .. }) = *action else {
        return false;
    };
    let Call { from, to, delivery } = call;
    let (sender, receiver) = (state.node(from).standing, state.node(to).standing);
    let is_late = matches!(delivery, Delivery::LateRequest | Delivery::LateAnswer);
    let is_answer_news = delivery == Delivery::Answered && sender.learn(receiver.epoch, receiver.leader).is_some();
    let is_ignored = match *action {
        Action::Announce { .. } => receiver.learn(sender.epoch, sender.leader).is_none(),
        // A fetch also gives up an earlier one.
        Action::Fetch { .. } => {
            receiver.serves_fetch(model.rules, sender.epoch).is_err() && state.late.iter().all(Option::is_none)
        }
        _ if sender.role == Role::Candidate && sender.epoch == receiver.epoch => {
            receiver.vote(model.rules, from, state.node(from).log.log_end(), state.node(to).log.log_end()).is_err()
        }
        _ => sender.epoch < receiver.epoch,
    };
    is_ignored && !is_late && !is_answer_news
}

#[cfg(test)]
mod tests {
    use bellwether_trace::Rule;

    use super::*;
    use crate::bound::Scope;
    use crate::engine::Explore;
    use crate::quorum::step::{advance, step};
    use crate::quorum::{mutants, scopes};
    use crate::walks;

    #[test]
    fn the_steps_that_the_search_skips_have_no_effect() {
        let mutants = Rule::ALL.iter().filter_map(|rule| Some(Quorum::mutant(mutants::mutant(*rule)?.bound, *rule)));
        let mut skipped = 0;
        for model in scopes::bounds(Scope::Deep).into_iter().map(Quorum::new).chain(mutants) {
            walks::each_action(&model, |state, action| {
                if is_futile(state, &action, &model) {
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
