//! Where the learner is in a story of pages: the page, its open folds, and the commands that were
//! run. None of this changes the session.

use podlab_engine::{SimTime, Sort, SortedMap, SortedSet};
use podlab_scenario::Lesson;
use podlab_scenario::pages::document::{Content, Snippet};
use podlab_scenario::pages::{CheckState, Document};
use podlab_terminal::Command;

/// What can be chosen on a page.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Item {
    /// Code or a fold, by its index in the document.
    Part(usize),
    /// The fold with the addresses of the links.
    Links,
    Check,
    Skip,
}

/// Which rows of a page are in sight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Look {
    Row(usize),
    /// As much of it as fits, with what it unfolds.
    At(Item),
    /// The text that follows a command, up to the next one.
    After(usize),
    End,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Place {
    pub look: Look,
    pub selected: Option<Item>,
}

/// What a page asks the app for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PageCommand {
    Move(Place),
    Turn(usize),
    /// Runs, copies or unfolds it.
    Choose(Item),
    /// Puts a command at the prompt.
    Offer(usize),
}

#[derive(Clone, Debug, Default)]
pub struct Reading {
    pub page: usize,
    pub place: Place,
    place_before: Place,
    /// The lesson's page when it was last looked at.
    shown: usize,
    /// The folds that are not as their page has them, with that page.
    toggled: SortedSet<(usize, Item)>,
    /// When commands were run, by page and part.
    ran: SortedMap<(usize, usize), SimTime>,
    /// Commands of the terminals up to this time have been compared with the page.
    compared_until: SimTime,
    /// The page's own command that the terminal is about to report.
    sent: Option<String>,
    checked_at: Option<SimTime>,
    /// The last page whose foreground script has been brought into sight.
    pub foreground: Option<usize>,
    /// For the clipboard.
    pub copied: Option<String>,
}

impl Default for Place {
    fn default() -> Self {
        Self { look: Look::Row(0), selected: None }
    }
}

fn is_same(one: &str, other: &str) -> bool {
    one.split_whitespace().eq(other.split_whitespace())
}

impl Reading {
    /// The page that is being read, if the lesson has pages.
    pub fn document<'l>(&self, lesson: &'l Lesson) -> Option<&'l Document> {
        Some(lesson.scenario().pages()?.get(self.page).document())
    }

    /// Whether it is a page before the lesson's own.
    pub fn is_looking_back(&self) -> bool {
        self.page < self.shown
    }

    pub fn turn_to(&mut self, page: usize) {
        self.page = page.min(self.shown);
        self.place = Place::default();
    }

    pub fn move_to(&mut self, place: Place) {
        self.place_before = std::mem::replace(&mut self.place, place);
    }

    pub fn is_open(&self, document: &Document, fold: Item) -> bool {
        let is_written_open = matches!(fold, Item::Part(part)
            if matches!(document.parts[part].content, Content::Fold { is_open: true, .. }));
        is_written_open != self.toggled.contains(&(self.page, fold))
    }

    pub fn toggle(&mut self, fold: Item) {
        if !self.toggled.remove(&(self.page, fold)) {
            self.toggled.insert((self.page, fold));
        }
    }

    pub fn is_visible(&self, document: &Document, part: usize) -> bool {
        document.folds_around(part).all(|fold| self.is_open(document, Item::Part(fold)))
    }

    pub fn has_run(&self, part: usize) -> bool {
        self.ran.contains_key(&(self.page, part))
    }

    /// The page has sent one of its commands to the terminal.
    pub fn note_sent(&mut self, part: usize, code: &str, now: SimTime) {
        self.sent = Some(code.to_owned());
        self.note_run(part, now);
    }

    fn note_run(&mut self, part: usize, at: SimTime) {
        self.ran.insert((self.page, part), at);
        self.place = Place { look: Look::After(part), selected: None };
    }

    /// The visible commands behind the last one that was run.
    fn commands_ahead<'d>(&self, document: &'d Document) -> Vec<(usize, &'d Snippet)> {
        let own = self.ran.iter().filter(|((page, _), _)| *page == self.page);
        let last = own.map(|((_, part), at)| (*at, *part)).max();

        let parts = document.parts.iter().enumerate().skip(last.map_or(0, |(_, part)| part + 1));
        let snippets = parts.filter_map(|(index, part)| Some((index, part.snippet()?)));
        snippets
            .filter(|(index, code)| code.marker.runs() && self.is_visible(document, *index))
            .collect()
    }

    /// The command to run now, with its index.
    pub fn next_command<'l>(&self, lesson: &'l Lesson) -> Option<(usize, &'l Snippet)> {
        let document = self.document(lesson).filter(|_| !self.is_looking_back())?;
        self.commands_ahead(document).first().copied()
    }

    /// Follows the lesson to another page, to the result of a check, and back in time.
    pub(crate) fn follow(&mut self, lesson: &Lesson, now: SimTime) {
        if std::mem::replace(&mut self.shown, lesson.shown()) != lesson.shown() {
            self.turn_to(lesson.shown());
        }

        let checked_at = match lesson.check(self.shown) {
            Some(CheckState::Ended { at, .. }) => Some(*at),
            _ => None,
        };
        if std::mem::replace(&mut self.checked_at, checked_at) != checked_at && checked_at.is_some()
        {
            self.page = self.shown;
            self.place = Place { look: Look::End, selected: None };
        }

        self.ran.retain(|_, at| *at <= now);
        self.compared_until = self.compared_until.min(now);
    }

    /// Counts a command of the page as run if the learner has typed it.
    pub(crate) fn compare(&mut self, lesson: &Lesson, mut commands: Vec<&Command>) {
        let Some(document) = self.document(lesson) else { return };
        let began_at = lesson.steps().get(self.page).and_then(|step| step.began_at);
        let since = began_at.map_or(self.compared_until, |at| at.max(self.compared_until));
        commands.retain(|command| command.started_at > since);
        commands.stable_sort_by_key(|command| command.started_at);

        for command in commands {
            self.compared_until = command.started_at;
            if self.sent.take_if(|sent| is_same(sent, &command.line)).is_some() {
                continue;
            }

            // A command that comes twice, such as `kubectl get pods`, must not skip others.
            let ahead = self.commands_ahead(document);
            let all = document.parts.iter().filter_map(|part| part.snippet());
            let is_unique = all.filter(|code| is_same(&code.code, &command.line)).count() == 1;
            let mut candidates = ahead.iter().take(if is_unique { usize::MAX } else { 1 });
            if let Some((part, _)) = candidates.find(|(_, it)| is_same(&it.code, &command.line)) {
                self.note_run(*part, command.started_at);
            }
        }
    }
}
