//! What the picture of a session shows, and what it keeps secret at this step.

use podlab_engine::SimDuration;
use podlab_model::{Kind, Object, ObjectKey, Pod, Resource};
use podlab_picture::workload::Denial;
use podlab_picture::{Options, Picture, Show};
use podlab_scenario::Scenario;
use podlab_scenario::assessment::AssessmentKind;
use podlab_scenario::failure::{Cost, Target};
use podlab_scenario::markdown::Node;
use podlab_scenario::schedule::Deed;
use podlab_scenario::staging::{self, Detail, ObjectName, Staging};
use podlab_session::{Cluster, RolloutStatus, Session};

use super::echo;
use super::look::{Look, Vocabulary};
use crate::context::Context;
use crate::screen_name::ScreenName;
use crate::secrets;
use crate::topology_item::TopologyItem;

/// Among more Pods, those that the goal names are not looked for.
pub(crate) const PODS_MAX: usize = 200;

/// What the learner has chosen keeps its row. It does not grow, so a second click finds it again.
pub fn picture(
    context: &Context<'_>,
    session: &Session,
    options: &mut Options,
    chosen: Option<&TopologyItem>,
) -> Picture {
    if let Some(TopologyItem::Pod(key)) = chosen {
        options.kept.insert(0, key.clone());
        options.show.ruler |= key.kind == Kind::Pod;
    }
    if let Some(TopologyItem::Node(name)) = chosen {
        options.show.meters |= !options.symptoms_only
            && session.cluster().control_plane_nodes().iter().all(|master| master.name != *name);
    }
    let mut picture = match context.active {
        Some(active) => {
            let census = active.object_cache.census(active.session.cluster());
            Picture::of_lists(session.cluster(), &|kind| context.objects(kind), census, options)
        }
        None => Picture::of(session.cluster(), options),
    };
    if !options.symptoms_only {
        mark_blocked_rollouts(&mut picture, session.cluster());
    }
    picture
}

/// The picture shows a refusal only if a replica is missing. A rollout can lack its extra Pod.
fn mark_blocked_rollouts(picture: &mut Picture, cluster: &Cluster) {
    let groups = picture.bands.iter_mut().flat_map(|band| &mut band.groups);
    for workload in groups.flat_map(|group| &mut group.workloads) {
        if workload.id.kind == Kind::Deployment
            && workload.missing == 0
            && let Some(RolloutStatus::CreateFailed(message)) =
                cluster.rollout_status(&workload.id.0)
        {
            workload.denial = Some(Denial::of(&message));
        }
    }
}

/// Nothing is selected in it, and nothing has just changed.
pub fn look<'a>(context: &Context<'a>, session: &Session) -> Look<'a> {
    Look {
        symbols: context.symbols,
        locale: context.locale,
        vocabulary: Vocabulary::of(session.scenario()),
        motion: context.preferences().motion,
        zero: session.cluster_arrived_at(),
        chosen: None,
        changes: Vec::new(),
        countdowns: Vec::new(),
        has_headline: true,
        problem: None,
    }
}

pub fn options(context: &Context<'_>, session: &Session) -> Options {
    let lesson = session.lesson();
    let unstaged = Staging::default();
    let staging = Staging::of(session.scenario(), lesson.shown()).unwrap_or(&unstaged);
    let keys = |names: &[ObjectName]| names.iter().map(|name| name.0.clone()).collect();

    let is_exam = secrets::running_assessment(session) == Some(AssessmentKind::Exam);
    let subject = match &staging.subject {
        _ if is_exam => Vec::new(),
        Some(names) => keys(names),
        None => named_by_goal(context.objects(Kind::Pod), session.scenario(), lesson.shown()),
    };
    let show = match &staging.show {
        Some(details) => show_of(details),
        None => show_for(session.scenario().label("track").unwrap_or_default()),
    };

    // Unless the author has veiled it, any reason in the picture may answer the question.
    let veil = staging.veil.as_deref().filter(|_| secrets::is_veil_down(lesson));
    let hides_answer = veil.into_iter().flatten().any(|it| it.0.kind != Kind::Namespace);
    let is_guessing = lesson.shown_question().is_some() && !hides_answer;
    let symptoms_only = is_exam || is_guessing || secrets::is_puzzle(lesson);
    let veil = veil.map(keys).unwrap_or_default();
    let command = echo::last_command(context, session);
    let mut options = Options { subject, kept: Vec::new(), show, veil, symptoms_only, command };

    // The goal of a puzzle may name the culprit, which must not stand out.
    if staging.subject.is_none() && secrets::is_puzzle(lesson) {
        options.kept = std::mem::take(&mut options.subject);
    }
    if is_exam {
        turn_to_task(context, session, &mut options);
    }
    if context.active.is_some() && lesson.is_sandbox() {
        (options.show.overview, options.show.ruler) = (true, true);
        options.show.calls = podlab_lab::is_small(session.cluster());
    }
    turn_to_failure(context, session, &mut options);
    options
}

