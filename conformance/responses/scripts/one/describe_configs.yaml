# What topics, brokers, loggers, groups and subscriptions are configured with, and where each value comes from.
- step: A topic with a configuration of its own
  CreateTopics 7: {topics: [{name: t, numPartitions: 1, replicationFactor: 1, configs: [{name: segment.ms, value: "77"}]}], timeoutMs: 10000}
- step: All configurations of a topic
  DescribeConfigs all: {resources: [{resourceType: 2, resourceName: t}]}
- step: The same with synonyms
  DescribeConfigs all: {includeSynonyms: true, resources: [{resourceType: 2, resourceName: t}]}
- step: The same with documentation
  DescribeConfigs 3-4: {includeDocumentation: true, resources: [{resourceType: 2, resourceName: t}]}
- step: An empty list of names means all
  DescribeConfigs all: {resources: [{resourceType: 32, resourceName: g, configurationKeys: []}]}
- step: Null means all
  DescribeConfigs all: {resources: [{resourceType: 32, resourceName: g, configurationKeys: null}]}
- step: Only what is asked for, each once, and nothing that is unknown
  DescribeConfigs all: {resources: [{resourceType: 2, resourceName: t, configurationKeys: [segment.ms, segment.ms, no.such, log.roll.ms, Segment.ms]}]}
- step: The same topic twice has two answers
  deviation: broker.answers-once
  DescribeConfigs all:
    resources: [
      {resourceType: 2, resourceName: t, configurationKeys: [segment.ms]},
      {resourceType: 2, resourceName: t, configurationKeys: [segment.bytes]}
    ]
- step: Nothing is asked for
  DescribeConfigs all: {resources: []}
- step: A topic that is not there
  DescribeConfigs all: {resources: [{resourceType: 2, resourceName: none}]}
- step: A topic that cannot be there
  DescribeConfigs all: {resources: [{resourceType: 2, resourceName: "a b"}]}
- step: No topic has an empty name
  DescribeConfigs all: {resources: [{resourceType: 2, resourceName: ""}]}
- step: No topic is called by a dot
  DescribeConfigs all: {resources: [{resourceType: 2, resourceName: "."}]}
- step: Good and bad ones together
  DescribeConfigs all:
    resources: [
      {resourceType: 2, resourceName: none},
      {resourceType: 2, resourceName: t, configurationKeys: [segment.ms]},
      {resourceType: 4, resourceName: "1", configurationKeys: [node.id, broker.id, process.roles]},
      {resourceType: 4, resourceName: "7"},
      {resourceType: 32, resourceName: g, configurationKeys: [consumer.session.timeout.ms]}
    ]
- step: An unknown kind spoils the whole request
  DescribeConfigs all: {resources: [{resourceType: 2, resourceName: t, configurationKeys: [segment.ms]}, {resourceType: 99, resourceName: t}]}
- step: No kind is no kind
  DescribeConfigs all: {resources: [{resourceType: 0, resourceName: t}]}
- step: The id of a broker in other forms
  DescribeConfigs all:
    resources: [
      {resourceType: 4, resourceName: "01", configurationKeys: [node.id]},
      {resourceType: 4, resourceName: "-1", configurationKeys: [node.id]},
      {resourceType: 4, resourceName: " 1", configurationKeys: [node.id]},
      {resourceType: 4, resourceName: "1.0", configurationKeys: [node.id]},
      {resourceType: 4, resourceName: "99999999999", configurationKeys: [node.id]},
      {resourceType: 4, resourceName: one, configurationKeys: [node.id]}
    ]
- step: The id of a broker with a sign
  DescribeConfigs all: {resources: [{resourceType: 4, resourceName: "+1", configurationKeys: [node.id]}]}
- step: What is set for all brokers
  DescribeConfigs all: {includeSynonyms: true, resources: [{resourceType: 4, resourceName: ""}]}
- step: What is asked for by a topic's name is not a broker's
  DescribeConfigs all: {resources: [{resourceType: 4, resourceName: "1", configurationKeys: [retention.ms, segment.bytes]}]}
- step: What was given when the broker started
  DescribeConfigs all:
    includeSynonyms: true
    resources: [{resourceType: 4, resourceName: "1", configurationKeys: [log.retention.ms, log.retention.minutes, log.retention.hours]}]
