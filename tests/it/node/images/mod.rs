//! Images, and the programs and files in containers, as transcripts of kubectl against a small
//! cluster.

mod agnhost;
mod arguments;
mod catalogue;
mod cpu_limits;
mod cpu_shares;
mod databases;
mod described;
mod gaps;
mod nginx;
mod tools;
mod web_servers;

use podlab_cluster::{Cluster, ClusterSpec};

use crate::harness::{booted_with, kubectl, kubectl_with_stdin, wait};

const AGNHOST: &str = "image: 'registry.k8s.io/e2e-test-images/agnhost:2.63.0'";

struct Transcript {
    cluster: Cluster,
    text: String,
}

impl Transcript {
    fn new() -> Self {
        Self::with(|_| ())
    }

    fn with(set_up: impl FnOnce(&mut ClusterSpec)) -> Self {
        Self { cluster: booted_with(1, 2, 25, set_up), text: String::new() }
    }

    fn wait(&mut self, secs: u64) {
        wait(&mut self.cluster, secs);
    }

    fn apply(&mut self, manifest: &str) {
        let output = kubectl_with_stdin(&mut self.cluster, "apply -f -", Some(manifest));
        assert!(output.ends_with(" created\n"), "{output}");
    }

    /// A Pod that is not restarted; `container` and `spec` are fields in YAML's flow style.
    fn pod(&mut self, name: &str, container: &str, spec: &str) {
        self.apply(&format!(
            "apiVersion: v1\nkind: Pod\nmetadata: {{name: {name}, labels: {{app: {name}}}}}\n\
             spec: {{restartPolicy: Never, containers: [{{name: app, {container}}}], {spec}}}\n"
        ));
    }

    /// A Pod with `text` at `path`, from a ConfigMap.
    fn configured_pod(&mut self, name: &str, container: &str, path: &str, text: &str) {
        self.apply(&format!("apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: {name}}}\ndata: {{file: {text:?}}}\n"));
        let mount = format!("volumeMounts: [{{name: v, mountPath: {path}, subPath: file}}]");
        self.pod(
            name,
            &format!("{container}, {mount}"),
            &format!("volumes: [{{name: v, configMap: {{name: {name}}}}}]"),
        );
    }

    fn expose(&mut self, pod: &str, port: u16) {
        let output = kubectl(&mut self.cluster, &format!("expose pod {pod} --port={port}"));
        assert!(output.ends_with(" exposed\n"), "{output}");
    }

    fn kubectl(&mut self, line: &str) {
        let output = kubectl(&mut self.cluster, line);
        self.text += &format!("$ kubectl {line}\n{}\n", output.trim_end());
    }

    /// Runs each line of `script` in a shell of its own.
    fn shell(&mut self, pod: &str, script: &str) {
        for line in script.lines().map(str::trim) {
            let output = kubectl(
                &mut self.cluster,
                &format!("exec {pod} -- sh -c '{}'", line.replace('\'', r#"'"'"'"#)),
            );
            self.text += &format!("{pod}$ {line}\n{}\n", output.replace('\r', "").trim_end());
        }
    }

    fn states(&mut self) {
        let state = ".status.containerStatuses[0]";
        let columns = format!(
            "NAME:.metadata.name,PHASE:.status.phase,READY:{state}.ready,EXIT:{state}.state.terminated.exitCode"
        );
        self.text += &kubectl(&mut self.cluster, &format!("get pods -o custom-columns={columns}"));
    }
}
