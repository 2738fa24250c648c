//! Refuses what would make protox or prost-reflect panic, overflow the stack or take quadratic time.
//!
//! It also has some rules of the language that those libraries do not check.

use std::collections::BTreeSet;

use prost_reflect::prost_types::field_descriptor_proto::{Label, Type};
use prost_reflect::prost_types::{
    DescriptorProto, EnumDescriptorProto, FieldDescriptorProto, FileDescriptorProto, UninterpretedOption,
};
use prost_reflect::{DescriptorPool, FieldDescriptor, Kind, MessageDescriptor};

use super::names::qualify;

pub(super) const MAX_EXTENSIONS: usize = 2_000;
/// protox has the same limit for messages in text.
const MAX_DEPTH: usize = 31;
/// Each definition has a copy of its full name.
const MAX_NAME: usize = 512;
/// The fields of a message, or the values of an enum.
const MAX_MEMBERS: usize = 10_000;
/// Each member is compared with each range.
const MAX_RANGES: usize = 1_000;
/// Decoding a field clears every other field of its oneof.
const MAX_ONEOF: usize = 1_000;
/// Decoding a field first copies its default.
const MAX_DEFAULT: usize = 1_024;
const NO_EDITIONS: &str = "Protobuf editions are not supported: use proto2 or proto3";

/// The options that an element has as text. The types of the elements have no trait in common.
macro_rules! options {
    ($element:expr) => {
        $element.options.as_ref().map_or(&[][..], |options| &options.uninterpreted_option)
    };
}

pub(super) fn at_most(count: usize, limit: usize, what: &str) -> Result<(), String> {
    if count > limit { Err(format!("more than {limit} {what}")) } else { Ok(()) }
}

/// A small descriptor can have a huge text, because the text repeats a name for each item of a list.
pub(super) fn printed(bytes: usize) -> Result<(), String> {
    at_most(bytes, 1 << 20, "bytes as .proto text")
}

/// Before parsing. protox copies the name after `extend` for each field, and options for each of the `extensions`.
pub(super) fn text(text: &str) -> Result<(), String> {
    let mut tokens = tokens(text).peekable();
    require(tokens.peek() != Some(&"edition"), NO_EDITIONS)?;
    let (mut name, mut copied) = (0, 0);
    while let Some(token) = tokens.next() {
        if token == "extensions" && tokens.peek().is_some_and(|next| next.starts_with(|c: char| c.is_ascii_digit())) {
            let (mut copies, mut depth) = (0, 0);
            while let Some(token) = tokens.next_if(|token| *token == "," || token.starts_with(in_word)) {
                copies += usize::from(token == ",");
            }
            while let Some(token) = tokens.next_if(|token| depth > 0 || !matches!(*token, ";" | "}")) {
                depth += i32::from(token == "{") - i32::from(token == "}");
                copied += copies * token.len();
                at_most(copied, 1 << 20, "bytes of options on extension ranges")?;
            }
        }
        let in_name = token == "extend" || name > 0 && token.starts_with(|c| c == '.' || in_word(c));
        name = if in_name { name + token.len() } else { 0 };
        at_most(name.saturating_sub("extend.".len()), MAX_NAME, "bytes in a name")?;
    }
    Ok(())
}

/// Before names are resolved.
pub(super) fn file(file: &FileDescriptorProto) -> Result<(), String> {
    match file.syntax.as_deref() {
        None | Some("proto2" | "proto3") => {}
        Some("editions") => return Err(NO_EDITIONS.to_owned()),
        Some(other) => return Err(format!("unknown syntax {other:?}")),
    }
    let (package, mut imports) = (file.package(), BTreeSet::new());
    for path in &file.dependency {
        at_most(path.len(), MAX_NAME, "bytes in a name")?;
        require(imports.insert(path), &format!("\"{path}\" is imported twice"))?;
    }
    let marked = file.public_dependency.len() + file.weak_dependency.len();
    require(marked <= imports.len(), "more public and weak imports than imports")?;
    if !package.is_empty() {
        package.split('.').try_fold(String::new(), |scope, part| definition(&scope, part, &[]))?;
    }
    at_most(package.split('.').count(), MAX_DEPTH, "levels in the package's name")?;
    nesting(options!(file))?;
    for service in &file.service {
        let name = definition(package, service.name(), options!(service))?;
        service.method.iter().try_for_each(|method| definition(&name, method.name(), options!(method)).map(drop))?;
    }
    let (proto3, mut extensions) = (file.syntax() == "proto3", file.extension.len());
    file.extension.iter().try_for_each(|extension| field(package, extension))?;
    file.enum_type.iter().try_for_each(|own| enumeration(package, own, proto3))?;
    let mut pending = vec![(package.to_owned(), &file.message_type, 1)];
    while let Some((scope, messages, depth)) = pending.pop() {
        for own in messages {
            at_most(depth - usize::from(is_map_entry(own)), MAX_DEPTH, "levels of nested messages")?;
            let name = definition(&scope, own.name(), options!(own))?;
            message(&name, own, proto3).map_err(|error| format!("{name}: {error}"))?;
            own.enum_type.iter().try_for_each(|own| enumeration(&name, own, proto3))?;
            extensions += own.extension.len();
            pending.push((name, &own.nested_type, depth + 1));
        }
    }
    at_most(extensions, MAX_EXTENSIONS, "extensions")
}

