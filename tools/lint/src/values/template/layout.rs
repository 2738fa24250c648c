//! Rewrites a template line by line. Indentation shows which mapping or list each action belongs to.

use std::collections::{HashMap, HashSet};

use super::actions::{self, Action, Actions, HOLE, Line, shortened};
use super::syntax::{
    IDENTIFYING, after_dash, closing_quote, escaped, indent_of, key_and_value, marker, opening_quote, quoted, spaces,
    unquoted, without_comment,
};
use crate::values::branches::END;
use crate::values::scanner::Kind;

const SEPARATOR: &str = "---";

/// Where the entries of a mapping or list start.
#[derive(Clone, Copy, PartialEq, Default)]
struct Column {
    indent: usize,
    is_list: bool,
}

impl Column {
    fn of(line: &Line) -> Column {
        Column { indent: indent_of(&line.text), is_list: after_dash(line.text.trim_start()).is_some() }
    }

    /// A list may have the indentation of its key.
    fn is_below(self, owner: Column) -> bool {
        (self.indent, self.is_list) > (owner.indent, owner.is_list)
    }
}

/// A mapping or list that the next line may continue.
struct Level {
    column: Column,
    /// Each key, and whether its value is a scalar.
    keys: HashMap<String, bool>,
    /// The innermost branch around the whole resource.
    outer: usize,
}

/// What a line starts.
#[derive(Clone, Copy, PartialEq)]
enum Start {
    Nothing,
    Separator,
    /// Only actions that write something.
    Inclusion,
    /// A key or an item.
    Entry,
    Value,
}

impl Start {
    fn of(line: &Line) -> Start {
        let text = without_comment(line.text.trim_start());
        match text {
            "" => Start::Nothing,
            SEPARATOR | "..." if indent_of(&line.text) == 0 => Start::Separator,
            _ if text.chars().all(|c| c == HOLE || c == ' ') => Start::Inclusion,
            _ if after_dash(text).is_some() || key_and_value(line.text.trim_start()).is_some() => Start::Entry,
            _ => Start::Value,
        }
    }
}

pub(super) struct Masker<'a> {
    lines: &'a [Line],
    /// For each line, how the next line with text of its own starts, unless the document ends first.
    next: Vec<Option<(Column, Start)>>,
    pub(super) actions: Actions<'a>,
    anchors: HashSet<&'a str>,
    /// One string for each line, up to the current one.
    output: Vec<String>,
    levels: Vec<Level>,
    /// The key or item whose value has not started yet.
    owner: Option<Column>,
    /// An inclusion on the line of a key whose entries follow. It has no line for its marker, so it shares a later one.
    homeless: Option<String>,
    /// The last line with only actions since the last entry.
    spare: Option<usize>,
    /// The branch of the named template that is being defined.
    definition: Option<usize>,
}

pub(super) fn mask(text: &str) -> String {
    let (lines, actions) = actions::split(text);
    let mut next = vec![None; lines.len()];
    for (nth, line) in lines.iter().enumerate().skip(1).rev() {
        next[nth - 1] = match Start::of(line) {
            Start::Nothing | Start::Inclusion => next[nth],
            Start::Separator => None,
            start => Some((Column::of(line), start)),
        };
    }
    let mut masker = Masker {
        lines: &lines,
        next,
        actions: Actions::new(&actions),
        anchors: text.split('&').skip(1).filter_map(|rest| rest.split([' ', '\n']).next()).collect(),
        output: Vec::new(),
        levels: Vec::new(),
        owner: None,
        homeless: None,
        spare: None,
        definition: None,
    };
    while let Some(line) = masker.advance() {
        masker.line(line);
    }
    let padded = masker.output.into_iter().zip(&lines).map(|(text, line)| text + &"\n".repeat(line.breaks));
    padded.collect::<Vec<_>>().join("\n")
}

