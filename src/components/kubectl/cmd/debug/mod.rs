//! `kubectl debug`: adds a debug container to a Pod, to a copy of the Pod, or to a new Pod on a
//! node.
//!
//! Source: `kubectl/pkg/cmd/debug/debug.go`. **Not modelled.** `--custom` and the profile `legacy`.

mod attach;
mod pairs;
mod profiles;

use serde_json::{Value, json};

use podlab_apiserver::{Body, DeleteOptions, LogOptions, PatchType, Subresource, Verb};
use podlab_engine::SimTime;
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod};

use self::attach::attach_when_ready;
use self::pairs::Pairs;
use self::profiles::Profile;
use super::attach::TerminalFlags;
use super::image_name::is_image_reference;
use super::run::unregistered_kind_error;
use super::{exec, target_pods};
use crate::failure::Failure;
use crate::flags::{Args, List, Text, flags};
use crate::json::{items, text_at};
use crate::resources;
use crate::session::Session;

/// The letters of generated names. Source: `apimachinery/pkg/util/rand/rand.go`.
const NAME_ALPHABET: &[u8] = b"bcdfghjklmnpqrstvwxz2456789";

flags! {
    pub(crate) struct DebugFlags {
        args: Args,
        container: Text as 'c',
        image: Text,
        image_pull_policy: Text,
        target: Text,
        copy_to: Text,
        replace: bool,
        same_node: bool,
        share_processes: Option<bool>,
        set_image: List,
        env: List,
        arguments_only: bool,
        attach: Option<bool>,
        terminal: TerminalFlags,
        profile: Text,
        keep_labels: bool,
        keep_annotations: bool,
        keep_liveness: bool,
        keep_readiness: bool,
        keep_startup: bool,
        keep_init_containers: Option<bool>,
    }
}

pub(crate) fn run(session: &mut Session<'_>, flags: &DebugFlags) -> Result<(), Failure> {
    let (targets, command) = flags.args.split_at_dash();
    let env = pairs::parse("env", &flags.env)?;
    let images = pairs::parse("set-image", &flags.set_image)?;
    let profile = Profile::parse(flags.profile.get())?;
    validate(flags, &images, targets, command).map_err(Failure::client)?;

    if let Some(target) = flags.target.non_empty().filter(|_| !flags.terminal.quiet) {
        session.line(&format!(
            "Targeting container {target:?}. If you don't see processes from this container it \
             may be because the container runtime doesn't support this feature."
        ));
    }
    if flags.terminal.tty && !flags.terminal.stdin {
        return Err(Failure::client("-i/--stdin is required for containers with -t/--tty=true"));
    }

    let keys = targets.iter().map(|target| target_pods::resolve_key(session, target));
    for key in keys.collect::<Result<Vec<_>, _>>()? {
        let suffix = name_suffix(session.now());
        let debugger = Debugger { flags, command, env: &env, images: &images, profile, suffix };
        debug(session, &debugger, &key)?;
    }
    Ok(())
}

fn debug(
    session: &mut Session<'_>,
    debugger: &Debugger<'_>,
    key: &ObjectKey,
) -> Result<(), Failure> {
    let flags = debugger.flags;
    let object = resources::get_named(session, key)?;

    let DebugContainer { pod, name } = match &object {
        Object::Node(node) => debugger.create_node_pod(session, node.metadata.name())?,
        Object::Pod(pod) if !flags.copy_to.or_empty().is_empty() => {
            debugger.create_pod_copy(session, pod)?
        }
        Object::Pod(pod) => debugger.add_ephemeral_container(session, pod)?,
        Object::Custom(_) => {
            return Err(unregistered_kind_error(key.kind, &key.kind.api_version()));
        }
        other => {
            let info = other.kind().info();
            let kind = format!("{}/{}, Kind={}", info.group, info.version, info.name);
            return Err(Failure::client(format!("{kind:?} not supported by debug")));
        }
    };

    // `-i` implies `--attach`, unless that is given.
    let attaches = flags.attach.unwrap_or(flags.terminal.stdin);
    if attaches && !name.is_empty() {
        attach_when_ready(session, &flags.terminal, &pod, &name)
    } else {
        Ok(())
    }
}

struct DebugContainer {
    pod: ObjectKey,
    /// Empty if a copy has only got other images.
    name: String,
}

