//! Follows one setting backwards through the code, from the call that builds a client to the literal that gives its value.
//!
//! `objects` follows the maps, structs and lists of options that hold settings, and `scalars` follows their values.
//! Both pass through `variables`, `parameters`, and the functions that `names` finds. A value may end at one of the
//! program's `options`, and an object at `files`. Conditions are not evaluated, so the result lists every [`Outcome`]
//! that some path has.

mod files;
mod names;
mod objects;
mod options;
mod parameters;
mod scalars;
mod variables;

use std::collections::HashSet;

use super::keys::Key;
use crate::code::{Code, Expression, Form, Function, Token};

/// The most steps for one setting of one client, and how deeply they nest. Past either, the value is unknown.
const MAX_STEPS: usize = 4_000;
const MAX_DEPTH: usize = 48;
/// A setting with more outcomes than this is unknown.
const MAX_OUTCOMES: usize = 64;
/// What a step costs, in moves between tokens.
const MOVES_PER_STEP: usize = 8;

#[derive(Clone, PartialEq)]
pub(super) enum Outcome<'a> {
    /// The code does not set it.
    Unset,
    /// At this token, the code takes settings from something that was not followed, such as another library.
    Elsewhere(Token<'a>),
    /// The code takes the settings that a framework has read from the application's files.
    Framework,
    /// The code loads the file of settings that this string names.
    File(Token<'a>),
    /// A literal, or a constant of the client.
    Value(String, Token<'a>),
    /// An option of the program, or a variable of its environment, with this name. A default is an outcome of its own.
    Option {
        name: String,
        token: Token<'a>,
        has_default: bool,
    },
    Unknown(Token<'a>),
}

impl<'a> Outcome<'a> {
    fn token(&self) -> Option<Token<'a>> {
        match self {
            Outcome::Unset | Outcome::Elsewhere(_) | Outcome::Framework | Outcome::File(_) => None,
            Outcome::Value(_, token) | Outcome::Option { token, .. } | Outcome::Unknown(token) => Some(*token),
        }
    }
}

/// Empty for a variable that has no value yet, or is null.
#[derive(Clone, Default)]
pub(super) struct Outcomes<'a>(pub(super) Vec<Outcome<'a>>);

impl<'a> From<Outcome<'a>> for Outcomes<'a> {
    fn from(outcome: Outcome<'a>) -> Self {
        Outcomes(vec![outcome])
    }
}

impl<'a> Outcomes<'a> {
    /// Settings from a source that may or may not have the key.
    pub(super) fn from_source(source: Outcome<'a>) -> Self {
        Outcomes(vec![Outcome::Unset, source])
    }

    pub(super) fn elsewhere(token: Token<'a>) -> Self {
        Outcomes::from_source(Outcome::Elsewhere(token))
    }

    /// The first place at which the code could not be followed.
    pub(super) fn unfollowed(&self) -> Option<Token<'a>> {
        self.0.iter().find_map(|outcome| if let Outcome::Elsewhere(token) = outcome { Some(*token) } else { None })
    }

    /// Whether a source outside the code that was followed may give the value.
    pub(super) fn is_open(&self) -> bool {
        self.0.iter().any(|outcome| matches!(outcome, Outcome::Elsewhere(_) | Outcome::Framework | Outcome::File(_)))
    }

    pub(super) fn has(&self, outcome: &Outcome<'a>) -> bool {
        self.0.contains(outcome)
    }

    /// Whether some path sets the setting.
    pub(super) fn is_set(&self) -> bool {
        self.0.iter().any(|outcome| outcome.token().is_some())
    }

    /// The outcomes if either of two paths is taken.
    pub(super) fn or(mut self, mut other: Self) -> Self {
        let is_unfollowed = self.unfollowed().is_some();
        other.0.retain(|outcome| if let Outcome::Elsewhere(_) = outcome { !is_unfollowed } else { !self.has(outcome) });
        self.0.append(&mut other.0);
        match self.0.get(MAX_OUTCOMES..).and_then(|rest| rest.iter().find_map(Outcome::token)) {
            Some(token) => Outcome::Unknown(token).into(),
            None => self,
        }
    }

    /// The outcomes if `later` overrides these wherever it sets the setting.
    fn then(self, mut later: Self) -> Self {
        if self.0.is_empty() || !later.0.is_empty() && !later.has(&Outcome::Unset) {
            return later;
        }
        later.0.retain(|outcome| *outcome != Outcome::Unset);
        self.or(later)
    }
}

