//! What enter opens for the selected object: why, describe, logs and YAML as pages of one screen.
//! In a wide terminal, the cluster and its status stay in sight beside it.

use std::cell::Cell;

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};
use ratatui::text::{Line, Span};

use podlab_app::action::Action;
use podlab_app::dashboard::panel;
use podlab_app::dashboard::scene::Scene;
use podlab_app::dashboard::status::Status;
use podlab_app::screen_name::ScreenName;
use podlab_app::symbols::Meaning;
use podlab_app::target::Target;
use podlab_app::topology_item::TopologyItem;
use podlab_app::web::content::Content;
use podlab_explain::diagnosis::Subject;
use podlab_model::{Kind, ObjectKey};

use super::{PANEL_COLUMNS_MIN, Panes, item_of, key_of, paint_cluster, paint_side, result, select};
use crate::hit::HitAreas;
use crate::screen::text::{Source, TextScreen};
use crate::screen::ui_command::UiCommand;
use crate::screen::why::WhyScreen;
use crate::screen::{Screen, object_actions};
use crate::screen_context::ScreenContext;
use crate::theme::Surface;
use crate::widget::text;

/// The cluster gets the columns of a wider terminal.
const PAGE_COLUMNS_MAX: u16 = 100;

pub(crate) struct Inspector {
    subject: Subject,
    page: Page,
    screen: Box<dyn Screen>,
    /// How far the cluster beside the page is scrolled.
    cluster_top: Cell<u16>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Page {
    Why,
    Describe,
    Logs,
    Yaml,
}

/// An entry of the bar at the top, with the letter that k9s has for it.
struct Heading {
    letter: char,
    caption: &'static str,
    action: Action,
}

impl Page {
    fn heading(self) -> Heading {
        let (letter, caption, action) = match self {
            Self::Why => ('w', "key-why", Action::Why),
            Self::Describe => ('d', "key-describe", Action::Describe),
            Self::Logs => ('l', "key-logs", Action::Logs),
            Self::Yaml => ('y', "key-yaml", Action::Yaml),
        };
        Heading { letter, caption, action }
    }
}

impl Inspector {
    /// `None` if nothing is selected.
    pub(crate) fn of_selection(scene: &Scene<'_>) -> Option<Self> {
        let (cluster, key) = (scene.cluster, scene.selected.clone()?);
        let exists = cluster.object(&key).is_some();
        // A master need not have a Node, and a machine that is off may still have a Ready one.
        let is_machine = key.kind == Kind::Node && (!exists || !cluster.is_on(&key.name));
        if is_machine {
            return Some(Self::about(Subject::Machine(key.name)));
        }

        // Where problems are hidden, an object that is not listed need not be healthy.
        let is_healthy = exists
            && !scene.is_secret()
            && !scene.is_veiled
            && !Status::of(scene).concerns_selection(scene);
        let mut inspector = Self::about(Subject::Object(key));
        if is_healthy && !scene.context.is_on_page() {
            inspector.show(Page::Describe);
        }
        Some(inspector)
    }

    pub(crate) fn about(subject: Subject) -> Self {
        Self {
            screen: Box::new(WhyScreen::about(subject.clone())),
            subject,
            page: Page::Why,
            cluster_top: Cell::default(),
        }
    }

    fn key(&self) -> Option<ObjectKey> {
        match &self.subject {
            Subject::Machine(name) => Some(ObjectKey::new(Kind::Node, "", &**name)),
            subject => subject.key().cloned(),
        }
    }

    fn pages(&self) -> &'static [Page] {
        match self.key().map(|key| key.kind) {
            None => &[Page::Why],
            Some(Kind::Pod) => &[Page::Why, Page::Describe, Page::Logs, Page::Yaml],
            Some(_) => &[Page::Why, Page::Describe, Page::Yaml],
        }
    }

    fn show(&mut self, page: Page) {
        let text = |source| Box::new(TextScreen::new(source));
        self.screen = match (page, self.key()) {
            (Page::Describe, Some(key)) => text(Source::Describe(key)),
            (Page::Logs, Some(pod)) => text(Source::Logs { pod, is_previous: false }),
            (Page::Yaml, Some(key)) => text(Source::Yaml(key)),
            _ => Box::new(WhyScreen::about(self.subject.clone())),
        };
        self.page = page;
    }

    /// Inspects an object that was clicked in the cluster beside the page.
    fn turn_to(&mut self, item: &TopologyItem, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let scene = Scene::of(context).map(|scene| Scene { selected: key_of(item), ..scene });
        if let Some(next) = scene.as_ref().and_then(Self::of_selection) {
            *self = Self { cluster_top: self.cluster_top.clone(), ..next };
        }
        select(item)
    }

