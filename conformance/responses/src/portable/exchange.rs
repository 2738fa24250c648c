//! A request and its response, as a report shows them.

use crate::schema::{Field, Kind};
use crate::session::Request;
use crate::value::Value;

/// A step of a script in one version.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StepId {
    /// The step's sentence in the script.
    pub sentence: String,
    /// The API, such as `Fetch`.
    pub api: String,
    /// The version of the request.
    pub version: i16,
}

/// What was sent and received in a step. Topics and groups have the script's names.
#[derive(Clone, Debug)]
pub struct Exchange {
    /// All fields of the request that its version has.
    pub request: String,
    /// All fields of the response, or its bytes if it cannot be decoded. None if there was no response.
    pub response: Option<String>,
}

impl StepId {
    pub(super) fn of(request: &Request<'_>) -> StepId {
        StepId { sentence: request.ask.sentence.clone(), api: request.ask.api.clone(), version: request.sent_as }
    }
}

/// A body as it is sent in this version: without the fields of other versions, and with the defaults that a script
/// leaves out.
pub(super) fn as_sent(fields: &[Field], body: &Value, version: i16) -> Value {
    let sent = |field: &Field| {
        let value = body.get(&field.name).unwrap_or(&field.default);
        let is_tagged = field.tag.as_ref().is_some_and(|(_, versions)| versions.contains(&version));
        let is_sent = field.versions.contains(&version) && !(is_tagged && *value == field.default);
        is_sent.then(|| (field.name.clone(), of_kind(&field.kind, value, version)))
    };
    Value::Map(fields.iter().filter_map(sent).collect())
}

fn of_kind(kind: &Kind, value: &Value, version: i16) -> Value {
    match (kind, value) {
        (Kind::Struct(fields), Value::Map(_)) => as_sent(fields, value, version),
        (Kind::List(element), Value::List(items)) => {
            Value::List(items.iter().map(|item| of_kind(element, item, version)).collect())
        }
        _ => value.clone(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::schema::messages;

    #[test]
    fn a_request_shows_the_fields_of_its_version_with_their_defaults() {
        let body = Value::parse("{topics: [{name: t, topicId: AAAAAAAAAAAAAAAAAAAAEQ}]}").unwrap();
        let shown = |version| as_sent(&messages()["MetadataRequest"].fields, &body, version).to_string();
        assert_eq!(shown(4), "{topics: [{name: t}], allowAutoTopicCreation: true}");
        assert!(shown(12).starts_with("{topics: [{topicId: AAAAAAAAAAAAAAAAAAAAEQ, name: t}]"), "{}", shown(12));
    }
}
