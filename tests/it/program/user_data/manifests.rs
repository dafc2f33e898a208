//! Plain manifests in the app: their passwords, the files saved beside them, and leaving.

use std::fs;
use std::path::Path;

use tempfile::TempDir;

use crate::harness::{Terminal, podlab, slow};

const SAVE: &str = "\x13";
const QUIT: &str = "\x11";
const DOWN: &str = "\x1b[B";

const DEPLOYMENT: &str = "\
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - name: web
        image: nginx:1.27
";

fn folder_with(files: &[(&str, &str)]) -> TempDir {
    let folder = tempfile::tempdir().unwrap();
    for (name, text) in files {
        let path = folder.path().join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    }
    folder
}

/// The URL has the password in another spelling than the Secret.
fn chart() -> TempDir {
    let template = format!(
        "{DEPLOYMENT}        env: [{{name: DB, value: 'postgres://app:{{{{ urlquery .Values.password }}}}@db'}}]
---
apiVersion: v1
kind: Secret
metadata: {{name: db}}
stringData: {{password: '{{{{ .Values.password }}}}'}}
"
    );
    folder_with(&[
        ("app/Chart.yaml", "{apiVersion: v2, name: shop, version: 1.0.0}"),
        ("app/values.yaml", "password: MARKER/of+values"),
        ("app/templates/web.yaml", &template),
        ("app/.gitignore", "values.yaml"),
    ])
}

fn kustomization() -> TempDir {
    let kustomization = "resources: [web.yaml]
secretGenerator: [{name: db, envs: [.env]}]
configMapGenerator: [{name: settings, envs: [settings.env]}]";
    let sources = "        envFrom: [{secretRef: {name: db}}, {configMapRef: {name: settings}}]\n";
    folder_with(&[
        ("app/kustomization.yaml", kustomization),
        ("app/web.yaml", &format!("{DEPLOYMENT}{sources}")),
        ("app/.env", "PASSWORD=MARKER-of-env\nSTAGE=app"),
        ("app/settings.env", "TOKEN=MARKER-of-map"),
    ])
}

fn config_map(name: &str) -> String {
    format!("apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: {name}}}\n")
}

fn start(folder: &Path, line: &str) -> Terminal {
    let mut terminal = Terminal::start(folder, line);
    terminal.sees("Cluster");
    terminal
}

fn scale_web(terminal: &mut Terminal) -> &mut Terminal {
    terminal.types("kubectl scale deployment web --replicas=2\r").sees("scaled").sees("2/2")
}

#[track_caller]
fn assert_no_marker(path: &Path) -> String {
    let text = fs::read_to_string(path).unwrap();
    assert!(!text.contains("MARKER") && !text.contains("TUFSS0VS"), "{}:\n{text}", path.display());
    text
}

#[slow]
#[test]
fn a_report_names_the_users_files_and_contains_nothing_of_them() {
    let experiment = "apiVersion: podlab.dev/v1\nkind: Scenario\nmetadata: {name: day}\n\
        spec: {manifests: [app], timeline: [{at: 1s, break: sigterm, expect: {exitCode: 0}}]}";

    for folder in [chart(), kustomization()] {
        fs::write(folder.path().join("day.yaml"), experiment).unwrap();
        for line in [
            "run app --report r.html --report r.xml",
            "run day.yaml --suggest --report r.html --report r.xml",
            "break sigterm --from app --report r.html",
        ] {
            let (code, output) = podlab(folder.path(), line);
            assert_eq!(code, 0, "{output}");

            assert_no_marker(&folder.path().join("r.xml"));
            assert!(assert_no_marker(&folder.path().join("r.html")).contains("app"));
        }
    }
}

#[slow]
#[test]
fn an_experiment_saved_beside_the_users_files_refers_to_them() {
    for folder in [chart(), kustomization()] {
        for (start_in, line, saved) in [
            ("", "play app", "app-1.yaml"),
            ("app", "play .", "app/manifests-1.yaml"),
            ("", "play --from app", "app/folder-1.yaml"),
        ] {
            let mut terminal = start(&folder.path().join(start_in), line);
            scale_web(&mut terminal).types(SAVE).sees("-1.yaml");
            assert_no_marker(&folder.path().join(saved));

            let (code, output) = podlab(folder.path(), &format!("run {saved}"));
            assert!(code == 0 && output.contains("scaled"), "{output}");
        }
    }
}

#[slow]
#[test]
fn paths_in_every_field_are_rewritten_for_the_folder_of_the_saved_experiment() {
    let experiment = "apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: day}
spec:
  manifests: [{from: chart, values: [own.yaml, {unused: 1}], namespace: shop}]
  files: [notes/a.txt]
  timeline: [{at: 1s, apply: later.yaml}, {at: 2s, run: [wc -c notes/a.txt]}]
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: beside}}";
    let folder = folder_with(&[
        ("tests/day.yaml", experiment),
        ("tests/own.yaml", "password: MARKER/of+own"),
        ("tests/notes/a.txt", "MARKER"),
        ("tests/later.yaml", &format!("{}data: {{a: MARKER}}", config_map("later"))),
    ]);
    fs::rename(chart().path().join("app"), folder.path().join("tests/chart")).unwrap();

    start(folder.path(), "play tests/day.yaml").types(SAVE).sees("day-1.yaml");

    assert!(assert_no_marker(&folder.path().join("day-1.yaml")).contains("beside"));
    let (code, output) = podlab(folder.path(), "run day-1.yaml");
    assert!(code == 0 && output.contains("6 notes/a.txt"), "{output}");
}

