//! What can be saved of an experiment, or of a failure in the lab: a file that runs it, or its report.

use podlab_lab::{Fact, LabError, Programme, saved_steps, variant};
use podlab_scenario::bundle::references;
use podlab_session::past::Past;

use crate::locale::Locale;
use crate::outcome::chart::Chart;
use crate::outcome::report_file;
use crate::outgoing::{FileCheck, OutgoingFile, SaveFolder};
use crate::private_values::PrivateValues;
use crate::state::active_session::ActiveSession;
use crate::state::lab::{Lab, Saved, draft};

/// The experiment that `again`, `save` and `report` apply to. `None` if they apply to the user's last
/// failure, as they do wherever no timeline is played.
#[must_use]
pub fn experiment_in_focus(lab: &Lab) -> Option<&Programme> {
    lab.programme().filter(|played| !played.items.is_empty() || lab.plan().is_none())
}

impl Saved {
    /// The names to try in turn. `None` if nothing has happened that could be saved.
    pub fn names(self, active: &ActiveSession) -> Option<impl Iterator<Item = String>> {
        let stem = match experiment_in_focus(&active.view.lab) {
            _ if self == Self::Steps => {
                active.view.lab.live.actions().next()?;
                active.session.scenario().name()
            }
            Some(programme) => programme.scenario.name(),
            None => &active.view.lab.live.runs().last_plan()?.failure.name,
        };
        // The name comes from a file, and must not lead into another folder.
        let stem = stem.replace(|it: char| !it.is_alphanumeric(), "-");
        let extension = if self == Self::Report { "html" } else { "yaml" };
        Some((1..10_000).map(move |number| format!("{stem}-{number}.{extension}")))
    }

    /// Returns the file to write into `folder`, or `None` if what it is about has not ended.
    ///
    /// # Errors
    /// When the scenario cannot be written as an experiment.
    pub fn file(
        self,
        active: &ActiveSession,
        check: &FileCheck<'_>,
        path: &str,
        folder: Option<&SaveFolder>,
        locale: &Locale,
    ) -> Result<Option<OutgoingFile>, LabError> {
        let name = path.trim_end_matches(".yaml");
        let recorded = match self {
            Self::Report => return Ok(report(active, path, locale)),
            Self::Experiment if experiment_in_focus(&active.view.lab).is_some() => {
                let text = draft::text(&active.session);
                return Ok(Some(check.edited_experiment(path, &text, folder)));
            }
            Self::Experiment => last_failure(active, name)?,
            Self::Steps => Some(saved_steps::write(&active.session, name)?),
        };
        Ok(recorded.map(|text| check.recorded_experiment(path, &text, folder)))
    }
}

/// Returns an experiment that repeats the user's last failure.
fn last_failure(active: &ActiveSession, name: &str) -> Result<Option<String>, LabError> {
    let (session, live) = (&active.session, &active.view.lab.live);
    let Some((plan, before)) = live.runs().last_plan().zip(live.runs().before_last()) else {
        return Ok(None);
    };

    // With the commands that have changed them, the user's files need not be copied.
    if !references::paths(session.scenario()).is_empty()
        && let Some(step) = live.last_failure().and_then(|item| item.step())
        && let Some(text) = saved_steps::write_up_to(session, step.at, name)
    {
        return Ok(Some(text));
    }
    variant::experiment_file(session.scenario(), before, plan, name).map(Some)
}

fn report(active: &ActiveSession, path: &str, locale: &Locale) -> Option<OutgoingFile> {
    let start = Past::at_arrival(&active.session);
    let private = &PrivateValues::of_session(&active.session, start.cluster());

    let page = if let Some(played) = experiment_in_focus(&active.view.lab) {
        let variants = active.view.dashboard.fixes.variants();
        let mut page = played.is_over().then(|| {
            report_file::of_experiment(locale, private, played, start.cluster(), variants)
        })?;
        report_file::write_source(played, &mut page);
        page
    } else {
        let (lab, live) = (&active.view.lab, &active.view.lab.live);
        let item = live.last_failure().filter(|item| item.is_over())?;
        let comparison = lab.fix_tests.finished(live, active.session.scenario())?;
        let (plan, account, recording) = (item.plan()?, item.account()?, live.recording()?);
        let compared = Chart::new(locale, plan, &comparison);
        report_file::of_failure(locale, private, plan, account, recording, &compared)
    };
    Some(FileCheck::report(path, page))
}

/// Whether the learner has changed the cluster of an experiment, which its file does not tell.
#[must_use]
pub fn has_typed_changes(active: &ActiveSession) -> bool {
    active.view.lab.programme().is_some_and(|played| {
        played.recording().lines.iter().any(|line| matches!(line.fact, Fact::Command { .. }))
    })
}
