//! The dashboard's words, such as `select` and `headline`, and its keys typed as lines.

use podlab_app::App;
use podlab_app::command::Command;
use podlab_app::context::{Context, Medium};
use podlab_app::dashboard::scene::Scene;
use podlab_app::dashboard::status::Status;
use podlab_app::dashboard::{actions, objects};
use podlab_app::plain::block::Block;
use podlab_app::plain::dashboard as sentences;
use podlab_app::plain::history::PrintedHistory;
use podlab_app::screen::survival;
use podlab_app::state::lab::survival::Fix;
use podlab_app::view_name::View;
use podlab_model::ObjectKey;

/// `9` gives up after this many slices of the comparison, so that the next line is always read.
const FIX_SLICES_MAX: usize = 10_000;

/// What has been printed about the failures in a session.
#[derive(Default)]
pub(crate) struct PrintedResults {
    pub(crate) history: PrintedHistory,
    has_greeted: bool,
    selected: Option<ObjectKey>,
    /// The [`gist`] of the status that was printed last.
    headline: Option<String>,
    /// Whether the result of a failure was still open at the last look.
    follows_failure: bool,
    /// The simulated second, and the number of steps, when the headline was last looked at.
    checked_at: Option<(u64, usize)>,
}

enum Request<'l> {
    Objects,
    Select(&'l str),
    Actions,
    Headline,
    Chart,
    Key(Command),
}

impl<'l> Request<'l> {
    fn parse(word: &str, rest: &'l str) -> Option<Self> {
        Some(match (word, rest) {
            ("objects" | "select", "") => Self::Objects,
            // `select NAME in WORDS` is a loop of bash.
            ("select", name) if name.split_whitespace().nth(1) != Some("in") => Self::Select(name),
            ("actions", "") => Self::Actions,
            ("headline", "") => Self::Headline,
            ("chart", "") => Self::Chart,
            ("0", "") => Self::Key(Command::Repair),
            ("9", "") => Self::Key(Command::Fix),
            ("1" | "2" | "3" | "4", "") => Self::Key(Command::Numbered(word.parse().ok()?)),
            ("+" | "-", "") => Self::Key(Command::Scale { is_up: word == "+" }),
            _ => return None,
        })
    }
}

impl PrintedResults {
    /// `None` in a lesson, and for a line that is not for the dashboard.
    pub(crate) fn command(&mut self, app: &mut App, word: &str, rest: &str) -> Option<Vec<Block>> {
        let request = Request::parse(word, rest)?;
        let lesson = app.session()?.lesson();
        let is_answer = matches!(request, Request::Key(_)) && lesson.shown_question().is_some();
        if !lesson.is_sandbox() || is_answer {
            return None;
        }

        finish_skip(app);
        let context = app.context_for(Medium::Lines);
        let scene = Scene::of(&context)?;
        let say = |id| vec![Block::Text(context.text(id))];
        Some(match request {
            Request::Objects => {
                let keys = objects::all(&scene);
                sentences::choices(scene, keys)
            }
            Request::Select(name) => match &objects::find(&scene, name)[..] {
                [] => say("dashboard-plain-no-match"),
                [key] => self.select(app, key.clone()),
                several => {
                    [say("dashboard-plain-which"), sentences::choices(scene, several.to_vec())]
                        .concat()
                }
            },
            Request::Actions => match scene.selected {
                Some(key) => self.select(app, key),
                None => say("dashboard-plain-select-first"),
            },
            Request::Headline => {
                let status = Status::of(&scene);
                self.headline = Some(gist(&scene, &status));
                let hint =
                    podlab_app::dashboard::fixes::hint(&scene).map(|(it, _)| Block::Text(it));
                let blocks = [sentences::status(&scene, &status), sentences::history(&scene)];
                blocks.concat().into_iter().chain(hint).collect()
            }
            Request::Chart => sentences::chart(&scene),
            // An action never hits an object that was not announced.
            Request::Key(Command::Numbered(_) | Command::Scale { .. })
                if !has_selected(&context) =>
            {
                say("dashboard-plain-select-first")
            }
            Request::Key(Command::Numbered(number)) if number > actions::numbered(&scene).len() => {
                say("dashboard-plain-no-action")
            }
            Request::Key(command) => perform(app, command),
        })
    }

    fn select(&mut self, app: &mut App, key: ObjectKey) -> Vec<Block> {
        app.update(Command::SelectObject(key));
        let Some(scene) = Scene::of(&app.context_for(Medium::Lines)) else { return Vec::new() };
        self.selected.clone_from(&scene.selected);
        self.checked_at = None;
        sentences::selection(&scene).into_iter().chain(sentences::actions(&scene)).collect()
    }

