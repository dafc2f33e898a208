//! The whole command line: the options of podlab itself, and the list of its commands.
//!
//! To add a command, give it a variant here, an arm in `dispatch` in `lib.rs`, and an entry in
//! `help.rs`.

use std::path::PathBuf;

use clap::{Parser, Subcommand};

use podlab_scenario::LanguageTag;

use crate::args::{
    Bench, FetchOptions, Kubectl, List, Paths, Play, Proxies, Run, Serve, Shell, Trace, Web, Why,
};
use crate::value_parsers::language_tag;

/// A Kubernetes simulator: break a cluster safely, and see what happens and why.
#[derive(Debug, Parser)]
#[command(name = "podlab", version, max_term_width = 100, disable_help_subcommand = false)]
pub(crate) struct CommandLine {
    /// The command to run. Without one, podlab opens its home screen.
    #[command(subcommand)]
    pub(crate) command: Option<Command>,
    /// Manifests to open in the lab, a scenario file to play, or a course or a folder of scenarios
    /// to add to the home screen.
    #[arg(value_name = "PATH")]
    pub(crate) folder: Option<PathBuf>,
    #[command(flatten)]
    pub(crate) fetch: FetchOptions,
    /// Language: en, zh-Hant or zh-Hans. Any other tag, such as de, applies only to lessons
    /// translated into that language.
    #[arg(long, global = true, value_name = "LANG", value_parser = language_tag)]
    pub(crate) lang: Option<LanguageTag>,
}

/// What the program can do.
#[derive(Debug, Subcommand)]
pub(crate) enum Command {
    /// Open the lab: break a small shop or your own application by hand, and see what happens
    Lab(crate::lab_command::Lab),
    /// Open a lesson, experiment or failure in the app
    Play(Play),
    /// Open the web app, and serve it from this computer until you press Ctrl-C
    Web(Web),
    /// Open a saved attempt in the app, at any point in time
    Replay(crate::replay::Replay),
    /// Grade saved attempts: replay them, and report which goals each person reached
    Grade(crate::grade::GradeArgs),
    #[command(hide = true)]
    GradeOne,
    /// Package an attempt for a bug report
    Report(crate::report::Report),
    #[command(hide = true)]
    ReportReads,
    /// Start a class server, which participants join with a browser and a code
    Classroom(Box<crate::class::classroom::Classroom>),
    /// Manage a class from the terminal, or export its attempts
    Teach(crate::class::teach::Teach),
    /// Join a class
    Join(crate::class::join::Join),
    /// Run a scenario, a failure or your manifests without the app. The exit code is 0 only if
    /// every expectation is met or every goal is reached
    Run(Run),
    /// List or search the built-in scenarios
    List(crate::list::ListArgs),
    /// Create a scenario, a lesson or a course from a template, a built-in scenario or your own
    /// cluster
    New(crate::new::NewArgs),
    /// Play a scenario while you edit it. It reloads on save and shows each part of the goal
    Watch(crate::watch::WatchArgs),
    /// Record a solution by playing the lesson, and add it to the lesson file
    Record(crate::record::Record),
    /// Check scenario files for mistakes in format, expressions, manifests and text
    Lint(Paths),
    /// Test solutions and expectations. A lesson must start unsolved, accept every solution and
    /// catch every wrong answer
    Test(crate::test::TestArgs),
    /// Print the JSON Schema for scenarios, for use in editors
    Schema,
    /// List the goal functions, faults, add-ons and commands that scenarios can use
    Explain(crate::explain::Explain),
    /// List the built-in container images that a simulated cluster can pull
    Images(crate::images::Images),
    /// Run one kubectl command in a scenario's cluster
    Kubectl(Kubectl),
    /// Diagnose an object or a request: show the problem and its root cause, and suggest fixes
    Why(Why),
    /// Trace one request hop by hop, through DNS, rules and nodes to the socket, and show where it
    /// fails
    Trace(Trace),
    /// Compare how kube-proxy modes and a load balancer scale with the number of Services
    Proxies(Proxies),
    /// Serve a simulated cluster's Kubernetes API to the real kubectl
    Serve(Serve),
    /// Run a script on a scenario's workstation (--in), or in a simulated container to see its
    /// output, which processes receive signals, and how and when it exits
    #[command(name = "sh")]
    Shell(Shell),
    /// Save a screenshot of the app as an image or text, or record a script as an animation
    Shot(crate::shot::Capture),
    /// List what podlab simulates faithfully, what it simplifies, and what it only stores
    Fidelity(List),
    /// Measure how fast Pods start, from apply until all are Running
    Bench(Bench),
    /// Search for bugs in podlab with random commands, faults and key presses
    Fuzz(crate::fuzz::FuzzArgs),
    #[command(hide = true)]
    FuzzWorker,
    /// Print the man page. To read it, run: podlab man | man -l -
    Man,
    /// Print a shell completion script
    Completions {
        /// The shell to generate completions for.
        shell: clap_complete::Shell,
    },
    /// Test your manifests: apply them, restart each workload, drain each node, and report what
    /// fails
    Check(crate::check::Check),
    /// Export your course project (the shop) for a real cluster, such as kind or minikube
    Export(crate::export::Export),
    /// Download tutorial files for offline use in the sandbox
    Fetch(crate::fetch::command::Fetch),
    /// Create printable handouts from lessons, for learners or teachers
    Handout(crate::handout::Handout),
    /// Inject one failure, and report what happened and which fixes would have helped
    Break(crate::lab::Break),
}
