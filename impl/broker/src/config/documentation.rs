//! Documentation of the broker configurations.

/// The description of a broker configuration. `None` if it shares its meaning and unit with a topic configuration,
/// whose description then applies.
pub(super) fn words(name: &str) -> Option<&'static str> {
    DOCUMENTATION
        .iter()
        .find(|(known, _)| *known == name)
        .map(|(_, words)| *words)
        .or_else(|| super::security::words(name))
}

pub(super) const DOCUMENTATION: &[(&str, &str)] = &[
    (
        "add.partitions.to.txn.retry.backoff.max.ms",
        "How long a leader tries to add a partition while the previous transaction completes, in milliseconds.",
    ),
    (
        "add.partitions.to.txn.retry.backoff.ms",
        "The longest pause between attempts to add a partition to a transaction, in milliseconds.",
    ),
    ("advertised.listeners", "The addresses that clients are given, if they differ from `listeners`."),
    ("auto.create.topics.enable", "Whether a Metadata request may create a missing topic."),
    ("auto.leader.rebalance.enable", "Whether leadership regularly returns to the preferred leaders."),
    ("bellwether.answers.max.bytes", "Memory for records in responses that clients have not read yet, in bytes."),
    ("bellwether.cluster.id", "The id of the cluster, if it has none yet. By default it is random."),
    (
        "bellwether.connection.stall.ms",
        "How long a client may take to finish sending a request or to read a response, in milliseconds.",
    ),
    ("bellwether.kafka.version", "Offer only the APIs, versions and features of this release of Kafka, such as 3.9."),
    (
        "bellwether.memory.max.bytes",
        "Memory for the records of all nodes in this process that have no data directory, in bytes.",
    ),
    ("bellwether.racks", "The racks of the nodes in this process, which get them in turn. It overrides broker.rack."),
    ("bellwether.run.id", "The name of this run in its trace."),
    (
        "bellwether.short.waits",
        "Whether empty fetches return early and group members send heartbeats more often. `--embedded` turns it on.",
    ),
    ("broker.heartbeat.interval.ms", "How often a broker sends a heartbeat to the controller, in milliseconds."),
    ("bellwether.initial.controllers", "The first voters of a new dynamic quorum, as id@host:port:directory."),
    (
        "security.inter.broker.protocol",
        "The listener for traffic between brokers, unless `inter.broker.listener.name` is set.",
    ),
    ("broker.id", "An older name for `node.id`."),
    ("broker.rack", "The rack of this broker."),
    (
        "broker.session.timeout.ms",
        "How long the controller waits for a broker's heartbeat before it fences the broker, in milliseconds.",
    ),
    ("config.providers", "The names of the config providers that values may refer to."),
    ("connections.max.idle.ms", "How long a connection may be idle before it is closed, in milliseconds."),
    ("controlled.shutdown.enable", "Whether a broker hands its leaderships over before it stops."),
    ("controller.listener.names", "Which listeners belong to the controller."),
    ("controller.quorum.auto.join.enable", "Whether a controller adds itself to the voters of a dynamic quorum."),
    ("controller.quorum.bootstrap.servers", "Where to find the controllers, as host:port."),
    (
        "controller.quorum.election.backoff.max.ms",
        "The longest that a voter waits to stand after the leader has resigned, in milliseconds.",
    ),
    (
        "controller.quorum.election.timeout.ms",
        "How long a voter waits for an election to end, at least, in milliseconds.",
    ),
    (
        "controller.quorum.fetch.timeout.ms",
        "How long a voter goes without a response from the leader before it starts an election, in milliseconds.",
    ),
    (
        "controller.quorum.request.timeout.ms",
        "How long a node waits for the response to a request of the quorum, in milliseconds.",
    ),
    ("controller.quorum.retry.backoff.ms", "How long a controller waits before it repeats a request, in milliseconds."),
    ("controller.quorum.voters", "The controllers that vote, as id@host:port."),
    ("default.replication.factor", "How many replicas a new topic has, unless the request sets a number."),
    ("delete.topic.enable", "Whether topics can be deleted."),
    (
        "eligible.leader.replicas.version",
        "Whether partitions have eligible leader replicas (KIP-966): 0 or 1. UpdateFeatures overrides it for good.",
    ),
    ("fetch.max.bytes", "The largest response to a consumer's fetch, in bytes."),
    ("log.cleaner.backoff.ms", "How long the cleaner sleeps when no log needs cleaning, in milliseconds."),
    (
        "log.cleaner.dedupe.buffer.size",
        "Memory for the keys that the cleaner compares, over all its threads, in bytes.",
    ),
    ("log.cleaner.enable", "Whether topics with the `compact` policy are compacted."),
    ("log.cleaner.io.max.bytes.per.second", "How many bytes per second the cleaner may read, over all its threads."),
    ("log.cleaner.threads", "How many logs can be cleaned in parallel."),
    ("log.initial.task.delay.ms", "How long after its start the broker first applies retention, in milliseconds."),
    ("log.retention.check.interval.ms", "How often the broker applies retention, in milliseconds."),
    ("log.retention.hours", "How long records are kept, in hours; -1 means forever."),
    ("log.retention.minutes", "How long records are kept, in minutes; -1 means forever."),
    ("log.roll.hours", "The age at which a segment ends even if it is not full, in hours."),
    ("log.roll.jitter.hours", "How much earlier than its age limit a segment may end, at random, in hours."),
    ("metadata.log.dir", "Where a controller keeps the metadata log, if not in the data directory."),
    ("metadata.log.max.record.bytes.between.snapshots", "How many bytes of metadata records lead to a new snapshot."),
    (
        "metadata.log.max.snapshot.interval.ms",
        "How long a metadata record may stay outside a snapshot, in milliseconds; 0 for no limit.",
    ),
    ("metadata.log.segment.bytes", "The largest segment of the metadata log, in bytes."),
    ("metadata.log.segment.ms", "The longest time that a segment of the metadata log covers, in milliseconds."),
    (
        "metadata.max.retention.bytes",
        "The size above which the metadata log loses segments that a snapshot covers, in bytes.",
    ),
    (
        "metadata.max.retention.ms",
        "The age at which the metadata log loses segments that a snapshot covers, in milliseconds.",
    ),
    (
        "producer.id.expiration.check.interval.ms",
        "How often the broker looks for idempotent producers that have expired, in milliseconds.",
    ),
    (
        "producer.id.expiration.ms",
        "How long an idempotent producer may be silent before it is forgotten, in milliseconds.",
    ),
    (
        "group.consumer.heartbeat.interval.ms",
        "How often members of consumer groups send heartbeats (KIP-848), in milliseconds.",
    ),
    ("group.consumer.assignors", "The assignors that members of consumer groups may request, the default first."),
    ("group.consumer.max.heartbeat.interval.ms", "The longest heartbeat interval for a group, in milliseconds."),
    ("group.consumer.max.session.timeout.ms", "The longest session timeout for a consumer group, in milliseconds."),
    ("group.consumer.min.heartbeat.interval.ms", "The shortest heartbeat interval for a group, in milliseconds."),
    ("group.consumer.min.session.timeout.ms", "The shortest session timeout for a consumer group, in milliseconds."),
    (
        "group.coordinator.rebalance.protocols",
        "The protocols that groups may use: `classic`, and `consumer` (KIP-848).",
    ),
    ("group.consumer.max.size", "How many members a consumer group may have."),
    (
        "group.consumer.migration.policy",
        "Which groups may switch between the classic protocol and KIP-848's while they have members.",
    ),
    (
        "group.consumer.session.timeout.ms",
        "How long a member of a consumer group may be silent before it is removed, in milliseconds.",
    ),
    (
        "group.initial.rebalance.delay.ms",
        "How long an empty group waits for more members before its first generation, in milliseconds.",
    ),
    (
        "group.max.session.timeout.ms",
        "The longest session timeout that a member of a classic group may request, in milliseconds.",
    ),
    (
        "errors.deadletterqueue.auto.create.topics.enable",
        "Whether a share group's dead-letter topic is created if it does not exist.",
    ),
    ("errors.deadletterqueue.topic.name.prefix", "What the name of every dead-letter topic must begin with."),
    ("group.share.delivery.count.limit", "How often a share group delivers a record before it archives it."),
    ("group.share.enable", "With `--kafka-version` 4.1 or 4.2, turns share groups on although `share.version` is 0."),
    ("group.share.heartbeat.interval.ms", "How often members of share groups send heartbeats, in milliseconds."),
    (
        "group.share.initialize.retry.interval.ms",
        "How long a group coordinator waits for share coordinators, in milliseconds.",
    ),
    ("group.share.max.delivery.count.limit", "The highest delivery limit for a share group."),
    ("group.share.max.heartbeat.interval.ms", "The longest heartbeat interval for a share group, in milliseconds."),
    (
        "group.share.max.partition.max.record.locks",
        "The most records of a partition that a share group may have in flight.",
    ),
    ("group.share.max.record.lock.duration.ms", "The longest lock for a share group, in milliseconds."),
    ("group.share.max.session.timeout.ms", "The longest session timeout for a share group, in milliseconds."),
    ("group.share.max.share.sessions", "How many share sessions a broker keeps."),
    ("group.share.max.size", "How many members a share group may have."),
    ("group.share.min.delivery.count.limit", "The lowest delivery limit for a share group."),
    ("group.share.min.heartbeat.interval.ms", "The shortest heartbeat interval for a share group, in milliseconds."),
    (
        "group.share.min.partition.max.record.locks",
        "The lowest value for a share group's share.partition.max.record.locks.",
    ),
    ("group.share.min.record.lock.duration.ms", "The shortest lock for a share group, in milliseconds."),
    ("group.share.min.session.timeout.ms", "The shortest session timeout for a share group, in milliseconds."),
    ("group.share.partition.max.record.locks", "How many records of a partition a share group has in flight."),
    (
        "group.share.record.lock.duration.ms",
        "How long a record is locked for the member that fetched it, in milliseconds.",
    ),
    ("group.share.session.timeout.ms", "How long a member of a share group may be silent, in milliseconds."),
    ("share.coordinator.load.buffer.size", "How many bytes a share coordinator reads at a time while it loads."),
    (
        "share.coordinator.snapshot.update.records.per.snapshot",
        "After how many updates a partition's whole state is written.",
    ),
    ("share.coordinator.state.topic.min.isr", "The min.insync.replicas that `__share_group_state` is created with."),
    ("share.coordinator.state.topic.num.partitions", "How many partitions `__share_group_state` is created with."),
    (
        "share.coordinator.state.topic.prune.interval.ms",
        "How often outdated records of `__share_group_state` are deleted, in milliseconds.",
    ),
    (
        "share.coordinator.state.topic.replication.factor",
        "How many replicas `__share_group_state` is created with; if not set, no more than there are brokers.",
    ),
    ("share.coordinator.state.topic.segment.bytes", "The segment size of `__share_group_state`, in bytes."),
    ("share.coordinator.write.timeout.ms", "How long a share coordinator waits for a commit, in milliseconds."),
    ("follower.replication.throttled.rate", "How many bytes a second throttled followers may copy."),
    ("leader.replication.throttled.rate", "How many bytes a second leaders may send to throttled replicas."),
    ("replication.quota.window.num", "Over how many windows the rate of throttled replication is measured."),
    ("replication.quota.window.size.seconds", "The length of each such window, in seconds."),
    ("max.connection.creation.rate", "How many new connections are served in a second."),
    ("group.max.size", "How many members a classic group may have."),
    (
        "group.min.session.timeout.ms",
        "The shortest session timeout that a member of a classic group may request, in milliseconds.",
    ),
    ("inter.broker.listener.name", "The listener that brokers use to connect to each other."),
    (
        "leader.imbalance.check.interval.seconds",
        "How often the controller checks whether preferred leaders lead, in seconds.",
    ),
    (
        "listener.security.protocol.map",
        "The security protocol of each listener: PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL.",
    ),
    ("listeners", "The addresses that this node listens on, as NAME://host:port."),
    ("log.dir", "An older name for `log.dirs`."),
    ("log.dirs", "The directory for logs; if it is not set, they are kept in memory."),
    ("max.connections", "How many connections may be open; further ones wait."),
    ("max.connections.per.ip", "How many connections from one address may be open; further ones are closed."),
    ("max.connections.per.ip.overrides", "Values of `max.connections.per.ip` for single addresses, as host:count."),
    ("max.incremental.fetch.session.cache.slots", "How many fetch sessions the broker keeps for consumers (KIP-227)."),
    ("max.request.partition.size.limit", "How many partitions a DescribeTopicPartitions response may contain."),
    ("node.id", "The id of this node."),
    ("num.partitions", "How many partitions a new topic has, unless the request sets a number."),
    ("offset.metadata.max.bytes", "The longest text that may be committed with an offset, in characters."),
    ("offsets.commit.timeout.ms", "How long a coordinator waits for its records to be replicated, in milliseconds."),
    ("offsets.retention.check.interval.ms", "How often coordinators look for expired offsets, in milliseconds."),
    (
        "offsets.retention.minutes",
        "How long offsets are kept once their group is empty or not subscribed to their topic, in minutes.",
    ),
    ("offsets.load.buffer.size", "How many bytes a group coordinator reads at a time while it loads."),
    ("offsets.topic.num.partitions", "How many partitions `__consumer_offsets` is created with."),
    (
        "offsets.topic.replication.factor",
        "How many replicas `__consumer_offsets` is created with; if not set, no more than there are brokers.",
    ),
    ("offsets.topic.segment.bytes", "The segment size of `__consumer_offsets`, in bytes."),
    ("process.roles", "Whether this node is a broker, a controller or both."),
    (
        "queued.max.request.bytes",
        "Memory for requests that are being received or await their response, in bytes; -1 means 32 MiB.",
    ),
    ("replica.fetch.backoff.ms", "How long a follower waits after a failed fetch, in milliseconds."),
    ("replica.fetch.max.bytes", "How many bytes a follower requests per partition."),
    ("replica.fetch.response.max.bytes", "How many bytes a follower requests per fetch, over all partitions."),
    ("replica.fetch.wait.max.ms", "How long a follower's fetch waits for records, in milliseconds."),
    (
        "replica.high.watermark.checkpoint.interval.ms",
        "How often the high watermarks are written to disk, in milliseconds.",
    ),
    (
        "replica.lag.time.max.ms",
        "How long a follower may lag behind its leader before it leaves the ISR, in milliseconds.",
    ),
    ("replica.selector.class", "How the replica that a consumer reads from is chosen (KIP-392)."),
    (
        "request.timeout.ms",
        "How long a broker waits for other brokers' responses about transactions and share groups, in milliseconds.",
    ),
    ("socket.request.max.bytes", "The largest request that the broker accepts, in bytes."),
    (
        "transaction.abort.timed.out.transaction.cleanup.interval.ms",
        "How often coordinators look for transactions that have timed out, in milliseconds.",
    ),
    ("transaction.max.timeout.ms", "The longest transaction timeout that a producer may ask for, in milliseconds."),
    (
        "transaction.partition.verification.enable",
        "Whether a leader checks that a producer has added the partition to its transaction.",
    ),
    (
        "transaction.remove.expired.transaction.cleanup.interval.ms",
        "How often coordinators look for expired transactional ids, in milliseconds.",
    ),
    (
        "transaction.state.log.load.buffer.size",
        "How many bytes a transaction coordinator reads at a time while it loads.",
    ),
    ("transaction.state.log.min.isr", "The min.insync.replicas that `__transaction_state` is created with."),
    ("transaction.state.log.num.partitions", "How many partitions `__transaction_state` is created with."),
    (
        "transaction.state.log.replication.factor",
        "How many replicas `__transaction_state` is created with; if not set, no more than there are brokers.",
    ),
    ("transaction.state.log.segment.bytes", "The segment size of `__transaction_state`, in bytes."),
    (
        "transactional.id.expiration.ms",
        "How long a transactional id is kept after its last transaction, in milliseconds.",
    ),
];
