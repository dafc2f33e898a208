//! What a Pod demands during an in-place resize.

use serde_json::{Value, json};

use crate::fixture::pod;

fn counted(wanted: &str, promised: &str, has: &str, conditions: Value) -> i64 {
    let status = json!([{"name": "app", "image": "", "imageID": "", "ready": true, "restartCount": 0,
        "allocatedResources": {"cpu": promised}, "resources": {"requests": {"cpu": has}}}]);
    let one = pod("p").requests(wanted, "0").on("n").status("containerStatuses", status);
    one.status("conditions", conditions).info().demand.requests.milli_cpu
}

#[test]
fn a_resized_pod_counts_with_its_highest_request() {
    assert_eq!(counted("500m", "500m", "500m", json!([])), 500);
    assert_eq!(counted("900m", "500m", "500m", json!([])), 900, "more is wanted");
    assert_eq!(counted("200m", "200m", "500m", json!([])), 500, "less is wanted but not yet done");
    let infeasible =
        json!([{"type": "PodResizePending", "status": "True", "reason": "Infeasible"}]);
    assert_eq!(
        counted("900m", "500m", "500m", infeasible),
        500,
        "more is wanted and cannot be had"
    );
}
