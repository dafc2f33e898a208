//! Kubernetes release numbers, and how far the components of a cluster may differ.

use std::fmt;
use std::str::FromStr;

/// How many minor versions a kubelet may be older than the API server. Source: the version skew
/// policy, since v1.28.
pub const KUBELET_SKEW_MAX: u32 = 3;
/// The last patch release that podlab offers of an older minor version.
const PATCH_MAX: u32 = 9;
/// The newest release that podlab offers, so that an ordinary cluster can be upgraded.
const NEWEST: Version = Version { minor: 36, patch: 4 };

/// A release `v1.MINOR.PATCH`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Version {
    pub minor: u32,
    pub patch: u32,
}

impl Version {
    /// The same as [`KUBERNETES_VERSION`](crate::KUBERNETES_VERSION).
    pub const CURRENT: Self = Self { minor: 36, patch: 2 };
    /// The first release without dockershim.
    pub const OLDEST: Self = Self { minor: 24, patch: 0 };

    /// The releases for which podlab has packages and images, oldest first.
    pub fn releases() -> impl DoubleEndedIterator<Item = Self> {
        let minors = Self::OLDEST.minor..=Self::CURRENT.minor;
        minors
            .flat_map(|minor| (0..=PATCH_MAX).map(move |patch| Self { minor, patch }))
            .filter(|it| *it <= NEWEST)
    }

    /// Without the `v`.
    #[must_use]
    pub fn number(self) -> String {
        format!("1.{}.{}", self.minor, self.patch)
    }
}

impl fmt::Display for Version {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "v{}", self.number())
    }
}

impl FromStr for Version {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let number = text.trim_prefix('v');
        Self::releases().rfind(|release| release.number() == number).ok_or_else(|| {
            let oldest = Self::OLDEST;
            format!(
                "podlab has no release \"{text}\"; choose one from {oldest} to {NEWEST}, with a \
                     patch number up to {PATCH_MAX}"
            )
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_current_release_is_the_simulated_one() {
        assert_eq!(crate::KUBERNETES_VERSION.parse(), Ok(Version::CURRENT));
    }
}
