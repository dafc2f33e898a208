//! Finds the words of a setting that are meant as the names of hosts.

/// After a key with one of these, a bare word is a host. `DB_USER=postgres` names none.
const HOST_KEYS: [&str; 9] =
    ["addr", "broker", "endpoint", "host", "server", "service", "upstream", "uri", "url"];
/// No request waits for what a key with one of these names.
const IDLE_KEYS: [&str; 19] = [
    "allowed",
    "callback",
    "collector",
    "cors",
    "datadog",
    "dd_agent",
    "jaeger",
    "metric",
    "no_proxy",
    "origin",
    "otel",
    "otlp",
    "redirect",
    "sentry",
    "smtp",
    "statsd",
    "trace",
    "tracing",
    "zipkin",
];

/// Build tools hand the variables with these prefixes to the browser, so the Pod does not call them.
const BROWSER_PREFIXES: [&str; 10] = [
    "EXPO_PUBLIC_",
    "GATSBY_",
    "NEXT_PUBLIC_",
    "NG_APP_",
    "NUXT_PUBLIC_",
    "PUBLIC_",
    "REACT_APP_",
    "STORYBOOK_",
    "VITE_",
    "VUE_APP_",
];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Mention<'t> {
    pub(super) host: &'t str,
    pub(super) port: Option<u16>,
    pub(super) is_http: bool,
}

impl Mention<'_> {
    /// Whether the host is a name that only the cluster's DNS could know.
    pub(super) fn is_in_cluster(self) -> bool {
        let is_name = self.host.starts_with(|first: char| first.is_ascii_lowercase())
            && self.host.bytes().all(|it| matches!(it, b'a'..=b'z' | b'0'..=b'9' | b'-' | b'.'));
        let is_local = ["localhost", "true", "false", "none", "null"].contains(&self.host);
        is_name && !is_local && (!self.host.contains('.') || self.host.contains(".svc"))
    }
}

/// Whether a setting is certainly one address, so that a name which no Service has is a mistake.
pub(super) fn is_address(name: &str, value: &str) -> bool {
    let name = name.to_ascii_lowercase();
    let ends = ["_addr", "_address", "_endpoint", "_host", "_uri", "_url"];
    ends.iter().any(|end| name.ends_with(end))
        && !value.trim().contains(char::is_whitespace)
        && !["file:", "sqlite", "unix:"].iter().any(|scheme| value.starts_with(scheme))
}

/// `name` is that of the variable or the file.
pub(super) fn of<'t>(name: &str, value: &'t str) -> Vec<Mention<'t>> {
    let has = |key: &str, words: &[&str]| {
        let key = key.to_ascii_lowercase();
        words.iter().any(|it| key.contains(it))
    };

    let mut mentions = Vec::new();
    if BROWSER_PREFIXES.iter().any(|prefix| name.starts_with(prefix)) {
        return mentions;
    }

    for line in value.lines().filter(|it| !it.trim_start().starts_with('#')) {
        let mut key = name;
        for list in line
            .split([' ', '\t', '=', ';', '"', '\'', '[', ']'])
            .filter(|it| it.contains(char::is_alphanumeric))
        {
            if ![name, key].iter().any(|it| has(it, &IDLE_KEYS)) {
                mentions.extend(list.split(',').filter_map(|it| read(it, has(key, &HOST_KEYS))));
            }
            key = list;
        }
    }
    mentions
}

/// Reads `[SCHEME://][USER@]HOST[:PORT][/PATH]`. Without any of those parts, it has to be expected.
pub(super) fn read(word: &str, is_expected: bool) -> Option<Mention<'_>> {
    let rest = word.split_once("://").map_or(word, |(_, rest)| rest.trim_start_matches('/'));
    // The driver of MySQL for Go writes `user@tcp(db:3306)/name`.
    let rest = rest.rsplit('@').next()?.trim_start_matches("tcp(");
    let mut authority = rest.split(['/', '?', ')']).next()?.split(':');
    let (host, port) = (authority.next()?, authority.next().and_then(|it| it.parse().ok()));

    if !is_expected && rest == word && port.is_none() && !host.contains(".svc") {
        return None;
    }
    Some(Mention { host, port, is_http: word.contains("http://") })
}

#[cfg(test)]
mod tests {
    #[test]
    fn only_what_is_meant_as_a_host_counts() {
        for (name, value, hosts) in [
            ("DATABASE_URL", "postgres://redis:secret@db:5432/web", &["db"][..]),
            ("DSN", "root:x@tcp(db:3306)/shop", &["db"]),
            ("REDIS_HOST", "cache", &["cache"]),
            ("KAFKA", "one:9092,two:9092", &["one", "two"]),
            ("args", "--user postgres --db-host db", &["db"]),
            ("app.yaml", "# host: old\ndb:\n  host: pg.shop\n  user: web", &["pg.shop"]),
            ("CONNECTION", "Host=db;Username=postgres", &["db"]),
            ("POSTGRES_USER", "postgres", &[]),
            ("OTEL_ENDPOINT", "http://collector:4317", &[]),
        ] {
            assert_eq!(Vec::from_iter(super::of(name, value).iter().map(|it| it.host)), hosts);
        }
    }
}
