//! A group of symptoms in words: what is wrong, what follows from it, and why.

use podlab_engine::{SimDuration, SimTime};
use podlab_explain::diagnosis::{Health, Subject as Asked};
use podlab_lab::problems::{Group, Problem, client_of, object_of, pod_of};
use podlab_lab::recording::{Fact, Period, Subject};
use podlab_model::{Kind, ObjectKey};
use podlab_picture::client::{Client, Loss};
use podlab_picture::lane::{Lane, NodeState, Power};
use podlab_picture::pod::{Hindrance, PodCard};
use podlab_picture::quota::Quota;
use podlab_picture::service::Gap;
use podlab_picture::symptom::{Extent, Symptom};
use podlab_picture::workload::Workload;

use super::{Severity, StatusRow, masters, quotation};
use crate::dashboard::scene::Scene;
use crate::dashboard::{chart, duration};
use crate::outcome::words::count;

/// Slow requests are described by those of this much time.
const LATENCY_WINDOW: SimDuration = SimDuration::from_secs(3);

/// The part of a row that is about the cause itself.
pub(super) struct Words {
    pub(super) fact: String,
    pub(super) detail: Option<String>,
}

pub(super) fn row(scene: &Scene<'_>, problem: &Problem, group: &Group) -> StatusRow {
    let (head, severity) = (&group.head.symptom, problem.severity);
    let words = masters::words(scene, group).unwrap_or_else(|| words(scene, group));
    let is_passing = is_passing(scene, group);

    let effects = effects(scene, group);
    let summary = match effects.is_empty() {
        true => words.fact.clone(),
        false => scene.context.sentence(
            "status-with-effects",
            &[("fact", &words.fact), ("effects", &list(scene, effects))],
        ),
    };

    let mut causes = Vec::from_iter(
        [head].into_iter().chain(&group.peers).flat_map(|symptom| objects(scene, symptom)),
    );
    let roots = match problem.root_object() {
        _ if is_passing => Vec::new(),
        // A Pod fails because of its workload's template, and a quota because of a workload.
        Some(root) if !matches!(root.kind, Kind::Pod | Kind::ResourceQuota) => vec![root],
        _ if client_of(head).is_some() || matches!(head, Symptom::Call { .. }) => Vec::new(),
        root => causes.iter().cloned().chain(root).collect(),
    };
    causes.extend(problem.root_object().filter(|_| severity != Severity::Progress));
    let mut affected =
        Vec::from_iter(group.effects.iter().flat_map(|symptom| objects(scene, symptom)));
    affected.extend(group.stranded(&scene.sight()).map(|workload| workload.id.0.clone()));
    let links = group.head.diagnosis.iter().flat_map(|found| &found.links);
    affected.extend(links.filter_map(|link| match &link.subject {
        Asked::Object(key) if key.kind == Kind::Service => Some(key.clone()),
        _ => None,
    }));
    if let Symptom::Call { pod, .. } = head {
        affected.extend(scene.workload(pod).map(|workload| workload.id.0.clone()));
    }

    StatusRow {
        severity,
        summary: scene.printable(&summary),
        fact: scene.printable(&words.fact),
        is_passing,
        detail: words.detail.map(|detail| scene.printable(&detail)),
        quotation: quotation::of(scene, head),
        lanes: chart::lanes_of_problem(scene, head, &causes, &affected),
        causes,
        roots,
        affected,
        ..StatusRow::default()
    }
}

/// `a`, `a and b`, or `a, b and c`.
pub(crate) fn list(scene: &Scene<'_>, mut items: Vec<String>) -> String {
    let last = items.pop().unwrap_or_default();
    if items.is_empty() {
        return last;
    }
    let rest = items.join(&scene.context.text("status-list-separator"));
    scene.context.sentence("status-list", &[("rest", &rest), ("last", &last)])
}

/// The objects that a user would select in order to learn about a symptom.
fn objects(scene: &Scene<'_>, symptom: &Symptom) -> Vec<ObjectKey> {
    let service = match symptom {
        Symptom::Call { service, .. } => scene.service(service),
        _ => client_of(symptom).and_then(|name| scene.service_of_client(name)),
    };
    if let Some(service) = service {
        return [&service.id].into_iter().chain(&service.picked).map(|id| id.0.clone()).collect();
    }

    let owner =
        pod_of(symptom).and_then(|pod| scene.workload(pod)).map(|workload| workload.id.0.clone());
    object_of(symptom).into_iter().chain(owner).collect()
}

/// The first sentence of the cause that *why* has found.
fn cause(scene: &Scene<'_>, group: &Group) -> Option<String> {
    let found = group.head.diagnosis.as_ref().filter(|found| found.health != Health::Healthy)?;
    Some(first_sentence(&scene.context.locale.finding(&found.cause().finding)))
}

/// Without its full stop.
pub(super) fn first_sentence(text: &str) -> String {
    let text = text.replace('`', "");
    let end = [". ", "。"].iter().filter_map(|stop| text.find(stop)).min().unwrap_or(text.len());
    text[..end].trim_end_matches('.').to_owned()
}

