//! Puts mistakes into Kafka through the agent, to see that the model rejects them.

use std::path::PathBuf;

use bellwether_client::Acks;
use bellwether_model::kafka::Protocol;
use bellwether_trace::{Event, Rule};

use crate::cluster::{Plan, Setup};
use crate::script::Script;
use crate::traces;

/// The agent has a change with the id of each of these rules.
const MISTAKES: [Rule; 5] = [
    Rule::HighWatermarkReplicated,
    Rule::AckHighWatermark,
    Rule::ReadHighWatermark,
    Rule::IsrExpandHighWatermark,
    Rule::ElectionInSync,
];

/// Returns whether each mistake is rejected under its rule, and the same steps without a mistake are accepted.
pub async fn run(setup: &Setup) -> anyhow::Result<bool> {
    let mut as_expected = true;
    for mistake in [None].into_iter().chain(MISTAKES.map(|rule| Some(rule.id()))) {
        let verdict = traces::validate(&record(setup, mistake).await?, Protocol::Kafka44.rules())?;
        println!("{}: {}", mistake.unwrap_or("no mistake"), traces::describe(&verdict));
        as_expected &= verdict.rejected_at.map(|at| at.id) == mistake.map(|id| Some(id.to_owned()));
    }
    Ok(as_expected)
}

/// Lets one follower fall behind, while clients write and read, and an operator tries to elect it.
async fn record(setup: &Setup, mistake: Option<&str>) -> anyhow::Result<PathBuf> {
    let run = format!("mistake-{}", mistake.unwrap_or("none"));
    let settings = "replica.lag.time.max.ms=4000\n";
    let plan = Plan { run: Some(&run), settings, changes: mistake.as_slice(), ..Plan::default() };
    let mut script = Script::start(setup, plan, false).await?;
    let (slow, link) = (script.preferred, script.fetches_of(script.preferred));
    script.cut(link);
    let waiting = script.send("second", Acks::All);
    script.wait("the leader appends", |_, event| matches!(event, Event::Produce { base_offset: 1, .. })).await?;
    script.read().await?;
    script.applied("the follower leaves the ISR", script.leader, |state| !state.isr.contains(&slow)).await?;
    waiting.await??;
    // More than the response that is waiting in the cut link can have.
    script.send("third", Acks::All).await??;
    // Only a mistake lets this succeed.
    if script.elect_preferred().await.is_err() {
        script.heal(link);
        script.applied("the follower returns", script.leader, |state| state.isr.contains(&slow)).await?;
    }
    script.cluster.end()
}
