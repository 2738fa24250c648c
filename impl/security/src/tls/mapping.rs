//! `ssl.principal.mapping.rules`: from a certificate's subject to a user's name (KIP-371, `SslPrincipalMapper`).

use regex_automata::meta::Regex;
use regex_automata::util::captures::Captures;
use regex_automata::util::syntax;

/// The rules in order. The first rule that matches decides.
pub struct MappingRules(Vec<Rule>);

enum Rule {
    /// The subject as it is.
    Default,
    Replace {
        /// The pattern, anchored at both ends.
        whole: Regex,
        pattern: Regex,
        replacement: String,
        case: Option<char>,
    },
}

impl MappingRules {
    /// Parses `RULE:pattern/replacement/[LU]` and `DEFAULT`, separated by commas.
    pub fn new(text: &str) -> Result<MappingRules, String> {
        let (mut rules, mut rest) = (Vec::new(), text);
        loop {
            rest = rest.trim_start_matches(|c: char| c == ',' || c.is_whitespace());
            if rest.is_empty() {
                return Ok(MappingRules(rules));
            }
            let malformed = || format!("rule {} is neither DEFAULT nor RULE:pattern/replacement/[LU]", rules.len() + 1);
            let (rule, after) = match rest.strip_prefix("RULE:") {
                Some(rule) => {
                    let (pattern, rule) = until_slash(rule).ok_or_else(malformed)?;
                    let (replacement, rule) = until_slash(rule).ok_or_else(malformed)?;
                    let case = rule.chars().next().filter(|flag| "LU".contains(*flag));
                    let (pattern, whole) = (compile(pattern)?, compile(&format!("^(?:{pattern})$"))?);
                    let after = rule.strip_prefix(['L', 'U']).unwrap_or(rule);
                    (Rule::Replace { whole, pattern, replacement: replacement.to_owned(), case }, after)
                }
                None => (Rule::Default, rest.strip_prefix("DEFAULT").ok_or_else(malformed)?),
            };
            if after.trim_start().starts_with(|c| c != ',') {
                return Err(malformed());
            }
            rules.push(rule);
            rest = after;
        }
    }

    /// The user name for a subject, or `None` if no rule matches.
    pub fn apply(&self, subject: &str) -> Option<String> {
        self.0.iter().find_map(|rule| match rule {
            Rule::Default => Some(subject.to_owned()),
            Rule::Replace { whole, .. } if !whole.is_match(subject) => None,
            Rule::Replace { pattern, replacement, case, .. } => {
                let (bytes, mut out, mut done) = (subject.as_bytes(), Vec::new(), 0);
                for found in pattern.captures_iter(subject) {
                    let span = found.get_match()?.span();
                    out.extend(bytes.get(done..span.start)?);
                    expand(replacement, &found, bytes, &mut out);
                    done = span.end;
                }
                out.extend(bytes.get(done..)?);
                let name = String::from_utf8(out).ok()?;
                Some(match case {
                    Some('L') => name.to_lowercase(),
                    Some(_) => name.to_uppercase(),
                    None => name,
                })
            }
        })
    }
}

/// Splits at the first slash without a backslash before it.
fn until_slash(text: &str) -> Option<(&str, &str)> {
    let mut is_escaped = false;
    let at = text.find(|c| {
        let was_escaped = is_escaped;
        is_escaped = c == '\\' && !was_escaped;
        c == '/' && !was_escaped
    })?;
    Some((text.get(..at)?, text.get(at + 1..)?))
}

/// As in Java, classes such as `\w` have only ASCII.
fn compile(pattern: &str) -> Result<Regex, String> {
    let compiled = Regex::builder().syntax(syntax::Config::new().unicode(false).utf8(false)).build(pattern);
    compiled.map_err(|_| format!("the pattern {pattern:?} is invalid, or uses look-around or back references"))
}

/// Writes a replacement with its `$1` and `${name}`. A group that does not exist stays as it is written.
fn expand(replacement: &str, found: &Captures, subject: &[u8], out: &mut Vec<u8>) {
    let mut rest = replacement;
    while let Some(c) = rest.chars().next() {
        let after = rest.get(c.len_utf8()..).unwrap_or_default();
        let number = |digits| Some((after.get(..digits)?.parse().ok().filter(|n| *n < found.group_len())?, digits));
        let named = || {
            let (name, _) = after.strip_prefix('{')?.split_once('}')?;
            Some((found.group_info().to_index(found.pattern()?, name)?, name.len() + 2))
        };
        let group = (c == '$').then(|| number(2).or_else(|| number(1)).or_else(named)).flatten();
        let (text, used) = match (group, after.chars().next().filter(|_| c == '\\')) {
            (Some((group, used)), _) => (found.get_group(group).and_then(|span| subject.get(span.range())), used),
            (_, Some(escaped)) => (after.as_bytes().get(..escaped.len_utf8()), escaped.len_utf8()),
            _ => (rest.as_bytes().get(..c.len_utf8()), 0),
        };
        out.extend(text.unwrap_or_default());
        rest = after.get(used..).unwrap_or_default();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_rule_that_matches_the_whole_subject_decides() {
        let rules = r"RULE:^CN=(.*?),OU=Apps.*$/$1/L, RULE:^CN=(\w+),OU=(?<unit>a\/b)$/$1@${unit}\/$3$10/U,DEFAULT";
        let rules = MappingRules::new(rules).unwrap();
        for (subject, name) in
            [("CN=Zoë,OU=Apps,O=x", "zoë"), ("CN=bo,OU=a/b", "BO@A/B/$3BO0"), ("O=y,CN=bo,OU=a/b", "O=y,CN=bo,OU=a/b")]
        {
            assert_eq!(rules.apply(subject).as_deref(), Some(name));
        }
        assert_eq!(MappingRules::new("RULE:CN=(a)/$1/").unwrap().apply("CN=ab"), None);
    }

    #[test]
    fn malformed_rules_are_refused() {
        for text in ["default", "RULE:a/b", "RULE:a/b/X", "DEFAULT DEFAULT", "RULE:(?=a)/b/", "RULE:a)(b/c/"] {
            assert!(MappingRules::new(text).is_err(), "{text}");
        }
    }
}
