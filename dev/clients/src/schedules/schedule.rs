//! A schedule, and its text: the settings, one a line, and then the steps, one a line.

use std::fmt;
use std::str::FromStr;

use anyhow::{Context as _, ensure};
use bellwether_trace::NodeId;
use clap::ValueEnum;

use super::state::State;

/// The clients that work through schedules.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ValueEnum)]
pub(super) enum Library {
    Java,
    ConfluentKafka,
    FranzGo,
    Kafkajs,
    Aiokafka,
}

impl Library {
    pub(super) fn protocols(self) -> &'static [Protocol] {
        match self {
            Library::Kafkajs | Library::Aiokafka => &[Protocol::Eager],
            _ => Protocol::value_variants(),
        }
    }

    pub(super) fn memberships(self) -> &'static [Membership] {
        match self {
            Library::Kafkajs => &[Membership::Dynamic],
            _ => Membership::value_variants(),
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, ValueEnum)]
pub(super) enum Cluster {
    /// A restart or a reset deletes all topics and groups.
    OneNodeInMemory,
    OneNodeOnDisk,
    ThreeNodes,
}

impl Cluster {
    pub(super) fn nodes(self) -> NodeId {
        if self == Cluster::ThreeNodes { 3 } else { 1 }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, ValueEnum)]
pub(super) enum Protocol {
    /// The classic protocol, with an assignor that revokes all partitions in each rebalance.
    Eager,
    /// The classic protocol, with the cooperative sticky assignor.
    Cooperative,
    /// KIP-848.
    Consumer,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, ValueEnum)]
pub(super) enum Membership {
    Dynamic,
    Static,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, ValueEnum)]
pub(super) enum Producer {
    Idempotent,
    Transactional,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, ValueEnum)]
pub(super) enum Load {
    /// The producer writes only when a step says so.
    None,
    /// The producer also writes a few records five times a second.
    Steady,
}

/// How often the clients refresh their metadata if nothing fails.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ValueEnum)]
pub(super) enum MetadataAge {
    /// Five minutes in every library, which is longer than a schedule.
    Default,
    Short,
}

/// The word for a setting's value in the text.
pub(super) fn word(value: impl ValueEnum) -> String {
    value.to_possible_value().map(|value| value.get_name().to_owned()).unwrap_or_default()
}

/// How a process ends.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum End {
    /// A broker gets SIGTERM, and a client closes.
    Stop,
    /// SIGKILL.
    Kill,
}

/// What an operator or an application does. Only `Write` and `WaitForGroup` wait until the clients have dealt with the
/// earlier steps, so the effects of the other steps overlap.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Step {
    /// Writes batches until one is acknowledged completely.
    Write,
    /// Writes, and waits until the group is stable and has read the records.
    WaitForGroup,
    WriteTooLarge,
    AbortTransaction,
    RestartProducer(End),
    StartMember(i32),
    EndMember(End, i32),
    /// If the data was in memory, this also creates the topic again.
    StartBroker(NodeId),
    EndBroker(End, NodeId),
    MoveGroupCoordinator,
    MoveTransactionCoordinator,
    /// Moves the leader of this partition.
    MoveLeader(i32),
    /// Gives a partition these replicas. Waits until that is done, unless it needs a broker that is down.
    Reassign(i32, Vec<NodeId>),
    AddPartitions(i32),
    RecreateTopic,
    /// Empties a cluster in memory, as between two tests, and creates the topic again. Apache Kafka has no reset, so it
    /// is killed and started with a new disk.
    Reset,
}

impl Step {
    /// A step of each kind, with these numbers.
    pub(super) fn of_each_kind(number: i32, replicas: &[NodeId]) -> Vec<Step> {
        let mut steps = vec![Step::Write, Step::WaitForGroup, Step::WriteTooLarge, Step::AbortTransaction];
        for end in [End::Stop, End::Kill] {
            steps.extend([Step::RestartProducer(end), Step::EndMember(end, number), Step::EndBroker(end, number)]);
        }
        steps.extend([Step::StartMember(number), Step::StartBroker(number)]);
        steps.extend([Step::MoveGroupCoordinator, Step::MoveTransactionCoordinator, Step::MoveLeader(number)]);
        steps.extend([Step::Reassign(number, replicas.to_vec()), Step::AddPartitions(number)]);
        steps.extend([Step::RecreateTopic, Step::Reset]);
        steps
    }

