//! Prints a descriptor as `.proto` text.
//!
//! A record names its message by position, so messages keep their order in both styles. A map or a group declares a
//! message too, and takes a position among the others.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use prost_reflect::prost_types::FieldDescriptorProto;
use prost_reflect::prost_types::field_descriptor_proto::{Label, Type};
use prost_reflect::{
    DynamicMessage, EnumDescriptor, ExtensionDescriptor, FieldDescriptor, FileDescriptor, Kind, MessageDescriptor,
    ReflectMessage, ServiceDescriptor, Syntax, Value,
};

use super::link::Linked;
use super::literal::{literal, members, quote};
use super::names::{Names, camel_case, qualify};
use super::{check, real_oneof};

const MAX_FIELD_NUMBER: i32 = (1 << 29) - 1;

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Style {
    /// Short names, in the order of the schema.
    Plain,
    /// Full names, with imports, fields, enum values and reservations sorted.
    Normalized,
}

type Printed = Result<(), String>;

struct Printer<'a> {
    file: &'a FileDescriptor,
    normalized: bool,
    names: Names,
    /// The options of the extension ranges of each message.
    range_options: BTreeMap<String, Vec<Option<DynamicMessage>>>,
    text: String,
    depth: usize,
}

/// The file or the message that is being printed.
struct Scope<'a> {
    name: &'a str,
    /// Its messages by position, from the first that is not printed yet. `None` is declared by a map or a group.
    messages: VecDeque<Option<MessageDescriptor>>,
}

/// A field or an extension.
struct Field {
    proto: FieldDescriptorProto,
    kind: Kind,
    default: Value,
    options: DynamicMessage,
}

pub(super) fn print(linked: &Linked, style: Style) -> Result<String, String> {
    let (file, normalized) = (&linked.file, style == Style::Normalized);
    let (names, range_options) = (Names::new(file.parent_pool()), range_options(file)?);
    let mut printer = Printer { file, normalized, names, range_options, text: String::new(), depth: 0 };
    printer.file(linked.imports)?;
    Ok(printer.text)
}

