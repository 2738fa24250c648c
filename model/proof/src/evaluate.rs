//! Evaluates formulas and takes actions in a finite [`Structure`].
//!
//! The tie does this for millions of states, so each expression is compiled to a closure once.

use bellwether_model::rules::Rules;

use crate::parse::FIELDS;
use crate::spec::{Expr, Kind, Spec, Statement};
use crate::structure::{Layout, Structure, Value, count_of};

/// A compiled expression. The slice has a value for each variable of the specification.
pub type Compiled = Box<dyn Fn(&Structure, &mut [Value]) -> Value + Send + Sync>;

/// A compiled statement. It fails with the line of a guard that is false.
type Effect = Box<dyn Fn(&mut Structure, &mut Scratch) -> Result<(), usize> + Send + Sync>;

/// The memory that one thread needs for evaluations.
pub struct Scratch {
    pub variables: Vec<Value>,
    writes: Vec<(usize, Value)>,
}

impl Scratch {
    pub fn new(spec: &Spec) -> Scratch {
        Scratch { variables: vec![0; spec.variables.len()], writes: Vec::new() }
    }
}

pub struct CompiledAction {
    parameters: Vec<usize>,
    body: Effect,
}

impl CompiledAction {
    /// Takes the action. If a guard is false, this returns its line, and the state is left half changed.
    pub fn take(&self, arguments: &[Value], state: &mut Structure, scratch: &mut Scratch) -> Result<(), usize> {
        self.parameters.iter().zip(arguments).for_each(|(variable, value)| scratch.variables[*variable] = *value);
        (self.body)(state, scratch)
    }
}

#[derive(Clone, Copy)]
pub struct Compiler<'a> {
    pub spec: &'a Spec,
    pub layout: &'a Layout,
    pub rules: Rules,
}

