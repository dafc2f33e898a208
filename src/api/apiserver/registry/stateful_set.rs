//! StatefulSets. Source: `pkg/registry/apps/statefulset/strategy.go`,
//! `pkg/apis/apps/v1/defaults.go`, `validation.go`.

use std::borrow::Cow;
use std::sync::Arc;

use podlab_engine::SimTime;
use podlab_model::apps::{StatefulSet, StatefulSetSpec, StatefulSetStatus};
use podlab_model::core::{
    PersistentVolumeClaim, PersistentVolumeClaimSpec, PersistentVolumeClaimVolumeSource, PodSpec,
    PodTemplateSpec, Volume,
};
use podlab_model::metav1::IntOrString;
use podlab_model::{Kind, Meta, names};

use super::int_or_percent::{is_zero, validate_at_most_100_percent, validate_int_or_percent};
use super::name_set::NameSet;
use super::{Strategy, internal_form, persistent_volume_claim, pod_template};
use crate::field_errors::Errors;
use crate::field_path::Path;

const UPDATE_FORBIDDEN: &str = "updates to statefulset spec for fields other than 'replicas', \
    'ordinals', 'template', 'updateStrategy', 'revisionHistoryLimit', \
    'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are forbidden";

impl Strategy for StatefulSet {
    has_generation!();
    has_status!(starts_as StatefulSetStatus::default());

    // The name is the prefix of its Pods' host names.
    fn validate_name(name: &str) -> Vec<String> {
        names::dns1123_label(name)
    }

    fn set_defaults(&mut self) {
        let spec = self.spec.get_or_insert_default();
        spec.pod_management_policy.get_or_insert_with(|| "OrderedReady".into());
        // Go writes this field even if it is empty.
        spec.service_name.get_or_insert_default();

        let strategy = spec.update_strategy.get_or_insert_default();
        // A strategy that names its type gets no `rollingUpdate`, unlike that of a Deployment.
        if strategy.type_.as_deref().is_none_or(str::is_empty) {
            strategy.type_ = Some("RollingUpdate".into());
            strategy.rolling_update.get_or_insert_default();
        }
        if strategy.type_.as_deref() == Some("RollingUpdate")
            && let Some(rolling) = &mut strategy.rolling_update
        {
            rolling.partition.get_or_insert(0);
        }

        let retention = spec.persistent_volume_claim_retention_policy.get_or_insert_default();
        retention.when_deleted.get_or_insert_with(|| "Retain".into());
        retention.when_scaled.get_or_insert_with(|| "Retain".into());

        spec.replicas.get_or_insert(1);
        spec.revision_history_limit.get_or_insert(10);
        pod_template::set_defaults(&mut spec.template);
        for claim in spec.volume_claim_templates.iter_mut().flatten() {
            persistent_volume_claim::default_volume_mode(claim.spec.get_or_insert_default());
            claim.status.get_or_insert_default().phase.get_or_insert_with(|| "Pending".into());
        }
    }

    fn validate(&self, errors: &mut Errors) {
        let Some(spec) = &self.spec else { return };
        let no_claim = PersistentVolumeClaimSpec::default();
        let policy = spec.pod_management_policy.as_deref().unwrap_or_default();
        if !["OrderedReady", "Parallel"].contains(&policy) {
            errors.invalid(
                "spec.podManagementPolicy",
                policy,
                "must be 'OrderedReady' or 'Parallel'",
            );
        }

        validate_update_strategy(spec, errors);

        if let Some(retention) = &spec.persistent_volume_claim_retention_policy {
            let field = "spec.persistentVolumeClaimRetentionPolicy";
            let policies = ["Retain", "Delete"];
            errors.one_of(
                format_args!("{field}.whenDeleted"),
                retention.when_deleted.as_deref(),
                &policies,
            );
            errors.one_of(
                format_args!("{field}.whenScaled"),
                retention.when_scaled.as_deref(),
                &policies,
            );
        }

        for (index, claim) in spec.volume_claim_templates.iter().flatten().enumerate() {
            let field = format!("spec.volumeClaimTemplates[{index}].spec");
            persistent_volume_claim::validate_spec(
                claim.spec.as_ref().unwrap_or(&no_claim),
                Path::new(&field),
                errors,
            );
        }

        errors.non_negative("spec.replicas", spec.replicas);
        errors.non_negative("spec.minReadySeconds", spec.min_ready_seconds);
        errors.non_negative(
            "spec.ordinals.start",
            spec.ordinals.as_ref().and_then(|ordinals| ordinals.start),
        );
        if let Some(name) = spec.service_name.as_deref().filter(|name| !name.is_empty()) {
            errors.all_invalid("spec.serviceName", name, names::dns1123_label(name));
        }

        pod_template::validate(
            Kind::StatefulSet,
            &spec.selector,
            &effective_template(spec),
            errors,
        );
    }

