//! Each client's names for the settings and their values.

use super::{ACKS, AUTO_COMMIT, AUTO_STORE, IDEMPOTENCE, IN_FLIGHT, ISOLATION, RESET, RETRIES, TRANSACTIONAL_ID};

/// A client's name for a setting, the Java client's name, and pairs of the client's value and Java's value. If several
/// names or values mean the same, advice uses the first.
pub(super) type Translation = (&'static str, &'static str, &'static [(&'static str, &'static str)]);

/// For an option whose presence turns something off.
const DISABLES: &[(&str, &str)] = &[("true", "false"), ("", "false"), ("false", "true")];

pub(super) const LIBRDKAFKA: &[Translation] = &[
    (ACKS, ACKS, &[]),
    ("request.required.acks", ACKS, &[]),
    (RETRIES, RETRIES, &[]),
    ("message.send.max.retries", RETRIES, &[]),
    ("max.in.flight", IN_FLIGHT, &[]),
    (AUTO_STORE, AUTO_STORE, &[]),
    (
        RESET,
        RESET,
        &[
            ("earliest", "earliest"),
            ("smallest", "earliest"),
            ("beginning", "earliest"),
            ("latest", "latest"),
            ("largest", "latest"),
            ("end", "latest"),
            ("error", "none"),
        ],
    ),
];

pub(super) const FRANZ_GO: &[Translation] = &[
    ("RequiredAcks", ACKS, &[("AllISRAcks", "all"), ("LeaderAck", "1"), ("NoAck", "0")]),
    ("DisableIdempotentWrite", IDEMPOTENCE, DISABLES),
    ("RecordRetries", RETRIES, &[]),
    ("MaxProduceRequestsInflightPerBroker", IN_FLIGHT, &[]),
    ("TransactionalID", TRANSACTIONAL_ID, &[]),
    ("DisableAutoCommit", AUTO_COMMIT, DISABLES),
    ("GreedyAutoCommit", AUTO_STORE, &[("true", "true"), ("", "true")]),
    ("ConsumeResetOffset", RESET, &[("AtStart", "earliest"), ("AtEnd", "latest"), ("NoResetOffset", "none")]),
    ("ConsumeStartOffset", RESET, &[("AtStart", "earliest"), ("AtEnd", "latest"), ("NoResetOffset", "none")]),
    ("FetchIsolationLevel", ISOLATION, &[("ReadCommitted", "read_committed"), ("ReadUncommitted", "read_uncommitted")]),
];

pub(super) const SARAMA: &[Translation] = &[
    ("Producer.RequiredAcks", ACKS, &[("WaitForAll", "all"), ("WaitForLocal", "1"), ("NoResponse", "0")]),
    ("Producer.Idempotent", IDEMPOTENCE, &[]),
    ("Producer.Retry.Max", RETRIES, &[]),
    ("Net.MaxOpenRequests", IN_FLIGHT, &[]),
    ("Producer.Transaction.ID", TRANSACTIONAL_ID, &[]),
    ("Consumer.Offsets.AutoCommit.Enable", AUTO_COMMIT, &[]),
    (
        "Consumer.Offsets.Initial",
        RESET,
        &[("OffsetOldest", "earliest"), ("OffsetNewest", "latest"), ("-2", "earliest"), ("-1", "latest")],
    ),
    (
        "Consumer.IsolationLevel",
        ISOLATION,
        &[("ReadCommitted", "read_committed"), ("ReadUncommitted", "read_uncommitted")],
    ),
];

const MAX_ATTEMPTS: Translation = ("MaxAttempts", RETRIES, &[("1", "0"), ("0", "9")]);

pub(super) const KAFKA_GO: &[Translation] =
    &[("RequiredAcks", ACKS, &[("RequireAll", "all"), ("RequireOne", "1"), ("RequireNone", "0")]), MAX_ATTEMPTS];

/// Here `RequiredAcks` is an `int`, and `NewWriter` takes 0 for a missing value.
pub(super) const KAFKA_GO_CONFIG: &[Translation] = &[
    (
        "RequiredAcks",
        ACKS,
        &[("-1", "all"), ("0", "all"), ("RequireAll", "all"), ("RequireNone", "all"), ("1", "1"), ("RequireOne", "1")],
    ),
    MAX_ATTEMPTS,
];

pub(super) const KAFKA_PYTHON: &[Translation] = &[
    ("enable_idempotence", IDEMPOTENCE, &[]),
    ("max_in_flight_requests_per_connection", IN_FLIGHT, &[]),
    ("transactional_id", TRANSACTIONAL_ID, &[]),
    ("enable_auto_commit", AUTO_COMMIT, &[]),
    ("auto_offset_reset", RESET, &[]),
    ("isolation_level", ISOLATION, &[]),
];

pub(super) const KAFKAJS: &[Translation] = &[
    (ACKS, ACKS, &[("-1", "all")]),
    ("idempotent", IDEMPOTENCE, &[]),
    ("retry.retries", RETRIES, &[]),
    ("maxInFlightRequests", IN_FLIGHT, &[("null", "inf")]),
    ("transactionalId", TRANSACTIONAL_ID, &[]),
    ("autoCommit", AUTO_COMMIT, &[]),
    ("fromBeginning", RESET, &[("true", "earliest"), ("false", "latest")]),
    ("readUncommitted", ISOLATION, &[("false", "read_committed"), ("true", "read_uncommitted")]),
];
