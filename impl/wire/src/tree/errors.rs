//! Errors in responses: finds them, and puts them where Kafka does (`getErrorResponse` of each request).

use std::collections::{BTreeMap, BTreeSet, HashMap};

use kafka_protocol::error::ResponseError;
use kafka_protocol::messages::ApiKey;
use uuid::Uuid;

use super::parts::{Name, role};
use super::{Exchange, Part, RequestTree, ResponseTree, Role, Struct, Value, versions};
use crate::schema::{Field, Kind, Schema};

impl Exchange {
    /// The exchange of a request with this header. `None` if the API is unknown.
    pub fn new(api: ApiKey, version: i16, correlation_id: i32) -> Option<Exchange> {
        Some(Exchange { api, version, correlation_id, response: crate::schema::of_response(api)? })
    }

    /// Whether the response has an error code for each part of the request.
    pub fn has_errors_by_part(self) -> bool {
        self.response.body.fields.iter().any(|field| self.results(field).is_some())
    }

    /// Widens a part to its whole group if the response has an error code for each group. Otherwise returns the part
    /// unchanged.
    pub fn widest(self, part: Part) -> Part {
        match (self.api, self.version) {
            (ApiKey::OffsetFetch, 8..) | (ApiKey::DescribeShareGroupOffsets, _) => {
                part.without(&[Role::Topic, Role::TopicId, Role::Partition])
            }
            _ => part,
        }
    }

    /// ApiVersions reports an unsupported version in version 0 (KIP-511).
    pub(super) fn with_error(self, code: i16) -> Exchange {
        if self.refuses_version(code) { Exchange { version: 0, ..self } } else { self }
    }

    fn refuses_version(self, code: i16) -> bool {
        self.api == ApiKey::ApiVersions && code == ResponseError::UnsupportedVersion.code()
    }

    /// If a field lists results by part: the schema of its elements, and the roles that identify one.
    fn results(self, field: &Field) -> Option<(&'static Schema, Vec<Role>)> {
        let Kind::Array(Kind::Struct(schema)) = field.kind else { return None };
        let fields = || schema.fields.iter().filter(|inner| inner.is_in(self.version));
        let roles: Vec<_> = fields().filter_map(|inner| role(self.api, inner)).collect();
        let has_errors = fields().any(|inner| is_error(inner) || self.results(inner).is_some());
        (field.is_in(self.version) && has_errors && !roles.is_empty()).then_some((*schema, roles))
    }
}

impl RequestTree {
    /// The response that fails the whole request with this error.
    pub fn refusal(&self, code: i16) -> ResponseTree {
        let exchange = self.exchange.with_error(code);
        let mut response = ResponseTree::blank(exchange);
        let on_top = set_error(exchange, &mut response.body, code);
        let repeated =
            matches!(exchange.api, ApiKey::Metadata | ApiKey::ElectLeaders | ApiKey::AlterPartitionReassignments);
        if !on_top || repeated {
            response.fail(&self.parts().into_iter().map(|part| (exchange.widest(part), code)).collect::<Vec<_>>());
        }
        // Results for elements that name no topic, group or transaction.
        let mut add = |list, fill: &dyn Fn(&mut Struct)| {
            let Some(slot) = response.body.0.iter_mut().find(|slot| slot.field.name == list) else { return };
            if let (Kind::Array(Kind::Struct(schema)), Value::Array(results)) = (slot.field.kind, &mut slot.value) {
                let mut result = Struct::blank(schema, exchange.version);
                set_error(exchange, &mut result, code);
                fill(&mut result);
                results.push(Value::Struct(result));
            }
        };
        let asked = |list| self.body.structs(list);
        match exchange.api {
            ApiKey::CreateAcls => asked("creations").for_each(|_| add("results", &|_| {})),
            ApiKey::DeleteAcls => asked("filters").for_each(|_| add("filter_results", &|_| {})),
            ApiKey::DescribeUserScramCredentials => asked("users").for_each(|_| add("results", &|_| {})),
            ApiKey::AlterClientQuotas => {
                for entity in asked("entries").filter_map(|entry| entry.get("entity")) {
                    add("entries", &|result| result.get_mut("entity").into_iter().for_each(|to| to.clone_from(entity)));
                }
            }
            ApiKey::AlterUserScramCredentials => {
                let users = asked("deletions").chain(asked("upsertions")).filter_map(|change| change.text("name"));
                for user in users.collect::<BTreeSet<_>>() {
                    add("results", &|result| result.set_text("user", user));
                }
            }
            api if exchange.refuses_version(code) => add("api_keys", &|range| {
                range.set_int("api_key", api as i16);
                range.set_int("max_version", versions(api).map_or(0, |versions| *versions.end()));
            }),
            _ => {}
        }
        response
    }
}

