//! The states that a search has found, called *nodes*. They are numbered in the order in which a single thread would
//! have found them.

use std::ops::Range;

/// The parent of an initial state.
pub(super) const ROOT: u32 = u32::MAX;

/// A list of packed states, each with the step that led to it.
#[derive(Default)]
pub(super) struct Block {
    pub(super) parents: Vec<u32>,
    /// The index of each step among the actions of the parent.
    pub(super) actions: Vec<u16>,
    pub(super) fingerprints: Vec<u64>,
    pub(super) bytes: Vec<u8>,
    /// Where each state ends in `bytes`.
    pub(super) ends: Vec<u32>,
}

impl Block {
    /// An empty block with room for this many states of `size` bytes each.
    pub(super) fn with_capacity(states: usize, size: usize) -> Block {
        Block {
            parents: Vec::with_capacity(states),
            actions: Vec::with_capacity(states),
            fingerprints: Vec::with_capacity(states),
            bytes: Vec::with_capacity(states * size),
            ends: Vec::with_capacity(states),
        }
    }

    fn state(&self, nth: usize) -> &[u8] {
        let start = nth.checked_sub(1).map_or(0, |before| self.ends[before]);
        &self.bytes[start as usize..self.ends[nth] as usize]
    }

    /// A block with only the states at these indices, and no spare capacity.
    pub(super) fn select(&self, places: &[usize]) -> Block {
        let mut bytes = Vec::with_capacity(places.iter().map(|nth| self.state(*nth).len()).sum());
        let append = |nth: &usize| {
            bytes.extend_from_slice(self.state(*nth));
            bytes.len() as u32
        };
        Block {
            parents: places.iter().map(|nth| self.parents[*nth]).collect(),
            actions: places.iter().map(|nth| self.actions[*nth]).collect(),
            fingerprints: places.iter().map(|nth| self.fingerprints[*nth]).collect(),
            ends: places.iter().map(append).collect(),
            bytes,
        }
    }

    pub(super) fn size(&self) -> u64 {
        let steps = self.parents.capacity() * 4 + self.actions.capacity() * 2;
        (size_of::<Block>()
            + steps
            + self.fingerprints.capacity() * 8
            + self.bytes.capacity()
            + self.ends.capacity() * 4) as u64
    }
}

/// For every node, the step that led to it. The packed state is kept only until the node is expanded.
#[derive(Default)]
pub(super) struct Nodes {
    /// The blocks, each with the range of its node numbers.
    blocks: Vec<(Range<u32>, Block)>,
    /// Number of blocks whose packed states have been freed.
    expanded: usize,
    bytes: u64,
}

impl Nodes {
    pub(super) fn len(&self) -> u32 {
        self.blocks.last().map_or(0, |(numbers, _)| numbers.end)
    }

    pub(super) fn bytes(&self) -> u64 {
        self.bytes
    }

    /// Adds a block. If the 32-bit node numbers run out, the length stays at [`ROOT`], and the search stops at its
    /// limit on states.
    pub(super) fn push(&mut self, block: Block) {
        self.bytes += block.size();
        self.blocks.push((self.len()..self.len().saturating_add(block.parents.len() as u32), block));
    }

    fn block_of(&self, node: u32) -> usize {
        self.blocks.partition_point(|(numbers, _)| numbers.end <= node)
    }

    /// The fingerprints and the packed states of these nodes.
    pub(super) fn states(&self, nodes: Range<u32>) -> Vec<(u64, &[u8])> {
        let from_start = self.blocks[self.block_of(nodes.start)..].iter().flat_map(|(numbers, block)| {
            let skipped = nodes.start.saturating_sub(numbers.start) as usize;
            (skipped..numbers.len()).map(|nth| (block.fingerprints[nth], block.state(nth)))
        });
        from_start.take(nodes.len()).collect()
    }

    /// Frees the states of the blocks before this node.
    pub(super) fn expanded_until(&mut self, node: u32) {
        let until = self.block_of(node);
        for (_, block) in &mut self.blocks[self.expanded..until] {
            self.bytes -= block.size();
            (block.fingerprints, block.bytes, block.ends) = Default::default();
            self.bytes += block.size();
        }
        self.expanded = until;
    }

    /// The path to a node: the index of its initial state, and the index of each action on the way.
    pub(super) fn path(&self, mut node: u32) -> (usize, Vec<usize>) {
        let mut choices = Vec::new();
        while node != ROOT {
            let (numbers, block) = &self.blocks[self.block_of(node)];
            let nth = (node - numbers.start) as usize;
            choices.push(usize::from(block.actions[nth]));
            node = block.parents[nth];
        }
        let root = choices.pop().unwrap_or(0);
        choices.reverse();
        (root, choices)
    }
}
