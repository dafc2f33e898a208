//! Explains the error of a program by what it has tried: the variable that was empty, the file that
//! it could not open, the request that the API refused, the database that turned it away.
//!
//! Its log only says where to look. A cause is named once the container, or the cluster, shows it.

use podlab_cluster::Cluster;
use podlab_cluster::trace::CallResult;
use podlab_machine::kernel::Container as Instance;
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod};
use serde_json::Value;

use super::login::{self, Party};
use super::site::{Member, Site, is_alarm};
use super::{calls, files, own_image, settings, sub_path, variables};
use crate::diagnosis::Health;
use crate::diagnosis::examine::examine;
use crate::diagnosis::lookup::{in_namespace, pod_key, pods_behind, read, workload_of};
use crate::diagnosis::message::findings;
use crate::diagnosis::subject::Subject;
use crate::diagnosis::verdict::{Because, Verdict};

findings! {
    enum ComplaintFinding {
        "neighbour-shares" => Shares { workload: ObjectKey, other: ObjectKey, object: ObjectKey },
        "program-lacks-argument" => NoArgument { container: String, program: String },
        "neighbour-job" => Job { workload: ObjectKey, other: ObjectKey },
        "neighbour-unwell" => Unwell { other: ObjectKey },
        "port-from-default" => DefaultPort { container: String, variable: String },
        "use-setting" => UseSetting { value: String },
    }
}

/// The errors are taken from so many of the last lines of a log.
const LAST_LINES: usize = 12;

/// What the container has said, or shown by a request, to be wrong.
pub(super) fn stated(member: Member<'_>, instance: &Instance, lines: &[&str]) -> Option<Verdict> {
    variables::named_in(member, instance, lines)
        .or_else(|| sub_path::missing(member))
        .or_else(|| variables::misspelt(member, instance))
        .or_else(|| {
            // A program that lacks a variable may fall back on a file that was never meant to be there.
            let file = files::named_in(member, instance, lines)?;
            let is_explained = !matches!(file.because, Because::Unknown);
            Some(variables::required(member, instance).filter(|_| !is_explained).unwrap_or(file))
        })
        .or_else(|| {
            // With an empty name in it, a request is another one than was meant.
            let refusal = calls::refused_by_api(member)?;
            Some(variables::required(member, instance).unwrap_or(refusal))
        })
}

/// What is wrong with a container that fails, although it has not pointed at it.
pub(super) fn suspected(
    member: Member<'_>,
    instance: &Instance,
    lines: &[&str],
) -> Option<Verdict> {
    turned_away(Party { member, instance }, lines)
        .or_else(|| variables::required(member, instance))
        .or_else(|| files::oddity(member, instance))
        .or_else(|| without_argument(member, instance))
}

/// A script that is started without arguments, reads one, and logs an empty word or its usage.
fn without_argument(member: Member<'_>, instance: &Instance) -> Option<Verdict> {
    let [program] = &instance.argv[..] else { return None };
    let script = settings::script_at(instance, program, false)?;
    let line = instance.log.lines().next_back()?.text.to_lowercase();

    let is_read = script.contains("$1") || script.contains("${1");
    let is_missed = ["''", "\"\"", "usage"].iter().any(|it| line.contains(it));
    let finding =
        ComplaintFinding::NoArgument { container: member.name(), program: program.to_string() };
    (is_read && is_missed).then(|| Verdict::unwell(finding).at_field(member.field("/args")))
}

/// The errors near the end of its log, the latest first.
pub(super) fn last_errors(instance: &Instance) -> Vec<&str> {
    let last = instance.log.lines().rev().take(LAST_LINES).map(|line| &*line.text);
    last.filter(|line| is_alarm(line)).collect()
}

/// Compares the container's settings with those of the databases that it has connected to.
fn turned_away(client: Party<'_>, lines: &[&str]) -> Option<Verdict> {
    let cluster = client.member.cluster();
    let contacts = calls::contacts(client.member.site)?.contacts.iter();
    let connected =
        contacts.filter(|it| it.path.is_none() && it.result(cluster.now()) == CallResult::Fine);

    connected.filter_map(|contact| contact.to).find_map(|address| {
        let pod = pods_behind(cluster, address.ip()).into_iter().next()?;
        let member = Site::find(cluster, &pod)?.members().find(|it| !it.slot.is_init())?;
        login::mismatch(client, Party { member, instance: member.current()? }, lines)
    })
}

