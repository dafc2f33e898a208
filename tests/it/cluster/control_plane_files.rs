//! A control plane that is broken by its files. The messages of Kubernetes' programs are those of
//! the real ones; etcd's follow its source.

use insta::assert_snapshot;

use podlab_cluster::Cluster;

use crate::harness::{booted_with, slow, wait};
use crate::workstation::sh;

fn cluster() -> Cluster {
    booted_with(1, 1, 30, |spec| spec.control_plane_nodes = true)
}

/// Runs a script in `/etc/kubernetes` of master-1. `flag FILE NAME=VALUE` replaces or adds a flag.
fn on_master(cluster: &mut Cluster, script: &str) -> String {
    let functions = r#"
        cd /etc/kubernetes
        flag() { sed -i -e "/--${2%%=*}=/d" -e "/^    - $1$/a\    - --$2" manifests/$1.yaml; }
        restart() { crictl stop $(crictl ps -q --name $1) >/dev/null; }"#;
    sh(cluster, &format!("ssh master-1 bash <<'END'\n{functions}\n{script}\nEND"))
}

/// For each script: the last line that the component has logged, and how its container has ended.
fn outcomes(component: &str, seconds: u64, scripts: &[&str]) -> String {
    let mut transcript = String::new();
    for script in scripts {
        let mut cluster = cluster();
        assert_eq!(
            on_master(&mut cluster, &script.replace("flag ", &format!("flag {component} "))),
            ""
        );
        wait(&mut cluster, seconds);

        let problems = cluster.control_plane_problems();
        let is_down =
            problems.iter().any(|it| it.subject() == ("CannotStart", component, "master-1"));
        assert!(is_down, "{script}: {problems:?}");

        let newest = format!("crictl ps -a --name '^{component}$' | sed -n 2p");
        let look = format!(
            "{newest} | grep -o 'Running\\|Exited'; crictl logs $({newest} | cut -c1-8) 2>&1 | tail -1"
        );
        let seen = on_master(&mut cluster, &look);
        let (state, line) = seen.split_once('\n').unwrap();
        // The time is left out.
        let line = line.split_once("       1 ").or(line.split_once("Z\",")).map_or(line, |it| it.1);
        transcript += &format!("$ {script}\n{state}: {line}\n");
    }
    transcript
}

#[test]
fn the_manifests_are_those_of_kubeadm() {
    assert_snapshot!(on_master(&mut cluster(), "cat manifests/*; ls pki pki/etcd"));
}

#[slow]
#[test]
fn the_api_server_refuses_its_flags() {
    let scripts = [
        "flag no-such-flag",
        "flag secure-port=abc",
        "flag secure-port=70000",
        "flag secure-port=2379",
        "flag secure-port=6444",
        "flag bind-address=10.9.9.9",
        "flag advertise-address=10.0.0",
        "flag allow-privileged=maybe",
        "flag event-ttl=5",
        "flag service-cluster-ip-range=10.96.0.0/99",
        "flag authorization-mode=Node,RBCA",
        "sed -i /etcd-servers/d manifests/kube-apiserver.yaml",
        "sed -i /account-issuer/d manifests/kube-apiserver.yaml",
        "sed -i 's/--secure-port/secure-port/' manifests/kube-apiserver.yaml",
        "sed -i 's/--secure-port/-secure-port/' manifests/kube-apiserver.yaml",
    ];
    assert_snapshot!(outcomes("kube-apiserver", 6, &scripts));
}

#[slow]
#[test]
fn the_api_server_refuses_its_files() {
    let scripts = [
        "rm pki/apiserver.crt; restart apiserver",
        "cp pki/ca.key pki/apiserver.key; restart apiserver",
        "echo junk > pki/ca.crt; restart apiserver",
        "rm pki/sa.key; restart apiserver",
        "echo junk > pki/sa.pub; restart apiserver",
        "flag client-ca-file=/etc/kubernetes/pki",
        "flag etcd-cafile=/etc/kubernetes/pki/etcd-ca.crt",
        "sed -i /etcd-keyfile/d manifests/kube-apiserver.yaml",
        "flag kubelet-client-key=/etc/kubernetes/pki/kubelet.key",
        "echo t,ci,1 > tokens.csv; flag token-auth-file=/etc/kubernetes/tokens.csv",
    ];
    assert_snapshot!(outcomes("kube-apiserver", 6, &scripts));
}

