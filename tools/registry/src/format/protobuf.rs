//! Protobuf schemas, which clients send as `.proto` text or as a `FileDescriptorProto` in base64.
//!
//! Both forms become a descriptor, and the stored text is printed from it. So a schema has one identity in all clients.

mod built_in;
mod check;
mod compare;
mod decode;
mod encode;
mod link;
mod literal;
mod names;
mod print;
#[cfg(test)]
mod tests;

use base64::prelude::{BASE64_STANDARD, Engine};
use prost_reflect::{FieldDescriptor, OneofDescriptor};

use self::link::{Linked, Linker};
use self::print::{Style, print};
use super::Import;
use crate::json::Json;

pub(crate) struct Schema {
    linked: Linked,
    text: String,
}

impl Schema {
    pub(crate) fn parse(given: &str, imports: &[Import]) -> Result<Schema, String> {
        // `check` prevents the libraries' panics that we know. They trust their input, so there may be more.
        let read = |implied| {
            std::panic::catch_unwind(|| Schema::read(given, Linker::new(imports, implied)?))
                .unwrap_or_else(|_| Err("the Protobuf library failed on this schema".to_owned()))
        };
        // A schema may have its own copies of these files, so they are only added if it lacks one of their names.
        read(&[]).or_else(|error| if error.contains("confluent.") { read(&built_in::IMPLIED) } else { Err(error) })
    }

    fn read(given: &str, mut linker: Linker<'_>) -> Result<Schema, String> {
        let mut linked = linker.link(given)?;
        let text = print(&linked, Style::Plain)?;
        check::printed(text.len())?;
        // Only the text is stored, and a descriptor can say what no text can.
        if text != given {
            linked = linker.link(&text).map_err(|error| format!("the schema is not valid as .proto text: {error}"))?;
            if print(&linked, Style::Plain)? != text {
                return Err("the schema cannot be written as .proto text".to_owned());
            }
        }
        Ok(Schema { linked, text })
    }

    pub(crate) fn text(&self) -> String {
        self.text.clone()
    }

    pub(crate) fn normalized(&self) -> String {
        // This style fails only where the plain one does, and `parse` has printed that.
        print(&self.linked, Style::Normalized).unwrap_or_else(|_| self.text())
    }

    /// The `FileDescriptorProto` in base64.
    pub(crate) fn serialized(&self) -> String {
        BASE64_STANDARD.encode(self.linked.encode())
    }

    /// The fields of the messages that are not nested.
    pub(crate) fn field_names(&self) -> Vec<String> {
        let messages = &self.linked.file.file_descriptor_proto().message_type;
        messages.iter().flat_map(|message| &message.field).map(|field| field.name().to_owned()).collect()
    }

    /// Why this schema cannot read what `writer` wrote.
    pub(crate) fn incompatibilities(&self, writer: &Schema) -> Vec<String> {
        compare::files(&self.linked.file, &writer.linked.file)
    }

    /// Decodes a record's bytes after the id: the message indexes, and then the message.
    pub(crate) fn decode(&self, data: &[u8]) -> Result<Json, String> {
        decode::record(&self.linked.file, data)
    }

    /// Appends the indexes of a message, by default of the first, and then the message.
    pub(crate) fn encode(&self, value: &Json, message: Option<&str>, out: &mut Vec<u8>) -> Result<(), String> {
        encode::record(&self.linked.file, message, value, out)
    }
}

/// The oneof that the schema declares for a field. In proto3, `optional` gives a field a hidden one.
fn real_oneof(field: &FieldDescriptor) -> Option<OneofDescriptor> {
    field.containing_oneof().filter(|_| !field.field_descriptor_proto().proto3_optional())
}
