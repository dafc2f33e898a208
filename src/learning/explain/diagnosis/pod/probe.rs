//! Whether a probe passes now, later or never, and whether later is soon enough.

use podlab_engine::SimDuration;
use podlab_kubelet::probe::{NOT_READY_ANNOTATION, ProbeKind, is_forced_not_ready};
use podlab_machine::SignalSender;
use podlab_machine::kernel::Container as Instance;
use podlab_machine::kernel::bandwidth::{self, Throttling};
use serde_json::json;

use super::attempt::{Answer, Check};
use super::guess::{self, Aspect};
use super::rehearsal::{Rehearsal, Stage};
use super::site::{Member, field_of, last_probe_warning, latest_warning};
use super::{cpu, dependency, probe_failure, settings};
use crate::diagnosis::Health;
use crate::diagnosis::lookup::{is_misspelt, kubectl};
use crate::diagnosis::message::findings;
use crate::diagnosis::remedy::Remedy;
use crate::diagnosis::verdict::Verdict;

findings! {
    enum ProbeFinding {
        "probe-passes-later" => PassesLater { probe: String, container: String, wait: SimDuration },
        "probe-passes" => Passes { probe: String, container: String },
        "probe-initial-delay" => InitialDelay {
            probe: String,
            container: String,
            delay: SimDuration,
        },
        "probe-not-run" => NotRun { delay: SimDuration },
        "probe-fails" => Fails { probe: String, container: String },
        "probe-forced" => Forced { container: String, annotation: String },
        "remove-probe-annotation" => RemoveAnnotation {},
        "slow-starter" => SlowStarter {
            probe: String,
            container: String,
            needed: SimDuration,
            allowed: SimDuration,
        },
        "killed-by-probe" => Killed { probe: String, container: String, lifetime: SimDuration },
        "probe-restarts" => Restarts { restarts: u32 },
        "add-startup-probe" => AddStartupProbe { allowed: SimDuration },
        "allow-longer-start" => AllowLonger { allowed: SimDuration },
        "drop-initial-delay" => DropInitialDelay {},
    }
}

/// A first probe that is further away than this is taken for a mistake.
const DELAY_MAX: SimDuration = SimDuration::from_secs(5 * 60);

/// What keeps a running container from being ready, or is about to have it killed.
pub(super) fn of_running(member: Member<'_>, instance: &Instance) -> Option<Verdict> {
    if !member.slot.is_started
        && let Some(startup) = Check::of(member, ProbeKind::Startup)
    {
        // A container that is only starting again may have been killed by its liveness probe.
        let verdict = not_passed_yet(startup, instance);
        let killed = member.previous().filter(|_| verdict.health == Health::Progressing);
        return Some(
            killed.and_then(|it| lasting_cause(killer(member, it)?, it)).unwrap_or(verdict),
        );
    }

    let liveness = Check::of(member, ProbeKind::Liveness);
    let threat = liveness.and_then(|liveness| threat(liveness, instance));
    let readiness = Check::of(member, ProbeKind::Readiness).filter(|_| !member.slot.is_ready);
    threat.or_else(|| {
        let readiness = readiness?;
        Some(forced_failure(member).unwrap_or_else(|| not_passed_yet(readiness, instance)))
    })
}

/// The failure `not-ready`. A rehearsal would not show it, since the program itself is healthy.
fn forced_failure(member: Member<'_>) -> Option<Verdict> {
    let pod = member.site.pod;
    if !is_forced_not_ready(pod) {
        return None;
    }

    let annotation = NOT_READY_ANNOTATION.to_owned();
    let field = field_of(pod, "/metadata/annotations").child(&annotation);
    let command = format!("{} {annotation}-", kubectl("annotate", &member.site.key()));
    let remedy = Remedy::commands(ProbeFinding::RemoveAnnotation {}, command);
    let finding = ProbeFinding::Forced { container: member.name(), annotation };
    Some(Verdict::unwell(finding).certain().at_field(field).remedy(remedy))
}

