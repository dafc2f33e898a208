//! Looks for tested changes of the user's own manifests, and makes one.

use podlab_lab::file_fix::{FileChange, FileFix};
use podlab_scenario::failure::{Purpose, Script};
use podlab_session::Input;

use super::actions::with_scene;
use super::{Outcome, lab};
use crate::dashboard::file_fix;
use crate::model::App;
use crate::model::folder::ManifestFiles;
use crate::state::lab::LabCommand;
use crate::symbols::Meaning;

pub fn write_with(app: &mut App, files: Box<dyn ManifestFiles>) {
    app.computer.manifests = Some(files);
}

/// Whether no failure has been injected whose fix could be meant instead.
pub(super) fn is_only_fix(app: &App) -> bool {
    app.active.as_ref().is_some_and(|active| {
        active.view.lab.plan().is_none() && active.session.scenario().own_manifests().is_some()
    })
}

/// Starts the search for the next problem, unless one is running.
pub(super) fn look_ahead(app: &mut App) {
    let is_free = app.active.as_ref().is_some_and(|active| {
        active.session.scenario().own_manifests().is_some()
            && !active.view.lab.file_fixes.is_testing()
    });
    if is_free && let Some((cause, problem)) = with_scene(app, file_fix::to_search).flatten() {
        app.in_session(|active| active.view.lab.file_fixes.search(&active.session, cause, problem));
    }
}

/// Shows the fix and asks. If the searches have not ended, it waits for them.
pub(super) fn ask(app: &mut App) -> Outcome {
    loop {
        look_ahead(app);
        if let Some(question) =
            with_scene(app, |scene| Some(file_fix::question(scene, file_fix::offered(scene)?)))
                .flatten()
        {
            app.workspace.push(question);
            return Ok(());
        }

        let searching = app
            .active
            .as_mut()
            .map(|active| &mut active.view.lab.file_fixes)
            .filter(|fixes| fixes.is_testing());
        let Some(fixes) = searching else { return Err(app.locale.text("file-fix-none")) };
        while !fixes.work() {
            std::thread::yield_now();
        }
    }
}

pub(super) fn apply(app: &mut App, fix: &FileFix) -> Outcome {
    let (FileChange::Lines(lines), Some(session)) = (&fix.change, app.session()) else {
        return Ok(());
    };
    let Some(path) = session.scenario().own_manifests().map(|own| own.path_on_disk(&lines.file))
    else {
        return Ok(());
    };

    let is_unchanged = match &app.computer.manifests {
        Some(files) => files.replace(&path, &lines.old, &lines.new)?,
        None => {
            session.cluster().workstation().read_file(&lines.file).as_deref() == Some(&lines.old)
        }
    };
    if !is_unchanged {
        return Err(app.locale.sentence("file-fix-changed", &[("file", &path)]));
    }

    // The other fixes were made for the old text.
    app.in_session(|active| active.view.lab.file_fixes = Default::default());
    if !app.computer.manifests.as_ref().is_some_and(|files| files.are_watched()) {
        app.in_session(|active| {
            active
                .session
                .submit(Input::WriteFile { name: lines.file.clone(), bytes: lines.new.clone() })
        });
        let commands = lines.commands.lines().map(str::to_owned).collect();
        lab::execute(app, LabCommand::Run(Script::new(Purpose::Command, commands)))?;
    }

    let id = if app.computer.manifests.is_some() { "file-fix-written" } else { "file-fix-in-lab" };
    app.notifier.show(app.locale.sentence(id, &[("file", &path)]), Meaning::Good);
    Ok(())
}
