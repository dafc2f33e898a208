//! Applies stabilization windows, rate limits and bounds to the number of replicas that the metrics
//! ask for.
//!
//! Models `normalizeDesiredReplicas` and `normalizeDesiredReplicasWithBehaviors` of
//! `pkg/controller/podautoscaler/horizontal.go`.

use podlab_engine::{SimDuration, SimTime};
use podlab_model::autoscaling::{HPAScalingRules, HorizontalPodAutoscalerBehavior};

/// `--horizontal-pod-autoscaler-downscale-stabilization`.
const DOWNSCALE_STABILIZATION: i32 = 300;
/// The limit without `spec.behavior`: twice the size, or at least this many. Source:
/// `scaleUpLimitFactor`, `scaleUpLimitMinimum`.
const SCALE_UP_FACTOR: i32 = 2;
const SCALE_UP_MINIMUM: i32 = 4;

/// The recent recommendations and changes of one autoscaler.
#[derive(Clone, Debug, Default)]
pub struct ScaleHistory {
    /// Each size that the metrics asked for, with its time.
    recommendations: Vec<(SimTime, i32)>,
    /// The numbers of Pods that were added, and of those that were removed.
    ups: Vec<(SimTime, i32)>,
    downs: Vec<(SimTime, i32)>,
}

/// A size after the bounds and rate limits, with reason and message of `ScalingLimited`.
struct Limited {
    size: i32,
    why: (&'static str, &'static str),
}

/// The bounds of an autoscaler and the current size.
#[derive(Clone, Copy, Debug)]
pub struct Bounds {
    /// `minReplicas`.
    pub min: i32,
    /// `maxReplicas`.
    pub max: i32,
    /// `spec.replicas` of the target.
    pub current: i32,
}

/// Status, reason and message of a condition.
pub type ConditionText = (bool, &'static str, &'static str);

/// The size to set, and two conditions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Normalized {
    pub size: i32,
    /// The condition `AbleToScale`.
    pub able: ConditionText,
    /// The condition `ScalingLimited`.
    pub limited: ConditionText,
}

const READY: ConditionText = (true, "ReadyForNewScale", "recommended size matches current size");
const DOWN_STABILIZED: ConditionText = (
    true,
    "ScaleDownStabilized",
    "recent recommendations were higher than current one, applying the highest recent \
     recommendation",
);
const UP_STABILIZED: ConditionText = (
    true,
    "ScaleUpStabilized",
    "recent recommendations were lower than current one, applying the lowest recent recommendation",
);
const WITHIN: (&str, &str) =
    ("DesiredWithinRange", "the desired count is within the acceptable range");
const TOO_FEW: (&str, &str) =
    ("TooFewReplicas", "the desired replica count is less than the minimum replica count");
const TOO_MANY: (&str, &str) =
    ("TooManyReplicas", "the desired replica count is more than the maximum replica count");
const UP_LIMIT: (&str, &str) =
    ("ScaleUpLimit", "the desired replica count is increasing faster than the maximum scale rate");
const DOWN_LIMIT: (&str, &str) = (
    "ScaleDownLimit",
    "the desired replica count is decreasing faster than the maximum scale rate",
);

impl ScaleHistory {
    /// The first known size counts as a recommendation.
    pub fn begin(&mut self, current: i32, now: SimTime) {
        if self.recommendations.is_empty() {
            self.recommendations.push((now, current));
        }
    }

    /// Applies stabilization, rate limits and bounds to the size that the metrics ask for.
    pub fn normalize(
        &mut self,
        desired: i32,
        bounds: Bounds,
        behavior: Option<&HorizontalPodAutoscalerBehavior>,
        now: SimTime,
    ) -> Normalized {
        let (stabilized, able, Limited { size, why: (reason, message) }) = match behavior {
            None => {
                let stabilized = self.stabilize(desired, now);
                (stabilized, DOWN_STABILIZED, limit(stabilized, bounds))
            }
            Some(behavior) => {
                let up = rules(behavior.scale_up.as_ref());
                let down = rules(behavior.scale_down.as_ref());
                let stabilized = self.stabilize_with(desired, bounds.current, &up, &down, now);
                let able = if desired >= bounds.current { UP_STABILIZED } else { DOWN_STABILIZED };
                (stabilized, able, self.limit_with(stabilized, bounds, &up, &down, now))
            }
        };

        let able = if stabilized == desired { READY } else { able };
        Normalized { size, able, limited: (size != stabilized, reason, message) }
    }

    /// Records a change of the size, for the rate limits.
    pub fn record_scale(
        &mut self,
        behavior: Option<&HorizontalPodAutoscalerBehavior>,
        (before, after): (i32, i32),
        now: SimTime,
    ) {
        let Some(behavior) = behavior else { return };

        let is_up = after > before;
        let rules =
            rules(if is_up { behavior.scale_up.as_ref() } else { behavior.scale_down.as_ref() });
        let longest =
            rules.policies.iter().flatten().map(|policy| policy.period_seconds).max().unwrap_or(0);

        // Only one outdated change makes room: the others still count in a longer period of the
        // opposite direction. Source: `storeScaleEvent`.
        let events = if is_up { &mut self.ups } else { &mut self.downs };
        let event = (now, (after - before).abs());
        match events.iter_mut().rfind(|(at, _)| *at < ago(now, longest)) {
            Some(outdated) => *outdated = event,
            None => events.push(event),
        }
    }

