//! What can be saved of an experiment, or of a failure in the lab: a file that runs it, or its report.

use podlab_lab::{Fact, LabError, Programme, saved_steps, variant};
use podlab_session::past::Past;

use super::chart::Chart;
use super::state::Lab;
use super::{draft, report_file};
use crate::locale::Locale;
use crate::state::active_session::ActiveSession;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Saved {
    Experiment,
    Report,
    /// All that the user has done, as the timeline of an experiment.
    Steps,
}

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

    /// `None` for a report of something that has not ended.
    ///
    /// # Errors
    /// When the scenario cannot be written as an experiment.
    pub fn text(
        self,
        active: &ActiveSession,
        file: &str,
        locale: &Locale,
    ) -> Result<Option<String>, LabError> {
        let (session, runs) = (&active.session, active.view.lab.live.runs());
        match self {
            Self::Report => Ok(report(active, locale)),
            Self::Steps => saved_steps::write(session, file.trim_end_matches(".yaml")).map(Some),
            Self::Experiment if experiment_in_focus(&active.view.lab).is_some() => {
                Ok(Some(draft::text(session)))
            }
            Self::Experiment => {
                let Some((plan, before)) = runs.last_plan().zip(runs.before_last()) else {
                    return Ok(None);
                };
                variant::experiment_file(
                    session.scenario(),
                    before,
                    plan,
                    file.trim_end_matches(".yaml"),
                )
                .map(Some)
            }
        }
    }
}

fn report(active: &ActiveSession, locale: &Locale) -> Option<String> {
    let page = if let Some(played) = experiment_in_focus(&active.view.lab) {
        let start = Past::at_arrival(&active.session);
        let variants = active.view.dashboard.fixes.variants();
        let mut page = played
            .is_over()
            .then(|| report_file::of_experiment(locale, played, start.cluster(), variants))?;
        report_file::write_source(played, &mut page);
        page
    } else {
        let (lab, live) = (&active.view.lab, &active.view.lab.live);
        let item = live.last_failure().filter(|item| item.is_over())?;
        let comparison = lab.fix_tests.finished(live, active.session.scenario())?;
        let compared = Chart::new(locale, item.plan()?, &comparison);
        report_file::of_failure(locale, item.plan()?, item.account()?, live.recording()?, &compared)
    };
    Some(page.into_file(None))
}

/// Whether the learner has changed the cluster of an experiment, which its file does not tell.
#[must_use]
pub fn has_typed_changes(active: &ActiveSession) -> bool {
    active.view.lab.programme().is_some_and(|played| {
        played.recording().lines.iter().any(|line| matches!(line.fact, Fact::Command { .. }))
    })
}
