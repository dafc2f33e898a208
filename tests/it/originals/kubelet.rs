//! The kubelet and storage.

use insta::assert_snapshot;

use super::run;

#[test]
fn a_carriage_return_belongs_to_the_name_of_the_interpreter() {
    assert_snapshot!(run(r##"
kubectl run p --image=nginx
sleep 30
kubectl exec p -- sh -c 'printf "#!/bin/sh\r\necho hi\r\n" > /dos; printf "#!/bin/sh\t-e\necho hi\n" > /tab; chmod +x /dos /tab'
kubectl exec p -- /tab
kubectl exec p -- /dos 2>&1 | head -1
"##), @r#"
    pod/p created
    hi
    exec /dos: no such file or directory
    "#);
}

#[test]
fn a_corrected_image_is_pulled_without_the_old_back_off() {
    assert_snapshot!(run(r#"
kubectl run p --image=ngnix
sleep 200
kubectl set image pod/p p=nginx
sleep 15
kubectl get pods --no-headers | awk '{print $1, $3}'
"#), @r#"
    pod/p created
    pod/p image updated
    p Running
    "#);
}

#[test]
fn a_probe_needs_the_scheme_of_its_server_but_no_leading_slash() {
    assert_snapshot!(run(r#"
probe() {
  kubectl run $1 --image=$2 --override-type=strategic --overrides='{"spec":{"containers":[{"name":"'$1'","readinessProbe":{"httpGet":{"port":80,'$3'}}}]}}'
}
probe plain nginx '"scheme":"HTTPS"'
probe relative nginx '"path":"index.html"'
sleep 40
kubectl get pods --no-headers | awk '{print $1, $2}'
kubectl get events | grep -o 'http: server.*' | sort -u
"#), @r#"
    pod/plain created
    pod/relative created
    plain 0/1
    relative 1/1
    http: server gave HTTP response to HTTPS client
    "#);
}

#[test]
fn a_sandbox_needs_the_handler_of_its_runtime_class() {
    assert_snapshot!(run(r#"
for handler in runc runsc; do
  printf 'apiVersion: node.k8s.io/v1\nkind: RuntimeClass\nmetadata: {name: %s}\nhandler: %s\n' $handler $handler | kubectl create -f -
  kubectl run $handler --image=nginx --overrides='{"spec":{"runtimeClassName":"'$handler'"}}'
done
sleep 30
kubectl get pods --no-headers | awk '{print $1, $3}'
kubectl get events | grep -o 'no runtime for.*' | sort -u
node=$(kubectl get pod runsc -o jsonpath='{.spec.nodeName}')
echo '[plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runsc]' |
  ssh $node 'mkdir -p /etc/containerd; cat >> /etc/containerd/config.toml'
sleep 40
kubectl get pods --no-headers | awk '{print $1, $3}'
"#), @r#"
    runtimeclass.node.k8s.io/runc created
    pod/runc created
    runtimeclass.node.k8s.io/runsc created
    pod/runsc created
    runc Running
    runsc ContainerCreating
    no runtime for "runsc" is configured
    runc Running
    runsc Running
    "#);
}

#[test]
fn a_static_pod_follows_its_labels_and_may_not_refer_to_the_api() {
    assert_snapshot!(run(r#"
kubectl run s --image=nginx -l v=old --dry-run=client -o yaml | ssh node-1 'cat > /etc/kubernetes/manifests/s.yaml'
sleep 30
ssh node-1 sed -i s/old/new/ /etc/kubernetes/manifests/s.yaml
sleep 60
kubectl get pods -l v=new --no-headers | awk '{print $1, $3}'
ssh node-1 "sed -i 's/^spec:/spec:\n  serviceAccountName: default/' /etc/kubernetes/manifests/s.yaml"
sleep 60
kubectl get pods
ssh node-1 journalctl -u kubelet | grep -o 'static pods may not reference [a-z]*' | sort -u
"#), @r#"
    s-node-1 Running
    No resources found in default namespace.
    static pods may not reference serviceaccounts
    "#);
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
fn a_container_that_never_started_has_an_unknown_status_when_its_pod_ends() {
    assert_snapshot!(run(r#"
pod() { printf 'apiVersion: v1\nkind: Pod\nmetadata: {name: %s}\nspec: {%s}\n' "$1" "$2" | kubectl create -f - >/dev/null; }
pod plain 'activeDeadlineSeconds: 20, containers: [{name: c, image: ngnix}]'
pod init 'activeDeadlineSeconds: 20, initContainers: [{name: i, image: ngnix}], containers: [{name: c, image: nginx}]'
sleep 90
kubectl get pods -o jsonpath='{range .items[*]}{.status.reason} {..state..reason}{"\n"}{end}'
kubectl logs plain 2>&1 | sed 's/.*: //'
"#), @r#"
    DeadlineExceeded PodInitializing ContainerStatusUnknown
    DeadlineExceeded ContainerStatusUnknown
    container "c" in pod "plain" is terminated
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
fn a_missing_pull_secret_is_reported_for_a_present_image_unless_its_name_is_empty() {
    assert_snapshot!(run(r#"
pod() { printf 'apiVersion: v1\nkind: Pod\nmetadata: {name: %s}\nspec: {%s}\n' "$1" "$2" | kubectl create -f - >/dev/null; }
pod first 'nodeName: node-1, imagePullSecrets: [{name: ""}], containers: [{name: c, image: "nginx:1.27"}]' 2>/dev/null
sleep 30
pod second 'nodeName: node-1, imagePullSecrets: [{name: gone}], containers: [{name: c, image: "nginx:1.27"}]'
sleep 10
kubectl get events --field-selector reason=FailedToRetrieveImagePullSecret -o jsonpath='{..involvedObject.name}{"\n"}'
"#), @r#"
    second
    "#);
}

#[test]
fn a_critical_pod_is_not_evicted_for_its_storage_limit() {
    assert_snapshot!(run(r#"
pod() { printf 'apiVersion: v1\nkind: Pod\nmetadata: {name: %s}\nspec: {%s}\n' "$1" "$2" | kubectl create -f - >/dev/null; }
writes='volumes: [{name: v, emptyDir: {sizeLimit: 1Ki}}], containers: [{name: c, image: busybox, command: [sh, -c, "seq 9999 > /v/x; sleep 999"], volumeMounts: [{name: v, mountPath: /v}]}]'
pod critical "priorityClassName: system-cluster-critical, $writes"
pod plain "$writes"
sleep 90
kubectl get pods -o jsonpath='{.items[*].status.phase}{"\n"}'
"#), @r#"
    Running Failed
    "#);
}

#[test]
fn the_kubelet_reports_a_cordon_and_restores_the_label_of_its_system() {
    assert_snapshot!(run(r#"
for verb in cordon uncordon; do kubectl $verb node-1 >/dev/null; sleep 15; done
kubectl get events -o jsonpath='{range .items[*]}{.message}{"\n"}{end}' | grep Schedulable
kubectl label node node-1 kubernetes.io/os- >/dev/null; sleep 15
kubectl get node node-1 -o jsonpath='{.metadata.labels.kubernetes\.io/os}{"\n"}'
"#), @r#"
    Node node-1 status is now: NodeNotSchedulable
    Node node-1 status is now: NodeSchedulable
    linux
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
fn a_critical_pod_preempts_a_critical_pod_of_lower_priority() {
    assert_snapshot!(run(r#"
for class in cluster node; do
  kubectl run $class --image=nginx --dry-run=client -o json |
    jq --arg class system-$class-critical '.spec += {nodeName: "node-1", priorityClassName: $class}
      | .spec.containers[0].resources.requests.cpu = "3"' |
    kubectl create -f - >/dev/null
  sleep 40
done
kubectl get pod cluster -o jsonpath='{.status.reason} '; kubectl get pod node -o jsonpath='{.status.phase}'
"#), @r#"
    Preempting Running
    "#);
}

#[test]
fn a_followed_log_ends_at_its_limit() {
    assert_snapshot!(run(r#"
kubectl run p --image=busybox --restart=Never -- sh -c 'echo one; sleep 30; echo two; sleep 30; echo three' >/dev/null
sleep 15; kubectl logs p -f --limit-bytes=6
"#), @r#"
    one
    tw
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

#[test]
fn the_longest_grace_period_of_an_eviction_may_be_negative() {
    assert_snapshot!(run(r#"
ssh node-1 bash <<'END'
sed -i '/^evictionMaxPodGracePeriod:/d' /var/lib/kubelet/config.yaml
echo 'evictionMaxPodGracePeriod: -1' >> /var/lib/kubelet/config.yaml
systemctl restart kubelet; sleep 5; systemctl is-active kubelet
END
"#), @r#"
    active
    "#);
}

#[test]
fn a_shutdown_grace_period_below_a_second_is_refused() {
    assert_snapshot!(run(r#"
ssh node-1 bash <<'END'
sed -i '/^shutdownGracePeriod:/d' /var/lib/kubelet/config.yaml
echo 'shutdownGracePeriod: 500ms' >> /var/lib/kubelet/config.yaml
systemctl restart kubelet; sleep 5; journalctl -u kubelet | grep -o 'shutdownGracePeriod 500ms.*sec' | head -1
END
"#), @r#"
    shutdownGracePeriod 500ms must be either zero or otherwise >= 1 sec
    "#);
}

#[test]
fn a_pull_secret_that_cannot_be_decoded_prevents_every_pull() {
    assert_snapshot!(run(r#"
kubectl create secret generic login --type=kubernetes.io/dockerconfigjson \
  --from-literal=.dockerconfigjson='{"auths": {"example.com": {"auth": "user:password"}}}' >/dev/null
kubectl run p --image=nginx --overrides='{"spec": {"imagePullSecrets": [{"name": "login"}]}}' >/dev/null
sleep 30; kubectl get pod p -o jsonpath='{..waiting.message}'
"#), @r#"
    illegal base64 data at input byte 4
    "#);
}

#[test]
fn a_static_pod_that_was_copied_from_its_mirror_has_its_toleration_once() {
    let script = r#"
kubectl run s --image=nginx --dry-run=client -o yaml \
  --overrides='{"spec": {"tolerations": [{"operator": "Exists", "effect": "NoExecute"}]}}' |
  ssh node-1 'cat > /etc/kubernetes/manifests/s.yaml'
sleep 30
kubectl get pod s-node-1 -o jsonpath='{.spec.tolerations}'"#;
    assert_eq!(run(script).trim(), r#"[{"effect":"NoExecute","operator":"Exists"}]"#);
}
