//! The scenarios that come with podlab, embedded in the binary.

use std::sync::{Arc, OnceLock};

use podlab_engine::Sort;

use super::load::{LoadError, read};
use super::scenario::Scenario;
use super::size::Size;

/// Every scenario file, embedded so that the binary needs nothing beside it. A test checks that
/// none is forgotten.
pub const FILES: &[(&str, &str)] = &[
    ("scenarios/hello-pod.yaml", include_str!("../../scenarios/hello-pod.yaml")),
    ("scenarios/one-roof.yaml", include_str!("../../scenarios/one-roof.yaml")),
    ("scenarios/naked-pod.yaml", include_str!("../../scenarios/naked-pod.yaml")),
    ("scenarios/control-loop.yaml", include_str!("../../scenarios/control-loop.yaml")),
    ("scenarios/message-trace.yaml", include_str!("../../scenarios/message-trace.yaml")),
    ("scenarios/typos.yaml", include_str!("../../scenarios/typos.yaml")),
    ("scenarios/rollout-undo.yaml", include_str!("../../scenarios/rollout-undo.yaml")),
    ("scenarios/crash-loop.yaml", include_str!("../../scenarios/crash-loop.yaml")),
    ("scenarios/config.yaml", include_str!("../../scenarios/config.yaml")),
    ("scenarios/newline.yaml", include_str!("../../scenarios/newline.yaml")),
    ("scenarios/probes.yaml", include_str!("../../scenarios/probes.yaml")),
    ("scenarios/image-pull.yaml", include_str!("../../scenarios/image-pull.yaml")),
    ("scenarios/health-check.yaml", include_str!("../../scenarios/health-check.yaml")),
    ("scenarios/jobs.yaml", include_str!("../../scenarios/jobs.yaml")),
    ("scenarios/service.yaml", include_str!("../../scenarios/service.yaml")),
    ("scenarios/nothing-answers.yaml", include_str!("../../scenarios/nothing-answers.yaml")),
    ("scenarios/opening-the-door.yaml", include_str!("../../scenarios/opening-the-door.yaml")),
    ("scenarios/new-door.yaml", include_str!("../../scenarios/new-door.yaml")),
    ("scenarios/lock-the-network.yaml", include_str!("../../scenarios/lock-the-network.yaml")),
    ("scenarios/hot-pod.yaml", include_str!("../../scenarios/hot-pod.yaml")),
    ("scenarios/dns-outage.yaml", include_str!("../../scenarios/dns-outage.yaml")),
    ("scenarios/five-seconds.yaml", include_str!("../../scenarios/five-seconds.yaml")),
    (
        "scenarios/ten-thousand-services.yaml",
        include_str!("../../scenarios/ten-thousand-services.yaml"),
    ),
    ("scenarios/pending-cpu.yaml", include_str!("../../scenarios/pending-cpu.yaml")),
    ("scenarios/oom.yaml", include_str!("../../scenarios/oom.yaml")),
    ("scenarios/taints.yaml", include_str!("../../scenarios/taints.yaml")),
    ("scenarios/eggs.yaml", include_str!("../../scenarios/eggs.yaml")),
    ("scenarios/quota.yaml", include_str!("../../scenarios/quota.yaml")),
    ("scenarios/evicted.yaml", include_str!("../../scenarios/evicted.yaml")),
    ("scenarios/who-dies-first.yaml", include_str!("../../scenarios/who-dies-first.yaml")),
    ("scenarios/old-way.yaml", include_str!("../../scenarios/old-way.yaml")),
    ("scenarios/surge.yaml", include_str!("../../scenarios/surge.yaml")),
    ("scenarios/canary.yaml", include_str!("../../scenarios/canary.yaml")),
    ("scenarios/two-versions.yaml", include_str!("../../scenarios/two-versions.yaml")),
    ("scenarios/hpa.yaml", include_str!("../../scenarios/hpa.yaml")),
    ("scenarios/spike.yaml", include_str!("../../scenarios/spike.yaml")),
    ("scenarios/gitops.yaml", include_str!("../../scenarios/gitops.yaml")),
    ("scenarios/sigterm.yaml", include_str!("../../scenarios/sigterm.yaml")),
    ("scenarios/zero-lost.yaml", include_str!("../../scenarios/zero-lost.yaml")),
    ("scenarios/last-man-out.yaml", include_str!("../../scenarios/last-man-out.yaml")),
    ("scenarios/will-not-die.yaml", include_str!("../../scenarios/will-not-die.yaml")),
    ("scenarios/trap.yaml", include_str!("../../scenarios/trap.yaml")),
    ("scenarios/ways-to-go.yaml", include_str!("../../scenarios/ways-to-go.yaml")),
    ("scenarios/sidecar.yaml", include_str!("../../scenarios/sidecar.yaml")),
    ("scenarios/volume.yaml", include_str!("../../scenarios/volume.yaml")),
    ("scenarios/claims.yaml", include_str!("../../scenarios/claims.yaml")),
    ("scenarios/statefulset.yaml", include_str!("../../scenarios/statefulset.yaml")),
    ("scenarios/disk-elsewhere.yaml", include_str!("../../scenarios/disk-elsewhere.yaml")),
    ("scenarios/full-disk.yaml", include_str!("../../scenarios/full-disk.yaml")),
    ("scenarios/which-volume.yaml", include_str!("../../scenarios/which-volume.yaml")),
    ("scenarios/worker-dies.yaml", include_str!("../../scenarios/worker-dies.yaml")),
    ("scenarios/not-ready.yaml", include_str!("../../scenarios/not-ready.yaml")),
    ("scenarios/drain.yaml", include_str!("../../scenarios/drain.yaml")),
    ("scenarios/forbidden.yaml", include_str!("../../scenarios/forbidden.yaml")),
    ("scenarios/not-as-root.yaml", include_str!("../../scenarios/not-as-root.yaml")),
    ("scenarios/two-teams.yaml", include_str!("../../scenarios/two-teams.yaml")),
    ("scenarios/greedy-agent.yaml", include_str!("../../scenarios/greedy-agent.yaml")),
    ("scenarios/heapster.yaml", include_str!("../../scenarios/heapster.yaml")),
    ("scenarios/who-may-what.yaml", include_str!("../../scenarios/who-may-what.yaml")),
    ("scenarios/on-call.yaml", include_str!("../../scenarios/on-call.yaml")),
    ("scenarios/api-down.yaml", include_str!("../../scenarios/api-down.yaml")),
    ("scenarios/bare-machines.yaml", include_str!("../../scenarios/bare-machines.yaml")),
    ("scenarios/ha-masters.yaml", include_str!("../../scenarios/ha-masters.yaml")),
    ("scenarios/quorum.yaml", include_str!("../../scenarios/quorum.yaml")),
    ("scenarios/etcd-disk.yaml", include_str!("../../scenarios/etcd-disk.yaml")),
    ("scenarios/certificates.yaml", include_str!("../../scenarios/certificates.yaml")),
    ("scenarios/upgrade.yaml", include_str!("../../scenarios/upgrade.yaml")),
    ("scenarios/webhook-lockout.yaml", include_str!("../../scenarios/webhook-lockout.yaml")),
    ("scenarios/eight-a-day.yaml", include_str!("../../scenarios/eight-a-day.yaml")),
    ("scenarios/rack-117.yaml", include_str!("../../scenarios/rack-117.yaml")),
    ("scenarios/pdu-gone.yaml", include_str!("../../scenarios/pdu-gone.yaml")),
    ("scenarios/everything-unknown.yaml", include_str!("../../scenarios/everything-unknown.yaml")),
    ("scenarios/patch-tuesday.yaml", include_str!("../../scenarios/patch-tuesday.yaml")),
    ("scenarios/black-start.yaml", include_str!("../../scenarios/black-start.yaml")),
    ("scenarios/shell.yaml", include_str!("../../scenarios/shell.yaml")),
    ("scenarios/helm.yaml", include_str!("../../scenarios/helm.yaml")),
    ("scenarios/kustomize.yaml", include_str!("../../scenarios/kustomize.yaml")),
    ("scenarios/build-image.yaml", include_str!("../../scenarios/build-image.yaml")),
    ("scenarios/tls.yaml", include_str!("../../scenarios/tls.yaml")),
    ("scenarios/corefile.yaml", include_str!("../../scenarios/corefile.yaml")),
    ("scenarios/new-user.yaml", include_str!("../../scenarios/new-user.yaml")),
    ("scenarios/audit.yaml", include_str!("../../scenarios/audit.yaml")),
    ("scenarios/operator.yaml", include_str!("../../scenarios/operator.yaml")),
];

