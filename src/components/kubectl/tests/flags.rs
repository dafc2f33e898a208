//! Tests of single flags, and of what holds for all of them.

use podlab_engine::SimDuration;

use super::console::Console;
use super::transcripts::WEB;
use crate::commands::global::GlobalFlags;
use crate::commands::{all_commands, real_flags};
use crate::flags::{FlagSet, FlagSpec};

const MANAGERS: &str = "--show-managed-fields -o jsonpath={.metadata.managedFields[*].manager}";

#[test]
fn a_command_refuses_the_flags_of_its_siblings() {
    let mut console = Console::new();
    for (command, flag) in [
        ("config current-context", "--minify"),
        ("create configmap", "--type"),
        ("create clusterrolebinding", "--role"),
    ] {
        let usage = format!("See 'kubectl {command} --help' for usage.");
        let output = console.run(&format!("{command} {flag} x"));
        assert_eq!(output, format!("error: unknown flag: {flag}\n{usage}\n[exit 1]\n"));
    }
}

#[test]
fn the_field_manager_is_recorded() {
    let mut console = Console::new();
    console.files.insert("web.yaml".into(), WEB.into());
    for (line, object) in [
        ("create -f web.yaml", "pod/web"),
        ("create deployment web --image=nginx:1.26", "deploy/web"),
        ("expose deploy/web --port=80", "svc/web"),
        ("label deploy/web a=b", "deploy/web"),
        ("set image deploy/web nginx=nginx:1.28", "deploy/web"),
        ("set env deploy/web A=B", "deploy/web"),
        ("rollout restart deploy/web", "deploy/web"),
        ("patch deploy/web -p '{\"spec\":{\"minReadySeconds\":3}}'", "deploy/web"),
    ] {
        let manager: String = line.chars().filter(char::is_ascii_lowercase).collect();
        console.run(&format!("{line} --field-manager={manager}"));
        let managers = console.run(&format!("get {object} {MANAGERS}"));
        assert!(managers.split(' ').any(|known| known == manager), "{line}: {managers}");
    }
}

#[test]
fn edit_refuses_unknown_fields_unless_told_otherwise() {
    let mut console = Console::new();
    console.run("create configmap settings --from-literal=a=1");
    let misspell: fn(&str) -> String = |text| text.replace("\ndata:", "\ndate: x\ndata:");

    console.editor.push_back(misspell);
    let strict = console.run("edit configmap settings");
    assert!(strict.ends_with("no valid changes were saved.\n[exit 1]\n"), "{strict}");

    console.editor.push_back(misspell);
    assert_eq!(
        console.run("edit configmap settings --validate=ignore"),
        "configmap/settings edited\n"
    );
}

#[test]
fn the_command_is_recorded_as_the_cause_of_a_change() {
    let mut console = Console::new();
    console.run("create deployment web --image=nginx:1.26");
    assert_eq!(
        console.run("set image deploy/web --record -n default nginx=nginx:1.28"),
        "Flag --record has been deprecated, --record will be removed in the future\ndeployment.apps/web image updated\n"
    );
    let cause = r"get deploy/web -o 'jsonpath={.metadata.annotations.kubernetes\.io/change-cause}'";
    assert_eq!(
        console.run(cause),
        "kubectl set image deploy/web nginx=nginx:1.28 --record=true --namespace=default"
    );

    console.run("set resources deploy/web --limits=cpu=1 --record");
    assert_eq!(console.run(cause), "kubectl set resources deploy/web --limits=cpu=1 --record=true");
}

#[test]
fn an_attached_pod_is_created_like_any_other() {
    // No kubelet runs here, so the command is left waiting for its container.
    let mut console = Console::new();
    console.run("run shell --image=busybox -i --field-manager=me --save-config");
    assert_eq!(console.run(&format!("get pod shell {MANAGERS}")), "me");
    assert!(console.run("apply view-last-applied pod/shell").contains("image: busybox"));

    // kubectl drops the unknown field. The Pod is created, but no kubelet is there to start it.
    let misspelt = r#"run other --image=busybox -i --overrides='{"spec":{"nodeNme":"a"}}'"#;
    assert_eq!(console.run(misspelt), "error: timed out waiting for the condition\n[exit 1]\n");
}

