//! Pooled snapshots of a partition's state. Each event needs two snapshots, so their memory is reused.

use std::cell::RefCell;
use std::ops::Deref;

use bellwether_model::replication::{EpochRuns, State};

type Boxed = Box<State<EpochRuns>>;

thread_local! {
    static SPARE: RefCell<[Option<Boxed>; 2]> = const { RefCell::new([None, None]) };
}

/// A pooled snapshot of a state. `None` only during `drop`.
pub(crate) struct StateSnapshot(Option<Boxed>);

impl StateSnapshot {
    pub(crate) fn of(state: &State<EpochRuns>) -> StateSnapshot {
        let mut spare = SPARE.with_borrow_mut(|spare| spare.iter_mut().find_map(Option::take));
        spare.iter_mut().for_each(|spare| spare.copy_from(state));
        StateSnapshot(spare.or_else(|| Some(Box::new(state.clone()))))
    }
}

impl Deref for StateSnapshot {
    type Target = State<EpochRuns>;

    fn deref(&self) -> &State<EpochRuns> {
        self.0.as_deref().unwrap_or_else(|| unreachable!("it is not being dropped"))
    }
}

impl Drop for StateSnapshot {
    fn drop(&mut self) {
        SPARE.with_borrow_mut(|[first, second]| *if first.is_none() { first } else { second } = self.0.take());
    }
}
