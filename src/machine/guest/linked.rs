//! The guests that a program has been linked with.
//!
//! Only the top crate depends on all guests, so that an edit of one recompiles little else. The
//! crates between ask [`Registry::linked`], as they ask the global allocator for memory. The answer
//! is fixed before `main` begins.

use super::Registry;

/// Makes the registry of a program. `podlab_guests::link!` submits one.
#[derive(Debug)]
pub struct LinkedGuests(pub fn() -> Registry);

inventory::collect!(LinkedGuests);

impl Registry {
    /// The guests of this program; `None` in one without any, such as the kernel's own tests.
    pub(crate) fn linked() -> Option<Self> {
        let LinkedGuests(registry) = inventory::iter::<LinkedGuests>.into_iter().next()?;
        Some(registry())
    }
}