- step: The loggers of another broker
  DescribeConfigs all: {resources: [{resourceType: 8, resourceName: "2"}]}
- step: The loggers of no broker
  DescribeConfigs all: {resources: [{resourceType: 8, resourceName: ""}]}
- step: The loggers of a broker that is no number
  DescribeConfigs all: {resources: [{resourceType: 8, resourceName: one}]}
- step: A logger that is not there
  DescribeConfigs all: {resources: [{resourceType: 8, resourceName: "1", configurationKeys: [no.such.Logger]}]}
- step: A group that nobody has configured
  DescribeConfigs all: {includeSynonyms: true, includeDocumentation: true, resources: [{resourceType: 32, resourceName: g}]}
- step: No group has an empty name
  DescribeConfigs all: {resources: [{resourceType: 32, resourceName: ""}]}
- step: A subscription that nobody has made
  DescribeConfigs all: {includeSynonyms: true, includeDocumentation: true, resources: [{resourceType: 16, resourceName: m}]}
- step: No subscription has an empty name
  DescribeConfigs all: {resources: [{resourceType: 16, resourceName: ""}]}

- step: The configurations of a broker for logs and their cleaning
  DescribeConfigs 4:
    includeSynonyms: true
    includeDocumentation: true
    resources:
    - resourceType: 4
      resourceName: "1"
      configurationKeys: [
          auto.create.topics.enable, compression.gzip.level, compression.lz4.level, compression.type, compression.zstd.level,
          default.replication.factor, delete.topic.enable, log.cleaner.backoff.ms, log.cleaner.dedupe.buffer.size, log.cleaner.delete.retention.ms,
          log.cleaner.enable, log.cleaner.io.buffer.load.factor, log.cleaner.io.buffer.size, log.cleaner.io.max.bytes.per.second,
          log.cleaner.max.compaction.lag.ms, log.cleaner.min.cleanable.ratio, log.cleaner.min.compaction.lag.ms, log.cleaner.threads,
          log.cleanup.policy, log.dir, log.dir.failure.timeout.ms, log.flush.interval.messages, log.flush.interval.ms,
          log.flush.offset.checkpoint.interval.ms, log.flush.scheduler.interval.ms, log.flush.start.offset.checkpoint.interval.ms,
          log.index.interval.bytes, log.index.size.max.bytes, log.local.retention.bytes, log.local.retention.ms,
          log.message.timestamp.after.max.ms, log.message.timestamp.before.max.ms, log.message.timestamp.type, log.preallocate,
          log.retention.bytes, log.retention.check.interval.ms, log.retention.hours, log.retention.minutes, log.retention.ms, log.roll.hours,
          log.roll.jitter.hours, log.roll.jitter.ms, log.roll.ms, log.segment.bytes, log.segment.delete.delay.ms, message.max.bytes,
          min.insync.replicas, num.partitions, num.recovery.threads.per.data.dir, unclean.leader.election.enable
      ]
- step: The configurations of a broker for groups and their offsets
  DescribeConfigs 4:
    includeSynonyms: true
    includeDocumentation: true
    resources:
    - resourceType: 4
      resourceName: "1"
      configurationKeys: [
          group.consumer.assignors, group.consumer.heartbeat.interval.ms, group.consumer.max.heartbeat.interval.ms,
          group.consumer.max.session.timeout.ms, group.consumer.max.size, group.consumer.migration.policy,
          group.consumer.min.heartbeat.interval.ms, group.consumer.min.session.timeout.ms, group.consumer.session.timeout.ms,
          group.coordinator.append.linger.ms, group.coordinator.rebalance.protocols, group.coordinator.threads, group.initial.rebalance.delay.ms,
          group.max.session.timeout.ms, group.max.size, group.min.session.timeout.ms, group.share.assignors, group.share.delivery.count.limit,
          group.share.heartbeat.interval.ms, group.share.max.heartbeat.interval.ms, group.share.max.record.lock.duration.ms,
          group.share.max.session.timeout.ms, group.share.max.share.sessions, group.share.max.size, group.share.min.heartbeat.interval.ms,
          group.share.min.record.lock.duration.ms, group.share.min.session.timeout.ms, group.share.partition.max.record.locks,
          group.share.record.lock.duration.ms, group.share.session.timeout.ms, group.streams.heartbeat.interval.ms,
          group.streams.max.heartbeat.interval.ms, group.streams.max.session.timeout.ms, group.streams.max.size,
          group.streams.max.standby.replicas, group.streams.min.heartbeat.interval.ms, group.streams.min.session.timeout.ms,
          group.streams.num.standby.replicas, group.streams.session.timeout.ms, offset.metadata.max.bytes, offsets.commit.timeout.ms,
          offsets.load.buffer.size, offsets.retention.check.interval.ms, offsets.retention.minutes, offsets.topic.compression.codec,
          offsets.topic.num.partitions, offsets.topic.replication.factor, offsets.topic.segment.bytes
      ]
