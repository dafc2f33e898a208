//! Commands on tens of thousands of files. Quadratic time would run into the cap.

use super::caps::assert_each_prints;
use crate::harness::{assert_shows, at_home, press, slow};

const MANY: &str = "mkdir d; cd d; touch f{1..30000}";

#[slow]
#[test]
fn tools_handle_every_one_of_many_files() {
    assert_each_prints(
        MANY,
        &[
            ("ls * | wc -l", "30000"),
            ("wc -c * | wc -l", "30001"),
            ("chmod 600 *; stat -c %a * | uniq -c", "30000 600"),
            ("cp -r . ../e; diff -r . ../e && du -a ../e | wc -l", "30001"),
            ("rm *; ls | wc -l", "\n0\n"),
            ("mv ../e/* .; ls | wc -l", "30000"),
        ],
    );
}

#[slow]
#[test]
fn work_on_many_files_can_be_interrupted() {
    let commands = [
        "touch g{1..30000}",
        "cp -r . ../e",
        "chmod -R 700 .",
        "du .",
        "tar cf ../a.tar .",
        "cat *",
        "diff -r . .",
        "kubectl create configmap c --from-file .",
        "mv f* ..",
        "rm *",
    ];
    let lines = commands.map(|command| format!("timeout -s INT 0.1 {command}; echo status $?"));

    let mut cases: Vec<_> = lines.iter().map(|line| (line.as_str(), "status 124")).collect();
    cases.push(("[ $(ls | wc -l) -gt 10000 ] && echo most are left", "most are left"));
    assert_each_prints(MANY, &cases);
}

#[slow]
#[test]
fn the_app_draws_while_rm_runs_and_ctrl_c_ends_it() {
    let mut app = at_home();
    let _ = press(&mut app, "3 enter wait:1s 'touch f{1..30000}' enter wait:3s");

    assert_shows(&mut app, "'rm f*' enter wait:200ms", "ctrl-c interrupts");
    let _ = press(&mut app, "ctrl-c wait:1s");
    assert_shows(&mut app, "'echo left:$(ls f9999)' enter wait:1s", "left:f9999");
}