/// What an expression is expected to be.
#[derive(Clone, Copy, PartialEq)]
enum Wanted {
    Object,
    Scalar,
}

/// A variable's file, the function to which it is local, and its name.
type Variable<'a> = (usize, Option<usize>, &'a str);

pub(super) struct Flow<'a> {
    code: &'a Code<'a>,
    key: &'a Key,
    /// The tokens at which the key was found.
    pub(super) reached: HashSet<(usize, usize)>,
    /// The functions that are being followed, each with the bracket of its call.
    calls: Vec<(Function<'a>, Token<'a>)>,
    /// The variables that are being followed, each with its value so far.
    variables: Vec<(Variable<'a>, Outcomes<'a>)>,
    /// The names of the options that are being followed.
    options: Vec<String>,
    steps: usize,
    depth: usize,
}

impl<'a> Flow<'a> {
    pub(super) fn new(code: &'a Code<'a>, key: &'a Key) -> Self {
        let (reached, calls, variables, options) = Default::default();
        Flow { code, key, reached, calls, variables, options, steps: 0, depth: 0 }
    }

    /// What the settings that an expression stands for say about the key.
    pub(super) fn object(&mut self, expression: Expression<'a>) -> Outcomes<'a> {
        self.follow(expression, Wanted::Object)
    }

    /// The values that an expression can have.
    pub(super) fn scalar(&mut self, expression: Expression<'a>) -> Outcomes<'a> {
        let found = self.follow(expression, Wanted::Scalar);
        if found.0.is_empty() || self.has_given_up() { Outcome::Unknown(expression.first).into() } else { found }
    }

    /// Whether a limit was reached, so that the outcomes are incomplete.
    pub(super) fn has_given_up(&self) -> bool {
        self.steps > MAX_STEPS
    }

    /// Counts a step. False once there have been too many.
    fn step(&mut self) -> bool {
        self.steps = if self.code.moves.spend(MOVES_PER_STEP) { self.steps + 1 } else { MAX_STEPS + 1 };
        !self.has_given_up()
    }

    fn follow(&mut self, expression: Expression<'a>, wanted: Wanted) -> Outcomes<'a> {
        self.nested(expression.first, wanted, &mut |flow| match (expression.form(), wanted) {
            (Form::Either(one, other), _) | (Form::OrElse(one, other), Wanted::Object) => {
                let mut branch = |value| Outcomes::from(Outcome::Unset).then(flow.follow(value, wanted));
                Some(branch(one).or(branch(other)))
            }
            (form, Wanted::Object) => flow.object_of(form),
            (form, Wanted::Scalar) => flow.scalar_of(form, expression.first),
        })
    }

    /// Runs a part of the search within the limits. It returns `None` if it cannot follow the code at `token`.
    fn nested(
        &mut self,
        token: Token<'a>,
        wanted: Wanted,
        part: &mut dyn FnMut(&mut Self) -> Option<Outcomes<'a>>,
    ) -> Outcomes<'a> {
        self.depth += 1;
        let found = if self.depth <= MAX_DEPTH && self.step() { part(self) } else { None };
        self.depth -= 1;
        found.unwrap_or_else(|| not_followed(token, wanted))
    }

    /// What the functions with this name return for a call. `None` if the repository does not define one.
    fn result(&mut self, name: Token<'a>, wanted: Wanted) -> Option<Outcomes<'a>> {
        let mut all = Outcomes::default();
        for function in self.functions(name) {
            let results = function.results();
            if results.is_empty() || self.calls.iter().any(|(active, _)| *active == function) {
                return None;
            }
            self.calls.push((function, name.next()));
            for result in results.into_iter().filter(|result| !result.is_empty()) {
                // Without an error beside it, Go's `nil` asks for the client's defaults.
                let is_nil = result.first.is("nil") && !result.first.next().is(",");
                all = all.or(if is_nil { Outcome::Unset.into() } else { self.follow(result, wanted) });
            }
            self.calls.pop();
        }
        Some(all).filter(|all| !all.0.is_empty())
    }
}

fn not_followed(token: Token<'_>, wanted: Wanted) -> Outcomes<'_> {
    match wanted {
        Wanted::Object => Outcomes::elsewhere(token),
        Wanted::Scalar => Outcome::Unknown(token).into(),
    }
}
