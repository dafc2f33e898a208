//! Tests of the replay.

use std::assert_matches;

use super::*;

#[test]
fn a_verb_that_drops_a_suspension_has_no_further_effect() {
    let careless = |session: &mut Session<'_>| {
        let results = session.try_each(&["a"], |session, name| {
            let found = session.get(&ObjectKey::new(Kind::Namespace, "", *name));
            session.line(if found.is_ok() { "found" } else { "missing" });
            session.timer(SimDuration::ZERO);
            Ok(())
        });
        session.line("done");
        results.map(|_| ())
    };

    let workspace = Workspace::default();
    let defaults = Defaults::admin();
    let mut journal = Journal::default();
    let mut session = Session::new(&mut journal, &workspace, &defaults);
    assert_matches!(careless(&mut session), Err(Failure::Suspended));
    assert_matches!(session.into_steps()[..], [Step::Request { .. }]);
    assert_eq!(journal.entries.len(), 1);
    assert_eq!(journal.printed, 0);
}
