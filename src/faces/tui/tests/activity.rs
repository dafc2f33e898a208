//! The marks of Pods that change, and the requests that flow to them.

use podlab_test_macros::slow;

use super::{LARGE, SMALL, frame, seen};
use crate::capture::picture;

const SCALE: &str = "space 'scale deployment web --replicas=5' enter wait:500ms";

#[slow]
#[test]
fn whoever_scales_sees_it_without_leaving_the_shell() {
    for size in [SMALL, LARGE] {
        let shown = seen(SCALE, size);
        assert!(
            shown.matches('◐').count() >= 2 && (shown.contains("3/5") || shown.contains("3 of 5")),
            "{shown}"
        );
    }
}

#[slow]
#[test]
fn a_mark_fades_but_not_while_time_is_paused() {
    let mut app = super::in_lesson_layout();
    let mut after = |keys: &str| picture::text(&frame(&mut app, keys, LARGE));

    after(SCALE);
    assert_eq!(after("esc space wait:10s").matches(" new]").count(), 2);
    assert!(!after("space wait:4s").contains(" new]"));
}

#[slow]
#[test]
fn a_deleted_pod_is_marked_and_so_is_its_replacement() {
    let shown = seen(
        "space 'delete pod -l app=web --wait=false' enter esc ? ':topology' enter wait:300ms",
        LARGE,
    );
    let count = |mark| shown.matches(mark).count();
    assert_eq!((count(" -]"), count(" +]") + count(" new]")), (3, 3), "{shown}");
}

#[slow]
#[test]
fn lost_requests_are_shown_at_the_pod_that_loses_them() {
    let healthy = seen("? ':topology' enter space wait:2s", LARGE);
    assert!(healthy.contains("20/s served") && !healthy.contains('✘'), "{healthy}");

    let shown = seen("space 'fault NodeDown node-2' enter wait:6s", LARGE);
    assert!(shown.contains("node-2 is off, so some requests to web fail"), "{shown}");
    let column =
        |wanted| shown.lines().find_map(|line| Some(line[..line.find(wanted)?].chars().count()));
    assert_eq!(column("✘ no answer"), column("✘ node-2"), "{shown}");
}
