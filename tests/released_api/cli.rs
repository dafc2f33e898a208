// Written by generate.py.

mod cli {
    use podlab::cli::{BAD_INPUT as _, NOT_MET as _, args as _, attempt_file as _, attempt_folder as _, bench as _, class as _, completions as _, disk_folder as _, environment as _, event_loop as _, explain as _, failure as _, fidelity as _, files as _, grade as _, images as _, kubectl as _, lint as _, list as _, local_host as _, main as _, man as _, new as _, panic_hook as _, plain as _, play as _, png as _, progress_file as _, proxies as _, record as _, replay as _, report as _, run as _, serve as _, sh as _, shot as _, sources as _, terminal as _, test as _, timeline as _, trace as _, watch as _, web as _};
    use std::ffi::OsString;
    use std::io::Write;
    const _: u8 = podlab::cli::NOT_MET;
    const _: u8 = podlab::cli::BAD_INPUT;
    const _: () = { fn f(a0: impl IntoIterator<Item = OsString>, a1: &mut dyn Write, a2: &mut dyn Write) -> u8 { podlab::cli::main(a0, a1, a2) } };
}

mod cli__args {
    use podlab::cli::args::{Arguments as _, Bench as _, Command as _, Dialect as _, FetchOptions as _, Format as _, Kubectl as _, Like as _, List as _, Paths as _, Play as _, Proxies as _, Run as _, Serve as _, Sh as _, Shell as _, Shot as _, Trace as _, Web as _, Why as _};
    use clap::Args;
    use clap::CommandFactory;
    use clap::FromArgMatches;
    use clap::Parser;
    use clap::Subcommand;
    use clap::ValueEnum;
    use podlab::cli::args::Arguments;
    use podlab::cli::args::Bench;
    use podlab::cli::args::Command;
    use podlab::cli::args::Dialect;
    use podlab::cli::args::FetchOptions;
    use podlab::cli::args::Format;
    use podlab::cli::args::Kubectl;
    use podlab::cli::args::Like;
    use podlab::cli::args::List;
    use podlab::cli::args::Paths;
    use podlab::cli::args::Play;
    use podlab::cli::args::Proxies;
    use podlab::cli::args::Run;
    use podlab::cli::args::Serve;
    use podlab::cli::args::Sh;
    use podlab::cli::args::Shell;
    use podlab::cli::args::Shot;
    use podlab::cli::args::Trace;
    use podlab::cli::args::Web;
    use podlab::cli::args::Why;
    use podlab::cli::class::classroom::Classroom;
    use podlab::cli::class::join::Join;
    use podlab::cli::class::teach::Teach;
    use podlab::cli::explain::Explain;
    use podlab::cli::grade::GradeArgs;
    use podlab::cli::images::Images;
    use podlab::cli::new::New;
    use podlab::cli::record::Record;
    use podlab::cli::replay::Replay;
    use podlab::cli::report::Report;
    use podlab::cli::shot::Capture;
    use podlab::cli::test::Test;
    use podlab::cli::watch::Watch;
    use podlab::cluster::Addon;
    use podlab::engine::SimDuration;
    use podlab::machine::Signal;
    use podlab::scenario::Language;
    use podlab::wire::serving::Speed;
    use std::fmt::Debug;
    use std::net::SocketAddr;
    use std::path::PathBuf;
    const _: () = { fn f() { implements!(FetchOptions: Send + Sync + Clone + Copy + Debug + Default + FromArgMatches + Args) } };
    const _: () = { fn f(command: Option<Command>, folder: Option<PathBuf>, fetch: FetchOptions, lang: Option<Language>) -> Arguments { Arguments { command, folder, fetch, lang } } };
    const _: () = { fn f() { implements!(Arguments: Send + Sync + Debug + Parser + CommandFactory + FromArgMatches + Args) } };
    const _: () = { fn f(it: Command) { match it { Command::Play { .. } | Command::Web { .. } | Command::Replay { .. } | Command::Grade { .. } | Command::GradeOne | Command::Report { .. } | Command::Classroom { .. } | Command::Teach { .. } | Command::Join { .. } | Command::Run { .. } | Command::List { .. } | Command::New { .. } | Command::Watch { .. } | Command::Record { .. } | Command::Lint { .. } | Command::Test { .. } | Command::Schema | Command::Explain { .. } | Command::Images { .. } | Command::Kubectl { .. } | Command::Why { .. } | Command::Trace { .. } | Command::Proxies { .. } | Command::Serve { .. } | Command::Shell { .. } | Command::Sh { .. } | Command::Capture { .. } | Command::Shot { .. } | Command::Fidelity { .. } | Command::Bench { .. } | Command::Fuzz { .. } | Command::FuzzWorker | Command::Man | Command::Completions { .. } => () } } };
    const _: () = { fn f(a0: Play) -> Command { Command::Play(a0) } };
    const _: () = { fn f(a0: Web) -> Command { Command::Web(a0) } };
    const _: () = { fn f(a0: Replay) -> Command { Command::Replay(a0) } };
    const _: () = { fn f(a0: GradeArgs) -> Command { Command::Grade(a0) } };
    const _: () = { fn f(a0: Report) -> Command { Command::Report(a0) } };
    const _: () = { fn f(a0: Classroom) -> Command { Command::Classroom(a0) } };
    const _: () = { fn f(a0: Teach) -> Command { Command::Teach(a0) } };
    const _: () = { fn f(a0: Join) -> Command { Command::Join(a0) } };
    const _: () = { fn f(a0: Run) -> Command { Command::Run(a0) } };
    const _: () = { fn f(a0: List) -> Command { Command::List(a0) } };
    const _: () = { fn f(a0: New) -> Command { Command::New(a0) } };
    const _: () = { fn f(a0: Watch) -> Command { Command::Watch(a0) } };
    const _: () = { fn f(a0: Record) -> Command { Command::Record(a0) } };
    const _: () = { fn f(a0: Paths) -> Command { Command::Lint(a0) } };
    const _: () = { fn f(a0: Test) -> Command { Command::Test(a0) } };
    const _: () = { fn f(a0: Explain) -> Command { Command::Explain(a0) } };
    const _: () = { fn f(a0: Images) -> Command { Command::Images(a0) } };
    const _: () = { fn f(a0: Kubectl) -> Command { Command::Kubectl(a0) } };
    const _: () = { fn f(a0: Why) -> Command { Command::Why(a0) } };
    const _: () = { fn f(a0: Trace) -> Command { Command::Trace(a0) } };
    const _: () = { fn f(a0: Proxies) -> Command { Command::Proxies(a0) } };
    const _: () = { fn f(a0: Serve) -> Command { Command::Serve(a0) } };
    const _: () = { fn f(a0: Shell) -> Command { Command::Shell(a0) } };
    const _: () = { fn f(a0: Sh) -> Command { Command::Sh(a0) } };
    const _: () = { fn f(a0: Capture) -> Command { Command::Capture(a0) } };
    const _: () = { fn f(a0: Shot) -> Command { Command::Shot(a0) } };
    const _: () = { fn f(a0: List) -> Command { Command::Fidelity(a0) } };
    const _: () = { fn f(a0: Bench) -> Command { Command::Bench(a0) } };
    const _: () = { fn f() -> Command { Command::Fuzz(crate::any()) } };
    const _: () = { fn f(shell: clap_complete::Shell) -> Command { Command::Completions { shell } } };
    const _: () = { fn f() { implements!(Command: Send + Sync + Debug + FromArgMatches + Subcommand) } };
    const _: () = { fn f(scenario: Option<String>, fetch: FetchOptions, restart: bool, plain: bool, seed: u64, speed: f64, serve: bool) -> Play { Play { scenario, fetch, origin: crate::any(), restart, plain, seed, speed, serve } } };
    const _: () = { fn f() { implements!(Play: Send + Sync + Debug + FromArgMatches + Args) } };
    const _: () = { fn f(lessons: Vec<String>, export: Option<PathBuf>, no_open: bool, listen: Option<SocketAddr>, site: Option<PathBuf>) -> Web { Web { lessons, export, no_open, listen, site } } };
    const _: () = { fn f() { implements!(Web: Send + Sync + Debug + FromArgMatches + Args) } };
    const _: () = { fn f(scenario: String, seed: u64, until: SimDuration, solution: Option<String>, script: Option<PathBuf>, output: Format) -> Run { Run { scenario, seed, until, solution, script, output } } };
    const _: () = { fn f() { implements!(Run: Send + Sync + Debug + FromArgMatches + Args) } };
    const _: () = { fn f(scenario: Option<String>, at: SimDuration, seed: u64, script: Sh) -> Shell { Shell { scenario, at, seed, script } } };
    const _: () = { fn f() { implements!(Shell: Send + Sync + Debug + FromArgMatches + Args) } };
    const _: () = { fn f(dialect: Option<Dialect>, signal: Vec<(SimDuration, Signal)>, until: SimDuration, output: Format, command: Option<String>, words: Vec<String>) -> Sh { Sh { dialect, signal, until, output, command, words } } };
    const _: () = { fn f() { implements!(Sh: Send + Sync + Debug + FromArgMatches + Args) } };
    const _: () = { fn f(it: Dialect) { match it { Dialect::Dash | Dialect::Bash | Dialect::Ash => () } } };
    const _: () = { fn f(a0: Dialect) -> podlab::machine::image::Dialect { Dialect::to_shell_dialect(a0) } };
    const _: () = { fn f() { implements!(Dialect: Send + Sync + Clone + Copy + Debug + ValueEnum) } };
    const _: () = { fn f(output: Format) -> List { List { output } } };
    const _: () = { fn f() { implements!(List: Send + Sync + Debug + FromArgMatches + Args) } };
    const _: () = { fn f(paths: Vec<PathBuf>, fetch: FetchOptions, output: Format) -> Paths { Paths { paths, fetch, output } } };
    const _: () = { fn f() { implements!(Paths: Send + Sync + Debug + FromArgMatches + Args) } };
    const _: () = { fn f(scenario: Option<String>, at: SimDuration, seed: u64, line: Vec<String>) -> Kubectl { Kubectl { scenario, at, seed, line } } };
    const _: () = { fn f() { implements!(Kubectl: Send + Sync + Debug + FromArgMatches + Args) } };
    const _: () = { fn f(scenario: Option<String>, namespace: Option<String>, from: Option<String>, after: Vec<String>, at: SimDuration, seed: u64, output: Format, subject: Vec<String>) -> Why { Why { scenario, namespace, from, after, at, seed, output, subject } } };
    const _: () = { fn f() { implements!(Why: Send + Sync + Debug + FromArgMatches + Args) } };
    const _: () = { fn f(scenario: Option<String>, from: String, namespace: String, after: Vec<String>, at: SimDuration, seed: u64, output: Format, target: String) -> Trace { Trace { scenario, from, namespace, after, at, seed, output, target } } };
    const _: () = { fn f() { implements!(Trace: Send + Sync + Debug + FromArgMatches + Args) } };
    const _: () = { fn f(services: Vec<u64>, endpoints: u64, output: Format) -> Proxies { Proxies { services, endpoints, output } } };
    const _: () = { fn f() { implements!(Proxies: Send + Sync + Debug + FromArgMatches + Args) } };
    const _: () = { fn f(scenario: Option<String>, at: SimDuration, keys: String, size: (u16, u16), seed: u64, output: PathBuf) -> Shot { Shot { scenario, at, keys, size, seed, output } } };
    const _: () = { fn f() { implements!(Shot: Send + Sync + Debug + FromArgMatches + Args) } };
    const _: () = { fn f(scenario: Option<String>, nodes: u32, node_cpu: String, node_memory: String, node_pods: String, cluster: Option<PathBuf>, control_planes: u32, like: Option<Like>, addons: Vec<Addon>, kubeconfig: Option<PathBuf>, listen: Option<SocketAddr>, speed: Speed, seed: u64) -> Serve { Serve { scenario, nodes, node_cpu, node_memory, node_pods, cluster, control_planes, like, addons, kubeconfig, listen, speed, seed } } };
    const _: () = { fn f() { implements!(Serve: Send + Sync + Debug + FromArgMatches + Args) } };
    const _: () = { fn f(nodes: u32, pods: u32, control_planes: u32, app: bool, growth: bool, output: Format) -> Bench { Bench { nodes, pods, control_planes, app, growth, output } } };
    const _: () = { fn f() { implements!(Bench: Send + Sync + Debug + FromArgMatches + Args) } };
    const _: () = { fn f(it: Format) { match it { Format::Text | Format::Json => () } } };
    const _: () = { fn f() { implements!(Format: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + ValueEnum) } };
    const _: () = { fn f(it: Like) { match it { Like::Kind | Like::Kubeadm => () } } };
    const _: () = { fn f() { implements!(Like: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + ValueEnum) } };
}