#[slow]
#[test]
fn an_experiment_that_cannot_refer_to_the_files_has_placeholders() {
    let folder = kustomization();
    let elsewhere = folder.path().join("elsewhere");
    fs::create_dir(&elsewhere).unwrap();

    let mut terminal = start(&elsewhere, "play ../app");
    scale_web(&mut terminal).types(SAVE).sees("app-1.yaml").sees("placeholders");

    assert_no_marker(&elsewhere.join("app-1.yaml"));
    fs::remove_dir_all(folder.path().join("app")).unwrap();
    assert_eq!(podlab(&elsewhere, "run app-1.yaml").0, 0);
}

#[slow]
#[test]
fn a_folder_stays_usable_after_an_experiment_was_saved_in_it() {
    let folder = folder_with(&[("web.yaml", DEPLOYMENT)]);
    let mut terminal = start(folder.path(), "play .");
    terminal.types(SAVE).sees("manifests-1.yaml");

    fs::write(folder.path().join("web.yaml"), DEPLOYMENT.replace("web", "shop")).unwrap();
    terminal.sees("shop");

    let (code, output) = podlab(folder.path(), "run .");
    assert!(code == 0 && output.contains("manifests-1.yaml"), "{output}");
    assert_eq!(podlab(folder.path(), "run manifests-1.yaml").0, 0);

    fs::write(folder.path().join("flag.yaml"), super::LESSON).unwrap();
    assert_eq!(podlab(folder.path(), "run .").0, 2);
}

#[slow]
#[test]
fn quitting_offers_to_save_actions_and_files_and_replaces_nothing() {
    let folder = folder_with(&[("web.yaml", DEPLOYMENT), ("notes.txt", "earlier")]);
    let mut terminal = start(folder.path(), "play .");
    scale_web(&mut terminal).types("echo mine > notes.txt; echo do''ne\r").sees("done");

    terminal.types(QUIT).sees("Save and leave").types("\r").ends();

    let read = |name| fs::read_to_string(folder.path().join(name)).unwrap();
    assert_eq!([read("notes.txt"), read("notes.txt.1")], ["earlier", "mine\n"]);
    assert!(read("manifests-1.yaml").contains("--replicas=2"));
}

#[slow]
#[test]
fn going_home_asks_only_about_work_that_is_not_saved() {
    let folder = folder_with(&[("web.yaml", DEPLOYMENT)]);
    let mut terminal = start(folder.path(), "play --from .");
    scale_web(&mut terminal).types("home\r").sees("Save and leave");
    terminal.types(DOWN).types("\r").sees("Scenarios");
    assert!(!folder.path().join("folder-1.yaml").exists());

    let mut terminal = start(folder.path(), "play .");
    scale_web(&mut terminal).types(SAVE).sees("manifests-1.yaml").types("quit\r").ends();
}

#[slow]
#[test]
fn the_plain_mode_warns_once_before_it_discards_a_file() {
    let folder = folder_with(&[("web.yaml", DEPLOYMENT)]);
    let mut terminal = Terminal::start(folder.path(), "play --plain .");
    terminal.sees("objects").types("echo mine > a.txt; echo do''ne\r").sees("done");

    terminal.types("quit\r").sees("(a.txt)").types("quit\r").ends();

    assert!(!folder.path().join("a.txt").exists());
}

#[slow]
#[test]
fn an_empty_file_is_applied_once_it_is_filled() {
    let folder = folder_with(&[("web.yaml", DEPLOYMENT), ("more/later.yaml", "")]);
    let mut terminal = start(folder.path(), "play .");

    fs::write(folder.path().join("more/later.yaml"), config_map("later")).unwrap();

    terminal.sees("running again").types("kubectl get cm -o name\r").sees("configmap/later");
}

#[slow]
#[test]
fn an_experiment_opened_from_home_runs_again_when_its_files_are_saved() {
    let experiment = "apiVersion: podlab.dev/v1\nkind: Scenario\nmetadata: {name: day}\n\
        spec: {title: Zebra day, manifests: [map.yaml]}";
    let folder = folder_with(&[("day.yaml", experiment), ("map.yaml", &config_map("first"))]);
    let mut terminal = Terminal::start(folder.path(), "");
    terminal.sees("Scenarios").types(DOWN).types("\r").sees("Zebra day").types("\r");
    terminal.sees("Timeline");

    fs::write(folder.path().join("map.yaml"), config_map("second")).unwrap();

    terminal.sees("running again").types("kubectl get cm -o name\r").sees("configmap/second");
}
