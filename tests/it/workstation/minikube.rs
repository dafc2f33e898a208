//! `minikube`, and what else tutorials take for granted.

use insta::assert_snapshot;

use super::{empty_sandbox, sh};

#[test]
fn a_service_is_reached_by_its_node_port_through_the_tunnel_and_through_an_ingress() {
    let script = r#"
        k create deployment web --image=nginx; k expose deployment web --type=LoadBalancer --port=80
        k rollout status deployment web > /dev/null; sleep 2
        title() { curl -sSm 3 "$@" | grep -o 'Welcome to nginx' | uniq; }
        address() { k get service web --no-headers | awk '{print $4}'; }

        title $(minikube service web --url)
        minikube tunnel > /dev/null & sleep 4
        title $(address)
        kill %1; sleep 2; address

        minikube addons enable ingress; k create ingress web --rule='web.example/*=web:80'; sleep 5
        title -H 'Host: web.example' $(minikube ip)
        minikube addons list; minikube addons enable istio"#;
    assert_snapshot!(sh(&mut empty_sandbox(), script), @"
    deployment.apps/web created
    service/web exposed
    Welcome to nginx
    Welcome to nginx
    <pending>
    The 'ingress' addon is enabled
    ingress.networking.k8s.io/web created
    Welcome to nginx
    default-storageclass: enabled
    ingress: enabled
    metrics-server: enabled
    storage-provisioner: enabled
    podlab: minikube addons enable istio is not modelled. You can enable and disable ingress and metrics-server.
    [exit 1]
    ");
}

#[test]
fn an_image_that_was_built_runs_once_it_is_loaded() {
    let script = r#"
        printf 'FROM busybox\nCMD ["echo", "mine"]\n' | docker build -qt mine:1 - > /dev/null
        k run mine --image=mine:1 --image-pull-policy=Never --restart=Never; sleep 5; k get pods --no-headers
        minikube image load mine:2; minikube image load mine:1; sleep 20; k logs mine"#;
    assert_snapshot!(sh(&mut empty_sandbox(), script), @"
    pod/mine created
    mine   0/1   ErrImageNeverPull   0     5s
    podlab: there is no image mine:2; `docker images` lists yours
    mine
    ");
}

#[test]
fn the_service_kubernetes_comes_back_after_it_is_deleted() {
    let script = "
        k delete all --all; sleep 12; k get services -o name
        k run client --image=curlimages/curl -qi --rm --restart=Never -- curl -sk https://kubernetes/livez";
    assert_snapshot!(sh(&mut empty_sandbox(), script), @r#"
    service "kubernetes" deleted from default namespace
    service/kubernetes
    ok
    "#);
}

#[test]
fn kubectl_edits_before_it_creates_changes_files_locally_and_patches_a_scale() {
    let script = r#"
        k create service clusterip web --clusterip=None -o yaml --dry-run=client |
            k set selector --local -f - stage=qa -o yaml > web.yaml
        KUBE_EDITOR='sed -i s/qa/prod/' k create --edit -f web.yaml; k get service web -o jsonpath='{.spec.selector}'; echo
        k create deployment web --image=nginx
        k patch deployment web --subresource=scale --type=merge -p '{"spec":{"replicas":3}}'
        k get deployment web -o jsonpath='{.spec.replicas}'"#;
    assert_snapshot!(sh(&mut empty_sandbox(), script), @r#"
    service/web created
    {"stage":"prod"}
    deployment.apps/web created
    scale.autoscaling/web patched
    3
    "#);
}

#[test]
fn a_headless_service_has_srv_records_and_an_ingress_has_sticky_sessions() {
    let script = r#"
        k create deployment web --image=traefik/whoami --replicas=3; k expose deployment web --port=80 --cluster-ip=None
        minikube addons enable ingress
        k create ingress web --rule='/*=web:80' --annotation=nginx.ingress.kubernetes.io/affinity=cookie; sleep 5
        k run dig --image=nicolaka/netshoot -qi --rm --restart=Never -- dig +short SRV web.default.svc.cluster.local | wc -l

        ip=$(minikube ip); cookie=$(curl -si $ip | grep -o 'INGRESSCOOKIE=[0-9a-f]*')
        for with in none=0 $cookie; do for _ in 1 2 3; do curl -sb $with $ip; done | grep Hostname | sort -u | wc -l; done"#;
    assert_snapshot!(sh(&mut empty_sandbox(), script), @"
    deployment.apps/web created
    service/web exposed
    The 'ingress' addon is enabled
    ingress.networking.k8s.io/web created
    3
    3
    1
    ");
}

#[test]
fn kubectl_debugs_a_copy_with_another_command_and_lists_custom_kinds_by_category() {
    let script = r#"
        k run app --image=busybox -- false
        k debug app --copy-to=copy -- sleep 99
        k debug app --copy-to=copy --container=app -- sleep 99; sleep 10
        k exec copy -- ps -o args | grep sleep
        k apply -f - > /dev/null <<END
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: cats.pets.example}
spec:
  group: pets.example
  scope: Namespaced
  names: {plural: cats, kind: Cat, categories: [all, pets]}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
END
        sleep 2; k create -f - <<< '{"apiVersion": "pets.example/v1", "kind": "Cat", "metadata": {"name": "tom"}}'
        k get all -o name; k get pets -o name
        printf '%04x\n' 255; ps ax | head -1"#;
    assert_snapshot!(sh(&mut empty_sandbox(), script), @"
    pod/app created
    error: you must specify an existing container or a new image when specifying args.
    sleep 99
    cat.pets.example/tom created
    pod/app
    pod/copy
    service/kubernetes
    cat.pets.example/tom
    cat.pets.example/tom
    00ff
        PID TTY      STAT   TIME COMMAND
    ");
}
