//! `clear`. Source: the capabilities `clear` and `E3` of xterm in ncurses' terminfo.

use podlab_machine::guest::Context;

use crate::usage::{CommandLine, switch, valued};

pub(crate) fn clear(context: &mut Context<'_, '_>) -> i32 {
    // Every terminal here is an xterm, whatever `-T` calls it.
    let flags = [valued('T', "term"), switch('x', "keep-scrollback")];
    match CommandLine::parse(&context.argv[1..], &flags, false) {
        Ok(line) if line.operands.is_empty() => {
            context.print(if line.has('x') { "\x1b[H\x1b[2J" } else { "\x1b[H\x1b[2J\x1b[3J" });
            return 0;
        }
        Ok(_) => {}
        Err(error) => context.print_error(&error.to_string()),
    }

    context.err.extend_from_slice(b"Usage: clear [-T TERM] [-x]\n");
    1
}
