//! The pieces that all parts of a handout are made of. Each is HTML, unless it says otherwise.

use podlab_engine::SimTime;
use podlab_picture::Picture;
use podlab_scenario::Text;

use super::{Audience, Print, Printer, html};
use crate::context::Context;
use crate::picture::legend;
use crate::picture::look::{Look, Vocabulary};
use crate::state::preferences::Motion;
use crate::text::escaped_html;
use crate::web::markdown::Reader;

#[derive(Clone, Copy)]
pub(super) struct Writer<'w> {
    pub(super) context: &'w Context<'w>,
    pub(super) audience: Audience,
    pub(super) printer: Printer,
}

impl Writer<'_> {
    pub(super) fn word(self, id: &str) -> String {
        escaped_html(&self.context.text(id))
    }

    pub(super) fn sentence(self, id: &str, values: &[(&'static str, &str)]) -> String {
        escaped_html(&self.context.sentence(id, values))
    }

    pub(super) fn counted(self, id: &str, count: u64) -> String {
        escaped_html(&self.context.locale.with(id, &[("count", count.into())]))
    }

    /// Whom the handout is for. This is text, not HTML.
    pub(super) fn edition(self) -> String {
        self.context.text(match self.audience {
            Audience::Learners => "handout-for-learners",
            Audience::Teacher => "handout-for-teacher",
        })
    }

    /// A title where there can be no markup. This is text, not HTML.
    pub(super) fn plain(self, title: &Text) -> String {
        self.context.read(title).trim().replace('`', "")
    }

    pub(super) fn markdown(self, markdown: &str) -> String {
        html::of_nodes(&Reader::for_paper(self.context).read(markdown))
    }

    pub(super) fn prose(self, text: &Text) -> String {
        self.markdown(self.context.read(text))
    }

    pub(super) fn inline(self, text: &Text) -> String {
        html::of_nodes(&Reader::for_paper(self.context).inline(self.context.read(text)))
    }

    /// The attribute that names the language in which a text is shown.
    pub(super) fn language_of(self, text: &Text) -> String {
        format!("lang=\"{}\"", self.context.locale.tag().shown(text))
    }

    /// Blanks to fill in, which the teacher does not need.
    pub(super) fn name_and_date(self) -> String {
        if self.audience == Audience::Teacher {
            return String::new();
        }
        let (name, date) = (self.word("handout-name"), self.word("handout-date"));
        format!("<p class=\"blanks\"><span>{name}</span><span>{date}</span></p>\n")
    }

    /// Lines to write on, likewise.
    pub(super) fn room(self, id: &str, lines: usize) -> String {
        if self.audience == Audience::Teacher {
            return String::new();
        }
        format!(
            "<div class=\"room\"><p>{}</p>{}</div>\n",
            self.word(id),
            "<p></p>".repeat(lines - 1)
        )
    }

    /// Times in the picture are counted from `zero`.
    pub(super) fn print(self, picture: &Picture, zero: SimTime) -> Print {
        let Context { symbols, locale, .. } = *self.context;
        let look = Look {
            vocabulary: Vocabulary::Whole,
            symbols,
            locale,
            motion: Motion::Reduced,
            zero,
            chosen: None,
            changes: Vec::new(),
            countdowns: Vec::new(),
            has_headline: true,
            problem: None,
        };
        (self.printer)(picture, &look)
    }

    /// `caption` is the id of a text. The legend has only the marks that the picture has.
    pub(super) fn figure(self, print: &Print, caption: &str) -> String {
        let marks = legend::of_marks(self.context, &print.marks);
        let legend: String =
            marks.iter().map(|it| format!("<span>{}</span>", escaped_html(it))).collect();
        format!(
            "<figure>{}<figcaption><span><b>{}</b></span><span class=\"legend\">{legend}</span>\
             </figcaption></figure>\n",
            print.svg,
            self.word(caption),
        )
    }
}
