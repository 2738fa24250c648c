//! Terraform's functions, as far as settings need them. The result of any other function is unknown.

use std::collections::HashSet;
use std::path::{Path, PathBuf};
use std::rc::Rc;

use hcl_edit::expr::FuncCall;
use hcl_edit::parser::parse_template;

use super::evaluator::{Evaluator, Scope};
use super::expressions::Text;
use super::settings::decode;
use super::syntax::Source;
use super::value::{BYTES_PER_VALUE, Kind, MAX_SIZE, Value};
use crate::place::Place;
use crate::repository::files_in;
use crate::source::Format;

/// Parsing so many bytes of a file counts as handling one value.
const BYTES_PER_PARSED_VALUE: usize = 4;

impl Evaluator<'_> {
    pub(super) fn call(&mut self, call: &FuncCall, scope: &Scope, place: &Place) -> Option<Value> {
        let mut arguments: Vec<Value> = call.args.iter().map(|argument| self.evaluate(argument, scope)).collect();
        if call.args.expand_final() {
            let last = arguments.pop()?;
            self.spend(last.size)?;
            arguments.extend_from_slice(last.items().or(last.is_error().then(|| last.parts()))?);
        }
        let name = Some(call.name.name.as_str()).filter(|_| !call.name.is_namespaced())?;
        let valid = arguments.iter().find(|argument| !argument.is_error());
        // These functions take no longer for a large collection.
        let is_quick = matches!(name, "try" | "can" | "lookup" | "length" | "element");
        let counted = arguments.iter().filter(|one| !is_quick || one.items().is_none() && one.fields().is_none());
        self.spend(counted.map(|argument| argument.size).sum())?;
        match (name, &arguments[..]) {
            ("try", _) => Some(valid.map_or_else(|| Value::error(place), Value::clone)),
            ("can", [_]) => valid.is_none_or(|valid| !valid.is_unknown()).then(|| Value::of(place, valid.is_some())),
            _ if arguments.iter().any(Value::is_error) => Some(Value::error(place)),
            ("lookup", [map, key, default @ ..]) if !map.is_null() => {
                let found = self.index(map, &key.text()?, place)?;
                Some(default.first().filter(|_| found.is_error()).cloned().unwrap_or(found))
            }
            ("length", [all]) if all.items().is_some() => Some(Value::of(place, all.items()?.len())),
            ("length", [all]) if all.fields().is_some() => Some(Value::of(place, all.fields()?.len())),
            ("element", [all, nth]) => {
                let (items, nth) = (all.items()?, nth.count()?);
                Some(nth.checked_rem(items.len()).map_or_else(|| Value::error(place), |nth| items[nth].clone()))
            }
            ("file", [path]) => self.file(path),
            ("fileexists", [path]) => Some(Value::of(place, self.path(path)?.is_file())),
            ("fileset", [folder, pattern]) => self.file_set(folder, &pattern.text()?, place),
            ("templatefile", [path, names]) => {
                let file = Place::of_file(&self.path(path)?.to_string_lossy());
                self.template_file(&file, names, scope)
            }
            _ => {
                let result = of_collections(name, &arguments, place).or_else(|| of_strings(name, &arguments, place));
                self.spend(result.as_ref().map_or(0, |result| result.size))?;
                result
            }
        }
    }

    /// Terraform runs in the root module. An absolute path names a file on some other machine.
    fn path(&self, path: &Value) -> Option<PathBuf> {
        let path = PathBuf::from(path.text()?);
        (!path.has_root()).then(|| self.calls[0].module.folder.join(path))
    }

    fn load(&mut self, path: &Path) -> Option<Rc<Source>> {
        let document = self.repository.load(path, Format::Text).ok()??;
        self.spend(document.text.len() / BYTES_PER_PARSED_VALUE)?;
        let source = Rc::new(Source::new(document));
        self.mark_used(&source, Some(0..source.document.text.len()));
        Some(source)
    }

    fn file(&mut self, path: &Value) -> Option<Value> {
        let source = self.load(&self.path(path)?)?;
        let lines = source.lines(0..source.document.text.len()).map(|(place, line)| Value::of(&place, line));
        Some(Value::joined(&source.document.place, lines))
    }

    pub(super) fn template_file(&mut self, file: &Place, names: &Value, outer: &Scope) -> Option<Value> {
        let source = self.load(Path::new(&*file.file))?;
        let template = source.parse(true, parse_template).ok().filter(|_| !names.is_unknown())?;
        self.spend(names.fields().map_or(0, |names| names.len()))?;
        let names = names.fields().into_iter().flatten().map(|(name, value)| (&**name, value.clone()));
        self.template(&template, Text::Lines, &Scope::new(outer.call, &source).with(names), &source.document.place)
    }

    /// Supports patterns such as `topics/*.yaml`.
    fn file_set(&mut self, folder: &Value, pattern: &str, place: &Place) -> Option<Value> {
        let (start, end) = pattern.split_once('*')?;
        let is_plain = !start.contains(['?', '[', '{']) && !end.contains(['?', '[', '{', '*', '/']);
        let inner = &start[..start.rfind('/').map_or(0, |at| at + 1)];
        let files = files_in(&self.path(folder)?.join(inner));
        self.spend(files.len()).filter(|_| is_plain && !inner.starts_with('/'))?;
        let names = files.iter().filter(|file| file.is_file()).filter_map(|file| file.file_name()?.to_str());
        let paths = names.map(|name| format!("{inner}{name}"));
        let paths = paths.filter(|path| path.strip_prefix(start).is_some_and(|rest| rest.ends_with(end)));
        Some(Value::set(place, &paths.map(|path| Value::of(place, path)).collect::<Vec<_>>()))
    }
}

