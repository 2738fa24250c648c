//! The functions of Helm's templates with which charts write settings. The result of any other function is unknown.

use super::data::{Data, Mark, Text};
use crate::values::Scalar;
use crate::values::scanner::{Token, tokens};

/// A function neither takes nor writes more text than this.
pub(super) const MAX_TEXT: usize = 256 << 10;
const MAX_INDENT: usize = 128;

/// The text of a scalar in which no action is left.
pub(super) fn word(data: &Data) -> Option<&str> {
    Some(data.text()?.text.as_str()).filter(|text| !Scalar::of(text).is_template())
}

fn number(data: &Data) -> Option<i64> {
    word(data)?.parse().ok()
}

fn changed(source: &Data, text: &str) -> Option<Data> {
    let mut result = Text::default();
    result.push_from(source.text()?, text);
    Some(result.into())
}

fn quoted(text: &str) -> String {
    format!("\"{}\"", text.replace('\\', "\\\\").replace('"', "\\\"").replace('\n', "\\n"))
}

pub(super) fn call(name: &str, arguments: &[Data]) -> Option<Data> {
    let boolean = |is_true: bool| Some(Data::literal(&is_true.to_string(), is_true));
    match (name, arguments) {
        ("default", [fallback, value]) => Some(if value.truth()? { value } else { fallback }.clone()),
        ("ternary", [yes, no, condition]) => Some(if condition.truth()? { yes } else { no }.clone()),
        ("required", [_, value]) => (word(value) != Some("") && !matches!(value, Data::Nil)).then(|| value.clone()),
        ("and" | "or" | "coalesce", [.., last]) => {
            let decisive = arguments.iter().find(|one| one.truth() != Some(name == "and"));
            decisive.or((name != "coalesce").then_some(last)).cloned()
        }
        ("not" | "empty", [value]) => boolean(!value.truth()?),
        ("eq" | "ne", [one, other]) => boolean((word(one)? == word(other)?) == (name == "eq")),
        ("gt" | "le", [one, other]) => boolean((number(one)? > number(other)?) == (name == "gt")),
        ("lt" | "ge", [one, other]) => boolean((number(one)? < number(other)?) == (name == "lt")),
        ("min" | "max", [one, other]) => {
            Some(if (number(one)? < number(other)?) == (name == "min") { one } else { other }.clone())
        }
        ("int" | "int64", [value @ Data::Text(text, _)]) => Some(Data::Text(text.clone(), number(value)? != 0)),
        ("hasKey", [map, key]) => boolean(map.fields()?.contains_key(word(key)?)),
        ("index" | "get", [map, keys @ ..]) => keys.iter().try_fold(map.clone(), |map, key| Some(map.get(word(key)?))),
        ("list", _) => Some(Data::List(arguments.into())),
        ("dict", _) => {
            let field = |pair: &[Data]| Some((word(&pair[0])?.to_owned(), pair.get(1)?.clone()));
            arguments.chunks(2).map(field).collect::<Option<Vec<_>>>().map(Data::map)
        }
        ("set" | "unset" | "merge" | "mustMerge" | "mergeOverwrite" | "mustMergeOverwrite", [Data::Map(map), ..]) => {
            map.is_changed.set(true);
            None
        }
        // The actions inside a value are not evaluated, and so stay unknown.
        ("toString", [value]) | ("tpl", [value, _]) => changed(value, &value.text()?.text),
        ("quote" | "squote", [value]) => changed(value, &quoted(word(value)?)),
        ("upper", [value]) => changed(value, &word(value)?.to_uppercase()),
        ("lower", [value]) => changed(value, &word(value)?.to_lowercase()),
        ("trim", [value]) if !value.text()?.text.starts_with('\n') => changed(value, value.text()?.text.trim()),
        ("replace", [old, new, value]) if word(new)?.len() < 8 => {
            changed(value, &word(value)?.replace(word(old)?, word(new)?))
        }
        ("printf", [format, values @ ..]) => {
            let (mut pieces, mut values, mut text) = (word(format)?.split('%'), values.iter(), Text::default());
            text.push(pieces.next()?);
            for piece in pieces {
                let value = values.next()?;
                text.push_from(value.text()?, word(value)?);
                text.push(piece.strip_prefix(['s', 'v', 'd'])?);
            }
            Some(text.into())
        }
        ("indent" | "nindent", [width, value]) => {
            let width = usize::try_from(number(width)?).ok().filter(|width| *width <= MAX_INDENT)?;
            let mut text = Text::default();
            text.push(if name == "nindent" { "\n" } else { "" });
            text.push_from(value.text()?, &indented(&value.text()?.text, width));
            Some(text.into())
        }
        ("toYaml", [value]) => {
            let mut text = Text::default();
            write_yaml(value, 0, &mut text)?;
            Some(text.into())
        }
        _ => None,
    }
}

fn indented(text: &str, width: usize) -> String {
    // The indentation of an action that is left shows which mapping it extends, so that moves too.
    let moved = |action: &str| {
        let (before, rest) = action.rsplit_once("indent ")?;
        let (digits, after) = rest.split_at(rest.find(|c: char| !c.is_ascii_digit())?);
        Some(format!("{before}indent {}{after}", usize::from(digits.parse::<u16>().ok()?) + width))
    };
    let piece = |token| match token {
        Token::Text(text) => text.to_owned(),
        Token::Action(_, action) => moved(action).unwrap_or_else(|| action.to_owned()),
    };
    let spaces = " ".repeat(width);
    spaces.clone() + &tokens(text).map(piece).collect::<String>().replace('\n', &format!("\n{spaces}"))
}

fn write_yaml(data: &Data, indent: usize, out: &mut Text) -> Option<()> {
    let next_line = |indent| format!("\n{}", " ".repeat(indent));
    let mut children: Vec<(String, &Data)> = Vec::new();
    match data {
        _ if indent > MAX_INDENT || out.text.len() > MAX_TEXT => return None,
        Data::Nil => out.push("null"),
        Data::Text(text, _) if text.text.contains('\n') => {
            out.push("|\n");
            out.push_from(text, &indented(text.text.trim_end(), indent.max(2)));
        }
        Data::Text(text, _) => {
            if let [(_, Mark::Value(entry))] = &text.marks[..] {
                out.mark(entry.place()?);
            }
            out.push_from(text, &if number(data).is_some() { text.text.clone() } else { quoted(&text.text) });
        }
        Data::List(items) if items.is_empty() => out.push("[]"),
        Data::List(items) => children.extend(items.iter().map(|item| ("- ".to_owned(), item))),
        _ if data.fields()?.is_empty() => out.push("{}"),
        _ => children.extend(data.fields()?.iter().map(|(key, value)| (quoted(key) + ": ", value))),
    }
    for (nth, (head, child)) in children.into_iter().enumerate() {
        out.push(&if nth > 0 { next_line(indent) + &head } else { head });
        if data.fields().is_some() && child.text().is_none() && child.truth()? {
            out.push(&next_line(indent + 2));
        }
        write_yaml(child, indent + 2, out)?;
    }
    Some(())
}
