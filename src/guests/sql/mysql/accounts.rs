//! MySQL's users, with their passwords and the databases that they may use.

use podlab_engine::{SortedMap, SortedSet};
use serde::{Deserialize, Serialize};

use super::MysqlError;
use super::lexer::Token;

/// The grant `*.*`.
const ALL: &str = "*";

#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Accounts(SortedMap<String, Account>);

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
struct Account {
    password: String,
    databases: SortedSet<String>,
}

impl Accounts {
    pub(super) fn new(root_password: &str) -> Self {
        let root =
            Account { password: root_password.to_owned(), databases: [ALL.to_owned()].into() };
        Self([("root".to_owned(), root)].into())
    }

    pub(crate) fn authenticate(
        &self,
        user: &str,
        password: &str,
        host: &str,
    ) -> Result<(), MysqlError> {
        if self.0.get(user).is_some_and(|account| account.password == password) {
            return Ok(());
        }

        let given = if password.is_empty() { "NO" } else { "YES" };
        Err(MysqlError::new(
            1045,
            "28000",
            format!("Access denied for user '{user}'@'{host}' (using password: {given})"),
        ))
    }

    /// Checks that a user may use a database. Everyone may read `information_schema`.
    pub(super) fn authorize(&self, user: Option<&str>, database: &str) -> Result<(), MysqlError> {
        let Some(user) = user.filter(|_| database != "information_schema") else { return Ok(()) };
        if self.0.get(user).is_some_and(|account| {
            account.databases.contains(ALL) || account.databases.contains(database)
        }) {
            return Ok(());
        }

        Err(MysqlError::new(
            1044,
            "42000",
            format!("Access denied for user '{user}'@'%' to database '{database}'"),
        ))
    }

    /// An administrator is a user with a grant on `*.*`. `privilege` is only for the message.
    pub(crate) fn require_administrator(
        &self,
        user: Option<&str>,
        privilege: &str,
    ) -> Result<(), MysqlError> {
        let text = format!(
            "Access denied; you need (at least one of) the {privilege} privilege(s) for this operation"
        );
        self.authorize(user, ALL).map_err(|_| MysqlError::new(1227, "42000", text))
    }

    /// `CREATE`, `ALTER` and `DROP USER`; `operands` begin with the name.
    pub(super) fn change(
        &mut self,
        verb: &str,
        operands: &[Token],
        is_optional: bool,
    ) -> Result<(), MysqlError> {
        let name = &operands.first().ok_or_else(|| MysqlError::syntax(""))?.value;
        // `CREATE` needs a new name, and the others an existing one.
        if self.0.contains_key(name) == (verb == "create") {
            let text = format!("Operation {} USER failed for '{name}'@'%'", verb.to_uppercase());
            return if is_optional { Ok(()) } else { Err(MysqlError::general(1396, text)) };
        }

        let account = self.0.entry(name.clone()).or_default();
        if let Some(password) = after("by", operands) {
            password.clone_into(&mut account.password);
        }
        if verb == "drop" {
            self.0.remove(name);
        }
        Ok(())
    }

    /// `GRANT` and `REVOKE`.
    pub(super) fn grant(&mut self, all: &[Token]) -> Result<(), MysqlError> {
        let (database, name) = after("on", all)
            .zip(after("to", all).or(after("from", all)))
            .ok_or_else(|| MysqlError::syntax(""))?;

        // As in old versions, a grant with `IDENTIFIED BY` creates the user.
        if let Some(password) = after("by", all) {
            password.clone_into(&mut self.0.entry(name.to_owned()).or_default().password);
        }
        let account = self.0.get_mut(name).ok_or_else(|| {
            MysqlError::new(1410, "42000", "You are not allowed to create a user with GRANT")
        })?;

        if all[0].keyword == "grant" {
            account.databases.insert(database.to_owned());
        } else {
            account.databases.remove(database);
        }
        Ok(())
    }
}

/// The value of the token that follows `keyword`.
fn after<'t>(keyword: &str, all: &'t [Token]) -> Option<&'t str> {
    all.windows(2).find(|pair| pair[0].keyword == keyword).map(|pair| pair[1].value.as_str())
}
