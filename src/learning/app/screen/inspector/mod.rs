//! All that there is to say about one object, as pages of one screen: *why*, describe, logs, YAML,
//! and the [topics](Topic) that its kind has. A topic lists the other objects that have it too, and
//! the inspector turns to the one that the cursor is on.

pub mod etcd;
pub mod page;
pub mod path;
pub mod quota;
pub mod releases;
pub mod route;
pub mod scheduler;
pub mod services;
pub mod storage;
pub mod termination;

use podlab_explain::diagnosis::Subject;
use podlab_model::{Kind, ObjectKey};

use crate::command::Command;
use crate::context::Context;
use crate::dashboard::panel;
use crate::dashboard::scene::{Scene, node_key};
use crate::dashboard::status::Status;
use crate::guidance::{availability, selection};
use crate::picture::look::Vocabulary;
use crate::screen::{Screen, objects};
use crate::screen_name::ScreenName;
use crate::topology_item::TopologyItem;
use crate::view_name::{Topic, View};
use crate::web::content::Content;
use page::{Page, Shown};

pub struct Inspector {
    /// `None` at a topic that no object has.
    subject: Option<Subject>,
    /// Those of the subject. Finding them is too slow for every frame.
    pages: Vec<Page>,
    pub page: Page,
    pub screen: Shown,
}

impl Inspector {
    /// It opens on *why* if there is something to explain.
    pub fn of_selection(scene: &Scene<'_>) -> Option<Self> {
        let (cluster, key) = (scene.cluster, scene.selected.clone()?);
        let exists = cluster.object(&key).is_some();
        if !scene.context.is_sandbox() {
            // A master need not have a Node to describe.
            let of_master =
                (!exists).then(|| Self::of(key.clone(), Page::Topic(Topic::Etcd), &scene.context));
            return of_master.flatten().or_else(|| Self::of(key, Page::Describe, &scene.context));
        }

        if key.kind == Kind::Node && (!exists || !cluster.is_on(&key.name)) {
            return Some(Self::about(Subject::Machine(key.name), &scene.context));
        }
        let is_healthy = exists
            && !scene.is_secret()
            && !scene.is_veiled
            && !Status::of(scene).concerns_selection(scene);
        Self::of(key, if is_healthy { Page::Describe } else { Page::Why }, &scene.context)
    }

    pub fn about(subject: Subject, context: &Context<'_>) -> Self {
        let screen = Shown::why(&subject);
        Self::new(Some(subject), Page::Why, screen, context)
    }

    /// `None` if the object has no such page.
    pub(crate) fn of(key: ObjectKey, page: Page, context: &Context<'_>) -> Option<Self> {
        let screen = Shown::of(page, &key, context)?;
        Some(Self::new(Some(Subject::Object(key)), page, screen, context))
    }

    /// For the first object that has this page.
    pub(crate) fn at(topic: Topic, context: &Context<'_>) -> Self {
        let screen = Shown::first(topic);
        Self::new(screen.object(context).map(Subject::Object), Page::Topic(topic), screen, context)
    }

    fn new(subject: Option<Subject>, page: Page, screen: Shown, context: &Context<'_>) -> Self {
        let mut inspector = Self { subject, pages: Vec::new(), page, screen };
        inspector.find_pages(context);
        inspector
    }

    pub fn key(&self) -> Option<ObjectKey> {
        match self.subject.as_ref()? {
            Subject::Machine(name) => Some(node_key(name)),
            subject => subject.key().cloned(),
        }
    }

    pub fn pages(&self) -> &[Page] {
        &self.pages
    }