impl ResponseTree {
    /// Gives each of these parts its error, in place of any result that it has. Other results stay as they are.
    pub fn fail(&mut self, failures: &[(Part, i16)]) {
        fail_within(self.exchange, &mut self.body, failures.iter().collect());
    }

    /// Adds the text from `message` to each error that has no message yet.
    pub fn explain(&mut self, message: fn(i16) -> Option<&'static str>) {
        fn within(fields: &mut Struct, message: fn(i16) -> Option<&'static str>) {
            let own = fields.int("error_code").and_then(|code| message(code as i16));
            for slot in &mut fields.0 {
                match (&mut slot.value, own) {
                    (Value::Null, Some(own)) if slot.field.name == "error_message" => {
                        slot.value = Value::Text(own.into())
                    }
                    (Value::Array(all), _) => {
                        all.iter_mut().for_each(|one| {
                            if let Value::Struct(one) = one {
                                within(one, message)
                            }
                        });
                    }
                    _ => {}
                }
            }
        }
        within(&mut self.body, message);
    }

    /// Its distinct error codes, in the order in which they first occur.
    pub fn errors(&self) -> Vec<i16> {
        fn collect(fields: &Struct, codes: &mut Vec<i16>) {
            for slot in &fields.0 {
                match slot.value {
                    Value::Int(code) if code != 0 && is_error(slot.field) && !codes.contains(&(code as i16)) => {
                        codes.push(code as i16);
                    }
                    Value::Array(ref all) => {
                        all.iter().filter_map(Value::as_struct).for_each(|one| collect(one, codes))
                    }
                    _ => {}
                }
            }
        }
        let mut codes = Vec::new();
        collect(&self.body, &mut codes);
        codes
    }
}

fn is_error(field: &Field) -> bool {
    matches!(field.name, "error_code" | "partition_error_code" | "acknowledge_error_code")
}

/// Passes each failure down to the nested result that its part names. Returns the first failure that names no nested
/// result, and so applies to this struct itself.
fn fail_within<'a>(exchange: Exchange, fields: &mut Struct, failures: Vec<&'a (Part, i16)>) -> Option<&'a (Part, i16)> {
    let below = fields.0.iter_mut().find_map(|slot| Some((exchange.results(slot.field)?, &mut slot.value)));
    let Some(((schema, roles), Value::Array(results))) = below else { return failures.first().copied() };
    let identify = |result: &Value| identity(&Part::default().with_fields(exchange.api, result.as_struct()?), &roles);
    // A fetch response may list a topic more than once.
    let mut places = HashMap::<_, Vec<usize>>::new();
    for (at, result) in results.iter().enumerate() {
        places.entry(identify(result)).or_default().push(at);
    }
    let (mut by_place, mut own) = (BTreeMap::<_, Vec<_>>::new(), None);
    for failure @ (part, _) in failures {
        let key @ Some(_) = identity(part, &roles) else {
            own = own.or(Some(failure));
            continue;
        };
        let places = places.entry(key).or_insert_with(|| {
            results.push(Value::Struct(result_for(exchange, schema, part)));
            vec![results.len() - 1]
        });
        let has_partition = |at: &&usize| {
            let listed = results.get(**at).and_then(Value::as_struct).into_iter();
            listed
                .flat_map(|topic| topic.structs("partitions"))
                .any(|one| one.int("partition_index") == part.partition().map(i64::from))
        };
        if let Some(at) = places.iter().skip(1).find(has_partition).or(places.first()) {
            by_place.entry(*at).or_default().push(failure);
        }
    }
    for (at, failures) in by_place {
        if let Some(Value::Struct(result)) = results.get_mut(at)
            && let Some((part, code)) = fail_within(exchange, result, failures)
        {
            *result = result_for(exchange, schema, part);
            set_error(exchange, result, *code);
        }
    }
    own
}

