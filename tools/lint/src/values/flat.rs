//! Masks the actions of a template whose lines are `KEY=VALUE`, and puts them back into the parsed keys and values.

use super::branches::END;
use super::scanner::{Kind, Token, first_action, tokens};
use super::template::actions::{Branches, HOLE};

/// A line for the parser. A line of the file gives several if it has several branches.
#[derive(Default)]
pub(crate) struct Line {
    pub(crate) text: String,
    /// The line of the file, counted from 1.
    pub(crate) number: usize,
    /// The position of the action for its first [`HOLE`].
    first: usize,
    condition: Option<String>,
}

#[derive(Default)]
pub(crate) struct Masked<'a> {
    pub(crate) lines: Vec<Line>,
    actions: Vec<&'a str>,
}

pub(crate) fn mask(text: &str) -> Masked<'_> {
    if first_action(text).is_none() || text.contains(HOLE) {
        let lines =
            text.lines().zip(1..).map(|(text, number)| Line { text: text.to_owned(), number, ..Line::default() });
        return Masked { lines: lines.collect(), actions: Vec::new() };
    }
    let (mut masked, mut branches, mut line) = (Masked::default(), Branches::default(), Line::default());
    // How many of the open branches started inside a value, and how many of these on this line.
    let (mut in_value, mut in_line) = (0_usize, 0_usize);
    let (mut number, mut is_continued, mut continues_value) = (1, false, false);
    for token in tokens(text).chain([Token::Text("\n")]) {
        let (Token::Text(source) | Token::Action(_, source)) = token;
        let is_blank = line.text.is_empty();
        if is_blank {
            line = Line { text: String::new(), number, first: masked.actions.len(), condition: branches.condition(0) };
            continues_value = in_value > 0 && !is_continued;
        }
        match token {
            Token::Text(text) => line.text += if is_blank { text.trim_start() } else { text }.trim_end_matches('\n'),
            Token::Action(Kind::Comment | Kind::Silent, _) => {}
            Token::Action(kind, action) => {
                branches.apply(kind, action);
                let opens = matches!(kind, Kind::Open | Kind::Define);
                in_line += usize::from(opens && (!is_blank || is_continued));
                in_value += usize::from(opens && in_line + in_value > 0);
                if kind == Kind::Output || in_line > 0 {
                    line.text.push(HOLE);
                    masked.actions.push(action);
                } else if !is_blank && (kind == Kind::Else || line.text.contains('=')) {
                    masked.lines.push(std::mem::take(&mut line));
                } else if line.text.trim_end() == "#" {
                    // Only one branch turns the rest of the line into a comment.
                    line.text = " ".to_owned();
                }
                if kind == Kind::End {
                    (in_value, in_line) = (in_value.saturating_sub(1), in_line.saturating_sub(1));
                }
            }
        }
        if source.ends_with('\n') {
            if line.text.starts_with(HOLE) && !line.text.contains('=') && !is_continued {
                // Such a line writes any number of settings, unless it belongs to a loop inside a value.
                if continues_value {
                    line.text.clear()
                } else if !line.text.contains(':') {
                    line.text.push('=')
                }
            }
            is_continued = line.text.ends_with('\\') && !line.text.starts_with('#');
            in_line = if is_continued { in_line } else { 0 };
            masked.lines.push(std::mem::take(&mut line));
        }
        number += source.matches('\n').count();
    }
    masked
}

impl Masked<'_> {
    /// The key and the value that the parser found at a line, with their actions and the value's condition.
    pub(crate) fn restore(&self, line: &Line, key: &str, value: &str) -> (String, String) {
        let mut actions = self.actions[line.first..].iter();
        let [key, value] = [key, value].map(|text| {
            let mut pieces = text.split(HOLE);
            let first = pieces.next().unwrap_or_default().to_owned();
            pieces.fold(first, |filled, piece| filled + actions.next().unwrap_or(&"\0") + piece)
        });
        match &line.condition {
            Some(condition) => (key, format!("{condition}{}{END}", value.trim_end())),
            None => (key, value),
        }
    }
}
