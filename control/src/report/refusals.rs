//! The refusals that a client did not get over, as causes.

use bellwether_wire::{ApiKey, ResponseError};

use super::{Evidence, capital, client, counted, quoted};
use crate::activity::{Activity, Refusal, Refused};
use crate::names::{api_name, error_name};
use crate::spelling::printable;

/// An error that clients retry is a cause once it has lasted this long.
const LASTING_MS: u64 = 1000;

pub(super) fn causes(evidence: &Evidence) -> Vec<String> {
    let mut refusals = Vec::from_iter(evidence.activity.refusals.0.iter().filter(|it| evidence.is_recent(it.last_ms)));
    // Later refusals often follow from the first.
    refusals.sort_by_key(|refusal| refusal.first_ms);
    let mut causes = Vec::from_iter(refusals.into_iter().filter_map(|refusal| cause(evidence, refusal)));
    causes.dedup();
    causes
}

/// Sentences on what a group's coordinator has refused its clients, and still refuses.
pub(crate) fn of_coordinator(activity: &Activity, group: &str) -> Vec<String> {
    let sentence = |refusal: &Refusal| match &refusal.what {
        Refused::Request { api, about, error, .. } if about == group && !refusal.is_overcome => {
            let advice = advice(*api, *error).filter(|_| refusal.fault.is_none()).unwrap_or_default();
            Some(printable(format!("{}. {advice}", capital(&described(refusal))).trim_end()))
        }
        _ => None,
    };
    activity.refusals.0.iter().rev().filter_map(sentence).take(2).collect()
}

/// What was refused, as a clause.
pub(super) fn described(refusal: &Refusal) -> String {
    let what = match &refusal.what {
        Refused::Connection(why) => why.clone(),
        Refused::Schema { request, status, .. } => format!("the Schema Registry refused {request} with {status}"),
        Refused::Request { client: id, api, about, error } => {
            let about = if about.is_empty() { String::new() } else { format!(" on {}", quoted(about)) };
            format!("{} got {} for {}{about}", client(id), error_name(error.code()), api_name(*api))
        }
    };
    match (refusal.fault, &refusal.message) {
        (Some(fault), _) => format!("{what} (fault {fault})"),
        (None, Some(message)) => format!("{what}: {}", message.trim_end_matches('.')),
        (None, None) => what,
    }
}

fn cause(evidence: &Evidence, refusal: &Refusal) -> Option<String> {
    let sentence = format!("{}.", capital(&described(refusal)));
    let Refused::Request { client, api, about, error } = &refusal.what else {
        return (!refusal.is_overcome).then_some(sentence);
    };
    if refusal.is_overcome && !is_final(*api, *error, refusal) {
        return None;
    }
    // A member that outlives a reset is refused until it has joined again.
    let members = evidence.activity.groups.get(about).into_iter().flat_map(|group| &group.members);
    if *api == ApiKey::OffsetCommit && members.filter(|it| it.client == *client).any(|it| it.joined_ms == 0) {
        return None;
    }
    if refusal.fault.is_some() {
        return matches!(api, ApiKey::Produce | ApiKey::OffsetCommit | ApiKey::TxnOffsetCommit | ApiKey::EndTxn)
            .then(|| format!("{sentence} It has not succeeded since."));
    }
    match error {
        ResponseError::MessageTooLarge | ResponseError::RecordListTooLarge => {
            too_large(evidence, refusal, client, about)
        }
        ResponseError::TopicAlreadyExists => {
            created_too_late(evidence, refusal, about).map(|why| format!("{sentence} {why}"))
        }
        _ if error_name(error.code()).ends_with("AUTHORIZATION_FAILED") => {
            Some(denied(evidence, about).unwrap_or(sentence))
        }
        _ if error.is_retriable()
            && refusal.last_ms.saturating_sub(refusal.first_ms) < LASTING_MS
            && !is_final(*api, *error, refusal) =>
        {
            None
        }
        _ => advice(*api, *error).map(|advice| format!("{sentence} {advice}").trim_end().to_owned()),
    }
}

/// Whether the error has lost something, however the client's later requests fare.
fn is_final(api: ApiKey, error: ResponseError, refusal: &Refusal) -> bool {
    use ResponseError::{CorruptMessage, InvalidRecord, InvalidTimestamp, MessageTooLarge, ProducerFenced};
    match error {
        // Java's producer splits a batch of several records, and sends the halves.
        MessageTooLarge => refusal.batch.is_some_and(|(_, records)| records == 1),
        InvalidRecord | InvalidTimestamp | CorruptMessage => api == ApiKey::Produce,
        ProducerFenced => true,
        _ => false,
    }
}

