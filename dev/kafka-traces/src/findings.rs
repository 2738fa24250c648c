//! Makes a real cluster lose an acknowledged record, in the ways that `specs/findings/` describes.
//!
//! Each program delays messages or threads, and kills processes. One disk loses data in `fetch-without-epoch` and in
//! `clean-stop`. Only `clean-stop` has an unclean election: that of the last known leader.

use std::cell::Cell;
use std::time::Duration;

use bellwether_client::{Acks, ClientError};
use bellwether_model::kafka::Protocol;
use bellwether_trace::{ErrorCode, Event, FetchEffect, Invariant, Rule};
use clap::ValueEnum as _;
use tokio::task::JoinHandle;

use crate::cluster::{BROKERS, Plan, Setup, TIMEOUT};
use crate::network::Link;
use crate::script::{Script, TOPIC};
use crate::traces;

/// The record that is lost.
const RECORD: &str = "r";
/// How long to wait for something that a repair may prevent.
const SHORT_TIMEOUT: Duration = Duration::from_secs(10);
const ALTER_PARTITION: &str = "alter-partition";
const LOAD_LOGS: &str = "load-logs";

/// A page in `specs/findings/`.
#[derive(Clone, Copy, PartialEq, Debug, clap::ValueEnum)]
pub enum Finding {
    ReelectedLeader,
    SplitFetch,
    RequestTwice,
    DroppedProposal,
    RaisedMinIsr,
    RemovedReplica,
    FetchWithoutEpoch,
    CleanStop,
}

impl Finding {
    fn name(self) -> String {
        self.to_possible_value().map(|value| value.get_name().to_owned()).unwrap_or_default()
    }

    /// The rule that Kafka lacks, and follows after the repair. None if a trace can show no such rule.
    fn rule(self) -> Option<Rule> {
        Some(match self {
            Finding::ReelectedLeader | Finding::SplitFetch => Rule::LeaderForgetsFollowers,
            Finding::RequestTwice => Rule::AlterPartitionRefusedEpoch,
            Finding::DroppedProposal => Rule::IsrKeepsProposal,
            Finding::RaisedMinIsr => Rule::ConfigNewPartitionEpoch,
            Finding::RemovedReplica => Rule::ElrAssigned,
            Finding::FetchWithoutEpoch | Finding::CleanStop => return None,
        })
    }

    /// The agent's changes, apart from the finding's own repair.
    fn changes(self) -> &'static [&'static str] {
        match self {
            Finding::ReelectedLeader | Finding::RaisedMinIsr | Finding::RemovedReplica => &[],
            // The loss is the same, so the other way to it must be closed.
            Finding::SplitFetch => &["hold-fetch", "repair-reelected-leader"],
            Finding::RequestTwice => &["hold-alter-partition"],
            Finding::DroppedProposal => &["hold-alter-partition", "hold-fetch"],
            Finding::FetchWithoutEpoch => &["hold-fetch"],
            Finding::CleanStop => &["hold-load-logs"],
        }
    }

    fn settings(self) -> &'static str {
        match self {
            Finding::ReelectedLeader | Finding::SplitFetch => "replica.lag.time.max.ms=60000\n",
            Finding::RaisedMinIsr => "replica.lag.time.max.ms=4000\n",
            Finding::RemovedReplica | Finding::FetchWithoutEpoch | Finding::CleanStop => "",
            // The retry must come after the follower's session has expired.
            Finding::RequestTwice => "replica.lag.time.max.ms=4000\ncontroller.socket.timeout.ms=10000\n",
            // A response has one batch, so the returning follower passes the high watermark before it gets the record.
            Finding::DroppedProposal => "replica.lag.time.max.ms=4000\nreplica.fetch.max.bytes=1\n",
        }
    }
}

/// Returns whether each finding lost its record, or with `repaired`, whether none did.
pub async fn run(setup: &Setup, chosen: &[Finding], repaired: bool) -> anyhow::Result<bool> {
    let mut as_expected = true;
    for finding in if chosen.is_empty() { Finding::value_variants() } else { chosen } {
        as_expected &= run_one(setup, *finding, repaired).await?;
    }
    Ok(as_expected)
}

