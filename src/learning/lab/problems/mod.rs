//! The one list of what is wrong with a cluster. Now, `podlab run` and `podlab check` only put it
//! into words.
//!
//! | module | its job |
//! |---|---|
//! | `sight` | what the list is made of |
//! | `grouping` `masters` | put the [symptoms](podlab_picture::symptom) of the picture under their causes |
//! | `severity` | how grave such a group is |
//! | `identity` | which problems have one cause |
//! | `doubt` | what podlab cannot know about a problem |

mod doubt;
mod grouping;
mod identity;
mod masters;
mod severity;
mod sight;

use std::borrow::Cow;

use podlab_cluster::{Cluster, is_system_namespace};
use podlab_engine::Sort;
use podlab_explain::diagnosis::{
    self, Culprit, Diagnosis, Guess, Health, Message, Overwritten, Place, Subject,
};
use podlab_import::as_written::Need;
use podlab_model::{Kind, Object, ObjectKey, text, yaml};
use podlab_picture::client::Loss;
use podlab_picture::symptom::Symptom;
use podlab_picture::{Options, Picture};
use podlab_scenario::Run;
use podlab_scenario::assumptions::{AssumedCall, assumed_calls};
use podlab_scenario::own_manifests::{OwnManifests, Rejection};

pub use doubt::{Doubt, is_outside};
pub use grouping::{Group, Member, client_of, object_of, pod_of};
pub use masters::own_stopped_parts;
pub use severity::Severity;
pub use sight::{Sight, is_silent, node_key};

/// A mistake in one of these does no harm until something needs the object.
const DORMANT_KINDS: [Kind; 9] = [
    Kind::PersistentVolume,
    Kind::StorageClass,
    Kind::IngressClass,
    Kind::NetworkPolicy,
    Kind::PodDisruptionBudget,
    Kind::ResourceQuota,
    Kind::LimitRange,
    Kind::RoleBinding,
    Kind::ClusterRoleBinding,
];

#[derive(Clone, Debug)]
pub struct Problem {
    pub severity: Severity,
    pub evidence: Evidence,
    /// A text that is the same for all problems that one change would cure. `None` while the cause
    /// is unknown.
    pub cause: Option<String>,
    /// Where the cause is written, if that is in the user's own manifests.
    pub place: Option<Place>,
    pub doubt: Option<Doubt>,
    /// The other problems that have its cause.
    pub alike: Vec<Problem>,
}

/// How podlab knows of a problem.
#[derive(Clone, Debug)]
pub enum Evidence {
    /// An object could not be applied.
    Rejected(Box<Rejection>),
    /// A manifest has lost an object or a value to a key that is written twice.
    Overwritten(Box<Overwritten>),
    /// The picture shows it.
    Seen(Box<Group>),
    /// *why* has found it in an object or a call that shows no symptom.
    Diagnosed(Box<Diagnosis>),
    /// It works here, and would fail on a real cluster or at the next shutdown.
    Risk(Box<Diagnosis>),
}

/// Everything that is wrong or under way, with each cause once. Rejected objects come first, and
/// then whatever makes requests fail.
#[must_use]
pub fn all(sight: &Sight<'_>) -> Vec<Problem> {
    let mut problems =
        Vec::from_iter(sight.own.into_iter().flat_map(|own| in_files(sight.cluster, own)));
    let calls = if sight.is_secret { Vec::new() } else { assumed_calls(sight.cluster) };

    for group in grouping::groups(sight) {
        if sight.own.is_some()
            && group.effects.is_empty()
            && group.head.diagnosis.as_ref().is_some_and(is_on_purpose)
        {
            continue;
        }
        add(sight, &mut problems, Problem::seen(sight, group, &calls));
    }
    if sight.examines_all {
        for problem in without_symptoms(sight, calls) {
            if !problems.iter().any(|known| known.accounts_for(sight, &problem)) {
                add(sight, &mut problems, problem);
            }
        }
    }

    problems.stable_sort_by_key(|problem| {
        (
            !matches!(problem.evidence, Evidence::Rejected(_)),
            problem.severity,
            problem.clients().next().is_none(),
            problem.place.is_none(),
            problem.place.as_ref().map(|place| (place.file.clone(), place.line)),
        )
    });
    problems
}

