//! The paths of the released models of groups and transactions. Each is a path of the extended model, with the new keys
//! off.

macro_rules! forward {
    ($protocol:ident, $model:ident) => {
        use bellwether_model::$protocol::{Action, Bound, State, $model};
        use bellwether_trace::{Line, Rule};

        use crate::model_based::walker::{self, Protocol};
        use crate::model_based::$protocol::{ExtendedPath, choices};

        /// A path of the model.
        pub type Path = walker::Path<$model>;

        fn extended(path: &Path) -> ExtendedPath {
            ExtendedPath { model: path.model.extended(), steps: path.steps.clone() }
        }

        fn released(ExtendedPath { model, steps }: ExtendedPath) -> Path {
            Path { model: $model { bound: model.bound.base, config: model.config }, steps }
        }

        impl Protocol for $model {
            fn after(&self, state: &State, action: Action) -> Option<State> {
                self.extended().after(state, action)
            }

            fn trace(path: &Path) -> Vec<Line> {
                Protocol::trace(&extended(path))
            }

            fn replay(path: &Path, rules: bellwether_core::Rules) -> Result<(), crate::model_based::Mismatch> {
                Protocol::replay(&extended(path), rules)
            }
        }

        /// The bound for a seed.
        pub fn bound(seed: u64) -> Bound {
            choices::bound(seed).base
        }

        /// A random path that is replayable.
        pub fn random(model: $model, seed: u64) -> Path {
            released(choices::random(model.extended(), seed))
        }

        /// The paths of the model without a rule that end with the first step that the rule forbids, shortest first.
        pub fn forbidden(bound: Bound, rule: Rule) -> impl Iterator<Item = Path> {
            choices::forbidden(bound.extended(), rule).map(released)
        }
    };
}

pub(super) mod groups {
    forward!(groups, Groups);

    /// A random path that may also make choices that the core does not have.
    pub fn unrestricted(model: Groups, seed: u64) -> Path {
        released(choices::unrestricted(model.extended(), seed))
    }
}

pub(super) mod transactions {
    use bellwether_model::transactions::facts::Fact;

    forward!(transactions, Transactions);

    /// The messages of a step, each with its outcome.
    pub fn messages(model: &Transactions, step: &walker::Step<State, Action>) -> Vec<Fact> {
        crate::model_based::transactions::extended_messages(&model.extended(), step)
    }
}
