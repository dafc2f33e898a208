//! First start: how the image's entrypoint script initializes an empty data directory.
//!
//! Source of the messages: the image's `docker-entrypoint.sh` and `initdb` 18. Of the scripts in
//! `/docker-entrypoint-initdb.d`, only SQL files are run.

use podlab_machine::fs::Errno;
use podlab_machine::guest::GuestContext;
use podlab_machine::kernel::process::ExitStatus;

use super::Postgres;
use super::protocol::{PgRequest, Query};
use super::script::{ScriptItem, ScriptSplitter};
use super::sql::catalog::Cluster;
use super::store::WalRecord;
use crate::psql::table::{Style, format_table};

const INIT_SCRIPTS_DIR: &str = "/docker-entrypoint-initdb.d";

const NO_PASSWORD: &str =
    "Error: Database is uninitialized and superuser password is not specified.
       You must specify POSTGRES_PASSWORD to a non-empty value for the
       superuser. For example, \"-e POSTGRES_PASSWORD=password\" on \"docker run\".

       You may also use \"POSTGRES_HOST_AUTH_METHOD=trust\" to allow all
       connections without a password. This is *not* recommended.

       See PostgreSQL documentation about \"trust\":
       https://www.postgresql.org/docs/current/auth-trust.html";

const INITDB_HEADER: &str =
    "The files belonging to this database system will be owned by user \"postgres\".
This user must also own the server process.

The database cluster will be initialized with locale \"en_US.utf8\".
The default database encoding has accordingly been set to \"UTF8\".
The default text search configuration will be set to \"english\".
";

const INITDB_STEPS: &str = "creating subdirectories ... ok
selecting dynamic shared memory implementation ... posix
selecting default \"max_connections\" ... 100
selecting default \"shared_buffers\" ... 128MB
selecting default time zone ... Etc/UTC
creating configuration files ... ok
running bootstrap script ... ok
performing post-bootstrap initialization ... ok
syncing data to disk ... ok


Success. You can now start the database server using:
";

impl Postgres {
    /// Like `mkdir -p`.
    pub(super) fn create_data_dir(&self, ctx: &mut GuestContext<'_, '_>) -> Result<(), ExitStatus> {
        let mut path = String::new();
        for part in self.data_dir.split('/').filter(|part| !part.is_empty()) {
            path += &format!("/{part}");
            if let Err(error) = ctx.make_directory(&path, 0o755) {
                ctx.eprintln(&format!("mkdir: cannot create directory '{path}': {error}"));
                return Err(ExitStatus::Code(1));
            }
        }
        Ok(())
    }

    /// Fails with `initdb`'s message unless the directory is empty and writable.
    fn check_data_dir(&self, ctx: &mut GuestContext<'_, '_>) -> Result<(), ExitStatus> {
        let folder = &self.data_dir;
        let names = ctx.list(folder).unwrap_or_default();
        let names: Vec<&str> = names.iter().map(|name| &**name).collect();

        let message = match names.as_slice() {
            // An empty directory must also be writable, which only a write can tell.
            [] => match ctx.replace_file(
                &format!("{folder}/x"),
                &format!("{folder}/podlab.tmp"),
                Vec::new(),
            ) {
                Ok(()) => {
                    ctx.remove(&format!("{folder}/x"));
                    return Ok(());
                }
                Err(Errno::Denied | Errno::NotPermitted) => {
                    ctx.eprintln(&format!(
                        "chmod: changing permissions of '{folder}': Operation not permitted"
                    ));
                    format!(
                        "initdb: error: could not change permissions of directory \"{folder}\": Operation not permitted"
                    )
                }
                Err(error) => format!(
                    "initdb: error: could not create directory \"{folder}/pg_wal\": {error}"
                ),
            },
            names => {
                let error =
                    format!("initdb: error: directory \"{folder}\" exists but is not empty\n");
                error
                    + &if names.contains(&"lost+found") {
                        "initdb: detail: It contains a lost+found directory, perhaps due to it being a mount point.\ninitdb: hint: Using a mount point directly as the data directory is not recommended.\nCreate a subdirectory under the mount point.".to_owned()
                    } else {
                        format!(
                            "initdb: hint: If you want to create a new database system, either remove or empty the directory \"{folder}\" or run initdb with an argument other than \"{folder}\"."
                        )
                    }
            }
        };

        ctx.eprintln(&message);
        Err(ExitStatus::Code(1))
    }

