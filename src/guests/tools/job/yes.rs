//! `yes [word…]`: prints a line for ever.

use podlab_machine::guest::{Context, Guest, GuestContext, Step};

use crate::endless;

/// The lines that are written at once.
const LINES_PER_WRITE: usize = 512;
/// Fewer are written where they would exceed this.
const WRITE_BYTES_MAX: usize = 1 << 20;

#[derive(Clone, Debug)]
pub(crate) struct Yes {
    /// With its newline.
    line: String,
}

impl Yes {
    pub(crate) fn new(context: &Context<'_, '_>) -> Self {
        let args = &context.argv[1..];
        let text = if args.is_empty() { "y".to_owned() } else { args.join(" ") };
        Self { line: text + "\n" }
    }
}

impl Guest for Yes {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        if endless::is_output_lost(ctx) {
            return endless::burn_a_while(ctx);
        }

        let lines = (WRITE_BYTES_MAX / self.line.len()).clamp(1, LINES_PER_WRITE);
        ctx.out.print(&self.line.repeat(lines));
        Step::Again
    }
}
