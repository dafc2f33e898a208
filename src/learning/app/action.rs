//! The actions that keys stand for, the views, and the commands about time and about a class.

use podlab_classroom::blackboard::Post;
use podlab_classroom::failures::Deed;
use podlab_classroom::guests::Merge;
use podlab_classroom::protocol::{Order, SeatId};
use podlab_engine::SimTime;
use podlab_model::Kind;

use crate::key::KeyEvent;
use crate::pane::home::choices::Choice;
use crate::tab::Tab;
use crate::topology_item::TopologyItem;

/// A change of the panes in a terminal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Resize {
    /// Enlarge the story, then the picture, and then let the step share the room again.
    Enlarge,
    StoryBy {
        columns: i16,
    },
    ShellBy {
        rows: i16,
    },
}

/// The meaning of a key or a click. The front screen decides what follows from it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    Up,
    Down,
    Left,
    Right,
    PageUp,
    PageDown,
    Top,
    Bottom,
    /// The last move was the first letter of a command.
    UndoMove,
    /// Open, confirm or continue.
    Enter,
    /// Close the front screen.
    Back,
    /// Move the focus to the next pane.
    NextPane,
    /// List the keys of the screen.
    Help,
    Quit,
    Interrupt,
    TogglePause,
    /// Run until the next change of an object.
    StepEvent,
    /// Run for one second.
    StepSecond,
    Faster,
    Slower,
    /// View an earlier instant.
    ScrubBack,
    /// View a later instant.
    ScrubForward,
    /// View the instant before the previous action of the learner.
    PreviousAction,
    /// View the instant before the next action of the learner.
    NextAction,
    /// Go back to the viewed instant and drop what came after it.
    Rewind,
    Bookmark,
    /// Continue a copy of the session from the viewed instant.
    Fork,
    /// Continue the other copy.
    SwapBranches,
    /// Drop the other copy.
    DropBranch,
    View(View),
    /// Open the shell's pane.
    Prompt,
    /// Close that pane, also while a program has the key esc.
    LeaveShell,
    /// Open another terminal.
    NewTab,
    NextTab,
    /// Give the shell the whole screen, or take it back.
    WholeScreen,
    Resize(Resize),
    /// The mouse wheel, on screens where it does not do what up and down do.
    WheelUp,
    WheelDown,
    /// Open the command line for the name of a kind or view.
    Command,
    /// Filter a list, or search a text.
    Filter,
    /// Go to the next match.
    FindNext,
    Fault,
    /// Start the user's shell, where the real kubectl reaches this cluster.
    OwnShell,
    /// Start the embedded API server.
    Serve,
    Why,
    Describe,
    /// `kubectl get -o yaml`.
    Yaml,
    Logs,
    /// `kubectl logs --previous`.
    PreviousLogs,
    Edit,
    Delete,
    Shell,
    /// Switch between all namespaces and that of the context.
    AllNamespaces,
    Namespace,
    /// Show owners and dependents.
    OwnerTree,
    /// Show the decision of the scheduler.
    Decision,
    /// Show the processes, signals and files of a Pod.
    Inspect,
    /// Show the termination of a Pod.
    Termination,
    /// The path of one request through the network.
    Route,
    Sort,
    SortReverse,
    /// Show all columns of `-o wide`; on other screens: show more, or clear.
    Wide,
    /// Keep the end of a text in view.
    Follow,
    /// Wrap long lines, or cut them.
    Wrap,
    /// Show the next attempt, member, client or container.
    Cycle,
    Hint,
    Language,
    /// Open a cluster without a lesson.
    Sandbox,
    NewSandbox,
    /// Open one of the three choices of home.
    Choose(Choice),
    OpenLab,
    ListExperiments,
    /// Take back the last action, by going back in time.
    Undo,
    Redo,
    /// Repair the failure whose account is shown.
    Repair,
    /// Cause that failure again.
    RunAgain,
    /// Save it as an experiment.
    SaveRun,
    SaveReport,
    EditExperiment,
    /// Open the lesson about that failure.
    OpenLesson,
    /// Begin the selected lesson anew.
    StartOver,
    /// End an exam.
    HandIn,
    /// Mark the chosen task of an exam, to come back to it.
    Flag,
    /// Answer the chosen question of an exam with this option.
    Answer(usize),
    /// Add the selected seat to those that orders go to.
    Mark,
    Class(ClassCommand),
    Dashboard(crate::dashboard::Command),
    /// Save the edited text.
    Save,
    Complete,
    /// Any other key, for screens that take text.
    Key(KeyEvent),
    /// Pasted text.
    Paste(String),
    /// Put the cursor on the entry of a list with this index.
    Select(usize),
    SelectItem(TopologyItem),
    /// Show the tab of home with this index.
    SelectPath(usize),
    Focus(Half),
    /// List what can be done with the selected item.
    Menu,
    /// List the speeds of time.
    Speeds,
    /// Open the lesson that follows a solved one.
    NextLesson,
    /// Open the reference in the place of the story, or close it.
    Reference,
    /// Begin the next card that is due for review.
    Review,
    /// Try the task of the selected lesson without playing the lesson.
    SkipToTask,
}

