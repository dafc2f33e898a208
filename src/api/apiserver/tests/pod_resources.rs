//! What quotas, LimitRanges and the QoS class make of the resources of a whole Pod.

use podlab_model::{Kind, Object};
use serde_json::{Value, json};

use super::{cluster, create, object, patch, pod, rejection};
use crate::admission::resource_quota::usage_of;
use crate::standalone::Standalone;
use crate::{PatchType, Subresource};

/// Creates a quota, and fills in its status as the controller would.
fn add_quota(cluster: &mut Standalone, hard: Value) {
    let quota = json!({"apiVersion": "v1", "kind": "ResourceQuota", "metadata": {"name": "compute"},
        "spec": {"hard": hard}});
    create(cluster, quota).unwrap();

    let status = json!({"status": {"hard": hard}});
    let request = patch(Kind::ResourceQuota, "compute", PatchType::Merge, status);
    cluster.call(request.part(Subresource::Status)).unwrap();
}

fn pod_with_own_resources(name: &str, resources: Value) -> Value {
    let mut pod = pod(name);
    pod["spec"]["resources"] = resources;
    pod
}

#[test]
fn a_quota_is_charged_with_the_resources_of_the_whole_pod() {
    let mut cluster = cluster();
    add_quota(&mut cluster, json!({"requests.cpu": "1", "limits.memory": "1Gi"}));
    let resources = json!({"requests": {"cpu": "600m"}, "limits": {"memory": "768Mi"}});

    create(&mut cluster, pod_with_own_resources("fits", resources.clone())).unwrap();

    assert_eq!(
        rejection(create(&mut cluster, pod_with_own_resources("over", resources))),
        "pods \"over\" is forbidden: exceeded quota: compute, \
         requested: limits.memory=768Mi,requests.cpu=600m, \
         used: limits.memory=768Mi,requests.cpu=600m, limited: limits.memory=1Gi,requests.cpu=1"
    );
}

#[test]
fn usage_keeps_the_units_of_the_containers_and_adds_overhead_to_limits_that_are_set() {
    let container = json!({"name": "app", "resources": {
        "requests": {"memory": "300Mi", "ephemeral-storage": "500M"}, "limits": {"cpu": "1"}}});
    let pod = json!({"spec": {"containers": [container, container],
        "overhead": {"cpu": "250m", "memory": "100Mi"}}});
    let pod = Object::from_value(Kind::Pod, pod, &mut Vec::new()).unwrap();

    let usage = usage_of(&pod);

    let amount = |name: &str| usage.get(name).map(ToString::to_string);
    assert_eq!(amount("requests.memory").unwrap(), "700Mi");
    assert_eq!(amount("requests.ephemeral-storage").unwrap(), "1G");
    assert_eq!(amount("requests.cpu").unwrap(), "250m");
    assert_eq!(amount("limits.cpu").unwrap(), "2250m");
    assert_eq!(amount("limits.memory"), None);
}

#[test]
fn a_limit_range_for_pods_counts_sidecars_and_the_resources_of_the_whole_pod() {
    let mut cluster = cluster();
    let range = json!({"apiVersion": "v1", "kind": "LimitRange", "metadata": {"name": "pods"},
        "spec": {"limits": [{"type": "Pod", "max": {"cpu": "1"}}]}});
    create(&mut cluster, range).unwrap();
    let resources = json!({"limits": {"cpu": "600m"}});

    create(&mut cluster, pod_with_own_resources("whole", resources.clone())).unwrap();

    let mut two = pod("two");
    two["spec"]["containers"][0]["resources"] = resources.clone();
    two["spec"]["initContainers"] = json!([
        {"name": "proxy", "image": "nginx:1.27", "restartPolicy": "Always", "resources": resources}]);
    assert_eq!(
        rejection(create(&mut cluster, two)),
        "pods \"two\" is forbidden: maximum cpu usage per Pod is 1, but limit is 1200m"
    );
}

#[test]
fn limits_of_the_whole_pod_give_it_requests_and_its_class() {
    let mut cluster = cluster();
    let limits = json!({"cpu": "1", "memory": "1Gi"});
    let whole = pod_with_own_resources("whole", json!({"limits": limits}));
    let mut mixed = pod_with_own_resources("mixed", json!({"limits": limits}));
    mixed["spec"]["containers"][0]["resources"] = json!({"requests": {"cpu": "200m"}});

    let whole = object(create(&mut cluster, whole)).to_value();
    let mixed = object(create(&mut cluster, mixed)).to_value();

    assert_eq!(whole["spec"]["resources"]["requests"], limits);
    assert_eq!(whole["status"]["qosClass"], "Guaranteed");
    assert_eq!(mixed["spec"]["resources"]["requests"], json!({"cpu": "200m", "memory": "1Gi"}));
    assert_eq!(mixed["status"]["qosClass"], "Burstable");
}

#[test]
fn a_quota_may_limit_huge_pages_and_count_pods_in_a_scope() {
    let huge = json!({"hard": {"hugepages-2Mi": "1Gi", "requests.hugepages-1Gi": "2Gi"}});
    let scoped = json!({"hard": {"count/pods": "3"}, "scopes": ["BestEffort"]});

    for spec in [huge, scoped] {
        let quota = json!({"apiVersion": "v1", "kind": "ResourceQuota", "metadata": {"name": "q"},
            "spec": spec});
        create(&mut cluster(), quota).unwrap();
    }
}

#[test]
fn the_resources_of_the_whole_pod_are_validated() {
    let cases = [
        (
            json!({"requests": {"cpu": "2"}, "limits": {"cpu": "1"}}),
            "requests: Invalid value: \"2\": must be less than or equal to cpu limit of 1",
        ),
        (
            json!({"requests": {"ephemeral-storage": "1Gi"}}),
            "requests[ephemeral-storage]: Unsupported value: \"ephemeral-storage\": \
             supported values: \"cpu\", \"hugepages-\", \"memory\"",
        ),
        (
            json!({"claims": [{"name": "gpu"}]}),
            "claims: Forbidden: claims may not be set for Resources at pod-level",
        ),
        (
            json!({"requests": {"cpu": "100m"}}),
            "requests[cpu]: Invalid value: \"100m\": \
             must be greater than or equal to aggregate container requests of 200m",
        ),
        (
            json!({"limits": {"cpu": "300m"}}),
            "containers[0][cpu].limits: Invalid value: \"500m\": \
             must be less than or equal to pod limits of 300m",
        ),
    ];

    let mut cluster = cluster();
    for (resources, error) in cases {
        let mut pod = pod_with_own_resources("web", resources);
        pod["spec"]["resourceClaims"] = json!([{"name": "gpu", "resourceClaimName": "gpu"}]);
        pod["spec"]["containers"][0]["resources"] =
            json!({"requests": {"cpu": "200m"}, "limits": {"cpu": "500m"}});

        let message = rejection(create(&mut cluster, pod));

        assert_eq!(message, format!("Pod \"web\" is invalid: spec.resources.{error}"));
    }
}