async fn run_one(setup: &Setup, finding: Finding, repaired: bool) -> anyhow::Result<bool> {
    let (name, repair) = (finding.name(), format!("repair-{}", finding.name()));
    let run = if repaired { format!("{name}-repaired") } else { name };
    println!("{run}");
    let changes = [repaired.then_some(repair.as_str()).as_slice(), finding.changes()].concat();
    let plan = Plan { run: Some(&run), has_own_controller: true, settings: finding.settings(), changes: &changes };
    let mut script = Script::start(setup, plan, true).await?;
    let acknowledged = match finding {
        Finding::ReelectedLeader => reelected_leader(&mut script, false).await?,
        Finding::SplitFetch => reelected_leader(&mut script, true).await?,
        Finding::RequestTwice => request_twice(&mut script).await?,
        Finding::DroppedProposal => dropped_proposal(&mut script).await?,
        Finding::RaisedMinIsr => raised_min_isr(&mut script).await?,
        Finding::RemovedReplica => removed_replica(&mut script).await?,
        Finding::FetchWithoutEpoch => fetch_without_epoch(&mut script).await?,
        Finding::CleanStop => clean_stop(&mut script).await?,
    };
    script.recover().await?;
    let lost = acknowledged && !script.read().await?.iter().any(|value| value == RECORD);
    println!(
        "  {}",
        if lost { "LOST: the acknowledged record is not in the log" } else { "no acknowledged record is lost" }
    );

    let folder = script.cluster.end()?;
    // The oracle counts its second stop as a crash, so the loss breaks no invariant.
    if finding == Finding::CleanStop {
        let verdict = traces::validate(&folder, Protocol::Kafka44.rules())?;
        println!("  --as kafka-4.4: {}", traces::describe(&verdict));
        return Ok(lost != repaired && verdict.accepted);
    }
    if repaired {
        let (rules, rule) = (Protocol::Kafka44.rules(), finding.rule());
        let verdict = traces::validate(&folder, rule.map_or(rules, |rule| rules.with(rule)))?;
        let with = rule.map(|rule| format!(" with {rule}")).unwrap_or_default();
        println!("  as kafka-4.4{with}: {}", traces::describe(&verdict));
        return Ok(!lost && verdict.accepted && verdict.violations.is_empty());
    }
    let design = traces::validate(&folder, Protocol::Design.rules())?;
    println!("  --as design: {}", traces::describe(&design));
    let kafka = traces::validate(&folder, Protocol::Kafka44.rules())?;
    println!("  --as kafka-4.4: {}", traces::describe(&kafka));
    let shows_loss = kafka.violations.iter().any(|at| at.id.as_deref() == Some(Invariant::AckedAllIsDurable.id()));
    Ok(lost && kafka.accepted && shows_loss && !design.accepted)
}

async fn is_acknowledged(script: &Script, sent: JoinHandle<Result<Option<i64>, ClientError>>) -> bool {
    let acknowledged = matches!(tokio::time::timeout(SHORT_TIMEOUT, sent).await, Ok(Ok(Ok(_))));
    script.say(if acknowledged {
        "the producer gets its acknowledgement"
    } else {
        "the producer gets no acknowledgement"
    });
    acknowledged
}

