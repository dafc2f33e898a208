//! The status of a Pod. A kubelet reports it in a [compact form](CompactStatus), a tenth of the
//! size of the API's type, which is built only on request, by [`LazyPodStatus::expanded`].
//! Code that runs for every change of every Pod uses the other methods instead.

mod compact;
#[cfg(test)]
mod tests;

use std::borrow::Cow;
use std::sync::{Arc, OnceLock};

use crate::core::{PodCondition, PodSpec, PodStatus};
use crate::metav1::Time;

pub use compact::{
    CompactCondition, CompactContainer, CompactStatus, ContainerList, Extras, Instance, Reason,
    STANDARD_CONDITIONS, State,
};

/// A [`PodStatus`], in the compact form if a kubelet has reported it.
#[derive(Clone, Debug)]
pub struct LazyPodStatus {
    compact: Option<CompactStatus>,
    /// Always set if there is no compact form.
    full: OnceLock<Box<PodStatus>>,
}

/// A condition without its reason and message.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct ConditionState<'a> {
    pub status: &'a str,
    /// `lastTransitionTime`.
    pub since: Option<&'a Time>,
}

impl LazyPodStatus {
    /// Empty before the first defaulting.
    #[inline]
    #[must_use]
    pub fn phase(&self) -> &str {
        match &self.compact {
            Some(compact) => compact.phase.as_str(),
            None => self.expanded().phase.as_deref().unwrap_or_default(),
        }
    }

    #[must_use]
    pub fn pod_ip(&self) -> Option<&str> {
        match &self.compact {
            Some(compact) => compact.pod_ip.as_deref(),
            None => self.expanded().pod_ip.as_deref(),
        }
    }

    /// `podIPs`.
    pub fn pod_ips(&self) -> impl Iterator<Item = &str> {
        let listed = self.compact.is_none().then(|| self.expanded().pod_ips.iter().flatten());
        let only = self.compact.as_ref().and_then(|compact| compact.pod_ip.as_deref());
        listed.into_iter().flatten().map(|one| one.ip.as_str()).chain(only)
    }

    #[must_use]
    pub fn start_time(&self) -> Option<&Time> {
        match &self.compact {
            Some(compact) => Some(&compact.start_time),
            None => self.expanded().start_time.as_ref(),
        }
    }

    #[must_use]
    pub fn qos_class(&self) -> Option<&str> {
        match &self.compact {
            Some(compact) => Some(compact.qos_class.as_str()),
            None => self.expanded().qos_class.as_deref(),
        }
    }

    #[must_use]
    pub fn nominated_node(&self) -> Option<&str> {
        match &self.compact {
            Some(compact) => compact.extras.as_ref()?.nominated_node.as_deref(),
            None => self.expanded().nominated_node_name.as_deref(),
        }
    }

