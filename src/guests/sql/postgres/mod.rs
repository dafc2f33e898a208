//! The simulated PostgreSQL server: tables in a data directory, `initdb` on first start, and crash
//! recovery.
//!
//! Models PostgreSQL 18 as its image runs it, including the entrypoint script; messages were
//! compared with a real server.
//!
//! **Not modelled.** The real file formats, replication, `postgresql.conf`, the container's
//! `postgres` user. For the limits of SQL see [`sql`].
//!
//! Reading order: [`protocol`], [`sql`], [`response`], [`store`], [`initdb`], [`lifecycle`].

mod frontend;
mod hba;
mod initdb;
mod lifecycle;
pub(crate) mod protocol;
mod response;
pub(crate) mod script;
pub(crate) mod sql;
mod store;

use std::net::{IpAddr, Ipv4Addr};

use self::hba::Method;
use self::lifecycle::Stage;
use self::protocol::{PgRequest, PgResponse, Query, QueryResponse, ReplayState};
use self::sql::catalog::Cluster;
use self::sql::run::abandon;
use self::sql::session::Session;
use self::store::WalRecord;
use podlab_engine::{SimDuration, SortedMap};
use podlab_guest_common::clients::Clients;
use podlab_machine::guest::GuestContext;
use podlab_machine::image::spec::DataServerKind;
use podlab_machine::signal::Signal;

/// The protocol name used in requests.
pub(crate) const PROTOCOL: &str = DataServerKind::Postgres.protocol();

/// Maximum bytes of all tables together. The limit is podlab's, because it holds them in memory.
const DATA_MAX: u64 = 128_000_000;

/// The newest release of each version. Source: `versions.json` of the image.
const RELEASES: [(&str, &str); 7] = [
    ("18", "18.3"),
    ("17", "17.9"),
    ("16", "16.13"),
    ("15", "15.17"),
    ("14", "14.22"),
    ("13", "13.23"),
    ("12", "12.22"),
];

#[derive(Clone, Debug)]
pub(crate) struct Postgres {
    stage: Stage,
    /// Those that have arrived since the last step.
    signals: Vec<Signal>,
    /// `PGDATA`
    data_dir: String,
    /// The major version, such as `18`.
    major: String,
    cluster: Cluster,
    settings: SortedMap<String, String>,
    hba: hba::Rules,
    /// WAL bytes since the last snapshot; `wal_position` counts from the creation of the directory.
    wal_bytes: u64,
    wal_position: u64,
    request_count: u64,
    /// Time that the last request spent in `pg_sleep`.
    slept_micros: u64,
    /// Whether the last request has called `pg_reload_conf`.
    wants_reload: bool,
    data_bytes: u64,
    clients: Clients<frontend::Connection>,
}

impl Default for Postgres {
    fn default() -> Self {
        Self {
            stage: Stage::default(),
            signals: Vec::new(),
            data_dir: String::new(),
            major: "18".into(),
            cluster: Cluster::new("postgres", ""),
            settings: SortedMap::new(),
            hba: hba::Rules::default(),
            wal_bytes: 0,
            wal_position: 0,
            request_count: 0,
            slept_micros: 0,
            wants_reload: false,
            data_bytes: 0,
            clients: Clients::default(),
        }
    }
}

/// The newest release of a version.
pub(crate) fn release(major: &str) -> &str {
    RELEASES
        .iter()
        .find(|(known_major, _)| *known_major == major)
        .map_or(major, |(_, release)| release)
}

impl Postgres {
    fn release(&self) -> &str {
        release(&self.major)
    }

    fn version(&self) -> String {
        let release = self.release();
        format!(
            "PostgreSQL {release} (Debian {release}-1.pgdg13+1) on x86_64-pc-linux-gnu, compiled by gcc (Debian 14.2.0-19) 14.2.0, 64-bit"
        )
    }

    /// Returns the rejection, or `None` if the client may connect.
    fn authenticate(&self, request: &PgRequest, from: Option<IpAddr>) -> Option<PgResponse> {
        let PgRequest { user, database, .. } = request;
        // The Unix socket is simulated as a connection to the loopback address.
        let from = from.unwrap_or(Ipv4Addr::LOCALHOST.into());
        let from = (!(request.is_local && from.is_loopback())).then_some(from);
        let client = || {
            let host = from.map_or("[local]".to_owned(), |from| from.to_string());
            format!("host \"{host}\", user \"{user}\", database \"{database}\", no encryption")
        };

        let needs_password = match self.hba.method(from, user, database) {
            None => return rejected(format!("no pg_hba.conf entry for {}", client())),
            Some(Method::Reject) => {
                return rejected(format!("pg_hba.conf rejects connection for {}", client()));
            }
            Some(method) => method == Method::Password,
        };

        let role = self.cluster.roles.get(&request.user);
        if needs_password {
            let Some(password) = &request.password else {
                return Some(PgResponse { wants_password: true, ..PgResponse::default() });
            };
            // An unknown user gets the same answer, so that names cannot be probed.
            if role.is_none_or(|role| role.password.is_empty() || role.password != *password) {
                return rejected(format!(
                    "password authentication failed for user \"{}\"",
                    request.user
                ));
            }
        }

        if role.is_none() {
            return rejected(format!("role \"{}\" does not exist", request.user));
        }
        if !self.cluster.databases.contains_key(&request.database) {
            return rejected(format!("database \"{}\" does not exist", request.database));
        }
        None
    }

