//! The keys of bounds as users meet them: their meanings, which of them are faults, and Kafka's names for them.

use std::collections::BTreeMap;

use serde::Serialize;

use crate::bound::Value;
use crate::check::MODELS;
use crate::{groups, quorum, replication, shares, transactions};

/// A key of a bound.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Key {
    /// Its name.
    pub key: &'static str,
    /// Its value in a custom bound that does not set it.
    pub default: Value,
    /// What it means.
    pub meaning: &'static str,
    /// The fault that it allows, if it does.
    pub fault: Option<&'static str>,
    /// Kafka's setting that can be given instead.
    pub setting: Option<&'static str>,
}

/// A key, the fault that it allows (or nothing), and its meaning.
type Row = (&'static str, &'static str, &'static str);

const REPLICATION: &[Row] = &[
    ("brokers", "", "replicas of the partition, all in sync at first"),
    ("records", "", "records that producers send"),
    ("batch", "", "most records in a batch"),
    ("acks0", "", "producers may use acks=0"),
    ("acks1", "", "producers may use acks=1"),
    ("acks-all", "", "producers may use acks=all"),
    ("reads", "", "consumers read"),
    ("min-isr", "", "fewest in-sync replicas with which records are committed"),
    ("unclean", "", "a replica outside the ISR may be elected"),
    ("elr", "", "eligible leader replicas are on (KIP-966)"),
    ("crashes", "crashes", "brokers that crash, and restart"),
    ("lossy", "lost disk writes", "crashes, of those, that lose unflushed records"),
    ("stops", "clean stops", "brokers that stop cleanly without handing over their partitions"),
    ("fences", "expired sessions", "running brokers whose session with the controller expires"),
    ("shrinks", "slow followers", "followers that a leader drops from the ISR"),
    ("elections", "requested elections", "elections while the leader is well, such as of the preferred leader"),
    ("retries", "", "requests that wait again for a batch that the leader has"),
    ("spares", "", "further brokers that can become replicas"),
    ("shutdowns", "controlled shutdowns", "brokers that hand over their partitions, and stop"),
    ("reassigns", "reassignments", "reassignments, each of which adds, removes or replaces one replica"),
    ("configures", "changes of min.insync.replicas", "changes of min.insync.replicas"),
    ("forced", "", "a requested election may be unclean if there is no leader"),
    ("producers", "", "producers: 1 or 2"),
    ("idempotent", "", "producers number their batches (KIP-98)"),
    ("in-flight", "", "most batches that a producer has sent without a response"),
    ("resends", "resent batches", "batches that a producer sends again"),
    ("flights", "", "fetches that a follower may have in flight, each to another leader"),
    ("loss", "lost fetches", "fetches and their responses may be lost"),
    ("consumers", "", "consumers whose position is tracked: 0 or 1"),
    ("follower-reads", "", "consumers may read from followers (KIP-392)"),
    ("stale", "late fetches", "fetches, or responses, that arrive after the follower has sent a newer one"),
    ("beats", "late heartbeats", "heartbeats that arrive after their broker has crashed"),
    ("orphans", "fetches of crashed followers", "fetches that arrive after their follower has crashed"),
    ("copies", "repeated ISR changes", "AlterPartition requests of which a second copy arrives late"),
    ("late-reads", "logs that change during a response", "a response's records are read only when it is sent"),
    ("deletes", "", "replicas delete old records"),
];

const GROUPS: &[Row] = &[
    ("consumer", "", "the protocol of KIP-848, instead of the classic one"),
    ("members", "", "clients: at most 3"),
    ("instances", "", "clients that share one instance id (KIP-345): 0 or 2"),
    ("partitions", "", "partitions: 1 or 2"),
    ("records", "", "records in each partition: at most 2; with 0 there are no offsets"),
    ("commit-first", "", "clients commit before they process a record, instead of after"),
    ("orderly", "", "clients finish their work on a partition before they give it up"),
    ("uncommitted", "", "most batches that the coordinator has appended and not committed: 1 or 2"),
    ("joins", "", "times that a client decides to join"),
    ("leaves", "clients that leave", "times that a client leaves"),
    ("crashes", "crashes", "clients that stop for good, without notice"),
    ("expiries", "expired sessions", "running clients that the coordinator removes"),
    ("timeouts", "classic rebalance timeouts", "rebalances of the classic protocol that time out"),
    ("failovers", "coordinator failovers", "times that the coordinator moves to another broker"),
    ("lost", "lost responses", "responses that are lost"),
    ("late", "late requests", "requests that arrive after their client has given them up"),
    ("retention", "expired offsets", "times that the offsets of an empty group expire"),
];

const TRANSACTIONS: &[Row] = &[
    ("older", "", "the protocol before KIP-890"),
    ("inputs", "", "input records, each processed in its own transaction: 1 to 3"),
    ("overlaps", "zombies", "processes that start while another one is running"),
    ("crashes", "crashes", "processes that stop without notice"),
    ("aborts", "aborts", "transactions that their producer aborts"),
    ("timeouts", "timeouts", "transactions that the coordinator aborts because they take too long"),
    ("failovers", "coordinator failovers", "times that the coordinator moves to another broker"),
    ("late", "late messages", "messages that arrive after their sender has given them up"),
    ("expiries", "forgotten producers", "times that a partition forgets the producer"),
    ("reads", "", "a consumer with read_committed reads the output"),
];

const QUORUM: &[Row] = &[
    ("voters", "", "voters at the start"),
    ("observers", "", "further controllers, which can become voters"),
    ("static", "", "the voters have no directory ids, as with controller.quorum.voters"),
    ("pre-vote", "", "elections begin with pre-votes (KIP-996)"),
    ("fetches", "", "replicas fetch; otherwise there are only elections"),
    ("elections", "", "times that a node becomes a candidate, including the first"),
    ("records", "", "decisions that active controllers make"),
    ("changes", "changes of voters", "voters that are added or removed"),
    ("snapshots", "", "snapshots that nodes take"),
    ("resigns", "resignations", "leaders that resign although they are voters"),
    ("crashes", "crashes", "nodes that crash, lose any unflushed records, and restart"),
    ("wipe", "lost disks", "one node may lose its disk"),
    ("lost", "lost answers", "answers that are lost; any number of requests may be"),
    ("late", "late messages", "requests or answers that arrive late"),
    ("stops", "nodes that stop for good", "nodes that stop for good"),
    ("cuts", "cut links", "links that fail for good in one direction"),
];

const SHARES: &[Row] = &[
    ("members", "", "members: 1 or 2"),
    ("records", "", "records in the partition: 1 to 4"),
    ("batch", "", "records in a batch of the log"),
    ("limit", "", "most deliveries of a record"),
    ("window", "", "most records in flight, from the start offset on: 1 to 4"),
    ("writes", "", "most writes in flight to the share coordinator: 1 to 4"),
    ("latest", "", "the group starts at the end of a log that is still growing"),
    ("added", "", "with latest: the partition is added to a topic that the group already reads"),
    ("transactional", "", "one record is in a transaction, and the group uses read_committed"),
    ("releases", "released records", "records that members release"),
    ("rejects", "rejected records", "records that members reject"),
    ("renews", "", "locks that members renew"),
    ("expiries", "expired locks", "locks that expire while their member still works on the record"),
    ("closes", "share sessions that end", "members that leave or crash, and come back"),
    ("elections", "leader changes", "times that the other broker becomes the leader"),
    ("reloads", "dropped states", "times that a leader without share sessions drops its state"),
    ("failures", "failed writes", "writes that fail, before or after they are stored"),
    ("late", "repeated writes", "writes of which a second copy arrives late"),
    ("resets", "offset resets", "resets of the start offset"),
    ("deletions", "deleted records", "times that the start of the log moves"),
    ("late-timers", "cancelled timers that run", "a lock's timer may run after it was cancelled"),
    ("late-releases", "repeated releases", "a copy of each release may arrive late"),
    ("late-initialize", "repeated initialisations", "a copy of InitializeShareGroupState may arrive late"),
];

/// Kafka's settings, the key of each, and the values that mean true and false if these are not Kafka's own.
const SETTINGS: &[(&str, &str, &[&str], &[&str])] = &[
    ("replication.factor", "brokers", &[], &[]),
    ("default.replication.factor", "brokers", &[], &[]),
    ("min.insync.replicas", "min-isr", &[], &[]),
    ("unclean.leader.election.enable", "unclean", &[], &[]),
    ("enable.idempotence", "idempotent", &[], &[]),
    ("max.in.flight.requests.per.connection", "in-flight", &[], &[]),
    ("acks", "acks0", &["0"], &["1", "all", "-1"]),
    ("acks", "acks1", &["1"], &["0", "all", "-1"]),
    ("acks", "acks-all", &["all", "-1"], &["0", "1"]),
    ("eligible.leader.replicas.version", "elr", &["1"], &["0"]),
    ("group.protocol", "consumer", &["consumer"], &["classic"]),
    ("transaction.version", "older", &["0", "1"], &["2"]),
    ("share.delivery.count.limit", "limit", &[], &[]),
    ("share.partition.max.record.locks", "window", &[], &[]),
    ("share.auto.offset.reset", "latest", &["latest"], &["earliest"]),
];

fn table(model: &str) -> Option<(&'static [Row], BTreeMap<&'static str, Value>)> {
    match model {
        replication::NAME => Some((REPLICATION, replication::scopes::BASE.values())),
        groups::NAME => Some((GROUPS, groups::scopes::BASE.values())),
        transactions::NAME => Some((TRANSACTIONS, transactions::scopes::BASE.values())),
        quorum::NAME => Some((QUORUM, quorum::scopes::BASE.values())),
        shares::NAME => Some((SHARES, shares::scopes::BASE.values())),
        _ => None,
    }
}

/// The keys of a model; none if there is no such model.
pub fn keys(model: &str) -> Vec<Key> {
    let (rows, defaults) = table(model).unwrap_or_default();
    let key = |&(key, fault, meaning): &Row| Key {
        key,
        default: defaults[key],
        meaning,
        fault: Some(fault).filter(|fault| !fault.is_empty()),
        setting: SETTINGS.iter().find(|setting| setting.1 == key).map(|setting| setting.0),
    };
    rows.iter().map(key).collect()
}

/// The defaults of the model that has exactly these keys.
pub(crate) fn defaults(values: &BTreeMap<&'static str, Value>) -> Option<BTreeMap<&'static str, Value>> {
    MODELS.iter().filter_map(|model| Some(table(model)?.1)).find(|defaults| defaults.keys().eq(values.keys()))
}

/// The kinds of faults that none of these bounds of a model allows.
pub(crate) fn unexplored(model: &str, bounds: &[&BTreeMap<&'static str, Value>]) -> Vec<&'static str> {
    let allows = |bound: &BTreeMap<_, Value>, key| {
        // Only a crash can lose records, and only a crash leaves a heartbeat or a fetch behind.
        let needs_crash = model == replication::NAME && ["lossy", "beats", "orphans"].contains(&key);
        bound[key].is_set() && (!needs_crash || bound["crashes"].is_set())
    };
    let missing = |key: &Key| !bounds.iter().any(|bound| allows(bound, key.key));
    keys(model).into_iter().filter(missing).filter_map(|key| key.fault).collect()
}

/// A bound as users write it, with the models' own keys. An empty value turns a switch on.
pub(crate) fn translated(written: &[(String, String)]) -> Result<Vec<(String, String)>, String> {
    let mut own = Vec::new();
    for (name, value) in written {
        let (name, value) = (name.to_lowercase(), value.to_lowercase());
        let mut settings: Vec<_> = SETTINGS.iter().filter(|setting| setting.0 == name).copied().collect();
        if settings.is_empty() {
            settings.push((&name, &name, &[], &[]));
        }
        for (_, key, on, off) in settings {
            let is_count = |known: Key| known.key == key && matches!(known.default, Value::Count(_));
            let value = match value.as_str() {
                value if on.contains(&value) => "true",
                value if off.contains(&value) => "false",
                _ if !on.is_empty() => {
                    return Err(format!("{name}: '{value}' is none of {}", [on, off].concat().join(", ")));
                }
                "" if MODELS.iter().copied().flat_map(keys).any(is_count) => {
                    return Err(format!("{name} needs a number, as in {name}=1"));
                }
                "" => "true",
                value => value,
            };
            own.push((key.to_owned(), value.to_owned()));
        }
    }
    Ok(own)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::bound::{Scope, line};
    use crate::checked::{Checked, for_model};
    use crate::kafka::Protocol;

    fn pasted(text: &str) -> Result<Vec<(String, String)>, String> {
        let pair =
            |word: &str| word.split_once('=').map_or((word.into(), String::new()), |(k, v)| (k.into(), v.into()));
        translated(&text.split(' ').map(pair).collect::<Vec<_>>())
    }

    #[test]
    fn every_key_has_a_meaning_and_every_printed_bound_can_be_pasted() {
        fn of<M: Checked>() {
            assert_eq!(keys(M::NAME).iter().map(|key| key.key).collect::<Vec<_>>(), M::KEYS);
            let mutants = bellwether_trace::Rule::ALL.iter().filter_map(|rule| Some(M::mutant_of(*rule)?.0));
            for bound in M::bounds(Scope::Deep).into_iter().chain(mutants) {
                let printed = line(&M::values(&bound));
                let again = M::custom(&pasted(&printed).unwrap()).unwrap().unwrap();
                assert_eq!(M::values(&again), M::values(&bound), "{printed}");
            }
        }
        MODELS.iter().for_each(|model| for_model!(*model, Protocol::Design, of()));
    }

    #[test]
    fn kafkas_names_and_values_are_understood() {
        for (kafka, own) in [
            ("min.insync.replicas=1 replication.factor=2", "min-isr=1 brokers=2"),
            ("acks=1", "acks0=false acks1 acks-all=false"),
            ("ACKS=All", "acks0=false acks1=false acks-all"),
            ("unclean.leader.election.enable=TRUE eligible.leader.replicas.version=0", "unclean elr=false"),
            ("group.protocol=classic transaction.version=1", "consumer=false older"),
        ] {
            assert_eq!(pasted(kafka).unwrap(), pasted(own).unwrap());
        }
        assert_eq!(pasted("acks=2"), Err("acks: '2' is none of 0, 1, all, -1".into()));
        assert_eq!(pasted("crashes"), Err("crashes needs a number, as in crashes=1".into()));
    }

    #[test]
    fn a_loss_without_a_crash_is_not_explored() {
        let with = |crashes| replication::Bound { crashes, lossy: 1, ..replication::scopes::BASE }.values();
        assert!(unexplored("replication", &[&with(0)]).contains(&"lost disk writes"));
        assert!(!unexplored("replication", &[&with(0), &with(1)]).contains(&"lost disk writes"));
    }
}