/// Calls a function with a container of a Pod, if that has been started.
fn with_container<R>(
    cluster: &Cluster,
    key: &ObjectKey,
    container: Option<&str>,
    look: impl Fn(Member<'_>, &Instance) -> Option<R>,
) -> Option<R> {
    let pod = read::<Pod>(cluster, &key.namespace, &key.name)?;
    let members = Site::find(cluster, &pod)?.members();
    let mut wanted = members.filter(|it| container.is_none_or(|name| it.spec.name == name));
    wanted.find_map(|member| look(member, member.current()?))
}

/// The next step for a server that has answered with an error; `lines` are what it logged meanwhile.
pub(in crate::diagnosis) fn of_server(
    cluster: &Cluster,
    pod: &ObjectKey,
    container: &str,
    lines: &[&str],
) -> Option<Verdict> {
    with_container(cluster, pod, Some(container), |member, instance| {
        let failed = calls::failed(member.site);
        let mut own = failed.iter().filter(|call| call.is_of(member));
        stated(member, instance, lines)
            .or_else(|| own.next().map(calls::FailedCall::verdict))
            .or_else(|| suspected(member, instance, lines))
    })
}

/// For a server whose error has no other explanation: another workload of its namespace that is
/// unwell. It is blamed only if the two share an object, as a worker and its reader do, or if it is
/// a Job, which usually prepares something.
pub(in crate::diagnosis) fn with_neighbour(
    cluster: &Cluster,
    pod: &ObjectKey,
    verdict: Verdict,
) -> Verdict {
    let workload = workload_of(cluster, pod);
    let kinds = [Kind::Deployment, Kind::StatefulSet, Kind::CronJob, Kind::Job];
    let all = kinds.into_iter().flat_map(|kind| cluster.objects(kind));
    let mut others = all.filter(|it| {
        it.namespace() == &*pod.namespace
            && it.key() != workload
            && it.meta().controller().is_none()
    });
    let troubled = others.find_map(|other| Some((trouble_of(cluster, &other.key())?, other)));
    let Some((trouble, other)) = troubled else { return verdict };

    let words = |object: &Object| strings_in(&object.to_value()["spec"]);
    let (own, theirs) =
        (cluster.object(&workload).as_ref().map(words).unwrap_or_default(), words(&other));
    let shareable = [Kind::ConfigMap, Kind::PersistentVolumeClaim, Kind::Service, Kind::Secret];
    let shared = shareable.into_iter().find_map(|kind| {
        let keys = own.iter().filter(|word| theirs.contains(word));
        keys.map(|name| ObjectKey::new(kind, &*pod.namespace, name.as_str()))
            .find(|key| cluster.object(key).is_some())
    });

    let other = other.key();
    let link = match shared {
        Some(object) => ComplaintFinding::Shares { workload, other: other.clone(), object },
        None if other.kind == Kind::Job => ComplaintFinding::Job { workload, other: other.clone() },
        None => return verdict.note(ComplaintFinding::Unwell { other }),
    };
    let verdict = verdict.then(pod.clone(), link);
    match trouble {
        Trouble::Plain => verdict.because_of(Subject::Object(other)),
        Trouble::Logged(pod, cause) => verdict.followed_by(pod, *cause),
    }
}

enum Trouble {
    /// Its status shows it.
    Plain,
    /// This Pod is ready, but its log ends with an error, whose cause was found.
    Logged(ObjectKey, Box<Verdict>),
}

fn trouble_of(cluster: &Cluster, workload: &ObjectKey) -> Option<Trouble> {
    let mut pods =
        in_namespace::<Pod>(cluster, &workload.namespace).into_iter().map(|it| pod_key(&it));
    let pod = pods.find(|pod| workload_of(cluster, pod) == *workload);
    let is_unwell =
        |key: &ObjectKey| examine(cluster, &key.clone().into()).health == Health::Unwell;
    if is_unwell(workload) || pod.as_ref().is_some_and(is_unwell) {
        return Some(Trouble::Plain);
    }

    let pod = pod?;
    let cause = with_container(cluster, &pod, None, |member, instance| {
        let errors =
            Some(last_errors(instance)).filter(|it| !it.is_empty() && member.is_running())?;
        stated(member, instance, &errors).or_else(|| suspected(member, instance, &errors))
    })?;
    Some(Trouble::Logged(pod, Box::new(cause)))
}

/// The strings in a spec. All workloads of a team may have one pull secret, which links none.
fn strings_in(value: &Value) -> Vec<String> {
    match value {
        Value::String(text) => vec![text.clone()],
        Value::Array(items) => items.iter().flat_map(strings_in).collect(),
        Value::Object(fields) => {
            let linking = fields.iter().filter(|(name, _)| *name != "imagePullSecrets");
            linking.flat_map(|(_, value)| strings_in(value)).collect()
        }
        _ => Vec::new(),
    }
}

/// Adds to the verdict on a Pod that is asked on one port and listens on another, why it listens
/// there. If that is plainly a mistake, it takes the place of the root.
pub(in crate::diagnosis) fn with_listener(
    cluster: &Cluster,
    pod: &ObjectKey,
    (asked, open): (u16, u16),
    verdict: Verdict,
) -> Verdict {
    let with_source = |member: Member<'_>, instance: &Instance| {
        let unset = variables::unset_like(member, instance, &["PORT"]);
        let misspelt = variables::misspelt(member, instance).filter(|_| unset.is_some());
        let volumes = settings::volumes(member);
        let has_port = |it: &settings::Mounted<'_>| {
            it.files(member)
                .iter()
                .any(|file| settings::position_of(&file.value, &asked.to_string()).is_some())
        };
        let odd = files::oddity(member, instance).filter(|_| volumes.iter().any(has_port));
        if let Some(cause) = misspelt.or(odd) {
            return Some(verdict.clone().without_remedies().followed_by(pod.clone(), cause));
        }

        let port = open.to_string();
        if let Some(setting) = settings::naming(member, &port) {
            return Some(verdict.clone().or_at(cluster, &setting.field));
        }
        if let Some(line) = own_image::in_dockerfile_if_there(member, &port) {
            return Some(verdict.clone().note(line));
        }

        let variable = unset?;
        let dockerfile = own_image::in_dockerfile(member, &["ENV"], &variable);
        let note = ComplaintFinding::DefaultPort { container: member.name(), variable };
        Some(verdict.clone().note(note).or_at(cluster, &member.field("/env")).note_if(dockerfile))
    };
    with_container(cluster, pod, None, with_source).unwrap_or(verdict)
}

