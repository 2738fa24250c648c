//! Kafka's names for APIs and errors.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use bellwether_wire::{ApiKey, ResponseError, tree};

use crate::error::Error;

/// Characters of an unknown name that are compared and quoted.
const LONGEST_NAME: usize = 64;

/// The APIs that faults can choose.
pub fn apis() -> impl Iterator<Item = ApiKey> {
    ApiKey::iter().filter(|api| tree::versions(*api).is_some())
}

/// The error codes that have a name.
pub fn error_codes() -> impl Iterator<Item = i16> {
    let known = |code: &i16| !matches!(ResponseError::try_from_code(*code), Some(ResponseError::Unknown(_)));
    (-1..i16::MAX).take_while(known).filter(|code| *code != 0)
}

/// An API's name, such as `OffsetCommit`.
pub fn api_name(api: ApiKey) -> &'static str {
    static NAMES: LazyLock<BTreeMap<i16, String>> =
        LazyLock::new(|| ApiKey::iter().map(|api| (api as i16, format!("{api:?}"))).collect());
    NAMES.get(&(api as i16)).map_or("", String::as_str)
}

/// An error's name, such as `NOT_COORDINATOR`, or its number if it has none.
pub fn error_name(code: i16) -> String {
    let camel_case = match ResponseError::try_from_code(code) {
        None => return "NONE".into(),
        Some(ResponseError::Unknown(_)) => return code.to_string(),
        Some(error) => format!("{error:?}"),
    };
    let mut name = String::new();
    for letter in camel_case.chars() {
        if letter.is_ascii_uppercase() && !name.is_empty() {
            name.push('_');
        }
        name.push(letter.to_ascii_uppercase());
    }
    name
}

/// The API with this name. Letter case, hyphens and underscores do not matter.
pub fn parse_api(name: &str) -> Result<ApiKey, Error> {
    let wanted = folded(name);
    apis().find(|api| folded(api_name(*api)) == wanted).ok_or_else(|| unknown("API", name, apis().map(api_name)))
}

/// The code of the error with this name or number. A number needs no name: clients must cope with new errors.
pub fn parse_error(name: &str) -> Result<i16, Error> {
    if let Ok(number) = name.parse::<i64>() {
        let code = i16::try_from(number).ok().filter(|code| *code == -1 || *code > 0);
        return code.ok_or_else(|| Error::Invalid(format!("an error code is -1 or from 1 to 32767, not {number}")));
    }
    match folded(name).as_str() {
        // Its name before Kafka 2.6, which many clients still use.
        "notleaderforpartition" => Ok(ResponseError::NotLeaderOrFollower.code()),
        wanted => error_codes()
            .find(|code| folded(&error_name(*code)) == wanted)
            .ok_or_else(|| unknown("error", name, error_codes().map(error_name))),
    }
}

/// The known name that is most like this one.
pub(crate) fn nearest(name: &str, known: impl Iterator<Item: Into<String>>) -> String {
    let name = folded(name);
    let likeness = |known: &str| strsim::jaro_winkler(&name, known) + strsim::sorensen_dice(&name, known);
    let rated = known.map(Into::into).map(|known: String| (likeness(&folded(&known)), known));
    rated.max_by(|a, b| a.0.total_cmp(&b.0)).map(|(_, known)| known).unwrap_or_default()
}

fn unknown(what: &str, name: &str, known: impl Iterator<Item: Into<String>>) -> Error {
    let quoted: String = name.chars().take(LONGEST_NAME).collect();
    Error::Invalid(format!("unknown {what} {quoted:?}: did you mean {}?", nearest(name, known)))
}

fn folded(name: &str) -> String {
    name.chars().filter(|c| !matches!(c, '_' | '-')).take(LONGEST_NAME).map(|c| c.to_ascii_lowercase()).collect()
}
