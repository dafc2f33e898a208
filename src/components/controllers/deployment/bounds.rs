//! How many Pods a rollout may have above and below the desired number.
//!
//! Models `pkg/controller/deployment/util/deployment_util.go`, `ResolveFenceposts`. Go's `int32`
//! wraps around, and so does the arithmetic of this controller: with two billion replicas, the
//! annotation `max-replicas` is negative on a real cluster too.

use podlab_model::apps::Deployment;
use podlab_model::metav1::IntOrString;

#[must_use]
pub fn replicas(deployment: &Deployment) -> i32 {
    deployment.spec.as_ref().and_then(|spec| spec.replicas).unwrap_or(1)
}

/// RollingUpdate is the default strategy.
#[must_use]
pub fn is_rolling(deployment: &Deployment) -> bool {
    let strategy = deployment.spec.as_ref().and_then(|spec| spec.strategy.as_ref());
    strategy
        .and_then(|strategy| strategy.type_.as_deref())
        .is_none_or(|kind| kind == "RollingUpdate")
}

#[must_use]
pub(crate) fn max_surge(deployment: &Deployment) -> i32 {
    if is_rolling(deployment) { resolve(deployment).surge } else { 0 }
}

/// The desired Pods and the surge.
pub(super) fn max_total(deployment: &Deployment) -> i32 {
    replicas(deployment).wrapping_add(max_surge(deployment))
}

/// The desired Pods without those that may be unavailable.
pub(super) fn min_available(deployment: &Deployment) -> i32 {
    replicas(deployment).wrapping_sub(max_unavailable(deployment))
}

/// How many of the desired Pods may be unavailable.
#[must_use]
pub fn max_unavailable(deployment: &Deployment) -> i32 {
    let replicas = replicas(deployment);
    if is_rolling(deployment) && replicas > 0 {
        resolve(deployment).unavailable.min(replicas)
    } else {
        0
    }
}

/// `maxSurge` and `maxUnavailable` as numbers of Pods.
struct Limits {
    surge: i32,
    unavailable: i32,
}

/// Surge is rounded up and unavailability down. If both are 0, one Pod may be unavailable, or the
/// rollout could not begin.
fn resolve(deployment: &Deployment) -> Limits {
    let strategy = deployment.spec.as_ref().and_then(|spec| spec.strategy.as_ref());
    let rolling = strategy.and_then(|strategy| strategy.rolling_update.as_ref());
    let replicas = replicas(deployment);

    let quarter = IntOrString::String("25%".to_owned());
    let surge = rolling.map_or(Some(&quarter), |rolling| rolling.max_surge.as_ref());
    let unavailable = rolling.map_or(Some(&quarter), |rolling| rolling.max_unavailable.as_ref());

    let surge = scaled(surge, replicas, true);
    let unavailable = scaled(unavailable, replicas, false);
    let unavailable = if surge == 0 && unavailable == 0 { 1 } else { unavailable };
    Limits { surge, unavailable }
}

/// A number, or a percentage of `total`.
#[must_use]
pub(crate) fn scaled(value: Option<&IntOrString>, total: i32, round_up: bool) -> i32 {
    match value {
        None => 0,
        Some(IntOrString::Int(number)) => *number,
        Some(IntOrString::String(text)) => {
            let percent: i64 =
                text.strip_suffix('%').and_then(|digits| digits.parse().ok()).unwrap_or(0);
            let product = i128::from(percent) * i128::from(total) + if round_up { 99 } else { 0 };
            // Go's `int32(…)` keeps the low bits.
            (product / 100) as i32
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use podlab_model::apps::{DeploymentSpec, DeploymentStrategy, RollingUpdateDeployment};

    fn bounds(replicas: i32, surge: &str, unavailable: &str) -> (i32, i32) {
        let parse = |text: &str| {
            text.parse().map_or_else(|_| IntOrString::String(text.into()), IntOrString::Int)
        };
        let rolling = RollingUpdateDeployment {
            max_surge: Some(parse(surge)),
            max_unavailable: Some(parse(unavailable)),
        };
        let strategy = DeploymentStrategy {
            rolling_update: Some(rolling),
            type_: Some("RollingUpdate".into()),
        };
        let spec = DeploymentSpec {
            replicas: Some(replicas),
            strategy: Some(strategy),
            ..DeploymentSpec::default()
        };
        let deployment = Deployment { spec: Some(spec.into()), ..Deployment::default() };
        (max_surge(&deployment), max_unavailable(&deployment))
    }

    #[test]
    fn surge_rounds_up_and_unavailability_down() {
        assert_eq!(bounds(1, "25%", "25%"), (1, 0));
        assert_eq!(bounds(3, "25%", "25%"), (1, 0));
        assert_eq!(bounds(4, "25%", "25%"), (1, 1));
        assert_eq!(bounds(10, "25%", "25%"), (3, 2));
    }

    #[test]
    fn at_least_one_step_is_always_possible() {
        assert_eq!(bounds(3, "0", "0"), (0, 1));
        assert_eq!(bounds(3, "0", "10%"), (0, 1));
        assert_eq!(bounds(2, "0", "5"), (0, 2));
    }
}