impl Compiler<'_> {
    pub fn action(self, action: usize) -> CompiledAction {
        let action = &self.spec.actions[action];
        CompiledAction { parameters: action.parameters.clone(), body: self.block(&action.body) }
    }

    fn block(self, statements: &[Statement]) -> Effect {
        let effects: Vec<Effect> = statements.iter().map(|statement| self.statement(statement)).collect();
        Box::new(move |state, scratch| effects.iter().try_for_each(|effect| effect(state, scratch)))
    }

    fn statement(self, statement: &Statement) -> Effect {
        match *statement {
            Statement::Require(ref guard, line) => {
                let guard = self.expr(guard);
                Box::new(
                    move |state, scratch| if guard(state, &mut scratch.variables) != 0 { Ok(()) } else { Err(line) },
                )
            }
            Statement::Let(variable, ref value) => {
                let value = self.expr(value);
                Box::new(move |state, scratch| {
                    scratch.variables[variable] = value(state, &mut scratch.variables);
                    Ok(())
                })
            }
            Statement::If(ref condition, ref yes, ref no) => {
                let (condition, yes, no) = (self.expr(condition), self.block(yes), self.block(no));
                Box::new(move |state, scratch| {
                    if condition(state, &mut scratch.variables) != 0 { yes(state, scratch) } else { no(state, scratch) }
                })
            }
            Statement::Assign { symbol, ref arguments, ref free, value: Expr::Bool(sends) }
                if self.spec.symbols[symbol].kind == Kind::Message =>
            {
                let fields = self.all(arguments);
                let change: Effect = Box::new(move |state, scratch| {
                    let fields = values(&fields, state, &mut scratch.variables);
                    if sends {
                        state.send(symbol, &fields);
                    } else {
                        state.messages.retain(|message| *message != (symbol, fields));
                    }
                    Ok(())
                });
                self.for_all(free, change)
            }
            Statement::Assign { symbol, ref arguments, ref free, ref value } => {
                self.assign(symbol, arguments, free, value)
            }
            Statement::Part(_, ref body) => match &body[..] {
                [only] => self.statement(only),
                _ => self.block(body),
            },
            Statement::Lose => Box::new(|state, _| {
                state.messages.clear();
                Ok(())
            }),
        }
    }

    fn assign(self, symbol: usize, arguments: &[Expr], free: &[usize], value: &Expr) -> Effect {
        let ((start, strides), arguments) = (self.layout.tables[symbol].clone(), self.all(arguments));
        let value = self.expr(value);
        // All new values are computed before the first is stored, because they may depend on the old ones.
        let collect: Effect = Box::new(move |state, scratch| {
            let at = index(start, &strides, &arguments, state, &mut scratch.variables);
            scratch.writes.push((at, value(state, &mut scratch.variables)));
            Ok(())
        });
        let collect = self.for_all(free, collect);
        Box::new(move |state, scratch| {
            collect(state, scratch)?;
            scratch.writes.drain(..).for_each(|(at, value)| state.values[at] = value);
            Ok(())
        })
    }

    /// Repeats an effect for all values of the variables.
    fn for_all(self, variables: &[usize], effect: Effect) -> Effect {
        variables.iter().fold(effect, |inner, &variable| {
            let of = self.spec.variables[variable].of;
            Box::new(move |state, scratch| {
                (0..count_of(of, &state.sizes)).try_for_each(|value| {
                    scratch.variables[variable] = value as Value;
                    inner(state, scratch)
                })
            })
        })
    }

    fn all(self, list: &[Expr]) -> Vec<Compiled> {
        list.iter().map(|each| self.expr(each)).collect()
    }

    fn pair(self, [a, b]: &[Expr; 2], test: impl Fn(Value, Value) -> bool + Send + Sync + 'static) -> Compiled {
        match (a, b) {
            (&Expr::Variable(a), &Expr::Variable(b)) => Box::new(move |_, v| test(v[a], v[b]).into()),
            _ => {
                let (a, b) = (self.expr(a), self.expr(b));
                Box::new(move |s, v| test(a(s, v), b(s, v)).into())
            }
        }
    }

    pub fn expr(self, expr: &Expr) -> Compiled {
        let constant = |value: bool| -> Compiled { Box::new(move |_, _| value.into()) };
        match *expr {
            Expr::Bool(value) => constant(value),
            Expr::Zero(_) => constant(false),
            Expr::Rule(rule) => constant(self.rules.holds(rule)),
            Expr::Variable(variable) => Box::new(move |_, v| v[variable]),
            Expr::Apply(symbol, ref arguments) => self.apply(symbol, arguments),
            Expr::Not(ref inner) => {
                let inner = self.expr(inner);
                Box::new(move |s, v| (inner(s, v) == 0).into())
            }
            Expr::And(ref list) => {
                let all = self.all(list);
                Box::new(move |s, v| all.iter().all(|each| each(s, v) != 0).into())
            }
            Expr::Or(ref list) => any(self.all(list)),
            Expr::Equal(ref pair) => self.pair(pair, |a, b| a == b),
            Expr::AtMost(_, ref pair) => self.pair(pair, |a, b| a <= b),
            Expr::In(_, ref pair) => self.pair(pair, |element, set| set >> element & 1 != 0),
            Expr::If(ref three) => {
                let [condition, yes, no] = three.each_ref().map(|each| self.expr(each));
                Box::new(move |s, v| if condition(s, v) != 0 { yes(s, v) } else { no(s, v) })
            }
            Expr::Forall { ref variables, message: Some(symbol), ref body } => {
                let (variables, body) = (variables.clone(), self.expr(body));
                Box::new(move |s, v| {
                    let holds = |(_, fields): &(usize, [Value; FIELDS])| {
                        variables.iter().zip(fields).for_each(|(variable, field)| v[*variable] = *field);
                        body(s, v) != 0
                    };
                    s.messages.iter().filter(|(kind, _)| *kind == symbol).all(holds).into()
                })
            }
            Expr::Forall { ref variables, message: None, ref body } => match &**body {
                Expr::Or(cases) => self.forall(variables, cases.iter().collect()),
                other => self.forall(variables, vec![other]),
            },
        }
    }

    fn apply(self, symbol: usize, arguments: &[Expr]) -> Compiled {
        let (start, strides) = self.layout.tables[symbol].clone();
        if self.spec.symbols[symbol].kind == Kind::Message {
            let fields = self.all(arguments);
            return Box::new(move |s, v| s.messages.contains(&(symbol, values(&fields, s, v))).into());
        }
        match (arguments, &strides[..]) {
            (&[Expr::Variable(a)], _) => Box::new(move |s, v| s.values[start + usize::from(v[a])]),
            (&[Expr::Variable(a), Expr::Variable(b)], &[_, stride]) => {
                Box::new(move |s, v| s.values[start + usize::from(v[a]) + usize::from(v[b]) * stride])
            }
            _ => {
                let arguments = self.all(arguments);
                Box::new(move |s, v| s.values[index(start, &strides, &arguments, s, v)])
            }
        }
    }

    /// Whether one of the cases is true for all values of the variables. Each case is tested as soon as its variables
    /// have values, so that a false premise skips the inner loops.
    fn forall(self, variables: &[usize], cases: Vec<&Expr>) -> Compiled {
        let waits = |case: &&Expr| case.contains(&|e| matches!(e, Expr::Variable(v) if variables.contains(v)));
        let (later, now): (Vec<&Expr>, Vec<&Expr>) = cases.into_iter().partition(waits);
        let mut tests: Vec<Compiled> = now.into_iter().map(|case| self.expr(case)).collect();
        if let Some((&variable, rest)) = variables.split_first() {
            let (of, inner) = (self.spec.variables[variable].of, self.forall(rest, later));
            tests.push(Box::new(move |s, v| {
                let holds = |value| {
                    v[variable] = value as Value;
                    inner(s, v) != 0
                };
                (0..count_of(of, &s.sizes)).all(holds).into()
            }));
        }
        any(tests)
    }
}

