//! The key `7`: a tested change of the user's own manifests, in words and as lines.

use std::sync::Arc;

use podlab_lab::file_fix::{Advice, FileChange, FileFix};
use podlab_lab::problems::{Problem, Severity};
use podlab_model::yaml;

use super::scene::Scene;
use super::status::Status;
use crate::command::Command;
use crate::command::dialog::{Confirm, Offer};
use crate::listing::{self, Line};
use crate::shared::Shared;

/// The problems that may have such a fix, each with its cause. The highlighted one comes first.
fn candidates<'s>(scene: &Scene<'_>, status: &'s Status) -> Vec<(&'s str, &'s Problem)> {
    // What the user has broken is not in the files.
    let is_as_written = scene.active.view.lab.live.broken().next().is_none()
        && !scene.active.session.is_in_the_past();
    if scene.sight().own.is_none() || !is_as_written {
        return Vec::new();
    }

    let rows =
        status.highlighted(scene).map(|index| &status.rows[index]).into_iter().chain(&status.rows);
    let problems = rows
        .filter(|row| row.severity != Severity::Progress)
        .filter_map(|row| row.problem.as_ref());
    problems.filter_map(|problem| Some((problem.cause.as_deref()?, problem))).collect()
}

/// The next problem for which no fix has been looked for.
pub(crate) fn to_search(scene: &Scene<'_>) -> Option<(String, Problem)> {
    let (status, fixes) = (Status::of(scene), &scene.active.view.lab.file_fixes);
    let open = candidates(scene, &status).into_iter().find(|(cause, _)| !fixes.is_searched(cause));
    open.map(|(cause, problem)| (cause.to_owned(), problem.clone()))
}

/// That of a present problem, or else the best fix of the latest failure.
#[must_use]
pub fn offered(scene: &Scene<'_>) -> Option<Arc<FileFix>> {
    scene.sight().own?;
    let (status, fixes) = (Status::of(scene), &scene.active.view.lab.file_fixes);
    let of_problem =
        candidates(scene, &status).into_iter().find_map(|(cause, _)| fixes.for_cause(cause));
    of_problem.or(fixes.recommended.as_ref()).cloned()
}

/// `fix app.yaml:23`
#[must_use]
pub fn label(scene: &Scene<'_>, fix: &FileFix) -> String {
    match &fix.change {
        FileChange::Lines(lines) => {
            let name = lines.file.rsplit('/').next().unwrap_or_default();
            scene
                .context
                .sentence("file-fix-offer", &[("place", &format!("{name}:{}", lines.line()))])
        }
        FileChange::Built { .. } => scene.context.text("file-fix-show"),
    }
}

#[must_use]
pub fn listing(scene: &Scene<'_>, fix: &FileFix) -> Vec<Line> {
    let lines = match &fix.change {
        FileChange::Lines(lines) => listing::of_hunks(&lines.hunks),
        FileChange::Built { old, new, .. } => {
            listing::of_difference(&yaml::write(old), &yaml::write(new))
        }
    };
    let secrets = scene.recording().map(|recording| &recording.secrets);
    lines
        .into_iter()
        .map(|line| Line {
            text: secrets.map_or(line.text.clone(), |secrets| secrets.hide(&line.text)),
            ..line
        })
        .collect()
}

/// Shows the change, and asks whether to make it.
#[must_use]
pub fn question(scene: &Scene<'_>, fix: Arc<FileFix>) -> Confirm {
    let context = &scene.context;
    let advice = match &fix.advice {
        Advice::Finding(finding) => context.locale.finding(finding),
        Advice::Title(title) => {
            context.sentence("survival-with-fix", &[("fix", context.read(title))])
        }
    };
    let listing = listing(scene, &fix);

    let (place, accept, command) = match (&fix.change, scene.sight().own) {
        (FileChange::Lines(lines), Some(own)) => (
            format!("{}:{}", own.path_on_disk(&lines.file), lines.line()),
            "file-fix-accept",
            Command::ApplyFileFix(Shared(Arc::clone(&fix))),
        ),
        (FileChange::Built { source, .. }, _) => (
            context.sentence("file-fix-built", &[("source", source)]),
            "key-close",
            Command::Handled,
        ),
        (FileChange::Lines(_), None) => unreachable!("only own manifests have such a fix"),
    };
    let offer =
        Offer { title: context.text("file-fix-title"), accept, decline: "file-fix-decline" };
    Confirm {
        listing,
        ..Confirm::offering(
            offer,
            vec![scene.printable(&advice.replace('`', "")), scene.printable(&place)],
            command,
        )
    }
}
