//! What happens instead, for each configuration that has no effect here.

use super::{has_effect, of_listener};

/// Each consequence with its configurations. A name that ends with a dot stands for all that begin with it.
const CONSEQUENCES: &[(&str, &[&str])] = &[
    (
        "there is no ZooKeeper, so this broker is a cluster of its own, unless our image stands in for it",
        &["zookeeper."],
    ),
    ("there is no Kerberos", &["sasl.kerberos."]),
    (
        "TLS, logins and principals are those of Kafka's own classes, and a listener that needs another class does not start",
        &[
            "principal.builder.class",
            "sasl.client.callback.handler.class",
            "sasl.login.callback.handler.class",
            "sasl.login.class",
            "sasl.oauthbearer.jwt.",
            "security.providers",
            "ssl.engine.factory.class",
            "ssl.keymanager.algorithm",
            "ssl.protocol",
            "ssl.provider",
            "ssl.secure.random.implementation",
            "ssl.trustmanager.algorithm",
        ],
    ),
    ("a node gets its token with a client id and a secret", &["sasl.oauthbearer.assertion."]),
    (
        "a node asks the identity provider when a login needs it",
        &["sasl.login.", "sasl.oauthbearer.jwks.endpoint.retry."],
    ),
    ("a broker's listeners wait for the metadata, and a controller's do not", &["early.start.listeners"]),
    (
        "no policy refuses a topic or a configuration",
        &["alter.config.policy.class.name", "create.topic.policy.class.name"],
    ),
    ("quotas are those that Kafka's own callback finds", &["client.quota.callback.class"]),
    (
        "a share group is assigned at once, by the assignor simple",
        &[
            "group.share.assignment.",
            "group.share.assignor.",
            "group.share.assignors",
            "group.share.max.assignment.",
            "group.share.min.assignment.",
            "share.assignment.",
            "share.assignor.",
        ],
    ),
    (
        "there is no JVM, so share groups use the built-in coordinator and dead letters",
        &["group.share.dlq.", "group.share.persister."],
    ),
    (
        "a share coordinator appends each record at once and uncompressed, and takes its snapshots when it prunes",
        &["share.coordinator.append.", "share.coordinator.cold.", "share.coordinator.state.topic.compression.codec"],
    ),
    (
        "streams groups are not supported, so Kafka Streams must use the classic protocol",
        &["group.streams.", "streams."],
    ),
    (
        "there is no tiered storage, so records stay local until retention deletes them",
        &["follower.fetch.last.tiered.offset.enable", "local.", "log.local.", "log.remote.", "remote."],
    ),
    (
        "no metrics are reported or collected from clients; the control address serves the broker's",
        &["kafka.metrics.", "metric.reporters", "metrics.", "telemetry.max.bytes"],
    ),
    ("producers cannot use two-phase commit", &["transaction.two.phase.commit.enable"]),
    ("only stable versions of APIs and features are offered", &["unstable."]),
    (
        "a full index starts no new segment, so retention and compaction wait for segment.bytes or segment.ms",
        &["log.index.size.max.bytes", "segment.index.bytes"],
    ),
    ("batches that the broker compresses with LZ4 have its one level", &["compression.lz4.level"]),
    ("consumers of __consumer_offsets get uncompressed batches", &["offsets.topic.compression.codec"]),
    (
        "a consumer group gets its new assignment at the next heartbeat after a change",
        &[
            "consumer.assignment.interval.ms",
            "group.consumer.assignment.interval.ms",
            "group.consumer.max.assignment.interval.ms",
            "group.consumer.min.assignment.interval.ms",
        ],
    ),
    ("patterns are matched again when topics change, not by a timer", &["group.consumer.regex.refresh.interval.ms"]),
    ("an unclean election does not wait for a timer", &["unclean.leader.election.interval.ms"]),
    (
        "a broker that finds no controller keeps trying, and does not exit",
        &["initial.broker.registration.timeout.ms", "server.max.startup.time.ms"],
    ),
    ("followers get new records at once, however few", &["replica.fetch.min.bytes"]),
    (
        "records are written without a delay",
        &["controller.quorum.append.linger.ms", "group.coordinator.append.linger.ms"],
    ),
    ("the metadata log of an idle cluster does not grow", &["metadata.max.idle.interval.ms"]),
    ("new partitions are placed on this broker as on any other", &["cordoned.log.dirs"]),
    (
        "a node has one data directory, so no replica moves between directories",
        &["alter.log.dirs.", "num.replica.alter.log.dirs.threads", "replica.alter.log.dirs.io.max.bytes.per.second"],
    ),
    ("a broker whose directory has failed keeps running", &["log.dir.failure.timeout.ms"]),
    (
        "nodes use their own timeouts for connections to each other",
        &["controller.socket.timeout.ms", "replica.socket.timeout.ms", "socket.connection.setup."],
    ),
    (
        "the broker sizes its own threads, buffers and files, which changes no response",
        &[
            "background.threads",
            "consumer.assignor.offload.enable",
            "controller.performance.",
            "controller.quorum.fetch.max.bytes",
            "controller.quorum.fetch.snapshot.max.bytes",
            "delete.records.purgatory.",
            "fetch.purgatory.",
            "group.consumer.assignor.offload.enable",
            "group.coordinator.background.threads",
            "group.coordinator.cached.buffer.max.bytes",
            "group.coordinator.threads",
            "internal.metadata.",
            "log.cleaner.io.buffer.",
            "log.flush.offset.checkpoint.interval.ms",
            "log.flush.start.offset.checkpoint.interval.ms",
            "log.preallocate",
            "num.io.threads",
            "num.network.threads",
            "num.recovery.threads.per.data.dir",
            "num.replica.fetchers",
            "preallocate",
            "producer.purgatory.",
            "queued.max.requests",
            "replica.socket.receive.buffer.bytes",
            "share.coordinator.cached.",
            "share.coordinator.threads",
            "share.fetch.purgatory.",
            "socket.listen.backlog.size",
            "socket.receive.buffer.bytes",
            "socket.send.buffer.bytes",
        ],
    ),
];

/// The consequence of ignoring this topic, broker or group configuration. None if it has an effect, or is unknown.
pub(super) fn consequence(name: &str) -> Option<&'static str> {
    if has_effect(name) {
        return None;
    }
    if let Some(base) = of_listener(name) {
        return consequence(base.name).or(Some("the broker's own value applies to every listener"));
    }
    let matches = |listed: &&str| if listed.ends_with('.') { name.starts_with(listed) } else { name == *listed };
    let found = CONSEQUENCES.iter().find(|(_, names)| names.iter().any(matches));
    found.map(|(consequence, _)| *consequence)
}