#[slow]
#[test]
fn the_api_server_waits_twenty_seconds_for_etcd() {
    let scripts = [
        "flag etcd-servers=https://127.0.0.1:2399",
        "flag etcd-servers=http://127.0.0.1:2379",
        "flag etcd-cafile=/etc/kubernetes/pki/ca.crt",
        "sed -i s/apiserver-etcd-client/apiserver-kubelet-client/ manifests/kube-apiserver.yaml",
    ];
    let waiting = outcomes("kube-apiserver", 6, &scripts);
    // The first restart comes at once, and the second after a back-off.
    assert_snapshot!(waiting + &outcomes("kube-apiserver", 50, &scripts[..1]));
}

#[slow]
#[test]
fn the_scheduler_and_the_controller_manager_do_not_start() {
    let scheduler = [
        "flag kubeconfig=/etc/kubernetes/sched.conf",
        "rm scheduler.conf; flag v=2",
        "sed -i s/:6443/:6444/ scheduler.conf; restart scheduler",
        "flag authorization-kubeconfig=/nope",
        "flag config=/etc/kubernetes/scheduler.yaml",
    ];
    let manager = [
        "flag controllers=*,nope",
        "flag client-ca-file=/nope",
        "flag root-ca-file=/nope",
        "flag cluster-signing-key-file=/etc/kubernetes/pki/sa.key",
        "flag cluster-cidr=10.244.0.0/99",
        "sed -i 's,path: /etc/kubernetes/pki,path: /etc/kubernetes/pk,' manifests/kube-controller*",
    ];
    let transcript = outcomes("kube-scheduler", 6, &scheduler);
    assert_snapshot!(transcript + &outcomes("kube-controller-manager", 6, &manager));
}

#[slow]
#[test]
fn etcd_does_not_start() {
    let scripts = [
        "flag no-such-flag",
        "flag snapshot-count=many",
        "flag listen-client-urls=localhost",
        "flag listen-peer-urls=https://10.9.9.9:2380",
        "flag key-file=/etc/kubernetes/pki/etcd/ca.key",
        "flag cert-file=/etc/kubernetes/pki/apiserver.crt",
        "flag data-dir=/var/lib/restored",
    ];
    assert_snapshot!(outcomes("etcd", 6, &scripts));
}

#[test]
fn a_server_whose_container_cannot_run_does_not_answer() {
    let mut transcript = String::new();
    for edit in [
        "s/- kube-apiserver/&r/",
        "s/cpu: 250m/cpu: 250/",
        "s/^      name: k8s-certs/&2/",
        "/path: .etc.ca-certificates/{s/$/2/;n;s/OrCreate//}",
    ] {
        let mut cluster = cluster();
        on_master(&mut cluster, &format!("sed -i '{edit}' manifests/kube-apiserver.yaml; sleep 5"));
        assert!(sh(&mut cluster, "kubectl get nodes").contains("was refused"), "{edit}");
        transcript += &format!("{:?}\n", cluster.control_plane_problems());
    }
    assert_snapshot!(transcript);
}

#[test]
fn a_mended_file_is_read_when_the_kubelet_next_starts_the_container() {
    let mut cluster = cluster();
    on_master(
        &mut cluster,
        "mv pki/sa.key /root; restart apiserver; sleep 45; mv /root/sa.key pki",
    );
    wait(&mut cluster, 4);
    assert!(sh(&mut cluster, "kubectl get nodes").contains("was refused"));

    on_master(&mut cluster, "systemctl restart kubelet; sleep 8");
    assert_eq!(sh(&mut cluster, "kubectl get namespace default -o name"), "namespace/default\n");
}

#[test]
fn a_flag_without_effect_is_named_in_an_event() {
    let mut cluster = cluster();
    let script = "flag kube-controller-manager node-monitor-grace-period=10s
        cp pki/ca.crt pki/copy.crt; flag kube-controller-manager root-ca-file=$PWD/pki/copy.crt";
    on_master(&mut cluster, script);

    let look = "sleep 8; kubectl get events -n kube-system --field-selector reason=NotModelled \
        -o jsonpath='{.items[-1:].message}'";
    assert_snapshot!(sh(&mut cluster, look), @"podlab: not modelled: --node-monitor-grace-period; kube-controller-manager works as with kubeadm's flags");
}