/// A leader misses an epoch in which its follower truncates the record. With `is_split`, the follower's last fetch from
/// that leader is held between its halves meanwhile. Returns whether the record was acknowledged.
async fn reelected_leader(script: &mut Script, is_split: bool) -> anyhow::Result<bool> {
    let Script { leader, preferred, follower, .. } = *script;
    let fetch = format!("fetch-{follower}-2");
    if is_split {
        script.hold(&fetch)?;
    }
    script.cut(script.fetches_of(preferred));
    let sent = script.send(RECORD, Acks::All);
    if is_split {
        let step = format!("broker {follower} has the record; the leader checks that fetch, and its thread stalls");
        script.wait_until_held(&fetch, &step).await?;
    } else {
        let step = format!("broker {follower} has the record, and the leader knows it; broker {preferred} lacks it");
        script
            .wait(&step, |_, event| matches!(event, Event::RecordFetch(fetch) if fetch.request.fetch_offset == 2))
            .await?;
    }
    script.stall_metadata().await;
    script.elect_preferred().await?;
    let step = format!("broker {preferred} is elected, and broker {follower} truncates the record");
    script.wait(&step, |_, event| matches!(event, Event::Fetched { effect: FetchEffect::Truncated, .. })).await?;
    script.cut(script.fetches_of(follower));
    script.cluster.nodes.kill(preferred)?;
    let step = format!("broker {preferred} is killed, and broker {leader} is elected again");
    script.applied(&step, follower, |state| state.leader == Some(leader)).await?;
    script.heal(Link::Metadata(leader));
    script
        .applied(&format!("broker {leader} applies both elections at once"), leader, |state| state.leader_epoch == 2)
        .await?;
    if is_split {
        script.release(&fetch)?;
        script.say("the stalled thread goes on");
    }
    let acknowledged = is_acknowledged(script, sent).await;
    script.cluster.nodes.kill(leader)?;
    let step = format!("broker {leader} is killed, and broker {follower} is elected");
    script.applied(&step, follower, |state| state.leader == Some(follower)).await?;
    Ok(acknowledged)
}

/// Cuts the preferred replica off until the leader has dropped it from the ISR.
async fn drop_preferred(script: &mut Script) -> anyhow::Result<()> {
    let preferred = script.preferred;
    script.cut(script.fetches_of(preferred));
    // A follower that has every record stays in the ISR.
    script.send("second", Acks::One).await??;
    let step = format!("broker {preferred} falls behind; the controller's response confirms the ISR without it");
    script.wait(&step, |_, event| matches!(event, Event::LearnIsr { isr, .. } if !isr.contains(&preferred))).await
}

async fn release_request(script: &mut Script) -> anyhow::Result<()> {
    script.release(ALTER_PARTITION)?;
    script
        .wait("the delayed request reaches the controller", |_, event| matches!(event, Event::AlterPartition { .. }))
        .await
}

async fn elect_preferred(script: &mut Script) -> anyhow::Result<()> {
    let Script { preferred, follower, .. } = *script;
    if script.elect_preferred().await.is_err() {
        script.cluster.network.heal_all();
        let step = format!("broker {preferred} is not in the ISR, and joins it only when it has caught up");
        script.applied(&step, follower, |state| state.isr == BROKERS).await?;
        script.elect_preferred().await?;
    }
    let step = format!("broker {preferred} is in the ISR, and is elected as the preferred leader");
    script.leads(&step, preferred).await
}

/// The controller refuses the retry of a request to add a follower, and then accepts the first copy.
async fn request_twice(script: &mut Script) -> anyhow::Result<bool> {
    let (preferred, link) = (script.preferred, script.fetches_of(script.preferred));
    drop_preferred(script).await?;
    script.hold(ALTER_PARTITION)?;
    script.heal(link);
    let step = format!("broker {preferred} catches up; the leader's request to add it is delayed");
    script.wait_until_held(ALTER_PARTITION, &step).await?;
    script.cut(link);
    script.expire_session(preferred).await?;
    let is_refused = |event: &Event| matches!(event, Event::LearnIsr { error: ErrorCode::IneligibleReplica, .. });
    script
        .wait("the leader sends its request again, and gets INELIGIBLE_REPLICA", |_, event| is_refused(event))
        .await?;
    script.stall_metadata().await;
    script.heal(Link::Controller(preferred));
    script.wait(&format!("broker {preferred} is unfenced"), |_, event| matches!(event, Event::Unfence { .. })).await?;
    release_request(script).await?;
    let acknowledged = is_acknowledged(script, script.send(RECORD, Acks::All)).await;
    elect_preferred(script).await?;
    Ok(acknowledged)
}

