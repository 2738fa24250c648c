//! The regular expressions of JSON Schema, which are ECMAScript's.

use regex_automata::meta::Regex;

const MAX_BYTES: usize = 4096;
const SPACES: &str = r"\t-\r \xa0\u1680\u2000-\u200a\u2028\u2029\u202f\u205f\u3000\ufeff";

/// `None` if the pattern is invalid or huge, or needs look-around or backreferences.
pub(super) fn compile(pattern: &str) -> Option<Regex> {
    if pattern.len() > MAX_BYTES {
        return None;
    }
    let (mut translated, mut in_class, mut input) = (String::new(), false, pattern.chars().peekable());
    while let Some(next) = input.next() {
        translated += &match next {
            '\\' => match input.next()? {
                'd' => "[0-9]".into(),
                'D' => "[^0-9]".into(),
                'w' => "[[:word:]]".into(),
                'W' => "[[:^word:]]".into(),
                's' => format!("[{SPACES}]"),
                'S' => format!("[^{SPACES}]"),
                'b' if !in_class => r"(?-u:\b)".into(),
                literal @ ('<' | '>') => literal.into(),
                other => format!("\\{other}"),
            },
            // Rust has nested classes and operators on classes, where ECMAScript has plain characters.
            '[' | '&' | '~' if in_class => format!("\\{next}"),
            '-' if in_class && input.peek() == Some(&'-') => return None,
            '.' if !in_class => r"[^\n\r\u2028\u2029]".into(),
            other => {
                in_class = other == '[' || in_class && other != ']';
                other.into()
            }
        };
    }
    Regex::builder().configure(Regex::config().nfa_size_limit(Some(1 << 20))).build(&translated).ok()
}

/// Whether the patterns demand different beginnings, as `^s_` and `^i_` do, so that no name matches both.
pub(super) fn are_disjoint(a: &str, b: &str) -> bool {
    prefix(a).zip(prefix(b)).any(|(a, b)| a != b)
}

fn prefix(pattern: &str) -> impl Iterator<Item = char> {
    let rest = pattern.strip_prefix('^').filter(|rest| !rest.contains('|')).unwrap_or_default();
    let with_next = rest.chars().zip(rest.chars().skip(1).chain(['$']));
    with_next.map_while(|(own, next)| (!r"\.[(^$+".contains(own) && !"?*{".contains(next)).then_some(own))
}
