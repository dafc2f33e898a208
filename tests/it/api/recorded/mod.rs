//! Scripts that print on the workstation what they printed with kubectl and kube-apiserver v1.36.2.
//!
//! To record one, run `bash NAME.sh > NAME.txt 2>&1` against an empty API server that has the
//! ServiceAccount `default`. Go reports the errors of several fields in random order, so a case has
//! only one bad field.

use crate::harness::booted;
use crate::workstation::sh;

macro_rules! recorded {
    ($($name:ident),+) => {$(
        #[test]
        fn $name() {
            let script = include_str!(concat!(stringify!($name), ".sh"));
            assert_prints(script, include_str!(concat!(stringify!($name), ".txt")));
        }
    )+};
}

recorded!(
    admission,
    custom_formats,
    custom_schema,
    custom_updates,
    custom_versions,
    device_status,
    signing_requests,
    subresources
);

#[track_caller]
fn assert_prints(script: &str, recorded: &str) {
    let printed = sh(&mut booted(1, 1, 25), &format!("{script}true"));

    let diff = similar::TextDiff::from_lines(recorded, &printed);
    assert!(printed == recorded, "{}", diff.unified_diff().header("recorded", "podlab"));
}
