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
fn the_control_plane_opens_while_a_master_is_selected_or_broken() {
    for size in [SMALL, LARGE, HUGE] {
        let mut user = open(&LAB, size);
        let is_open = |user: &mut Learner| {
            user.screen().contains("API server") && user.screen().contains('★')
        };
        assert!(!is_open(&mut user), "{}", user.screen());

        user.move_to("up", Kind::Node, "master");
        assert!(is_open(&mut user), "{}", user.screen());

        user.press("1");
        user.pass(3);
        user.move_to("down", Kind::Pod, "web");
        assert!(is_open(&mut user) && user.screen().contains("data-db-0"), "{}", user.screen());
    }
}

#[slow]
#[test]
fn a_pod_that_ignores_sigterm_shows_its_grace_period() {
    for size in [SMALL, LARGE] {
        let mut user = open(&LAB, size);
        user.press("'kubectl run nap --image=busybox:1.36 -- sleep 999' enter wait:5s");
        user.press("'kubectl delete pod nap --wait=false' enter wait:1s esc");
        user.pass(5);
        let ruler = rows_from(&mut user, "SIGTERM ignored").into_iter().take(2).collect::<String>();
        assert!(ruler.contains("SIGKILL") && ruler.contains('┨'), "{}", user.screen());
    }
}

#[slow]
#[test]
fn a_pending_pod_has_the_units_of_a_lesson_and_a_rollout_both_replicasets() {
    let mut user = open(&LAB, LARGE);
    user.press("4");
    user.pass(5);
    let cluster = rows_from(&mut user, "nodes")[..16].join("\n");
    for fact in ["550m", "3450m", " new ", " old "] {
        assert!(cluster.contains(fact), "{fact}\n{}", user.screen());
    }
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