#[test]
fn a_template_file_is_recorded_as_it_was_named() {
    let mut console = Console::new();
    let template = r"{.metadata.annotations.kubernetes\.io/change-cause}";
    console.files.insert("cause.txt".into(), template.into());
    console.run("create deployment web --image=nginx:1.26");

    let line =
        "set image deploy/web nginx=nginx:1.28 --record=true --output=jsonpath-file=cause.txt";
    let output = console.run(line);
    assert!(output.ends_with(&format!("kubectl {line}")), "{output}");
}

#[test]
fn scale_waits_only_with_a_timeout() {
    // No controller runs here, so no Pod is ever created.
    let mut console = Console::new();
    console.run("create deployment web --image=nginx:1.26");
    let scaled = "deployment.apps/web scaled\n";
    assert_eq!(console.run("scale deploy/web --replicas=2"), scaled);
    assert_eq!(
        console.run("scale deploy/web --replicas=3 --timeout=3s"),
        "error: timed out waiting for \"web\" to be synced\n[exit 1]\n"
    );
    assert_eq!(console.run("scale deploy/web --replicas=0 --timeout=3s"), scaled);
}

#[test]
fn exec_finds_its_pod_in_a_file() {
    let mut console = Console::new();
    console.files.insert("web.yaml".into(), WEB.into());
    assert_eq!(
        console.run("exec -f web.yaml -- ls"),
        "error: unable to upgrade connection: pods \"web\" not found\n[exit 1]\n"
    );
}

#[test]
fn explain_checks_its_output_format() {
    let mut console = Console::new();
    assert_eq!(console.run("explain pod -o json"), "error: unrecognized format: json\n[exit 1]\n");
}

#[test]
fn a_flattened_kubeconfig_has_its_secrets() {
    let mut console = Console::new();
    console.run("config set-credentials ci --token=c1c1");
    assert!(console.run("config view").contains("token: REDACTED"));
    assert!(console.run("config view --flatten").contains("token: c1c1"));
}

#[test]
fn a_copy_for_debugging_can_go_without_init_containers() {
    let mut console = Console::new();
    let pod = WEB.replace("spec: {", "spec: {initContainers: [{name: setup, image: busybox}], ");
    console.pipe("apply -f -", &pod);
    for (copy, flag, names) in [("one", "", "setup"), ("two", "--keep-init-containers=false", "")] {
        console.run(&format!("debug web --image=busybox --copy-to={copy} {flag}"));
        let line = format!("get pod {copy} -o jsonpath={{.spec.initContainers[*].name}}");
        assert_eq!(console.run(&line), names);
    }
}

#[test]
fn client_side_apply_shows_managed_fields() {
    let mut console = Console::new();
    // The first time creates the Pod, the second leaves it unchanged.
    for _ in 0..2 {
        let managers = console.pipe(&format!("apply -f - {MANAGERS}"), WEB);
        assert_eq!(managers, "kubectl-client-side-apply");
    }
}

#[test]
fn a_flag_without_effect_says_so() {
    let mut console = Console::new();
    let warning =
        |flag: &str| format!("Warning: podlab: --{flag} is not modelled and has no effect\n");
    assert_eq!(
        console.pipe("apply -f - --force --wait", WEB),
        warning("wait") + "pod/web created\n"
    );
    assert_eq!(
        console.run("-v 6 get pods -o name --chunk-size=1"),
        warning("v") + &warning("chunk-size") + "pod/web\n"
    );
    assert!(
        console.run("get -h").contains("Not modelled by podlab: --server-print, --chunk-size\n")
    );
}

#[test]
fn only_ignored_flags_escape_the_warning_about_dead_code() {
    let own = all_commands().flat_map(|command| (command.flags)());
    for spec in own.chain(GlobalFlags::specs()) {
        assert_eq!(spec.name.is_of_unread_field(), spec.is_ignored, "--{}", spec.name);
    }
}

#[test]
fn rollout_takes_its_workloads_from_a_kustomization() {
    let mut console = Console::new();
    let manifest = console.run("create deployment web --image=nginx:1.26 --dry-run=client -o yaml");
    console.files.insert("app/web.yaml".into(), manifest.into());
    console.files.insert("app/kustomization.yaml".into(), "resources: [web.yaml]".into());
    console.run("apply -k app");
    assert_eq!(console.run("rollout restart -k app"), "deployment.apps/web restarted\n");
}

