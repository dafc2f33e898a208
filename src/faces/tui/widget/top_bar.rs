//! The header: the title and how far the lesson is, the views by name, and the time.

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};
use ratatui::style::Modifier;
use ratatui::text::{Line, Span};

use podlab_app::context::Context;
use podlab_app::guidance::assessment;
use podlab_app::guidance::progress::Progress;
use podlab_app::state::access;
use podlab_app::symbols::Meaning;
use podlab_app::tab::Tab;
use podlab_app::target::Target;
use podlab_session::Session;

use super::{text, time_bar};
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;

/// A lesson with more steps has no dot for each.
const DOTS_MAX: usize = 8;
/// The most columns for the name of a user, a namespace or an open screen.
const NAME_MAX: usize = 24;

pub(crate) struct Header {
    /// The columns above the story.
    pub(crate) title_columns: u16,
    pub(crate) tabs: Vec<Tab>,
    pub(crate) current: Current,
}

/// What is in the place of the picture.
#[derive(PartialEq)]
pub(crate) enum Current {
    Tab(Tab),
    /// A screen that has no tab, with its title.
    Other(String),
}

impl Header {
    pub(crate) fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let Some(session) = context.session() else { return };
        buffer.set_style(area, context.style(Meaning::Bar));

        let tabs = self.captions(context);
        let badges = badges(context, session);
        let tabs_width: usize = tabs.iter().map(|(span, _)| span.width()).sum();
        let needed = tabs_width + badges.width() + time_bar::least_width(context);

        // The title gives way first, since the learner knows it.
        let title_columns = self.title_columns.min(area.width.saturating_sub(needed as u16));
        paint_title(context, session, Rect { width: title_columns, ..area }, buffer, hits);

        let mut line = Line::default();
        let rest = Rect { x: area.x + title_columns, width: area.width - title_columns, ..area };
        for (caption, tab) in tabs {
            if let Some(tab) = tab {
                let at = Position::new(line.width() as u16, 0);
                hits.add_text(rest, at, caption.width(), Target::Tab(tab));
            }
            line.push_span(caption);
        }
        line.extend(badges);
        text::put(buffer, rest, 0, &line);

        let width = rest.width.saturating_sub(line.width() as u16).min(time_bar::WIDTH_MAX);
        time_bar::paint(context, Rect { x: area.right() - width, width, ..area }, buffer, hits);
    }

    fn captions(&self, context: &ScreenContext<'_>) -> Vec<(Span<'static>, Option<Tab>)> {
        let theme = context.theme;
        let caption = |name: &str, is_current: bool| match is_current {
            false => Span::styled(format!(" {name} "), theme.style(Meaning::Muted)),
            true if theme.has_tints() => {
                Span::styled(format!(" {name} "), theme.style(Meaning::Selected))
            }
            true => Span::styled(format!("[{name}]"), theme.strong()),
        };

        let named = |tab: &Tab| {
            (caption(&context.text(tab.caption()), self.current == Current::Tab(*tab)), Some(*tab))
        };
        match &self.current {
            Current::Tab(_) => self.tabs.iter().map(named).collect(),
            // The first tab is the way back.
            Current::Other(title) => {
                let title = caption(&text::cut(title, NAME_MAX, theme.ellipsis()), true);
                self.tabs.iter().take(1).map(named).chain([(title, None)]).collect()
            }
        }
    }
}

fn paint_title(
    context: &ScreenContext<'_>,
    session: &Session,
    area: Rect,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) {
    let theme = context.theme;
    let title = context.read(&session.scenario().spec().title);
    let room = usize::from(area.width).saturating_sub(5);

    let [long, short] = progress(context, session);
    let progress = if text::width(title) + long.width() <= room { long } else { short };
    let title = text::cut(title, room.saturating_sub(progress.width()), theme.ellipsis());

    text::put_at(buffer, area, (1, 0), theme.pick("‹", "<"), theme.style(Meaning::Muted));
    hits.add_text(area, Position::ORIGIN, 3, Target::Home);
    text::put_at(buffer, area, (3, 0), &title, theme.strong());

    let width = (progress.width() as u16 + 1).min(area.width);
    text::put(buffer, Rect { x: area.right() - width, width, ..area }, 0, &progress);
}

/// `●●○○ 2/4`, and the same without the dots; in an exam, the time that is left.
fn progress(context: &ScreenContext<'_>, session: &Session) -> [Line<'static>; 2] {
    let lesson = session.lesson();
    if lesson.assessment().is_some() || lesson.is_sandbox() {
        let left = assessment::time_left(context, session).unwrap_or_default();
        return [0; 2].map(|_| context.line(left.clone(), Meaning::Busy));
    }

    let Progress { shown, count } = Progress::of(context, lesson);
    let figure = (format!("{}/{count}", count.min(shown + 1)), Meaning::Muted);
    let dot = |step: usize| match step.cmp(&shown) {
        std::cmp::Ordering::Less => (context.theme.pick("●", "*").to_owned(), Meaning::Good),
        std::cmp::Ordering::Equal => (context.theme.pick("●", "*").to_owned(), Meaning::Text),
        std::cmp::Ordering::Greater => (context.theme.pick("○", "o").to_owned(), Meaning::Muted),
    };

    let dots = (0..count).take_while(|_| count <= DOTS_MAX).map(dot);
    let long = dots.chain([(" ".to_owned(), Meaning::Text), figure.clone()]).collect();
    [context.spans(long), context.spans(vec![figure])]
}

/// The user and the namespace that commands apply to, unless they are the usual ones.
pub struct Badges {
    pub user: Option<String>,
    pub namespace: Option<String>,
}

impl Badges {
    pub fn of(context: &Context<'_>, session: &Session) -> Self {
        let cluster = session.cluster();
        let short = |name: &str| text::cut(name, NAME_MAX, context.symbols.ellipsis());
        let user = access::acting_as(cluster).map(|user| {
            let user = short(user.trim_start_matches("system:serviceaccount:"));
            context.sentence("users-badge", &[("user", &user)])
        });
        let is_usual = cluster.namespace() == "default" || session.lesson().is_at_base();
        Self { user, namespace: (!is_usual).then(|| format!("-n {}", short(cluster.namespace()))) }
    }
}

fn badges(context: &ScreenContext<'_>, session: &Session) -> Line<'static> {
    let Badges { user, namespace } = Badges::of(context, session);
    let mut line = Line::default();

    if let Some(user) = user {
        let style = context.style(Meaning::Warning).add_modifier(Modifier::REVERSED);
        line.extend([Span::raw(" "), Span::styled(format!(" {user} "), style)]);
    }
    line.extend(
        namespace.map(|it| Span::styled(format!(" {it} "), context.style(Meaning::Accent))),
    );
    line
}
