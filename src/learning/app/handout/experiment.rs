//! The timeline of an experiment: with room for a prediction, or for the teacher with its report.

use podlab_lab::Programme;
use podlab_scenario::Run;
use podlab_scenario::schedule::Deed;

use super::Audience;
use super::writer::Writer;
use crate::outcome::{report_file, results};
use crate::private_values::PrivateValues;
use crate::text::escaped_html;

const LINES_FOR_PREDICTION: usize = 3;

/// `start` is at the learner's arrival.
pub(super) fn timeline(writer: Writer<'_>, start: &Run) -> String {
    let locale = writer.context.locale;
    let private = PrivateValues::of_run(start.scenario(), start.cluster());
    if writer.audience == Audience::Teacher {
        let played = Programme::finished(start.clone());
        return report_file::of_experiment(locale, &private, &played, start.cluster(), None)
            .into_fragment();
    }

    let programme = Programme::of(start.lesson(), start.cluster());
    // A check is the answer to the prediction before it.
    let items = programme
        .items
        .iter()
        .enumerate()
        .filter(|(_, item)| !matches!(item.cue.deed, Deed::Check(_)));
    let boxes = items.map(|(index, item)| {
        let target =
            if let Deed::Break(wanted) = &item.cue.deed { wanted.target.as_deref() } else { None };
        format!(
            "<div class=\"box\"><h3>{} · {}</h3><p>{} {}</p>{}</div>\n",
            programme.number_of(index),
            results::clock(item),
            escaped_html(&private.hide(&results::title(locale, &programme, item))),
            String::from_iter(target.map(|it| format!("<code>{}</code>", escaped_html(it)))),
            writer.room("handout-prediction", LINES_FOR_PREDICTION),
        )
    });
    boxes.collect()
}