    /// The step's text, with N for each number or list.
    pub(super) fn kind(&self) -> String {
        let has_digit = |word: &str| word.contains(|c: char| c.is_ascii_digit());
        self.to_string().split(' ').map(|word| if has_digit(word) { "N" } else { word }).collect::<Vec<_>>().join(" ")
    }
}

impl fmt::Display for Step {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Step::Write => write!(f, "write"),
            Step::WaitForGroup => write!(f, "wait for the group"),
            Step::WriteTooLarge => write!(f, "write a record that is too large"),
            Step::AbortTransaction => write!(f, "abort a transaction"),
            Step::RestartProducer(End::Stop) => write!(f, "restart the producer"),
            Step::RestartProducer(End::Kill) => write!(f, "kill and restart the producer"),
            Step::StartMember(member) => write!(f, "start member {member}"),
            Step::EndMember(End::Stop, member) => write!(f, "stop member {member}"),
            Step::EndMember(End::Kill, member) => write!(f, "kill member {member}"),
            Step::StartBroker(node) => write!(f, "start broker {node}"),
            Step::EndBroker(End::Stop, node) => write!(f, "stop broker {node}"),
            Step::EndBroker(End::Kill, node) => write!(f, "kill broker {node}"),
            Step::MoveGroupCoordinator => write!(f, "move the group coordinator"),
            Step::MoveTransactionCoordinator => write!(f, "move the transaction coordinator"),
            Step::MoveLeader(partition) => write!(f, "move the leader of partition {partition}"),
            Step::Reassign(partition, replicas) => {
                let replicas: Vec<String> = replicas.iter().map(NodeId::to_string).collect();
                write!(f, "reassign partition {partition} to brokers {}", replicas.join(","))
            }
            Step::AddPartitions(count) => write!(f, "add {count} partitions"),
            Step::RecreateTopic => write!(f, "delete and create the topic"),
            Step::Reset => write!(f, "reset the cluster"),
        }
    }
}

impl FromStr for Step {
    type Err = anyhow::Error;

    fn from_str(line: &str) -> anyhow::Result<Step> {
        let numbers: Vec<i32> = line.split([' ', ',']).filter_map(|word| word.parse().ok()).collect();
        let (first, others) = numbers.split_first().unwrap_or((&0, &[]));
        let step = Step::of_each_kind(*first, others).into_iter().find(|step| step.to_string() == line);
        step.with_context(|| format!("'{line}' is not a step"))
    }
}

/// One run of a client: a producer and a group share a topic, and the steps disturb them.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Schedule {
    pub(super) client: Library,
    pub(super) cluster: Cluster,
    pub(super) protocol: Protocol,
    pub(super) members: Membership,
    pub(super) producer: Producer,
    pub(super) load: Load,
    pub(super) metadata_age: MetadataAge,
    pub(super) steps: Vec<Step>,
}

impl Schedule {
    /// The name and the value of each setting, in the order of the text.
    pub(super) fn settings(&self) -> [(&'static str, String); 7] {
        [
            ("client", word(self.client)),
            ("cluster", word(self.cluster)),
            ("protocol", word(self.protocol)),
            ("members", word(self.members)),
            ("producer", word(self.producer)),
            ("load", word(self.load)),
            ("metadata-age", word(self.metadata_age)),
        ]
    }

    /// Fails if the client lacks a feature, or if a step is impossible after those before it.
    pub(super) fn check(&self) -> anyhow::Result<()> {
        let client = word(self.client);
        ensure!(self.client.protocols().contains(&self.protocol), "{client} lacks this protocol");
        ensure!(self.client.memberships().contains(&self.members), "{client} has no static members");
        let mut state = State::new(self);
        for (position, step) in (1..).zip(&self.steps) {
            ensure!(state.take(step), "step {position}, '{step}', is impossible at that point");
        }
        Ok(())
    }
}

impl fmt::Display for Schedule {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.settings().iter().try_for_each(|(name, value)| writeln!(f, "{name}: {value}"))?;
        writeln!(f)?;
        self.steps.iter().try_for_each(|step| writeln!(f, "{step}"))
    }
}

