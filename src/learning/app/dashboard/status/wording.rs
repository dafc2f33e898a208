//! A group of problems in words: what is wrong, what follows from it, and why.

use podlab_engine::{SimDuration, SimTime};
use podlab_explain::diagnosis::{Health, Subject as Asked};
use podlab_lab::recording::{Fact, Period, Subject};
use podlab_model::{Kind, ObjectKey};
use podlab_picture::Mark;
use podlab_picture::client::Client;
use podlab_picture::lane::{Lane, NodeState, Power};
use podlab_picture::pod::{Hindrance, PodCard};
use podlab_picture::problem::{Extent, Problem};
use podlab_picture::quota::Quota;
use podlab_picture::service::Gap;
use podlab_picture::workload::{Progress, Workload};

use super::grouping::{Group, client_of, object_of, pod_of};
use super::{Severity, StatusRow, masters, quotation};
use crate::dashboard::scene::{Scene, node_key};
use crate::dashboard::{chart, duration};
use crate::outcome::words::count;

/// Slow requests are described by those of this much time.
const LATENCY_WINDOW: SimDuration = SimDuration::from_secs(3);

/// The part of a row that is about the cause itself.
pub(super) struct Words {
    pub(super) severity: Severity,
    pub(super) fact: String,
    pub(super) detail: Option<String>,
}

pub(super) fn row(scene: &Scene<'_>, group: &Group) -> StatusRow {
    let head = &group.head.problem;
    let words = masters::words(scene, group).unwrap_or_else(|| words(scene, group));
    let effects = effects(scene, group);
    let severity = if effects.is_empty() { words.severity } else { Severity::Failure };
    let summary = match effects.is_empty() {
        true => words.fact.clone(),
        false => scene.context.sentence(
            "status-with-effects",
            &[("fact", &words.fact), ("effects", &list(scene, effects))],
        ),
    };

    let mut causes = Vec::from_iter(
        [head].into_iter().chain(&group.peers).flat_map(|problem| objects(scene, problem)),
    );
    let roots = match root_object(group) {
        _ if words.severity == Severity::Progress => Vec::new(),
        // A Pod fails because of its workload's template, and a quota because of a workload.
        Some(root) if !matches!(root.kind, Kind::Pod | Kind::ResourceQuota) => vec![root],
        _ if client_of(head).is_some() || matches!(head, Problem::Call { .. }) => Vec::new(),
        root => causes.iter().cloned().chain(root).collect(),
    };
    causes.extend(root_object(group).filter(|_| severity != Severity::Progress));
    let mut affected =
        Vec::from_iter(group.effects.iter().flat_map(|problem| objects(scene, problem)));
    affected.extend(stranded(scene, head).map(|workload| workload.id.0.clone()));
    let links = group.head.diagnosis.iter().flat_map(|found| &found.links);
    affected.extend(links.filter_map(|link| match &link.subject {
        Asked::Object(key) if key.kind == Kind::Service => Some(key.clone()),
        _ => None,
    }));
    if let Problem::Call { pod, .. } = head {
        affected.extend(scene.workload(pod).map(|workload| workload.id.0.clone()));
    }

    let all = [head].into_iter().chain(&group.peers).chain(&group.effects);
    StatusRow {
        severity,
        summary: scene.printable(&summary),
        fact: scene.printable(&words.fact),
        is_passing: words.severity == Severity::Progress,
        detail: words.detail.map(|detail| scene.printable(&detail)),
        quotation: quotation::of(scene, head),
        lanes: chart::lanes_of_problem(scene, head, &causes, &affected),
        clients: all.filter_map(client_of).cloned().collect(),
        causes,
        roots,
        affected,
    }
}

/// `a`, `a and b`, or `a, b and c`.
pub(super) fn list(scene: &Scene<'_>, mut items: Vec<String>) -> String {
    let last = items.pop().unwrap_or_default();
    if items.is_empty() {
        return last;
    }
    let rest = items.join(&scene.context.text("status-list-separator"));
    scene.context.sentence("status-list", &[("rest", &rest), ("last", &last)])
}

