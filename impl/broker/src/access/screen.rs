//! Authorizes a request by its API's row in the table, before its handler runs.

use std::collections::BTreeMap;

use bellwether_core::{CLUSTER, MetadataImage, Operation, ResourceKind};
use bellwether_trace::TopicId;
use bellwether_wire::tree::{Part, RequestTree, ResponseTree, Role};
use bellwether_wire::{ApiKey, RequestKind, ResponseError, decode_request};
use bytes::Bytes;
use parking_lot::RwLock;

use super::table::Check;
use super::{Access, Checker};

/// The APIs for which Kafka sends a message with a denial.
const WITH_MESSAGE: &[ApiKey] = &[
    ApiKey::CreateTopics,
    ApiKey::DeleteTopics,
    ApiKey::DescribeConfigs,
    ApiKey::DescribeProducers,
    ApiKey::DescribeAcls,
    ApiKey::CreateAcls,
    ApiKey::DeleteAcls,
    ApiKey::FindCoordinator,
    ApiKey::AlterConfigs,
    ApiKey::IncrementalAlterConfigs,
    ApiKey::AlterClientQuotas,
    ApiKey::DescribeCluster,
    ApiKey::DescribeQuorum,
    ApiKey::AlterUserScramCredentials,
    ApiKey::ListPartitionReassignments,
    ApiKey::AlterPartitionReassignments,
    ApiKey::ElectLeaders,
    ApiKey::UpdateFeatures,
    ApiKey::AddRaftVoter,
    ApiKey::RemoveRaftVoter,
    ApiKey::UnregisterBroker,
    ApiKey::AlterShareGroupOffsets,
    ApiKey::DeleteShareGroupOffsets,
    ApiKey::InitializeShareGroupState,
    ApiKey::ReadShareGroupState,
    ApiKey::WriteShareGroupState,
    ApiKey::DeleteShareGroupState,
    ApiKey::ReadShareGroupStateSummary,
];

/// A further check that can refuse authorized parts of a request, for example because of a quota.
pub(crate) type Limit<'a> = &'a mut dyn FnMut(&Part) -> Option<ResponseError>;

/// The parts that were taken out of a request, each with its error.
#[derive(Default)]
pub(crate) struct Refusals(Vec<(Part, i16)>);

/// What is left of a request.
pub(crate) enum Screened {
    /// The whole request is allowed.
    Whole,
    /// The request without its refused parts, and those parts with their errors.
    Partly(Box<RequestKind>, Refusals),
    /// Nothing is allowed, and this is the response. `None` closes the connection.
    Denied(Option<ResponseTree>),
}

impl Access {
    /// Authorizes the request in `frame`.
    pub(crate) fn screen(
        &self,
        frame: &Bytes,
        image: &RwLock<MetadataImage>,
        mut limit: Option<Limit<'_>>,
    ) -> Screened {
        let Some(row) = self.0.as_ref().map_or(Some(&[][..]), |checker| checker.row) else {
            return Screened::Denied(None);
        };
        if limit.is_none() && row.iter().all(|check| matches!(check, Check::Within(..) | Check::Listed(..))) {
            return Screened::Whole;
        }
        let Ok(mut request) = RequestTree::read(frame) else { return Screened::Denied(None) };
        let mut parts: Vec<_> = request.parts().into_iter().map(|part| (part, None)).collect();
        if let Some(Err(error)) = self.0.as_ref().map(|checker| self.apply(checker, row, &request, &mut parts, image)) {
            let mut response = request.refusal(error.code());
            // `FetchRequest.getErrorResponse`
            if request.exchange.api == ApiKey::Fetch && request.exchange.version < 13 {
                response.fail(&parts.into_iter().map(|(part, _)| (part, error.code())).collect::<Vec<_>>());
            }
            explain(request.exchange.api, request.exchange.version, &mut response);
            return Screened::Denied(Some(response));
        }
        if let Some(limit) = &mut limit {
            parts.iter_mut().filter(|(_, error)| error.is_none()).for_each(|(part, error)| *error = limit(part));
        }
        if parts.iter().all(|(_, error)| error.is_none()) {
            return Screened::Whole;
        }
        request.retain_parts(parts.iter().map(|(_, error)| error.is_none()));
        let refusals = parts.into_iter().filter_map(|(part, error)| Some((part, error?.code()))).collect();
        match decode_request(request.write()) {
            Ok(rest) => Screened::Partly(Box::new(rest.body), Refusals(refusals)),
            Err(_) => Screened::Denied(None),
        }
    }