/// What usually lies behind an error. `None` for errors that tests provoke, or that clients cope with.
fn advice(api: ApiKey, error: ResponseError) -> Option<&'static str> {
    use ResponseError::*;
    let commits = matches!(api, ApiKey::OffsetCommit | ApiKey::TxnOffsetCommit);
    Some(match error {
        InvalidTopicException => "A topic's name has only letters, digits, '.', '_' and '-'.",
        InvalidReplicationFactor => "A topic cannot have more replicas than there are brokers.",
        NotEnoughReplicas | NotEnoughReplicasAfterAppend => {
            "min.insync.replicas is above the number of in-sync replicas."
        }
        CoordinatorNotAvailable => {
            "The coordinator's topic cannot be created or written: it may need more replicas than there are brokers \
             running (offsets.topic.replication.factor, transaction.state.log.replication.factor, min.insync.replicas)."
        }
        InconsistentGroupProtocol => "The members of a group need an assignor in common: is the group id used twice?",
        InvalidSessionTimeout => {
            "session.timeout.ms must be within the broker's group.min.session.timeout.ms and its maximum."
        }
        InvalidTransactionTimeout => "transaction.timeout.ms is above the broker's transaction.max.timeout.ms.",
        ProducerFenced | InvalidProducerEpoch => {
            "Another producer has started with the same transactional.id, or the transaction has timed out."
        }
        FencedInstanceId | UnreleasedInstanceId => "Two consumers have the same group.instance.id.",
        UnknownMemberId | IllegalGeneration | RebalanceInProgress | StaleMemberEpoch if commits => {
            "It committed while it was no current member: the group had rebalanced or dropped it, as after \
             max.poll.interval.ms, or it had never joined."
        }
        IllegalSaslState => "Its security.protocol has SASL, but the listener has none.",
        SaslAuthenticationFailed
        | UnsupportedSaslMechanism
        | InvalidRecord
        | InvalidTimestamp
        | CorruptMessage
        | InvalidRequiredAcks
        | InvalidPartitions
        | InvalidReplicaAssignment
        | InvalidConfig
        | InvalidGroupId
        | InvalidTxnState
        | GroupMaxSizeReached
        | UnsupportedAssignor
        | UnsupportedCompressionType
        | NonEmptyGroup
        | OffsetMetadataTooLarge
        | PolicyViolation
        | InvalidRegularExpression => "",
        _ => return None,
    })
}

fn too_large(evidence: &Evidence, refusal: &Refusal, id: &str, topic: &str) -> Option<String> {
    let Refused::Request { error, .. } = refusal.what else { return None };
    let (bytes, records) = refusal.batch?;
    let limit = evidence.size_limits.get(topic).map(|limit| format!(", whose max.message.bytes is {limit}"));
    Some(format!(
        "A batch of {} from {} was too large ({}): {bytes} bytes for {}{}.",
        counted(records, "record"),
        client(id),
        error_name(error.code()),
        quoted(topic),
        limit.unwrap_or_default()
    ))
}

/// Many applications create their topics in case they are missing, so the error alone means nothing.
fn created_too_late(evidence: &Evidence, refusal: &Refusal, name: &str) -> Option<String> {
    let (topic, partitions) = (evidence.topic(name), evidence.view(name)?.partitions.len());
    let creation = topic.and_then(|topic| topic.creation.as_ref()).filter(|creation| evidence.is_recent(creation.ms));
    let is_last_word = evidence.activity.clients.values().all(|client| client.work_ms <= refusal.last_ms)
        && evidence
            .activity
            .topics
            .values()
            .all(|topic| topic.read_by_call_ms.max(topic.committed_ms) < refusal.last_ms);
    match creation {
        Some(creation) if creation.is_automatic => Some(format!(
            "The topic had been created automatically, with {}, when {} asked for it.",
            counted(partitions, "partition"),
            client(&creation.client)
        )),
        None if is_last_word => Some("The topic is older than this test.".into()),
        _ => None,
    }
}

fn denied(evidence: &Evidence, resource: &str) -> Option<String> {
    let acl = evidence.denied.iter().find(|acl| acl.name == resource).or(evidence.denied.first())?;
    Some(format!(
        "{} was denied the permission {} on the {:?} {}. kafka-acls.sh grants it with {}",
        acl.principal,
        acl.operation,
        acl.resource_type,
        quoted(&acl.name),
        acl.options
    ))
}