    #[must_use]
    pub fn condition_state(&self, type_: &str) -> Option<ConditionState<'_>> {
        if let Some(condition) =
            self.compact.as_ref().and_then(|compact| compact.standard_condition(type_))
        {
            return Some(ConditionState {
                status: condition.status(),
                since: Some(&condition.since),
            });
        }
        // For a compact status this finds the other conditions, and for a full one all of them.
        let found = self.other_conditions().find(|condition| condition.type_ == type_)?;
        Some(ConditionState { status: &found.status, since: found.last_transition_time.as_ref() })
    }

    /// Whether the condition of this type is True.
    #[must_use]
    pub fn holds(&self, type_: &str) -> bool {
        self.condition_state(type_).is_some_and(|condition| condition.status == "True")
    }

    /// Builds the API's type only for one of the [`STANDARD_CONDITIONS`].
    #[must_use]
    pub(crate) fn condition(&self, type_: &str) -> Option<&PodCondition> {
        let has_type = |condition: &&PodCondition| condition.type_ == type_;
        if STANDARD_CONDITIONS.contains(&type_) {
            self.expanded().conditions.iter().flatten().find(has_type)
        } else {
            self.other_conditions().find(has_type)
        }
    }

    /// The conditions in their order. The [`STANDARD_CONDITIONS`] may be left out.
    pub fn other_conditions(&self) -> impl Iterator<Item = &PodCondition> {
        let (first, last) = match &self.compact {
            Some(CompactStatus { extras: Some(extras), .. }) => {
                (&extras.first_conditions[..], extras.last_condition.as_ref())
            }
            Some(_) => (&[][..], None),
            None => (self.expanded().conditions.as_deref().unwrap_or_default(), None),
        };
        first.iter().chain(last)
    }

    /// The form in which a kubelet has reported it.
    #[inline]
    #[must_use]
    pub fn compact(&self) -> Option<&CompactStatus> {
        self.compact.as_ref()
    }

    /// True if it is known that no container has ended or restarted.
    #[must_use]
    pub fn has_no_exits(&self) -> bool {
        let is_first_run = |one: &CompactContainer| {
            let restarts = one.instance.as_ref().map_or(0, |instance| instance.restart_count);
            restarts == 0 && one.last_state.is_none() && !matches!(one.state, State::Terminated(_))
        };
        match &self.compact {
            Some(compact) => compact.containers.iter().all(is_first_run),
            None => {
                self.expanded().container_statuses.is_none()
                    && self.expanded().init_container_statuses.is_none()
            }
        }
    }

    /// True if all containers are known to have the resources that `spec` asks for.
    #[must_use]
    pub(crate) fn has_resources_of(&self, spec: &Arc<PodSpec>) -> bool {
        let is_resizing = |one: &CompactContainer| {
            one.instance.as_ref().is_some_and(|it| it.actual_resources.is_some())
        };
        self.compact
            .as_ref()
            .is_some_and(|it| Arc::ptr_eq(&it.spec, spec) && !it.containers.iter().any(is_resizing))
    }

    /// The API's type. The first call on a compact status allocates it, and it is kept.
    #[inline]
    #[must_use]
    pub fn expanded(&self) -> &PodStatus {
        self.full.get_or_init(|| {
            Box::new(self.compact.as_ref().expect("a status has one of its forms").expand())
        })
    }

    /// The API's type, without keeping it.
    #[must_use]
    pub fn to_api(&self) -> Cow<'_, PodStatus> {
        match &self.compact {
            Some(compact) if self.full.get().is_none() => Cow::Owned(compact.expand()),
            _ => Cow::Borrowed(self.expanded()),
        }
    }

    /// Gives up the compact form.
    pub fn make_mut(this: &mut Arc<Self>) -> &mut PodStatus {
        if this.compact.is_some() {
            *this = Arc::new(this.to_api().into_owned().into());
        }
        Arc::make_mut(this).full.get_mut().expect("a status has one of its forms")
    }

    /// Whether it holds both forms.
    #[must_use]
    pub(crate) fn is_expanded(&self) -> bool {
        self.compact.is_some() && self.full.get().is_some()
    }

    /// The same status without the API's type, if that can be built again.
    #[must_use]
    pub(crate) fn shrunk(this: &Arc<Self>) -> Arc<Self> {
        match &this.compact {
            Some(compact) if this.full.get().is_some() => Arc::new(compact.clone().into()),
            _ => Arc::clone(this),
        }
    }
}

/// Equality of the API's types.
impl PartialEq for LazyPodStatus {
    fn eq(&self, other: &Self) -> bool {
        match (&self.compact, &other.compact) {
            _ if std::ptr::eq(self, other) => true,
            // Compact forms over the same spec can be compared without expanding them.
            (Some(one), Some(other))
                if Arc::ptr_eq(&one.spec, &other.spec)
                    && one.token_volume == other.token_volume =>
            {
                one.has_same_values(other)
            }
            // The start time is compared first because it needs no expansion.
            _ => self.start_time() == other.start_time() && self.to_api() == other.to_api(),
        }
    }
}

impl Default for LazyPodStatus {
    fn default() -> Self {
        PodStatus::default().into()
    }
}

impl From<PodStatus> for LazyPodStatus {
    fn from(status: PodStatus) -> Self {
        Self { compact: None, full: Box::new(status).into() }
    }
}

impl From<CompactStatus> for LazyPodStatus {
    fn from(compact: CompactStatus) -> Self {
        Self { compact: Some(compact), full: OnceLock::new() }
    }
}
