//! `stty`: the size of a terminal, and its echo. Source of the messages: coreutils 9.1.

use podlab_guest_common::stdio;
use podlab_machine::guest::Context;
use podlab_machine::kernel::descriptor::PipeId;

#[derive(Debug, thiserror::Error)]
enum Error {
    #[error("stty: 'standard input': Inappropriate ioctl for device")]
    NoTerminal,
    #[error("stty: missing argument to '{0}'\nTry 'stty --help' for more information.")]
    NoValue(String),
    #[error("stty: invalid integer argument: '{0}'")]
    NoNumber(String),
    #[error("podlab: its stty has only size, rows N, cols N, echo, -echo, -ixon and sane")]
    NotModelled,
}

pub(crate) fn stty(context: &mut Context<'_, '_>) -> i32 {
    let terminal = stdio::terminal(0, context.host, context.kernel).ok_or(Error::NoTerminal);
    let Err(error) = terminal.and_then(|terminal| apply(terminal, context)) else { return 0 };
    context.err.extend(format!("{error}\n").bytes());
    1
}

fn apply(terminal: PipeId, context: &mut Context<'_, '_>) -> Result<(), Error> {
    let mut words = context.argv[1..].iter();
    if words.len() == 0 {
        return Err(Error::NotModelled);
    }

    while let Some(word) = words.next() {
        let (columns, rows) = context.kernel.terminal_size(terminal).ok_or(Error::NoTerminal)?;
        match word.as_str() {
            "size" => context.print_line(&format!("{rows} {columns}")),
            "echo" | "sane" => context.kernel.set_terminal_echo(terminal, true),
            "-echo" => context.kernel.set_terminal_echo(terminal, false),
            // Ctrl-S never stops the output here.
            "-ixon" => {}
            "rows" | "cols" | "columns" => {
                let value = words.next().ok_or_else(|| Error::NoValue(word.clone()))?;
                let value = value.parse().map_err(|_| Error::NoNumber(value.clone()))?;
                let size = if word == "rows" { (columns, value) } else { (value, rows) };
                let cause = context.kernel.cause_of(context.host);
                context.kernel.resize_terminal(terminal, size, cause);
            }
            _ => return Err(Error::NotModelled),
        }
    }
    Ok(())
}
