//! Describes a difference between two responses: the field, and both values.

use crate::schema::{Field, Kind, messages};
use crate::value::Value;

/// The most characters that a description shows of one value.
const WIDTH: usize = 60;

/// A difference. The fields are those of [`super::Difference`].
#[derive(Clone, Debug)]
pub(super) struct Detail {
    pub what: String,
    pub brief: String,
    pub kind: String,
    pub is_corrupt: bool,
}

impl Detail {
    pub const NONE: Detail =
        Detail { what: String::new(), brief: String::new(), kind: String::new(), is_corrupt: false };

    /// A difference that is not in one field.
    pub fn of(what: impl Into<String>) -> Detail {
        let what = what.into();
        Detail { brief: what.clone(), kind: what.clone(), what, is_corrupt: false }
    }

    /// A field with another value than Kafka's.
    pub fn value(path: &str, recorded: &str, actual: &str) -> Detail {
        let [recorded, actual] = [recorded, actual].map(|value| shortened(value, WIDTH));
        Detail {
            what: format!("{path} is {actual}, but Kafka returns {recorded}"),
            brief: format!("{} is {actual}, not {recorded}", last(path)),
            ..Detail::of(path)
        }
    }

    /// Another error than Kafka's. None is a success, and `closed` a closed connection.
    pub fn error(path: &str, recorded: Option<&str>, actual: Option<&str>) -> Detail {
        match (recorded.unwrap_or("NONE"), actual.unwrap_or("NONE")) {
            (_, "closed") => Detail::of("the connection is closed, but Kafka responds"),
            ("closed", actual) => Detail::of(format!("{path} is {actual}, but Kafka closes the connection")),
            (recorded, actual) => {
                // The versions of an API have the same error at different paths.
                let detail = Detail::value(path, recorded, actual);
                Detail { kind: detail.brief.clone(), ..detail }
            }
        }
    }

    /// A list that `lacks` or `also has` an element.
    pub fn element(path: &str, verb: &str, element: &str) -> Detail {
        let element = shortened(element, WIDTH);
        Detail {
            what: format!("{path} {verb} {element}"),
            brief: format!("{} {verb} {element}", last(path)),
            ..Detail::of(format!("{path} {verb}"))
        }
    }
}

fn last(path: &str) -> &str {
    path.rsplit('.').next().unwrap_or(path)
}

pub(super) fn joined(path: &str, name: &str) -> String {
    if path.is_empty() { name.to_owned() } else { format!("{path}.{name}") }
}

pub(super) fn shortened(text: &str, width: usize) -> String {
    text.chars().take(width).chain(text.chars().nth(width).map(|_| '…')).collect()
}

/// The default of a field of an API's response. Normalised responses leave defaults out.
pub(super) fn default_at(api: &str, path: &str) -> Option<&'static Value> {
    fn inner(kind: &Kind) -> &[Field] {
        match kind {
            Kind::Struct(fields) => fields,
            Kind::List(element) => inner(element),
            _ => &[],
        }
    }
    let (mut fields, mut default) = (&messages().get(&format!("{api}Response"))?.fields[..], None);
    for name in path.split('.') {
        let field = fields.iter().find(|field| field.name == name)?;
        (fields, default) = (inner(&field.kind), Some(&field.default));
    }
    default
}
