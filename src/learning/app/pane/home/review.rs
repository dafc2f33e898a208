//! What home says about the cards that are due for review.

use podlab_session::review::{Due, Reason};

use crate::context::Context;

/// How many cards are due, or else when the next ones come.
pub fn summary(context: &Context<'_>) -> String {
    let standing = context.lesson_list.review.standing();
    if !standing.due.is_empty() {
        let values = [("count", standing.due.len().into()), ("minutes", standing.minutes().into())];
        return context.locale.with("home-review-due", &values);
    }
    match standing.days_until_any() {
        Some(days) => context.locale.with("home-review-later", &[("days", days.into())]),
        None => context.text("home-review-none"),
    }
}

/// Today's review in one line, if there is any.
pub fn offer(context: &Context<'_>) -> Option<String> {
    let standing = context.lesson_list.review.standing();
    let values = [("count", standing.due.len().into()), ("minutes", standing.minutes().into())];
    (!standing.due.is_empty()).then(|| context.locale.with("home-review-offer", &values))
}

/// Why a card is due.
pub fn reason(context: &Context<'_>, due: &Due) -> String {
    let id = match due.reason {
        Reason::Solved => "home-due-solved",
        Reason::SolvedWithHelp => "home-due-helped",
        Reason::WrongPrediction => "home-due-mispredicted",
        Reason::MissedInExam => "home-due-exam",
        Reason::Passed => "home-due-passed",
        Reason::Failed => "home-due-failed",
    };
    let when = context.locale.with("home-days-ago", &[("days", due.days_ago.into())]);
    context.sentence(id, &[("when", &when)])
}