impl FromStr for Schedule {
    type Err = anyhow::Error;

    /// Skips empty lines, and those that start with `#`.
    fn from_str(text: &str) -> anyhow::Result<Schedule> {
        let mut lines = text.lines().map(str::trim).filter(|line| !line.is_empty() && !line.starts_with('#'));
        let schedule = Schedule {
            client: setting("client", lines.next())?,
            cluster: setting("cluster", lines.next())?,
            protocol: setting("protocol", lines.next())?,
            members: setting("members", lines.next())?,
            producer: setting("producer", lines.next())?,
            load: setting("load", lines.next())?,
            metadata_age: setting("metadata-age", lines.next())?,
            steps: lines.map(str::parse).collect::<anyhow::Result<_>>()?,
        };
        schedule.check()?;
        Ok(schedule)
    }
}

fn setting<T: ValueEnum>(name: &str, line: Option<&str>) -> anyhow::Result<T> {
    let line = line.unwrap_or_default();
    let found = T::value_variants().iter().find(|value| line == format!("{name}: {}", word(T::clone(value))));
    found.cloned().with_context(|| {
        let values: Vec<String> = T::value_variants().iter().cloned().map(word).collect();
        format!("expected '{name}: {}', found '{line}'", values.join("|"))
    })
}

#[cfg(test)]
pub(super) mod tests {
    use super::*;

    pub(in crate::schedules) const SETTINGS: &str = "client: java\ncluster: three-nodes\nprotocol: eager\n\
        members: dynamic\nproducer: idempotent\nload: steady\nmetadata-age: default\n\n";

    /// A schedule with [`SETTINGS`] and these steps.
    pub(in crate::schedules) fn with_steps(steps: &[&str]) -> Schedule {
        format!("{SETTINGS}{}", steps.join("\n")).parse().unwrap()
    }

    fn error_of(text: &str) -> String {
        text.parse::<Schedule>().unwrap_err().to_string()
    }

    #[test]
    fn the_text_has_settings_steps_and_comments() {
        let schedule = with_steps(&["# Why.", "kill broker 2", "reassign partition 0 to brokers 3,1"]);
        assert_eq!((schedule.client, schedule.cluster), (Library::Java, Cluster::ThreeNodes));
        assert_eq!(schedule.steps, [Step::EndBroker(End::Kill, 2), Step::Reassign(0, vec![3, 1])]);
        assert_eq!(schedule.steps[1].kind(), "reassign partition N to brokers N");
    }

    #[test]
    fn a_wrong_setting_is_reported_with_the_possible_values() {
        let error = error_of(&SETTINGS.replace("steady", "heavy"));
        assert_eq!(error, "expected 'load: none|steady', found 'load: heavy'");
    }

    #[test]
    fn an_unknown_step_is_refused() {
        assert_eq!(error_of(&format!("{SETTINGS}stop broker")), "'stop broker' is not a step");
    }

    #[test]
    fn an_impossible_step_is_refused() {
        let error = error_of(&format!("{SETTINGS}stop broker 1\nstop broker 2"));
        assert_eq!(error, "step 2, 'stop broker 2', is impossible at that point");
    }

    #[test]
    fn a_feature_that_the_client_lacks_is_refused() {
        let text = SETTINGS.replace("java", "kafkajs").replace("dynamic", "static");
        assert_eq!(error_of(&text), "kafkajs has no static members");
    }
}