    /// The highest recommendation within the stabilization window.
    fn stabilize(&mut self, desired: i32, now: SimTime) -> i32 {
        let cutoff = ago(now, DOWNSCALE_STABILIZATION);
        self.recommendations.retain(|(at, _)| *at >= cutoff);
        let highest = self.recommendations.iter().map(|(_, size)| *size).fold(desired, i32::max);
        self.recommendations.push((now, desired));
        highest
    }

    /// The size closest to the current one that both stabilization windows allow.
    fn stabilize_with(
        &mut self,
        desired: i32,
        current: i32,
        up: &HPAScalingRules,
        down: &HPAScalingRules,
        now: SimTime,
    ) -> i32 {
        let up_cutoff = ago(now, up.stabilization_window_seconds.unwrap_or(0));
        let down_cutoff =
            ago(now, down.stabilization_window_seconds.unwrap_or(DOWNSCALE_STABILIZATION));

        // Scaling up goes only as far as all recent recommendations agree, and so does scaling
        // down. That keeps the size from flapping with the load.
        let since = |cutoff: SimTime| {
            self.recommendations.iter().filter(move |(at, _)| *at > cutoff).map(|(_, size)| *size)
        };
        let lowest = since(up_cutoff).fold(desired, i32::min);
        let highest = since(down_cutoff).fold(desired, i32::max);
        let stabilized = current.max(lowest).min(highest);

        self.recommendations.retain(|(at, _)| *at >= up_cutoff.min(down_cutoff));
        self.recommendations.push((now, desired));
        stabilized
    }

    fn limit_with(
        &self,
        desired: i32,
        bounds: Bounds,
        up: &HPAScalingRules,
        down: &HPAScalingRules,
        now: SimTime,
    ) -> Limited {
        let current = bounds.current;
        if desired > current {
            // A rate limit can only hold the size where it is, never move it the other way.
            let rate_limit = self.scale_limit(current, up, true, now).max(current);
            let (max, why) = if bounds.max > rate_limit {
                (rate_limit, UP_LIMIT)
            } else {
                (bounds.max, TOO_MANY)
            };
            if desired > max {
                return Limited { size: max, why };
            }
        } else if desired < current {
            let rate_limit = self.scale_limit(current, down, false, now).min(current);
            let (min, why) = if bounds.min < rate_limit {
                (rate_limit, DOWN_LIMIT)
            } else {
                (bounds.min, TOO_FEW)
            };
            if desired < min {
                return Limited { size: min, why };
            }
        }
        Limited { size: desired, why: WITHIN }
    }

    /// The size limit of the scaling policies. Source: `calculateScaleUpLimitWithScalingRules`,
    /// `calculateScaleDownLimitWithBehaviors`.
    fn scale_limit(&self, current: i32, rules: &HPAScalingRules, is_up: bool, now: SimTime) -> i32 {
        let select = rules.select_policy.as_deref().unwrap_or("Max");
        if select == "Disabled" {
            return current;
        }

        let limits = rules.policies.iter().flatten().map(|policy| {
            let seconds = policy.period_seconds;
            // A policy limits the change within its period, so it starts from the size at its
            // beginning.
            let start = current
                .wrapping_sub(changed_since(&self.ups, ago(now, seconds)))
                .wrapping_add(changed_since(&self.downs, ago(now, seconds)));

            // Floating point is upstream's, and so is its rounding: 80 % less than 10 Pods is 1.
            let share = f64::from(policy.value) / 100.0;
            match (policy.type_.as_str(), is_up) {
                ("Pods", true) => start.saturating_add(policy.value),
                ("Pods", false) => start.saturating_sub(policy.value),
                // Upwards the limit is rounded up, so that it allows a change; downwards it is
                // truncated.
                (_, true) => (f64::from(start) * (1.0 + share)).ceil() as i32,
                (_, false) => (f64::from(start) * (1.0 - share)) as i32,
            }
        });

        // The policy with the largest change has the highest limit upwards and the lowest
        // downwards.
        let picked = if (select == "Min") == is_up { limits.min() } else { limits.max() };
        picked.unwrap_or(current)
    }
}

/// The limits without `spec.behavior`. Source: `convertDesiredReplicasWithRules`.
fn limit(desired: i32, bounds: Bounds) -> Limited {
    let rate_limit = bounds.current.saturating_mul(SCALE_UP_FACTOR).max(SCALE_UP_MINIMUM);
    let (max, why) =
        if bounds.max > rate_limit { (rate_limit, UP_LIMIT) } else { (bounds.max, TOO_MANY) };
    if desired < bounds.min {
        Limited { size: bounds.min, why: TOO_FEW }
    } else if desired > max {
        Limited { size: max, why }
    } else {
        Limited { size: desired, why: WITHIN }
    }
}

fn rules(behavior_spec: Option<&HPAScalingRules>) -> HPAScalingRules {
    behavior_spec.cloned().unwrap_or_default()
}

