//! A problem in words: one sentence, Kubernetes' own message, and the lanes that show it.

use podlab_engine::SimTime;
use podlab_explain::diagnosis::{self, diagnose};
use podlab_lab::recording::{Fact, Machine, State, Subject};
use podlab_model::{Kind, ObjectKey};
use podlab_picture::Mark;
use podlab_picture::claim::Claim;
use podlab_picture::client::Client;
use podlab_picture::lane::{Lane, NodeState, Power};
use podlab_picture::obstacle::Obstacle;
use podlab_picture::placement::Misfit;
use podlab_picture::pod::{Hindrance, PodCard, Probe};
use podlab_picture::service::{Gap, Service};
use podlab_picture::workload::{Denial, Progress, Workload};
use podlab_scenario::failure::Progress as ScriptProgress;

use super::chart::{of_workload, services_of};
use super::episode::Episode;
use super::problems::{Problem, ProblemKind, is_full};
use super::report::{Headline, with_impact};
use super::scene::Scene;
use super::{duration, masters};
use crate::picture::words::{cores, memory, short_image};
use crate::symbols::Meaning;

pub(super) fn of(
    scene: &Scene<'_>,
    episode: Option<&Episode<'_>>,
    problem: &Problem<'_>,
) -> Headline {
    let since = episode.map_or(problem.since, |episode| episode.from.min(problem.since));
    let headline = match problem.kind {
        ProblemKind::ControlPlane(plane) => masters::headline(scene, plane, since),
        ProblemKind::Node(lane) => node(scene, lane, since),
        ProblemKind::Claim(own) => claim(scene, episode, own),
        ProblemKind::Rejected(workload, denial) => rejected(scene, workload, denial),
        ProblemKind::Unschedulable(workload, pod) => pending(scene, workload, pod),
        ProblemKind::Failing(workload, pod) => failing(scene, workload, pod),
        ProblemKind::FailedJob(workload) => explained(scene, &workload.id.0),
        ProblemKind::Service(own) => service(scene, own),
        ProblemKind::Stopping(workload, pod) => stopping(scene, workload, pod),
        ProblemKind::Rollout(workload) => progress(scene, "dashboard-rolling-out", workload),
        ProblemKind::Starting(workload) => progress(scene, "dashboard-starting", workload),
        ProblemKind::Requests(client) => requests(scene, client),
        ProblemKind::Slow { millis } => {
            let text = scene.context.locale.with("dashboard-slow", &[("millis", millis.into())]);
            let clients = scene.recording().map_or(0, |recording| recording.clients.len());
            Headline::new(text, Meaning::Warning).charting((0..clients).map(Subject::Latency))
        }
    };

    match problem.kind.workload() {
        Some(workload) => headline.charting(of_workload(scene, &workload.id.0, since)),
        None => headline,
    }
}

/// The latest Event about an object with one of these reasons, or else its latest warning.
pub(super) fn event(scene: &Scene<'_>, key: &ObjectKey, reasons: &[&str]) -> Option<String> {
    let events = scene.cluster.events_about(key);
    let latest = events.iter().rfind(|event| match reasons {
        [] => event.type_.as_deref() == Some("Warning"),
        _ => event.reason.as_deref().is_some_and(|reason| reasons.contains(&reason)),
    })?;

    // What the scheduler adds about preemption is rarely the point.
    let message = latest.message.as_deref()?;
    let message = match latest.reason.as_deref()? {
        "FailedScheduling" => message.split_inclusive(". ").next()?,
        _ => message,
    };
    Some(format!("{}: {message}", latest.reason.as_deref()?))
}

/// The cause that *why* finds.
fn cause(scene: &Scene<'_>, key: &ObjectKey) -> String {
    let diagnosis = diagnose(scene.cluster, &diagnosis::Subject::Object(key.clone()));
    scene.context.locale.finding(&diagnosis.cause().finding).replace('`', "")
}

