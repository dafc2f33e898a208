//! What an examiner returns about one subject.

use podlab_cluster::Cluster;
use podlab_model::ObjectKey;

use super::field::Field;
use super::message::{Message, findings};
use super::pod::Guess;
use super::remedy::Remedy;
use super::root::Culprit;
use super::subject::Subject;
use super::{Health, Link};

findings! {
    enum Finding {
        "other-side" => OtherSide {
            object: ObjectKey,
            path: String,
            pointer: String,
            state: &'static str,
            value: String,
        },
    }
}

/// Of a value, a note shows this many characters.
const VALUE_MAX: usize = 80;

#[derive(Clone, Debug)]
pub(super) struct Verdict {
    pub(super) health: Health,
    /// One or two short sentences that can be read without the others of the chain.
    pub(super) finding: Message,
    pub(super) further: Vec<Link>,
    pub(super) notes: Vec<Message>,
    pub(super) because: Because,
    pub(super) remedies: Vec<Remedy>,
    pub(super) is_minor: bool,
    pub(super) basis: Basis,
}

/// Whether the last finding of a verdict would hold with the real images.
#[derive(Clone, Debug)]
pub(super) enum Basis {
    /// It would, unless an examiner further out knows of a guess.
    Observed,
    /// It follows from the manifest, whatever the image is.
    Certain,
    Guess(Guess),
}

/// Where the chain goes on.
#[derive(Clone, Debug)]
pub(super) enum Because {
    /// Nowhere: the subject is healthy, only needs time, or podlab knows no more.
    Unknown,
    Of(Subject),
    Root(Culprit),
}

impl Verdict {
    pub(super) fn healthy(finding: impl Into<Message>) -> Self {
        Self::new(Health::Healthy, finding.into())
    }

    /// It is not healthy yet, and will be if nobody does anything.
    pub(super) fn progressing(finding: impl Into<Message>) -> Self {
        Self::new(Health::Progressing, finding.into())
    }

    pub(super) fn unwell(finding: impl Into<Message>) -> Self {
        Self::new(Health::Unwell, finding.into())
    }

    fn new(health: Health, finding: Message) -> Self {
        Self {
            health,
            finding,
            further: Vec::new(),
            notes: Vec::new(),
            because: Because::Unknown,
            remedies: Vec::new(),
            is_minor: false,
            basis: Basis::Observed,
        }
    }

    /// Adds a link that only this examiner can see, such as a policy that drops this very request.
    pub(super) fn then(mut self, subject: impl Into<Subject>, finding: impl Into<Message>) -> Self {
        self.further.push(Link { subject: subject.into(), finding: finding.into() });
        self
    }

    /// Goes on with a verdict about another subject, which only this examiner could ask for: one about
    /// a certain port, host or packet.
    pub(super) fn followed_by(self, subject: impl Into<Subject>, next: Self) -> Self {
        let mut joined = self.then(subject, next.finding);
        joined.health = next.health;
        joined.because = next.because;
        joined.basis = next.basis;
        joined.further.extend(next.further);
        joined.notes.splice(0..0, next.notes);
        joined.remedies.splice(0..0, next.remedies);
        joined
    }

    pub(super) fn note(mut self, note: impl Into<Message>) -> Self {
        self.notes.push(note.into());
        self
    }

    /// Adds a note if there is one.
    pub(super) fn note_if(mut self, note: Option<impl Into<Message>>) -> Self {
        self.notes.extend(note.map(Into::into));
        self
    }

    /// Hands over to the examiner of another subject. If that is healthy, the chain ends here.
    pub(super) fn because_of(mut self, subject: impl Into<Subject>) -> Self {
        self.because = Because::Of(subject.into());
        self
    }

    /// Ends the chain at a field, or at the template from which it was copied.
    pub(super) fn at_field(self, field: Field) -> Self {
        self.rooted_in(Culprit::Field(field))
    }

    /// Names a field that the root disagrees with. Only their author knows which of them is meant.
    pub(super) fn or_at(self, cluster: &Cluster, field: &Field) -> Self {
        let field = field.source(cluster);
        let field = super::origin::admitted_from(cluster, &field).unwrap_or(field);
        let (state, value) = match field.value(cluster) {
            None => ("absent", String::new()),
            Some(value) => match value.to_string() {
                text if field.is_secret() || text.chars().count() > VALUE_MAX => {
                    ("unseen", String::new())
                }
                text => ("set", text),
            },
        };

        let path = field.path().trim_start_matches('.').to_owned();
        let Field { object, pointer } = field;
        self.note(Finding::OtherSide { object, path, pointer, state, value })
    }

    pub(super) fn without_remedies(self) -> Self {
        Self { remedies: Vec::new(), ..self }
    }

    pub(super) fn rooted_in(mut self, culprit: Culprit) -> Self {
        self.because = Because::Root(culprit);
        self
    }

    /// Ends the chain at a culprit, if the trace knows one.
    pub(super) fn blame(self, culprit: Option<Culprit>) -> Self {
        culprit.into_iter().fold(self, Self::rooted_in)
    }

    /// Marks a problem that many live with. It does not count against the cure of another one.
    pub(super) fn minor(mut self) -> Self {
        self.is_minor = true;
        self
    }

    /// Says what the finding rests on, unless that is known already.
    pub(super) fn guessing(mut self, guess: Option<Guess>) -> Self {
        if let (Basis::Observed, Some(guess)) = (&self.basis, guess) {
            self.basis = Basis::Guess(guess);
        }
        self
    }

    pub(super) fn certain(self) -> Self {
        Self { basis: Basis::Certain, ..self }
    }

    /// The likeliest remedy comes first.
    pub(super) fn remedy(mut self, remedy: Remedy) -> Self {
        self.remedies.push(remedy);
        self
    }
}
