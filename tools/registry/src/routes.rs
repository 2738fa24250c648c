//! The routes of the API. Each is a pure function from the state to a response, and to the records that it writes.

mod compatibility;
mod config;
mod contracts;
mod delete;
mod read;
mod register;
mod request;
#[cfg(test)]
mod tests;

use serde_json::{Value, json};

use crate::error::{Code, Error};
use crate::format::Format;
use crate::record::Record;
use crate::settings::Settings;
use crate::state::State;
use crate::subject::Subject;
pub(crate) use request::Request;

/// A successful response, which may be sent once its records are in the topic.
pub(crate) struct Reply {
    pub(crate) body: String,
    pub(crate) records: Vec<Record>,
}

pub(crate) type Outcome = Result<Reply, Error>;

/// All that a route may look at.
pub(crate) struct Call<'a> {
    pub(crate) request: &'a Request,
    pub(crate) state: &'a State,
    pub(crate) settings: &'a Settings,
    pub(crate) cluster_id: &'a str,
}

type Route = fn(&Call<'_>) -> Outcome;

/// `*` stands for one segment of the path.
const ROUTES: [(&str, &str, Route); 37] = [
    ("GET", "", |_| reply(json!({}))),
    ("POST", "", |_| reply(json!({}))),
    ("GET", "v1/metadata/id", cluster),
    ("GET", "v1/metadata/version", |_| reply(json!({"version": env!("CARGO_PKG_VERSION"), "commitId": ""}))),
    ("GET", "contexts", read::contexts),
    ("DELETE", "contexts/*", delete::context),
    ("GET", "schemas", read::schemas),
    ("GET", "schemas/types", |_| reply(json!(Format::ALL.map(Format::name)))),
    ("GET", "schemas/ids/*", read::by_id),
    ("GET", "schemas/ids/*/schema", read::text_by_id),
    ("GET", "schemas/ids/*/subjects", read::subjects_of_id),
    ("GET", "schemas/ids/*/versions", read::versions_of_id),
    ("GET", "schemas/guids/*", read::by_guid),
    ("GET", "subjects", read::subjects),
    ("POST", "subjects/*", register::look_up),
    ("DELETE", "subjects/*", delete::subject),
    ("GET", "subjects/*/metadata", read::latest_with_metadata),
    ("GET", "subjects/*/versions", read::versions),
    ("POST", "subjects/*/versions", register::register),
    ("GET", "subjects/*/versions/*", read::version),
    ("DELETE", "subjects/*/versions/*", delete::version),
    ("GET", "subjects/*/versions/*/schema", read::text_of_version),
    ("GET", "subjects/*/versions/*/referencedby", read::referenced_by),
    ("POST", "compatibility/subjects/*/versions", compatibility::test),
    ("POST", "compatibility/subjects/*/versions/*", compatibility::test),
    ("GET", "config", config::get),
    ("PUT", "config", config::put),
    ("DELETE", "config", config::delete),
    ("GET", "config/*", config::get),
    ("PUT", "config/*", config::put),
    ("DELETE", "config/*", config::delete),
    ("GET", "mode", config::get_mode),
    ("PUT", "mode", config::put_mode),
    ("DELETE", "mode", config::delete_mode),
    ("GET", "mode/*", config::get_mode),
    ("PUT", "mode/*", config::put_mode),
    ("DELETE", "mode/*", config::delete_mode),
];

impl Call<'_> {
    pub(crate) fn run(&self) -> Outcome {
        (self.request.route)(self)
    }

    /// The subject in the path, or the subject that it is an alias of.
    fn subject(&self) -> Subject {
        let named = self.request.subject();
        match self.state.configs.get(&named).and_then(|config| config.get("alias")?.as_str()) {
            Some(alias) if !alias.is_empty() => Subject::parse(alias, &named.context),
            _ => named,
        }
    }

    fn check_writable(&self, subject: &Subject) -> Result<(), Error> {
        match self.state.mode(subject).starts_with("READONLY") {
            true if subject.is_root() => Err(Code::NotPermitted.with("The registry is in read-only mode.")),
            true => Err(Code::NotPermitted.with(format!("Subject '{subject}' is in read-only mode."))),
            false => Ok(()),
        }
    }
}

fn reply(body: Value) -> Outcome {
    write(Vec::new(), body)
}

fn write(records: Vec<Record>, body: Value) -> Outcome {
    Ok(Reply { body: body.to_string(), records })
}

fn cluster(call: &Call<'_>) -> Outcome {
    let clusters = json!({"kafka-cluster": call.cluster_id, "schema-registry-cluster": "schema-registry"});
    reply(json!({"id": call.cluster_id, "scope": {"path": [], "clusters": clusters}}))
}
