//! kubectl as a program of the shell, and the workstation as a part of the cluster's value.

use super::{cluster, sh};

#[test]
fn kubectl_works_in_pipes_loops_and_substitutions() {
    let script = r#"
        export do="--dry-run=client -o yaml"
        for name in a b; do k run $name --image=nginx $do > $name.yaml; done
        cat a.yaml | kubectl apply -f - && kubectl create -f b.yaml
        kubectl get pods -o name | xargs kubectl wait --for=condition=Ready
        echo "$(kubectl get pods --no-headers | grep -c Running) run"
        kubectl get pod c 2>/dev/null"#;
    insta::assert_snapshot!(sh(&mut cluster(), script), @r"
    pod/a created
    pod/b created
    pod/a condition met
    pod/b condition met
    2 run
    [exit 1]
    ");
}

#[test]
fn a_copy_of_the_cluster_has_files_of_its_own() {
    let mut first = cluster();
    assert_eq!(sh(&mut first, "echo one > note"), "");

    let mut second = first.clone();
    assert_eq!(sh(&mut second, "echo two >> note; cat note"), "one\ntwo\n");
    assert_eq!(sh(&mut first, "cat note"), "one\n");
}

#[test]
fn a_node_port_answers_and_a_cluster_address_says_why_it_does_not() {
    let script = "
        run web --image=nginx --port=80; expose pod web --type=NodePort
        wait pod/web --for=condition=Ready; wait 2s
        port=$(get service web -o jsonpath='{.spec.ports[0].nodePort}')
        echo \"$(get node node-1 -o jsonpath='{.status.addresses[0].address}') shop.example\" >> /etc/hosts
        curl -s shop.example:$port | grep '<title>'
        ip=$(get service web -o jsonpath='{.spec.clusterIP}')
        curl -sm 2 $ip 2>&1 | sed s/$ip/IP/; echo ${PIPESTATUS[0]}";
    insta::assert_snapshot!(sh(&mut cluster(), script), @r"
    pod/web created
    service/web exposed
    pod/web condition met
    <title>Welcome to nginx!</title>
    podlab: IP will not answer: it is the address of the Service web, which has no route from outside the cluster. Use kubectl port-forward -n default svc/web 8080:80, a NodePort, or ask from a Pod or a node.
    28
    ");
}

#[test]
fn the_learner_gets_a_shell_after_deleting_everything() {
    let mut cluster = cluster();
    assert_eq!(sh(&mut cluster, "rm -rf /usr /root /bin"), "");
    assert_eq!(sh(&mut cluster, "echo still here"), "still here\n");
}

#[test]
fn killing_everything_spares_the_shell_that_does_it() {
    let script = "sleep 100 & sleep 1; { kill -9 -1; wait $!; } 2> /dev/null; echo $?";
    assert_eq!(sh(&mut cluster(), script), "137\n");
}

#[test]
fn a_copy_gets_the_group_of_a_setgid_directory() {
    let script = "sudo sh -c 'mkdir /tmp/shared /tmp/d; touch /tmp/d/f; chown 0:2000 /tmp/shared
        chmod 2755 /tmp/shared; cp -r /tmp/d /tmp/shared'
        stat -c '%a %g' /tmp/shared/d /tmp/shared/d/f";

    assert_eq!(sh(&mut cluster(), script), "2755 2000\n644 2000\n");
}