impl Printer<'_> {
    fn file(&mut self, imports: usize) -> Printed {
        let (file, proto, package) = (self.file, self.file.file_descriptor_proto(), self.file.package_name());
        self.line(if file.syntax() == Syntax::Proto3 { "syntax = \"proto3\";" } else { "syntax = \"proto2\";" });
        if !package.is_empty() {
            self.line(&format!("package {package};"));
        }
        let imports = proto.dependency.iter().take(imports).zip(0..).map(|(path, index)| {
            let public = if proto.public_dependency.contains(&index) { "public " } else { "" };
            let weak = if proto.weak_dependency.contains(&index) { "weak " } else { "" };
            format!("import {public}{weak}{};", quote(path.as_bytes()))
        });
        self.paragraph(&self.ordered(imports.collect()));
        self.option_lines(package, &file.options())?;
        let extensions: Vec<_> = file.extensions().map(Field::from).collect();
        let scope = Scope::new(package, file.messages().collect(), &[], &extensions)?;
        self.definitions(scope, &extensions, file.enums().collect())?;
        file.services().try_for_each(|service| self.service(&service))
    }

    fn message(&mut self, head: &str, message: &MessageDescriptor) -> Printed {
        let (name, proto) = (message.full_name(), message.descriptor_proto());
        self.open(head);
        self.option_lines(name, &message.options())?;
        let reserved = proto.reserved_range.iter().map(|range| (range.start(), range.end().saturating_sub(1)));
        self.reserved(reserved.collect(), MAX_FIELD_NUMBER, &proto.reserved_name);
        let mut options = self.range_options.remove(name).into_iter().flatten();
        for own in &proto.extension_range {
            let options = options.next().flatten().map_or(Ok(Vec::new()), |options| self.options(name, &options))?;
            let mut range = range(own.start(), own.end().saturating_sub(1), MAX_FIELD_NUMBER);
            // protox 0.10 cannot read options after a single number.
            if !options.is_empty() && !range.contains("to") {
                range = format!("{range} to {range}");
            }
            self.line(&format!("extensions {range}{};", brackets(&options)));
        }
        let fields: Vec<_> = message.fields().map(Field::from).collect();
        let extensions: Vec<_> = message.child_extensions().map(Field::from).collect();
        let mut scope = Scope::new(name, message.child_messages().collect(), &fields, &extensions)?;
        let mut oneofs = BTreeSet::new();
        for number in self.ordered(proto.field.iter().map(|field| field.number() as u32).collect()) {
            let Some(field) = message.get_field(number) else { continue };
            match real_oneof(&field) {
                None => self.fields(&mut scope, None, &[field.into()])?,
                Some(oneof) if oneofs.insert(oneof.name().to_owned()) => {
                    let numbers = self.ordered(oneof.fields().map(|field| field.number()).collect());
                    let fields: Vec<_> =
                        numbers.iter().filter_map(|&own| message.get_field(own)).map(Field::from).collect();
                    self.fields(&mut scope, Some(&format!("oneof {}", oneof.name())), &fields)?;
                    self.option_lines(name, &oneof.options())?;
                    self.close();
                }
                Some(_) => {}
            }
        }
        self.definitions(scope, &extensions, message.child_enums().collect())?;
        self.close();
        Ok(())
    }

    /// Prints the rest of a scope.
    fn definitions(&mut self, mut scope: Scope, extensions: &[Field], enums: Vec<EnumDescriptor>) -> Printed {
        let name = scope.name;
        // A group starts a new block, because other messages may have to come before it.
        for block in extensions.chunk_by(|a, b| a.proto.extendee == b.proto.extendee && b.declares(name).is_none()) {
            let head = block.first().map(|first| format!("extend {}", self.type_name(name, first.proto.extendee())));
            self.fields(&mut scope, head.as_deref(), block)?;
            self.close();
        }
        self.messages(&mut scope)?;
        enums.iter().try_for_each(|own| self.enumeration(name, own))
    }

    /// Prints messages up to the position of the next map or group, and passes that position.
    fn messages(&mut self, scope: &mut Scope) -> Printed {
        while let Some(Some(message)) = scope.messages.pop_front() {
            self.message(&format!("message {}", message.name()), &message)?;
        }
        Ok(())
    }

    /// Prints fields, after the messages that must precede them. With a `head`, it opens a block and leaves it open.
    fn fields(&mut self, scope: &mut Scope, head: Option<&str>, fields: &[Field]) -> Printed {
        for _ in fields.iter().filter_map(|field| field.declares(scope.name)) {
            self.messages(scope)?;
        }
        if let Some(head) = head {
            self.open(head);
        }
        fields.iter().try_for_each(|field| self.field(scope.name, field))
    }

    fn field(&mut self, scope: &str, field: &Field) -> Printed {
        let (proto, name, mut options) = (&field.proto, field.proto.name(), Vec::new());
        match (&proto.default_value, &field.kind) {
            (None, _) => {}
            (Some(value), Kind::Enum(_)) => options.push(format!("default = {value}")),
            (Some(_), kind) => options.push(format!("default = {}", literal(&field.default, kind)?)),
        }
        if proto.json_name() != camel_case(name) && proto.extendee.is_none() {
            options.push(format!("json_name = {}", quote(proto.json_name().as_bytes())));
        }
        options.extend(self.options(scope, &field.options)?);
        let label = match proto.label() {
            Label::Repeated => "repeated ",
            Label::Required => "required ",
            _ if proto.proto3_optional() => "optional ",
            _ if self.file.syntax() == Syntax::Proto2 && proto.oneof_index.is_none() => "optional ",
            _ => "",
        };
        let rest = format!("= {}{}", proto.number(), brackets(&options));
        let kind = match field.declares(scope) {
            Some(group) if proto.r#type() == Type::Group => {
                return self.message(&format!("{label}group {} {rest}", group.name()), group);
            }
            Some(entry) => {
                let kinds: Vec<_> = entry.fields().map(|field| self.kind(scope, &field.kind())).collect();
                format!("map<{}>", kinds.join(", "))
            }
            None => format!("{label}{}", self.kind(scope, &field.kind)),
        };
        self.line(&format!("{kind} {name} {rest};"));
        Ok(())
    }

    fn enumeration(&mut self, scope: &str, own: &EnumDescriptor) -> Printed {
        let proto = own.enum_descriptor_proto();
        self.open(&format!("enum {}", own.name()));
        self.option_lines(scope, &own.options())?;
        let reserved = proto.reserved_range.iter().map(|range| (range.start(), range.end()));
        self.reserved(reserved.collect(), i32::MAX, &proto.reserved_name);
        let mut values: Vec<_> = proto.value.iter().filter_map(|value| own.get_value_by_name(value.name())).collect();
        // The first value is the default, so it stays first.
        if let (true, [_, others @ ..]) = (self.normalized, values.as_mut_slice()) {
            others.sort_by_key(|value| value.number());
        }
        for value in values {
            let options = brackets(&self.options(scope, &value.options())?);
            self.line(&format!("{} = {}{options};", value.name(), value.number()));
        }
        self.close();
        Ok(())
    }

    fn service(&mut self, service: &ServiceDescriptor) -> Printed {
        let scope = service.full_name();
        self.open(&format!("service {}", service.name()));
        self.option_lines(scope, &service.options())?;
        for method in service.methods() {
            let side = |streams, message: MessageDescriptor| {
                format!("({}{})", if streams { "stream " } else { "" }, self.type_name(scope, message.full_name()))
            };
            let input = side(method.is_client_streaming(), method.input());
            let output = side(method.is_server_streaming(), method.output());
            let head = format!("rpc {}{input} returns {output}", method.name());
            if self.options(scope, &method.options())?.is_empty() {
                self.line(&(head + ";"));
            } else {
                self.open(&head);
                self.option_lines(scope, &method.options())?;
                self.close();
            }
        }
        self.close();
        Ok(())
    }

    fn reserved(&mut self, ranges: Vec<(i32, i32)>, max: i32, names: &[String]) {
        let ranges = self.ordered(ranges).into_iter().map(|(start, end)| range(start, end, max)).collect();
        for list in [ranges, self.ordered(names.iter().map(|name| quote(name.as_bytes())).collect())] {
            if !list.is_empty() {
                self.line(&format!("reserved {};", list.join(", ")));
            }
        }
    }

    fn option_lines(&mut self, scope: &str, options: &DynamicMessage) -> Printed {
        let lines: Vec<_> = self.options(scope, options)?.iter().map(|option| format!("option {option};")).collect();
        self.paragraph(&lines);
        Ok(())
    }

    fn options(&self, scope: &str, options: &DynamicMessage) -> Result<Vec<String>, String> {
        // Every definition passes here, so a text that is too long stops early.
        if !self.normalized {
            check::printed(self.text.len())?;
        }
        let members = members(options, &|name| format!("({})", self.names.full(scope, name)))?;
        Ok(members.iter().map(|(name, value)| format!("{name} = {value}")).collect())
    }

    fn kind(&self, scope: &str, kind: &Kind) -> String {
        match kind {
            Kind::Message(message) => self.type_name(scope, message.full_name()),
            Kind::Enum(own) => self.type_name(scope, own.full_name()),
            scalar => format!("{scalar:?}"),
        }
    }

    fn type_name(&self, scope: &str, name: &str) -> String {
        let name = name.trim_start_matches('.');
        if self.normalized { format!(".{name}") } else { self.names.short(self.file.package_name(), scope, name) }
    }

    fn ordered<T: Ord>(&self, mut items: Vec<T>) -> Vec<T> {
        if self.normalized {
            items.sort_unstable();
        }
        items
    }

    fn open(&mut self, head: &str) {
        self.paragraph(&[format!("{head} {{")]);
        self.depth += 1;
    }

    fn close(&mut self) {
        self.depth -= 1;
        self.line("}");
    }

    fn paragraph(&mut self, lines: &[String]) {
        if self.depth == 0 && !lines.is_empty() {
            self.text.push('\n');
        }
        lines.iter().for_each(|line| self.line(line));
    }

    fn line(&mut self, line: &str) {
        self.text.extend([&"  ".repeat(self.depth), line, "\n"]);
    }
}

