//! Finds the actions in a template of Go, Jinja or ERB.
//!
//! An action is Go's word for `{{ … }}`. Here it also stands for Jinja's `{% … %}` and ERB's `<% … %>`.

/// What starts and ends an action. The first [`COMMENTS`] pairs are for comments.
const DELIMITERS: [(&str, &str); 9] = [
    ("{{/*", "*/"),
    ("{{ /*", "*/"),
    ("{{-/*", "*/"),
    ("{{- /*", "*/"),
    ("{#", "#}"),
    ("<%#", "%>"),
    ("{{", "}}"),
    ("{%", "%}"),
    ("<%", "%>"),
];
const COMMENTS: usize = 6;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Kind {
    /// Writes a value or a block.
    Output,
    /// Starts a branch or a loop.
    Open,
    /// Starts a named template, whose text is used elsewhere.
    Define,
    Else,
    End,
    /// Writes nothing, such as an assignment.
    Silent,
    Comment,
}

#[derive(Clone, Copy)]
pub(crate) enum Token<'a> {
    /// Ends at the end of its line at the latest, and includes that line end.
    Text(&'a str),
    Action(Kind, &'a str),
}

pub(crate) fn tokens(text: &str) -> impl Iterator<Item = Token<'_>> {
    // Searching for the same missing end again would take quadratic time.
    let (mut at, mut line_end, mut unclosed_until) = (0, 0, [0; DELIMITERS.len()]);
    std::iter::from_fn(move || {
        let (before, rest) = text.split_at(at);
        let first = rest.chars().next()?.len_utf8();
        if at >= line_end {
            line_end = at + rest.find('\n').map_or(rest.len(), |end| end + 1);
        }
        // GitHub's `${{ x }}` and the shell's `${#x}` are text. So is the first brace of `{{{ x }}: y}`.
        let is_text = before.ends_with('$') || rest.starts_with("{{{") || rest.starts_with("<%%");
        let opened = DELIMITERS.iter().position(|(opening, _)| !is_text && rest.starts_with(opening));
        if let Some(nth) = opened.filter(|nth| at >= unclosed_until[*nth]) {
            // Braces inside a password or a pattern must not swallow the lines below.
            let is_in_word =
                before.ends_with(|c: char| !c.is_whitespace()) && !rest[2..].starts_with([' ', '-', '=', '/']);
            let end = if is_in_word { line_end } else { text.len() };
            if let Some(length) = length(&text[at..end], DELIMITERS[nth].1) {
                at += length;
                let action = &rest[..length];
                return Some(Token::Action(if nth < COMMENTS { Kind::Comment } else { kind(action) }, action));
            }
            unclosed_until[nth] = end;
        }
        let line = &text[at..line_end];
        let length = line[first..].find(['{', '<']).map_or(line.len(), |next| first + next);
        at += length;
        Some(Token::Text(&line[..length]))
    })
}

/// The position and the kind of the first action.
pub(super) fn first_action(text: &str) -> Option<(usize, Kind)> {
    text.as_bytes().windows(2).find(|pair| matches!(pair, [b'{', b'{' | b'%' | b'#'] | [b'<', b'%']))?;
    let mut at = 0;
    for token in tokens(text) {
        match token {
            Token::Text(text) => at += text.len(),
            Token::Action(kind, _) => return Some((at, kind)),
        }
    }
    None
}

/// What ends the template's comment with which a text starts.
pub(crate) fn comment_end(text: &str) -> Option<&'static str> {
    DELIMITERS[..COMMENTS].iter().find_map(|(opening, closing)| text.starts_with(opening).then_some(*closing))
}

fn length(text: &str, closing: &str) -> Option<usize> {
    if closing != "}}" {
        let end = 2 + text[2..].find(closing)? + 2;
        return if closing == "*/" { Some(end + text[end..].find("}}")? + 2) } else { Some(end) };
    }
    let (mut bytes, mut quote) = (text.bytes().enumerate().skip(2), None);
    while let Some((at, byte)) = bytes.next() {
        match (quote, byte) {
            (None, b'}') if text[at..].starts_with("}}") => return Some(at + 2),
            (None, b'"' | b'`') => quote = Some(byte),
            (Some(b'"'), b'\\') => _ = bytes.next(),
            (Some(b'"'), b'"' | b'\n') | (Some(b'`'), b'`') => quote = None,
            _ => {}
        }
    }
    None
}

/// An action without its delimiters, and without the signs that trim white space.
pub(crate) fn body(action: &str) -> &str {
    action[2..action.len() - 2].trim_matches(['-', '+']).trim()
}

fn kind(action: &str) -> Kind {
    let body = body(action);
    let (word, rest) =
        body.split_at(body.find(|c: char| !c.is_alphanumeric() && !"$_.".contains(c)).unwrap_or(body.len()));
    let rest = rest.trim_start();
    // In Ruby, `each do |key|` and `each { |key|` start a loop.
    let starts_block = body.ends_with(['|', '{']) || body.ends_with(" do");
    match (&action[..2], word) {
        ("<%", "") if rest.starts_with('=') => Kind::Output,
        ("<%", "") if rest.starts_with('}') => {
            if starts_block {
                Kind::Else
            } else {
                Kind::End
            }
        }
        (_, "else") | ("{%", "elif") | ("<%", "elsif" | "when") => Kind::Else,
        ("{{" | "<%", "end") | ("{%", "endif" | "endfor" | "endmacro") => Kind::End,
        ("<%", _) if body.split_whitespace().next_back() == Some("end") => Kind::Silent,
        (_, "if") | ("{{", "range" | "with" | "block") | ("{%" | "<%", "for") | ("<%", "unless" | "case") => Kind::Open,
        ("<%", _) if starts_block => Kind::Open,
        ("{{", "define") | ("{%", "macro") => Kind::Define,
        ("{%", "include") => Kind::Output,
        ("{%" | "<%", _) | (_, "fail" | "break" | "continue" | "ansible_managed") => Kind::Silent,
        _ if word.starts_with('$') && (rest.starts_with(":=") || rest.starts_with('=')) => Kind::Silent,
        _ => Kind::Output,
    }
}
