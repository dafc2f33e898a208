//! A small xterm that is a value: bytes in, lines of styled text out.
//!
//! A [`Terminal`] lives in the cluster, so that rewinding, forking and looking back show it as it
//! was. Clones share the lines that have left the screen. From the marks that bash puts around its
//! prompts it knows the [`Command`]s that were run, and what is [`Typed`] at the prompt.
//!
//! **Invariants.** No sequence of bytes panics, and memory is bounded. A [`Line`] holds no control
//! character, so nothing that a program prints reaches the user's real terminal as a command. A
//! line keeps its number when it scrolls away or the width changes.
//!
//! **Why no library.** Neither `avt`'s `Vt` nor `vt100`'s `Parser` can be cloned.
//!
//! **Not modelled.** Answers to queries, the mouse, other character sets than UTF-8, the origin and
//! insert modes, and tab stops other than every eighth column.
//!
//! Source: "XTerm Control Sequences".
//!
//! Reading order: `style`, `line`, `parser`, `grid`, `scrollback`, `shell`, `terminal`, `control`.

mod control;
mod grid;
mod line;
mod parser;
mod scrollback;
mod shell;
mod style;
mod terminal;
#[cfg(test)]
mod tests;

pub use line::Line;
pub use shell::{Command, Ending, ShellState, Typed};
pub use style::Style;
pub use terminal::{Cursor, Modes, Terminal};
