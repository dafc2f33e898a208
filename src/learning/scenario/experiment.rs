//! Experiments: scenarios that have a cluster and failures, and nothing to solve.
//!
//! A file without `steps` is one, and gets what it does not mention. So is a file whose steps have
//! no goal and whose timeline does something, but that keeps the defaults of a lesson.
//! [`schedule`](crate::schedule) plays the timeline, and the crate `podlab-lab` tells the results.

use serde_json::Value;

use podlab_cluster::{Addon, Cluster, NetworkSpec, is_system_namespace};
use podlab_engine::SimDuration;
use podlab_model::{Meta, Pod};
use podlab_network::Plugin;

use crate::failure::{Need, built_in};
use crate::format::{ScenarioFile, ScenarioSpec, Step, TimelineEntry};
use crate::load_failure::Flaw;
use crate::scenario::Scenario;
use crate::text::Text;
use crate::visitors;

/// podlab's own limits.
const ENTRIES_MAX: usize = 100;
const LENGTH_MAX: SimDuration = SimDuration::from_secs(6 * 3_600);
/// A run that ended sooner after its last entry would not have seen what that does.
const AFTERMATH_MIN: SimDuration = SimDuration::from_secs(5);
/// After the usual time to settle, Pods that are still starting get this much more.
const START_TIME_MAX: SimDuration = SimDuration::from_secs(180);

/// A file with one of these is meant to be a lesson, even if it has no steps yet.
pub(crate) const LESSON_FIELDS: [&str; 5] = ["steps", "pages", "solutions", "wrong", "assessment"];

/// In the app an experiment is a sandbox, and this is its one step.
const STORY: [(&str, &str); 3] = [
    (
        "en",
        "This is an experiment. Its failures happen by themselves, and its first view lists them.",
    ),
    ("zh-Hant", "這是一個實驗。故障會自行發生，第一個檢視會列出它們。"),
    ("zh-Hans", "这是一个实验。故障会自行发生，第一个视图会列出它们。"),
];

#[derive(Clone, Copy, Debug)]
pub(crate) struct Defaults {
    waits_for_pods: bool,
    has_visitors: bool,
}

/// Whether its file has no `steps` at all.
#[must_use]
pub fn is_stepless(scenario: &Scenario) -> bool {
    scenario.format.defaults.is_some()
}

/// Whether its result is what its timeline does, since there is no goal to reach.
#[must_use]
pub fn is_experiment(scenario: &Scenario) -> bool {
    let spec = &scenario.format;
    let has_entries = spec.timeline.iter().any(|entry| !entry.at.is_before_arrival);
    is_stepless(scenario) || has_entries && !has_task(spec) && excess(&spec.timeline).is_none()
}

/// Whether it is a lesson with nothing to solve, such as an introduction. Hints or answers show
/// that a goal was meant.
#[must_use]
pub fn is_only_read(scenario: &Scenario) -> bool {
    let spec = &scenario.format;
    let has_help = !spec.solutions.is_empty()
        || !spec.wrong.is_empty()
        || spec.steps.iter().any(|step| !step.hints.is_empty());
    !spec.steps.is_empty() && !has_task(spec) && !has_help && !is_experiment(scenario)
}

/// Whether it is to have goals, solutions and a debrief.
pub(crate) fn is_to_solve(scenario: &Scenario) -> bool {
    !is_experiment(scenario) && !is_only_read(scenario)
}

fn has_task(spec: &ScenarioSpec) -> bool {
    spec.pages.is_some()
        || spec.assessment.is_some()
        || spec.steps.iter().any(|step| step.goal.is_some())
}

/// Gives a file without steps what it does not mention. `written` is its `spec`.
pub(crate) fn complete(file: &mut ScenarioFile, written: &Value) {
    let spec = &mut file.spec;
    if spec.title.is_empty() {
        spec.title = Text::Plain(file.metadata.name.clone());
    }
    let say = Text::ByLanguage(STORY.map(|(tag, text)| (tag.to_owned(), text.to_owned())).into());
    spec.steps = vec![Step { say, ..Step::default() }];
    spec.defaults = Some(Defaults {
        waits_for_pods: written.get("settle").is_none(),
        has_visitors: written.get("load").is_none(),
    });

    // Without the plugin or the add-on, such an object would have no effect.
    let needs = |need: Need, kind: &str| {
        let applied = spec.timeline.iter().flat_map(|entry| &entry.apply);
        let mut failures = spec.failures.iter().chain(built_in()).filter(|failure| {
            spec.timeline.iter().any(|entry| entry.failure.as_ref() == Some(&failure.name))
        });
        spec.manifests.iter().chain(applied).any(|object| object["kind"] == kind)
            || failures.any(|failure| failure.needs.contains(&need))
    };
    let needs_policies = needs(Need::Policies, "NetworkPolicy");
    let needs_metrics = needs(Need::Metrics, "HorizontalPodAutoscaler");

    let cluster = &mut spec.cluster;
    if needs_policies && cluster.profile.is_none() {
        cluster.network.get_or_insert(NetworkSpec { plugin: Some(Plugin::Calico), mtu: None });
    }
    // A master runs none of the Pods that the visitors call.
    let home = cluster.control_plane_names().last().filter(|_| cluster.control_plane_nodes);
    for load in spec.load.iter_mut().filter(|load| load.from.is_none() && load.node.is_none()) {
        load.node.clone_from(&home);
    }
    cluster.stand_in_images |= written.pointer("/cluster/standInImages").is_none();

    // `addons: []` asks for none, and a profile has its own.
    let is_refused = written.pointer("/cluster/addons").is_some() && cluster.addons.is_empty();
    if is_refused || cluster.profile.is_some() {
        return;
    }
    if !cluster.addons.iter().any(|addon| matches!(addon, Addon::CoreDns | Addon::SkyDns)) {
        cluster.addons.insert(0, Addon::CoreDns);
    }
    if needs_metrics && !cluster.addons.contains(&Addon::MetricsServer) {
        cluster.addons.push(Addon::MetricsServer);
    }
    let has_class = cluster.addons.contains(&Addon::DefaultStorageClass)
        || spec.manifests.iter().any(is_default_class);
    if !has_class {
        cluster.addons.push(Addon::DefaultStorageClass);
    }
}

