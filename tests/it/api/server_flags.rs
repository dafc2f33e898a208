//! Flags of kube-apiserver that need its machine: the audit log on the disk, and encrypted bytes in
//! etcd. The API server's own tests have the rules and the messages.

use podlab_cluster::Cluster;

use crate::harness::{booted_with, play, play_ok};

const MANIFEST: &str = "/etc/kubernetes/manifests/kube-apiserver.yaml";
const ETCDCTL: &str =
    "cd /etc/kubernetes/pki/etcd; etcdctl --cacert=ca.crt --cert=server.crt --key=server.key";
const AUDIT: [&str; 2] =
    ["--audit-policy-file=/etc/given.yaml", "--audit-log-path=/var/log/k/audit.log"];
const POLICY: &str = "apiVersion: audit.k8s.io/v1\nkind: Policy\n";

/// `file` is `/etc/given.yaml`.
fn cluster(flags: &[&str], file: &str) -> Cluster {
    booted_with(1, 1, 8, |spec| {
        spec.control_plane_nodes = true;
        spec.api_server.extra_args = flags.iter().map(|flag| (*flag).to_owned()).collect();
        spec.host_files.insert("/etc/given.yaml".into(), file.into());
    })
}

#[test]
fn the_audit_log_is_where_the_manifest_mounts_it() {
    let rules = "omitStages: [RequestReceived]
rules:
- {level: Metadata, nonResourceURLs: [/livez]}
- {level: Metadata, resources: [{resources: [secrets]}], verbs: [get], user: [misspelt]}";
    let script = format!(
        "
        kubectl get secret nope
        kubectl get --raw /livez --as=ann
        ssh node-1 curl -sko /dev/null https://10.0.0.11:6443/livez
        ssh master-1 \"jq -c '[.requestURI, .user.username, .impersonatedUser.username, .sourceIPs[0], .responseStatus.code]' /var/log/k/audit.log\"
        ssh master-1 sed -i s,=/var/log/k/audit.log,=/etc/kubernetes/pki/audit.log, {MANIFEST}
        problems
        ssh master-1 sed -i s,=/etc/kubernetes/pki/audit.log,=/var/log/k, {MANIFEST}
        problems
        ssh master-1 sed -i s,path=/var/log/k,path=-, {MANIFEST}
        wait 10s
        kubectl get secret other
        ssh master-1 'crictl logs $(crictl ps -q --name kube-apiserver) 2>&1 | cut -c31-160 | cut -d, -f1-2'"
    );
    insta::assert_snapshot!(play(&mut cluster(&AUDIT, &format!("{POLICY}{rules}")), &script), @r#"
    $ kubectl get secret nope
    Error from server (NotFound): secrets "nope" not found
    $ kubectl get --raw /livez --as=ann
    ok$ ssh node-1 curl -sko /dev/null https://10.0.0.11:6443/livez
    $ ssh master-1 "jq -c '[.requestURI, .user.username, .impersonatedUser.username, .sourceIPs[0], .responseStatus.code]' /var/log/k/audit.log"
    ["/api/v1/namespaces/default/secrets/nope","kubernetes-admin",null,"203.0.113.7",404]
    ["/livez","kubernetes-admin","ann","203.0.113.7",200]
    ["/livez","system:anonymous",null,"10.0.1.1",200]
    $ ssh master-1 sed -i s,=/var/log/k/audit.log,=/etc/kubernetes/pki/audit.log, /etc/kubernetes/manifests/kube-apiserver.yaml
    $ problems
    CannotStart { component: KubeApiserver, node: "master-1", error: "ensureLogFile: open /etc/kubernetes/pki/audit.log: read-only file system" }
    $ ssh master-1 sed -i s,=/etc/kubernetes/pki/audit.log,=/var/log/k, /etc/kubernetes/manifests/kube-apiserver.yaml
    $ problems
    CannotStart { component: KubeApiserver, node: "master-1", error: "ensureLogFile: open /var/log/k: is a directory" }
    $ ssh master-1 sed -i s,path=/var/log/k,path=-, /etc/kubernetes/manifests/kube-apiserver.yaml
    $ wait 10s
    $ kubectl get secret other
    Error from server (NotFound): secrets "other" not found
    $ ssh master-1 'crictl logs $(crictl ps -q --name kube-apiserver) 2>&1 | cut -c31-160 | cut -d, -f1-2'
    server.go:187] Version: v1.36.2
    secure_serving.go:214] Serving securely on [::]:6443
    reader.go:81] Audit policy contains errors, falling back to lenient decoding: strict decoding error: unknown field "rules[1].user"
    audit.k8s.io/v1","level":"Metadata"
    "#);
}

