//! The statements that concern the session or the server. The others go to its catalog.

use podlab_machine::guest::GuestContext;

use super::replica::Replica;
use super::store::BINLOG;
use super::{Mysqld, STARTUP};
use crate::mysql::lexer::{Token, keywords, tokens};
use crate::mysql::protocol::{Answer, ClientSession, Event};
use crate::mysql::{MysqlError, translate};

/// podlab's own limit, since each statement repeats those before it.
const TRANSACTION_MAX: usize = 200;

impl Mysqld {
    pub(super) fn query(
        &mut self,
        sql: &str,
        session: &mut ClientSession,
        host: &str,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<Answer, MysqlError> {
        let all: Vec<Token> = tokens(sql).collect();
        match keywords(&all)[..] {
            [] => return Err(MysqlError::new(1065, "42000", "Query was empty")),
            ["use", _] => {
                self.store.catalog.database(&all[1].value, Some(&session.user))?;
                session.database.clone_from(&all[1].value);
                return Ok(Answer::Text("Database changed".into()));
            }
            // `BEGIN` commits a transaction that is open.
            ["begin", ..] | ["start", "transaction", ..] => {
                if let Some(open) = session.transaction.replace(Vec::new()) {
                    self.store.apply(&open, ctx)?;
                }
            }
            ["commit"] => self.store.apply(&session.transaction.take().unwrap_or_default(), ctx)?,
            ["rollback"] => session.transaction = None,
            ["change" | "start" | "stop" | "reset" | "shutdown", ..] | ["set", "global", ..] => {
                self.store.catalog.accounts.require_administrator(Some(&session.user), "SUPER")?;
                self.administer(sql, &all, ctx)?;
            }
            ["set", "autocommit", "=", "0" | "off"] | ["set", "password" | "persist", ..] => {
                return Err(MysqlError::not_modelled(sql));
            }
            // Accepted without effect, since dumps and drivers send them.
            ["set" | "flush" | "lock" | "unlock", ..] => {}
            ["show", "variables", ref rest @ ..] | ["show", _, "variables", ref rest @ ..] => {
                let like = if rest.is_empty() { "%" } else { &all[all.len() - 1].value };
                return self.show_variables(like);
            }
            ["show", "master", "status"] | ["show", "binary", "log", "status"] => {
                let row = self
                    .settings
                    .is_on("log_bin")
                    .then(|| [BINLOG.to_owned(), self.store.position.to_string()]);
                return Ok(Answer::table(["File", "Position"], row));
            }
            ["show", word @ ("slave" | "replica"), "status"] => {
                return Ok(Replica::status(self.replica.as_ref(), word == "slave"));
            }
            [verb, ..] => {
                let event = self.event(sql, session, host, ctx)?;
                return if ["select", "show", "describe", "desc", "with", "("].contains(&verb) {
                    self.read(sql, &event, session)
                } else {
                    self.write(verb, event, session, ctx)
                };
            }
        }
        Ok(Answer::Done(0))
    }

    /// Makes a statement independent of the session and the server, so that a replay or a replica
    /// gets the same result.
    fn event(
        &self,
        sql: &str,
        session: &ClientSession,
        host: &str,
        ctx: &GuestContext<'_, '_>,
    ) -> Result<Event, MysqlError> {
        let sql = translate::bind(sql, |name| match name {
            "database()" => Some(session.database.clone()).filter(|name| !name.is_empty()),
            "user()" | "current_user()" => Some(format!("{}@{host}", session.user)),
            name => self.settings.0.get(name.trim_end_matches("()")).cloned(),
        })?;
        Ok(Event {
            database: session.database.clone(),
            sql,
            unix_millis: ctx.unix_millis(),
            server_id: self.settings.text("server_id").to_owned(),
        })
    }

    /// Runs a query on a copy of the data that includes the session's uncommitted writes.
    fn read(
        &self,
        typed: &str,
        event: &Event,
        session: &ClientSession,
    ) -> Result<Answer, MysqlError> {
        let uncommitted = session.transaction.as_deref().unwrap_or_default();
        let mut answer = self.store.preview(uncommitted)?.execute(event, Some(&session.user))?;

        // The titles are the expressions as they were typed, before variables were bound.
        if let Answer::Rows(set) = &mut answer
            && tokens(typed).next().is_some_and(|first| first.keyword == "select")
        {
            for ((name, _), title) in set.columns.iter_mut().zip(translate::column_titles(typed)) {
                *name = title;
            }
        }
        Ok(answer)
    }

    fn write(
        &mut self,
        verb: &str,
        event: Event,
        session: &mut ClientSession,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<Answer, MysqlError> {
        let is_administrator =
            self.store.catalog.accounts.require_administrator(Some(&session.user), "SUPER").is_ok();
        // `read_only` does not bind administrators.
        let option = if is_administrator { "super_read_only" } else { "read_only" };
        if self.settings.is_on(option) {
            let option = option.replace('_', "-");
            return Err(MysqlError::general(
                1290,
                format!(
                    "The MySQL server is running with the --{option} option so it cannot execute this statement"
                ),
            ));
        }

        let mut events = session.transaction.clone().unwrap_or_default();
        if events.len() >= TRANSACTION_MAX {
            return Err(MysqlError::not_modelled(&format!(
                "more than {TRANSACTION_MAX} writes in a transaction"
            )));
        }

        let mut changed = self.store.preview(&events)?;
        let answer = changed.execute(&event, Some(&session.user))?;
        events.push(event);

        // Any other statement commits implicitly.
        if session.transaction.take().is_some() && ["insert", "update", "delete"].contains(&verb) {
            session.transaction = Some(events);
        } else {
            self.store.commit(&events, changed, ctx)?;
        }
        Ok(answer)
    }

    fn administer(
        &mut self,
        sql: &str,
        all: &[Token],
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<(), MysqlError> {
        match keywords(all)[..] {
            ["shutdown"] => self.exit_at = Some(ctx.now() + STARTUP),
            ["set", "global", name, "=", _] => {
                self.settings.set(&format!("{name}={}", all[4].value))
            }
            ["change", "master", "to", ref options @ ..]
            | ["change", "replication", "source", "to", ref options @ ..] => {
                let mut replica = self.replica.clone().unwrap_or_default();
                replica.change_source(&all[all.len() - options.len()..])?;
                self.replica.insert(replica).save(&self.store, ctx)?;
            }
            ["start", "slave" | "replica"] => {
                let text = "The server is not configured as replica; fix in config file or with CHANGE REPLICATION SOURCE TO";
                self.replica.as_mut().ok_or_else(|| MysqlError::general(1200, text))?.start();
            }
            ["stop", "slave" | "replica"] => {
                if let Some(replica) = &mut self.replica {
                    replica.stop();
                }
            }
            ["reset", "slave" | "replica", ..] => {
                self.replica = None;
                ctx.remove(&self.store.path(super::replica::FILE));
            }
            _ => return Err(MysqlError::not_modelled(sql)),
        }
        Ok(())
    }

    fn show_variables(&self, like: &str) -> Result<Answer, MysqlError> {
        let escaped = regex::escape(&like.to_lowercase());
        let pattern = format!("^{}$", escaped.replace('%', ".*").replace('_', "."));
        let pattern = regex::Regex::new(&pattern).map_err(|_| MysqlError::syntax(like))?;

        let found = self.settings.0.iter().filter(|(name, _)| pattern.is_match(name));
        Ok(Answer::table(
            ["Variable_name", "Value"],
            found.map(|(name, value)| [name.clone(), value.clone()]),
        ))
    }
}
