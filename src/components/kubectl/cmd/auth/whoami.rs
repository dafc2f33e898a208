//! `kubectl auth whoami`. Source: `kubectl/pkg/cmd/auth/whoami.go`.

use podlab_apiserver::Reason;
use podlab_model::authentication::SelfSubjectReview;
use podlab_model::{Kind, Resource};
use podlab_printers::manifest;
use podlab_printers::tabwriter::TableWriter;

use super::can_i::create_review;
use super::rules::go_list;
use crate::failure::Failure;
use crate::flags::{Text, flags};
use crate::output::{self, Format, OutputFlag};
use crate::session::Session;

const FORBIDDEN: &str = "the selfsubjectreviews API is not enabled in the cluster or you do not \
    have permission to call it";

flags! {
    pub(crate) struct WhoamiFlags {
        output: OutputFlag,
        template: Text,
    }
}

pub(crate) fn whoami(session: &mut Session<'_>, flags: &WhoamiFlags) -> Result<(), Failure> {
    // Only `-o` replaces the table, and does so even if it is empty.
    let format = match flags.output.get() {
        None => Format::Human,
        Some("") if flags.template.non_empty().is_none() => Format::Name,
        Some(_) => flags.output.format_with(&flags.template)?,
    };
    let response = match create_review(session, SelfSubjectReview::default().into()) {
        Err(failure) if failure.is(Reason::Forbidden) => return Err(Failure::client(FORBIDDEN)),
        response => response?,
    };

    if !format.is_human() {
        return output::print(
            session,
            &format,
            Kind::SelfSubjectReview,
            &manifest::value(&response),
        );
    }

    let status = SelfSubjectReview::of(&response)
        .and_then(|review| review.status.clone())
        .unwrap_or_default();
    let info = status.user_info.unwrap_or_default();

    let mut rows = vec![vec!["ATTRIBUTE".to_owned(), "VALUE".to_owned()]];
    if let Some(name) = info.username {
        rows.push(vec!["Username".to_owned(), name]);
    }
    if let Some(uid) = info.uid {
        rows.push(vec!["UID".to_owned(), uid]);
    }
    if let Some(groups) = info.groups.filter(|groups| !groups.is_empty()) {
        rows.push(vec!["Groups".to_owned(), go_list(&groups)]);
    }
    for (key, values) in info.extra.iter().flatten() {
        rows.push(vec![format!("Extra: {key}"), go_list(values)]);
    }
    session.out(&TableWriter::new().rows(&rows));
    Ok(())
}
