//! A container that has ended: who or what has ended it, and whether that will happen again.

use podlab_engine::SimDuration;
use podlab_kubelet::container::slot::Role;
use podlab_kubelet::pod::restart_policy;
use podlab_machine::kernel::{Container as Instance, Sandbox};
use podlab_machine::{Exit, ExitReason, MachineEventKind, SignalSender};
use podlab_model::{Kind, Meta, ObjectKey};
use serde_json::json;

use super::dependency::{self, Need};
use super::guess::{self, Aspect};
use super::rehearsal::{Rehearsal, Stage};
use super::site::{Member, field_of, is_component, last_words, latest_warning, log_end, one_line};
use super::{command, complaint, creation, memory, probe, variation};
use crate::Actor;
use crate::diagnosis::Health;
use crate::diagnosis::field::Field;
use crate::diagnosis::lookup::{kubectl, node_key};
use crate::diagnosis::message::findings;
use crate::diagnosis::remedy::Remedy;
use crate::diagnosis::root::Culprit;
use crate::diagnosis::verdict::Verdict;

findings! {
    enum CrashFinding {
        "container-crashes" => Crashes {
            container: String,
            is_init: bool,
            code: i32,
            is_at_once: bool,
            lifetime: SimDuration,
            restarts: u32,
        },
        "container-ends-and-restarts" => Completes { container: String, restarts: u32 },
        "container-was-killed" => Killed { container: String, code: i32 },
        "container-was-lost" => Lost { container: String },
        "wrong-architecture" => Architecture { image: String, architecture: String },
        "port-taken-in-pod" => PortOfSibling { container: String, port: u16, other: String },
        "port-taken-on-node" => PortOfNeighbour { container: String, port: u16, other: ObjectKey },
        "runs-in-a-copy" => RunsInCopy {},
        "shell-without-input" => IdleShell {},
        "restart-on-failure" => RestartOnFailure {},
        "keep-running" => KeepRunning {},
        "use-other-architecture" => OtherArchitecture {},
        "use-other-port" => OtherPort {},
        "await-restart" => AwaitRestart {},
        "log-end" => LogEnd { container: String },
        "read-the-log" => ReadLog { command: String },
    }
}

/// A container that outlives its last instance by this much is taken to be well.
const MARGIN: SimDuration = SimDuration::from_secs(15);
/// A container that has run for longer than this did its job meanwhile. The kubelet forgets its
/// back-off after this time too. Source: `pkg/kubelet/kubelet.go`, twice `MaxCrashLoopBackOff`.
const STABLE_AFTER: SimDuration = SimDuration::from_secs(10 * 60);
const SHELLS: [&str; 4] = ["sh", "ash", "bash", "dash"];

/// `None` if it has done its work, and stays ended.
pub(super) fn examine(member: Member<'_>, instance: &Instance, exit: &Exit) -> Option<Verdict> {
    Some(of_exit(member, instance, exit)?.guessing(guess::of_program(member, instance)))
}

fn of_exit(member: Member<'_>, instance: &Instance, exit: &Exit) -> Option<Verdict> {
    let container = member.name();
    if let Some(check) = probe::killer(member, instance) {
        return Some(
            probe::lasting_cause(check, instance).unwrap_or_else(|| probe::killed(check, instance)),
        );
    }
    if let Some(verdict) = stopped_after_hook(member, instance) {
        return Some(verdict);
    }

    let restarts = restart_policy::should_restart(&member.site.worker.pod, member.spec, exit.code);
    let is_stopped = instance.signal_records.iter().any(|it| it.sender == SignalSender::Runtime);
    let interrupted = match exit.reason {
        ExitReason::OomKilled => {
            let guess = guess::about(member, Aspect::Memory);
            return Some(memory::examine(member, instance).guessing(guess));
        }
        ExitReason::Completed if !restarts || member.slot.role == Role::Init => return None,
        ExitReason::Unknown => CrashFinding::Lost { container },
        _ if is_stopped => CrashFinding::Killed { container, code: exit.code },
        ExitReason::Completed => return Some(completes(member, instance)),
        ExitReason::Error | ExitReason::StartError => return Some(crashes(member, instance, exit)),
    };

    let verdict =
        if restarts { Verdict::progressing(interrupted) } else { Verdict::unwell(interrupted) };
    Some(with_fault_behind(member, exit, verdict))
}

