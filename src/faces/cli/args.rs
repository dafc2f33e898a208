//! The arguments of commands, as `podlab help COMMAND` shows them.

use std::net::SocketAddr;
use std::path::{Path, PathBuf};

use clap::{Args, ValueEnum};

use podlab_cluster::Addon;
use podlab_engine::SimDuration;
use podlab_session::script::{self, Signal};
use podlab_wire::serving::Speed;

pub use super::fetch::FetchOptions;
use super::value_parsers::{addon_parser, duration, size, timed_signal};

/// Arguments of `play`.
#[derive(Debug, Args)]
pub(crate) struct Play {
    /// A lesson, a scenario, a failure to inject (such as pending), a scenario file, manifests,
    /// lab (the default), sandbox or empty-sandbox. You can also generate an exercise, where each
    /// number N gives a different one: a short exam (exam-cka-N, exam-ckad-N, exam-kcna-N), a
    /// full-length exam (such as exam-cka-full-N), an on-call shift (night-N) or an incident
    /// (incident-N, or incident-network-level2-N to choose a topic and a level). With --from, omit
    /// this argument or name an incident.
    pub scenario: Option<String>,
    #[command(flatten)]
    pub fetch: FetchOptions,
    #[command(flatten)]
    pub origin: super::import::Origin,
    /// Start over, even if there is an unfinished attempt.
    #[arg(long)]
    pub restart: bool,
    /// Resume the attempt that is saved in FILE, without changing that file.
    #[arg(long, value_name = "FILE", conflicts_with_all = ["restart", "from"])]
    pub resume: Option<String>,
    /// Print plain lines of text instead of a full-screen interface, for screen readers. Without a
    /// scenario, start at the lesson list.
    #[arg(long)]
    pub plain: bool,
    /// The random seed. The same seed reproduces the same run.
    #[arg(long, default_value_t = 1)]
    pub seed: u64,
    /// Simulation speed: 1 is real time, 10 is ten times as fast.
    #[arg(long, default_value_t = 1.0)]
    pub speed: f64,
    /// Also serve the Kubernetes API, for the real kubectl (the same as pressing K).
    #[arg(long)]
    pub serve: bool,
    /// Copy this folder's files into the workstation's home folder, and update them when they
    /// change. `save FILE` writes a file back.
    #[arg(long, value_name = "FOLDER", conflicts_with = "from")]
    pub files: Option<PathBuf>,
    /// With --from FOLDER: generate what the manifests require but do not define, such as Secrets
    /// and node labels.
    #[arg(long, requires = "from")]
    pub make_up: bool,
    /// With --from FOLDER: the chart, kustomization or subfolder to deploy, as listed by `podlab
    /// check`. Repeat the option to apply several together.
    #[arg(long, value_name = "NAME", requires = "from")]
    pub way: Vec<String>,
}

impl Play {
    /// The arguments of `podlab play PATH`.
    pub(super) fn of_path(path: &Path, fetch: FetchOptions) -> Self {
        Self {
            scenario: Some(path.to_string_lossy().into_owned()),
            fetch,
            origin: super::import::Origin::default(),
            restart: false,
            resume: None,
            plain: false,
            seed: 1,
            speed: 1.0,
            serve: false,
            files: None,
            make_up: false,
            way: Vec::new(),
        }
    }

    /// Whether nothing says what to open. `--plain` alone lists the lessons.
    pub(super) fn defaults_to_lab(&self) -> bool {
        self.scenario.is_none() && self.resume.is_none() && !self.origin.is_given() && !self.plain
    }
}

/// Arguments of `web`.
#[derive(Debug, Args)]
pub struct Web {
    /// Files or folders of your own lessons, which the home screen lists first.
    #[arg(value_name = "LESSON")]
    pub lessons: Vec<String>,
    /// Write the web app to this folder, for any static file server, instead of serving it.
    #[arg(long, value_name = "FOLDER", conflicts_with = "listen")]
    pub export: Option<PathBuf>,
    #[command(flatten)]
    pub sharing: crate::sharing::SharingOptions,
    /// Print the address without opening a browser.
    #[arg(long)]
    pub no_open: bool,
    /// The address to listen on [default: 127.0.0.1:7635, or a free port if that is in use].
    #[arg(long, value_name = "ADDRESS:PORT")]
    pub listen: Option<SocketAddr>,
    /// The folder that contains the web app [default: the one bundled with podlab].
    #[arg(long, value_name = "FOLDER", env = "PODLAB_SITE")]
    pub site: Option<PathBuf>,
}

