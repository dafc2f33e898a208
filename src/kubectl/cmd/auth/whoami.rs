//! `kubectl auth whoami`. Source: `kubectl/pkg/cmd/auth/whoami.go`.

use podlab_apiserver::Reason;
use podlab_model::authentication::SelfSubjectReview;
use podlab_model::{Kind, Resource};
use podlab_printers::manifest;
use podlab_printers::tabwriter::TableWriter;

use super::can_i::create_review;
use crate::failure::Failure;
use crate::flags::{Text, flags};
use crate::output::{self, OutputFlag};
use crate::session::Session;

const FORBIDDEN: &str = "the selfsubjectreviews API is not enabled in the cluster or you do not have permission to call it";

flags! {
    pub(crate) struct WhoamiFlags {
        output: OutputFlag,
        template: Text,
    }
}

pub(crate) fn whoami(session: &mut Session<'_>, flags: &WhoamiFlags) -> Result<(), Failure> {
    let format = flags.output.format_with(&flags.template)?;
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
    let texts = |texts: &[String]| format!("[{}]", texts.join(" "));
    let mut rows = vec![("ATTRIBUTE".to_owned(), "VALUE".to_owned())];
    rows.extend(info.username.map(|name| ("Username".to_owned(), name)));
    rows.extend(info.uid.map(|uid| ("UID".to_owned(), uid)));
    rows.extend(
        info.groups
            .filter(|groups| !groups.is_empty())
            .map(|groups| ("Groups".to_owned(), texts(&groups))),
    );
    rows.extend(
        info.extra
            .into_iter()
            .flatten()
            .map(|(key, values)| (format!("Extra: {key}"), texts(&values))),
    );

    let rows: Vec<Vec<String>> = rows.into_iter().map(|(key, value)| vec![key, value]).collect();
    session.out(&TableWriter::new().rows(&rows));
    Ok(())
}
