//! Whether one schema can read what another wrote.
//!
//! The messages of the two files match by name, and fields by number. The types of two matching fields must have the
//! same name, but may be in other files and packages, and are compared by their content. Options, services and the
//! values of enums do not matter.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::mem::discriminant;

use bellwether_trace::IntoMap;
use prost_reflect::{Cardinality, FieldDescriptor, FileDescriptor, Kind, MessageDescriptor};

use super::real_oneof;

/// Two cycles of messages can pair every message of one with every message of the other.
const MAX_FIELDS: usize = 1_000_000;
const MAX_PROBLEMS: usize = 100;

#[derive(Default)]
struct Comparison {
    /// Pairs of the reader's message and the writer's, each after the path of the field that has led to it.
    pending: VecDeque<(String, MessageDescriptor, MessageDescriptor)>,
    problems: Vec<String>,
    fields: usize,
}

/// A field or an extension, which are the same on the wire.
struct Field {
    path: String,
    kind: Kind,
    group: bool,
    cardinality: Cardinality,
    oneof: Option<String>,
}

/// A type may change to another with the same encoding.
#[derive(PartialEq)]
enum Encoding {
    Varint,
    ZigZag,
    Fixed32,
    Fixed64,
    Float,
    Double,
    Bytes,
    Message,
    Group,
}

pub(super) fn files(reader: &FileDescriptor, writer: &FileDescriptor) -> Vec<String> {
    let (read, written) = (reader.package_name(), writer.package_name());
    if read != written {
        return vec![format!("package: the reader has \"{read}\", but the writer has \"{written}\"")];
    }
    let mut comparison = Comparison::default();
    for written in writer.parent_pool().all_messages().filter(|own| own.parent_file() == *writer && !own.is_map_entry())
    {
        match reader.parent_pool().get_message_by_name(written.full_name()).filter(|own| own.parent_file() == *reader) {
            Some(read) => comparison.pending.push_back((String::new(), read, written)),
            None => comparison.report(written.full_name(), "the reader does not define this message"),
        }
    }
    let mut seen = BTreeSet::new();
    while let Some((path, read, written)) = comparison.pending.pop_front() {
        if comparison.fields > MAX_FIELDS {
            comparison.report(read.full_name(), &format!("more than {MAX_FIELDS} fields to compare"));
            break;
        }
        if !seen.insert((read.full_name().to_owned(), written.full_name().to_owned())) {
            continue;
        }
        if is_same_type(&read, &written) {
            comparison.messages(&fields(&read), &fields(&written));
        } else {
            comparison.fields += read.fields().len();
            let (read, written) = (read.full_name(), written.full_name());
            comparison.report(&path, &format!("the reader has {read}, but the writer has another message, {written}"));
        }
    }
    comparison.problems
}

/// Whether two messages are versions of one type. Equal encodings are not enough: a `Timestamp` reads as a `Duration`.
/// A type may move to another package, if its fields keep their names and scalar types.
fn is_same_type(read: &MessageDescriptor, written: &MessageDescriptor) -> bool {
    let [own, other] = [read, written].map(|message| {
        message.full_name().strip_prefix(message.package_name()).unwrap_or_default().trim_start_matches('.')
    });
    let is_kept = |field: FieldDescriptor| {
        written
            .get_field(field.number())
            .is_none_or(|old| old.name() == field.name() && discriminant(&old.kind()) == discriminant(&field.kind()))
    };
    // A map's entry is named after its field, and is the same as a repeated message with a key and a value.
    let is_map = read.is_map_entry() || written.is_map_entry();
    read.full_name() == written.full_name() || is_map || own == other && read.fields().all(is_kept)
}

impl Comparison {
    fn messages(&mut self, reader: &BTreeMap<u32, Field>, writer: &BTreeMap<u32, Field>) {
        self.fields += reader.len() + writer.len();
        for (number, read) in reader {
            let written = writer.get(number);
            if read.is_required() && !written.is_some_and(Field::is_required) {
                self.report(&read.path, "the reader requires this field, but the writer may leave it out");
            }
            if let Some(written) = written {
                self.types(read, written);
            }
        }
        for (number, written) in writer {
            if written.is_required() && !reader.contains_key(number) {
                self.report(&written.path, "the writer requires this field, but the reader lacks it");
            }
        }
        self.oneofs(reader, writer);
    }

