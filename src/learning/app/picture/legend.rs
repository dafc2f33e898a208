//! What the marks of the picture mean.

use podlab_picture::Mark;

use super::ink;
use crate::context::Context;

pub const MARKS: [(Mark, &str); 8] = [
    (Mark::Ready, "sign-ready"),
    (Mark::Starting, "sign-starting"),
    (Mark::Waiting, "sign-waiting"),
    (Mark::Terminating, "sign-terminating"),
    (Mark::Done, "sign-done"),
    (Mark::Broken, "sign-broken"),
    (Mark::Missing, "sign-missing"),
    (Mark::Unknown, "sign-unknown"),
];

/// The symbol and the meaning of each of these marks, once.
pub(crate) fn of_marks(context: &Context<'_>, marks: &[Mark]) -> Vec<String> {
    let used = MARKS.into_iter().filter(|(mark, _)| marks.contains(mark));
    used.map(|(mark, id)| format!("{} {}", ink::symbol(context.symbols, mark), context.text(id)))
        .collect()
}