impl Action {
    /// The arrow key that a step of the wheel stands for; any other action is unchanged.
    pub fn wheel_as_arrow(&self) -> &Self {
        match self {
            Self::WheelUp => &Self::Up,
            Self::WheelDown => &Self::Down,
            other => other,
        }
    }
}

/// A half of a lesson's screen.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Half {
    #[default]
    Story,
    Cluster,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum View {
    /// The story of the lesson beside the cluster.
    Lesson,
    Topology,
    Table(Kind),
    Events,
    Trace,
    /// The decisions of the scheduler.
    Scheduler,
    /// The members of etcd and the leases.
    Etcd,
    /// Quotas and their usage.
    Quota,
    /// Whom the learner can become, and what each may do.
    Users,
    /// Priority levels of the API servers.
    Flows,
    /// Clients and the outcome of their requests.
    Load,
    /// CPU and memory of nodes and Pods.
    Usage,
    /// The way from each Pod to its disks.
    Storage,
    /// The versions behind each Service.
    Releases,
    /// Alerting rules of Prometheus and their alerts.
    Alerts,
    /// Terminations of Pods.
    Termination,
    /// The network of each node: Pod range, plugin, link.
    Network,
    /// Services and their backends.
    Services,
    /// DNS servers and the names of Services.
    Dns,
    /// The path of one request through the network.
    Route,
    // The tabs that only the dashboard has. They are not in `Self::all`.
    Timeline,
    Prevent,
    Results,
    Source,
    More,
}

impl View {
    /// The tabs: views that have a number key, in order.
    pub(crate) const TABS: [Self; 9] = [
        Self::Lesson,
        Self::Topology,
        Self::Table(Kind::Pod),
        Self::Events,
        Self::Trace,
        Self::Scheduler,
        Self::Etcd,
        Self::Quota,
        Self::Load,
    ];

    /// All views, the tabs first.
    pub fn all() -> impl Iterator<Item = Self> + Clone {
        let used = [Self::Releases, Self::Usage, Self::Storage, Self::Alerts, Self::Termination];
        let network = [Self::Network, Self::Services, Self::Dns, Self::Route];
        Self::TABS.into_iter().chain(used).chain(network).chain([Self::Users, Self::Flows])
    }

