//! What programs notice of capabilities, seccomp, AppArmor and `allowPrivilegeEscalation`.

use super::{cluster, kubectl, transcript};

const PROFILES: &str = r#"
controlPlaneNodes: false
hostFiles:
  /var/lib/kubelet/seccomp/no-mkdir.json: '{"defaultAction": "SCMP_ACT_ALLOW", "syscalls": [{"names": ["mkdir"], "action": "SCMP_ACT_ERRNO"}]}'
  /var/lib/kubelet/seccomp/nothing.json: '{"defaultAction": "SCMP_ACT_ERRNO"}'
  /etc/apparmor.d/strict: |
    #include <tunables/global>
    profile strict flags=(attach_disconnected) {
      file,
      deny /{etc,root}/** w,
      deny /etc/passwd r,
    }
"#;

/// Pods that sleep, by name and `securityContext`.
fn pods(contexts: &[(&str, &str)]) -> String {
    let container = |context| {
        format!("image: 'busybox:1.36', command: [sleep, '9999'], securityContext: {{{context}}}")
    };
    contexts.iter().map(|(name, context)| pod(name, &container(context), "")).collect()
}

fn pod(name: &str, container: &str, spec: &str) -> String {
    format!(
        "---\n{{apiVersion: v1, kind: Pod, metadata: {{name: {name}}}, spec: {{containers: [{{name: main, {container}}}], {spec}}}}}\n"
    )
}

const SHARED: &str = "
apiVersion: v1
kind: Pod
metadata: {name: shared}
spec:
  shareProcessNamespace: true
  volumes: [{name: v, emptyDir: {}}]
  containers:
  - {name: root, image: debian, command: [sleep, '9999'], volumeMounts: &v [{name: v, mountPath: /v}]}
  - {name: user, image: debian, command: [sleep, '9999'], volumeMounts: *v, securityContext: {runAsUser: 1000}}
  - {name: locked, image: debian, command: [sleep, '9999'], volumeMounts: *v, securityContext: {runAsUser: 1000, allowPrivilegeEscalation: false}}
";

#[test]
fn root_needs_capabilities() {
    let mut cluster = cluster(
        PROFILES,
        &[
            pods(&[
                ("usual", ""),
                ("none", "capabilities: {drop: [ALL]}"),
                ("admin", "capabilities: {add: [SYS_ADMIN]}"),
            ]),
            pod("nginx", "image: nginx, securityContext: {capabilities: {drop: [ALL]}}", ""),
            pod(
                "low-port",
                "image: 'podlab/web:1', env: [{name: PORT, value: '80'}], securityContext: {runAsUser: 1000}",
                "hostNetwork: true",
            ),
        ]
        .concat(),
    );
    let lines = r#"
        exec usual -- sh -c 'echo a >/f; chmod 0 /f; cat /f; chown 5 /f; chroot / true; hostname b; date -s 12:00'
        exec none -- sh -c 'echo a >/f; chmod 0 /f; cat /f; chown 5 /f; chroot / true; ping -c1 127.0.0.1'
        exec admin -- sh -c 'hostname b; hostname'
        logs nginx --tail=1
        logs low-port --tail=1
    "#;
    insta::assert_snapshot!(transcript(&mut cluster, lines));
}

#[test]
fn profiles_come_from_the_node() {
    let mut cluster = cluster(
        PROFILES,
        &pods(&[
            ("usual", ""),
            ("default", "seccompProfile: {type: RuntimeDefault}"),
            ("no-mkdir", "seccompProfile: {type: Localhost, localhostProfile: no-mkdir.json}"),
            ("nothing", "seccompProfile: {type: Localhost, localhostProfile: nothing.json}"),
            ("no-file", "seccompProfile: {type: Localhost, localhostProfile: typo.json}"),
            ("strict", "appArmorProfile: {type: Localhost, localhostProfile: strict}"),
            ("no-profile", "appArmorProfile: {type: Localhost, localhostProfile: typo}"),
        ]),
    );
    let lines = r#"
        exec usual -- sh -c 'grep Seccomp /proc/1/status; cat /proc/1/attr/current; unshare -U echo done'
        exec default -- sh -c 'grep Seccomp /proc/1/status; unshare -U echo done'
        exec no-mkdir -- sh -c 'touch /tmp/a; mkdir /tmp/b'
        exec strict -- sh -c 'cat /proc/1/attr/current; touch /tmp/a /etc/a; chown 5 /tmp/a; ln -s /etc/passwd /tmp/p; cat /tmp/p'
        get pods no-file no-profile -o jsonpath='{range .items[*]}{..waiting.reason}: {..waiting.message}{"\n"}{end}'
        get pod nothing -o jsonpath={..lastState.terminated.reason}
    "#;
    insta::assert_snapshot!(transcript(&mut cluster, lines));
}

#[test]
fn setuid_gives_root_unless_escalation_is_forbidden() {
    let mut cluster = cluster(PROFILES, SHARED);
    let lines = r#"
        exec shared -c root -- sh -c 'cp $(which cat) /v; chmod u+s /v/cat; echo secret >/v/key; chmod 600 /v/key'
        exec shared -c user -- sh -c 'cat /v/key; /v/cat /v/key'
        exec shared -c locked -- /v/cat /v/key
        exec shared -c user -- bash -c 'kill 1'
    "#;
    insta::assert_snapshot!(transcript(&mut cluster, lines));
}

#[test]
fn a_login_on_the_node_pulls_private_images_for_every_pod() {
    let login = r#"hostFiles: {/root/.dockercfg: '{"docker.io": {"username": "learner", "password": "podlab"}}'}"#;
    for (spec, phase) in [("", "Pending"), (login, "Running")] {
        let mut cluster = cluster(spec, &pod("private", "image: 'podlab/private:1'", ""));
        assert_eq!(kubectl(&mut cluster, "get pod private -o jsonpath={.status.phase}"), phase);
    }
}
