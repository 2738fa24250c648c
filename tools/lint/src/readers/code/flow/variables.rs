//! Follows a variable through the statements that assign or change it.

use super::objects::{DEFAULT_SETTERS, SETTERS};
use super::options::annotated;
use super::{Flow, MAX_STEPS, Outcome, Outcomes, Variable, Wanted, not_followed};
use crate::code::{Function, Language, Token};
use crate::readers::code::keys::holds_settings;

impl<'a> Flow<'a> {
    /// The value of a variable, a constant or an object's own field. `None` if nothing that was found assigns it.
    pub(super) fn variable(&mut self, name: Token<'a>, wanted: Wanted) -> Option<Outcomes<'a>> {
        if name.qualifier().is_none() || name.is_own_member() {
            let own = self.value(name, name, wanted);
            if own.is_some() || name.owner().is_some() || name.is_own_member() {
                return own;
            }
        }
        let mut all = None;
        for declaration in self.globals(name) {
            let value = self.value(declaration, name, wanted)?;
            all = Some(value.or(all.unwrap_or_default()));
        }
        all
    }

    /// What the variable's own file gives it, and what other code may write to it.
    fn value(&mut self, name: Token<'a>, used: Token<'a>, wanted: Wanted) -> Option<Outcomes<'a>> {
        // In Go, a field mostly gets its value in a literal of the struct.
        if wanted == Wanted::Scalar && name.language() == Language::Go && name.is_own_member() {
            return None;
        }
        let own = self.replay(name, used, None, wanted)?;
        let is_option = own.0.iter().any(|outcome| matches!(outcome, Outcome::Option { .. }));
        let is_open = wanted == Wanted::Scalar && !is_option && self.key.is_named_in(name.text()) && is_shared(name);
        Some(if is_open { self.or_overridden(own, name) } else { own })
    }

