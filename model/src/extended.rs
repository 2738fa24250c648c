//! New keys for a model whose `Bound` is released, and so cannot gain fields.
//!
//! The model is written once, for an `Extended` bound that holds the released one. The released model type forwards to
//! it, with the new keys off.

/// Defines `Extended`: the `Bound` of this module with more keys, written as for `declare_bound!`.
///
/// It dereferences to the `Bound`. Give it its own `check` and `properties` where they differ.
macro_rules! extend_bound {
    ($($key:literal $field:ident: $type:ty = $off:expr, $meaning:literal $(, $method:ident $arguments:tt)*;)*) => {
        /// A [`Bound`] with the keys that have no stable Rust interface.
        #[doc(hidden)]
        #[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
        pub struct Extended {
            pub base: Bound,
            $(pub $field: $type,)*
        }

        impl Bound {
            /// This bound, with the other keys off.
            #[doc(hidden)]
            pub const fn extended(self) -> Extended {
                Extended { base: self, $($field: $off),* }
            }
        }

        impl From<Bound> for Extended {
            fn from(base: Bound) -> Extended {
                base.extended()
            }
        }

        impl std::ops::Deref for Extended {
            type Target = Bound;

            fn deref(&self) -> &Bound {
                &self.base
            }
        }

        impl Extended {
            pub(crate) const DECLARED: &[crate::bound::Declaration] = &{
                use crate::bound::Declaration;
                const MORE: &[Declaration] = &[$(Declaration::new($key, $meaning)$(.$method $arguments)*),*];
                let mut all = [Bound::DECLARED[0]; Bound::DECLARED.len() + MORE.len()];
                let (base, more) = all.split_at_mut(Bound::DECLARED.len());
                base.copy_from_slice(Bound::DECLARED);
                more.copy_from_slice(MORE);
                all
            };

            pub fn values(&self) -> std::collections::BTreeMap<&'static str, crate::bound::Value> {
                let more = [$(($key, crate::bound::Field::value(self.$field))),*];
                bellwether_trace::IntoMap::into_map(self.base.values().into_iter().chain(more))
            }

            pub fn set(&mut self, key: &str, value: &str) -> Result<(), String> {
                match key {
                    $($key => {
                        self.$field = crate::bound::Field::read(value).map_err(|wrong| format!("{key}: {wrong}"))?
                    })*
                    _ if Bound::KEYS.contains(&key) => self.base.set(key, value)?,
                    _ => return Err(crate::bound::unknown(key, Self::DECLARED)),
                }
                Ok(())
            }
        }
    };
}
pub(crate) use extend_bound;

/// Implements the engine's traits for a released model, by forwarding to the extended one. With the new keys off, both
/// must have the same properties. The module's `CONDITIONS` are those of the extended model.
macro_rules! forward_model {
    ($released:ident => $extended:ident) => {
        impl $released {
            /// The same model, with the other keys off.
            #[doc(hidden)]
            pub fn extended(&self) -> $extended {
                $extended { config: self.config, ..$extended::new(self.bound) }
            }
        }

        impl Model for $released {
            type State = State;
            type Action = Action;

            crate::extended::forward_model! {
                fn init_states() -> Vec<State>;
                fn actions(state: &State, out: &mut Vec<Action>) -> ();
                fn next_state(state: &State, action: Action) -> Option<State>;
                fn within_boundary(state: &State) -> bool;
                fn format_action(action: &Action) -> String;
            }

            fn properties(&self) -> Vec<Property<Self>> {
                fn forward<const I: usize>(model: &$released, state: &State) -> bool {
                    CONDITIONS[I](&model.extended(), state)
                }
                let conditions: [fn(&Self, &State) -> bool; Invariant::ALL.len()] = crate::engine::conditions!(forward);
                let with = |(Property { expectation, name, .. }, invariant): (Property<$extended>, Invariant)| {
                    Property { expectation, name, condition: conditions[invariant as usize] }
                };
                self.extended().properties().into_iter().zip(self.bound.properties()).map(with).collect()
            }
        }

        impl Explore for $released {
            fn action_names(&self) -> &'static [&'static str] {
                &Action::NAMES
            }

            crate::extended::forward_model! {
                fn action_kind(action: &Action) -> usize;
                fn step_into(state: &State, action: Action, next: &mut State) -> bool;
                fn pack(state: &State, out: &mut Vec<u8>) -> ();
                fn unpack(bytes: &[u8]) -> State;
                fn symmetric(state: &State, out: &mut Vec<u8>) -> ();
                fn heal(state: &State) -> Option<Action>;
                fn settled(state: &State) -> bool;
                fn describe(before: &State, action: &Action, after: &State) -> String;
            }
        }
    };
    ($(fn $name:ident($($argument:ident: $type:ty),*) -> $result:ty;)*) => {
        $(fn $name(&self, $($argument: $type),*) -> $result {
            self.extended().$name($($argument),*)
        })*
    };
}
pub(crate) use forward_model;
