//! Where the inspector opens, and on which page.

use podlab_test_macros::slow;

use super::{LAB, open};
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