/// `None` unless a liveness probe is going to fail for long enough to count.
fn threat(check: Check<'_>, instance: &Instance) -> Option<Verdict> {
    let member = check.member;
    let mut glance = Rehearsal::glance(member, instance);
    let first = check.attempt(&mut glance);
    if matches!(first, Answer::Passed | Answer::Unknown) {
        // A call at that moment need not be the probe's, so the kubelet must have seen it fail.
        let verdict = dependency::of_probe(check, &glance)?;
        latest_warning(member.cluster(), member.site.pod, &["Unhealthy"])?;
        return Some(verdict.note_if(restarts_note(check, instance)));
    }
    if let Some(verdict) = starved(check, &glance, &first) {
        return Some(verdict.note_if(restarts_note(check, instance)));
    }

    let mut rehearsal = Rehearsal::go_on(member, instance);
    let verdict = match check.until_it_passes(&mut rehearsal, first) {
        Answer::Passed => {
            // A container that is past its start has only a bad moment.
            let is_starting = member.lifetime(instance) <= allowed(check) + check.period();
            slow_starter(check, &rehearsal).filter(|_| is_starting)?
        }
        // It ends by itself before the probe could say anything.
        Answer::Refused(_) if rehearsal.exit().is_some() => return None,
        answer => failure(check, instance, &rehearsal, answer),
    };
    Some(verdict.note_if(restarts_note(check, instance)))
}

/// For a startup or readiness probe that the kubelet has not seen pass.
fn not_passed_yet(check: Check<'_>, instance: &Instance) -> Verdict {
    let member = check.member;
    let probe = check.name();
    let container = member.name();
    let mut rehearsal = Rehearsal::go_on(member, instance);

    let first = check.attempt(&mut rehearsal);
    if matches!(first, Answer::Passed | Answer::Unknown) {
        return passes_in_rehearsal(check, instance, &rehearsal);
    }
    // A rehearsal has no visitors, so the queue would be gone at a later attempt.
    if let Some(verdict) = starved(check, &rehearsal, &first) {
        return verdict.note_if(restarts_note(check, instance));
    }

    let answer = check.until_it_passes(&mut rehearsal, first);
    if answer != Answer::Passed {
        return failure(check, instance, &rehearsal, answer)
            .note_if(restarts_note(check, instance));
    }

    // It may pass only because the server that the container waits for answers in a rehearsal.
    let dependency = dependency::of_container(member, &rehearsal, dependency::Need::Waits);
    dependency.or_else(|| slow_starter(check, &rehearsal)).unwrap_or_else(|| {
        let wait = rehearsal.now.since(member.cluster().now());
        let slow_start = cpu::of_running(member, &|it| it == Throttling::Start);
        Verdict::progressing(ProbeFinding::PassesLater { probe, container, wait })
            .note_if(slow_start.map(|it| it.finding))
    })
}

/// Either the kubelet has not asked yet, or the probe needs something that a rehearsal pretends.
fn passes_in_rehearsal(check: Check<'_>, instance: &Instance, rehearsal: &Rehearsal) -> Verdict {
    let member = check.member;
    let probe = check.name();
    let container = member.name();

    let delay = check.initial_delay();
    let wait = delay.saturating_sub(member.lifetime(instance));
    if wait > DELAY_MAX {
        let field = check.field("/initialDelaySeconds");
        let remedy = Remedy::remove(ProbeFinding::DropInitialDelay {}, member.cluster(), &field);
        let finding = ProbeFinding::InitialDelay { probe, container, delay };
        return Verdict::unwell(finding).certain().at_field(field).remedy(remedy);
    }
    if wait > SimDuration::ZERO {
        return Verdict::progressing(ProbeFinding::InitialDelay { probe, container, delay });
    }

    if let Some(verdict) = dependency::of_probe(check, rehearsal) {
        return verdict;
    }
    let warning = latest_warning(member.cluster(), member.site.pod, &["Unhealthy"]);
    let is_pretended =
        !rehearsal.calls.is_empty() || check.other_host().is_some() || check.asks_component();
    if is_pretended && warning.is_some() {
        let fails =
            || with_near_path(check, Verdict::unwell(ProbeFinding::Fails { probe, container }));
        let verdict = probe_failure::changed_variable(check, instance).unwrap_or_else(fails);
        return verdict.note_if(warning);
    }
    let slow = cpu::of_running(member, &|it| cpu::is_too_slow(it, check.timeout()));
    Verdict::progressing(ProbeFinding::Passes { probe, container })
        .note_if(warning)
        .note_if(slow.map(|it| it.finding))
}