/// Roots a verdict in the injected fault that has led to an exit, if one has.
pub(super) fn with_fault_behind(member: Member<'_>, exit: &Exit, verdict: Verdict) -> Verdict {
    let mut causes = member.cluster().trace().chain(exit.cause);
    match causes.find(|(_, cause)| Actor::named(&cause.actor) == Actor::Fault) {
        Some((fault, _)) => verdict.rooted_in(Culprit::Action(fault)),
        None => verdict,
    }
}

/// The kubelet's own words about the hook give way to those of the back-off, but the Event stays.
fn stopped_after_hook(member: Member<'_>, instance: &Instance) -> Option<Verdict> {
    let hook = member.spec.lifecycle.as_ref()?.post_start.as_ref()?;
    instance.signal_records.first().filter(|it| it.sender == SignalSender::Runtime)?;
    latest_warning(member.cluster(), member.site.pod, &["FailedPostStartHook"])?;

    let command = hook.exec.as_ref().and_then(|exec| exec.command.as_ref()).map(|it| it.join(" "));
    let path =
        hook.http_get.as_ref().map(|get| format!("GET {}", get.path.as_deref().unwrap_or("/")));
    Some(creation::hook_fails(member, one_line(&command.or(path).unwrap_or_default())))
}

/// For a container that has been started again: the verdict on the instance before, if the new one
/// is going to end in the same way.
pub(super) fn recurrence(member: Member<'_>, previous: &Instance) -> Option<Verdict> {
    let exit = previous.exit.as_ref()?;
    let current = member.current()?;
    let lifetime = member.lifetime(previous);
    let has_outlived = member.lifetime(current) > lifetime + MARGIN;
    if has_outlived || lifetime > STABLE_AFTER || previous.config.image != current.config.image {
        return None;
    }
    if exit.reason == ExitReason::StartError {
        return super::container::ended(member, previous).filter(|_| !member.is_running());
    }

    // The probes of the new instance speak for themselves.
    let stopped = previous.signal_records.iter().any(|it| it.sender == SignalSender::Runtime);
    if stopped || exit.reason == ExitReason::Unknown {
        return None;
    }

    let again = Stage::new(member, current)?.start()?.run_for(lifetime + MARGIN);
    let ends_alike = again.exit().is_some_and(|it| it.code == exit.code);
    let verdict = if ends_alike {
        examine(member, previous, exit)
    } else {
        dependency::of_container(member, &again, Need::EndsWith(exit.code))
    };
    verdict.filter(|verdict| verdict.health == Health::Unwell)
}

/// Exit code 0, and the policy is to start it again all the same.
fn completes(member: Member<'_>, instance: &Instance) -> Verdict {
    if let Some(verdict) = command::leaves_foreground(member, instance) {
        return verdict;
    }

    let verdict = Verdict::unwell(CrashFinding::Completes {
        container: member.name(),
        restarts: member.restarts(),
    });
    let is_idle_shell =
        matches!(&instance.argv[..], [only] if SHELLS.iter().any(|it| only.ends_with(it)));
    let verdict = verdict
        .note_if(last_words(instance))
        .note_if(is_idle_shell.then_some(CrashFinding::IdleShell {}));

    // The Pods of a workload can have no other policy, and a sidecar is meant to stay.
    let pod = member.site.pod;
    let keep_running = Remedy::advice(CrashFinding::KeepRunning {});
    if pod.metadata.controller().is_some() || member.spec.restart_policy.is_some() {
        let field = if is_idle_shell { member.field("/command") } else { member.program_field() };
        return verdict.at_field(field).remedy(keep_running);
    }

    let field = field_of(pod, "/spec/restartPolicy");
    let advice = CrashFinding::RestartOnFailure {};
    let remedy = Remedy::set(advice, member.cluster(), &field, json!("OnFailure"));
    verdict.at_field(field).remedy(remedy).remedy(keep_running)
}

