//! Resolves the placeholders `${NAME}` and `${NAME:DEFAULT}` of Spring, MicroProfile Config and Micronaut.

/// The most placeholders that one value may need. This stops cycles, and values that multiply.
const MAX_STEPS: usize = 64;
/// Longer values are not settings that matter.
const MAX_LENGTH: usize = 4 << 10;

/// Replaces each placeholder with the value that `lookup` gives, or else with its default. If one cannot be resolved,
/// the result is `value` itself.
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
