//! Separates a template's actions from its text, and tracks which branch the text is in.

use crate::values::branches::ABSENT;
use crate::values::scanner::{Kind, Token, tokens};

/// Stands for an action in the text of a [`Line`]. YAML does not allow this character.
pub(crate) const HOLE: char = '\0';
/// An action that is repeated in a key, or before each value of a branch, is cut to this many characters.
const MAX_REPEATED: usize = 80;
/// Stands for a condition that is too long to repeat, or that is nested in another.
const OTHER: &str = "{{ if … }}";

pub(super) struct Action {
    pub(super) kind: Kind,
    /// On one line.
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

pub(super) fn split(text: &str) -> (Vec<Line>, Vec<Action>) {
    let (mut lines, mut actions, mut line) = (Vec::new(), Vec::new(), Line::default());
    for token in tokens(text).chain([Token::Text("\n")]) {
        match token {
            Token::Text(text) => {
                line.text += text.trim_end_matches('\n');
                if text.ends_with('\n') {
                    lines.push(finish(std::mem::take(&mut line), &actions));
                    line.actions.0 = actions.len();
                }
            }
            Token::Action(Kind::Comment, source) => line.breaks += source.matches('\n').count(),
            Token::Action(kind, source) => {
                line.breaks += source.matches('\n').count();
                // `key:{{ x | nindent 2 }}` needs no space after its colon.
                if line.text.ends_with(':') && source.contains("nindent") {
                    line.text.push(' ');
                }
                line.text.push(HOLE);
                actions.push(Action::of(kind, source));
            }
        }
    }
    (lines, actions)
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
    fn of(kind: Kind, source: &str) -> Action {
        let text = source.replace(|c: char| c.is_control(), " ");
        let digits = text.rsplit_once("indent ").and_then(|(_, rest)| rest.split(|c: char| !c.is_ascii_digit()).next());
        Action { kind, indent: digits.and_then(|digits| digits.parse().ok()), text }
    }
}

pub(super) fn shortened(text: &str) -> String {
    match text.char_indices().nth(MAX_REPEATED) {
        Some((end, _)) => {
            // The result must still be an action, so it keeps its delimiter and ends in no string.
            let closing = if text.starts_with("<%") {
                "%>"
            } else if text.starts_with("{%") {
                "%}"
            } else {
                "}}"
            };
            format!("{}… {closing}", text[..end].replace(['"', '`'], "'"))
        }
        None => text.to_owned(),
    }
}

struct Branch {
    /// A branch that starts later has a higher number.
    number: usize,
    /// The actions that start it and the branches before it.
    opening: String,
}

/// The branches that are open.
#[derive(Default)]
pub(crate) struct Branches {
    open: Vec<Branch>,
    count: usize,
}

impl Branches {
    pub(crate) fn apply(&mut self, kind: Kind, action: &str) {
        self.count += 1;
        match (kind, self.open.last_mut()) {
            (Kind::Open | Kind::Define, _) => self.open.push(Branch { number: self.count, opening: shortened(action) }),
            (Kind::Else, Some(branch)) => {
                branch.number = self.count;
                match branch.opening.len() > 2 * MAX_REPEATED || branch.opening == OTHER {
                    true => branch.opening = OTHER.to_owned(),
                    false => branch.opening.extend([ABSENT, &shortened(action)]),
                }
            }
            (Kind::End, _) => _ = self.open.pop(),
            _ => {}
        }
    }

    /// How the innermost branch starts, unless it started no later than the branch `outer`.
    pub(crate) fn condition(&self, outer: usize) -> Option<String> {
        let mut inside = self.open.iter().rev().take_while(|branch| branch.number > outer);
        let innermost = inside.next()?;
        Some(if inside.next().is_some() { OTHER.to_owned() } else { innermost.opening.clone() })
    }
}

/// Hands out the actions in order, and knows the branches that are open at that point.
pub(super) struct Actions<'a> {
    pub(super) all: &'a [Action],
    taken: usize,
    pub(super) branches: Branches,
}

impl<'a> Actions<'a> {
    pub(super) fn new(all: &'a [Action]) -> Self {
        Actions { all, taken: 0, branches: Branches::default() }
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
        self.branches.apply(action.kind, &action.text);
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
        self.branches.open.last().map_or(0, |branch| branch.number)
    }

    /// Whether the text that comes next is unknown in any branch, so that it needs no condition.
    pub(super) fn is_computed(&self, text: &str) -> bool {
        text.contains(HOLE) && self.peek().is_some_and(|action| action.kind != Kind::Open)
    }
}
