//! Image garbage collection: when the disk is nearly full, unused images are removed, the least
//! recently used first.
//!
//! Models `pkg/kubelet/images/image_gc_manager.go`. The kubelet checks every five minutes which
//! images are in use, so the time of the last use is no more exact than that.

use std::sync::Arc;

use podlab_client::EventType;
use podlab_engine::{SimDuration, SimTime, Sort, SortedMap, SortedSet};
use podlab_machine::Machine;

use crate::shared::Scope;

/// Source: `pkg/kubelet/kubelet.go`, `ImageGCPeriod`.
const PERIOD: SimDuration = SimDuration::from_secs(300);

#[derive(Clone, Copy, Debug)]
struct ImageRecord {
    seen_at: SimTime,
    used_at: SimTime,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct ImageGc {
    records: SortedMap<Arc<str>, ImageRecord>,
    last_run_at: Option<SimTime>,
    has_failed: bool,
}

impl ImageGc {
    /// Collects garbage if the period has passed.
    pub(crate) fn run_if_due(&mut self, scope: &mut Scope<'_, '_>) {
        let now = scope.now();
        if self.last_run_at.is_some_and(|at| now.since(at) < PERIOD) {
            return;
        }

        self.last_run_at = Some(now);
        self.update_records(scope.machine, now);

        let outcome = self.collect_garbage(scope);
        if let Err(error) = &outcome
            && std::mem::replace(&mut self.has_failed, true)
        {
            // A single failure is not worth an event. Source: `StartGarbageCollection`.
            scope.node_event(EventType::Warning, "ImageGCFailed", error.as_str());
        }
        self.has_failed = outcome.is_err();
    }

    /// Records which images exist and which are in use.
    fn update_records(&mut self, machine: &Machine, now: SimTime) {
        let used = images_in_use(machine);
        let present: SortedSet<Arc<str>> =
            machine.images().map(|image| Arc::clone(&image.reference)).collect();
        self.records.retain(|name, _| present.contains(name));

        for name in present {
            let is_used = used.contains(&name);
            let record = self
                .records
                .entry(name)
                .or_insert(ImageRecord { seen_at: now, used_at: SimTime::ZERO });
            if is_used {
                record.used_at = now;
            }
        }
    }

    fn collect_garbage(&mut self, scope: &mut Scope<'_, '_>) -> Result<(), String> {
        let capacity = scope.machine.config().disk_bytes.max(1);
        let available = capacity.saturating_sub(scope.machine.disk_used());
        let (high, low) = scope.shared.config.settings.image_gc;
        let percent = 100 - available * 100 / capacity;
        if percent < high {
            return Ok(());
        }

        // It starts above the high threshold, and frees down to the low one.
        let wanted = (capacity / 100 * (100 - low)).saturating_sub(available);
        let freed = self.free_space(wanted, scope);
        if freed >= wanted {
            return Ok(());
        }

        let error = format!(
            "Insufficient free disk space on the node's image filesystem ({percent}% of {} used). Failed to free sufficient space by deleting unused images (freed {freed} bytes). Investigate disk usage, as it could be used by active images, logs, volumes, or other data.",
            format_size(capacity)
        );
        scope.node_event(EventType::Warning, "FreeDiskSpaceFailed", error.as_str());
        Err(error)
    }

    /// Removes unused images until `wanted` bytes are free. Returns how many it has freed.
    fn free_space(&mut self, wanted: u64, scope: &mut Scope<'_, '_>) -> u64 {
        let now = scope.now();
        let age = scope.shared.config.settings.image_age;
        // An image in use was marked with the present time just before.
        let unused = self.records.iter().filter(|(_, record)| record.used_at < now);
        let mut unused: Vec<_> =
            unused.filter(|(_, record)| now.since(record.seen_at) >= age).collect();
        unused.stable_sort_by_key(|(_, record)| (record.used_at, record.seen_at));
        let names: Vec<Arc<str>> = unused.into_iter().map(|(name, _)| Arc::clone(name)).collect();

        let mut freed = 0;
        for name in names {
            if freed >= wanted {
                break;
            }
            freed += remove(&name, scope);
            self.records.remove(&name);
        }
        freed
    }
}

/// Lends out the collector, which the periodic check and the eviction manager share.
pub(crate) fn with_collector(scope: &mut Scope<'_, '_>, act: fn(&mut ImageGc, &mut Scope<'_, '_>)) {
    let mut collector = std::mem::take(&mut scope.shared.image_gc);
    act(&mut collector, scope);
    scope.shared.image_gc = collector;
}

/// Removes every unused image that has reached `imageMinimumGCAge`. Source: `DeleteUnusedImages`.
pub(crate) fn remove_unused(scope: &mut Scope<'_, '_>) {
    with_collector(scope, |collector, scope| {
        collector.update_records(scope.machine, scope.now());
        collector.free_space(u64::MAX, scope);
    });
}

/// Returns the size of the image.
fn remove(name: &str, scope: &mut Scope<'_, '_>) -> u64 {
    let size = scope.machine.image_status(name).ok().flatten().map_or(0, |image| image.size);
    let node = scope.node_name();
    scope.ctx.record(
        "remove image",
        format!("nodes/{node}"),
        format!("{name}: no container uses it, and the disk is full"),
    );
    scope.machine.remove_image(name);
    size
}

/// Images of all containers, whether they run or not.
fn images_in_use(machine: &Machine) -> SortedSet<Arc<str>> {
    machine.containers().map(|container| Arc::clone(&container.image.info.reference)).collect()
}

/// `37.3 GiB`. Source: `formatSize`.
fn format_size(bytes: u64) -> String {
    let units = [("TiB", 1 << 40), ("GiB", 1 << 30), ("MiB", 1 << 20), ("KiB", 1 << 10)];
    let (name, unit) = units.into_iter().find(|(_, unit)| bytes >= *unit).unwrap_or(("B", 1));
    let tenths = (bytes * 10 + unit / 2) / unit;
    format!("{}.{} {name}", tenths / 10, tenths % 10)
}

#[cfg(test)]
mod tests {
    use super::format_size;

    #[test]
    fn sizes_have_the_format_of_real_events() {
        assert_eq!(format_size(97_828_376_576), "91.1 GiB");
        assert_eq!(format_size(512), "512.0 B");
        assert_eq!(format_size(40 << 30), "40.0 GiB");
    }
}
