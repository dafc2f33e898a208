//! What the entrypoint does with an empty data directory. Later starts ignore its variables and
//! scripts.

use podlab_machine::guest::GuestContext;
use sha2::{Digest, Sha256};

use super::Mysqld;
use super::settings::Settings;
use super::store::Store;
use crate::mysql::catalog::Catalog;
use crate::mysql::lexer::{quote, split};
use crate::mysql::protocol::ClientSession;

const SCRIPTS: &str = "/docker-entrypoint-initdb.d";

/// Makes the data directory, the root account, and what the variables and scripts ask for. The
/// error is a line for the log.
pub(super) fn initialize(
    settings: &Settings,
    ctx: &mut GuestContext<'_, '_>,
) -> Result<Store, String> {
    let password = root_password(settings, ctx)?;
    let folder = settings.text("datadir");
    if variable("USER", ctx).is_some_and(|user| user == "root") {
        return Err("[ERROR] [Entrypoint]: MYSQL_USER=\"root\", MYSQL_USER and MYSQL_PASSWORD are for configuring a regular user and cannot be used for the root user".into());
    }

    note("Initializing database files", ctx);
    // MySQL 5.7 has to be told to overlook the `lost+found` of a new volume.
    let ignored = if settings.text("version").starts_with("5.7") {
        settings.text("ignore_db_dir")
    } else {
        "lost+found"
    };
    let has_files = ctx
        .list(folder)
        .is_ok_and(|names| names.iter().any(|name| !name.starts_with('.') && **name != *ignored));
    if has_files && !settings.is_mariadb() {
        return Err(
            "[ERROR] --initialize specified but the data directory has files in it. Aborting."
                .into(),
        );
    }

    let store = Store::create(folder, Catalog::new(&password), ctx).map_err(|error| {
        format!("mysqld: Can't create/write to file '{folder}is_writable' ({error})")
    })?;
    // Like the entrypoint's temporary server, this one does not listen.
    let mut server =
        Mysqld { settings: settings.clone(), store, replica: None, listen_at: None, exit_at: None };

    let database = variable("DATABASE", ctx).unwrap_or_default();
    if !database.is_empty() {
        note(&format!("Creating database {database}"), ctx);
        server.run_script(&format!("CREATE DATABASE IF NOT EXISTS `{database}`"), "", ctx)?;
    }
    if let Some((user, password)) = variable("USER", ctx).zip(variable("PASSWORD", ctx)) {
        note(&format!("Creating user {user}"), ctx);
        let user = quote(&user);
        let password = quote(&password);
        server.run_script(
            &format!("GRANT ALL ON `{database}`.* TO {user} IDENTIFIED BY {password}"),
            "",
            ctx,
        )?;
    }

    for name in ctx.list(SCRIPTS).unwrap_or_default().iter().filter(|name| !name.starts_with('.')) {
        let file = format!("{SCRIPTS}/{name}");
        if name.ends_with(".sql") {
            note(&format!("/usr/local/bin/docker-entrypoint.sh: running {file}"), ctx);
            server.run_script(
                &ctx.read_text(&file).map_err(|error| format!("{file}: {error}"))?,
                &database,
                ctx,
            )?;
        } else {
            ctx.note_not_modelled(&format!("{file} is not run: only files that end in .sql are."));
        }
    }

    note("MySQL init process done. Ready for start up.", ctx);
    Ok(server.store)
}

impl Mysqld {
    fn run_script(
        &mut self,
        script: &str,
        database: &str,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<(), String> {
        let mut session = ClientSession {
            user: "root".into(),
            database: database.into(),
            ..ClientSession::default()
        };
        let (statements, last) = split(script);
        for statement in statements.into_iter().chain(last) {
            self.query(&statement.sql, &mut session, "localhost", ctx)
                .map_err(|error| error.format(Some(statement.line)))?;
        }
        Ok(())
    }
}

fn root_password(settings: &Settings, ctx: &mut GuestContext<'_, '_>) -> Result<String, String> {
    if variable("RANDOM_ROOT_PASSWORD", ctx).is_some() {
        // Derived from the Pod and the time, so that every run gets the same.
        let digest = Sha256::digest(format!("{} {}", ctx.hostname(), ctx.unix_millis()));
        let password: String = digest.iter().map(|byte| char::from(b'a' + byte % 26)).collect();
        note(&format!("GENERATED ROOT PASSWORD: {password}"), ctx);
        return Ok(password);
    }
    if variable("ROOT_PASSWORD_HASH", ctx).is_some() {
        ctx.note_not_modelled("a hashed root password is not read: root has no password.");
    }
    let empty = ["ALLOW_EMPTY_PASSWORD", "ALLOW_EMPTY_ROOT_PASSWORD", "ROOT_PASSWORD_HASH"]
        .iter()
        .find_map(|name| variable(name, ctx));
    variable("ROOT_PASSWORD", ctx).or(empty.map(|_| String::new())).ok_or_else(|| {
        let names = if settings.is_mariadb() {
            "MARIADB_ROOT_PASSWORD, MARIADB_ROOT_PASSWORD_HASH, MARIADB_ALLOW_EMPTY_ROOT_PASSWORD and MARIADB_RANDOM_ROOT_PASSWORD"
        } else {
            "the following as an environment variable:\n    - MYSQL_ROOT_PASSWORD\n    - MYSQL_ALLOW_EMPTY_PASSWORD\n    - MYSQL_RANDOM_ROOT_PASSWORD"
        };
        format!("[ERROR] [Entrypoint]: Database is uninitialized and password option is not specified\n    You need to specify one of {names}")
    })
}

/// Given directly or, with `_FILE`, in a file.
fn variable(name: &str, ctx: &mut GuestContext<'_, '_>) -> Option<String> {
    let env = ctx.env();
    let given = |suffix: &str| {
        let mut values = ["MARIADB", "MYSQL"]
            .iter()
            .filter_map(|prefix| env.get(&format!("{prefix}_{name}{suffix}")));
        values.find(|value| !value.is_empty())
    };

    if let Some(value) = given("") {
        return Some(value.clone());
    }
    let text = ctx.read_text(given("_FILE")?).ok()?;
    Some(text.trim_end_matches('\n').to_owned())
}

fn note(text: &str, ctx: &mut GuestContext<'_, '_>) {
    ctx.println(&format!("[Note] [Entrypoint]: {text}"));
}
