//! Splits the text of a specification into tokens.

#[derive(Debug)]
pub(super) struct Token<'a> {
    pub text: &'a str,
    pub line: usize,
    /// Whether a space or the end of a line comes before it.
    pub is_spaced: bool,
    /// The comment lines directly above the token, as one text.
    pub comment: String,
}

const OPERATORS: [&str; 6] = ["<->", "->", ":=", "!=", "<=", ">="];

/// The tokens. An empty one marks the end.
pub(super) fn split(text: &str) -> Vec<Token<'_>> {
    let (mut tokens, mut comment) = (Vec::<Token<'_>>::new(), Vec::new());
    for (line, mut rest) in (1..).zip(text.lines().map(str::trim)) {
        if let Some(words) = rest.strip_prefix('#') {
            comment.push(words.trim());
            continue;
        }
        let mut is_spaced = true;
        while let Some(first) = rest.chars().next().filter(|first| *first != '#') {
            // The ids of rules and invariants have dots and hyphens.
            let is_id = tokens.last().is_some_and(|before| matches!(before.text, "rule" | "proves"));
            let in_word = |c: char| c.is_ascii_alphanumeric() || c == '_' || is_id && matches!(c, '.' | '-');
            let length = if in_word(first) {
                rest.find(|c| !in_word(c)).unwrap_or(rest.len())
            } else if first == '"' {
                rest[1..].find('"').map_or(1, |end| end + 2)
            } else {
                OPERATORS.iter().find(|operator| rest.starts_with(**operator)).map_or(first.len_utf8(), |o| o.len())
            };
            let comment = std::mem::take(&mut comment).join(" ");
            tokens.push(Token { text: &rest[..length], line, is_spaced, comment });
            is_spaced = rest[length..].starts_with(char::is_whitespace);
            rest = rest[length..].trim_start();
        }
        comment.clear();
    }
    tokens.push(Token { text: "", line: text.lines().count(), is_spaced: true, comment: String::new() });
    tokens
}