/// The objects that a user would select in order to learn about a problem.
fn objects(scene: &Scene<'_>, problem: &Problem) -> Vec<ObjectKey> {
    let service = match problem {
        Problem::Call { service, .. } => scene.service(service),
        _ => client_of(problem).and_then(|name| scene.service_of_client(name)),
    };
    if let Some(service) = service {
        return [&service.id].into_iter().chain(&service.picked).map(|id| id.0.clone()).collect();
    }

    let owner =
        pod_of(problem).and_then(|pod| scene.workload(pod)).map(|workload| workload.id.0.clone());
    object_of(problem).into_iter().chain(owner).collect()
}

/// Where *why* has ended, such as at a NetworkPolicy or a machine.
fn root_object(group: &Group) -> Option<ObjectKey> {
    let found = group.head.diagnosis.as_ref().filter(|found| found.health == Health::Unwell)?;
    match &found.cause().subject {
        Asked::Object(key) => Some(key.clone()),
        Asked::Machine(name) => Some(node_key(name)),
        _ => None,
    }
}

/// The workloads with a Pod on the machine that has this problem, if that is off or cut off.
fn stranded<'s>(scene: &'s Scene<'_>, problem: &Problem) -> impl Iterator<Item = &'s Workload> {
    let node =
        object_of(problem).filter(|key| key.kind == Kind::Node && scene.is_silent(&key.name));
    let bands = scene.picture.bands.iter().filter(|band| !band.is_system);
    bands.flat_map(|band| band.workloads()).filter(move |workload| {
        let is_there = |pod: &PodCard| {
            !pod.has_ended && pod.node.as_ref() == node.as_ref().map(|key| &key.name)
        };
        node.is_some() && workload.pods.iter().any(is_there)
    })
}

/// The first sentence of the cause that *why* has found.
fn cause(scene: &Scene<'_>, group: &Group) -> Option<String> {
    let found = group.head.diagnosis.as_ref().filter(|found| found.health != Health::Healthy)?;
    let text = scene.context.locale.finding(&found.cause().finding).replace('`', "");
    let end = [". ", "。"].iter().filter_map(|stop| text.find(stop)).min().unwrap_or(text.len());
    Some(text[..end].trim_end_matches('.').to_owned())
}

fn is_unwell(group: &Group) -> bool {
    group.head.diagnosis.as_ref().is_some_and(|found| found.health == Health::Unwell)
}

