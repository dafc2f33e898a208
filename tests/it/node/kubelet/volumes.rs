//! What a container gets from its volumes and the downward API.

use insta::assert_snapshot;

use super::resources::with_pods;
use crate::workstation::run;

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

#[test]
fn a_sub_path_that_is_no_key_becomes_a_directory() {
    assert_snapshot!(run(r#"
kubectl create configmap c --from-literal=a=1
kubectl create -f - <<END
apiVersion: v1
kind: Pod
metadata: {name: p}
spec:
  volumes: [{name: v, configMap: {name: c}}]
  containers:
  - name: c
    image: nginx
    volumeMounts: [{name: v, mountPath: /b, subPath: b}, {name: v, mountPath: /a, subPath: ..data/a}]
END
sleep 30
kubectl exec p -- sh -c 'test -d /b && ls -A /b && cat /a && echo'
"#), @r#"
    configmap/c created
    pod/p created
    1
    "#);
}

#[test]
fn a_token_says_why_its_account_does_not_back_it() {
    assert_snapshot!(run(r#"
kubectl create serviceaccount robot
token=$(kubectl create token robot)
review() {
  printf 'apiVersion: authentication.k8s.io/v1\nkind: TokenReview\nspec: {token: %s}\n' "$token" |
    kubectl create -f - -o jsonpath='{.status.error}{"\n"}' | sed 's/([^)]*)/(UID)/g'
}
kubectl delete serviceaccount robot > /dev/null; review
kubectl create serviceaccount robot; review
"#), @r#"
    serviceaccount/robot created
    [invalid bearer token, serviceaccounts "robot" not found]
    serviceaccount/robot created
    [invalid bearer token, service account UID (UID) does not match claim (UID)]
    "#);
}

#[test]
fn bytes_that_are_not_base64_are_refused_with_the_offset_of_go() {
    assert_snapshot!(run(r#"
for value in hunter2 YQ= YQ==YQ== YR==; do
  echo "{apiVersion: v1, kind: Secret, metadata: {name: s}, data: {p: '$value'}}" | tr -d '\n' |
    sed 's/^/---\n/' | kubectl create -f - 2>&1 | sed 's/.*Secret: //'
done
kubectl get secret s -o jsonpath='{.data.p}{"\n"}'
kubectl patch secret s -p '{"data":{"p":"hunter2"}}' 2>&1 | grep -o 'error decoding.*'
"#), @r#"
    illegal base64 data at input byte 4
    illegal base64 data at input byte 3
    illegal base64 data at input byte 4
    secret/s created
    YQ==
    error decoding from json: illegal base64 data at input byte 4
    "#);
}

#[test]
fn a_directory_cannot_be_mounted_over_a_file_nor_a_file_over_a_directory() {
    assert_snapshot!(run(r#"
kubectl create configmap c --from-literal=default.conf= >/dev/null
mount() {
  kubectl run $1 --image=nginx --restart=Never --override-type=strategic --overrides='{"spec":{"volumes":[{"name":"v","configMap":{"name":"c"}}],"containers":[{"name":"'$1'","volumeMounts":[{"name":"v",'$2'}]}]}}' >/dev/null
}
mount folder '"mountPath":"/etc/nginx/nginx.conf"'
mount file '"mountPath":"/etc/nginx/conf.d","subPath":"default.conf"'
mount right '"mountPath":"/etc/nginx/conf.d/default.conf","subPath":"default.conf"'
sleep 30
kubectl get pods --no-headers | awk '{print $1, $3}'
kubectl get pod folder -o jsonpath='{..terminated.message}' | grep -o -e 'to rootfs at [^:]*' -e 'not a directory'
"#), @r#"
    file StartError
    folder StartError
    right Running
    to rootfs at "/etc/nginx/nginx.conf"
    not a directory
    "#);
}

#[test]
fn a_volume_that_points_to_another_claim_is_not_mounted() {
    assert_snapshot!(run(r#"
kubectl create -f - >/dev/null <<END
apiVersion: v1
kind: PersistentVolume
metadata: {name: disk}
spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /data}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {storageClassName: "", accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
END
sleep 20
ssh master-1 mv /etc/kubernetes/manifests/kube-controller-manager.yaml /root/; sleep 30
kubectl patch pv disk -p '{"spec":{"claimRef":{"uid":"another"}}}' >/dev/null
kubectl run p --image=nginx --override-type=strategic --overrides='{"spec":{"nodeName":"node-1","volumes":[{"name":"v","persistentVolumeClaim":{"claimName":"data"}}],"containers":[{"name":"p","volumeMounts":[{"name":"v","mountPath":"/data"}]}]}}' >/dev/null
sleep 20
kubectl get events | grep -o 'found PV object.*does not point' | sort -u
"#), @r#"
    found PV object disk but its pv.Spec.ClaimRef.UID another does not point
    "#);
}

#[test]
fn volumes_that_cannot_be_set_up_say_what_the_kubelet_says() {
    assert_snapshot!(run(r#"
pod() { printf 'apiVersion: v1\nkind: Pod\nmetadata: {name: %s}\nspec: {%s}\n' "$1" "$2" | kubectl create -f - >/dev/null; }
mounts='containers: [{name: c, image: nginx, volumeMounts: [{name: v, mountPath: /v}]}]'
pod projected "volumes: [{name: v, projected: {sources: [{secret: {name: a}}, {configMap: {name: b}}]}}], $mounts"
pod host "volumes: [{name: v, hostPath: {path: /no/file, type: FileOrCreate}}], $mounts"
pod sub 'volumes: [{name: v, hostPath: {path: /etc}}], containers: [{name: c, image: nginx, volumeMounts: [{name: v, mountPath: /v, subPath: hosts/x}]}]'
sleep 30
kubectl get events -o jsonpath='{range .items[*]}{.message}{"\n"}{end}' | grep failed | sort -u
"#), @r#"
    Error: failed to prepare subPath for volumeMount "v" of container "c"
    MountVolume.SetUp failed for volume "v" : [secret "a" not found, configmap "b" not found]
    MountVolume.SetUp failed for volume "v" : open /no/file: no such file or directory
    "#);
}

#[test]
fn the_path_of_an_item_may_begin_with_a_dot() {
    assert_snapshot!(run(r#"
pod() { printf 'apiVersion: v1\nkind: Pod\nmetadata: {name: %s}\nspec: {%s}\n' "$1" "$2" | kubectl create -f - >/dev/null; }
kubectl create configmap c --from-literal=a=1 >/dev/null
pod p 'volumes: [{name: v, configMap: {name: c, items: [{key: a, path: ./b}]}}], containers: [{name: c, image: nginx, volumeMounts: [{name: v, mountPath: /v}]}]'
sleep 30; kubectl exec p -- ls /v
"#), @r#"
    b
    "#);
}

#[test]
fn a_variable_cannot_take_the_resources_of_an_unknown_container() {
    assert_snapshot!(run(r#"
kubectl run p --image=nginx --dry-run=client -o json |
  jq '.spec.containers[0].env = [{name: "A", valueFrom: {resourceFieldRef: {containerName: "typo", resource: "limits.cpu"}}}]' |
  kubectl create -f - >/dev/null
sleep 30; kubectl get pod p -o jsonpath='{..waiting.reason}: {..waiting.message}'
"#), @r#"
    CreateContainerConfigError: container typo not found
    "#);
}

#[test]
fn the_static_cpu_policy_is_content_with_a_reserved_amount() {
    assert_snapshot!(run(r#"
ssh node-1 bash <<'END'
sed -i '/^cpuManagerPolicy:/d' /var/lib/kubelet/config.yaml
echo 'cpuManagerPolicy: static' >> /var/lib/kubelet/config.yaml
sed -i '/^kubeReserved:/d' /var/lib/kubelet/config.yaml
echo 'kubeReserved: {cpu: 500m}' >> /var/lib/kubelet/config.yaml
rm /var/lib/kubelet/cpu_manager_state
systemctl restart kubelet; sleep 5; systemctl is-active kubelet
END
"#), @r#"
    active
    "#);
}
