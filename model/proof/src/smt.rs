//! Writes the questions for a solver in SMT-LIB, with only uninterpreted sorts and functions.
//!
//! A symbol's name has a version: `has.0` is the state before the action, and each assignment defines the next version.

use std::fmt::Write as _;

use bellwether_model::rules::Rules;

use crate::spec::{Action, Expr, Formula, Kind, Spec, Statement, Type};

/// A claim that a solver must confirm: an invariant holds at the start, an action preserves it, or a corollary follows.
#[derive(Clone, Copy, Debug)]
pub struct Obligation {
    /// None for the initial state, and for a corollary.
    pub action: Option<usize>,
    pub lemma: usize,
    pub invariant: usize,
}

/// The obligations of the first `lemmas` lemmas. An action that writes nothing that an invariant reads needs none.
pub fn obligations(spec: &Spec, lemmas: usize) -> Vec<Obligation> {
    let mut all = Vec::new();
    for (lemma, each) in spec.lemmas.iter().enumerate().take(lemmas) {
        for (invariant, formula) in each.invariants.iter().enumerate() {
            let matters = |action: &usize| {
                !formula.is_corollary && formula.body.reads(&|symbol| spec.actions[*action].writes(spec, symbol))
            };
            let actions = [None].into_iter().chain((0..spec.actions.len()).filter(matters).map(Some));
            all.extend(actions.map(|action| Obligation { action, lemma, invariant }));
        }
    }
    all
}

impl Obligation {
    pub fn goal<'a>(&self, spec: &'a Spec) -> &'a Formula {
        &spec.lemmas[self.lemma].invariants[self.invariant]
    }

    /// `SPECIFICATION.INVARIANT.ACTION`.
    pub fn name(&self, spec: &Spec) -> String {
        let goal = self.goal(spec);
        let without_action = if goal.is_corollary { "follows" } else { "start" };
        let action = self.action.map_or(without_action, |action| &spec.actions[action].name);
        format!("{}.{}.{action}", spec.name, goal.name)
    }

    /// Assertions that have no model if the claim is true.
    pub fn query<'a>(&self, spec: &'a Spec, rules: Rules) -> Query<'a> {
        let (mut query, lemma, goal) = (Query::new(spec, rules), &spec.lemmas[self.lemma], self.goal(spec));
        query.constants(&lemma.parameters);
        let mut used = Vec::new();
        if self.action.is_some() || goal.is_corollary {
            for earlier in &spec.lemmas[..self.lemma] {
                // Under the lemma's parameters, an existential would leave the decidable fragment.
                let is_usable = |body: &Expr| earlier.parameters.is_empty() || !body.has_existential();
                for invariant in earlier.invariants.iter().filter(|invariant| is_usable(&invariant.body)) {
                    let closed = Expr::forall(earlier.parameters.clone(), invariant.body.clone());
                    query.assert(&invariant.name, &closed);
                    used.extend(lemma.uses.contains(&invariant.name).then_some((&invariant.name, closed)));
                }
            }
            let own = if goal.is_corollary { &lemma.invariants[..self.invariant] } else { &lemma.invariants };
            own.iter().for_each(|invariant| query.assert(&invariant.name, &invariant.body));
        } else {
            query.start();
        }
        if let Some(action) = self.action {
            query.take(&spec.actions[action]);
            // The earlier lemmas are proved without this one, so they hold after the action too.
            used.iter().for_each(|(name, closed)| query.assert(name, closed));
        }
        query.assert(&format!("the negation of {}", goal.name), &goal.body.clone().negated());
        query
    }
}

/// Assertions that have a model if the action is possible in a state in which every invariant holds.
pub fn possibility<'a>(spec: &'a Spec, action: &Action) -> Query<'a> {
    let mut query = Query::new(spec, Rules::ALL);
    for lemma in &spec.lemmas {
        for invariant in &lemma.invariants {
            query.assert(&invariant.name, &Expr::forall(lemma.parameters.clone(), invariant.body.clone()));
        }
    }
    query.take(action);
    query
}

