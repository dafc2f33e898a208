//! The table of the history: where it stands, and how a row leads to the cluster as it was.

use podlab_app::screen_name::ScreenName;
use podlab_model::Kind;
use podlab_test_macros::slow;

use super::{LAB, Learner, open};
use crate::tests::SMALL;

/// The first action has broken a Service, the second has repaired it, and the third fills a quota.
fn after_three_actions(size: (u16, u16)) -> Learner {
    let mut user = open(&LAB, size);
    user.move_to("up", Kind::Service, "web");
    for key in ["1", "0"] {
        user.press(key);
        user.pass(20);
    }
    user.move_to("down", Kind::ResourceQuota, "shop");
    user.press("1");
    user.pass(20);
    user
}

#[track_caller]
fn assert_shows_the_first_failure(user: &mut Learner) {
    assert!(user.session().is_in_the_past(), "{}", user.screen());
    assert_eq!(user.app.workspace.front(), ScreenName::Lesson);
    user.assert_told(&["app=typo"]);
    assert!(!user.told().contains("exceeded quota"), "{}", user.screen());
}

#[slow]
#[test]
fn from_120_columns_the_history_stands_beside_the_chart() {
    let mut user = after_three_actions((119, 36));
    assert!(!user.screen().contains("#1 0:"), "{}", user.screen());

    user.resize((120, 36));
    let screen = user.screen();
    let column_of = |text| screen.lines().find_map(|line| line.split_once(text)).expect(&screen).0;
    assert!(
        ["#1 0:", "#2 0:", "#3 0:"].iter().all(|row| column_of(row).chars().count() > 60),
        "{screen}"
    );
    assert!(screen.lines().any(|line| line.trim_start().starts_with("requests")), "{screen}");

    user.click("#1 0:");
    assert_shows_the_first_failure(&mut user);
}

#[slow]
#[test]
fn in_the_timeline_tab_the_arrows_and_enter_show_the_moment_of_a_row() {
    let mut user = after_three_actions(SMALL);
    user.press("tab up up up enter");
    assert_shows_the_first_failure(&mut user);

    user.press("esc");
    assert!(!user.session().is_in_the_past());
    user.assert_told(&["exceeded quota"]);
}

#[slow]
#[test]
fn in_the_timeline_tab_a_click_shows_the_moment_of_a_row() {
    let mut user = after_three_actions(SMALL);
    user.click("Timeline");
    user.click("#1 0:");
    assert_shows_the_first_failure(&mut user);
}