/// A result stands where its collection does, because that is where an item would be added.
fn of_collections(name: &str, arguments: &[Value], place: &Place) -> Option<Value> {
    let is_blank = |value: &Value| value.is_null() || matches!(value.text().as_deref(), Some(""));
    let present = || arguments.iter().filter(|argument| !argument.is_null());
    Some(match (name, arguments) {
        ("tostring" | "tonumber" | "tobool" | "tolist" | "toset" | "tomap", [null]) if null.is_null() => null.clone(),
        // Encoded JSON matters only where it is decoded again.
        ("sensitive" | "nonsensitive" | "jsonencode", [value]) => value.clone(),
        ("tomap", [map]) => map.fields().map(|_| map.clone())?,
        ("list", _) => Value::list(place, arguments.to_vec()),
        ("tolist", [all]) => Value::list(&all.place, all.items()?.to_vec()),
        ("toset", [all]) => Value::set(&all.place, all.items()?),
        ("sort", [all]) => {
            let sorted = all.items()?.iter().map(|item| Some((item.text()?, item.clone())));
            let mut sorted = sorted.collect::<Option<Vec<_>>>()?;
            sorted.sort_by(|one, other| one.0.cmp(&other.0));
            Value::list(&all.place, sorted.into_iter().map(|(_, item)| item))
        }
        ("distinct", [all]) => {
            let mut seen = HashSet::new();
            let items = all.items()?.iter().filter(|item| item.text().is_none_or(|text| seen.insert(text)));
            Value::list(&all.place, items.cloned())
        }
        ("merge", _) => {
            let maps = present().map(Value::fields).collect::<Option<Vec<_>>>()?;
            let fields = maps.into_iter().flatten().map(|(key, value)| (key.clone(), value.clone()));
            Value::map(present().next_back().map_or(place, |last| &last.place), fields)
        }
        ("concat", _) => Value::list(place, arguments.iter().map(Value::items).collect::<Option<Vec<_>>>()?.concat()),
        ("flatten", [all]) => Value::list(place, flattened(all.items()?)?),
        ("compact", [all]) => {
            let items = all.items().filter(|items| !items.iter().any(Value::is_unknown))?;
            Value::list(&all.place, items.iter().filter(|item| !is_blank(item)).cloned())
        }
        ("coalesce", _) => arguments.iter().find(|one| !is_blank(one)).map_or(Value::error(place), Value::clone),
        ("coalescelist", _) => present().find(|all| all.items().is_none_or(|items| !items.is_empty()))?.clone(),
        ("keys", [map]) => Value::list(&map.place, map.fields().and(map.pairs())?.into_iter().map(|(key, _)| key)),
        ("values", [map]) => Value::list(&map.place, map.fields()?.values().cloned()),
        ("zipmap", [keys, values]) => {
            let keys = keys.items()?.iter().map(Value::text).collect::<Option<Vec<_>>>()?;
            Value::map(place, keys.into_iter().zip(values.items()?.to_vec()))
        }
        ("contains", [all, wanted]) => {
            let wanted = wanted.text()?;
            let items = all.items()?.iter().map(Value::text).collect::<Option<Vec<_>>>()?;
            Value::of(place, items.contains(&wanted))
        }
        ("one", [all]) => match all.items()? {
            [] => Value::null(place),
            [only] => only.clone(),
            _ => Value::error(place),
        },
        ("slice", [all, start, end]) => {
            let range = start.count()?..end.count()?;
            match all.items() {
                Some(items) => Value::list(place, items.get(range)?.to_vec()),
                // The length alone can tell the number of zones.
                None => Value::list(place, range.map(|_| Value::unknown(place))),
            }
        }
        ("range", [end]) => Value::list(place, (0..end.count()?).map(|nth| Value::of(place, nth))),
        ("range", [start, end]) if start.count()? <= end.count()? => {
            Value::list(place, (start.count()?..end.count()?).map(|nth| Value::of(place, nth)))
        }
        _ => return None,
    })
}

