//! The lessons of a folder are checked as a course.

use crate::harness::podlab;

#[test]
fn lint_follows_the_order_of_the_lessons_and_finds_a_term_that_comes_too_early() {
    let lint = |orders: [u32; 2]| {
        let folder = tempfile::tempdir().unwrap();
        for (name, order, field) in [("brew", orders[0], "teaches"), ("pour", orders[1], "needs")] {
            let text = format!(
                "apiVersion: podlab.dev/v1\nkind: Scenario\n\
                 metadata: {{name: {name}, labels: {{order: '{order}'}}}}\n\
                 spec:\n  title: A\n  {field}: [tea-pot]\n  steps:\n  - say: Take the tea pot.\n"
            );
            std::fs::write(folder.path().join(format!("{name}.yaml")), text).unwrap();
        }
        podlab(folder.path(), "lint .").1
    };

    assert!(!lint([1, 2]).contains("tea"));
    let found = lint([2, 1]);
    assert!(found.contains("needs \"tea-pot\", which brew teaches later"), "{found}");
    assert!(found.contains("\"tea pot\" is used before brew introduces it"), "{found}");
}
