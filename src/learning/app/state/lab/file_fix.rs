//! Looks in the background for tested changes of the user's own manifests.

use std::sync::Arc;

use podlab_lab::file_fix::{FileFix, Search};
use podlab_lab::problems::Problem;
use podlab_scenario::failure::{Plan, Protection};
use podlab_session::Session;
use podlab_session::past::Past;

use super::SIGNALS_PER_FRAME;
use crate::background::{Task, Work};

#[derive(Default)]
pub struct FileFixes {
    /// By the cause of their problem. `None` if no change has cured it.
    searched: Vec<(String, Option<Arc<FileFix>>)>,
    running: Option<(String, Task<Search>)>,
    /// The best fix of the latest failure that had one.
    pub(crate) recommended: Option<Arc<FileFix>>,
}

impl Work for Search {
    fn advance(&mut self) -> bool {
        Self::advance(self, SIGNALS_PER_FRAME)
    }
}

impl FileFixes {
    pub(crate) fn is_testing(&self) -> bool {
        self.running.is_some()
    }

    pub(crate) fn is_searched(&self, cause: &str) -> bool {
        self.searched.iter().any(|(known, _)| known == cause)
    }

    pub(crate) fn for_cause(&self, cause: &str) -> Option<&Arc<FileFix>> {
        self.searched.iter().find(|(known, _)| known == cause)?.1.as_ref()
    }

    pub(crate) fn search(&mut self, session: &Session, cause: String, problem: Problem) {
        let search =
            Search::new(Arc::clone(session.scenario()), session.cluster().clone(), problem);
        self.running = Some((cause, Task::start(search)));
    }

    /// Returns whether a search has ended.
    pub(crate) fn work(&mut self) -> bool {
        let Some(search) = self.running.as_mut().and_then(|(_, task)| task.poll()) else {
            return false;
        };
        let (cause, _) = self.running.take().expect("it has just ended");
        self.searched.push((cause, search.into_fix().map(Arc::new)));
        true
    }

    pub(crate) fn recommend(&mut self, session: &Session, plan: &Plan, fix: &Protection) {
        if session.scenario().own_manifests().is_some() {
            self.recommended = FileFix::of_protection(
                session.scenario(),
                Past::at_arrival(session).cluster(),
                plan,
                fix,
            )
            .map(Arc::new);
        }
    }
}
