//! Becoming another user.

use super::{SMALL, seen};

#[test]
fn the_views_show_what_the_chosen_user_may_list() {
    let become_account = "? U down enter esc";
    let shown = seen(&format!("{become_account} ? ':pods' enter"), SMALL);
    assert!(shown.contains("as default:default") && shown.contains("pods is forbidden"), "{shown}");
    let shown = seen(&format!("{become_account} ? U enter esc ? ':pods' enter"), SMALL);
    assert!(!shown.contains("as default:default") && shown.contains("Running"), "{shown}");
}