/// The leader reads an ISR in the metadata log while its request to enlarge that ISR is on its way.
async fn dropped_proposal(script: &mut Script) -> anyhow::Result<bool> {
    let Script { leader, preferred, follower, .. } = *script;
    script.stall_metadata().await;
    drop_preferred(script).await?;
    script.cut(script.fetches_of(follower));
    let sent = script.send(RECORD, Acks::All);
    let step = format!("the leader appends the record, which waits for broker {follower}");
    script.wait(&step, |_, event| matches!(event, Event::Produce { .. })).await?;
    // The hold only lets the link be cut between this fetch and its response.
    let fetch = format!("fetch-{preferred}-2");
    script.hold(&fetch)?;
    script.hold(ALTER_PARTITION)?;
    script.heal(script.fetches_of(preferred));
    script
        .wait_until_held(&fetch, &format!("broker {preferred} reaches the high watermark, but lacks the record"))
        .await?;
    script.cut(script.fetches_of(preferred));
    script.release(&fetch)?;
    script.wait_until_held(ALTER_PARTITION, "the leader asks to add it to the ISR; the request is delayed").await?;
    script.heal(Link::Metadata(leader));
    let step = "the leader reads the smaller ISR in the metadata log too";
    script.applied(step, leader, |state| !state.isr.contains(&preferred)).await?;
    script.heal(script.fetches_of(follower));
    let acknowledged = is_acknowledged(script, sent).await;
    release_request(script).await?;
    elect_preferred(script).await?;
    Ok(acknowledged)
}

/// The leader still commits with two replicas when the controller takes the third for eligible, because it needs three.
async fn raised_min_isr(script: &mut Script) -> anyhow::Result<bool> {
    let Script { leader, preferred, follower, .. } = *script;
    script.stall_metadata().await;
    script.set_min_isr(3).await?;
    script.say("min.insync.replicas is raised from 2 to 3");
    script.cut(script.fetches_of(preferred));
    let sent = script.send(RECORD, Acks::All);
    let step = format!("broker {preferred} falls behind, and the leader asks to drop it from the ISR");
    script.wait(&step, |_, event| matches!(event, Event::LearnIsr { .. })).await?;
    let acknowledged = is_acknowledged(script, sent).await;
    script.expire_session(follower).await?;
    script.expire_session(leader).await?;
    script
        .applied(&format!("broker {preferred} is elected"), preferred, |state| state.leader == Some(preferred))
        .await?;
    Ok(acknowledged)
}

/// A replica is moved away while another is down, stays eligible without its log, and is then moved back.
async fn removed_replica(script: &mut Script) -> anyhow::Result<bool> {
    let Script { leader, preferred: target, follower, .. } = *script;
    script.reassign(&[leader, follower]).await?;
    let step = format!("the replicas are reduced to {leader} and {follower}");
    script.applied(&step, leader, |state| !state.isr.contains(&target)).await?;
    let acknowledged = is_acknowledged(script, script.send(RECORD, Acks::All)).await;
    script.expire_session(follower).await?;

    script.reassign(&[target, follower]).await?;
    let step =
        format!("the replica of broker {leader} is moved to broker {target}, and broker {leader} deletes its log");
    script.applied(&step, leader, |state| state.leader == Some(target)).await?;
    script.cut(Link::Replication { follower: leader, leader: target });
    script.reassign(&[target, follower, leader]).await?;
    let step = format!("broker {leader} is added as a replica again, and has not fetched yet");
    script.applied(&step, leader, |state| state.replicas.contains(&leader)).await?;
    script.expire_session(target).await?;
    let step = format!("broker {leader} learns who leads now, if anybody does");
    script.applied(&step, leader, |state| state.leader != Some(target)).await?;
    Ok(acknowledged)
}