/// Arguments of `run`.
#[derive(Debug, Args)]
pub struct Run {
    /// A built-in scenario, a failure (such as sigterm), a scenario file, or Kubernetes manifests:
    /// a file, a folder, a kustomization or a chart.
    pub scenario: String,
    /// The random seed. The same seed reproduces the same run.
    #[arg(long, default_value_t = 1)]
    pub seed: u64,
    /// Stop after this much simulated time, not counting the scenario's setup [default: 10m].
    #[arg(long, value_parser = duration)]
    pub until: Option<SimDuration>,
    /// Run this solution (or wrong answer) from the scenario. Without a name, run the first one.
    #[arg(long, value_name = "NAME", num_args = 0..=1, default_missing_value = "", conflicts_with = "script")]
    pub solution: Option<String>,
    /// Run this bash script on the workstation, one command at a time: kubectl …, wait 30s, fault …
    #[arg(long = "do", value_name = "FILE")]
    pub script: Option<PathBuf>,
    /// Print every Event, including routine and repeated ones. JSON output always includes them.
    #[arg(long)]
    pub events: bool,
    /// For a timeline: try possible fixes, and print the effective ones as `variants` YAML.
    #[arg(long, conflicts_with = "until")]
    pub suggest: bool,
    /// For a timeline: exit with 1 if there are warnings, such as a rollout that never finishes.
    #[arg(long)]
    pub strict: bool,
    /// For a timeline: print every detail, including events already shown in the timelines.
    #[arg(long)]
    pub verbose: bool,
    /// For a timeline: also write an HTML report (FILE.html) or a JUnit report (FILE.xml).
    /// Repeat the option to write both.
    #[arg(long, value_name = "FILE")]
    pub report: Vec<PathBuf>,
    /// Output format.
    #[arg(short, long, value_enum, default_value_t = Format::Text)]
    pub output: Format,
}

/// Arguments of `sh`.
#[derive(Debug, Args)]
pub struct Shell {
    /// Run the script with bash on the workstation of this scenario, such as `sandbox`. Its input,
    /// output and exit code are passed through.
    #[arg(long = "in", value_name = "NAME|FILE", conflicts_with_all = ["dialect", "signal", "output"])]
    pub scenario: Option<String>,
    /// With --in: start at this step, after running the solutions of the earlier steps.
    #[arg(long, value_name = "NUMBER", requires = "scenario")]
    pub step: Option<std::num::NonZeroUsize>,
    /// With --in: simulated time to wait before running the script.
    #[arg(long, default_value = "0s", value_parser = duration, requires = "scenario")]
    pub at: SimDuration,
    /// With --in: the random seed.
    #[arg(long, default_value_t = 1, requires = "scenario")]
    pub seed: u64,
    #[command(flatten)]
    pub script: Sh,
    /// With --in: copy this folder's files into the workstation's home folder, and update them when
    /// they change.
    #[arg(long, value_name = "FOLDER", requires = "scenario")]
    pub files: Option<PathBuf>,
    /// With --in: download and cache the files that the script requests from the internet.
    #[arg(long, requires = "scenario")]
    pub fetch: bool,
    /// Allow --fetch to download from this computer and private networks.
    #[arg(long, requires = "fetch")]
    pub fetch_private: bool,
}

/// The arguments of `sh` that need no lesson.
#[derive(Debug, Args)]
pub struct Sh {
    /// The shell to simulate [default: the one in the script's shebang line, otherwise dash].
    #[arg(long, value_enum)]
    pub dialect: Option<Dialect>,
    /// Send a signal to the script (PID 1 in its container) at the given time, such as TERM@3s. Can
    /// be repeated.
    #[arg(long, value_name = "NAME@TIME", value_parser = timed_signal)]
    pub signal: Vec<(SimDuration, Signal)>,
    /// Stop after this much simulated time.
    #[arg(long, default_value = "10m", value_parser = duration)]
    pub until: SimDuration,
    /// Output format.
    #[arg(short, long, value_enum, default_value_t = Format::Text)]
    pub output: Format,
    /// Run this text as the script, instead of a file.
    #[arg(short, value_name = "TEXT")]
    pub command: Option<String>,
    /// The script file and its arguments. With --in, `-` reads standard input.
    #[arg(value_name = "FILE", trailing_var_arg = true, allow_hyphen_values = true)]
    pub words: Vec<String>,
}

/// A family of shells.
#[derive(Clone, Copy, Debug, ValueEnum)]
pub enum Dialect {
    /// `sh` of Debian and Ubuntu.
    Dash,
    /// bash.
    Bash,
    /// `sh` of busybox and Alpine.
    Ash,
}

impl Dialect {
    #[must_use]
    pub(crate) fn to_shell_dialect(self) -> script::Dialect {
        match self {
            Self::Dash => script::Dialect::Dash,
            Self::Bash => script::Dialect::Bash,
            Self::Ash => script::Dialect::Ash,
        }
    }
}