    /// Checks the password and the data directory before anything is created.
    pub(super) fn start_initdb(
        &mut self,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<(), ExitStatus> {
        let mut password = super::variable(ctx, "POSTGRES_PASSWORD");
        if let Some(file) = super::variable(ctx, "POSTGRES_PASSWORD_FILE") {
            password = ctx
                .read(&file)
                .ok()
                .map(|text| String::from_utf8_lossy(&text).trim_end().to_owned());
        }

        let trusts_all =
            super::variable(ctx, "POSTGRES_HOST_AUTH_METHOD").as_deref() == Some("trust");
        if password.is_none() && !trusts_all {
            ctx.eprintln(NO_PASSWORD);
            return Err(ExitStatus::Code(1));
        }

        let user = super::variable(ctx, "POSTGRES_USER").unwrap_or_else(|| "postgres".into());
        self.cluster = Cluster::new(&user, &password.unwrap_or_default());

        ctx.println(INITDB_HEADER);
        let checksums = if self.major == "18" { "enabled" } else { "disabled" };
        ctx.println(&format!("Data page checksums are {checksums}.\n"));
        self.check_data_dir(ctx)?;
        ctx.println(&format!("fixing permissions on existing directory {} ... ok", self.data_dir));
        Ok(())
    }

    /// Populates the data directory, creates `POSTGRES_DB` and runs the init scripts.
    pub(super) fn finish_initdb(
        &mut self,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<(), ExitStatus> {
        if let Err(error) = self.create(ctx) {
            let folder = &self.data_dir;
            ctx.eprintln(&format!(
                "initdb: error: could not write file \"{folder}/base/1/1255\": {error}"
            ));
            ctx.eprintln(&format!("initdb: removing contents of data directory \"{folder}\""));
            for name in ctx.list(folder).unwrap_or_default() {
                ctx.remove(&format!("{folder}/{name}"));
            }
            return Err(ExitStatus::Code(1));
        }

        ctx.println(INITDB_STEPS);
        ctx.println(&format!("    pg_ctl -D {} -l logfile start\n", self.data_dir));
        ctx.eprintln("initdb: warning: enabling \"trust\" authentication for local connections\ninitdb: hint: You can change this by editing pg_hba.conf or using the option -A, or --auth-local and --auth-host, the next time you run initdb.");
        ctx.println("waiting for server to start.... done\nserver started");

        let env = ctx.env();
        // The superuser is the only role so far.
        let user = self.cluster.roles.keys().next().cloned().unwrap_or_default();
        let database =
            env.get("POSTGRES_DB").filter(|name| !name.is_empty()).unwrap_or(&user).clone();
        if !self.cluster.databases.contains_key(&database) {
            // This cannot fail in a fresh data directory.
            let _made = self.execute(
                &user,
                "postgres",
                &format!("CREATE DATABASE \"{}\" ;", database.replace('"', "\"\"")),
                ctx,
            );
            ctx.println("CREATE DATABASE\n");
        }

        ctx.println("");
        self.run_scripts(&user, &database, ctx)?;
        ctx.println("waiting for server to shut down.... done\nserver stopped\n\nPostgreSQL init process complete; ready for start up.\n");
        Ok(())
    }

    /// Runs one statement as `user`. Returns its `psql` output or its error.
    fn execute(
        &mut self,
        user: &str,
        database: &str,
        sql: &str,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<String, String> {
        let request = PgRequest {
            user: user.to_owned(),
            database: database.to_owned(),
            is_local: true,
            queries: vec![Query::Sql(sql.to_owned())],
            ..PgRequest::default()
        };

        self.request_count += 1;
        let change =
            WalRecord { now: ctx.unix_millis() * 1_000, seed: self.request_count, request };

        let (response, _) = self.run_queries(&change, 0);
        // No WAL record is needed: a checkpoint follows the init scripts.
        let answer = response.answers.into_iter().next().unwrap_or_default();
        match answer.error {
            Some(error) => Err(error),
            None => Ok(answer.results.iter().map(format_result).collect()),
        }
    }

    fn run_scripts(
        &mut self,
        user: &str,
        database: &str,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<(), ExitStatus> {
        const ENTRYPOINT: &str = "/usr/local/bin/docker-entrypoint.sh";
        let mut names = ctx.list(INIT_SCRIPTS_DIR).unwrap_or_default();
        // A ConfigMap's volume has hidden entries such as `..data`.
        names.retain(|name| !name.starts_with('.'));

        for name in names {
            let file = format!("{INIT_SCRIPTS_DIR}/{name}");
            if [".sh", ".gz", ".xz", ".zst"].iter().any(|suffix| name.ends_with(suffix)) {
                ctx.eprintln(&format!("podlab does not run {file}: of such scripts only *.sql"));
                continue;
            }
            if !name.ends_with(".sql") {
                ctx.println(&format!("{ENTRYPOINT}: ignoring {file}\n"));
                continue;
            }

            ctx.println(&format!("{ENTRYPOINT}: running {file}"));
            let text = ctx
                .read(&file)
                .map(|bytes| String::from_utf8_lossy(&bytes).into_owned())
                .unwrap_or_default();
            for piece in ScriptSplitter::split(&text) {
                let ScriptItem::Sql(sql, line) = piece else { continue };
                match self.execute(user, database, &sql, ctx) {
                    Ok(text) => ctx.println(text.trim_end_matches('\n')),
                    Err(error) => {
                        // The directory stays initialized, so the next start skips this script.
                        let _unsaved = self.checkpoint(true, ctx);
                        ctx.eprintln(&format!("psql:{file}:{line}: {error}"));
                        return Err(ExitStatus::Code(3));
                    }
                }
            }
            ctx.println("\n");
        }

        let saved = self.checkpoint(true, ctx);
        saved.map_err(|error| {
            ctx.eprintln(&format!(
                "FATAL:  could not write to file \"pg_wal/xlogtemp.1\": {error}"
            ));
            ExitStatus::Code(1)
        })
    }
}

/// As `psql` prints it.
fn format_result(result: &super::protocol::StatementResult) -> String {
    match &result.columns {
        Some(_) => format_table(result, &Style::default()),
        None => format!("{}\n", result.tag),
    }
}
