//! Tests of file permissions under a security context: users, groups, read-only root. The Pod and
//! its output are from the Kubernetes documentation page "Configure a Security Context".

use podlab_model::Kind;
use serde_json::json;

use super::harness::World;

#[test]
fn a_volume_belongs_to_the_group_of_its_pod() {
    let mut world = World::new();
    world.apply(Kind::ConfigMap, json!({"metadata": {"name": "conf"}, "data": {"mode": "fast"}}));
    world.apply(
        Kind::Pod,
        json!({"metadata": {"name": "security-context-demo"}, "spec": {
            "securityContext": {"runAsUser": 1000, "runAsGroup": 3000, "fsGroup": 2000, "supplementalGroups": [4000]},
            "volumes": [{"name": "vol", "emptyDir": {}}, {"name": "conf", "configMap": {"name": "conf", "defaultMode": 256}}],
            "containers": [{"name": "demo", "image": "busybox:1.36", "command": ["sh", "-c", "sleep 1h"],
                "volumeMounts": [{"name": "vol", "mountPath": "/data/demo"}, {"name": "conf", "mountPath": "/conf"}],
                "securityContext": {"allowPrivilegeEscalation": false}}]}}),
    );
    world.run_for(5);
    let commands = [
        "id",
        "ls -ld /data/demo",
        "sh -c 'echo hello > /data/demo/testfile; mkdir /data/demo/sub'",
        "ls -l /data/demo",
        "cat /conf/mode",
        "touch /etc/x",
    ];
    insta::assert_snapshot!(world.transcript("security-context-demo", &commands), @"
    $ id
    uid=1000 gid=3000 groups=2000,3000,4000
    $ ls -ld /data/demo
    drwxrwsrwx    1 root     2000          4096 Jan  5 08:00 /data/demo
    $ sh -c 'echo hello > /data/demo/testfile; mkdir /data/demo/sub'
    $ ls -l /data/demo
    total 8
    drwxr-sr-x    1 1000     2000          4096 Jan  5 08:00 sub
    -rw-r--r--    1 1000     2000             6 Jan  5 08:00 testfile
    $ cat /conf/mode
    fast$ touch /etc/x
    touch: /etc/x: Permission denied
    [exit 1]
    ");
}

#[test]
fn who_only_gets_a_number_belongs_to_the_group_of_root() {
    let mut world = World::new();
    world.apply(
        Kind::Pod,
        json!({"metadata": {"name": "plain"}, "spec": {"securityContext": {"runAsUser": 1000}, "containers": [
            {"name": "app", "image": "busybox:1.36", "command": ["sleep", "3600"], "volumeMounts": [{"name": "tmp", "mountPath": "/cache"}],
             "securityContext": {"readOnlyRootFilesystem": true}}], "volumes": [{"name": "tmp", "emptyDir": {}}]}}),
    );
    world.run_for(5);
    let commands = ["id", "touch /tmp/x", "touch /cache/x", "ls -l /cache"];
    insta::assert_snapshot!(world.transcript("plain", &commands), @"
    $ id
    uid=1000 gid=0(root) groups=0(root)
    $ touch /tmp/x
    touch: /tmp/x: Read-only file system
    [exit 1]
    $ touch /cache/x
    $ ls -l /cache
    total 0
    -rw-r--r--    1 1000     root             0 Jan  5 08:00 x
    ");
}