/// Whether its head is only a Pod or a machine that starts or stops.
fn is_passing(scene: &Scene<'_>, group: &Group) -> bool {
    group.own_severity(&scene.sight()) == Severity::Progress
}

fn words(scene: &Scene<'_>, group: &Group) -> Words {
    let (context, head) = (&scene.context, &group.head.symptom);
    let key = object_of(head);
    let named = |id| context.sentence(id, &[("name", key.as_ref().map_or("", |key| &key.name))]);
    let explained = |fact| Words { fact, detail: cause(scene, group) };

    if let Some((workload, pod)) =
        pod_of(head).and_then(|pod| scene.workload(pod).zip(scene.pod(pod)))
    {
        return of_pod(scene, group, workload, pod);
    }
    if let Some(lane) = key.as_ref().and_then(|key| scene.lane(key)) {
        return of_node(scene, group, lane);
    }
    match head {
        Symptom::Claim { claim } => {
            match scene.claim(claim).and_then(|claim| claim.status.as_deref()) {
                Some("Terminating") => explained(named("status-claim-terminating")),
                Some("Lost") => explained(named("status-claim-lost")),
                _ => explained(named("status-claim-full")),
            }
        }
        Symptom::QuotaFull { quota } => {
            let meters = scene.quota(quota).into_iter().flat_map(|quota| &quota.meters);
            let full = meters.filter(|meter| meter.used.milli >= meter.hard.milli.max(1));
            let uses = full
                .map(|meter| format!("{} {}/{}", meter.resource, meter.used.text, meter.hard.text));
            let values = [("name", &*quota.name), ("uses", &list(scene, uses.collect()))];
            let is_exceeded = scene.quota(quota).is_some_and(Quota::is_exceeded);
            let id = if is_exceeded { "status-quota-exceeded" } else { "status-quota-full" };
            Words {
                fact: context.sentence(id, &values),
                detail: is_exceeded.then(|| context.sentence("status-quota-exceeded-why", &[])),
            }
        }
        // Only a master has no lane.
        Symptom::NodeNotReady { .. } => explained(named("status-node-not-ready")),
        // The picture only counts the Pods of the system's workloads.
        Symptom::Lacking { workload, missing } if scene.workload(workload).is_none() => {
            let values = [("name", (*workload.name).into()), ("count", (*missing).into())];
            let fact = context.locale.with("status-system-unready", &values);
            match group.is_unwell() {
                true => explained(fact),
                false => Words { fact, detail: None },
            }
        }
        Symptom::Denied { workload, .. } | Symptom::Lacking { workload, .. } => {
            let missing = scene.workload(workload).map_or(0, |workload| workload.missing);
            let fact = context.locale.with(
                "status-lacking",
                &[("name", (*workload.name).into()), ("count", missing.into())],
            );
            explained(fact)
        }
        Symptom::JobFailed { .. } => explained(named("status-job-failed")),
        Symptom::Held { .. } => explained(named("status-namespace-held")),
        Symptom::Unlisted { namespace, pods } => {
            let values = [("name", (*namespace.name).into()), ("count", (*pods).into())];
            explained(context.locale.with("status-unlisted", &values))
        }
        Symptom::LeadsNowhere { .. } => explained(named("status-no-endpoints")),
        Symptom::Misrouted { service } => {
            let is_missing =
                scene.service(service).is_some_and(|service| service.gap == Some(Gap::Missing));
            explained(named(if is_missing { "status-no-service" } else { "status-misrouted" }))
        }
        Symptom::Call { .. } => explained(
            of_calls(scene, &Vec::from_iter([head].into_iter().chain(&group.peers))).join(" "),
        ),
        _ => of_clients(scene, group),
    }
}