/// After names and options are resolved.
pub(super) fn pool(pool: &DescriptorPool) -> Result<(), String> {
    at_most(pool.all_extensions().len(), MAX_EXTENSIONS, "extensions")?;
    for message in pool.all_messages() {
        let (name, mut numbers) = (message.full_name(), BTreeSet::new());
        message.oneofs().try_for_each(|oneof| at_most(oneof.fields().len(), MAX_ONEOF, "fields in a oneof"))?;
        if let Some(second) = message.extensions().find(|extension| !numbers.insert(extension.number())) {
            return Err(format!("{name}: two extensions have the number {}", second.number()));
        }
        if message.descriptor_proto().options.as_ref().is_some_and(|options| options.message_set_wire_format()) {
            return Err(format!("{name}: message_set_wire_format is not supported"));
        }
    }
    Ok(())
}

fn message(name: &str, message: &DescriptorProto, proto3: bool) -> Result<(), String> {
    message.field.iter().chain(&message.extension).try_for_each(|own| field(name, own))?;
    message.oneof_decl.iter().try_for_each(|oneof| definition(name, oneof.name(), options!(oneof)).map(drop))?;
    message.extension_range.iter().try_for_each(|range| nesting(options!(range)))?;
    require(!proto3 || message.extension_range.is_empty(), "proto3 has no extension ranges")?;
    let reserved = message.reserved_range.iter().map(|range| (range.start(), range.end()));
    let ranges = reserved.chain(message.extension_range.iter().map(|range| (range.start(), range.end())));
    disjoint(ranges.map(|(start, end)| (start, end.saturating_sub(1))).collect())?;
    members(message.field.iter().map(|field| field.name()).collect(), &message.reserved_name)?;
    if is_map_entry(message) {
        let valid = matches!(message.field.as_slice(), [key, value]
            if (key.number(), value.number(), key.label(), value.label()) == (1, 2, Label::Optional, Label::Optional)
                && key.type_name().is_empty()
                && !matches!(key.r#type(), Type::Float | Type::Double | Type::Bytes));
        let plain = message.nested_type.is_empty() && message.enum_type.is_empty() && message.extension.is_empty();
        require(valid && plain, "a map entry must have only a key, of a type that maps allow, and a value")?;
    }
    let known = DescriptorPool::global().get_message_by_name(name).filter(|_| name.ends_with("Options"));
    require(known.is_none_or(|known| same_options(message, &known)), "it differs from Protobuf's own definition")
}

/// A client may register `descriptor.proto`. prost-reflect then writes options by that copy, and reads them by its own.
fn same_options(copy: &DescriptorProto, known: &MessageDescriptor) -> bool {
    let same = |field: &FieldDescriptorProto, known: FieldDescriptor| {
        let same_type = match known.kind() {
            Kind::Message(_) => !field.type_name().is_empty(),
            Kind::Enum(kind) => {
                [kind.name(), known.field_descriptor_proto().type_name()].contains(&field.type_name())
                    && copy.enum_type.iter().any(|nested| nested.name() == kind.name())
            }
            _ => field.type_name().is_empty() && field.r#type == known.field_descriptor_proto().r#type,
        };
        same_type && field.name() == known.name() && field.label == known.field_descriptor_proto().label
    };
    // The standard options have small numbers, which no extension may take.
    copy.extension_range.iter().all(|range| range.start() >= 500)
        && copy.field.iter().all(|field| known.get_field(field.number() as u32).is_none_or(|known| same(field, known)))
}

fn is_map_entry(message: &DescriptorProto) -> bool {
    let sets = |option: &UninterpretedOption| {
        matches!(option.name.as_slice(), [only] if only.name_part == "map_entry" && !only.is_extension)
            && option.identifier_value() == "true"
    };
    message.options.as_ref().is_some_and(|options| options.map_entry() || options.uninterpreted_option.iter().any(sets))
}

fn field(scope: &str, field: &FieldDescriptorProto) -> Result<(), String> {
    definition(scope, field.name(), options!(field))?;
    at_most(field.default_value().len(), MAX_DEFAULT, "bytes in a default")?;
    let single = field.default_value.is_some() || field.oneof_index.is_some();
    require(!single || field.label() != Label::Repeated, "a repeated field has a default or is in a oneof")?;
    if field.r#type() == Type::Bytes {
        let escaped = field.default_value().replace(r"\\", "_");
        let overflows = |escape: &[u8]| matches!(escape, [b'\\', b'4'..=b'7', b'0'..=b'7', b'0'..=b'7']);
        require(escaped.is_ascii() && !escaped.as_bytes().windows(4).any(overflows), "a default has invalid bytes")?;
    }
    Ok(())
}

fn enumeration(scope: &str, own: &EnumDescriptorProto, proto3: bool) -> Result<(), String> {
    let name = definition(scope, own.name(), options!(own))?;
    own.value.iter().try_for_each(|value| definition(scope, value.name(), options!(value)).map(drop))?;
    require(!proto3 || own.value.first().is_none_or(|first| first.number() == 0), "the first value must be 0 in proto3")
        .and(disjoint(own.reserved_range.iter().map(|range| (range.start(), range.end())).collect()))
        .and(members(own.value.iter().map(|value| value.name()).collect(), &own.reserved_name))
        .map_err(|error| format!("{name}: {error}"))
}

fn members(names: BTreeSet<&str>, reserved: &[String]) -> Result<(), String> {
    at_most(names.len(), MAX_MEMBERS, "fields or values")?;
    let used = reserved.iter().find(|name| names.contains(name.as_str()));
    used.map_or(Ok(()), |name| Err(format!("the name {name} is reserved")))
}

/// The ranges include their ends.
fn disjoint(mut ranges: Vec<(i32, i32)>) -> Result<(), String> {
    at_most(ranges.len(), MAX_RANGES, "ranges of numbers")?;
    ranges.sort_unstable();
    require(ranges.iter().all(|(start, end)| start <= end), "a range of numbers ends before it starts")?;
    require(ranges.is_sorted_by(|a, b| a.1 < b.0), "ranges of numbers overlap")
}

/// Returns the full name.
fn definition(scope: &str, name: &str, options: &[UninterpretedOption]) -> Result<String, String> {
    let full_name = qualify(scope, name);
    at_most(full_name.len(), MAX_NAME, "bytes in a name")?;
    if !name.starts_with(|c: char| !c.is_ascii_digit()) || !name.chars().all(in_word) {
        return Err(format!("{name:?} is not a valid name"));
    }
    nesting(options).map(|()| full_name)
}

fn nesting(options: &[UninterpretedOption]) -> Result<(), String> {
    for option in options {
        require(!option.name.is_empty(), "an option has no name")?;
        let mut depth = option.name.len();
        for token in std::iter::once("").chain(tokens(option.aggregate_value())) {
            match token {
                "{" | "<" => depth += 1,
                "}" | ">" => depth = depth.saturating_sub(1),
                _ => {}
            }
            at_most(depth, MAX_DEPTH, "levels of nesting in an option")?;
        }
    }
    Ok(())
}

/// Words, quoted strings and single characters, without comments and white space.
fn tokens(mut rest: &str) -> impl Iterator<Item = &str> {
    let all = std::iter::from_fn(move || {
        rest = rest.trim_start();
        let length = match rest.as_bytes() {
            [b'/', b'/', ..] | [b'#', ..] => rest.find('\n'),
            [b'/', b'*', body @ ..] => body.windows(2).position(|pair| pair == b"*/").map(|at| at + 4),
            [quote @ (b'"' | b'\''), body @ ..] => {
                let mut escaped = false;
                let end = body.iter().position(|byte| {
                    let ends = !escaped && byte == quote;
                    escaped = !escaped && *byte == b'\\';
                    ends
                });
                end.map(|at| at + 2)
            }
            _ if rest.starts_with(in_word) => rest.find(|c| !in_word(c)),
            _ => Some(rest.chars().next()?.len_utf8()),
        };
        let token;
        (token, rest) = rest.split_at(length.unwrap_or(rest.len()));
        Some(token)
    });
    all.filter(|token| !matches!(token.as_bytes(), [b'#', ..] | [b'/', _, ..]))
}

fn in_word(c: char) -> bool {
    c.is_ascii_alphanumeric() || c == '_'
}

fn require(holds: bool, error: &str) -> Result<(), String> {
    if holds { Ok(()) } else { Err(error.to_owned()) }
}
