// Written by generate.py.

mod class_server {
    use podlab::class_server::{client as _, database as _, now as _, pages as _, replica as _, results as _, secret as _, server as _, tls as _};
    const _: () = { fn f() -> u64 { podlab::class_server::now() } };
}

mod class_server__client {
    use podlab::class_server::client::{Address as _, Client as _, DEFAULT_PORT as _};
    use podlab::class_server::client::Address;
    use podlab::class_server::client::Client;
    use podlab::class_server::tls::Trust;
    use podlab::classroom::connection::Transport;
    use std::fmt::Debug;
    use std::fmt::Display;
    use tokio::runtime::Handle;
    const _: u16 = podlab::class_server::client::DEFAULT_PORT;
    const _: () = { fn f(a0: &str) -> anyhow::Result<Address> { Address::parse(a0) } };
    const _: () = { fn f<'this>(a0: &'this Address) -> &'this str { Address::host(a0) } };
    const _: () = { fn f<'this>(a0: &'this Address) -> Option<&'this str> { Address::teacher_secret(a0) } };
    const _: () = { async fn f(a0: Address) -> Address { Address::located(a0).await } };
    const _: () = { async fn f<'this>(a0: &'this Address) -> anyhow::Result<Option<String>> { Address::unknown_fingerprint(a0).await } };
    const _: () = { fn f() { implements!(Address: Send + Sync + Clone + Debug + Display) } };
    const _: () = { fn f(a0: Address, a1: Trust) -> anyhow::Result<Client> { Client::new(a0, a1) } };
    const _: () = { async fn f<'this>(a0: &'this Client, a1: &str, a2: &str, a3: Option<String>) -> anyhow::Result<(u16, String)> { Client::request(a0, a1, a2, a3).await } };
    const _: () = { async fn f<'this>(a0: &'this Client, a1: &str, a2: &str, a3: Option<String>) -> anyhow::Result<String> { Client::expect(a0, a1, a2, a3).await } };
    const _: () = { async fn f<'this>(a0: &'this Client, a1: &str, a2: &str) -> anyhow::Result<String> { Client::join(a0, a1, a2).await } };
    const _: () = { fn f(a0: Client, a1: Handle) -> Box<dyn Transport> { Client::into_transport(a0, a1) } };
    const _: () = { fn f() { implements!(Client: Send + Sync + Clone) } };
}

mod class_server__database {
    use podlab::class_server::database::{Location as _, Target as _};
    use podlab::class_server::database::Location;
    use podlab::class_server::database::Target;
    use std::path::PathBuf;
    use tokio_postgres::Config;
    const _: () = { fn f(it: Location) { match it { Location::File { .. } | Location::Postgres { .. } => () } } };
    const _: () = { fn f(a0: PathBuf) -> Location { Location::File(a0) } };
    const _: () = { fn f(a0: Box<Config>) -> Location { Location::Postgres(a0) } };
    const _: () = { fn f(a0: &str) -> anyhow::Result<Location> { Location::parse(a0) } };
    const _: () = { fn f() { implements!(Location: Send + Sync) } };
    const _: () = { fn f() { implements!(Target: From<Location>) } };
    const _: () = { fn f(a0: &str, a1: impl Fn(&str) -> Option<String>) -> anyhow::Result<Target> { Target::parse(a0, a1) } };
    const _: () = { fn f() { implements!(Target: Send + Sync + From<Location>) } };
}

mod class_server__pages {
    use podlab::class_server::pages::{qr_text as _, results as _};
    use podlab::scenario::Language;
    use podlab::session::grade::Grade;
    const _: () = { fn f(a0: &str, a1: &str) -> String { podlab::class_server::pages::qr_text(a0, a1) } };
    const _: () = { fn f(a0: &[Grade], a1: Language) -> String { podlab::class_server::pages::results(a0, a1) } };
}

