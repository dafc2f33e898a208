//! Volumes in a whole cluster: drivers, attachments, expansion, snapshots, and which file survives
//! what.

mod attachments;
mod binding;
mod claims;
mod drivers;
mod files;
mod snapshots;
mod storage;
mod survival;
mod types;
mod view;

use podlab_cluster::{Cluster, ClusterSpec, Fault, Input};
use podlab_model::yaml;

use crate::harness::{boot, kubectl, kubectl_ok, kubectl_with_stdin, wait};

#[derive(Clone)]
struct Lab(Cluster);

fn spec(settings: &str) -> ClusterSpec {
    let text = format!(
        "controlPlaneNodes: false
nodes:
- {{name: a, count: 2, labels: {{topology.kubernetes.io/zone: zone-a}}}}
- {{name: b, count: 1, labels: {{topology.kubernetes.io/zone: zone-b}}}}
{settings}"
    );
    serde_json::from_value(yaml::read("cluster.yaml", &text).unwrap().remove(0).value).unwrap()
}

impl Lab {
    /// The nodes `a-1` and `a-2` in `zone-a`, and `b-1` in `zone-b`.
    fn new(settings: &str) -> Self {
        Self(boot(spec(settings), 1, 25))
    }

    fn wait(&mut self, seconds: u64) {
        wait(&mut self.0, seconds);
    }

    #[must_use]
    fn run(&mut self, line: &str) -> String {
        kubectl(&mut self.0, line)
    }

    #[track_caller]
    fn run_ok(&mut self, line: &str) {
        kubectl_ok(&mut self.0, line);
    }

    #[track_caller]
    fn apply(&mut self, manifests: &str) {
        let output = kubectl_with_stdin(&mut self.0, "apply -f -", Some(manifests));
        assert!(
            output.lines().all(|line| line.ends_with(" created") || line.starts_with("Warning")),
            "{output}"
        );
        self.wait(15);
    }

    fn fault(&mut self, fault: serde_json::Value) {
        self.0.submit(Input::Fault(serde_json::from_value::<Fault>(fault).unwrap()));
        self.wait(1);
    }

    fn write(&mut self, pod: &str, text: &str) -> String {
        self.run(&format!("exec {pod} -- sh -c 'echo {text} > /data/file'"))
    }

    fn read(&mut self, pod: &str) -> String {
        self.run(&format!("exec {pod} -- cat /data/file")).trim().to_owned()
    }

    #[track_caller]
    fn assert_shows(&mut self, line: &str, expected: &str) {
        let output = self.run(line);
        assert!(output.contains(expected), "`{line}` lacks `{expected}`:\n{output}");
    }

    #[track_caller]
    fn assert_event(&mut self, name: &str, expected: &str) {
        let line = format!(
            "get events --field-selector involvedObject.name={name} -o jsonpath={{..message}}"
        );
        self.assert_shows(&line, expected);
    }
}

/// A Pod with the volume `source` at `/data`. Its container exits on SIGTERM.
fn pod(name: &str, node: &str, source: &str) -> String {
    format!(
        "---
apiVersion: v1
kind: Pod
metadata: {{name: {name}}}
spec:
  nodeSelector: {{kubernetes.io/hostname: {node}}}
  volumes: [{{name: data, {source}}}]
  containers: [{{name: app, image: 'podlab/web:1', volumeMounts: [{{name: data, mountPath: /data}}]}}]
"
    )
}

/// A claim for 1Gi; `fields` complete its spec.
fn claim(name: &str, fields: &str) -> String {
    format!(
        "---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {{name: {name}}}
spec: {{accessModes: [ReadWriteOnce], resources: {{requests: {{storage: 1Gi}}}}, {fields}}}
"
    )
}

fn class(name: &str, fields: &str) -> String {
    format!(
        "---\n{{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {{name: {name}}}, {fields}}}\n"
    )
}

fn claimed(name: &str) -> String {
    format!("persistentVolumeClaim: {{claimName: {name}}}")
}

/// The Pod `one` on `a-1` has written `first` to the claim `data`.
fn lab_with_claim(addons: &str, class: &str) -> Lab {
    let mut lab = Lab::new(&format!("addons: [{addons}]"));
    lab.apply(
        &(claim("data", &format!("storageClassName: {class}"))
            + &pod("one", "a-1", &claimed("data"))),
    );
    assert_eq!(lab.write("one", "first"), "", "{}", lab.run("get pods,events -A"));
    lab
}
