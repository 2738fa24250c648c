//! Reads the statements of actions and procedures, and checks what each of them may read and write.

use std::ops::Range;

use super::{CLIENTS, Parsed, Parser};
use crate::spec::{Expr, Kind, Part, Statement, Symbol, Type};

type Reader<P> = fn(&mut P, Type) -> Parsed<Expr>;

impl Parser<'_> {
    pub(super) fn block(&mut self) -> Parsed<Vec<Statement>> {
        let (mut statements, depth) = (Vec::new(), self.scope.len());
        self.expect("{")?;
        while !self.eat("}") {
            self.statement(&mut statements)?;
        }
        self.scope.truncate(depth);
        Ok(statements)
    }

    /// An expression that decides what an action does.
    fn real(&mut self, of: Type) -> Parsed<Expr> {
        let expr = self.typed(of)?;
        self.check_real(&expr)?;
        Ok(expr)
    }

    /// What an action does may not depend on a ghost, because the model has none. If it depends on the state of a
    /// client, that is an assumption: a server sees only messages.
    fn check_real(&self, expr: &Expr) -> Parsed<()> {
        let reads = |test: fn(&Symbol) -> bool| expr.reads(&|symbol| test(&self.spec.symbols[symbol]));
        if reads(|symbol| symbol.kind == Kind::Ghost) {
            return Err("only invariants and the updates of ghosts may read a ghost".to_owned());
        }
        if reads(|symbol| symbol.is_client && symbol.kind == Kind::State) {
            self.check_assumed(CLIENTS)?;
        }
        Ok(())
    }

    /// The index of the part that consists of these tokens. Each call of a procedure reads its tokens again.
    fn part(&mut self, prefix: &str, tokens: Range<usize>) -> usize {
        let at = tokens.start;
        self.spec.parts.iter().position(|part| part.at == at).unwrap_or_else(|| {
            let text = prefix.to_owned() + &self.text(tokens);
            self.spec.parts.push(Part { owner: self.owner.to_owned(), text, at });
            self.spec.parts.len() - 1
        })
    }

    /// Reads a guard. Each operand of a conjunction becomes a guard of its own. `off` is true without the guard's rule.
    fn guards(&mut self, off: Option<Expr>, line: usize, out: &mut Vec<Statement>) -> Parsed<()> {
        for (guard, tokens) in self.conjuncts()? {
            self.check_real(&guard)?;
            let guard = if let Some(off) = &off { Expr::or([off.clone(), guard]) } else { guard };
            out.push(Statement::Part(self.part("require ", tokens), vec![Statement::Require(guard, line)]));
        }
        Ok(())
    }

    fn statement(&mut self, out: &mut Vec<Statement>) -> Parsed<()> {
        let (start, keyword, line) = (self.at, self.name()?, self.line());
        match keyword {
            "require" => self.guards(None, line, out)?,
            "rule" => {
                let off = self.rule()?.negated();
                self.expect(":")?;
                self.guards(Some(off), line, out)?;
            }
            "assume" => out.extend(self.assume(Self::block)?),
            "let" => {
                let name = self.name()?;
                self.expect("=")?;
                let value = self.real(self.type_of_name(name)?)?;
                out.push(Statement::Let(self.bind(name)?, value));
            }
            "if" => {
                let condition = self.real(Type::Bool)?;
                let (part, yes) = (self.part("", start..self.at), self.block()?);
                let no = if self.eat("else") { self.block()? } else { Vec::new() };
                out.push(Statement::Part(part, vec![Statement::If(condition, yes, no)]));
            }
            "do" => {
                let name = self.name()?;
                let called = self.procedures.get(name).cloned().ok_or(format!("no procedure `{name}`"))?;
                let (mut values, mut body) = (Vec::new(), Vec::new());
                for (parameter, value) in called.parameters.iter().zip(self.macro_arguments(&called)?) {
                    self.check_real(&value)?;
                    let variable = self.new_variable(parameter)?;
                    body.push(Statement::Let(variable, value));
                    values.push(Expr::Variable(variable));
                }
                body.extend(self.expand(&called, values, Self::block)?);
                out.push(Statement::Part(self.part("", start..self.at), body));
            }
            "send" | "remove" => {
                let symbol = self.message()?;
                if keyword == "remove" {
                    self.check_assumed("that a message is not repeated")?;
                } else if self.spec.symbols[symbol].is_client {
                    self.check_assumed(CLIENTS)?;
                }
                let depth = self.scope.len();
                let (arguments, free) = self.selection(symbol, Self::real)?;
                self.scope.truncate(depth);
                if keyword == "send" && !free.is_empty() {
                    return Err("each field of a message that is sent needs a value".to_owned());
                }
                let update = Statement::Assign { symbol, arguments, free, value: Expr::Bool(keyword == "send") };
                out.push(Statement::Part(self.part("", start..self.at), vec![update]));
            }
            name => out.push(self.assignment(name, start)?),
        }
        Ok(())
    }

    /// Reads the arguments of a symbol that is changed. It binds and returns the variables that are not in scope, which
    /// stand for all values.
    fn selection(&mut self, symbol: usize, read: Reader<Self>) -> Parsed<(Vec<Expr>, Vec<usize>)> {
        let mut free = Vec::new();
        let arguments = self.arguments(&self.spec.symbols[symbol].arguments.clone(), |parser, of| {
            let name = parser.peek();
            if parser.type_of_name(name).is_ok() && parser.in_scope(name).is_none() {
                free.push(parser.bind(name)?);
            }
            read(parser, of)
        })?;
        Ok((arguments, free))
    }

    fn assignment(&mut self, name: &str, start: usize) -> Parsed<Statement> {
        let can_change = |symbol: &usize| matches!(self.spec.symbols[*symbol].kind, Kind::State | Kind::Ghost);
        let symbol = self.symbol(name).filter(can_change).ok_or(format!("`{name}` cannot be assigned"))?;
        let Symbol { kind, is_client, result, .. } = self.spec.symbols[symbol];
        if is_client {
            self.check_assumed(CLIENTS)?;
        }
        let read = if kind == Kind::Ghost { Self::typed } else { Self::real };
        let depth = self.scope.len();
        let (arguments, free) = self.selection(symbol, read)?;
        self.expect(":=")?;
        let part = self.part("", start..self.at);
        let (value_start, mut value) = (self.at, read(self, result)?);
        if kind == Kind::Ghost {
            value = self.condition(value_start, value);
            self.definition(start, format!("{}: {name}", self.owner));
        }
        self.scope.truncate(depth);
        Ok(Statement::Part(part, vec![Statement::Assign { symbol, arguments, free, value }]))
    }
}