- step: The configurations of a broker for share groups' and transactions' coordinators
  DescribeConfigs 4:
    includeSynonyms: true
    includeDocumentation: true
    resources:
    - resourceType: 4
      resourceName: "1"
      configurationKeys: [
          add.partitions.to.txn.retry.backoff.max.ms, add.partitions.to.txn.retry.backoff.ms, producer.id.expiration.check.interval.ms,
          producer.id.expiration.ms, producer.purgatory.purge.interval.requests, share.coordinator.append.linger.ms,
          share.coordinator.load.buffer.size, share.coordinator.snapshot.update.records.per.snapshot,
          share.coordinator.state.topic.compression.codec, share.coordinator.state.topic.min.isr, share.coordinator.state.topic.num.partitions,
          share.coordinator.state.topic.replication.factor, share.coordinator.state.topic.segment.bytes, share.coordinator.threads,
          share.coordinator.write.timeout.ms, share.fetch.purgatory.purge.interval.requests,
          transaction.abort.timed.out.transaction.cleanup.interval.ms, transaction.max.timeout.ms, transaction.partition.verification.enable,
          transaction.remove.expired.transaction.cleanup.interval.ms, transaction.state.log.load.buffer.size, transaction.state.log.min.isr,
          transaction.state.log.num.partitions, transaction.state.log.replication.factor, transaction.state.log.segment.bytes,
          transaction.two.phase.commit.enable, transactional.id.expiration.ms
      ]
- step: The configurations of a broker for TLS
  DescribeConfigs 4:
    includeSynonyms: true
    includeDocumentation: true
    resources:
    - resourceType: 4
      resourceName: "1"
      configurationKeys: [
          ssl.allow.dn.changes, ssl.allow.san.changes, ssl.cipher.suites, ssl.client.auth, ssl.enabled.protocols,
          ssl.endpoint.identification.algorithm, ssl.engine.factory.class, ssl.key.password, ssl.keymanager.algorithm,
          ssl.keystore.certificate.chain, ssl.keystore.key, ssl.keystore.location, ssl.keystore.password, ssl.keystore.type,
          ssl.principal.mapping.rules, ssl.protocol, ssl.provider, ssl.secure.random.implementation, ssl.trustmanager.algorithm,
          ssl.truststore.certificates, ssl.truststore.location, ssl.truststore.password, ssl.truststore.type
      ]