mod cli__attempt_file {
    use podlab::cli::attempt_file::{find as _, read as _};
    use podlab::session::attempt::Attempt;
    use std::path::Path;
    const _: () = { fn f(a0: &Path) -> anyhow::Result<String> { podlab::cli::attempt_file::read(a0) } };
    const _: () = { fn f(a0: Option<&str>) -> anyhow::Result<Attempt> { podlab::cli::attempt_file::find(a0) } };
}

mod cli__attempt_folder {
    use podlab::cli::attempt_folder::{AttemptFolder as _};
    use podlab::cli::attempt_folder::AttemptFolder;
    use podlab::session::attempt::AttemptStore;
    use std::path::Path;
    use std::path::PathBuf;
    const _: () = { fn f(a0: PathBuf) -> AttemptFolder { AttemptFolder::new(a0) } };
    const _: () = { fn f(a0: &Path) -> AttemptFolder { AttemptFolder::in_data_folder(a0) } };
    const _: () = { fn f<'this>(a0: &'this AttemptFolder, a1: &str) -> Option<PathBuf> { AttemptFolder::latest_path(a0, a1) } };
    const _: () = { fn f() { implements!(AttemptFolder: Send + Sync + AttemptStore) } };
}

mod cli__bench {
    use podlab::cli::bench::{bench as _};
    use podlab::cli::args::Bench;
    use podlab::cli::failure::Failure;
    use std::io::Write;
    const _: () = { fn f(a0: &Bench, a1: &mut dyn Write) -> Result<u8, Failure> { podlab::cli::bench::bench(a0, a1) } };
}