impl<'a> Scope<'a> {
    fn new(name: &'a str, all: Vec<MessageDescriptor>, fields: &[Field], extensions: &[Field]) -> Result<Self, String> {
        let mut declared = BTreeSet::new();
        for field in fields.iter().chain(extensions) {
            let declares = field.declares(name).is_some_and(|message| declared.insert(message.name()));
            if field.proto.r#type() == Type::Group && !declares {
                return Err(format!("{}: a group must declare its own message", qualify(name, field.proto.name())));
            }
        }
        let messages = all.into_iter().map(|message| (!declared.contains(message.name())).then_some(message));
        Ok(Scope { name, messages: messages.collect() })
    }
}

impl Field {
    /// The message that this field declares, if it is a map or a group.
    fn declares(&self, scope: &str) -> Option<&MessageDescriptor> {
        let (message, proto) = (self.kind.as_message()?, &self.proto);
        let declares = if proto.r#type() == Type::Group {
            message.name().to_ascii_lowercase() == proto.name()
        } else {
            let is_map = message.is_map_entry() && proto.label() == Label::Repeated;
            is_map && message.name() == camel_case(&format!("_{}_entry", proto.name()))
        };
        (declares && message.full_name() == qualify(scope, message.name())).then_some(message)
    }
}

impl From<FieldDescriptor> for Field {
    fn from(field: FieldDescriptor) -> Field {
        let (proto, default) = (field.field_descriptor_proto().clone(), Value::default_value_for_field(&field));
        Field { proto, default, kind: field.kind(), options: field.options() }
    }
}