fn words(scene: &Scene<'_>, group: &Group) -> Words {
    let (context, head) = (&scene.context, &group.head.problem);
    let key = object_of(head);
    let named = |id| context.sentence(id, &[("name", key.as_ref().map_or("", |key| &key.name))]);
    let explained = |severity, fact| Words { severity, fact, detail: cause(scene, group) };

    if let Some((workload, pod)) =
        pod_of(head).and_then(|pod| scene.workload(pod).zip(scene.pod(pod)))
    {
        return of_pod(scene, group, workload, pod);
    }
    if let Some(lane) = key.as_ref().and_then(|key| scene.lane(key)) {
        return of_node(scene, group, lane);
    }
    match head {
        Problem::Claim { claim } => match scene
            .claim(claim)
            .and_then(|claim| claim.status.as_deref())
        {
            Some("Terminating") => explained(Severity::Warning, named("status-claim-terminating")),
            Some("Lost") => explained(Severity::Failure, named("status-claim-lost")),
            _ => explained(Severity::Failure, named("status-claim-full")),
        },
        Problem::QuotaFull { quota } => {
            let meters = scene.quota(quota).into_iter().flat_map(|quota| &quota.meters);
            let full = meters.filter(|meter| meter.used.milli >= meter.hard.milli.max(1));
            let uses = full
                .map(|meter| format!("{} {}/{}", meter.resource, meter.used.text, meter.hard.text));
            let values = [("name", &*quota.name), ("uses", &list(scene, uses.collect()))];
            let is_exceeded = scene.quota(quota).is_some_and(Quota::is_exceeded);
            let id = if is_exceeded { "status-quota-exceeded" } else { "status-quota-full" };
            Words {
                severity: Severity::Warning,
                fact: context.sentence(id, &values),
                detail: is_exceeded.then(|| context.sentence("status-quota-exceeded-why", &[])),
            }
        }
        // Only a master has no lane.
        Problem::NodeNotReady { .. } => {
            explained(Severity::Warning, named("status-node-not-ready"))
        }
        // The picture only counts the Pods of the system's workloads.
        Problem::Lacking { workload, missing } if scene.workload(workload).is_none() => {
            let values = [("name", (*workload.name).into()), ("count", (*missing).into())];
            let fact = context.locale.with("status-system-unready", &values);
            match is_unwell(group) {
                true => explained(Severity::Failure, fact),
                false => Words { severity: Severity::Progress, fact, detail: None },
            }
        }
        Problem::Denied { workload, .. } | Problem::Lacking { workload, .. } => {
            let missing = scene.workload(workload).map_or(0, |workload| workload.missing);
            let fact = context.locale.with(
                "status-lacking",
                &[("name", (*workload.name).into()), ("count", missing.into())],
            );
            let is_brief = matches!(head, Problem::Lacking { .. }) && !is_unwell(group);
            explained(if is_brief { Severity::Progress } else { Severity::Failure }, fact)
        }
        Problem::JobFailed { .. } => explained(Severity::Failure, named("status-job-failed")),
        Problem::Held { .. } => explained(Severity::Warning, named("status-namespace-held")),
        Problem::Unlisted { namespace, pods } => {
            let values = [("name", (*namespace.name).into()), ("count", (*pods).into())];
            explained(Severity::Warning, context.locale.with("status-unlisted", &values))
        }
        Problem::LeadsNowhere { .. } => explained(Severity::Failure, named("status-no-endpoints")),
        Problem::Misrouted { service } => {
            let is_missing =
                scene.service(service).is_some_and(|service| service.gap == Some(Gap::Missing));
            explained(
                Severity::Failure,
                named(if is_missing { "status-no-service" } else { "status-misrouted" }),
            )
        }
        Problem::Call { .. } => explained(
            Severity::Failure,
            of_calls(scene, &Vec::from_iter([head].into_iter().chain(&group.peers))).join(" "),
        ),
        _ => of_clients(scene, group),
    }
}

fn of_node(scene: &Scene<'_>, group: &Group, lane: &Lane) -> Words {
    let (context, name) = (&scene.context, ("name", &*lane.node.name));
    let words =
        |severity, id, detail| Words { severity, fact: context.sentence(id, &[name]), detail };

    let id = match (&group.head.problem, lane.power, &lane.state) {
        (_, Power::Off, _) => "status-off",
        (_, Power::CutOff, _) => "status-cut-off",
        (Problem::Unnoticed { .. }, ..) => "status-no-kubelet",
        (.., NodeState::Cordoned) => return words(Severity::Warning, "status-cordoned", None),
        (.., NodeState::Pressure(condition)) => {
            let fact = context.sentence("status-pressure", &[name, ("condition", condition)]);
            return Words { severity: Severity::Failure, fact, detail: None };
        }
        _ if is_unwell(group) || scene.is_secret() => {
            return words(Severity::Failure, "status-node-not-ready", cause(scene, group));
        }
        _ => return words(Severity::Progress, "status-node-not-ready", None),
    };
    words(Severity::Failure, id, (!scene.is_secret()).then_some(what_follows(scene, lane)))
}

/// What Kubernetes knows about a node that sends no heartbeat, and what it does next.
fn what_follows(scene: &Scene<'_>, lane: &Lane) -> String {
    let context = &scene.context;
    if lane.state != NodeState::NotReady {
        return match scene.countdown(&lane.node) {
            Some(countdown) => {
                context.sentence("status-unnoticed-for", &[("countdown", &countdown.to_string())])
            }
            None => context.text("status-unnoticed"),
        };
    }

    let pods = || scene.picture.pods().filter(|pod| pod.node.as_ref() == Some(&lane.node.name));
    if let Some(seconds) =
        pods().filter_map(|pod| scene.timer(&pod.id)?.seconds_left(scene.now())).min()
    {
        return context.sentence(
            "status-node-evicts",
            &[("time", &duration(SimDuration::from_secs(seconds)))],
        );
    }
    let is_kept = |pod: &&PodCard| {
        pod.grace.is_some()
            && scene.workload(&pod.id).is_some_and(|it| it.id.kind == Kind::StatefulSet)
    };
    match pods().find(is_kept) {
        Some(pod) => context.sentence("status-node-keeps-pod", &[("pod", &pod.id.name)]),
        None => context.text("status-node-marked"),
    }
}

