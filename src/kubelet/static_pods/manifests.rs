//! Static Pods from `/etc/kubernetes/manifests`: reads the files and starts or stops their Pods.
//!
//! Models `pkg/kubelet/config/file.go` and `file_linux.go`. **Simplified:** upstream uses inotify;
//! here the directory is checked after every event of the machine, and every ten seconds.

use std::sync::Arc;

use podlab_client::Ctx;
use podlab_machine::Machine;
use podlab_machine::fs::{Directory, Node};
use podlab_model::{Kind, Meta, Object, Pod, yaml};

use crate::host::Host;
use crate::kubelet::{Kubelet, scope};
use crate::pod::worker::{PodWorker, Source};
use crate::shared::PodNumber;
use crate::static_pods;

/// `staticPodPath` of kubeadm's `KubeletConfiguration`.
pub const MANIFEST_DIR: [&str; 3] = ["etc", "kubernetes", "manifests"];

/// The manifests at the last check.
#[derive(Clone, Debug, Default)]
pub struct Manifests {
    /// All files of the machine, to see quickly that nothing has changed.
    host: Option<Directory>,
    directory: Option<Directory>,
    /// A new static Pod is waiting for the previous one of the same name to end.
    is_waiting: bool,
    has_changed: bool,
}

impl Kubelet {
    /// Reads the manifests again if they have changed.
    pub fn check_manifests(&mut self, host: &mut Host<'_>, ctx: &mut Ctx<'_>) {
        let files = host.machine.host_files();
        if !self.manifests.is_waiting
            && self.manifests.host.as_ref().is_some_and(|seen| seen.is_same_as(files))
        {
            return;
        }

        self.manifests.host = Some(files.clone());
        let directory = manifest_directory(host.machine).cloned();
        if !self.manifests.is_waiting && directory == self.manifests.directory {
            return;
        }

        self.manifests.has_changed |= directory != self.manifests.directory;
        self.manifests.directory = directory;
        let manifests = self.read_manifests(host, ctx);
        self.set_static_pods(&manifests, host, ctx);
    }

    /// Starts static Pods that had to wait for another one to end.
    pub(crate) fn start_waiting_manifests(&mut self, host: &mut Host<'_>, ctx: &mut Ctx<'_>) {
        if self.manifests.is_waiting {
            self.check_manifests(host, ctx);
        }
    }

    /// Whether the manifests have changed since the last call.
    pub fn take_manifests_changed(&mut self) -> bool {
        std::mem::take(&mut self.manifests.has_changed)
    }

    fn read_manifests(&self, host: &Host<'_>, ctx: &mut Ctx<'_>) -> Vec<Arc<Pod>> {
        let mut pods = Vec::new();
        for (name, node) in manifest_directory(host.machine).into_iter().flat_map(Directory::iter) {
            // Hidden files and directories are ignored.
            let Node::File(file) = node else { continue };
            if name.starts_with('.') {
                continue;
            }
            match read(name, &file.bytes()) {
                Ok(pod) => pods.push(pod),
                Err(why) => {
                    let path = format!("/{}/{name}", MANIFEST_DIR.join("/"));
                    ctx.record("cannot read manifest", path, why);
                }
            }
        }
        pods
    }

    /// Runs exactly these static Pods.
    pub fn set_static_pods(
        &mut self,
        manifests: &[Arc<Pod>],
        host: &mut Host<'_>,
        ctx: &mut Ctx<'_>,
    ) {
        let wanted: Vec<Arc<Pod>> = {
            let scope = scope(&mut self.shared, host, ctx);
            manifests.iter().map(|manifest| static_pods::from_manifest(manifest, &scope)).collect()
        };

        // A changed manifest has another UID, so its old Pod ends like that of a deleted one.
        let mut gone = Vec::new();
        for worker in self.workers().filter(|worker| is_live_static_pod(worker)) {
            if !wanted.iter().any(|pod| pod.metadata.uid() == worker.pod.metadata.uid()) {
                gone.push(worker.number);
            }
        }
        for number in gone {
            self.with_worker(number, host, ctx, static_pods::on_manifest_removed);
        }

        self.manifests.is_waiting = false;
        for pod in wanted {
            let known =
                self.numbers.get(pod.metadata.uid()).and_then(|number| self.workers.get(number));
            if known.is_some_and(|worker| !worker.is_gone) {
                continue;
            }
            // Two static Pods of the same name cannot run at the same time. Source:
            // `allowStaticPodStart`.
            if self.workers.values().any(|worker| is_static_pod_named(worker, &pod)) {
                self.manifests.is_waiting = true;
            } else {
                self.add_pod(
                    pod,
                    Source::File { mirror: None, is_mirror_requested: false },
                    host,
                    ctx,
                );
            }
        }
    }