fn validate(
    flags: &DebugFlags,
    images: &Pairs,
    targets: &[String],
    command: &[String],
) -> Result<(), String> {
    let copies = flags.copy_to.non_empty().is_some();
    let has_image = flags.image.non_empty().is_some();
    let has_container = has_image || flags.container.non_empty().is_some();
    let policy = flags.image_pull_policy.or_empty();

    let message = if flags.attach == Some(true) && !has_container {
        "you must specify --container or create a new container using --image in order to attach."
    } else if copies && !has_image && !flags.set_image.is_given() && command.is_empty() {
        "you must specify --image, --set-image or command arguments."
    } else if copies && !command.is_empty() && !has_container {
        "you must specify an existing container or a new image when specifying args."
    } else if !copies && flags.replace {
        "--replace may only be used with --copy-to."
    } else if !copies && flags.same_node {
        "--same-node may only be used with --copy-to."
    } else if !copies && flags.set_image.is_given() {
        "--set-image may only be used with --copy-to."
    } else if !copies && !has_image {
        "you must specify --image when not using --copy-to."
    } else if let Some(image) = flags.image.non_empty().filter(|image| !is_image_reference(image)) {
        return Err(format!("invalid image name {image:?}: invalid reference format"));
    } else if let Some((name, image)) = images.iter().find(|(_, image)| !is_image_reference(image))
    {
        return Err(format!(
            "invalid image name {image:?} for container {name:?}: invalid reference format"
        ));
    } else if targets.is_empty() {
        "NAME or filename is required for debug"
    } else if !matches!(policy, "" | "Always" | "IfNotPresent" | "Never") {
        return Err(format!("invalid image pull policy: {policy}"));
    } else if copies && flags.target.non_empty().is_some() {
        "--target is incompatible with --copy-to. Use --share-processes instead."
    } else {
        return Ok(());
    };
    Err(message.to_owned())
}

/// Five pseudo-random characters derived from the time.
pub(super) fn name_suffix(now: SimTime) -> String {
    let mut number = now.as_micros().wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 16;
    let mut suffix = String::new();
    for _ in 0..5 {
        let index = number % NAME_ALPHABET.len() as u64;
        number /= NAME_ALPHABET.len() as u64;
        suffix.push(char::from(NAME_ALPHABET[index as usize]));
    }
    suffix
}

/// Builds the debug container.
struct Debugger<'a> {
    flags: &'a DebugFlags,
    command: &'a [String],
    env: &'a Pairs,
    /// By the name of the container, or by `*` for all.
    images: &'a Pairs,
    profile: Profile,
    suffix: String,
}

