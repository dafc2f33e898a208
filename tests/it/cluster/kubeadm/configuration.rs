//! kubeadm's configuration, its tokens, and single phases of `init`.

use insta::assert_snapshot;

use crate::workstation::run;

#[test]
fn a_taint_with_another_value_makes_the_marking_fail() {
    let script = r#"kubectl taint node master-1 node-role.kubernetes.io/control-plane=x:NoSchedule --overwrite >/dev/null
ssh master-1 kubeadm init phase mark-control-plane 2>&1 | grep -o 'Duplicate value'"#;
    assert_snapshot!(run(script), @r#"
    Duplicate value
    "#);
}

#[test]
fn all_mistakes_of_a_configuration_are_reported_at_once() {
    let script = r#"ssh master-1 bash <<'END'
cat > c.yaml <<'FILE'
apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
nodeRegistration: {criSocket: "unixs:///run/x.sock"}
bootstrapTokens: [{expires: "2030-01-01T00:00:00Z"}]
certificateKey: "00"
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
networking: {podSubnet: 10.244.0.0/20}
apiServer: {certSANs: [a_b]}
controllerManager: {extraArgs: [{name: node-cidr-mask-size-ipv4, value: "16"}]}
FILE
kubeadm init phase certs sa --config c.yaml 2>&1 | grep -o '[a-zA-Z.0]*: Invalid value'
END"#;
    assert_snapshot!(run(script), @r#"
    nodeRegistration.criSocket: Invalid value
    bootstrapTokens.0: Invalid value
    networking.podSubnet: Invalid value
    apiServer.certSANs: Invalid value
    certificateKey: Invalid value
    "#);
}

#[test]
fn an_upload_keeps_the_other_keys_of_the_config_map() {
    let script = r#"kubectl -n kube-system patch cm kubeadm-config -p '{"data": {"note": "mine"}}' >/dev/null
ssh master-1 kubeadm init phase upload-config kubeadm >/dev/null
kubectl -n kube-system get cm kubeadm-config -o jsonpath='{.data.note}{"\n"}'"#;
    assert_snapshot!(run(script), @r#"
    mine
    "#);
}

#[test]
fn the_configuration_of_the_kubelets_is_stored_as_go_writes_it() {
    let script = r#"look() { kubectl -n kube-system get cm kubelet-config -o yaml | grep -o 'component-config.hash\|syncFrequency.*\|containerRuntimeEndpoint.*\|readOnlyPort.*'; }
look
ssh master-1 bash <<'END' >/dev/null
printf 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: InitConfiguration\n---\napiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\n' > c.yaml
printf 'syncFrequency: 90s\nreadOnlyPort: 0\ncontainerRuntimeEndpoint: unix:///run/x.sock\n' >> c.yaml
kubeadm init phase upload-config kubelet --config c.yaml
END
look"#;
    assert_snapshot!(run(script), @r#"
    containerRuntimeEndpoint: ""
    syncFrequency: 0s
    component-config.hash
    containerRuntimeEndpoint: unix:///run/x.sock
    syncFrequency: 1m30s
    "#);
}

#[test]
fn the_last_phase_of_the_kubelet_points_its_kubeconfig_to_the_rotated_certificate() {
    let script = r#"ssh master-1 bash <<'END'
kubeadm kubeconfig user --org system:nodes --client-name system:node:master-1 > /etc/kubernetes/kubelet.conf
kubeadm init phase kubelet-finalize all >/dev/null; grep -o 'client-certificate[-a-z]*: /*[a-z]*' /etc/kubernetes/kubelet.conf | cut -c1-24
rm /etc/kubernetes/pki/ca.crt; kubeadm init phase kubelet-start >/dev/null; ls /etc/kubernetes/pki/ca.*
END"#;
    assert_snapshot!(run(script), @r#"
    client-certificate: /var
    /etc/kubernetes/pki/ca.key
    "#);
}

#[test]
fn the_phase_of_coredns_fills_an_empty_corefile_and_refuses_two_deployments() {
    let script = r#"phase() { ssh master-1 kubeadm init phase addon coredns 2>&1 | head -1; }
phase; kubectl -n kube-system patch cm coredns -p '{"data": {"Corefile": ""}}' >/dev/null
phase; kubectl -n kube-system get cm coredns -o jsonpath='{.data.Corefile}' | grep -c forward
kubectl -n kube-system create deployment other --image=nginx --replicas=0 >/dev/null
kubectl -n kube-system label deployment other k8s-app=kube-dns >/dev/null; phase"#;
    assert_snapshot!(run(script), @r#"
    [addons] Applied essential addon: CoreDNS
    [addons] Applied essential addon: CoreDNS
    1
    error: error execution phase addon/coredns: multiple DNS addon deployments found: [coredns other]
    "#);
}

#[test]
fn the_probes_follow_the_configuration() {
    let script = r#"ssh master-1 bash <<'END'
cat > c.yaml <<'FILE'
apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
timeouts: {controlPlaneComponentHealthCheck: 65s}
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
scheduler: {extraArgs: [{name: bind-address, value: 10.0.0.11}]}
FILE
kubeadm init phase control-plane scheduler --config c.yaml >/dev/null
grep -A3 startupProbe /etc/kubernetes/manifests/kube-scheduler.yaml | tr -s ' '
kubeadm init phase wait-control-plane | grep 'Checking kube-scheduler'
kubeadm init phase wait-control-plane --config c.yaml 2>&1 | head -1
END"#;
    assert_snapshot!(run(script), @r#"
     startupProbe:
     failureThreshold: 7
     httpGet:
     host: 10.0.0.11
    [control-plane-check] Checking kube-scheduler at https://10.0.0.11:10259/livez
    error: unknown flag: --config
    "#);
}

#[test]
fn tokens_get_defaults_for_empty_lists_and_odd_secrets_are_listed_as_kubeadm_lists_them() {
    let script = r#"secret() { kubectl -n kube-system create secret generic bootstrap-token-$1 --type=bootstrap.kubernetes.io/token --from-literal=token-id=$1 --from-literal=token-secret=0123456789abcdef --from-literal=$2 >/dev/null; }
ssh master-1 bash <<'END'
kubeadm token create aaaaaa.0123456789abcdef --ttl=-1h --groups= --dry-run=false
END
secret bbbbbb usage-bootstrap-flying=true
ssh master-1 kubeadm token list | tr -s ' '"#;
    assert_snapshot!(run(script), @r#"
    aaaaaa.0123456789abcdef
    TOKEN TTL EXPIRES USAGES DESCRIPTION EXTRA GROUPS
    aaaaaa.0123456789abcdef <forever> <never> authentication,signing <none> system:bootstrappers:kubeadm:default-node-token
    bbbbbb.0123456789abcdef <forever> <never> flying <none> <none>
    "#);
}

#[test]
fn values_that_go_cannot_decode_are_refused() {
    let script = r#"ssh master-1 bash <<'END'
try() { printf "apiVersion: kubeadm.k8s.io/v1beta4\nkind: $1Configuration\n$2\n" > c.yaml; kubeadm init phase certs sa --config c.yaml 2>&1 | grep -v ^W0 | head -1 | cut -c1-120; }
try Cluster 'featureGates: []'
try Init 'timeouts: {discovery: ""}'
try Init 'nodeRegistration: {taints: [{timeAdded: x}]}'
try Init '---\n# only a comment'
try Init '---\napiVersion: kubelet.config.k8s.io/v1beta1\nkind: Kubelet'
try Init 'timeouts: {discovery: -1s}\nlocalAPIEndpoint: {bindPort: 0}'
try Cluster 'imageRepository: ""\ncertificateValidityPeriod: 8760h'
END"#;
    assert_snapshot!(run(script), @r#"
    error: json: cannot unmarshal array into Go struct field ClusterConfiguration.featureGates of type map[string]bool
    error: time: invalid duration ""
    error: parsing time "x" as "2006-01-02T15:04:05Z07:00": cannot parse "x" as "2006"
    error: invalid configuration for GroupVersionKind /, Kind=: kind and apiVersion is mandatory information that must be sp
    error: no kind "Kubelet" is registered for version "kubelet.config.k8s.io/v1beta1"
    [certs] Using the existing "sa" key
    [certs] Using the existing "sa" key
    "#);
}

#[test]
fn a_file_is_validated_strictly_and_for_any_machine() {
    let script = r#"ssh node-1 bash <<'END'
check() { kubeadm config validate --config "$1" 2>&1 | head -1; }
kubeadm config print init-defaults > c.yaml; check c.yaml
check <(kubeadm config print join-defaults)
check <(sed s/dnsDomain/dnsdomain/ c.yaml)
check <(sed 's/kind: InitConfiguration/kind: Init/' c.yaml)
check <(sed 's/^  dnsDomain/\tdnsDomain/' c.yaml)
check /tmp; check ''
END"#;
    assert_snapshot!(run(script), @r#"
    ok
    ok
    error: error unmarshaling configuration schema.GroupVersionKind{Group:"kubeadm.k8s.io", Version:"v1beta4", Kind:"ClusterConfiguration"}: strict decoding error: unknown field "networking.dnsdomain"
    error: unknown configuration APIs: []schema.GroupVersionKind{schema.GroupVersionKind{Group:"kubeadm.k8s.io", Version:"v1beta4", Kind:"Init"}}
    error: could not interpret GroupVersionKind; unmarshal error: error converting YAML to JSON: yaml: line 17: found character that cannot start any token
    error: read /tmp: is a directory
    error: the --config flag is mandatory
    "#);
}

#[test]
fn the_commands_of_config_print_what_the_real_ones_do() {
    let script = r#"ssh master-1 bash <<'END'
kubeadm config print init-defaults --component-configs KubeletConfiguration | tee c.yaml | grep RuntimeEndpoint
kubeadm config images list --config <(sed '1,/^---/d' c.yaml) --kubernetes-version v1.35.1 -o json | head -4
END"#;
    assert_snapshot!(run(script), @r#"
    containerRuntimeEndpoint: ""
    {
        "kind": "Images",
        "apiVersion": "output.kubeadm.k8s.io/v1alpha3",
        "images": [
    "#);
}

#[test]
fn an_unknown_command_is_refused_with_a_suggestion() {
    let script = r#"ssh master-1 bash <<'END' 2>&1 | grep -v '^To see\|^$'
kubeadm upgade plan; kubeadm certs check-expirations; kubeadm help certs renew | head -2
kubeadm kubeconfig >/dev/null; echo $?; kubeadm certs >/dev/null 2>&1; echo $?
cd /etc/kubernetes; kubeadm --kubeconfig admin.conf token list; echo $?
END"#;
    assert_snapshot!(run(script), @r#"
    error: unknown command "upgade" for "kubeadm"
    Did you mean this?
    	upgrade
    error: unknown command "check-expirations" for "kubeadm certs"
    Usage:
      kubeadm certs renew all|NAME [flags]
    0
    1
    0
    "#);
}

#[test]
fn token_create_refuses_flags_beside_a_file() {
    let script = r#"ssh master-1 'kubeadm config print init-defaults > k.yaml
kubeadm token create --config k.yaml --ttl 1h 2>&1 | head -1'"#;
    assert_snapshot!(run(script), @"error: can not mix '--config' with arguments [ttl]");
}

#[test]
fn validate_does_not_call_an_unchecked_range_of_ipv6_ok() {
    let script = r#"ssh master-1 bash <<'END'
printf 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nnetworking: {podSubnet: "fd00::/200"}\n' > k.yaml
kubeadm config validate --config k.yaml 2>&1 | grep -o 'IPv6 is not modelled\|^ok'
END"#;
    assert_snapshot!(run(script), @"IPv6 is not modelled");
}

#[test]
fn kube_proxy_gets_an_account_the_endpoint_and_the_subnet() {
    let script = r#"ssh master-1 kubeadm init phase addon kube-proxy --pod-network-cidr=10.244.0.0/16 >/dev/null; sleep 15
kubectl -n kube-system get cm kube-proxy -o yaml --as=a --as-group=system:bootstrappers:kubeadm:default-node-token | grep -o 'clusterCIDR.*\|server.*'
kubectl -n kube-system get pods -l k8s-app=kube-proxy -o jsonpath='{.items[0].spec.serviceAccountName} {.items[0].status.phase}{"\n"}'
kubectl auth can-i watch services --as=system:serviceaccount:kube-system:kube-proxy"#;
    assert_snapshot!(run(script), @r#"
    clusterCIDR: 10.244.0.0/16
    server: https://10.0.0.11:6443
    kube-proxy Running
    yes
    "#);
}

#[test]
fn each_command_of_kubeadm_has_its_own_flags() {
    let script = r#"ssh master-1 bash <<'END'
kubeadm certs check-expiration --yes
kubeadm certs check-expiration -o json
kubeadm upgrade apply v1.36.2 --dry-run
kubeadm upgrade diff -c 3
kubeadm reset --config /etc/hosts
kubeadm version -o yaml | grep gitVersion
kubeadm version extra
kubeadm token generate --kubeconfig /none | wc -c
kubeadm config images list -o json | grep kind
END
ssh master-1 kubeadm kubeconfig user --client-name ann --org x,y > ann.conf
kubectl --kubeconfig ann.conf auth whoami | grep Groups"#;
    assert_snapshot!(run(script), @r#"
    error: unknown flag: --yes
    To see the stack trace of this error execute with --v=5 or higher
    podlab: kubeadm certs check-expiration --output=json is not modelled
    podlab: kubeadm's --dry-run is not modelled
    podlab: kubeadm upgrade diff is not modelled
    podlab: kubeadm reset --config is not modelled
      gitVersion: v1.36.2
    error: unknown command "extra" for "kubeadm version"
    To see the stack trace of this error execute with --v=5 or higher
    24
        "kind": "Images",
    Groups      [x y system:authenticated]
    "#);
}

#[test]
fn a_flag_of_another_command_of_kubeadm_is_unknown() {
    let script = r#"ssh master-1 kubeadm certs check-expiration --org x"#;
    assert_snapshot!(run(script), @r#"
    error: unknown flag: --org
    To see the stack trace of this error execute with --v=5 or higher
    [exit 1]
    "#);
}
