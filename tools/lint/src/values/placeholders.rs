//! Recognises and resolves placeholders. A reader chooses the dialect, and supplies the lookup.

use super::Scalar;

/// The most placeholders that one value may need. This stops cycles, and values that multiply.
const MAX_STEPS: usize = 64;
/// Longer values are not settings that matter.
const MAX_LENGTH: usize = 4 << 10;
/// A value that would grow by more than this stays as it is written. This stops values that multiply.
const MAX_GROWTH: usize = 1 << 10;
/// How deeply defaults may nest.
const MAX_DEPTH: usize = 16;

pub(crate) type Lookup<'a, 'b, T> = &'a dyn Fn(&str) -> Option<&'b T>;
/// What starts and ends a reference that has no default.
pub(crate) type Dialect = &'static [(&'static str, &'static str)];
pub(crate) const KUBERNETES: Dialect = &[("$(", ")")];
pub(crate) const OPENSHIFT: Dialect = &[("${{", "}}"), ("${", "}")];

/// Whether the text refers to a variable, or is a token that a build replaces, such as Maven's `@name@`.
pub(super) fn has_any(text: &str) -> bool {
    let word = text.trim().trim_matches(['"', '\'']);
    let is_token = |(start, end)| {
        let inside = word.strip_prefix(start).and_then(|rest: &str| rest.strip_suffix(end));
        inside.is_some_and(|name| !name.is_empty() && !name.contains([':', '\n']))
    };
    // A piece of a command may hold only the start of an action.
    text.as_bytes()
        .windows(2)
        .any(|pair| matches!(pair, [b'$', _] | [b'#' | b'%' | b'{', b'{'] | [b'%', b'('] | [b'<', b'%']))
        || [('@', '@'), ('<', '>'), ('%', '%'), ('_', '_'), ('#', '#'), ('{', '}')].into_iter().any(is_token)
}

/// The length of the placeholder in braces with which a text starts.
pub(super) fn length(text: &str) -> Option<usize> {
    let inside = ["${", "$${", "%{", "#{"].iter().find_map(|start| text.strip_prefix(start))?;
    Some(text.len() - inside.len() + outside_braces(inside, '}')? + 1)
}

/// The name and the default of a value that is `${NAME}` or `${NAME:DEFAULT}`.
pub(crate) fn whole(text: &str) -> Option<(&str, Option<&str>)> {
    let inside = text.trim().strip_prefix("${")?.strip_suffix('}')?;
    Some(inside.split_once(':').map_or((inside, None), |(name, default)| (name, Some(default))))
}

/// Resolves `${NAME}` and `${NAME:DEFAULT}` as Spring, MicroProfile Config and Micronaut do. If one placeholder cannot
/// be resolved, the result is `value` itself.
pub(crate) fn resolve(value: &str, lookup: &dyn Fn(&str) -> Option<String>) -> String {
    resolve_all(value, lookup, &mut 0).unwrap_or_else(|| value.to_owned())
}

fn resolve_all(mut rest: &str, lookup: &dyn Fn(&str) -> Option<String>, steps: &mut usize) -> Option<String> {
    let mut resolved = String::new();
    while let Some((before, after)) = rest.split_once("${") {
        *steps += 1;
        if *steps > MAX_STEPS || resolved.len() + rest.len() > MAX_LENGTH {
            return None;
        }
        let inside = &after[..outside_braces(after, '}')?];
        let (name, default) =
            outside_braces(inside, ':').map_or((inside, None), |at| (&inside[..at], Some(&inside[at + 1..])));
        // Micronaut puts a default that has a colon between backticks.
        let found =
            lookup(resolve_all(name, lookup, steps)?.trim()).or(default.map(|text| text.trim_matches('`').to_owned()));
        resolved += before;
        resolved += &resolve_all(&found?, lookup, steps)?;
        rest = &after[inside.len() + 1..];
    }
    Some(resolved + rest)
}

/// The position of the first `wanted` that no pair of braces encloses.
fn outside_braces(text: &str, wanted: char) -> Option<usize> {
    let mut depth = 0_usize;
    text.find(|c: char| {
        let is_found = c == wanted && depth == 0;
        depth = match c {
            '{' => depth + 1,
            '}' => depth.saturating_sub(1),
            _ => depth,
        };
        is_found
    })
}

/// Resolves `$NAME`, `${NAME}`, `${NAME:-DEFAULT}` and their like, as the package `template` of compose-go does. A
/// reference to an unknown variable stays as it is written. Also returns the last variable that was used.
pub(crate) fn interpolate<'b, T: AsRef<str>>(value: &str, lookup: Lookup<'_, 'b, T>) -> (Scalar, Option<&'b T>) {
    let mut source = None;
    let text = substitute(value, lookup, &mut source, value.len() + MAX_GROWTH, 0);
    (Scalar::of(text.as_deref().unwrap_or(value)), source)
}