mod cli__class {
    use podlab::cli::class::{Connection as _, classroom as _, join as _, teach as _};
    use clap::Args;
    use clap::FromArgMatches;
    use podlab::class_server::client::Address;
    use podlab::cli::class::Connection;
    use std::fmt::Debug;
    const _: () = { fn f(address: Address, fingerprint: Option<String>) -> Connection { Connection { address, fingerprint } } };
    const _: () = { fn f() { implements!(Connection: Send + Sync + Debug + FromArgMatches + Args) } };
}

mod cli__class__classroom {
    use podlab::cli::class::classroom::{Classroom as _, classroom as _};
    use clap::Args;
    use clap::FromArgMatches;
    use podlab::class_server::client::Address;
    use podlab::cli::args::FetchOptions;
    use podlab::cli::class::classroom::Classroom;
    use podlab::cli::failure::Failure;
    use podlab::engine::SimDuration;
    use podlab::scenario::Language;
    use std::fmt::Debug;
    use std::io::Write;
    use std::net::SocketAddr;
    use std::path::PathBuf;
    const _: () = { fn f(lessons: Vec<String>, fetch: FetchOptions, listen: SocketAddr, url: Option<Address>, tls_cert: Option<PathBuf>, tls_key: Option<PathBuf>, behind_proxy: bool, database: Option<String>, class: String, seats: u16, own_pace: bool, pass_mark: Option<u32>, duration: SimDuration, keep: SimDuration, site: Option<PathBuf>) -> Classroom { Classroom { lessons, fetch, listen, url, tls_cert, tls_key, behind_proxy, database, class, seats, own_pace, pass_mark, duration, keep, site } } };
    const _: () = { fn f() { implements!(Classroom: Send + Sync + Debug + FromArgMatches + Args) } };
    const _: () = { fn f(a0: &Classroom, a1: Option<Language>, a2: &mut dyn Write) -> anyhow::Result<u8, Failure> { podlab::cli::class::classroom::classroom(a0, a1, a2) } };
}

