//! Turns Protobuf's JSON mapping into a record's bytes.

use prost_reflect::prost::Message as _;
use prost_reflect::prost::encoding::encode_varint;
use prost_reflect::{DynamicMessage, FileDescriptor, MessageDescriptor};

use crate::json::Json;

pub(super) fn record(file: &FileDescriptor, name: Option<&str>, value: &Json, out: &mut Vec<u8>) -> Result<(), String> {
    let missing = || format!("the schema has no message {}", name.unwrap_or("at all"));
    let (kind, indexes) = find(file.messages().collect(), name).ok_or_else(missing)?;
    let text = value.to_string();
    let message = DynamicMessage::deserialize(kind, &mut serde_json::Deserializer::from_str(&text));
    // The position would be one in the text above, which the user has never seen.
    let message =
        message.map_err(|error| error.to_string().split(" at line ").next().unwrap_or_default().to_owned())?;
    // A count of 0 stands for the first message. The numbers are in zigzag encoding.
    let indexes = if indexes == [0] { &[][..] } else { &indexes };
    std::iter::once(&indexes.len()).chain(indexes).for_each(|number| encode_varint(2 * *number as u64, out));
    out.extend(message.encode_to_vec());
    Ok(())
}

/// The message with this short or full name, and its position at each level of nesting.
fn find(messages: Vec<MessageDescriptor>, name: Option<&str>) -> Option<(MessageDescriptor, Vec<usize>)> {
    // Confluent's serializer for Java does not count the entries of maps.
    let numbered = || messages.iter().filter(|message| !message.is_map_entry()).enumerate();
    let is_wanted =
        |message: &MessageDescriptor| name.is_none_or(|name| [message.name(), message.full_name()].contains(&name));
    if let Some((index, message)) = numbered().find(|(_, message)| is_wanted(message)) {
        return Some((message.clone(), vec![index]));
    }
    numbered().find_map(|(index, outer)| {
        let (message, inner) = find(outer.child_messages().collect(), name)?;
        Some((message, [vec![index], inner].concat()))
    })
}
