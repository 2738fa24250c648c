//! Separates a template's actions from its text, and tracks which branch the text is in.
//!
//! An action is Go's word for `{{ … }}`. Here it also stands for Jinja's `{% … %}`.

/// Stands for an action in the text of a [`Line`]. YAML does not allow this character.
pub(super) const HOLE: char = '\0';
/// An action that is repeated in a key, or before each value of a branch, is cut to this many characters.
const MAX_REPEATED: usize = 80;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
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
}

pub(super) struct Action {
    pub(super) kind: Kind,
    /// On one line. Jinja's `{% x %}` becomes `{{% x %}}`, so that every action contains `{{`.
    pub(super) text: String,
    /// The argument of Helm's `indent` or `nindent`.
    pub(super) indent: Option<usize>,
}

/// A line of the file, or several if an action spans them.
#[derive(Default)]
pub(super) struct Line {
    /// Without comments of the template, and without the actions that only surround the line.
    pub(super) text: String,
    /// The position of the action for the first [`HOLE`], and the position after the line's last action.
    pub(super) actions: (usize, usize),
    /// How many line ends are inside its actions.
    pub(super) breaks: usize,
}

pub(super) fn split(mut rest: &str) -> (Vec<Line>, Vec<Action>) {
    let (mut lines, mut actions, mut line) = (Vec::new(), Vec::new(), Line::default());
    // Searching for the same missing end again would take quadratic time.
    let mut unclosed = Vec::new();
    loop {
        let at = rest.find(['{', '\n']).unwrap_or(rest.len());
        line.text += &rest[..at];
        rest = &rest[at..];
        if !rest.starts_with('{') {
            lines.push(finish(std::mem::take(&mut line), &actions));
            line.actions.0 = actions.len();
            let Some(next) = rest.get(1..) else { return (lines, actions) };
            rest = next;
            continue;
        }
        // GitHub's `${{ x }}` and the shell's `${#x}` are text. So is the first brace of `{{{ x }}: y}`.
        let is_text = line.text.ends_with('$') || rest.starts_with("{{{");
        let closing = closing(rest).filter(|closing| !is_text && !unclosed.contains(closing));
        let Some(length) = closing.and_then(|closing| length(rest, closing)) else {
            unclosed.extend(closing);
            line.text.push('{');
            rest = &rest[1..];
            continue;
        };
        let (source, after) = rest.split_at(length);
        line.breaks += source.matches('\n').count();
        if !matches!(closing, Some("*/" | "#}")) {
            // `key:{{ x | nindent 2 }}` needs no space after its colon.
            if line.text.ends_with(':') && source.contains("nindent") {
                line.text.push(' ');
            }
            line.text.push(HOLE);
            actions.push(Action::of(source));
        }
        rest = after;
    }
}

/// What ends the action or comment at the start of `text`.
fn closing(text: &str) -> Option<&'static str> {
    match text.as_bytes().get(1)? {
        b'{' if text[2..].trim_start_matches(['-', ' ']).starts_with("/*") => Some("*/"),
        b'{' => Some("}}"),
        b'%' => Some("%}"),
        b'#' => Some("#}"),
        _ => None,
    }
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

/// Takes the actions that surround a line out of its text, as in `{{ if x }}key: value{{ end }}`.
fn finish(mut line: Line, actions: &[Action]) -> Line {
    let mut own = &actions[line.actions.0..];
    let mut rest = line.text.trim_start_matches(' ');
    let mut indent = line.text.len() - rest.len();
    while let Some(after) = rest.strip_prefix(HOLE).filter(|_| own[0].kind != Kind::Output) {
        rest = after.trim_start_matches(' ');
        indent = if indent == 0 { after.len() - rest.len() } else { indent };
        own = &own[1..];
    }
    line.actions = (actions.len() - own.len(), actions.len());
    let count = |kind| own.iter().filter(|action| action.kind == kind).count();
    let mut unmatched_ends = count(Kind::End).saturating_sub(count(Kind::Open));
    for action in own.iter().rev() {
        let Some(before) = rest.trim_end().strip_suffix(HOLE) else { break };
        match action.kind {
            Kind::End if unmatched_ends > 0 => unmatched_ends -= 1,
            Kind::End | Kind::Output => break,
            _ => {}
        }
        rest = before;
    }
    Line { text: " ".repeat(indent) + rest, ..line }
}

