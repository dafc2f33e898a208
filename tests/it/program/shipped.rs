//! Transcript tests of the shipped binary, and a check that dev-dependencies enable no extra Cargo
//! features.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::process::Command;

use crate::harness::{Judge, isolated, needs, program, real, slow};

/// Runs every line behind `$ ` in a real shell and compares what it prints with the lines below.
#[cfg(unix)]
fn assert_transcript(transcript: &str) {
    let folder = tempfile::tempdir().unwrap();
    std::fs::write(folder.path().join("rewrite.yaml"), include_str!("shipped/rewrite.yaml"))
        .unwrap();
    std::os::unix::fs::symlink(program(), folder.path().join("podlab")).unwrap();
    let mut printed = String::new();
    for line in transcript.lines().filter_map(|line| line.strip_prefix("$ ")) {
        let output = isolated("sh")
            .args(["-c", &format!("PATH=.:$PATH; {line}")])
            .current_dir(&folder)
            .output()
            .unwrap();
        let text = [output.stdout, output.stderr].concat();
        printed += &format!("$ {line}\n{}", String::from_utf8(text).unwrap());
    }
    assert_eq!(printed, transcript);
}

#[test]
#[cfg(unix)]
fn containers_know_letters_and_expressions() {
    assert_transcript(
        "\
$ podlab sh -c 'echo Ready | grep -i ready'
+0.000s   out     Ready
+0.000s   exit    0 Completed
$ podlab sh -c 'echo banana | sed s/A/o/Ig'
+0.000s   out     bonono
+0.000s   exit    0 Completed
$ podlab sh -c 'printf \"a\\nb\\n\" | sha256sum; echo hi | md5sum; echo hi | base64'
+0.000s   out     911169ddaaf146aff539f58c26c489af3b892dff0fe283c1c264c65ae5aa59a2  -
+0.000s   out     764efa883dda1e11db47671c4a3bbd9e  -
+0.000s   out     aGkK
+0.000s   exit    0 Completed
$ podlab sh --dialect bash -c '[[ Node-7 =~ ^[[:alpha:]]+-([0-9])$ ]] && echo ${BASH_REMATCH[1]}'
+0.000s   out     7
+0.000s   exit    0 Completed
",
    );
}

#[test]
#[cfg(unix)]
fn an_ingress_rewrites_a_path_whatever_its_case() {
    assert_transcript(
        "\
$ podlab kubectl --in rewrite.yaml --at 40s -- exec web -- curl -s http://ingress-nginx-controller.ingress-nginx/API/ | grep title
<title>Welcome to nginx!</title>
$ podlab trace --in rewrite.yaml --at 40s --from pod/web http://ingress-nginx-controller.ingress-nginx/api/ | grep -o 'asked for.*'
asked for /
",
    );
}

#[slow]
#[test]
#[cfg(unix)]
fn a_lesson_is_solved() {
    assert_transcript(
        "\
$ podlab run pending-cpu --solution lower-web > story.txt; echo $?; tail -n 1 story.txt
0
solved: 1 of 1 goals reached at +61.411s
$ podlab shot pending-cpu -o lesson.svg; head -c 4 lesson.svg
lesson.svg
<svg",
    );
}

#[test]
#[cfg(unix)]
fn the_plain_mode_reads_a_script_and_opens_the_users_editor() {
    assert_transcript(
        "\
$ printf '2\\r\\nnext\\r\\nedit deployment reports\\r\\nwait 1m\\r\\n' > lines
$ PODLAB_DATA=. KUBE_EDITOR='sed -i.old s/1500m/100m/' podlab play --plain pending-cpu --lang en < lines | grep -o -e '^Correct' -e '.* edited' -e '^Solved'
Correct
deployment.apps/reports edited
Solved
$ grep -c '\"isSolved\": true' progress.json
1
",
    );
}

