//! A finite state of a specification: a size for each sort, a table for each symbol, and the messages in flight.

use std::ops::Range;
use std::sync::Arc;

use crate::parse::FIELDS;
use crate::spec::{Kind, Spec, Type};

/// An element of a sort, counted from 0; a truth value; or a set, as a bit mask.
pub type Value = u16;

/// A symbol, and the values of its fields.
pub type Message = (usize, [Value; FIELDS]);

/// Where the table of each symbol is in a [`Structure`].
#[derive(Debug)]
pub struct Layout {
    /// The most elements that each sort can have.
    pub capacities: Vec<usize>,
    /// For each symbol, the start of its table and the stride of each argument.
    pub tables: Vec<(usize, Vec<usize>)>,
    pub ranges: Vec<Range<usize>>,
    pub fixed: Range<usize>,
    pub state: Range<usize>,
    len: usize,
}

impl Layout {
    pub fn new(spec: &Spec, capacities: Vec<usize>) -> Arc<Layout> {
        let count = spec.symbols.len();
        let (mut tables, mut ranges, mut len) = (vec![(0, Vec::new()); count], vec![0..0; count], 0);
        let [fixed, state, _] = [Kind::Fixed, Kind::State, Kind::Ghost].map(|kind| {
            let first = len;
            for (nth, symbol) in spec.symbols.iter().enumerate().filter(|(_, symbol)| symbol.kind == kind) {
                let (mut strides, mut size) = (Vec::new(), 1);
                for of in &symbol.arguments {
                    strides.push(size);
                    size *= count_of(*of, &capacities);
                }
                (tables[nth], ranges[nth]) = ((len, strides), len..len + size);
                len += size;
            }
            first..len
        });
        Arc::new(Layout { capacities, tables, ranges, fixed, state, len })
    }

    pub fn index(&self, symbol: usize, arguments: &[Value]) -> usize {
        let (start, strides) = &self.tables[symbol];
        assert_eq!(strides.len(), arguments.len(), "the wrong number of arguments for symbol {symbol}");
        arguments.iter().zip(strides).fold(*start, |at, (argument, stride)| at + usize::from(*argument) * stride)
    }
}

/// The number of values of a type, if the sorts have these sizes.
pub fn count_of(of: Type, sizes: &[usize]) -> usize {
    match of {
        Type::Bool => 2,
        Type::Sort(sort) => sizes[sort],
        Type::Set(sort) => 1 << sizes[sort],
    }
}

/// All lists whose n-th number is below the n-th count.
pub fn tuples(counts: impl Iterator<Item = usize>) -> Vec<Vec<Value>> {
    counts.fold(vec![Vec::new()], |lists, count| {
        let extended = |list: &Vec<Value>| (0..count as Value).map(|value| [list, &[value][..]].concat()).collect();
        lists.iter().flat_map::<Vec<_>, _>(extended).collect()
    })
}

#[derive(Clone, Debug)]
pub struct Structure {
    pub layout: Arc<Layout>,
    pub sizes: Vec<usize>,
    pub values: Vec<Value>,
    /// Sorted, without duplicates.
    pub messages: Vec<Message>,
}

impl Structure {
    /// The initial state, with all sorts at their capacity.
    pub fn new(layout: &Arc<Layout>) -> Structure {
        let (sizes, values) = (layout.capacities.clone(), vec![0; layout.len]);
        Structure { layout: Arc::clone(layout), sizes, values, messages: Vec::new() }
    }

    /// Becomes a copy of a structure with the same layout, without allocating.
    pub fn copy_from(&mut self, other: &Structure) {
        self.sizes.copy_from_slice(&other.sizes);
        self.values.copy_from_slice(&other.values);
        self.messages.clone_from(&other.messages);
    }

    /// Sets the size of a sort. It may be empty until its first element appears.
    pub fn resize(&mut self, sort: usize, size: usize) {
        assert!(size <= self.layout.capacities[sort], "sort {sort} has no room for {size} elements");
        self.sizes[sort] = size;
    }

    pub fn get(&self, symbol: usize, arguments: &[Value]) -> Value {
        self.values[self.layout.index(symbol, arguments)]
    }

    pub fn set(&mut self, symbol: usize, arguments: &[Value], value: impl Into<Value>) {
        self.values[self.layout.index(symbol, arguments)] = value.into();
    }

    pub fn send(&mut self, symbol: usize, fields: &[Value]) {
        let mut message = (symbol, [0; FIELDS]);
        message.1[..fields.len()].copy_from_slice(fields);
        if let Err(at) = self.messages.binary_search(&message) {
            self.messages.insert(at, message);
        }
    }

    /// Every list of arguments that a symbol can have.
    pub fn places(&self, spec: &Spec, symbol: usize) -> Vec<Vec<Value>> {
        tuples(spec.symbols[symbol].arguments.iter().map(|of| count_of(*of, &self.sizes)))
    }

    /// The state as a list of facts, such as `view(broker1) = version0`. Relations are listed only where they are true.
    pub fn facts(&self, spec: &Spec, symbol: usize) -> Vec<String> {
        let declared = &spec.symbols[symbol];
        let named = |arguments: &[Value]| applied(spec, &declared.name, declared.arguments.iter().copied(), arguments);
        if declared.kind == Kind::Message {
            return self.messages.iter().filter(|(kind, _)| *kind == symbol).map(|(_, fields)| named(fields)).collect();
        }
        let fact = |place: Vec<Value>| match (declared.result, self.get(symbol, &place)) {
            (Type::Bool, value) => (value != 0).then(|| named(&place)),
            (of, value) => Some(format!("{} = {}", named(&place), shown(spec, of, value))),
        };
        self.places(spec, symbol).into_iter().filter_map(fact).collect()
    }

    /// The facts that are true in `after` but not in this state, and the relations that are no longer true.
    pub fn changes(&self, spec: &Spec, after: &Structure, is_shown: impl Fn(usize) -> bool) -> Vec<String> {
        let mut changes = Vec::new();
        for (symbol, declared) in spec.symbols.iter().enumerate().filter(|(symbol, _)| is_shown(*symbol)) {
            let (old, new) = (self.facts(spec, symbol), after.facts(spec, symbol));
            changes.extend(new.iter().filter(|fact| !old.contains(fact)).cloned());
            let ended = old.iter().filter(|fact| declared.result == Type::Bool && !new.contains(fact));
            changes.extend(ended.map(|fact| format!("not {fact}")));
        }
        changes
    }
}

/// A value as text, such as `broker1` or `{broker0, broker2}`.
pub fn shown(spec: &Spec, of: Type, value: Value) -> String {
    match of {
        Type::Bool => (value != 0).to_string(),
        Type::Sort(sort) => format!("{}{value}", spec.sorts[sort].name.to_lowercase()),
        Type::Set(sort) => {
            let members = (0..Value::BITS as Value).filter(|member| value >> member & 1 != 0);
            format!("{{{}}}", members.map(|m| shown(spec, Type::Sort(sort), m)).collect::<Vec<_>>().join(", "))
        }
    }
}

/// A symbol or an action with its arguments, as text.
pub fn applied(spec: &Spec, name: &str, types: impl Iterator<Item = Type>, values: &[Value]) -> String {
    let arguments: Vec<String> = types.zip(values).map(|(of, value)| shown(spec, of, *value)).collect();
    if arguments.is_empty() { name.to_owned() } else { format!("{name}({})", arguments.join(", ")) }
}
