//! Pauses when the cluster meets one of podlab's own limits, and offers the way back.

use podlab_session::ExceededLimit;
use podlab_session::Session;

use super::App;
use crate::action::Action;
use crate::guidance::assessment;
use crate::locale::Locale;
use crate::state::notification::Notification;
use crate::theme::Meaning;

impl App {
    pub(crate) fn notify_exceeded_limit(&mut self) {
        let Some(active) = self.active.as_mut() else { return };
        let latest = active.session.exceeded_limit();
        let known = std::mem::replace(&mut self.known_limit, latest);

        // After a rewind the latest is one that the user has heard of before.
        let Some(exceeded) = latest.filter(|latest| known.is_none_or(|known| known.at < latest.at))
        else {
            return;
        };
        let mut text = describe(&exceeded, &self.locale);

        // The clock of an exam does not stop, nor that of somebody else's session. The limit holds
        // all the same.
        if !self.attempts.is_viewing && !assessment::forbids(&active.session, &Action::TogglePause)
        {
            active.session.pace_mut().pause();
            text = format!("{text} {}", self.locale.text("limit-paused"));
        }
        self.notification = Some(Notification::persistent(text, Meaning::Bad));
    }
}

fn describe(exceeded: &ExceededLimit, locale: &Locale) -> String {
    let max = exceeded.limit.format(exceeded.max());
    let what = locale.with(&format!("limit-{}", exceeded.limit.name()), &[("max", max.into())]);
    locale.with("limit-reached", &[("what", what.into())])
}

/// The message of the plain mode, which names commands instead of keys.
pub(crate) fn plain_text(exceeded: &ExceededLimit, session: &Session, locale: &Locale) -> String {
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
