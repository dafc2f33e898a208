//! Static Pods from `staticPodPath`: reads the files and starts or stops their Pods.
//!
//! Models `pkg/kubelet/config/file.go` and `file_linux.go`. **Simplified:** upstream uses inotify;
//! here the directory is checked after every event of the machine, and every ten seconds.

use std::sync::Arc;

use podlab_client::{Ctx, static_pod};
use podlab_machine::fs::{Directory, Node, content, path};
use podlab_model::{Kind, Meta, Object, Pod, yaml};

use crate::host::Host;
use crate::kubelet::{Kubelet, scope};
use crate::log::Line;
use crate::pod::recovery;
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
    /// What is at `staticPodPath`.
    source: Option<Node>,
    /// A new static Pod is waiting for the previous one of the same name to end.
    is_waiting: bool,
    has_changed: bool,
    /// Any file of the machine has changed.
    has_new_files: bool,
    /// What was wrong at the last reading. Upstream logs it again at each one.
    pub(crate) errors: Vec<Line>,
    /// Whether the API has ever shown a mirror on this node. Most nodes need not look for orphans.
    has_mirrors: bool,
}

impl Kubelet {
    /// Reads the manifests again if they have changed.
    pub fn check_manifests(&mut self, host: &mut Host<'_>, ctx: &mut Ctx<'_>) {
        if self.shared.outage.is_some() {
            return;
        }

        let files = host.machine.host_files();
        let is_same = self.manifests.host.as_ref().map(|seen| seen.is_same_as(files));
        if !self.manifests.is_waiting && is_same == Some(true) {
            return;
        }

        self.manifests.has_new_files |= is_same == Some(false);
        self.manifests.host = Some(files.clone());
        let source = files.follow(&self.shared.config.static_pod_path).cloned();
        if !self.manifests.is_waiting && is_same.is_some() && source == self.manifests.source {
            return;
        }

        self.manifests.has_changed |= source != self.manifests.source;
        self.manifests.source = source;
        let manifests = self.read_manifests(ctx);
        let scope = scope(&mut self.shared, host, ctx);
        let pods = manifests.iter().map(|(path, pod)| static_pods::from_file(path, pod, &scope));
        let pods = pods.collect();
        self.run_static_pods(pods, host, ctx);
    }

    /// Removes the static Pods whose manifests went while no kubelet ran.
    pub(crate) fn remove_static_orphans(&mut self, host: &mut Host<'_>, ctx: &mut Ctx<'_>) {
        let is_orphan =
            |uid: &str| static_pods::is_static_uid(uid) && !self.numbers.contains_key(uid);
        recovery::remove_orphans(&is_orphan, host.machine, ctx);
    }

    /// Deletes the mirrors that have no static Pod, as after an outage of the API server. Source:
    /// `HandlePodCleanups`.
    pub(crate) fn delete_orphaned_mirrors(&mut self, host: &mut Host<'_>, ctx: &mut Ctx<'_>) {
        if !self.manifests.has_mirrors {
            return;
        }

        let pods = self.pods.store().iter().filter_map(Object::get::<Pod>);
        for mirror in pods.filter(|pod| static_pods::is_mirror(pod)) {
            if !self.workers.values().any(|worker| is_static_pod_named(worker, mirror)) {
                static_pods::delete_mirror(mirror, &mut scope(&mut self.shared, host, ctx));
            }
        }
    }