mod cli__class__join {
    use podlab::cli::class::join::{Join as _, join as _};
    use clap::Args;
    use clap::FromArgMatches;
    use podlab::cli::class::Connection;
    use podlab::cli::class::join::Join;
    use podlab::cli::failure::Failure;
    use podlab::scenario::Language;
    use std::fmt::Debug;
    use std::io::Write;
    const _: () = { fn f(connection: Connection, code: String, name: Option<String>, new_seat: bool, serve: bool, plain: bool) -> Join { Join { connection, code, name, new_seat, serve, plain } } };
    const _: () = { fn f() { implements!(Join: Send + Sync + Debug + FromArgMatches + Args) } };
    const _: () = { fn f(a0: &Join, a1: Option<Language>, a2: &mut dyn Write) -> Result<u8, Failure> { podlab::cli::class::join::join(a0, a1, a2) } };
}

mod cli__class__teach {
    use podlab::cli::class::teach::{Teach as _, teach as _};
    use clap::Args;
    use clap::FromArgMatches;
    use podlab::cli::class::Connection;
    use podlab::cli::class::teach::Teach;
    use podlab::cli::failure::Failure;
    use podlab::scenario::Language;
    use std::fmt::Debug;
    use std::io::Write;
    use std::path::PathBuf;
    const _: () = { fn f(connection: Connection, secret: Option<String>, export: Option<PathBuf>) -> Teach { Teach { connection, secret, export } } };
    const _: () = { fn f() { implements!(Teach: Send + Sync + Debug + FromArgMatches + Args) } };
    const _: () = { fn f(a0: &Teach, a1: Option<Language>, a2: &mut dyn Write) -> anyhow::Result<u8, Failure> { podlab::cli::class::teach::teach(a0, a1, a2) } };
}

mod cli__completions {
    use podlab::cli::completions::{completions as _};
    use clap_complete::Shell;
    use std::io::Write;
    const _: () = { fn f(a0: Shell, a1: &mut dyn Write) { podlab::cli::completions::completions(a0, a1) } };
}

