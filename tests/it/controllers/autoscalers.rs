//! The controller of HorizontalPodAutoscalers.

use insta::assert_snapshot;
use podlab_controllers::horizontal_pod_autoscaler::normalize::{Bounds, ScaleHistory};
use podlab_engine::SimTime;
use serde_json::json;

use crate::workstation::run;

#[test]
fn an_autoscaler_ignores_the_version_of_its_target() {
    assert_snapshot!(run(r#"
kubectl create deployment web --image=nginx >/dev/null
kubectl apply -f - >/dev/null <<EOF
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: web}
spec:
  scaleTargetRef: {apiVersion: apps/v1beta2, kind: Deployment, name: web}
  minReplicas: 2
  maxReplicas: 3
EOF
sleep 20; kubectl get deployment web -o jsonpath='{.spec.replicas}{"\n"}'
"#), @r#"
    2
    "#);
}

#[test]
fn scalings_up_still_count_in_the_longer_period_for_scaling_down() {
    let rules = |pods: i32, seconds: i32| {
        let policy = json!({"type": "Pods", "value": pods, "periodSeconds": seconds});
        json!({"stabilizationWindowSeconds": 0, "policies": [policy]})
    };
    let behavior = json!({"scaleUp": rules(6, 60), "scaleDown": rules(1, 600)});
    let behavior = serde_json::from_value(behavior).unwrap();
    let at = |seconds: u64| SimTime::from_secs(1_000 + seconds);

    let mut history = ScaleHistory::default();
    for (before, second) in [(2, 0), (4, 15), (6, 30), (8, 150)] {
        history.record_scale(Some(&behavior), (before, before + 2), at(second));
    }

    // The fourth has replaced only one of the others, so the period seems to begin with 4 Pods.
    let bounds = Bounds { min: 1, max: 20, current: 10 };
    assert_eq!(history.normalize(1, bounds, Some(&behavior), at(200)).size, 3);
}

#[test]
fn two_autoscalers_of_the_same_pods_are_named_with_their_namespace() {
    assert_snapshot!(run(r#"
kubectl create deployment w --image nginx >/dev/null
kubectl autoscale deployment w --max 2 >/dev/null; kubectl autoscale deployment w --max 2 --name two >/dev/null; sleep 40
kubectl get hpa w -o jsonpath='{.status.conditions[?(@.type=="ScalingActive")].message}{"\n"}'
"#), @r#"
    pods by selector app=w are controlled by multiple HPAs: [default/two default/w]
    "#);
}

#[test]
fn an_autoscaler_knows_kinds_in_lower_case_and_rounds_as_floating_point_does() {
    assert_snapshot!(run(r#"
kubectl create deployment web --image=nginx --replicas=10 >/dev/null
kubectl set resources deployment web --requests=cpu=100m >/dev/null; sleep 90
kubectl create -f - >/dev/null <<EOF
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: web}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: deployment, name: web}
  maxReplicas: 10
  behavior: {scaleDown: {stabilizationWindowSeconds: 0, policies: [{type: Percent, value: 80, periodSeconds: 600}]}}
EOF
sleep 40; kubectl get deployment web -o jsonpath='{.spec.replicas}{"\n"}'
"#), @r#"
    1
    "#);
}