fn substitute<'b, T: AsRef<str>>(
    mut rest: &str,
    lookup: Lookup<'_, 'b, T>,
    source: &mut Option<&'b T>,
    limit: usize,
    depth: usize,
) -> Option<String> {
    let mut text = String::new();
    while let Some((before, after)) = rest.split_once('$') {
        text += before;
        let (inside, length) = match after.as_bytes().first() {
            Some(b'{') => outside_braces(&after[1..], '}').map(|end| (&after[1..=end], end + 2))?,
            Some(b'$') => ("", 1),
            _ => (name_at(after), name_at(after).len()),
        };
        let name = name_at(inside);
        let (is_strict, operation) =
            inside[name.len()..].strip_prefix(':').map_or((false, &inside[name.len()..]), |rest| (true, rest));
        let variable = lookup(name).filter(|variable| !is_strict || !variable.as_ref().is_empty());
        match (operation.as_bytes().first(), variable) {
            _ if name.is_empty() && length == 1 => text.push('$'),
            (Some(b'-'), None) | (Some(b'+'), Some(_)) if depth < MAX_DEPTH => {
                text += &substitute(&operation[1..], lookup, source, limit, depth + 1)?;
            }
            (Some(b'+'), None) => {}
            (None | Some(b'-' | b'?'), Some(variable)) if variable.as_ref().len() <= limit => {
                text += variable.as_ref();
                *source = Some(variable);
            }
            _ => text.extend(["$", &after[..length]]),
        }
        if text.len() > limit {
            return None;
        }
        rest = &after[length..];
    }
    Some(text + rest)
}

fn name_at(text: &str) -> &str {
    &text[..text.find(|c: char| !c.is_ascii_alphanumeric() && c != '_').unwrap_or(text.len())]
}

pub(crate) fn is_name(text: &str) -> bool {
    name_at(text) == text && text.starts_with(|c: char| !c.is_ascii_digit())
}

/// Like [`interpolate`], for references without defaults.
pub(crate) fn expand<'b, T: AsRef<str>>(
    value: &str,
    dialect: Dialect,
    lookup: Lookup<'_, 'b, T>,
) -> (Scalar, Option<&'b T>) {
    let (mut text, mut source) = (value.to_owned(), None);
    for (open, close) in dialect {
        let before = std::mem::take(&mut text);
        let mut pieces = before.split(open);
        text.extend(pieces.next());
        for piece in pieces {
            let known = piece.split_once(close).and_then(|(name, rest)| Some((lookup(name)?, rest)));
            match known.filter(|(variable, _)| text.len() + variable.as_ref().len() <= value.len() + MAX_GROWTH) {
                // Two dollar signs stand for one.
                _ if text.ends_with('$') => text.extend([&open[1..], piece]),
                Some((variable, rest)) => {
                    text.extend([variable.as_ref(), rest]);
                    source = Some(variable);
                }
                None => text.extend([open, piece]),
            }
        }
    }
    (text.into(), source)
}

/// The name and the default of a value that is one placeholder, in any dialect.
pub(crate) fn reference(value: &str) -> Option<(&str, Option<&str>)> {
    let inside = match value.strip_prefix("{{") {
        Some(expression) => expression.strip_suffix("}}")?.trim(),
        None => {
            let rest = value.strip_prefix('$')?.trim_start_matches('$');
            let braced = rest.strip_prefix('{').and_then(|rest| rest.strip_suffix('}'));
            braced.map_or(rest.trim_matches(['(', ')']), |inside| inside.trim_start_matches("env:"))
        }
    };
    let (name, default) = inside.split_once(':').map_or((inside, None), |(name, default)| (name, Some(default)));
    let is_one = inside.find('}').is_none_or(|end| inside[..end].contains('{'));
    // Kafka's config providers write `${file:PATH:KEY}`.
    let is_name =
        name.chars().all(|c| c.is_alphanumeric() || "._-".contains(c)) && !["file", "vault", "sys"].contains(&name);
    (is_one && is_name).then_some((name, default))
}

/// The value that the default of a [`reference()`] gives. `${NAME:-1}` means 1 in a shell, and -1 in Spring.
pub(crate) fn default_value(default: &str, is_shell: Option<bool>) -> Option<&str> {
    match default.strip_prefix(['-', '=']) {
        Some(rest) if default.starts_with('-') && rest.parse::<u64>().is_ok() && !is_shell? => Some(default),
        Some(rest) => Some(rest),
        None => Some(default).filter(|default| !default.starts_with(['?', '+'])),
    }
}

/// Whether a file writes defaults as a shell does, or as Spring does. `None` if it does not show that.
pub(crate) fn is_of_shell(text: &str) -> Option<bool> {
    let sign = |rest: &str| match rest.trim_start_matches(|c: char| c.is_alphanumeric() || "._-".contains(c)).as_bytes()
    {
        _ if rest.starts_with("env:") => Some(true),
        [b':', b'-', b'0'..=b'9', ..] | [b':', b'?' | b'=' | b'+', ..] => None,
        [b':', after @ ..] => Some(after.starts_with(b"-")),
        _ => None,
    };
    text.split("${").skip(1).filter_map(sign).max()
}

/// Whether Compose leaves the reference to the container's shell.
pub(crate) fn is_escaped(value: &str) -> bool {
    value.starts_with("$$")
}

/// HOCON's `${?NAME}` keeps the value of an earlier line if the variable is not set.
pub(crate) fn is_optional(value: &str) -> bool {
    value.starts_with("${?")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_value_is_resolved_completely_or_not_at_all() {
        let known = [("a", "${b}"), ("b", "1"), ("loop", "${loop}${loop}")];
        let lookup = |name: &str| known.iter().find(|(key, _)| *key == name).map(|(_, value)| (*value).to_owned());
        for (value, expected) in [
            ("${a:0}", "1"),
            ("${x:-1}", "-1"),
            ("${x:${y:`k:9092`}},${b}", "k:9092,1"),
            ("${b}${x}", "${b}${x}"),
            ("${loop}", "${loop}"),
            ("${b", "${b"),
        ] {
            assert_eq!(resolve(value, &lookup), expected);
        }
    }
}
