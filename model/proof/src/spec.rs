//! A specification after parsing: its symbols, actions and invariants. Macros and procedures are already expanded.

use std::ops::Range;

use bellwether_trace::{Invariant as ModelInvariant, Rule};

/// A transition system in first-order logic, with its inductive invariant.
#[derive(Clone, Debug, Default)]
pub struct Spec {
    pub name: String,
    pub text: String,
    pub sorts: Vec<Sort>,
    pub symbols: Vec<Symbol>,
    /// Each binding of a variable has an entry of its own, so that no expansion of a macro captures a variable.
    pub variables: Vec<Variable>,
    pub axioms: Vec<Formula>,
    pub actions: Vec<Action>,
    /// The lemmas and theorems. Each may rely on those before it.
    pub lemmas: Vec<Lemma>,
    /// The sentence of each `assume`.
    pub assumes: Vec<String>,
    /// The guards and updates, as they are written. One in a procedure is listed once.
    pub parts: Vec<Part>,
    pub conditions: Vec<Condition>,
}

/// A formula on which the meaning of a theorem depends: in a `define`, or in the update of a ghost.
#[derive(Clone, Debug)]
pub struct Condition {
    /// Such as `define is_fenced with latest(c)`, or `define is_fenced` for the whole value.
    pub name: String,
    pub tokens: Range<usize>,
}

/// A guard, an update, a call of a procedure or an `if` statement.
#[derive(Clone, Debug)]
pub struct Part {
    /// The action or the procedure that has it.
    pub owner: String,
    /// Its text. An assignment ends at `:=`, and an `if` after its condition.
    pub text: String,
    /// The place of its first token.
    pub at: usize,
}

