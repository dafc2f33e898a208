//! `podlab test --clumsy` finds a dead end, and the lessons of the course have none.

use std::fs;

use crate::harness::{podlab, slow};

/// Whoever takes the suggestion is not told what keeps the goal away.
const TRAP: &str = r#"
apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: tea}
spec:
  title: Tea
  minutes: 1
  settle: 1s
  cluster: {controlPlaneNodes: false, nodes: [{name: node, count: 1}]}
  steps:
  - say: "Make tea.\n\n    kubectl create configmap spilt"
    goal:
      title: Tea is ready
      expr: exists('ConfigMap', 'default', 'tea') && !exists('ConfigMap', 'default', 'spilt')
  solutions:
  - {name: pour, run: [kubectl create configmap tea]}
"#;

fn test(lesson: &str, flags: &str) -> (bool, String) {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("lesson.yaml"), lesson).unwrap();
    let (code, printed) = podlab(folder.path(), &format!("test lesson.yaml {flags}"));
    (code == 0, printed)
}

#[slow]
#[test]
fn a_dead_end_is_a_warning_or_an_error_until_the_screen_offers_undo() {
    let (has_passed, printed) = test(TRAP, "--clumsy --seeds 2");
    assert!(has_passed && printed.contains("warn  clumsy learner"), "{printed}");

    let (has_passed, printed) = test(TRAP, "--strict --seeds 2");
    assert!(!has_passed && printed.contains("step 1 is a dead end"), "{printed}");

    let mended = TRAP.replace(" && ", "\n      always: >-\n        ");
    let (has_passed, printed) = test(&mended, "--strict --seeds 2");
    assert!(has_passed && printed.contains("1 repaired by undo"), "{printed}");
}

#[slow]
#[test]
fn lessons_of_the_course_have_no_dead_end() {
    for name in ["first-pod", "first-manifest", "sigterm", "pending-cpu", "quota", "ha-masters"] {
        let file = format!("{}/scenarios/{name}.yaml", env!("CARGO_MANIFEST_DIR"));
        let (has_passed, printed) = test(&fs::read_to_string(file).unwrap(), "--strict");
        assert!(has_passed && printed.contains("ok    clumsy learner"), "{printed}");
    }
}