mod cli__disk_folder {
    use podlab::cli::disk_folder::{open as _};
    use podlab::cli::failure::Failure;
    use podlab::scenario::Folder;
    use std::path::Path;
    const _: () = { fn f(a0: &Path) -> Result<Folder, Failure> { podlab::cli::disk_folder::open(a0) } };
}

mod cli__environment {
    use podlab::cli::environment::{data_folder as _, editor as _, is_chinese as _, kubeconfig_file as _, language as _, shell as _, variable as _};
    use podlab::scenario::Language;
    use std::path::PathBuf;
    const _: () = { fn f() -> PathBuf { podlab::cli::environment::kubeconfig_file() } };
    const _: () = { fn f(a0: &str) -> Option<String> { podlab::cli::environment::variable(a0) } };
    const _: () = { fn f() -> Language { podlab::cli::environment::language() } };
    const _: () = { fn f() -> bool { podlab::cli::environment::is_chinese() } };
    const _: () = { fn f() -> Option<PathBuf> { podlab::cli::environment::data_folder() } };
    const _: () = { fn f() -> String { podlab::cli::environment::shell() } };
    const _: () = { fn f() -> String { podlab::cli::environment::editor() } };
}

mod cli__event_loop {
    use podlab::cli::event_loop::{InputSource as _, Keyboard as _, Next as _, run as _};
}

mod cli__explain {
    use podlab::cli::explain::{Explain as _, Topic as _, explain as _};
    use clap::Args;
    use clap::FromArgMatches;
    use clap::ValueEnum;
    use podlab::cli::args::Format;
    use podlab::cli::explain::Explain;
    use podlab::cli::explain::Topic;
    use podlab::cli::failure::Failure;
    use std::fmt::Debug;
    use std::io::Write;
    const _: () = { fn f(topic: Topic, output: Format) -> Explain { Explain { topic, output } } };
    const _: () = { fn f() { implements!(Explain: Send + Sync + Debug + FromArgMatches + Args) } };
    const _: () = { fn f(it: Topic) { match it { Topic::Goals | Topic::Faults | Topic::Addons | Topic::Commands => () } } };
    const _: () = { fn f() { implements!(Topic: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + ValueEnum) } };
    const _: () = { fn f(a0: &Explain, a1: &mut dyn Write) -> Result<u8, Failure> { podlab::cli::explain::explain(a0, a1) } };
}

mod cli__failure {
    use podlab::cli::failure::{Failure as _};
    use anyhow::Error;
    use podlab::cli::failure::Failure;
    use std::fmt::Debug;
    use std::fmt::Display;
    const _: () = { fn f(it: Failure) { match it { Failure::Input { .. } | Failure::NotMet { .. } | Failure::Io { .. } => () } } };
    const _: () = { fn f(a0: Error) -> Failure { Failure::Input(a0) } };
    const _: () = { fn f(a0: String) -> Failure { Failure::NotMet(a0) } };
    const _: () = { fn f(a0: std::io::Error) -> Failure { Failure::Io(a0) } };
    const _: () = { fn f(a0: impl ToString) -> Failure { Failure::input(a0) } };
    const _: () = { fn f<'this>(a0: &'this Failure) -> u8 { Failure::exit_code(a0) } };
    const _: () = { fn f() { implements!(Failure: Send + Sync + Debug + std::error::Error + Display + From<Error> + From<std::io::Error>) } };
}

mod cli__fidelity {
    use podlab::cli::fidelity::{fidelity as _};
    use podlab::cli::args::List;
    use podlab::cli::failure::Failure;
    use std::io::Write;
    const _: () = { fn f(a0: &List, a1: &mut dyn Write) -> Result<u8, Failure> { podlab::cli::fidelity::fidelity(a0, a1) } };
}

mod cli__files {
    use podlab::cli::files::{folder_of as _, read_text as _, write_atomically as _, write_shared as _};
    use std::path::Path;
    const _: () = { fn f(a0: &Path) -> anyhow::Result<String> { podlab::cli::files::read_text(a0) } };
    const _: () = { fn f(a0: &Path, a1: &str) -> anyhow::Result<()> { podlab::cli::files::write_shared(a0, a1) } };
    const _: () = { fn f(a0: &Path) -> &Path { podlab::cli::files::folder_of(a0) } };
    const _: () = { fn f(a0: &Path, a1: &[u8]) -> std::io::Result<()> { podlab::cli::files::write_atomically(a0, a1) } };
}

