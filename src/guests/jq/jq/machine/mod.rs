//! Runs a [`Program`] on one input, in steps.
//!
//! The machine goes down into a node with an input ([`enter`]), and an output goes up through the
//! frames on the stack ([`deliver`]). A node that has more outputs leaves a fork, which remembers
//! the stack; when a branch is exhausted, the machine goes back to the latest fork. Nothing
//! recurses, so it can stop after any step, and a call in tail position takes no room.

mod census;
mod deliver;
mod enter;
mod state;

use std::fmt;
use std::sync::Arc;

use self::state::{Choice, Closure, Fork, ForkIndex, Frame, Item, Scope, Stack, Tracking};
use super::builtins::{Effect, paths};
use super::error::{Error, Outcome};
use super::program::Program;
use crate::json::Value;
use crate::limits::{CALL_DEPTH, Refusal, TOTAL_BYTES};
use crate::pattern::Patterns;

/// What a frame, fork or binding counts.
const LINK_BYTES: u64 = 128;
/// Memory is counted again when this much may have been allocated.
const CENSUS_BYTES: u64 = 32 << 20;

/// Why [`Machine::run`] has stopped.
#[derive(Debug)]
pub(super) enum Event {
    Output(Value),
    /// A builtin needs the world outside. It asks again until [`Machine::answer`] is called.
    Effect(Effect, Value),
    /// The work that it was allowed is done.
    Paused,
    Finished,
    Failed(Error),
}

#[derive(Clone, Default)]
enum Next {
    Enter(Closure, Item),
    Deliver(Item),
    #[default]
    Backtrack,
    Unwind(Value),
    Await(Effect, Item),
}

#[derive(Clone)]
pub(super) struct Machine {
    program: Arc<Program>,
    next: Next,
    stack: Stack,
    choices: Vec<Choice>,
    labels: usize,
    patterns: Patterns<podlab_guest_regex::Regex>,
    /// Units of work since the owner last took them. They never depend on whether a value was
    /// changed in place or copied, which a checkpoint of the cluster can influence.
    pub(super) work: u64,
    /// The result of the last census, and an upper bound for what has been allocated since.
    counted_bytes: u64,
    allocated_bytes: u64,
}

/// The lists are too long to be printed recursively.
impl fmt::Debug for Machine {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Machine({} frames, {} forks)", self.stack.depth(), self.choices.len())
    }
}

impl Machine {
    pub(super) fn new(program: Program) -> Self {
        Self {
            program: Arc::new(program),
            next: Next::Backtrack,
            stack: Stack::default(),
            choices: Vec::new(),
            labels: 0,
            patterns: Patterns::default(),
            work: 0,
            counted_bytes: 0,
            allocated_bytes: 0,
        }
    }

    /// Forgets the last run, and starts one with this input.
    pub(super) fn start(&mut self, input: Value) {
        self.stack = Stack::default();
        self.choices.clear();
        self.counted_bytes = input.bytes();
        self.next = Next::Enter(Scope::default().close(self.program.main), input.into());
    }

    pub(super) fn held_bytes(&self) -> u64 {
        self.counted_bytes
    }

    /// Gives the output of the builtin that asked, if it has one.
    pub(super) fn answer(&mut self, answer: Result<Option<Value>, Value>) {
        let Next::Await(_, asked) = std::mem::take(&mut self.next) else {
            unreachable!("only an effect is answered");
        };
        self.next = match answer {
            Ok(Some(value)) => {
                self.allocated_bytes += value.bytes();
                Next::Deliver(Item { value, trail: asked.trail })
            }
            Ok(None) => Next::Backtrack,
            Err(thrown) => Next::Unwind(thrown),
        };
    }

    /// Runs until something happens, or until `work` has reached `work_max`.
    pub(super) fn run(&mut self, work_max: u64) -> Event {
        let program = Arc::clone(&self.program);

        while self.work < work_max {
            if let Err(refusal) = self.check_limits() {
                return Event::Failed(refusal.into());
            }
            self.work += 1;
            self.allocated_bytes += LINK_BYTES;

            let next = match std::mem::take(&mut self.next) {
                Next::Enter(closure, input) => self.enter(&program, closure, input),
                Next::Deliver(output) => match self.stack.pop() {
                    Some(frame) => self.deliver(&program, frame, output),
                    None => return Event::Output(output.value),
                },
                Next::Backtrack => match self.choices.pop() {
                    Some(choice) => self.resume(choice),
                    None => return Event::Finished,
                },
                Next::Unwind(thrown) => match self.stack.pop() {
                    Some(frame) => self.catch(&program, frame, thrown),
                    None => return Event::Failed(Error::Thrown(thrown)),
                },
                Next::Await(effect, input) => {
                    let event = Event::Effect(effect, input.value.clone());
                    self.next = Next::Await(effect, input);
                    return event;
                }
            };

            self.next = match next {
                Ok(next) => next,
                Err(Error::Thrown(thrown)) => Next::Unwind(thrown),
                Err(refused) => return Event::Failed(refused),
            };
        }
        Event::Paused
    }