fn flattened(items: &[Value]) -> Option<Vec<Value>> {
    let inner = |item: &Value| item.items().map_or_else(|| (!item.is_unknown()).then(|| vec![item.clone()]), flattened);
    Some(items.iter().map(inner).collect::<Option<Vec<_>>>()?.concat())
}

fn of_strings(name: &str, arguments: &[Value], place: &Place) -> Option<Value> {
    let each_part = |string: &Value, change: &dyn Fn(&str) -> String| {
        let changed = |part: &Value| match part.text() {
            Some(text) => Value::of(&part.place, change(&text)).with_key_of(part),
            None => part.clone(),
        };
        let parts = string.parts().iter().map(changed);
        if let Kind::Joined(_) = string.kind { Value::joined(&string.place, parts) } else { changed(string) }
    };
    Some(match (name, arguments) {
        ("tostring" | "abspath", [string]) => string.pairs().map_or(string.clone(), |_| Value::error(place)),
        ("tonumber", [number]) => number.number().map(|_| number.clone())?,
        ("tobool", [truth]) => truth.truth().map(|_| truth.clone())?,
        ("min" | "max", _) => {
            let numbers = arguments.iter().map(|one| Some((one.number()?, one))).collect::<Option<Vec<_>>>()?;
            let sign = if name == "min" { 1.0 } else { -1.0 };
            numbers.into_iter().min_by(|one, other| (sign * one.0).total_cmp(&(sign * other.0)))?.1.clone()
        }
        ("floor", [number]) => Value::of(place, number.number()?.floor()),
        ("ceil", [number]) => Value::of(place, number.number()?.ceil()),
        ("length", [string]) => Value::of(place, string.text()?.chars().count()),
        ("lower", [string]) => each_part(string, &str::to_lowercase),
        ("upper", [string]) => each_part(string, &str::to_uppercase),
        ("trimspace", [string]) => trimmed(string, true, char::is_whitespace)?,
        ("chomp", [string]) => trimmed(string, false, |c| c == '\n')?,
        ("trimsuffix", [string, end]) => {
            let text = string.text()?;
            Value::of(place, text.strip_suffix(&end.text()?).unwrap_or(&text))
        }
        ("startswith", [string, start]) => Value::of(place, string.text()?.starts_with(&start.text()?)),
        ("endswith", [string, end]) => Value::of(place, string.text()?.ends_with(&end.text()?)),
        ("replace", [string, old, new]) => {
            // Between slashes, it is a regular expression.
            let (old, new) = (old.text().filter(|old| !old.is_empty() && !old.starts_with('/'))?, new.text()?);
            let text =
                string.text().filter(|text| text.len().saturating_mul(new.len()) < MAX_SIZE * BYTES_PER_VALUE)?;
            let (in_parts, whole) = (each_part(string, &|part| part.replace(&old, &new)), text.replace(&old, &new));
            if in_parts.text()? == whole { in_parts } else { Value::of(&string.place, whole) }
        }
        ("split", [separator, string]) => {
            let separator = separator.text().filter(|separator| !separator.is_empty())?;
            Value::list(place, string.text()?.split(&separator).map(|part| Value::of(&string.place, part)))
        }
        ("join", [separator, all]) => {
            let strings = all.items()?.iter().flat_map(|item| [separator.clone(), item.clone()]);
            Value::joined(&all.place, strings.skip(1))
        }
        ("format", [pattern, values @ ..]) => formatted(pattern, values)?,
        ("formatlist", [pattern, values @ ..]) if !values.iter().any(Value::is_unknown) => {
            let first = values.iter().find(|value| value.items().is_some())?;
            let repeated: usize = values.iter().map(|value| value.items().map_or(value.size, |_| 1)).sum();
            let rows = first.items().filter(|rows| rows.len().saturating_mul(pattern.size + repeated) < MAX_SIZE)?;
            let row = |nth| {
                let cell = |value: &Value| value.items().map_or(Some(value), |items| items.get(nth)).cloned();
                formatted(pattern, &values.iter().map(cell).collect::<Option<Vec<_>>>()?)
            };
            Value::list(&first.place, (0..rows.len()).map(row).collect::<Option<Vec<_>>>()?)
        }
        ("yamldecode", [text]) => decode(text, Format::Yaml)?,
        ("jsondecode", [text]) => decode(text, Format::Json)?,
        _ => return None,
    })
}