fn explained(scene: &Scene<'_>, key: &ObjectKey) -> Headline {
    let text = scene
        .context
        .sentence("dashboard-explained", &[("name", &key.name), ("cause", &cause(scene, key))]);
    Headline::new(text, Meaning::Bad).with_message(event(scene, key, &[]))
}

fn pending(scene: &Scene<'_>, workload: &Workload, pod: &PodCard) -> Headline {
    let context = &scene.context;
    let lacks = |misfit: Misfit| pod.refusals.iter().any(|refusal| refusal.why == misfit);
    let lanes = || scene.picture.lanes.iter().filter(|lane| lane.nodes.count == 1);
    let shortage = |id, request: i64, largest: Option<i64>, amount: fn(i64) -> String| {
        let fits = if largest.is_none_or(|largest| request <= largest) { "yes" } else { "no" };
        let (request, largest) = (amount(request), largest.map(amount).unwrap_or_default());
        let values = [
            ("name", &*workload.id.name),
            ("request", &request),
            ("largest", &largest),
            ("fits", fits),
        ];
        context.sentence(id, &values)
    };

    let reason = if lacks(Misfit::NoCpu) {
        let largest = lanes().map(|lane| lane.cpu.allocatable).max();
        shortage("dashboard-pending-cpu", pod.cpu_request, largest, cores)
    } else if lacks(Misfit::NoMemory) {
        let largest = lanes().map(|lane| lane.memory.allocatable).max();
        shortage("dashboard-pending-memory", pod.memory_request, largest, memory)
    } else {
        cause(scene, &pod.id.0)
    };

    let waited = duration(scene.now().since(pod.since));
    let text = context.sentence("dashboard-pending", &[("time", &waited), ("reason", &reason)]);
    Headline::new(text, Meaning::Warning)
        .with_message(event(scene, &pod.id.0, &[]))
        .charting([Subject::Pod(pod.id.0.clone())])
}

fn failing(scene: &Scene<'_>, workload: &Workload, pod: &PodCard) -> Headline {
    let locale = scene.context.locale;
    let name = ("name", scene.pod_name(&pod.id.0, &workload.id.0).into());
    let restarts = ("restarts", pod.restarts.into());

    let text = match pod.hindrance {
        _ if pod.status.ends_with("ImagePullBackOff") || pod.status.ends_with("ErrImagePull") => {
            let broken = pod.containers.iter().max_by_key(|container| container.mark);
            let image = broken.map_or("", |container| short_image(&container.image));
            locale.with("dashboard-image", &[name, ("image", image.into())])
        }
        Some(Hindrance::OutOfMemory(Some(limit))) => {
            locale.with("dashboard-out-of-memory", &[name, ("limit", memory(limit).into())])
        }
        Some(Hindrance::Fails(Probe::Readiness)) => {
            let is_served = services_of(scene, &workload.id.0).next().is_some();
            let service = ("service", if is_served { "yes" } else { "no" }.into());
            locale.with("dashboard-not-ready", &[name, service])
        }
        Some(Hindrance::Fails(Probe::Liveness)) => locale.with("dashboard-liveness", &[name]),
        Some(Hindrance::Exited(code)) if pod.restarts > 1 || pod.status == "CrashLoopBackOff" => {
            locale.with("dashboard-crash-loop", &[name, restarts, ("code", code.into())])
        }
        Some(Hindrance::Exited(code)) => {
            locale.with("dashboard-crashed", &[name, ("code", code.into())])
        }
        None if pod.mark == Mark::Starting && pod.restarts > 0 => {
            locale.with("dashboard-restarting", &[name, restarts])
        }
        _ => locale.with("dashboard-explained", &[name, ("cause", cause(scene, &pod.id.0).into())]),
    };

    let reasons: &[&str] =
        if pod.status.contains("ImagePull") { &["Failed", "BackOff"] } else { &[] };
    Headline::new(text, Meaning::Bad)
        .with_message(event(scene, &pod.id.0, reasons))
        .charting([Subject::Pod(pod.id.0.clone())])
}

