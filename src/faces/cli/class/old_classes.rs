//! What `podlab classroom` says about the other classes in its database.

use podlab_class_server::replica::stored_classes::{OldClass, OldState};

use super::restart::time_span;

/// The lines for the server's output; none if there are no such classes.
pub(super) fn remarks(classes: &[OldClass], now: u64, has_own_database: bool) -> Vec<String> {
    if classes.is_empty() {
        return Vec::new();
    }

    let mut lines = vec!["Old classes:".to_owned()];
    lines
        .extend(classes.iter().map(|old| format!("  {}: {}", old.name, describe(&old.state, now))));

    if classes.iter().any(|old| !matches!(old.state, OldState::Deleted)) {
        // The address is not repeated, since it may hold a password.
        let database = if has_own_database { " (with the same --database)" } else { "" };
        lines.push(format!("To delete one{database}: podlab classroom --delete NAME"));
    }
    lines
}

fn describe(state: &OldState, now: u64) -> String {
    match state {
        OldState::Ended { ended_at, participants, delete_at } => {
            let age = time_span(now.saturating_sub(*ended_at));
            let noun = if *participants == 1 { "participant" } else { "participants" };
            let fate = match delete_at {
                Some(at) => format!("expires in {}", time_span(at.saturating_sub(now))),
                None => "kept".to_owned(),
            };
            format!("ended {age} ago, {participants} {noun}, {fate}")
        }
        OldState::Deleted => "deleted now, because its --keep time is over".to_owned(),
        OldState::Unreadable(error) => format!("kept, but cannot be read: {error:#}"),
    }
}
