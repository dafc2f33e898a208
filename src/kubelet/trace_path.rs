//! The name of a Pod or container in the trace, which is put together only if the trace is on.

use std::sync::Arc;

use podlab_model::{Meta, Pod};

/// `pods/default/web` or `pods/default/web/app`.
#[derive(Clone, Copy, Debug)]
pub struct TracePath<'a> {
    pub pod: &'a Pod,
    pub container: Option<&'a str>,
}

impl From<TracePath<'_>> for Arc<str> {
    fn from(path: TracePath<'_>) -> Self {
        let namespace = path.pod.metadata.namespace();
        let name = path.pod.metadata.name();
        match path.container {
            Some(container) => ["pods", namespace, name, container].join("/").into(),
            None => ["pods", namespace, name].join("/").into(),
        }
    }
}
