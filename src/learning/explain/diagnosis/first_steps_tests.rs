//! What *why* says to somebody who writes a first manifest.

use insta::assert_snapshot;

use super::lab::{Lab, english};
use super::slips;

const POD: &str = "\
apiVersion: v1
kind: Pod
metadata:
  name: shop
  labels:
    app: shop
spec:
  containers:
  - name: shop
    image: nginx:1.27
";

fn apply(manifest: &str) -> String {
    format!("cat > app.yaml <<'END'\n{manifest}END\nkubectl apply -f app.yaml")
}

fn mounting(path: &str, source: &str) -> String {
    let mount = format!("    volumeMounts:\n    - name: files\n      mountPath: {path}\n");
    apply(&format!("{POD}{mount}  volumes:\n  - name: files\n    {source}\n"))
}

fn after(script: &str) -> Lab {
    let mut lab = Lab::new();
    lab.sh(script);
    lab.wait(20);
    lab
}

fn note(mut lab: Lab, manifest: &str) -> String {
    let start = lab.cluster.now();
    assert_ne!(lab.try_sh(&apply(manifest)).0, 0, "{manifest}");

    let mut lines = Vec::new();
    for slip in slips(&lab.cluster, start..=lab.cluster.now()) {
        lines.push(english(&slip.finding));
        lines.extend(slip.correction.iter().flat_map(|it| &it.new).map(|it| format!("+{it}")));
        lines.extend(slip.obstacle.as_ref().map(english));
    }
    lines.join("\n")
}

#[test]
fn ordinary_slips_get_their_line_and_its_correction() {
    let manifests = [
        POD.replace("app: ", "app:"),
        POD.replace("Pod", "pod"),
        POD.replace("metadata:\n", ""),
        POD.replace("nginx:", "nginx: "),
        format!("{POD}EOF\n"),
        POD.replace("- name", "  name"),
        format!("{POD}    resources:\n      limits:\n        memory: 1GB\n"),
        POD.replace("app: ", "app:").replace("image", "imgae"),
        POD.replace("app: ", "app:").replace("    image: nginx:1.27\n", ""),
    ];
    assert_snapshot!("slips", manifests.map(|it| note(Lab::new(), &it)).join("\n\n"));
}

#[test]
fn a_correction_that_the_running_pod_cannot_take_says_so() {
    let too_deep = format!("{POD}    volumes:\n    - name: data\n      emptyDir: {{}}\n");
    assert_snapshot!("immutable", note(after(&apply(POD)), &too_deep));
}

#[test]
fn a_volume_over_a_file_is_cured_in_the_applied_manifest_and_not_in_its_copy() {
    let settings = "kubectl create cm conf --from-literal=nginx.conf='events {} http { server { listen 80; } }'";
    let pod = mounting("/etc/nginx/nginx.conf", "configMap: {name: conf}");
    let lab = after(&format!("{settings}\n{pod}\ncp app.yaml copy.yaml"));
    assert_snapshot!("sub-path", lab.why("pod/shop"));
}

#[test]
fn a_config_map_with_a_longer_name_is_suggested() {
    let pod = mounting("/etc/app", "configMap: {name: app-config}");
    let lab = after(&format!("kubectl create cm app-configuration\n{pod}"));
    assert_snapshot!("longer-name", lab.why("pod/shop"));
}

#[test]
fn a_server_that_has_answered_403_is_not_healthy() {
    let mut lab = after(&mounting("/usr/share/nginx/html", "emptyDir: {}"));
    lab.sh("kubectl exec shop -- curl -s localhost");
    assert_snapshot!("forbidden", lab.why("pod/shop"));
}

#[test]
fn pod_security_is_lowered_no_further_than_the_pod_needs() {
    let mut lab = after("kubectl label ns default pod-security.kubernetes.io/enforce=restricted");
    for (context, level) in
        [("runAsUser: 0", "baseline"), ("capabilities: {add: [SYS_ADMIN]}", "privileged")]
    {
        let answer = lab.why_refused(&apply(&format!("{POD}    securityContext: {{{context}}}\n")));
        assert!(answer.contains(&format!("enforce={level}")), "{answer}");
    }
}

#[test]
fn the_rollback_comes_before_a_guessed_tag() {
    let mut lab = after("kubectl create deployment web --image=nginx:1.27");
    lab.sh("kubectl set image deploy/web nginx=nginx:does-not-exist");
    lab.wait(20);

    let answer = lab.why("deploy/web");
    assert!(answer.find("rollout undo").unwrap() < answer.find("set image").unwrap(), "{answer}");
}