/// A string without such characters at its end, and also at its start if `is_both`.
fn trimmed(string: &Value, is_both: bool, is_blank: fn(char) -> bool) -> Option<Value> {
    let (parts, has_text) = (string.parts(), |part: &Value| !part.written().chars().all(is_blank));
    let first = parts.iter().position(|part| !is_both || has_text(part)).unwrap_or(parts.len());
    let last = parts.iter().rposition(has_text);
    let mut kept = parts.iter().enumerate().skip(first).take_while(|(nth, _)| Some(*nth) <= last).map(|(nth, part)| {
        let Some(text) = part.text() else { return part.clone() };
        let text = if nth == first && is_both { text.trim_start_matches(is_blank) } else { &text };
        let text = if Some(nth) == last { text.trim_end_matches(is_blank) } else { text };
        Value::of(&part.place, text).with_key_of(part)
    });
    if Some(first) == last { kept.next() } else { Some(Value::joined(&string.place, kept)) }
}

/// Supports the verbs that print a value as it is.
fn formatted(pattern: &Value, values: &[Value]) -> Option<Value> {
    let (mut parts, mut values) = (Vec::new(), values.iter());
    for part in pattern.parts() {
        let text = part.text()?;
        let mut rest = &*text;
        while let Some((before, after)) = rest.split_once('%') {
            let (verb, after) = after.split_at_checked(1)?;
            parts.push(Value::of(&part.place, before));
            parts.push(match verb {
                "%" => Value::of(&part.place, verb),
                "s" | "d" | "v" | "t" => values.next()?.clone(),
                _ => return None,
            });
            rest = after;
        }
        parts.push(Value::of(&part.place, rest));
    }
    Some(Value::joined(&pattern.place, parts))
}