fn is_default_class(object: &Value) -> bool {
    object["metadata"]["annotations"]["storageclass.kubernetes.io/is-default-class"] == "true"
}

impl Defaults {
    /// To be called when the cluster has had its usual time to settle.
    pub(crate) fn apply(self, cluster: &mut Cluster) {
        let is_starting = |pod: &Pod| {
            let is_own = !is_system_namespace(pod.metadata.namespace());
            is_own && pod.is_active() && pod.node().is_some() && !pod.is_ready()
        };
        let end = cluster.now() + START_TIME_MAX;
        while self.waits_for_pods && cluster.now() < end && cluster.count::<Pod>(is_starting) > 0 {
            cluster.run_until(cluster.now() + SimDuration::from_secs(5));
        }

        if self.has_visitors {
            visitors::send_to_application(cluster);
        }
    }
}

/// The first field of the timeline that could have no effect where it stands.
pub(crate) fn timeline_flaw(spec: &ScenarioSpec) -> Option<Flaw> {
    let is_experiment = !has_task(spec);
    let own = flaw_in("/spec/timeline", &spec.timeline, is_experiment);
    let of_hosts = || {
        spec.steps.iter().enumerate().find_map(|(index, step)| {
            let host = step.task.as_ref()?.host.as_ref()?;
            flaw_in(&format!("/spec/steps/{index}/task/host/timeline"), &host.timeline, false)
        })
    };

    // A file with steps and no expectations is simply no experiment beyond the limits.
    let is_limited = spec.defaults.is_some() || spec.timeline.iter().any(|it| it.expect.is_some());
    own.or_else(of_hosts)
        .or_else(|| duration_flaw(spec))
        .or_else(|| excess(&spec.timeline).filter(|_| is_limited))
}

fn duration_flaw(spec: &ScenarioSpec) -> Option<Flaw> {
    let duration = spec.duration?.0;
    let later = spec.timeline.iter().filter(|entry| !entry.at.is_before_arrival);
    let last = later.map(|entry| entry.at.span.0 + entry.lasts.unwrap_or_default().0).max();

    let (message, hint) = if has_task(spec) || spec.defaults.is_none() && last.is_none() {
        (
            "only an experiment has a duration".to_owned(),
            "a lesson says how long it takes in `minutes`",
        )
    } else if duration > LENGTH_MAX {
        (format!("an experiment lasts at most {LENGTH_MAX}"), "divide it among several files")
    } else if let Some(last) = last.filter(|last| duration < *last + AFTERMATH_MIN) {
        (
            format!(
                "the timeline acts until {last}, and has to be watched for {AFTERMATH_MIN} more"
            ),
            "`duration` counts from the start, like `at`",
        )
    } else {
        return None;
    };
    Some(Flaw { pointer: "/spec/duration".to_owned(), message, hint: Some(hint.to_owned()) })
}

fn flaw_in(list: &str, timeline: &[TimelineEntry], is_experiment: bool) -> Option<Flaw> {
    timeline.iter().enumerate().find_map(|(index, entry)| {
        let flaw = |field: &str, message: &str, hint: &str| {
            let pointer = format!("{list}/{index}/{field}");
            Some(Flaw { pointer, message: message.to_owned(), hint: Some(hint.to_owned()) })
        };
        let has_others = entry.fault.is_some() || !entry.apply.is_empty() || !entry.run.is_empty();
        let example = "write it like {at: 10s, break: pending, target: web, for: 30s}";

        match entry {
            TimelineEntry { failure: Some(_), .. } if has_others => flaw(
                "break",
                "an entry with `break` cannot have `fault`, `apply` or `run` too",
                "give each an entry of its own; they may have the same `at`",
            ),
            TimelineEntry { failure: None, target: Some(_), .. } => {
                flaw("target", "`target` belongs to `break`, which this entry lacks", example)
            }
            TimelineEntry { failure: None, lasts: Some(_), .. } => {
                flaw("for", "`for` belongs to `break`, which this entry lacks", example)
            }
            TimelineEntry { expect: None, .. } => None,
            _ if !is_experiment => flaw(
                "expect",
                "only an experiment has expectations, and this is a lesson",
                "check the cost in a goal, or remove `steps`",
            ),
            _ if entry.at.is_before_arrival => flaw(
                "expect",
                "nothing is measured before the experiment starts",
                "give this entry a time without a minus sign",
            ),
            _ => None,
        }
    })
}

fn excess(timeline: &[TimelineEntry]) -> Option<Flaw> {
    let is_late = |entry: &TimelineEntry| {
        entry.at.span.0 > LENGTH_MAX.saturating_sub(entry.lasts.unwrap_or_default().0)
            || entry.lasts.is_some_and(|span| span.0 > LENGTH_MAX)
    };
    let (pointer, message) = match timeline.iter().position(is_late) {
        Some(index) => (
            format!("/spec/timeline/{index}"),
            format!("the timeline of an experiment lasts at most {LENGTH_MAX}"),
        ),
        None if timeline.len() > ENTRIES_MAX => (
            "/spec/timeline".to_owned(),
            format!("the timeline of an experiment has at most {ENTRIES_MAX} entries"),
        ),
        None => return None,
    };
    Some(Flaw { pointer, message, hint: Some("divide it among several files".to_owned()) })
}
