//! Changes the namespaces and the names of resources.
//!
//! Source: kustomize's `api/filters/namespace/namespace.go` and `PrefixTransformer.go`.

use serde_json::{Value, json};

use super::fields::{FieldSpec, expect_node_kind, scalar_text, set_scalar};
use super::{Resource, repeated_id};

const NAME: &str = "metadata/name";

/// The subjects of bindings that move into the namespace, though no resource declares them.
#[derive(Clone, Copy)]
pub(super) enum Subjects {
    NamedDefault,
    ServiceAccounts,
    Nobody,
}

pub(super) struct Move<'c> {
    pub(super) namespace: &'c str,
    /// The fields besides `metadata.namespace`.
    pub(super) specs: &'c [FieldSpec],
    pub(super) unset_only: bool,
    pub(super) subjects: Subjects,
}

/// Source: `builtinpluginconsts/namespace.go`.
pub(super) fn namespace_specs() -> Vec<FieldSpec> {
    let service = FieldSpec::table("APIService..apiregistration.k8s.io", "spec/service/namespace");
    let conversion = FieldSpec::table(
        "CustomResourceDefinition..apiextensions.k8s.io",
        "spec/conversion/webhook/clientConfig/service/namespace",
    );
    let service = service.into_iter().map(FieldSpec::creating).collect();
    [FieldSpec::table("Namespace", NAME), service, conversion].concat()
}

pub(super) fn name_specs() -> Vec<FieldSpec> {
    FieldSpec::table("", NAME)
}

impl Move<'_> {
    pub(super) fn apply(&self, resources: &mut [Resource]) -> Result<(), String> {
        if self.namespace.is_empty() {
            return Ok(());
        }
        for resource in resources.iter_mut() {
            self.apply_to(resource)?;
        }
        repeated_id(resources).map_or(Ok(()), |id| {
            Err(format!("namespace transformation produces ID conflict: {id}"))
        })
    }

    fn apply_to(&self, resource: &mut Resource) -> Result<(), String> {
        resource.remember_id();
        if resource.id().is_namespaced() {
            self.set(&mut resource.value["metadata"]["namespace"])?;
        }

        let is_binding = matches!(resource.kind(), "RoleBinding" | "ClusterRoleBinding");
        if let Some(subjects) = resource.value.get_mut("subjects").filter(|_| is_binding) {
            self.move_subjects(subjects).map_err(|why| {
                format!("setting namespace on (cluster)role binding subjects: {why}")
            })?;
        }

        for spec in self.specs {
            let is_left_out = match spec.path.as_str() {
                "metadata/namespace" => true,
                "subjects/namespace" => is_binding && !spec.kind.is_empty(),
                // Other groups have kinds that are called Namespace, too.
                NAME => resource.value["apiVersion"] != "v1",
                _ => false,
            };
            if !is_left_out {
                spec.visit(resource, &mut |field| self.set(field))?;
            }
        }
        Ok(())
    }

    fn move_subjects(&self, subjects: &mut Value) -> Result<(), String> {
        let (field, wanted) = match self.subjects {
            Subjects::NamedDefault => ("name", "default"),
            Subjects::ServiceAccounts => ("kind", "ServiceAccount"),
            Subjects::Nobody => return Ok(()),
        };

        expect_node_kind(&json!([]), subjects)?;
        for subject in subjects.as_array_mut().into_iter().flatten() {
            expect_node_kind(&json!({}), subject)?;
            if subject[field] == wanted {
                self.set(&mut subject["namespace"])?;
            }
        }
        Ok(())
    }

    fn set(&self, field: &mut Value) -> Result<(), String> {
        if self.unset_only && !scalar_text(field).is_empty() {
            return Ok(());
        }
        set_scalar(field, self.namespace.into())
    }
}

pub(super) fn add_affixes(
    resources: &mut [Resource],
    prefix: &str,
    suffix: &str,
    specs: &[FieldSpec],
) -> Result<(), String> {
    for resource in resources {
        // These kinds get no prefix or suffix; the name of a CRD or an APIService is prescribed.
        if matches!(
            (resource.kind(), resource.group_version().0),
            ("Namespace" | "CustomResourceDefinition", _)
                | ("APIService", "apiregistration.k8s.io")
        ) {
            continue;
        }

        for (before, after) in [(prefix, ""), ("", suffix)].into_iter().filter(|it| *it != ("", ""))
        {
            for spec in specs {
                if spec.path == NAME && spec.selects(&resource.id()) {
                    resource.remember_id();
                    if after.is_empty() {
                        resource.affixes.prefixes.push(before.to_owned());
                    } else {
                        resource.affixes.suffixes.push(after.to_owned());
                    }
                }
                spec.visit(resource, &mut |field| {
                    let text = format!("{before}{}{after}", scalar_text(field));
                    set_scalar(field, text.into())
                })?;
            }
        }
    }
    Ok(())
}
