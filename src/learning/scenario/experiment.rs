//! Experiments: scenarios that have a cluster and failures, and nothing to solve.
//!
//! A file without `steps` is one, and gets what it does not mention. So is a file whose steps have
//! no goal and whose timeline does something, but that keeps the defaults of a lesson.
//! [`schedule`](crate::schedule) plays the timeline, and the crate `podlab-lab` tells the results.

use serde_json::Value;

use podlab_cluster::{Addon, Cluster, NetworkSpec, is_system_namespace};
use podlab_engine::SimDuration;
use podlab_model::well_known::INGRESS_CLASS_ANNOTATION;
use podlab_model::{Meta, Pod, yaml};
use podlab_network::Plugin;

use crate::assumptions::{self, Mistake, visitors};
use crate::bundle::is_scenario;
use crate::failure::{Need, built_in};
use crate::format::{ScenarioFile, ScenarioSpec, Step};
use crate::lesson::Lesson;
use crate::scenario::Scenario;
use crate::schedule::{Deed, Schedule};
use crate::text::Text;
use crate::timeline_rules::excess;
use crate::{catalog, load};

/// After the usual time to settle, Pods that are still starting get this much more.
const START_TIME_MAX: SimDuration = SimDuration::from_secs(180);

/// A run without a `duration` goes on for at least this long after its last entry.
pub const AFTERMATH: SimDuration = SimDuration::from_secs(120);

/// A file with one of these is meant to be a lesson, even if it has no steps yet.
pub(crate) const LESSON_FIELDS: [&str; 5] = ["steps", "pages", "solutions", "wrong", "assessment"];

/// Begins the text of an experiment that contains the files which its author named.
pub const COPIED_HEADING: &str = "\
# The files that the scenario names have been copied into this one.
# A saved copy names those files instead, or has placeholders for values that may be private.
";

/// In the app an experiment is a sandbox, and this is its one step.
const STORY: [(&str, &str); 3] = [
    (
        "en",
        "The failures of this scenario are injected automatically, and its first view lists them.",
    ),
    ("zh-Hant", "這是一個情境。故障會自行發生，第一個檢視會列出它們。"),
    ("zh-Hans", "这是一个场景。故障会自行发生，第一个视图会列出它们。"),
];

/// The same for `podlab lab PATH`.
const OWN_LAB_STORY: [(&str, &str); 3] = [
    (
        "en",
        "Your application runs on the lab's machines. Break any part of it, and see what happens.",
    ),
    ("zh-Hant", "你的應用程式在實驗室的機器上執行。弄壞其中任何一部分，看看會發生什麼事。"),
    ("zh-Hans", "你的应用在实验室的机器上运行。弄坏其中任何一部分，看看会发生什么。"),
];

#[derive(Clone, Copy, Debug)]
pub(crate) struct Defaults {
    waits_for_pods: bool,
    pub(crate) has_visitors: bool,
    /// Whether the file leaves the machines to podlab.
    pub(crate) chooses_cluster: bool,
}

/// Whether its file has no `steps` at all.
#[must_use]
pub fn is_stepless(scenario: &Scenario) -> bool {
    scenario.spec().defaults.is_some()
}

/// Like [`is_stepless`], for the text of a scenario file that need not load.
#[must_use]
pub fn is_stepless_text(text: &str) -> bool {
    let Ok(documents) = yaml::read("", text) else {
        return !LESSON_FIELDS.iter().any(|field| text.contains(&format!("{field}:")));
    };
    let mut scenarios = documents.iter().filter(|document| is_scenario(&document.value));
    scenarios.all(|own| LESSON_FIELDS.iter().all(|field| own.value["spec"].get(field).is_none()))
}

/// Whether its result is what its timeline does, since there is no goal to reach.
#[must_use]
pub fn is_experiment(scenario: &Scenario) -> bool {
    let spec = scenario.spec();
    let has_entries = spec.timeline.iter().any(|entry| !entry.at.is_before_arrival);
    is_stepless(scenario) || has_entries && !has_task(spec) && excess(&spec.timeline).is_none()
}