    fn check_limits(&mut self) -> Result<(), Refusal> {
        if self.stack.depth() > CALL_DEPTH || self.choices.len() > CALL_DEPTH {
            return Err(Refusal::CallDepth);
        }

        if self.allocated_bytes > CENSUS_BYTES {
            let census = census::take(self);
            self.work += census.work;
            self.counted_bytes = census.bytes;
            self.allocated_bytes = 0;
        }
        if self.counted_bytes > TOTAL_BYTES { Err(Refusal::TotalBytes) } else { Ok(()) }
    }

    fn fork(&mut self, fork: Fork) -> ForkIndex {
        self.choices.push(Choice { fork, stack: self.stack.clone() });
        self.choices.len() - 1
    }

    fn resume(&mut self, choice: Choice) -> Outcome<Next> {
        self.stack = choice.stack;

        Ok(match choice.fork {
            Fork::Run(waiting) | Fork::Otherwise(Some(waiting)) => {
                Next::Enter(waiting.at, waiting.input)
            }
            Fork::Otherwise(None) | Fork::Fold { is_output: false, .. } => Next::Backtrack,
            Fork::Fold { state, .. } => Next::Deliver(state),
            Fork::Iterate { container, next } => self.iterate(container, next),
            Fork::Range { next, end, trail } => self.count(next, end, trail),
            Fork::Collected { items, trail } => {
                Next::Deliver(Item { value: Value::from(items).within_limits()?, trail })
            }
            Fork::Update { mut state, deleted } => {
                if !deleted.is_empty() {
                    self.touch(state.value.bytes());
                    state.value = paths::delete_all(state.value, &deleted.into())?;
                }
                Next::Deliver(state)
            }
            Fork::Unchanged { state, path } => {
                if let Fork::Update { deleted, .. } = &mut self.choices[state].fork {
                    deleted.push(path);
                }
                Next::Backtrack
            }
        })
    }

    /// Accounts for reading or making so many bytes.
    fn touch(&mut self, bytes: u64) {
        self.work += bytes / crate::process::BYTES_PER_WORK;
        self.allocated_bytes += bytes;
    }

    fn iterate(&mut self, container: Item, index: usize) -> Next {
        let Some(value) = container.value.child(index).cloned() else { return Next::Backtrack };

        let output = match (&container.trail, &container.value) {
            (None, _) => value.into(),
            (Some(_), Value::Object(object)) => {
                container.descend(&[(*object.keys()[index]).into()], value)
            }
            (Some(_), _) => container.descend(&[index.into()], value),
        };

        if container.value.child(index + 1).is_some() {
            self.fork(Fork::Iterate { container, next: index + 1 });
        }
        Next::Deliver(output)
    }

    fn count(&mut self, next: f64, end: f64, trail: Tracking) -> Next {
        if next >= end {
            return Next::Backtrack;
        }
        self.fork(Fork::Range { next: next + 1.0, end, trail: trail.clone() });
        Next::Deliver(Item { value: next.into(), trail })
    }

    /// Lets one frame see an error on its way up.
    fn catch(&mut self, program: &Program, frame: Frame, thrown: Value) -> Outcome<Next> {
        match frame {
            Frame::Try { handler, forks, trail } => {
                self.choices.truncate(forks);
                Ok(Next::Enter(handler, Item { value: thrown, trail }))
            }
            Frame::Label { thrown: own, forks } if own.equals(&thrown) => {
                self.choices.truncate(forks);
                Ok(Next::Backtrack)
            }
            Frame::NextPattern { binder, source, next, forks } => {
                self.choices.truncate(forks);
                Ok(self.destructure(program, binder, source, next))
            }
            _ => Err(Error::Thrown(thrown)),
        }
    }
}
