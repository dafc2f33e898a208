//! How `psql` handles and prints the server's responses.

use podlab_guest_common::connection::Received;
use podlab_guest_common::stdio::{prompt, terminal};
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::HostPid;

use super::{Psql, Stage, table};
use crate::postgres::protocol::{PgResponse, Query, QueryResponse, StatementResult};
use crate::postgres::release;

impl Psql {
    /// The server as connection errors name it.
    fn server_label(&self) -> String {
        let port = self.options.port;
        match &self.options.host {
            Some(name) => {
                let address = self
                    .connection
                    .address()
                    .map(|address| address.to_string())
                    .unwrap_or_default();
                let shown = if address.is_empty() || address == *name {
                    String::new()
                } else {
                    format!(" ({address})")
                };
                format!("server at \"{name}\"{shown}, port {port}")
            }
            None => format!("server on socket \"/var/run/postgresql/.s.PGSQL.{port}\""),
        }
    }

    fn fail_connection(&mut self, why: &str) {
        self.output.print_error(&format!("psql: error: {why}"));
        self.exit(2);
    }

    fn fail_to_connect(&mut self, why: &str) {
        self.fail_connection(&format!("connection to {} failed: {why}", self.server_label()));
    }

    /// The first `skipped` results belong to replayed statements.
    pub(super) fn on_response(
        &mut self,
        received: Received,
        queries: &[(Query, usize)],
        skipped: usize,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) {
        let bytes = match received {
            Received::Bytes(bytes) => bytes,
            Received::UnknownHost => {
                let name = self.options.host.clone().unwrap_or_default();
                let why = format!(
                    "could not translate host name \"{name}\" to address: Name or service not known"
                );
                return self.fail_connection(&why);
            }
            Received::Closed => {
                let why = "server closed the connection unexpectedly\n\tThis probably means the server terminated abnormally\n\tbefore or while processing the request.";
                return self.fail_to_connect(why);
            }
            other => {
                let (reason, hint) = match self.options.host {
                    Some(_) => (
                        other.error_message(),
                        "Is the server running on that host and accepting TCP/IP connections?",
                    ),
                    None => (
                        "No such file or directory",
                        "Is the server running locally and accepting connections on that socket?",
                    ),
                };
                return self.fail_to_connect(&format!("{reason}\n\t{hint}"));
            }
        };

        let Ok(response) = serde_json::from_slice::<PgResponse>(&bytes) else {
            // The peer is no PostgreSQL; the H is that of an HTTP response.
            let why = "received invalid response to SSL negotiation: H";
            return self.fail_to_connect(why);
        };

        if response.wants_password {
            let can_prompt = !self.options.never_prompts && terminal(0, host, kernel).is_some();
            if can_prompt {
                prompt(&format!("Password for user {}: ", self.options.user), host, kernel);
                self.stage = Stage::AwaitingPassword;
                return;
            }
            return self.fail_to_connect("fe_sendauth: no password supplied");
        }

        if let Some(why) = &response.refusal {
            return self.fail_to_connect(why);
        }

        if self.is_interactive && !self.is_greeted {
            self.is_greeted = true;
            let major = kernel
                .sandbox
                .processes
                .get(&host)
                .and_then(|process| process.env.get("PG_MAJOR").cloned());
            let version = release(major.as_deref().unwrap_or("18")).to_owned();
            self.output.print(format!("psql ({version})\nType \"help\" for help.\n\n"));
        }

        for ((query, line), outcome) in queries.iter().zip(response.answers.iter().skip(skipped)) {
            self.print_outcome(query, *line, outcome);
            self.track_transaction(query, outcome);
        }

        if self.code != 0
            && (self.options.stops_on_error
                || !self.options.tasks.is_empty() && self.file.is_none())
        {
            self.stage = Stage::Done;
        }
    }

    fn print_outcome(&mut self, query: &Query, line: usize, outcome: &QueryResponse) {
        if let Query::Describe(command, database) = query
            && command == "c"
        {
            let user = &self.options.user;
            let text =
                format!("You are now connected to database \"{database}\" as user \"{user}\".\n");
            return self.output.print(text);
        }

        for result in &outcome.results {
            for notice in &result.notices {
                let text = self.location_prefix(line) + notice;
                self.output.print_error(&text);
            }
            let text = self.format_result(result);
            self.output.print(text);
        }

        if let Some(error) = &outcome.error {
            let text = self.location_prefix(line) + error;
            self.output.print_error(&text);
            self.code = match (&self.file, self.is_interactive) {
                (Some(_), _) if self.options.stops_on_error => 3,
                (None, false) if self.options.stops_on_error || line == 0 => 1,
                // A script continues after an error and exits with 0.
                _ => 0,
            };
        }
    }

    /// `psql:file.sql:2: `, for messages about a script.
    fn location_prefix(&self, line: usize) -> String {
        self.file.as_ref().map_or_else(String::new, |file| format!("psql:{file}:{line}: "))
    }

    fn format_result(&self, result: &StatementResult) -> String {
        let table = table::format_table(result, &self.options.style);
        // The tag follows the rows of a statement with `RETURNING`, but not those of a query.
        let prints_tag = result.columns.is_none()
            || !result.tag.starts_with("SELECT") && !result.tag.starts_with("SHOW");
        if prints_tag && !self.options.is_quiet && !result.tag.is_empty() {
            format!("{table}{}\n", result.tag)
        } else {
            table
        }
    }

    fn track_transaction(&mut self, query: &Query, outcome: &QueryResponse) {
        let Some(has_failed) = outcome.transaction else {
            self.transaction = None;
            return;
        };

        let open = self.transaction.get_or_insert_default();
        open.queries.push((query.clone(), outcome.moment));
        open.has_failed = has_failed;
    }
}
