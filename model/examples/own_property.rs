//! Adds a property of your own to the model of replication, and checks it with Stateright.
//!
//! ```sh
//! cargo run -p bellwether-model --example own_property                     # prints a counterexample
//! cargo run -p bellwether-model --example own_property -- 127.0.0.1:3000   # serves the Explorer
//! ```

use bellwether_model::engine::Explore as _;
use bellwether_model::models::{KafkaModel as _, Replication};
use bellwether_model::replication::Packed;
use stateright::{Checker as _, HasDiscoveries, Model as _, Property};

const CLAIM: &str = "the leader has the highest high watermark";

/// This sounds true, but a follower learns the high watermark one fetch late, and may be elected in between.
fn leader_has_the_highest_high_watermark(_: &Replication, state: &Packed) -> bool {
    let Some(leader) = state.current_leader().and_then(|id| state.broker(id)) else { return true };
    state.brokers.iter().all(|broker| broker.high_watermark <= leader.high_watermark)
}

fn main() -> Result<(), String> {
    // `bellwether check --bounds replication` lists the keys.
    let replication = Replication::within("brokers=2 records=1 acks=all elections=1")?;
    let model = replication.clone().with_property(Property::always(CLAIM, leader_has_the_highest_high_watermark));

    if let Some(address) = std::env::args().nth(1) {
        println!("Open http://{address}/ to explore the model. Ctrl-C stops.");
        model.checker().serve(address);
        return Ok(());
    }

    // The model's own invariants are checked too. The search ends when any is violated.
    let checker = model.checker().finish_when(HasDiscoveries::AnyFailures).spawn_bfs().join();
    println!("Stateright visited {} states.", checker.unique_state_count());
    let Some(counterexample) = checker.discovery(CLAIM) else {
        println!("It found no counterexample to the claim that {CLAIM}.");
        return Ok(());
    };
    println!("It is not always true that {CLAIM}:");
    let path = counterexample.into_vec();
    for ((before, action), (after, _)) in path.iter().zip(&path[1..]) {
        if let Some(action) = action {
            println!("  {}", replication.describe(before, action, after));
        }
    }
    Ok(())
}
