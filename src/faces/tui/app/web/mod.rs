//! The app as a web page: [`Command`]s in, and out the parts of the page that have changed.
//!
//! The page drives the same screens as a terminal does, so keys mean the same and the rules of an
//! exam hold. Only what is shown differs: data in place of cells.
//!
//! | module | its job |
//! |---|---|
//! | `execute` | carries out a command |
//! | `clicked_row` | finds a clicked row in a list that has changed since the click |
//! | `home` | the cluster that a visitor can break |
//! | `bars` `time` | the header, the task and the key sheet; the time bar |
//! | `class` | the bar of a class, and the commands of the teacher's page |
//! | `editor` | the file in the editor |
//! | `views` | what the open screens show |
//! | `shell` `queue` | the terminal; the commands that wait for it |

mod bars;
mod class;
mod clicked_row;
pub(super) mod editor;
mod execute;
mod home;
mod queue;
mod shell;
mod time;
mod views;

use schemars::JsonSchema;
use serde::Serialize;

use podlab_app::class::desk::Desk;
use podlab_app::pane::home::catalogue::Catalogue;
use podlab_app::pane::trace::digest::Digest;
use podlab_app::pane::trace::origin::Origins;
use podlab_app::screen_name::ScreenName;
use podlab_app::state::preferences::{Keyboard, PageSizes};
use podlab_app::web::command::Command;
use podlab_app::web::content::{Dialog, Remark};
use podlab_app::web::editor::Editor;
use podlab_app::web::markup::Document;

use super::ui::Ui;
use super::{App, keyboard};
use bars::{Header, KeyGroup, TaskBar};
use class::ClassBar;
use home::Showcase;
use queue::Queue;
use shell::{Lines, Shell, Transcript};
use time::TimeBar;
use views::Side;

/// While time runs, all but the shell is looked at no more often than this.
const REFRESH_MICROS: u64 = 90_000;

/// Remembers what the page has been sent.
#[derive(Default)]
pub struct Page {
    sent: Parts,
    transcript: Transcript,
    /// The learner's actions, and the number of the session that they were read from.
    origins: Digest<Origins>,
    session: u64,
    /// The words that home is searched for.
    search: String,
    queue: Queue,
    micros_since_refresh: u64,
    /// Whether the app has changed since all parts were last looked at.
    is_stale: bool,
    /// Whether the shell had the keyboard at the last update.
    was_at_prompt: bool,
}

/// What has happened since the last update.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Occasion {
    Tick {
        micros: u64,
    },
    /// Letters were typed or deleted, and their echo is urgent.
    Typing,
    Other,
}

