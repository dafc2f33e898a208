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

/// Field access that allocates unseen: `pod.metadata.name`, `pod.status.conditions`.
///
/// An impl cannot be deprecated. Clippy does not see these, so the gate fails on any use in podlab.
#[cfg(not(clippy))]
mod implicit_expansion {
    use std::ops::{Deref, DerefMut};

    use crate::core::PodStatus;
    use crate::metav1::ObjectMeta;
    use crate::{LazyMeta, LazyPodStatus};

    impl Deref for LazyMeta {
        type Target = ObjectMeta;

        #[inline]
        fn deref(&self) -> &ObjectMeta {
            self.expanded()
        }
    }

    impl DerefMut for LazyMeta {
        fn deref_mut(&mut self) -> &mut ObjectMeta {
            self.make_mut()
        }
    }

    impl Deref for LazyPodStatus {
        type Target = PodStatus;

        #[inline]
        fn deref(&self) -> &PodStatus {
            self.expanded()
        }
    }
}