/// The names that distinguish a part's result from the others in its list. A topic's name is enough if the list has
/// names.
fn identity(part: &Part, roles: &[Role]) -> Option<Vec<Name>> {
    let by_name = roles.contains(&Role::Topic) && part.text(Role::Topic).is_some_and(|name| !name.is_empty());
    // An id of zeros names nothing, unless the list has only ids.
    let is_absent = |name: &Name| *name == Name::Id(Uuid::nil()) && roles != [Role::TopicId];
    let roles = roles.iter().filter(|role| !by_name || **role != Role::TopicId);
    Some(roles.filter_map(|role| part.get(*role).filter(|name| !is_absent(name)).cloned()).collect::<Vec<_>>())
        .filter(|names| !names.is_empty())
}

/// A blank result in which only the fields that identify the part are set.
fn result_for(exchange: Exchange, schema: &'static Schema, part: &Part) -> Struct {
    let mut result = Struct::blank(schema, exchange.version);
    for slot in &mut result.0 {
        let Some(role) = role(exchange.api, slot.field) else { continue };
        slot.value = match (part.get(role), slot.field.kind) {
            (Some(Name::Int(number)), Kind::Fixed(..=8)) => Value::Int(*number),
            (Some(Name::Id(id)), Kind::Fixed(16)) => Value::Id(*id),
            (Some(Name::Text(text)), Kind::Str) => Value::Text(text.clone()),
            (None, Kind::Str) if exchange.api == ApiKey::DeleteTopics => Value::Null,
            _ => continue,
        };
    }
    result
}

/// Sets the error of a blank struct, and marks its other fields as unknown. Returns whether it has an error code.
fn set_error(exchange: Exchange, fields: &mut Struct, code: i16) -> bool {
    for slot in &mut fields.0 {
        slot.value = match (exchange.api, slot.field.name) {
            _ if is_error(slot.field) => Value::Int(code.into()),
            // Without a message, clients show their own text for the code.
            (_, "error_message") | (ApiKey::DescribeClientQuotas, "entries") => Value::Null,
            (ApiKey::JoinGroup, "protocol_name") if exchange.version >= 7 => Value::Null,
            (ApiKey::CreateDelegationToken, "principal_type" | "token_requester_principal_type") => {
                Value::Text("User".into())
            }
            (ApiKey::CreateDelegationToken, "principal_name" | "token_requester_principal_name") => {
                Value::Text("ANONYMOUS".into())
            }
            (ApiKey::Produce, "base_offset")
            | (ApiKey::Fetch, "high_watermark")
            | (ApiKey::OffsetFetch, "committed_offset")
            | (ApiKey::FindCoordinator, "node_id" | "port")
            | (ApiKey::DeleteRecords, "low_watermark")
            | (ApiKey::InitProducerId, "producer_epoch")
            | (ApiKey::CreateDelegationToken, "issue_timestamp_ms" | "expiry_timestamp_ms" | "max_timestamp_ms") => {
                Value::Int(-1)
            }
            _ => continue,
        };
    }
    if let Some(Value::Struct(leader)) = fields.get_mut("current_leader") {
        leader.set_int("leader_id", -1);
        leader.set_int("leader_epoch", -1);
    }
    fields.0.iter().any(|slot| is_error(slot.field))
}
