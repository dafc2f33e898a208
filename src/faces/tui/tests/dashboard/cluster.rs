//! How the cluster view uses its room.

use podlab_model::Kind;
use podlab_test_macros::slow;

use super::{BOOKSHOP, LAB, Learner, open};
use crate::tests::{LARGE, SMALL};

const HUGE: (u16, u16) = (200, 50);

/// The rows from the first one that has this word, without the panel beside them.
fn rows_from(user: &mut Learner, word: &str) -> Vec<String> {
    let screen = user.screen();
    let rows = screen.lines().skip_while(|row| !row.contains(word));
    rows.map(|row| row.split('│').next().unwrap_or(row).to_owned()).collect()
}

#[slow]
#[test]
fn a_pod_gets_the_longest_name_that_fits() {
    let mut user = open(&BOOKSHOP, HUGE);
    let whole = user.selected().name.to_string();
    let suffix = whole.rsplit('-').next().unwrap();

    let forms = [
        (HUGE, whole.clone()),
        (LARGE, format!("storefront…{suffix}")),
        (SMALL, format!("…{suffix}")),
    ];
    for (size, name) in forms {
        user.resize(size);
        let screen = user.screen();
        assert!(screen.contains(&format!("● {name}")), "{name}\n{screen}");
    }
}

#[slow]
#[test]
fn pods_that_share_a_node_stay_cards_while_there_is_room() {
    let mut user = open(&BOOKSHOP, HUGE);
    user.press("'kubectl scale deployment storefront --replicas=5' enter wait:1s esc");
    user.pass(20);

    let rows = rows_from(&mut user, "deploy storefront");
    assert_eq!(rows[..4].concat().matches("Running").count(), 5, "{}", user.screen());
}

#[slow]
#[test]
fn a_call_is_marked_at_both_ends_while_it_fails() {
    for size in [SMALL, LARGE] {
        let mut user = open(&LAB, size);
        user.pass(5);
        let call = |user: &mut Learner| rows_from(user, "deploy web")[..2].concat();
        assert!(
            call(&mut user).contains(" db") && !call(&mut user).contains('✘'),
            "{}",
            user.screen()
        );

        user.press("'kubectl set selector service db app=typo' enter wait:1s esc");
        user.pass(10);
        let is_marked = |row: String| row.contains("✘ db") || row.contains("db ✘");
        assert!(is_marked(rows_from(&mut user, "2/2")[..2].concat()), "{}", user.screen());

        user.press("'kubectl set selector service db app=db' enter wait:1s esc left");
        user.move_to("down", Kind::Service, "db");
        user.press("3");
        user.pass(10);
        assert!(rows_from(&mut user, "svc    db")[0].contains('╌'), "{}", user.screen());
    }
}

#[slow]
#[test]
fn a_master_that_only_holds_a_lease_has_a_caption() {
    let mut user = open(&LAB, SMALL);
    let masters = rows_from(&mut user, "master-1").remove(0);
    let caption = masters.split("master-1").nth(1).unwrap().split('●').next().unwrap();
    assert!(!caption.trim().is_empty(), "{masters}");
}

#[slow]
#[test]
fn a_larger_terminal_shows_more_of_the_log() {
    let mut user = open(&BOOKSHOP, LARGE);
    user.press("'for n in $(seq 30); do curl -s storefront; done >/dev/null' enter wait:5s esc");
    let usual = user.screen().matches("GET").count();
    user.resize(HUGE);
    assert!(usual > 0 && user.screen().matches("GET").count() > 2 * usual, "{}", user.screen());
}
