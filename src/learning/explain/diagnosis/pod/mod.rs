//! Examines a Pod, in the order in which it comes to life.
//!
//! | file | the Pod… |
//! |---|---|
//! | `unscheduled`, with `obstacle`, `shortage`, `neighbours`, `fit_remedies` | has no node |
//! | `contact` | is on a node whose kubelet does not look after it |
//! | `sandbox` | waits for its volumes or its network |
//! | `references` | names a ConfigMap, a Secret or a key that does not exist |
//! | `container` | has containers, each of which is handed to one of the following |
//! | `image`, `creation`, `command` | has one that cannot be pulled, created or started |
//! | `own_image` | has one whose image was not pushed, or was pushed again |
//! | `init`, `dependency` | has one that waits, or needs a server that does not answer |
//! | `crash`, with `variation`, `memory`, `line_break` | has one that has ended |
//! | `probe`, with `probe_failure`, `metrics_server` | has one whose probe fails |
//! | `complaint`, with `variables`, `files`, `login` | has one whose program reports an error |
//! | `cpu` | has one that its CPU limit holds back |
//! | `data` | has one whose claim does not keep its data |
//! | `running`, with `calls` | has containers that all run |
//! | `terminating`, `ended` | is on its way out, or has ended for good |
//!
//! `site` is what the node knows of the Pod, and `settings` what a container is told. What a container would do is not guessed but tried:
//! `rehearsal` runs it in a copy of its machine, and `attempt` probes it there. `guess` says where a finding may not hold for the
//! real image.

mod attempt;
mod calls;
mod command;
mod complaint;
mod contact;
mod container;
mod cpu;
mod crash;
mod creation;
mod data;
mod dependency;
mod ended;
mod files;
mod fit_remedies;
mod guess;
mod image;
mod init;
mod line_break;
mod login;
mod memory;
mod metrics_server;
mod neighbours;
mod obstacle;
mod own_image;
mod probe;
mod probe_failure;
mod references;
mod rehearsal;
mod running;
mod sandbox;
mod settings;
mod shortage;
mod site;
mod sub_path;
mod terminating;
#[cfg(test)]
mod tests;
mod unscheduled;
mod variables;
mod variation;

use podlab_cluster::{Cluster, ComponentName};
use podlab_machine::runtime::stand_in;
use podlab_model::{Meta, Pod};

use super::Health;
use super::any_object::GeneralFinding;
use super::subject::Subject;
use super::verdict::Verdict;
pub(super) use complaint::{at_setting, of_server, or_at_setting, with_listener, with_neighbour};
pub(super) use cpu::{is_too_slow, throttled_in};
pub(super) use guess::guess_in;
pub use guess::{Aspect, Guess, is_handler_assumed};
pub(super) use running::forbidden_request;
pub(super) use running::with_trouble_of;
use site::Site;
pub(super) use site::is_alarm;
pub use terminating::handle_signal;

pub(super) fn examine(cluster: &Cluster, pod: &Pod) -> Verdict {
    if pod.metadata.is_terminating() {
        return terminating::examine(cluster, pod);
    }
    if pod.is_terminal() {
        return ended::examine(cluster, pod);
    }
    if pod.node_name().is_empty() {
        return unscheduled::examine(cluster, pod);
    }
    if let Some(verdict) = contact::lost(cluster, pod) {
        return verdict;
    }
    let Some(site) = Site::find(cluster, pod) else { return contact::not_taken_up(cluster, pod) };

    let verdict = ended::by_kubelet(site)
        .or_else(|| sandbox::examine(site))
        .or_else(|| container::first_problem(site))
        .unwrap_or_else(|| running::examine(site));
    let verdict = own_image::with_old_images(site, verdict).note_if(stand_in_note(cluster, pod));
    let verdict = verdict.note_if(data::missed_claim(site)).note_if(data::left_on_node(site));
    let verdict = guess::with_limit_met(site, verdict);
    match component_in(site) {
        // Its spec is a file on the node, so no change through the API helps.
        Some(component) if verdict.health == Health::Unwell => {
            Verdict { remedies: Vec::new(), ..verdict }.because_of(component)
        }
        _ => verdict,
    }
}

/// Whether only stand-ins run in a Pod, in place of images that podlab does not know.
pub(super) fn is_stand_in(cluster: &Cluster, pod: &Pod) -> bool {
    let mut members = Site::find(cluster, pod).into_iter().flat_map(Site::members);
    members.all(|member| member.current().is_some_and(stand_in::runs_in))
}

/// The images of a Pod that podlab does not know, and for which stand-ins run.
#[must_use]
pub fn stand_in_images(cluster: &Cluster, pod: &Pod) -> Vec<String> {
    let members = Site::find(cluster, pod).into_iter().flat_map(Site::members);
    let containers = members.filter_map(|member| member.current());
    containers.filter(|it| stand_in::runs_in(it)).map(|it| it.config.image.to_string()).collect()
}

fn stand_in_note(cluster: &Cluster, pod: &Pod) -> Option<GeneralFinding> {
    Some(GeneralFinding::StandIn { image: stand_in_images(cluster, pod).into_iter().next()? })
}

/// The component of the control plane that a static Pod runs.
fn component_in(site: Site<'_>) -> Option<Subject> {
    let name = &site.pod.spec.containers.first().filter(|_| site.is_static())?.name;
    let component = ComponentName::ALL.into_iter().find(|it| it.as_str() == name)?;
    Some(Subject::Component { component, node: Some(site.node.name.clone()) })
}

/// The environment of a container's latest instance, with what its image sets.
pub(super) fn variables_of(
    cluster: &Cluster,
    pod: &Pod,
    container: &str,
) -> Option<Vec<(String, String)>> {
    let member =
        Site::find(cluster, pod)?.members().find(|member| member.spec.name == container)?;
    Some(
        member
            .current()?
            .env
            .iter()
            .map(|(name, value)| (name.to_string(), value.to_string()))
            .collect(),
    )
}
