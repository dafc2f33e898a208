//! Runs a tool that works on any number of files one file at a time, with pauses between them.

use std::fmt::{self, Debug};
use std::sync::Arc;

use podlab_machine::guest::{CommandError, Context, Guest, GuestContext, Pace, Step, is_generated};
use podlab_machine::image::executable::Flavour;

use crate::run::{Completed, take_output};
use crate::usage::with_arguments;

/// The work of a tool, which keeps its place between files.
pub(crate) trait FileWork: Clone + Debug + Send + Sync + 'static {
    /// Handles the next file. That counts as one; `pace` is for what it does beyond that.
    ///
    /// # Errors
    /// The step to take instead of going on: a wait, or the exit.
    fn advance(&mut self, context: &mut Context<'_, '_>, pace: &mut Pace) -> Result<(), Step>;

    /// See [`Guest::held_bytes`].
    fn held_bytes(&self) -> u64 {
        0
    }
}

/// The work that a command line asks for, or the exit code once its mistake has been printed.
pub(crate) type Planned<W> = Result<W, i32>;

/// The guest of a tool, for its table.
pub(crate) fn start<W: FileWork>(
    plan: fn(&mut Context<'_, '_>) -> Planned<W>,
    context: &mut Context<'_, '_>,
) -> Result<Box<dyn Guest>, CommandError> {
    Ok(match plan(context) {
        Ok(work) => guest(work, context),
        Err(code) => Completed::boxed(context, code),
    })
}

pub(crate) fn guest(work: impl FileWork, context: &Context<'_, '_>) -> Box<dyn Guest> {
    let argv = short_argv(context);
    Box::new(Paced { work, argv, flavour: context.flavour, pace: Pace::default() })
}

/// Does work that never waits without any pause, and returns the exit code.
pub(crate) fn run_to_end(work: Planned<impl FileWork>, context: &mut Context<'_, '_>) -> i32 {
    let mut work = match work {
        Ok(work) => work,
        Err(code) => return code,
    };
    with_arguments(&short_argv(context), context, |context| {
        loop {
            if let Err(Step::Exit(status)) = work.advance(context, &mut Pace::default()) {
                return status.code();
            }
        }
    })
}

/// Every [`Context::view`] searches the command line for paths in `/proc` and `/sys`, which takes
/// quadratic time if each operand needs a view. So the work gets only the first such path.
fn short_argv(context: &Context<'_, '_>) -> Vec<String> {
    let generated = context.argv.iter().find(|word| is_generated(word));
    context.argv.first().into_iter().chain(generated).cloned().collect()
}

#[derive(Clone, Debug)]
struct Paced<W> {
    work: W,
    argv: Vec<String>,
    flavour: Flavour,
    pace: Pace,
}

impl<W: FileWork> Guest for Paced<W> {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        let env = ctx.env();
        let mut context = Context::new(ctx.kernel, ctx.host, &self.argv, self.flavour, env);

        let step = loop {
            self.pace.count_files(1);
            let done = self.work.advance(&mut context, &mut self.pace);
            if let Err(step) = done.and_then(|()| self.pace.pause(context.host, context.kernel)) {
                break step;
            }
        };

        ctx.out = take_output(&mut context);
        step
    }

    fn held_bytes(&self) -> u64 {
        self.work.held_bytes()
    }
}

/// What a tool does with one operand. It returns an exit code.
type Action = dyn Fn(&str, &mut Context<'_, '_>, &mut Pace) -> i32 + Send + Sync;

/// Does the same with each operand, and exits with the highest of the codes.
#[derive(Clone)]
pub(crate) struct EachOperand {
    operands: Arc<[String]>,
    done: usize,
    action: Arc<Action>,
    status: i32,
}

impl EachOperand {
    pub(crate) fn new(
        operands: &[impl AsRef<str>],
        action: impl Fn(&str, &mut Context<'_, '_>, &mut Pace) -> i32 + Send + Sync + 'static,
    ) -> Self {
        let operands = operands.iter().map(|operand| operand.as_ref().to_owned()).collect();
        Self { operands, done: 0, action: Arc::new(action), status: 0 }
    }
}

impl FileWork for EachOperand {
    fn advance(&mut self, context: &mut Context<'_, '_>, pace: &mut Pace) -> Result<(), Step> {
        let operand = self.operands.get(self.done).ok_or(Step::exit(self.status))?;
        self.status = self.status.max((self.action)(operand, context, pace));
        self.done += 1;
        Ok(())
    }
}

impl Debug for EachOperand {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("EachOperand").field("done", &self.done).finish_non_exhaustive()
    }
}
