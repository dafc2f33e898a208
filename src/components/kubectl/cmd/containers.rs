//! Choosing a Pod's container: by `-c`, by annotation or the first.
//!
//! Source: `kubectl/pkg/cmd/util/podcmd/podcmd.go`.

use podlab_model::{Meta, Pod, well_known};

use crate::failure::Failure;
use crate::session::Session;

/// The names of all containers, as errors list them: `a, b, setup (init)`.
fn all_names(pod: &Pod) -> String {
    let spec = &pod.spec;
    let mut names: Vec<String> =
        spec.containers.iter().map(|container| container.name.clone()).collect();
    names.extend(
        spec.ephemeral_containers
            .iter()
            .flatten()
            .map(|container| format!("{} (ephem)", container.name)),
    );
    names.extend(
        spec.init_containers.iter().flatten().map(|container| format!("{} (init)", container.name)),
    );
    names.join(", ")
}

fn exists(pod: &Pod, name: &str) -> bool {
    let spec = &pod.spec;
    spec.containers
        .iter()
        .chain(spec.init_containers.iter().flatten())
        .any(|container| container.name == name)
        || spec.ephemeral_containers.iter().flatten().any(|container| container.name == name)
}

/// The named container, or else the default one. Prints `Defaulted container` if there was a
/// choice, unless `is_quiet`.
///
/// # Errors
/// When there is no such container.
pub(crate) fn choose(
    session: &mut Session<'_>,
    pod: &Pod,
    wanted: Option<&str>,
    is_quiet: bool,
) -> Result<String, Failure> {
    if let Some(wanted) = wanted.filter(|wanted| !wanted.is_empty()).or_else(|| annotated(pod)) {
        if exists(pod, wanted) {
            return Ok(wanted.to_owned());
        }
        let name = pod.metadata.name();
        let all = all_names(pod);
        return Err(Failure::client(format!(
            "container {wanted} is not valid for pod {name} out of: {all}"
        )));
    }

    first(session, pod, is_quiet)
}

/// Like [`choose`], but an annotation that names no container is only worth a remark.
pub(super) fn choose_for_logs(
    session: &mut Session<'_>,
    pod: &Pod,
    wanted: Option<&str>,
    is_quiet: bool,
) -> Result<String, Failure> {
    match annotated(pod) {
        Some(name) if wanted.is_none() && !exists(pod, name) => {
            let pod_name = pod.metadata.name();
            session
                .err_line(&format!("Default container name {name:?} not found in pod {pod_name}"));
            first(session, pod, is_quiet)
        }
        _ => choose(session, pod, wanted, is_quiet),
    }
}

fn annotated(pod: &Pod) -> Option<&str> {
    pod.metadata
        .annotation(well_known::DEFAULT_CONTAINER_ANNOTATION)
        .filter(|name| !name.is_empty())
}

fn first(session: &mut Session<'_>, pod: &Pod, is_quiet: bool) -> Result<String, Failure> {
    let Some(first) = pod.spec.containers.first().map(|container| container.name.clone()) else {
        let name = pod.metadata.name();
        return Err(Failure::client(format!("pod {name} does not have any containers")));
    };
    if let Some(notice) = first_notice(pod).filter(|_| !is_quiet) {
        session.err_line(&notice);
    }
    Ok(first)
}

/// What [`choose`] prints unless it is quiet.
pub(super) fn default_notice(pod: &Pod, wanted: Option<&str>) -> Option<String> {
    first_notice(pod).filter(|_| wanted.is_none_or(str::is_empty) && annotated(pod).is_none())
}

fn first_notice(pod: &Pod) -> Option<String> {
    let first = &pod.spec.containers.first()?.name;
    let all = all_names(pod);
    all.contains(", ").then(|| format!("Defaulted container {first:?} out of: {all}"))
}

#[must_use]
pub(crate) fn has_tty(pod: &Pod, name: &str) -> bool {
    let spec = &pod.spec;
    spec.containers
        .iter()
        .chain(spec.init_containers.iter().flatten())
        .any(|container| container.name == name && container.tty == Some(true))
        || spec
            .ephemeral_containers
            .iter()
            .flatten()
            .any(|container| container.name == name && container.tty == Some(true))
}

/// The names of all containers in the order in which `--all-containers` takes them.
#[must_use]
pub(crate) fn in_log_order(pod: &Pod) -> Vec<String> {
    let spec = &pod.spec;
    let init = spec.init_containers.iter().flatten().map(|container| container.name.clone());
    let regular = spec.containers.iter().map(|container| container.name.clone());
    let ephemeral =
        spec.ephemeral_containers.iter().flatten().map(|container| container.name.clone());
    init.chain(regular).chain(ephemeral).collect()
}