/// Arguments of `list` and `fidelity`.
#[derive(Debug, Args)]
pub struct List {
    /// Output format.
    #[arg(short, long, value_enum, default_value_t = Format::Text)]
    pub output: Format,
}

/// Arguments of `lint` and `test`.
#[derive(Debug, Args)]
pub struct Paths {
    /// Scenario names, files or folders [default: the current folder, or the built-in scenarios if
    /// it contains no YAML file].
    pub paths: Vec<PathBuf>,
    #[command(flatten)]
    pub fetch: FetchOptions,
    /// Output format.
    #[arg(short, long, value_enum, default_value_t = Format::Text)]
    pub output: Format,
}

/// Arguments of `kubectl`.
#[derive(Debug, Args)]
#[command(override_usage = "podlab kubectl [OPTIONS] [--] <LINE>...")]
pub struct Kubectl {
    /// Use this scenario's cluster [default: sandbox]. Each call starts a new cluster.
    #[arg(long = "in", value_name = "NAME|FILE")]
    pub scenario: Option<String>,
    /// Simulated time to wait before running the command.
    #[arg(long, default_value = "0s", value_parser = duration)]
    pub at: SimDuration,
    /// The random seed. The same seed reproduces the same run.
    #[arg(long, default_value_t = 1)]
    pub seed: u64,
    /// The command, such as `get pods`.
    #[arg(last = true, required = true)]
    pub line: Vec<String>,
}

/// Arguments of `why`.
#[derive(Debug, Args)]
pub struct Why {
    /// Use this scenario's cluster [default: sandbox].
    #[arg(long = "in", value_name = "NAME|FILE")]
    pub scenario: Option<String>,
    /// The namespace of the object, or of the Pod that requests the URL.
    #[arg(short, long)]
    pub namespace: Option<String>,
    /// The Pod or node that requests the URL [default: a client outside the cluster].
    #[arg(long, value_name = "pod/NAME|node/NAME")]
    pub from: Option<String>,
    /// A script to run on the workstation first. Can be repeated.
    #[arg(long, value_name = "SCRIPT")]
    pub after: Vec<String>,
    /// Simulated time to wait between the --after scripts and the diagnosis.
    #[arg(long, default_value = "0s", value_parser = duration)]
    pub at: SimDuration,
    /// The random seed. The same seed reproduces the same run.
    #[arg(long, default_value_t = 1)]
    pub seed: u64,
    /// Output format.
    #[arg(short, long, value_enum, default_value_t = Format::Text)]
    pub output: Format,
    /// What to diagnose: an object, a component such as etcd, rack/NUMBER, load/NAME or a URL
    /// [default: the last command or request that failed in --after].
    #[arg(value_name = "KIND/NAME", num_args = 0..=2)]
    pub subject: Vec<String>,
}

/// Arguments of `trace`.
#[derive(Debug, Args)]
pub struct Trace {
    /// Use this scenario's cluster [default: sandbox]. Each call starts a new cluster.
    #[arg(long = "in", value_name = "NAME|FILE")]
    pub scenario: Option<String>,
    /// The Pod or node that sends the request.
    #[arg(long, value_name = "pod/NAME|node/NAME")]
    pub from: String,
    /// The namespace of the Pod that sends the request.
    #[arg(short, long, default_value = "default")]
    pub namespace: String,
    /// A kubectl command to run first. Can be repeated.
    #[arg(long, value_name = "COMMAND")]
    pub after: Vec<String>,
    /// Simulated time to wait between the --after commands and the trace.
    #[arg(long, default_value = "0s", value_parser = duration)]
    pub at: SimDuration,
    /// The random seed. The same seed reproduces the same run.
    #[arg(long, default_value_t = 1)]
    pub seed: u64,
    /// Output format.
    #[arg(short, long, value_enum, default_value_t = Format::Text)]
    pub output: Format,
    /// The destination: a URL such as `http://web`, NAME:PORT or ADDRESS:PORT.
    pub target: String,
}

/// Arguments of `proxies`.
#[derive(Debug, Args)]
pub(crate) struct Proxies {
    /// The number of Services. Separate several numbers with commas to compare them.
    #[arg(long, value_delimiter = ',', default_value = "10,1000,10000", value_parser = clap::value_parser!(u64).range(1..=100_000))]
    pub services: Vec<u64>,
    /// The number of endpoints per Service.
    #[arg(long, default_value_t = 10, value_parser = clap::value_parser!(u64).range(0..=1_000))]
    pub endpoints: u64,
    /// Output format.
    #[arg(short, long, value_enum, default_value_t = Format::Text)]
    pub output: Format,
}

