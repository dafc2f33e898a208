//! Draws the [`inspector`](podlab_app::screen::inspector) in a terminal.

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};
use ratatui::text::{Line, Span};

use podlab_app::command::Command;
use podlab_app::dashboard::scene::Scene;
use podlab_app::guidance::availability;
use podlab_app::screen::inspector::Inspector;
use podlab_app::screen::inspector::page::{Page, Shown};
use podlab_app::symbols::Meaning;
use podlab_app::target::Target;
use podlab_app::view_name::Topic;
use podlab_model::Kind;

use crate::hit::HitAreas;
use crate::screen::panes::{PANEL_COLUMNS_MIN, Panes};
use crate::screen::status;
use crate::screen::{Draw, FRAMED_COLUMNS_MIN, topology};
use crate::screen_context::ScreenContext;
use crate::theme::Surface;
use crate::widget::rule::paint_side;
use crate::widget::text;

/// The cluster gets the columns of a wider terminal.
const PAGE_COLUMNS_MAX: u16 = 100;

impl Draw for Inspector {
    fn translate(&self, command: &Command, context: &ScreenContext<'_>) -> Option<Vec<Command>> {
        page_of(self).translate(command, &below_bar(context, own_area(self, context, context.body)))
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let own = own_area(self, context, area);
        if own != area {
            let left = Rect { width: own.x - area.x - 1, ..area };
            paint_dashboard(context, left, buffer, hits);
            paint_side(context, Rect { x: left.right(), width: own.width + 1, ..area }, buffer);
        }

        paint_bar(self, context, Rect { height: own.height.min(1), ..own }, buffer, hits);
        let inner = below_bar(context, own);
        page_of(self).paint(&inner, inner.body, buffer, hits);
    }
}

fn paint_dashboard(
    context: &ScreenContext<'_>,
    area: Rect,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) {
    let Some(scene) = Scene::of(context) else { return };
    let height = Panes::of(context, context.body).cluster.height;
    let cluster = Rect { height, ..area }.intersection(area);
    topology::paint(context, cluster, false, buffer, hits);
    let status = Rect { y: cluster.bottom(), height: area.height - cluster.height, ..area };
    status::paint(context, &scene, status, buffer, &mut HitAreas::default());
}

/// If the pages do not fit, the first give way to the one that is open.
fn paint_bar(
    screen: &Inspector,
    context: &ScreenContext<'_>,
    bar: Rect,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) {
    buffer.set_style(bar, context.theme.surface(Surface::Sheet));
    let pages = screen.pages().iter().enumerate();
    let mut entries = Vec::from_iter(
        pages.map(|(index, page)| (context.text(page.caption()), Command::ShowPage(index))),
    );
    hits.seen.has_pages = entries.len() > 1;
    if let Some(key) = screen.key() {
        // In a lesson, it may cost a hint, so it is a command and not a page.
        if !screen.pages().contains(&Page::Why)
            && availability::is_available(context, &Command::Why)
        {
            entries.push((context.text(Page::Why.caption()), Command::Why));
        }
        entries.push((context.text("key-edit"), Command::Edit));
        entries
            .extend((key.kind == Kind::Pod).then(|| (context.text("key-shell"), Command::Shell)));
    }

    let open = screen.pages().iter().position(|page| *page == screen.page).unwrap_or(0);
    let fits = |first: &usize| {
        let widths = entries[*first..=open].iter().map(|(caption, _)| text::width(caption) + 2);
        widths.sum::<usize>() <= bar.width.into()
    };
    let first = (0..open).find(fits).unwrap_or(open);

    let mut line = Line::default();
    for (index, (caption, command)) in entries.into_iter().enumerate().skip(first) {
        let (words, meaning) = match index == open {
            true if context.theme.has_tints() => (format!(" {caption} "), Meaning::Selected),
            true => (format!("[{caption}]"), Meaning::Selected),
            false => (format!(" {caption} "), Meaning::Text),
        };
        let (start, width) = (line.width(), text::width(&words));
        if start + width > bar.width.into() && index > open {
            break;
        }
        hits.add_text(bar, Position::new(start as u16, 0), width, Target::Button(command));
        line.push_span(Span::styled(words, context.style(meaning)));
    }
    text::put(buffer, bar, 0, &line);
}

/// The area of the bar and the page.
fn own_area(screen: &Inspector, context: &ScreenContext<'_>, area: Rect) -> Rect {
    if area.width < PANEL_COLUMNS_MIN || !context.is_sandbox() {
        return area;
    }
    let width = (area.width / 2 - 4).min(PAGE_COLUMNS_MAX);
    if matches!(screen.page, Page::Topic(topic) if topic != Topic::Path)
        && width < FRAMED_COLUMNS_MIN
    {
        return area;
    }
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

fn page_of(inspector: &Inspector) -> &dyn Draw {
    match &inspector.screen {
        Shown::Why(why) => &**why,
        Shown::Text(text) => text,
        Shown::Scheduler(page) => page,
        Shown::Etcd(page) => page,
        Shown::Quota(page) => page,
        Shown::Storage(page) => page,
        Shown::Releases(page) => page,
        Shown::Termination(page) => page,
        Shown::Services(page) => page,
        Shown::Route(page) => page,
        Shown::Path(page) => page,
    }
}