/// Loads every scenario that comes with podlab, in the order of tracks and numbers.
///
/// # Errors
/// When one does not load, which a test rules out.
pub fn all() -> Result<Vec<Arc<Scenario>>, LoadError> {
    let mut scenarios = Vec::with_capacity(FILES.len());
    for index in 0..FILES.len() {
        scenarios.push(lesson(index)?);
    }

    scenarios.stable_sort_by_key(|scenario| scenario.label("order").map(str::to_owned));
    Ok(scenarios)
}

/// The lesson, exam, on-call night or sandbox of that name.
///
/// # Errors
/// When one does not load, which a test rules out.
pub fn find(name: &str) -> Result<Option<Arc<Scenario>>, LoadError> {
    match name {
        "sandbox" => return sandbox().map(Some),
        "hall" => return hall().map(Some),
        _ => {}
    }
    if let Some(drawn) = super::draw::find(name) {
        return Ok(Some(drawn));
    }

    index_of(name).map(lesson).transpose()
}

/// Whether this is a lesson that comes with this podlab, word for word, in either size.
#[must_use]
pub fn has(scenario: &Scenario) -> bool {
    let Some(Ok(known)) = index_of(scenario.name()).map(lesson) else { return false };
    known.text == scenario.text
        || known.in_size(Size::Small).is_ok_and(|small| small.text == scenario.text)
}

