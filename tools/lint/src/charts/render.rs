//! Runs a Go template as far as its data is known. Any other action is written as it stands, with all its branches.

use std::collections::HashMap;

use super::data::{Data, Text};
use super::functions::{self, MAX_TEXT};
use crate::place::Place;
use crate::values::scanner::{Kind, Token, body, tokens};

/// How deeply blocks, brackets and included templates may nest.
const MAX_DEPTH: usize = 48;
/// How many bytes one template may read and write. One that needs more is not rendered.
const BUDGET: usize = 4 << 20;
/// The same for all renderings of a chart.
const CHART_BUDGET: usize = 64 << 20;
/// This also limits how deeply `list` and `dict` can nest.
const MAX_COLLECTIONS: usize = 2 << 10;

pub(super) struct Item<'a> {
    token: Token<'a>,
    place: Place,
    /// For the start of a block, its branches and then its end. For a branch, what it holds.
    children: Vec<Item<'a>>,
}

impl<'a> Item<'a> {
    fn source(&self) -> &'a str {
        let (Token::Text(source) | Token::Action(_, source)) = self.token;
        source
    }

    fn has_resource(&self) -> bool {
        self.source().starts_with("apiVersion:") || self.children.iter().any(Item::has_resource)
    }
}

/// The named templates, each as its block.
pub(super) type Definitions<'a> = HashMap<&'a str, Vec<Item<'a>>>;

/// `None` if the blocks do not match.
pub(super) fn parse<'a>(text: &'a str, file: &Place, definitions: &mut Definitions<'a>) -> Option<Vec<Item<'a>>> {
    let (mut top, mut open, mut line) = (Vec::new(), Vec::<Vec<Item<'a>>>::new(), 1);
    for token in tokens(text) {
        let mut item = Item { token, place: file.with_line(line), children: Vec::new() };
        line += item.source().matches('\n').count();
        match token {
            Token::Action(_, source) if !source.starts_with("{{") => item.token = Token::Text(source),
            Token::Action(Kind::Open | Kind::Define, _) => {
                open.push(vec![(open.len() < MAX_DEPTH).then_some(item)?]);
                continue;
            }
            Token::Action(Kind::Else, _) => {
                open.last_mut()?.push(item);
                continue;
            }
            Token::Action(Kind::End, _) => {
                let mut children = open.pop()?;
                children.push(item);
                if let Token::Action(Kind::Define, source) = children[0].token {
                    definitions.insert(source.split('"').nth(1)?, children);
                    continue;
                }
                item = Item { token: children[0].token, place: children[0].place.clone(), children };
            }
            _ => {}
        }
        open.last_mut().and_then(|block| block.last_mut()).map_or(&mut top, |branch| &mut branch.children).push(item);
    }
    open.is_empty().then_some(top)
}

/// `spent` counts the work for the whole chart.
pub(super) fn run<'a>(
    items: &'a [Item<'a>],
    root: &Data,
    definitions: &'a Definitions<'a>,
    spent: &mut usize,
) -> Option<Text> {
    let mut run = Run { definitions, frame: Frame::of(root), spent: 0, depth: 0, collections: 0 };
    let result = if *spent < CHART_BUDGET { run.items(items, root) } else { None };
    *spent += run.spent;
    result.map(|()| run.frame.out)
}

/// The state of one template.
#[derive(Default)]
struct Frame<'a> {
    out: Text,
    /// White space that the next action may trim.
    pending: String,
    trims_next: bool,
    variables: Vec<(&'a str, Data)>,
    /// How many of the open blocks have an unknown condition.
    undecided: usize,
}

impl Frame<'_> {
    fn of(root: &Data) -> Self {
        Frame { variables: vec![("$", root.clone())], ..Frame::default() }
    }

    /// Writes an item as it stands.
    fn copy(&mut self, item: &Item<'_>) {
        let text = if self.trims_next { item.source().trim_start() } else { item.source() };
        let content = text.trim_end();
        if !content.is_empty() {
            self.trim("", "");
            self.out.mark(&item.place);
            self.out.push(content);
        }
        self.pending += &text[content.len()..];
    }

    /// Goes on from the start of the action `left` to the end of the action `right`.
    fn trim(&mut self, left: &str, right: &str) {
        let pending = std::mem::take(&mut self.pending);
        self.out.push(if left.starts_with("{{-") { "" } else { &pending });
        self.trims_next = right.ends_with("-}}");
    }
}

struct Run<'a> {
    definitions: &'a Definitions<'a>,
    frame: Frame<'a>,
    spent: usize,
    depth: usize,
    collections: usize,
}