fn any(mut tests: Vec<Compiled>) -> Compiled {
    if tests.len() == 1 { tests.remove(0) } else { Box::new(move |s, v| tests.iter().any(|t| t(s, v) != 0).into()) }
}

fn values(fields: &[Compiled], state: &Structure, variables: &mut [Value]) -> [Value; FIELDS] {
    std::array::from_fn(|nth| fields.get(nth).map_or(0, |field| field(state, variables)))
}

fn index(start: usize, strides: &[usize], arguments: &[Compiled], state: &Structure, variables: &mut [Value]) -> usize {
    arguments
        .iter()
        .zip(strides)
        .fold(start, |at, (argument, stride)| at + usize::from(argument(state, variables)) * stride)
}

/// The values of the outermost variables for which a formula is false, such as `b = broker1`.
pub fn witnesses(compiler: Compiler<'_>, formula: &Expr, state: &Structure, scratch: &mut Scratch) -> Vec<String> {
    let spec = compiler.spec;
    // A loop ends at the first values for which its body is false, and leaves them in the variables.
    if compiler.expr(formula)(state, &mut scratch.variables) != 0 {
        return Vec::new();
    }
    match formula {
        Expr::Forall { variables, body, .. } => {
            let show = |v: &usize| {
                let value = crate::structure::shown(spec, spec.variables[*v].of, scratch.variables[*v]);
                format!("{} = {value}", spec.variables[*v].name)
            };
            let outer: Vec<String> = variables.iter().map(show).collect();
            [outer, witnesses(compiler, body, state, scratch)].concat()
        }
        Expr::And(list) | Expr::Or(list) => {
            list.iter().flat_map(|each| witnesses(compiler, each, state, scratch)).collect()
        }
        _ => Vec::new(),
    }
}
