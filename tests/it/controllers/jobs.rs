//! Jobs with a selector of their own.

use podlab_model::{Kind, Meta};
use serde_json::json;

use super::harness::Harness;

#[test]
fn a_job_with_its_own_selector_adopts_what_it_means_and_lets_go_what_it_does_not() {
    let mut harness = Harness::new(1);
    harness.apply(json!({"apiVersion": "v1", "kind": "Pod",
        "metadata": {"name": "stray", "namespace": "default", "labels": {"work": "count"}},
        "spec": {"containers": [{"name": "app", "image": "busybox"}]}}));
    harness.apply(json!({"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "count", "namespace": "default"},
        "spec": {"parallelism": 2, "completions": 2, "manualSelector": true, "selector": {"matchLabels": {"work": "count"}},
            "template": {"metadata": {"labels": {"work": "count"}},
                "spec": {"restartPolicy": "Never", "containers": [{"name": "app", "image": "busybox"}]}}}}));
    harness.run(5);
    let stray = harness.get(Kind::Pod, "default", "stray");
    assert_eq!(stray["metadata"]["ownerReferences"][0]["name"], "count");
    assert_eq!(stray["metadata"]["finalizers"], json!(["batch.kubernetes.io/job-tracking"]));
    assert_eq!(harness.list(Kind::Pod, "default").len(), 2, "one is made, one was there");

    harness.patch(Kind::Pod, "default", "stray", json!({"metadata": {"labels": {"work": "rest"}}}));
    harness.run(5);
    let stray = harness.get(Kind::Pod, "default", "stray");
    assert_eq!(
        (&stray["metadata"]["ownerReferences"], &stray["metadata"]["finalizers"]),
        (&json!(null), &json!(null))
    );
    assert_eq!(
        harness
            .list(Kind::Pod, "default")
            .iter()
            .filter(|pod| pod.meta().controller().is_some())
            .count(),
        2
    );
}
