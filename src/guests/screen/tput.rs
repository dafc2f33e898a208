//! `tput` and `reset`. Source: the entry `xterm-256color` of ncurses' terminfo, and tput(1).

use podlab_guest_common::stdio;
use podlab_machine::guest::Context;

use crate::usage::{CommandLine, valued};

/// Source: "EXIT CODES" of tput(1).
const BAD_USAGE: i32 = 2;
const UNKNOWN_CAPABILITY: i32 = 4;

/// Leaves the alternate screen, ends bracketed paste, shows the cursor and clears the screen.
const RESET: &str = "\x1b[?2004l\x1b[?1049l\x1b[m\x1b[?25h\x1b[H\x1b[2J";

pub(crate) fn tput(context: &mut Context<'_, '_>) -> i32 {
    let line = match CommandLine::parse(&context.argv[1..], &[valued('T', "term")], true) {
        Ok(line) if !line.operands.is_empty() => line,
        _ => {
            context.err.extend_from_slice(b"Usage: tput [-T TERM] capability [parameters]\n");
            return BAD_USAGE;
        }
    };

    // Every terminal here is an xterm, whatever it is called.
    if !line.has('T') && context.env.get("TERM").is_none_or(String::is_empty) {
        context.print_error("No value for $TERM and no -T specified");
        return BAD_USAGE;
    }

    let mut rest = line.operands.as_slice();
    while let Some((name, after)) = rest.split_first() {
        let numbers: Vec<u16> = after.iter().map_while(|word| word.parse().ok()).collect();
        rest = &after[numbers.len()..];

        let Some(text) = capability(name, &numbers, context) else {
            let text = format!("podlab: its tput does not know the capability '{name}'\n");
            context.err.extend(text.bytes());
            return UNKNOWN_CAPABILITY;
        };
        context.print(&text);
    }
    0
}

/// Makes the terminal usable again, after a program that could not tidy up.
pub(crate) fn reset(context: &mut Context<'_, '_>) -> i32 {
    if context.argv.len() > 1 {
        context.err.extend_from_slice(b"podlab: its reset takes no arguments\n");
        return 1;
    }

    if let Some(terminal) = context.kernel.controlling_terminal(context.host) {
        context.kernel.set_terminal_echo(terminal, true);
    }
    context.print(RESET);
    0
}

fn capability(name: &str, numbers: &[u16], context: &Context<'_, '_>) -> Option<String> {
    Some(match (name, numbers) {
        ("cols", []) => format!("{}\n", size(context).0),
        ("lines", []) => format!("{}\n", size(context).1),
        ("setaf", [number]) => colour(30, *number),
        ("setab", [number]) => colour(40, *number),
        ("cup", [row, column]) => {
            format!("\x1b[{};{}H", u32::from(*row) + 1, u32::from(*column) + 1)
        }
        ("cuu", [count]) => format!("\x1b[{count}A"),
        ("cud", [count]) => format!("\x1b[{count}B"),
        ("cuf", [count]) => format!("\x1b[{count}C"),
        ("cub", [count]) => format!("\x1b[{count}D"),
        (_, []) => constant(name)?.to_owned(),
        _ => return None,
    })
}

/// Columns and rows of any standard stream that is a terminal, so that `$(tput cols)` works.
fn size(context: &Context<'_, '_>) -> (u16, u16) {
    let terminal =
        [2, 1, 0].into_iter().find_map(|it| stdio::terminal(it, context.host, context.kernel));
    terminal.and_then(|terminal| context.kernel.terminal_size(terminal)).unwrap_or((80, 24))
}

/// `black` is the code of colour 0, for the text or for its background.
fn colour(black: u16, number: u16) -> String {
    match number {
        0..8 => format!("\x1b[{}m", black + number),
        8..16 => format!("\x1b[{}m", black + 52 + number),
        _ => format!("\x1b[{};5;{number}m", black + 8),
    }
}

fn constant(name: &str) -> Option<&'static str> {
    Some(match name {
        "bel" => "\x07",
        "blink" => "\x1b[5m",
        "bold" => "\x1b[1m",
        "civis" => "\x1b[?25l",
        "clear" => "\x1b[H\x1b[2J\x1b[3J",
        "cnorm" => "\x1b[?12l\x1b[?25h",
        "colors" => "256\n",
        "cuu1" => "\x1b[A",
        "dim" => "\x1b[2m",
        "ed" => "\x1b[J",
        "el" => "\x1b[K",
        "el1" => "\x1b[1K",
        "home" => "\x1b[H",
        "op" => "\x1b[39;49m",
        "rc" => "\x1b8",
        "reset" => RESET,
        "rev" | "smso" => "\x1b[7m",
        "rmcup" => "\x1b[?1049l\x1b[23;0;0t",
        "rmso" => "\x1b[27m",
        "rmul" => "\x1b[24m",
        "sc" => "\x1b7",
        "sgr0" => "\x1b(B\x1b[m",
        "sitm" => "\x1b[3m",
        "smcup" => "\x1b[?1049h\x1b[22;0;0t",
        "smul" => "\x1b[4m",
        _ => return None,
    })
}
