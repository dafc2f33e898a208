//! Usage divided by its target, as an exact fraction.
//!
//! The original computes with floating point; here nothing is rounded but the result, so the two
//! may differ where a product such as 0.07 × 100 is not exact there.

use podlab_model::Quantity;
use podlab_model::autoscaling::{HPAScalingRules, HorizontalPodAutoscalerBehavior};

/// `--horizontal-pod-autoscaler-tolerance`, in thousandths.
const TOLERANCE: i64 = 100;

/// Usage divided by the target.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ratio {
    used: i128,
    target: i128,
}

/// How far the ratio may differ from 1 without a change of the size, in thousandths.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Tolerances {
    up: i64,
    down: i64,
}

impl Ratio {
    /// A target of 0 counts as 1.
    #[must_use]
    pub fn of(used: i64, target: i64) -> Self {
        Self { used: used.into(), target: i128::from(target.max(1)) }
    }

    #[must_use]
    pub fn is_above(self) -> bool {
        self.used > self.target
    }

    #[must_use]
    pub fn is_below(self) -> bool {
        self.used < self.target
    }

    /// `count` times the ratio, rounded up.
    #[must_use]
    pub fn times(self, count: usize) -> i32 {
        let count = i128::try_from(count).unwrap_or(i128::MAX);
        let product = self.used.saturating_mul(count);
        i32::try_from((product + self.target - 1) / self.target).unwrap_or(i32::MAX)
    }
}

impl Tolerances {
    /// The tolerances of `spec.behavior`, or the default.
    #[must_use]
    pub fn of(behavior: Option<&HorizontalPodAutoscalerBehavior>) -> Self {
        Self {
            up: tolerance(behavior.and_then(|behavior| behavior.scale_up.as_ref())),
            down: tolerance(behavior.and_then(|behavior| behavior.scale_down.as_ref())),
        }
    }

    /// Whether a ratio is close enough to 1.
    #[must_use]
    pub fn include(self, ratio: Ratio) -> bool {
        let used = ratio.used * 1_000;
        let lowest = ratio.target * (1_000 - i128::from(self.down));
        let highest = ratio.target * (1_000 + i128::from(self.up));
        (lowest..=highest).contains(&used)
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