/// The list for a caller without a screen. It leaves out what is only under way.
#[must_use]
pub fn in_cluster(cluster: &Cluster, own: Option<&OwnManifests>) -> Vec<Problem> {
    let mut options = Options::default();
    options.show.calls = crate::is_small(cluster);
    let picture = Picture::of(cluster, &options);

    let mut problems = all(&Sight {
        cluster,
        picture: &picture,
        recording: None,
        own,
        is_secret: false,
        examines_all: true,
    });
    problems.retain(|problem| problem.severity != Severity::Progress);
    problems
}

#[must_use]
pub fn in_run(run: &Run) -> Vec<Problem> {
    in_cluster(run.cluster(), run.scenario().own_manifests().map(|own| &**own))
}

fn add(sight: &Sight<'_>, problems: &mut Vec<Problem>, problem: Problem) {
    match problems.iter_mut().find(|known| known.shares_cause_with(sight, &problem)) {
        Some(known) => {
            known.severity = known.severity.min(problem.severity);
            known.alike.push(problem);
        }
        None => problems.push(problem),
    }
}

fn in_files(cluster: &Cluster, own: &OwnManifests) -> Vec<Problem> {
    // A file that was not YAML has no object by which to tell that it has been applied.
    let is_corrected = |rejection: &Rejection| {
        rejection.object.is_null()
            && own.is_edited(cluster, &rejection.place.file)
            && is_yaml(cluster, &rejection.place.file)
    };
    let open = own
        .rejections()
        .iter()
        .filter(|rejection| !rejection.is_resolved(cluster) && !is_corrected(rejection));
    let mut problems = Vec::from_iter(open.map(|rejection| Problem::rejected(rejection.clone())));

    // A rejection has slips of its own, which may be these.
    let is_rejected =
        |file: &str| own.rejections().iter().any(|rejection| rejection.place.file == file);
    for lost in own
        .overwritten
        .iter()
        .filter(|lost| !is_rejected(&lost.slip.file) && !own.is_edited(cluster, &lost.slip.file))
    {
        let severity = if lost.object.is_some() { Severity::Error } else { Severity::Warning };
        let place = Place { file: lost.slip.file.clone(), line: lost.slip.line };
        problems.push(Problem {
            cause: Some(format!("{:?}", lost.slip.finding)),
            place: Some(place),
            ..Problem::new(severity, Evidence::Overwritten(Box::new(lost.clone())))
        });
    }
    problems
}

fn is_yaml(cluster: &Cluster, file: &str) -> bool {
    let bytes = cluster.workstation().read_file(file);
    bytes.is_some_and(|bytes| yaml::read(file, &text::decode_lossy(&bytes)).is_ok())
}

/// What *why* finds in all objects and assumed calls, the most direct first.
fn without_symptoms(sight: &Sight<'_>, calls: Vec<AssumedCall>) -> Vec<Problem> {
    let cluster = sight.cluster;
    // The picture knows what machines and the system's workloads are doing.
    let is_wanted =
        |object: &Object| object.kind() != Kind::Node && !is_system_namespace(object.namespace());
    let mut found = diagnosis::unwell_objects(cluster, &is_wanted);
    found.retain(|(diagnosis, _)| !is_on_purpose(diagnosis));
    found.stable_sort_by_key(|(diagnosis, _)| diagnosis.links.len());
    let mut problems = Vec::from_iter(
        found
            .into_iter()
            .map(|(diagnosis, guess)| Problem::diagnosed(cluster, sight.own, diagnosis, guess)),
    );

    for call in calls.into_iter().filter(|call| call.is_on) {
        let diagnosis = diagnosis::diagnose(cluster, &call.request());
        if diagnosis.health == Health::Unwell {
            problems.push(
                Problem::diagnosed(cluster, sight.own, diagnosis, None)
                    .doubting(Some(Doubt::Call(Box::new(call)))),
            );
        }
    }

    for risk in sight.own.into_iter().flat_map(|_| diagnosis::risks(cluster)) {
        let severity = if risk.is_certain { Severity::Error } else { Severity::Warning };
        problems.push(
            Problem::new(severity, Evidence::Risk(Box::new(risk.diagnosis)))
                .traced(cluster, sight.own),
        );
    }
    problems
}