#[derive(Clone, Debug)]
pub struct Sort {
    pub name: String,
    pub ordered: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Type {
    Bool,
    Sort(usize),
    Set(usize),
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Kind {
    Fixed,
    State,
    /// A history variable, which only invariants and the updates of other ghosts read.
    Ghost,
    Message,
}

/// A relation, a function or a constant.
#[derive(Clone, Debug)]
pub struct Symbol {
    pub name: String,
    pub kind: Kind,
    /// Whether it belongs to clients, so that whatever restricts it is an assumption about them.
    pub is_client: bool,
    pub arguments: Vec<Type>,
    pub result: Type,
}

#[derive(Clone, Debug)]
pub struct Variable {
    pub name: String,
    pub of: Type,
}

/// A term or a formula. The numbers are indices into the lists of the [`Spec`].
#[derive(Clone, PartialEq, Debug)]
pub enum Expr {
    Bool(bool),
    /// The least element of an ordered sort.
    Zero(usize),
    Variable(usize),
    Apply(usize, Vec<Expr>),
    /// True unless the rule is switched off.
    Rule(Rule),
    Not(Box<Expr>),
    And(Vec<Expr>),
    Or(Vec<Expr>),
    Equal(Box<[Expr; 2]>),
    AtMost(usize, Box<[Expr; 2]>),
    In(usize, Box<[Expr; 2]>),
    If(Box<[Expr; 3]>),
    /// With a message, the variables range over the fields of the messages in flight.
    Forall {
        variables: Vec<usize>,
        message: Option<usize>,
        body: Box<Expr>,
    },
}

#[derive(Clone, PartialEq, Debug)]
pub enum Statement {
    /// A guard, with its line.
    Require(Expr, usize),
    Let(usize, Expr),
    /// Sets a symbol at the selected arguments. `free` lists the variables among them that stand for all values.
    Assign {
        symbol: usize,
        arguments: Vec<Expr>,
        free: Vec<usize>,
        value: Expr,
    },
    If(Expr, Vec<Statement>, Vec<Statement>),
    /// The statements that one of [`Spec::parts`] stands for.
    Part(usize, Vec<Statement>),
    /// Removes any messages.
    Lose,
}

#[derive(Clone, Debug)]
pub struct Action {
    pub name: String,
    pub comment: String,
    pub parameters: Vec<usize>,
    pub body: Vec<Statement>,
}

/// An axiom or an invariant.
#[derive(Clone, Debug)]
pub struct Formula {
    pub name: String,
    pub comment: String,
    /// Whether it follows from the invariants before it in any one state, so that it needs no induction.
    pub is_corollary: bool,
    pub body: Expr,
}

/// Invariants that are inductive together, for all values of the parameters.
#[derive(Clone, Debug, Default)]
pub struct Lemma {
    pub name: String,
    pub comment: String,
    pub is_theorem: bool,
    pub parameters: Vec<usize>,
    pub invariants: Vec<Formula>,
    /// The names of invariants of earlier lemmas that the proof also assumes in the state after an action.
    pub uses: Vec<String>,
    pub assumes: Vec<String>,
    /// The ids of the theorems of earlier specifications that it assumes.
    pub assumes_theorems: Vec<String>,
    pub proves: Vec<ModelInvariant>,
}

impl Expr {
    /// The negation, pushed through `and` and `or`.
    pub fn negated(self) -> Expr {
        match self {
            Expr::Bool(value) => Expr::Bool(!value),
            Expr::Not(inner) => *inner,
            Expr::And(all) => Expr::or(all.into_iter().map(Expr::negated)),
            Expr::Or(any) => Expr::and(any.into_iter().map(Expr::negated)),
            other => Expr::Not(Box::new(other)),
        }
    }

    pub fn and(all: impl IntoIterator<Item = Expr>) -> Expr {
        Expr::And(all.into_iter().flat_map(|e| if let Expr::And(inner) = e { inner } else { vec![e] }).collect())
    }

    pub fn or(any: impl IntoIterator<Item = Expr>) -> Expr {
        Expr::Or(any.into_iter().flat_map(|e| if let Expr::Or(inner) = e { inner } else { vec![e] }).collect())
    }

    pub fn forall(variables: Vec<usize>, body: Expr) -> Expr {
        if variables.is_empty() { body } else { Expr::Forall { variables, message: None, body: Box::new(body) } }
    }

    fn children(&self) -> &[Expr] {
        match self {
            Expr::Bool(_) | Expr::Zero(_) | Expr::Variable(_) | Expr::Rule(_) => &[],
            Expr::Apply(_, list) | Expr::And(list) | Expr::Or(list) => list,
            Expr::Not(inner) | Expr::Forall { body: inner, .. } => std::slice::from_ref(inner),
            Expr::Equal(pair) | Expr::AtMost(_, pair) | Expr::In(_, pair) => &pair[..],
            Expr::If(three) => &three[..],
        }
    }

    /// Whether this expression, or one inside it, passes the test.
    pub fn contains(&self, test: &impl Fn(&Expr) -> bool) -> bool {
        test(self) || self.children().iter().any(|child| child.contains(test))
    }

    pub fn reads(&self, test: &impl Fn(usize) -> bool) -> bool {
        self.contains(&|e| matches!(e, Expr::Apply(s, _) | Expr::Forall { message: Some(s), .. } if test(*s)))
    }

    /// Whether the formula has an existential quantifier once its negations are pushed inwards.
    pub fn has_existential(&self) -> bool {
        let is_quantified = |e: &Expr| e.contains(&|e| matches!(e, Expr::Forall { .. }));
        match self {
            Expr::And(_) | Expr::Or(_) | Expr::Forall { .. } => self.children().iter().any(Expr::has_existential),
            Expr::Not(inner) => match &**inner {
                Expr::Forall { .. } => true,
                other => is_quantified(other),
            },
            other => is_quantified(other),
        }
    }
}

impl Statement {
    /// Whether this statement, or one inside it, passes the test.
    pub fn contains(&self, test: &impl Fn(&Statement) -> bool) -> bool {
        test(self)
            || match self {
                Statement::If(_, yes, no) => yes.iter().chain(no).any(|inner| inner.contains(test)),
                Statement::Part(_, body) => body.iter().any(|inner| inner.contains(test)),
                _ => false,
            }
    }
}

impl Action {
    pub fn writes(&self, spec: &Spec, written: usize) -> bool {
        let writes = |statement: &Statement| match statement {
            Statement::Assign { symbol, .. } => *symbol == written,
            Statement::Lose => spec.symbols[written].kind == Kind::Message,
            _ => false,
        };
        self.body.iter().any(|statement| statement.contains(&writes))
    }

    pub fn reads(&self, symbol: usize) -> bool {
        self.has(&|expr| expr.reads(&|read| read == symbol))
    }

    pub fn has_rule(&self, rule: Rule) -> bool {
        self.has(&|expr| expr.contains(&|e| matches!(e, Expr::Rule(named) if *named == rule)))
    }

    /// Whether an expression of the action passes the test.
    fn has(&self, test: &impl Fn(&Expr) -> bool) -> bool {
        let passes = |statement: &Statement| match statement {
            Statement::Require(expr, _) | Statement::Let(_, expr) | Statement::If(expr, ..) => test(expr),
            Statement::Assign { arguments, value, .. } => arguments.iter().chain([value]).any(test),
            Statement::Part(..) | Statement::Lose => false,
        };
        self.body.iter().any(|statement| statement.contains(&passes))
    }
}

impl Spec {
    /// The position of a theorem among the lemmas.
    pub fn theorem(&self, id: &str) -> Option<usize> {
        self.lemmas.iter().position(|lemma| lemma.is_theorem && lemma.name == id)
    }

    pub fn has_rule(&self, rule: Rule) -> bool {
        self.actions.iter().any(|action| action.has_rule(rule))
    }

    pub fn type_name(&self, of: Type) -> String {
        match of {
            Type::Bool => "bool".to_owned(),
            Type::Sort(sort) => self.sorts[sort].name.clone(),
            Type::Set(sort) => format!("set {}", self.sorts[sort].name),
        }
    }

    /// All sorts, and the sets that are in use.
    pub fn types(&self) -> Vec<Type> {
        let is_used = |of: &Type| {
            self.variables.iter().any(|v| v.of == *of)
                || self.symbols.iter().any(|s| s.result == *of || s.arguments.contains(of))
        };
        let sorts = 0..self.sorts.len();
        sorts.clone().map(Type::Sort).chain(sorts.map(Type::Set).filter(is_used)).collect()
    }
}