fn of_node(scene: &Scene<'_>, group: &Group, lane: &Lane) -> Words {
    let (context, name) = (&scene.context, ("name", &*lane.node.name));
    let words = |id, detail| Words { fact: context.sentence(id, &[name]), detail };

    let id = match (&group.head.symptom, lane.power, &lane.state) {
        (_, Power::Off, _) => "status-off",
        (_, Power::CutOff, _) => "status-cut-off",
        (Symptom::Unnoticed { .. }, ..) => "status-no-kubelet",
        (.., NodeState::Cordoned) => return words("status-cordoned", None),
        (.., NodeState::Pressure(condition)) => {
            let fact = context.sentence("status-pressure", &[name, ("condition", condition)]);
            return Words { fact, detail: None };
        }
        _ if !is_passing(scene, group) => {
            return words("status-node-not-ready", cause(scene, group));
        }
        _ => return words("status-node-not-ready", None),
    };
    words(id, (!scene.is_secret()).then_some(what_follows(scene, lane)))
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
    let (context, head) = (&scene.context, &group.head.symptom);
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
    let failure = |fact| Words { fact, detail: cause(scene, group) };
    let progress = |fact| Words { fact, detail: None };

    match (head, pod.hindrance) {
        (Symptom::Unscheduled { .. }, _) if is_passing(scene, group) => {
            progress(say("status-pending", String::new()))
        }
        // The cause says that it is Pending.
        (Symptom::Unscheduled { has_reasons: true, .. }, _) if group.is_unwell() => {
            failure(say("status-unschedulable", String::new()))
        }
        (Symptom::Unscheduled { .. }, _) => failure(say("status-pending", String::new())),
        (Symptom::Failing { .. }, Some(Hindrance::OutOfMemory(_))) => {
            failure(say("status-out-of-memory", String::new()))
        }
        (Symptom::Failing { .. }, Some(Hindrance::Exited(code)))
            if !pod.has_ended && !pod.status.contains("ImagePull") =>
        {
            failure(say(
                if pod.restarts > 1 { "status-crash-loop" } else { "status-exited" },
                code.to_string(),
            ))
        }
        (Symptom::Failing { status, .. }, _) => failure(say("status-failing", status.clone())),
        (Symptom::Unstable { .. }, _) => {
            let values =
                [("name", scene.short_name(&pod.id).into()), ("count", pod.restarts.into())];
            Words { fact: context.locale.with("status-unstable", &values), detail: None }
        }
        (Symptom::Terminating { .. }, Some(Hindrance::Finalizer)) => {
            failure(say("status-finalizer", String::new()))
        }
        (Symptom::Unready { .. }, _) if !is_passing(scene, group) => {
            failure(say("status-unready", String::new()))
        }
        _ if workload.sets.len() > 1 && alike <= group.peers.len() => {
            progress(context.sentence("status-rolling-out", &[("name", &workload.id.name)]))
        }
        (Symptom::Terminating { .. }, _) if alike == 1 => progress(shutdown(scene, pod)),
        (Symptom::Terminating { .. }, _) => progress(say("status-terminating", String::new())),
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
fn of_calls(scene: &Scene<'_>, symptoms: &[&Symptom]) -> Vec<String> {
    let calls = symptoms.iter().filter_map(|symptom| match symptom {
        Symptom::Call { pod, service, .. } => Some((service, scene.workload(pod)?)),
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

/// Requests that fail for a cause which is no other symptom in the list.
fn of_clients(scene: &Scene<'_>, group: &Group) -> Words {
    let all = Vec::from_iter([&group.head.symptom].into_iter().chain(&group.peers));
    let fact = list(scene, of_requests(scene, &all));
    let mut letters = fact.chars();
    let fact = letters.next().into_iter().flat_map(char::to_uppercase).chain(letters).collect();

    let has_cause = group.head.diagnosis.as_ref().is_some_and(|found| found.links.len() > 1);
    let detail = match &group.head.symptom {
        _ if scene.is_secret() => None,
        Symptom::Slow { .. } => latency(scene, &all),
        _ if has_cause => cause(scene, group),
        Symptom::Losing { loss, .. } => Some(
            scene.context.sentence("status-last-error", &[("error", &scene.look().loss(*loss))]),
        ),
        _ => None,
    };
    Words { fact, detail }
}

fn latency(scene: &Scene<'_>, symptoms: &[&Symptom]) -> Option<String> {
    let recent = Period { from: scene.now().saturating_sub(LATENCY_WINDOW), to: SimTime::MAX }
        .within(scene.period_since(SimTime::ZERO));
    let slow =
        scene.recording()?.clients.iter().filter(|client| {
            symptoms.iter().any(|symptom| client_of(symptom) == Some(&client.name))
        });
    let millis = slow.filter_map(|client| client.latency_in(recent)).max()?;
    Some(scene.context.sentence("status-latency", &[("millis", &count(millis))]))
}

/// One clause for each way in which the clients of these symptoms fare.
fn of_requests(scene: &Scene<'_>, symptoms: &[&Symptom]) -> Vec<String> {
    let id_of = |symptom: &Symptom| match symptom {
        Symptom::Losing { loss: Loss::AssumedCall, .. } => Some("status-requests-may-fail"),
        Symptom::Losing { extent: Extent::All, .. } => Some("status-requests-fail"),
        Symptom::Losing { .. } => Some("status-some-requests-fail"),
        Symptom::Unanswered { .. } => Some("status-requests-wait"),
        Symptom::Slow { .. } => Some("status-requests-slow"),
        _ => None,
    };
    let clause = |id: &'static str| {
        let names = symptoms
            .iter()
            .filter(|symptom| id_of(symptom) == Some(id))
            .filter_map(|symptom| client_of(symptom));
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
        "status-requests-may-fail",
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

/// What users of the application notice of a symptom.
fn effects(scene: &Scene<'_>, group: &Group) -> Vec<String> {
    let sight = scene.sight();
    let (cut_off, down) = (group.cut_off(&sight), group.without_ready_pod(&sight));

    let mut clauses = Vec::new();
    for (id, names) in [("status-unreachable", cut_off), ("status-no-ready-pod", down)] {
        if !names.is_empty() {
            let all = list(scene, names.iter().map(|key| key.name.to_string()).collect());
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
            .filter(|symptom| matches!(symptom, Symptom::Unscheduled { .. }))
            .count();
        clauses.extend((waiting > 0).then(|| {
            scene.context.locale.with("status-pods-pending", &[("count", waiting.into())])
        }));
    }
    clauses
}
