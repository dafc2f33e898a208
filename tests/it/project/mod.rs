//! The repository itself: its manual and its source conventions.

/// The order of the modules of the app.
mod module_order;
/// Commands, links and lists in the documentation.
mod readme;
/// Source conventions: crate dependencies, module docs, exports.
mod tidy;
/// The pictures and the output that the tutorials show.
mod tutorials;