    fn find_pages(&mut self, context: &Context<'_>) {
        let is_beginner = context
            .session()
            .is_some_and(|session| Vocabulary::of(session.scenario()) == Vocabulary::FirstChapter);
        let is_offered = |page: Page| match page {
            // In a lesson, it may cost a hint, so it has to be asked for.
            Page::Why => context.is_sandbox(),
            Page::Topic(topic) => {
                !is_beginner
                    && availability::is_available(context, &Command::View(View::Page(topic)))
            }
            _ => true,
        };

        let key = self.key();
        let has = |page| key.as_ref().is_some_and(|key| Shown::of(page, key, context).is_some());
        let all = [Page::Why, Page::Describe, Page::Logs, Page::Yaml].into_iter();
        let all = all.chain(Topic::ALL.map(Page::Topic));
        self.pages =
            all.filter(|page| *page == self.page || is_offered(*page) && has(*page)).collect();
    }

    fn show(&mut self, page: Page, context: &Context<'_>) -> Vec<Command> {
        let screen = match page {
            Page::Why => self.subject.as_ref().map(Shown::why),
            _ => self.key().and_then(|key| Shown::of(page, &key, context)),
        };
        if let Some(screen) = screen {
            (self.page, self.screen) = (page, screen);
        }
        vec![Command::Handled]
    }

    /// The page that a command turns to. A topic has its own uses for most keys.
    fn page_for(&self, command: &Command) -> Option<Page> {
        let (pages, count) = (&self.pages, self.pages.len());
        let place = pages.iter().position(|page| *page == self.page)?;
        match command {
            Command::ShowPage(index) => pages.get(*index).copied(),
            Command::Left => Some(pages[(place + count - 1) % count]),
            Command::Right => Some(pages[(place + 1) % count]),
            _ if matches!(self.page, Page::Topic(_)) => None,
            Command::Cycle => {
                let following = pages.iter().cycle().skip(place + 1).take(count);
                following.copied().find(|page| !matches!(page, Page::Topic(_)))
            }
            _ => Page::of(command).filter(|page| pages.contains(page)),
        }
    }

    fn turn_to(&mut self, item: &TopologyItem, context: &Context<'_>) -> Vec<Command> {
        let scene =
            Scene::of(context).map(|scene| Scene { selected: selection::key_of(item), ..scene });
        if let Some(next) = scene.as_ref().and_then(Self::of_selection) {
            *self = next;
        }
        vec![Command::SelectItem(item.clone())]
    }

    fn update_topic(&mut self, command: &Command, context: &Context<'_>) -> Vec<Command> {
        let before = self.screen.object(context);
        let commands = self.screen.get_mut().update(command, context);
        if let Some(key) = self.screen.object(context).filter(|key| before.as_ref() != Some(key)) {
            self.subject = Some(Subject::Object(key));
            self.find_pages(context);
        }
        commands
    }
}

impl Screen for Inspector {
    fn name(&self) -> ScreenName {
        match self.page {
            Page::Topic(_) => self.screen.get().name(),
            _ => ScreenName::Inspector,
        }
    }

    fn title(&self, context: &Context<'_>) -> String {
        match (self.page, self.key(), &self.subject) {
            (Page::Topic(_), ..) | (.., None) => self.screen.get().title(context),
            (_, Some(key), _) => panel::name(&key),
            (_, None, Some(subject)) => subject.to_string(),
        }
    }

    fn update(&mut self, command: &Command, context: &Context<'_>) -> Vec<Command> {
        if let Command::SelectItem(item) = command {
            return self.turn_to(item, context);
        }
        if let Some(page) = self.page_for(command) {
            return self.show(page, context);
        }
        if matches!(self.page, Page::Topic(_)) {
            return self.update_topic(command, context);
        }

        let commands = self.screen.get_mut().update(command, context);
        match self.key().filter(|_| commands.is_empty() && *command != Command::Enter) {
            Some(key) => objects::commands(command, &key),
            None => commands,
        }
    }

    fn receive_text(&mut self, word: &str) {
        self.screen.get_mut().receive_text(word);
    }

    fn scroll_to(&mut self, top: usize) {
        self.screen.get_mut().scroll_to(top);
    }

    fn has_work(&self) -> bool {
        self.screen.get().has_work()
    }

    fn work(&self, context: &Context<'_>) {
        self.screen.get().work(context);
    }

    fn view(&self, context: &Context<'_>) -> Option<Content> {
        self.screen.get().view(context)
    }
}