- step: The configurations of a broker for SASL
  DescribeConfigs 4:
    includeSynonyms: true
    includeDocumentation: true
    resources:
    - resourceType: 4
      resourceName: "1"
      configurationKeys: [
          connection.failed.authentication.delay.ms, connections.max.reauth.ms, delegation.token.expiry.check.interval.ms,
          delegation.token.expiry.time.ms, delegation.token.max.lifetime.ms, delegation.token.secret.key, principal.builder.class,
          sasl.client.callback.handler.class, sasl.enabled.mechanisms, sasl.jaas.config, sasl.kerberos.kinit.cmd,
          sasl.kerberos.min.time.before.relogin, sasl.kerberos.principal.to.local.rules, sasl.kerberos.service.name,
          sasl.kerberos.ticket.renew.jitter, sasl.kerberos.ticket.renew.window.factor, sasl.login.callback.handler.class, sasl.login.class,
          sasl.login.connect.timeout.ms, sasl.login.read.timeout.ms, sasl.login.refresh.buffer.seconds, sasl.login.refresh.min.period.seconds,
          sasl.login.refresh.window.factor, sasl.login.refresh.window.jitter, sasl.login.retry.backoff.max.ms, sasl.login.retry.backoff.ms,
          sasl.mechanism.controller.protocol, sasl.mechanism.inter.broker.protocol, sasl.oauthbearer.assertion.algorithm,
          sasl.oauthbearer.assertion.claim.aud, sasl.oauthbearer.assertion.claim.exp.seconds, sasl.oauthbearer.assertion.claim.iss,
          sasl.oauthbearer.assertion.claim.jti.include, sasl.oauthbearer.assertion.claim.nbf.seconds, sasl.oauthbearer.assertion.claim.sub,
          sasl.oauthbearer.assertion.file, sasl.oauthbearer.assertion.private.key.file, sasl.oauthbearer.assertion.private.key.passphrase,
          sasl.oauthbearer.assertion.template.file, sasl.oauthbearer.client.credentials.client.id,
          sasl.oauthbearer.client.credentials.client.secret, sasl.oauthbearer.clock.skew.seconds, sasl.oauthbearer.expected.audience,
          sasl.oauthbearer.expected.issuer, sasl.oauthbearer.jwks.endpoint.refresh.ms, sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms,
          sasl.oauthbearer.jwks.endpoint.retry.backoff.ms, sasl.oauthbearer.jwks.endpoint.url, sasl.oauthbearer.jwt.retriever.class,
          sasl.oauthbearer.jwt.validator.class, sasl.oauthbearer.scope, sasl.oauthbearer.scope.claim.name, sasl.oauthbearer.sub.claim.name,
          sasl.oauthbearer.token.endpoint.url, sasl.server.callback.handler.class, sasl.server.max.receive.size, security.inter.broker.protocol,
          security.providers
      ]
- step: The configurations of a broker for tiered storage
  DescribeConfigs 4:
    includeSynonyms: true
    includeDocumentation: true
    resources:
    - resourceType: 4
      resourceName: "1"
      configurationKeys: [
          remote.fetch.max.wait.ms, remote.list.offsets.request.timeout.ms, remote.log.index.file.cache.total.size.bytes,
          remote.log.manager.copier.thread.pool.size, remote.log.manager.copy.max.bytes.per.second, remote.log.manager.copy.quota.window.num,
          remote.log.manager.copy.quota.window.size.seconds, remote.log.manager.expiration.thread.pool.size,
          remote.log.manager.fetch.max.bytes.per.second, remote.log.manager.fetch.quota.window.num,
          remote.log.manager.fetch.quota.window.size.seconds, remote.log.manager.task.interval.ms, remote.log.manager.thread.pool.size,
          remote.log.metadata.custom.metadata.max.bytes, remote.log.metadata.manager.class.name, remote.log.metadata.manager.class.path,
          remote.log.metadata.manager.impl.prefix, remote.log.metadata.manager.listener.name, remote.log.reader.max.pending.tasks,
          remote.log.reader.threads, remote.log.storage.manager.class.name, remote.log.storage.manager.class.path,
          remote.log.storage.manager.impl.prefix, remote.log.storage.system.enable
      ]
- step: The configurations of a broker for nodes, controllers and the metadata log
  DescribeConfigs 4:
    includeSynonyms: true
    includeDocumentation: true
    resources:
    - resourceType: 4
      resourceName: "1"
      configurationKeys: [
          advertised.listeners, broker.heartbeat.interval.ms, broker.id, broker.rack, broker.session.timeout.ms, controlled.shutdown.enable,
          controller.listener.names, controller.quorum.append.linger.ms, controller.quorum.bootstrap.servers,
          controller.quorum.election.backoff.max.ms, controller.quorum.election.timeout.ms, controller.quorum.fetch.timeout.ms,
          controller.quorum.request.timeout.ms, controller.quorum.retry.backoff.ms, controller.quota.window.num,
          controller.quota.window.size.seconds, controller.socket.timeout.ms, early.start.listeners, initial.broker.registration.timeout.ms,
          inter.broker.listener.name, kafka.metrics.polling.interval.secs, kafka.metrics.reporters, leader.imbalance.check.interval.seconds,
          listener.security.protocol.map, metadata.log.dir, metadata.log.max.record.bytes.between.snapshots, metadata.log.max.snapshot.interval.ms,
          metadata.log.segment.bytes, metadata.log.segment.ms, metadata.max.idle.interval.ms, metadata.max.retention.bytes,
          metadata.max.retention.ms, node.id, process.roles
      ]