mod cli__grade {
    use podlab::cli::grade::{Format as _, GradeArgs as _, grade as _};
    use clap::Args;
    use clap::FromArgMatches;
    use clap::ValueEnum;
    use podlab::cli::failure::Failure;
    use podlab::cli::grade::Format;
    use podlab::cli::grade::GradeArgs;
    use podlab::engine::SimDuration;
    use podlab::scenario::Language;
    use std::fmt::Debug;
    use std::io::Write;
    use std::path::PathBuf;
    const _: () = { fn f(paths: Vec<PathBuf>, lessons: Vec<PathBuf>, timeout: SimDuration, output: Format) -> GradeArgs { GradeArgs { paths, lessons, timeout, output } } };
    const _: () = { fn f() { implements!(GradeArgs: Send + Sync + Debug + FromArgMatches + Args) } };
    const _: () = { fn f(it: Format) { match it { Format::Text | Format::Csv | Format::Json | Format::Html => () } } };
    const _: () = { fn f() { implements!(Format: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + ValueEnum) } };
    const _: () = { fn f(a0: &GradeArgs, a1: Option<Language>, a2: &mut dyn Write) -> Result<u8, Failure> { podlab::cli::grade::grade(a0, a1, a2) } };
}

mod cli__images {
    use podlab::cli::images::{Images as _, images as _};
    use clap::Args;
    use clap::FromArgMatches;
    use podlab::cli::args::Format;
    use podlab::cli::failure::Failure;
    use podlab::cli::images::Images;
    use std::fmt::Debug;
    use std::io::Write;
    const _: () = { fn f(word: Option<String>, scenario: Option<String>, output: Format) -> Images { Images { word, scenario, output } } };
    const _: () = { fn f() { implements!(Images: Send + Sync + Debug + FromArgMatches + Args) } };
    const _: () = { fn f(a0: &Images, a1: &mut dyn Write) -> Result<u8, Failure> { podlab::cli::images::images(a0, a1) } };
}

mod cli__kubectl {
    use podlab::cli::kubectl::{kubectl as _};
    use podlab::cli::args::Kubectl;
    use podlab::cli::failure::Failure;
    use std::io::Write;
    const _: () = { fn f(a0: &Kubectl, a1: &mut dyn Write) -> Result<u8, Failure> { podlab::cli::kubectl::kubectl(a0, a1) } };
}

mod cli__lint {
    use podlab::cli::lint::{lint as _};
    use podlab::cli::args::Paths;
    use podlab::cli::failure::Failure;
    use std::io::Write;
    const _: () = { fn f(a0: &Paths, a1: &mut dyn Write) -> Result<u8, Failure> { podlab::cli::lint::lint(a0, a1) } };
}

mod cli__list {
    use podlab::cli::list::{list as _};
    use podlab::cli::args::List;
    use podlab::cli::failure::Failure;
    use podlab::scenario::Language;
    use std::io::Write;
    const _: () = { fn f(a0: &List, a1: Option<Language>, a2: &mut dyn Write) -> Result<u8, Failure> { podlab::cli::list::list(a0, a1, a2) } };
}

mod cli__local_host {
    use podlab::cli::local_host::{LocalHost as _};
    use podlab::cli::local_host::LocalHost;
    use podlab::tui::host_services::HostServices;
    const _: () = { fn f() { implements!(LocalHost: Send + Default + HostServices) } };
}

mod cli__man {
    use podlab::cli::man::{man as _};
    use std::io::Write;
    const _: () = { fn f(a0: &mut dyn Write) -> std::io::Result<()> { podlab::cli::man::man(a0) } };
}

mod cli__new {
    use podlab::cli::new::{New as _, new as _};
    use clap::Args;
    use clap::FromArgMatches;
    use podlab::cli::failure::Failure;
    use podlab::cli::new::New;
    use std::fmt::Debug;
    use std::io::Write;
    use std::path::PathBuf;
    const _: () = { fn f(name: PathBuf) -> New { New { name, origin: crate::any() } } };
    const _: () = { fn f() { implements!(New: Send + Sync + Debug + FromArgMatches + Args) } };
    const _: () = { fn f(a0: &New, a1: &mut dyn Write) -> Result<u8, Failure> { podlab::cli::new::new(a0, a1) } };
}

mod cli__panic_hook {
    use podlab::cli::panic_hook::{install as _};
    const _: () = { fn f() { podlab::cli::panic_hook::install() } };
}

mod cli__plain {
    use podlab::cli::plain::{play as _};
    use podlab::tui::App;
    use std::io::Write;
    const _: () = { fn f(a0: &mut App, a1: &mut dyn Write) -> std::io::Result<()> { podlab::cli::plain::play(a0, a1) } };
}

mod cli__play {
    use podlab::cli::play::{Options as _, app as _, home as _, play as _};
    use podlab::cli::args::Play;
    use podlab::cli::failure::Failure;
    use podlab::scenario::Language;
    use std::io::Write;
    use std::path::PathBuf;
    const _: () = { fn f(a0: &[PathBuf], a1: Option<Language>) -> Result<u8, Failure> { podlab::cli::play::home(a0, a1) } };
    const _: () = { fn f(a0: &Play, a1: Option<Language>, a2: &mut dyn Write) -> Result<u8, Failure> { podlab::cli::play::play(a0, a1, a2) } };
}