/// Whether it is an experiment that has run for its `duration`, or else for the [`AFTERMATH`] of its
/// last entry and repair. `elapsed` counts from the arrival.
#[must_use]
pub fn is_watched(lesson: &Lesson, elapsed: SimDuration) -> bool {
    if !is_experiment(lesson.scenario()) || Schedule::of(lesson).is_frozen() {
        return false;
    }

    let schedule = Schedule::of(lesson);
    let ends = schedule.cues().iter().enumerate().map(|(index, cue)| match &cue.deed {
        Deed::Break(failure) => schedule.time_of(index) + failure.lasts.unwrap_or_default(),
        _ => schedule.time_of(index),
    });
    let end = match lesson.scenario().spec().duration {
        Some(span) => Some(schedule.paused_for() + span.0),
        None => ends.max().map(|last| last + AFTERMATH),
    };
    end.is_some_and(|end| elapsed >= end)
}

/// Whether its timeline has results to show: it is an experiment, or a lesson with named failures.
#[must_use]
pub fn has_results(scenario: &Scenario) -> bool {
    let spec = scenario.spec();
    let has_failure =
        spec.timeline.iter().any(|it| it.failure.is_some() && !it.at.is_before_arrival);
    is_experiment(scenario)
        || has_failure && spec.assessment.is_none() && excess(&spec.timeline).is_none()
}

/// A text of it that needs no other file. If possible that is the author's, which has comments.
#[must_use]
pub fn text_to_edit(scenario: &Scenario) -> String {
    let mut written =
        catalog::text_of(scenario.name()).into_iter().chain([&*scenario.origins.lesson.text]);
    match written.find(|text| load::read("", text).is_ok_and(|it| it.text == scenario.text)) {
        Some(text) => text.to_owned(),
        None => format!("{COPIED_HEADING}{}", scenario.text),
    }
}

/// Whether it is a lesson with nothing to solve, such as an introduction. Hints or answers show
/// that a goal was meant.
#[must_use]
pub fn is_only_read(scenario: &Scenario) -> bool {
    let spec = scenario.spec();
    let has_help = !spec.solutions.is_empty()
        || !spec.wrong.is_empty()
        || spec.steps.iter().any(|step| !step.hints.is_empty());
    !spec.steps.is_empty() && !has_task(spec) && !has_help && !is_experiment(scenario)
}

/// Whether it is to have goals, solutions and a debrief.
pub(crate) fn is_to_solve(scenario: &Scenario) -> bool {
    !is_experiment(scenario) && !is_only_read(scenario)
}

