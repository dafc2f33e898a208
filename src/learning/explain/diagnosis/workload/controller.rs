//! What keeps a controller from acting: the controller manager does not run, or the API refuses
//! its requests.

use podlab_apiserver::{Body, Verb};
use podlab_cluster::{Cluster, ComponentName};
use podlab_controllers::Rejection;
use podlab_controllers::pod_template::PodTemplate;
use podlab_engine::SimDuration;
use podlab_model::core::PodTemplateSpec;
use podlab_model::{Kind, Meta, Object, ObjectKey};

use crate::diagnosis::lookup::kubectl;
use crate::diagnosis::message::findings;
use crate::diagnosis::refusal::{self, Attempt};
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Change, Field, Health, Remedy, Subject};

findings! {
    enum Finding {
        "controller-absent" => Absent { object: ObjectKey },
        "controller-absent-for-now" => AbsentForNow {},
        "controller-cannot-create" => CannotCreate { object: ObjectKey, kind: String },
        "controller-refused" => Refused { verb: String, resource: String },
        "controller-backs-off" => BacksOff { object: ObjectKey, ago: SimDuration },
        "controller-wake" => Wake {},
    }
}

/// A work queue waits 5 ms after the first failure, and twice as long after each further one. After
/// this many, that is more than a minute.
const LONG_BACK_OFF_FAILURES: u32 = 15;

/// What a controller would create next.
#[derive(Default)]
pub(super) struct Wanted {
    /// At most one of each kind.
    pub(super) objects: Vec<Object>,
    /// How many of them are missing.
    pub(super) count: usize,
}

impl Wanted {
    pub(super) fn pods(owner: &Object, template: Option<&PodTemplateSpec>, count: usize) -> Self {
        let pod = template.map(|it| PodTemplate::new(it, owner.kind(), owner.meta()).pod());
        Self { objects: pod.into_iter().map(Object::from).collect(), count }
    }
}

pub(super) fn is_running(cluster: &Cluster) -> bool {
    cluster
        .components()
        .iter()
        .any(|state| state.component == ComponentName::KubeControllerManager && state.is_leader)
}

/// Adds to a symptom that no controller manager runs; `None` if one does.
pub(super) fn absent(cluster: &Cluster, object: &Object, symptom: &Verdict) -> Option<Verdict> {
    if is_running(cluster) {
        return None;
    }

    let manager =
        Subject::Component { component: ComponentName::KubeControllerManager, node: None };
    let verdict = unwell(symptom).then(object.key(), Finding::Absent { object: object.key() });
    Some(verdict.because_of(manager))
}

/// For a workload that is healthy only as long as nothing happens to it.
pub(super) fn with_warning(cluster: &Cluster, verdict: Verdict) -> Verdict {
    verdict.note_if((!is_running(cluster)).then_some(Finding::AbsentForNow {}))
}

pub(super) fn unwell(symptom: &Verdict) -> Verdict {
    Verdict { health: Health::Unwell, ..symptom.clone() }
}

/// The last refused request for an object, and how often it has failed in a row.
pub(super) fn rejection<'a>(cluster: &'a Cluster, key: &ObjectKey) -> Option<(&'a Rejection, u32)> {
    cluster.leading_manager()?.runners().iter().find_map(|runner| {
        let rejection = runner.rejection(key)?;
        let (_, failures) = runner.failing().find(|(failing, _)| *failing == key)?;
        Some((rejection, failures))
    })
}

/// Adds to a symptom why the controller does not act; `None` if nothing keeps it from that.
pub(super) fn obstacle(
    cluster: &Cluster,
    object: &Object,
    symptom: &Verdict,
    wanted: Wanted,
) -> Option<Verdict> {
    absent(cluster, object, symptom).or_else(|| refused(cluster, object, symptom, wanted))
}

fn refused(
    cluster: &Cluster,
    object: &Object,
    symptom: &Verdict,
    wanted: Wanted,
) -> Option<Verdict> {
    let key = object.key();
    let (rejection, failures) = rejection(cluster, &key)?;
    let mut request = rejection.request.clone();
    let is_creation = request.verb == Verb::Create;
    if let Some(body) =
        wanted.objects.into_iter().find(|it| is_creation && it.kind() == request.kind)
    {
        request.name = body.name().into();
        request.body = Body::Object(body);
    }

    let step = if is_creation {
        Finding::CannotCreate { object: key.clone(), kind: request.kind.name().to_owned() }
    } else {
        let verb = request.verb.as_str().to_owned();
        Finding::Refused { verb, resource: request.kind.group_resource() }
    };
    // The count of a Deployment's ReplicaSet only repeats that of the Deployment.
    let is_part = key.kind == Kind::ReplicaSet && object.meta().controller().is_some();
    let seen =
        if is_part { Verdict::unwell(step) } else { unwell(symptom).then(key.clone(), step) };
    let attempt = Attempt {
        request: &request,
        status: &rejection.status,
        at: rejection.at,
        sender: key.clone().into(),
        symptom: seen,
        template: (request.kind == Kind::Pod).then(|| Field::new(&key, "/spec/template")),
        count: wanted.count,
    };

    // Any change of the object makes its controller try again at once.
    let wake = format!("{} retried={failures} --overwrite", kubectl("annotate", &key));
    let is_asleep = failures >= LONG_BACK_OFF_FAILURES;
    let Some(mut verdict) = refusal::explain(cluster, &attempt) else {
        let ago = cluster.now().since(rejection.at);
        let verdict = symptom.clone().then(key.clone(), Finding::BacksOff { object: key, ago });
        return Some(if is_asleep {
            verdict.remedy(Remedy::commands(Finding::Wake {}, wake))
        } else {
            verdict
        });
    };

    let source = Field::new(&key, "/spec/template").source(cluster).object.to_string();
    for remedy in verdict.remedies.iter_mut().filter(|_| is_asleep) {
        // A change of the workload itself wakes the controller anyway.
        if let Some(Change::Commands(commands)) = &mut remedy.change
            && !commands.contains(&source)
        {
            *commands = format!("{commands}\n{wake}");
        }
    }
    Some(verdict)
}