    /// The cluster and the status, in the rows that they have on the dashboard.
    fn paint_dashboard(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let Some(scene) = Scene::of(context) else { return };
        let height = Panes::of(context, &scene, context.body).cluster.height;
        let cluster = Rect { height, ..area }.intersection(area);
        let selected = self.key().as_ref().map(item_of);
        paint_cluster(context, &scene, selected, &self.cluster_top, cluster, buffer, hits);

        // A click on a problem would select another object than the one that the page shows.
        let status = Rect { y: cluster.bottom(), height: area.height - cluster.height, ..area };
        result::paint(context, &scene, status, true, buffer, &mut HitAreas::default());
    }

    fn paint_bar(
        &self,
        context: &ScreenContext<'_>,
        bar: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        buffer.set_style(bar, context.theme.surface(Surface::Sheet));
        let kind = self.key().map(|key| key.kind);
        let edit = kind.map(|_| Heading { letter: 'e', caption: "key-edit", action: Action::Edit });
        let shell = (kind == Some(Kind::Pod)).then_some(Heading {
            letter: 's',
            caption: "key-shell",
            action: Action::Shell,
        });

        let mut line = Line::default();
        for Heading { letter, caption, action } in
            self.pages().iter().map(|page| page.heading()).chain(edit).chain(shell)
        {
            let start = line.width();
            let caption = context.text(caption);
            if action == self.page.heading().action {
                let words = if context.theme.has_tints() {
                    format!(" {letter} {caption} ")
                } else {
                    format!("[{letter} {caption}]")
                };
                line.push_span(Span::styled(words, context.style(Meaning::Selected)));
            } else {
                line.extend(context.spans(vec![
                    (format!(" {letter} "), Meaning::Key),
                    (caption + " ", Meaning::Text),
                ]));
            }
            hits.add_text(
                bar,
                Position::new(start as u16, 0),
                line.width() - start,
                Target::Button(action),
            );
            line.push_span(" ");
        }
        text::put(buffer, bar, 0, &line);
    }
}

/// The area of the bar and the page.
fn own_area(context: &ScreenContext<'_>, area: Rect) -> Rect {
    if area.width < PANEL_COLUMNS_MIN || context.is_on_page() {
        return area;
    }
    let width = (area.width / 2 - 4).min(PAGE_COLUMNS_MAX);
    Rect { x: area.right() - width, width, ..area }
}

/// The context of the page, which lies below the bar.
fn below_bar<'a>(context: &ScreenContext<'a>, area: Rect) -> ScreenContext<'a> {
    let rows = area.height.min(1);
    ScreenContext {
        body: Rect { y: area.y + rows, height: area.height - rows, ..area },
        ..*context
    }
}

impl Screen for Inspector {
    fn name(&self) -> ScreenName {
        ScreenName::Inspector
    }

    fn title(&self, _context: &ScreenContext<'_>) -> String {
        self.key().map_or_else(|| self.subject.to_string(), |key| panel::name(&key))
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        if let Action::SelectItem(item) = action {
            return self.turn_to(item, context);
        }

        let pages = self.pages();
        let place = pages.iter().position(|page| *page == self.page).unwrap_or(0);
        let page = match action {
            Action::NextPane | Action::Right => Some(pages[(place + 1) % pages.len()]),
            Action::Left => Some(pages[(place + pages.len() - 1) % pages.len()]),
            _ => pages.iter().copied().find(|page| page.heading().action == *action),
        };
        if let Some(page) = page {
            self.show(page);
            return vec![UiCommand::Handled];
        }

        let commands =
            self.screen.update(action, &below_bar(context, own_area(context, context.body)));
        match self.key().filter(|_| commands.is_empty() && *action != Action::Enter) {
            Some(key) => object_actions::commands(action, &key, context),
            None => commands,
        }
    }

    fn receive_text(&mut self, word: &str) {
        self.screen.receive_text(word);
    }

    fn has_work(&self) -> bool {
        self.screen.has_work()
    }

    fn work(&self, context: &ScreenContext<'_>) {
        self.screen.work(context);
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let own = own_area(context, area);
        if own != area {
            let left = Rect { width: own.x - area.x - 1, ..area };
            self.paint_dashboard(context, left, buffer, hits);
            paint_side(context, Rect { x: left.right(), width: own.width + 1, ..area }, buffer);
        }

        self.paint_bar(context, Rect { height: own.height.min(1), ..own }, buffer, hits);
        let inner = below_bar(context, own);
        self.screen.paint(&inner, inner.body, buffer, hits);
    }

    fn for_page(&self, context: &ScreenContext<'_>) -> Option<Content> {
        self.screen.for_page(context)
    }
}