/// Ends a verdict at the probe's path, if the container is configured with nearly that path.
fn with_near_path(check: Check<'_>, verdict: Verdict) -> Verdict {
    let asked = check.path();
    let mut all = settings::all(check.member).into_iter();
    let near = all.find(|it| {
        settings::paths_in(&it.value).any(|path| path != asked && is_misspelt(asked, path))
    });
    match near.filter(|_| check.probe.http_get.is_some()) {
        Some(setting) => verdict
            .at_field(check.field("/httpGet/path"))
            .or_at(check.member.cluster(), &setting.field),
        None => verdict,
    }
}

fn failure(
    check: Check<'_>,
    instance: &Instance,
    rehearsal: &Rehearsal,
    answer: Answer,
) -> Verdict {
    let cause = match answer {
        // Its start takes longer than a rehearsal waits.
        Answer::Refused(_) if throttling_in(rehearsal) == Some(Throttling::Start) => {
            for_lack_of_cpu(check, rehearsal, Throttling::Start)
        }
        // A server that does not open its port may be waiting for another.
        Answer::Refused(_) if rehearsal.home().listeners.is_empty() => awaited(check, instance),
        Answer::Failed { .. } | Answer::Silence | Answer::Status(500..) => {
            dependency::of_probe(check, rehearsal)
        }
        _ => None,
    };
    starved(check, rehearsal, &answer)
        .or(cause)
        .unwrap_or_else(|| probe_failure::explain(check, instance, rehearsal, answer))
        .note_if(prediction_note(check, instance))
}

/// `None` if the kubelet may have run the probe, in this container or an earlier one.
fn prediction_note(check: Check<'_>, instance: &Instance) -> Option<ProbeFinding> {
    let delay = check.initial_delay();
    let has_not_run = instance.config.attempt == 0 && check.member.lifetime(instance) < delay;
    has_not_run.then_some(ProbeFinding::NotRun { delay })
}

/// `None` unless the probe got this answer because requests wait for CPU.
fn starved(check: Check<'_>, rehearsal: &Rehearsal, answer: &Answer) -> Option<Verdict> {
    let throttling =
        throttling_in(rehearsal).filter(|it| cpu::is_too_slow(*it, check.timeout()))?;
    matches!(answer, Answer::Late(_) | Answer::Silence | Answer::Status(503))
        .then(|| for_lack_of_cpu(check, rehearsal, throttling))?
}

fn throttling_in(rehearsal: &Rehearsal) -> Option<Throttling> {
    bandwidth::throttling(rehearsal.home(), rehearsal.instance(), rehearsal.now)
}

fn for_lack_of_cpu(
    check: Check<'_>,
    rehearsal: &Rehearsal,
    throttling: Throttling,
) -> Option<Verdict> {
    let member = check.member;
    let cause = cpu::verdict(member, rehearsal.instance(), throttling)?;
    let fails = ProbeFinding::Fails { probe: check.name(), container: member.name() };
    Some(Verdict::unwell(fails).followed_by(member.site.key(), cause))
}

/// A server that the container calls when it starts, and that does not answer.
fn awaited(check: Check<'_>, instance: &Instance) -> Option<Verdict> {
    let again = Stage::new(check.member, instance)?.start()?.run_for(check.period());
    dependency::of_container(check.member, &again, dependency::Need::Waits)
}

/// The probe for whose failure the kubelet has stopped an instance.
pub(super) fn killer<'c>(member: Member<'c>, instance: &Instance) -> Option<Check<'c>> {
    let signal = instance.signal_records.iter().find(|it| it.sender == SignalSender::Runtime)?;

    // A worker's chain goes back through all its restarts, so the failure has to be of this life.
    let started_at = instance.started_at?;
    let trace = member.cluster().trace();
    let mut own = trace.chain(signal.cause).take_while(|(_, cause)| cause.at >= started_at);
    let kind = *own.find_map(|(id, _)| trace.detail::<ProbeKind>(id))?;
    Check::of(member, kind)
}