impl<'a> Masker<'a> {
    /// Finishes the current line, and starts the next one before its first action.
    pub(super) fn advance(&mut self) -> Option<&'a Line> {
        if let Some(current) = self.output.len().checked_sub(1) {
            self.actions.take_until(self.lines[current].actions.1);
        }
        let line = self.lines.get(self.output.len())?;
        self.output.push(String::new());
        Some(line)
    }

    pub(super) fn write(&mut self, text: &str) {
        if let Some(line) = self.output.last_mut() {
            line.push_str(text);
        }
    }

    fn next(&self) -> Option<(Column, Start)> {
        self.next[self.output.len() - 1]
    }

    fn line(&mut self, line: &'a Line) {
        let leading = self.actions.until(line.actions.0);
        self.actions.take_until(line.actions.0);
        let starts_definition = leading.last().is_some_and(|action| action.kind == Kind::Define);
        let ends_definition = self.definition.take_if(|branch| self.actions.branch() < *branch).is_some();
        if starts_definition {
            self.definition = Some(self.actions.branch());
        }
        match Start::of(line) {
            Start::Nothing if !starts_definition && !ends_definition => self.spare = Some(self.output.len() - 1),
            Start::Nothing | Start::Separator => self.separate(self.output.len() - 1),
            Start::Inclusion => self.include(line),
            // Another branch has the entries.
            Start::Value if ["[]", "{}"].contains(&line.text.trim()) && self.actions.branch() > self.outer() => {}
            Start::Entry | Start::Value => self.entry(line),
        }
    }

    /// Starts another document at this line.
    fn separate(&mut self, line: usize) {
        self.output[line] = SEPARATOR.to_owned();
        (self.levels, self.owner, self.homeless, self.spare) = (Vec::new(), None, None, None);
    }

    /// Continues the mapping or list at this column, or starts one.
    fn enter(&mut self, column: Column) -> &mut Level {
        while self.levels.pop_if(|level| level.column.is_below(column)).is_some() {}
        if self.levels.last().is_none_or(|level| level.column != column) {
            self.levels.push(Level { column, keys: HashMap::new(), outer: self.outer() });
        }
        let last = self.levels.len() - 1;
        &mut self.levels[last]
    }

    fn outer(&self) -> usize {
        self.levels.last().map_or(0, |level| level.outer)
    }

    /// Writes a marker into the mapping or list that a line of actions extends.
    fn include(&mut self, line: &Line) {
        let indent = self.actions.peek().map_or(0, |action| indent_of_output(line, action));
        let next = self.next().map(|(column, _)| column);
        let column = match (self.owner.take(), next) {
            (Some(owner), Some(next)) if next.is_below(owner) => next,
            (Some(owner), _) if indent >= owner.indent => {
                Column { indent: indent.min(owner.indent + 2), is_list: indent == owner.indent }
            }
            _ => {
                // A level that the next line continues must stay open.
                let indent = indent.max(next.map_or(0, |next| next.indent));
                while self.levels.pop_if(|level| level.column.indent > indent).is_some() {}
                self.levels.last().map(|level| level.column).or(next).unwrap_or_default()
            }
        };
        self.enter(column);
        let text = self.actions.fill(without_comment(line.text.trim_start()), str::to_owned);
        let entry = if column.is_list { format!("- {}", quoted(&text)) } else { marker(&text) };
        self.write(&(spaces(column.indent) + &entry));
        self.spare = Some(self.output.len() - 1);
    }

    fn entry(&mut self, line: &'a Line) {
        let (mut rest, mut owner) = (line.text.trim_start(), self.owner.take());
        let column = |rest: &str, is_list| Column { indent: line.text.len() - rest.len(), is_list };
        while let Some(after) = after_dash(rest) {
            owner = Some(self.enter(column(rest, true)).column);
            rest = after;
        }
        self.write(&line.text[..line.text.len() - rest.len()]);
        let (key, value) = key_and_value(rest).map_or((None, rest), |(key, value)| (Some(key), value));
        if let Some(key) = key {
            self.enter_resource(unquoted(key), column(rest, false));
            owner = Some(column(rest, false));
        }
        self.spare = None;
        self.value(key, value, owner);
    }

    /// Enters the mapping of a key, and notices if a Kubernetes resource starts with that key.
    fn enter_resource(&mut self, key: &str, column: Column) {
        let starts_resource = key == "apiVersion" || key == "kind" && column.indent == 0;
        let keys = &self.enter(column).keys;
        // Resources in different branches need no separator in the template.
        let is_second = starts_resource && keys.contains_key(key) && keys.contains_key("metadata");
        if let Some(spare) = self.spare.filter(|_| is_second && column.indent == 0) {
            self.separate(spare);
        }
        if starts_resource {
            self.enter(column).outer = self.actions.branch();
        }
    }

    fn value(&mut self, key: Option<&str>, whole: &'a str, owner: Option<Column>) {
        let mut value = whole;
        while value.starts_with(['&', '!']) {
            value = value.split_once(' ').map_or("", |(_, rest)| rest.trim_start());
        }
        let (anchor_and_tag, plain) = (&whole[..whole.len() - value.len()], without_comment(value));
        let is_block = plain.starts_with(['|', '>']) && !plain.contains(HOLE);
        let (is_alias, is_flow) = (plain.starts_with('*'), plain.starts_with(['[', '{']));
        let is_extended =
            |(next, start): (Column, Start)| start == Start::Entry && owner.is_some_and(|o| next.is_below(o));
        let is_open = plain.is_empty() || !is_flow && plain.contains(HOLE) && self.next().is_some_and(is_extended);
        let is_scalar = !(is_block || is_alias || is_flow || is_open);
        // The anchor may be in an included file.
        let missing = plain.strip_prefix('*').filter(|anchor| !self.anchors.contains(anchor));
        let missing = missing.map(|anchor| shortened(&format!("{{{{ *{anchor} }}}}")).replace(HOLE, ""));
        let condition = missing.clone().or_else(|| self.actions.branches.condition(self.outer()));

        let mut head = String::new();
        if let Some(key) = key {
            let before = self.levels.last_mut().and_then(|level| level.keys.insert(key.to_owned(), is_scalar));
            // Only the last of two equal keys survives parsing, and the text of a block or an alias cannot be marked.
            let must_differ = is_block || is_alias || before.is_some_and(|was_scalar| !(was_scalar && is_scalar));
            let name = self.actions.fill(unquoted(key), str::to_owned);
            head = match condition.as_ref().filter(|_| must_differ) {
                // A merge key may bring any key.
                Some(condition) if key == "<<" => quoted(condition),
                Some(condition) => quoted(&format!("{name} {condition}")),
                None if key.contains(HOLE) || self.homeless.is_some() && key != "<<" => quoted(&name),
                None => key.to_owned(),
            } + ": ";
        }
        head += &self.actions.fill(anchor_and_tag, |_| String::new());
        if is_scalar {
            let condition = condition.filter(|_| key.is_none_or(|key| !IDENTIFYING.contains(&key)));
            return self.scalar(&head, value, owner, condition);
        }
        self.write(&head);
        if is_open {
            self.owner = owner;
            if !plain.is_empty() {
                self.homeless = Some(self.actions.fill(plain, str::to_owned));
            }
        } else if is_flow {
            self.flow(value, owner.map_or(0, |owner| owner.indent + 1), self.outer());
        } else {
            self.write(&missing.map_or_else(|| plain.replace(HOLE, ""), |missing| quoted(&missing)));
            if is_block {
                self.block(owner.map_or(0, |owner| owner.indent + 1));
            }
        }
    }

    /// `head` is the key with its colon, if there is one.
    fn scalar(&mut self, head: &str, value: &'a str, owner: Option<Column>, mut condition: Option<String>) {
        let has_key = head.contains(": ");
        match self.homeless.take() {
            // YAML's merge key lets one line hold two entries.
            Some(inclusion) if has_key => {
                self.write(&format!("<<: {{{}, {head}", marker(&inclusion)));
                self.string(value, owner, condition, true);
                return self.write("}");
            }
            inclusion => condition = inclusion.or(condition),
        }
        self.write(head);
        let includes = |action: &Action| action.indent.is_some() || action.text.contains("toYaml");
        if has_key && without_comment(value).strip_prefix(HOLE) == Some("") && self.actions.peek().is_some_and(includes)
        {
            let entry = marker(self.actions.take());
            return self.write(&format!("{{{entry}}}"));
        }
        self.string(value, owner, condition, false);
    }

    /// Writes a scalar, which may continue on the next lines.
    fn string(&mut self, value: &'a str, owner: Option<Column>, condition: Option<String>, needs_quotes: bool) {
        let condition = condition.filter(|_| !self.actions.is_computed(without_comment(value)));
        if let Some(quote) = opening_quote(value) {
            return self.quoted_string(&value[1..], quote, condition);
        }
        let continues = |line: &&Line| {
            Start::of(line) == Start::Value && owner.is_some_and(|owner| indent_of(&line.text) > owner.indent)
        };
        let more: Vec<&Line> = self.lines[self.output.len()..].iter().take_while(continues).collect();
        let mut value = without_comment(value);
        let has_holes = value.contains(HOLE) || more.iter().any(|line| line.text.contains(HOLE));
        let quote = if needs_quotes || has_holes || condition.is_some() { "\"" } else { "" };
        self.write(quote);
        if let Some(condition) = &condition {
            // The name of a variable stays in front.
            let name = value.find('=').filter(|at| value[..*at].chars().all(|c| c.is_ascii_alphanumeric() || c == '_'));
            let (name, rest) = value.split_at(name.map_or(0, |at| at + 1));
            self.write(&(name.to_owned() + &escaped(condition, '"')));
            value = rest;
        }
        for (nth, text) in [value].into_iter().chain(more.iter().map(|line| without_comment(&line.text))).enumerate() {
            if let Some(line) = (nth > 0).then(|| self.advance()).flatten() {
                self.actions.take_until(line.actions.0);
            }
            let text = self.actions.fill(text, str::to_owned);
            self.write(&if quote.is_empty() { text } else { escaped(&text, '"') });
        }
        self.write(condition.map_or("", |_| END));
        self.write(quote);
    }

    /// `rest` starts after the opening quote.
    pub(super) fn quoted_string(&mut self, mut rest: &'a str, quote: char, condition: Option<String>) {
        let escape = |text: &str| escaped(text, quote);
        self.write(&format!("{quote}{}", escape(condition.as_deref().unwrap_or_default())));
        loop {
            let end = closing_quote(rest, quote);
            let text = self.actions.fill(&rest[..end.unwrap_or(rest.len())], escape);
            self.write(&text);
            if let Some(end) = end {
                let after = self.actions.fill(without_comment(&rest[end + 1..]), str::to_owned);
                return self.write(&format!("{}{}{quote}", escape(&after), condition.map_or("", |_| END)));
            }
            let Some(line) = self.advance() else { return };
            let leading = escape(&self.actions.take_until(line.actions.0));
            rest = line.text.trim_start_matches(' ');
            self.write(&(spaces(indent_of(&line.text)) + &leading));
        }
    }

    /// Copies a block of text that has at least this indentation. Lines with only actions are moved into the block.
    fn block(&mut self, least: usize) {
        let is_text = |line: &Line| line.text.contains(|c: char| c != HOLE && !c.is_whitespace());
        let all = self.actions.all;
        let action = |line: &Line| all.get(line.actions.0).filter(|_| line.text.contains(HOLE));
        let is_inside = |line: &Line| match is_text(line) {
            true => indent_of(&line.text) >= least,
            false => action(line).is_some_and(|action| indent_of_output(line, action) >= least),
        };
        let below = &self.lines[self.output.len()..];
        let below = &below[..below.iter().take_while(|line| !is_text(line) || is_inside(line)).count()];
        let first = below.iter().position(is_text);
        let indent = first.map_or(least + 1, |first| indent_of(&below[first].text));
        for (nth, line) in below.iter().enumerate().take(below.iter().rposition(is_inside).map_or(0, |last| last + 1)) {
            self.advance();
            let own = indent_of(&line.text);
            let mut text = self.actions.take_until(line.actions.0);
            text += &self.actions.fill(&line.text[own..], str::to_owned);
            text += &self.actions.take_until(line.actions.1);
            // When the block is parsed, its lines have lost their common indentation.
            if let Some(old) = action(line).and_then(|action| action.indent) {
                text = text.replace(&format!("indent {old}"), &format!("indent {}", old.saturating_sub(indent)));
            }
            // The first line sets the indentation of the block.
            let keeps_place = own >= indent && first.is_some_and(|first| nth >= first);
            self.write(&if keeps_place { " ".repeat(own) } else { spaces(indent) });
            self.write(&text);
        }
    }
}

/// The indentation of the text that an action writes. The largest number means that it is unknown.
fn indent_of_output(line: &Line, action: &Action) -> usize {
    let own = indent_of(&line.text);
    action.indent.unwrap_or(if own == 0 || action.text.starts_with("{{-") { usize::MAX } else { own })
}