- step: The configurations of a broker for replication
  DescribeConfigs 4:
    includeSynonyms: true
    includeDocumentation: true
    resources:
    - resourceType: 4
      resourceName: "1"
      configurationKeys: [
          alter.log.dirs.replication.quota.window.num, alter.log.dirs.replication.quota.window.size.seconds, auto.leader.rebalance.enable,
          fetch.max.bytes, fetch.purgatory.purge.interval.requests, num.replica.alter.log.dirs.threads, num.replica.fetchers,
          replica.fetch.backoff.ms, replica.fetch.max.bytes, replica.fetch.min.bytes, replica.fetch.response.max.bytes, replica.fetch.wait.max.ms,
          replica.high.watermark.checkpoint.interval.ms, replica.lag.time.max.ms, replica.selector.class, replica.socket.receive.buffer.bytes,
          replica.socket.timeout.ms, replication.quota.window.num, replication.quota.window.size.seconds
      ]
- step: The configurations of a broker for connections, requests, quotas and metrics
  DescribeConfigs 4:
    includeSynonyms: true
    includeDocumentation: true
    resources:
    - resourceType: 4
      resourceName: "1"
      configurationKeys: [
          alter.config.policy.class.name, authorizer.class.name, background.threads, client.quota.callback.class, connections.max.idle.ms,
          create.topic.policy.class.name, delete.records.purgatory.purge.interval.requests, max.connection.creation.rate, max.connections,
          max.connections.per.ip, max.connections.per.ip.overrides, max.incremental.fetch.session.cache.slots, max.request.partition.size.limit,
          metric.reporters, metrics.num.samples, metrics.recording.level, metrics.sample.window.ms, num.io.threads, num.network.threads,
          queued.max.request.bytes, queued.max.requests, quota.window.num, quota.window.size.seconds, request.timeout.ms,
          socket.connection.setup.timeout.max.ms, socket.connection.setup.timeout.ms, socket.listen.backlog.size, socket.receive.buffer.bytes,
          socket.request.max.bytes, socket.send.buffer.bytes, telemetry.max.bytes
      ]
- step: The configurations of a broker that are newer than Kafka 4.1
  DescribeConfigs 4:
    includeSynonyms: true
    includeDocumentation: true
    resources:
    - resourceType: 4
      resourceName: "1"
      configurationKeys: [
          config.providers, controller.quorum.auto.join.enable, controller.quorum.fetch.max.bytes,
          controller.quorum.fetch.snapshot.max.bytes, cordoned.log.dirs, errors.deadletterqueue.auto.create.topics.enable,
          errors.deadletterqueue.topic.name.prefix, follower.fetch.last.tiered.offset.enable, group.consumer.assignment.interval.ms,
          group.consumer.max.assignment.interval.ms, group.consumer.min.assignment.interval.ms, group.coordinator.background.threads,
          group.coordinator.cached.buffer.max.bytes, group.share.assignment.interval.ms, group.share.max.assignment.interval.ms,
          group.share.max.delivery.count.limit, group.share.max.partition.max.record.locks, group.share.min.assignment.interval.ms,
          group.share.min.delivery.count.limit, group.share.min.partition.max.record.locks, group.streams.assignment.interval.ms,
          group.streams.assignors, group.streams.initial.rebalance.delay.ms, group.streams.max.assignment.interval.ms,
          group.streams.min.assignment.interval.ms, group.streams.rack.aware.assignment.tags,
          group.streams.topology.description.plugin.class, log.remote.copy.lag.bytes, log.remote.copy.lag.ms,
          max.decompressed.message.bytes, remote.log.manager.follower.thread.pool.size, sasl.oauthbearer.allow.unverified.audience,
          sasl.oauthbearer.allow.unverified.issuer, share.coordinator.cached.buffer.max.bytes]
