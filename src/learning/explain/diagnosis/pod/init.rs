//! An init container that is still running: it needs time, waits for something, or never ends.

use podlab_engine::SimDuration;
use podlab_machine::kernel::Container as Instance;
use serde_json::json;

use super::dependency::{self, Need};
use super::guess;
use super::rehearsal::{Rehearsal, Stage};
use super::site::{Member, last_words, one_line};
use crate::diagnosis::message::findings;
use crate::diagnosis::remedy::Remedy;
use crate::diagnosis::verdict::Verdict;

findings! {
    enum InitFinding {
        "init-works" => Works { container: String, time: SimDuration },
        "init-does-not-end" => DoesNotEnd { container: String, time: SimDuration },
        "init-is-a-server" => Server { container: String, port: u16 },
        "init-runs-command" => Runs { command: String },
        "let-init-end" => LetItEnd {},
        "make-sidecar" => MakeSidecar {},
    }
}

/// An init container that does not end within this time is taken never to end.
const WORK_MAX: SimDuration = SimDuration::from_secs(6 * 60);
/// It may take this much longer than in a rehearsal, in which every answer comes at once.
const SLACK: SimDuration = SimDuration::from_secs(30);

pub(super) fn examine(member: Member<'_>, instance: &Instance) -> Verdict {
    let container = member.name();
    let time = member.lifetime(instance);
    let again =
        Stage::new(member, instance).and_then(|it| it.start()).map(|it| it.run_for(WORK_MAX));
    if let Some(verdict) =
        again.as_ref().and_then(|it| dependency::of_container(member, it, Need::Waits))
    {
        return verdict.note_if(last_words(instance));
    }

    let needed = again.as_ref().filter(|it| it.exit().is_some()).map(Rehearsal::age);
    if needed.is_none()
        && let Some(port) = own_port(member, instance)
    {
        let policy = member.field("/restartPolicy");
        let sidecar =
            Remedy::set(InitFinding::MakeSidecar {}, member.cluster(), &policy, json!("Always"));
        return Verdict::unwell(InitFinding::Server { container, port })
            .remedy(sidecar)
            .at_field(policy);
    }

    if time <= needed.unwrap_or_default() + SLACK {
        return Verdict::progressing(InitFinding::Works { container, time });
    }

    // The youngest process is what a script is waiting for.
    let mut processes = member.site.machine().processes(instance.sandbox).into_iter();
    let youngest = processes.rfind(|it| it.container == Some(instance.id) && !it.is_zombie);
    Verdict::unwell(InitFinding::DoesNotEnd { container, time })
        .guessing(again.and_then(|it| guess::of_calls(member, &it)))
        .note_if(youngest.map(|process| InitFinding::Runs { command: one_line(&process.command) }))
        .note_if(last_words(instance))
        .at_field(member.program_field())
        .remedy(Remedy::advice(InitFinding::LetItEnd {}))
}

fn own_port(member: Member<'_>, instance: &Instance) -> Option<u16> {
    let home = member.site.machine().sandbox(instance.sandbox)?;
    let mut listeners = home.listeners.iter();
    let (port, _) = listeners.find(|(_, pid)| {
        home.processes.get(*pid).is_some_and(|process| process.container == Some(instance.id))
    })?;
    Some(*port)
}
