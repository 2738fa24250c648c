//! Resolves references to variables, local values, resources and modules.
//!
//! Only what a cluster or a topic refers to is evaluated. When the steps run out, everything further is unknown.

use std::collections::{BTreeMap, HashMap, HashSet};
use std::ops::Range;
use std::path::PathBuf;
use std::rc::Rc;
use std::sync::Arc;

use hcl_edit::Span;
use hcl_edit::expr::Expression;
use hcl_edit::structure::{Block, Body, Structure};

use super::module::{Definition, Module, first_label, module_source};
use super::resources::is_relevant;
use super::syntax::Source;
use super::value::{Kind, Value};
use crate::place::Place;
use crate::repository::{Repository, normalised};

/// Tests have a lower limit, so that they reach it quickly.
const MAX_STEPS: usize = if cfg!(test) { 100_000 } else { 1_000_000 };
/// Handling so many values at once counts as one step.
const VALUES_PER_STEP: usize = 4;
/// The longest chain of expressions, each of which needs the next.
const MAX_DEPTH: usize = 100;
/// An instance of a block needs memory until the end, so it counts as several steps.
const STEPS_PER_INSTANCE: usize = 10;
const MAX_NESTED_MODULES: usize = 16;

/// The modules by their folders.
pub(super) type Modules = BTreeMap<PathBuf, Module>;

/// Where an expression stands.
#[derive(Clone)]
pub(super) struct Scope {
    /// The number of its module's [`Call`].
    pub(super) call: usize,
    pub(super) source: Rc<Source>,
    names: Option<Rc<Names>>,
}

/// What `each`, `count`, a loop or a template defines.
struct Names {
    own: BTreeMap<String, Value>,
    outer: Option<Rc<Names>>,
}

impl Scope {
    pub(super) fn new(call: usize, source: &Rc<Source>) -> Scope {
        Scope { call, source: source.clone(), names: None }
    }

    pub(super) fn with<'n>(&self, names: impl IntoIterator<Item = (&'n str, Value)>) -> Scope {
        let own = names.into_iter().map(|(name, value)| (name.to_owned(), value)).collect();
        Scope { names: Some(Rc::new(Names { own, outer: self.names.clone() })), ..self.clone() }
    }

    pub(super) fn get(&self, name: &str) -> Option<&Value> {
        std::iter::successors(self.names.as_deref(), |names| names.outer.as_deref())
            .find_map(|names| names.own.get(name))
    }
}

/// A module with its arguments. The root module has the number 0.
#[derive(Clone)]
pub(super) struct Call<'a> {
    pub(super) module: &'a Module,
    /// The value of `path.module`.
    pub(super) path: PathBuf,
    /// The instance of the block that calls it.
    pub(super) caller: Option<usize>,
    depth: usize,
}

/// A block, with one value of `count.index` or `each`.
#[derive(Clone)]
pub(super) struct Instance<'a> {
    pub(super) block: &'a Block,
    pub(super) scope: Scope,
    pub(super) place: Place,
    /// Whether it stands for all instances of its block, because `count` or `for_each` is unknown.
    pub(super) is_any: bool,
    callee: Option<usize>,
}

/// The evaluation of a root module in one environment.
pub(super) struct Evaluator<'a> {
    pub(super) repository: &'a Repository,
    modules: &'a Modules,
    /// The files of variables, in order of precedence.
    files: &'a [&'a Module],
    /// Starts the ARN of each instance, and differs between evaluators.
    prefix: String,
    pub(super) calls: Vec<Call<'a>>,
    pub(super) instances: Vec<Instance<'a>>,
    /// The values so far, by the number of the call and the position of the definition.
    known: HashMap<(usize, usize), Value>,
    steps: usize,
    depth: usize,
    /// Whether a block that has no instances gets one.
    pub(super) enables_all: bool,
    pub(super) has_met_disabled: bool,
    /// The parts of files that were evaluated.
    pub(super) used: HashMap<(Arc<str>, Range<usize>), Rc<Source>>,
    /// Where objects are written.
    pub(super) objects: HashSet<Place>,
    /// What was needed and could not be read, each with a sentence.
    pub(super) unread: Vec<(Place, &'static str)>,
}

