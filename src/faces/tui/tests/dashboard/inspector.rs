//! Where the inspector opens, and on which page.

use podlab_app::screen_name::ScreenName;
use podlab_model::Kind;
use podlab_test_macros::slow;

use super::{LAB, Learner, open};
use crate::tests::{LARGE, SMALL};

/// A field that only `kubectl describe` prints.
const DESCRIBED: &str = "Service Account:";

#[slow]
#[test]
fn it_opens_on_describe_only_for_a_healthy_object() {
    let mut user = open(&LAB, SMALL);
    assert!(user.press("enter").contains(DESCRIBED), "{}", user.screen());

    user.press("esc 4");
    user.pass(10);
    assert!(!user.press("enter").contains(DESCRIBED), "{}", user.screen());
}

#[slow]
#[test]
fn from_120_columns_the_cluster_stays_in_sight_and_can_be_clicked() {
    assert!(!open(&LAB, (119, 36)).press("enter").contains("data-db-0"));

    let mut user = open(&LAB, LARGE);
    let screen = user.press("enter");
    assert!(screen.contains("data-db-0") && screen.contains(DESCRIBED), "{screen}");

    let screen = user.click("data-db-0");
    assert!(screen.contains("StorageClass:"), "{screen}");
    assert_eq!(&*user.selected().name, "data-db-0");
}

#[slow]
#[test]
fn each_object_has_the_pages_of_its_kind_and_the_arrows_visit_them() {
    let objects = [
        (Kind::Pod, "web", &[ScreenName::Scheduler, ScreenName::Route][..]),
        (Kind::PersistentVolumeClaim, "data-db-0", &[ScreenName::Storage]),
        (Kind::ResourceQuota, "shop", &[ScreenName::Quota]),
        (Kind::Node, "master", &[ScreenName::Etcd, ScreenName::Route]),
        (Kind::Service, "web", &[ScreenName::Services, ScreenName::Route]),
    ];
    let mut user = open(&LAB, SMALL);
    for (kind, name, topics) in objects {
        user.move_to("down", kind, name);
        user.press("enter");

        let mut seen = Vec::new();
        for _ in 0..8 {
            user.press("right");
            let front = user.app.workspace.front();
            if front != ScreenName::Inspector && !seen.contains(&front) {
                seen.push(front);
            }
        }
        assert_eq!(seen, topics, "{}", user.screen());
        user.press("esc");
        assert_eq!(user.app.workspace.front(), ScreenName::Lesson);
    }
}

#[slow]
#[test]
fn a_page_that_is_opened_by_name_turns_to_the_object_of_its_cursor() {
    let mut user = open(&LAB, SMALL);
    user.press("':wiring' enter");
    assert!(user.press("left left").contains("app=db"), "{}", user.screen());

    user.press("right right down down down");
    let screen = user.press("left left");
    assert!(screen.contains("Selector:") && !screen.contains("app=db"), "{screen}");
}

#[slow]
#[test]
fn a_master_without_a_node_has_its_page_of_etcd() {
    for keys in ["enter", "? d"] {
        let mut user = Learner::at("ha-masters", LARGE);
        user.press("esc down");
        user.move_to("up", Kind::Node, "master");
        user.press(keys);
        assert_eq!(user.app.workspace.front(), ScreenName::Etcd, "{}", user.screen());
    }
}
