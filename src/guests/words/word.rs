//! The table of the words.

use podlab_engine::SimDuration;

/// The exit code of a word with wrong arguments.
pub const USAGE_ERROR: i32 = 2;

pub const DOCS: &str = "docs";
pub const DOCS_USAGE: &str = "usage: docs [WORD [--yaml]]\n\
    Explains a term of Kubernetes, or lists them all. --yaml prints only its manifest.";
pub(crate) const SAVE_USAGE: &str = "usage: save PATH...\n\
    Writes files or folders to the folder of `podlab play --files`. A browser downloads them.";

/// [`Word`] is released and cannot grow. Newer words call as [`Word::Story`], which has no arguments
/// of its own, with their name before their arguments.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NewerWord {
    /// Opens the reference.
    Docs,
    /// Its argument is an address that a program has asked for. Nobody types it.
    Download,
    /// Puts an image onto every node, for `minikube image load`.
    LoadImage,
    /// Its arguments are absolute paths.
    Save,
}

impl NewerWord {
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Docs => DOCS,
            Self::Download => "download",
            Self::LoadImage => "podlab-load-image",
            Self::Save => "save",
        }
    }

    /// The word behind a call, with its own arguments.
    #[must_use]
    pub fn of(word: Word, arguments: &[String]) -> Option<(Self, &[String])> {
        let (name, rest) = arguments.split_first().filter(|_| word == Word::Story)?;
        let found = [Self::Docs, Self::Download, Self::LoadImage, Self::Save]
            .into_iter()
            .find(|it| it.name() == name);
        Some((found?, rest))
    }

    /// The arguments of its call as [`Word::Story`].
    #[must_use]
    pub fn arguments(self, own: impl IntoIterator<Item = String>) -> Vec<String> {
        [self.name().to_owned()].into_iter().chain(own).collect()
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Word {
    Answer,
    Check,
    Claim,
    /// Not for people: the shell of a solution asks with it for its next entry.
    Entry,
    Fault,
    Finish,
    Hand,
    Hint,
    Home,
    Keys,
    Language,
    Look,
    Next,
    Pause,
    Pod,
    Quit,
    Restart,
    Resume,
    Rewind,
    Story,
    /// `wait` is a builtin of bash, which passes `wait 30s` on to this.
    Wait,
    WaitGoal,
    Why,
    Write,
}

impl Word {
    pub const ALL: [Self; 24] = [
        Self::Answer,
        Self::Check,
        Self::Claim,
        Self::Entry,
        Self::Fault,
        Self::Finish,
        Self::Hand,
        Self::Hint,
        Self::Home,
        Self::Keys,
        Self::Language,
        Self::Look,
        Self::Next,
        Self::Pause,
        Self::Pod,
        Self::Quit,
        Self::Restart,
        Self::Resume,
        Self::Rewind,
        Self::Story,
        Self::Wait,
        Self::WaitGoal,
        Self::Why,
        Self::Write,
    ];

    #[must_use]
    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|word| word.name() == name)
    }

    /// The name of its program.
    #[must_use]
    pub fn name(self) -> &'static str {
        let (usage, _) = self.description();
        usage.split_once(' ').map_or(usage, |(name, _)| name)
    }

    /// Whether so many arguments are right.
    #[must_use]
    pub fn takes(self, count: usize) -> bool {
        match self {
            Self::Fault | Self::Keys | Self::Why => true,
            Self::Answer | Self::Entry | Self::Pod | Self::Rewind | Self::Wait | Self::Write => {
                count == 1
            }
            Self::Check | Self::WaitGoal => count <= 1,
            _ => count == 0,
        }
    }

    #[must_use]
    pub fn help(self) -> String {
        let (usage, about) = self.description();
        format!("usage: {usage}\n{about}")
    }

    fn description(self) -> (&'static str, &'static str) {
        match self {
            Self::Answer => ("answer NUMBER", "Answers the question. Options count from 1."),
            Self::Check => ("check [--skip]", "Runs the check of the step, or goes on without it."),
            Self::Claim => ("claim", "Takes your seat in a class back."),
            Self::Entry => ("podlab-entry STATUS", "Prints the next entry of a solution."),
            Self::Fault => ("fault [KIND TARGET...]", "Breaks or repairs something."),
            Self::Finish => ("finish", "Hands in an exam, or ends a night on call."),
            Self::Hand => ("hand", "Raises or lowers your hand in a class."),
            Self::Hint => ("hint", "Adds the next hint to the story."),
            Self::Home => ("home", "Leaves the lesson."),
            Self::Keys => ("keys [KEY...]", "Presses keys of the app and prints its screen."),
            Self::Language => ("language", "Switches to the next language."),
            Self::Look => ("look", "Prints the screen that the teacher shares."),
            Self::Next => ("next", "Goes on to the next step."),
            Self::Pause => ("pause", "Stops simulated time."),
            Self::Pod => ("pod [NAMESPACE/]SELECTOR", "Prints the name of the oldest such Pod."),
            Self::Quit => ("quit", "Ends podlab."),
            Self::Restart => ("restart", "Starts the lesson over."),
            Self::Resume => ("resume", "Lets simulated time run again."),
            Self::Rewind => ("rewind DURATION", "Goes back in time."),
            Self::Story => ("story", "Prints the story so far."),
            Self::Wait => ("podlab-wait DURATION", "Lets time pass. Type it as `wait 30s`."),
            Self::WaitGoal => ("wait-goal [DURATION]", "Waits until the step is complete."),
            Self::Why => (
                "why [KIND/NAME | URL] [-n NAMESPACE] [--from pod/NAME]",
                "Says what is wrong, where that comes from, and what would cure it.",
            ),
            Self::Write => ("write FILE", "Writes standard input to a file, with its folders."),
        }
    }
}

/// # Errors
/// How to write one.
pub fn parse_duration(text: &str) -> Result<SimDuration, String> {
    SimDuration::parse(text)
        .ok_or_else(|| format!("\"{text}\" is no duration; write it like 500ms, 30s or 1m30s"))
}
