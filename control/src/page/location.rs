//! What the page shows, as its query string says.

use std::collections::BTreeMap;

use bellwether_trace::NodeId;

use crate::error::Error;

/// The query parameters of a page.
#[derive(Clone, Default)]
pub struct Location(BTreeMap<String, String>);

/// The subject of a page.
#[derive(Clone, Copy)]
pub enum View<'a> {
    Cluster,
    Broker(NodeId),
    Topic(&'a str),
    Partition(&'a str, i32),
    /// The records of all partitions.
    Records(&'a str),
    Group(&'a str),
    Requests,
    Verdict,
}

impl Location {
    pub fn parse(query: &str) -> Location {
        Location(form_urlencoded::parse(query.as_bytes()).into_owned().collect())
    }

    pub fn of(name: &str, value: impl ToString) -> Location {
        Location::default().with(name, value)
    }

    pub fn with(&self, name: &str, value: impl ToString) -> Location {
        let mut location = self.clone();
        location.0.insert(name.to_string(), value.to_string());
        location
    }

    pub fn get(&self, name: &str) -> Option<&str> {
        self.0.get(name).map(String::as_str)
    }

    pub fn href(&self) -> String {
        format!("/?{}", form_urlencoded::Serializer::new(String::new()).extend_pairs(&self.0).finish())
    }

    pub fn view(&self) -> Result<View<'_>, Error> {
        if let (Some(topic), Some("records")) = (self.get("topic"), self.get("view")) {
            return Ok(View::Records(topic));
        }
        if let Some(topic) = self.get("topic") {
            return Ok(self.number("partition")?.map_or(View::Topic(topic), |number| View::Partition(topic, number)));
        }
        if let Some(group) = self.get("group") {
            return Ok(View::Group(group));
        }
        match self.get("view") {
            None => Ok(self.number("node")?.map_or(View::Cluster, View::Broker)),
            Some("requests") => Ok(View::Requests),
            Some("verdict") => Ok(View::Verdict),
            Some(other) => Err(Error::NotFound(format!("there is no view '{other}'"))),
        }
    }

    fn number(&self, name: &str) -> Result<Option<i32>, Error> {
        let invalid = |text| Error::Invalid(format!("{name} must be a number, not '{text}'"));
        self.get(name).map(|text| text.parse().map_err(|_| invalid(text))).transpose()
    }
}
