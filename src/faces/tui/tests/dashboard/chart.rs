//! The chart's lanes, their names and their signs.

use podlab_app::dashboard::chart;
use podlab_app::dashboard::history::History;
use podlab_app::dashboard::status::Status;

use super::{BOOKSHOP, LAB, Learner, open};
use crate::tests::{LARGE, SMALL};

impl Learner {
    fn lane_names(&self, columns: usize, rows: usize) -> Vec<String> {
        let chart = self.scene(|scene| {
            chart::of(scene, &Status::of(scene), &History::of(scene), columns, rows).unwrap()
        });
        chart.rows.into_iter().map(|row| row.name).collect()
    }
}

#[test]
fn the_sign_of_a_stopping_pod_is_explained() {
    for size in [SMALL, LARGE] {
        let mut user = open(&LAB, size);
        user.press("1");
        user.pass(10);
        assert!(user.screen().contains("═ stopping"), "{}", user.screen());
    }
}

#[test]
fn a_quota_has_a_lane_only_if_it_fills_and_needs_no_sign_of_its_own() {
    let mut user = open(&LAB, (200, 50));
    let has_quota =
        |user: &Learner| user.lane_names(110, 14).iter().any(|name| name.contains("shop"));
    user.press("1");
    user.pass(15);
    assert!(!has_quota(&user), "{}", user.screen());

    user.press("'kubectl scale deployment web --replicas=9' enter wait:1s esc");
    user.pass(10);
    let screen = user.screen();
    assert!(has_quota(&user) && !screen.contains(['▒', '├']), "{screen}");
}

#[test]
fn a_name_is_shortened_only_as_far_as_needed() {
    let mut user = open(&BOOKSHOP, LARGE);
    let whole = user.selected().name.to_string();
    let suffix = whole.rsplit('-').next().unwrap();
    user.press("1");
    user.pass(10);

    let forms = [
        (120, [whole.clone(), "deployment/storefront".to_owned()]),
        (65, [format!("storefront…{suffix}"), "deploy/storefront".to_owned()]),
        (45, [format!("…{suffix}"), "storefront".to_owned()]),
    ];
    for (columns, wanted) in forms {
        let names = user.lane_names(columns, 8);
        assert!(wanted.iter().all(|name| names.contains(name)), "{wanted:?} {names:?}");
    }
}

#[test]
fn a_tall_chart_adds_the_earlier_action_and_each_client() {
    let mut user = open(&LAB, LARGE);
    let deleted = user.selected().name.to_string();
    user.press("1");
    user.pass(25);
    user.press("'kubectl delete pod db-0 --wait=false' enter wait:1s esc");
    user.pass(25);

    assert!(!user.lane_names(120, 6).contains(&deleted));
    let tall = user.lane_names(120, 14);
    let clients = tall.iter().filter(|name| name.starts_with("requests")).count();
    assert!(tall.contains(&deleted) && clients == 2, "{tall:?}");
}
