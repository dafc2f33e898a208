//! The context of a screen, as it was released.

use ratatui::layout::Rect;
use ratatui::style::Style;

use podlab_app::compat::screen_name::ScreenName;
use podlab_app::context::Context;
use podlab_app::locale::Locale;
use podlab_app::state::active_session::ActiveSession;
use podlab_app::state::lesson_list::LessonList;
use podlab_app::symbols::Meaning;
use podlab_engine::SimTime;
use podlab_model::{Kind, Object};
use podlab_scenario::Language;
use podlab_session::hall::Hall;
use podlab_session::{Cluster, Session};

use crate::screen_context as living;
use crate::theme::Theme;

/// The app's link to a class.
pub struct ClassLink(podlab_app::class::ClassLink);

/// What a screen may read while it draws or handles an action.
#[derive(Clone, Copy)]
pub struct ScreenContext<'a> {
    pub theme: Theme,
    pub locale: &'a Locale,
    /// The scenarios to choose from, and the progress of the learner.
    pub lesson_list: &'a LessonList,
    /// The session being played, if any.
    pub active: Option<&'a ActiveSession>,
    pub class: Option<&'a ClassLink>,
    /// The area of the screen.
    pub body: Rect,
    /// Whether this screen is the front one, which gets the keys.
    pub is_front: bool,
    /// The front screen.
    pub front: ScreenName,
}

impl<'a> ScreenContext<'a> {
    pub(super) fn living(&self) -> living::ScreenContext<'a> {
        let Self { theme, locale, lesson_list, active, class, body, is_front, front } = *self;
        let (symbols, class) = (theme.symbols(), class.map(|link| &link.0));
        let app = Context { symbols, locale, lesson_list, active, class, front: front.into() };
        living::ScreenContext { app, theme, body, is_front }
    }

    #[must_use]
    pub fn session(&self) -> Option<&'a Session> {
        self.living().session()
    }

    /// The cluster at the viewed instant.
    #[must_use]
    pub fn cluster(&self) -> Option<&'a Cluster> {
        self.living().cluster()
    }

    #[must_use]
    pub fn hall(&self) -> Option<&'a Hall> {
        self.living().hall()
    }

    /// The objects of a kind, by namespace and name.
    #[must_use]
    pub fn objects(&self, kind: Kind) -> &'a [Object] {
        self.living().objects(kind)
    }

    /// The viewed instant, on the clock of the cluster: the present, or an instant of the past.
    #[must_use]
    pub fn now(&self) -> SimTime {
        self.living().now()
    }

    #[must_use]
    pub fn language(&self) -> Language {
        self.living().language()
    }

    #[must_use]
    pub fn style(&self, meaning: Meaning) -> Style {
        self.living().style(meaning)
    }

    #[must_use]
    pub fn text(&self, id: &str) -> String {
        self.living().text(id)
    }

    /// An instant of the cluster as time since the learner's arrival: `1:23.456`; with `-` before
    /// it.
    #[must_use]
    pub fn clock(&self, at: SimTime) -> String {
        self.living().clock(at)
    }
}
