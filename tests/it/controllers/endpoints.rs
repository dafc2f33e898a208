//! The Endpoints, EndpointSlices and addresses of Services.

use insta::assert_snapshot;

use crate::workstation::run;

#[test]
fn a_new_service_gets_its_endpoints_without_a_warning() {
    assert_snapshot!(run(r#"
kubectl create deployment web --image=nginx --replicas=3 >/dev/null
kubectl expose deployment web --port=80 >/dev/null; sleep 30
kubectl get events -A --field-selector reason=FailedToCreateEndpoint
kubectl get endpoints web -o jsonpath='{.subsets[0].addresses[*].ip}' 2>/dev/null | wc -w
"#), @r#"
    No resources found
    3
    "#);
}

#[test]
fn refused_endpoints_are_tried_again_within_milliseconds() {
    assert_snapshot!(run(r#"
kubectl create quota none --hard=count/endpoints=0 >/dev/null; sleep 2
kubectl create service clusterip web --tcp=80 >/dev/null; sleep 1
kubectl get events --field-selector reason=FailedToCreateEndpoint -o jsonpath='{.items[0].count}{"\n"}'
"#), @r#"
    8
    "#);
}

#[test]
fn endpoints_that_lost_their_service_go_when_the_controller_starts() {
    assert_snapshot!(run(r#"
kubectl create service clusterip web --tcp=80 >/dev/null; sleep 2
ssh master-1 mv /etc/kubernetes/manifests/kube-controller-manager.yaml /root/; sleep 30
kubectl delete service web >/dev/null; sleep 2
kubectl get endpoints -o name 2>/dev/null
ssh master-1 mv /root/kube-controller-manager.yaml /etc/kubernetes/manifests/; sleep 90
kubectl get endpoints -o name 2>/dev/null
"#), @r#"
    endpoints/kubernetes
    endpoints/web
    endpoints/kubernetes
    "#);
}

#[test]
fn an_endpoint_slice_has_its_ports_in_the_order_of_their_hashes() {
    assert_snapshot!(run(r#"
kubectl run web --image nginx >/dev/null; kubectl create -f - >/dev/null <<Y
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {run: web}, ports: [{name: http, port: 80}, {name: https, port: 443}]}
Y
sleep 20; kubectl get endpointslices -l kubernetes.io/service-name=web -o jsonpath='{..port}'
"#), @"443 80");
}

#[test]
fn topology_aware_routing_is_named_as_not_modelled_when_it_is_turned_on() {
    assert_snapshot!(run(r#"
kubectl create service clusterip web --tcp 80 >/dev/null
kubectl annotate service web service.kubernetes.io/topology-mode=Auto >/dev/null
kubectl label service web tier=front >/dev/null
"#), @"Warning: podlab: metadata.annotations[service.kubernetes.io/topology-mode] is not modelled: it gives the endpoints no hints; spec.trafficDistribution does");
}

#[test]
fn refused_endpoints_are_given_up_after_fifteen_retries() {
    assert_snapshot!(run(r#"
kubectl create quota none --hard=count/endpoints=1 >/dev/null; sleep 2
kubectl create service clusterip web --tcp=80 >/dev/null; sleep 200
kubectl delete quota none >/dev/null; sleep 200; kubectl get endpoints -o name 2>/dev/null
"#), @r#"
    endpoints/kubernetes
    "#);
}

#[test]
fn a_service_replaces_the_slice_that_its_predecessor_has_left() {
    assert_snapshot!(run(r#"
kubectl create service clusterip web --tcp=80 >/dev/null; sleep 2
kubectl delete service web --cascade=orphan >/dev/null
kubectl create service clusterip web --tcp=80 >/dev/null; sleep 5
kubectl get endpointslices -l kubernetes.io/service-name=web -o jsonpath='{.items[*].metadata.ownerReferences[*].name}{"\n"}'
"#), @r#"
    web
    "#);
}

#[test]
fn a_slice_keeps_its_prefix_and_shows_no_empty_zone() {
    assert_snapshot!(run(r#"
kubectl label node node-1 topology.kubernetes.io/zone= --overwrite >/dev/null
kubectl create service clusterip web --tcp=80 >/dev/null; sleep 2
kubectl run web --image=nginx -l app=web --overrides='{"spec":{"nodeName":"node-1"}}' >/dev/null; sleep 20
kubectl get endpointslices -l app=web -o yaml | grep -E 'generateName:|nodeName:|zone:'
"#), @r#"
        nodeName: node-1
        generateName: web-
    "#);
}

#[test]
fn a_service_reports_a_pod_whose_node_is_gone() {
    assert_snapshot!(run(r#"
kubectl run web --image=nginx -l app=web --overrides='{"spec":{"nodeName":"node-1"}}' >/dev/null; sleep 20
kubectl delete node node-1 >/dev/null; kubectl create service clusterip web --tcp=80 >/dev/null; sleep 2
kubectl get events --field-selector reason=FailedToUpdateEndpointSlices -o jsonpath='{.items[*].message}{"\n"}'
"#), @r#"
    Error updating Endpoint Slices for Service default/web: skipping Pod web for Service default/web: Node node-1 Not Found
    "#);
}

#[test]
fn endpoints_in_another_order_are_not_written_again() {
    assert_snapshot!(run(r#"
kubectl create deployment web --image=nginx --replicas=2 >/dev/null; kubectl expose deployment web --port=80 >/dev/null; sleep 30
addresses() { kubectl get endpoints web -o jsonpath='{.subsets[*].addresses[*].ip}' 2>/dev/null; }
kubectl patch endpoints web --type=json -p '[{"op":"move","from":"/subsets/0/addresses/0","path":"/subsets/0/addresses/1"}]' >/dev/null 2>&1
before=$(addresses); kubectl annotate service web sync=now >/dev/null; sleep 2
[ "$before" = "$(addresses)" ] && echo kept
"#), @r#"
    kept
    "#);
}

#[test]
fn an_address_that_no_service_got_holds_no_range() {
    assert_snapshot!(run(r#"
kubectl create -f - >/dev/null <<EOF
{"apiVersion":"networking.k8s.io/v1","kind":"ServiceCIDR","metadata":{"name":"more"},"spec":{"cidrs":["10.200.0.0/24"]}}
{"apiVersion":"networking.k8s.io/v1","kind":"IPAddress","metadata":{"name":"10.200.0.5"},"spec":{"parentRef":{"resource":"pods","name":"web"}}}
EOF
sleep 2; kubectl delete servicecidr more --wait=false >/dev/null; sleep 15; kubectl get servicecidrs -o name
"#), @r#"
    servicecidr.networking.k8s.io/kubernetes
    "#);
}
