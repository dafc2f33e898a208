//! What follows from the spec of a Deployment. It is kept between syncs, most of which see only new
//! statuses.

use std::sync::Arc;

use podlab_model::Selector;
use podlab_model::apps::{DeploymentSpec, ReplicaSet, ReplicaSetSpec};

use super::replica_sets::has_template;

#[derive(Clone, Debug)]
pub(super) struct ParsedSpec {
    spec: Arc<DeploymentSpec>,
    /// `None` if it is invalid.
    pub selector: Option<Arc<Selector>>,
    /// The last spec of a ReplicaSet that had the same template.
    matching: Option<Arc<ReplicaSetSpec>>,
}

impl ParsedSpec {
    pub(super) fn new(spec: &Arc<DeploymentSpec>) -> Self {
        let selector = Selector::from_typed(Some(&spec.selector)).ok().map(Arc::new);
        Self { spec: Arc::clone(spec), selector, matching: None }
    }

    pub(super) fn update(&mut self, spec: &Arc<DeploymentSpec>) {
        if !Arc::ptr_eq(&self.spec, spec) {
            *self = Self::new(spec);
        }
    }

    /// Whether a ReplicaSet has the current template.
    pub(super) fn is_new(&mut self, rs: &ReplicaSet) -> bool {
        // Comparing templates is slow, and a write of the status keeps the same shared spec.
        if let (Some(known), Some(spec)) = (&self.matching, &rs.spec)
            && Arc::ptr_eq(known, spec)
        {
            return true;
        }

        let is_new = has_template(rs, &self.spec.template);
        if is_new {
            self.matching.clone_from(&rs.spec);
        }
        is_new
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_replica_set_is_old_once_the_template_has_changed() {
        let mut spec = Arc::new(DeploymentSpec::default());
        let mut rs = ReplicaSet::default();
        rs.spec_mut().template = Some(spec.template.clone());
        let mut parsed = ParsedSpec::new(&spec);
        assert!(parsed.is_new(&rs));
        parsed.update(&spec);
        assert!(parsed.is_new(&rs));
        Arc::make_mut(&mut spec).template.spec.get_or_insert_default().priority = Some(1);
        parsed.update(&spec);
        assert!(!parsed.is_new(&rs));
    }
}
