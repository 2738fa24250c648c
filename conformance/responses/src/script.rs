//! Parses scripts, whose format is described in this crate's `README.md`.

use crate::codec::check_names;
use crate::recording::parse_ranges;
use crate::schema::{Message, messages};
use crate::value::Value;

/// The step in which time passes.
pub(crate) const WAIT: &str = "wait";

/// The steps of one script file.
#[derive(Debug)]
pub struct Script {
    /// The file's name, such as `one/produce`.
    pub name: String,
    /// The steps, in order.
    pub steps: Vec<Step>,
}

/// A step of a script.
#[derive(Debug)]
pub enum Step {
    /// A request, in one or more versions.
    Ask(Box<RequestStep>),
    /// An action on a node: `stop`, `kill`, `start`, `pause`, `resume`. Or `wait`, with a time in ms.
    Node(String, i32),
    /// Reads the pending responses on the connections with this name.
    Collect(String),
}

/// A request, and what to do with its response.
#[derive(Debug)]
pub struct RequestStep {
    /// A sentence that describes the step; unique within a script.
    pub sentence: String,
    /// The API, such as `Fetch`.
    pub api: String,
    /// The versions to request, one after the other.
    pub versions: Vec<i16>,
    /// The body, which may contain the names of kept values.
    pub body: Value,
    /// The node to send it to.
    pub node: i32,
    /// The connection. A new name opens a new one.
    pub connection: String,
    /// Whether a later step reads the response.
    pub later: bool,
    /// Names for values in the response, each with its path.
    pub keep: Vec<(String, String)>,
    /// Repeat the request until the response has these values.
    pub until: Vec<(String, Value)>,
    /// The id of the declared deviation shown by this step.
    pub deviation: Option<String>,
}

impl RequestStep {
    /// The request's schema; None for `Raw`.
    pub fn request(&self) -> Option<&'static Message> {
        messages().get(&format!("{}Request", self.api))
    }

    /// The response's schema.
    pub fn response(&self) -> Option<&'static Message> {
        messages().get(&format!("{}Response", self.api))
    }
}

impl Script {
    /// Parses a script.
    pub fn parse(name: &str, text: &str) -> Result<Script, String> {
        let Value::List(steps) = Value::parse(text).map_err(|why| format!("{name}: {why}"))? else {
            return Err(format!("{name}: a script must be a list of steps"));
        };
        let mut script = Script { name: name.to_owned(), steps: Vec::new() };
        for step in &steps {
            let step = step_of(step).map_err(|why| format!("{name}: {why}"))?;
            if let Step::Ask(new) = &step
                && script.asks().any(|ask| ask.sentence == new.sentence)
            {
                return Err(format!("{name}: two steps are called '{}'", new.sentence));
            }
            script.steps.push(step);
        }
        Ok(script)
    }

    /// Whether the script's responses depend on when a request arrives. On a busy machine they could differ.
    pub fn is_timed(&self) -> bool {
        self.steps.iter().any(|step| matches!(step, Step::Node(what, _) if what == WAIT))
    }

    /// The steps that send a request.
    pub fn asks(&self) -> impl Iterator<Item = &RequestStep> {
        self.steps.iter().filter_map(|step| match step {
            Step::Ask(ask) => Some(&**ask),
            _ => None,
        })
    }
}