    /// The settings of the object that the expression from `first` on creates, after what follows in its function.
    pub(in crate::readers::code) fn finally(&mut self, mut all: Outcomes<'a>, first: Token<'a>) -> Outcomes<'a> {
        let first = if first.parent().previous().is("new") { first.parent() } else { first };
        let Some((name, sign)) = assignment_of(first) else { return all };
        let end = sign.parent().partner();
        for word in name.file.words(name.text(), sign.at..end.at).take(MAX_STEPS) {
            if word.assigned().is_some() || !self.step() {
                break;
            }
            let Some(mut after) = self.changed(&all, word, end) else { continue };
            // Most calls only write with the object. One into another module that returns nothing may change it.
            let callee = word.parent().previous();
            let may_change = callee.imported().is_some() && callee.path_start().starts_statement();
            let unfollowed = all.unfollowed().or(after.unfollowed().filter(|token| may_change && *token == word));
            after.0.retain(|outcome| !matches!(outcome, Outcome::Elsewhere(token) if Some(*token) != unfollowed));
            if after.is_set() || after.is_open() {
                all = if word.is_in_branch_without(end) { all.or(after) } else { after };
            }
        }
        all
    }

    /// The value that the variable `name` has when `used` runs. `initial` replaces the argument for a parameter.
    pub(super) fn replay(
        &mut self,
        name: Token<'a>,
        used: Token<'a>,
        initial: Option<Outcomes<'a>>,
        wanted: Wanted,
    ) -> Option<Outcomes<'a>> {
        let owner = name.owner();
        let variable: Variable<'a> = (name.id().0, owner.map(|function| function.open.at), name.text());
        if let Some((_, so_far)) = self.variables.iter().rfind(|(active, _)| *active == variable) {
            return Some(so_far.clone()).filter(|so_far| !so_far.0.is_empty());
        }
        let nth = self.variables.len();
        self.variables.push((variable, Outcomes::default()));
        let mut all = initial.or_else(|| self.parameter(owner?, name, wanted)).unwrap_or_default();
        // The one function, apart from initialisers, that has assigned the variable so far.
        let mut assigner = None;
        for (word, is_sure) in self.uses(name, used) {
            if self.has_given_up() {
                break;
            }
            self.variables[nth].1 = all.clone();
            let mut is_sure = is_sure || assigner == Some(word.function()) && !word.is_in_loop_with(used);
            let injected = if wanted == Wanted::Scalar { annotated(word).or_else(|| self.flag(word)) } else { None };
            let after = if let Some(injected) = injected {
                injected
            } else if let Some(value) = word.assigned() {
                if value.contains(used) {
                    continue;
                }
                assigner = all.0.is_empty().then(|| word.function());
                is_sure &= !hides_another(word, used);
                let value = self.follow(value, wanted);
                // In a pattern, the value is only a default.
                match wanted {
                    _ if !word.is_in_pattern() => value,
                    Wanted::Scalar => self.or_overridden(value, word),
                    Wanted::Object => value.or(Outcomes::elsewhere(word)),
                }
            } else if word.declares() {
                let Some(initial) = declared(word, wanted) else { continue };
                initial
            } else if wanted == Wanted::Object {
                let before = if all.0.is_empty() { Outcomes::elsewhere(word) } else { all.clone() };
                let Some(after) = self.changed(&before, word, used) else { continue };
                all = before;
                after
            } else if word.is_overwritten() {
                Outcome::Unknown(word).into()
            } else {
                continue;
            };
            all = if is_sure && !word.is_in_branch_without(used) { after } else { all.or(after) };
        }
        self.variables.truncate(nth);
        Some(all).filter(|all| !all.0.is_empty())
    }

    /// The uses of a variable that can run before `used`, in order. Each comes with whether its function is sure to.
    fn uses(&mut self, name: Token<'a>, used: Token<'a>) -> Vec<(Token<'a>, bool)> {
        let (owner, here) = (name.owner(), used.function());
        let range = owner.map_or(0..usize::MAX, |function| function.body.first.at..function.body.end);
        let is_jvm = name.language().family() == Language::Java;
        let is_member = |word: Token<'_>| word.is_own_member() || word.function().is_none() && word.class().is_some();
        let mut phases: [Vec<_>; 4] = Default::default();
        for word in name.file.words(name.text(), range).take_while(|_| self.step()) {
            let function = word.function();
            let is_same = word.owner() == owner
                && (word.qualifier().is_none() || word.is_own_member())
                && (is_jvm || is_member(word) == is_member(name));
            let is_here = function == here && word.id().0 == used.id().0;
            // Only Python runs the declarations outside functions strictly in order.
            let is_later = is_here && word.at > used.at && (here.is_some() || word.language() == Language::Python);
            if is_same && is_later && word.is_in_loop_with(used) {
                phases[3].push((word, false));
            }
            if !is_same || is_later || word == used {
                continue;
            }
            // Another class in the file may have a field of the same name.
            let is_initialiser = (function == owner || function.is_some_and(Function::is_only_constructor))
                && (owner.is_some() || word.class() == name.class());
            let phase = if is_initialiser { usize::from(function != owner) } else { 2 + usize::from(is_here) };
            phases[phase].push((word, is_here || is_initialiser));
        }
        phases.concat()
    }

    /// The settings of an object after the statement in which `word` stands for it. `None` if it only reads them.
    pub(super) fn changed(&mut self, before: &Outcomes<'a>, word: Token<'a>, used: Token<'a>) -> Option<Outcomes<'a>> {
        let mut last = word;
        while (last.next().is("[") || last.next().is(".")) && self.step() {
            last = if last.next().is("[") { last.next().partner() } else { last.next().next() };
        }
        let (start, sign) = (word.path_start(), last.next());
        let is_pending = |open: Token<'a>| open.alone().contains(used);
        let is_argument = match start.previous().code() {
            "(" | "," => last == word,
            "&" => last == word || holds_settings(&last.path()),
            "=" => last == word && start.previous().previous().names_argument(),
            _ => false,
        };
        let change = match sign.code() {
            "=" if last.is("]") => self.entry(last.partner().next().up_to(last), sign.next().expression()),
            "=" if last != word => self.field(last, sign.next().expression()),
            "+=" | "|=" => self.object(sign.next().expression()),
            "{" if last.is_any(&["apply", "also"]) && !is_pending(sign) => {
                return Some(self.block(before.clone(), sign));
            }
            "(" if last != word && !is_pending(sign) => {
                // Within an expression, `copy().update(…)` and the like change another object.
                let is_statement = start.starts_statement() || start.previous().is_any(&[")", "else", "->", ":"]);
                let is_setter = last.is_any(SETTERS) || last.is_any(DEFAULT_SETTERS) || last.is_any(&["Set", "putAll"]);
                if !is_statement && !is_setter {
                    return None;
                }
                let mut all = self.apply(before.clone(), last);
                let mut dot = sign.partner().next();
                while dot.is(".") && dot.next().next().is("(") && self.step() {
                    all = self.apply(all, dot.next());
                    dot = dot.next().next().partner().next();
                }
                return Some(all);
            }
            // Java's `other.forEach(settings::put)`.
            "::" if last == word && sign.next().is_any(SETTERS) => Outcomes::elsewhere(word),
            // Go's `(*settings)[key] = value`.
            ")" if start.previous().is("*") && sign.next().is("[") && sign.next().partner().next().is("=") => {
                let close = sign.next().partner();
                self.entry(sign.next().next().up_to(close), close.next().next().expression())
            }
            "," | ")" if is_argument && !is_pending(start.parent()) => return self.passed(before, start),
            _ if start.previous().is_any(&["del", "delete"])
                && [last, last.previous()].iter().any(|key| self.key.is_at(*key)) =>
            {
                return Some(Outcome::Unset.into());
            }
            _ => return None,
        };
        Some(before.clone().then(change))
    }
}

