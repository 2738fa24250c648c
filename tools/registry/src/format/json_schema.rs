//! JSON Schema, drafts 4 to 2020-12.
//!
//! [`parse`] turns a schema and its imports into a graph of [`rule`]s, which is the same for all drafts. [`compare`]
//! tries to show that each rule of the reader follows from the rules of the writer.

mod compare;
mod keywords;
mod objects;
mod overlap;
mod parse;
mod pattern;
mod reference;
mod rule;
#[cfg(test)]
mod tests;
mod value;

use super::Import;
use crate::json::Json;

/// A valid schema whose references are all resolved.
pub(crate) struct Schema {
    json: Json,
    graph: rule::Graph,
}

impl Schema {
    pub(crate) fn parse(text: &str, imports: &[Import]) -> Result<Schema, String> {
        let json = Json::parse(text)?;
        let mut documents = vec![("", json.sorted())];
        for Import { name, text } in imports {
            documents.push((name, Json::parse(text).map_err(|error| format!("{name}: {error}"))?.sorted()));
        }
        Ok(Schema { json, graph: parse::parse(&documents)? })
    }

    pub(crate) fn text(&self) -> String {
        self.json.to_string()
    }

    pub(crate) fn normalized(&self) -> String {
        self.json.sorted().to_string()
    }

    /// The names in the outermost `properties`.
    pub(crate) fn field_names(&self) -> Vec<String> {
        let properties = self.json.get("properties").and_then(Json::as_object).unwrap_or_default();
        properties.iter().map(|(name, _)| name.clone()).collect()
    }

    /// Why this schema may reject a document that `writer` accepts.
    pub(crate) fn incompatibilities(&self, writer: &Schema) -> Vec<String> {
        compare::compare(&self.graph, &writer.graph)
    }

    /// Does not validate the document: a user wants to see an invalid record too.
    pub(crate) fn decode(&self, data: &[u8]) -> Result<Json, String> {
        Json::parse(str::from_utf8(data).map_err(|error| error.to_string())?)
    }
}
