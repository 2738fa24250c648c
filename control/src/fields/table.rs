//! The table of faults, conditions and their fields. docs/faults.md explains them to users.
//!
//! The checks of the JSON, `bellwether fault`, the page's form and the packages' calls all come from this table. To add
//! a fault:
//!
//! 1. Add a variant and a row here.
//! 2. Carry the variant out in `service/inject.rs`.
//! 3. Add a row to docs/faults.md.
//! 4. Rewrite the packages: `BELLWETHER_REWRITE=1 cargo test -p bellwether-control --lib fields::packages`.

use super::Type::{self, Api, Choice, Configs, ErrorCode, Flag, Millis, Number, Parties, Probability, Text, Topics};
use super::{Field, Form};
use crate::admin::MAX_RECORDS;

#[derive(Clone, Copy)]
pub(crate) enum Kind {
    Node(OnNode),
    Restart,
    Resume,
    Request(OnRequest),
    Registry(OnRequest),
    Access(OnAccess),
    Cluster(OnCluster),
}

#[derive(Clone, Copy)]
pub(crate) enum OnAccess {
    Credential,
    Permission,
}

#[derive(Clone, Copy)]
pub(crate) enum OnNode {
    Stop,
    Kill,
    Pause,
    Cut,
    DiskFull,
    DiskSlow,
}

#[derive(Clone, Copy)]
pub(crate) enum OnRequest {
    Error,
    Delay,
    Throttle,
    Drop,
    Hang,
    Count,
}

#[derive(Clone, Copy)]
pub(crate) enum OnCluster {
    Elect,
    MoveCoordinator,
    EndSession,
    Jump,
}

#[derive(Clone, Copy)]
pub(crate) enum Condition {
    Struck,
    Stable,
    Topic,
    InSync,
    Leader,
    Consumed,
    Ready,
}