/// Whether a workload has been told to run nothing. A Service without Pods is a problem all the same.
fn is_on_purpose(diagnosis: &Diagnosis) -> bool {
    let Some(Culprit::Field(field)) = diagnosis.root.as_ref().map(|root| &root.culprit) else {
        return false;
    };
    let is_idle =
        field.pointer == "/spec/replicas" && diagnosis.symptom().finding.id == "workload-zero";
    (is_idle || matches!(&*field.pointer, "/spec/suspend" | "/spec/paused"))
        && diagnosis.symptom().subject.key() == Some(&field.object)
}

impl Problem {
    fn new(severity: Severity, evidence: Evidence) -> Self {
        Self { severity, evidence, cause: None, place: None, doubt: None, alike: Vec::new() }
    }

    fn rejected(rejection: Rejection) -> Self {
        let (cause, place) =
            (format!("{} {}", rejection.place, rejection.name()), rejection.place.clone());
        Self {
            cause: Some(cause),
            place: Some(place),
            ..Self::new(Severity::Error, Evidence::Rejected(Box::new(rejection)))
        }
    }

    /// Judges one diagnosis as the list would.
    #[must_use]
    pub fn diagnosed(
        cluster: &Cluster,
        own: Option<&OwnManifests>,
        diagnosis: Diagnosis,
        guess: Option<Guess>,
    ) -> Self {
        let doubt = own.and_then(|own| Doubt::about(cluster, own, &diagnosis, guess));
        let is_dormant =
            diagnosis.symptom().subject.key().is_some_and(|key| DORMANT_KINDS.contains(&key.kind));
        // The controller serves a certificate of its own, so requests still arrive.
        let is_about_certificate = own.is_some()
            && diagnosis.cause().finding.id.starts_with("tls-")
            && diagnosis.symptom().subject.key().is_some_and(|key| key.kind == Kind::Ingress);
        Self::new(
            if is_dormant || is_about_certificate { Severity::Warning } else { Severity::Error },
            Evidence::Diagnosed(Box::new(diagnosis)),
        )
        .traced(cluster, own)
        .doubting(doubt)
    }

    fn seen(sight: &Sight<'_>, group: Group, calls: &[AssumedCall]) -> Self {
        let Member { symptom, diagnosis, guess } = &group.head;
        let call = calls
            .iter()
            .find(|call| rests_on(sight, &group.head, call))
            .map(|call| Doubt::Call(Box::new(call.clone())));
        let doubt = sight
            .own
            .zip(diagnosis.as_ref())
            .and_then(|(own, found)| Doubt::about(sight.cluster, own, found, guess.clone()));

        let is_assumed = matches!(symptom, Symptom::Losing { loss: Loss::AssumedCall, .. });
        let severity =
            group.severity(sight).max(if is_assumed { Severity::Warning } else { Severity::Error });
        Self::new(severity, Evidence::Seen(Box::new(group)))
            .traced(sight.cluster, sight.own)
            .doubting(call.or(doubt))
    }

    /// Takes its cause and its place from its diagnosis.
    fn traced(self, cluster: &Cluster, own: Option<&OwnManifests>) -> Self {
        let Some(found) = self.diagnosis().filter(|found| found.health == Health::Unwell) else {
            return self;
        };
        let place = own.and_then(|_| found.notes.iter().find_map(Message::place));
        Self { cause: Some(identity::of_diagnosis(cluster, found)), place, ..self }
    }

    /// With this doubt, which makes it a warning at most.
    #[must_use]
    pub fn doubting(self, doubt: Option<Doubt>) -> Self {
        let severity =
            if doubt.is_some() { self.severity.max(Severity::Warning) } else { self.severity };
        Self { severity, doubt, ..self }
    }

    /// What *why* has found while the list was made.
    #[must_use]
    pub fn diagnosis(&self) -> Option<&Diagnosis> {
        match &self.evidence {
            Evidence::Rejected(rejection) => rejection.diagnosis.as_ref(),
            Evidence::Overwritten(_) => None,
            Evidence::Seen(group) => group.head.diagnosis.as_ref(),
            Evidence::Diagnosed(found) | Evidence::Risk(found) => Some(found),
        }
    }

