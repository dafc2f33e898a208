//! The headers that say where API Priority and Fairness has put a request.

use super::ServedCluster;
use super::socket::Socket;

const LEVEL: &str = r#"{"metadata": {"name": "slow"},
    "spec": {"type": "Limited", "limited": {"limitResponse": {"type": "Reject"}}}}"#;
const SCHEMA: &str = r#"{"metadata": {"name": "noxu"}, "spec": {
    "priorityLevelConfiguration": {"name": "slow"},
    "rules": [{
        "subjects": [{"kind": "User", "user": {"name": "noxu"}}],
        "nonResourceRules": [{"verbs": ["get"], "nonResourceURLs": ["/version", "/apis"]}],
        "resourceRules": [
            {"verbs": ["list"], "apiGroups": [""], "resources": ["secrets"], "clusterScope": true}
        ]}]}}"#;

/// Returns the UID.
fn create(served: &ServedCluster, plural: &str, body: &str) -> String {
    let path = format!("/apis/flowcontrol.apiserver.k8s.io/v1/{plural}");
    let reply =
        Socket::open(served).request(served, "POST", &path, "application/json", body.as_bytes());
    let created: serde_json::Value = serde_json::from_slice(&reply.body).unwrap();
    created["metadata"]["uid"].as_str().unwrap().to_owned()
}

#[test]
fn a_response_names_the_flow_schema_and_the_priority_level() {
    let served = ServedCluster::start("kubectl".into());
    let level = create(&served, "prioritylevelconfigurations", LEVEL);
    let ours = [create(&served, "flowschemas", SCHEMA), level];

    let named = |user: &str, path| {
        let header = format!("Impersonate-User: {user}");
        let head = Socket::open(&served).request_with(&served, "GET", path, &header).head;
        ["flowschema", "prioritylevel"].map(|kind| {
            let name = format!("x-kubernetes-pf-{kind}-uid: ");
            head.to_lowercase().split_once(&name).expect(&head).1[..36].to_owned()
        })
    };

    assert_eq!(named("noxu", "/version"), ours);
    assert_eq!(named("noxu", "/apis/apps"), ours);
    // Also if it is forbidden.
    assert_eq!(named("noxu", "/api/v1/secrets"), ours);

    let global_default = named("other", "/version");
    assert!(global_default.iter().all(|uid| !ours.contains(uid)));
    assert_eq!(named("noxu", "/api"), global_default);
    assert_eq!(named("noxu", "/api/v1/namespaces/default/secrets"), global_default);
}
