//! Writes a scenario that has the application as it is now, with all that the learner has changed.
//!
//! A comparison needs one to try another number of masters, and `save` needs one as an experiment's file.

use std::sync::Arc;

use serde_json::{Value, json};

use podlab_cluster::Cluster;
use podlab_import::export::manifests;
use podlab_model::yaml;
use podlab_scenario::Scenario;
use podlab_scenario::failure::{self, Plan, Target};

use crate::trial::LabError;

/// What an experiment takes over from the scenario in which it was tried.
pub(crate) const SURROUNDINGS: [&str; 6] =
    ["cluster", "workloads", "settle", "images", "behaviours", "load"];

/// Masters cannot be added to a running cluster, so the scenario starts anew.
///
/// # Errors
/// When the scenario does not load like that.
pub fn with_masters(
    scenario: &Scenario,
    cluster: &Cluster,
    masters: u32,
) -> Result<Arc<Scenario>, LabError> {
    let mut file = file_of(scenario)?;
    file["spec"]["cluster"]["controlPlanes"] = masters.into();
    file["spec"]["manifests"] = manifests(cluster).into();

    let changed = podlab_scenario::load_stored(&scenario.source, &yaml::write(&file));
    let mut changed = changed.map_err(|error| LabError::Refused(error.to_string()))?;
    changed.ignored_files.clone_from(&scenario.ignored_files);
    Ok(Arc::new(changed))
}

/// The text of an experiment in which the plan strikes the application of `before`. It has the real
/// values of all objects.
///
/// # Errors
/// When the scenario's own text cannot be read.
pub fn experiment_file(
    scenario: &Scenario,
    before: &Cluster,
    plan: &Plan,
    name: &str,
) -> Result<String, LabError> {
    let old = file_of(scenario)?;
    let kept = SURROUNDINGS.into_iter().filter_map(|it| Some((it, old["spec"].get(it)?.clone())));
    let mut spec = Value::from_iter(kept);

    let mut entry = json!({"at": "10s", "break": plan.failure.name});
    if let Some(target) = target_to_repeat(plan) {
        entry["target"] = target.into();
    }
    spec["timeline"] = json!([entry]);

    // The file has the failure itself only where its name alone would mean something else.
    let original = failure::find(scenario, &plan.failure.name);
    let original = original.map_err(|error| LabError::Refused(error.to_string()))?;
    let fresh = Plan::new(original, before, target_to_repeat(plan).as_deref());
    let repeat = plan.to_repeat();
    if !failure::built_in().contains(original) || !fresh.is_ok_and(|it| it.to_repeat() == repeat) {
        spec["failures"] = json!([repeat.written(if original.instead.is_empty() {
            original
        } else {
            &plan.failure
        })]);
    }

    // The files may be a user's whole folder, and only a scenario's own failure can need them.
    if !failure::built_in().contains(original)
        && let Some(files) = old["spec"].get("files")
    {
        spec["files"] = files.clone();
    }

    let file = json!({"apiVersion": old["apiVersion"], "kind": "Scenario", "metadata": {"name": name}, "spec": spec});
    let documents = [file].into_iter().chain(manifests(before));
    Ok(Vec::from_iter(documents.map(|it| yaml::write(&it))).join("---\n"))
}

/// The target by which a plan is made again. A workload may have moved to another node by then, and
/// another master may lead.
#[must_use]
pub fn target_to_repeat(plan: &Plan) -> Option<String> {
    let key = match plan.failure.target {
        Target::Master | Target::Cluster => None,
        Target::Node => plan.site.focus().or_else(|| plan.target.clone()),
        _ => plan.target.clone(),
    }?;
    Some(match &*key.namespace {
        "" | "default" => key.to_string(),
        namespace => format!("{namespace}/{key}"),
    })
}

pub(crate) fn file_of(scenario: &Scenario) -> Result<Value, LabError> {
    let documents = yaml::read(&scenario.source, &scenario.text);
    let documents = documents.map_err(|error| LabError::Refused(error.to_string()))?;
    let own = documents.into_iter().map(|it| it.value).find(|it| it["kind"] == "Scenario");
    own.ok_or_else(|| LabError::Refused(format!("{} is not a scenario file", scenario.source)))
}