fn step_of(step: &Value) -> Result<Step, String> {
    let Value::Map(fields) = step else { return Err(format!("{step} is not a step")) };
    if let [(what, which)] = &fields[..] {
        return match (what.as_str(), which) {
            ("stop" | "kill" | "start" | "pause" | "resume" | WAIT, Value::Int(node)) => {
                Ok(Step::Node(what.clone(), *node as i32))
            }
            ("collect", Value::Text(connection)) => Ok(Step::Collect(connection.clone())),
            _ => Err(format!("{step} is not a step")),
        };
    }
    let sentence = step.get("step").and_then(Value::text).ok_or_else(|| format!("{step} has no sentence"))?.to_owned();
    let failed = |why: String| format!("'{sentence}': {why}");
    let mut ask = RequestStep {
        sentence: sentence.clone(),
        api: String::new(),
        versions: Vec::new(),
        body: Value::Null,
        node: 1,
        connection: "main".into(),
        later: false,
        keep: Vec::new(),
        until: Vec::new(),
        deviation: None,
    };
    for (name, value) in fields {
        let map = || match value {
            Value::Map(pairs) => Ok(pairs.clone()),
            _ => Err(failed(format!("{name} must be a map from names to values"))),
        };
        match (name.as_str(), value) {
            ("step", _) => {}
            ("on", Value::Text(connection)) => ask.connection = connection.clone(),
            ("at", Value::Int(node)) => ask.node = *node as i32,
            ("later", Value::Bool(later)) => ask.later = *later,
            ("deviation", Value::Text(id)) => ask.deviation = Some(id.clone()),
            ("until", _) => ask.until = map()?,
            ("keep", _) => {
                ask.keep = map()?.into_iter().map(|(name, path)| (name, path.to_string().replace('"', ""))).collect()
            }
            (request, body) if request.starts_with(|c: char| c.is_ascii_uppercase()) && ask.api.is_empty() => {
                let (api, versions) = request.split_once(' ').unwrap_or((request, ""));
                ask.api = api.to_owned();
                ask.body = body.clone();
                if api != "Raw" {
                    let message = ask.request().ok_or_else(|| failed(format!("unknown API {api}")))?;
                    ask.versions = versions_of(versions, message)
                        .ok_or_else(|| failed(format!("'{versions}' is not a supported version range")))?;
                    check_names(&message.fields, body).map_err(failed)?;
                } else {
                    ask.versions = vec![0];
                }
            }
            _ => return Err(failed(format!("invalid field {name}: {value}"))),
        }
    }
    if ask.api.is_empty() { Err(failed("the step has no request".into())) } else { Ok(Step::Ask(Box::new(ask))) }
}

/// Parses `7`, `4-12`, `1,3-5` or `all`.
fn versions_of(text: &str, message: &Message) -> Option<Vec<i16>> {
    if text == "all" {
        return Some(message.versions.clone().collect());
    }
    let versions: Vec<i16> = parse_ranges(text)?.into_iter().flatten().collect();
    versions.iter().all(|version| message.versions.contains(version)).then_some(versions)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_script_parses_into_requests_and_node_actions() {
        let text = "
- step: A topic
  CreateTopics 2,5-7: {topics: [{name: $v}]}
  keep: {id: topics.0.topicId}
- kill: 2
- step: Another broker answers
  Metadata all: {}
  at: 3
  until: {controllerId: 1}";
        let script = Script::parse("x", text).unwrap();
        let [Step::Ask(create), Step::Node(what, 2), Step::Ask(metadata)] = &script.steps[..] else {
            panic!("{script:?}")
        };
        assert_eq!((&create.versions[..], what.as_str()), (&[2, 5, 6, 7][..], "kill"));
        assert_eq!(create.keep, [("id".to_owned(), "topics.0.topicId".to_owned())]);
        assert_eq!((metadata.node, metadata.versions.len(), script.asks().count()), (3, 14, 2));
    }

    #[test]
    fn errors_name_the_step_and_the_problem() {
        let wrong = |text: &str| Script::parse("x", text).unwrap_err();
        assert_eq!(wrong("- {step: a, Fetch 3: {}}"), "x: 'a': '3' is not a supported version range");
        assert_eq!(wrong("- {step: a, Fetsch 4: {}}"), "x: 'a': unknown API Fetsch");
        assert_eq!(wrong("- {step: a, Fetch 4: {x: 1}}"), "x: 'a': unknown field x");
        assert_eq!(wrong("- {step: a, Fetch 4: {}, wait: 1}"), "x: 'a': invalid field wait: 1");
        assert_eq!(wrong("- {step: a, Fetch 4: {}}\n- {step: a, Fetch 4: {}}"), "x: two steps are called 'a'");
        assert_eq!(wrong("- {step: a, on: b}"), "x: 'a': the step has no request");
        assert_eq!(wrong("- {explode: 1}"), "x: {explode: 1} is not a step");
    }
}