mod cli__png {
    use podlab::cli::png::{png as _};
    use podlab::cli::failure::Failure;
    const _: () = { fn f(a0: &str) -> Result<Vec<u8>, Failure> { podlab::cli::png::png(a0) } };
}

mod cli__progress_file {
    use podlab::cli::progress_file::{ProgressFile as _};
    use podlab::cli::progress_file::ProgressFile;
    use podlab::session::ProgressStore;
    use std::path::PathBuf;
    const _: () = { fn f(a0: PathBuf) -> ProgressFile { ProgressFile(a0) } };
    const _: () = { fn f() { implements!(ProgressFile: Send + Sync + ProgressStore) } };
}

mod cli__proxies {
    use podlab::cli::proxies::{proxies as _};
    use podlab::cli::args::Proxies;
    use podlab::cli::failure::Failure;
    use std::io::Write;
    const _: () = { fn f(a0: &Proxies, a1: &mut dyn Write) -> Result<u8, Failure> { podlab::cli::proxies::proxies(a0, a1) } };
}

mod cli__record {
    use podlab::cli::record::{Record as _, record as _, save as _};
    use clap::Args;
    use clap::FromArgMatches;
    use podlab::cli::failure::Failure;
    use podlab::cli::record::Record;
    use podlab::cli::watch::Watch;
    use podlab::scenario::Language;
    use podlab::session::Session;
    use std::fmt::Debug;
    use std::io::Write;
    use std::path::Path;
    const _: () = { fn f(lesson: Watch, name: String) -> Record { Record { lesson, name } } };
    const _: () = { fn f() { implements!(Record: Send + Sync + Debug + FromArgMatches + Args) } };
    const _: () = { fn f(a0: &Record, a1: Option<Language>, a2: &mut dyn Write) -> Result<u8, Failure> { podlab::cli::record::record(a0, a1, a2) } };
    const _: () = { fn f(a0: &Session, a1: &str, a2: &Path, a3: &mut dyn Write) -> Result<u8, Failure> { podlab::cli::record::save(a0, a1, a2, a3) } };
}

mod cli__replay {
    use podlab::cli::replay::{Replay as _, replay as _};
    use clap::Args;
    use clap::FromArgMatches;
    use podlab::cli::failure::Failure;
    use podlab::cli::replay::Replay;
    use podlab::engine::SimDuration;
    use podlab::scenario::Language;
    use std::fmt::Debug;
    const _: () = { fn f(attempt: Option<String>, at: Option<SimDuration>) -> Replay { Replay { attempt, at } } };
    const _: () = { fn f() { implements!(Replay: Send + Sync + Debug + FromArgMatches + Args) } };
    const _: () = { fn f(a0: &Replay, a1: Option<Language>) -> Result<u8, Failure> { podlab::cli::replay::replay(a0, a1) } };
}

mod cli__report {
    use podlab::cli::report::{Report as _, report as _};
    use clap::Args;
    use clap::FromArgMatches;
    use podlab::cli::failure::Failure;
    use podlab::cli::report::Report;
    use std::fmt::Debug;
    use std::io::Write;
    use std::path::PathBuf;
    const _: () = { fn f(attempt: Option<String>, output: PathBuf) -> Report { Report { attempt, output } } };
    const _: () = { fn f() { implements!(Report: Send + Sync + Debug + FromArgMatches + Args) } };
    const _: () = { fn f(a0: &Report, a1: &mut dyn Write) -> Result<u8, Failure> { podlab::cli::report::report(a0, a1) } };
}

mod cli__run {
    use podlab::cli::run::{run as _};
    use podlab::cli::args::Run;
    use podlab::cli::failure::Failure;
    use std::io::Write;
    const _: () = { fn f(a0: &Run, a1: &mut dyn Write) -> Result<u8, Failure> { podlab::cli::run::run(a0, a1) } };
}

mod cli__serve {
    use podlab::cli::serve::{serve as _};
    use podlab::cli::args::Serve;
    use podlab::cli::failure::Failure;
    use std::io::Write;
    const _: () = { fn f(a0: &Serve, a1: &mut dyn Write) -> Result<u8, Failure> { podlab::cli::serve::serve(a0, a1) } };
}

mod cli__sh {
    use podlab::cli::sh::{sh as _};
    use podlab::cli::args::Sh;
    use podlab::cli::failure::Failure;
    use std::io::Write;
    const _: () = { fn f(a0: &Sh, a1: &mut dyn Write) -> Result<u8, Failure> { podlab::cli::sh::sh(a0, a1) } };
}