/// A method returns `None` if the template cannot be rendered at all.
impl<'a> Run<'a> {
    fn spend(&mut self, bytes: usize) -> Option<()> {
        self.spent += 16 + bytes;
        (self.spent < BUDGET && self.depth < MAX_DEPTH && self.collections < MAX_COLLECTIONS).then_some(())
    }

    fn items(&mut self, items: &'a [Item<'a>], dot: &Data) -> Option<()> {
        self.depth += 1;
        for item in items {
            self.spend(item.source().len())?;
            match item.token {
                Token::Text(_) => self.frame.copy(item),
                Token::Action(Kind::Open, _) => self.block(&item.children, dot)?,
                Token::Action(Kind::Comment, source) => self.frame.trim(source, source),
                Token::Action(_, source) if ["break", "continue"].contains(&body(source)) => return None,
                Token::Action(kind, source) => match self.statement(&words(body(source)), dot)?.text() {
                    _ if kind == Kind::Silent => self.frame.trim(source, source),
                    Some(text) => {
                        self.frame.trim(source, source);
                        if !text.text.is_empty() && !text.text.starts_with('\n') {
                            self.frame.out.mark(&item.place);
                        }
                        self.frame.out.push_from(text, &text.text);
                    }
                    None => self.frame.copy(item),
                },
            }
        }
        self.depth -= 1;
        Some(())
    }

    fn block(&mut self, branches: &'a [Item<'a>], dot: &Data) -> Option<()> {
        let (outer, mut left) = (self.frame.variables.len(), branches[0].source());
        for (branch, next) in branches.iter().zip(&branches[1..]) {
            let all = words(body(branch.source()).trim_start_matches("else"));
            let (keyword, rest) = all.split_first().unwrap_or((&"if", &["true"]));
            let before = self.frame.variables.len();
            let value = self.statement(rest, dot)?;
            let declared = self.frame.variables.len();
            // A resource that is switched off is there to be switched on.
            let is_optional = value.truth() == Some(false) && branches.len() == 2 && branch.has_resource();
            let rounds: Vec<(String, &Data)> = match (*keyword, value.truth(), &value) {
                (_, Some(false), _) if !is_optional => continue,
                ("if", Some(_), _) => vec![(String::new(), dot)],
                ("with", Some(true), _) => vec![(String::new(), &value)],
                ("range", Some(true), Data::List(items)) => {
                    (0..items.len()).map(|nth| nth.to_string()).zip(items.iter()).collect()
                }
                ("range", Some(true), Data::Map(map)) => map.fields.keys().cloned().zip(map.fields.values()).collect(),
                _ => return self.copy_block(branches, dot, outer),
            };
            for (key, dot) in rounds {
                self.spend(key.len())?;
                if *keyword == "range" {
                    let values = [dot.clone(), Data::literal(&key, key != "0")];
                    self.frame.variables[before..].iter_mut().rev().zip(values).for_each(|(own, value)| own.1 = value);
                }
                self.frame.trim(left, branch.source());
                self.items(&branch.children, dot)?;
                self.frame.variables.truncate(declared);
                left = next.source();
            }
            break;
        }
        self.frame.variables.truncate(outer);
        self.frame.trim(left, branches.last()?.source());
        Some(())
    }

    /// Writes all branches of a block whose condition is unknown. It has declared the variables from `outer` on.
    fn copy_block(&mut self, branches: &'a [Item<'a>], dot: &Data, outer: usize) -> Option<()> {
        self.frame.undecided += 1;
        for branch in branches {
            self.spend(branch.source().len())?;
            self.frame.variables[outer..].iter_mut().for_each(|(_, value)| *value = Data::Unknown);
            let keeps_dot = matches!(words(body(branch.source()))[..], ["if", ..] | ["else"] | ["else", "if", ..]);
            self.frame.copy(branch);
            self.items(&branch.children, if keeps_dot { dot } else { &Data::Unknown })?;
        }
        self.frame.undecided -= 1;
        self.frame.variables.truncate(outer);
        Some(())
    }

    /// Evaluates a pipeline, and assigns it to the variables before it.
    fn statement(&mut self, words: &[&'a str], dot: &Data) -> Option<Data> {
        let Some(at) = words.iter().position(|word| [":=", "="].contains(word)) else {
            return self.pipeline(words, dot);
        };
        let value = self.pipeline(&words[at + 1..], dot)?;
        let Frame { variables, undecided, .. } = &mut self.frame;
        if words[at] == ":=" {
            variables.extend(words[..at].iter().map(|name| (*name, value.clone())));
        } else {
            variables.iter_mut().rfind(|(name, _)| *name == words[0])?.1 =
                if *undecided > 0 { Data::Unknown } else { value.clone() };
        }
        Some(value)
    }

    fn pipeline(&mut self, words: &[&'a str], dot: &Data) -> Option<Data> {
        let mut piped = None;
        for command in words.split(|word| *word == "|") {
            let (name, rest) = command.split_first()?;
            let mut arguments = rest.iter().map(|word| self.operand(word, dot)).collect::<Option<Vec<_>>>()?;
            arguments.extend(piped);
            self.collections += usize::from(["list", "dict"].contains(name));
            let result = match (*name, &arguments[..]) {
                (_, []) => self.operand(name, dot)?,
                ("include" | "template", [name, dot]) => self.include(name, dot)?,
                _ => functions::call(name, &arguments).unwrap_or(Data::Unknown),
            };
            // `toYaml` may have written much before it gave up.
            self.spend(if *name == "toYaml" && result.text().is_none() { MAX_TEXT / 8 } else { 0 })?;
            piped = Some(self.paid(result)?);
        }
        piped
    }

    fn paid(&mut self, data: Data) -> Option<Data> {
        let size = data.text().map_or(0, |text| text.text.len() + 16 * text.marks.len());
        self.spend(size + self.frame.variables.len())?;
        Some(if size > MAX_TEXT { Data::Unknown } else { data })
    }

    fn operand(&mut self, word: &'a str, dot: &Data) -> Option<Data> {
        self.spend(word.len())?;
        let (start, path) = match word.as_bytes() {
            [b'(', ..] => {
                let (inside, path) = word[1..].rsplit_once(')')?;
                self.depth += 1;
                let value = self.pipeline(&words(inside), dot)?;
                self.depth -= 1;
                (value, path)
            }
            [b'.', ..] => (dot.clone(), word),
            [b'$', ..] => {
                let (name, path) = word.split_once('.').unwrap_or((word, ""));
                let variable = self.frame.variables.iter().rfind(|(own, _)| *own == name);
                (variable.map_or(Data::Unknown, |(_, value)| value.clone()), path)
            }
            [b'"' | b'`', .., b'"' | b'`'] if !word.contains('\\') => {
                (Data::literal(&word[1..word.len() - 1], word.len() > 2), "")
            }
            [b'0'..=b'9' | b'-', ..] | b"true" | b"false" => (Data::literal(word, !["0", "false"].contains(&word)), ""),
            _ => (functions::call(word, &[]).unwrap_or(Data::Unknown), ""),
        };
        self.paid(path.split('.').filter(|key| !key.is_empty()).fold(start, |data, key| data.get(key)))
    }

    fn include(&mut self, name: &Data, dot: &Data) -> Option<Data> {
        let block = functions::word(name).and_then(|name| self.definitions.get(name));
        let Some([start, end]) = block.map(Vec::as_slice) else { return Some(Data::Unknown) };
        let outer = std::mem::replace(&mut self.frame, Frame::of(dot));
        self.frame.trim("", start.source());
        self.items(&start.children, dot)?;
        self.frame.trim(end.source(), "");
        let text = std::mem::replace(&mut self.frame, outer).out;
        // Settings are of use even if some are unknown. A name is not.
        let is_setting = |token| matches!(token, Token::Text(text) if text.contains(": ") || text.contains('='));
        let has_settings = tokens(&text.text).any(is_setting);
        let data = Data::from(text);
        Some(if has_settings || functions::word(&data).is_some() { data } else { Data::Unknown })
    }
}

/// The words of an action. A string, or an expression in brackets, is one word.
fn words(text: &str) -> Vec<&str> {
    let (mut all, mut rest) = (Vec::new(), text.trim());
    while !rest.is_empty() {
        let (mut depth, mut quote, mut is_escaped) = (0, None, false);
        let ends = |c: char| {
            match (quote, c) {
                _ if std::mem::take(&mut is_escaped) => {}
                (Some('"'), '\\') => is_escaped = true,
                (Some(own), _) => quote = quote.filter(|_| own != c),
                (None, '"' | '`') => quote = Some(c),
                (None, '(') => depth += 1,
                (None, ')') => depth -= 1,
                (None, _) => return depth == 0 && (c.is_whitespace() || ",|:=".contains(c)),
            }
            false
        };
        let length = if rest.starts_with(":=") { 2 } else { rest.find(ends).unwrap_or(rest.len()).max(1) };
        all.extend(Some(&rest[..length]).filter(|word| *word != ","));
        rest = rest[length..].trim_start();
    }
    all
}
