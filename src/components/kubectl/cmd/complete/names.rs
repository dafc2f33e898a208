//! The completions that come from the API and from the kubeconfig.

use std::sync::Arc;

use podlab_engine::Sort;
use podlab_model::core::Service;
use podlab_model::{Kind, Pod};

use crate::cmd::ports;
use crate::cmd::{containers, target_pods};
use crate::commands::CommandSpec;
use crate::completion::{self, Arguments};
use crate::failure::Failure;
use crate::kubeconfig::Source;
use crate::kubeconfig::document::Section;
use crate::resources;
use crate::session::Session;

/// What can stand for a Pod. Source: `doPodResourceCompletion`.
const WITH_PODS: [Kind; 8] = [
    Kind::DaemonSet,
    Kind::Deployment,
    Kind::Pod,
    Kind::Job,
    Kind::ReplicaSet,
    Kind::ReplicationController,
    Kind::Service,
    Kind::StatefulSet,
];

pub(super) fn of_kind(session: &mut Session<'_>, kind: Kind) -> Result<Vec<String>, Failure> {
    let namespace = if kind.is_namespaced() { session.namespace() } else { "".into() };
    let list = session.list(kind, &namespace, "", "")?;
    Ok(list.items.iter().map(|object| object.name().to_owned()).collect())
}

/// The contexts, clusters or users of the kubeconfig.
pub(super) fn of_section(session: &Session<'_>, section: Section) -> Vec<String> {
    let config = &session.defaults().kubeconfig;
    let mut names: Vec<String> = match (&config.source, section) {
        (Source::Files(Ok(files)), _) => files.merged.entries(section).keys().cloned().collect(),
        (_, Section::Contexts) => config.contexts.keys().cloned().collect(),
        (_, Section::Users) => config.users.keys().cloned().collect(),
        (_, Section::Clusters) => Vec::new(),
    };
    names.retain(|name| !name.is_empty());
    names
}

/// `NAME` or `TYPE/NAME`.
pub(super) fn pods(session: &mut Session<'_>, current: &str) -> Result<Vec<String>, Failure> {
    if let Some((type_, _)) = current.split_once('/') {
        return with_type(session, type_);
    }

    // Unlike the real kubectl, it offers the types only if no Pod fits, so that one key completes
    // the only Pod.
    let mut names = of_kind(session, Kind::Pod)?;
    if !names.iter().any(|name| name.starts_with(current)) {
        names.extend(WITH_PODS.iter().map(|kind| format!("{}/", kind.plural())));
    }
    Ok(names)
}

/// `POD:` or `NAMESPACE/POD:`, for `cp`.
pub(super) fn places(session: &mut Session<'_>, current: &str) -> Result<Vec<String>, Failure> {
    let (namespace, prefix) = match current.split_once('/') {
        // A local path.
        Some(("" | "." | "..", _)) => return Ok(Vec::new()),
        Some((namespace, _)) => (namespace.into(), format!("{namespace}/")),
        None => (session.namespace(), String::new()),
    };
    let pods = session.list(Kind::Pod, &namespace, "", "")?;
    let places = pods.items.iter().map(|pod| format!("{prefix}{}:", pod.name()));
    Ok(places.filter(|place| place.starts_with(current)).collect())
}

pub(super) fn containers(session: &mut Session<'_>, target: &str) -> Result<Vec<String>, Failure> {
    let pod = pod_of(session, target)?;
    Ok(pod.map(|pod| containers::in_log_order(&pod)).unwrap_or_default())
}

/// `LOCAL:REMOTE`, with the local port that has been typed.
pub(super) fn ports(
    session: &mut Session<'_>,
    target: &str,
    current: &str,
) -> Result<Vec<String>, Failure> {
    let key = target_pods::parse_key(session, target)?;
    let numbers: Vec<i32> = if key.kind == Kind::Service {
        let object = session.get(&key)?;
        let service = object.get::<Service>().expect("a Service was asked for");
        ports::service_ports(service).map(|port| port.port).collect()
    } else {
        let pod = pod_of(session, target)?;
        let declared = pod.iter().flat_map(|pod| ports::container_ports(pod));
        declared.map(|port| port.container_port).collect()
    };

    let local = current.split(':').next().filter(|_| !current.is_empty());
    let pairs = numbers.iter().map(|remote| match local {
        Some(local) => format!("{local}:{remote}"),
        None => format!("{remote}:{remote}"),
    });
    Ok(pairs.collect())
}

/// `TYPE NAME...` or `TYPE/NAME...`, behind the arguments that are `given`.
pub(super) fn objects(
    session: &mut Session<'_>,
    command: &CommandSpec,
    given: &[String],
    current: &str,
) -> Result<Vec<String>, Failure> {
    let kinds = match completion::arguments(command) {
        _ if command.path == "debug" => Kind::all().collect(),
        Arguments::Name(kind) if given.is_empty() => return of_kind(session, kind),
        Arguments::Objects(kinds) => kinds,
        Arguments::Name(_) | Arguments::Other => return Ok(Vec::new()),
    };

    let takes_several = !matches!(command.path, "rollout status" | "set image");
    let mut words = match (given, current.split_once('/')) {
        ([_, ..], _) if command.path == "explain" => Vec::new(),
        ([list, names @ ..], _) if !list.contains('/') && (names.is_empty() || takes_several) => {
            let mut all = Vec::new();
            for kind in resources::resolve_kinds(session, list)? {
                all.extend(of_kind(session, kind)?);
            }
            all
        }
        ([_, ..], _) if !takes_several => Vec::new(),
        (_, Some((type_, _))) => with_type(session, type_)?,
        ([], None) => types(session, kinds, current)?,
        (_, None) => types(session, kinds, "")?.into_iter().map(|type_| type_ + "/").collect(),
    };

    words.retain(|word| !given.contains(word));
    Ok(words)
}

/// The last of the types that have commas between them.
fn types(
    session: &mut Session<'_>,
    mut kinds: Vec<Kind>,
    current: &str,
) -> Result<Vec<String>, Failure> {
    // A verb for all built-in kinds takes custom ones too.
    let takes_any = kinds.len() == Kind::all().count();
    if takes_any {
        kinds.extend(session.custom_kinds()?);
    }

    let earlier = &current[..current.rfind(',').map_or(0, |comma| comma + 1)];
    let names = kinds
        .into_iter()
        .map(|kind| if takes_any { kind.group_resource() } else { kind.name().to_lowercase() });
    let mut words: Vec<String> = names.map(|name| format!("{earlier}{name}")).collect();
    words.stable_sort();
    Ok(words)
}

fn with_type(session: &mut Session<'_>, type_: &str) -> Result<Vec<String>, Failure> {
    let kind = resources::resolve_kind(session, type_)?;
    Ok(of_kind(session, kind)?.iter().map(|name| format!("{type_}/{name}")).collect())
}

fn pod_of(session: &mut Session<'_>, target: &str) -> Result<Option<Arc<Pod>>, Failure> {
    let key = target_pods::parse_key(session, target)?;
    let object = session.get(&key)?;
    Ok(target_pods::best(target_pods::for_object(session, &object, "attach to")?))
}
