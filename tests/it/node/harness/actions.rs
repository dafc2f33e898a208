//! Actions and queries that tests perform on the node and its Pods.

use std::sync::Arc;

use podlab_client::{ExecOptions, LogOptions};
use podlab_engine::{Agenda, CauseId, SimDuration};
use podlab_kubelet::{Kubelet, KubeletConfig, NodeNetwork, StreamId};
use podlab_machine::fs::{File, Node};
use podlab_model::{Kind, Object, ObjectKey, Pod, core, time};
use serde_json::Value;

use super::World;

impl World {
    /// Restarts the kubelet process; the machine keeps running.
    pub(in crate::node) fn restart_kubelet(&mut self) {
        self.kubelet = Kubelet::new(KubeletConfig::new("node-1", [192, 168, 56, 11].into()));
        self.agenda = Agenda::new();
        self.watches.clear();
        self.with_kubelet(CauseId::NONE, |kubelet, host, ctx| kubelet.start(host, ctx));
    }

    /// Stores an object. A Pod is bound to the node.
    pub(in crate::node) fn apply(&mut self, kind: Kind, mut value: Value) {
        if kind == Kind::Pod {
            value["spec"]["nodeName"] = "node-1".into();
            value["metadata"]["uid"] =
                format!("uid-{}", value["metadata"]["name"].as_str().unwrap()).into();
        }
        if kind.is_namespaced() && value["metadata"].get("namespace").is_none() {
            value["metadata"]["namespace"] = "default".into();
        }
        let mut unknown = Vec::new();
        let object = Object::from_value(kind, value, &mut unknown).unwrap();
        assert!(unknown.is_empty(), "{unknown:?}");
        self.store(object);
    }

    /// Deletes a Pod as `kubectl delete` does.
    pub(in crate::node) fn delete(&mut self, name: &str, grace: Option<i64>) {
        let key = ObjectKey::new(Kind::Pod, "default", name);
        self.log_line("delete");
        if grace == Some(0) {
            self.remove(&key);
            return;
        }
        let mut pod = Pod::clone(self.objects[&key].get::<Pod>().unwrap());
        let grace = grace.or(pod.spec.termination_grace_period_seconds).unwrap_or(30);
        pod.metadata.make_mut().deletion_grace_period_seconds = Some(grace);
        let at = self.now + SimDuration::from_secs(grace as u64);
        pod.metadata.make_mut().deletion_timestamp = Some(time::time(at));
        self.store(Object::Pod(Arc::new(pod)));
    }

    /// `systemctl poweroff`; returns whether the machine waits for its Pods.
    pub(in crate::node) fn shut_down(&mut self) -> bool {
        let mut waits = false;
        self.with_kubelet(CauseId::NONE, |kubelet, host, ctx| waits = kubelet.shut_down(host, ctx));
        waits
    }

    /// Writes a static Pod manifest, or removes it if `text` is `None`.
    pub(in crate::node) fn set_manifest(&mut self, name: &str, text: Option<&str>) {
        let path = ["etc", "kubernetes", "manifests", name];
        let files = self.machine.host_files_mut();
        match text {
            Some(text) => drop(files.put(&path, Node::File(File::new(text, 0o600))).unwrap()),
            None => drop(files.remove(&path).unwrap()),
        }
    }

    pub(in crate::node) fn set_static_pods(&mut self, manifests: &[Value]) {
        let read = |value: &Value| {
            let object = Object::from_value(Kind::Pod, value.clone(), &mut Vec::new()).unwrap();
            Arc::clone(object.get::<Pod>().unwrap())
        };
        let manifests: Vec<Arc<Pod>> = manifests.iter().map(read).collect();
        self.with_kubelet(CauseId::NONE, |kubelet, host, ctx| {
            kubelet.set_static_pods(&manifests, host, ctx)
        });
    }

    /// Removes the mirror of a static Pod from the API.
    pub(in crate::node) fn remove_mirror(&mut self, name: &str) {
        self.remove(&ObjectKey::new(Kind::Pod, "kube-system", name));
    }

