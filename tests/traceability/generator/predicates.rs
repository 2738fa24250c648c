//! Quotes an invariant's predicate from the model's source. It relies on the layout that rustfmt gives the code.

use bellwether_trace::{Invariant, Kind};

use crate::files::read;
use crate::sources::{folder_of, holds_in};

/// The invariant's arm of `holds`. A one-line arm says little by itself, so it comes with the functions of its file that it
/// calls, or with the comment of the flag that it reads.
pub fn predicate(invariant: Invariant) -> String {
    let folder = folder_of(invariant.model());
    let path = format!("{folder}/properties.rs");
    let source = read(&path);
    let arm = arm_of(invariant, &source);
    // For convergence, the arm is a placeholder: the engine checks that each state recovers to one that is `settled`.
    if invariant.kind() == Kind::Convergence && arm == "true" {
        return format!("// {path}\n{}", function("settled", &source).unwrap());
    }
    let comment = comment_of_flag(&arm, &read(&format!("{folder}/state.rs")));
    let mut quoted = vec![format!("// {path}\n{comment}{arm}")];
    if !arm.contains('\n') {
        quoted.extend(called_functions(&arm, &source));
    }
    quoted.join("\n\n")
}

fn arm_of(invariant: Invariant, source: &str) -> String {
    let (_, rest) = holds_in(source).unwrap().split_once(&format!("Invariant::{invariant:?} => ")).unwrap();
    let next_arm = ["\n        Invariant::", "\n        //", "\n        _ =>"].map(|start| rest.find(start));
    let arm = rest[..next_arm.into_iter().flatten().min().unwrap()].trim_end_matches(',').replace("\n        ", "\n");
    match arm.strip_prefix('{').and_then(|block| block.strip_suffix('}')) {
        Some(block) => block.replace("\n    ", "\n").trim().to_owned(),
        None => arm,
    }
}

/// The functions of `source` that a line names. A function that only passes the call on is followed by its own callee.
fn called_functions(line: &str, source: &str) -> Vec<String> {
    let names = line.split(|c: char| !c.is_alphanumeric() && !matches!(c, '_' | '.'));
    let mut called: Vec<String> = names.filter_map(|name| function(name, source)).collect();
    if let [only] = &called[..]
        && let [_signature, body, _end] = only.lines().collect::<Vec<_>>()[..]
        && body.matches('(').count() == 1
    {
        called.extend(called_functions(body, source));
    }
    called
}

/// A top-level function, without its comment.
fn function(name: &str, source: &str) -> Option<String> {
    let is_start = |line: &&str| {
        !line.starts_with(' ') && ['(', '<'].iter().any(|next| line.contains(&format!("fn {name}{next}")))
    };
    let lines: Vec<&str> = source.lines().skip_while(|line| !is_start(line)).take_while(|line| *line != "}").collect();
    (!lines.is_empty()).then(|| lines.join("\n") + "\n}")
}

/// The comment of the one field or incident that an arm reads. Empty for any other arm.
fn comment_of_flag(arm: &str, state: &str) -> String {
    let flag = arm.trim_end_matches(" == 0").trim_end_matches(')');
    let name = flag.rsplit(['.', ':']).next().unwrap();
    let declared = [format!("    pub {name}: "), format!("    {name},")].iter().find_map(|line| state.find(line));
    let Some(at) = declared.filter(|_| !flag.contains(' ')) else { return String::new() };
    let above = state[..at].lines().rev().map(str::trim).filter(|line| !line.starts_with("#["));
    let comment: Vec<&str> = above.map_while(|line| line.strip_prefix("/// ")).collect();
    format!("// {name}: {}\n", comment.into_iter().rev().collect::<Vec<_>>().join("\n// "))
}
