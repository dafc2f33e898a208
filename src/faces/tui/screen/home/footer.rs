//! The keys that the footer of home offers. They depend on the open page.

use podlab_app::action::Action;
use podlab_app::guidance::keys::Key;
use podlab_app::keymap::Danger;
use podlab_app::pane::home::contents::Listing;
use podlab_app::target::Target;

use crate::screen_context::ScreenContext;

/// `listing` is `None` at the three choices.
pub(super) fn keys(context: &ScreenContext<'_>, listing: Option<Listing>) -> Vec<Key> {
    let key = |name: &str, hint, action| Key {
        name: name.to_owned(),
        hint,
        target: Some(Target::Button(action)),
        danger: Danger::None,
    };

    let mut keys = vec![key("enter", "key-open", Action::Enter)];
    keys.push(match listing {
        Some(_) => key("esc", "key-back", Action::Back),
        None => key(context.theme.pick("← →", "arrows"), "key-choose", Action::NextPane),
    });
    keys.push(key("/", "key-search", Action::Filter));
    if listing == Some(Listing::Course) {
        keys.push(key("tab", "key-paths", Action::NextPane));
    }
    keys.push(key("l", "key-language", Action::Language));
    keys
}
