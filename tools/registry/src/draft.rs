//! Schemas that are checked and given their ids before any cluster holds them.

use std::sync::Arc;

use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use serde_json::{Value, json};

use crate::decoder::Decoder;
use crate::record::Record;
use crate::routes::{Call, Request};
use crate::settings::Settings;
use crate::state::State;

/// The contents of a new registry, which [`crate::Registry::load`] stores. Ids count from 1 in the order of
/// registration, so the same schemas always get the same ids.
#[derive(Clone, Default)]
pub struct Draft {
    state: Arc<State>,
    pub(crate) records: Vec<Record>,
}

impl Draft {
    /// Registers a schema. `body` is that of `POST /subjects/SUBJECT/versions`, and may choose `id` and `version`.
    pub fn register(&mut self, subject: &str, body: &Value) -> Result<(), String> {
        let subject = utf8_percent_encode(subject, NON_ALPHANUMERIC);
        let is_import = body.get("id").is_some_and(|id| !id.is_null());
        if is_import {
            self.call("PUT", &format!("/mode/{subject}?force=true"), &json!({"mode": "IMPORT"}))?;
        }
        self.call("POST", &format!("/subjects/{subject}/versions"), body)?;
        if is_import { self.call("DELETE", &format!("/mode/{subject}"), &Value::Null) } else { Ok(()) }
    }

    /// Sets a subject's compatibility level, such as `NONE`.
    pub fn set_compatibility(&mut self, subject: &str, level: &str) -> Result<(), String> {
        let path = format!("/config/{}", utf8_percent_encode(subject, NON_ALPHANUMERIC));
        self.call("PUT", &path, &json!({"compatibility": level}))
    }

    /// Encodes and decodes with the schemas that it has now.
    pub fn decoder(&self) -> Decoder {
        Decoder::new(self.state.clone())
    }

    fn call(&mut self, method: &str, path: &str, body: &Value) -> Result<(), String> {
        let request = Request::parse(method, path, body.to_string().as_bytes()).map_err(|error| error.message)?;
        let call = Call { request: &request, state: &self.state, settings: &Settings::default(), cluster_id: "" };
        for record in call.run().map_err(|error| error.message)?.records {
            Arc::make_mut(&mut self.state).apply(record.clone());
            self.records.push(record);
        }
        Ok(())
    }
}