#[test]
fn a_controller_is_switched_off() {
    let mut cluster = cluster();
    on_master(&mut cluster, "flag kube-controller-manager 'controllers=*,-replicaset'");

    let script = "sleep 25; kubectl create deployment web --image=nginx >/dev/null; sleep 5
        kubectl get rs,pods -o name | cut -d- -f1";
    assert_eq!(sh(&mut cluster, script), "replicaset.apps/web\n");
}

#[test]
fn the_scheduler_reads_its_configuration() {
    let mut cluster = cluster();
    let script = "cat > /root/scheduler.yaml <<E
apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
clientConnection: {kubeconfig: /etc/kubernetes/scheduler.conf}
profiles: [{schedulerName: other}]
E
        sed -i -e '/^  volumes:/a\\  - {name: own, hostPath: {path: /root}}' \
            -e '/volumeMounts:/a\\    - {name: own, mountPath: /config}' manifests/kube-scheduler.yaml
        flag kube-scheduler config=/config/scheduler.yaml";
    on_master(&mut cluster, script);

    let script = r#"sleep 25; kubectl run a --image=nginx >/dev/null
        kubectl run b --image=nginx --overrides='{"spec":{"schedulerName":"other"}}' >/dev/null
        sleep 2; kubectl get pods -o custom-columns=:metadata.name,:spec.nodeName --no-headers"#;
    assert_eq!(sh(&mut cluster, script), "a     <none>\nb     node-1\n");
}

