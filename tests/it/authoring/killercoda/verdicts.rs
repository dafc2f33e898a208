//! `podlab lint` and `test` tell the author's mistakes from podlab's gaps, and from a missing solution.

use serde_json::json;

use crate::harness::podlab;

/// Runs a command on a scenario with a set-up script and one step.
fn on_scenario(command: &str, set_up: &str, step: &str, check: &str) -> (i32, String) {
    let index = json!({
        "title": "Small",
        "backend": {"imageid": "kubernetes-kubeadm-1node"},
        "details": {
            "intro": {"background": "set-up.sh"},
            "steps": [{"text": "step.md", "verify": "check.sh"}],
        },
    });

    let folder = tempfile::tempdir().unwrap();
    let index = index.to_string();
    for (name, text) in
        [("index.json", &*index), ("set-up.sh", set_up), ("step.md", step), ("check.sh", check)]
    {
        std::fs::write(folder.path().join(name), text).unwrap();
    }
    podlab(folder.path(), &format!("{command} ."))
}

fn to_run(commands: &[&str]) -> String {
    commands.iter().map(|command| format!("`{command}`{{{{exec}}}}\n\n")).collect()
}

#[test]
fn commands_that_only_prepare_are_no_solution() {
    let step = to_run(&[
        "kubectl config use-context kubernetes-admin@kubernetes",
        "kubectl config set-context --current --namespace=default",
        "source <(kubectl completion bash)",
        "echo \"alias kg=ls\" >> ~/.bashrc",
        "mkdir -p work && cd work",
        "timeout 5 kubectl get pods",
    ]);
    let (code, output) = on_scenario("test", "true", &step, "kubectl get namespace shop");

    assert!(code == 0 && output.contains("no-solution  step 1: 6 commands"), "{output}");
}

#[test]
fn a_change_of_context_is_the_solution_where_the_check_asks_for_it() {
    let step = to_run(&["kubectl config use-context kubernetes-admin@kubernetes"]);
    let (code, output) =
        on_scenario("test", "true", &step, "kubectl config current-context | grep shop");

    assert!(code == 1 && output.contains("failed       step 1"), "{output}");
}

#[test]
fn lint_finds_addresses_and_programs_behind_wrappers() {
    let set_up = "\
retry() { for i in 1 2 3; do \"$@\" && break; done; }
timeout 60 kubectl apply -f https://acme.io/2.yaml
sudo -E -u root env A=$HOME timeout -k 5 60 helm repo add acme https://acme.io/3
time helm repo add acme https://acme.io/4
nohup helm repo add acme https://acme.io/5 &
until helm repo add acme https://acme.io/6; do sleep 1; done
retry helm repo add acme https://acme.io/7
timeout 60 bash -c 'until helm repo add acme https://acme.io/8; do sleep 1; done'
URL=https://acme.io/9.yaml
timeout 60 istioctl install
command -v flux || echo see https://acme.io/help
";
    let (_, output) = on_scenario("lint", set_up, "Look.", "true");

    for line in 2..=9 {
        let expected = format!("set-up.sh:{line}:1: warning: it needs https://acme.io/{line}");
        assert!(output.contains(&expected), "no {expected:?} in\n{output}");
    }
    assert!(output.contains("set-up.sh:10:1: warning: it uses `istioctl`"), "{output}");
    assert!(output.contains("1 scenario, 9 findings"), "{output}");
}

#[test]
fn typos_are_not_blamed_on_podlab() {
    let step = to_run(&[
        "kubeclt get pods",
        "kubectl creat namespace shop",
        "kubectl get pods --al",
        "kubectl get podz",
        "kubeadm tokn list",
    ]);

    let (_, output) = on_scenario("lint", "true", &step, "false");
    for expected in [
        "there is no command `kubeclt`\n  did you mean kubectl?",
        "unknown command \"creat\"",
        "unknown flag: --al",
        "Kubernetes has no resource type \"podz\"",
    ] {
        assert!(output.contains(expected), "no {expected:?} in\n{output}");
    }
    assert!(!output.contains("podlab"), "{output}");

    let (_, output) = on_scenario("test", "true", &step, "false");
    assert!(output.contains("failed       step 1") && !output.contains("lacks"), "{output}");
}

#[test]
fn lint_finds_a_missing_picture_in_html_too() {
    let (_, output) =
        on_scenario("lint", "true", "Look.\n<img alt=\"Plan\" src=\"./plan.png\">", "true");

    assert!(
        output.contains("step.md:2:22: warning: the picture ./plan.png does not exist"),
        "{output}"
    );
}
