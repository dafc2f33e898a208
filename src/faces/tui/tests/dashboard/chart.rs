//! The chart's lanes, their names and their signs.

use podlab_app::dashboard::chart;
use podlab_app::dashboard::history::History;
use podlab_app::dashboard::status::Status;
use podlab_app::outcome::time_chart::{Look, Row, TimeChart};
use podlab_scenario::load;
use podlab_session::Session;
use podlab_test_macros::slow;

use super::{BOOKSHOP, LAB, Learner, open};
use crate::tests::{LARGE, SMALL};

impl Learner {
    fn chart(&self, columns: usize, rows: usize) -> TimeChart {
        self.scene(|scene| {
            chart::of(scene, &Status::of(scene), &History::of(scene), columns, rows).unwrap()
        })
    }

    fn lane_names(&self, columns: usize, rows: usize) -> Vec<String> {
        self.chart(columns, rows).rows.into_iter().map(|row| row.name).collect()
    }
}

#[slow]
#[test]
fn the_sign_of_a_stopping_pod_is_explained() {
    for size in [SMALL, LARGE] {
        let mut user = open(&LAB, size);
        user.press("1");
        user.pass(10);
        assert!(user.screen().contains("═ stopping"), "{}", user.screen());
    }
}

#[slow]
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

#[slow]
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

#[slow]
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

#[slow]
#[test]
fn clients_without_a_failed_request_share_a_lane() {
    let loads =
        ["/", "/index.html", "/?page=2", "/?page=3"].iter().enumerate().map(|(number, path)| {
            let port = if number == 0 { 81 } else { 80 };
            format!(
                "{{name: c{number}, rate: 2, target: 'http://storefront.default:{port}{path}'}}"
            )
        });
    let spec = format!("spec:\n  load: [{}]\n", Vec::from_iter(loads).join(", "));
    let text = include_str!("bookshop.yaml").replacen("spec:\n", &spec, 1);
    let session = Session::open(load("clients.yaml", &text).unwrap().into(), 1).unwrap();
    let mut user = open(&session, LARGE);
    user.pass(15);

    let chart = user.chart(120, 8);
    let count = |look| {
        let has_look = |row: &&Row| row.pieces.iter().any(|piece| piece.look == look);
        chart.rows.iter().filter(has_look).count()
    };
    assert_eq!((count(Look::Served), count(Look::Failed)), (1, 1), "{}", user.screen());
}