#[slow(kubectl)]
#[test]
#[cfg(unix)]
fn a_bare_cluster_is_ready_for_tutorials_unless_it_is_described() {
    let kubectl = real(Judge::Kubectl);
    let served = |flags: &str, command: &str| {
        let command = command.replace("kubectl", &format!("'{}'", kubectl.display()));
        format!(
            "$ export KUBECONFIG=config HOME=.; rm -f out; mkfifo out; podlab serve --speed 50 --kubeconfig config {flags} > out & \
             read ready < out; {command}; kill $!"
        )
    };
    let equipment = "kubectl get storageclass,daemonset,deployment -A -o name";
    let ready = "kubectl get deployment coredns -n kube-system -o jsonpath='{.status.readyReplicas} ready, '";
    let unknown = "kubectl run shop --image=example.com/shop:1 --port=80; kubectl wait --for=condition=Ready pod/shop";
    assert_transcript(&format!(
        "\
{}
2 ready, storageclass.storage.k8s.io/standard
daemonset.apps/calico-node
deployment.apps/coredns
pod/shop created
pod/shop condition met
{}
$ echo 'nodes: [{{name: one}}]' > nodes.yaml
{}
",
        served("", &format!("{ready}; {equipment}; {unknown}")),
        served("--like kubeadm", equipment),
        served("--cluster nodes.yaml", equipment),
    ));
}

#[needs(kubectl)]
#[test]
#[cfg(unix)]
fn the_signing_key_of_a_served_cluster_does_not_follow_from_the_seed() {
    let kubectl = real(Judge::Kubectl);
    let kubectl = kubectl.display();
    let save_key = format!(
        "$ export KUBECONFIG=config HOME=.; rm -f out; mkfifo out; podlab serve --like kubeadm --kubeconfig config > out & \
         exec 3< out; read ready <&3; '{kubectl}' get --raw /openid/v1/jwks >> keys; kill $!"
    );
    assert_transcript(&format!("{save_key}\n{save_key}\n$ sort -u keys | grep -c ES256\n2\n"));
}

#[test]
fn the_help_of_serve_names_every_addon() {
    let help =
        String::from_utf8(isolated(program()).args(["serve", "--help"]).output().unwrap().stdout)
            .unwrap();
    let schema: serde_json::Value =
        serde_json::from_str(include_str!("../../../assets/scenario.schema.json")).unwrap();
    for addon in schema["$defs"]["Addon"]["oneOf"].as_array().unwrap() {
        assert!(help.contains(addon["const"].as_str().unwrap()), "{addon}");
    }
}

/// The features of every package, as `cargo tree` lists them.
fn features(edges: &str) -> BTreeMap<String, BTreeSet<String>> {
    let output = Command::new(env!("CARGO"))
        .args([
            "tree",
            "--workspace",
            "--offline",
            "--locked",
            "--prefix",
            "none",
            "--format",
            "{p}|{f}",
            "--edges",
            edges,
        ])
        .current_dir(Path::new(env!("CARGO_MANIFEST_DIR")))
        .output()
        .unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let mut found: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    for line in String::from_utf8(output.stdout).unwrap().lines() {
        let Some((package, features)) = line.trim_end_matches(" (*)").split_once('|') else {
            continue;
        };
        found.entry(package.to_owned()).or_default().extend(features.split(',').map(str::to_owned));
    }
    found
}

/// Otherwise the tests would exercise a different build, and `cargo test` would recompile what
/// `cargo run` compiled.
#[slow]
#[test]
fn tests_add_no_features_to_what_is_shipped() {
    let shipped = features("normal,build");
    let tested = features("normal,build,dev");
    assert!(shipped.len() > 100, "{shipped:?}");
    let differences: Vec<String> = shipped
        .iter()
        .filter(|(package, features)| tested[*package] != **features)
        .map(|(package, features)| {
            let added: Vec<&String> = tested[package].difference(features).collect();
            format!("{package}: add {added:?} to the dependencies of podlab in Cargo.toml")
        })
        .collect();
    assert!(differences.is_empty(), "\n{}\n", differences.join("\n"));
}