    /// The same, but for a symptom that is its own cause, such as a full quota, *why* is asked now.
    #[must_use]
    pub fn explanation(&self, cluster: &Cluster) -> Option<Cow<'_, Diagnosis>> {
        match (self.diagnosis(), &self.evidence) {
            (None, Evidence::Seen(_)) => {
                Some(Cow::Owned(diagnosis::diagnose(cluster, &self.subject(cluster)?)))
            }
            (found, _) => found.map(Cow::Borrowed),
        }
    }

    /// What has the problem. A workload speaks for its Pods. `None` for a mistake in a file.
    #[must_use]
    pub fn subject(&self, cluster: &Cluster) -> Option<Subject> {
        if let Some(Doubt::Call(call)) = &self.doubt {
            return Some(Subject::Object(call.workload.clone()));
        }
        match &self.evidence {
            Evidence::Rejected(_) | Evidence::Overwritten(_) => None,
            Evidence::Diagnosed(found) | Evidence::Risk(found) => {
                Some(found.symptom().subject.clone())
            }
            Evidence::Seen(group) => {
                let head = &group.head.symptom;
                if let Some(client) = client_of(head) {
                    let load = cluster.loads().iter().find(|load| load.spec.name == *client);
                    let route = load.and_then(|load| load.spec.route.clone());
                    return Some(route.map_or(Subject::Load(client.clone()), |route| {
                        route.ingress.unwrap_or(route.service).into()
                    }));
                }
                let key = match head {
                    Symptom::Call { pod, .. } => Some(pod.0.clone()),
                    _ => object_of(head),
                };
                match key {
                    Some(key) => Some(diagnosis::workload_of(cluster, &key).into()),
                    None => Some(Subject::Component {
                        component: masters::component_of(head),
                        node: None,
                    }),
                }
            }
        }
    }

    /// The names of the clients whose requests fail or are slow because of it.
    pub fn clients(&self) -> impl Iterator<Item = &std::sync::Arc<str>> {
        let groups = [self].into_iter().chain(&self.alike).filter_map(Self::group);
        groups.flat_map(Group::symptoms).filter_map(client_of)
    }

    #[must_use]
    pub fn group(&self) -> Option<&Group> {
        match &self.evidence {
            Evidence::Seen(group) => Some(group),
            _ => None,
        }
    }

    /// The object in which *why* has ended.
    #[must_use]
    pub fn root_object(&self) -> Option<ObjectKey> {
        let found = self.diagnosis().filter(|found| found.health == Health::Unwell)?;
        match &found.cause().subject {
            Subject::Object(key) => Some(key.clone()),
            Subject::Machine(name) => Some(node_key(name)),
            _ => None,
        }
    }

    fn shares_cause_with(&self, sight: &Sight<'_>, other: &Self) -> bool {
        if let Evidence::Rejected(rejection) = &self.evidence {
            let need = other.diagnosis().and_then(|found| Need::behind(found, sight.cluster));
            return need.is_some_and(|need| need.is_met_by(&rejection.object));
        }

        let namespace = |problem: &Self| problem.root_object().map(|key| key.namespace);
        let is_passing =
            self.severity == Severity::Progress || other.severity == Severity::Progress;
        !is_passing
            && self.cause.is_some()
            && self.cause == other.cause
            && namespace(self) == namespace(other)
    }

    /// Whether a problem without symptoms adds nothing to this one.
    fn accounts_for(&self, sight: &Sight<'_>, other: &Self) -> bool {
        let Evidence::Diagnosed(found) = &other.evidence else { return false };
        let groups = [self].into_iter().chain(&self.alike).filter_map(Self::group);
        let mut symptoms = groups.flat_map(Group::symptoms);

        // A Pod that is on its way explains no lasting problem, unless *why* ends there.
        let links = if self.severity == Severity::Progress {
            std::slice::from_ref(found.cause())
        } else {
            &found.links
        };
        symptoms.any(|symptom| {
            links.iter().any(|link| grouping::is_about(sight, symptom, &link.subject))
        })
    }
}

/// Whether a symptom is the failure of this call.
fn rests_on(sight: &Sight<'_>, member: &Member, call: &AssumedCall) -> bool {
    match &member.symptom {
        Symptom::Call { pod, service, .. } => {
            service.name == call.callee.service
                && sight.picture.workload(pod).is_some_and(|caller| caller.id.0 == call.workload)
        }
        Symptom::Losing { loss: Loss::AssumedCall, .. } => {
            let cause = |found: &Diagnosis| identity::of_diagnosis(sight.cluster, found);
            let own = diagnosis::diagnose(sight.cluster, &call.request());
            call.is_on
                && own.health == Health::Unwell
                && member.diagnosis.as_ref().is_some_and(|found| cause(found) == cause(&own))
        }
        _ => false,
    }
}