    fn types(&mut self, read: &Field, written: &Field) {
        // Repeated numbers may be packed, and then no reader of a single number understands them.
        let packable = !matches!(read.encoding(), Encoding::Bytes | Encoding::Message | Encoding::Group);
        if read.encoding() != written.encoding() || packable && read.is_repeated() != written.is_repeated() {
            let problem = format!("the reader has {}, but the writer has {}", read.type_name(), written.type_name());
            self.report(&read.path, &problem);
        } else if let (Kind::Message(own), Kind::Message(other)) = (&read.kind, &written.kind) {
            self.pending.push_back((read.path.clone(), own.clone(), other.clone()));
        }
    }

    fn oneofs(&mut self, reader: &BTreeMap<u32, Field>, writer: &BTreeMap<u32, Field>) {
        // The reader's oneof for each of the writer's: the one that has its fields, or else its name.
        let mut matching = reader.values().filter_map(|read| read.oneof.as_ref()).map(|name| (name, name)).into_map();
        let mut first_fields = BTreeMap::new();
        for (number, read) in reader {
            let (Some(oneof), Some(written)) = (&read.oneof, writer.get(number)) else { continue };
            matching.extend(written.oneof.as_ref().map(|name| (name, oneof)));
            let first = *first_fields.entry(oneof).or_insert(written);
            if first.path != written.path && (first.oneof.is_none() || first.oneof != written.oneof) {
                let problem =
                    format!("the writer may also set {}, but the reader has both in oneof {oneof}", first.path);
                self.report(&read.path, &problem);
            }
        }
        for (number, written) in writer {
            let Some(&oneof) = written.oneof.as_ref().and_then(|name| matching.get(name)) else { continue };
            if reader.get(number).and_then(|read| read.oneof.as_ref()) != Some(oneof) {
                self.report(&written.path, &format!("the reader's oneof {oneof} lacks this field of the writer's"));
            }
        }
    }

    fn report(&mut self, path: &str, problem: &str) {
        if self.problems.len() < MAX_PROBLEMS {
            self.problems.push(format!("{path}: {problem}"));
        }
    }
}

impl Field {
    fn is_required(&self) -> bool {
        self.cardinality == Cardinality::Required
    }

    fn is_repeated(&self) -> bool {
        self.cardinality == Cardinality::Repeated
    }

    fn encoding(&self) -> Encoding {
        match self.kind {
            Kind::Int32 | Kind::Int64 | Kind::Uint32 | Kind::Uint64 | Kind::Bool | Kind::Enum(_) => Encoding::Varint,
            Kind::Sint32 | Kind::Sint64 => Encoding::ZigZag,
            Kind::Fixed32 | Kind::Sfixed32 => Encoding::Fixed32,
            Kind::Fixed64 | Kind::Sfixed64 => Encoding::Fixed64,
            Kind::Float => Encoding::Float,
            Kind::Double => Encoding::Double,
            Kind::String | Kind::Bytes => Encoding::Bytes,
            Kind::Message(_) if self.group => Encoding::Group,
            Kind::Message(_) => Encoding::Message,
        }
    }

    fn type_name(&self) -> String {
        let label = if self.is_repeated() { "repeated " } else { "" };
        let keyword = match self.kind {
            Kind::Message(_) if self.group => "group ",
            Kind::Enum(_) => "enum ",
            _ => "",
        };
        format!("{label}{keyword}{:?}", self.kind)
    }
}

fn fields(message: &MessageDescriptor) -> BTreeMap<u32, Field> {
    let fields = message.fields().map(|own| {
        let (path, oneof) = (own.full_name().to_owned(), real_oneof(&own).map(|oneof| oneof.name().to_owned()));
        (own.number(), Field { path, kind: own.kind(), group: own.is_group(), cardinality: own.cardinality(), oneof })
    });
    let extensions = message.extensions().map(|own| {
        let (path, oneof) = (own.full_name().to_owned(), None);
        (own.number(), Field { path, kind: own.kind(), group: own.is_group(), cardinality: own.cardinality(), oneof })
    });
    fields.chain(extensions).into_map()
}