    /// Whether any file of the machine has changed since the last call.
    pub fn take_files_changed(&mut self) -> bool {
        std::mem::take(&mut self.manifests.has_new_files)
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

    /// The paths of the manifests, and their Pods.
    fn read_manifests(&mut self, ctx: &mut Ctx<'_>) -> Vec<(String, Arc<Pod>)> {
        let root = &*self.shared.config.static_pod_path;
        let mut errors = Vec::new();
        let mut paths = Vec::new();
        match &self.manifests.source {
            Some(Node::Directory(directory)) => {
                let names = directory.iter().filter(|(name, _)| !name.starts_with('.'));
                paths.extend(names.map(|(name, _)| path::absolute(root, name)));
            }
            Some(_) => paths.push(root.to_owned()),
            None if root.is_empty() => {}
            None => {
                let text = format!(
                    "\"Unable to read config path\" err=\"path does not exist, ignoring\" path={root:?}"
                );
                errors.push(Line::error("file_linux.go:59", text));
            }
        }

        let files = self.manifests.host.as_ref().expect("they have just been looked at");
        let mut pods = Vec::new();
        for path in paths {
            let Some(Node::File(file)) = files.follow(&path) else {
                let text = format!(
                    "\"Provided manifest path is a directory, not recursing into manifest path\" path={path:?}"
                );
                errors.extend(files.follow(&path).map(|_| Line::error("file.go:182", text)));
                continue;
            };

            let bytes = content::whole(&path, file).map_err(|refusal| refusal.to_string());
            match bytes.and_then(|bytes| read(&path, &bytes)) {
                Ok(pod) => pods.push((path, pod)),
                Err(why) => {
                    let text =
                        format!("\"Could not process manifest file\" err={why:?} path={path:?}");
                    errors.push(Line::error("file.go:187", text));
                    ctx.record("cannot read manifest", path, why);
                }
            }
        }

        self.shared.log.extend(errors.iter().cloned());
        self.manifests.errors = errors;
        pods
    }

    /// Runs exactly these static Pods.
    pub fn set_static_pods(
        &mut self,
        manifests: &[Arc<Pod>],
        host: &mut Host<'_>,
        ctx: &mut Ctx<'_>,
    ) {
        let scope = scope(&mut self.shared, host, ctx);
        let pods = manifests.iter().map(|pod| static_pods::from_manifest(pod, &scope)).collect();
        self.run_static_pods(pods, host, ctx);
    }

    fn run_static_pods(&mut self, pods: Vec<Arc<Pod>>, host: &mut Host<'_>, ctx: &mut Ctx<'_>) {
        // Of two files with the same Pod, such as a manifest and its backup, the later one counts.
        let mut wanted: Vec<Arc<Pod>> = Vec::new();
        for pod in pods {
            wanted.retain(|earlier| !has_same_name(earlier, &pod));
            wanted.push(pod);
        }

        // The old Pod of a changed manifest ends like that of a deleted one.
        let mut gone = Vec::new();
        for worker in self.workers().filter(|worker| is_live_static_pod(worker)) {
            if !wanted.iter().any(|pod| static_pods::is_same_manifest(pod, &worker.pod)) {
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
        self.manifests.has_mirrors = true;
        let worker = self.workers().find(|worker| is_static_pod_named(worker, pod));
        let Some(number) = worker.map(|worker| worker.number) else {
            if !is_gone {
                static_pods::delete_mirror(pod, &mut scope(&mut self.shared, host, ctx));
            }
            return;
        };
        let mirror = (!is_gone).then_some(Arc::clone(pod));
        self.with_worker(number, host, ctx, |worker, scope| {
            static_pods::on_mirror(worker, mirror, scope)
        });
    }
}

/// Whether this is the worker of a static Pod whose manifest still exists.
fn is_live_static_pod(worker: &PodWorker) -> bool {
    matches!(worker.source, Source::File { .. }) && !worker.is_gone
}

/// Whether this is the worker of a static Pod with the name of `pod`.
fn is_static_pod_named(worker: &PodWorker, pod: &Pod) -> bool {
    matches!(worker.source, Source::File { .. }) && has_same_name(&worker.pod, pod)
}

fn has_same_name(one: &Pod, two: &Pod) -> bool {
    one.metadata.name() == two.metadata.name()
        && one.metadata.namespace() == two.metadata.namespace()
}

/// Parses a manifest.
///
/// # Errors
/// Why the kubelet ignores the file. Source: `tryDecodeSinglePod` in `pkg/kubelet/config/common.go`.
pub fn read(name: &str, bytes: &[u8]) -> Result<Arc<Pod>, String> {
    let pod = decode(name, &String::from_utf8_lossy(bytes)).map_err(|error| {
        format!("{name}: couldn't parse as pod({error}), please check config file")
    })?;

    if pod.metadata.name().is_empty() {
        return Err("invalid pod: name is needed for the pod".to_owned());
    }
    let errors = static_pod::errors(&pod);
    if !errors.is_empty() {
        return Err(format!("invalid pod: [{}]", errors.join(" ")));
    }
    if let Some(resource) = static_pods::references::first(&pod.spec) {
        return Err(format!("static pods may not reference {resource}"));
    }
    Ok(pod)
}

/// The message of Go's YAML parser, without what kubectl puts before it.
#[must_use]
pub fn yaml_error(error: &yaml::ReadError) -> String {
    error.message.trim_start_matches("error converting YAML to JSON: ").to_owned()
}

fn decode(name: &str, text: &str) -> Result<Arc<Pod>, String> {
    let documents = yaml::read(name, text).map_err(|error| yaml_error(&error))?;
    let value = documents.into_iter().next().map(|document| document.value).unwrap_or_default();

    let kind = value["kind"].as_str().unwrap_or_default();
    let version = value["apiVersion"].as_str().unwrap_or_default();
    for (field, given) in [("Kind", kind), ("apiVersion", version)] {
        if given.is_empty() {
            return Err(format!("Object '{field}' is missing in '{value}'"));
        }
    }
    if kind != Kind::Pod.name() && Kind::all().any(|known| known.name() == kind) {
        // Upstream goes on to print the whole object.
        return Err(format!("invalid pod: &{kind}{{…}}"));
    }
    if kind != Kind::Pod.name() || version != "v1" {
        return Err(format!(
            "no kind {kind:?} is registered for version {version:?} in scheme \"pkg/api/legacyscheme/scheme.go:30\""
        ));
    }

    let object =
        Object::from_value(Kind::Pod, value, &mut Vec::new()).map_err(|error| error.to_string())?;
    Ok(Arc::clone(object.get::<Pod>().expect("it was read as one")))
}
