//! Evaluates expressions and templates. Within this file, `None` means that the value is unknown.

use std::collections::BTreeMap;

use hcl_edit::expr::{
    BinaryOp, BinaryOperator, Expression, ForExpr, ObjectKey, Traversal, TraversalOperator, UnaryOperator,
};
use hcl_edit::template::{Directive, Element, Strip, Template};
use hcl_edit::{Decorated, Ident};

use super::evaluator::{Evaluator, Scope};
use super::value::{Kind, Value};
use crate::place::Place;

/// A message quotes at most this many characters of an expression.
const MAX_QUOTED: usize = 60;

/// How a template is written.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Text {
    /// A heredoc or a file.
    Lines,
    Quoted,
    /// The body of a directive in a quoted string. The parser leaves its escapes as they are written.
    Escaped,
}

impl Evaluator<'_> {
    pub(super) fn evaluate(&mut self, expression: &Expression, scope: &Scope) -> Value {
        let place = scope.source.place(expression);
        let value =
            self.deeper(|this| this.compute(expression, scope, &place)).unwrap_or_else(|| Value::unknown(&place));
        if !value.is_unknown() || value.key.is_some() {
            return value;
        }
        // A message quotes the whole expression after the nearest key.
        let quoted = scope.source.text(expression).chars().take(MAX_QUOTED).map(|c| if c == '\n' { ' ' } else { c });
        let quoted = quoted.collect::<String>().into();
        Value::new(&place, if value.is_error() { Kind::Error(quoted) } else { Kind::Unknown(quoted) })
    }

    fn compute(&mut self, expression: &Expression, scope: &Scope, place: &Place) -> Option<Value> {
        match expression {
            Expression::Null(_) => Some(Value::null(place)),
            Expression::Bool(truth) => Some(Value::of(place, truth.value())),
            Expression::Number(number) => Some(Value::of(place, number.value().as_f64()?)),
            Expression::String(text) => self.literal(place, text),
            Expression::Array(items) => Some(Value::list(place, items.iter().map(|item| self.evaluate(item, scope)))),
            Expression::Object(object) => self.object(object, scope, place),
            Expression::StringTemplate(template) => match template.as_single_element() {
                Some(Element::Interpolation(only)) => Some(self.evaluate(&only.expr, scope)),
                _ => self.template(template, Text::Quoted, scope, place),
            },
            Expression::HeredocTemplate(heredoc) => self.template(&heredoc.template, Text::Lines, scope, place),
            Expression::Parenthesis(inner) => Some(self.evaluate(inner.inner(), scope)),
            Expression::Variable(name) => scope.get(name.as_str()).cloned(),
            Expression::Conditional(choice) => {
                let condition = self.evaluate(&choice.cond_expr, scope);
                let chosen = match condition.truth() {
                    Some(true) => &choice.true_expr,
                    Some(false) => &choice.false_expr,
                    None => return condition.is_error().then_some(condition),
                };
                Some(self.evaluate(chosen, scope))
            }
            Expression::FuncCall(call) => self.call(call, scope, place),
            Expression::Traversal(traversal) => self.traversal(traversal, scope, place),
            Expression::UnaryOp(operation) => match (operation.operator.value(), self.evaluate(&operation.expr, scope))
            {
                (_, error) if error.is_error() => Some(error),
                (UnaryOperator::Neg, operand) => Some(Value::of(place, 0.0 - operand.number()?)),
                (UnaryOperator::Not, operand) => Some(Value::of(place, !operand.truth()?)),
            },
            Expression::BinaryOp(operation) => self.binary(operation, scope, place),
            Expression::ForExpr(each) => self.for_expression(each, scope),
        }
    }

    fn literal(&mut self, place: &Place, text: &str) -> Option<Value> {
        let value = Value::of(place, text);
        self.spend(value.size).map(|_| value)
    }

    fn object(&mut self, object: &hcl_edit::expr::Object, scope: &Scope, place: &Place) -> Option<Value> {
        self.objects.insert(place.clone());
        let mut fields = Vec::new();
        for (key, field) in object {
            let name = self.object_key(key, scope)?;
            let written = if key.is_ident() { name.clone() } else { format!("\"{name}\"") };
            fields.push((name, self.evaluate(field.expr(), scope).named(&written)));
        }
        Some(Value::map(place, fields))
    }

    pub(super) fn object_key(&mut self, key: &ObjectKey, scope: &Scope) -> Option<String> {
        match key {
            ObjectKey::Ident(name) => Some(name.as_str().to_owned()),
            ObjectKey::Expression(expression) => self.text_of(expression, scope),
        }
    }

    fn text_of(&mut self, expression: &Expression, scope: &Scope) -> Option<String> {
        let value = self.evaluate(expression, scope);
        self.spend(value.size)?;
        value.text()
    }

    fn binary(&mut self, operation: &BinaryOp, scope: &Scope, place: &Place) -> Option<Value> {
        use BinaryOperator::*;
        let (left, right) = (self.evaluate(&operation.lhs_expr, scope), self.evaluate(&operation.rhs_expr, scope));
        let operator = *operation.operator.value();
        // One operand can decide, whatever the other is.
        let deciding = Some(operator == Or).filter(|_| matches!(operator, And | Or));
        if deciding.is_some() && (left.truth() == deciding || right.truth() == deciding && !left.is_error()) {
            return Some(Value::of(place, deciding?));
        }
        if left.is_error() || right.is_error() {
            return Some(Value::error(place));
        }
        self.spend(if left.is_null() || right.is_null() { 0 } else { left.size + right.size })?;
        let number = |number: f64| number.is_finite().then(|| Value::of(place, number));
        let truth = match operator {
            And | Or => left.truth().and(right.truth())?,
            Eq => left.equals(&right)?,
            NotEq => !left.equals(&right)?,
            Less => left.number()? < right.number()?,
            LessEq => left.number()? <= right.number()?,
            Greater => left.number()? > right.number()?,
            GreaterEq => left.number()? >= right.number()?,
            Plus => return number(left.number()? + right.number()?),
            Minus => return number(left.number()? - right.number()?),
            Mul => return number(left.number()? * right.number()?),
            Div => return number(left.number()? / right.number()?),
            Mod => return number(left.number()? % right.number()?),
        };
        Some(Value::of(place, truth))
    }

    /// The scopes of the rounds of a loop.
    fn rounds(
        &mut self,
        collection: &Value,
        [key, value]: [Option<&Decorated<Ident>>; 2],
        scope: &Scope,
    ) -> Option<Vec<Scope>> {
        let pairs = collection.pairs()?;
        self.spend(pairs.len())?;
        let round = |pair: (Value, Value)| {
            scope.with(
                [(key, pair.0), (value, pair.1)].into_iter().filter_map(|(name, value)| Some((name?.as_str(), value))),
            )
        };
        Some(pairs.into_iter().map(round).collect())
    }

    /// The result stands where the collection does, because that is where an item would be added.
    fn for_expression(&mut self, each: &ForExpr, scope: &Scope) -> Option<Value> {
        let collection = self.evaluate(&each.intro.collection_expr, scope);
        let place = &collection.place;
        if collection.is_error() || collection.is_null() {
            return Some(Value::error(place));
        }
        let (mut items, mut groups) = (Vec::new(), BTreeMap::<String, Vec<Value>>::new());
        for scope in self.rounds(&collection, [each.intro.key_var.as_ref(), Some(&each.intro.value_var)], scope)? {
            if !each.cond.as_ref().map_or(Some(true), |condition| self.evaluate(&condition.expr, &scope).truth())? {
                continue;
            }
            let value = self.evaluate(&each.value_expr, &scope);
            match &each.key_expr {
                Some(key) => groups.entry(self.text_of(key, &scope)?).or_default().push(value),
                None => items.push(value),
            }
        }
        let field = |(key, mut group): (String, Vec<Value>)| match group.len() {
            _ if each.grouping => (key, Value::list(place, group)),
            1 => (key, group.remove(0)),
            _ => (key, Value::error(place)),
        };
        Some(if each.key_expr.is_some() {
            Value::map(place, groups.into_iter().map(field))
        } else {
            Value::list(place, items)
        })
    }

    fn traversal(&mut self, traversal: &Traversal, scope: &Scope, place: &Place) -> Option<Value> {
        let operators = &traversal.operators[..];
        let Some(first) = traversal.expr.as_variable().filter(|name| scope.get(name.as_str()).is_none()) else {
            let value = self.evaluate(&traversal.expr, scope);
            return self.traverse(value, operators, scope, place);
        };
        let (names, rest) = operators.split_at_checked(if first.as_str() == "data" { 2 } else { 1 })?;
        let mut address = first.as_str().to_owned();
        for name in names {
            let TraversalOperator::GetAttr(name) = name.value() else { return None };
            address = format!("{address}.{}", name.as_str());
        }
        let value = match &*address {
            "path.module" => Value::of(place, self.calls[scope.call].path.display()),
            "path.root" | "path.cwd" => Value::of(place, "."),
            _ => self.resolve(scope.call, &address, Some(&scope.source))?,
        };
        self.traverse(value, rest, scope, place)
    }

    fn traverse(
        &mut self,
        mut value: Value,
        mut operators: &[Decorated<TraversalOperator>],
        scope: &Scope,
        place: &Place,
    ) -> Option<Value> {
        while let [operator, rest @ ..] = operators {
            self.spend(0)?;
            operators = rest;
            let key = match operator.value() {
                _ if value.is_unknown() => return value.is_error().then(|| Value::error(place)),
                TraversalOperator::GetAttr(name) => name.as_str().to_owned(),
                TraversalOperator::Index(_) | TraversalOperator::LegacyIndex(_) if self.is_any(&value) => continue,
                TraversalOperator::Index(index) => self.text_of(index, scope)?,
                TraversalOperator::LegacyIndex(index) => index.value().to_string(),
                splat => {
                    // After `.*`, only names apply to each item. After `[*]`, indexes do too.
                    let applies = |next: &&Decorated<TraversalOperator>| {
                        matches!(splat, TraversalOperator::FullSplat(_))
                            || matches!(next.value(), TraversalOperator::GetAttr(_))
                    };
                    let (inner, outer) = rest.split_at(rest.iter().take_while(applies).count());
                    let single = if value.is_null() { &[] } else { std::slice::from_ref(&value) };
                    let items = value.items().unwrap_or(single).iter().map(|item| {
                        let item = self.deeper(|this| this.traverse(item.clone(), inner, scope, place));
                        item.unwrap_or_else(|| Value::unknown(place))
                    });
                    (value, operators) = (Value::list(place, items), outer);
                    continue;
                }
            };
            value = self.index(&value, &key, place)?;
        }
        Some(value)
    }

    fn is_any(&self, value: &Value) -> bool {
        matches!(value.kind, Kind::Block(instance) if self.instances[instance].is_any)
    }

    pub(super) fn index(&mut self, value: &Value, key: &str, place: &Place) -> Option<Value> {
        let found = match &value.kind {
            Kind::Unknown(_) => return None,
            Kind::Block(instance) => return self.attribute(*instance, key),
            Kind::Map(fields) => fields.get(key),
            Kind::List(items) | Kind::Set(items) => key.parse().ok().and_then(|nth: usize| items.get(nth)),
            _ => None,
        };
        Some(found.map_or_else(|| Value::error(place), Value::clone))
    }

    pub(super) fn template(&mut self, template: &Template, text: Text, scope: &Scope, place: &Place) -> Option<Value> {
        let mut parts = Vec::new();
        self.render(template, text, [Strip::None; 2], scope, &mut parts)?;
        Some(Value::joined(place, parts))
    }

    /// `around` has the `~` marks of the directives before and after the template.
    fn render(
        &mut self,
        template: &Template,
        text: Text,
        around: [Strip; 2],
        scope: &Scope,
        parts: &mut Vec<Value>,
    ) -> Option<()> {
        let inner = if text == Text::Lines { text } else { Text::Escaped };
        for (nth, element) in template.iter().enumerate() {
            match element {
                Element::Literal(literal) => {
                    let before =
                        nth.checked_sub(1).and_then(|nth| template.get(nth)).map_or(around[0], |one| marks(one)[1]);
                    let after = template.get(nth + 1).map_or(around[1], |one| marks(one)[0]);
                    let mut place = scope.source.place(element);
                    let literal =
                        if text == Text::Escaped { literal.replace("\\n", "\n") } else { literal.to_string() };
                    // HCL splits a literal into lines, so `~` strips white space on one line only.
                    let last = literal.split_inclusive('\n').count().saturating_sub(1);
                    for (nth, line) in literal.split_inclusive('\n').enumerate() {
                        let line = if nth == 0 && before.strip_end() { line.trim_start() } else { line };
                        let line = if nth == last && after.strip_start() { line.trim_end() } else { line };
                        parts.push(self.literal(&place, line)?);
                        place.line = place.line.map(|line| line + usize::from(text == Text::Lines));
                    }
                }
                Element::Interpolation(interpolation) => {
                    let value = self.evaluate(&interpolation.expr, scope);
                    self.spend(value.size)?;
                    parts.push(value);
                }
                Element::Directive(directive) => {
                    let rendered = self.deeper(|this| this.directive(directive, inner, scope, parts));
                    // The text that it may produce can hold any number of lines.
                    let place = scope.source.place(element);
                    parts.extend(rendered.is_none().then(|| Value::unknown(&place)));
                }
            }
        }
        Some(())
    }

    fn directive(&mut self, directive: &Directive, text: Text, scope: &Scope, parts: &mut Vec<Value>) -> Option<()> {
        match directive {
            Directive::If(choice) => {
                let (first, end) = (&choice.if_expr, choice.endif_expr.strip);
                let middle = choice.else_expr.as_ref().map_or(end, |other| other.strip);
                match (self.evaluate(&first.cond_expr, scope).truth()?, &choice.else_expr) {
                    (true, _) => self.render(&first.template, text, [first.strip, middle], scope, parts),
                    (false, Some(other)) => self.render(&other.template, text, [middle, end], scope, parts),
                    (false, None) => Some(()),
                }
            }
            Directive::For(each) => {
                let (each, end) = (&each.for_expr, each.endfor_expr.strip);
                let collection = self.evaluate(&each.collection_expr, scope);
                let rounds = self.rounds(&collection, [each.key_var.as_ref(), Some(&each.value_var)], scope)?;
                rounds.iter().try_for_each(|scope| self.render(&each.template, text, [each.strip, end], scope, parts))
            }
        }
    }
}

/// The `~` marks of an element's first and last braces.
fn marks(element: &Element) -> [Strip; 2] {
    match element {
        Element::Literal(_) => [Strip::None; 2],
        Element::Interpolation(interpolation) => [interpolation.strip; 2],
        Element::Directive(directive) => match &**directive {
            Directive::If(choice) => [choice.if_expr.strip, choice.endif_expr.strip],
            Directive::For(each) => [each.for_expr.strip, each.endfor_expr.strip],
        },
    }
}
