//! The phase of a Pod, as in `status.phase`.

/// The phases that Kubernetes knows. The API also accepts any other text, so a Pod may have none of
/// them.
/// Source: `staging/src/k8s.io/api/core/v1/types.go`, `PodPhase`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PodPhase {
    Pending,
    Running,
    Succeeded,
    Failed,
    /// The node does not respond. Kubernetes itself does not set this phase any more.
    Unknown,
}

impl PodPhase {
    const ALL: [Self; 5] =
        [Self::Pending, Self::Running, Self::Succeeded, Self::Failed, Self::Unknown];

    /// The text in the API.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Pending => "Pending",
            Self::Running => "Running",
            Self::Succeeded => "Succeeded",
            Self::Failed => "Failed",
            Self::Unknown => "Unknown",
        }
    }

    /// `None` for any other text, such as the empty phase of a new Pod.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|phase| phase.as_str() == text)
    }

    /// Whether all containers have ended and none is restarted.
    #[must_use]
    pub const fn is_final(self) -> bool {
        matches!(self, Self::Succeeded | Self::Failed)
    }
}

impl From<PodPhase> for String {
    fn from(phase: PodPhase) -> Self {
        phase.as_str().to_owned()
    }
}

#[cfg(test)]
mod tests {
    use super::PodPhase;

    #[test]
    fn every_phase_survives_a_round_trip() {
        assert!(
            PodPhase::ALL.into_iter().all(|phase| PodPhase::parse(phase.as_str()) == Some(phase))
        );
        assert_eq!([PodPhase::parse(""), PodPhase::parse("running")], [None, None]);
    }
}
