//! kubectl as a program of the shell, and the workstation as a part of the cluster's value.

use super::{cluster, empty_sandbox, sh};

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

#[test]
fn gzip_files_that_were_appended_are_unpacked_in_a_row() {
    let script = "echo a | gzip > f.gz; gzip < /dev/null >> f.gz; echo b | gzip >> f.gz; zcat f.gz
        (cat f.gz; head -c 9 /dev/zero) | zcat; echo $?
        (cat f.gz; echo junk) | zcat 2> error; echo $? $(cat error)
        head -c -3 f.gz | gzip -t";

    assert_eq!(
        sh(&mut empty_sandbox(), script),
        "a\nb\na\nb\n0\na\nb\n2 gzip: stdin: decompression OK, trailing garbage ignored\n\
         \ngzip: stdin: unexpected end of file\n[exit 1]\n"
    );
}

#[test]
fn awk_joins_fields_with_the_settings_that_held_when_one_was_assigned() {
    let script = r#"echo a b | awk '{$1=$1; OFS="-"; print; $1=0.125; CONVFMT="%.1g"; print}'"#;

    assert_eq!(sh(&mut empty_sandbox(), script), "a b\n0.125-b\n");
}

#[test]
fn folders_cannot_be_nested_without_end() {
    let script = r#"deep() { printf "$1/%.0s" $(seq $2); }
        realpath -m /$(deep a 20000) | wc -c
        mkdir -p $(deep a 20000)
        echo | write $(deep b 600)f 2> /dev/null || echo write fails
        mkdir -p $(deep c 300) $(deep d 300)
        mv c $(deep d 300) 2> /dev/null || ls -d c"#;

    assert_eq!(
        sh(&mut empty_sandbox(), script),
        "40001\nmkdir: a path has at most 512 parts, which is podlab's own limit\nwrite fails\nc\n"
    );
}

#[test]
fn postgres_obeys_the_first_line_of_pg_hba_conf_that_matches() {
    let script = r#"kubectl run db --image=postgres:18 --env=POSTGRES_PASSWORD=x > /dev/null
        kubectl wait --for=condition=Ready pod/db --timeout=5m > /dev/null; sleep 5
        kubectl exec db -- bash -c '
            ask() { psql -U postgres -tAc "select 1" "$@" 2>&1 | sed "s/.*FATAL: *//"; }
            rules() { printf "%s\n" "$@" > $PGDATA/pg_hba.conf; }
            rules "local all all trust" "host all other all trust" "host all all 127.0.0.0/8 reject # no"
            ask -h 127.0.0.1
            psql -U postgres -tAc "select pg_reload_conf()"
            ask -h 127.0.0.1
            rules "host  all  all  127.0.0.1 255.255.255.255  trust"; kill -HUP 1; sleep 1
            ask -h 127.0.0.1; ask'"#;

    insta::assert_snapshot!(sh(&mut empty_sandbox(), script), @r#"
    1
    t
    pg_hba.conf rejects connection for host "127.0.0.1", user "postgres", database "postgres", no encryption
    1
    no pg_hba.conf entry for host "[local]", user "postgres", database "postgres", no encryption
    "#);
}
