//! The command line as podlab 0.3 exported it. The program parses `command_line` instead.

use std::net::SocketAddr;
use std::path::PathBuf;

use clap::{Args, Parser, Subcommand};

use podlab_class_server::client::Address;
use podlab_engine::SimDuration;
use podlab_scenario::{Language, LanguageTag};

use crate::args::{
    self, Bench, FetchOptions, Format, Kubectl, List, Paths, Proxies, Serve, Sh, Shot, Trace, Web,
    Why,
};
use crate::class::classroom::{self, DEFAULT_DURATION, Keep, days_or_duration, listen_address};
use crate::class::course::CourseOptions;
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
    Classroom(Classroom),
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

/// Arguments of `run`.
#[derive(Debug, Args)]
pub struct Run {
    /// A scenario that comes with podlab, or a file.
    pub scenario: String,
    /// The seed of everything random.
    #[arg(long, default_value_t = 1)]
    pub seed: u64,
    /// Stop after this much simulated time, counted from the learner's arrival.
    #[arg(long, default_value = "10m", value_parser = duration)]
    pub until: SimDuration,
    /// Do what this solution (or wrong answer) of the scenario says; without a name, the first one.
    #[arg(long, value_name = "NAME", num_args = 0..=1, default_missing_value = "", conflicts_with = "script")]
    pub solution: Option<String>,
    /// Run this bash script on the workstation, command by command: kubectl …, wait 30s, fault …
    #[arg(long = "do", value_name = "FILE")]
    pub script: Option<PathBuf>,
    /// How to print.
    #[arg(short, long, value_enum, default_value_t = Format::Text)]
    pub output: Format,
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

#[derive(Debug, clap::Args)]
pub struct Classroom {
    /// The programme: lessons that come with podlab, files, or folders [default: all that come with
    /// podlab].
    #[arg(value_name = "LESSON")]
    pub lessons: Vec<String>,
    #[command(flatten)]
    pub fetch: FetchOptions,
    /// Where to listen. 0.0.0.0 lets the room in; the port is 7636 unless you name one.
    #[arg(long, value_name = "ADDRESS[:PORT]", default_value = "127.0.0.1", value_parser = listen_address)]
    pub listen: SocketAddr,
    /// The address that attendees open, if it is not the one of --listen.
    #[arg(long, value_parser = Address::parse)]
    pub url: Option<Address>,
    /// A certificate chain in PEM [default: a self-signed certificate].
    #[arg(long, value_name = "FILE")]
    pub tls_cert: Option<PathBuf>,
    /// Its key, if that is not in the same file.
    #[arg(long, value_name = "FILE", requires = "tls_cert")]
    pub tls_key: Option<PathBuf>,
    /// Speak plain HTTP to a proxy that does the TLS, and believe its X-Forwarded-For.
    #[arg(long, conflicts_with = "tls_cert")]
    pub behind_proxy: bool,
    /// A SQLite file, or for several servers postgres://… or "host=… dbname=…" [default:
    /// classroom.db in podlab's data folder].
    #[arg(long, value_name = "FILE|URL", env = "PODLAB_DATABASE", hide_env_values = true)]
    pub database: Option<String>,
    /// The name of the class in the database. A class that exists goes on.
    #[arg(long, value_name = "NAME", default_value = "default")]
    pub class: String,
    /// How many may join.
    #[arg(long, default_value_t = 200, value_parser = clap::value_parser!(u16).range(1..=10_000))]
    pub seats: u16,
    /// Let each seat go from lesson to lesson by itself. With --duration 7d, that is homework.
    #[arg(long)]
    pub own_pace: bool,
    /// The share of the points of all lessons that passes; an exam has its own [default: 66].
    #[arg(long, value_name = "PERCENT", value_parser = clap::value_parser!(u32).range(0..=100))]
    pub pass_mark: Option<u32>,
    /// How long the class lasts from its first start, such as 90m, 12h or 7d. A longer one extends
    /// or reopens a class that exists.
    #[arg(long, default_value = "12h", value_parser = days_or_duration)]
    pub duration: SimDuration,
    /// How long after that its names and inputs are deleted.
    #[arg(long, default_value = "7d", value_parser = days_or_duration)]
    pub keep: SimDuration,
    /// The folder of the browser version [default: the one that came with podlab].
    #[arg(long, value_name = "FOLDER", env = "PODLAB_SITE")]
    pub site: Option<PathBuf>,
}

fn language(text: &str) -> Result<Language, String> {
    language_tag(text).map(LanguageTag::own_words)
}

impl Play {
    pub(super) fn to_current(&self) -> args::Play {
        args::Play {
            resume: None,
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
            way: Vec::new(),
        }
    }
}

impl Run {
    pub(super) fn to_current(&self) -> args::Run {
        args::Run {
            scenario: self.scenario.clone(),
            seed: self.seed,
            until: Some(self.until),
            solution: self.solution.clone(),
            script: self.script.clone(),
            // This type has no other way to ask for them.
            events: true,
            suggest: false,
            strict: false,
            verbose: false,
            report: Vec::new(),
            output: self.output,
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

const DEFAULT_KEEP: SimDuration = SimDuration::from_secs(7 * 86_400);

impl Classroom {
    pub(super) fn to_current(&self) -> classroom::Classroom {
        classroom::Classroom {
            sharing: crate::sharing::SharingOptions::default(),
            lessons: self.lessons.clone(),
            fetch: self.fetch,
            listen: self.listen,
            url: self.url.clone(),
            tls_cert: self.tls_cert.clone(),
            tls_key: self.tls_key.clone(),
            behind_proxy: self.behind_proxy,
            database: self.database.clone(),
            class: self.class.clone(),
            seats: self.seats,
            own_pace: self.own_pace,
            pass_mark: self.pass_mark,
            site: self.site.clone(),
            // A default must not change a class that exists.
            duration: Some(self.duration).filter(|it| *it != DEFAULT_DURATION),
            keep: Some(self.keep).filter(|it| *it != DEFAULT_KEEP).map(Keep::For),
            delete: None,
            course: CourseOptions::default(),
        }
    }
}