    /// The text id of the caption.
    #[must_use]
    pub fn caption(self) -> &'static str {
        match self {
            Self::Lesson => "view-lesson",
            Self::Topology => "view-topology",
            Self::Table(_) => "view-table",
            Self::Events => "view-events",
            Self::Trace => "view-trace",
            Self::Scheduler => "view-scheduler",
            Self::Etcd => "view-etcd",
            Self::Quota => "view-quota",
            Self::Users => "view-users",
            Self::Flows => "view-flows",
            Self::Load => "view-load",
            Self::Usage => "view-usage",
            Self::Storage => "view-storage",
            Self::Releases => "view-releases",
            Self::Alerts => "view-alerts",
            Self::Termination => "ending-title",
            Self::Network => "view-network",
            Self::Services => "view-services",
            Self::Dns => "view-dns",
            Self::Route => "view-route",
            Self::Timeline => Tab::Timeline.caption(),
            Self::Prevent => Tab::Prevent.caption(),
            Self::Results => Tab::Results.caption(),
            Self::Source => Tab::Source.caption(),
            Self::More => Tab::More.caption(),
        }
    }

    /// The name in the command line; that of a table is the plural of its kind.
    #[must_use]
    pub fn word(self) -> &'static str {
        match self {
            Self::Lesson => "lesson",
            Self::Topology => "topology",
            Self::Table(kind) => kind.plural(),
            Self::Events => "timeline",
            Self::Trace => "trace",
            Self::Scheduler => "scheduler",
            Self::Etcd => "etcd",
            Self::Quota => "quota",
            Self::Users => "users",
            Self::Flows => "flows",
            Self::Load => "load",
            Self::Usage => "usage",
            Self::Storage => "storage",
            Self::Releases => "releases",
            Self::Alerts => "alerts",
            Self::Termination => "ends",
            Self::Network => "network",
            Self::Services => "wiring",
            Self::Dns => "dns",
            Self::Route => "route",
            Self::Timeline => "history",
            Self::Prevent => "prevent",
            Self::Results => "results",
            Self::Source => "source",
            Self::More => "more",
        }
    }

    #[must_use]
    pub fn from_word(word: &str) -> Option<Self> {
        // Views win over tables of the same name, since they show more.
        let view = Self::all().find(|view| !matches!(view, Self::Table(_)) && view.word() == word);
        view.or_else(|| Kind::from_word(word).map(Self::Table))
    }
}

/// A command that changes simulated time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TimeCommand {
    /// Pause or resume.
    TogglePause,
    /// Run until the next change of an object.
    StepEvent,
    /// Run for one second.
    StepSecond,
    Faster,
    Slower,
    /// View an earlier instant.
    ScrubBack,
    /// View a later instant.
    ScrubForward,
    /// View the instant before the previous action of the learner.
    PreviousAction,
    /// View the instant before the next action of the learner.
    NextAction,
    /// In thousandths of real time.
    SetSpeed(u64),
    /// View this instant.
    LookAt(SimTime),
    /// View the present.
    ReturnToPresent,
    /// Go back to the viewed instant and drop what came after it.
    Rewind,
    Bookmark,
    /// Continue a copy of the session from the viewed instant.
    Fork,
    /// Continue the other copy.
    SwapBranches,
    /// Drop the other copy.
    DropBranch,
}

/// What the teacher presents.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Exhibit {
    /// The one with this index among those of the class, from this step on. Both count from 0.
    Lesson {
        index: usize,
        step: usize,
    },
    Lab,
}

/// A command of a seat or of the teacher.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClassCommand {
    Menu,
    /// Drop what was tried on the copy of a followed session.
    FollowAgain,
    ToggleHand,
    Claim,
    Watch(SeatId),
    Mark(SeatId),
    /// For the open seat, or else the marked ones, or else all.
    Order(Order),
    TogglePause,
    WriteMessage,
    ChooseFault,
    /// List what has come of the last one at each seat.
    ShowAnswers,
    /// List the participants by grade.
    ShowResults,
    ChooseLesson,
    /// Add the built-in challenge to the programme, and send it.
    SendChallenge,
    /// Choose the step to which those who are behind are brought.
    CatchUp,
    /// Bring the seats in this lesson of the programme to this step, from 0.
    BringTo {
        lesson: usize,
        step: usize,
    },
    ToggleSharing,
    /// Show the room a new cluster of the teacher's own.
    Present(Exhibit),
    /// Go on with the demonstration of the lesson with this name.
    GoOnPresenting(String),
    Post(Post),
    End,
    /// Of a seat at its own pace: go to this lesson of the programme.
    OpenLesson(usize),
    TogglePace,
    /// Let the seats read the answers of the exam with this name.
    Release(String),
    /// Give the seats that orders go to this many more minutes in their exam.
    ExtraTime(u32),
    /// Move the end of the class later, or reopen it for that long.
    ExtendClass {
        hours: u32,
    },
    Merge(Merge),
    /// For the seats that orders go to.
    SendFailure(Deed),
}