    fn validate_update(&self, old: &Self, errors: &mut Errors) {
        let (Some(new), Some(old)) = (&self.spec, &old.spec) else { return };
        if mask_mutable_fields(old, new) != *old {
            errors.forbidden("spec", UPDATE_FORBIDDEN);
        }
    }
}

fn validate_update_strategy(spec: &StatefulSetSpec, errors: &mut Errors) {
    let Some(strategy) = &spec.update_strategy else { return };

    let kind = strategy.type_.as_deref().unwrap_or_default();
    if !["RollingUpdate", "OnDelete"].contains(&kind) {
        let detail = "must be 'RollingUpdate' or 'OnDelete'";
        errors.invalid_preformatted(
            "spec.updateStrategy",
            &internal_form::to_json("StatefulSetUpdateStrategy", strategy),
            detail,
        );
    } else if kind == "OnDelete" && strategy.rolling_update.is_some() {
        let detail = "only allowed for updateStrategy 'RollingUpdate'";
        let rendered =
            internal_form::to_json("RollingUpdateStatefulSetStrategy", &strategy.rolling_update);
        errors.invalid_preformatted("spec.updateStrategy.rollingUpdate", &rendered, detail);
    }

    if kind != "RollingUpdate" {
        return;
    }

    let partition = strategy.rolling_update.as_ref().and_then(|rolling| rolling.partition);
    errors.non_negative("spec.updateStrategy.rollingUpdate.partition", partition);
    if let Some(unavailable) =
        strategy.rolling_update.as_ref().and_then(|rolling| rolling.max_unavailable.as_ref())
    {
        let field = "spec.updateStrategy.rollingUpdate.maxUnavailable";
        validate_int_or_percent(unavailable, field, errors);
        if is_zero(unavailable) {
            errors.invalid(field, serde_json::json!(unavailable), "cannot be 0");
        }
        validate_at_most_100_percent(unavailable, field, errors);
    }
}

pub(super) fn max_unavailable(set: &StatefulSet) -> Option<&IntOrString> {
    set.spec.as_ref()?.update_strategy.as_ref()?.rolling_update.as_ref()?.max_unavailable.as_ref()
}

/// Defaults or drops `maxUnavailable` according to its feature gate. Source:
/// `dropStatefulSetDisabledFields`, `SetDefaults_StatefulSet`.
pub(super) fn gate_max_unavailable(set: &mut Arc<StatefulSet>, is_on: bool, is_used: bool) {
    if max_unavailable(set).is_some() == is_on || is_used {
        return;
    }

    let strategy = Arc::make_mut(set).spec.as_mut().and_then(|spec| spec.update_strategy.as_mut());
    if let Some(rolling) = strategy.and_then(|strategy| strategy.rolling_update.as_mut()) {
        rolling.max_unavailable = is_on.then_some(IntOrString::Int(1));
    }
}

/// The template with a volume for each claim template, and without `hostname` and `subdomain`,
/// which the controller overwrites.
fn effective_template(spec: &StatefulSetSpec) -> Cow<'_, PodTemplateSpec> {
    let mut template = Cow::Borrowed(&spec.template);
    let Some(pod) = &spec.template.spec else { return template };
    let claims = spec.volume_claim_templates.as_deref().unwrap_or_default();
    if claims.is_empty() && pod.subdomain.is_none() && pod.hostname.is_none() {
        return template;
    }

    // A claim template hides a volume or another claim template of the same name.
    let mut seen = NameSet::default();
    let distinct = claims.iter().filter(|claim| seen.insert(claim.metadata.name()));
    let mut volumes: Vec<Volume> = distinct.map(volume_of).collect();
    let own = pod.volumes.iter().flatten().filter(|own| !seen.contains(&own.name));
    volumes.extend(own.cloned());
    let pod = PodSpec { subdomain: None, hostname: None, volumes: Some(volumes), ..pod.clone() };
    template.to_mut().spec = Some(pod);
    template
}

fn volume_of(claim: &PersistentVolumeClaim) -> Volume {
    let claim_name = claim.metadata.name().to_owned();
    let source =
        PersistentVolumeClaimVolumeSource { claim_name: claim_name.clone(), read_only: None };
    Volume { name: claim_name, persistent_volume_claim: Some(source), ..Volume::default() }
}

/// `new` with every mutable field reset to its old value.
fn mask_mutable_fields(old: &StatefulSetSpec, new: &StatefulSetSpec) -> StatefulSetSpec {
    StatefulSetSpec {
        replicas: old.replicas,
        ordinals: old.ordinals.clone(),
        template: old.template.clone(),
        update_strategy: old.update_strategy.clone(),
        revision_history_limit: old.revision_history_limit,
        persistent_volume_claim_retention_policy: old
            .persistent_volume_claim_retention_policy
            .clone(),
        min_ready_seconds: old.min_ready_seconds,
        ..new.clone()
    }
}