pub(crate) fn has_task(spec: &ScenarioSpec) -> bool {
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
    let is_own_lab = file.metadata.labels.contains_key(catalog::OWN_LAB_LABEL);
    let story = if is_own_lab { OWN_LAB_STORY } else { STORY };
    let say = Text::ByLanguage(story.map(|(tag, text)| (tag.to_owned(), text.to_owned())).into());
    spec.steps = vec![Step { say, ..Step::default() }];
    spec.defaults = Some(Defaults {
        waits_for_pods: written.get("settle").is_none(),
        has_visitors: written.get("load").is_none(),
        chooses_cluster: written.get("cluster").is_none(),
    });

    // Without the plugin or the add-on, such an object would have no effect.
    let needs = |need: Need, kind: Option<&str>| {
        let applied = spec.timeline.iter().flat_map(|entry| &entry.apply);
        let mut failures = spec.failures.iter().chain(built_in()).filter(|failure| {
            spec.timeline.iter().any(|entry| entry.failure.as_ref() == Some(&failure.name))
        });
        spec.manifests
            .iter()
            .chain(applied)
            .any(|object| Some(&object["kind"]) == kind.map(Value::from).as_ref())
            || failures.any(|failure| failure.needs.contains(&need))
    };
    let needs_policies = needs(Need::Policies, Some("NetworkPolicy"));
    let needs_metrics = needs(Need::Metrics, Some("HorizontalPodAutoscaler"));
    let needs_masters = needs(Need::ThreeMasters, None) && written.get("cluster").is_none();

    let cluster = &mut spec.cluster;
    if needs_masters {
        cluster.control_planes = 3;
    }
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
    let has = |is_it: &dyn Fn(&Value) -> bool| spec.manifests.iter().any(is_it);
    let is_in = |object: &Value, namespace| object["metadata"]["namespace"] == namespace;
    let controllers = [Addon::IngressNginx, Addon::HaproxyIngress, Addon::Traefik];
    let needs_controller = has(&|object| object["kind"] == "Ingress")
        && !has(&|object| object["kind"] == "IngressClass" || is_in(object, "ingress-nginx"))
        && !controllers.iter().any(|addon| cluster.addons.contains(addon));
    let is_balanced =
        written.get("cluster").is_none() && has(&|object| object["spec"]["type"] == "LoadBalancer");
    let needs_pool =
        (is_balanced || needs_controller) && !has(&|object| is_in(object, "metallb-system"));

    if needs_controller {
        cluster.addons.push(Addon::IngressNginx);
        // An Ingress gets the default class only if that exists first, so it is named here.
        for ingress in spec.manifests.iter_mut().filter(|object| object["kind"] == "Ingress") {
            let is_annotated =
                ingress["metadata"]["annotations"][INGRESS_CLASS_ANNOTATION].is_string();
            if let Some(fields) =
                ingress.get_mut("spec").and_then(Value::as_object_mut).filter(|_| !is_annotated)
            {
                fields.entry("ingressClassName").or_insert("nginx".into());
            }
        }
    }
    if needs_pool {
        if !cluster.addons.contains(&Addon::Metallb) {
            cluster.addons.push(Addon::Metallb);
        }
        // After the file's own objects, whose places in the file are known by their indices.
        spec.manifests.extend(assumptions::address_pool());
    }
    let has_class = cluster.addons.contains(&Addon::DefaultStorageClass)
        || spec.manifests.iter().any(is_default_class);
    if !has_class {
        cluster.addons.push(Addon::DefaultStorageClass);
    }
}

/// Whether this manifest is a quota that is listed after a workload of its namespace.
#[must_use]
pub fn is_late_quota(manifests: &[Value], index: usize) -> bool {
    fn namespace(object: &Value) -> &str {
        object["metadata"]["namespace"].as_str().unwrap_or("default")
    }

    let quota = &manifests[index];
    let has_pods =
        |object: &Value| object["kind"] == "Pod" || object["spec"].get("template").is_some();
    quota["kind"] == "ResourceQuota"
        && manifests[..index]
            .iter()
            .any(|object| has_pods(object) && namespace(object) == namespace(quota))
}

fn is_default_class(object: &Value) -> bool {
    object["metadata"]["annotations"]["storageclass.kubernetes.io/is-default-class"] == "true"
}

impl Defaults {
    /// To be called when the cluster has had its usual time to settle.
    pub(crate) fn apply(self, cluster: &mut Cluster, spec: &ScenarioSpec) -> Result<(), Mistake> {
        let is_starting = |pod: &Pod| {
            let is_own = !is_system_namespace(pod.metadata.namespace());
            is_own && pod.is_active() && pod.node().is_some() && !pod.is_ready()
        };
        let end = cluster.now() + START_TIME_MAX;
        while self.waits_for_pods && cluster.now() < end && cluster.count::<Pod>(is_starting) > 0 {
            cluster.run_until(cluster.now() + SimDuration::from_secs(5));
        }

        assumptions::make(cluster, &spec.workloads)?;
        if self.has_visitors {
            let targets = spec.timeline.iter().filter_map(|entry| entry.target.as_deref());
            visitors::send_to_application(cluster, &Vec::from_iter(targets), None);
        }
        Ok(())
    }

    /// Gives podlab's own nodes the zones or racks that a failure in the timeline requires.
    pub(crate) fn label_nodes(
        self,
        cluster: &mut Cluster,
        spec: &ScenarioSpec,
    ) -> Result<(), String> {
        for (failure, need) in [("zone-down", Need::Zones), ("rack-down", Need::Racks)] {
            let mut entries = spec.timeline.iter();
            if self.chooses_cluster
                && entries.any(|entry| entry.failure.as_deref() == Some(failure))
            {
                assumptions::supply(cluster, need, None)?;
            }
        }
        Ok(())
    }
}
