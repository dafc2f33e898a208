//! The protocol of real PostgreSQL clients. They come through a forwarded port, so from the
//! loopback address, which the image trusts.
//!
//! Source: the PostgreSQL manual, "Frontend/Backend Protocol". **Not modelled.** The extended query
//! protocol, TLS, error codes, and the types of columns other than text and numbers.

use podlab_engine::SimDuration;
use podlab_machine::cri::HttpRequest;
use podlab_machine::guest::GuestContext;

use super::Postgres;
use super::protocol::{PgRequest, Query, StatementResult};

/// A request for encryption has 1234 where a startup message has its major protocol version.
const NEGOTIATION: [u8; 2] = [0x04, 0xd2];

const NO_PASSWORDS: &str = "FATAL:  podlab does not model passwords on a forwarded port";
/// Source: `pg_type.dat`.
const TEXT_OID: u32 = 25;
const NUMERIC_OID: u32 = 1700;

#[derive(Clone, Debug, Default)]
pub(super) struct Connection {
    /// After the startup message: user and database, and the queries of the open transaction.
    login: Option<PgRequest>,
    /// Whether a transaction is open, and if so whether it has failed.
    transaction: Option<bool>,
}

impl Postgres {
    /// Answers the messages that are complete.
    pub(crate) fn handle_messages(
        &mut self,
        request: &HttpRequest,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Option<(Vec<u8>, SimDuration)> {
        let mut client = self.clients.take(request, Connection::default)?;
        let mut rest = &client.unread[..];
        let mut out = Messages::default();

        while let Some((kind, body)) = next_message(&mut rest, client.state.login.is_some()) {
            match kind {
                // `N` declines TLS or GSSAPI encryption; the client may go on in plain text.
                [] if body.starts_with(&NEGOTIATION) => out.0.push(b'N'),
                [] => client.state.login = self.log_in(body, &mut out),
                b"Q" => self.simple_query(body, &mut client.state, &mut out, ctx),
                b"P" => {
                    out.report(b'E', "ERROR:  podlab does not model the extended query protocol")
                }
                b"S" => out.ready(client.state.transaction),
                _ => {}
            }
        }

        // The rest of an incomplete message arrives with a later request.
        client.unread = rest.to_vec();
        self.clients.keep(client);
        Some((out.0, SimDuration::from_micros(std::mem::take(&mut self.slept_micros))))
    }

    fn log_in(&self, startup: &[u8], out: &mut Messages) -> Option<PgRequest> {
        // After the protocol version come names and values, each ended by a NUL.
        let text = String::from_utf8_lossy(startup.get(4..).unwrap_or_default());
        let words: Vec<&str> = text.split('\0').collect();

        let user = startup_parameter(&words, "user").unwrap_or_default();
        let database = startup_parameter(&words, "database").unwrap_or_else(|| user.clone());
        let login = PgRequest { user, database, ..PgRequest::default() };
        if let Some(rejection) = self.authenticate(&login, None) {
            out.report(b'E', &rejection.refusal.unwrap_or_else(|| NO_PASSWORDS.to_owned()));
            return None;
        }

        // AuthenticationOk, then one ParameterStatus for each setting.
        out.push(b'R', [0; 4]);
        let settings = [
            ("client_encoding", "UTF8"),
            ("DateStyle", "ISO, MDY"),
            ("standard_conforming_strings", "on"),
        ];
        for (name, value) in settings.into_iter().chain([("server_version", self.release())]) {
            out.push(b'S', format!("{name}\0{value}\0"));
        }

        out.ready(None);
        Some(login)
    }

    fn simple_query(
        &mut self,
        sql: &[u8],
        connection: &mut Connection,
        out: &mut Messages,
        ctx: &mut GuestContext<'_, '_>,
    ) {
        let login = connection.login.as_mut().expect("messages have a type only after the login");

        // Another client may have dropped the database or the role.
        if let Some(rejection) = self.authenticate(login, None) {
            out.report(b'E', &rejection.refusal.unwrap_or_else(|| NO_PASSWORDS.to_owned()));
            return out.ready(None);
        }

        // The server keeps no open transaction, so its earlier queries run again with this one.
        login
            .queries
            .push(Query::Sql(String::from_utf8_lossy(sql).trim_end_matches('\0').to_owned()));
        self.request_count += 1;
        let answer = self
            .execute_and_persist(login.clone(), ctx)
            .answers
            .pop()
            .expect("every query is answered");

        login.moments.push(answer.moment);
        connection.transaction = answer.transaction;
        if answer.transaction.is_none() {
            login.queries.clear();
            login.moments.clear();
        }
        for result in &answer.results {
            out.result(result);
        }

        match &answer.error {
            Some(error) => out.report(b'E', error),
            // EmptyQueryResponse
            None if answer.results.is_empty() => out.push(b'I', b""),
            None => {}
        }
        out.ready(answer.transaction);
    }
}

/// Takes the type and the body of a complete message. Before the login, messages have no type.
fn next_message<'b>(bytes: &mut &'b [u8], has_type: bool) -> Option<(&'b [u8], &'b [u8])> {
    let (kind, rest) = bytes.split_at_checked(has_type.into())?;
    let (length, rest) = rest.split_first_chunk()?;
    // The length includes its own four bytes.
    let (body, rest) =
        rest.split_at_checked(u32::from_be_bytes(*length).saturating_sub(4) as usize)?;
    *bytes = rest;
    Some((kind, body))
}

