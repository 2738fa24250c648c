//! Reads a specification: its declarations. `model/proof/README.md` describes the language.

mod conditions;
mod expression;
mod statement;
mod tokens;

use std::collections::BTreeMap;
use std::ops::Range;

use self::conditions::Conditions;
use self::tokens::Token;
use crate::spec::{Action, Expr, Formula, Kind, Lemma, Sort, Spec, Statement, Symbol, Type, Variable};

/// The most fields that a message may have.
pub const FIELDS: usize = 8;

const CLIENTS: &str = "what clients do";

type Parsed<T> = Result<T, String>;

/// A `define` or a `procedure`. Its body is parsed again at each use, with the arguments in scope.
#[derive(Clone)]
struct Macro<'a> {
    parameters: Vec<&'a str>,
    body: usize,
}

struct Parser<'a> {
    tokens: Vec<Token<'a>>,
    at: usize,
    spec: Spec,
    /// The type that each name of a variable stands for.
    names: BTreeMap<&'a str, Type>,
    defines: BTreeMap<&'a str, Macro<'a>>,
    procedures: BTreeMap<&'a str, Macro<'a>>,
    scope: Vec<(&'a str, Expr)>,
    /// The action or the procedure that is being declared.
    owner: &'a str,
    /// Whether an `assume` covers what is being read.
    is_assumed: bool,
    conditions: Conditions<'a>,
}

/// Parses a specification, and checks its types.
pub fn parse(name: &str, text: &str) -> Result<Spec, String> {
    parse_mutant(name, text, None)
}

/// Like [`parse`], with a truth value in place of the condition that has these tokens.
pub fn parse_mutant(name: &str, text: &str, replaced: Option<(Range<usize>, bool)>) -> Result<Spec, String> {
    let (names, defines, procedures, scope, owner, is_assumed, conditions) = Default::default();
    let spec = Spec { name: name.to_owned(), text: text.to_owned(), ..Spec::default() };
    let tokens = tokens::split(text);
    let mut parser = Parser { tokens, at: 0, spec, names, defines, procedures, scope, owner, is_assumed, conditions };
    parser.conditions.replaced = replaced;
    while !parser.peek().is_empty() {
        parser.item().map_err(|why| format!("{name}.spec, line {}: {why}", parser.line()))?;
        parser.scope.clear();
    }
    let (name, comment) = ("lose".to_owned(), "The network loses messages.".to_owned());
    parser.spec.actions.push(Action { name, comment, parameters: Vec::new(), body: vec![Statement::Lose] });
    parser.spec.conditions = parser.conditions_of_theorems();
    Ok(parser.spec)
}

