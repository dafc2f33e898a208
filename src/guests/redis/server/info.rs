//! The Redis `INFO` command. The many fields that podlab does not model are omitted.

use podlab_machine::guest::{GuestContext, unix_millis};

use super::{Redis, VERSION};

/// In output order.
const SECTIONS: [&str; 7] =
    ["server", "clients", "memory", "persistence", "stats", "replication", "keyspace"];

/// Source: `bytesToHuman` in `util.c`.
fn bytes_to_human(bytes: u64) -> String {
    let units = [(1 << 30, "G"), (1 << 20, "M"), (1 << 10, "K")];
    let Some((size, unit)) = units.into_iter().find(|(size, _)| bytes >= *size) else {
        return format!("{bytes}B");
    };
    let hundredths = (bytes * 100 + size / 2) / size;
    format!("{}.{:02}{unit}", hundredths / 100, hundredths % 100)
}

impl Redis {
    /// Renders the named sections, or all if `names` is empty.
    pub(super) fn info(&self, names: &[String], ctx: &GuestContext<'_, '_>) -> String {
        let wants_all = names.is_empty()
            || names.iter().any(|name| ["all", "default", "everything"].contains(&name.as_str()));
        let wanted = SECTIONS
            .into_iter()
            .filter(|section| wants_all || names.iter().any(|name| name == section));

        let mut text = String::new();
        for name in wanted {
            if !text.is_empty() {
                text += "\r\n";
            }
            let title = name[..1].to_uppercase() + &name[1..];
            text += &format!("# {title}\r\n");
            for (field, value) in self.fields(name, ctx) {
                text += &format!("{field}:{value}\r\n");
            }
        }
        text
    }

    fn fields(&self, section: &str, ctx: &GuestContext<'_, '_>) -> Vec<(String, String)> {
        let used = self.used_memory();
        match section {
            "server" => {
                let seconds = ctx.now().since(ctx.started_at()).as_secs();
                vec![
                    field("redis_version", &VERSION),
                    field("redis_mode", &"standalone"),
                    field("arch_bits", &64),
                    field("process_id", &ctx.pid()),
                    field("tcp_port", &self.settings.text("port")),
                    field("uptime_in_seconds", &seconds),
                    field("uptime_in_days", &(seconds / 86_400)),
                    field("hz", &self.settings.text("hz")),
                    field("config_file", &self.settings.file.clone().unwrap_or_default()),
                ]
            }
            "clients" => {
                vec![
                    field("connected_clients", &1),
                    field("maxclients", &self.settings.text("maxclients")),
                    field("blocked_clients", &0),
                ]
            }
            "memory" => {
                let limit = self.settings.number("maxmemory");
                vec![
                    field("used_memory", &used),
                    field("used_memory_human", &bytes_to_human(used)),
                    field("used_memory_dataset", &self.memory_bytes()),
                    field("maxmemory", &limit),
                    field("maxmemory_human", &bytes_to_human(limit)),
                    field("maxmemory_policy", &self.settings.text("maxmemory-policy")),
                ]
            }
            "persistence" => {
                let status = if self.saving.has_failed { "err" } else { "ok" };
                let aof_status = if self.aof.write_error.is_some() { "err" } else { "ok" };
                vec![
                    field("loading", &0),
                    field(
                        "rdb_changes_since_last_save",
                        &self.changes().saturating_sub(self.saving.changes_at_last_save),
                    ),
                    field("rdb_bgsave_in_progress", &u8::from(self.is_saving())),
                    field("rdb_last_save_time", &(unix_millis(self.saving.last_save_at) / 1_000)),
                    field("rdb_last_bgsave_status", &status),
                    field("rdb_saves", &self.saving.saves),
                    field("aof_enabled", &u8::from(self.is_aof_enabled())),
                    field("aof_last_write_status", &aof_status),
                ]
            }
            "stats" => {
                let stats = &self.stats;
                vec![
                    field("total_connections_received", &stats.connections),
                    field("total_commands_processed", &stats.commands),
                    field("expired_keys", &stats.expired),
                    field("evicted_keys", &stats.evicted),
                    field("keyspace_hits", &stats.hits),
                    field("keyspace_misses", &stats.misses),
                    field("total_error_replies", &stats.errors),
                ]
            }
            "replication" => self.replication_info(ctx),
            "keyspace" => self.keyspace(ctx.unix_millis()),
            _ => Vec::new(),
        }
    }

    /// One line for each database that has keys.
    fn keyspace(&self, now: i64) -> Vec<(String, String)> {
        let mut lines = Vec::new();
        for (index, db) in self.databases.iter().filter(|(_, db)| db.len() > 0) {
            // Expiry times may be near the end of `i64`, so they are summed in a wider type.
            let mut count = 0;
            let mut total_ttl = 0;
            for expires_at in db.iter().filter_map(|(_, entry)| entry.expires_at) {
                count += 1;
                total_ttl += i128::from(expires_at) - i128::from(now);
            }

            let mean = total_ttl.checked_div(count).unwrap_or(0);
            lines.push((
                format!("db{index}"),
                format!("keys={},expires={count},avg_ttl={mean},subexpiry=0", db.len()),
            ));
        }
        lines
    }
}

fn field(name: &str, value: &dyn ToString) -> (String, String) {
    (name.to_owned(), value.to_string())
}