#[test]
fn a_probe_at_the_wrong_port_restarts_its_component() {
    let mut cluster = cluster();
    on_master(
        &mut cluster,
        "sed -i 's/containerPort: 10259/containerPort: 10251/' manifests/kube-sched*",
    );
    wait(&mut cluster, 270);

    let look =
        "kubectl -n kube-system get pod kube-scheduler-master-1 --no-headers | awk '{print $2, $4}'
        kubectl -n kube-system get events | grep -o 'Startup probe failed.*'";
    assert_snapshot!(sh(&mut cluster, look), @r#"
    0/1 1
    Startup probe failed: Get "https://127.0.0.1:10251/livez": dial tcp 127.0.0.1:10251: connect: connection refused
    "#);
}

#[test]
fn etcdctl_needs_the_right_certificates() {
    let script = r#"
        unset ETCDCTL_CACERT ETCDCTL_CERT ETCDCTL_KEY; cd pki
        try() { echo "$ $*"; etcdctl "$@" endpoint health 2>&1 | sed -E 's/.*error: desc = ..|.""}$|: took.*//g' | head -1; }
        try
        try --cacert nope
        try --cacert etcd/ca.crt
        try --cacert etcd/ca.crt --cert etcd/server.crt
        try --cacert etcd/ca.crt --cert etcd/server.crt --key ca.key
        try --cacert ca.crt --cert etcd/server.crt --key etcd/server.key
        try --cacert etcd/ca.crt --cert apiserver.crt --key apiserver.key
        try --cacert etcd/ca.crt --cert apiserver-etcd-client.crt --key apiserver-etcd-client.key
        pki=/etc/kubernetes/pki/etcd
        kubectl -n kube-system exec etcd-master-1 -- etcdctl --cacert $pki/ca.crt \
            --cert $pki/server.crt --key $pki/server.key snapshot save /var/lib/etcd/a.db 2>/dev/null
        ls /var/lib/etcd"#;
    assert_snapshot!(on_master(&mut cluster(), script));
}

#[test]
fn only_the_super_administrator_needs_no_authorizer() {
    let mut cluster = cluster();
    assert!(
        sh(&mut cluster, "kubectl auth whoami").contains("[kubeadm:cluster-admins system:auth")
    );

    on_master(&mut cluster, "flag kube-apiserver authorization-mode=Node; sleep 5");
    assert!(sh(&mut cluster, "kubectl get namespace default").contains("(Forbidden)"));

    let script = "kubectl --kubeconfig super-admin.conf get namespace default -o name";
    assert_eq!(on_master(&mut cluster, script), "namespace/default\n");
}

/// The columns READY and RESTARTS of a component's Pod on master-1.
fn readiness_and_restarts(cluster: &mut Cluster, component: &str) -> String {
    let pod = format!("kubectl -n kube-system get pod {component}-master-1 --no-headers");
    sh(cluster, &format!("{pod} | awk '{{printf \"%s %s\", $2, $4}}'"))
}

#[test]
fn a_component_that_loses_the_api_exits_and_is_restarted_with_a_back_off() {
    let mut cluster = cluster();
    let outage = "mv manifests/kube-apiserver.yaml .; sleep 14; mv kube-apiserver.yaml manifests";
    on_master(&mut cluster, outage);
    wait(&mut cluster, 40);

    for component in ["kube-scheduler", "kube-controller-manager"] {
        assert_eq!(readiness_and_restarts(&mut cluster, component), "1/1 1");
        let log = format!("kubectl -n kube-system logs --previous {component}-master-1");
        assert!(sh(&mut cluster, &log).contains("eaderelection lost"));
    }

    let running = on_master(&mut cluster, &format!("{outage}; crictl ps -q --name scheduler"));
    assert_eq!(running, "", "the second restart waits");
    wait(&mut cluster, 40);
    assert_eq!(readiness_and_restarts(&mut cluster, "kube-scheduler"), "1/1 2");
}

#[test]
fn a_restarted_component_is_ready_when_its_startup_probe_has_passed() {
    let mut cluster = cluster();
    assert_eq!(readiness_and_restarts(&mut cluster, "kube-scheduler"), "1/1 0");

    on_master(&mut cluster, "restart kube-scheduler; sleep 5");
    assert_eq!(readiness_and_restarts(&mut cluster, "kube-scheduler"), "0/1 1");
    wait(&mut cluster, 10);
    assert_eq!(readiness_and_restarts(&mut cluster, "kube-scheduler"), "1/1 1");
}

#[test]
fn an_api_server_without_etcd_becomes_unready_and_then_fails_its_liveness_probe() {
    let mut cluster = booted_with(3, 1, 30, |spec| spec.control_plane_nodes = true);
    on_master(&mut cluster, "mv manifests/etcd.yaml .; sleep 10");
    // The kubelet reports to this very server, so the Pod's status does not show it yet.
    assert!(cluster.trace().iter().any(|(_, cause)| &*cause.text == "readiness probe fails"));

    wait(&mut cluster, 85);
    assert_eq!(readiness_and_restarts(&mut cluster, "kube-apiserver"), "0/1 1");

    on_master(&mut cluster, "mv etcd.yaml manifests; sleep 30");
    assert_eq!(readiness_and_restarts(&mut cluster, "kube-apiserver"), "1/1 1");
}

#[test]
fn a_cluster_has_the_objects_of_kubeadm_from_its_start() {
    let script = "kubectl get configmap,role -A -o name | grep -E 'kubeadm|kubelet|cluster-info'";
    assert_snapshot!(sh(&mut cluster(), script), @r"
    configmap/cluster-info
    configmap/kubeadm-config
    configmap/kubelet-config
    role.rbac.authorization.k8s.io/kubeadm:bootstrap-signer-clusterinfo
    role.rbac.authorization.k8s.io/kubeadm:kubelet-config
    role.rbac.authorization.k8s.io/kubeadm:nodes-kubeadm-config
    ");
}

#[test]
fn the_administrator_has_no_rights_without_the_binding_of_kubeadm() {
    let mut cluster = cluster();
    let delete = "kubectl delete clusterrolebinding kubeadm:cluster-admins --wait=false";
    assert!(sh(&mut cluster, delete).contains("deleted"));
    assert!(sh(&mut cluster, "kubectl get nodes").contains("(Forbidden)"));

    let repair = "kubectl --kubeconfig super-admin.conf create clusterrolebinding admins \
        --clusterrole cluster-admin --group kubeadm:cluster-admins";
    on_master(&mut cluster, repair);
    assert!(sh(&mut cluster, "kubectl get nodes").contains("master-1"));
}

#[slow]
#[test]
fn an_upgrade_writes_its_version_into_the_configuration_of_kubeadm() {
    let mut cluster = booted_with(1, 1, 30, |spec| {
        spec.control_plane_nodes = true;
        spec.version = Some("v1.35.0".into());
    });
    let look =
        "kubectl -n kube-system get cm kubeadm-config -o yaml | grep -o 'kubernetesVersion.*'";
    assert_eq!(sh(&mut cluster, look), "kubernetesVersion: v1.35.0\n");

    let upgrade = "apt-get install -y kubeadm=1.36.2-1.1; kubeadm upgrade apply v1.36.2 --yes";
    on_master(&mut cluster, upgrade);
    wait(&mut cluster, 3);
    assert_eq!(sh(&mut cluster, look), "kubernetesVersion: v1.36.2\n");
}