fn of_pod(scene: &Scene<'_>, group: &Group, workload: &Workload, pod: &PodCard) -> Words {
    let (context, head) = (&scene.context, &group.head.problem);
    let alike = 1 + group
        .peers
        .iter()
        .filter(|peer| std::mem::discriminant(*peer) == std::mem::discriminant(head))
        // The Pods of another revision may have another cause.
        .filter(|peer| {
            pod_of(peer).and_then(|id| scene.pod(id)).is_some_and(|other| other.set == pod.set)
        })
        .count();
    let who = match alike {
        1 => scene.short_name(&pod.id),
        _ => context
            .locale
            .with("status-pods", &[("name", (*workload.id.name).into()), ("count", alike.into())]),
    };
    let say = |id: &str, value: String| {
        context.locale.with(
            id,
            &[("name", who.clone().into()), ("count", alike.into()), ("value", value.into())],
        )
    };
    let failure = |fact| Words { severity: Severity::Failure, fact, detail: cause(scene, group) };
    let progress = |fact| Words { severity: Severity::Progress, fact, detail: None };

    match (head, pod.hindrance) {
        (Problem::Unscheduled { has_reasons: false, .. }, _)
            if group.head.diagnosis.is_some() && !is_unwell(group) =>
        {
            progress(say("status-pending", String::new()))
        }
        // The cause says that it is Pending.
        (Problem::Unscheduled { has_reasons: true, .. }, _) if is_unwell(group) => {
            failure(say("status-unschedulable", String::new()))
        }
        (Problem::Unscheduled { .. }, _) => failure(say("status-pending", String::new())),
        (Problem::Failing { .. }, Some(Hindrance::OutOfMemory(_))) => {
            failure(say("status-out-of-memory", String::new()))
        }
        (Problem::Failing { .. }, Some(Hindrance::Exited(code)))
            if !pod.has_ended && !pod.status.contains("ImagePull") =>
        {
            failure(say(
                if pod.restarts > 1 { "status-crash-loop" } else { "status-exited" },
                code.to_string(),
            ))
        }
        (Problem::Failing { status, .. }, _) => failure(say("status-failing", status.clone())),
        (Problem::Unstable { .. }, _) => {
            let values =
                [("name", scene.short_name(&pod.id).into()), ("count", pod.restarts.into())];
            Words {
                severity: Severity::Warning,
                fact: context.locale.with("status-unstable", &values),
                detail: None,
            }
        }
        (Problem::Terminating { .. }, Some(Hindrance::Finalizer)) => {
            Words { severity: Severity::Warning, ..failure(say("status-finalizer", String::new())) }
        }
        (Problem::Unready { .. }, _) if is_unwell(group) || pod.mark == Mark::Unknown => {
            failure(say("status-unready", String::new()))
        }
        _ if workload.sets.len() > 1 && alike <= group.peers.len() => {
            progress(context.sentence("status-rolling-out", &[("name", &workload.id.name)]))
        }
        (Problem::Terminating { .. }, _) if alike == 1 => progress(shutdown(scene, pod)),
        (Problem::Terminating { .. }, _) => progress(say("status-terminating", String::new())),
        _ => progress(say("status-starting", String::new())),
    }
}