/// What the server sends.
#[derive(Default)]
struct Messages(Vec<u8>);

impl Messages {
    fn push(&mut self, kind: u8, body: impl AsRef<[u8]>) {
        self.0.push(kind);
        self.0.extend((body.as_ref().len() as u32 + 4).to_be_bytes());
        self.0.extend(body.as_ref());
    }

    /// `ReadyForQuery`: idle, in a transaction, or in a failed one.
    fn ready(&mut self, transaction: Option<bool>) {
        self.push(b'Z', transaction.map_or("I", |has_failed| if has_failed { "E" } else { "T" }));
    }

    /// An error or a notice, given as psql prints it.
    fn report(&mut self, kind: u8, text: &str) {
        let (severity, message) = text.split_once(":  ").unwrap_or(("NOTICE", text));
        self.push(kind, format!("S{severity}\0CXX000\0M{message}\0\0"));
    }

    /// `RowDescription`, a `DataRow` for each row, and `CommandComplete`.
    fn result(&mut self, result: &StatementResult) {
        for notice in &result.notices {
            self.report(b'N', notice);
        }
        if let Some(columns) = &result.columns {
            let mut body = (columns.len() as u16).to_be_bytes().to_vec();
            for (name, is_number) in columns {
                let oid = if *is_number { NUMERIC_OID } else { TEXT_OID };
                // Name, table and column (none), type, size and modifier (none), format (text).
                body.extend(
                    [name.as_bytes(), &[0; 7], &oid.to_be_bytes(), &[0xff; 6], &[0; 2]].concat(),
                );
            }
            self.push(b'T', body);
        }

        for row in &result.rows {
            let mut body = (row.len() as u16).to_be_bytes().to_vec();
            for cell in row {
                // NULL is a field of length -1.
                body.extend(cell.as_ref().map_or(u32::MAX, |text| text.len() as u32).to_be_bytes());
                body.extend(cell.as_deref().unwrap_or_default().bytes());
            }
            self.push(b'D', body);
        }

        match result.tag.as_str() {
            "" => self.push(b'C', format!("SELECT {}\0", result.rows.len())),
            tag => self.push(b'C', format!("{tag}\0")),
        }
    }
}

fn startup_parameter(words: &[&str], name: &str) -> Option<String> {
    words.as_chunks::<2>().0.iter().find(|pair| pair[0] == name).map(|pair| pair[1].to_owned())
}
