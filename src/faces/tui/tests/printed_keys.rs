//! Every key that a footer, a story or a message offers works .

use podlab_app::command::chord::Chord;
use podlab_app::keys::layer::Layer;
use podlab_app::screen_name::ScreenName;
use podlab_engine::SortedSet;
use podlab_scenario::catalog;
use podlab_test_macros::slow;

use super::learner::Learner;
use crate::capture::screenshot::{KeyStep, Keys};

const SIZE: (u16, u16) = (160, 36);
/// A scenario, and the keys that lead to a place in it.
const PLACES: [(&str, &str); 5] = [
    ("first-pod", ""),
    ("sandbox", "':pods' enter"),
    ("sandbox", "wait:9s ? [ esc"),
    ("lab", "'fault pending' enter wait:2s"),
    ("pod-shutdown", "wait:62s"),
];

fn at((name, keys): (&str, &str)) -> Learner {
    let mut learner = Learner::at(name, SIZE);
    learner.press(keys);
    learner
}

/// What follows each `opening` in a text, in the syntax of `podlab shot`.
fn keys_after<'t>(text: &'t str, opening: &'t str) -> impl Iterator<Item = String> + 't {
    let names = text.split(opening).skip(1).filter_map(|rest| rest.split([' ', '`']).next());
    names.filter(|name| !["help", "?"].contains(name)).map(|name| match name {
        "←" => "left".to_owned(),
        "→" => "right".to_owned(),
        "↓" => "down".to_owned(),
        "↑" => "up".to_owned(),
        _ if name.starts_with(':') => format!("'{name}' enter"),
        _ => name.replace("{\"", "").replace("\"}", ""),
    })
}

/// The screen without its figures: the pause of a moment may move a count by one.
fn after(place: (&str, &str), keys: &str) -> String {
    at(place).press(keys).replace(|it: char| it.is_ascii_digit(), "")
}

#[slow]
#[test]
fn the_keys_of_footers_do_something() {
    for place in PLACES {
        let (screen, idle) = (at(place).screen(), after(place, "?"));

        for key in keys_after(screen.lines().last().unwrap(), " ? ") {
            assert_ne!(after(place, &format!("? {key}")), idle, "? {key} does nothing");
        }
    }
}

#[slow]
#[test]
fn the_keys_of_stories_and_messages_do_something() {
    let messages = include_str!("../../../../assets/locales/en.ftl");
    let texts = catalog::FILES.iter().map(|(_, text)| *text).chain([messages]);
    let keys = SortedSet::from_iter(texts.flat_map(|text| keys_after(text, "`? ")));
    assert!(keys.len() > 20, "{keys:?}");
    for key in keys.iter() {
        let mut learner = at(PLACES[0]);
        learner.press("?");
        let Some(KeyStep::Key(first)) = Keys::parse(key).unwrap().0.into_iter().next() else {
            panic!("{key}")
        };
        let entry = Layer::of(&learner.app.context()).entry(Chord::of(&first));
        assert!(entry.is_some(), "? {key} is not on the key sheet");

        // A name after `:` opens its view, or runs its command, and so closes the menu.
        learner.press(key);
        assert!(
            !key.starts_with("':") || learner.app.workspace.front() != ScreenName::Failures,
            "{key}"
        );
    }
}

#[slow]
#[test]
fn a_space_by_itself_still_pauses_also_in_a_view() {
    for place in &PLACES[..2] {
        let mut learner = at(*place);
        learner.press("space wait:4s");
        assert!(learner.session().pace().is_paused());
    }
}
