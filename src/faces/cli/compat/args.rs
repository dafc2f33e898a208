//! The command line as podlab 0.3 exported it. The program parses `command_line` instead.

use std::path::PathBuf;

use clap::{Args, Parser, Subcommand};

use podlab_engine::SimDuration;
use podlab_scenario::{Language, LanguageTag};

use crate::args::{
    self, Bench, FetchOptions, Kubectl, List, Paths, Proxies, Run, Serve, Sh, Shot, Trace, Web, Why,
};
use crate::class::{Connection, join};
use crate::value_parsers::{duration, language_tag};

/// A Kubernetes cluster in your terminal that you may break.
#[derive(Debug, Parser)]
#[command(name = "podlab", version, max_term_width = 100, disable_help_subcommand = false)]
pub struct Arguments {
    /// What to do; without a command the app opens at home.
    #[command(subcommand)]
    pub command: Option<Command>,
    /// A folder of lessons to offer at home.
    #[arg(value_name = "FOLDER")]
    pub folder: Option<PathBuf>,
    #[command(flatten)]
    pub fetch: FetchOptions,
    /// Language of the app: en, zh-Hant, zh-Hans. Another, such as de, is used for lessons that have it.
    #[arg(long, global = true, value_name = "LANG", value_parser = language)]
    pub lang: Option<Language>,
}

/// What the program can do.
#[derive(Debug, Subcommand)]
pub enum Command {
    /// Play a scenario in the app
    Play(Play),
    /// Open the app in a browser: serves it on this computer until Ctrl-C
    Web(Web),
    /// Open a kept attempt in the app, at any instant
    Replay(crate::replay::Replay),
    /// Play attempts again and tell, for each person and goal, what was reached
    Grade(crate::grade::GradeArgs),
    #[command(hide = true)]
    GradeOne,
    /// Pack an attempt for a bug report
    Report(crate::report::Report),
    /// Serve a class: attendees join with a browser and a code
    Classroom(crate::class::classroom::Classroom),
    /// Open the teacher's app of a class, or save its attempts
    Teach(crate::class::teach::Teach),
    /// Take a seat in a class
    Join(Join),
    /// Run a scenario without the app: one line per event; exit code 0 only when every goal is
    /// reached
    Run(Run),
    /// List the scenarios that come with podlab
    List(List),
    /// Write a new lesson: one to begin with, or one made of your cluster
    New(crate::new::New),
    /// Play a lesson while you edit it: reloads on save, and shows each part of the goal
    Watch(crate::watch::Watch),
    /// Play a lesson, and add what you did to its file as a solution
    Record(crate::record::Record),
    /// Check scenario files: format, expressions, manifests, texts
    Lint(Paths),
    /// Prove that scenarios work: unsolved at the start, solved by every solution, wrong answers
    /// caught
    Test(crate::test::Test),
    /// Print the JSON Schema of the scenario format, for editors
    Schema,
    /// List what lessons can use: goal functions, faults, add-ons, commands
    Explain(crate::explain::Explain),
    /// List the images that a simulated cluster can pull
    Images(crate::images::Images),
    /// Run one kubectl command in a scenario's cluster and print what it prints
    Kubectl(Kubectl),
    /// Say what is wrong with an object or a request, where that comes from, and what would cure it
    Why(Why),
    /// Trace one request hop by hop: names, rules, machines, the socket, and where it dies
    Trace(Trace),
    /// Compare what Services cost with kube-proxy's modes and with a balancer, as a cluster grows
    Proxies(Proxies),
    /// Answer the Kubernetes API, so that the real kubectl can be used
    Serve(Serve),
    /// Run a script on the workstation of a lesson (--in), or in one simulated container: what it
    /// prints, which signals reach whom, how it ends, and when
    #[command(name = "sh")]
    Shell(Shell),
    /// `sh` without a lesson. The parser gives [`Self::Shell`] instead.
    #[command(skip)]
    Sh(Sh),
    /// Save a screen of the app as a picture or text, or a script as a moving picture
    #[command(name = "shot")]
    Capture(crate::shot::Capture),
    /// `shot` without a script. The parser gives [`Self::Capture`] instead.
    #[command(skip)]
    Shot(Shot),
    /// Tell what is modelled as in Kubernetes, what is simplified, and what is only stored
    Fidelity(List),
    /// Measure: nodes and Pods from apply to all Running
    Bench(Bench),
    /// Look for bugs of podlab: play random commands, faults and keys
    Fuzz(crate::fuzz::FuzzArgs),
    #[command(hide = true)]
    FuzzWorker,
    /// Print the manual page: podlab man | man -l -
    Man,
    /// Print the completion script of a shell
    Completions {
        /// Which shell.
        shell: clap_complete::Shell,
    },
}