    /// Marks the parts that are denied, or fails with the error of the whole request.
    fn apply(
        &self,
        checker: &Checker,
        row: &[Check],
        request: &RequestTree,
        parts: &mut [(Part, Option<ResponseError>)],
        image: &RwLock<MetadataImage>,
    ) -> Result<(), ResponseError> {
        let whole = parts.first().map(|(part, _)| part.clone()).unwrap_or_default();
        for check in row {
            match *check {
                Check::Whole(operation, kind) => {
                    if name_in(&whole, kind).is_some_and(|name| !self.requires(operation, kind, name)) {
                        return Err(kind.denial());
                    }
                }
                Check::Each(operation, kind) => {
                    // One decision for each name, however many partitions it has.
                    let mut decided = BTreeMap::new();
                    for (part, error) in parts.iter_mut().filter(|(_, error)| error.is_none()) {
                        if kind == ResourceKind::Topic {
                            *error = name_topic(part, request.exchange.api, image).err();
                        }
                        let Some(name) = name_in(part, kind) else { continue };
                        let is_allowed = match decided.get(name) {
                            Some(is_allowed) => *is_allowed,
                            None => *decided.entry(name.to_owned()).or_insert(self.requires(operation, kind, name)),
                        };
                        *error = (!is_allowed).then_some(kind.denial());
                        if !is_allowed && kind == ResourceKind::Group {
                            *part = request.exchange.widest(std::mem::take(part));
                        }
                    }
                }
                Check::OtherKeys(operation) => {
                    let is_other = |part: &Part| {
                        part.text(Role::Key).is_some()
                            && [Role::Topic, Role::Group, Role::TransactionalId]
                                .iter()
                                .all(|role| part.text(*role).is_none())
                    };
                    for (_, error) in parts.iter_mut().filter(|(part, _)| is_other(part)) {
                        *error = (!self.requires(operation, ResourceKind::Cluster, CLUSTER))
                            .then_some(ResponseError::ClusterAuthorizationFailed);
                    }
                }
                Check::Unless(operation) if self.has_for_all(operation) => break,
                Check::TopicDeletion => {
                    parts.iter_mut().for_each(|(part, error)| *error = self.deletion(checker, part, &image.read()))
                }
                Check::Idempotence if whole.text(Role::TransactionalId).is_none() && !checker.allows_idempotence() => {
                    return Err(ResponseError::ClusterAuthorizationFailed);
                }
                Check::Unless(_) | Check::Idempotence | Check::Listed(..) | Check::Within(..) => {}
            }
        }
        match parts.iter().find_map(|(_, error)| *error) {
            Some(error) if !request.exchange.has_errors_by_part() => Err(error),
            _ => Ok(()),
        }
    }

    /// Authorizes the deletion of a topic. The controller may know a topic that this node does not, so only authorized
    /// entries may be forwarded.
    fn deletion(&self, checker: &Checker, part: &mut Part, image: &MetadataImage) -> Option<ResponseError> {
        let by_id = part.topic_id().filter(|id| !id.is_nil()).map(|id| image.topic(TopicId(id.as_u128())));
        let (name, exists) = match (part.text(Role::Topic), by_id) {
            (Some(name), None) => (name.to_owned(), image.topic_named(name).is_some()),
            (None, Some(Some(topic))) => (topic.name.clone(), true),
            (None, Some(None)) => return checker.authorizer.is_some().then_some(ResponseError::UnknownTopicId),
            // The controller rejects an entry that has both a name and an id, or neither.
            _ => return None,
        };
        if self.requires(Operation::Delete, ResourceKind::Topic, &name) {
            return None;
        }
        let is_visible = self.has(Operation::Describe, ResourceKind::Topic, &name);
        if is_visible {
            part.set_topic(name.into());
        }
        Some(if is_visible && !exists {
            ResponseError::UnknownTopicOrPartition
        } else {
            ResponseError::TopicAuthorizationFailed
        })
    }
}

impl Checker {
    fn allows_idempotence(&self) -> bool {
        let (operation, kind) = (Operation::IdempotentWrite, ResourceKind::Cluster);
        let is_allowed = self.authorizer.as_ref().is_none_or(|(authorizer, acls)| {
            authorizer.allows(acls, self.asker(), operation, kind, CLUSTER)
                || authorizer.allows_some(acls, self.asker(), Operation::Write, ResourceKind::Topic)
        });
        self.conclude(operation, kind, CLUSTER, true, is_allowed)
    }
}

/// Adds the topic's name to a part of an offsets request that has only the topic id. An unknown id fails here: the
/// handler might know the topic a moment later, and would then use it without authorization.
fn name_topic(part: &mut Part, api: ApiKey, image: &RwLock<MetadataImage>) -> Result<(), ResponseError> {
    // A heartbeat also has topic ids, for the partitions that its member owns. They need no permission.
    if let Some(id) = part.topic_id().filter(|id| !id.is_nil() && api != ApiKey::ConsumerGroupHeartbeat) {
        let name = image.read().topic(TopicId(id.as_u128())).ok_or(ResponseError::UnknownTopicId)?.name.clone();
        part.set_topic(name.into());
    }
    Ok(())
}

fn name_in(part: &Part, kind: ResourceKind) -> Option<&str> {
    match kind {
        ResourceKind::Topic => part.text(Role::Topic),
        ResourceKind::Group => part.text(Role::Group),
        ResourceKind::TransactionalId => part.text(Role::TransactionalId),
        _ => Some(CLUSTER),
    }
}

fn explain(api: ApiKey, version: i16, response: &mut ResponseTree) {
    if api == ApiKey::FindCoordinator && version >= 4 {
        response.explain(|code| match ResponseError::try_from_code(code)? {
            ResponseError::ClusterAuthorizationFailed => Some("Cluster authorization failed."),
            _ => Some(""),
        });
    } else if WITH_MESSAGE.contains(&api) {
        response.explain(|code| match ResponseError::try_from_code(code)? {
            ResponseError::TopicAuthorizationFailed => Some("Topic authorization failed."),
            ResponseError::GroupAuthorizationFailed => Some("Group authorization failed."),
            ResponseError::TransactionalIdAuthorizationFailed => Some("Transactional id authorization failed."),
            ResponseError::ClusterAuthorizationFailed => Some("Cluster authorization failed."),
            ResponseError::ThrottlingQuotaExceeded => Some("The throttling quota has been exceeded."),
            ResponseError::UnknownTopicOrPartition | ResponseError::UnknownTopicId => Some("There is no such topic."),
            _ => None,
        });
    }
}

impl Refusals {
    /// Whether nothing was refused.
    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Adds the errors of the denied parts to the response for the allowed parts, unless that response has failed as a
    /// whole.
    pub(crate) fn add_to(&self, api: ApiKey, version: i16, response: &mut ResponseTree) {
        if !self.is_empty() && response.body.int("error_code").unwrap_or(0) == 0 {
            response.fail(&self.0);
            explain(api, version, response);
        }
    }
}