/// The tasks of an exam share a cluster. Beside one that names namespaces, the others are left out.
fn turn_to_task(context: &Context<'_>, session: &Session, options: &mut Options) {
    let steps = &session.scenario().spec().steps;
    let Some(task) = context.active.and_then(|active| steps.get(active.task)) else { return };
    let document = context.document(context.read(&task.say));
    let is_named = |key: &ObjectKey| {
        document.descendants().any(|node| matches!(node, Node::Code(code) if **code == *key.name))
    };

    let namespaces = context.objects(Kind::Namespace).iter().map(Object::key);
    let (named, others): (Vec<_>, Vec<_>) = namespaces.partition(is_named);
    if !named.is_empty() {
        options.kept.extend(named);
        options.veil.extend(others.into_iter().filter(|key| &*key.name != "kube-system"));
    }
}

/// Beside the status or the result of a failure, the picture is about its target.
fn turn_to_failure(context: &Context<'_>, session: &Session, options: &mut Options) {
    let lab = context.active.map(|active| &active.view.lab);
    let lab = lab.filter(|_| {
        context.front == ScreenName::Failures
            || shows_own_failure(context)
            || session.lesson().is_sandbox()
    });
    let Some(plan) = lab.and_then(|lab| lab.plan()) else { return };
    if secrets::hides_results(session) {
        return;
    }

    // In a lesson, the target needs the room.
    options.show.overview &= session.lesson().is_sandbox();
    options.kept.append(&mut options.subject);
    options.subject.extend(plan.site.focus());
    match plan.failure.target {
        Target::Master => options.show.control_plane |= !options.show.overview,
        _ => options.subject.extend(plan.target.clone()),
    }
    if options.show.overview {
        // A machine would open the system namespaces, whose Pods it runs.
        options.subject.retain(|key| key.kind != Kind::Node);
    }
    options.show.ruler |= plan.failure.cost == Cost::Stopping;
}

pub(crate) fn named_by_goal(pods: &[Object], scenario: &Scenario, step: usize) -> Vec<ObjectKey> {
    let pods = pods.iter().take_while(|_| pods.len() <= PODS_MAX);
    let named = pods.filter(|object| {
        Pod::of(object).is_some_and(|pod| staging::is_named_by_goal(scenario, step, pod))
    });
    named.map(Object::key).collect()
}

pub(crate) fn show_of(details: &[Detail]) -> Show {
    let has = |detail| details.contains(&detail);
    Show {
        ports: has(Detail::Ports),
        labels: has(Detail::Labels),
        meters: has(Detail::Meters),
        taints: has(Detail::Taints),
        zones: has(Detail::Zones),
        control_plane: has(Detail::ControlPlane),
        ruler: has(Detail::Ruler),
        dns: has(Detail::Dns),
        access: has(Detail::Access),
        uses: has(Detail::Uses),
        calls: has(Detail::Calls),
        overview: has(Detail::Overview),
    }
}

/// Each chapter looks at its own side of the cluster.
pub(crate) fn show_for(track: &str) -> Show {
    show_of(match track {
        "services" => &[Detail::Ports, Detail::Labels],
        "scheduling" => &[Detail::Meters, Detail::Taints, Detail::Zones],
        "storage" => &[Detail::Zones],
        "control-plane" => &[Detail::ControlPlane],
        "shutdown" => &[Detail::Ruler],
        _ => &[],
    })
}

/// The status stays this long after the result of the learner's failure has become final.
pub(crate) const LINGERING: SimDuration = SimDuration::from_secs(30);

/// Whether a lesson shows the status and the chart for a failure that the learner has injected.
pub(crate) fn shows_own_failure(context: &Context<'_>) -> bool {
    context.active.is_some_and(|active| {
        let (lab, session) = (&active.view.lab, &active.session);
        // The lesson's own commands are recorded too from then on, and some of them delete Pods.
        let is_injected = |item: &&podlab_lab::Item| {
            matches!(item.cue.deed, Deed::Fault(_)) || item.plan().is_some()
        };
        let is_recent = |item: &podlab_lab::Item| {
            item.closed_at().is_none_or(|at| session.now() < at + LINGERING)
        };
        !session.lesson().is_sandbox()
            && lab.live.actions().rfind(is_injected).is_some_and(is_recent)
    })
}
