//! The state that plugins pass from one extension point to the next within a scheduling cycle.
//!
//! Models `pkg/scheduler/framework/cycle_state.go`.

use std::any::{Any, TypeId};
use std::sync::Arc;

use super::profile::PluginSet;

/// One value per type. Clones share the values, because preemption clones the state for every node.
#[derive(Clone, Default)]
pub struct CycleState {
    values: Vec<(TypeId, Arc<dyn Any + Send + Sync>)>,
    /// Plugins whose Filter is skipped for this Pod.
    pub skip_filter: PluginSet,
    /// Plugins whose Score is skipped for this Pod.
    pub skip_score: PluginSet,
    /// Whether plugins have evaluated all nodes at once, and so have not written their state.
    pub is_partial: bool,
}

impl CycleState {
    /// Replaces the value of the same type.
    pub fn write<T: Any + Send + Sync>(&mut self, value: T) {
        self.replace(TypeId::of::<T>(), Arc::new(value));
    }

    fn replace(&mut self, id: TypeId, value: Arc<dyn Any + Send + Sync>) {
        match self.values.iter_mut().find(|(known, _)| *known == id) {
            Some((_, known)) => *known = value,
            None => self.values.push((id, value)),
        }
    }

    #[must_use]
    pub fn read<T: Any + Send + Sync>(&self) -> Option<&T> {
        let id = TypeId::of::<T>();
        self.values
            .iter()
            .find(|(known, _)| *known == id)
            .and_then(|(_, value)| value.downcast_ref())
    }
}

impl std::fmt::Debug for CycleState {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "CycleState({} values)", self.values.len())
    }
}