fn stopping(scene: &Scene<'_>, workload: &Workload, pod: &PodCard) -> Headline {
    let context = &scene.context;
    let name = ("name", &*workload.id.name);
    let subject = Subject::Pod(pod.id.0.clone());
    let from = pod.grace.as_ref().map_or(scene.now(), |grace| grace.from);

    let told =
        facts_of(scene, &subject, from).rev().find_map(|fact| match fact {
            Fact::PreStop {} => Some(context.sentence("dashboard-pre-stop", &[name])),
            Fact::SignalLost { signal, command, .. } => Some(context.sentence(
                "dashboard-signal-lost",
                &[name, ("signal", signal), ("command", command)],
            )),
            Fact::SignalIgnored { signal, .. } => {
                Some(context.sentence("dashboard-signal-ignored", &[name, ("signal", signal)]))
            }
            Fact::SignalWaits { signal, command, .. } => Some(context.sentence(
                "dashboard-signal-waits",
                &[name, ("signal", signal), ("command", command)],
            )),
            Fact::Signalled { signal, .. } | Fact::ExitedAtOnce { signal, .. } => {
                Some(context.sentence("dashboard-signalled", &[name, ("signal", signal)]))
            }
            _ => None,
        });

    let text = match told {
        _ if pod.hindrance == Some(Hindrance::Finalizer) => {
            context.sentence("dashboard-finalizer", &[name])
        }
        Some(text) => text,
        None => context.sentence("dashboard-terminating", &[name]),
    };
    Headline::new(text, Meaning::Busy)
        .with_message(event(scene, &pod.id.0, &["Killing", "FailedPreStopHook"]))
        .charting([subject])
}

/// What was recorded about a lane from an instant until now.
pub(super) fn facts_of<'a>(
    scene: &Scene<'a>,
    subject: &Subject,
    from: SimTime,
) -> impl DoubleEndedIterator<Item = &'a Fact> + use<'a> {
    let lane = scene.lane_of(subject);
    let lines = scene.recording().map_or(&[][..], |it| it.lines_in(scene.period_since(from)));
    lines.iter().filter(move |line| Some(line.lane) == lane).map(|line| &line.fact)
}

fn progress(scene: &Scene<'_>, id: &str, workload: &Workload) -> Headline {
    let (ready, wanted) = match workload.progress {
        Progress::Ready { ready, wanted } => (ready, wanted),
        _ => (workload.spread.all.well, workload.spread.all.count),
    };
    let values =
        [("name", (*workload.id.name).into()), ("ready", ready.into()), ("wanted", wanted.into())];
    Headline::new(scene.context.locale.with(id, &values), Meaning::Busy)
}

fn rejected(scene: &Scene<'_>, workload: &Workload, denial: Denial) -> Headline {
    let locale = scene.context.locale;
    let name = ("name", (*workload.id.name).into());
    let text = match (denial, &workload.progress) {
        (Denial::Quota, Progress::Ready { wanted, .. }) if workload.spread.all.count < *wanted => {
            let counts =
                [name, ("count", workload.spread.all.count.into()), ("wanted", (*wanted).into())];
            locale.with("dashboard-quota-full", &counts)
        }
        (Denial::Quota, _) => locale.with("dashboard-quota-blocks", &[name]),
        _ => locale
            .with("dashboard-rejected", &[name, ("reason", scene.look().denial(denial).into())]),
    };

    let subject = Subject::Workload(workload.id.0.clone());
    let recorded = facts_of(scene, &subject, SimTime::ZERO).rev().find_map(|fact| match fact {
        Fact::NotCreated { message, .. } => {
            Some(format!("FailedCreate: {}", message.trim_end_matches('.')))
        }
        _ => None,
    });
    let quotas = scene.quotas().filter(|quota| quota.id.namespace == workload.id.namespace);
    Headline::new(text, Meaning::Bad)
        .with_message(recorded.or_else(|| Some(cause(scene, &workload.id.0))))
        .charting([subject])
        .charting(quotas.map(|quota| Subject::Quota(quota.id.0.clone())))
}

