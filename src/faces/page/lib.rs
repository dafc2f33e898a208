//! The app as a web page: [`WebCommand`]s in, and out the parts of the page that have changed.
//!
//! Its keys and buttons become the commands of the [`App`], so they mean what they mean in a terminal.
//! Only what is shown differs: data in place of cells.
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
mod editor;
mod execute;
mod home;
mod lab;
mod queue;
mod shell;
mod time;
mod views;

use podlab_app::App;
use podlab_app::button::WebCommand;
use podlab_app::command::Command;
use podlab_app::context::Medium;
use podlab_app::guidance::availability;
use podlab_app::guidance::selection;
use podlab_app::key::KeyEvent;
use podlab_app::markup::Document;
use podlab_app::model::Space;
use podlab_app::pane::home::catalogue::Catalogue;
use podlab_app::pane::trace::digest::Digest;
use podlab_app::pane::trace::origin::Origins;
use podlab_app::remark::Remark;
use podlab_app::screen_name::ScreenName;
use podlab_app::state::lab::playback::Audience;
use podlab_app::state::long_output;
use podlab_app::state::preferences::PageSizes;
use podlab_app::symbols::Glyphs;
use podlab_app::web::content::Dialog;
use podlab_app::web::desk::Desk;
use podlab_app::web::editor::Editor;
use podlab_tui::app::panel::Panel;
use podlab_tui::theme::{Colours, Theme};
use schemars::JsonSchema;
use serde::Serialize;

use bars::{Header, KeyGroup, TaskBar};
use class::ClassBar;
use editor::OpenEditor;
use home::Showcase;
use queue::Queue;
use shell::{Lines, Shell, Transcript};
use time::TimeBar;
use views::Side;

/// The page maps indexed colours to a dark or a light palette.
pub const THEME: Theme = Theme { colours: Colours::Indexed, glyphs: Glyphs::Unicode };
/// While time runs, all but the shell is looked at no more often than this.
const REFRESH_MICROS: u64 = 90_000;

/// Remembers what the page has been sent.
pub struct Page {
    sent: Parts,
    /// Draws the screens that have no content as data.
    panel: Panel,
    sizes: PageSizes,
    editor: Option<OpenEditor>,
    lab: lab::Shown,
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
    /// From now on the app speaks of buttons, until [`Page::close`].
    pub fn open(app: &mut App) -> Self {
        app.locale.speak_of_buttons(true);
        app.change_preferences(|preferences| preferences.abilities.can_share_screen = false);
        app.play_for(Audience::Viewer);

        let mut page = Self {
            sent: Parts::default(),
            panel: Panel::new(THEME),
            sizes: PageSizes::default(),
            editor: None,
            lab: lab::Shown::default(),
            transcript: Transcript::default(),
            origins: Digest::default(),
            session: 0,
            search: String::new(),
            queue: Queue::default(),
            micros_since_refresh: 0,
            is_stale: true,
            was_at_prompt: false,
        };
        page.follow(app);
        page
    }

    pub fn close(self, app: &mut App) {
        app.locale.speak_of_buttons(false);
        app.change_preferences(|preferences| preferences.abilities.can_share_screen = true);
    }

    pub fn press(&mut self, app: &mut App, key: &KeyEvent) {
        app.preview.note_input(true);
        if let Some(command) = app.press(key) {
            self.perform(app, command);
        }
        self.follow(app);
    }

    pub fn paste(&mut self, app: &mut App, text: String) {
        if app.loading.is_none() && !app.is_covered() {
            app.update(Command::Paste(text));
        }
    }

    /// Carries out a command. The page has its own editor and its own search.
    fn perform(&mut self, app: &mut App, command: Command) {
        let context = app.context_for(Medium::Page);
        let (depth, inner) = match &command {
            Command::At(depth, inner) => (*depth, &**inner),
            other => (app.workspace.top_depth(), other),
        };
        let is_in_cells = self.sent.side.as_ref().is_some_and(Side::is_in_cells)
            && context.front != ScreenName::Prompt;

        let has_grown =
            context.active.is_some_and(|active| active.view().long_output.loan.is_some());

        match inner {
            Command::EditExperiment if availability::is_available(&context, inner) => {
                if app.workspace.has_sheet() {
                    app.update(Command::Close);
                }
                editor::open(app, &mut self.editor, None);
            }
            // The page shows no selection until the user has made one.
            Command::Fault | Command::Menu
                if context.is_sandbox() && selection::chosen(&context).is_none() =>
            {
                app.update(Command::MenuAround(None));
            }

            Command::SearchOutput => {}
            Command::Back | Command::Continue
                if has_grown && context.front == ScreenName::Prompt && *inner == command =>
            {
                app.in_session(|active| active.view_mut().long_output.loan = None);
                if *inner == Command::Continue {
                    app.update(command);
                }
            }
            _ if is_in_cells && let Some(commands) = self.panel.translate(app, depth, inner) => {
                commands.into_iter().for_each(|command| app.update(command));
            }
            _ => app.update(command),
        }
    }

