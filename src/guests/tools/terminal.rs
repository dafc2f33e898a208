//! What tools do differently at a terminal: columns and colours.

use podlab_guest_common::stdio::terminal;
use podlab_machine::guest::Context;

/// The width of the output where nothing tells it.
const DEFAULT_WIDTH: usize = 80;

pub(crate) fn is_terminal(context: &Context<'_, '_>) -> bool {
    terminal(1, context.host, context.kernel).is_some()
}

/// The columns of the terminal that standard output goes to, or else `$COLUMNS`.
pub(crate) fn output_width(context: &Context<'_, '_>) -> usize {
    let own = terminal(1, context.host, context.kernel);
    let size = own.and_then(|terminal| context.kernel.terminal_size(terminal));
    let columns = size.map(|(columns, _)| usize::from(columns));
    let columns = columns.or_else(|| context.env.get("COLUMNS")?.parse().ok());
    columns.filter(|columns| *columns > 0).unwrap_or(DEFAULT_WIDTH)
}

/// Whether `--color=WHEN` asks for colours here; `None` if it is no such word.
pub(crate) fn wants_colour(when: &str, context: &Context<'_, '_>) -> Option<bool> {
    match when {
        "always" | "yes" | "force" => Some(true),
        "never" | "no" | "none" => Some(false),
        "auto" | "tty" | "if-tty" => {
            Some(is_terminal(context) && context.env.get("TERM").is_some_and(|term| term != "dumb"))
        }
        _ => None,
    }
}
