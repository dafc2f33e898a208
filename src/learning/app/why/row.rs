//! The pieces of an answer, before they are wrapped.

use podlab_explain::diagnosis::{Slip, Subject};

use crate::listing::{self, Line};
use crate::locale::Locale;
use crate::symbols::Meaning;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Row {
    /// The first row: what the answer is about, and a Pod's status.
    Title {
        subject: String,
        status: String,
        meaning: Meaning,
    },
    Heading(String),
    Paragraph(String, Meaning),
    /// An item of a list.
    Item(String, Meaning),
    /// Belongs to the row above.
    Detail(String, Meaning),
    /// A step from the symptom to the root. It has no text if that stands further up.
    Link {
        subject: Subject,
        name: String,
        text: String,
    },
    /// The end of those steps.
    Root(String),
    /// A line that can be typed.
    Command(String),
    /// Lines of a file, whose columns matter.
    Listing(Vec<Line>),
    /// Something that happened, and when.
    Moment {
        mark: Mark,
        clock: String,
        text: String,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mark {
    Latest,
    /// The cause of the row above.
    Earlier,
    Repetition,
    Signal,
}

/// The same for *why* and `podlab check`, which show no line of a Secret.
#[must_use]
pub fn of_slips(slips: &[Slip], locale: &Locale) -> Vec<Row> {
    let mut of_slips = Vec::new();
    for slip in slips {
        of_slips.push(Row::Paragraph(locale.finding(&slip.finding), Meaning::Bad));
        of_slips.extend((!slip.is_secret).then(|| Row::Listing(listing::of_slip(slip))));
        of_slips.extend(
            slip.obstacle.iter().map(|it| Row::Paragraph(locale.finding(it), Meaning::Warning)),
        );
    }
    of_slips
}
