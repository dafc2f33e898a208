//! The name of a Pod or container in messages and in the trace. The latter is put together only if
//! the trace is on.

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

impl<'a> TracePath<'a> {
    pub(crate) fn of(pod: &'a Pod) -> Self {
        Self { pod, container: None }
    }
}

/// `web_default(0b5c…)`, as in messages of the kubelet.
pub(crate) fn full_name(pod: &Pod) -> String {
    let meta = &pod.metadata;
    format!("{}_{}({})", meta.name(), meta.namespace(), meta.uid())
}