impl Action {
    fn of(source: &str) -> Action {
        let source = source.replace(|c: char| c.is_control(), " ");
        let text = if source.starts_with("{%") { format!("{{{source}}}") } else { source };
        let body = text.trim_start_matches(['{', '%', '-', '+', ' ']);
        let (word, rest) = body.split_at(body.find(|c: char| !c.is_alphanumeric() && !"$_.".contains(c)).unwrap_or(0));
        let rest = rest.trim_start();
        let kind = match (text.starts_with("{{%"), word) {
            (false, "if" | "range" | "with" | "block") | (true, "if" | "for") => Kind::Open,
            (false, "define") | (true, "macro") => Kind::Define,
            (_, "else") | (true, "elif") => Kind::Else,
            (false, "end") | (true, "endif" | "endfor" | "endmacro") => Kind::End,
            (true, "include") => Kind::Output,
            (true, _) | (false, "fail" | "break" | "continue") => Kind::Silent,
            _ if word.starts_with('$') && (rest.starts_with(":=") || rest.starts_with('=')) => Kind::Silent,
            _ => Kind::Output,
        };
        let digits = text.rsplit_once("indent ").and_then(|(_, rest)| rest.split(|c: char| !c.is_ascii_digit()).next());
        Action { kind, indent: digits.and_then(|digits| digits.parse().ok()), text }
    }
}

pub(super) fn shortened(text: &str) -> String {
    match text.char_indices().nth(MAX_REPEATED) {
        Some((end, _)) => format!("{}… }}}}", &text[..end]),
        None => text.to_owned(),
    }
}

struct Branch {
    /// A branch that starts later has a higher number.
    number: usize,
    opening: String,
    is_else: bool,
}

/// Hands out the actions in order, and knows the branches that are open at that point.
pub(super) struct Actions<'a> {
    pub(super) all: &'a [Action],
    taken: usize,
    open: Vec<Branch>,
}

impl<'a> Actions<'a> {
    pub(super) fn new(all: &'a [Action]) -> Self {
        Actions { all, taken: 0, open: Vec::new() }
    }

    pub(super) fn peek(&self) -> Option<&'a Action> {
        self.all.get(self.taken)
    }

    /// The actions from here to this position.
    pub(super) fn until(&self, end: usize) -> &'a [Action] {
        self.all.get(self.taken..end).unwrap_or_default()
    }

    /// Takes the actions before this position, and returns their text.
    pub(super) fn take_until(&mut self, end: usize) -> String {
        self.until(end).iter().map(|_| self.take()).collect()
    }

    pub(super) fn take(&mut self) -> &'a str {
        let Some(action) = self.peek() else { return "" };
        self.taken += 1;
        match (action.kind, self.open.last_mut()) {
            (Kind::Open | Kind::Define, _) => {
                self.open.push(Branch { number: self.taken, opening: shortened(&action.text), is_else: false });
            }
            (Kind::Else, Some(branch)) => (branch.number, branch.is_else) = (self.taken, true),
            (Kind::End, _) => _ = self.open.pop(),
            _ => {}
        }
        &action.text
    }

    /// Fills the holes of a text. `escape` is applied to the actions.
    pub(super) fn fill(&mut self, text: &str, escape: impl Fn(&str) -> String) -> String {
        let mut pieces = text.split(HOLE);
        let first = pieces.next().unwrap_or_default().to_owned();
        pieces.fold(first, |filled, piece| filled + &escape(self.take()) + piece)
    }

    /// The number of the innermost branch, or 0.
    pub(super) fn branch(&self) -> usize {
        self.open.last().map_or(0, |branch| branch.number)
    }

    /// How the innermost branch starts, unless it started no later than the branch `outer`.
    pub(super) fn condition(&self, outer: usize) -> Option<String> {
        let branch = self.open.last().filter(|branch| branch.number > outer)?;
        Some(format!("{}{}", branch.opening, if branch.is_else { "…{{ else }}" } else { "" }))
    }
}
