//! What released versions had in this crate and podlab no longer uses.

use super::LazyPodStatus;
use super::core::PodStatus;

impl LazyPodStatus {
    #[deprecated(note = "use `to_api`")]
    #[expect(
        clippy::should_implement_trait,
        reason = "`Pod::status` used to hold the API's type, which callers cloned"
    )]
    #[must_use]
    pub fn clone(&self) -> PodStatus {
        self.to_api().into_owned()
    }
}
