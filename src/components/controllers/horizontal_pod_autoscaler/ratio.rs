//! Usage divided by its target.
//!
//! The original computes with floating point, and so does this, as the rounding can make a
//! difference of one Pod. Division and multiplication give the same result on every platform.

use podlab_model::Quantity;
use podlab_model::autoscaling::{HPAScalingRules, HorizontalPodAutoscalerBehavior};

/// `--horizontal-pod-autoscaler-tolerance`, in thousandths.
const TOLERANCE: i64 = 100;

/// Usage divided by the target.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ratio {
    used: i64,
    target: i64,
}

/// How far the ratio may differ from 1 without a change of the size, in thousandths.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Tolerances {
    up: i64,
    down: i64,
}

impl Ratio {
    /// A target of 0 counts as 1.
    #[must_use]
    pub fn of(used: i64, target: i64) -> Self {
        Self { used, target: target.max(1) }
    }

    #[must_use]
    pub(crate) fn is_above(self) -> bool {
        self.used > self.target
    }

    #[must_use]
    pub(crate) fn is_below(self) -> bool {
        self.used < self.target
    }

    /// `count` times the ratio, rounded up.
    #[must_use]
    pub fn times(self, count: usize) -> i32 {
        (self.value() * count as f64).ceil() as i32
    }

    fn value(self) -> f64 {
        self.used as f64 / self.target as f64
    }
}

impl Tolerances {
    /// The tolerances of `spec.behavior`, or the default.
    #[must_use]
    pub(crate) fn of(behavior: Option<&HorizontalPodAutoscalerBehavior>) -> Self {
        Self {
            up: tolerance(behavior.and_then(|behavior| behavior.scale_up.as_ref())),
            down: tolerance(behavior.and_then(|behavior| behavior.scale_down.as_ref())),
        }
    }

    /// Whether a ratio is close enough to 1.
    #[must_use]
    pub(crate) fn include(self, ratio: Ratio) -> bool {
        let [down, up] = [self.down, self.up].map(|thousandths| thousandths as f64 * 0.001);
        (1.0 - down..=1.0 + up).contains(&ratio.value())
    }
}

fn tolerance(rules: Option<&HPAScalingRules>) -> i64 {
    let own = rules.and_then(|rules| Quantity::try_from(rules.tolerance.as_ref()?).ok());
    own.map_or(TOLERANCE, Quantity::milli_value)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_tolerance_includes_its_bounds() {
        let tolerances = Tolerances::of(None);
        let within = |used| tolerances.include(Ratio::of(used, 50));
        assert_eq!([44, 45, 50, 55, 56].map(within), [false, true, true, true, false]);
        assert_eq!(Ratio::of(90, 50).times(3), 6);
        assert_eq!(Ratio::of(100, 50).times(3), 6);
    }
}