/// The name to which a Go statement assigns the value that starts at `first`, and the statement's `=` or `:=`.
/// For the call in `a, err := f()`, the name is `a`.
fn assignment_of(first: Token<'_>) -> Option<(Token<'_>, Token<'_>)> {
    let statement = || first.earlier().take_while(|token| !token.is_any(&[";", ":"]));
    let sign = statement().find(|token| token.is_any(&["=", ":="]))?;
    let commas = || statement().filter(|token| token.is(","));
    let position = commas().filter(|comma| comma.at > sign.at).count();
    let ends_of_names = Vec::from_iter([sign].into_iter().chain(commas().filter(|comma| comma.at < sign.at)));
    Some((ends_of_names.iter().rev().nth(position)?.previous(), sign))
}

/// Whether the word declares another variable of the same name, in a block that `used` is not in.
fn hides_another(word: Token<'_>, used: Token<'_>) -> bool {
    word.language() != Language::Python
        && word.owner().is_some()
        && word.declares()
        && !word.parent().alone().contains(used)
}

/// The value of a variable that is declared without one: a zero value, or each item of a collection.
fn declared(word: Token<'_>, wanted: Wanted) -> Option<Outcomes<'_>> {
    let (is_jvm, is_object) = (word.language().family() == Language::Java, wanted == Wanted::Object);
    if is_object && !is_jvm && word.previous().is("var") {
        // Any file of the package may fill a global variable.
        return Some(if word.function().is_some() { Outcome::Unset.into() } else { Outcomes::elsewhere(word) });
    }
    let is_bound = word.is_in_pattern() || word.previous().is_any(&["for", "as"]) || word.parent().previous().is("for");
    (is_bound || !is_jvm && !is_object).then(|| not_followed(word, wanted))
}

/// Whether a subclass, a framework or another file of the package may write to the variable.
fn is_shared(name: Token<'_>) -> bool {
    if matches!(name.language(), Language::Python | Language::JavaScript) {
        return name.is_own_member();
    }
    let is_constant = |word: Token<'_>| {
        word.earlier().chain([word.parent().previous()]).any(|keyword| keyword.is_any(&["const", "final", "val"]))
    };
    let mut outside = name.file.words(name.text(), 0..usize::MAX).filter(|word| word.function().is_none());
    name.owner().is_none() && !outside.any(is_constant)
}
