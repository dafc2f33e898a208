//! Tests helm install, upgrade, rollback and uninstall. `HELM` overrides the helm on the `PATH`;
//! without a helm the test prints a notice and passes.

use std::path::PathBuf;
use std::process::Command;

use super::{CommandOutput, ServedCluster};
use crate::harness::{Judge, real, slow};

const CHART: &str = "apiVersion: v2\nname: shop\nversion: 0.1.0\n";
const VALUES: &str = "replicas: 2\ngreeting: hello\n";
const TEMPLATE: &str = r#"apiVersion: v1
kind: ConfigMap
metadata: {name: {{ .Release.Name }}-conf}
data: {greeting: {{ .Values.greeting | quote }}}
---
apiVersion: v1
kind: Service
metadata: {name: {{ .Release.Name }}}
spec:
  selector: {app: {{ .Release.Name }}}
  ports: [{port: 80}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{ .Release.Name }}}
spec:
  replicas: {{ .Values.replicas }}
  selector: {matchLabels: {app: {{ .Release.Name }}}}
  template:
    metadata: {labels: {app: {{ .Release.Name }}}}
    spec:
      containers:
      - name: web
        image: nginx:1.25
        ports: [{containerPort: 80}]
        envFrom: [{configMapRef: {name: {{ .Release.Name }}-conf}}]
"#;
const HOOK: &str = r#"apiVersion: batch/v1
kind: Job
metadata:
  name: {{ .Release.Name }}-migrate
  annotations: {helm.sh/hook: "pre-install,pre-upgrade", helm.sh/hook-delete-policy: before-hook-creation}
spec:
  backoffLimit: 1
  template:
    spec:
      restartPolicy: Never
      containers: [{name: migrate, image: busybox, command: [sh, -c, "echo migrating; sleep 1"]}]
"#;

fn run(served: &ServedCluster, helm: &PathBuf, line: &str) -> CommandOutput {
    let output = Command::new(helm)
        .args(line.split_whitespace())
        .envs(served.env_vars())
        .current_dir(served.folder.path())
        .output()
        .unwrap();
    let out = [output.stdout, output.stderr].concat();
    CommandOutput {
        out: String::from_utf8_lossy(&out).into_owned(),
        code: output.status.code().unwrap_or(-1),
    }
}

#[slow(kubectl, helm)]
#[test]
fn helm_installs_upgrades_rolls_back_and_uninstalls() {
    let helm = real(Judge::Helm);
    let served = ServedCluster::start(real(Judge::Kubectl));
    let templates = served.folder.path().join("shop/templates");
    std::fs::create_dir_all(&templates).unwrap();
    let files = [
        ("../Chart.yaml", CHART),
        ("../values.yaml", VALUES),
        ("all.yaml", TEMPLATE),
        ("hook.yaml", HOOK),
    ];
    for (name, text) in files {
        std::fs::write(templates.join(name), text).unwrap();
    }
    let succeeds = |line: &str, wanted: &str| {
        let ran = run(&served, &helm, line);
        assert!(
            ran.out.contains(wanted) && ran.code == 0,
            "helm {line}\nwanted: {wanted}\n{}",
            ran.out
        );
    };
    let kubectl_prints =
        |line: &str, wanted: &str| assert_eq!(served.run(line).out, wanted, "kubectl {line}");
    succeeds("install one ./shop --wait --timeout 90s", "STATUS: deployed");
    succeeds("list", "shop-0.1.0");
    kubectl_prints("get job one-migrate -o jsonpath={.status.succeeded}", "1");
    kubectl_prints("get deploy one -o jsonpath={.status.readyReplicas}", "2");
    succeeds(
        "upgrade one ./shop --set replicas=3,greeting=bye --wait --timeout 90s",
        "has been upgraded",
    );
    kubectl_prints("get deploy one -o jsonpath={.status.readyReplicas}", "3");
    kubectl_prints("get configmap one-conf -o jsonpath={.data.greeting}", "bye");
    succeeds("rollback one 1 --wait --timeout 90s", "Rollback was a success");
    kubectl_prints("get deploy one -o jsonpath={.spec.replicas}", "2");
    kubectl_prints("get configmap one-conf -o jsonpath={.data.greeting}", "hello");
    succeeds("history one", "Rollback to 1");
    succeeds("uninstall one --wait --timeout 90s", "uninstalled");
    kubectl_prints("get deploy,svc one --ignore-not-found", "");
}