impl Debugger<'_> {
    /// The value of `--container`, or else a generated name, which is printed.
    fn name(&self, session: &mut Session<'_>) -> String {
        let given = self.flags.container.or_empty();
        if !given.is_empty() {
            return given.to_owned();
        }
        let name = format!("debugger-{}", self.suffix);
        if !self.flags.terminal.quiet {
            session.line(&format!("Defaulting debug container name to {name}."));
        }
        name
    }

    fn container(&self, name: &str) -> Value {
        let mut container = json!({
            "name": name, "image": self.flags.image.or_empty(), "terminationMessagePolicy": "File",
            "resources": {},
        });
        let terminal = &self.flags.terminal;
        for (field, is_set) in [("stdin", terminal.stdin), ("tty", terminal.tty)] {
            if is_set {
                container[field] = true.into();
            }
        }
        if let Some(policy) = self.flags.image_pull_policy.non_empty() {
            container["imagePullPolicy"] = policy.into();
        }
        if !self.command.is_empty() {
            container[if self.flags.arguments_only { "args" } else { "command" }] =
                json!(self.command);
        }

        if !self.env.is_empty() {
            let variable = |(name, value)| json!({"name": name, "value": value});
            container["env"] = self.env.iter().map(variable).collect();
        }
        container
    }

    /// Gives a container of `pod`, or of its copy, what the profile grants.
    fn apply_profile(&self, session: &mut Session<'_>, pod: &Pod, container: &mut Value) {
        self.profile.apply_to_container(container);

        let user = pod.spec.security_context.as_ref().and_then(|context| context.run_as_user);
        let is_root =
            user.is_none_or(|user| user == 0) || container["securityContext"]["runAsUser"] == 0;
        if self.profile.needs_root() && !is_root {
            session.warn(
                "Non-root user is configured for the entire target Pod, and some capabilities \
                 granted by debug profile may not work. Please consider using \"--custom\" with a \
                 custom profile that specifies \"securityContext.runAsUser: 0\".",
            );
        }
    }

    fn add_ephemeral_container(
        &self,
        session: &mut Session<'_>,
        pod: &Pod,
    ) -> Result<DebugContainer, Failure> {
        let name = self.name(session);
        let mut container = self.container(&name);
        // The profile goes to the first container of the name. If that is an earlier one, the
        // server refuses the change.
        let old = Object::from(pod.clone()).to_value();
        let earlier = items(&old["spec"]["ephemeralContainers"]);
        if let Some(namesake) = earlier.iter().find(|earlier| earlier["name"] == name) {
            container["securityContext"] = namesake["securityContext"].clone();
        }
        self.apply_profile(session, pod, &mut container);
        if let Some(target) = self.flags.target.non_empty() {
            container["targetContainerName"] = target.into();
        }

        // Without an order, the new container would come before the earlier ones.
        let others = earlier.iter().map(|earlier| text_at(earlier, "/name"));
        let names = others.filter(|other| *other != name).chain([name.as_str()]);
        let order: Vec<Value> = names.map(|name| json!({"name": name})).collect();
        let patch = json!({
            "spec": {"$setElementOrder/ephemeralContainers": order, "ephemeralContainers": [container]},
        });

        // Ephemeral containers can be added only through their subresource.
        let request = session
            .request(Verb::Patch, Kind::Pod, pod.metadata.namespace())
            .named(pod.metadata.name());
        let request = request
            .part(Subresource::EphemeralContainers)
            .body(Body::Patch(PatchType::Strategic, patch));
        session.call(request)?;
        Ok(DebugContainer { pod: key_of(pod), name })
    }

    /// A copy of the Pod with one container more, or with other images.
    fn create_pod_copy(
        &self,
        session: &mut Session<'_>,
        pod: &Pod,
    ) -> Result<DebugContainer, Failure> {
        let old = Object::from(pod.clone()).to_value();
        let copy = self.flags.copy_to.or_empty();
        let mut spec = old["spec"].clone();
        if let Some(fields) = spec.as_object_mut() {
            // A new Pod may not have ephemeral containers.
            fields.remove("ephemeralContainers");
            if !self.flags.same_node {
                fields.remove("nodeName");
            }
        }

        self.set_images(&mut spec);
        let name = self.put_container(session, pod, &mut spec)?;
        let is_debugged = !name.is_empty();
        if let Some(shares) = self.flags.share_processes {
            spec["shareProcessNamespace"] = shares.into();
        }
        if is_debugged {
            self.prepare_copy(&mut spec);
        }

        // Without the labels, no Service sends traffic to the copy and no controller adopts it.
        let mut meta = json!({"name": copy, "namespace": pod.metadata.namespace()});
        for (field, is_kept) in
            [("labels", self.flags.keep_labels), ("annotations", self.flags.keep_annotations)]
        {
            if (!is_debugged || is_kept) && !old["metadata"][field].is_null() {
                meta[field] = old["metadata"][field].clone();
            }
        }
        let manifest = json!({"apiVersion": "v1", "kind": "Pod", "metadata": meta, "spec": spec});
        let created = create_pod(session, pod.metadata.namespace(), manifest)?;

        // The original goes only once its copy exists.
        if self.flags.replace {
            let options =
                DeleteOptions { grace_period_seconds: Some(0), ..DeleteOptions::default() };
            let request = session.request(Verb::Delete, Kind::Pod, pod.metadata.namespace());
            session.call(request.named(pod.metadata.name()).body(Body::Delete(options)))?;
        }
        Ok(DebugContainer { pod: created, name })
    }

    /// Changes the container that `--container` names, or adds one. Returns its name, which is
    /// empty if the copy only gets other images.
    fn put_container(
        &self,
        session: &mut Session<'_>,
        pod: &Pod,
        spec: &mut Value,
    ) -> Result<String, Failure> {
        let has_image = !self.flags.image.or_empty().is_empty();
        let given = self.flags.container.or_empty();
        let existing = ["containers", "initContainers"].into_iter().find_map(|list| {
            let index = spec.get(list)?.as_array()?.iter().position(|own| own["name"] == given)?;
            Some((list, index))
        });

        let Some((list, index)) = existing else {
            if !has_image && self.flags.set_image.is_given() {
                return Ok(String::new());
            } else if !has_image {
                return Err(Failure::client("you must specify image when creating new container"));
            }
            let name = self.name(session);
            let mut container = self.container(&name);
            self.apply_profile(session, pod, &mut container);
            if let Some(containers) = spec["containers"].as_array_mut() {
                containers.push(container);
            }
            return Ok(name);
        };

        let wanted = self.container(given);
        let container = &mut spec[list][index];
        if !wanted["command"].is_null() {
            container["args"] = Value::Null;
        }
        for field in ["command", "args", "env", "imagePullPolicy"] {
            if !wanted[field].is_null() {
                container[field] = wanted[field].clone();
            }
        }
        for field in ["stdin", "tty"] {
            container[field] = wanted[field].clone();
        }
        if has_image {
            container["image"] = wanted["image"].clone();
        }

        self.apply_profile(session, pod, container);
        Ok(given.to_owned())
    }

    fn set_images(&self, spec: &mut Value) {
        for container in spec["containers"].as_array_mut().into_iter().flatten() {
            let own = self.images.get(text_at(container, "/name"));
            if let Some(image) = own.or_else(|| self.images.get("*")) {
                container["image"] = json!(image);
            }
        }
    }

    /// What every profile does to a copy that has a debug container.
    fn prepare_copy(&self, spec: &mut Value) {
        // The debugger is meant to see the processes of the other containers.
        if spec["shareProcessNamespace"].is_null() {
            spec["shareProcessNamespace"] = true.into();
        }
        if let (Some(false), Some(fields)) = (self.flags.keep_init_containers, spec.as_object_mut())
        {
            fields.remove("initContainers");
        }

        // Without probes, nothing restarts the container that is being debugged.
        for container in
            spec["containers"].as_array_mut().into_iter().flatten().filter_map(Value::as_object_mut)
        {
            for (probe, is_kept) in [
                ("livenessProbe", self.flags.keep_liveness),
                ("readinessProbe", self.flags.keep_readiness),
                ("startupProbe", self.flags.keep_startup),
            ] {
                if !is_kept {
                    container.remove(probe);
                }
            }
        }
    }

    /// A Pod on a node, by default in its namespaces and with its files below `/host`.
    fn create_node_pod(
        &self,
        session: &mut Session<'_>,
        node: &str,
    ) -> Result<DebugContainer, Failure> {
        let given = self.flags.container.or_empty();
        let name = if given.is_empty() { "debugger" } else { given };
        let pod = format!("node-debugger-{node}-{}", self.suffix);
        if !self.flags.terminal.quiet {
            session.line(&format!(
                "Creating debugging pod {pod} with container {name} on node {node}."
            ));
        }

        // `nodeName` bypasses the scheduler, and the toleration keeps any taint from evicting the
        // Pod.
        let container = self.container(name);
        let mut spec = json!({
            "containers": [container], "nodeName": node, "restartPolicy": "Never",
            "tolerations": [{"operator": "Exists"}],
        });
        self.profile.apply_to_node_pod(&mut spec);

        let namespace = session.namespace();
        let manifest = json!({
            "apiVersion": "v1", "kind": "Pod",
            "metadata": {
                "name": pod,
                "namespace": &*namespace,
                "labels": {"app.kubernetes.io/managed-by": "kubectl-debug"},
            },
            "spec": spec,
        });
        let pod = create_pod(session, &namespace, manifest)?;
        Ok(DebugContainer { pod, name: name.to_owned() })
    }
}

fn key_of(pod: &Pod) -> ObjectKey {
    ObjectKey::new(Kind::Pod, pod.metadata.namespace(), pod.metadata.name())
}

fn create_pod(
    session: &mut Session<'_>,
    namespace: &str,
    manifest: Value,
) -> Result<ObjectKey, Failure> {
    let request =
        session.request(Verb::Create, Kind::Pod, namespace).body(Body::Manifest(manifest));
    let response = session.call(request)?;
    let object =
        response.object().ok_or_else(|| Failure::client("the server answered with no Pod"))?;
    Ok(object.key())
}

pub(super) fn print_log(
    session: &mut Session<'_>,
    pod: &ObjectKey,
    name: &str,
) -> Result<(), Failure> {
    let options = LogOptions { container: Some(name.into()), ..LogOptions::default() };
    let request = session.request_for(Verb::Get, pod);
    let handle = session.send(request.part(Subresource::Log).body(Body::Log(options)));
    exec::stream_output(session, handle)
}