impl<'a> Parser<'a> {
    fn peek(&self) -> &'a str {
        self.peek_at(0)
    }

    fn peek_at(&self, ahead: usize) -> &'a str {
        self.tokens.get(self.at + ahead).map_or("", |token| token.text)
    }

    /// The line of the last token that was read.
    fn line(&self) -> usize {
        self.tokens[self.at.saturating_sub(1)].line
    }

    /// The text of these tokens, on one line.
    fn text(&self, tokens: Range<usize>) -> String {
        let words = self.tokens[tokens].iter().flat_map(|token| [if token.is_spaced { " " } else { "" }, token.text]);
        words.skip(1).collect()
    }

    fn next(&mut self) -> &'a str {
        let text = self.peek();
        self.at += usize::from(!text.is_empty());
        text
    }

    fn eat(&mut self, text: &str) -> bool {
        let found = self.peek() == text;
        self.at += usize::from(found);
        found
    }

    fn expect(&mut self, text: &str) -> Parsed<()> {
        let found = self.next();
        if found == text { Ok(()) } else { Err(format!("expected `{text}`, found `{found}`")) }
    }

    fn name(&mut self) -> Parsed<&'a str> {
        let name = self.next();
        let is_name = name.starts_with(|c: char| c.is_ascii_alphabetic());
        if is_name { Ok(name) } else { Err(format!("expected a name, found `{name}`")) }
    }

    /// A name for a new symbol, macro or variable.
    fn new_name(&mut self) -> Parsed<&'a str> {
        let name = self.name()?;
        let is_taken = self.symbol(name).is_some()
            || self.defines.contains_key(name)
            || self.procedures.contains_key(name)
            || self.type_of_name(name).is_ok();
        if is_taken { Err(format!("`{name}` is already declared")) } else { Ok(name) }
    }

    fn list<T>(&mut self, mut element: impl FnMut(&mut Self) -> Parsed<T>) -> Parsed<Vec<T>> {
        let mut list = vec![element(self)?];
        while self.eat(",") {
            list.push(element(self)?);
        }
        Ok(list)
    }

    /// A list in parentheses. Without parentheses the list is empty.
    fn bracketed<T>(&mut self, element: impl FnMut(&mut Self) -> Parsed<T>) -> Parsed<Vec<T>> {
        if !self.eat("(") {
            return Ok(Vec::new());
        }
        let list = self.list(element)?;
        self.expect(")")?;
        Ok(list)
    }

    fn symbol(&self, name: &str) -> Option<usize> {
        self.spec.symbols.iter().position(|symbol| symbol.name == name)
    }

    fn type_of_name(&self, name: &str) -> Parsed<Type> {
        let stem = name.trim_end_matches(|c: char| c.is_ascii_digit());
        self.names.get(stem).copied().ok_or_else(|| format!("`{name}` is not declared"))
    }

    fn in_scope(&self, name: &str) -> Option<&Expr> {
        self.scope.iter().find(|(known, _)| *known == name).map(|(_, value)| value)
    }

    fn new_variable(&mut self, name: &str) -> Parsed<usize> {
        let of = self.type_of_name(name)?;
        self.spec.variables.push(Variable { name: name.to_owned(), of });
        Ok(self.spec.variables.len() - 1)
    }

    fn bind(&mut self, name: &'a str) -> Parsed<usize> {
        if self.in_scope(name).is_some() {
            return Err(format!("`{name}` is already bound"));
        }
        let variable = self.new_variable(name)?;
        self.scope.push((name, Expr::Variable(variable)));
        Ok(variable)
    }

    /// Reads the name of a variable, and brings it into scope.
    fn binding(&mut self) -> Parsed<usize> {
        let name = self.name()?;
        self.bind(name)
    }

    fn of(&mut self) -> Parsed<Type> {
        if self.eat("bool") {
            return Ok(Type::Bool);
        }
        let (is_set, name) = (self.eat("set"), self.name()?);
        let sort = self.spec.sorts.iter().position(|sort| sort.name == name).ok_or(format!("no sort `{name}`"))?;
        Ok(if is_set { Type::Set(sort) } else { Type::Sort(sort) })
    }

    fn item(&mut self) -> Parsed<()> {
        let comment = self.tokens[self.at].comment.clone();
        match self.next() {
            keyword @ ("sort" | "ordered") => {
                let name = self.name()?.to_owned();
                self.spec.sorts.push(Sort { name, ordered: keyword == "ordered" });
            }
            "variables" => {
                let names = self.list(Self::new_name)?;
                self.expect(":")?;
                let of = self.of()?;
                self.names.extend(names.into_iter().map(|name| (name, of)));
            }
            "fixed" => self.declaration(Kind::Fixed, false)?,
            "state" => self.declaration(Kind::State, false)?,
            "ghost" => self.declaration(Kind::Ghost, false)?,
            "message" => self.declaration(Kind::Message, false)?,
            "client" => match self.next() {
                "fixed" => self.declaration(Kind::Fixed, true)?,
                "state" => self.declaration(Kind::State, true)?,
                "message" => self.declaration(Kind::Message, true)?,
                other => return Err(format!("expected `fixed`, `state` or `message`, found `{other}`")),
            },
            "assume" => self.assume(|parser| match parser.peek() {
                "sort" | "fixed" | "client" | "axiom" => parser.item(),
                other => Err(format!("expected a sort, a symbol or an axiom, found `{other}`")),
            })?,
            "define" => {
                let start = self.at;
                let (name, parameters) = self.macro_head()?;
                self.expect("=")?;
                let body = self.at;
                self.defined_value()?;
                self.definition(start, format!("define {name}"));
                self.defines.insert(name, Macro { parameters, body });
            }
            "procedure" => {
                let ((name, parameters), body) = (self.macro_head()?, self.at);
                self.owner = name;
                self.block()?;
                self.procedures.insert(name, Macro { parameters, body });
            }
            "axiom" => {
                let axiom = self.named_formula(comment)?;
                if axiom.body.reads(&|symbol| self.spec.symbols[symbol].kind != Kind::Fixed) {
                    return Err("an axiom may read only fixed symbols".to_owned());
                }
                if axiom.body.reads(&|symbol| self.spec.symbols[symbol].is_client) {
                    self.check_assumed(CLIENTS)?;
                }
                self.spec.axioms.push(axiom);
            }
            "action" => {
                self.owner = self.name()?;
                let name = self.owner.to_owned();
                if name == "lose" || name == "start" || self.spec.actions.iter().any(|action| action.name == name) {
                    return Err(format!("there is already an action `{name}`"));
                }
                let (parameters, body) = (self.bracketed(Self::binding)?, self.block()?);
                self.spec.actions.push(Action { name, comment, parameters, body });
            }
            keyword @ ("lemma" | "theorem") => self.lemma(comment, keyword == "theorem")?,
            other => return Err(format!("expected a declaration, found `{other}`")),
        }
        Ok(())
    }

    fn declaration(&mut self, kind: Kind, is_client: bool) -> Parsed<()> {
        let (name, arguments) = (self.new_name()?.to_owned(), self.bracketed(Self::of)?);
        let result = if kind != Kind::Message && self.eat(":") { self.of()? } else { Type::Bool };
        if arguments.len() > FIELDS {
            return Err(format!("`{name}` has more than {FIELDS} arguments"));
        }
        self.spec.symbols.push(Symbol { name, kind, is_client, arguments, result });
        Ok(())
    }

    fn macro_head(&mut self) -> Parsed<(&'a str, Vec<&'a str>)> {
        let name = self.new_name()?;
        self.bracketed(Self::binding)?;
        Ok((name, self.scope.iter().map(|(parameter, _)| *parameter).collect()))
    }

    /// Parses the body of a macro with these values for its parameters.
    fn expand<T>(&mut self, called: &Macro<'a>, values: Vec<Expr>, body: fn(&mut Self) -> Parsed<T>) -> Parsed<T> {
        let scope = std::mem::replace(&mut self.scope, called.parameters.iter().copied().zip(values).collect());
        let at = std::mem::replace(&mut self.at, called.body);
        let parsed = body(self)?;
        (self.scope, self.at) = (scope, at);
        Ok(parsed)
    }

    fn macro_arguments(&mut self, called: &Macro<'a>) -> Parsed<Vec<Expr>> {
        let types: Vec<Type> = called.parameters.iter().map(|name| self.type_of_name(name)).collect::<Parsed<_>>()?;
        self.arguments(&types, Self::typed)
    }

    /// Parses one argument for each type.
    fn arguments(&mut self, types: &[Type], mut one: impl FnMut(&mut Self, Type) -> Parsed<Expr>) -> Parsed<Vec<Expr>> {
        let (mut left, wrong) = (types.iter(), || format!("expected {} arguments", types.len()));
        let arguments = self.bracketed(|parser| one(parser, *left.next().ok_or_else(wrong)?))?;
        if arguments.len() == types.len() { Ok(arguments) } else { Err(wrong()) }
    }

    fn named_formula(&mut self, comment: String) -> Parsed<Formula> {
        let name = self.name()?.to_owned();
        self.expect(":")?;
        let body = self.typed(Type::Bool)?;
        if body.contains(&|e| matches!(e, Expr::Rule(_))) {
            return Err("only actions may depend on rules".to_owned());
        }
        Ok(Formula { name, comment, is_corollary: false, body })
    }

    fn lemma(&mut self, comment: String, is_theorem: bool) -> Parsed<()> {
        let (name, parameters) = (self.name()?.to_owned(), self.bracketed(Self::binding)?);
        let mut lemma = Lemma { name, comment, is_theorem, parameters, ..Lemma::default() };
        self.expect("{")?;
        while !self.eat("}") {
            let comment = self.tokens[self.at].comment.clone();
            match self.next() {
                keyword @ ("invariant" | "corollary") => {
                    let start = self.at;
                    let invariant = Formula { is_corollary: keyword == "corollary", ..self.named_formula(comment)? };
                    self.conditions.theorems.extend(is_theorem.then_some(start..self.at));
                    let has_it = |lemma: &Lemma| lemma.invariants.iter().any(|other| other.name == invariant.name);
                    if self.spec.lemmas.iter().any(has_it) || has_it(&lemma) {
                        return Err(format!("there is already an invariant `{}`", invariant.name));
                    }
                    lemma.invariants.push(invariant);
                }
                "uses" => {
                    let name = self.name()?;
                    if !self.spec.lemmas.iter().flat_map(|earlier| &earlier.invariants).any(|i| i.name == name) {
                        return Err(format!("no earlier lemma has an invariant `{name}`"));
                    }
                    lemma.uses.push(name.to_owned());
                }
                "assumes" if is_theorem && self.eat("theorem") => lemma.assumes_theorems.push(self.name()?.to_owned()),
                "assumes" if is_theorem => lemma.assumes.push(self.sentence()?),
                "proves" if is_theorem => lemma.proves.push(self.next().parse()?),
                other => return Err(format!("expected `invariant`, found `{other}`")),
            }
        }
        if lemma.invariants.is_empty() {
            return Err(format!("`{}` has no invariant", lemma.name));
        }
        self.spec.lemmas.push(lemma);
        Ok(())
    }

    /// Reads the sentence of an `assume`, and then what it covers.
    fn assume<T>(&mut self, covered: impl FnOnce(&mut Self) -> Parsed<T>) -> Parsed<T> {
        let sentence = self.sentence()?;
        self.spec.assumes.push(sentence);
        let outer = std::mem::replace(&mut self.is_assumed, true);
        let parsed = covered(self);
        self.is_assumed = outer;
        parsed
    }

    /// Refuses an assumption that `prove` would not print.
    fn check_assumed(&self, what: &str) -> Parsed<()> {
        if self.is_assumed { Ok(()) } else { Err(format!("this says {what}, so it needs an `assume`")) }
    }

    /// One or more quoted texts, joined.
    fn sentence(&mut self) -> Parsed<String> {
        let mut parts = Vec::new();
        while let Some(part) = self.peek().strip_prefix('"').and_then(|rest| rest.strip_suffix('"')) {
            parts.push(part);
            self.next();
        }
        if parts.is_empty() { Err("expected a sentence in quotes".to_owned()) } else { Ok(parts.join(" ")) }
    }

    fn message(&mut self) -> Parsed<usize> {
        let name = self.name()?;
        let is_message = |symbol: &usize| self.spec.symbols[*symbol].kind == Kind::Message;
        self.symbol(name).filter(is_message).ok_or(format!("`{name}` is not a message"))
    }
}
