//! Draws the schedule of a seed. Each operation that is possible at a point is as likely as any other.

use bellwether_env::sim::Rng;
use bellwether_trace::NodeId;
use clap::ValueEnum;

use super::schedule::{Cluster, End, Library, Load, MetadataAge, Producer, Schedule, Step};
use super::state::{MOST_MEMBERS, State};

/// Half of the schedules have three nodes, because most operations need them.
const CLUSTERS: [Cluster; 4] =
    [Cluster::OneNodeInMemory, Cluster::OneNodeOnDisk, Cluster::ThreeNodes, Cluster::ThreeNodes];
const OPERATIONS: [usize; 3] = [4, 5, 6];

pub(super) fn draw(seed: u64) -> Schedule {
    let rng = &mut Rng::new(seed);
    // The clients take turns, so that any range of seeds covers them equally.
    let clients = Library::value_variants();
    let client = clients[(seed % clients.len() as u64) as usize];
    let mut schedule = Schedule {
        client,
        cluster: pick(rng, &CLUSTERS),
        protocol: pick(rng, client.protocols()),
        members: pick(rng, client.memberships()),
        producer: pick(rng, Producer::value_variants()),
        load: pick(rng, Load::value_variants()),
        metadata_age: pick(rng, MetadataAge::value_variants()),
        steps: Vec::new(),
    };
    let mut state = State::new(&schedule);
    for _ in 0..pick(rng, &OPERATIONS) {
        // Half of the operations begin before the clients have dealt with the previous one.
        schedule.steps.extend(pick(rng, &[None, None, Some(Step::Write), Some(Step::WaitForGroup)]));
        let mut possible = operations(rng, &state);
        possible.retain(|steps| {
            let mut after = state.clone();
            steps.iter().all(|step| after.take(step))
        });
        for step in pick(rng, &possible) {
            state.take(&step);
            schedule.steps.push(step);
        }
    }
    schedule
}

/// The steps of each kind of operation, with random details. Some may be impossible in this state.
fn operations(rng: &mut Rng, state: &State) -> Vec<Vec<Step>> {
    let end = pick(rng, &[End::Stop, End::Kill]);
    let nodes = Vec::from_iter(1..=state.nodes);
    let node = pick(rng, &nodes);
    let running = Vec::from_iter(state.members.iter().copied());
    let member = pick(rng, &running);
    let partition = rng.below(state.partitions as u64) as i32;
    let reassign = Step::Reassign(partition, replicas(rng));
    let restart_broker = |end, node| vec![Step::EndBroker(end, node), Step::StartBroker(node)];
    let restart_member = |end, member| vec![Step::EndMember(end, member), Step::StartMember(member)];

    let mut all = vec![
        restart_broker(end, node),
        restart_member(end, member),
        // A rolling update.
        running.iter().flat_map(|member| restart_member(End::Stop, *member)).collect(),
        vec![Step::EndMember(end, member)],
        vec![Step::RestartProducer(end)],
        vec![Step::WriteTooLarge],
        vec![Step::AbortTransaction],
        vec![Step::AddPartitions(pick(rng, &[2, 3]))],
        vec![Step::RecreateTopic],
        vec![Step::Reset],
    ];
    let absent = Vec::from_iter((1..=MOST_MEMBERS).filter(|member| !running.contains(member)));
    if !absent.is_empty() {
        all.push(vec![Step::StartMember(pick(rng, &absent))]);
    }
    if state.nodes > 1 {
        all.extend([
            vec![state.down.map_or(Step::EndBroker(end, node), Step::StartBroker)],
            // A rolling restart.
            nodes.iter().flat_map(|node| restart_broker(End::Stop, *node)).collect(),
            vec![Step::MoveGroupCoordinator],
            vec![Step::MoveTransactionCoordinator],
            vec![Step::MoveLeader(partition)],
            vec![reassign.clone()],
            vec![Step::EndBroker(end, node), reassign, Step::StartBroker(node)],
        ]);
    }
    all
}

/// Two or three of three brokers, in any order.
fn replicas(rng: &mut Rng) -> Vec<NodeId> {
    let mut left = vec![1, 2, 3];
    (0..pick(rng, &[2, 3])).map(|_| left.remove(rng.index(left.len()))).collect()
}

fn pick<T: Clone>(rng: &mut Rng, choices: &[T]) -> T {
    choices[rng.index(choices.len())].clone()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_schedule_is_possible_and_can_be_read_from_its_text() {
        for schedule in (0..1000).map(draw) {
            assert_eq!(schedule.to_string().parse::<Schedule>().unwrap(), schedule);
        }
    }

    #[test]
    fn three_hundred_seeds_cover_every_client_and_every_kind_of_step() {
        let schedules: Vec<Schedule> = (7000..7300).map(draw).collect();
        for client in Library::value_variants() {
            assert_eq!(schedules.iter().filter(|schedule| schedule.client == *client).count(), 60);
        }
        for kind in Step::of_each_kind(1, &[1]).iter().map(Step::kind) {
            let has_it = |schedule: &&Schedule| schedule.steps.iter().any(|step| step.kind() == kind);
            assert!(schedules.iter().filter(has_it).count() >= 10, "{kind}");
        }
    }
}
