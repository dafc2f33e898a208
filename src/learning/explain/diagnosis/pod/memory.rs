//! A container that the kernel has killed for its memory: its own limit, or that of the machine.

use std::sync::Arc;

use podlab_engine::SimDuration;
use podlab_machine::kernel::Container as Instance;
use podlab_machine::{ContainerConfig, ExitReason};
use podlab_model::Quantity;
use podlab_model::resources::{is_too_small_for_sandbox, pod_memory_limit};
use serde_json::json;

use super::rehearsal::Stage;
use super::site::{Member, Site};
use crate::diagnosis::field::Field;
use crate::diagnosis::message::findings;
use crate::diagnosis::remedy::Remedy;
use crate::diagnosis::verdict::Verdict;

findings! {
    enum MemoryFinding {
        "oom-needs-more" => NeedsMore { container: String, limit: String, needed: String },
        "oom-keeps-growing" => KeepsGrowing {
            container: String,
            limit: String,
            needed: String,
            time: SimDuration,
        },
        "oom-under-load" => UnderLoad { container: String, limit: String, lifetime: SimDuration },
        "oom-of-node" => OfNode { container: String, node: Arc<str> },
        "memory-limit-too-small" => TooSmall { limit: String },
        "memory-without-load" => Idle { needed: String },
        "memory-beyond-node" => Insatiable {},
        "raise-memory-limit" => RaiseLimit { limit: String },
        "find-the-leak" => FindLeak {},
        "request-memory" => RequestMemory {},
    }
}

const LIMIT: &str = "/resources/limits/memory";
const MEBIBYTE: u64 = 1 << 20;
/// A proposed limit is a multiple of this.
const LIMIT_STEP: u64 = 32 * MEBIBYTE;
/// It is watched for this long beyond the time that it has lived.
const WATCH: SimDuration = SimDuration::from_secs(5 * 60);

pub(super) fn examine(member: Member<'_>, instance: &Instance) -> Verdict {
    let container = member.name();
    let lifetime = member.lifetime(instance);
    let unlimited = Stage::new(member, instance).and_then(|stage| {
        let config = ContainerConfig { memory_limit: None, ..stage.config.clone() };
        Some(stage.start_with(config)?.run_for(lifetime + WATCH))
    });
    let peak = unlimited.as_ref().map_or(0, |it| it.peak_memory);

    // The machine's killer gives no cause: no one process has gone over a limit.
    let is_by_machine = !instance.exit_cause().is_some() && !instance.is_over_memory_limit();
    let limit = instance.config.memory_limit.filter(|limit| peak > *limit || !is_by_machine);
    let Some(limit_bytes) = limit else {
        let node = Arc::clone(&member.site.node.name);
        let note = unlimited.map(|run| match run.exit() {
            Some(exit) if exit.reason == ExitReason::OomKilled => MemoryFinding::Insatiable {},
            _ => MemoryFinding::Idle { needed: text(peak) },
        });
        return Verdict::unwell(MemoryFinding::OfNode { container, node })
            .note_if(note)
            .at_field(member.field("/resources"))
            .remedy(Remedy::advice(MemoryFinding::RequestMemory {}));
    };

    let limit = text(limit_bytes);

    let verdict = match unlimited.filter(|_| peak > limit_bytes) {
        None => Verdict::unwell(MemoryFinding::UnderLoad { container, limit, lifetime })
            .note_if((peak > 0).then(|| MemoryFinding::Idle { needed: text(peak) }))
            .remedy(raise(member, limit_bytes.saturating_mul(2).min(u64::MAX / 2))),
        // Its last growth was in the last tenth of the time, and not the end of its work.
        Some(run)
            if run.now.since(run.peak_at) < run.age() / 10
                && run.exit().is_none_or(|it| it.code != 0) =>
        {
            let time = run.age();
            Verdict::unwell(MemoryFinding::KeepsGrowing {
                container,
                limit,
                needed: text(peak),
                time,
            })
            .remedy(Remedy::advice(MemoryFinding::FindLeak {}))
        }
        Some(_) => {
            Verdict::unwell(MemoryFinding::NeedsMore { container, limit, needed: text(peak) })
                .remedy(raise(member, peak + peak / 4))
        }
    };
    verdict.at_field(member.field(LIMIT))
}

/// The verdict on a Pod whose limit is too small for its sandbox, most often `128m` for `128Mi`.
pub(super) fn too_small(site: Site<'_>) -> Option<Verdict> {
    if !is_too_small_for_sandbox(&site.pod.spec) {
        return None;
    }

    let limit = pod_memory_limit(&site.pod.spec)?.to_string();
    let verdict = Verdict::unwell(MemoryFinding::TooSmall { limit });
    // The limit of the whole Pod overrides those of its containers.
    if site.pod.spec.resources.is_some() {
        return Some(verdict.at_field(Field::new(&site.key(), "/spec/resources")));
    }

    let member = site.members().next()?;
    Some(verdict.at_field(member.field(LIMIT)).remedy(raise(member, 4 * LIMIT_STEP)))
}

fn raise(member: Member<'_>, bytes: u64) -> Remedy {
    let limit = text(bytes.next_multiple_of(LIMIT_STEP));
    let value = json!(limit);
    Remedy::set(MemoryFinding::RaiseLimit { limit }, member.cluster(), &member.field(LIMIT), value)
}

/// In whole mebibytes, unless it is less than one.
fn text(bytes: u64) -> String {
    let rounded =
        if bytes < MEBIBYTE { bytes } else { bytes.div_ceil(MEBIBYTE).saturating_mul(MEBIBYTE) };
    Quantity::from_bytes(i64::try_from(rounded).unwrap_or(i64::MAX)).to_string()
}
