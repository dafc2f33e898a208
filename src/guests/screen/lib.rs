//! The programs that fill a terminal: `vim`, `nano`, `less`, `more`, `watch`; and those that set
//! one up: `clear`, `reset`, `tput`, `stty`.
//!
//! The editors and pagers are state machines that know no machine: keys come in, and a grid of
//! cells and requests for files come out. A thin guest around each reads the keys from a terminal
//! and writes the rows that changed.
//!
//! **Why no library.** The editors among Rust's libraries are widgets for a real terminal, and
//! `edtui`, which has vim's keys, has no `:` commands. An editor here is a process of a simulated
//! machine, and is cloned with it.
//!
//! | part | files |
//! |---|---|
//! | the terminal | `key` decodes input, `grid` writes output, `glyph` makes any text safe to show, `session` holds the terminal |
//! | the editors | `vim/` and `nano/`, on `text`, `file` and `yaml`; their guest is in `editor_guest` |
//! | the others | `pager/`, `watch`, `clear`, `tput`, `stty` |

mod child;
mod clear;
mod disk;
mod editor;
mod editor_guest;
mod file;
mod glyph;
mod grid;
mod key;
mod nano;
mod pager;
mod session;
mod stty;
mod styled;
mod text;
mod tput;
mod usage;
mod vim;
mod watch;
mod yaml;

use podlab_machine::guest::Installed::Nodes;
use podlab_machine::guest::{Command, boxed_or_message};

use self::editor_guest::EditorGuest;
use self::pager::PagerGuest;
use self::watch::Watch;

/// The tools of this crate, for the registry.
pub const COMMANDS: &[Command] = &[
    Command::immediate("clear", Nodes, clear::clear),
    Command::guest("less", Nodes, |it| boxed_or_message(PagerGuest::less(it))),
    Command::guest("more", Nodes, |it| boxed_or_message(PagerGuest::more(it))),
    Command::guest("nano", Nodes, |it| boxed_or_message(EditorGuest::nano(it))),
    Command::immediate("reset", Nodes, tput::reset),
    Command::immediate("stty", Nodes, stty::stty),
    Command::immediate("tput", Nodes, tput::tput),
    Command::guest("vi", Nodes, |it| boxed_or_message(EditorGuest::vim(it))),
    Command::guest("view", Nodes, |it| boxed_or_message(EditorGuest::vim(it))),
    Command::guest("vim", Nodes, |it| boxed_or_message(EditorGuest::vim(it))),
    Command::guest("watch", Nodes, |it| boxed_or_message(Watch::new(it))),
];

#[cfg(test)]
mod tests;
