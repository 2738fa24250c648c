//! Follows a parameter to the calls of its function, and an argument into the function that may change it.

use std::collections::HashSet;

use super::objects::COLLECTORS;
use super::options::annotated;
use super::{Flow, Outcome, Outcomes, Wanted, not_followed};
use crate::code::{Expression, Function, Token};
use crate::common::unknown_tool::keys::listed;
use crate::readers::code::keys::is_of_library;

/// Keywords, and functions that only print or test their arguments. In lower case.
const OBSERVERS: &str = "if while print println printf pprint sprintf errorf format log trace debug debugf info infof \
                         warn warning error str repr len dumps stringify isinstance requirenonnull";

impl<'a> Flow<'a> {
    /// The settings of an object after a call that has it as an argument.
    pub(super) fn passed(&mut self, before: &Outcomes<'a>, argument: Token<'a>) -> Option<Outcomes<'a>> {
        let open = Some(argument.parent()).filter(|open| open.is("("))?;
        let (name, arguments) = (open.previous(), open.items());
        let position = arguments.iter().position(|one| one.contains(argument))?;
        if name.is("assign") && position == 0 {
            return Some(before.clone().then(self.items(&arguments[1..])));
        }
        if name.is("with") && open.partner().next().is("{") {
            return Some(self.block(before.clone(), open.partner().next()));
        }
        let only_observes = listed(OBSERVERS, &name.text().to_ascii_lowercase());
        if !name.is_word() || name.is_any(COLLECTORS) || is_of_library(name) || only_observes {
            return None;
        }
        let mut after = None;
        let otherwise = self.nested(argument, Wanted::Object, &mut |flow| {
            after = flow.changed_by(before, name, position);
            None
        });
        Some(after.unwrap_or_else(|| before.clone().then(otherwise)))
    }

    /// The same, if the repository has the function.
    fn changed_by(&mut self, before: &Outcomes<'a>, name: Token<'a>, position: usize) -> Option<Outcomes<'a>> {
        let [function] = self.functions(name)[..] else { return None };
        let (parameter, body) = (function.parameters().get(position)?.name, function.body);
        self.calls.push((function, name.next()));
        let after = self.replay(parameter, body.last(), Some(before.clone()), Wanted::Object);
        self.calls.pop();
        // It may return before it sets anything, or work on a copy.
        let words = |word| parameter.file.words(word, body.first.at..body.end);
        let late = words("return").next().map_or(body.end, |word| word.at)..body.end;
        let is_late = self.reached.iter().any(|(file, at)| *file == parameter.id().0 && late.contains(at));
        let is_copy = words(parameter.text()).take_while(|_| self.step()).any(|word| word.assigned().is_some());
        if is_late || is_copy { Some(after?.or(before.clone())) } else { after }
    }

    /// The argument for a parameter: in the call that is being followed, or else in every call.
    pub(super) fn parameter(
        &mut self,
        function: Function<'a>,
        name: Token<'a>,
        wanted: Wanted,
    ) -> Option<Outcomes<'a>> {
        let parameters = function.parameters();
        let position = parameters.iter().position(|parameter| parameter.name.is(name.text()))?;
        let parameter = &parameters[position];
        if let Some(injected) = annotated(parameter.name).filter(|_| wanted == Wanted::Scalar) {
            return Some(injected);
        }
        let active = self.calls.iter().rfind(|(active, _)| *active == function).map(|(_, open)| vec![*open]);
        let Some(calls) = active.or_else(|| self.callers(function)) else { return Some(not_followed(name, wanted)) };
        let names: HashSet<&str> = parameters.iter().map(|one| one.name.text()).collect();
        let (mut all, mut needs_default, mut is_open) = (Outcomes::default(), false, calls.is_empty());
        for open in calls {
            if !self.step() {
                break;
            }
            let arguments = if open.is("(") { open.items() } else { Vec::new() };
            let keyword = |one: &Expression<'a>| Some(one.first).filter(|word| word.next().is("="));
            let by_name = arguments.iter().find(|one| keyword(one).is_some_and(|word| word.is(name.text())));
            let by_position =
                arguments.iter().take_while(|one| keyword(one).is_none() && !one.is_spread()).nth(position);
            if parameter.is_rest && wanted == Wanted::Object {
                let is_left = |(nth, one): &(usize, &Expression<'a>)| match keyword(one) {
                    Some(word) => !names.contains(word.text()),
                    None => *nth >= position || one.is_spread(),
                };
                let rest: Vec<_> = arguments.iter().enumerate().filter(is_left).map(|(_, one)| *one).collect();
                all = all.or(self.items(&rest));
            } else if let Some(value) = by_name.and_then(|one| Some(one.pair()?.1)).or(by_position.copied()) {
                self.reached.extend(by_name.filter(|_| wanted == Wanted::Scalar).map(|one| one.first.id()));
                all = all.or(Outcomes::from(Outcome::Unset).then(self.follow(value, wanted)));
            } else {
                needs_default = true;
                is_open |= arguments.iter().any(|one| one.is_spread());
            }
        }
        let default = parameter.default.filter(|_| needs_default || is_open).map(|value| self.follow(value, wanted));
        // Somebody else calls it. The setter of a field's option is the usual case.
        if is_open {
            all = all.or(match wanted {
                Wanted::Scalar if self.key.is_named_in(name.text()) => {
                    let has_default =
                        default.is_some() || function.name.is_some_and(|word| word.text().starts_with("set"));
                    Outcome::Option { name: name.text().to_owned(), token: name, has_default }.into()
                }
                _ => not_followed(name, wanted),
            });
        }
        Some(if needs_default || default.is_some() {
            Outcomes::from(Outcome::Unset).then(default.unwrap_or_default()).or(all)
        } else {
            all
        })
    }
}
