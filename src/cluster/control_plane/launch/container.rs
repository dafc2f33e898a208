//! Whether the kubelet and the runtime get as far as running a component's program. They tell of
//! their failures themselves; these checks only keep the component from working meanwhile.

use podlab_machine::Machine;
use podlab_machine::fs::{Node, path};
use podlab_machine::image::Reference;
use podlab_model::quantity::Quantity;

use super::failure::{Failure, Form};
use crate::control_plane::static_pod::StaticPod;
use crate::fault::ComponentName;
use crate::nodes::node::ClusterNode;

/// The entry point of Kubernetes' images, which runs its arguments.
const RUNNER: &str = "/go-runner";

fn no_process(message: String) -> Failure {
    Failure::new(Form::NoProcess, message)
}

/// The tag of the image, which has to be one of this component that the machine can pull.
pub(super) fn image_tag(
    component: ComponentName,
    pod: &StaticPod,
    machine: &Machine,
) -> Result<String, Failure> {
    let image = pod.container().image.as_deref().unwrap_or_default();
    let name = component.as_str();
    match Reference::parse(image) {
        Ok(reference)
            if reference.repository.ends_with(name)
                && machine.catalogue().get(&reference).is_some() =>
        {
            Ok(reference.tag.unwrap_or_default().to_string())
        }
        _ => Err(no_process(format!("podlab has no image {image:?} of {name}"))),
    }
}

/// The Pod must fit on its node, and its volumes must be there.
pub(super) fn check_admission(pod: &StaticPod, node: &ClusterNode) -> Result<(), Failure> {
    let container = pod.container();
    let requests = container.resources.iter().flat_map(|resources| &resources.requests).flatten();
    for (resource, wanted) in requests {
        let Some(available) = node.config.allocatable.get(resource) else { continue };
        let Ok(wanted) = Quantity::try_from(wanted) else { continue };
        if Quantity::parse(available).is_ok_and(|available| wanted > available) {
            let text = format!("it requests {wanted} of {resource}, and the node has {available}");
            return Err(no_process(text));
        }
    }

    for mount in container.volume_mounts.iter().flatten() {
        let mut volumes = pod.0.spec.volumes.iter().flatten();
        let Some(volume) = volumes.find(|volume| volume.name == mount.name) else { continue };
        let Some(source) = &volume.host_path else { continue };

        // Source: `checkTypeInternal` in `pkg/volume/hostpath/host_path.go`.
        let found = node.machine.host_files().get(&path::parts("/", &source.path));
        let wanted = match (source.type_.as_deref(), found) {
            (Some("Directory"), None) => "directory",
            (Some("Directory" | "DirectoryOrCreate"), Some(Node::File(_))) => "directory",
            (Some("File"), None) => "file",
            (Some("File" | "FileOrCreate"), Some(Node::Directory(_))) => "file",
            _ => continue,
        };
        return Err(no_process(format!(
            "MountVolume.SetUp failed for volume {:?} : hostPath type check failed: {} is not a \
             {wanted}",
            volume.name, source.path
        )));
    }
    Ok(())
}

/// The words after the program, if the container runs the component at all.
pub(super) fn arguments(component: ComponentName, pod: &StaticPod) -> Result<Vec<&str>, Failure> {
    let name = component.as_str();
    let mut words = pod.words().map(String::as_str).skip_while(|word| *word == RUNNER);
    let program = words.next().unwrap_or(if component == ComponentName::Etcd { name } else { "" });

    if program.trim_prefix("/usr/local/bin/") == name {
        return Ok(words.collect());
    }

    // Source: Go's `exec.LookPath`, which the runtime calls.
    let reason = if program.contains('/') {
        format!("stat {program}: no such file or directory")
    } else {
        "executable file not found in $PATH".to_owned()
    };
    Err(no_process(format!("exec: {program:?}: {reason}")))
}