/// A follower fetches before it has a broker epoch, and the leader records that fetch after the follower's next start.
async fn fetch_without_epoch(script: &mut Script) -> anyhow::Result<bool> {
    let Script { leader, preferred, .. } = *script;
    script.cluster.nodes.stop(preferred, TIMEOUT)?;
    let step = format!("broker {preferred} stops cleanly");
    script.applied(&step, leader, |state| !state.isr.contains(&preferred)).await?;
    let acknowledged = is_acknowledged(script, script.send(RECORD, Acks::All)).await;

    let fetch = format!("fetch-{preferred}-2");
    script.hold(&fetch)?;
    script.cut(Link::Controller(preferred));
    script.cluster.nodes.start(preferred)?;
    let has_loaded = |_, event: &Event| matches!(event, Event::Recover(_));
    script.wait(&format!("broker {preferred} starts, and its registration is delayed"), has_loaded).await?;
    let is_early = |_, event: &Event| matches!(event, Event::Fetch { fetch_offset: 2, broker_epoch: -1, .. });
    let fetched = script.wait("it fetches with broker epoch -1", is_early);
    tokio::time::timeout(SHORT_TIMEOUT, fetched).await.unwrap_or(Ok(()))?;
    script.heal(Link::Controller(preferred));
    script.wait_until_held(&fetch, "it has the record; the leader's thread with its next fetch stalls").await?;

    script.cluster.nodes.kill(preferred)?;
    script.cluster.cut_log(preferred, TOPIC, 1)?;
    script.cut(script.fetches_of(preferred));
    script.cluster.nodes.start(preferred)?;
    script.wait("it crashes, and starts without the record", has_loaded).await?;
    let unfenced_at = Cell::new(0);
    let is_unfenced = |_, event: &Event| {
        let Event::Unfence { metadata_offset, .. } = event else { return false };
        unfenced_at.set(*metadata_offset);
        true
    };
    script.wait("it is unfenced, but cannot fetch", is_unfenced).await?;
    // The leader's next update may still be an earlier one.
    let has_learned = |node, event: &Event| match event {
        Event::Apply { metadata_offset, .. } => node == leader && *metadata_offset >= unfenced_at.get(),
        _ => false,
    };
    script.wait("the leader learns its new broker epoch", has_learned).await?;
    script.release(&fetch)?;
    script.say("the stalled thread goes on");
    let joined = script.applied("the leader adds it to the ISR", leader, |state| state.isr == BROKERS);
    tokio::time::timeout(SHORT_TIMEOUT, joined).await.unwrap_or(Ok(()))?;
    elect_preferred(script).await?;
    Ok(acknowledged)
}

/// An eligible replica is stopped again before it has registered, and then cannot prove that it has lost nothing.
async fn clean_stop(script: &mut Script) -> anyhow::Result<bool> {
    let Script { leader, preferred, follower, .. } = *script;
    let acknowledged = is_acknowledged(script, script.send(RECORD, Acks::All)).await;
    for broker in [preferred, follower] {
        script.cluster.nodes.stop(broker, TIMEOUT)?;
    }
    let step = format!("brokers {preferred} and {follower} stop cleanly; broker {follower} stays eligible");
    script.applied(&step, leader, |state| state.isr == [leader]).await?;

    script.cut(Link::Controller(follower));
    script.hold(LOAD_LOGS)?;
    script.cluster.nodes.start(follower)?;
    let step = format!("broker {follower} starts and reads the metadata log, but its registration is delayed");
    script.wait_until_held(LOAD_LOGS, &step).await?;
    script.release(LOAD_LOGS)?;
    let loaded = script.wait("it loads its logs", |_, event| matches!(event, Event::Recover(_)));
    tokio::time::timeout(SHORT_TIMEOUT, loaded).await.unwrap_or(Ok(()))?;
    script.cluster.nodes.stop(follower, TIMEOUT)?;
    script.say("it is stopped again, with SIGTERM");
    script.heal(Link::Controller(follower));

    script.cluster.nodes.kill(leader)?;
    script.cluster.cut_log(leader, TOPIC, 1)?;
    let is_fenced = |event: &Event| matches!(event, Event::Fence { broker, .. } if *broker == leader);
    script.wait(&format!("broker {leader} crashes, and loses the record"), |_, event| is_fenced(event)).await?;
    script.cluster.nodes.start(follower)?;
    script.wait(&format!("broker {follower} is back"), |_, event| matches!(event, Event::Unfence { .. })).await?;
    Ok(acknowledged)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_pages_name_the_settings_that_are_not_kafkas_defaults() {
        let root = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
        let of_finding = |finding: &Finding| (format!("specs/findings/{}.md", finding.name()), finding.settings());
        let shared =
            [crate::cluster::SETTINGS, crate::faults::SETTINGS].map(|all| ("conformance/agent/README.md".into(), all));
        for (page, settings) in Finding::value_variants().iter().map(of_finding).chain(shared) {
            let text = std::fs::read_to_string(root.join(&page)).unwrap();
            for setting in settings.lines().filter(|setting| !setting.contains("listener")) {
                assert!(text.contains(&format!("`{setting}`")), "{page} does not name {setting}");
            }
        }
    }
}