impl<'a> Evaluator<'a> {
    /// `id` must differ between the evaluators of one run.
    pub(super) fn new(
        repository: &'a Repository,
        modules: &'a Modules,
        root: &'a Module,
        files: &'a [&'a Module],
        id: usize,
    ) -> Self {
        Evaluator {
            repository,
            modules,
            files,
            prefix: format!("terraform#{id}#"),
            calls: vec![Call { module: root, path: ".".into(), caller: None, depth: 0 }],
            instances: Vec::new(),
            known: HashMap::new(),
            steps: 0,
            depth: 0,
            enables_all: false,
            has_met_disabled: false,
            used: HashMap::new(),
            objects: HashSet::new(),
            unread: Vec::new(),
        }
    }

    pub(super) fn is_exhausted(&self) -> bool {
        self.steps > MAX_STEPS
    }

    /// Counts a step that handles so many values. `None` if the steps have run out.
    pub(super) fn spend(&mut self, values: usize) -> Option<()> {
        self.steps = self.steps.saturating_add(1 + values / VALUES_PER_STEP);
        (!self.is_exhausted()).then_some(())
    }

    /// Runs `work` one level deeper, unless that is too deep or the steps have run out.
    pub(super) fn deeper<T>(&mut self, work: impl FnOnce(&mut Self) -> Option<T>) -> Option<T> {
        self.spend(0).filter(|_| self.depth < MAX_DEPTH)?;
        self.depth += 1;
        let result = work(self);
        self.depth -= 1;
        result
    }

    pub(super) fn mark_used(&mut self, source: &Rc<Source>, range: Option<Range<usize>>) {
        self.used.insert((source.document.place.file.clone(), range.unwrap_or_default()), source.clone());
    }

    /// A text that stands for an instance's ARN and bootstrap servers, which only AWS knows.
    pub(super) fn arn(&self, instance: usize) -> String {
        format!("{}{instance}", self.prefix)
    }

    pub(super) fn instance_with(&self, arn: &Value) -> Option<usize> {
        arn.text()?.strip_prefix(&self.prefix)?.parse().ok().filter(|nth| *nth < self.instances.len())
    }

    /// The value at an address such as `var.size`, as seen from the file `from`.
    pub(super) fn resolve(&mut self, call: usize, address: &str, from: Option<&Source>) -> Option<Value> {
        let position = self.calls[call].module.position(address, from)?;
        Some(self.definition(call, position, address))
    }

    pub(super) fn definition(&mut self, call: usize, position: usize, address: &str) -> Value {
        if let Some(value) = self.known.get(&(call, position)) {
            return value.clone();
        }
        let module = self.calls[call].module;
        let Definition { source, structure } = &module.definitions[position];
        let (scope, unknown) = (Scope::new(call, source), Value::unknown(&source.place(structure)));
        self.unread.extend(module.overridden.get(address).map(|place| (place.clone(), "Override files are not read.")));
        // A definition that refers to itself finds this value.
        self.known.insert((call, position), unknown.clone());
        let value = match structure {
            Structure::Attribute(local) => Some(self.named(&local.value, local.key.as_str(), &scope)),
            Structure::Block(block) if block.has_ident("variable") => self.variable(block, address, &scope),
            Structure::Block(block) if block.has_ident("output") => self.argument(&block.body, "value", &scope),
            Structure::Block(block) => self.expand(block, &scope),
        };
        let value = value.unwrap_or(unknown);
        self.known.insert((call, position), value.clone());
        value
    }

    fn named(&mut self, expression: &Expression, key: &str, scope: &Scope) -> Value {
        self.mark_used(&scope.source, expression.span());
        self.evaluate(expression, scope).named(key)
    }

    fn argument(&mut self, body: &Body, name: &str, scope: &Scope) -> Option<Value> {
        self.spend(body.len());
        Some(self.named(&body.get_attribute(name)?.value, name, scope))
    }

    fn variable(&mut self, block: &Block, address: &str, scope: &Scope) -> Option<Value> {
        self.mark_used(&scope.source, block.span());
        let (name, mut given) = (first_label(block), None);
        if let Some(caller) = self.calls[scope.call].caller {
            let caller = self.instances[caller].clone();
            given = self.argument(&caller.block.body, name, &caller.scope);
        } else {
            for Definition { source, structure } in self.files.iter().filter_map(|file| file.get(address)) {
                given = Some(self.named(&structure.as_attribute()?.value, name, &Scope::new(0, source)));
            }
        }
        let property = |name| block.body.get_attribute(name).map(|attribute| &attribute.value);
        let is_nullable = property("nullable").and_then(Expression::as_bool) != Some(false);
        let value = match given.filter(|given| is_nullable || !given.is_null()) {
            Some(given) => given,
            None => self.named(property("default")?, name, scope),
        };
        match property("type") {
            Some(constraint) => self.convert(value, constraint, scope),
            None => Some(value),
        }
    }

    /// Converts a variable's value to its type. This adds the defaults of `optional`, and drops other attributes.
    fn convert(&mut self, value: Value, constraint: &Expression, scope: &Scope) -> Option<Value> {
        let Some(call) = constraint.as_func_call() else { return Some(value) };
        self.spend(value.size)?;
        let (inner, place) = (call.args.get(0)?, &value.place);
        let converted = match (call.name.name.as_str(), &value.kind) {
            ("optional", Kind::Null) => {
                let default = call.args.get(1).map_or(value, |default| self.evaluate(default, scope));
                return self.convert(default, inner, scope);
            }
            ("optional", _) => return self.convert(value, inner, scope),
            (name @ ("list" | "set"), Kind::List(items) | Kind::Set(items)) => {
                let items = items.iter().map(|item| self.convert(item.clone(), inner, scope));
                let items = items.collect::<Option<Vec<_>>>()?;
                if name == "set" { Value::set(place, &items) } else { Value::list(place, items) }
            }
            ("map", Kind::Map(fields)) => {
                let field =
                    |(key, field): (&String, &Value)| Some((key.clone(), self.convert(field.clone(), inner, scope)?));
                Value::map(place, fields.iter().map(field).collect::<Option<Vec<_>>>()?)
            }
            ("object", Kind::Map(fields)) => {
                let mut all = Vec::new();
                for (key, constraint) in inner.as_object()? {
                    let name = self.object_key(key, scope)?;
                    let field = fields.get(&name).cloned().unwrap_or_else(|| Value::null(place));
                    let field = self.convert(field, constraint.expr(), scope)?.named(&name);
                    all.push((name, field));
                }
                Value::map(place, all)
            }
            _ => return Some(value),
        };
        Some(converted)
    }

    /// The instances of a block: one, a list for `count`, or a map for `for_each`.
    fn expand(&mut self, block: &'a Block, scope: &Scope) -> Option<Value> {
        let place = &scope.source.place(block);
        let each = |key, value| Value::map(place, [("key".to_owned(), key), ("value".to_owned(), value)]);
        let index = |index| Value::map(place, [("index".to_owned(), index)]);
        if let Some(count) = self.argument(&block.body, "count", scope) {
            if let Some(count) = count.count() {
                let count = if self.is_enabled(count > 0) { count.max(1) } else { 0 };
                self.spend(count)?;
                let scopes = (0..count).map(|nth| scope.with([("count", index(Value::of(place, nth)))]));
                let all: Option<Vec<_>> = scopes.map(|scope| self.instance(block, scope, false)).collect();
                return Some(Value::list(place, all?));
            }
        } else if let Some(collection) = self.argument(&block.body, "for_each", scope) {
            self.spend(collection.size)?;
            // Terraform accepts no list here, but a function that returns a set may be known only as a list.
            let collection = collection.items().map_or(collection.clone(), |items| Value::set(place, items));
            let pairs = collection.pairs().filter(|pairs| !pairs.is_empty() || !self.is_enabled(false));
            if let Some(pairs) = pairs.filter(|pairs| pairs.iter().all(|(key, _)| key.text().is_some())) {
                let instance = |(key, value): (Value, Value)| {
                    Some((key.text()?, self.instance(block, scope.with([("each", each(key, value))]), false)?))
                };
                return Some(Value::map(place, pairs.into_iter().map(instance).collect::<Option<Vec<_>>>()?));
            }
        } else {
            return self.instance(block, scope.clone(), false);
        }
        // One instance stands for all. That would be wrong for subnets, whose number matters.
        let scope = scope.with(["count", "each"].map(|name| (name, Value::unknown(place))));
        self.instance(block, scope, true).filter(|_| block.has_ident("module") || is_relevant(block))
    }

    /// Whether to evaluate something that the files switch on or off.
    pub(super) fn is_enabled(&mut self, is_on: bool) -> bool {
        self.has_met_disabled |= !is_on;
        is_on || self.enables_all
    }

    fn instance(&mut self, block: &'a Block, scope: Scope, is_any: bool) -> Option<Value> {
        self.spend(STEPS_PER_INSTANCE * VALUES_PER_STEP)?;
        let place = scope.source.place(block);
        let value = Value::new(&place, Kind::Block(self.instances.len()));
        self.instances.push(Instance { block, scope, place, is_any, callee: None });
        Some(value)
    }

    /// The call of the local module that an instance makes.
    pub(super) fn callee(&mut self, instance: usize) -> Option<usize> {
        let Instance { block, ref scope, callee, .. } = self.instances[instance];
        if callee.is_none() {
            let outer = Some(&self.calls[scope.call]).filter(|outer| outer.depth < MAX_NESTED_MODULES)?;
            let module = self.modules.get(&outer.module.callee(block)?)?;
            let path = PathBuf::from(".").join(normalised(&outer.path.join(module_source(block)?)));
            self.calls.push(Call { module, path, caller: Some(instance), depth: outer.depth + 1 });
            self.instances[instance].callee = Some(self.calls.len() - 1);
        }
        self.instances[instance].callee
    }

    /// An argument of an instance, or the list of its nested blocks with this name. `None` if it has neither.
    fn member(&mut self, instance: usize, name: &str) -> Option<Value> {
        let Instance { block, scope, place, .. } = self.instances[instance].clone();
        if let Some(value) = self.argument(&block.body, name, &scope) {
            return Some(value);
        }
        let mut all = Vec::new();
        for nested in block.body.blocks() {
            if nested.has_ident(name) {
                all.push(self.instance(nested, scope.clone(), false));
            } else if nested.has_ident("dynamic") && first_label(nested) == name {
                let iterator = nested.body.get_attribute("iterator").and_then(|iterator| iterator.value.as_variable());
                let pairs = self.argument(&nested.body, "for_each", &scope).and_then(|all| all.pairs());
                let Some((pairs, content)) = pairs.zip(nested.body.get_blocks("content").next()) else {
                    return Some(Value::unknown(&scope.source.place(nested)));
                };
                for (key, value) in pairs {
                    let each = Value::map(&place, [("key".to_owned(), key), ("value".to_owned(), value)]);
                    let scope = scope.with([(iterator.map_or(name, |iterator| iterator.as_str()), each)]);
                    all.push(self.instance(content, scope, false));
                }
            }
        }
        let all = all.into_iter().map(|nested| nested.unwrap_or_else(|| Value::unknown(&place)));
        (all.len() > 0).then(|| Value::list(&place, all))
    }

    /// The argument at a path such as `configuration_info.arn`. Null if it is not set.
    pub(super) fn get(&mut self, instance: usize, path: &str) -> Value {
        let (name, rest) = path.split_once('.').map_or((path, None), |(name, rest)| (name, Some(rest)));
        let Some(value) = self.member(instance, name) else { return Value::null(&self.instances[instance].place) };
        self.spend(value.size);
        let first = value.items().and_then(<[Value]>::first).filter(|first| matches!(first.kind, Kind::Block(_)));
        match (first.unwrap_or(&value), rest) {
            (Value { kind: Kind::Block(nested), .. }, Some(rest)) => self.get(*nested, rest),
            (value, Some(rest)) => rest.split('.').fold(value.clone(), |value, key| match &value.kind {
                Kind::Map(fields) => fields.get(key).cloned().unwrap_or_else(|| Value::null(&value.place)),
                Kind::Null => value,
                _ => Value::unknown(&value.place),
            }),
            (value, None) => value.clone(),
        }
    }

    /// What an expression gets for `INSTANCE.name`.
    pub(super) fn attribute(&mut self, instance: usize, name: &str) -> Option<Value> {
        let Instance { block, scope, place, .. } = self.instances[instance].clone();
        if let Some(call) = self.callee(instance) {
            return self.resolve(call, &format!("output.{name}"), None);
        }
        if is_relevant(block) && (["arn", "id", "cluster_arn"].contains(&name) || name.starts_with("bootstrap_brokers"))
        {
            return Some(Value::of(&place, self.arn(instance)));
        }
        match (module_source(block), first_label(block), name) {
            // This module creates one subnet for each range in the argument of the same name (its `main.tf`).
            (Some("terraform-aws-modules/vpc/aws"), _, "private_subnets" | "public_subnets" | "intra_subnets") => {
                let ranges = self.get(instance, name);
                Some(Value::list(&place, ranges.items()?.iter().map(|_| Value::unknown(&place))))
            }
            (Some(_), ..) => None,
            (_, "template_file", "rendered") => {
                let (text, names) = (self.get(instance, "template"), self.get(instance, "vars"));
                match text.place.line {
                    None => self.template_file(&text.place, &names, &scope),
                    Some(_) => Some(text).filter(|_| names.is_null()),
                }
            }
            // A provider may compute an argument that is null.
            _ => self.member(instance, name).filter(|value| !value.is_null()),
        }
    }
}
