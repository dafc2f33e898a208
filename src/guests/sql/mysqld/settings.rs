//! The system variables of MySQL: defaults, option files and the command line. Unknown options are
//! accepted, except well-known ones that the version no longer has.

use podlab_engine::SortedMap;
use podlab_guest_common::glob::expand_path;
use podlab_machine::guest::GuestContext;

/// What the images read or include.
const FILES: [&str; 4] =
    ["/etc/my*.cnf", "/etc/mysql/my*.cnf", "/etc/mysql/conf.d/*.cnf", "/etc/mysql/*.conf.d/*.cnf"];
/// Source: the reference of server system variables.
const DEFAULTS: &str = "autocommit=ON bind_address=* character_set_server=utf8mb4 datadir=/var/lib/mysql/ gtid_mode=OFF \
    innodb_buffer_pool_size=134217728 max_allowed_packet=67108864 max_connections=151 port=3306 read_only=OFF server_id=1 \
    super_read_only=OFF time_zone=SYSTEM wait_timeout=28800";

/// Variables that old configurations often set, after the first series of the image without them.
const REMOVED: [([u32; 2], &str); 3] = [
    (
        [8, 0],
        "innodb_file_format innodb_large_prefix query_cache_limit query_cache_size query_cache_type",
    ),
    (
        [8, 4],
        "default_authentication_plugin expire_logs_days master_info_repository relay_log_info_repository",
    ),
    ([9, 0], "mysql_native_password"),
];

pub(super) enum SettingsError {
    /// The message about an option file.
    File(String),
    /// `name=value` of a variable that this version does not have.
    UnknownVariable(String),
}

#[derive(Clone, Debug)]
pub(super) struct Settings(pub(super) SortedMap<String, String>);

impl Settings {
    pub(super) fn read(ctx: &mut GuestContext<'_, '_>) -> Result<Self, SettingsError> {
        let mut settings = Self(SortedMap::new());
        let env = ctx.env();
        for option in DEFAULTS.split(' ') {
            settings.set(option);
        }
        let version = env
            .get("MARIADB_VERSION")
            .map(|number| format!("{number}-MariaDB"))
            .or(env.get("MYSQL_VERSION").cloned());
        settings.0.extend([
            ("version".to_owned(), version.unwrap_or_default()),
            ("hostname".to_owned(), ctx.hostname().to_owned()),
        ]);
        // The binary log is on by default only since MySQL 8.
        settings.set(if settings.is_mariadb() || settings.is_version_5() {
            "skip-log-bin"
        } else {
            "log-bin"
        });

        // Later settings win: the defaults, then the files, then the command line.
        let view = ctx.view().map_err(|error| SettingsError::File(error.to_string()))?;
        for file in FILES.map(|pattern| expand_path(&view, "/", pattern)).concat() {
            settings.read_file(&file, &ctx.read_text(&file).unwrap_or_default())?;
        }
        for option in ctx.argv().iter().filter_map(|arg| arg.strip_prefix("--")) {
            if option != "version" {
                settings.set_option(option)?;
            }
        }
        Ok(settings)
    }

    fn read_file(&mut self, file: &str, text: &str) -> Result<(), SettingsError> {
        let mut group = None;
        for (line, number) in
            text.lines().filter_map(|line| line.split('#').next()).map(str::trim).zip(1..)
        {
            match (line.chars().next(), group) {
                // A comment, or an `!include`, whose usual targets are in `FILES`.
                (None | Some(';' | '!'), _) => {}
                (Some('['), _) => group = Some(line),
                (_, None) => {
                    return Err(SettingsError::File(format!(
                        "mysqld: [ERROR] Found option without preceding group in config file {file} at line {number}."
                    )));
                }
                (_, Some("[mysqld]" | "[server]" | "[mariadb]" | "[mariadbd]")) => {
                    self.set_option(line)?
                }
                _ => {}
            }
        }
        Ok(())
    }

    /// Like `set`, for what the user has written.
    fn set_option(&mut self, option: &str) -> Result<(), SettingsError> {
        if let Some((name, value)) = option.split_once('=')
            && self.is_removed(&name.trim().replace('-', "_"))
        {
            return Err(SettingsError::UnknownVariable(format!(
                "{}={}",
                name.trim(),
                value.trim()
            )));
        }
        self.set(option);
        Ok(())
    }

    fn is_removed(&self, name: &str) -> bool {
        let mut numbers = self.text("version").split('.').map(|part| part.parse().unwrap_or(0));
        let series = [numbers.next(), numbers.next()].map(|number| number.unwrap_or(0));
        let mut lists = REMOVED.iter().filter(|(since, _)| series >= *since);
        !self.is_mariadb() && lists.any(|(_, names)| names.split(' ').any(|known| known == name))
    }

    /// `name=value`, or the name of a switch.
    pub(super) fn set(&mut self, option: &str) {
        let (name, value) = option.split_once('=').unwrap_or((option, "ON"));
        let name = name.trim().replace('-', "_");
        let value = value.trim().trim_matches(['"', '\'']);
        let is_on = ["on", "1", "true"].contains(&value.to_lowercase().as_str());

        // `super_read_only` implies `read_only`, so each can change the other.
        let (names, value): (&[&str], _) = match (name.as_str(), is_on) {
            ("skip_log_bin" | "disable_log_bin", _) => (&["log_bin"], "OFF"),
            ("super_read_only", true) => (&["read_only", "super_read_only"], "ON"),
            ("read_only", false) => (&["read_only", "super_read_only"], "OFF"),
            ("log_bin", _) | ("read_only", true) => (&[&name], "ON"),
            ("super_read_only", false) => (&[&name], "OFF"),
            _ => (&[&name], value),
        };
        self.0.extend(names.iter().map(|name| ((*name).to_owned(), value.to_owned())));
    }

    pub(super) fn text(&self, name: &str) -> &str {
        self.0.get(name).map_or("", String::as_str)
    }

    pub(super) fn is_on(&self, name: &str) -> bool {
        self.text(name) == "ON"
    }

    pub(super) fn is_mariadb(&self) -> bool {
        self.text("version").ends_with("MariaDB")
    }

    pub(super) fn is_version_5(&self) -> bool {
        self.text("version").starts_with("5.")
    }
}