fn crashes(member: Member<'_>, instance: &Instance, exit: &Exit) -> Verdict {
    if let Some(verdict) = wrong_architecture(member, instance) {
        return verdict;
    }
    if let Some(verdict) = super::command::missing_interpreter(member, instance) {
        return verdict;
    }

    let lifetime = member.lifetime(instance);
    let verdict = Verdict::unwell(CrashFinding::Crashes {
        container: member.name(),
        is_init: member.slot.role == Role::Init,
        code: exit.code,
        is_at_once: lifetime.as_secs() == 0,
        lifetime,
        restarts: member.restarts(),
    });
    let verdict = verdict.note_if(last_words(instance));
    let errors = complaint::last_errors(instance);
    if let Some(cause) = complaint::stated(member, instance, &errors) {
        return verdict.followed_by(member.site.key(), cause);
    }

    let span = lifetime.min(STABLE_AFTER) + MARGIN;
    let Some(stage) = Stage::new(member, instance) else {
        return unexplained(member, instance, verdict);
    };
    let Some(again) = stage.start().map(|it| it.run_for(span)) else {
        return unexplained(member, instance, verdict);
    };

    // If it ends just so when its calls succeed, a call that fails is the last suspect. It is
    // still one, because an empty answer may not do.
    let lacks_server = dependency::of_container(member, &again, Need::EndsWith(exit.code));
    let lacks_server = lacks_server.map(|verdict| verdict.note_if(last_words(instance)));
    if let Some(verdict) = &lacks_server
        && !has_same_end(instance, again.instance())
    {
        return verdict.clone();
    }
    if let Some(verdict) = port_taken(member, &stage, span) {
        return verdict.note_if(last_words(instance));
    }

    let verdict = verdict.guessing(guess::of_calls(member, &again));
    if is_well(member, &again) {
        // The logic of a component runs in the cluster, and not on the machine.
        if is_component(instance) {
            return unexplained(member, instance, verdict);
        }

        if let Some(cause) = complaint::suspected(member, instance, &errors) {
            return verdict.followed_by(member.site.key(), cause);
        }

        let restarts = restart_policy::should_restart(member.site.pod, member.spec, exit.code);
        let verdict = verdict.note(CrashFinding::RunsInCopy {});
        let wait = restarts.then(|| Remedy::wait(CrashFinding::AwaitRestart {}));
        return wait.into_iter().fold(verdict, Verdict::remedy);
    }

    // Without its volumes it may fail for another reason than it did.
    let is_alike =
        stage.is_complete(instance) || again.exit().is_some_and(|it| it.code == exit.code);
    let judge = |rehearsal: Rehearsal| is_well(member, &rehearsal.run_for(span));
    match is_alike.then(|| variation::find(member, instance, &stage, &judge)).flatten() {
        Some(cause) => verdict.followed_by(member.site.key(), cause),
        None => lacks_server.unwrap_or_else(|| unexplained(member, instance, verdict)),
    }
}

/// Whether it still runs, or has ended as it is meant to.
fn is_well(member: Member<'_>, rehearsal: &Rehearsal) -> bool {
    let is_meant_to_end = member.slot.role == Role::Init
        || restart_policy::policy(member.site.pod, member.spec) != "Always";
    rehearsal.exit().is_none_or(|exit| exit.code == 0 && is_meant_to_end)
}

fn has_same_end(one: &Instance, other: &Instance) -> bool {
    let [one, other] = [one, other].map(|instance| {
        let last_line = instance.log.lines().next_back().map(|line| &line.text);
        (instance.exit.as_ref().map(|exit| exit.code), last_line)
    });
    // Without a word, the same code may have two reasons.
    one == other && one.1.is_some()
}

