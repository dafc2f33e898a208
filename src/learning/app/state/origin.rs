//! The scenario that the user opened. A session may play another text: an older one from an attempt,
//! or one that was edited in the app.

use std::sync::Arc;

use podlab_scenario::Scenario;

#[derive(Clone)]
pub struct Origin {
    /// What a restart plays, and whose attempts and progress are written.
    pub opened: Arc<Scenario>,
    /// What was played before any edit in the app.
    pub first_played: Arc<Scenario>,
}

impl Origin {
    #[must_use]
    pub fn of(scenario: &Arc<Scenario>) -> Self {
        Self { opened: Arc::clone(scenario), first_played: Arc::clone(scenario) }
    }
}