pub(crate) static KINDS: &[(Kind, Form)] = &[
    (
        Kind::Node(OnNode::Stop),
        form("stop", "Shut a node down in an orderly way", "--node 2 --for 5s", &[WHICH_NODE, RACK, FOR]),
    ),
    (
        Kind::Node(OnNode::Kill),
        form(
            "kill",
            "Kill a node, as SIGKILL does",
            "--topic orders --lose-unflushed",
            &[WHICH_NODE, RACK, LOSSES, FOR],
        ),
    ),
    (
        Kind::Node(OnNode::Pause),
        form("pause", "Freeze a node, as SIGSTOP does", "--group billing --for 30s", &[WHICH_NODE, RACK, FOR]),
    ),
    (
        Kind::Node(OnNode::Cut),
        form(
            "cut",
            "Cut a node off from clients or from other nodes",
            "--node 1 --from 2,3 --direction out",
            &[WHICH_NODE, RACK, CUT, FOR],
        ),
    ),
    (
        Kind::Node(OnNode::DiskFull),
        form("disk-full", "Fail a node's writes for lack of space", "--topic orders", &[WHICH_NODE, RACK, FOR]),
    ),
    (
        Kind::Node(OnNode::DiskSlow),
        form(
            "disk-slow",
            "Slow down each write and flush of a node",
            "--node 1 --ms 200",
            &[SLOWNESS, WHICH_NODE, RACK, FOR],
        ),
    ),
    (
        Kind::Restart,
        form(
            "restart",
            "Stop a node if it runs, start it, and wait until it serves",
            "--node 2",
            &[WHICH_NODE, RESTART],
        ),
    ),
    (Kind::Resume, form("resume", "Let a paused node continue", "--node 2", &[WHICH_NODE])),
    (
        Kind::Request(OnRequest::Error),
        form(
            "error",
            "Respond to requests with an error",
            "--api Produce --error NOT_ENOUGH_REPLICAS --times 3",
            &[ERROR, WHEN, WHICH_REQUESTS, HOW_OFTEN, FOR],
        ),
    ),
    (
        Kind::Request(OnRequest::Delay),
        form(
            "delay",
            "Delay requests or their responses",
            "--api Fetch --ms 2s --probability 0.1 --seed 7",
            &[DELAY, WHEN, WHICH_REQUESTS, HOW_OFTEN, FOR],
        ),
    ),
    (
        Kind::Request(OnRequest::Throttle),
        form(
            "throttle",
            "Throttle clients, as a quota does",
            "--client-id importer --ms 500",
            &[DELAY, WHICH_REQUESTS, HOW_OFTEN, FOR],
        ),
    ),
    (
        Kind::Request(OnRequest::Drop),
        form(
            "drop",
            "Close the connection instead of responding",
            "--api OffsetCommit --when after --times 1",
            &[WHEN, WHICH_REQUESTS, HOW_OFTEN, FOR],
        ),
    ),
    (
        Kind::Request(OnRequest::Hang),
        form(
            "hang",
            "Never respond to requests",
            "--api Heartbeat --group billing",
            &[WHEN, WHICH_REQUESTS, HOW_OFTEN, FOR],
        ),
    ),
    (
        Kind::Request(OnRequest::Count),
        form(
            "count",
            "Count requests without changing them",
            "--api Produce --topic orders",
            &[WHICH_REQUESTS, HOW_OFTEN, FOR],
        ),
    ),
    (
        Kind::Registry(OnRequest::Error),
        form(
            "registry-error",
            "Make the Schema Registry respond with an error",
            "--subject orders-value --code 503 --times 3",
            &[CODE, WHEN, AT_REGISTRY, HOW_OFTEN, FOR],
        ),
    ),
    (
        Kind::Registry(OnRequest::Delay),
        form(
            "registry-delay",
            "Delay the Schema Registry's requests or responses",
            "--path /schemas/ids --ms 2s",
            &[DELAY, WHEN, AT_REGISTRY, HOW_OFTEN, FOR],
        ),
    ),
    (
        Kind::Registry(OnRequest::Drop),
        form(
            "registry-drop",
            "Make the Schema Registry close the connection instead of responding",
            "--method POST --when after --times 1",
            &[WHEN, AT_REGISTRY, HOW_OFTEN, FOR],
        ),
    ),
    (
        Kind::Access(OnAccess::Credential),
        form(
            "expire-credential",
            "End a user's SASL sessions, and refuse new logins",
            "--user app --for 5s",
            &[&[USER], FOR],
        ),
    ),
    (
        Kind::Access(OnAccess::Permission),
        form(
            "withdraw-permission",
            "Deny requests, as a missing ACL does",
            "--user app --topic orders --operation Write",
            &[PERMISSION, FOR],
        ),
    ),
    (
        Kind::Cluster(OnCluster::Elect),
        form("elect", "Move a partition's leadership", "--topic orders --leader 2", &[ELECT]),
    ),
    (
        Kind::Cluster(OnCluster::MoveCoordinator),
        form(
            "move-coordinator",
            "Move the coordinator of a group or a transactional id",
            "--group billing",
            &[MOVE_COORDINATOR],
        ),
    ),
    (
        Kind::Cluster(OnCluster::EndSession),
        form(
            "end-session",
            "End the sessions of a group's members, or of a broker",
            "--group billing --client-id worker-1",
            &[END_SESSION],
        ),
    ),
    (
        Kind::Cluster(OnCluster::Jump),
        form("jump", "Age records, group sessions, transactions, producers and committed offsets", "--ms 8d", &[JUMP]),
    ),
];

pub(crate) static WAITS: &[(Condition, Form)] = &[
    (Condition::Struck, form("struck", "A fault has been applied to requests", "--times 3", &[STRUCK, TIMEOUT])),
    (
        Condition::Stable,
        form(
            "stable",
            "A group is stable, and its members have their assignments",
            "--group billing --members 2",
            &[&[THE_GROUP, MEMBERS], TIMEOUT],
        ),
    ),
    (
        Condition::Topic,
        form("topic", "Every running node knows a topic and its leaders", "--topic orders", &[&[THE_TOPIC], TIMEOUT]),
    ),
    (
        Condition::InSync,
        form(
            "in-sync",
            "A topic's replicas are in sync",
            "--topic orders --replicas 2",
            &[&[THE_TOPIC, ANY_PARTITION, IN_SYNC], TIMEOUT],
        ),
    ),
    (
        Condition::Leader,
        form(
            "leader",
            "A topic has running leaders that every running node knows",
            "--topic orders --partition 0 --node 2",
            &[&[THE_TOPIC, ANY_PARTITION, LEADER], TIMEOUT],
        ),
    ),
    (
        Condition::Consumed,
        form(
            "consumed",
            "A group has committed everything in a topic",
            "--group billing --topic orders --timeout 1m",
            &[&[THE_GROUP, THE_TOPIC], TIMEOUT],
        ),
    ),
    (Condition::Ready, form("ready", "Nodes serve clients", "--node 2", &[READY, TIMEOUT])),
];

