//! Every key that a footer, a story or a message offers works when it is typed as it is printed.

use podlab_app::state::terminals::Terminals;
use podlab_engine::SortedSet;
use podlab_scenario::catalog;
use podlab_test_macros::slow;

use super::learner::Learner;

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

/// Returns the screen, without its figures: the pause of a moment may move a count by one.
#[track_caller]
fn assert_works_with_its_space(place: (&str, &str), key: &str) -> String {
    let [terse, literal] = ["?", "'? '"].map(|mark| after(place, &format!("{mark} {key}")));
    assert_eq!(terse, literal, "? {key} in {place:?}");
    literal
}

fn after(place: (&str, &str), keys: &str) -> String {
    at(place).press(keys).replace(|it: char| it.is_ascii_digit(), "")
}

#[slow]
#[test]
fn the_keys_of_footers_work_with_their_space() {
    for place in PLACES {
        let (screen, idle) = (at(place).screen(), after(place, "?"));
        let of_view = (place == PLACES[1]).then(|| "+".to_owned());
        for key in keys_after(screen.lines().last().unwrap(), " ? ").chain(of_view) {
            assert_ne!(assert_works_with_its_space(place, &key), idle, "? {key} does nothing");
        }
    }
}

#[slow]
#[test]
fn the_keys_of_stories_and_messages_work_with_their_space() {
    let messages = include_str!("../../../../assets/locales/en.ftl");
    let texts = catalog::FILES.iter().map(|(_, text)| *text).chain([messages]);
    let keys = SortedSet::from_iter(texts.flat_map(|text| keys_after(text, "`? ")));
    assert!(keys.len() > 20, "{keys:?}");
    for key in keys.iter() {
        assert_works_with_its_space(PLACES[0], key);
    }
}

#[slow]
#[test]
fn the_shell_never_gets_the_rest_of_a_word() {
    for (keys, expected) in [
        ("'?help'", None),
        ("'? what is a pod'", Some("what is a pod")),
        ("'?ls'", Some("ls")),
        ("'?base64 --help'", Some("base64 --help")),
        ("? + 'ls'", Some("ls")),
        ("? + + 'docs pod'", Some("docs pod")),
        ("? alt-s 'ave x'", Some("save x")),
        ("? h 'pwd'", Some("pwd")),
        ("? h wait:1s 'kubctl'", Some("kubctl")),
    ] {
        let mut learner = Learner::at("pending-cpu", SIZE);
        let screen = learner.press(&format!("{keys} enter wait:1s"));
        let last = learner.app.ui.active.as_ref().unwrap().commands().last();
        assert_eq!(last.map(|it| &*it.line), expected, "{keys}\n{screen}");
        assert!(!learner.session().pace().is_paused());
    }
}

#[slow]
#[test]
fn help_costs_no_hint_when_it_is_typed_as_the_footer_prints_it() {
    for (keys, hints) in [
        ("'? help' enter", 0),
        ("? h wait:200ms e wait:200ms 'lp' enter", 0),
        ("'? h'", 1),
        ("'? h' 'echo' enter", 1),
        ("'? h' '? h'", 2),
    ] {
        let mut learner = Learner::at("first-pod", SIZE);
        let screen = learner.press(keys);
        assert_eq!(learner.session().lesson().hints_taken(), hints, "{keys}\n{screen}");
    }
}

#[slow]
#[test]
fn a_space_by_itself_still_pauses_also_in_a_view() {
    for place in &PLACES[..2] {
        let mut learner = at(*place);
        learner.press("? space wait:4s w");
        assert!(learner.session().pace().is_paused());
    }
}
