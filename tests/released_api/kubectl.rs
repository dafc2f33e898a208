// Written by generate.py.

mod kubectl {
    use podlab::kubectl::{Arrival as _, Defaults as _, Failure as _, Handle as _, Invocation as _, Lister as _, Reply as _, Session as _, Step as _, StreamName as _, Workspace as _, archive as _, commands as _, complete as _, completion as _, connection as _, failure as _, file_content as _, flags as _, go_template as _, invocation as _, journal as _, kubeconfig as _, manifests as _, output as _, resources as _, session as _, ssh as _, system as _, verbs as _, words as _, workspace as _};
    use podlab::apiserver::Body;
    use podlab::apiserver::Credentials;
    use podlab::apiserver::List;
    use podlab::apiserver::Outcome;
    use podlab::apiserver::Reason;
    use podlab::apiserver::Request;
    use podlab::apiserver::Response;
    use podlab::apiserver::Status;
    use podlab::apiserver::StreamChunk;
    use podlab::apiserver::Verb;
    use podlab::apiserver::WatchEvent;
    use podlab::client::Incoming;
    use podlab::engine::SimDuration;
    use podlab::engine::SimTime;
    use podlab::kubectl::Arrival;
    use podlab::kubectl::Defaults;
    use podlab::kubectl::Failure;
    use podlab::kubectl::Handle;
    use podlab::kubectl::Invocation;
    use podlab::kubectl::Lister;
    use podlab::kubectl::Reply;
    use podlab::kubectl::Session;
    use podlab::kubectl::Step;
    use podlab::kubectl::StreamName;
    use podlab::kubectl::Workspace;
    use podlab::kubectl::invocation::Program;
    use podlab::kubectl::kubeconfig::Kubeconfig;
    use podlab::kubectl::ssh::SshRequest;
    use podlab::kubectl::system::Answer;
    use podlab::kubectl::system::SystemCall;
    use podlab::model::Kind;
    use podlab::model::Object;
    use podlab::model::ObjectKey;
    use podlab::model::version::Version;
    use std::collections::BTreeMap;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f<'l>(it: *mut Lister<'l>) -> *mut (&'l dyn Fn(Kind, &str) -> Vec<String>) { it } };
    const _: () = { fn f(a0: &str, a1: usize, a2: &str, a3: Lister<'_>) -> Vec<String> { podlab::kubectl::complete(a0, a1, a2, a3) } };
    const _: () = { fn f(it: Failure) { match it { Failure::Suspended | Failure::Exit { .. } | Failure::Server { .. } | Failure::Client { .. } | Failure::Plain { .. } | Failure::Aggregate { .. } => () } } };
    const _: () = { fn f(a0: i32) -> Failure { Failure::Exit(a0) } };
    const _: () = { fn f(a0: Box<Status>) -> Failure { Failure::Server(a0) } };
    const _: () = { fn f(a0: String) -> Failure { Failure::Client(a0) } };
    const _: () = { fn f(a0: String) -> Failure { Failure::Plain(a0) } };
    const _: () = { fn f(a0: Vec<Failure>) -> Failure { Failure::Aggregate(a0) } };
    const _: () = { fn f(a0: impl Into<String>) -> Failure { Failure::client(a0) } };
    const _: () = { fn f(a0: &str, a1: &str) -> Failure { Failure::usage(a0, a1) } };
    const _: () = { fn f(a0: &str) -> Failure { Failure::not_modelled(a0) } };
    const _: () = { fn f(a0: &Status) -> Failure { Failure::from_status(a0) } };
    const _: () = { fn f(a0: Vec<Failure>) -> Result<(), Failure> { Failure::aggregate(a0) } };
    const _: () = { fn f<'this>(a0: &'this Failure, a1: Reason) -> bool { Failure::is(a0, a1) } };
    const _: () = { fn f(a0: Failure, a1: &str) -> Failure { Failure::with_context(a0, a1) } };
    const _: () = { fn f(a0: Failure, a1: &str, a2: &str) -> Failure { Failure::with_source(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Failure) -> String { Failure::message(a0) } };
    const _: () = { fn f<'this>(a0: &'this Failure) -> i32 { Failure::exit_code(a0) } };
    const _: () = { fn f<'this>(a0: &'this Failure) -> String { Failure::stderr_text(a0) } };
    const _: () = { fn f() { implements!(Failure: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(kubeconfig: Arc<Kubeconfig>, server: Arc<str>, client_version: Version, server_version: Version) -> Defaults { Defaults { kubeconfig, server, client_version, server_version } } };
    const _: () = { fn f() -> Defaults { Defaults::admin() } };
    const _: () = { fn f() { implements!(Defaults: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(a0: impl Into<Arc<str>>, a1: Workspace, a2: Defaults) -> Invocation { Invocation::new(a0, a1, a2) } };
    const _: () = { fn f(a0: Invocation) -> Invocation { Invocation::in_process(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Invocation, a1: Version, a2: Version) { Invocation::set_versions(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Invocation, a1: SimTime) -> Vec<Step> { Invocation::start(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Invocation, a1: SimTime, a2: &Program<'_>) -> Vec<Step> { Invocation::start_program(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Invocation, a1: Reply, a2: SimTime) -> Vec<Step> { Invocation::on(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Invocation, a1: Reply, a2: SimTime, a3: &Program<'_>) -> Vec<Step> { Invocation::resume_program(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this Invocation) -> bool { Invocation::is_done(a0) } };
    const _: () = { fn f<'this>(a0: &'this Invocation) -> &'this str { Invocation::line(a0) } };
    const _: () = { fn f() { implements!(Invocation: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(it: Reply) { match it { Reply::Response { .. } | Reply::Document { .. } | Reply::Watch { .. } | Reply::WatchClosed { .. } | Reply::Stream { .. } | Reply::Timer { .. } | Reply::Edited { .. } | Reply::System { .. } | Reply::Interrupt => () } } };
    const _: () = { fn f(id: u64, outcome: Outcome) -> Reply { Reply::Response { id, outcome } } };
    const _: () = { fn f(id: u64, body: Result<String, Failure>) -> Reply { Reply::Document { id, body } } };
    const _: () = { fn f(id: u64, events: Vec<WatchEvent>) -> Reply { Reply::Watch { id, events } } };
    const _: () = { fn f(id: u64, status: Option<Box<Status>>) -> Reply { Reply::WatchClosed { id, status } } };
    const _: () = { fn f(id: u64, chunk: StreamChunk) -> Reply { Reply::Stream { id, chunk } } };
    const _: () = { fn f(id: u64) -> Reply { Reply::Timer { id } } };
    const _: () = { fn f(a0: Option<String>) -> Reply { Reply::Edited(a0) } };
    const _: () = { fn f(id: u64, answer: Answer) -> Reply { Reply::System { id, answer } } };
    const _: () = { fn f(a0: Incoming) -> Reply { Reply::from_incoming(a0) } };
    const _: () = { fn f() { implements!(Reply: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(it: Step) { match it { Step::Request { .. } | Step::Document { .. } | Step::Ssh { .. } | Step::Timer { .. } | Step::Cancel { .. } | Step::Edit { .. } | Step::Output { .. } | Step::Kubeconfig { .. } | Step::Write { .. } | Step::System { .. } | Step::Exit { .. } => () } } };
    const _: () = { fn f(id: u64, request: Box<Request>) -> Step { Step::Request { id, request } } };
    const _: () = { fn f(id: u64, uri: String, credentials: Credentials) -> Step { Step::Document { id, uri, credentials } } };
    const _: () = { fn f(id: u64, request: SshRequest) -> Step { Step::Ssh { id, request } } };
    const _: () = { fn f(id: u64, after: SimDuration) -> Step { Step::Timer { id, after } } };
    const _: () = { fn f(id: u64) -> Step { Step::Cancel { id } } };
    const _: () = { fn f(text: String) -> Step { Step::Edit { text } } };
    const _: () = { fn f(stream: StreamName, text: String) -> Step { Step::Output { stream, text } } };
    const _: () = { fn f(a0: Arc<Kubeconfig>) -> Step { Step::Kubeconfig(a0) } };
    const _: () = { fn f(file: String, text: String) -> Step { Step::Write { file, text } } };
    const _: () = { fn f(id: u64, call: SystemCall) -> Step { Step::System { id, call } } };
    const _: () = { fn f(code: i32) -> Step { Step::Exit { code } } };
    const _: () = { fn f() { implements!(Step: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(it: StreamName) { match it { StreamName::Stdout | StreamName::Stderr => () } } };
    const _: () = { fn f() { implements!(StreamName: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(files: BTreeMap<String, Arc<str>>, stdin: Option<Arc<str>>, has_terminal: bool) -> Workspace { Workspace { files, stdin, has_terminal } } };
    const _: () = { fn f<'this>(a0: &'this Workspace, a1: &str) -> Option<&'this Arc<str>> { Workspace::file(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Workspace, a1: &str) -> Option<Vec<(&'this str, &'this Arc<str>)>> { Workspace::folder(a0, a1) } };
    const _: () = { fn f() { implements!(Workspace: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(it: Arrival) { match it { Arrival::Outcome { .. } | Arrival::Document { .. } | Arrival::Events { .. } | Arrival::Closed { .. } | Arrival::Chunk { .. } | Arrival::Timer | Arrival::Edited { .. } | Arrival::System { .. } => () } } };
    const _: () = { fn f(a0: Outcome) -> Arrival { Arrival::Outcome(a0) } };
    const _: () = { fn f(a0: Result<String, Failure>) -> Arrival { Arrival::Document(a0) } };
    const _: () = { fn f(a0: Vec<WatchEvent>) -> Arrival { Arrival::Events(a0) } };
    const _: () = { fn f(a0: Option<Box<Status>>) -> Arrival { Arrival::Closed(a0) } };
    const _: () = { fn f(a0: StreamChunk) -> Arrival { Arrival::Chunk(a0) } };
    const _: () = { fn f(a0: Option<String>) -> Arrival { Arrival::Edited(a0) } };
    const _: () = { fn f(a0: Answer) -> Arrival { Arrival::System(a0) } };
    const _: () = { fn f() { implements!(Arrival: Send + Sync + Clone + Debug) } };
    const _: () = { fn f() -> Handle { Handle::INTERRUPT } };
    const _: () = { fn f() { implements!(Handle: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Session<'own>) -> Result<Vec<Kind>, Failure> { <Session<'own>>::custom_kinds(a0) } };
    const _: () = { fn f<'this, 'own>(a0: &'this mut Session<'own>) -> Result<bool, Failure> { <Session<'own>>::has_metrics(a0) } };
    const _: () = { fn f<'this, 'own, I, T: Clone + Send + Sync + 'static>(a0: &'this mut Session<'own>, a1: &[I], a2: impl Fn(&mut Session<'own>, &I) -> Result<T, Failure>) -> Result<Arc<Vec<T>>, Failure> { <Session<'own>>::try_each::<I, T>(a0, a1, a2) } };
    const _: () = { fn f<'this, 'own, I, T: Clone + Send + Sync + 'static>(a0: &'this mut Session<'own>, a1: &[I], a2: impl Fn(&T) -> bool, a3: impl Fn(&mut Session<'own>, &I) -> Result<T, Failure>) -> Result<Arc<Vec<T>>, Failure> { <Session<'own>>::each_until::<I, T>(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, 'own, I, T: Clone + Send + Sync + 'static>(a0: &'this mut Session<'own>, a1: &[I], a2: &mut Vec<Failure>, a3: impl Fn(&mut Session<'own>, &I) -> Result<T, Failure>) -> Result<Vec<T>, Failure> { <Session<'own>>::each::<I, T>(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, 'own, T: Clone + Send + Sync + 'static>(a0: &'this mut Session<'own>, a1: impl Fn(&mut Session<'own>) -> Result<T, Failure>) -> Result<T, Failure> { <Session<'own>>::once::<T>(a0, a1) } };
    const _: () = { fn f<'this, 'r>(a0: &'this Session<'r>) -> SimTime { <Session<'r>>::now(a0) } };
    const _: () = { fn f<'this, 'r>(a0: &'this Session<'r>) -> &'r Workspace { <Session<'r>>::workspace(a0) } };
    const _: () = { fn f<'this, 'r>(a0: &'this Session<'r>) -> &'r Defaults { <Session<'r>>::defaults(a0) } };
    const _: () = { fn f<'this, 'r>(a0: &'this Session<'r>) -> Arc<str> { <Session<'r>>::namespace(a0) } };
    const _: () = { fn f<'this, 'r>(a0: &'this mut Session<'r>, a1: &str) { <Session<'r>>::set_namespace(a0, a1) } };
    const _: () = { fn f<'this, 'r>(a0: &'this mut Session<'r>, a1: Credentials) { <Session<'r>>::set_credentials(a0, a1) } };
    const _: () = { fn f<'this, 'r>(a0: &'this mut Session<'r>, a1: &str) { <Session<'r>>::out(a0, a1) } };
    const _: () = { fn f<'this, 'r>(a0: &'this mut Session<'r>, a1: &str) { <Session<'r>>::err(a0, a1) } };
    const _: () = { fn f<'this, 'r>(a0: &'this mut Session<'r>, a1: &str) { <Session<'r>>::line(a0, a1) } };
    const _: () = { fn f<'this, 'r>(a0: &'this mut Session<'r>, a1: &str) { <Session<'r>>::err_line(a0, a1) } };
    const _: () = { fn f<'this, 'r>(a0: &'this mut Session<'r>, a1: &str) { <Session<'r>>::warn(a0, a1) } };
    const _: () = { fn f<'this, 'r>(a0: &'this mut Session<'r>) { <Session<'r>>::show_managed_fields(a0) } };
    const _: () = { fn f<'this, 'r>(a0: &'this Session<'r>, a1: Verb, a2: Kind, a3: &str) -> Request { <Session<'r>>::request(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, 'r>(a0: &'this mut Session<'r>, a1: Request) -> Handle { <Session<'r>>::send(a0, a1) } };
    const _: () = { fn f<'this, 'r>(a0: &'this mut Session<'r>, a1: SimDuration) -> Handle { <Session<'r>>::timer(a0, a1) } };
    const _: () = { fn f<'this, 'r>(a0: &'this mut Session<'r>, a1: Option<SimDuration>) -> Option<Handle> { <Session<'r>>::deadline(a0, a1) } };
    const _: () = { fn f<'this, 'r>(a0: &'this mut Session<'r>, a1: &[Handle]) -> Result<(Handle, Arc<Arrival>), Failure> { <Session<'r>>::next(a0, a1) } };
    const _: () = { fn f<'this, 'r, S: Clone + Send + Sync + 'static>(a0: &'this mut Session<'r>) -> Option<S> { <Session<'r>>::restore_checkpoint::<S>(a0) } };
    const _: () = { fn f<'this, 'r, S: Clone + Send + Sync + 'static>(a0: &'this mut Session<'r>, a1: &S) { <Session<'r>>::save_checkpoint::<S>(a0, a1) } };
    const _: () = { fn f<'this, 'r>(a0: &'this mut Session<'r>, a1: Handle) -> Result<Response, Failure> { <Session<'r>>::outcome(a0, a1) } };
    const _: () = { fn f<'this, 'r>(a0: &'this mut Session<'r>, a1: Request) -> Result<Response, Failure> { <Session<'r>>::call(a0, a1) } };
    const _: () = { fn f<'this, 'r>(a0: &'this mut Session<'r>, a1: SimDuration) -> Result<(), Failure> { <Session<'r>>::sleep(a0, a1) } };
    const _: () = { fn f<'this, 'r>(a0: &'this mut Session<'r>, a1: &str) -> Result<Option<String>, Failure> { <Session<'r>>::edit(a0, a1) } };
    const _: () = { fn f<'this, 'r>(a0: &'this mut Session<'r>, a1: &str, a2: &str) { <Session<'r>>::write_file(a0, a1, a2) } };
    const _: () = { fn f<'this, 'r>(a0: &'this mut Session<'r>, a1: Kubeconfig) { <Session<'r>>::save_kubeconfig(a0, a1) } };
    const _: () = { fn f<'this, 'r>(a0: &'this mut Session<'r>, a1: &ObjectKey) -> Result<Object, Failure> { <Session<'r>>::get(a0, a1) } };
    const _: () = { fn f<'this, 'r>(a0: &'this mut Session<'r>, a1: Kind, a2: &str, a3: &str, a4: &str) -> Result<List, Failure> { <Session<'r>>::list(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this, 'r>(a0: &'this mut Session<'r>, a1: Kind, a2: &str, a3: [&str; 2], a4: Option<u64>) -> Result<Handle, Failure> { <Session<'r>>::watch(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this, 'r>(a0: &'this mut Session<'r>, a1: Handle) { <Session<'r>>::cancel(a0, a1) } };
    const _: () = { fn f<'this, 'r>(a0: &'this mut Session<'r>, a1: Verb, a2: &ObjectKey, a3: Body, a4: bool) -> Result<Response, Failure> { <Session<'r>>::write(a0, a1, a2, a3, a4) } };
    const _: () = { fn f() { implements!(Session<'static>: Send + Sync) } };
}

mod kubectl__archive {
    use podlab::kubectl::archive::{Files as _, pack as _, unpack as _};
    use podlab::kubectl::archive::Files;
    const _: () = { fn f(it: *mut Files) -> *mut (Vec<(String, Vec<u8>)>) { it } };
    const _: () = { fn f<'a>(a0: impl IntoIterator<Item = (&'a str, &'a [u8])>) -> Option<Vec<u8>> { podlab::kubectl::archive::pack(a0) } };
    const _: () = { fn f(a0: &[u8]) -> Files { podlab::kubectl::archive::unpack(a0) } };
}

mod kubectl__commands {
    use podlab::kubectl::commands::{Command as _, all as _, children as _, is_completion as _, is_name as _, is_read_only as _, names as _, run as _};
    use podlab::kubectl::Failure;
    use podlab::kubectl::Session;
    use podlab::kubectl::commands::Command;
    use podlab::kubectl::flags::Flags;
    const _: () = { fn f(a0: &str, a1: &mut Session<'_>) -> Result<(), Failure> { podlab::kubectl::commands::run(a0, a1) } };
    const _: () = { fn f(a0: &str) -> bool { podlab::kubectl::commands::is_completion(a0) } };
    const _: () = { fn f(a0: &str) -> bool { podlab::kubectl::commands::is_read_only(a0) } };
    const _: () = { fn f() -> impl Iterator<Item = &'static str> { podlab::kubectl::commands::names() } };
    const _: () = { fn f(a0: &str) -> bool { podlab::kubectl::commands::is_name(a0) } };
    const _: () = { fn f(a0: &str) -> impl Iterator<Item = &'static str> { podlab::kubectl::commands::children(a0) } };
    const _: () = { fn f(path: &'static str, aliases: &'static [&'static str], short: &'static str, usage: &'static str, flags: &'static [&'static str], run: fn(&mut Session<'_>, &Flags) -> Result<(), Failure>) -> Command { Command { path, aliases, short, usage, flags, run } } };
    const _: () = { fn f() { implements!(Command: Send + Sync) } };
    const _: () = { fn f() -> impl Iterator<Item = &'static Command> { podlab::kubectl::commands::all() } };
}

mod kubectl__completion {
    use podlab::kubectl::completion::{Lister as _, complete as _};
}

mod kubectl__connection {
    use podlab::kubectl::connection::{Destination as _, FromServer as _, RemoteInput as _, ToServer as _};
    use podlab::apiserver::Credentials;
    use podlab::apiserver::Request;
    use podlab::kubectl::Defaults;
    use podlab::kubectl::Reply;
    use podlab::kubectl::connection::Destination;
    use podlab::kubectl::connection::FromServer;
    use podlab::kubectl::connection::RemoteInput;
    use podlab::kubectl::connection::ToServer;
    use podlab::kubectl::kubeconfig::Server;
    use podlab::kubectl::system::Tunnel;
    use std::fmt::Debug;
    use std::net::IpAddr;
    use std::sync::Arc;
    const _: () = { fn f(it: ToServer) { match it { ToServer::Connect { .. } | ToServer::Destination { .. } | ToServer::Request { .. } | ToServer::Document { .. } | ToServer::Cancel { .. } | ToServer::Input { .. } | ToServer::Tunnel { .. } | ToServer::Exit { .. } => () } } };
    const _: () = { fn f(program: &'static str, line: String) -> ToServer { ToServer::Connect { program, line } } };
    const _: () = { fn f(a0: Result<Arc<Destination>, String>) -> ToServer { ToServer::Destination(a0) } };
    const _: () = { fn f(id: u64, request: Box<Request>) -> ToServer { ToServer::Request { id, request } } };
    const _: () = { fn f(id: u64, uri: String, credentials: Credentials) -> ToServer { ToServer::Document { id, uri, credentials } } };
    const _: () = { fn f(id: u64) -> ToServer { ToServer::Cancel { id } } };
    const _: () = { fn f(id: u64, input: RemoteInput) -> ToServer { ToServer::Input { id, input } } };
    const _: () = { fn f(id: u64, tunnel: Box<Tunnel>) -> ToServer { ToServer::Tunnel { id, tunnel } } };
    const _: () = { fn f(code: i32, error: String) -> ToServer { ToServer::Exit { code, error } } };
    const _: () = { fn f() { implements!(ToServer: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(server: Server, address: Option<IpAddr>) -> Destination { Destination { server, address } } };
    const _: () = { fn f() { implements!(Destination: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(it: RemoteInput) { match it { RemoteInput::Bytes { .. } | RemoteInput::End | RemoteInput::Resize { .. } => () } } };
    const _: () = { fn f(a0: Vec<u8>) -> RemoteInput { RemoteInput::Bytes(a0) } };
    const _: () = { fn f(columns: u16, rows: u16) -> RemoteInput { RemoteInput::Resize { columns, rows } } };
    const _: () = { fn f() { implements!(RemoteInput: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(it: FromServer) { match it { FromServer::Connected { .. } | FromServer::Reply { .. } => () } } };
    const _: () = { fn f(a0: Defaults) -> FromServer { FromServer::Connected(a0) } };
    const _: () = { fn f(a0: Reply) -> FromServer { FromServer::Reply(a0) } };
    const _: () = { fn f() { implements!(FromServer: Send + Sync + Clone + Debug) } };
}

mod kubectl__failure {
    use podlab::kubectl::failure::{Failure as _};
}

mod kubectl__file_content {
    use podlab::kubectl::file_content::{bytes as _, hold as _};
    use std::borrow::Cow;
    const _: () = { fn f(a0: Vec<u8>) -> String { podlab::kubectl::file_content::hold(a0) } };
    const _: () = { fn f(a0: &str) -> Cow<'_, [u8]> { podlab::kubectl::file_content::bytes(a0) } };
}

mod kubectl__flags {
    use podlab::kubectl::flags::{Flags as _, GLOBAL as _, parse_duration as _};
    use podlab::engine::SimDuration;
    use podlab::kubectl::Failure;
    use podlab::kubectl::flags::Flags;
    use std::fmt::Debug;
    const _: () = { fn f(it: &mut Flags, value: Vec<String>) { it.args = value } };
    const _: () = { fn f(it: &mut Flags, value: Option<usize>) { it.dash = value } };
    const _: () = { fn f(a0: &str, a1: &'static [&'static str], a2: &[String]) -> Result<Flags, Failure> { Flags::parse(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Flags, a1: &str) { Flags::remove(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Flags, a1: &str) -> bool { Flags::has(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Flags, a1: &str) -> bool { Flags::is_true(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Flags, a1: &str) -> bool { Flags::is_true_or_unset(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Flags, a1: &str) -> Option<&'this str> { Flags::text(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Flags, a1: &str) -> &'this str { Flags::text_or_empty(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Flags, a1: &str) -> &'this [String] { Flags::all(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Flags, a1: &str) -> Vec<&'this str> { Flags::list(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Flags, a1: &str) -> Option<i64> { Flags::number(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Flags, a1: &str) -> Option<SimDuration> { Flags::duration(a0, a1) } };
    const _: () = { fn f() { implements!(Flags: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(a0: &str) -> Option<SimDuration> { podlab::kubectl::flags::parse_duration(a0) } };
    const _: &[&str] = podlab::kubectl::flags::GLOBAL;
}

mod kubectl__go_template {
    use podlab::kubectl::go_template::{GoTemplate as _};
    use podlab::kubectl::Failure;
    use podlab::kubectl::Session;
    use podlab::kubectl::go_template::GoTemplate;
    use serde_json::Value;
    use std::fmt::Debug;
    const _: () = { fn f(a0: &str, a1: bool) -> Result<GoTemplate, Failure> { GoTemplate::parse(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this GoTemplate, a1: &mut Session<'_>, a2: &Value) -> Result<(), Failure> { GoTemplate::print(a0, a1, a2) } };
    const _: () = { fn f() { implements!(GoTemplate: Send + Sync + Clone + Debug) } };
}

mod kubectl__invocation {
    use podlab::kubectl::invocation::{Defaults as _, Invocation as _, Program as _, Reply as _, Step as _, StreamName as _, Workspace as _};
    use podlab::kubectl::Failure;
    use podlab::kubectl::Session;
    use podlab::kubectl::invocation::Program;
    const _: () = { fn f<'p>(it: *mut Program<'p>) -> *mut (dyn Fn(&mut Session<'_>) -> Result<(), Failure> + 'p) { it } };
}

mod kubectl__journal {
    use podlab::kubectl::journal::{Arrival as _, Handle as _};
}

mod kubectl__kubeconfig {
    use podlab::kubectl::kubeconfig::{ADMIN as _, AuthInfo as _, CLUSTER as _, Client as _, ConfigError as _, Context as _, FileError as _, Host as _, Identify as _, Issuer as _, KeyPair as _, Kubeconfig as _, Overrides as _, Server as _, Trust as _, Url as _};
    use podlab::apiserver::Credentials;
    use podlab::apiserver::User;
    use podlab::engine::SimDuration;
    use podlab::kubectl::kubeconfig::AuthInfo;
    use podlab::kubectl::kubeconfig::Client;
    use podlab::kubectl::kubeconfig::ConfigError;
    use podlab::kubectl::kubeconfig::Context;
    use podlab::kubectl::kubeconfig::FileError;
    use podlab::kubectl::kubeconfig::Host;
    use podlab::kubectl::kubeconfig::Identify;
    use podlab::kubectl::kubeconfig::Issuer;
    use podlab::kubectl::kubeconfig::KeyPair;
    use podlab::kubectl::kubeconfig::Kubeconfig;
    use podlab::kubectl::kubeconfig::Overrides;
    use podlab::kubectl::kubeconfig::Server;
    use podlab::kubectl::kubeconfig::Trust;
    use podlab::kubectl::kubeconfig::Url;
    use std::collections::BTreeMap;
    use std::fmt::Debug;
    use std::fmt::Display;
    use std::sync::Arc;
    const _: () = { fn f(server: Server, credentials: Credentials, namespace: Arc<str>) -> Client { Client { server, credentials, namespace } } };
    const _: () = { fn f() { implements!(Client: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(kubeconfig: String, context: String, cluster: String, user: String, namespace: String, server: String, tls_server_name: String, certificate_authority: String, insecure_skip_tls_verify: bool, client_certificate: String, client_key: String, token: String, username: String, password: String, as_user: String, as_uid: String, as_groups: Vec<String>, request_timeout: String, is_kubectl: bool) -> Overrides { Overrides { kubeconfig, context, cluster, user, namespace, server, tls_server_name, certificate_authority, insecure_skip_tls_verify, client_certificate, client_key, token, username, password, as_user, as_uid, as_groups, request_timeout, is_kubectl } } };
    const _: () = { fn f() { implements!(Overrides: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(it: ConfigError) { match it { ConfigError::Unreadable { .. } | ConfigError::Invalid { .. } | ConfigError::NoCredentials | ConfigError::NotModelled { .. } | ConfigError::Other { .. } => () } } };
    const _: () = { fn f(a0: Vec<String>) -> ConfigError { ConfigError::Unreadable(a0) } };
    const _: () = { fn f(a0: Vec<String>) -> ConfigError { ConfigError::Invalid(a0) } };
    const _: () = { fn f(a0: String) -> ConfigError { ConfigError::NotModelled(a0) } };
    const _: () = { fn f(a0: String) -> ConfigError { ConfigError::Other(a0) } };
    const _: () = { fn f() { implements!(ConfigError: Send + Sync + Clone + Debug + PartialEq + Eq + Display) } };
    const _: () = { fn f(it: FileError) { match it { FileError::NotFound | FileError::IsDirectory | FileError::Other { .. } => () } } };
    const _: () = { fn f(a0: String) -> FileError { FileError::Other(a0) } };
    const _: () = { fn f() { implements!(FileError: Send + Sync + Clone + Debug + PartialEq + Eq + Display) } };
    const _: () = { fn f<'this, This: Host>(a0: &'this This) -> String { <This as Host>::folder(a0) } };
    const _: () = { fn f<'this, This: Host>(a0: &'this This, a1: &str) -> Option<String> { <This as Host>::variable(a0, a1) } };
    const _: () = { fn f<'this, This: Host>(a0: &'this mut This, a1: &str) -> Result<Arc<Vec<u8>>, FileError> { <This as Host>::read(a0, a1) } };
    const _: () = { fn f<'this, This: Host>(a0: &'this mut This, a1: &str) -> Result<(), FileError> { <This as Host>::check_writable(a0, a1) } };
    const _: () = { fn f(_: &dyn Host) {  } };
    const _: () = { struct Own<T>(T); impl<This: Host> Host for Own<This> { fn folder(self: &Self) -> String { loop {} } fn variable(self: &Self, _: &str) -> Option<String> { loop {} } fn read(self: &mut Self, _: &str) -> Result<Arc<Vec<u8>>, FileError> { loop {} } fn check_writable(self: &mut Self, _: &str) -> Result<(), FileError> { loop {} } } };
    const _: () = { fn f(certificate: Arc<Vec<u8>>, key: Arc<Vec<u8>>) -> KeyPair { KeyPair { certificate, key } } };
    const _: () = { fn f() { implements!(KeyPair: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(url: Url, trust: Trust, name: String, key_pair: Option<KeyPair>, timeout: Option<SimDuration>) -> Server { Server { url, trust, name, key_pair, timeout } } };
    const _: () = { fn f() { implements!(Server: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: Trust) { match it { Trust::System | Trust::Authorities { .. } | Trust::Anyone => () } } };
    const _: () = { fn f(a0: Arc<Vec<u8>>) -> Trust { Trust::Authorities(a0) } };
    const _: () = { fn f() { implements!(Trust: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(text: Arc<str>, is_tls: bool, authority: String, host: String, port: u16, prefix: String) -> Url { Url { text, is_tls, authority, host, port, prefix } } };
    const _: () = { fn f() { implements!(Url: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f<'a>(it: *mut Identify<'a>) -> *mut (dyn FnMut(&str, &KeyPair) -> Option<Arc<User>> + 'a) { it } };
    const _: () = { fn f<'a>(server: &'a str, authority: &'a [u8], issue: &'a dyn Fn(&User) -> KeyPair) -> Issuer<'a> { Issuer { server, authority, issue } } };
    const _: &str = podlab::kubectl::kubeconfig::CLUSTER;
    const _: &str = podlab::kubectl::kubeconfig::ADMIN;
    const _: () = { fn f(a0: &mut dyn Host, a1: &str, a2: &mut Identify<'_>) -> Option<Kubeconfig> { Kubeconfig::of_file(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Kubeconfig, a1: &Issuer<'_>) -> String { Kubeconfig::to_text(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Kubeconfig, a1: &str, a2: &Issuer<'_>) -> String { Kubeconfig::to_text_for(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Kubeconfig, a1: &Kubeconfig, a2: &[u8]) -> Option<String> { Kubeconfig::update_text(a0, a1, a2) } };
    const _: () = { fn f(a0: &str) -> Kubeconfig { Kubeconfig::admin(a0) } };
    const _: () = { fn f(a0: &str, a1: &str) -> Kubeconfig { Kubeconfig::admin_in(a0, a1) } };
    const _: () = { fn f(a0: Kubeconfig, a1: &str) -> Kubeconfig { Kubeconfig::with_context_named(a0, a1) } };
    const _: () = { fn f(a0: &mut dyn Host, a1: &Overrides) -> Kubeconfig { Kubeconfig::load(a0, a1) } };
    const _: () = { fn f(a0: &mut dyn Host, a1: &str) -> Kubeconfig { Kubeconfig::load_for(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Kubeconfig) -> Option<Result<&'this Client, &'this ConfigError>> { Kubeconfig::client(a0) } };
    const _: () = { fn f<'this>(a0: &'this Kubeconfig) -> &'this [(String, String)] { Kubeconfig::changed_files(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Kubeconfig, a1: &str, a2: AuthInfo, a3: &str) { Kubeconfig::add(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut Kubeconfig, a1: &str) { Kubeconfig::set_namespace(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Kubeconfig) -> &'this str { Kubeconfig::current_name(a0) } };
    const _: () = { fn f<'this>(a0: &'this Kubeconfig) -> &'this Context { Kubeconfig::current(a0) } };
    const _: () = { fn f<'this>(a0: &'this Kubeconfig) -> &'this BTreeMap<String, Context> { Kubeconfig::contexts(a0) } };
    const _: () = { fn f<'this>(a0: &'this Kubeconfig, a1: &str) -> AuthInfo { Kubeconfig::user(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Kubeconfig) -> Credentials { Kubeconfig::credentials(a0) } };
    const _: () = { fn f() { implements!(Kubeconfig: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(user: String, namespace: Arc<str>) -> Context { Context { user, namespace } } };
    const _: () = { fn f() { implements!(Context: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(certificate: Option<Arc<User>>, token: Option<String>, username: Option<String>, password: Option<String>, act_as: Option<String>) -> AuthInfo { AuthInfo { certificate, token, username, password, act_as } } };
    const _: () = { fn f<'this>(a0: &'this AuthInfo) -> Credentials { AuthInfo::credentials(a0) } };
    const _: () = { fn f() { implements!(AuthInfo: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
}

mod kubectl__manifests {
    use podlab::kubectl::manifests::{FLAGS as _, Manifest as _, field_validation as _, has_file_flags as _, read as _};
    use podlab::apiserver::FieldValidation;
    use podlab::kubectl::Failure;
    use podlab::kubectl::Session;
    use podlab::kubectl::flags::Flags;
    use podlab::kubectl::manifests::Manifest;
    use podlab::model::Kind;
    use podlab::model::ObjectKey;
    use serde_json::Value;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(kind: Kind, namespace: Arc<str>, name: String, source: String, value: Value) -> Manifest { Manifest { kind, namespace, name, source, value } } };
    const _: () = { fn f<'this>(a0: &'this Manifest) -> ObjectKey { Manifest::key(a0) } };
    const _: () = { fn f() { implements!(Manifest: Send + Sync + Clone + Debug) } };
    const _: [&str; 3] = podlab::kubectl::manifests::FLAGS;
    const _: () = { fn f(a0: &Flags) -> bool { podlab::kubectl::manifests::has_file_flags(a0) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(Arc<[Manifest]>, Vec<Failure>), Failure> { podlab::kubectl::manifests::read(a0, a1) } };
    const _: () = { fn f(a0: &Flags) -> Result<FieldValidation, Failure> { podlab::kubectl::manifests::field_validation(a0) } };
}

mod kubectl__output {
    use podlab::kubectl::output::{DryRun as _, Format as _, kind_of as _, print as _, print_changed as _, print_columns_without_headers as _};
    use podlab::kubectl::Failure;
    use podlab::kubectl::Session;
    use podlab::kubectl::flags::Flags;
    use podlab::kubectl::go_template::GoTemplate;
    use podlab::kubectl::output::DryRun;
    use podlab::kubectl::output::Format;
    use podlab::model::Kind;
    use podlab::model::jsonpath::Template;
    use podlab::model::jsonpath::custom_columns::CustomColumns;
    use serde_json::Value;
    use std::fmt::Debug;
    const _: () = { fn f(it: Format) { match it { Format::Human | Format::Wide | Format::Yaml | Format::Json | Format::Name | Format::JsonPath { .. } | Format::JsonPathAsJson { .. } | Format::CustomColumns { .. } | Format::GoTemplate { .. } => () } } };
    const _: () = { fn f(a0: Template) -> Format { Format::JsonPath(a0) } };
    const _: () = { fn f(a0: Template) -> Format { Format::JsonPathAsJson(a0) } };
    const _: () = { fn f(a0: CustomColumns) -> Format { Format::CustomColumns(a0) } };
    const _: () = { fn f(a0: GoTemplate) -> Format { Format::GoTemplate(a0) } };
    const _: () = { fn f(a0: &Flags) -> Result<Format, Failure> { Format::from_flags(a0) } };
    const _: () = { fn f<'this>(a0: &'this Format) -> bool { Format::is_human(a0) } };
    const _: () = { fn f() { implements!(Format: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(it: DryRun) { match it { DryRun::None | DryRun::Client | DryRun::Server => () } } };
    const _: () = { fn f(a0: &Flags) -> Result<DryRun, Failure> { DryRun::from_flags(a0) } };
    const _: () = { fn f(a0: DryRun) -> &'static str { DryRun::suffix(a0) } };
    const _: () = { fn f() { implements!(DryRun: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Format, a2: Kind, a3: &Value, a4: &str, a5: DryRun) -> Result<(), Failure> { podlab::kubectl::output::print_changed(a0, a1, a2, a3, a4, a5) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Format, a2: Kind, a3: &Value) -> Result<(), Failure> { podlab::kubectl::output::print(a0, a1, a2, a3) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &CustomColumns, a2: &[Value]) -> Result<(), Failure> { podlab::kubectl::output::print_columns_without_headers(a0, a1, a2) } };
    const _: () = { fn f(a0: &Value) -> Option<Kind> { podlab::kubectl::output::kind_of(a0) } };
}

mod kubectl__resources {
    use podlab::kubectl::resources::{FetchResult as _, FetchedObject as _, Selection as _, builtin_kind as _, fetch as _, fetch_once as _, list as _, list_namespace as _, resolve_kind as _, select as _};
    use podlab::apiserver::List;
    use podlab::kubectl::Failure;
    use podlab::kubectl::Session;
    use podlab::kubectl::flags::Flags;
    use podlab::kubectl::manifests::Manifest;
    use podlab::kubectl::resources::FetchResult;
    use podlab::kubectl::resources::FetchedObject;
    use podlab::kubectl::resources::Selection;
    use podlab::model::Kind;
    use podlab::model::Object;
    use podlab::model::ObjectKey;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(it: Selection) { match it { Selection::Named { .. } | Selection::Kinds { .. } | Selection::Files { .. } => () } } };
    const _: () = { fn f(a0: Vec<ObjectKey>, a1: bool) -> Selection { Selection::Named(a0, a1) } };
    const _: () = { fn f(a0: Vec<Kind>) -> Selection { Selection::Kinds(a0) } };
    const _: () = { fn f(a0: Arc<[Manifest]>, a1: Vec<Failure>) -> Selection { Selection::Files(a0, a1) } };
    const _: () = { fn f() { implements!(Selection: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(object: Object, source: String) -> FetchedObject { FetchedObject { object, source } } };
    const _: () = { fn f() { implements!(FetchedObject: Send + Sync + Clone + Debug + From<Object>) } };
    const _: () = { fn f(items: Vec<FetchedObject>, failures: Vec<Failure>, kinds: Vec<Kind>, revision: u64, is_single: bool) -> FetchResult { FetchResult { items, failures, kinds, revision, is_single } } };
    const _: () = { fn f() { implements!(FetchResult: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(a0: &str) -> Result<Kind, Failure> { podlab::kubectl::resources::builtin_kind(a0) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &str) -> Result<Kind, Failure> { podlab::kubectl::resources::resolve_kind(a0, a1) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags, a2: &[String], a3: bool) -> Result<Selection, Failure> { podlab::kubectl::resources::select(a0, a1, a2, a3) } };
    const _: () = { fn f(a0: &Session<'_>, a1: &Flags, a2: Kind) -> Arc<str> { podlab::kubectl::resources::list_namespace(a0, a1, a2) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags, a2: &Selection) -> Result<Arc<FetchResult>, Failure> { podlab::kubectl::resources::fetch_once(a0, a1, a2) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags, a2: Selection) -> Result<FetchResult, Failure> { podlab::kubectl::resources::fetch(a0, a1, a2) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags, a2: Kind) -> Result<List, Failure> { podlab::kubectl::resources::list(a0, a1, a2) } };
}

mod kubectl__session {
    use podlab::kubectl::session::{Session as _, into_object as _};
    use podlab::apiserver::Response;
    use podlab::kubectl::Failure;
    use podlab::model::Object;
    const _: () = { fn f(a0: Response) -> Result<Object, Failure> { podlab::kubectl::session::into_object(a0) } };
}

mod kubectl__ssh {
    use podlab::kubectl::ssh::{Location as _, SshRequest as _, is_ssh as _};
    use podlab::kubectl::ssh::Location;
    use podlab::kubectl::ssh::SshRequest;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(it: SshRequest) { match it { SshRequest::Run { .. } | SshRequest::Copy { .. } | SshRequest::Dcim { .. } => () } } };
    const _: () = { fn f(host: String, command: Option<String>, stdin: Option<Arc<str>>, has_terminal: bool) -> SshRequest { SshRequest::Run { host, command, stdin, has_terminal } } };
    const _: () = { fn f(from: Location, to: Location, text: Option<Arc<str>>) -> SshRequest { SshRequest::Copy { from, to, text } } };
    const _: () = { fn f(a0: Vec<String>) -> SshRequest { SshRequest::Dcim(a0) } };
    const _: () = { fn f() { implements!(SshRequest: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(host: Option<String>, path: String) -> Location { Location { host, path } } };
    const _: () = { fn f() { implements!(Location: Send + Sync + Clone + Debug) } };
}

mod kubectl__system {
    use podlab::kubectl::system::{Answer as _, Destination as _, INPUT_BYTES as _, JoinedInput as _, Member as _, SystemCall as _, Tunnel as _, TunnelError as _};
    use podlab::apiserver::Credentials;
    use podlab::apiserver::Status;
    use podlab::kubectl::system::Answer;
    use podlab::kubectl::system::Destination;
    use podlab::kubectl::system::JoinedInput;
    use podlab::kubectl::system::Member;
    use podlab::kubectl::system::SystemCall;
    use podlab::kubectl::system::Tunnel;
    use podlab::kubectl::system::TunnelError;
    use podlab::machine::HttpRequest;
    use podlab::machine::HttpResponse;
    use podlab::machine::SocketId;
    use podlab::machine::fs::Errno;
    use podlab::model::ObjectKey;
    use podlab::model::ustar::Header;
    use podlab::wire::path::ResourcePath;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: usize = podlab::kubectl::system::INPUT_BYTES;
    const _: () = { fn f(it: SystemCall) { match it { SystemCall::Variable { .. } | SystemCall::ProcessId | SystemCall::ReadLine | SystemCall::ReadFile { .. } | SystemCall::ListFolder { .. } | SystemCall::ReadTree { .. } | SystemCall::WriteFile { .. } | SystemCall::WriteTemporary { .. } | SystemCall::MakeFolders { .. } | SystemCall::RemoveFile { .. } | SystemCall::Run { .. } | SystemCall::Fetch { .. } | SystemCall::Join { .. } | SystemCall::Listen { .. } | SystemCall::Respond { .. } | SystemCall::Tunnel { .. } => () } } };
    const _: () = { fn f(a0: &'static str) -> SystemCall { SystemCall::Variable(a0) } };
    const _: () = { fn f(a0: String) -> SystemCall { SystemCall::ReadFile(a0) } };
    const _: () = { fn f(a0: String) -> SystemCall { SystemCall::ListFolder(a0) } };
    const _: () = { fn f(a0: String) -> SystemCall { SystemCall::ReadTree(a0) } };
    const _: () = { fn f(path: String, bytes: Arc<[u8]>) -> SystemCall { SystemCall::WriteFile { path, bytes } } };
    const _: () = { fn f(pattern: String, bytes: Arc<[u8]>) -> SystemCall { SystemCall::WriteTemporary { pattern, bytes } } };
    const _: () = { fn f(a0: String) -> SystemCall { SystemCall::MakeFolders(a0) } };
    const _: () = { fn f(a0: String) -> SystemCall { SystemCall::RemoveFile(a0) } };
    const _: () = { fn f(a0: Vec<String>) -> SystemCall { SystemCall::Run(a0) } };
    const _: () = { fn f(a0: String) -> SystemCall { SystemCall::Fetch(a0) } };
    const _: () = { fn f(request: u64, input: JoinedInput) -> SystemCall { SystemCall::Join { request, input } } };
    const _: () = { fn f(port: u16, is_loopback: bool) -> SystemCall { SystemCall::Listen { port, is_loopback } } };
    const _: () = { fn f(socket: SocketId, response: Option<HttpResponse>) -> SystemCall { SystemCall::Respond { socket, response } } };
    const _: () = { fn f(a0: Box<Tunnel>) -> SystemCall { SystemCall::Tunnel(a0) } };
    const _: () = { fn f() { implements!(SystemCall: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(it: JoinedInput) { match it { JoinedInput::Nothing | JoinedInput::StandardInput | JoinedInput::Terminal | JoinedInput::Bytes { .. } => () } } };
    const _: () = { fn f(a0: Arc<[u8]>) -> JoinedInput { JoinedInput::Bytes(a0) } };
    const _: () = { fn f() { implements!(JoinedInput: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(destination: Destination, request: HttpRequest) -> Tunnel { Tunnel { destination, request } } };
    const _: () = { fn f() { implements!(Tunnel: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(it: Destination) { match it { Destination::Pod { .. } | Destination::Proxy { .. } => () } } };
    const _: () = { fn f(key: ObjectKey, uid: String) -> Destination { Destination::Pod { key, uid } } };
    const _: () = { fn f(credentials: Credentials, path: ResourcePath) -> Destination { Destination::Proxy { credentials, path } } };
    const _: () = { fn f() { implements!(Destination: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(it: Answer) { match it { Answer::Done | Answer::Failed { .. } | Answer::Text { .. } | Answer::Number { .. } | Answer::Bytes { .. } | Answer::Members { .. } | Answer::Request { .. } | Answer::Response { .. } | Answer::Unreachable { .. } | Answer::TunnelFailed { .. } => () } } };
    const _: () = { fn f(a0: Errno) -> Answer { Answer::Failed(a0) } };
    const _: () = { fn f(a0: String) -> Answer { Answer::Text(a0) } };
    const _: () = { fn f(a0: i32) -> Answer { Answer::Number(a0) } };
    const _: () = { fn f(a0: Arc<[u8]>) -> Answer { Answer::Bytes(a0) } };
    const _: () = { fn f(a0: Arc<[Member]>) -> Answer { Answer::Members(a0) } };
    const _: () = { fn f(a0: SocketId, a1: Box<HttpRequest>) -> Answer { Answer::Request(a0, a1) } };
    const _: () = { fn f(a0: HttpResponse) -> Answer { Answer::Response(a0) } };
    const _: () = { fn f(a0: String) -> Answer { Answer::Unreachable(a0) } };
    const _: () = { fn f(a0: TunnelError) -> Answer { Answer::TunnelFailed(a0) } };
    const _: () = { fn f() { implements!(Answer: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(header: Header, bytes: Arc<Vec<u8>>) -> Member { Member { header, bytes } } };
    const _: () = { fn f() { implements!(Member: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(it: TunnelError) { match it { TunnelError::Rejected { .. } | TunnelError::Runtime { .. } | TunnelError::Closed | TunnelError::Lost => () } } };
    const _: () = { fn f(a0: Box<Status>) -> TunnelError { TunnelError::Rejected(a0) } };
    const _: () = { fn f(a0: String) -> TunnelError { TunnelError::Runtime(a0) } };
    const _: () = { fn f() { implements!(TunnelError: Send + Sync + Clone + Debug) } };
}

mod kubectl__verbs {
    use podlab::kubectl::verbs::{api_resources as _, apply as _, attach as _, auth as _, autoscale as _, change as _, cluster as _, config as _, containers as _, cordon as _, cp as _, create as _, debug as _, delete as _, describe as _, diff as _, drain as _, edit as _, events as _, exec as _, explain as _, expose as _, get as _, get_raw as _, label as _, last_applied as _, logs as _, patch as _, port_forward as _, replace as _, rolling_update as _, rollout as _, run as _, scale as _, server_side_apply as _, set as _, sorting as _, taint as _, target_pods as _, top as _, wait as _};
}

mod kubectl__verbs__api_resources {
    use podlab::kubectl::verbs::api_resources::{FLAGS as _, VERSION_FLAGS as _, resources as _, versions as _};
    use podlab::kubectl::Failure;
    use podlab::kubectl::Session;
    use podlab::kubectl::flags::Flags;
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::api_resources::resources(a0, a1) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::api_resources::versions(a0, a1) } };
    const _: &[&str] = podlab::kubectl::verbs::api_resources::FLAGS;
    const _: &[&str] = podlab::kubectl::verbs::api_resources::VERSION_FLAGS;
}

mod kubectl__verbs__apply {
    use podlab::kubectl::verbs::apply::{FLAGS as _, LAST_APPLIED as _, run as _, server_dry_run as _, with_last_applied as _};
    use podlab::apiserver::FieldValidation;
    use podlab::kubectl::Failure;
    use podlab::kubectl::Session;
    use podlab::kubectl::flags::Flags;
    use podlab::kubectl::manifests::Manifest;
    use serde_json::Value;
    const _: &str = podlab::kubectl::verbs::apply::LAST_APPLIED;
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Manifest, a2: FieldValidation, a3: Option<&str>) -> Result<Value, Failure> { podlab::kubectl::verbs::apply::server_dry_run(a0, a1, a2, a3) } };
    const _: () = { fn f(a0: &Value) -> Value { podlab::kubectl::verbs::apply::with_last_applied(a0) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::apply::run(a0, a1) } };
    const _: &[&str] = podlab::kubectl::verbs::apply::FLAGS;
}

mod kubectl__verbs__attach {
    use podlab::kubectl::verbs::attach::{FLAGS as _, run as _};
    use podlab::kubectl::Failure;
    use podlab::kubectl::Session;
    use podlab::kubectl::flags::Flags;
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::attach::run(a0, a1) } };
    const _: &[&str] = podlab::kubectl::verbs::attach::FLAGS;
}

mod kubectl__verbs__auth {
    use podlab::kubectl::verbs::auth::{CAN_I_FLAGS as _, WHOAMI_FLAGS as _, can_i as _, whoami as _};
    use podlab::kubectl::Failure;
    use podlab::kubectl::Session;
    use podlab::kubectl::flags::Flags;
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::auth::can_i(a0, a1) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::auth::whoami(a0, a1) } };
    const _: &[&str] = podlab::kubectl::verbs::auth::CAN_I_FLAGS;
    const _: &[&str] = podlab::kubectl::verbs::auth::WHOAMI_FLAGS;
}

mod kubectl__verbs__autoscale {
    use podlab::kubectl::verbs::autoscale::{FLAGS as _, run as _};
    use podlab::kubectl::Failure;
    use podlab::kubectl::Session;
    use podlab::kubectl::flags::Flags;
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::autoscale::run(a0, a1) } };
    const _: &[&str] = podlab::kubectl::verbs::autoscale::FLAGS;
}

mod kubectl__verbs__change {
    use podlab::kubectl::verbs::change::{fetch_targets as _, no_pod_spec_error as _, no_resources_error as _, patch_each as _, pod_spec as _, send_diff as _, send_diff_to as _, send_patch as _, send_patch_to as _, split_resources_and_pairs as _, subresource as _};
    use podlab::apiserver::PatchType;
    use podlab::apiserver::Subresource;
    use podlab::kubectl::Failure;
    use podlab::kubectl::Session;
    use podlab::kubectl::flags::Flags;
    use podlab::kubectl::output::DryRun;
    use podlab::kubectl::resources::FetchResult;
    use podlab::model::Object;
    use podlab::model::ObjectKey;
    use serde_json::Value;
    use std::sync::Arc;
    const _: () = { fn f(a0: &Value) -> Failure { podlab::kubectl::verbs::change::no_pod_spec_error(a0) } };
    const _: () = { fn f() -> Failure { podlab::kubectl::verbs::change::no_resources_error() } };
    const _: () = { fn f(a0: &mut Value) -> Option<&mut Value> { podlab::kubectl::verbs::change::pod_spec(a0) } };
    const _: () = { fn f<'a>(a0: &'a [String], a1: &str) -> Result<(&'a [String], &'a [String]), Failure> { podlab::kubectl::verbs::change::split_resources_and_pairs(a0, a1) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags, a2: &[String]) -> Result<Arc<FetchResult>, Failure> { podlab::kubectl::verbs::change::fetch_targets(a0, a1, a2) } };
    const _: () = { fn f(a0: &Flags) -> Result<Subresource, Failure> { podlab::kubectl::verbs::change::subresource(a0) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Object, a2: &Value, a3: DryRun) -> Result<Option<Value>, Failure> { podlab::kubectl::verbs::change::send_diff(a0, a1, a2, a3) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Object, a2: Subresource, a3: &Value, a4: DryRun) -> Result<Option<Value>, Failure> { podlab::kubectl::verbs::change::send_diff_to(a0, a1, a2, a3, a4) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &ObjectKey, a2: PatchType, a3: Value, a4: DryRun) -> Result<Value, Failure> { podlab::kubectl::verbs::change::send_patch(a0, a1, a2, a3, a4) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &ObjectKey, a2: Subresource, a3: PatchType, a4: Value, a5: DryRun) -> Result<Value, Failure> { podlab::kubectl::verbs::change::send_patch_to(a0, a1, a2, a3, a4, a5) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags, a2: &FetchResult, a3: &str, a4: impl Fn(&mut Value) -> Result<(), Failure>) -> Result<(), Failure> { podlab::kubectl::verbs::change::patch_each(a0, a1, a2, a3, a4) } };
}

mod kubectl__verbs__cluster {
    use podlab::kubectl::verbs::cluster::{INFO_FLAGS as _, VERSION_FLAGS as _, info as _, version as _};
    use podlab::kubectl::Failure;
    use podlab::kubectl::Session;
    use podlab::kubectl::flags::Flags;
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::cluster::info(a0, a1) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::cluster::version(a0, a1) } };
    const _: &[&str] = podlab::kubectl::verbs::cluster::INFO_FLAGS;
    const _: &[&str] = podlab::kubectl::verbs::cluster::VERSION_FLAGS;
}

mod kubectl__verbs__config {
    use podlab::kubectl::verbs::config::{FLAGS as _, SET_CONTEXT_FLAGS as _, SET_CREDENTIALS_FLAGS as _, current_context as _, get_clusters as _, get_contexts as _, get_users as _, set as _, set_context as _, set_credentials as _, unset as _, use_context as _, view as _};
    use podlab::kubectl::Failure;
    use podlab::kubectl::Session;
    use podlab::kubectl::flags::Flags;
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::config::current_context(a0, a1) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::config::get_clusters(a0, a1) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::config::get_contexts(a0, a1) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::config::get_users(a0, a1) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::config::set(a0, a1) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::config::set_context(a0, a1) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::config::set_credentials(a0, a1) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::config::unset(a0, a1) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::config::use_context(a0, a1) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::config::view(a0, a1) } };
    const _: &[&str] = podlab::kubectl::verbs::config::FLAGS;
    const _: &[&str] = podlab::kubectl::verbs::config::SET_CONTEXT_FLAGS;
    const _: &[&str] = podlab::kubectl::verbs::config::SET_CREDENTIALS_FLAGS;
}

mod kubectl__verbs__containers {
    use podlab::kubectl::verbs::containers::{choose as _, has_tty as _, in_log_order as _};
    use podlab::kubectl::Failure;
    use podlab::kubectl::Session;
    use podlab::model::Pod;
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Pod, a2: Option<&str>, a3: bool) -> Result<String, Failure> { podlab::kubectl::verbs::containers::choose(a0, a1, a2, a3) } };
    const _: () = { fn f(a0: &Pod, a1: &str) -> bool { podlab::kubectl::verbs::containers::has_tty(a0, a1) } };
    const _: () = { fn f(a0: &Pod) -> Vec<String> { podlab::kubectl::verbs::containers::in_log_order(a0) } };
}

mod kubectl__verbs__cordon {
    use podlab::kubectl::verbs::cordon::{FLAGS as _, cordon as _, fetch_nodes as _, set_unschedulable as _, uncordon as _};
    use podlab::kubectl::Failure;
    use podlab::kubectl::Session;
    use podlab::kubectl::flags::Flags;
    use podlab::model::Object;
    use std::sync::Arc;
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::cordon::cordon(a0, a1) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::cordon::uncordon(a0, a1) } };
    const _: &[&str] = podlab::kubectl::verbs::cordon::FLAGS;
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags, a2: &str) -> Result<Arc<[Object]>, Failure> { podlab::kubectl::verbs::cordon::fetch_nodes(a0, a1, a2) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags, a2: &[Object], a3: bool) -> Result<(), Failure> { podlab::kubectl::verbs::cordon::set_unschedulable(a0, a1, a2, a3) } };
}

mod kubectl__verbs__cp {
    use podlab::kubectl::verbs::cp::{FLAGS as _, run as _};
    use podlab::kubectl::Failure;
    use podlab::kubectl::Session;
    use podlab::kubectl::flags::Flags;
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::cp::run(a0, a1) } };
    const _: &[&str] = podlab::kubectl::verbs::cp::FLAGS;
}

mod kubectl__verbs__create {
    use podlab::kubectl::verbs::create::{BINDING_FLAGS as _, BUDGET_FLAGS as _, CLUSTER_ROLE_FLAGS as _, CRON_JOB_FLAGS as _, DATA_FLAGS as _, DEPLOYMENT_FLAGS as _, DOCKER_FLAGS as _, FLAGS as _, INGRESS_FLAGS as _, JOB_FLAGS as _, NAMED_FLAGS as _, PRIORITY_CLASS_FLAGS as _, QUOTA_FLAGS as _, ROLE_FLAGS as _, SERVICE_FLAGS as _, TLS_FLAGS as _, TOKEN_FLAGS as _, budget as _, cluster_ip as _, cluster_role as _, cluster_role_binding as _, config_map as _, create_object as _, cron_job as _, deployment as _, docker_registry as _, external_name as _, generic as _, ingress as _, job as _, load_balancer as _, namespace as _, node_port as _, parse_resource_list as _, priority_class as _, quota as _, role as _, role_binding as _, run as _, service_account as _, submit as _, submit_as as _, tls as _, token as _};
    use podlab::kubectl::Failure;
    use podlab::kubectl::Session;
    use podlab::kubectl::flags::Flags;
    use podlab::model::Kind;
    use serde_json::Map;
    use serde_json::Value;
    const _: () = { fn f(a0: &str) -> Result<Map<String, Value>, Failure> { podlab::kubectl::verbs::create::parse_resource_list(a0) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::create::run(a0, a1) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::create::config_map(a0, a1) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::create::deployment(a0, a1) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::create::namespace(a0, a1) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::create::priority_class(a0, a1) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::create::job(a0, a1) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::create::cron_job(a0, a1) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::create::role(a0, a1) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::create::cluster_role(a0, a1) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::create::role_binding(a0, a1) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::create::cluster_role_binding(a0, a1) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::create::ingress(a0, a1) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::create::budget(a0, a1) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::create::quota(a0, a1) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::create::docker_registry(a0, a1) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::create::generic(a0, a1) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::create::tls(a0, a1) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::create::cluster_ip(a0, a1) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::create::external_name(a0, a1) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::create::load_balancer(a0, a1) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::create::node_port(a0, a1) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::create::service_account(a0, a1) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::create::token(a0, a1) } };
    const _: &[&str] = podlab::kubectl::verbs::create::DATA_FLAGS;
    const _: &[&str] = podlab::kubectl::verbs::create::DEPLOYMENT_FLAGS;
    const _: &[&str] = podlab::kubectl::verbs::create::INGRESS_FLAGS;
    const _: &[&str] = podlab::kubectl::verbs::create::CRON_JOB_FLAGS;
    const _: &[&str] = podlab::kubectl::verbs::create::JOB_FLAGS;
    const _: &[&str] = podlab::kubectl::verbs::create::FLAGS;
    const _: &[&str] = podlab::kubectl::verbs::create::NAMED_FLAGS;
    const _: &[&str] = podlab::kubectl::verbs::create::BUDGET_FLAGS;
    const _: &[&str] = podlab::kubectl::verbs::create::PRIORITY_CLASS_FLAGS;
    const _: &[&str] = podlab::kubectl::verbs::create::QUOTA_FLAGS;
    const _: &[&str] = podlab::kubectl::verbs::create::BINDING_FLAGS;
    const _: &[&str] = podlab::kubectl::verbs::create::CLUSTER_ROLE_FLAGS;
    const _: &[&str] = podlab::kubectl::verbs::create::ROLE_FLAGS;
    const _: &[&str] = podlab::kubectl::verbs::create::DOCKER_FLAGS;
    const _: &[&str] = podlab::kubectl::verbs::create::TLS_FLAGS;
    const _: &[&str] = podlab::kubectl::verbs::create::SERVICE_FLAGS;
    const _: &[&str] = podlab::kubectl::verbs::create::TOKEN_FLAGS;
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags, a2: Kind, a3: Value, a4: Option<&str>) -> Result<(), Failure> { podlab::kubectl::verbs::create::submit(a0, a1, a2, a3, a4) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags, a2: Kind, a3: Value, a4: Option<&str>, a5: &str) -> Result<(), Failure> { podlab::kubectl::verbs::create::submit_as(a0, a1, a2, a3, a4, a5) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags, a2: Kind, a3: Value, a4: Option<&str>) -> Result<Value, Failure> { podlab::kubectl::verbs::create::create_object(a0, a1, a2, a3, a4) } };
}

mod kubectl__verbs__debug {
    use podlab::kubectl::verbs::debug::{FLAGS as _, run as _};
    use podlab::kubectl::Failure;
    use podlab::kubectl::Session;
    use podlab::kubectl::flags::Flags;
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::debug::run(a0, a1) } };
    const _: &[&str] = podlab::kubectl::verbs::debug::FLAGS;
}

mod kubectl__verbs__delete {
    use podlab::kubectl::verbs::delete::{FLAGS as _, run as _, wait_deleted as _};
    use podlab::kubectl::Failure;
    use podlab::kubectl::Handle;
    use podlab::kubectl::Session;
    use podlab::kubectl::flags::Flags;
    use podlab::model::ObjectKey;
    const _: () = { fn f(a0: &mut Session<'_>, a1: &ObjectKey, a2: &str, a3: Option<Handle>) -> Result<(), Failure> { podlab::kubectl::verbs::delete::wait_deleted(a0, a1, a2, a3) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::delete::run(a0, a1) } };
    const _: &[&str] = podlab::kubectl::verbs::delete::FLAGS;
}

mod kubectl__verbs__describe {
    use podlab::kubectl::verbs::describe::{FLAGS as _, description as _, run as _};
    use podlab::kubectl::Failure;
    use podlab::kubectl::Session;
    use podlab::kubectl::flags::Flags;
    use podlab::model::Object;
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Object, a2: bool) -> Result<String, Failure> { podlab::kubectl::verbs::describe::description(a0, a1, a2) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::describe::run(a0, a1) } };
    const _: &[&str] = podlab::kubectl::verbs::describe::FLAGS;
}

mod kubectl__verbs__diff {
    use podlab::kubectl::verbs::diff::{FLAGS as _, run as _};
    use podlab::kubectl::Failure;
    use podlab::kubectl::Session;
    use podlab::kubectl::flags::Flags;
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::diff::run(a0, a1) } };
    const _: &[&str] = podlab::kubectl::verbs::diff::FLAGS;
}

mod kubectl__verbs__drain {
    use podlab::kubectl::verbs::drain::{FLAGS as _, run as _};
    use podlab::kubectl::Failure;
    use podlab::kubectl::Session;
    use podlab::kubectl::flags::Flags;
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::drain::run(a0, a1) } };
    const _: &[&str] = podlab::kubectl::verbs::drain::FLAGS;
}

mod kubectl__verbs__edit {
    use podlab::kubectl::verbs::edit::{FLAGS as _, run as _};
    use podlab::kubectl::Failure;
    use podlab::kubectl::Session;
    use podlab::kubectl::flags::Flags;
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::edit::run(a0, a1) } };
    const _: &[&str] = podlab::kubectl::verbs::edit::FLAGS;
}

mod kubectl__verbs__events {
    use podlab::kubectl::verbs::events::{FLAGS as _, run as _};
    use podlab::kubectl::Failure;
    use podlab::kubectl::Session;
    use podlab::kubectl::flags::Flags;
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::events::run(a0, a1) } };
    const _: &[&str] = podlab::kubectl::verbs::events::FLAGS;
}

mod kubectl__verbs__exec {
    use podlab::kubectl::verbs::exec::{FLAGS as _, run as _};
    use podlab::kubectl::Failure;
    use podlab::kubectl::Session;
    use podlab::kubectl::flags::Flags;
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::exec::run(a0, a1) } };
    const _: &[&str] = podlab::kubectl::verbs::exec::FLAGS;
}

mod kubectl__verbs__explain {
    use podlab::kubectl::verbs::explain::{FLAGS as _, run as _};
    use podlab::kubectl::Failure;
    use podlab::kubectl::Session;
    use podlab::kubectl::flags::Flags;
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::explain::run(a0, a1) } };
    const _: &[&str] = podlab::kubectl::verbs::explain::FLAGS;
}

mod kubectl__verbs__expose {
    use podlab::kubectl::verbs::expose::{FLAGS as _, run as _};
    use podlab::kubectl::Failure;
    use podlab::kubectl::Session;
    use podlab::kubectl::flags::Flags;
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::expose::run(a0, a1) } };
    const _: &[&str] = podlab::kubectl::verbs::expose::FLAGS;
}

mod kubectl__verbs__get {
    use podlab::kubectl::verbs::get::{FLAGS as _, run as _};
    use podlab::kubectl::Failure;
    use podlab::kubectl::Session;
    use podlab::kubectl::flags::Flags;
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::get::run(a0, a1) } };
    const _: &[&str] = podlab::kubectl::verbs::get::FLAGS;
}

mod kubectl__verbs__get_raw {
    use podlab::kubectl::verbs::get_raw::{not_found as _};
    use podlab::kubectl::Failure;
    const _: () = { fn f() -> Failure { podlab::kubectl::verbs::get_raw::not_found() } };
}

mod kubectl__verbs__label {
    use podlab::kubectl::verbs::label::{FLAGS as _, annotate as _, label as _};
    use podlab::kubectl::Failure;
    use podlab::kubectl::Session;
    use podlab::kubectl::flags::Flags;
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::label::label(a0, a1) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::label::annotate(a0, a1) } };
    const _: &[&str] = podlab::kubectl::verbs::label::FLAGS;
}

mod kubectl__verbs__last_applied {
    use podlab::kubectl::verbs::last_applied::{FLAGS as _, run as _};
    use podlab::kubectl::Failure;
    use podlab::kubectl::Session;
    use podlab::kubectl::flags::Flags;
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::last_applied::run(a0, a1) } };
    const _: &[&str] = podlab::kubectl::verbs::last_applied::FLAGS;
}

mod kubectl__verbs__logs {
    use podlab::kubectl::verbs::logs::{FLAGS as _, run as _};
    use podlab::kubectl::Failure;
    use podlab::kubectl::Session;
    use podlab::kubectl::flags::Flags;
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::logs::run(a0, a1) } };
    const _: &[&str] = podlab::kubectl::verbs::logs::FLAGS;
}

mod kubectl__verbs__patch {
    use podlab::kubectl::verbs::patch::{FLAGS as _, run as _};
    use podlab::kubectl::Failure;
    use podlab::kubectl::Session;
    use podlab::kubectl::flags::Flags;
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::patch::run(a0, a1) } };
    const _: &[&str] = podlab::kubectl::verbs::patch::FLAGS;
}

mod kubectl__verbs__port_forward {
    use podlab::kubectl::verbs::port_forward::{FLAGS as _, run as _};
    use podlab::kubectl::Failure;
    use podlab::kubectl::Session;
    use podlab::kubectl::flags::Flags;
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::port_forward::run(a0, a1) } };
    const _: &[&str] = podlab::kubectl::verbs::port_forward::FLAGS;
}

mod kubectl__verbs__replace {
    use podlab::kubectl::verbs::replace::{FLAGS as _, run as _};
    use podlab::kubectl::Failure;
    use podlab::kubectl::Session;
    use podlab::kubectl::flags::Flags;
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::replace::run(a0, a1) } };
    const _: &[&str] = podlab::kubectl::verbs::replace::FLAGS;
}

mod kubectl__verbs__rolling_update {
    use podlab::kubectl::verbs::rolling_update::{FLAGS as _, run as _};
    use podlab::kubectl::Failure;
    use podlab::kubectl::Session;
    use podlab::kubectl::flags::Flags;
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::rolling_update::run(a0, a1) } };
    const _: &[&str] = podlab::kubectl::verbs::rolling_update::FLAGS;
}

mod kubectl__verbs__rollout {
    use podlab::kubectl::verbs::rollout::{FLAGS as _, HISTORY_FLAGS as _, STATUS_FLAGS as _, UNDO_FLAGS as _, history as _, pause as _, restart as _, resume as _, status as _, undo as _};
    use podlab::kubectl::Failure;
    use podlab::kubectl::Session;
    use podlab::kubectl::flags::Flags;
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::rollout::history(a0, a1) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::rollout::pause(a0, a1) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::rollout::restart(a0, a1) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::rollout::resume(a0, a1) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::rollout::status(a0, a1) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::rollout::undo(a0, a1) } };
    const _: &[&str] = podlab::kubectl::verbs::rollout::HISTORY_FLAGS;
    const _: &[&str] = podlab::kubectl::verbs::rollout::FLAGS;
    const _: &[&str] = podlab::kubectl::verbs::rollout::STATUS_FLAGS;
    const _: &[&str] = podlab::kubectl::verbs::rollout::UNDO_FLAGS;
}

mod kubectl__verbs__run {
    use podlab::kubectl::verbs::run::{FLAGS as _, run as _};
    use podlab::kubectl::Failure;
    use podlab::kubectl::Session;
    use podlab::kubectl::flags::Flags;
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::run::run(a0, a1) } };
    const _: &[&str] = podlab::kubectl::verbs::run::FLAGS;
}

mod kubectl__verbs__scale {
    use podlab::kubectl::verbs::scale::{FLAGS as _, run as _};
    use podlab::kubectl::Failure;
    use podlab::kubectl::Session;
    use podlab::kubectl::flags::Flags;
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::scale::run(a0, a1) } };
    const _: &[&str] = podlab::kubectl::verbs::scale::FLAGS;
}

mod kubectl__verbs__server_side_apply {
    use podlab::kubectl::verbs::server_side_apply::{run as _, server_dry_run as _, validate_flags as _};
    use podlab::kubectl::Failure;
    use podlab::kubectl::Session;
    use podlab::kubectl::flags::Flags;
    use podlab::kubectl::manifests::Manifest;
    use podlab::model::Object;
    const _: () = { fn f(a0: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::server_side_apply::validate_flags(a0) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::server_side_apply::run(a0, a1) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags, a2: &Manifest) -> Result<Object, Failure> { podlab::kubectl::verbs::server_side_apply::server_dry_run(a0, a1, a2) } };
}

mod kubectl__verbs__set {
    use podlab::kubectl::verbs::set::{ENV_FLAGS as _, IMAGE_FLAGS as _, RESOURCES_FLAGS as _, SELECTOR_FLAGS as _, SERVICE_ACCOUNT_FLAGS as _, env as _, image as _, resources as _, selector as _, service_account as _};
    use podlab::kubectl::Failure;
    use podlab::kubectl::Session;
    use podlab::kubectl::flags::Flags;
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::set::env(a0, a1) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::set::image(a0, a1) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::set::resources(a0, a1) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::set::selector(a0, a1) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::set::service_account(a0, a1) } };
    const _: &[&str] = podlab::kubectl::verbs::set::ENV_FLAGS;
    const _: &[&str] = podlab::kubectl::verbs::set::IMAGE_FLAGS;
    const _: &[&str] = podlab::kubectl::verbs::set::RESOURCES_FLAGS;
    const _: &[&str] = podlab::kubectl::verbs::set::SELECTOR_FLAGS;
    const _: &[&str] = podlab::kubectl::verbs::set::SERVICE_ACCOUNT_FLAGS;
}

mod kubectl__verbs__sorting {
    use podlab::kubectl::verbs::sorting::{NO_FIELD as _, by_path as _, relaxed_json_path as _};
    use podlab::kubectl::Failure;
    use serde_json::Value;
    const _: &str = podlab::kubectl::verbs::sorting::NO_FIELD;
    const _: () = { fn f<T>(a0: &mut Vec<T>, a1: &str, a2: impl Fn(&T) -> Value) -> Result<(), Failure> { podlab::kubectl::verbs::sorting::by_path::<T>(a0, a1, a2) } };
    const _: () = { fn f(a0: &str) -> String { podlab::kubectl::verbs::sorting::relaxed_json_path(a0) } };
}

mod kubectl__verbs__taint {
    use podlab::kubectl::verbs::taint::{FLAGS as _, run as _};
    use podlab::kubectl::Failure;
    use podlab::kubectl::Session;
    use podlab::kubectl::flags::Flags;
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::taint::run(a0, a1) } };
    const _: &[&str] = podlab::kubectl::verbs::taint::FLAGS;
}

mod kubectl__verbs__target_pods {
    use podlab::kubectl::verbs::target_pods::{best as _, for_object as _, parse_key as _};
    use podlab::kubectl::Failure;
    use podlab::kubectl::Session;
    use podlab::model::Object;
    use podlab::model::ObjectKey;
    use podlab::model::Pod;
    use std::sync::Arc;
    const _: () = { fn f(a0: Vec<Arc<Pod>>) -> Option<Arc<Pod>> { podlab::kubectl::verbs::target_pods::best(a0) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Object, a2: &str) -> Result<Vec<Arc<Pod>>, Failure> { podlab::kubectl::verbs::target_pods::for_object(a0, a1, a2) } };
    const _: () = { fn f(a0: &Session<'_>, a1: &str) -> Result<ObjectKey, Failure> { podlab::kubectl::verbs::target_pods::parse_key(a0, a1) } };
}

mod kubectl__verbs__top {
    use podlab::kubectl::verbs::top::{NODE_FLAGS as _, POD_FLAGS as _, nodes as _, pods as _};
    use podlab::kubectl::Failure;
    use podlab::kubectl::Session;
    use podlab::kubectl::flags::Flags;
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::top::nodes(a0, a1) } };
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::top::pods(a0, a1) } };
    const _: &[&str] = podlab::kubectl::verbs::top::NODE_FLAGS;
    const _: &[&str] = podlab::kubectl::verbs::top::POD_FLAGS;
}

mod kubectl__verbs__wait {
    use podlab::kubectl::verbs::wait::{FLAGS as _, run as _};
    use podlab::kubectl::Failure;
    use podlab::kubectl::Session;
    use podlab::kubectl::flags::Flags;
    const _: () = { fn f(a0: &mut Session<'_>, a1: &Flags) -> Result<(), Failure> { podlab::kubectl::verbs::wait::run(a0, a1) } };
    const _: &[&str] = podlab::kubectl::verbs::wait::FLAGS;
}

mod kubectl__words {
    use podlab::kubectl::words::{commands as _, quoted as _, split as _};
    use podlab::kubectl::Failure;
    const _: () = { fn f(a0: &str) -> Result<Vec<String>, Failure> { podlab::kubectl::words::split(a0) } };
}

mod kubectl__workspace {
    use podlab::kubectl::workspace::{Reading as _, Workspace as _, clean as _, hold as _, join as _, named_paths as _};
    use podlab::kubectl::workspace::Reading;
    use std::fmt::Debug;
    const _: () = { fn f(a0: &str) -> String { podlab::kubectl::workspace::clean(a0) } };
    const _: () = { fn f(a0: &str, a1: &str) -> String { podlab::kubectl::workspace::join(a0, a1) } };
    const _: () = { fn f(it: Reading) { match it { Reading::Manifests { .. } | Reading::Files { .. } | Reading::Kustomization => () } } };
    const _: () = { fn f(is_recursive: bool) -> Reading { Reading::Manifests { is_recursive } } };
    const _: () = { fn f(is_recursive: bool) -> Reading { Reading::Files { is_recursive } } };
    const _: () = { fn f(a0: Reading) -> bool { Reading::is_recursive(a0) } };
    const _: () = { fn f(a0: Reading, a1: &str, a2: &str) -> Vec<(String, Reading)> { Reading::paths_in(a0, a1, a2) } };
    const _: () = { fn f(a0: Reading, a1: &str) -> bool { Reading::includes(a0, a1) } };
    const _: () = { fn f() { implements!(Reading: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord) } };
    const _: () = { fn f(a0: &str) -> Vec<(String, Reading)> { podlab::kubectl::workspace::named_paths(a0) } };
}
