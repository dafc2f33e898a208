//! Describes one of podlab's own limits that the cluster has met.

use podlab_session::{ExceededLimit, Session};

use crate::locale::Locale;

pub fn describe(exceeded: &ExceededLimit, locale: &Locale) -> String {
    let max = exceeded.limit.format(exceeded.max());
    let what = locale.with(&format!("limit-{}", exceeded.limit.name()), &[("max", max.into())]);
    locale.with("limit-reached", &[("what", what.into())])
}

/// The message of the plain mode, which names commands instead of keys.
pub fn plain_text(exceeded: &ExceededLimit, session: &Session, locale: &Locale) -> String {
    let text = describe(exceeded, locale);
    if !session.pace().is_paused() {
        return text;
    }

    let last_action = session.learner_actions().filter(|at| *at < exceeded.at).last();
    let seconds =
        session.present().since(last_action.unwrap_or(session.arrived_at())).as_secs() + 1;
    format!(
        "{text} {}",
        locale.with("limit-paused-plain", &[("seconds", seconds.to_string().into())])
    )
}
