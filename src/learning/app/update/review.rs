//! What a face gives the app so that it can offer the review: a clock, and the stored history.

use podlab_session::Progress;
use podlab_session::review::{Log, LogStore};

use crate::model::App;
use crate::state::review::Clock;
use crate::symbols::Meaning;

/// From now on the app dates what the learner does, and adds it to `store`.
pub fn keep(app: &mut App, clock: Clock, store: Option<Box<dyn LogStore>>) {
    let list = &mut app.lesson_list;
    list.review_mut().clock = Some(clock);
    list.review_mut().store = store;
    list.load_review();
    catch_up(app);
}

/// Tells the learner that a damaged `progress.json` was moved to `file`.
pub fn report_set_aside(app: &mut App, file: &str) {
    let text = app.locale.with("progress-set-aside", &[("file", file.into())]);
    app.notifier.show_persistent(text, Meaning::Warning);
}

/// Adds a `progress.json` of any version to the learner's progress.
///
/// # Errors
/// When the text is no such file.
pub fn merge(app: &mut App, text: &str) -> Result<(), String> {
    let (progress, log) = (Progress::from_json(text)?, Log::from_json(text)?);
    let list = &mut app.lesson_list;
    list.progress.merge(&progress);
    list.review_mut().log.merge(&log);
    catch_up(app);
    Ok(())
}

/// Migrates what has no date yet, and shows the result.
fn catch_up(app: &mut App) {
    let list = &mut app.lesson_list;
    list.migrate_review();
    if list.review().log.size() > 0 {
        list.merge_and_save();
    }

    let progress = list.progress.clone();
    app.set_progress(progress);
}

/// It grows whenever the history changes.
#[must_use]
pub fn size(app: &App) -> usize {
    app.lesson_list.review().log.size()
}

/// All of the learner's progress as a `progress.json`.
#[must_use]
pub fn to_json(app: &App) -> String {
    let list = &app.lesson_list;
    list.review().log.merged_into(&list.progress.to_json()).expect("it has just been written")
}