/// For a crash that no rehearsal has explained. Only its log can.
fn unexplained(member: Member<'_>, instance: &Instance, verdict: Verdict) -> Verdict {
    let errors = complaint::last_errors(instance);
    let cause = variation::named_in_log(member, instance)
        .or_else(|| complaint::suspected(member, instance, &errors));
    if let Some(cause) = cause {
        return verdict.followed_by(member.site.key(), cause);
    }

    if let Some(verdict) = super::line_break::blame(member, &verdict) {
        return verdict;
    }

    let logs = kubectl("logs", &member.site.key());
    let previous = if member.is_running() { " --previous" } else { "" };
    let command = format!("{logs} -c {}{previous}", member.spec.name);
    let mut verdict = verdict.remedy(Remedy::advice(CrashFinding::ReadLog { command }));
    if let lines @ [_, _, ..] = &log_end(instance)[..] {
        verdict.notes = vec![CrashFinding::LogEnd { container: member.name() }.into()];
        verdict.notes.extend(lines.iter().cloned().map(Into::into));
    }

    // A script in the spec is the program. An image says nothing of why its own has failed.
    let is_written = member.spec.command.is_some() || member.spec.args.is_some();
    if is_written { verdict.at_field(member.program_field()) } else { verdict }
}

fn wrong_architecture(member: Member<'_>, instance: &Instance) -> Option<Verdict> {
    let architecture = instance.image.spec.architecture.clone()?;
    let node = member.cluster().object(&node_key(&member.site.node.name))?;
    (node.meta().label("kubernetes.io/arch")? != architecture).then(|| {
        let image = instance.config.image.to_string();
        Verdict::unwell(CrashFinding::Architecture { image, architecture })
            .note_if(last_words(instance))
            .at_field(member.field("/image"))
            .remedy(Remedy::advice(CrashFinding::OtherArchitecture {}))
    })
}

/// The variable that has this port as its value, as `PORT` often does.
fn port_variable(member: Member<'_>, port: u16) -> Option<Field> {
    let port = port.to_string();
    let index = member.spec.env.as_ref()?.iter().position(|it| it.value.as_ref() == Some(&port))?;
    Some(member.field(&format!("/env/{index}")))
}

/// A port that the container opens when it is alone, and that another one holds.
fn port_taken(member: Member<'_>, stage: &Stage, span: SimDuration) -> Option<Verdict> {
    let site = member.site;
    let is_host_network = site.worker.is_host_network();
    if !is_host_network && site.members().count() == 1 {
        return None;
    }

    let mut alone = stage.alone().start()?;
    alone.run_until(alone.now + span, &|it| matches!(it, MachineEventKind::Listening { .. }));
    let own = site.worker.sandbox?.id;
    let shares_ports =
        |other: &&Sandbox| other.id == own || is_host_network && other.config.host_network;
    let (port, sandbox, holder) =
        site.machine().sandboxes().filter(shares_ports).find_map(|it| {
            let port =
                *alone.home().listeners.keys().find(|port| it.listeners.contains_key(*port))?;
            let holder = it.processes.get(it.listeners.get(&port)?)?.container?;
            let holder = it.containers.get(&holder)?;
            (it.id != own || *holder.config.name != *member.spec.name).then_some((port, it, holder))
        })?;

    let container = member.name();
    let verdict = if sandbox.id == own {
        let other = holder.config.name.to_string();
        Verdict::unwell(CrashFinding::PortOfSibling { container, port, other })
            .at_field(port_variable(member, port).unwrap_or_else(|| member.program_field()))
    } else {
        let other = ObjectKey::new(Kind::Pod, &*sandbox.config.namespace, &*sandbox.config.name);
        Verdict::unwell(CrashFinding::PortOfNeighbour { container, port, other })
            .at_field(field_of(site.pod, "/spec/hostNetwork"))
    };
    Some(verdict.remedy(Remedy::advice(CrashFinding::OtherPort {})))
}
