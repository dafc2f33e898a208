//! Turns the tree of a pattern into the instructions of a backtracking search.

use std::sync::Arc;

use super::parse::{Assertion, Class, Node, PatternError};

/// The most nodes that are compiled, with counted repetitions written out. podlab's own limit.
const NODES_MAX: usize = 100_000;

/// Numbers are those of other instructions, unless they are called slots.
#[derive(Clone, Debug)]
pub(super) enum Instruction {
    Class(Arc<Class>),
    Assert(Assertion),
    Reference {
        group: usize,
        ignores_case: bool,
    },
    /// Moves back by this many characters, for a lookbehind.
    Back(usize),
    Jump(usize),
    /// Goes on at `first`, and if that fails at `second`.
    Split {
        first: usize,
        second: usize,
    },
    /// Notes the position in a slot.
    Save(usize),
    /// Ends a loop whose body has matched nothing.
    LeaveIfStuck {
        slot: usize,
        to: usize,
    },
    /// What follows, up to its own `Accept`, is a search of its own.
    Look {
        is_negated: bool,
        after: usize,
    },
    Atomic {
        after: usize,
    },
    Accept,
}

/// The instructions, and the number of slots that they need.
pub(super) fn compile(
    node: &Node,
    groups: usize,
) -> Result<(Vec<Instruction>, usize), PatternError> {
    let mut compiler = Compiler { program: Vec::new(), groups, slots: 2 * (groups + 1), nodes: 0 };
    compiler.node(node)?;
    compiler.program.push(Instruction::Accept);
    Ok((compiler.program, compiler.slots))
}

struct Compiler {
    program: Vec<Instruction>,
    groups: usize,
    slots: usize,
    nodes: usize,
}

impl Compiler {
    /// Makes room for an instruction that needs to know where later ones are.
    fn reserve(&mut self) -> usize {
        self.program.push(Instruction::Accept);
        self.program.len() - 1
    }

    fn node(&mut self, node: &Node) -> Result<(), PatternError> {
        self.nodes += if let Node::Class(class) = node { 1 + class.ranges.len() / 8 } else { 1 };
        if self.nodes > NODES_MAX {
            return Err(PatternError::TooLarge);
        }

        match *node {
            Node::Class(ref class) => {
                self.program.push(Instruction::Class(Arc::new(class.clone())))
            }
            Node::Assert(assertion) => self.program.push(Instruction::Assert(assertion)),
            Node::KeepOut => self.program.push(Instruction::Save(0)),
            Node::Reference { group, .. } if group > self.groups => {
                return Err(PatternError::NoSuchGroup);
            }
            Node::Reference { group, ignores_case } => {
                self.program.push(Instruction::Reference { group, ignores_case });
            }
            Node::Sequence(ref nodes) => nodes.iter().try_for_each(|node| self.node(node))?,
            Node::Either(ref alternatives) => self.either(alternatives, false)?,
            Node::Capture(group, ref inner) => {
                self.program.push(Instruction::Save(2 * group));
                self.node(inner)?;
                self.program.push(Instruction::Save(2 * group + 1));
            }
            Node::Atomic(ref inner) => {
                let start = self.reserve();
                self.node(inner)?;
                self.program.push(Instruction::Accept);
                self.program[start] = Instruction::Atomic { after: self.program.len() };
            }
            Node::Look { is_behind, is_negated, ref alternatives } => {
                let start = self.reserve();
                self.either(alternatives, is_behind)?;
                self.program.push(Instruction::Accept);
                self.program[start] = Instruction::Look { is_negated, after: self.program.len() };
            }
            Node::Repeat { ref node, min, max, is_lazy } => {
                (0..min).try_for_each(|_| self.node(node))?;
                self.optional(node, max.map(|max| max - min), is_lazy)?;
            }
        }
        Ok(())
    }

    /// In a lookbehind, each alternative begins as far back as it is long.
    fn either(&mut self, alternatives: &[Node], is_behind: bool) -> Result<(), PatternError> {
        let mut jumps = Vec::new();
        for (number, alternative) in (1..).zip(alternatives) {
            let split = (number < alternatives.len()).then(|| self.reserve());
            if is_behind {
                let length = length(alternative).ok_or(PatternError::VariableLookbehind)?;
                self.program.push(Instruction::Back(length));
            }
            self.node(alternative)?;

            if let Some(split) = split {
                jumps.push(self.reserve());
                let second = self.program.len();
                self.program[split] = Instruction::Split { first: split + 1, second };
            }
        }

        for jump in jumps {
            self.program[jump] = Instruction::Jump(self.program.len());
        }
        Ok(())
    }

    /// Up to `count` repetitions, or any number.
    fn optional(
        &mut self,
        node: &Node,
        count: Option<u32>,
        is_lazy: bool,
    ) -> Result<(), PatternError> {
        let mut splits = Vec::new();
        for _ in 0..count.unwrap_or(1) {
            let split = self.reserve();
            splits.push(split);
            match count {
                Some(_) => self.node(node)?,
                None => self.loop_body(node, split)?,
            }
        }

        let end = self.program.len();
        for split in splits {
            let (first, second) = if is_lazy { (end, split + 1) } else { (split + 1, end) };
            self.program[split] = Instruction::Split { first, second };
        }
        Ok(())
    }

    fn loop_body(&mut self, node: &Node, start: usize) -> Result<(), PatternError> {
        if let Node::Class(_) = node {
            self.node(node)?;
        } else {
            let slot = self.slots;
            self.slots += 1;
            self.program.push(Instruction::Save(slot));
            self.node(node)?;
            self.program.push(Instruction::LeaveIfStuck { slot, to: self.program.len() + 2 });
        }
        self.program.push(Instruction::Jump(start));
        Ok(())
    }
}

/// The characters that a node matches, if that is always the same number.
fn length(node: &Node) -> Option<usize> {
    match node {
        Node::Class(_) => Some(1),
        Node::Assert(_) | Node::KeepOut | Node::Look { .. } => Some(0),
        Node::Reference { .. } => None,
        Node::Sequence(nodes) => {
            nodes.iter().try_fold(0_usize, |sum, node| sum.checked_add(length(node)?))
        }
        Node::Either(nodes) => {
            let first = length(nodes.first()?)?;
            nodes[1..].iter().all(|node| length(node) == Some(first)).then_some(first)
        }
        Node::Capture(_, inner) | Node::Atomic(inner) => length(inner),
        Node::Repeat { node, min, max, .. } if *max == Some(*min) => {
            length(node)?.checked_mul(*min as usize).filter(|length| *length <= NODES_MAX)
        }
        Node::Repeat { .. } => None,
    }
}