impl From<ExtensionDescriptor> for Field {
    fn from(field: ExtensionDescriptor) -> Field {
        let (proto, default) = (field.field_descriptor_proto().clone(), Value::default_value_for_extension(&field));
        Field { proto, default, kind: field.kind(), options: field.options() }
    }
}

/// prost-reflect has no accessor for these options, so they are read from the encoded file.
///
/// This also proves that all other options can be decoded. Their accessors would panic on one that is nested too deep.
fn range_options(file: &FileDescriptor) -> Result<BTreeMap<String, Vec<Option<DynamicMessage>>>, String> {
    fn take(message: &mut DynamicMessage, field: &str) -> Vec<DynamicMessage> {
        let values = match message.take_field_by_name(field) {
            Some(Value::List(values)) => values,
            value => Vec::from_iter(value),
        };
        values.into_iter().filter_map(|value| if let Value::Message(own) = value { Some(own) } else { None }).collect()
    }
    let (pool, mut options) = (file.parent_pool(), BTreeMap::new());
    let plain = file.file_descriptor_proto().descriptor();
    let kind = pool.get_message_by_name(plain.full_name()).unwrap_or(plain);
    let mut root = DynamicMessage::decode(kind, file.encode_to_vec().as_slice()).map_err(|error| error.to_string())?;
    let mut pending: Vec<_> = file.messages().zip(take(&mut root, "message_type")).collect();
    while let Some((message, mut proto)) = pending.pop() {
        let ranges = take(&mut proto, "extension_range").into_iter().map(|mut range| take(&mut range, "options").pop());
        options.insert(message.full_name().to_owned(), ranges.collect());
        pending.extend(message.child_messages().zip(take(&mut proto, "nested_type")));
    }
    Ok(options)
}

fn range(start: i32, end: i32, max: i32) -> String {
    match end {
        _ if end == start => start.to_string(),
        _ if end == max => format!("{start} to max"),
        _ => format!("{start} to {end}"),
    }
}

fn brackets(options: &[String]) -> String {
    if options.is_empty() { String::new() } else { format!(" [{}]", options.join(", ")) }
}