/// Assertions that have a model unless the axioms contradict each other. They differ from the first obligation only in
/// that the invariant is not negated.
pub fn initial_state(spec: &Spec) -> Query<'_> {
    let (mut query, lemma) = (Query::new(spec, Rules::ALL), &spec.lemmas[0]);
    query.constants(&lemma.parameters);
    query.start();
    query.assert(&lemma.invariants[0].name, &lemma.invariants[0].body);
    query
}

/// Marks a query whose types are limited.
pub(crate) const FINITE_LOGIC: &str = "(set-logic UFDT)";

/// Declarations and assertions, without `check-sat`.
#[derive(Clone)]
pub struct Query<'a> {
    spec: &'a Spec,
    rules: Rules,
    versions: Vec<usize>,
    conditions: usize,
    pub text: String,
}

fn call(name: &str, arguments: impl IntoIterator<Item = String>) -> String {
    let arguments: Vec<String> = arguments.into_iter().collect();
    if arguments.is_empty() { name.to_owned() } else { format!("({name} {})", arguments.join(" ")) }
}

/// Joins operands with `and` or `or`, which need at least two.
fn joined(operator: &str, empty: &str, mut operands: Vec<String>) -> String {
    if operands.len() > 1 { call(operator, operands) } else { operands.pop().unwrap_or_else(|| empty.to_owned()) }
}

impl<'a> Query<'a> {
    fn new(spec: &'a Spec, rules: Rules) -> Self {
        let text = "(set-option :produce-models true)\n(set-logic UF)\n".to_owned();
        let mut query = Query { spec, rules, versions: vec![0; spec.symbols.len()], conditions: 0, text };
        spec.types().into_iter().for_each(|of| query.declare_type(of));
        (0..spec.symbols.len()).for_each(|symbol| query.declare(symbol));
        spec.axioms.iter().for_each(|axiom| query.assert(&axiom.name, &axiom.body));
        query
    }

    pub fn line(&mut self, line: impl std::fmt::Display) {
        _ = writeln!(self.text, "{line}");
    }

    pub fn sort(&self, of: Type) -> String {
        match of {
            Type::Bool => "Bool".to_owned(),
            Type::Sort(sort) => format!("{}.sort", self.spec.sorts[sort].name),
            Type::Set(sort) => format!("{}.set", self.spec.sorts[sort].name),
        }
    }

    fn declare_type(&mut self, of: Type) {
        let this = self.sort(of);
        self.line(format!("(declare-sort {this} 0)"));
        match of {
            Type::Set(sort) => {
                let (name, element) = (&self.spec.sorts[sort].name, self.sort(Type::Sort(sort)));
                self.line(format!("(declare-fun {name}.in ({element} {this}) Bool)"));
            }
            Type::Sort(sort) if self.spec.sorts[sort].ordered => {
                let name = &self.spec.sorts[sort].name;
                let (le, x, y, z) =
                    (format!("{name}.le"), format!("(x {this})"), format!("(y {this})"), format!("(z {this})"));
                self.line(format!("(declare-fun {le} ({this} {this}) Bool)\n(declare-fun {name}.zero () {this})"));
                self.line(format!("(assert (forall ({x}) ({le} {name}.zero x)))"));
                self.line(format!("(assert (forall ({x} {y}) (or ({le} x y) ({le} y x))))"));
                self.line(format!("(assert (forall ({x} {y}) (=> (and ({le} x y) ({le} y x)) (= x y))))"));
                self.line(format!("(assert (forall ({x} {y} {z}) (=> (and ({le} x y) ({le} y z)) ({le} x z))))"));
            }
            _ => {}
        }
    }

    fn symbol(&self, symbol: usize) -> String {
        format!("{}.{}", self.spec.symbols[symbol].name, self.versions[symbol])
    }

    /// A symbol in the state before the action.
    pub fn before(&self, symbol: usize, arguments: impl IntoIterator<Item = String>) -> String {
        call(&format!("{}.0", self.spec.symbols[symbol].name), arguments)
    }

