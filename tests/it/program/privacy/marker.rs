//! Plants a marker in every place where a password can be, and searches all that podlab writes.

use std::fs;
use std::path::{Path, PathBuf};

use podlab_app::outgoing::{Consent, attempt_text};

use super::{LESSON, SITE, folder_with, has_marker, session_of};
use crate::harness::{Terminal, podlab, slow};

const SAVE: &str = "\x13";

/// The cache has its password in a command and a probe. The worker prints its settings and crashes.
const WORKLOADS: &str = r#"apiVersion: apps/v1
kind: Deployment
metadata: {name: cache}
spec:
  selector: {matchLabels: {app: cache}}
  template:
    metadata: {labels: {app: cache}}
    spec:
      terminationGracePeriodSeconds: 2
      containers:
      - name: cache
        image: redis:7
        command: [sh, -c, 'redis-server --requirepass MARKERcommand; echo stopped']
        env: [{name: DB, value: 'postgres://app:MARKER%2Furl@db'}]
        envFrom: [{secretRef: {name: login}}, {secretRef: {name: key}}, {configMapRef: {name: settings}}]
        livenessProbe: {exec: {command: [sh, -c, 'redis-cli -a MARKERprobe ping; true']}}
---
apiVersion: v1
kind: Pod
metadata: {name: worker}
spec:
  containers:
  - name: worker
    image: busybox
    command: [sh, -c, 'echo $PASSWORD $KEY $LICENCE; exit 1']
    envFrom: [{secretRef: {name: login}}, {secretRef: {name: key}}, {configMapRef: {name: settings}}]
---
apiVersion: v1
kind: Secret
metadata: {name: key}
stringData: {KEY: MARKER-of-secret}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data: {LICENCE: MARKER+of+map}
"#;

const EXPERIMENT: &str = r#"apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: day}
spec:
  manifests: [app]
  settle: 20s
  duration: 30s
  timeline:
  - {at: 1s, run: [kubectl get deployment cache -o yaml, kubectl describe configmap settings]}
  - {at: 2s, run: ['kubectl exec deploy/cache -- env | grep LICENCE | base64']}
  - {at: 3s, check: "get('ConfigMap', 'default', 'settings').data.LICENCE == ''"}
  - {at: 4s, break: sigterm, target: cache, expect: {exitCode: 0}}
"#;

fn files_in(folder: &Path) -> Vec<PathBuf> {
    let paths = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    paths.flat_map(|path| if path.is_dir() { files_in(&path) } else { vec![path] }).collect()
}

/// Scales the cache, injects a failure, and saves the session in all three ways.
fn play_and_save(folder: &Path, line: &str) {
    let mut terminal = Terminal::start(folder, line);
    terminal.sees("Cluster").types("kubectl scale deployment cache --replicas=2\r").sees("scaled");
    terminal.types("fault sigterm cache\r").types("sleep 20; echo do''ne\r").sees("done");
    terminal.types("save\r").sees("sigterm-1.yaml");
    terminal.types(SAVE).sees("podlab run");
}

#[slow]
#[test]
fn nothing_that_podlab_writes_or_sends_has_the_marker() {
    let folder = folder_with(&[
        (
            "app/kustomization.yaml",
            "resources: [all.yaml]\nsecretGenerator: [{name: login, envs: [.env]}]",
        ),
        ("app/all.yaml", WORKLOADS),
        ("app/.env", "PASSWORD=MARKER/of/env"),
        ("app/.gitignore", ".env"),
        ("lesson.yaml", LESSON),
        ("day.yaml", EXPERIMENT),
        ("elsewhere/.keep", ""),
        SITE[0],
        SITE[1],
    ]);
    let (folder, planted) = (folder.path(), files_in(folder.path()));

    for line in [
        "run app --report app.html --report app.xml",
        "run day.yaml --report day.html --report day.xml",
        "break sigterm cache --from app --report break.html",
        "handout lesson.yaml day.yaml --teacher",
    ] {
        let (code, output) = podlab(folder, line);
        assert!(code < 2, "{line}: {output}");
    }

    play_and_save(folder, "play app --speed 20");
    play_and_save(&folder.join("elsewhere"), "play ../app --speed 20");

    Terminal::start(folder, "play lesson.yaml").sees("Look.").types("ls; quit\r").ends();
    for line in [
        "classroom lesson.yaml --database class.db --listen 127.0.0.1:0",
        "web lesson.yaml --site site --export public",
        "report",
        "export shop --from mine",
    ] {
        let (code, output) = podlab(folder, line);
        assert!(
            code == 2 && output.contains("app/.env") && !has_marker(&output),
            "{line}: {output}"
        );
    }

    // The web app makes its links and exported attempts with this function.
    let session =
        session_of(podlab_cli::sources::from_file(&folder.join("lesson.yaml")).unwrap(), &[]);
    assert!(attempt_text(&session, Consent::NotGiven).is_err());

    // Only the stored attempt needs the real values, and it stays on the computer.
    let mut written = files_in(folder);
    written.retain(|path| !planted.contains(path) && !path.starts_with(folder.join("attempts")));
    assert!(written.len() >= 10, "{written:?}");
    for path in written {
        let text = String::from_utf8_lossy(&fs::read(&path).unwrap()).into_owned();
        assert!(!has_marker(&text), "{}:\n{text}", path.display());
    }

    let read = |name| fs::read_to_string(folder.join(name)).unwrap();
    assert!(read("day.html").contains("--requirepass ***"));
    assert!(
        read("sigterm-1.yaml").contains("--replicas=2")
            && !read("sigterm-1.yaml").contains("redis")
    );
    assert!(read("elsewhere/sigterm-1.yaml").contains("--requirepass placeholder-"));

    // The search does find what the user agrees to.
    assert!(has_marker(&attempt_text(&session, Consent::Given).unwrap()));
    assert_eq!(podlab(folder, "report --keep-values").0, 0);
    assert_eq!(podlab(folder, "web lesson.yaml --site site --export public --keep-values").0, 0);
    assert!(has_marker(&read("podlab-report.jsonl")) && has_marker(&read("public/lessons.json")));
}