/// `POST /topics`.
pub static TOPIC: Form = form(
    "topic",
    "Create a topic, and wait until it is usable",
    "orders --partitions 6 --config min.insync.replicas=2",
    &[&[
        required("name", Text, "The topic's name"),
        optional("partitions", Number(1, MAX_PARTITIONS), "Number of partitions [default: 1]"),
        optional("replicas", Number(1, i16::MAX as u64), "Replication factor [default: one per broker, at most 3]"),
        optional("configs", Configs, "Topic configurations, under Kafka's names"),
    ]],
);

/// `POST /reset`.
pub static RESET: Form = form(
    "reset",
    "Clear all faults and empty the cluster; a proxy deletes nothing",
    "--topic orders:6 --topic payments",
    &[&[optional("topics", Topics, "Topics to create afterwards")]],
);

/// `GET /records`.
pub static RECORDS: Form = form(
    "records",
    "Show the last records of a partition, or all of a topic",
    "--topic orders --limit 5",
    &[
        &[
            THE_TOPIC,
            PARTITION,
            optional("limit", Number(1, MAX_RECORDS as u64), "Number of records [default: 20]"),
            optional("all", Flag, "Every record that a consumer with read_committed gets, whole, from all partitions"),
            optional("count", INDEX, "Wait until there are at least this many records [default: 0]"),
            optional("key", Text, "Only the records with exactly this key"),
            optional("contains", Text, "Only the records whose value, or its decoded JSON, contains this text"),
        ],
        TIMEOUT,
    ],
);

/// `POST /offsets`.
pub static OFFSETS: Form = form(
    "offsets",
    "Set the committed offsets of a group that has no members",
    "--group billing --topic orders --to earliest",
    &[&[
        THE_GROUP,
        THE_TOPIC,
        ANY_PARTITION,
        required("to", Text, "Where the group resumes: earliest, latest or an offset"),
        optional("share", Flag, "If the group does not exist, make it a share group"),
    ]],
);

/// `POST /points`.
pub static POINT: Form = form(
    "point",
    "Declare a point in the application at which a sweep may kill or pause it",
    "stored",
    &[&[required("name", Text, "What has just happened, in the same words in each run")]],
);

/// `GET /requests`.
pub static REQUESTS: Form = form(
    "requests",
    "Show the latest requests of clients",
    "--after 120",
    &[&[optional("after", Number(0, u64::MAX), "Only requests with a higher sequence number")]],
);

/// `GET /timeline`.
pub static TIMELINE: Form = form(
    "timeline",
    "Show the report for a failed test: its likely cause, topics, groups, refusals and the time line",
    "--since-ms 1767225600000",
    &[&[optional("since_ms", Number(0, u64::MAX), "When the test began, in ms since 1970 [default: the last reset]")]],
);

/// The most partitions that a controller creates at once.
pub(crate) const MAX_PARTITIONS: u64 = 10_000;
const MINUTE: u64 = 60_000;
const HOUR: u64 = 60 * MINUTE;
const DAY: u64 = 24 * HOUR;
/// A node id, a partition, or a number of members or replicas.
const INDEX: Type = Number(0, i32::MAX as u64);
const COUNT: Type = Number(1, u32::MAX as u64);

const THE_TOPIC: Field = required("topic", Text, "The topic");
const THE_GROUP: Field = required("group", Text, "The group");
const PARTITION: Field = optional("partition", INDEX, "The topic's partition [default: 0]");
const FOR: &[Field] = &[optional("for_ms", Millis(1, DAY), "End the fault after this time [default: when cleared]")];
const TIMEOUT: &[Field] = &[optional("timeout_ms", Millis(0, HOUR), "Stop waiting after this time [default: 10s]")];

const WHICH_NODE: &[Field] = &[
    optional("node", INDEX, "The node with this id [default: the only node]"),
    optional("topic", Text, "The leader of this topic's partition"),
    PARTITION,
    optional("group", Text, "The coordinator of this group"),
    optional("transactional_id", Text, "The coordinator of this transactional id"),
];
const RESTART: &[Field] = &[optional("timeout_ms", Millis(0, HOUR), "Stop waiting after this time [default: 30s]")];
const RACK: &[Field] = &[optional("rack", Text, "All nodes of this rack")];
const LOSSES: &[Field] = &[
    optional("lose_unflushed", Flag, "Lose what was not flushed, as in a power cut"),
    optional("lose_disk", Flag, "Lose the logs of all partitions, as with a replaced disk"),
];
const CUT: &[Field] = &[
    optional("from", Parties, "The other side: clients, nodes, all, or node ids [default: clients]"),
    optional("direction", Choice(&["both", "in", "out"]), "Which traffic of the node is cut [default: both]"),
];
const SLOWNESS: &[Field] = &[required("ms", Millis(1, MINUTE), "How long each write and each flush takes")];