/// Arguments of `shot`.
#[derive(Debug, Args)]
pub(crate) struct Shot {
    /// A built-in scenario or a scenario file [default: the home screen].
    pub scenario: Option<String>,
    /// Simulated time to wait before typing the keys.
    #[arg(long, default_value = "0s", value_parser = duration)]
    pub at: SimDuration,
    /// Keys to type, separated by spaces: letters, enter, esc, tab, up, down, ctrl-d, f1,
    /// `wait:5s`, and "text in quotes".
    #[arg(long, default_value = "")]
    pub keys: String,
    /// The screen size, in columns and rows.
    #[arg(long, default_value = "120x36", value_parser = size)]
    pub size: (u16, u16),
    /// The random seed. The same seed reproduces the same run.
    #[arg(long, default_value_t = 1)]
    pub seed: u64,
    /// The file to write: .svg, .png or .txt.
    #[arg(short, long, value_name = "FILE")]
    pub output: PathBuf,
}

/// Arguments of `serve`.
#[derive(Debug, Args)]
pub(crate) struct Serve {
    /// A built-in scenario or a scenario file [default: an empty cluster].
    pub scenario: Option<String>,
    /// The number of nodes in the empty cluster.
    #[arg(long, default_value_t = 3, conflicts_with_all = ["scenario", "cluster"])]
    pub nodes: u32,
    /// CPUs per node.
    #[arg(long, default_value = "4", conflicts_with_all = ["scenario", "cluster"])]
    pub node_cpu: String,
    /// Memory per node.
    #[arg(long, default_value = "8Gi", conflicts_with_all = ["scenario", "cluster"])]
    pub node_memory: String,
    /// The maximum number of Pods per node.
    #[arg(long, default_value = "110", conflicts_with_all = ["scenario", "cluster"])]
    pub node_pods: String,
    /// A file that lists the nodes: `nodes: [{name: node, count: 3, cpu: "4", memory: 8Gi}]`.
    #[arg(long, value_name = "FILE", conflicts_with = "scenario")]
    pub cluster: Option<PathBuf>,
    /// The number of control-plane nodes, from 1 to 5.
    #[arg(long, default_value_t = 1, conflicts_with = "scenario")]
    pub control_planes: u32,
    /// The preset for the empty cluster [default: kind for up to 100 nodes, otherwise kubeadm].
    #[arg(long, value_enum, conflicts_with_all = ["scenario", "cluster"])]
    pub like: Option<Like>,
    /// An add-on to install. Can be repeated.
    #[arg(long = "addon", value_name = "NAME", value_parser = addon_parser(), conflicts_with = "scenario")]
    pub addons: Vec<Addon>,
    /// Add the cluster to this kubeconfig, such as ~/.kube/config, while it is being served
    /// [default: a temporary file].
    #[arg(long, value_name = "PATH")]
    pub kubeconfig: Option<PathBuf>,
    /// The address to listen on [default: a free loopback port]. Anyone who can reach it can
    /// authenticate with any credentials that the cluster accepts, including the static tokens in a
    /// scenario file.

    #[arg(long, value_name = "ADDRESS:PORT")]
    pub listen: Option<SocketAddr>,
    /// Simulation speed: 1 is real time; `max` runs as fast as requests arrive, and pauses between
    /// them.
    #[arg(long, default_value = "1", value_parser = Speed::parse)]
    pub speed: Speed,
    /// The random seed. The same seed reproduces the same run.
    #[arg(long, default_value_t = 1)]
    pub seed: u64,
}

/// Arguments of `bench`.
#[derive(Debug, Args)]
pub struct Bench {
    /// The number of nodes (4 CPUs, 32Gi and 110 Pods each).
    #[arg(long, default_value_t = 100)]
    pub nodes: u32,
    /// The number of Pods (100m and 500Mi each), in Deployments of up to 1,000 replicas.
    #[arg(long, default_value_t = 3_000)]
    pub pods: u32,
    /// The number of control-plane nodes.
    #[arg(long, default_value_t = 1)]
    pub control_planes: u32,
    /// Measure the app instead: the time to the first frame, and the time per simulated minute,
    /// frame and key press.
    #[arg(long)]
    pub app: bool,
    /// Measure with a quarter, half and all of the nodes and Pods, to show how podlab scales.
    #[arg(long)]
    pub growth: bool,
    /// Output format.
    #[arg(short, long, value_enum, default_value_t = Format::Text)]
    pub output: Format,
}

/// For people or for programs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Format {
    /// Human-readable text.
    Text,
    /// Machine-readable JSON.
    Json,
}

/// The cluster that `serve` begins with.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum Like {
    /// Ready for tutorials: CoreDNS, a default StorageClass, NetworkPolicy enforcement and
    /// placeholders for unknown images.
    Kind,
    /// None of the extras that kind includes.
    Kubeadm,
}
