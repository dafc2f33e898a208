//! Nodes. Source: `pkg/registry/core/node/strategy.go`, `validation.ValidateNode`.

use podlab_engine::SortedSet;
use podlab_model::core::{Node, NodeSpec, Taint};
use podlab_model::names;

use super::{Strategy, addresses, internal_form};
use crate::field_errors::Errors;
use crate::field_path::Path;

impl Strategy for Node {
    fn set_defaults(&mut self) {
        sync_pod_cidrs(self.spec.get_or_insert_default());

        let status = self.status.get_or_insert_default();
        if status.allocatable.is_none() {
            status.allocatable.clone_from(&status.capacity);
        }
        // These are non-pointer structs in Go, so they are serialized even when empty.
        status.daemon_endpoints.get_or_insert_default().kubelet_endpoint.get_or_insert_default();
        status.node_info.get_or_insert_default();
    }

    fn prepare_for_update(&mut self, old: &Self) {
        if self.status != old.status {
            self.status.clone_from(&old.status);
        }
    }

    fn take_status(&mut self, from: &Self) {
        self.status.clone_from(&from.status);
    }

    fn validate(&self, errors: &mut Errors) {
        let Some(spec) = &self.spec else { return };
        // Upstream reports errors in `spec.taints` under `metadata.taints`.
        validate_taints(
            spec.taints.as_deref().unwrap_or_default(),
            Path::new("metadata.taints"),
            errors,
        );

        validate_ranges(spec.pod_cidrs.as_deref().unwrap_or_default(), errors);
    }

    fn validate_update(&self, old: &Self, errors: &mut Errors) {
        // Both fields can be set once.
        let none = NodeSpec::default();
        let new = self.spec.as_ref().unwrap_or(&none);
        let old = old.spec.as_ref().unwrap_or(&none);
        if old.pod_cidrs.is_some() && new.pod_cidrs != old.pod_cidrs {
            let detail = "node updates may not change podCIDR except from \"\" to valid";
            errors.forbidden("spec.podCIDRs", detail);
        }
        if is_overwritten(new.provider_id.as_deref(), old.provider_id.as_deref()) {
            let detail = "node updates may not change providerID except from \"\" to valid";
            errors.forbidden("spec.providerID", detail);
        }

        if new.external_id != old.external_id {
            errors.forbidden("spec.externalID", "may not be updated");
        }
    }
}

fn validate_ranges(ranges: &[String], errors: &mut Errors) {
    let list = Path::new("spec.podCIDRs");
    for (index, range) in ranges.iter().enumerate() {
        errors.all_invalid(list.index(index), range, addresses::cidr(range));
    }

    let v6_count = ranges.iter().filter(|range| addresses::is_v6(range)).count();
    if v6_count > 1 || ranges.len() - v6_count > 1 {
        errors.invalid(list, ranges, "may specify no more than one CIDR for each IP family");
    }
}

fn is_overwritten(new: Option<&str>, old: Option<&str>) -> bool {
    old.is_some_and(|old| !old.is_empty()) && new != old
}

/// Keeps `podCIDR` equal to `podCIDRs[0]`; on a conflict `podCIDR` wins. Source:
/// `Convert_v1_NodeSpec_To_core_NodeSpec`.
fn sync_pod_cidrs(spec: &mut NodeSpec) {
    let primary = spec.pod_cidr.clone().filter(|range| !range.is_empty());
    let first = spec.pod_cidrs.iter().flatten().next().cloned();
    match primary {
        Some(primary) if first.as_ref() != Some(&primary) => spec.pod_cidrs = Some(vec![primary]),
        None if first.is_some() => spec.pod_cidr = first,
        _ => {}
    }
}

/// Source: `validateNodeTaints`.
fn validate_taints(taints: &[Taint], list: Path<'_>, errors: &mut Errors) {
    let mut seen = SortedSet::new();
    for (index, taint) in taints.iter().enumerate() {
        let field = list.index(index);
        errors.all_invalid(field.child("key"), &taint.key, names::label_key(&taint.key));
        let value = taint.value.as_deref().unwrap_or_default();
        errors.all_invalid(field.child("value"), value, names::label_value(value));

        if taint.effect.is_empty() {
            errors.required(field.child("effect"), "");
        } else {
            errors.one_of(
                field.child("effect"),
                Some(&taint.effect),
                &["NoSchedule", "PreferNoSchedule", "NoExecute"],
            );
        }

        if !seen.insert((&taint.key, &taint.effect)) {
            let rendered = internal_form::to_json("Taint", taint);
            errors.duplicate_preformatted(
                field,
                &format!("{rendered}: taints must be unique by key and effect pair"),
            );
        }
    }
}
