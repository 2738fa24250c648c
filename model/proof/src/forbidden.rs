//! Checks that a theorem is false for the histories that its words forbid.
//!
//! A mistake that weakens a theorem leaves it provable, so no solver notices. Each file in `specs/forbidden/` therefore
//! has examples of what a broken server might do. `model/proof/README.md` describes their notation.

use bellwether_model::rules::Rules;

use crate::evaluate::{Compiler, Scratch};
use crate::spec::{Expr, Kind, Spec, Statement, Type};
use crate::structure::{Layout, Structure, Value, count_of, shown};

/// The number of elements of each sort.
const SIZE: usize = 4;

/// Fails unless each claim of a theorem has a history in `text`, and is false at the end of each of its histories.
pub fn check(spec: &Spec, text: &str) -> Result<(), String> {
    let mut unguarded = spec.clone();
    unguarded.actions.iter_mut().for_each(|action| remove_guards(&mut action.body));
    let layout = Layout::new(spec, vec![SIZE; spec.sorts.len()]);
    let compiler = Compiler { spec: &unguarded, layout: &layout, rules: Rules::ALL };
    let theorems = spec.lemmas.iter().filter(|lemma| lemma.is_theorem);
    let claims = theorems.flat_map(|theorem| theorem.invariants.iter().map(move |claim| (theorem, claim)));
    let (mut state, mut scratch, mut violated) = (Structure::new(&layout), Scratch::new(spec), Vec::new());
    for (number, line) in (1..).zip(text.lines()).filter(|(_, line)| !line.starts_with('#')) {
        let located = |why: String| format!("{}.spec, line {number} of its forbidden histories: {why}", spec.name);
        if line.is_empty() {
            state = Structure::new(&layout);
        } else if let Some(name) = line.strip_prefix("violates ") {
            let found = claims.clone().find(|(_, claim)| claim.name == name);
            let (theorem, claim) = found.ok_or_else(|| located(format!("no theorem has a claim `{name}`")))?;
            let closed = Expr::forall(theorem.parameters.clone(), claim.body.clone());
            if compiler.expr(&closed)(&state, &mut scratch.variables) != 0 {
                return Err(located(format!("`{name}` allows this history")));
            }
            violated.push(name);
        } else {
            line.split("; ").try_for_each(|step| take(compiler, step, &mut state, &mut scratch)).map_err(located)?;
        }
    }
    match claims.map(|(_, claim)| claim.name.as_str()).find(|name| !violated.contains(name)) {
        Some(name) => Err(format!("{}.spec: no forbidden history violates `{name}`", spec.name)),
        None => Ok(()),
    }
}

fn remove_guards(statements: &mut Vec<Statement>) {
    statements.retain(|statement| !matches!(statement, Statement::Require(..)));
    for statement in statements {
        match statement {
            Statement::Part(_, body) => remove_guards(body),
            Statement::If(_, yes, no) => [yes, no].into_iter().for_each(remove_guards),
            _ => {}
        }
    }
}

/// Takes an action, or makes a fact true. Only actions change ghosts, so that the histories test their updates too.
fn take(compiler: Compiler<'_>, step: &str, state: &mut Structure, scratch: &mut Scratch) -> Result<(), String> {
    let spec = compiler.spec;
    let (call, result) = step.split_once(" = ").unwrap_or((step, "true"));
    let (name, arguments) = call.strip_suffix(')').and_then(|call| call.split_once('(')).unwrap_or((call, ""));
    if let Some(action) = spec.actions.iter().position(|action| action.name == name && call == step) {
        let types: Vec<Type> = spec.actions[action].parameters.iter().map(|v| spec.variables[*v].of).collect();
        let taken = compiler.action(action).take(&values(compiler, &types, arguments)?, state, scratch);
        taken.expect("the action has no guards");
        return Ok(());
    }
    let symbol = spec.symbols.iter().position(|s| s.name == name && matches!(s.kind, Kind::Fixed | Kind::State));
    let symbol = symbol.ok_or_else(|| format!("`{name}` is not an action, a state or a fixed symbol"))?;
    let place = values(compiler, &spec.symbols[symbol].arguments, arguments)?;
    state.set(symbol, &place, values(compiler, &[spec.symbols[symbol].result], result)?[0]);
    Ok(())
}

/// Reads one value of each type, in the notation of counterexamples.
fn values(compiler: Compiler<'_>, types: &[Type], mut text: &str) -> Result<Vec<Value>, String> {
    let mut values = Vec::new();
    for &of in types {
        let (value, rest) = (0..count_of(of, &compiler.layout.capacities) as Value)
            .find_map(|value| Some((value, text.strip_prefix(&shown(compiler.spec, of, value))?)))
            .ok_or_else(|| format!("expected {}, found `{text}`", compiler.spec.type_name(of)))?;
        values.push(value);
        text = rest.strip_prefix(", ").unwrap_or(rest);
    }
    if text.is_empty() { Ok(values) } else { Err(format!("unexpected `{text}`")) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::parse::parse;
    use crate::theorems::{SOURCES, SPECS};

    #[test]
    fn each_theorem_is_false_for_its_forbidden_histories() {
        for (source, spec) in SOURCES.iter().zip(&*SPECS) {
            assert_eq!(check(spec, source.forbidden), Ok(()));
        }
    }

    #[test]
    fn a_history_that_shows_nothing_is_refused() {
        let text = "sort Node  variables n: Node  state up(Node)  ghost lied(Node)
            action respond(n) { require up(n)  lied(n) := not up(n) }
            theorem t(n) { invariant honest: not lied(n) }";
        let spec = parse("t", text).unwrap();
        assert_eq!(check(&spec, "up(node0); respond(node1)\nviolates honest"), Ok(()));
        for (history, expected) in [
            ("up(node1); respond(node1)\nviolates honest", "line 2 of its forbidden histories: `honest` allows"),
            ("respond(node1)\n\nviolates honest", "`honest` allows this history"),
            ("respond(node1)", "no forbidden history violates `honest`"),
            ("violates modest", "no theorem has a claim `modest`"),
            ("lied(node1)", "`lied` is not an action"),
            ("respond(node4)", "expected Node, found `node4`"),
            ("respond(node1, true)", "unexpected `true`"),
        ] {
            let error = check(&spec, history).unwrap_err();
            assert!(error.contains(expected), "{history}: {error}");
        }
    }
}
