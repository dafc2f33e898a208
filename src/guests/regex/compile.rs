//! Turns the tree of a pattern into the instructions of a backtracking search.

use regex_syntax::hir::Look;

use crate::PatternError;
use crate::parse::{Class, Node, Reference};

/// The most nodes that are compiled, with counted repetitions written out. podlab's own limit.
const NODES_MAX: usize = 100_000;

/// Numbers are those of other instructions, unless they are called slots.
#[derive(Clone, Debug)]
pub(crate) enum Instruction {
    Class(Class),
    Assert(Look),
    Reference(Reference),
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
    /// Sets both ends of a group at once, so that a reference inside it sees its last text.
    EndGroup {
        group: usize,
        start_slot: usize,
    },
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

#[derive(Debug)]
pub(crate) struct Program {
    pub(crate) instructions: Vec<Instruction>,
    /// The whole match counts as one. Each has two of the first slots.
    pub(crate) groups: usize,
    pub(crate) slots: usize,
    /// It begins with `.*`, so where it fails, it fails in the rest of the line too.
    pub(crate) begins_with_anything: bool,
}

pub(crate) fn compile(node: &Node, groups: usize) -> Result<Program, PatternError> {
    let mut compiler = Compiler { program: Vec::new(), groups, slots: 2 * groups, nodes: 0 };
    compiler.node(node)?;
    compiler.program.push(Instruction::Accept);

    let Compiler { program: instructions, slots, .. } = compiler;
    Ok(Program { instructions, groups, slots, begins_with_anything: node.begins_with_anything() })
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

    /// Notes the position in a new slot, and returns that.
    fn save_position(&mut self) -> usize {
        self.program.push(Instruction::Save(self.slots));
        self.slots += 1;
        self.slots - 1
    }

    fn node(&mut self, node: &Node) -> Result<(), PatternError> {
        self.nodes += 1;
        if self.nodes > NODES_MAX {
            return Err(PatternError::TooLarge);
        }

        match *node {
            Node::Class(ref class) => self.program.push(Instruction::Class(class.clone())),
            Node::Assert(look) => self.program.push(Instruction::Assert(look)),
            Node::KeepOut => self.program.push(Instruction::Save(0)),
            Node::Reference(reference) if reference.group >= self.groups => {
                return Err(PatternError::NoSuchGroup);
            }
            Node::Reference(reference) => self.program.push(Instruction::Reference(reference)),
            Node::Sequence(ref nodes) => nodes.iter().try_for_each(|node| self.node(node))?,
            Node::Either(ref alternatives) => self.either(alternatives, false)?,
            Node::Capture(group, ref inner) => {
                let start_slot = self.save_position();
                self.node(inner)?;
                self.program.push(Instruction::EndGroup { group, start_slot });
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
            let slot = self.save_position();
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
        Node::Reference(_) => None,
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
