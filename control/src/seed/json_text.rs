//! Any value of a YAML document as compact JSON. Members keep their order, and numbers their digits.

use std::fmt;

use serde::de::{Deserialize, Deserializer, IgnoredAny, MapAccess, SeqAccess, Visitor};
use serde_json::Value;
use serde_saphyr::Spanned;

pub(super) type Tree = Spanned<Node>;

pub(super) enum Node {
    /// Null, a boolean or a string.
    Plain(Value),
    /// Its digits are in the document.
    Number,
    List(Vec<Tree>),
    Object(Vec<(String, Tree)>),
}

/// The text of a scalar in its document.
pub(super) fn spelling<'a, T>(scalar: &Spanned<T>, document: &'a str) -> Option<&'a str> {
    let span = scalar.defined.span();
    document.get(span.byte_offset()? as usize..)?.get(..span.byte_len()? as usize)
}

pub(super) fn print(tree: &Tree, document: &str) -> Result<String, String> {
    Ok(match &tree.value {
        Node::Plain(value) => value.to_string(),
        Node::Number => {
            let digits = spelling(tree, document).unwrap_or_default();
            serde_json::from_str::<IgnoredAny>(digits)
                .map_err(|_| format!("{digits} is no number in JSON: put it in quotes"))?;
            digits.to_owned()
        }
        Node::List(items) => {
            format!("[{}]", items.iter().map(|item| print(item, document)).collect::<Result<Vec<_>, _>>()?.join(","))
        }
        Node::Object(members) => {
            let member = |(name, value): &(String, Tree)| {
                Ok(format!("{}:{}", Value::from(name.as_str()), print(value, document)?))
            };
            format!("{{{}}}", members.iter().map(member).collect::<Result<Vec<_>, String>>()?.join(","))
        }
    })
}

impl<'de> Deserialize<'de> for Node {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Node, D::Error> {
        deserializer.deserialize_any(NodeVisitor)
    }
}

/// Makes a visitor return this value for every kind of number.
macro_rules! visit_numbers {
    ($value:expr) => {
        visit_numbers!($value; visit_i64 i64, visit_u64 u64, visit_i128 i128, visit_u128 u128, visit_f64 f64);
    };
    ($value:expr; $($method:ident $number:ty),*) => {$(
        fn $method<E>(self, _: $number) -> Result<Self::Value, E> {
            Ok($value)
        }
    )*};
}
pub(super) use visit_numbers;

struct NodeVisitor;

impl<'de> Visitor<'de> for NodeVisitor {
    type Value = Node;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a JSON value")
    }

    visit_numbers!(Node::Number);

    fn visit_unit<E>(self) -> Result<Node, E> {
        Ok(Node::Plain(Value::Null))
    }

    fn visit_none<E>(self) -> Result<Node, E> {
        Ok(Node::Plain(Value::Null))
    }

    fn visit_bool<E>(self, value: bool) -> Result<Node, E> {
        Ok(Node::Plain(value.into()))
    }

    fn visit_str<E>(self, value: &str) -> Result<Node, E> {
        Ok(Node::Plain(value.into()))
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut list: A) -> Result<Node, A::Error> {
        std::iter::from_fn(|| list.next_element().transpose()).collect::<Result<_, _>>().map(Node::List)
    }

    fn visit_map<A: MapAccess<'de>>(self, mut object: A) -> Result<Node, A::Error> {
        std::iter::from_fn(|| object.next_entry().transpose()).collect::<Result<_, _>>().map(Node::Object)
    }
}
