//! A story in pages, as Killercoda has them: Markdown with commands to run, scripts that start when
//! a page opens, and a check that runs when the learner asks for it.
//!
//! `spec.pages` takes the place of `steps` and `debrief`, which are derived from it. So page `n` is
//! step `n` of the [`Lesson`](crate::Lesson), and the last page is its end.
//!
//! Reading order: `spec`, [`document`] with `prose`, `scripts`, `progress` with `check`, `solution`,
//! [`test`](mod@test), `lint`, `downloads`.

mod check;
pub mod document;
mod downloads;
mod lint;
mod problem;
mod programs;
mod progress;
mod prose;
mod scripts;
mod solution;
mod spec;
pub mod test;

pub use check::{CHECK_TIME_MAX, CheckState, PageAction, Verdict};
pub use document::Document;
pub use downloads::{missing_downloads, with_downloads};
pub(crate) use lint::lint;
pub(crate) use progress::PageProgress;
pub use progress::{Foreground, SetUp};
pub(crate) use scripts::upload;
pub(crate) use spec::{Asset, Misfit};
pub use spec::{Page, PageKind, Pages, Source};
