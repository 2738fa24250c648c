//! Takes apart a value that is one condition, such as `{{ if .fast }}1{{ else }}all{{ end }}`.

use super::placeholders;
use super::scanner::{Kind, Token, body, first_action, tokens};

/// Stands for the value in a branch that does not have the setting.
pub(super) const ABSENT: &str = "…";
pub(super) const END: &str = "{{ end }}";
const ELSE: &str = "{{ else }}";
/// A longer value is unknown. This limits both recursion and growth.
const MAX_LENGTH: usize = 512;

/// The action that starts each branch, and the branch's text. The last branch starts with [`ELSE`].
fn branches(text: &str) -> Option<Vec<(&str, &str)>> {
    let text = Some(text.trim()).filter(|text| text.len() <= MAX_LENGTH)?;
    let (mut all, mut head, mut start, mut at, mut depth) = (Vec::new(), "", 0, 0, 0);
    for token in tokens(text) {
        let (Token::Text(own) | Token::Action(_, own)) = token;
        match (token, depth) {
            (Token::Action(Kind::Open, _), 0) if at == 0 => (head, start, depth) = (own, own.len(), 1),
            (_, 0) => return None,
            (Token::Action(kind @ (Kind::Else | Kind::End), _), 1) => {
                all.push((head, &text[start..at]));
                (head, start) = (if body(own) == "else" { ELSE } else { own }, at + own.len());
                depth -= usize::from(kind == Kind::End);
            }
            (Token::Action(Kind::Open | Kind::Define, _), _) => depth += 1,
            (Token::Action(Kind::End, _), _) => depth -= 1,
            _ => {}
        }
        at += own.len();
    }
    if all.last()?.0 != ELSE {
        all.push((ELSE, ABSENT));
    }
    (depth == 0).then_some(all)
}

/// The value of each branch. `None` unless all of them have one that is known.
pub(super) fn alternatives(text: &str) -> Option<Vec<String>> {
    if first_action(text).is_none() {
        return (text != ABSENT && !placeholders::has_any(text)).then(|| vec![text.trim().to_owned()]);
    }
    let all: Option<Vec<_>> = branches(text)?.into_iter().map(|(_, text)| alternatives(text)).collect();
    Some(all?.concat())
}

/// `later`, with the value of `earlier` in the branches that have none.
pub(super) fn merged(later: &str, earlier: &str) -> Option<String> {
    let (new, old) = (branches(later)?, branches(earlier).unwrap_or_default());
    // Conditions that were shortened may differ although they look alike.
    let shared = new.iter().zip(&old).take_while(|(new, old)| new.0 == old.0 && !new.0.contains(ABSENT)).count();
    let mut text = String::new();
    for (nth, (head, own)) in new.into_iter().enumerate() {
        let same = old.get(nth.min(shared)).filter(|(head, _)| nth < shared || *head == ELSE);
        text.extend([head, if own == ABSENT { same.map_or(earlier, |(_, text)| text) } else { own }]);
        if text.len() > MAX_LENGTH {
            return None;
        }
    }
    Some(text + END)
}
