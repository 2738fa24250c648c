//! Reads terms and formulas, and checks their types.

use std::ops::Range;

use super::{Parsed, Parser};
use crate::spec::{Expr, Type};

/// The sort of a `0` until its context gives it one.
const OPEN: usize = usize::MAX;

impl Parser<'_> {
    pub(super) fn typed(&mut self, of: Type) -> Parsed<Expr> {
        let expr = self.expression()?;
        self.check(expr, of)
    }

    /// The type of an expression. None for a `0` whose sort is open.
    pub(super) fn type_of(&self, expr: &Expr) -> Option<Type> {
        match expr {
            Expr::Zero(sort) => (*sort != OPEN).then_some(Type::Sort(*sort)),
            Expr::Variable(variable) => Some(self.spec.variables[*variable].of),
            Expr::Apply(symbol, _) => Some(self.spec.symbols[*symbol].result),
            Expr::If(three) => self.type_of(&three[1]),
            _ => Some(Type::Bool),
        }
    }

    fn check(&self, expr: Expr, of: Type) -> Parsed<Expr> {
        match (self.type_of(&expr), of) {
            (Some(found), _) if found == of => Ok(expr),
            (None, Type::Sort(sort)) if self.spec.sorts[sort].ordered => Ok(Expr::Zero(sort)),
            (found, _) => {
                let found = found.map_or("0".to_owned(), |found| self.spec.type_name(found));
                Err(format!("expected {}, found {found}", self.spec.type_name(of)))
            }
        }
    }

    /// Checks that two expressions have the same type.
    fn alike(&self, a: Expr, b: Expr) -> Parsed<(Type, [Expr; 2])> {
        let of = self.type_of(&a).or(self.type_of(&b)).ok_or("both sides are 0")?;
        Ok((of, [self.check(a, of)?, self.check(b, of)?]))
    }

    pub(super) fn expression(&mut self) -> Parsed<Expr> {
        let left = self.implication()?;
        if !self.eat("<->") {
            return Ok(left);
        }
        let right = self.implication()?;
        Ok(Expr::Equal(Box::new([self.check(left, Type::Bool)?, self.check(right, Type::Bool)?])))
    }

    /// The body of a `define`.
    pub(super) fn defined_value(&mut self) -> Parsed<Expr> {
        let (start, value) = (self.at, self.expression()?);
        Ok(self.condition(start, value))
    }

    fn implication(&mut self) -> Parsed<Expr> {
        let left = self.chain("or", |parser| parser.chain("and", Self::negation, Expr::and), Expr::or)?;
        if !self.eat("->") {
            return Ok(left);
        }
        let right = self.implication()?;
        Ok(Expr::or([self.check(left, Type::Bool)?.negated(), self.check(right, Type::Bool)?]))
    }

    fn chain(
        &mut self,
        word: &str,
        operand: fn(&mut Self) -> Parsed<Expr>,
        join: fn(Vec<Expr>) -> Expr,
    ) -> Parsed<Expr> {
        let first = operand(self)?;
        if self.peek() != word {
            return Ok(first);
        }
        let mut all = vec![first];
        while self.eat(word) {
            all.push(operand(self)?);
        }
        Ok(join(all.into_iter().map(|each| self.check(each, Type::Bool)).collect::<Parsed<_>>()?))
    }

    /// The operands of a conjunction, each with the places of its tokens. Any other formula is one operand.
    pub(super) fn conjuncts(&mut self) -> Parsed<Vec<(Expr, Range<usize>)>> {
        let (start, mut all) = (self.at, Vec::new());
        while all.is_empty() || self.eat("and") {
            let (first, operand) = (self.at, self.negation()?);
            all.push((self.check(operand, Type::Bool)?, first..self.at));
        }
        if matches!(self.peek(), "or" | "->" | "<->") {
            self.at = start;
            all = vec![(self.typed(Type::Bool)?, start..self.at)];
        }
        Ok(all)
    }

    fn negation(&mut self) -> Parsed<Expr> {
        if !self.eat("not") {
            let (start, is_atomic) = (self.at, !matches!(self.peek(), "(" | "forall" | "exists" | "if"));
            let expr = self.comparison()?;
            return Ok(if is_atomic { self.condition(start, expr) } else { expr });
        }
        let inner = self.negation()?;
        Ok(self.check(inner, Type::Bool)?.negated())
    }

    fn comparison(&mut self) -> Parsed<Expr> {
        let left = self.operand()?;
        let is_not_in = (self.peek(), self.peek_at(1)) == ("not", "in") && self.eat("not");
        if !matches!(self.peek(), "=" | "!=" | "<" | "<=" | ">" | ">=" | "in") {
            return Ok(left);
        }
        let (operator, right) = (self.next(), self.operand()?);
        let formula = if operator == "in" {
            let Some(Type::Set(sort)) = self.type_of(&right) else { return Err("`in` needs a set".to_owned()) };
            Expr::In(sort, Box::new([self.check(left, Type::Sort(sort))?, right]))
        } else {
            match (operator, self.alike(left, right)?) {
                (_, (Type::Set(_), _)) => return Err("sets cannot be compared".to_owned()),
                ("=" | "!=", (_, pair)) => Expr::Equal(Box::new(pair)),
                (_, (Type::Sort(sort), [a, b])) if self.spec.sorts[sort].ordered => {
                    Expr::AtMost(sort, Box::new(if matches!(operator, "<=" | ">") { [a, b] } else { [b, a] }))
                }
                (_, (of, _)) => return Err(format!("{} is not ordered", self.spec.type_name(of))),
            }
        };
        Ok(if is_not_in || matches!(operator, "!=" | "<" | ">") { formula.negated() } else { formula })
    }

    fn operand(&mut self) -> Parsed<Expr> {
        Ok(match self.next() {
            "(" => {
                let inner = self.expression()?;
                self.expect(")")?;
                inner
            }
            "0" => Expr::Zero(OPEN),
            word @ ("true" | "false") => Expr::Bool(word == "true"),
            "rule" => self.rule()?,
            "forall" => self.quantifier(|body| body)?,
            "exists" => self.quantifier(Expr::negated)?.negated(),
            "if" => {
                let condition = self.typed(Type::Bool)?;
                self.expect("then")?;
                let yes = self.expression()?;
                self.expect("else")?;
                let no = self.expression()?;
                let (_, [yes, no]) = self.alike(yes, no)?;
                Expr::If(Box::new([condition, yes, no]))
            }
            name => {
                if let Some(value) = self.in_scope(name) {
                    value.clone()
                } else if let Some(symbol) = self.symbol(name) {
                    Expr::Apply(symbol, self.arguments(&self.spec.symbols[symbol].arguments.clone(), Self::typed)?)
                } else {
                    let called = self.defines.get(name).cloned().ok_or(format!("`{name}` is not in scope"))?;
                    let values = self.macro_arguments(&called)?;
                    self.expand(&called, values, Self::defined_value)?
                }
            }
        })
    }

    pub(super) fn rule(&mut self) -> Parsed<Expr> {
        self.next().parse().map(Expr::Rule)
    }

    fn quantifier(&mut self, with_body: fn(Expr) -> Expr) -> Parsed<Expr> {
        let depth = self.scope.len();
        let message = (self.peek_at(1) == "(").then(|| self.message()).transpose()?;
        let variables = if message.is_some() { self.bracketed(Self::binding)? } else { self.list(Self::binding)? };
        let types = variables.iter().map(|variable| &self.spec.variables[*variable].of);
        if message.is_some_and(|symbol| types.ne(&self.spec.symbols[symbol].arguments)) {
            return Err("the variables do not have the types of the message's fields".to_owned());
        }
        self.expect(":")?;
        let body = Box::new(with_body(self.typed(Type::Bool)?));
        self.scope.truncate(depth);
        Ok(Expr::Forall { variables, message, body })
    }
}