    /// What has not been printed yet.
    pub(crate) fn news(&mut self, context: &Context<'_>) -> Vec<Block> {
        let mut blocks = self.history.news(context);
        let Some(active) = context.active else { return blocks };
        if active.session.lesson().is_sandbox() && !std::mem::replace(&mut self.has_greeted, true) {
            blocks.push(Block::Text(context.text("dashboard-plain-intro")));
        }

        // Scripts that neither select anything nor name a failure get no status, unless it is about the
        // user's own manifests.
        let is_own = active.session.scenario().own_manifests().is_some();
        let live = &active.view().lab.live;
        let now = (active.session.now().as_micros() / 1_000_000, live.actions().count());
        let is_open = live.last_failure().is_some_and(|failure| !failure.is_final());
        let was_open = std::mem::replace(&mut self.follows_failure, is_open);
        let is_due = (is_open || is_own || has_selected(context))
            && self.checked_at.replace(now) != Some(now);
        if (is_due || was_open && !is_open)
            && let Some(scene) = Scene::of(context)
        {
            blocks.extend(self.changes(&scene));
        }
        blocks
    }

    fn changes(&mut self, scene: &Scene<'_>) -> Vec<Block> {
        let mut blocks = Vec::new();
        if has_selected(&scene.context) && self.selected != scene.selected {
            self.selected.clone_from(&scene.selected);
            blocks.extend(sentences::selection(scene));
        }

        let status = Status::of(scene);
        let words = Some(gist(scene, &status));
        // A failure that has not taken effect yet is no news.
        let is_unchanged = self.headline.is_none() && status.is_healthy() && self.follows_failure;
        if self.headline != words && !is_unchanged {
            self.headline = words;
            blocks.extend(sentences::status(scene, &status));
        }
        blocks
    }
}

/// A status without its figures, so that a counter in it does not print it again each second.
fn gist(scene: &Scene<'_>, status: &Status) -> String {
    let text = String::from_iter(status.rows.iter().map(|row| row.text(scene)));
    // Only a word that starts with a digit is a figure: `master-2` is a name.
    let pieces = text.split(|sign: char| !sign.is_ascii_graphic());
    let names = pieces.filter(|word| !word.starts_with(|sign: char| sign.is_ascii_digit()));
    let chinese = text.chars().filter(|sign| !sign.is_ascii());
    String::from_iter(names) + &String::from_iter(chinese)
}

fn has_selected(context: &Context<'_>) -> bool {
    context.active.is_some_and(|active| active.view().dashboard.selection.is_some())
}

/// There are no frames between which the lab could work, so the command is finished here.
pub(crate) fn perform(app: &mut App, command: Command) -> Vec<Block> {
    app.update(command);
    for _ in 0..FIX_SLICES_MAX {
        finish_skip(app);
        if !app.has_work_on_fixes() {
            break;
        }
        app.work();
    }

    let message = app.notifier.dismiss();
    let context = app.context_for(Medium::Lines);
    Vec::from_iter(message.map(|it| Block::Text(sentences::without_keys(&context, &it.text))))
}

fn finish_skip(app: &mut App) {
    while let Some(active) = app.active.as_mut().filter(|it| it.view().lab.is_skipping()) {
        active.with_lab(|lab, session| lab.work(session));
    }
    app.in_session(|active| active.with_lab(|lab, session| lab.finish_measuring(session)));
}

/// No table can fill here, so each row is finished before the next, and then printed.
pub(crate) fn begin_survival(app: &mut App) {
    app.update(Command::View(View::Lesson));
    app.in_session(|active| {
        active.with_lab(|lab, _| lab.survival.iter_mut().for_each(|own| own.is_row_by_row = true))
    });
}

/// The finished rows from this one on, and the sum once there are no others.
pub(crate) fn survival_rows(app: &App, first: usize) -> (Vec<Block>, Option<Block>) {
    let context = app.context();
    let Some(all) = context.active.and_then(|active| active.view().lab.survival.as_ref()) else {
        return (Vec::new(), None);
    };

    let finished = all.rows.iter().skip(first).take_while(|row| !matches!(row.fix, Fix::Testing));
    let rows = finished.map_while(|row| survival::sentences(&context, row)).map(|sentences| {
        Block::Text(Vec::from_iter(sentences.into_iter().map(|sentence| sentence.text)).join(" "))
    });
    (rows.collect(), all.is_complete().then(|| Block::Text(survival::progress(&context, all).text)))
}
