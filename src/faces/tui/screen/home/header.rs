//! The first row of home: the name, the open page, the learning paths as tabs, and the language.

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};
use ratatui::style::Style;

use podlab_app::command::Command;
use podlab_app::pane::home::contents::Listing;
use podlab_app::pane::home::cover::Cover;
use podlab_app::pane::home::paths::{is_shown, paths};
use podlab_app::symbols::Meaning;
use podlab_app::target::Target;

use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::widget::text;

const NAME: &str = " podlab ";

struct Tab {
    caption: String,
    style: Style,
    action: Command,
}

/// `listing` is `None` at the three choices.
pub(super) fn paint(
    context: &ScreenContext<'_>,
    listing: Option<Listing>,
    area: Rect,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) {
    let theme = context.theme;
    let cover = page_cover(context, listing);
    let leads_back = cover.is_some();
    let name = if leads_back { format!(" {}{NAME}", theme.pick("‹", "<")) } else { NAME.into() };
    let name_width = text::width(&name);

    buffer.set_style(area, theme.style(Meaning::Bar));
    text::put_at(buffer, area, (0, 0), &name, theme.strong());
    if leads_back {
        hits.add_text(area, Position::ORIGIN, name_width, Target::Button(Command::Back));
    }

    let tabs = tabs(context, listing);
    let width: usize = tabs.iter().map(|tab| text::width(&tab.caption)).sum();
    let mut column = usize::from(area.width).saturating_sub(width).max(name_width);

    let mut tagline = context.text("home-tagline");
    let mut start = name_width + 1;
    if let Some(cover) = cover.or_else(|| Cover::of(context)) {
        let title = text::cut(&cover.title, column.saturating_sub(start + 2), theme.ellipsis());
        text::put_at(buffer, area, (start as u16, 0), &title, theme.style(Meaning::Accent));
        start += text::width(&title) + 2;
        tagline = cover.summary;
    }
    if start + text::width(&tagline) + 1 < column {
        text::put_at(buffer, area, (start as u16, 0), &tagline, theme.style(Meaning::Muted));
    }

    for Tab { caption, style, action } in tabs {
        let width = text::width(&caption);
        text::put_at(buffer, area, (column as u16, 0), &caption, style);
        hits.add_text(area, Position::new(column as u16, 0), width, Target::Button(action));
        column += width;
    }
}

/// The title and the purpose of a page that was opened from the three choices.
fn page_cover(context: &ScreenContext<'_>, listing: Option<Listing>) -> Option<Cover> {
    let (title, summary) = match listing? {
        Listing::Everything => return None,
        Listing::Scenarios => ("home-scenarios", context.text("home-scenarios-purpose")),
        Listing::Course => ("home-course", String::new()),
        Listing::Search => ("home-search", String::new()),
    };
    Some(Cover { title: context.text(title), summary })
}

fn tabs(context: &ScreenContext<'_>, listing: Option<Listing>) -> Vec<Tab> {
    let link = |id, action| Tab {
        caption: format!("  {} ", context.text(id)),
        style: context.style(Meaning::Muted),
        action,
    };

    let mut tabs = Vec::new();
    match listing {
        Some(Listing::Everything) => {
            tabs.extend(path_tabs(context, "home-course"));
            tabs.push(link("track-sandbox", Command::Sandbox));
        }
        Some(Listing::Course) => tabs.extend(path_tabs(context, "home-chapters")),
        _ => {}
    }
    tabs.push(link("home-language", Command::Language));
    tabs
}

/// `first` is the text id of the tab that shows the course in its own order.
fn path_tabs(context: &ScreenContext<'_>, first: &str) -> Vec<Tab> {
    let theme = context.theme;
    let mut tabs = Vec::new();
    for (index, path) in paths(context.lesson_list).enumerate() {
        let title = match path {
            Some(path) => path.title.get(context.language()).to_owned(),
            None => context.text(first),
        };
        let (caption, style) = match is_shown(context.lesson_list, path) {
            false => (format!(" {title} "), theme.style(Meaning::Muted)),
            true if theme.has_tints() => (format!(" {title} "), theme.style(Meaning::Selected)),
            true => (format!("[{title}]"), theme.strong()),
        };
        tabs.push(Tab { caption, style, action: Command::SelectPath(index) });
    }
    tabs
}