fn ago(now: SimTime, seconds: i32) -> SimTime {
    now.saturating_sub(SimDuration::from_secs(u64::try_from(seconds).unwrap_or(0)))
}

fn changed_since(changes: &[(SimTime, i32)], cutoff: SimTime) -> i32 {
    let recent = changes.iter().filter(|(at, _)| *at > cutoff);
    recent.map(|(_, change)| *change).fold(0, i32::wrapping_add)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    const BOUNDS: Bounds = Bounds { min: 1, max: 20, current: 3 };

    fn at(seconds: u64) -> SimTime {
        SimTime::from_secs(1_000 + seconds)
    }

    fn behavior(value: serde_json::Value) -> HorizontalPodAutoscalerBehavior {
        podlab_model::from_value(value).unwrap()
    }

    #[test]
    fn without_a_behavior_the_size_doubles_at_most_and_falls_after_five_minutes() {
        let mut history = ScaleHistory::default();
        history.begin(3, at(0));
        let up = history.normalize(11, BOUNDS, None, at(0));
        assert_eq!(
            (up.size, up.able.1, up.limited.0, up.limited.1),
            (6, "ReadyForNewScale", true, "ScaleUpLimit")
        );
        let six = Bounds { current: 6, ..BOUNDS };
        let kept = history.normalize(1, six, None, at(300));
        assert_eq!((kept.size, kept.able.1), (11, "ScaleDownStabilized"));
        let down = history.normalize(1, six, None, at(301));
        assert_eq!(
            (down.size, down.able.1, down.limited.1),
            (1, "ReadyForNewScale", "DesiredWithinRange")
        );
        let few = history.normalize(0, six, None, at(700));
        assert_eq!((few.size, few.limited.0, few.limited.1), (1, true, "TooFewReplicas"));
        let many = history.normalize(30, Bounds { current: 15, ..BOUNDS }, None, at(701));
        assert_eq!((many.size, many.limited.1), (20, "TooManyReplicas"));
    }

    #[test]
    fn policies_limit_the_speed_over_their_period() {
        let behavior_spec = behavior(json!({
            "scaleUp": {"stabilizationWindowSeconds": 0, "selectPolicy": "Max",
                "policies": [{"type": "Pods", "value": 2, "periodSeconds": 60}]},
            "scaleDown": {"selectPolicy": "Min", "stabilizationWindowSeconds": 0,
                "policies": [{"type": "Pods", "value": 4, "periodSeconds": 60}, {"type": "Percent", "value": 10, "periodSeconds": 60}]}}));
        let mut history = ScaleHistory::default();
        let up = history.normalize(10, BOUNDS, Some(&behavior_spec), at(0));
        assert_eq!((up.size, up.limited.1), (5, "ScaleUpLimit"));
        history.record_scale(Some(&behavior_spec), (3, 5), at(0));
        let five = Bounds { current: 5, ..BOUNDS };
        assert_eq!(history.normalize(10, five, Some(&behavior_spec), at(59)).size, 5);
        assert_eq!(history.normalize(10, five, Some(&behavior_spec), at(60)).size, 7);
        // 10 % of 20 Pods are fewer than 4 Pods, and `Min` selects the smaller change.
        let down =
            history.normalize(1, Bounds { current: 20, ..BOUNDS }, Some(&behavior_spec), at(200));
        assert_eq!((down.size, down.limited.1), (18, "ScaleDownLimit"));
    }

    #[test]
    fn scaling_down_can_be_disabled() {
        let behavior_spec = behavior(
            json!({"scaleUp": {"policies": [{"type": "Percent", "value": 100, "periodSeconds": 15}]},
            "scaleDown": {"selectPolicy": "Disabled", "stabilizationWindowSeconds": 0}}),
        );
        let mut history = ScaleHistory::default();
        let down = history.normalize(1, BOUNDS, Some(&behavior_spec), at(0));
        assert_eq!((down.size, down.limited.1), (3, "ScaleDownLimit"));
    }

    #[test]
    fn stabilization_works_in_both_directions() {
        let behavior_spec = behavior(json!({
            "scaleUp": {"stabilizationWindowSeconds": 60, "policies": [{"type": "Pods", "value": 100, "periodSeconds": 15}]},
            "scaleDown": {"stabilizationWindowSeconds": 60, "policies": [{"type": "Percent", "value": 100, "periodSeconds": 15}]}}));
        let mut history = ScaleHistory::default();
        history.begin(3, at(0));
        let held = history.normalize(10, BOUNDS, Some(&behavior_spec), at(30));
        assert_eq!((held.size, held.able.1), (3, "ScaleUpStabilized"));
        assert_eq!(history.normalize(9, BOUNDS, Some(&behavior_spec), at(61)).size, 9);
        let nine = Bounds { current: 9, ..BOUNDS };
        let held = history.normalize(2, nine, Some(&behavior_spec), at(75));
        assert_eq!((held.size, held.able.1), (9, "ScaleDownStabilized"));
        assert_eq!(history.normalize(2, nine, Some(&behavior_spec), at(122)).size, 2);
    }
}
