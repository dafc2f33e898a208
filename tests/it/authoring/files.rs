//! Folders, kustomizations, templates and raw paths. The expected outputs are those of kubectl
//! v1.36.

use std::sync::Arc;

use podlab_scenario::load::load;
use podlab_scenario::{Command, Run};

use super::{Folder, LESSON, assert_has};
use crate::harness::{cli_main, slow};

fn config_map(name: &str) -> String {
    format!("apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: {name}}}\n---\n")
}

fn prompt() -> impl FnMut(&str) -> String {
    let mut run = Run::open(Arc::new(load("a.yaml", LESSON).unwrap()), 1).unwrap();
    move |line| {
        run.run(&Command::parse(line).unwrap());
        run.transcript().last().unwrap().output.clone()
    }
}

#[slow]
#[test]
fn the_command_line_reads_folders_from_the_disk() {
    let folder = Folder::with(&[
        ("m/a.yaml", &config_map("a")),
        ("m/deep/b.yml", &config_map("b")),
        ("t/note.txt", "hi"),
    ]);
    assert_eq!(
        folder.podlab("kubectl -- apply -Rf @m/"),
        format!(
            "configmap/a created\nconfigmap/b created\n{}[exit 0]",
            crate::harness::NEW_CLUSTER
        )
    );
    assert_has(
        &folder.podlab("kubectl -- apply -f @t"),
        &["error reading [t]: recognized file extensions are"],
    );
    assert_eq!(
        folder.podlab("kubectl -- create cm c --from-file=@t --template={{.data}}"),
        "map[note.txt:hi][exit 0]"
    );
}

#[test]
fn an_overlay_is_built_as_by_kustomize() {
    let overlay = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/it/authoring/kustomize/prod");
    let mut out = Vec::new();
    let mut err = Vec::new();
    cli_main(["podlab", "kubectl", "--", "kustomize", overlay].map(Into::into), &mut out, &mut err);
    assert_eq!(String::from_utf8(out).unwrap(), include_str!("kustomize/prod.out"));
}

#[test]
fn a_kustomization_is_applied_or_refused_with_the_reason() {
    let mut type_in = prompt();
    for (text, expected) in [
        ("configMapGenerator: [{name: a, literals: [b=c]}]", "configmap/a-"),
        ("secretGenerator: [{name: long, files: [kustomization.yaml]}]", "secret/long-"),
        ("resources: [.]", "cycle detected"),
        ("resources: [gone.yaml]", "k/gone.yaml: no such file"),
        ("resource: []", "unknown field \"resource\""),
        ("helmCharts: []", "not modelled"),
    ] {
        type_in(&format!("write k/kustomization.yaml\n{text}"));
        assert_has(&type_in("kubectl apply -k k/"), &[expected]);
    }
}

#[test]
fn many_objects_are_each_handled_once_and_in_order() {
    let mut type_in = prompt();
    let names = || (0..100).map(|number| format!("c{number}"));
    type_in(&format!(
        "write all.yaml\n{}{}",
        config_map("Bad"),
        names().map(|name| config_map(&name)).collect::<String>()
    ));
    let created: String = names().map(|name| format!("configmap/{name} created\n")).collect();
    assert!(
        type_in("kubectl apply -f .").starts_with(&(created + "The ConfigMap \"Bad\" is invalid"))
    );
    assert_eq!(type_in("kubectl delete -f . --ignore-not-found").lines().count(), 100);
}

#[test]
fn go_templates_print_as_in_go() {
    let mut type_in = prompt();
    for (template, expected) in [
        (r#"{{range $k, $v := .data}}{{printf "%-6s|%q" $k $v}}{{end}}"#, r#"mode  |"slow""#),
        (
            r#"{{if .no}}a{{else if eq .kind "Pod" "ConfigMap"}}b{{else}}c{{end}} {{- .no.x}}"#,
            "b<no value>",
        ),
        (r#"{{(index . "data").mode | len}} {{"aGk=" | base64decode}} {{or .no 7}}"#, "4 hi 7"),
        (r#"{{define "kind"}}<{{.}}>{{end}}{{template "kind" .kind}}"#, "<ConfigMap>"),
        (
            "{{end}}",
            "error: error parsing template {{end}}, template: output:1: unexpected {{end}}\n",
        ),
    ] {
        assert_eq!(
            type_in(&format!("kubectl get cm settings -o go-template='{template}'")),
            expected
        );
    }
}

#[test]
fn raw_paths_are_authorised_and_answered() {
    let mut type_in = prompt();
    for (arguments, expected) in [
        ("/readyz?verbose", "[+]etcd ok"),
        ("/apis/apps/v1", "\"deployments/scale\""),
        ("/api/v1/namespaces/default/configmaps", "\"kind\":\"ConfigMapList\""),
        ("/api/v1/nodes/node-1/proxy/stats/summary", "nodeName"),
        ("/api/v1/nodes/node-1/proxy/stats/summary --as=eve", "(Forbidden)"),
        ("/api/v1/pods --as=eve", "(Forbidden)"),
        ("/nothing", "(NotFound)"),
    ] {
        assert_has(&type_in(&format!("kubectl get --raw {arguments}")), &[expected]);
    }
}
