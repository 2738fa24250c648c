//! Java, Go and Rust build a fault or a condition: a constructor for each kind takes the required fields, and a method
//! sets each optional field. A constructor and a method are described once, and then written in each language.

use super::{block_comment, camel_case, distinct_fields, literals, pascal_case, sentence, wrapped};
use crate::fields::{Field, Form, Type, kinds, waits};

/// A type of the packages, and its rows of the table.
pub(super) struct Builder {
    name: &'static str,
    /// What the documentation calls a value of the type.
    noun: &'static str,
    /// The private Go function that makes a value from the name of its kind.
    go_new: &'static str,
    forms: fn() -> Vec<&'static Form>,
}

pub(super) const FAULT: Builder = Builder { name: "Fault", noun: "fault", go_new: "kind", forms: || kinds().collect() };
pub(super) const UNTIL: Builder =
    Builder { name: "Until", noun: "condition", go_new: "until", forms: || waits().collect() };

/// Go's constructors share one namespace with the package's types, so these have other names.
const GO_CONSTRUCTORS: [(&str, &str); 2] = [("error", "AnswerError"), ("topic", "TopicKnown")];

#[derive(Clone, Copy)]
pub(super) enum Language {
    Java,
    Go,
    Rust,
}

/// How a field gets its value.
enum Argument {
    /// From a parameter with this name, and with a type and an expression for each of Java, Go and Rust. In the
    /// expression, `_` stands for the parameter.
    Parameter(&'static str, [(&'static str, &'static str); 3]),
    /// It is this literal, which is the same in all three languages.
    Constant(&'static str),
}

/// A constructor or a method.
struct Function {
    /// For a constructor, the name of its kind.
    name: &'static str,
    constructs: bool,
    /// The documentation. It starts with a verb in lower case, because Go puts the function's name in front.
    doc: String,
    sets: Vec<(&'static str, Argument)>,
}

impl Builder {
    fn functions(&self) -> Vec<Function> {
        let forms = (self.forms)();
        let mut functions: Vec<_> = forms.iter().map(|form| self.constructor(form)).collect();
        for field in distinct_fields(&forms) {
            // `within` in Go and Rust, and the argument of `await` in Java, are written by hand.
            if let Some(doc) = method_doc(field.name, &forms).filter(|_| field.name != "timeout_ms") {
                functions.extend(methods(field, &doc));
            }
        }
        functions
    }

    fn constructor(&self, form: &Form) -> Function {
        let fields: Vec<_> = form.fields().filter(|field| is_parameter(form, field)).collect();
        let doc = format!("returns the {} {:?}: {}", self.noun, form.name, clause(form.about));
        Function {
            name: form.name,
            constructs: true,
            doc,
            sets: fields.into_iter().map(|field| (field.name, argument(field))).collect(),
        }
    }
}

/// Whether the field is a parameter of the constructor. That holds for required fields, and for every field of the
/// condition `struck` except its timeout.
fn is_parameter(form: &Form, field: &Field) -> bool {
    field.required || (form.name == "struck" && field.name != "timeout_ms")
}

/// What a field means for each kind that takes it as an option. `None` if no kind does.
fn method_doc(name: &str, forms: &[&Form]) -> Option<String> {
    let mut meanings: Vec<(&str, Vec<&str>)> = Vec::new();
    for form in forms {
        for field in form.fields().filter(|field| field.name == name && !is_parameter(form, field)) {
            match meanings.iter_mut().find(|(about, _)| *about == field.about) {
                Some((_, kinds)) => kinds.push(form.name),
                None => meanings.push((field.about, vec![form.name])),
            }
        }
    }
    let sentences = meanings.iter().map(|(about, kinds)| format!("For {}: {}", kinds.join(", "), clause(about)));
    sentences.reduce(|all, next| format!("{all} {next}"))
}

fn methods(field: &Field, meanings: &str) -> Vec<Function> {
    let method = |name, to: &str, argument| {
        let doc = format!("sets the field {:?}{to}. {meanings}", field.name);
        Function { name, constructs: false, doc, sets: vec![(field.name, argument)] }
    };
    match (field.name, field.takes) {
        ("when", _) => vec![method("after", " to \"after\"", Argument::Constant("\"after\""))],
        // `for` is a keyword.
        ("for_ms", _) => vec![method("lasting", "", argument(field))],
        ("from", _) => {
            let nodes = [("Integer...", "List.of(_)"), ("...int", "append([]int{}, _...)"), ("&[i32]", "_")];
            vec![
                method("from", " to a word", argument(field)),
                method("from_nodes", " to node ids", Argument::Parameter("nodes", nodes)),
            ]
        }
        (name, Type::Choice(words)) => {
            vec![method(name, &format!(" to one of {}", literals(words, ", ")), argument(field))]
        }
        (name, _) => vec![method(name, "", argument(field))],
    }
}

fn argument(field: &Field) -> Argument {
    let plain = |types: [&'static str; 3]| Argument::Parameter(field.name, types.map(|name| (name, "_")));
    match (field.name, field.takes) {
        ("fault", _) => {
            Argument::Parameter("fault", [("Injected", "_.id()"), ("Injected", "_.ID"), ("&Injected", "_.id")])
        }
        // Counts are unsigned in Rust. Ids and partitions are signed, as in Kafka's protocol.
        ("members" | "replicas", _) => plain(["int", "int", "u32"]),
        (_, Type::Number(_, max)) if max <= i32::MAX as u64 => plain(["int", "int", "i32"]),
        (_, Type::Number(_, max)) if max <= u32::MAX.into() => plain(["int", "int", "u32"]),
        (_, Type::Number(..)) => plain(["long", "uint64", "u64"]),
        (_, Type::Millis(..)) => {
            let types =
                [("Duration", "_.toMillis()"), ("time.Duration", "_.Milliseconds()"), ("Duration", "millis(_)")];
            Argument::Parameter("duration", types)
        }
        (_, Type::Probability) => plain(["double", "float64", "f64"]),
        (_, Type::Flag) => Argument::Constant("true"),
        (_, Type::ErrorCode) => Argument::Parameter("error_name", [("String", "_"), ("string", "_"), ("&str", "_")]),
        (_, Type::Text | Type::Api | Type::Choice(_) | Type::Parties) => plain(["String", "string", "&str"]),
        (name, takes) => panic!("give '{name}' a type in Java, Go and Rust: {takes:?}"),
    }
}

/// A description from the table as the end of a sentence.
fn clause(about: &str) -> String {
    sentence(&(about[..1].to_lowercase() + &about[1..]))
}

impl Language {
    /// The constructors and methods of a builder. In Java they end the class.
    pub(super) fn builder(self, builder: &Builder) -> String {
        let functions: Vec<_> = builder.functions().iter().map(|function| self.function(builder, function)).collect();
        let functions = functions.join("\n");
        match self {
            Language::Java => format!("\n{functions}}}\n"),
            Language::Go => format!("\n{functions}"),
            Language::Rust => format!("\nimpl {} {{\n{functions}}}\n", builder.name),
        }
    }

    fn function(self, builder: &Builder, function: &Function) -> String {
        let (mut parameters, mut calls) = (Vec::new(), String::new());
        for (field, argument) in &function.sets {
            let value = match argument {
                Argument::Constant(literal) => (*literal).to_owned(),
                Argument::Parameter(name, types) => {
                    let (parameter, value) = self.parameter(name, types[self as usize]);
                    parameters.push(parameter);
                    value
                }
            };
            calls += &format!(".{}({field:?}, {value})", if matches!(self, Language::Go) { "With" } else { "with" });
        }
        let (Function { name: kind, constructs, doc, .. }, class) = (function, builder.name);
        let capitalised = doc[..1].to_uppercase() + &doc[1..];
        match self {
            Language::Java => {
                let (modifier, body) =
                    if *constructs { ("static ", format!("of({kind:?}){calls}")) } else { ("", calls[1..].to_owned()) };
                let signature = format!("public {modifier}{class} {}({})", camel_case(kind), parameters.join(", "));
                format!("{}    {signature} {{\n        return {body};\n    }}\n", block_comment("    ", &capitalised))
            }
            Language::Go => {
                let renamed = GO_CONSTRUCTORS.iter().find(|(own, _)| *constructs && own == kind);
                let name = renamed.map_or_else(|| go_initialisms(pascal_case(kind)), |(_, name)| (*name).to_owned());
                let this = class[..1].to_lowercase();
                let (receiver, start) = match constructs {
                    true => (String::new(), format!("{}({kind:?})", builder.go_new)),
                    false => (format!("({this} {class}) "), this),
                };
                let signature = format!("func {receiver}{name}({}) {class}", parameters.join(", "));
                format!("{}{signature} {{\n\treturn {start}{calls}\n}}\n", wrapped("//", &format!("{name} {doc}")))
            }
            Language::Rust => {
                if !constructs {
                    parameters.insert(0, "self".into());
                }
                let start = if *constructs { format!("Self::new({kind:?})") } else { "self".into() };
                let signature = format!("pub fn {}({}) -> Self", kind.replace('-', "_"), parameters.join(", "));
                format!("{}    {signature} {{\n        {start}{calls}\n    }}\n", wrapped("    ///", &capitalised))
            }
        }
    }

    /// The declaration of a parameter, and the expression that turns it into the field's value.
    fn parameter(self, name: &str, (of_type, expression): (&str, &str)) -> (String, String) {
        let name = match self {
            Language::Java => camel_case(name),
            Language::Go => go_initialisms(camel_case(name)),
            Language::Rust => name.to_owned(),
        };
        let declaration = match self {
            Language::Java => format!("{of_type} {name}"),
            Language::Go => format!("{name} {of_type}"),
            Language::Rust => format!("{name}: {of_type}"),
        };
        (declaration, expression.replace('_', &name))
    }
}

/// Go writes `ClientID` and `API`.
fn go_initialisms(name: String) -> String {
    match name.strip_suffix("Id") {
        Some(start) => format!("{start}ID"),
        None if name == "Api" => "API".into(),
        None => name,
    }
}
