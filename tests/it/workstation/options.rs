//! No program takes an option that it does not know without saying so.

use super::{cluster, sh};
use crate::harness::{kubectl_ok, wait};

/// To these, as to the real ones, such a word is an operand or nothing.
const WITHOUT_OPTIONS: &str = "echo expr printf test true";

/// Lines that succeed without the option, which takes the place of `@`. With nothing but an option
/// most programs fail for another reason.
const ON_A_NODE: &str = "apt-get @ update; apt list @; apt-cache @ policy kubeadm; \
    apt-mark @ showhold; systemctl @ status kubelet; journalctl @ -u kubelet; iptables @ -L; \
    ipvsadm -ln @; kubeadm version @; kubeadm token list @; crictl ps @; ip addr @; \
    etcdctl version @; yes @; bash @ -c true; sh @ -c true; cd @ /; pwd @; export @ A=1; \
    readonly @ A; unset @ A; umask @; printf @ a; times @; source @ /dev/null; set @; shopt @; \
    declare @ a; type @ ls; alias @; ulimit @; jobs @; hash @; sh -c \"cd @ /\"; sh -c \"unset @ A\"";
const ON_THE_WORKSTATION: &str = "kubectl @; kubectl get pods @; helm list @; docker ps @; \
    ssh @ node-1 true; scp @ /etc/hosts node-1:/tmp; jq @ -n 1; yq @ -n 1; openssl rand @ 1; \
    less @ /etc/hosts; watch @ true; awk @ 1 /etc/hosts; tar @ -cf x /etc/hosts";

/// Prints the lines that succeed, or that run until their time is over.
fn accepted(lines: &str) -> String {
    let tries = lines.split("; ").flat_map(|line| {
        ["--no-such-option", "-Y"].map(|option| format!("try '{}'\n", line.replace('@', option)))
    });
    let function = "try() { timeout 5 bash -c \"$1\" >/dev/null 2>&1 </dev/null; \
        case $? in 0|124|127) echo \"$1\";; esac; }\n";
    function.to_owned() + &tries.collect::<String>()
}

#[test]
fn every_program_of_a_node_refuses_an_unknown_option() {
    let registry = podlab_guests::registry();
    let tools = registry.tools_of_nodes();
    let tools = tools.filter(|tool| WITHOUT_OPTIONS.split(' ').all(|other| other != *tool));
    let script = format!(
        "ssh node-1 bash <<'END'
for tool in {}; do $tool --no-such-option >/dev/null 2>&1 </dev/null && echo $tool; done
{}END",
        tools.collect::<Vec<_>>().join(" "),
        accepted(ON_A_NODE)
    );
    assert_eq!(sh(&mut cluster(), &script), "");
}

#[test]
fn the_programs_of_the_workstation_refuse_an_unknown_option() {
    assert_eq!(sh(&mut cluster(), &accepted(ON_THE_WORKSTATION)), "");
}

#[test]
fn the_clients_of_databases_name_an_unknown_option() {
    let mut cluster = cluster();
    let clients = [("mysql", "mysql:8.4"), ("psql", "postgres:17"), ("redis-cli", "redis:7")];
    for (client, image) in clients {
        kubectl_ok(&mut cluster, &format!("run {client} --image={image} --command -- sleep 999"));
    }
    wait(&mut cluster, 60);

    for (client, _) in clients {
        let output =
            sh(&mut cluster, &format!("kubectl exec {client} -- {client} --no-such-option"));
        assert!(output.contains("no-such-option"), "{output}");
    }
}

#[test]
fn options_that_change_the_answer_are_read() {
    let script = "ln -s /usr link; cd link; pwd -P
        nc -l 8080 & sleep 1; netstat -tl | grep -c 8080; netstat -ul | grep -c 8080; kill %1";
    assert_eq!(sh(&mut cluster(), script), "/usr\n1\n0\n");
}

#[test]
fn apt_tells_its_own_options_from_those_that_do_not_exist() {
    let script =
        "ssh node-1 'for option in --print-uris --bad -yZ; do apt-get $option update; done'";
    insta::assert_snapshot!(sh(&mut cluster(), script), @r"
    E: podlab does not model the command line option --print-uris
    E: Command line option --bad is not understood in combination with the other options
    E: Command line option 'Z' [from -yZ] is not understood in combination with the other options.
    [exit 100]
    ");
}

#[test]
fn kubectl_refuses_a_bad_flag_of_help_and_a_bad_timeout_in_a_path() {
    let script = "kubectl help --bad; kubectl get --raw '/api/v1/pods?timeout=zz'";
    insta::assert_snapshot!(sh(&mut cluster(), script), @r#"
    error: unknown flag: --bad
    See 'kubectl help --help' for usage.
    Error from server (BadRequest): invalid timeout specified in the request URL - time: invalid duration "zz"
    [exit 1]
    "#);
}

#[test]
fn programs_in_go_follow_the_same_rules_of_pflag() {
    let mut cluster = cluster();
    for (line, expected) in [
        ("kubectl get namespace default --no_headers -o name", "namespace/default"),
        (
            "kubectl create deployment a --image=b --replicas=0x10 --dry-run=client -o yaml",
            "replicas: 16",
        ),
        ("kubectl get pods ---all", "bad flag syntax: ---all"),
        ("kubectl get pods --watch=x", r#"for "-w, --watch" flag"#),
        ("helm list ---all", "bad flag syntax: ---all"),
        ("docker images -q=false", "REPOSITORY"),
        ("docker ps -aY", "unknown shorthand flag: 'Y' in -Y"),
        ("yq -n --inplace=x 1", r#"for "-i, --inplace" flag"#),
        ("ssh node-1 kubeadm reset -fY", "unknown shorthand flag: 'Y' in -Y"),
        ("ssh node-1 kubeadm token list -o", "flag needs an argument: 'o' in -o"),
        ("ssh node-1 etcdctl get a --prefix=x", r#"for "--prefix" flag: strconv.ParseBool"#),
        ("ssh node-1 etcdctl version --dial-timeout=3", "missing unit in duration"),
    ] {
        let output = sh(&mut cluster, &format!("{line} 2>&1"));
        assert!(output.contains(expected), "{line}: {output}");
    }
}