#[test]
fn run_exposes_a_pod_by_the_labels_that_it_was_given() {
    let mut console = Console::new();
    console.run("run web --image=nginx --port=80 --expose --labels=app=shop");
    assert_eq!(console.run("get svc web -o jsonpath={.spec.selector}"), r#"{"app":"shop"}"#);
}

#[test]
fn run_takes_a_json_patch_as_overrides() {
    let patch = r#"[{"op":"add","path":"/spec/hostname","value":"shop"}]"#;
    let flags = format!("--override-type=json --overrides='{patch}'");
    let line = format!("run web --image=nginx {flags} -o jsonpath={{.spec.hostname}}");
    assert_eq!(Console::new().run(&line), "shop");
}

#[test]
fn drain_skips_only_pods_that_are_terminating_for_long_enough() {
    let mut console = Console::new();
    console.pipe("apply -f -", "apiVersion: v1\nkind: Node\nmetadata: {name: node-1}");
    console.pipe("apply -f -", &WEB.replace("spec: {", "spec: {nodeName: node-1, "));
    console.run("delete pod web --wait=false");

    let drain = "drain node-1 --force --dry-run=client --skip-wait-for-delete-timeout=60";
    assert!(console.run(drain).contains("evicting pod default/web"));
    console.server.advance(console.server.now() + SimDuration::from_secs(100));
    assert!(!console.run(drain).contains("evicting pod default/web"));
}

#[test]
fn metadata_that_is_no_mapping_is_an_error() {
    let mut console = Console::new();
    for line in [
        "run web --image=nginx -n default --overrides='[]'",
        "run web --image=nginx --save-config --overrides='{\"metadata\":1}'",
    ] {
        let output = console.run(line);
        assert_eq!(
            output, "error: an object and its metadata must be mappings\n[exit 1]\n",
            "{line}"
        );
    }

    let output =
        console.pipe("create -f - --save-config", "apiVersion: v1\nkind: Pod\nmetadata: web");
    assert!(
        output.starts_with("error: unable to decode \"STDIN\": json: cannot unmarshal string"),
        "{output}"
    );
}

#[test]
fn no_flag_of_the_real_kubectl_is_unknown() {
    for command in all_commands() {
        let mut declared = (command.flags)();
        GlobalFlags::declare_all(&mut declared);

        // A letter that is missing would be read as a second flag of the same name, and be lost.
        for real in real_flags::of(command.path) {
            let own = declared.iter().find(|own| own.name == real.name);
            let has_letter = |own: &FlagSpec| own.shorthand == real.shorthand;
            let is_hidden = real.name.is("server") || real.name.is("namespace");
            assert!(
                real.shorthand.is_none() || is_hidden || own.is_none_or(has_letter),
                "{} --{}",
                command.path,
                real.name
            );
        }
    }

    let mut console = Console::new();
    for (command, flags) in real_flags::commands() {
        // A command's own flags come first. The global ones are tried with one command.
        let count = flags.split(' ').count();
        let own = real_flags::of(command).into_iter().take(count);
        let command = if command == "*" { "get" } else { command };
        for flag in own {
            let output = console.run(&format!("{command} --{}=1 --help", flag.name));
            assert!(!output.contains("error: unknown"), "{command}: {output}");
        }
    }
}

#[test]
fn a_real_flag_that_podlab_lacks_is_named() {
    let mut console = Console::new();
    assert_eq!(
        console.run("create deployment web --image=nginx --show-managed-fields"),
        "Warning: podlab: --show-managed-fields is not modelled and has no effect\n\
         deployment.apps/web created\n"
    );
    assert_eq!(
        console.run("apply -f web.yaml --subresource=status"),
        "error: kubectl apply --subresource is not modelled by podlab\n[exit 1]\n"
    );
    assert_eq!(
        console.run("auth reconcile -f roles.yaml"),
        "error: kubectl auth reconcile is not modelled by podlab\n[exit 1]\n"
    );
}