    /// Returns the response and its delay. `None` closes the connection without a response.
    pub(crate) fn handle_request(
        &mut self,
        bytes: &[u8],
        from: Option<IpAddr>,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Option<(Vec<u8>, SimDuration)> {
        let request: PgRequest = serde_json::from_slice(bytes).ok()?;
        self.request_count += 1;

        let response = match self.authenticate(&request, from) {
            Some(rejected) => {
                if let Some(text) = &rejected.refusal {
                    let pid = ctx.allocate_child_pid();
                    self.log(pid, text, ctx);
                }
                rejected
            }
            None => self.execute_and_persist(request, ctx),
        };

        let slept_micros = SimDuration::from_micros(std::mem::take(&mut self.slept_micros));
        serde_json::to_vec(&response).ok().map(|bytes| (bytes, slept_micros))
    }

    /// Runs a request, and logs it in the WAL if it changed anything.
    fn execute_and_persist(
        &mut self,
        request: PgRequest,
        ctx: &mut GuestContext<'_, '_>,
    ) -> PgResponse {
        let now =
            ctx.unix_millis() * 1_000 + i64::try_from(ctx.now().as_micros() % 1_000).unwrap_or(0);
        let change = WalRecord { now, seed: self.request_count, request };
        let before = self.cluster.clone();
        let pid = ctx.allocate_child_pid();
        let (mut response, errors) = self.run_queries(&change, pid);
        if self.wants_reload {
            self.reload(ctx);
        }

        for (text, sql) in errors {
            self.log(pid, &text, ctx);
            self.log(pid, &format!("STATEMENT:  {}", sql.replace('\n', "\n\t")), ctx);
        }

        if self.cluster.change_count != before.change_count {
            self.data_bytes = data_size(&self.cluster);
            let failure = if self.data_bytes > DATA_MAX {
                Some(("podlab does not model more than 128 MB of data".to_owned(), ""))
            } else {
                let error = self.append_to_wal(&change, ctx).err();
                error.map(|error| {
                    (
                        format!("could not extend file \"base/5/16384\": {error}"),
                        "\nHINT:  Check free disk space.",
                    )
                })
            };
            if let Some((text, hint)) = failure {
                // A change that cannot be persisted is rolled back.
                self.cluster = before;
                self.data_bytes = data_size(&self.cluster);
                self.log(pid, &format!("ERROR:  {text}"), ctx);
                let error = Some(format!("ERROR:  {text}{hint}"));
                response.answers = vec![QueryResponse { error, ..QueryResponse::default() }];
            }
        }
        response
    }

    /// Also returns the (error, statement) pairs for the server log.
    fn run_queries(&mut self, change: &WalRecord, pid: u32) -> (PgResponse, Vec<(String, String)>) {
        let version = self.version();
        let mut settings = self.settings.clone();
        settings.insert("pid".into(), pid.to_string());
        let moment = ReplayState { now: change.now, seed: change.seed };
        let mut session =
            Session::new(&mut self.cluster, &change.request, moment, version, settings);

        let mut response = PgResponse::default();
        let mut errors = Vec::new();
        let mut transaction = None;
        for (at, query) in change.request.queries.iter().enumerate() {
            // The earlier queries of an open transaction run with the time and seed they had.
            let replayed = change.request.moments.get(at);
            if let Some(ReplayState { now, seed }) = replayed {
                session.now = *now;
                session.rng_state = *seed;
            } else if at > 0 && at == change.request.moments.len() {
                session.rng_state = change.seed;
            }
            // `now()` stands still within a transaction.
            if transaction.is_none() && replayed.is_none() {
                session.now = change.now;
            }

            let moment = ReplayState { now: session.now, seed: session.rng_state };
            let answer = QueryResponse {
                moment,
                ..response::run_query(query, &mut session, &mut transaction)
            };

            if replayed.is_some() {
                session.slept_micros = 0;
            } else if let (Some(error), Query::Sql(sql)) = (&answer.error, query) {
                let location =
                    answer.position.map(|at| format!(" at character {at}")).unwrap_or_default();
                errors.push((
                    error.lines().next().unwrap_or_default().to_owned() + &location,
                    sql.clone(),
                ));
            }

            let should_stop = answer.error.is_some() && replayed.is_none() && change.request.stops;
            response.answers.push(answer);
            if should_stop {
                break;
            }
        }

        self.wants_reload = session.wants_reload;
        self.slept_micros = session.slept_micros;
        // A transaction that is still open is undone; the client sends it again.
        if let Some(transaction) = transaction {
            abandon(transaction, &mut self.cluster);
        }
        (response, errors)
    }

    pub(crate) fn memory_bytes(&self) -> u64 {
        self.data_bytes
    }
}

fn rejected(text: String) -> Option<PgResponse> {
    Some(PgResponse { refusal: Some(format!("FATAL:  {text}")), ..PgResponse::default() })
}

fn data_size(cluster: &Cluster) -> u64 {
    cluster.databases.values().map(|database| database.size()).sum::<u64>()
}

/// An environment variable, unless it is empty.
fn variable(ctx: &GuestContext<'_, '_>, name: &str) -> Option<String> {
    ctx.env().get(name).filter(|value| !value.is_empty()).cloned()
}
