//! The keys that the footer of home offers. They depend on the open page.

use podlab_app::action::Action;
use podlab_app::guidance::keys::Key;
use podlab_app::pane::home::contents::Listing;

use crate::screen_context::ScreenContext;

/// `listing` is `None` at the three choices.
pub(super) fn keys(context: &ScreenContext<'_>, listing: Option<Listing>) -> Vec<Key> {
    let mut keys = vec![Key::button("enter", "key-open", Action::Enter)];
    keys.push(match listing {
        Some(_) => Key::button("esc", "key-back", Action::Back),
        None => Key::button(context.theme.pick("← →", "arrows"), "key-choose", Action::NextPane),
    });
    keys.push(Key::button("/", "key-search", Action::Filter));
    if listing == Some(Listing::Course) {
        keys.push(Key::button("tab", "key-paths", Action::NextPane));
    }
    keys.push(Key::button("l", "key-language", Action::Language));
    keys
}
