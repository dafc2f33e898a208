//! What a container gets from its volumes and the downward API.

use insta::assert_snapshot;

use super::kubelet_resources::with_pods;

/// A volume with this metadata and these fields, and the claim `data` for it.
const VOLUME: &str = r#"volume() { kubectl create -f - >/dev/null <<EOF
{apiVersion: v1, kind: PersistentVolume, metadata: {name: data, $1}, spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /mnt}, $2}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: ''}}
EOF
}
mounts() { pod p "volumes: [{name: v, $1}], containers: [{name: c, image: nginx, volumeMounts: [{name: v, mountPath: /v}]}]"; sleep 40; }
"#;

fn with_volume(script: &str) -> String {
    with_pods(&format!("{VOLUME}{script}"))
}

#[test]
fn the_token_of_a_pod_has_the_uid_of_its_account() {
    let script = r#"pod p "$(asks)"; sleep 20
claims=$(kubectl exec p -- cat /var/run/secrets/kubernetes.io/serviceaccount/token | cut -d. -f2 | tr _- /+ | base64 -d 2>/dev/null)
echo "$claims" | grep -c "\"name\":\"default\",\"uid\":\"$(kubectl get sa default -o jsonpath={.metadata.uid})\"""#;
    assert_snapshot!(with_pods(script), @"1");
}

#[test]
fn a_pod_is_in_the_group_that_its_volume_names() {
    let script = r#"volume 'annotations: {pv.beta.kubernetes.io/gid: "1234"}'
mounts 'persistentVolumeClaim: {claimName: data}'; kubectl exec p -- id -G"#;
    assert_snapshot!(with_volume(script), @"0 1234");
}

#[test]
fn the_kubelet_ignores_the_fields_in_the_affinity_of_a_volume() {
    let script = r#"volume '' 'nodeAffinity: {required: {nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: [node-2]}]}]}}'
mounts 'persistentVolumeClaim: {claimName: data}'; field p '{.status.phase}'"#;
    assert_snapshot!(with_volume(script), @"Running");
}

#[test]
fn the_file_of_annotations_has_those_of_the_kubelet() {
    let script = r#"mounts 'downwardAPI: {items: [{path: all, fieldRef: {fieldPath: metadata.annotations}}]}'
kubectl exec p -- cat /v/all | sed 's/[0-9]/0/g'"#;
    assert_snapshot!(with_volume(script), @r#"
    kubernetes.io/config.seen="0000-00-00T00:00:00.000000000Z"
    kubernetes.io/config.source="api"
    "#);
}

#[test]
fn a_named_init_container_has_no_default_limits() {
    let script = r#"pod p 'initContainers: [{name: i, image: nginx, command: [date]}], containers: [{name: c, image: nginx,
  env: [{name: CPU, valueFrom: {resourceFieldRef: {containerName: i, resource: limits.cpu}}}]}]'
sleep 30; kubectl exec p -c c -- printenv CPU"#;
    assert_snapshot!(with_pods(script), @"0");
}

#[test]
fn a_claim_whose_selected_node_is_gone_goes_back_to_the_scheduler() {
    let script = r#"kubectl create -f - >/dev/null <<EOF
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data, annotations: {volume.kubernetes.io/selected-node: gone}}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
EOF
sleep 20; kubectl get pvc data -o jsonpath='{.status.phase} [{.metadata.annotations.volume\.kubernetes\.io/selected-node}]'"#;
    assert_snapshot!(with_pods(script), @"Pending []");
}

#[test]
fn after_a_restart_of_all_containers_the_last_state_has_no_times() {
    let script = r#"pod p 'restartPolicy: Never, containers: [{name: c, image: nginx, command: [sh, -c, "sleep 20; exit 42"], restartPolicy: Never,
  restartPolicyRules: [{action: RestartAllContainers, exitCodes: {operator: In, values: [42]}}]}]'
sleep 40; kubectl get pod p -o json | jq -c '.status.containerStatuses[0].lastState.terminated | del(.. | nulls) | keys'"#;
    assert_snapshot!(with_pods(script), @r#"["exitCode","message","reason"]"#);
}

#[test]
fn only_the_first_pod_gives_a_local_volume_its_group() {
    let script = r#"ssh node-1 mkdir -p /mnt/disk
kubectl create -f - >/dev/null <<END
apiVersion: v1
kind: PersistentVolume
metadata: {name: disk}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  local: {path: /mnt/disk}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-1]}]}]}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {storageClassName: "", accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
END
for group in 1000 2000; do
  pod g$group "securityContext: {fsGroup: $group}, volumes: [{name: v, persistentVolumeClaim: {claimName: data}}],
    containers: [{name: c, image: nginx, volumeMounts: [{name: v, mountPath: /data}]}]"
  sleep 40; kubectl exec g$group -- stat -c %g /data
done"#;
    assert_snapshot!(with_pods(script), @r"
    1000
    1000
    ");
}
