//! An expression with its last value, which is evaluated again only when that may have changed.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_engine::SimTime;
use podlab_etcd::Revision;

use super::expression::{Expression, Verdict};
use super::observed_objects::ObservedObjects;
use super::resolver::Resolver;

/// Among more objects than this something changes all the time, and an expression is evaluated at
/// most once a second.
const MANY_OBJECTS: usize = 2_000;

/// An expression with its last value.
#[derive(Clone, Debug)]
pub(crate) struct CachedExpression {
    expression: Arc<Expression>,
    last: Option<(CacheKey, Verdict)>,
    failing_parts: Vec<usize>,
    evaluated_at: SimTime,
}

/// While this is unchanged, the last value is still valid.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct CacheKey {
    changed: Revision,
    second: Option<u64>,
    files: Option<u64>,
    scripts: Option<u64>,
}

impl CachedExpression {
    #[must_use]
    pub(crate) fn new(expression: Arc<Expression>) -> Self {
        Self { expression, last: None, failing_parts: Vec::new(), evaluated_at: SimTime::ZERO }
    }

    /// The present value; evaluated anew only if something that it depends on may have changed.
    pub(crate) fn evaluate(
        &mut self,
        cluster: &Cluster,
        observed: &ObservedObjects,
        arrived_at: SimTime,
    ) -> &Verdict {
        let dependencies = &self.expression.dependencies;
        let changed = observed.changed(&dependencies.kinds, dependencies.exits);
        // What is not in etcd has no revision, and is read again every second.
        let key = CacheKey {
            changed,
            second: dependencies.clock.then(|| cluster.now().as_secs()),
            files: dependencies.files.then_some(observed.files_version),
            scripts: (!dependencies.scripts.is_empty()).then_some(observed.scripts.version),
        };

        let is_recent = self.evaluated_at.as_secs() == cluster.now().as_secs();
        self.last.take_if(|(last, _)| {
            *last != key && !(is_recent && observed.count(&dependencies.kinds) > MANY_OBJECTS)
        });

        let (_, verdict) = self.last.get_or_insert_with(|| {
            let resolver = Resolver { cluster, observed, arrived_at };
            let (verdict, failing_parts) = self.expression.evaluate(&resolver);
            self.failing_parts = failing_parts;
            self.evaluated_at = cluster.now();
            (key, verdict)
        });
        verdict
    }

    /// Of a goal with parts: those that the last evaluation found not to hold.
    pub(crate) fn failing_parts(&self) -> &[usize] {
        &self.failing_parts
    }

    /// The value of the last evaluation.
    #[must_use]
    pub(crate) fn last(&self) -> Option<&Verdict> {
        self.last.as_ref().map(|(_, verdict)| verdict)
    }
}