fn service(scene: &Scene<'_>, service: &Service) -> Headline {
    let (context, key) = (&scene.context, &service.id.0);
    let name = ("name", &*key.name);
    // The endpoints have the wrong port a moment before kube-proxy sends requests to it.
    let state = scene.state_of(&Subject::Service(key.clone()));
    let is_misrouted = matches!(state, Some(State::Endpoints { is_misrouted: true, .. }));
    let wrong = service.links.iter().find(|link| link.state.is_wrong_port());
    let closed =
        wrong.or(service.links.first().filter(|_| is_misrouted)).and_then(|link| link.port);

    let headline = match (service.gap, closed) {
        (Some(Gap::PicksNoPod), _) => {
            let text = context.sentence(
                "dashboard-no-endpoints",
                &[name, ("selector", &service.selector.join(","))],
            );
            Headline::new(text, Meaning::Bad)
        }
        (Some(Gap::Missing), _) => {
            Headline::new(context.sentence("dashboard-no-service", &[name]), Meaning::Bad)
        }
        (None, Some(port)) => {
            let text =
                context.sentence("dashboard-wrong-port", &[name, ("port", &port.to_string())]);
            Headline::new(text, Meaning::Bad)
        }
        _ => explained(scene, key),
    };

    let failing = service.clients.iter().find(|client| client.traffic.lost > 0);
    headline
        .with_message(failing.map(|client| client_error(scene, client)))
        .charting([Subject::Service(key.clone())])
}

fn client_error(scene: &Scene<'_>, client: &Client) -> String {
    let error = client.traffic.loss.map(|loss| scene.look().loss(loss)).unwrap_or_default();
    let address = format!("{}:{}{}", client.host, client.port, client.path);
    scene.context.sentence("dashboard-client-error", &[("address", &address), ("error", &error)])
}

fn requests(scene: &Scene<'_>, client: &Client) -> Headline {
    let extent = ("all", if client.traffic.answered == 0 { "yes" } else { "no" });
    let text = match &client.obstacle {
        Some(Obstacle::Policy(blockade)) => {
            let names = Vec::from_iter(blockade.policies.iter().map(|id| &*id.name)).join(", ");
            scene.context.sentence("dashboard-requests-policy", &[extent, ("names", &names)])
        }
        Some(Obstacle::Lookup(_)) => {
            scene.context.sentence("dashboard-requests-dns", &[extent, ("host", &client.host)])
        }
        None => scene.context.sentence("dashboard-requests", &[extent, ("host", &client.host)]),
    };

    let called =
        scene.picture.services().filter(|it| it.clients.iter().any(|own| own.name == client.name));
    Headline::new(text, Meaning::Bad)
        .with_message(Some(client_error(scene, client)))
        .charting(called.map(|service| Subject::Service(service.id.0.clone())))
}

fn claim(scene: &Scene<'_>, episode: Option<&Episode<'_>>, claim: &Claim) -> Headline {
    let key = &claim.id.0;
    let user = scene.workload(key).map_or(&key.name, |workload| &workload.id.name);
    let values = [("name", &*key.name), ("user", user)];

    let headline = if claim.status.as_deref() == Some("Terminating") {
        Headline::new(
            scene.context.sentence("dashboard-claim-terminating", &values),
            Meaning::Warning,
        )
        .with_message(Some("Finalizers: [kubernetes.io/pvc-protection]".to_owned()))
    } else if is_full(scene, claim) {
        let error = match episode.and_then(|episode| episode.progress(scene)) {
            Some(ScriptProgress::CheckFailed(error)) => Some(error),
            _ => None,
        };
        Headline::new(scene.context.sentence("dashboard-claim-full", &values), Meaning::Bad)
            .with_message(error)
    } else {
        explained(scene, key)
    };

    let pods = claim.mounts.iter().map(|mount| Subject::Pod(mount.pod.0.clone()));
    headline.charting([Subject::Claim(key.clone())]).charting(pods)
}