mod class_server__replica {
    use podlab::class_server::replica::{LogWriter as _, Replica as _};
    use anyhow::Error;
    use podlab::class_server::database::Target;
    use podlab::class_server::replica::LogWriter;
    use podlab::class_server::replica::Replica;
    use podlab::classroom::class::Class;
    use podlab::classroom::programme::Change;
    use std::sync::Arc;
    use std::sync::MutexGuard;
    const _: () = { async fn f<'this>(a0: &'this mut LogWriter, a1: Vec<Change>) -> anyhow::Result<()> { LogWriter::change(a0, a1).await } };
    const _: () = { async fn f(a0: LogWriter, a1: impl FnMut(&Error)) -> anyhow::Result<()> { LogWriter::run(a0, a1).await } };
    const _: () = { fn f() { implements!(LogWriter: Send) } };
    const _: () = { async fn f(a0: impl Into<Target>, a1: &str, a2: Class) -> anyhow::Result<(Arc<Replica>, LogWriter)> { Replica::open(a0, a1, a2).await } };
    const _: () = { fn f<'this>(a0: &'this Replica) -> MutexGuard<'this, Class> { Replica::class(a0) } };
    const _: () = { fn f() { implements!(Replica: Send + Sync) } };
}

mod class_server__results {
    use podlab::class_server::results::{Grader as _, file_name as _};
    use podlab::class_server::results::Grader;
    use podlab::classroom::protocol::AttemptId;
    use podlab::scenario::Language;
    use podlab::session::grade::Grade;
    const _: () = { fn f(it: *mut Grader) -> *mut (fn(&str, &str, Language) -> Grade) { it } };
    const _: () = { fn f(a0: AttemptId) -> String { podlab::class_server::results::file_name(a0) } };
}

mod class_server__secret {
    use podlab::class_server::secret::{CODE_LENGTH as _, SECRET_LENGTH as _, random_code as _, random_number as _};
    const _: usize = podlab::class_server::secret::CODE_LENGTH;
    const _: usize = podlab::class_server::secret::SECRET_LENGTH;
    const _: () = { fn f() -> u32 { podlab::class_server::secret::random_number() } };
    const _: () = { fn f(a0: usize) -> String { podlab::class_server::secret::random_code(a0) } };
}

mod class_server__server {
    use podlab::class_server::server::{ATTEMPTS_PATH as _, Options as _, Server as _};
    use podlab::class_server::replica::Replica;
    use podlab::class_server::results::Grader;
    use podlab::class_server::server::Options;
    use podlab::class_server::server::Server;
    use podlab::scenario::Language;
    use podlab::wire::site::Site;
    use std::sync::Arc;
    use tokio::net::TcpListener;
    use tokio_rustls::TlsAcceptor;
    const _: &str = podlab::class_server::server::ATTEMPTS_PATH;
    const _: () = { fn f(url: String, site: Option<Site>, tls: Option<TlsAcceptor>, own_fingerprint: Option<String>, is_behind_proxy: bool, seats_max: usize, language: Language, grader: Grader) -> Options { Options { url, site, tls, own_fingerprint, is_behind_proxy, seats_max, language, grader } } };
    const _: () = { fn f() { implements!(Options: Send + Sync) } };
    const _: () = { async fn f(a0: Arc<Replica>, a1: Options, a2: TcpListener) { Server::run(a0, a1, a2).await } };
    const _: () = { fn f() { implements!(Server: Send + Sync) } };
}

mod class_server__tls {
    use podlab::class_server::tls::{TlsAcceptor as _, Trust as _, acceptor as _, client_config as _, self_signed as _};
    use podlab::class_server::tls::Trust;
    use std::fmt::Debug;
    use tokio_rustls::TlsAcceptor;
    use tokio_rustls::rustls::ClientConfig;
    const _: () = { fn f(it: Trust) { match it { Trust::System | Trust::Fingerprint { .. } | Trust::Anybody => () } } };
    const _: () = { fn f(a0: String) -> Trust { Trust::Fingerprint(a0) } };
    const _: () = { fn f() { implements!(Trust: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(a0: &str) -> anyhow::Result<String> { podlab::class_server::tls::self_signed(a0) } };
    const _: () = { fn f(a0: &str) -> anyhow::Result<(TlsAcceptor, String)> { podlab::class_server::tls::acceptor(a0) } };
    const _: () = { fn f(a0: Trust) -> anyhow::Result<ClientConfig> { podlab::class_server::tls::client_config(a0) } };
}