/// How far the shutdown of a Pod has come.
fn shutdown(scene: &Scene<'_>, pod: &PodCard) -> String {
    let (context, name) = (&scene.context, scene.short_name(&pod.id));
    let name = ("name", name.as_str());
    let lane = scene.lane_of(&Subject::Pod(pod.id.0.clone())).filter(|_| !scene.is_secret());
    let from = pod.grace.as_ref().map_or(scene.now(), |grace| grace.from);
    let lines = scene.recording().map_or(&[][..], |it| it.lines_in(scene.period_since(from)));

    let stage = |fact: &Fact| match fact {
        Fact::PreStop {} => Some(context.sentence("status-pre-stop", &[name])),
        Fact::SignalLost { signal, is_assumed: true, .. } => {
            Some(context.sentence("status-signal-assumed", &[name, ("signal", signal)]))
        }
        Fact::SignalLost { signal, command, .. } => Some(
            context
                .sentence("status-signal-lost", &[name, ("signal", signal), ("command", command)]),
        ),
        Fact::SignalIgnored { signal, .. } => {
            Some(context.sentence("status-signal-ignored", &[name, ("signal", signal)]))
        }
        Fact::SignalWaits { signal, command, .. } => Some(
            context
                .sentence("status-signal-waits", &[name, ("signal", signal), ("command", command)]),
        ),
        Fact::Signalled { signal, .. } => {
            Some(context.sentence("status-signalled", &[name, ("signal", signal)]))
        }
        Fact::ExitedAtOnce { .. } | Fact::Exited { .. } | Fact::Killed { .. }
            if pod.containers.len() == 1 =>
        {
            Some(context.sentence("status-stopped", &[name]))
        }
        _ => None,
    };
    let latest = lines
        .iter()
        .rev()
        .filter(|line| Some(line.lane) == lane)
        .find_map(|line| stage(&line.fact));
    match latest {
        _ if pod.has_ended => context.sentence("status-stopped", &[name]),
        Some(text) => text,
        None => context
            .locale
            .with("status-terminating", &[("name", name.1.into()), ("count", 1.into())]),
    }
}

/// One clause for each Service that cannot be reached.
fn of_calls(scene: &Scene<'_>, problems: &[&Problem]) -> Vec<String> {
    let calls = problems.iter().filter_map(|problem| match problem {
        Problem::Call { pod, service, .. } => Some((service, scene.workload(pod)?)),
        _ => None,
    });
    let mut services = Vec::from_iter(calls.clone().map(|(service, _)| service));
    services.dedup();

    let clause = |service: &podlab_picture::Id| {
        let callers = calls
            .clone()
            .filter(|(called, _)| *called == service)
            .map(|(_, caller)| caller.id.name.to_string());
        scene.context.sentence(
            "status-call",
            &[("callers", &list(scene, callers.collect())), ("name", &service.name)],
        )
    };
    services.into_iter().map(clause).collect()
}

/// Requests that fail for a cause which is no other problem in the list.
fn of_clients(scene: &Scene<'_>, group: &Group) -> Words {
    let all = Vec::from_iter([&group.head.problem].into_iter().chain(&group.peers));
    let fact = list(scene, of_requests(scene, &all));
    let mut letters = fact.chars();
    let fact = letters.next().into_iter().flat_map(char::to_uppercase).chain(letters).collect();

    let has_cause = group.head.diagnosis.as_ref().is_some_and(|found| found.links.len() > 1);
    let (severity, detail) = match &group.head.problem {
        _ if scene.is_secret() => (Severity::Failure, None),
        Problem::Slow { .. } => (Severity::Warning, latency(scene, &all)),
        _ if has_cause => (Severity::Failure, cause(scene, group)),
        Problem::Losing { loss, .. } => (
            Severity::Failure,
            Some(
                scene
                    .context
                    .sentence("status-last-error", &[("error", &scene.look().loss(*loss))]),
            ),
        ),
        _ => (Severity::Warning, None),
    };
    Words { severity, fact, detail }
}

fn latency(scene: &Scene<'_>, problems: &[&Problem]) -> Option<String> {
    let recent = Period { from: scene.now().saturating_sub(LATENCY_WINDOW), to: SimTime::MAX }
        .within(scene.period_since(SimTime::ZERO));
    let slow =
        scene.recording()?.clients.iter().filter(|client| {
            problems.iter().any(|problem| client_of(problem) == Some(&client.name))
        });
    let millis = slow.filter_map(|client| client.latency_in(recent)).max()?;
    Some(scene.context.sentence("status-latency", &[("millis", &count(millis))]))
}