    /// A mirror Pod outlives its static Pod if the API server was down when the manifest changed.
    pub(crate) fn adopt_mirror(
        &mut self,
        number: PodNumber,
        host: &mut Host<'_>,
        ctx: &mut Ctx<'_>,
    ) {
        let Some(worker) = self.workers.get(&number).filter(|worker| worker.api_pod().is_none())
        else {
            return;
        };
        let mirror = self
            .pods
            .store()
            .iter()
            .filter_map(Object::get::<Pod>)
            .find(|pod| static_pods::is_mirror(pod) && is_static_pod_named(worker, pod))
            .cloned();

        if let Some(mirror) = mirror {
            self.on_mirror(&mirror, false, host, ctx);
        }
    }

    /// Whether the kubelet means to keep the static Pod with this UID running.
    #[must_use]
    pub fn wants_static_pod(&self, uid: &str) -> bool {
        let worker = self.numbers.get(uid).and_then(|number| self.workers.get(number));
        self.shutdown.is_none() && worker.is_some_and(|worker| is_live_static_pod(worker))
    }

    pub(crate) fn on_mirror(
        &mut self,
        pod: &Arc<Pod>,
        is_gone: bool,
        host: &mut Host<'_>,
        ctx: &mut Ctx<'_>,
    ) {
        let worker = self.workers().find(|worker| is_static_pod_named(worker, pod));
        let Some(number) = worker.map(|worker| worker.number) else { return };
        let mirror = Some(Arc::clone(pod)).filter(|_| !is_gone);
        self.with_worker(number, host, ctx, |worker, scope| {
            static_pods::on_mirror(worker, mirror, scope)
        });
    }
}

fn manifest_directory(machine: &Machine) -> Option<&Directory> {
    match machine.host_files().get(&MANIFEST_DIR)? {
        Node::Directory(directory) => Some(directory),
        _ => None,
    }
}

/// Whether this is the worker of a static Pod whose manifest still exists.
fn is_live_static_pod(worker: &PodWorker) -> bool {
    matches!(worker.source, Source::File { .. }) && !worker.is_gone
}

/// Whether this is the worker of a static Pod with the name of `pod`.
fn is_static_pod_named(worker: &PodWorker, pod: &Pod) -> bool {
    matches!(worker.source, Source::File { .. })
        && worker.pod.metadata.name() == pod.metadata.name()
        && worker.pod.metadata.namespace() == pod.metadata.namespace()
}

/// Parses a manifest.
///
/// # Errors
/// Why the kubelet ignores the file.
pub fn read(name: &str, bytes: &[u8]) -> Result<Arc<Pod>, String> {
    let documents =
        yaml::read(name, &String::from_utf8_lossy(bytes)).map_err(|error| error.to_string())?;
    let value = documents.into_iter().next().ok_or("the file is empty")?.value;

    let kind = value["kind"].as_str().unwrap_or_default();
    if kind != Kind::Pod.name() {
        return Err(format!("a static Pod is wanted, and this is \"{kind}\""));
    }

    let object =
        Object::from_value(Kind::Pod, value, &mut Vec::new()).map_err(|error| error.to_string())?;
    let pod = object.get::<Pod>().map(Arc::clone).ok_or("this is no Pod")?;
    if pod.metadata.name().is_empty() || pod.spec.containers.is_empty() {
        return Err("a Pod needs a name and a container".to_owned());
    }
    Ok(pod)
}
