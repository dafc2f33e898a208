//! Creates the Pods of a Job.
//!
//! Models `pkg/controller/job/job_controller.go`, `manageJob`, and `indexed_job_utils.go`.

use podlab_model::batch::Job;
use podlab_model::core::{EnvVar, EnvVarSource, ObjectFieldSelector};
use podlab_model::{Kind, Meta, Pod};

use super::indexes::INDEX;
use super::{FINALIZER, is_tracked};
use crate::pod_template::PodTemplate;

/// The environment variable with the completion index. Source: `completionIndexEnvName`.
const INDEX_VARIABLE: &str = "JOB_COMPLETION_INDEX";
/// The API server cuts a longer `generateName`. Source: `MaxGeneratedNameLength`.
const NAME_PREFIX_MAX: usize = 58;

/// A new Pod of the Job. `index` is its completion index; `carried` are annotations with the
/// earlier failures of that index.
pub(super) fn pod(
    job: &Job,
    template: &PodTemplate,
    index: Option<i32>,
    carried: Vec<(&'static str, String)>,
) -> Pod {
    let mut pod = template.pod();
    // The Pod is born with the finalizer, so it cannot disappear before it is counted.
    track(&mut pod);
    if let Some(index) = index {
        set_index(job, &mut pod, index);
    }
    for (key, value) in carried {
        pod.metadata.make_mut().annotations.get_or_insert_default().insert(key.into(), value);
    }
    pod
}

/// Adds the finalizer, unless the Pod has it.
pub(super) fn track(pod: &mut Pod) {
    if !is_tracked(pod) {
        pod.metadata.make_mut().finalizers.get_or_insert_default().push(FINALIZER.to_owned());
    }
}

fn set_index(job: &Job, pod: &mut Pod, index: i32) {
    let text = index.to_string();
    pod.metadata.make_mut().annotations.get_or_insert_default().insert(INDEX.into(), text.clone());
    pod.metadata.make_mut().labels.get_or_insert_default().insert(INDEX.into(), text);
    pod.metadata.make_mut().generate_name = Some(name_prefix(job.metadata.name(), index));

    // With a headless Service, the predictable host name lets the Pods of a Job find each other.
    let spec = pod.spec_mut();
    spec.hostname = Some(format!("{}-{index}", job.metadata.name()));

    // Source: `addCompletionIndexEnvVariable`, with `PodIndexLabel`.
    let path = format!("metadata.labels['{INDEX}']");
    let source = EnvVarSource {
        field_ref: Some(ObjectFieldSelector { api_version: None, field_path: path }),
        ..EnvVarSource::default()
    };
    let variable = EnvVar { name: INDEX_VARIABLE.into(), value: None, value_from: Some(source) };
    for container in spec.init_containers.iter_mut().flatten().chain(&mut spec.containers) {
        let variables = container.env.get_or_insert_default();
        if variables.iter().all(|one| one.name != INDEX_VARIABLE) {
            variables.push(variable.clone());
        }
    }
}

/// `JOB-INDEX-`. A long name of a Job is cut, never the index. Source: `podGenerateNameWithIndex`.
fn name_prefix(job: &str, index: i32) -> String {
    let suffix = format!("-{index}-");
    let room = NAME_PREFIX_MAX.saturating_sub(suffix.len());
    format!("{}{suffix}", job.get(..room).unwrap_or(job))
}

pub(super) fn template(job: &Job) -> Option<PodTemplate> {
    Some(PodTemplate::new(&job.spec.as_ref()?.template, Kind::Job, &job.metadata))
}