mod cli__shot {
    use podlab::cli::shot::{Capture as _, shot as _};
    use clap::Args;
    use clap::FromArgMatches;
    use podlab::cli::args::Shot;
    use podlab::cli::failure::Failure;
    use podlab::cli::shot::Capture;
    use podlab::scenario::Language;
    use std::fmt::Debug;
    use std::io::Write;
    const _: () = { fn f() { implements!(Capture: Send + Sync + Debug + FromArgMatches + Args) } };
    const _: () = { fn f(a0: &Shot, a1: Option<Language>, a2: &mut dyn Write) -> Result<u8, Failure> { podlab::cli::shot::shot(a0, a1, a2) } };
}

mod cli__sources {
    use podlab::cli::sources::{files as _, from_file as _, lessons_in as _, own_lessons as _, scenario as _};
    use podlab::cli::failure::Failure;
    use podlab::scenario::Scenario;
    use std::path::Path;
    use std::path::PathBuf;
    use std::sync::Arc;
    const _: () = { fn f(a0: &str) -> Result<Arc<Scenario>, Failure> { podlab::cli::sources::scenario(a0) } };
    const _: () = { fn f(a0: &Path) -> Result<Arc<Scenario>, Failure> { podlab::cli::sources::from_file(a0) } };
    const _: () = { fn f(a0: &[PathBuf]) -> Result<Vec<PathBuf>, Failure> { podlab::cli::sources::files(a0) } };
    const _: () = { fn f(a0: &Path) -> Result<Vec<Result<Arc<Scenario>, Failure>>, Failure> { podlab::cli::sources::lessons_in(a0) } };
    const _: () = { fn f() -> Vec<Result<Arc<Scenario>, Failure>> { podlab::cli::sources::own_lessons() } };
}

mod cli__terminal {
    use podlab::cli::terminal::{TerminalGuard as _};
}

mod cli__test {
    use podlab::cli::test::{Test as _, test as _};
    use clap::Args;
    use clap::FromArgMatches;
    use podlab::cli::args::Paths;
    use podlab::cli::failure::Failure;
    use podlab::cli::test::Test;
    use std::fmt::Debug;
    use std::io::Write;
    const _: () = { fn f(files: Paths, seed: u64, seeds: u64, mutate: bool) -> Test { Test { files, seed, seeds, mutate } } };
    const _: () = { fn f() { implements!(Test: Send + Sync + Debug + FromArgMatches + Args) } };
    const _: () = { fn f(a0: &Test, a1: &mut dyn Write) -> Result<u8, Failure> { podlab::cli::test::test(a0, a1) } };
}

mod cli__timeline {
    use podlab::cli::timeline::{Timeline as _};
    use podlab::cli::args::Format;
    use podlab::cli::timeline::Timeline;
    use podlab::scenario::Run;
    use std::io::Write;
    const _: () = { fn f(a0: Format, a1: &Run) -> Timeline { Timeline::new(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Timeline, a1: &Run, a2: &mut dyn Write) -> std::io::Result<()> { Timeline::print(a0, a1, a2) } };
    const _: () = { fn f() { implements!(Timeline: Send + Sync) } };
}

mod cli__trace {
    use podlab::cli::trace::{trace as _};
    use podlab::cli::args::Trace;
    use podlab::cli::failure::Failure;
    use std::io::Write;
    const _: () = { fn f(a0: &Trace, a1: &mut dyn Write) -> Result<u8, Failure> { podlab::cli::trace::trace(a0, a1) } };
}

mod cli__watch {
    use podlab::cli::watch::{Watch as _, watch as _};
    use clap::Args;
    use clap::FromArgMatches;
    use podlab::cli::failure::Failure;
    use podlab::cli::watch::Watch;
    use podlab::scenario::Language;
    use std::fmt::Debug;
    use std::path::PathBuf;
    const _: () = { fn f(file: PathBuf, seed: u64) -> Watch { Watch { file, seed } } };
    const _: () = { fn f() { implements!(Watch: Send + Sync + Debug + FromArgMatches + Args) } };
    const _: () = { fn f(a0: &Watch, a1: Option<Language>) -> Result<u8, Failure> { podlab::cli::watch::watch(a0, a1) } };
}

mod cli__web {
    use podlab::cli::web::{web as _};
    use podlab::cli::args::Web;
    use podlab::cli::failure::Failure;
    use std::io::Write;
    const _: () = { fn f(a0: &Web, a1: &mut dyn Write) -> Result<u8, Failure> { podlab::cli::web::web(a0, a1) } };
}