const WHICH_REQUESTS: &[Field] = &[
    optional("api", Api, "Only this kind of request, such as Produce or OffsetCommit"),
    optional("client_id", Text, "Only requests with this client.id"),
    optional("topic", Text, "Only requests for this topic"),
    optional("partition", INDEX, "Only requests for this partition"),
    optional("group", Text, "Only requests for this group"),
    optional("transactional_id", Text, "Only requests with this transactional id"),
    optional("node", INDEX, "Only requests to this node"),
];
const AT_REGISTRY: &[Field] = &[
    optional("method", Choice(&["GET", "POST", "PUT", "DELETE"]), "Only requests with this HTTP method"),
    optional("subject", Text, "Only requests that name this subject"),
    optional("path", Text, "Only requests for this path or below it, such as /schemas/ids"),
];
const HOW_OFTEN: &[Field] = &[
    optional("times", COUNT, "End the fault once it has been applied to this many requests [default: no limit]"),
    optional("from_request", COUNT, "Start with the N-th matching request [default: 1]"),
    optional("probability", Probability, "Apply the fault to each matching request with this probability [default: 1]"),
    optional("seed", Number(0, u64::MAX), "Seed for the probability [default: 0]"),
];
const ERROR: &[Field] = &[required("error", ErrorCode, "Kafka's name or code of the error")];
const CODE: &[Field] =
    &[optional("code", Number(400, 59_999), "The registry's error code, or an HTTP status [default: 50001]")];
const DELAY: &[Field] = &[required("ms", Millis(1, HOUR), "How long each delay or throttle lasts")];
const WHEN: &[Field] =
    &[optional("when", Choice(&["before", "after"]), "Before or after the request takes effect [default: before]")];

const USER: Field = optional("user", Text, "Only this user [default: all clients]");
const OPERATIONS: &[&str] =
    &["Read", "Write", "Create", "Delete", "Alter", "Describe", "DescribeConfigs", "AlterConfigs"];
const PERMISSION: &[Field] = &[
    USER,
    optional("topic", Text, "Only on this topic"),
    optional("group", Text, "Only on this group"),
    optional("transactional_id", Text, "Only on this transactional id"),
    optional("operation", Choice(OPERATIONS), "Only this operation [default: all]"),
];

const ELECT: &[Field] = &[
    THE_TOPIC,
    PARTITION,
    optional("leader", INDEX, "The new leader [default: another replica]"),
    optional("unclean", Flag, "Elect a replica that is not in sync, which can lose records"),
];
const MOVE_COORDINATOR: &[Field] = &[
    optional("group", Text, "The group"),
    optional("transactional_id", Text, "The transactional id"),
    optional("to", INDEX, "The new coordinator [default: another node]"),
];
const END_SESSION: &[Field] = &[
    optional("group", Text, "The members of this group"),
    optional("member", Text, "Only the member with this member id or group.instance.id"),
    optional("client_id", Text, "Only the members with this client.id"),
    optional("node", INDEX, "The broker with this id"),
];
const JUMP: &[Field] = &[required("ms", Millis(1, 3650 * DAY), "How much time passes")];

const STRUCK: &[Field] = &[
    optional("fault", Number(1, u64::MAX), "The fault's id [default: the newest fault on requests]"),
    optional("times", COUNT, "Applied to at least this many requests [default: 1]"),
];
const MEMBERS: Field = optional("members", INDEX, "Exactly this many members [default: at least one]");
const ANY_PARTITION: Field = optional("partition", INDEX, "Only this partition [default: all]");
const IN_SYNC: Field = optional("replicas", INDEX, "Exactly this many replicas are in sync [default: all]");
const LEADER: Field = optional("node", INDEX, "The leader is this node");
const READY: &[Field] = &[optional("node", INDEX, "Only this node [default: all]")];

const fn form(
    name: &'static str,
    about: &'static str,
    example: &'static str,
    fields: &'static [&'static [Field]],
) -> Form {
    Form { name, about, example, fields }
}

const fn optional(name: &'static str, takes: Type, about: &'static str) -> Field {
    Field { name, about, takes, required: false }
}

const fn required(name: &'static str, takes: Type, about: &'static str) -> Field {
    Field { name, about, takes, required: true }
}
