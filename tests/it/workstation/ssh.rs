//! `ssh` and `scp` from the workstation, and from machine to machine.

use podlab_cluster::workstation::ScriptInput;
use podlab_cluster::{Fault, Input};

use super::{cluster, sh};
use crate::harness::wait;

#[test]
fn ssh_carries_input_output_and_the_exit_code() {
    let script = "
        echo hi | ssh -o StrictHostKeyChecking=no root@node-1 'cat > x; ssh node-2 hostname'
        ssh -T node-1 <<< 'cat x; systemctl is-active kubelet'
        ssh node-1 exit 3; echo $?
        ssh node-1 'nohup sleep 100 > /dev/null &'; ssh node-1 pgrep sleep | wc -l
        ssh -L 80:web:80 node-1; ssh -p 23 node-1; ssh node-9 true";
    insta::assert_snapshot!(sh(&mut cluster(), script), @r"
    node-2
    hi
    active
    3
    1
    podlab: ssh -L is not modelled
    ssh: connect to host node-1 port 23: Connection refused
    ssh: Could not resolve hostname node-9: Name or service not known
    [exit 255]
    ");
}

#[test]
fn scp_copies_files_patterns_and_folders() {
    let script = "
        mkdir d; echo a > d/a.txt; echo b > d/b.txt
        scp d node-1:; scp -r d node-1:/tmp
        scp node-1:/tmp/d/a.txt node-2:; ssh node-2 cat a.txt
        scp 'node-1:/tmp/d/*.txt' .; cat b.txt
        scp node-1:none .";
    insta::assert_snapshot!(sh(&mut cluster(), script), @r"
    scp: d: not a regular file
    a
    b
    scp: none: No such file or directory
    [exit 1]
    ");
}

#[test]
fn a_session_ends_when_its_machine_loses_power() {
    let mut cluster = cluster();
    let text = "ssh node-1 sleep 100".to_owned();
    cluster.submit(Input::Script(ScriptInput { number: 1, text, ..ScriptInput::default() }));
    wait(&mut cluster, 1);

    cluster.submit(Input::Fault(Fault::NodeDown { node: "node-1".into() }));
    wait(&mut cluster, 1);
    let script = cluster.workstation().script(1).unwrap();
    assert_eq!(script.output(), b"Connection to node-1 closed by remote host.\n");
    assert_eq!(script.exit_code(), Some(255));
}
