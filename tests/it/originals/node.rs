//! kubeadm, docker and the programs of a node.

use insta::assert_snapshot;

use super::run;

#[test]
fn a_build_secret_reaches_one_step_and_no_layer() {
    let script = r#"mkdir app; cd app; echo hunter2 > ../token
cat > Dockerfile <<'END'
FROM alpine
ENV A=env
ARG A=arg
RUN --mount=type=secret,id=t --mount=type=secret,id=e,env=E echo $(wc -c < /run/secrets/t) $E $A $HTTP_PROXY > /seen
END
for tool in docker podman; do
  V=value $tool build -q -t app --secret id=t,src=../token --secret id=e,env=V --build-arg HTTP_PROXY=proxy . >/dev/null
  $tool run --rm app sh -c 'cat /seen; ls /run/secrets; echo $A'
done
printf 'FROM alpine\nRUN --mount=type=secret,id=t,required true\n' > Dockerfile
docker build -q . 2>&1 | grep ^ERROR"#;
    assert_snapshot!(run(script), @r#"
    8 value arg proxy
    ls: /run/secrets: No such file or directory
    env
    8 value env proxy
    ls: /run/secrets: No such file or directory
    env
    ERROR: failed to build: failed to solve: secret t: not found
    "#);
}

#[test]
fn containerd_reads_its_configuration() {
    let script = r#"ssh node-1 bash <<'END'
mkdir -p /etc/containerd; cd /etc/containerd
containerd config default | sed 's/SystemdCgroup = false/SystemdCgroup = true/' > config.toml
echo 'oom_score = 5' >> config.toml
systemctl restart containerd; journalctl -u containerd -o cat | grep podlab
echo 'disabled_plugins = ["cri"]' > config.toml
systemctl restart containerd; systemctl is-active containerd; crictl ps
kubeadm config images pull 2>&1 | grep -o 'code = .*'
rm config.toml; systemctl restart containerd; crictl version >/dev/null && echo works
END"#;
    assert_snapshot!(run(script), @r#"
    podlab does not model oom_score=5 in /etc/containerd/config.toml; it has no effect
    active
    level=fatal msg="validate service connection: validate CRI v1 runtime API for endpoint \"unix:///run/containerd/containerd.sock\": rpc error: code = Unimplemented desc = unknown service runtime.v1.RuntimeService"
    code = Unimplemented desc = unknown service runtime.v1.RuntimeService
    works
    "#);
}

#[test]
fn docker_inspect_shows_limits_and_mounts() {
    let script = r#"docker run -qd --name one -m 1.5g -v /srv:/data:ro -p 8080:80 nginx >/dev/null
docker run -qd --name two -m 0 nginx >/dev/null
docker inspect -f '{{.HostConfig.Memory}} {{json .HostConfig.PortBindings}} {{json .Mounts}}' one two
docker ps --format '{{.Names}} {{.Networks}} [{{.Mounts}}]'
docker inspect -f '{{.LogPath}}' one | sed -E 's/[0-9a-f]{64}/ID/g'
docker inspect -f '{{.GraphDriver}}' one"#;
    assert_snapshot!(run(script), @r#"
    1610612736 {"80/tcp":[{"HostIp":"","HostPort":"8080"}]} [{"Type":"bind","Source":"/srv","Destination":"/data","Mode":"ro","RW":false,"Propagation":"rprivate"}]
    0 {} []
    two bridge []
    one bridge [/srv]
    /var/lib/docker/containers/ID/ID-json.log
    podlab: the field GraphDriver is misspelt, or it is not modelled
    [exit 125]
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
fn kubeadm_upgrade_asks_and_makes_backups() {
    let script = r#"ssh master-1 'echo n | kubeadm upgrade apply v1.36.2; ls /etc/kubernetes/tmp 2>/dev/null'
ssh master-1 'apt-get install -y kubeadm >/dev/null; echo y | kubeadm upgrade apply v1.36.4 -v 1 | grep SUCCESS; ls /etc/kubernetes/tmp/*manifests*; ls /etc/kubernetes/tmp/*etcd*'
ssh master-1 'mv /etc/kubernetes/manifests/kube-scheduler.yaml .; kubeadm upgrade plan 2>&1 >/dev/null | sed "s/check-[0-9]*/check-N/"; kubeadm upgrade plan --ignore-preflight-errors=all 2>&1 | grep Static'"#;
    assert_snapshot!(run(script), @r#"
    [upgrade] Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...
    [upgrade] Use 'kubeadm init phase upload-config kubeadm --config your-config-file' to re-upload it.
    [upgrade] Running cluster health checks
    [upgrade/preflight] You have chosen to upgrade the cluster version to "v1.36.2"
    [upgrade/versions] Cluster version: v1.36.2
    [upgrade/versions] kubeadm version: v1.36.2
    [upgrade] Are you sure you want to proceed? [y/N]: error: error execution phase preflight: won't proceed; the user didn't answer (Y|y) in order to continue
    To see the stack trace of this error execute with --v=5 or higher
    [upgrade] SUCCESS! A control plane node of your cluster was upgraded to "v1.36.4".
    etcd.yaml
    kube-apiserver.yaml
    kube-controller-manager.yaml
    kube-scheduler.yaml
    etcd
    [preflight] Some fatal errors occurred:
    	[ERROR CreateJob]: Job "upgrade-health-check-N" in the namespace "kube-system" did not complete in 1m0s: no condition of type Complete
    	[ERROR StaticPodManifest]: manifest files not found: [/etc/kubernetes/manifests/kube-scheduler.yaml]
    [preflight] If you know what you are doing, you can make a check non-fatal with `--ignore-preflight-errors=...`
    error: [upgrade/health] FATAL: preflight checks failed
    To see the stack trace of this error execute with --v=5 or higher
    	[WARNING StaticPodManifest]: manifest files not found: [/etc/kubernetes/manifests/kube-scheduler.yaml]
    "#);
}

#[test]
fn systemctl_and_journalctl_read_options_as_systemd_does() {
    let script = r#"ssh node-1 bash <<'END'
systemctl --no-page is-active kubelet
systemctl --type=bogus
systemctl mask later; systemctl unmask later
journalctl -b all --no-page -u containerd -o cat
journalctl --since tomorrow --until today
END"#;
    assert_snapshot!(run(script), @r#"
    active
    Unknown unit type or load state 'bogus'.
    Use -t help to see a list of allowed values.
    Unit later.service does not exist, proceeding anyway.
    Created symlink /etc/systemd/system/later.service → /dev/null.
    Removed "/etc/systemd/system/later.service".
    Started containerd.service - containerd container runtime.
    --since= must be before --until=.
    [exit 1]
    "#);
}

#[test]
fn crictl_runs_commands_in_containers_and_measures_them() {
    let script = r#"kubectl run web --image=nginx --overrides='{"spec":{"nodeName":"node-1"}}'; sleep 20
ssh node-1 'id=$(crictl ps -q --name web | cut -c1-5)
crictl exec $id hostname; echo piped | crictl exec -i $id cat
crictl exec $id sh -c "exit 3"; echo $?
crictl exec $id nope 2>&1 | grep -o "exec: .*PATH"
crictl exec -it $id sh; crictl exec --sync $id true
crictl stats $id; crictl stats | wc -l'"#;
    assert_snapshot!(run(script));
}

#[test]
fn crictl_pulls_and_removes_images() {
    let script = r#"ssh node-1 bash <<'END'
crictl pull redis:7; crictl pull busybox >/dev/null; crictl pull nginx:nope
crictl rmi busybox; crictl rmi busybox
crictl rmi --prune; crictl images -q | wc -l
END"#;
    assert_snapshot!(run(script));
}

#[test]
fn ss_lists_what_listens_on_a_node_at_that_moment() {
    let script = r#"kubectl run web --image=nginx --overrides='{"spec":{"nodeName":"master-1","hostNetwork":true}}'; sleep 20
ssh master-1 bash <<'END'
ss -ltnp | sed 's/,pid=.*//'
mv /etc/kubernetes/manifests/kube-scheduler.yaml .; sleep 25; systemctl stop kubelet
ss -ltnp | grep -c 'kubelet\|kube-scheduler'
ss -Hltn sport = :6443; netstat -ltn | grep 6443
END"#;
    assert_snapshot!(run(script));
}

#[test]
fn the_kubelet_admits_whom_its_configuration_says() {
    let script = r#"ssh node-1 bash <<'END'
change() { sed -i "$1" /var/lib/kubelet/config.yaml; systemctl restart kubelet; }
ask() { curl -sk -o /dev/null -w '%{http_code} ' https://localhost:10250/pods localhost:10255/pods -o /dev/null; echo; }
ask
change '/anonymous:/{n;s/false/true/}'; ask
change 's/mode: Webhook/mode: AlwaysAllow/'; ask
change '$a readOnlyPort: 10255'; ask; curl -s localhost:10255/logs/
change s/AlwaysAllow/RBAC/; journalctl -u kubelet | grep -o 'failed to run.*'
END"#;
    assert_snapshot!(run(script));
}

#[test]
fn etcdctl_corrects_the_peer_url_of_a_member() {
    let script = r#"ssh master-1 bash <<'END'
etcdctl member add master-2 --learner --peer-urls=https://10.0.0.99:2380 >/dev/null
for id in 2 1 9; do etcdctl member update $id --peer-urls=https://10.0.0.12:2380; done
etcdctl member update 1 --peer-urls=https://10.0.0.77:2380
etcdctl member list
END"#;
    assert_snapshot!(run(script));
}

#[test]
fn docker_names_the_commands_that_it_lacks() {
    let script = r#"docker version; docker info; docker restart web; docker login"#;
    assert_snapshot!(run(script), @r#"
    podlab: docker version is not modelled; 'docker --help' lists the commands that are
    podlab: docker info is not modelled; 'docker --help' lists the commands that are
    podlab: docker restart is not modelled; 'docker --help' lists the commands that are
    podlab: docker login is not modelled; 'docker --help' lists the commands that are
    [exit 125]
    "#);
}

#[test]
fn a_question_for_the_version_starts_no_server_in_docker() {
    let script = r#"docker run -q --rm node:22.11.0 node -v
docker run -q --rm python:3.12 python --version"#;
    assert_snapshot!(run(script), @r#"
    v22.11.0
    podlab: python --version is not modelled
    [exit 1]
    "#);
}

#[test]
fn an_upgrade_can_leave_etcd_alone() {
    let script = r#"ssh master-1 'apt-get install -y kubeadm >/dev/null; kubeadm version -o json | grep -o "gitVersion.*"
kubeadm upgrade apply v1.36.4 --yes --etcd-upgrade=false | grep -o "Component.*"'"#;
    assert_snapshot!(run(script), @r#"
    gitVersion": "v1.36.4",
    Component "kube-apiserver" upgraded successfully!
    Component "kube-controller-manager" upgraded successfully!
    Component "kube-scheduler" upgraded successfully!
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

#[test]
fn a_unit_that_does_not_exist_can_be_unmasked() {
    let script = r#"ssh node-1 systemctl unmask never"#;
    assert_snapshot!(run(script), @"Unit never.service does not exist, proceeding anyway.");
}
