//! The kubelet API for `kubectl logs`, `exec`, `attach` and `port-forward`.
//!
//! Models `pkg/kubelet/server/server.go`.

pub mod cadvisor;
mod node_logs;
mod pods;
pub mod streams;
pub mod summary;

use podlab_client::{Ctx, ExecOptions, LogOptions, StreamChunk};
use podlab_engine::SimTime;
use podlab_machine::{Machine, SandboxId};
use podlab_model::Meta;

use crate::host::Host;
use crate::kubelet::{Kubelet, scope};
use crate::pod::worker::PodWorker;
use crate::server::streams::{StreamId, StreamInput};

impl Kubelet {
    /// The log of a container.
    ///
    /// # Errors
    /// The message of the kubelet, such as `container "c" in pod "p" is waiting to start:
    /// ContainerCreating`.
    pub fn logs(
        &self,
        namespace: &str,
        pod: &str,
        options: &LogOptions,
        machine: &Machine,
        now: SimTime,
    ) -> Result<String, String> {
        streams::logs(self.find(namespace, pod)?, options, machine, now)
    }

    /// Follows the log of a container. Returns what it has written so far;
    /// [`take_streams`](Self::take_streams) returns the rest.
    ///
    /// # Errors
    /// As [`logs`](Self::logs).
    pub fn follow(
        &mut self,
        stream: StreamId,
        namespace: &str,
        pod: &str,
        options: &LogOptions,
        host: &mut Host<'_>,
        ctx: &mut Ctx<'_>,
    ) -> Result<String, String> {
        let worker = self.find(namespace, pod)?.clone();
        streams::follow(&worker, stream, options, &mut scope(&mut self.shared, host, ctx))
    }

    /// Runs a command in a container. [`take_streams`](Self::take_streams) returns its output.
    ///
    /// # Errors
    /// The message of the kubelet if the command cannot be started.
    pub fn exec(
        &mut self,
        stream: StreamId,
        namespace: &str,
        pod: &str,
        options: &ExecOptions,
        host: &mut Host<'_>,
        ctx: &mut Ctx<'_>,
    ) -> Result<(), String> {
        let worker = self.find(namespace, pod)?.clone();
        host.volumes.sync_disks(host.machine);
        streams::exec(&worker, stream, options, &mut scope(&mut self.shared, host, ctx))
    }

    /// Takes the output of all streams since the last call.
    pub fn take_streams(&mut self) -> Vec<(StreamId, Result<StreamChunk, String>)> {
        self.shared.streams.take()
    }

    /// Checks whether a command could be run in a container.
    ///
    /// # Errors
    /// As [`exec`](Self::exec).
    pub fn can_exec(
        &self,
        namespace: &str,
        pod: &str,
        options: &ExecOptions,
        machine: &Machine,
    ) -> Result<(), String> {
        streams::exec_target(self.find(namespace, pod)?, options, machine).map(|_| ())
    }

    /// Attaches to a container. [`take_streams`](Self::take_streams) returns its output.
    ///
    /// # Errors
    /// The message of the kubelet if the container does not run.
    pub fn attach(
        &mut self,
        stream: StreamId,
        namespace: &str,
        pod: &str,
        options: &ExecOptions,
        host: &mut Host<'_>,
        ctx: &mut Ctx<'_>,
    ) -> Result<(), String> {
        let worker = self.find(namespace, pod)?.clone();
        streams::attach(&worker, stream, options, &mut scope(&mut self.shared, host, ctx))
    }

    /// The sandbox for port forwarding.
    ///
    /// # Errors
    /// The message of the kubelet if the Pod has no sandbox.
    pub fn forward(&self, namespace: &str, pod: &str) -> Result<SandboxId, String> {
        let sandbox = self.find(namespace, pod)?.sandbox;
        sandbox
            .map(|sandbox| sandbox.id)
            .ok_or_else(|| format!("pod not found (\"{pod}_{namespace}\")"))
    }

    pub fn write_input(
        &mut self,
        stream: StreamId,
        input: &StreamInput,
        host: &mut Host<'_>,
        ctx: &mut Ctx<'_>,
    ) {
        streams::write_input(stream, input, &mut scope(&mut self.shared, host, ctx));
    }

    fn find(&self, namespace: &str, name: &str) -> Result<&PodWorker, String> {
        if let Some(outage) = &self.shared.outage {
            return Err(outage.error.clone());
        }

        // A Pod that is gone may still be ending while a new one has its name.
        let found = self.workers().find(|worker| {
            let meta = &worker.pod.metadata;
            meta.namespace() == namespace && meta.name() == name && !worker.is_gone
        });
        found.ok_or_else(|| format!("pod '{name}.{namespace}' not found"))
    }
}