/// Arguments of `play`.
#[derive(Debug, Args)]
pub struct Play {
    /// A lesson, sandbox or empty-sandbox, a file, an exam (exam-cka-N, exam-ckad-N, exam-kcna-N), a
    /// full exam (such as exam-cka-full-N), an on-call night (night-N) or an incident (incident-N,
    /// or with a topic and a level, incident-network-level2-N). Only an incident goes with --from.
    #[arg(required_unless_present_any = ["plain", "from"])]
    pub scenario: Option<String>,
    #[command(flatten)]
    pub fetch: FetchOptions,
    #[command(flatten)]
    pub origin: crate::import::Origin,
    /// Begin anew, although there is an unfinished attempt.
    #[arg(long)]
    pub restart: bool,
    /// Lines of text instead of screens, for screen readers. Without a scenario it begins with the
    /// list of lessons.
    #[arg(long)]
    pub plain: bool,
    /// The seed of everything random.
    #[arg(long, default_value_t = 1)]
    pub seed: u64,
    /// How fast time runs: 1 is real time, 10 is ten times as fast.
    #[arg(long, default_value_t = 1.0)]
    pub speed: f64,
    /// Answer the Kubernetes API beside the screen, for the real kubectl (the key K does the same).
    #[arg(long)]
    pub serve: bool,
}

/// Arguments of `sh`.
#[derive(Debug, Args)]
pub struct Shell {
    /// Run it with bash on the workstation of this scenario, such as `sandbox`. Its input, output
    /// and exit code are podlab's.
    #[arg(long = "in", value_name = "NAME|FILE", conflicts_with_all = ["dialect", "signal", "output"])]
    pub scenario: Option<String>,
    /// With --in: simulated time that passes before the script.
    #[arg(long, default_value = "0s", value_parser = duration, requires = "scenario")]
    pub at: SimDuration,
    /// With --in: the seed of everything random.
    #[arg(long, default_value_t = 1, requires = "scenario")]
    pub seed: u64,
    #[command(flatten)]
    pub script: Sh,
}

#[derive(Debug, clap::Args)]
pub struct Join {
    #[command(flatten)]
    pub connection: Connection,
    /// The code of the class, or the code of your seat on another device. Your own link needs none.
    pub code: String,
    /// Your first name [default: ask].
    #[arg(long)]
    pub name: Option<String>,
    /// Take a new seat, although this computer has one.
    #[arg(long)]
    pub new_seat: bool,
    /// Answer the Kubernetes API beside the screen, for the real kubectl (the key K does the same).
    #[arg(long)]
    pub serve: bool,
    /// Lines of text instead of screens, for screen readers.
    #[arg(long)]
    pub plain: bool,
}

fn language(text: &str) -> Result<Language, String> {
    language_tag(text).map(LanguageTag::own_words)
}

impl Play {
    pub(super) fn to_current(&self) -> args::Play {
        args::Play {
            scenario: self.scenario.clone(),
            fetch: self.fetch,
            origin: self.origin.clone(),
            restart: self.restart,
            plain: self.plain,
            seed: self.seed,
            speed: self.speed,
            serve: self.serve,
            files: None,
            make_up: false,
        }
    }
}

impl Join {
    pub(super) fn to_current(&self) -> join::Join {
        let Connection { address, fingerprint } = &self.connection;
        join::Join {
            connection: Connection { address: address.clone(), fingerprint: fingerprint.clone() },
            code: Some(self.code.clone()).filter(|code| !code.is_empty()),
            name: self.name.clone(),
            new_seat: self.new_seat,
            serve: self.serve,
            plain: self.plain,
        }
    }
}