fn index_of(name: &str) -> Option<usize> {
    FILES.iter().position(|(file, _)| *file == format!("scenarios/{name}.yaml"))
}

/// The scenario at that index of [`FILES`]. Each is parsed once, since all of them take half a
/// second in a debug build.
fn lesson(index: usize) -> Result<Arc<Scenario>, LoadError> {
    static PARSED: [OnceLock<Result<Arc<Scenario>, LoadError>>; FILES.len()] =
        [const { OnceLock::new() }; FILES.len()];

    let (file, text) = FILES[index];
    PARSED[index].get_or_init(|| read(file, text).map(Arc::new)).clone()
}

/// An empty cluster without a story, to try things in.
///
/// # Errors
/// When it does not load, which a test rules out.
pub fn sandbox() -> Result<Arc<Scenario>, LoadError> {
    read("sandbox.yaml", include_str!("../../assets/sandbox.yaml")).map(Arc::new)
}

/// The small cluster that the home screen plays its tour with.
///
/// # Errors
/// When it does not load, which a test rules out.
pub fn tour() -> Result<Arc<Scenario>, LoadError> {
    read("tour.yaml", include_str!("../../assets/tour.yaml")).map(Arc::new)
}

/// A sandbox of 5,000 servers. It is no lesson, and too large to be tested with them.
///
/// # Errors
/// When it does not load, which a test rules out.
pub fn hall() -> Result<Arc<Scenario>, LoadError> {
    read("hall.yaml", include_str!("../../assets/hall.yaml")).map(Arc::new)
}

#[cfg(test)]
mod tests {
    use podlab_engine::Sort;

    use super::*;

    #[test]
    fn no_scenario_is_forgotten() {
        let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../scenarios");
        let mut files: Vec<String> = std::fs::read_dir(folder)
            .unwrap()
            .map(|entry| format!("scenarios/{}", entry.unwrap().file_name().to_string_lossy()))
            .collect();
        files.stable_sort();
        let mut known: Vec<&str> = FILES.iter().map(|(file, _)| *file).collect();
        known.stable_sort();
        assert_eq!(files, known);
    }

    #[test]
    fn every_scenario_is_called_like_its_file_and_has_an_order() {
        for ((file, _), scenario) in
            FILES.iter().zip(FILES.iter().map(|(file, text)| read(file, text).unwrap()))
        {
            assert_eq!(*file, format!("scenarios/{}.yaml", scenario.name()));
            assert!(scenario.label("order").is_some(), "{file}");
        }
    }
}