    pub fn variable(&self, variable: usize) -> String {
        format!("{}.{variable}", self.spec.variables[variable].name)
    }

    pub fn member(&self, sort: usize, element: String, set: String) -> String {
        call(&format!("{}.in", self.spec.sorts[sort].name), [element, set])
    }

    pub fn at_most(&self, sort: usize, a: String, b: String) -> String {
        call(&format!("{}.le", self.spec.sorts[sort].name), [a, b])
    }

    fn declare(&mut self, symbol: usize) {
        let declared = &self.spec.symbols[symbol];
        let arguments: Vec<String> = declared.arguments.iter().map(|of| self.sort(*of)).collect();
        let (name, result) = (self.symbol(symbol), self.sort(declared.result));
        self.line(format!("(declare-fun {name} ({}) {result})", arguments.join(" ")));
    }

    fn constants(&mut self, variables: &[usize]) {
        for variable in variables {
            let sort = self.sort(self.spec.variables[*variable].of);
            self.line(format!("(declare-fun {} () {sort})", self.variable(*variable)));
        }
    }

    fn assert(&mut self, name: &str, formula: &Expr) {
        self.line(format!("; {name}\n(assert {})", self.expr(formula)));
    }

    /// Names for the arguments of a symbol, and their declarations.
    fn placeholders(&self, symbol: usize) -> (Vec<String>, Vec<String>) {
        let arguments = self.spec.symbols[symbol].arguments.iter().enumerate();
        arguments.map(|(nth, of)| (format!("x{nth}"), format!("(x{nth} {})", self.sort(*of)))).unzip()
    }

    fn assert_for_all(&mut self, declarations: &[String], body: &str) {
        self.line(match declarations {
            [] => format!("(assert {body})"),
            _ => format!("(assert (forall ({}) {body}))", declarations.join(" ")),
        });
    }

    /// Asserts that this is the initial state.
    fn start(&mut self) {
        self.line("; the initial state");
        for (symbol, declared) in self.spec.symbols.iter().enumerate().filter(|(_, s)| s.kind != Kind::Fixed) {
            let (names, mut declarations) = self.placeholders(symbol);
            let value = self.before(symbol, names);
            let body = match declared.result {
                Type::Bool => format!("(not {value})"),
                Type::Sort(sort) if self.spec.sorts[sort].ordered => {
                    format!("(= {value} {})", self.expr(&Expr::Zero(sort)))
                }
                Type::Sort(_) => continue,
                Type::Set(sort) => {
                    declarations.push(format!("(x {})", self.sort(Type::Sort(sort))));
                    format!("(not {})", self.member(sort, "x".to_owned(), value))
                }
            };
            self.assert_for_all(&declarations, &body);
        }
    }

    fn take(&mut self, action: &Action) {
        self.line(format!("; the action {}", action.name));
        self.constants(&action.parameters);
        self.statements(&action.body, &[]);
    }

    /// `path` has the conditions of the enclosing `if` statements.
    fn statements(&mut self, statements: &[Statement], path: &[String]) {
        for statement in statements {
            match statement {
                Statement::Require(guard, _) => {
                    let (path, guard) = (joined("and", "true", path.to_vec()), self.expr(guard));
                    self.line(format!("(assert (=> {path} {guard}))"));
                }
                Statement::Let(variable, value) => {
                    self.constants(&[*variable]);
                    self.line(format!("(assert (= {} {}))", self.variable(*variable), self.expr(value)));
                }
                Statement::Assign { symbol, arguments, free, value } => {
                    self.assign(*symbol, arguments, free, value, path)
                }
                Statement::If(condition, yes, no) => {
                    self.conditions += 1;
                    let name = format!("if.{}", self.conditions);
                    self.line(format!("(define-fun {name} () Bool {})", self.expr(condition)));
                    self.statements(no, &[path, &[format!("(not {name})")]].concat());
                    self.statements(yes, &[path, &[name]].concat());
                }
                Statement::Part(_, body) => self.statements(body, path),
                Statement::Lose => {
                    for symbol in (0..self.versions.len()).filter(|s| self.spec.symbols[*s].kind == Kind::Message) {
                        let (names, declarations) = self.placeholders(symbol);
                        let before = call(&self.symbol(symbol), names.clone());
                        self.versions[symbol] += 1;
                        self.declare(symbol);
                        self.assert_for_all(
                            &declarations,
                            &format!("(=> {} {before})", call(&self.symbol(symbol), names)),
                        );
                    }
                }
            }
        }
    }

