//! DefaultIngressClass: an Ingress that names no class gets the default one, if there is any.
//!
//! Source: `plugin/pkg/admission/network/defaultingressclass/admission.go`.

use podlab_model::networking::{Ingress, IngressClass};
use podlab_model::{Meta, well_known};

use super::default_storage_class::newest_default;
use super::{AdmissionCtx, lookup_all};

const IS_DEFAULT_ANNOTATION: &str = "ingressclass.kubernetes.io/is-default-class";

pub(super) fn admit(ingress: &mut Ingress, ctx: &AdmissionCtx<'_>) {
    let has_class = ingress.spec.as_ref().is_some_and(|spec| spec.ingress_class_name.is_some());
    if has_class || ingress.metadata.annotation(well_known::INGRESS_CLASS_ANNOTATION).is_some() {
        return;
    }

    let classes = lookup_all::<IngressClass>(ctx.store, "");
    let default =
        newest_default(classes.iter().map(|class| &class.metadata), &[IS_DEFAULT_ANNOTATION]);
    if let Some(name) = default {
        ingress.spec.get_or_insert_default().ingress_class_name = Some(name);
    }
}