/// Ends a verdict at the setting from which a Pod has a wrong host, port or path.
pub(in crate::diagnosis) fn at_setting(
    cluster: &Cluster,
    pod: &ObjectKey,
    wrong: &str,
    right: Option<&str>,
    verdict: Verdict,
) -> Verdict {
    let rooted = with_container(cluster, pod, None, |member, _| {
        let setting = settings::naming(member, wrong)?;
        let Some(right) = right else { return Some(verdict.clone().at_field(setting.field)) };

        let mut value = setting.value.clone();
        let start = settings::position_of(&value, wrong)?;
        value.replace_range(start..start + wrong.len(), right);
        let remedy =
            setting.set(ComplaintFinding::UseSetting { value: right.to_owned() }, member, &value);
        Some(verdict.clone().without_remedies().at_field(setting.field).remedy(remedy))
    });
    rooted.unwrap_or(verdict)
}

/// Names the setting from which a Pod has a host, a port or a path as the other side of a verdict.
pub(in crate::diagnosis) fn or_at_setting(
    cluster: &Cluster,
    pod: &ObjectKey,
    word: &str,
    verdict: Verdict,
) -> Verdict {
    match with_container(cluster, pod, None, |member, _| settings::naming(member, word)) {
        Some(setting) => verdict.or_at(cluster, &setting.field),
        None => verdict,
    }
}
