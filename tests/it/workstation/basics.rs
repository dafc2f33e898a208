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