/// Why the probe has failed. `None` if it passes in time when the container starts again.
pub(super) fn lasting_cause(check: Check<'_>, instance: &Instance) -> Option<Verdict> {
    let mut rehearsal = Stage::new(check.member, instance)?.start()?;
    let first = check.attempt(&mut rehearsal);
    let verdict = match check.until_it_passes(&mut rehearsal, first) {
        Answer::Passed => {
            slow_starter(check, &rehearsal).or_else(|| dependency::of_probe(check, &rehearsal))
        }
        Answer::Unknown => dependency::of_probe(check, &rehearsal),
        answer => Some(failure(check, instance, &rehearsal, answer)),
    };
    Some(verdict?.note(ProbeFinding::Restarts { restarts: check.member.restarts() }))
}

/// Whether the probe that has killed an instance fails a new one at the same age.
pub(super) fn fails_again(member: Member<'_>, killed: &Instance) -> bool {
    let answer = killer(member, killed).and_then(|check| {
        let mut again = Stage::new(member, killed)?.start()?.run_for(member.lifetime(killed));
        Some(check.attempt(&mut again))
    });
    // A program that hangs is what the probe is there for.
    answer
        .is_some_and(|answer| !matches!(answer, Answer::Passed | Answer::Unknown | Answer::Silence))
}

/// For an instance that was well at first.
pub(super) fn killed(check: Check<'_>, instance: &Instance) -> Verdict {
    let member = check.member;
    let finding = ProbeFinding::Killed {
        probe: check.name(),
        container: member.name(),
        lifetime: member.lifetime(instance),
    };
    let verdict = Verdict::unwell(finding).note_if(last_probe_warning(member, instance));

    let signal = instance.signal_records.iter().find(|it| it.sender == SignalSender::Runtime);
    let throttling = signal.and_then(|signal| cpu::throttling_at(member, instance, signal.at));
    let throttling = throttling.filter(|it| cpu::is_too_slow(*it, check.timeout()));
    match throttling.and_then(|it| cpu::verdict(member, instance, it)) {
        Some(cause) => verdict.followed_by(member.site.key(), cause),
        None => verdict.at_field(check.field("")),
    }
}

fn restarts_note(check: Check<'_>, instance: &Instance) -> Option<ProbeFinding> {
    let note = ProbeFinding::Restarts { restarts: instance.config.attempt };
    (check.kind != ProbeKind::Readiness).then_some(note)
}

/// The age of a container at which a probe that never passes has it killed.
fn allowed(check: Check<'_>) -> SimDuration {
    check.initial_delay() + check.tolerance()
}

/// `None` unless the probe kills the container before the age at which it would pass.
fn slow_starter(check: Check<'_>, passed: &Rehearsal) -> Option<Verdict> {
    let member = check.member;
    let needed = passed.age();
    let is_shielded = check.kind == ProbeKind::Liveness && member.spec.startup_probe.is_some();
    if check.kind == ProbeKind::Readiness || is_shielded || needed <= allowed(check) {
        return None;
    }

    // Twice the time, because a real start is slower on a bad day.
    let failures = (needed.as_secs() * 2).div_ceil(check.period().as_secs()).max(3);
    let longer = check.period() * failures;
    let threshold = check.field("/failureThreshold");
    let remedy = if check.kind == ProbeKind::Startup {
        let advice = ProbeFinding::AllowLonger { allowed: longer };
        Remedy::set(advice, member.cluster(), &threshold, json!(failures))
    } else {
        let action = check.field("").child(check.action()).value(member.cluster());
        let startup = json!({
            check.action(): action,
            "periodSeconds": check.period().as_secs(),
            "failureThreshold": failures,
        });
        let advice = ProbeFinding::AddStartupProbe { allowed: longer };
        Remedy::set(advice, member.cluster(), &member.field("/startupProbe"), startup)
    };

    let finding = ProbeFinding::SlowStarter {
        probe: check.name(),
        container: member.name(),
        needed,
        allowed: allowed(check),
    };
    let verdict =
        Verdict::unwell(finding).guessing(guess::about(member, Aspect::StartTime)).remedy(remedy);

    // The CPU limit is to blame if the start would be over in time without it.
    if needed.saturating_sub(bandwidth::start_delay(passed.instance(), passed.now))
        <= allowed(check)
        && let Some(cause) = cpu::verdict(member, passed.instance(), Throttling::Start)
    {
        return Some(verdict.followed_by(member.site.key(), cause));
    }
    Some(match check.kind {
        ProbeKind::Startup => verdict.at_field(threshold),
        _ => verdict
            .at_field(check.field(""))
            .or_at(member.cluster(), &member.field("/startupProbe")),
    })
}