macro_rules! parts {
    ($($name:ident: $part:ty,)*) => {
        /// `None` for a part that is not on the page.
        #[derive(Default)]
        struct Parts { $($name: Option<$part>,)* }

        /// The parts that have changed. One that has gone is `null`.
        #[derive(Debug, Default, Serialize, JsonSchema)]
        pub struct Changes {
            $(#[serde(skip_serializing_if = "Option::is_none")] $name: Option<Option<$part>>,)*
            #[serde(skip_serializing_if = "Option::is_none")]
            lines: Option<Lines>,
        }
    };
}

parts! {
    catalogue: Catalogue,
    showcase: Showcase,
    header: Header,
    story: Document,
    reference: Document,
    editor: Editor,
    side: Side,
    dialog: Dialog,
    time: TimeBar,
    task: TaskBar,
    shell: Shell,
    sheet: Vec<KeyGroup>,
    class: ClassBar,
    desk: Desk,
    message: Remark,
}

/// Returns the part if it is not the one that was sent.
fn changed<T: Clone + PartialEq>(sent: &mut Option<T>, now: Option<T>) -> Option<Option<T>> {
    (*sent != now).then(|| {
        sent.clone_from(&now);
        now
    })
}

impl Page {
    /// From now on the app is laid out for a page, until [`Page::close`].
    pub fn open(app: &mut App) -> Self {
        app.ui.change_preferences(|preferences| preferences.page = Some(PageSizes::default()));
        app.ui.locale.set_for_page(true);
        app.ui.class_rows = 0;
        keyboard::give_to_shell(app);
        super::playback::play_for(app, podlab_app::lab::playback::Audience::Viewer);
        Self { is_stale: true, ..Self::default() }
    }

    pub fn close(self, app: &mut App) {
        app.ui.change_preferences(|preferences| preferences.page = None);
        app.ui.locale.set_for_page(false);
    }

    pub fn execute(&mut self, app: &mut App, command: Command) {
        app.ui.preview.note_input(true);
        app.ui.is_dirty = true;
        // Home can be clicked just before the replay of the last lesson begins.
        if matches!(command, Command::Play { .. }) && app.ui.loading.is_some() {
            app.cancel_loading();
        }

        match command {
            Command::Search { words } => words.trim().clone_into(&mut self.search),
            // A replay takes no input, but the page may change its size meanwhile.
            Command::Resize(sizes) => app.ui.change_preferences(|it| it.page = Some(sizes)),
            _ if app.ui.loading.is_some() => {}
            Command::Run { line, node } => self.queue.push(&mut app.ui, line, node),
            Command::Editor { action } => {
                if let Some(line) = editor::execute(&mut app.ui, action) {
                    self.queue.push(&mut app.ui, line, None);
                }
            }
            command => execute::execute(&mut app.ui, command, self.sent.side.as_ref()),
        }
        app.settle();
    }

    pub fn update(&mut self, app: &mut App, occasion: Occasion) -> Changes {
        if self.queue.run_next(&mut app.ui) {
            app.settle();
        }
        let is_dirty = app.take_dirty();
        self.is_stale |= is_dirty;
        let is_at_home = app.ui.active.is_none() && app.ui.class.is_none();
        app.ui.preview.set_place(is_at_home && app.ui.loading.is_none());
        if !self.is_stale || app.ui.loading.is_some() {
            return Changes::default();
        }

        editor::refresh(&mut app.ui);
        let ui = &app.ui;
        let message =
            ui.notifier.shown().map(|it| Remark { text: it.text.clone(), meaning: it.meaning });
        let mut changes = Changes {
            shell: changed(&mut self.sent.shell, Shell::of(ui, self.queue.lines())),
            lines: self.transcript.update(ui),
            message: changed(&mut self.sent.message, message),
            ..Changes::default()
        };

        let was_at_prompt = std::mem::replace(&mut self.was_at_prompt, is_at_prompt(ui));
        let can_wait = match occasion {
            Occasion::Tick { micros } => {
                self.micros_since_refresh += micros;
                self.micros_since_refresh < REFRESH_MICROS && app.needs_ticks()
            }
            // A letter that has gone to the shell changes nothing else, unless it ends a look at the past.
            Occasion::Typing => {
                was_at_prompt
                    && self.was_at_prompt
                    && self.sent.time.as_ref().is_some_and(TimeBar::is_present)
            }
            Occasion::Other => false,
        };
        if !can_wait {
            self.refresh(ui, occasion, &mut changes);
        }
        changes
    }

    fn refresh(&mut self, ui: &Ui, occasion: Occasion, changes: &mut Changes) {
        self.is_stale = false;
        self.micros_since_refresh = 0;
        if std::mem::replace(&mut self.session, ui.sessions_opened) != ui.sessions_opened {
            self.origins = Digest::default();
        }
        let sent = &mut self.sent;
        let is_at_home = ui.active.is_none() && ui.class.is_none();

        // Time does not change the list of lessons.
        if !is_at_home || sent.catalogue.is_none() || !matches!(occasion, Occasion::Tick { .. }) {
            let context = ui.context(ScreenName::Home);
            let catalogue = is_at_home.then(|| Catalogue::of(&context, &self.search));
            changes.catalogue = changed(&mut sent.catalogue, catalogue);
        }
        changes.showcase = changed(&mut sent.showcase, Showcase::of(ui).filter(|_| is_at_home));

        let time = TimeBar::of(ui, &self.origins, sent.time.as_ref());
        changes.time = changed(&mut sent.time, time);
        changes.header = changed(&mut sent.header, Header::of(ui));
        changes.story = changed(&mut sent.story, views::story(ui));
        changes.reference = changed(&mut sent.reference, views::reference_beside(ui));
        changes.editor = changed(&mut sent.editor, editor::part(ui));
        changes.side = changed(&mut sent.side, Side::of(ui, sent.story.as_ref()));
        changes.dialog = changed(&mut sent.dialog, views::dialog(ui));
        changes.task = changed(&mut sent.task, TaskBar::of(ui));
        changes.sheet = changed(&mut sent.sheet, bars::sheet(ui));
        changes.class = changed(&mut sent.class, ClassBar::of(ui));
        changes.desk = changed(&mut sent.desk, Desk::of(&ui.context(ScreenName::Roster)));
    }
}

fn is_at_prompt(ui: &Ui) -> bool {
    ui.stack.front().name() == ScreenName::Prompt && ui.preferences.keyboard == Keyboard::Shell
}