    /// A Pod of `default` as the API has it.
    pub(in crate::node) fn pod(&self, name: &str) -> &Pod {
        self.objects[&ObjectKey::new(Kind::Pod, "default", name)].get::<Pod>().unwrap()
    }

    /// The Node as the API has it.
    pub(in crate::node) fn node(&self) -> &core::Node {
        self.objects[&ObjectKey::new(Kind::Node, "", "node-1")].get::<core::Node>().unwrap()
    }

    pub(in crate::node) fn logs(&self, name: &str, previous: bool) -> Result<String, String> {
        let options = LogOptions { previous, ..LogOptions::default() };
        self.kubelet.logs("default", name, &options, &self.machine, self.now)
    }

    /// Runs a command in a container of `default` and returns what it printed and its exit code.
    pub(in crate::node) fn exec(
        &mut self,
        pod: &str,
        command: &[&str],
    ) -> Result<(String, i32), String> {
        self.exec_in(pod, "", command)
    }

    /// Like `exec`, in the named container.
    pub(in crate::node) fn exec_in(
        &mut self,
        pod: &str,
        container: &str,
        command: &[&str],
    ) -> Result<(String, i32), String> {
        let options = ExecOptions {
            container: Some(container.into()),
            command: command.iter().map(|arg| Arc::from(*arg)).collect(),
            ..ExecOptions::default()
        };
        let mut started = Ok(());
        self.with_kubelet(CauseId::NONE, |kubelet, host, ctx| {
            started = kubelet.exec(StreamId(7), "default", pod, &options, host, ctx);
        });
        started?;
        self.run_for(1);
        let mut output = self.kubelet.take_streams();
        let chunk =
            output.pop().map_or_else(|| Err("nothing came".to_owned()), |(_, chunk)| chunk)?;
        Ok((
            format!("{}{}", chunk.stdout_text(), chunk.stderr_text()),
            chunk.exit_code.unwrap_or(-1),
        ))
    }

    /// The log of the named container, or the error message.
    pub(in crate::node) fn logs_of(&self, name: &str, container: &str) -> String {
        let options = LogOptions { container: Some(container.into()), ..LogOptions::default() };
        self.kubelet
            .logs("default", name, &options, &self.machine, self.now)
            .unwrap_or_else(|error| error)
    }

    /// Runs shell commands in a Pod and returns each with its output.
    pub(in crate::node) fn transcript(&mut self, pod: &str, commands: &[&str]) -> String {
        self.transcript_in(pod, "", commands)
    }

    /// Like `transcript`, in the named container.
    pub(in crate::node) fn transcript_in(
        &mut self,
        pod: &str,
        container: &str,
        commands: &[&str],
    ) -> String {
        let mut text = String::new();
        for command in commands {
            let (output, code) = self
                .exec_in(pod, container, &["sh", "-c", command])
                .unwrap_or_else(|error| (error, -1));
            let code = if code == 0 { String::new() } else { format!("[exit {code}]\n") };
            text += &format!("$ {command}\n{output}{code}");
        }
        text
    }

    pub(in crate::node) fn host_file(&self, path: &str) -> String {
        let parts: Vec<&str> = path.split('/').skip(1).collect();
        match self.machine.host_files().get(&parts) {
            Some(Node::File(file)) => String::from_utf8_lossy(&file.bytes()).into_owned(),
            _ => "no such file".to_owned(),
        }
    }

    /// Sets the state of the CNI plugin.
    pub(in crate::node) fn set_network(&mut self, network: NodeNetwork) {
        self.with_kubelet(CauseId::NONE, |kubelet, host, ctx| {
            kubelet.set_network(network, host, ctx)
        });
    }

    /// The timeline since the last call.
    pub(in crate::node) fn take_timeline(&mut self) -> String {
        std::mem::take(&mut self.timeline).join("\n")
    }
}
