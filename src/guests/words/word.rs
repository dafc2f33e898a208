//! The words that every workstation has, because scripts may use them too. The app answers them,
//! unless `answerer` in the crate `scenario` names somebody else. It adds its own as [`Word::App`].

use podlab_engine::SimDuration;

/// The exit code of a word with wrong arguments.
pub const USAGE_ERROR: i32 = 2;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Word {
    Answer,
    /// Any word that the app has added to the workstation. Its name is the first argument.
    App,
    Check,
    Claim,
    Docs,
    /// A program wants the file at an address. A copy from an earlier download will do.
    Download,
    /// Like [`Self::Download`], but the server has to be asked, as for `helm repo update`.
    DownloadAgain,
    /// Not for people: the shell of a solution asks with it for its next entry.
    Entry,
    Fault,
    Finish,
    Hand,
    Hint,
    Home,
    Keys,
    Language,
    /// What `minikube image load` runs.
    LoadImage,
    Look,
    Next,
    Pause,
    Pod,
    Quit,
    Restart,
    Resume,
    Rewind,
    /// Its call has absolute paths.
    Save,
    Story,
    /// `wait` is a builtin of bash, which passes `wait 30s` on to this.
    Wait,
    WaitGoal,
    Why,
    Write,
}

impl Word {
    pub const ALL: &[Self] = &[
        Self::Answer,
        Self::App,
        Self::Check,
        Self::Claim,
        Self::Docs,
        Self::Download,
        Self::DownloadAgain,
        Self::Entry,
        Self::Fault,
        Self::Finish,
        Self::Hand,
        Self::Hint,
        Self::Home,
        Self::Keys,
        Self::Language,
        Self::LoadImage,
        Self::Look,
        Self::Next,
        Self::Pause,
        Self::Pod,
        Self::Quit,
        Self::Restart,
        Self::Resume,
        Self::Rewind,
        Self::Save,
        Self::Story,
        Self::Wait,
        Self::WaitGoal,
        Self::Why,
        Self::Write,
    ];

    /// The words that can be typed. Only other programs ask for downloads.
    pub(crate) fn programs() -> impl Iterator<Item = Self> {
        Self::ALL.iter().copied().filter(|word| !word.is_download() && *word != Self::App)
    }

    #[must_use]
    pub fn is_download(self) -> bool {
        matches!(self, Self::Download | Self::DownloadAgain)
    }

    /// The word whose program has this name.
    #[must_use]
    pub fn from_name(name: &str) -> Option<Self> {
        Self::programs().find(|word| word.name() == name)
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
            Self::App | Self::Docs | Self::Fault | Self::Keys | Self::Why => true,
            Self::Save => count >= 1,
            Self::Answer
            | Self::Download
            | Self::DownloadAgain
            | Self::Entry
            | Self::LoadImage
            | Self::Pod
            | Self::Rewind
            | Self::Wait
            | Self::Write => count == 1,
            Self::Check => count <= 2,
            Self::WaitGoal => count <= 1,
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
            Self::App => {
                ("podlab-word [ARGUMENT...]", "Runs the command of the app that it is named for.")
            }
            Self::Check => (
                "check [--skip | --expr EXPRESSION]",
                "Runs the check of the step, goes on without it, or evaluates an expression of goals.",
            ),
            Self::Claim => ("claim", "Takes your seat in a class back."),
            Self::Docs => (
                "docs [WORD [--yaml]]",
                "Explains a term of Kubernetes, or lists them all. --yaml prints only its manifest.",
            ),
            Self::Download => ("download URL", "Gets a file of the internet."),
            Self::DownloadAgain => ("download-again URL", "Gets the latest version of a file."),
            Self::Entry => ("podlab-entry STATUS", "Prints the next entry of a solution."),
            Self::Fault => ("fault [KIND TARGET...]", "Breaks or repairs something."),
            Self::Finish => ("finish", "Hands in an exam, or ends a night on call."),
            Self::Hand => ("hand", "Raises or lowers your hand in a class."),
            Self::Hint => ("hint", "Adds the next hint to the story."),
            Self::Home => ("home", "Leaves the lesson."),
            Self::Keys => ("keys [KEY...]", "Presses keys of the app and prints its screen."),
            Self::Language => ("language", "Switches to the next language."),
            Self::LoadImage => (
                "podlab-load-image IMAGE",
                "Puts an image onto every node. Type it as `minikube image load IMAGE`.",
            ),
            Self::Look => ("look", "Prints the screen that the teacher shares."),
            Self::Next => ("next", "Goes on to the next step."),
            Self::Pause => ("pause", "Stops simulated time."),
            Self::Pod => ("pod [NAMESPACE/]SELECTOR", "Prints the name of the oldest such Pod."),
            Self::Quit => ("quit", "Ends podlab."),
            Self::Restart => ("restart", "Starts the lesson over."),
            Self::Resume => ("resume", "Lets simulated time run again."),
            Self::Rewind => ("rewind DURATION", "Goes back in time."),
            Self::Save => (
                "save PATH...",
                "Writes files or folders to the folder of `podlab play --files`. A browser downloads them.",
            ),
            Self::Story => ("story", "Prints the story so far."),
            Self::Wait => ("podlab-wait DURATION", "Lets time pass. Type it as `wait 30s`."),
            Self::WaitGoal => {
                ("wait-goal [DURATION | --step=NUMBER]", "Waits until the step is complete.")
            }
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
    SimDuration::parse(text).ok_or_else(|| {
        format!("\"{text}\" is not a duration; use a value such as 500ms, 30s or 1m30s")
    })
}