    /// Tells the app how much room there is, and opens what the page shows by itself.
    fn follow(&mut self, app: &mut App) {
        if app.loading.is_some() {
            return;
        }
        self.lab.follow(app);
        self.panel.size = self.sizes.side;
        app.set_space(Space {
            shell: self.sizes.shell,
            rows: self.sizes.side.rows.into(),
            has_side: true,
        });

        // The page measures an output itself, and only has to know which one it is.
        let sight = app.workspace.sight();
        let Some(active) = &mut app.active else { return app.preview.choose(None) };
        if let Some(lines) = long_output::follow(active, sight) {
            active.view_mut().long_output.borrow(lines.start, 0);
        }
    }

    pub fn execute(&mut self, app: &mut App, command: WebCommand) {
        app.preview.note_input(true);
        app.is_dirty = true;
        // Home can be clicked just before the replay of the last lesson begins.
        let is_play = matches!(command, WebCommand::Play { .. });
        if is_play && app.loading.is_some() {
            app.cancel_loading();
        }

        match command {
            WebCommand::Search { words } => words.trim().clone_into(&mut self.search),
            // A replay takes no input, but the page may change its size meanwhile.
            WebCommand::Resize(sizes) => self.sizes = sizes,
            WebCommand::StartOver { .. } if app.loading.is_some() => {
                app.start_over_instead_of_loading()
            }
            _ if app.loading.is_some() => {}
            WebCommand::Run { line, node } => self.queue.push(app, line, node),
            WebCommand::Editor { action } => {
                if let Some(line) = editor::execute(app, &mut self.editor, action) {
                    self.queue.push(app, line, None);
                }
            }
            command => {
                app.notifier.dismiss();
                for command in execute::commands(app, command, self.sent.side.as_ref(), &self.panel)
                {
                    self.perform(app, command);
                }
            }
        }
        app.follow_session();
        self.follow(app);
        if is_play && app.class.is_none() {
            lab::greet(app);
        }
    }

    pub fn update(&mut self, app: &mut App, occasion: Occasion) -> Changes {
        if self.queue.run_next(app) {
            app.follow_session();
        }
        if app.is_dirty || app.active.is_none() {
            self.follow(app);
        }
        let is_dirty = app.take_dirty();
        self.is_stale |= is_dirty;
        let is_at_home = app.active.is_none() && app.class.is_none();
        app.preview.set_place(is_at_home && app.loading.is_none());
        if !self.is_stale || app.loading.is_some() {
            return Changes::default();
        }

        editor::refresh(app, &mut self.editor);
        let message =
            app.notifier.shown().map(|it| Remark { text: it.text.clone(), meaning: it.meaning });
        let mut changes = Changes {
            shell: changed(
                &mut self.sent.shell,
                Shell::of(app, &self.panel, self.sizes.shell, self.queue.lines()),
            ),
            lines: self.transcript.update(app, self.panel.theme),
            message: changed(&mut self.sent.message, message),
            ..Changes::default()
        };

        let was_at_prompt = std::mem::replace(&mut self.was_at_prompt, is_at_prompt(app));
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
            self.refresh(app, occasion, &mut changes);
        }
        changes
    }

    fn refresh(&mut self, app: &App, occasion: Occasion, changes: &mut Changes) {
        self.is_stale = false;
        self.micros_since_refresh = 0;
        if std::mem::replace(&mut self.session, app.sessions_opened) != app.sessions_opened {
            self.origins = Digest::default();
        }
        let sent = &mut self.sent;
        let is_at_home = app.active.is_none() && app.class.is_none();

        // Time does not change the list of lessons.
        if !is_at_home || sent.catalogue.is_none() || !matches!(occasion, Occasion::Tick { .. }) {
            let context = app.context_for(Medium::Page);
            let catalogue = is_at_home.then(|| Catalogue::of(&context, &self.search));
            changes.catalogue = changed(&mut sent.catalogue, catalogue);
        }
        changes.showcase = changed(&mut sent.showcase, Showcase::of(app).filter(|_| is_at_home));

        let time = TimeBar::of(app, &self.origins, sent.time.as_ref());
        changes.time = changed(&mut sent.time, time);
        changes.header = changed(&mut sent.header, Header::of(app, self.editor.is_some()));
        changes.story = changed(&mut sent.story, views::story(app));
        changes.reference = changed(&mut sent.reference, views::reference_beside(app));
        changes.editor = changed(&mut sent.editor, self.editor.as_ref().map(OpenEditor::part));
        changes.side = changed(&mut sent.side, Side::of(app, &self.panel, sent.story.as_ref()));
        changes.dialog = changed(&mut sent.dialog, views::dialog(app));
        changes.task = changed(&mut sent.task, TaskBar::of(app));
        changes.sheet = changed(&mut sent.sheet, bars::sheet(app));
        changes.class = changed(&mut sent.class, ClassBar::of(app));
        changes.desk = changed(&mut sent.desk, Desk::of(&app.context_for(Medium::Page)));
    }
}

fn is_at_prompt(app: &App) -> bool {
    app.workspace.front() == ScreenName::Prompt
}