#[test]
fn a_chatty_audit_log_is_rotated_and_old_files_are_deleted() {
    let flags = [AUDIT[0], AUDIT[1], "--audit-log-maxsize=1", "--audit-log-maxbackup=2"];
    let rules = "rules: [{level: RequestResponse, namespaces: [default], verbs: [create]}]";
    let mut cluster = cluster(&flags, &format!("{POLICY}{rules}"));
    play_ok(
        &mut cluster,
        "ssh master-1 'touch /var/log/k/audit-notes.log; seq 50000 > big; for n in 1 2 3 4 5; do kubectl create configmap c$n --from-file=big; done'",
    );
    insta::assert_snapshot!(play(&mut cluster, "ssh master-1 'ls /var/log/k | tr 1-9 0'"), @"
    $ ssh master-1 'ls /var/log/k | tr 1-9 0'
    audit-0000-00-00T00-00-00.000.log
    audit-0000-00-00T00-00-00.000.log
    audit-notes.log
    audit.log
    ");
}

#[test]
fn etcd_and_its_snapshots_show_what_is_encrypted() {
    let flags = [
        "--encryption-provider-config=/etc/given.yaml",
        "--encryption-provider-config-automatic-reload",
    ];
    let file = "apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
- resources: [secrets]
  providers:
  - identity: {}
  - aescbc: {keys: [{name: one, secret: MDEyMzQ1Njc4OWFiY2RlZg==}]}
";
    let get = format!("ssh master-1 '{ETCDCTL} get /registry/secrets/default/db");
    let search = format!(
        "ssh master-1 '{ETCDCTL} snapshot save /tmp/db >/dev/null 2>&1; strings /tmp/db | grep -o -e hunter2 -e k8s:enc:aescbc; etcdutl snapshot status /tmp/db >/dev/null'"
    );
    let script = format!(
        "
        kubectl create secret generic db --from-literal=password=hunter2
        {get} | strings | tail -3'
        ssh master-1 sed -i /identity/d /etc/given.yaml
        ssh master-1 'echo \"  - identity: {{}}\" >> /etc/given.yaml'
        wait 60s
        kubectl label secret db written=again
        {get} | hexdump -C | head -3'
        {search}
        ssh master-1 'sed -i s/one/two/ /etc/given.yaml; crictl stop $(crictl ps -q --name kube-apiserver) >/dev/null'
        wait 5s
        kubectl get secret db
        problems
        ssh master-1 'crictl logs $(crictl ps -q --name kube-apiserver) 2>&1 | tail -1 | cut -c31-'"
    );
    insta::assert_snapshot!(play(&mut cluster(&flags, file), &script), @r#"
    $ kubectl create secret generic db --from-literal=password=hunter2
    secret/db created
    $ ssh master-1 'cd /etc/kubernetes/pki/etcd; etcdctl --cacert=ca.crt --cert=server.crt --key=server.key get /registry/secrets/default/db | strings | tail -3'
    password
    hunter2
    Opaque
    $ ssh master-1 sed -i /identity/d /etc/given.yaml
    $ ssh master-1 'echo "  - identity: {}" >> /etc/given.yaml'
    $ wait 60s
    $ kubectl label secret db written=again
    secret/db labeled
    $ ssh master-1 'cd /etc/kubernetes/pki/etcd; etcdctl --cacert=ca.crt --cert=server.crt --key=server.key get /registry/secrets/default/db | hexdump -C | head -3'
    00000000  2f 72 65 67 69 73 74 72  79 2f 73 65 63 72 65 74  |/registry/secret|
    00000010  73 2f 64 65 66 61 75 6c  74 2f 64 62 0a 6b 38 73  |s/default/db.k8s|
    00000020  3a 65 6e 63 3a 61 65 73  63 62 63 3a 76 31 3a 6f  |:enc:aescbc:v1:o|
    $ ssh master-1 'cd /etc/kubernetes/pki/etcd; etcdctl --cacert=ca.crt --cert=server.crt --key=server.key snapshot save /tmp/db >/dev/null 2>&1; strings /tmp/db | grep -o -e hunter2 -e k8s:enc:aescbc; etcdutl snapshot status /tmp/db >/dev/null'
    hunter2
    k8s:enc:aescbc
    $ ssh master-1 'sed -i s/one/two/ /etc/given.yaml; crictl stop $(crictl ps -q --name kube-apiserver) >/dev/null'
    $ wait 5s
    $ kubectl get secret db
    Error from server (InternalError): Internal error occurred: no matching key was found for the provided AES transformer
    $ problems
    MissingEncryptionKey { node: "master-1", object: ObjectKey { kind: Secret, namespace: "default", name: "db" }, count: 1 }
    $ ssh master-1 'crictl logs $(crictl ps -q --name kube-apiserver) 2>&1 | tail -1 | cut -c31-'
    cacher.go:500] cacher (secrets): unexpected ListAndWatch error: failed to list *core.Secret: unable to transform key "/registry/secrets/default/db": no matching key was found for the provided AES transformer; reinitializing...
    "#);
}

#[test]
fn without_anonymous_access_even_the_health_checks_are_refused() {
    let script = "
        ssh node-1 'curl -sk https://10.0.0.11:6443/livez | grep code'
        wait 25s
        kubectl get events -n kube-system --field-selector reason=Unhealthy -o jsonpath='{.items[*].message}'";
    insta::assert_snapshot!(play(&mut cluster(&["--anonymous-auth=false"], ""), script), @r#"
    $ ssh node-1 'curl -sk https://10.0.0.11:6443/livez | grep code'
      "code": 401
    $ wait 25s
    $ kubectl get events -n kube-system --field-selector reason=Unhealthy -o jsonpath='{.items[*].message}'
    Startup probe failed: HTTP probe failed with statuscode: 401
    "#);
}

#[test]
fn kubeadm_restricts_nodes_from_the_start() {
    let script = r#"kubectl patch node node-1 -p '{"spec":{"taints":[{"key":"a","effect":"NoSchedule"}]}}' --as=system:node:node-1 --as-group=system:nodes"#;
    insta::assert_snapshot!(play(&mut cluster(&[], ""), script), @r#"
    $ kubectl patch node node-1 -p '{"spec":{"taints":[{"key":"a","effect":"NoSchedule"}]}}' --as=system:node:node-1 --as-group=system:nodes
    Error from server (Forbidden): nodes "node-1" is forbidden: node "node-1" is not allowed to modify taints
    "#);
}
