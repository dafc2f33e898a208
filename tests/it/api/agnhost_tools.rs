//! What the image agnhost has beside its own program.

use super::{AGNHOST, agnhost, cluster_with};
use crate::harness::{assert_output, kubectl};

#[test]
fn its_coredns_serves_a_corefile() {
    let cluster = &mut cluster_with(&format!(
        r#"apiVersion: v1
kind: ConfigMap
metadata: {{name: dns}}
data: {{Corefile: ". {{\n hosts {{\n  192.0.2.7 shop.test\n }}\n}}\n"}}
---
apiVersion: v1
kind: Pod
metadata: {{name: dns}}
spec:
  volumes: [{{name: dns, configMap: {{name: dns}}}}]
  containers:
  - {{name: main, {AGNHOST}, command: [/coredns, -conf, /c/Corefile], volumeMounts: [{{name: dns, mountPath: /c}}]}}
{}"#,
        agnhost("client", "args: [pause]", "")
    ));

    let server = kubectl(cluster, "get pod dns -o jsonpath={.status.podIP}");
    let query = format!("exec client -- dig +short @{} shop.test", server.trim());
    assert_output(cluster, &query, &["192.0.2.7"]);
}

#[test]
fn ls_shows_the_inode_that_stat_does() {
    let cluster = &mut cluster_with(&agnhost("client", "args: [pause]", ""));
    let inode = kubectl(cluster, "exec client -- stat -c %i /tmp");

    assert_output(cluster, "exec client -- ls -id /tmp", &[&format!("{} /tmp", inode.trim())]);
    assert_output(cluster, "exec client -- ls -idl /tmp", &[&format!("{} drwx", inode.trim())]);
}