    fn assign(&mut self, symbol: usize, arguments: &[Expr], free: &[usize], value: &Expr, path: &[String]) {
        let (mut names, mut declarations) = self.placeholders(symbol);
        let mut selected = path.to_vec();
        for (nth, argument) in arguments.iter().enumerate() {
            match argument {
                Expr::Variable(v) if free.contains(v) && !names.contains(&self.variable(*v)) => {
                    (names[nth], declarations[nth]) = (self.variable(*v), self.declaration(*v));
                }
                _ => selected.push(format!("(= {} {})", names[nth], self.expr(argument))),
            }
        }
        let body = call("ite", [joined("and", "true", selected), self.expr(value), call(&self.symbol(symbol), names)]);
        self.versions[symbol] += 1;
        let (name, result) = (self.symbol(symbol), self.sort(self.spec.symbols[symbol].result));
        self.line(format!("(define-fun {name} ({}) {result} {body})", declarations.join(" ")));
    }

    fn declaration(&self, variable: usize) -> String {
        format!("({} {})", self.variable(variable), self.sort(self.spec.variables[variable].of))
    }

    fn expr(&self, expr: &Expr) -> String {
        let all = |list: &[Expr]| list.iter().map(|each| self.expr(each)).collect::<Vec<_>>();
        match expr {
            Expr::Bool(value) => value.to_string(),
            Expr::Zero(sort) => format!("{}.zero", self.spec.sorts[*sort].name),
            Expr::Variable(variable) => self.variable(*variable),
            Expr::Apply(symbol, arguments) => call(&self.symbol(*symbol), all(arguments)),
            Expr::Rule(rule) => self.rules.holds(*rule).to_string(),
            Expr::Not(inner) => call("not", [self.expr(inner)]),
            Expr::And(list) => joined("and", "true", all(list)),
            Expr::Or(list) => joined("or", "false", all(list)),
            Expr::Equal(pair) => call("=", all(&pair[..])),
            Expr::AtMost(sort, pair) => self.at_most(*sort, self.expr(&pair[0]), self.expr(&pair[1])),
            Expr::In(sort, pair) => self.member(*sort, self.expr(&pair[0]), self.expr(&pair[1])),
            Expr::If(three) => call("ite", all(&three[..])),
            Expr::Forall { variables, message, body } => {
                let declarations: Vec<String> = variables.iter().map(|v| self.declaration(*v)).collect();
                let sent =
                    message.map(|symbol| call(&self.symbol(symbol), variables.iter().map(|v| self.variable(*v))));
                let body = sent.map_or_else(|| self.expr(body), |sent| call("=>", [sent, self.expr(body)]));
                format!("(forall ({}) {body})", declarations.join(" "))
            }
        }
    }

    /// The name of an element of a type that [`Query::limit`] has limited.
    pub fn element(&self, of: Type, nth: usize) -> String {
        if of == Type::Bool { (nth == 1).to_string() } else { format!("{}.{nth}", self.sort(of)) }
    }

    /// Gives a type exactly `size` elements, by declaring it as an enumeration.
    pub fn limit(&mut self, of: Type, size: usize) {
        let elements: Vec<String> = (0..size).map(|nth| format!("({})", self.element(of, nth))).collect();
        let sort = self.sort(of);
        let enumeration = format!("(declare-datatype {sort} ({}))", elements.join(" "));
        self.text = self.text.replacen(&format!("(declare-sort {sort} 0)"), &enumeration, 1);
        self.text = self.text.replacen("(set-logic UF)", FINITE_LOGIC, 1);
    }
}
