//! Tells the code that watches files which experiment is open.

use std::cell::Cell;
use std::rc::Rc;

use podlab_scenario::Scenario;
use podlab_scenario::bundle::references;
use podlab_scenario::experiment::is_stepless;

/// Tells the code that watches files that the user has opened another experiment file.
#[derive(Clone, Default)]
pub struct OpenedSignal(pub(crate) Rc<Cell<bool>>);

impl OpenedSignal {
    pub(crate) fn raise_for(&self, opened: &Scenario) {
        self.0.set(is_experiment_file(opened));
    }

    pub fn take(&self) -> bool {
        self.0.take()
    }
}

pub(crate) fn is_experiment_file(scenario: &Scenario) -> bool {
    is_stepless(scenario) && references::has_folder(scenario)
}
