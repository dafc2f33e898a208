//! Tests of the PodSecurity levels and their upstream messages.

use std::collections::BTreeMap;

use podlab_model::core::PodSpec;
use podlab_model::metav1::ObjectMeta;
use serde_json::{Value, json};

use super::policy::{Level, Policy};
use super::{evaluate, format_violations};

fn violations(labels: &[(&str, &str)], spec: Value) -> String {
    let labels = labels
        .iter()
        .map(|(mode, value)| (format!("pod-security.kubernetes.io/{mode}"), (*value).to_owned()));
    let (policy, _) = Policy::from_labels(&labels.collect());
    let spec: PodSpec = podlab_model::from_value(spec).unwrap_or_default();
    format_violations(&evaluate(policy.enforce, &ObjectMeta::default(), &spec))
}

#[test]
fn plain_pod_violates_four_restricted_checks() {
    let spec = json!({"containers": [{"name": "a"}, {"name": "b"}]});
    insta::assert_snapshot!(violations(&[("enforce", "restricted")], spec.clone()), @r#"allowPrivilegeEscalation != false (containers "a", "b" must set securityContext.allowPrivilegeEscalation=false), unrestricted capabilities (containers "a", "b" must set securityContext.capabilities.drop=["ALL"]), runAsNonRoot != true (pod or containers "a", "b" must set securityContext.runAsNonRoot=true), seccompProfile (pod or containers "a", "b" must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost")"#);
    assert_eq!(violations(&[("enforce", "baseline")], spec.clone()), "");
    assert_eq!(violations(&[], spec), "");
}

#[test]
fn baseline_rejects_host_access_and_privileges() {
    let spec = json!({
        "hostNetwork": true, "hostPID": true,
        "volumes": [{"name": "root", "hostPath": {"path": "/"}}],
        "containers": [{
            "name": "a", "ports": [{"containerPort": 80, "hostPort": 80}, {"containerPort": 9, "hostPort": 9}],
            "securityContext": {"privileged": true, "capabilities": {"add": ["NET_ADMIN", "CHOWN", "SYS_TIME"]}}}]});
    insta::assert_snapshot!(violations(&[("enforce", "baseline")], spec.clone()), @r#"non-default capabilities (container "a" must not include "NET_ADMIN", "SYS_TIME" in securityContext.capabilities.add), host namespaces (hostNetwork=true, hostPID=true), hostPath volumes (volume "root"), hostPort (container "a" uses hostPorts 80, 9), privileged (container "a" must not set securityContext.privileged=true)"#);
    let restricted = violations(&[("enforce", "restricted")], spec);
    assert!(restricted.contains(
        "restricted volume types (volume \"root\" uses restricted volume type \"hostPath\")"
    ));
    assert!(!restricted.contains("non-default capabilities"));
}

#[test]
fn invalid_labels_are_reported_and_enforce_restricted() {
    let labels: BTreeMap<String, String> = [
        ("pod-security.kubernetes.io/enforce".to_owned(), "lax".to_owned()),
        ("pod-security.kubernetes.io/warn-version".to_owned(), "1.2".to_owned()),
    ]
    .into();
    let (policy, errors) = Policy::from_labels(&labels);
    assert_eq!((policy.enforce.level, policy.warn.level), (Level::Restricted, Level::Privileged));
    let messages: Vec<_> = errors.iter().map(|error| error.detail).collect();
    assert_eq!(
        messages,
        ["must be one of privileged, baseline, restricted", "must be \"latest\" or \"v1.x\""]
    );
}