fn node(scene: &Scene<'_>, lane: &Lane, since: SimTime) -> Headline {
    let (context, key) = (&scene.context, &lane.node.0);
    let subject = Subject::Node(key.name.clone());
    let name = ("name", &*key.name);
    let is_there = |pod: &&PodCard| pod.node.as_ref() == Some(&key.name);
    let own = Vec::from_iter(scene.picture.pods().filter(is_there));

    let cause = match (lane.power, scene.state_of(&subject)) {
        (Power::Off, _) => Some("off"),
        (Power::CutOff, _) => Some("cut-off"),
        (_, Some(State::Machine(Machine::NoKubelet))) => Some("kubelet"),
        _ => None,
    };
    let (text, meaning) = match (cause, &lane.state) {
        (Some(cause), _) => (silent_node(scene, lane, cause, &own), Meaning::Bad),
        (None, NodeState::Cordoned) => {
            let staying = own.iter().filter(|pod| {
                scene.workload(&pod.id.0).is_some_and(|it| it.id.kind != Kind::DaemonSet)
            });
            let values = [("name", (*key.name).into()), ("count", staying.count().into())];
            let requests = scene.recording().map(|it| it.requests_in(scene.period_since(since)));
            let text = context.locale.with("dashboard-cordoned", &values);
            (with_impact(scene, text, requests.unwrap_or_default()), Meaning::Warning)
        }
        (None, NodeState::Pressure(condition)) => (
            context.sentence("dashboard-pressure", &[name, ("condition", condition)]),
            Meaning::Bad,
        ),
        (None, _) => (context.sentence("dashboard-node-starting", &[name]), Meaning::Busy),
    };

    let reasons =
        ["NodeNotReady", "NodeNotSchedulable", "EvictionThresholdMet", "NodeHasDiskPressure"];
    let message = event(scene, key, &reasons).filter(|_| lane.state != NodeState::Ready);
    Headline::new(text, meaning)
        .with_message(message)
        .charting([subject])
        .charting(super::chart::pods_on(scene, &key.name, since))
}

/// What Kubernetes knows about a node that sends no heartbeat, and what it does next.
fn silent_node(scene: &Scene<'_>, lane: &Lane, cause: &str, pods: &[&PodCard]) -> String {
    let context = &scene.context;
    let state =
        context.sentence("dashboard-node-silent", &[("name", &lane.node.name), ("cause", cause)]);
    let state = ("state", &*state);

    let selected_claim = scene.selected.as_ref().and_then(|key| scene.claim(key));
    let user = selected_claim
        .and_then(|claim| pods.iter().find(|pod| claim.mounts.iter().any(|it| it.pod == pod.id)));
    if let Some((claim, pod)) = selected_claim.zip(user) {
        return context.sentence(
            "dashboard-node-holds-claim",
            &[state, ("claim", &claim.id.name), ("pod", &pod.id.name)],
        );
    }

    if lane.state != NodeState::NotReady {
        return match scene.countdown(&lane.node.0) {
            Some(timer) => context
                .sentence("dashboard-node-unnoticed-for", &[state, ("timer", &timer.to_string())]),
            None => context.sentence("dashboard-node-unnoticed", &[state]),
        };
    }
    let eviction =
        pods.iter().filter_map(|pod| scene.timer(&pod.id.0)?.seconds_left(scene.now())).min();
    if let Some(seconds) = eviction {
        let left = duration(podlab_engine::SimDuration::from_secs(seconds));
        return context.sentence("dashboard-node-evicts", &[state, ("time", &left)]);
    }

    let is_stateful = |pod: &&&PodCard| {
        pod.grace.is_some()
            && scene.workload(&pod.id.0).is_some_and(|it| it.id.kind == Kind::StatefulSet)
    };
    match pods.iter().find(is_stateful) {
        Some(pod) => context.sentence("dashboard-node-keeps-pod", &[state, ("pod", &pod.id.name)]),
        None => context.sentence("dashboard-node-not-ready", &[state]),
    }
}