/// One clause for each way in which the clients of these problems fare.
fn of_requests(scene: &Scene<'_>, problems: &[&Problem]) -> Vec<String> {
    let id_of = |problem: &Problem| match problem {
        Problem::Losing { extent: Extent::All, .. } => Some("status-requests-fail"),
        Problem::Losing { .. } => Some("status-some-requests-fail"),
        Problem::Unanswered { .. } => Some("status-requests-wait"),
        Problem::Slow { .. } => Some("status-requests-slow"),
        _ => None,
    };
    let clause = |id: &'static str| {
        let names = problems
            .iter()
            .filter(|problem| id_of(problem) == Some(id))
            .filter_map(|problem| client_of(problem));
        let names = Vec::from_iter(names);
        let clients =
            Vec::from_iter(scene.picture.clients().filter(|client| names.contains(&&client.name)));
        (!clients.is_empty()).then(|| {
            scene.context.sentence(id, &[("targets", &list(scene, targets(scene, &clients)))])
        })
    };
    let ids = [
        "status-requests-fail",
        "status-some-requests-fail",
        "status-requests-wait",
        "status-requests-slow",
    ];
    ids.into_iter().filter_map(clause).collect()
}

/// A Service if all its clients are among these, and otherwise their paths.
fn targets(scene: &Scene<'_>, clients: &[&Client]) -> Vec<String> {
    let host = |client: &Client| {
        scene.service_of_client(&client.name).map_or(client.host.clone(), |it| it.id.name.clone())
    };
    let all = || scene.picture.clients();

    let mut targets = Vec::new();
    for client in clients {
        let own = host(client);
        let is_whole = all()
            .filter(|other| host(other) == own)
            .all(|other| clients.iter().any(|it| it.name == other.name));
        let has_twin = all().any(|other| {
            host(other) == own
                && other.path == client.path
                && !clients.iter().any(|it| it.name == other.name)
        });
        let target = match &*client.path {
            _ if is_whole => own.to_string(),
            path if has_twin => format!("{own}{path} ({})", client.name),
            path if all().all(|other| host(other) == own) => path.to_owned(),
            path => format!("{own}{path}"),
        };
        if !targets.contains(&target) {
            targets.push(target);
        }
    }
    targets
}

/// What users of the application notice of a problem.
fn effects(scene: &Scene<'_>, group: &Group) -> Vec<String> {
    let head = &group.head.problem;
    let is_usable = |pod: &PodCard| {
        pod.mark == Mark::Ready && pod.node.as_ref().is_none_or(|node| !scene.is_silent(node))
    };
    let cut_off = stranded(scene, head)
        .filter(|workload| workload.has_all_cards() && !workload.pods.iter().any(is_usable));
    let cut_off = Vec::from_iter(cut_off.map(|workload| &workload.id.name));

    // A Pod that is stopping may still serve, so its workload is left to the row of the new Pod.
    let suffering = [head]
        .into_iter()
        .chain(&group.effects)
        .filter(|problem| !matches!(problem, Problem::Terminating { .. }));
    let owners = suffering.filter_map(|problem| {
        scene.workload(&object_of(problem).filter(|key| key.kind != Kind::PersistentVolumeClaim)?)
    });
    let mut down = Vec::new();
    for workload in owners
        .filter(|workload| matches!(workload.progress, Progress::Ready { ready: 0, wanted: 1.. }))
    {
        if !down.contains(&&workload.id.name) && !cut_off.contains(&&workload.id.name) {
            down.push(&workload.id.name);
        }
    }

    let mut clauses = Vec::new();
    for (id, names) in [("status-unreachable", cut_off), ("status-no-ready-pod", down)] {
        if !names.is_empty() {
            let all = list(scene, names.iter().map(|name| name.to_string()).collect());
            clauses.push(
                scene
                    .context
                    .locale
                    .with(id, &[("names", all.into()), ("count", names.len().into())]),
            );
        }
    }

    let effects = Vec::from_iter(&group.effects);
    let requests = of_requests(scene, &effects);
    if clauses.is_empty() && requests.is_empty() {
        clauses = of_calls(scene, &effects);
    }
    clauses.extend(requests);
    if clauses.is_empty() {
        let waiting = group
            .effects
            .iter()
            .filter(|problem| matches!(problem, Problem::Unscheduled { .. }))
            .count();
        clauses.extend((waiting > 0).then(|| {
            scene.context.locale.with("status-pods-pending", &[("count", waiting.into())])
        }));
    }
    clauses
}
