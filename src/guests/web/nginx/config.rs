//! A configuration of nginx that has been checked.

use std::net::IpAddr;

use podlab_engine::SortedMap;
use podlab_machine::http::split_url;
use regex::{Regex, RegexBuilder};

use super::rewrite::{condition, map_pattern};
use super::syntax::Directive;

/// The first words of directives that change nothing that podlab shows, up to an underscore.
const TUNING: &str = "absolute accept aio charset chunked client connection debug default directio disable env error etag events \
    expires gzip http2 ignore keepalive large lingering load lock log map master max merge multi open output pcre pid port \
    postpone proxy read recursive rewrite request reset resolver send sendfile server ssl tcp thread timer types underscores \
    use user variables worker working zone daemon";
/// The same for directives that would change responses; the user is told that they do not.
const NOT_MODELLED: &str = "add allow auth autoindex dav deny empty fastcgi geo geoip grpc gunzip hash http3 image internal ip js least limit mail \
    memcached mirror mp4 otel perl quic random real satisfy scgi secure set slice split ssi stream stub sub userid uwsgi valid";

const CLUSTER_DNS: &str = "kube-dns.kube-system.svc.cluster.local";

/// The parameters of `listen` that have no value.
const LISTEN_SWITCHES: [&str; 9] = [
    "default_server",
    "default",
    "ssl",
    "http2",
    "quic",
    "reuseport",
    "deferred",
    "bind",
    "proxy_protocol",
];

#[derive(Debug, Default)]
pub(super) struct Config {
    pub(super) main: Directive,
    /// By their text, and whether they ignore case.
    patterns: SortedMap<(String, bool), Regex>,
    /// The names that must resolve before the configuration is used, each with the error if it does
    /// not.
    pub(super) hosts: Vec<(String, String)>,
    pub(super) not_modelled: Vec<String>,
}

impl Config {
    pub(super) fn new(main: Directive) -> Result<Self, String> {
        let mut config = Self::default();
        config.check(&main, &main)?;
        main.get("events").ok_or("no \"events\" section in configuration")?;
        Ok(Self { main, ..config })
    }

    pub(super) fn servers(&self) -> impl Iterator<Item = &Directive> + Clone {
        self.main.all("http").flat_map(|http| http.all("server"))
    }

    /// `None` if the operator is not one of `~`, or podlab cannot match the pattern.
    pub(super) fn pattern(&self, operator: &str, text: &str) -> Option<&Regex> {
        if !operator.contains('~') {
            return None;
        }
        self.patterns.get(&(text.to_owned(), operator.ends_with('*')))
    }

    fn compile(&mut self, operator: &str, text: &str) -> Result<(), String> {
        let ignores_case = operator.ends_with('*');
        match RegexBuilder::new(text).case_insensitive(ignores_case).build() {
            Ok(pattern) => _ = self.patterns.insert((text.to_owned(), ignores_case), pattern),
            Err(error) if error.to_string().ends_with("unclosed group") => {
                return Err(format!(
                    "pcre2_compile() failed: missing closing parenthesis in \"{text}\""
                ));
            }
            // PCRE knows more than `regex`, such as lookarounds, so the pattern may well be valid.
            Err(_) => self.not_modelled.push(format!("the pattern {text}")),
        }
        Ok(())
    }

    fn check(&mut self, parent: &Directive, main: &Directive) -> Result<(), String> {
        const HTTP: &[&str] = &["http", "server", "location", "if"];
        for directive in parent.children() {
            let name = directive.name.as_str();

            // Where a directive may stand, how many arguments it takes, and whether it has a block.
            let (contexts, counts, has_block): (&[&str], _, _) = match name {
                "http" | "events" => (&[""], 0..=0, true),
                "user" | "worker_processes" | "pid" | "daemon" => (&[""], 1..=2, false),
                "server" if parent.name == "upstream" => (&["upstream"], 1..=usize::MAX, false),
                "server" => (&["http"], 0..=0, true),
                "upstream" => (&["http"], 1..=1, true),
                "location" => (&HTTP[1..3], 1..=2, true),
                "if" => (&HTTP[1..3], 1..=usize::MAX, true),
                "rewrite" => (&HTTP[1..], 2..=3, false),
                "set" => (&HTTP[1..], 2..=2, false),
                "break" => (&HTTP[1..], 0..=0, false),
                "map" => (&["http"], 2..=2, true),
                "listen" | "server_name" => (&["server"], 1..=usize::MAX, false),
                "resolver" => (&["http", "server", "location", "upstream"], 1..=usize::MAX, false),
                "root" => (HTTP, 1..=1, false),
                "alias" | "proxy_pass" => (&HTTP[2..], 1..=1, false),
                "return" => (&HTTP[1..], 1..=2, false),
                "index" | "access_log" => (HTTP, 1..=usize::MAX, false),
                "error_page" | "try_files" => (HTTP, 2..=usize::MAX, false),
                "add_header" | "proxy_set_header" => (HTTP, 2..=3, false),
                _ if name.ends_with("_temp_path") || has_first_word(name, TUNING) => continue,
                _ if has_first_word(name, NOT_MODELLED) => {
                    self.not_modelled.push(name.to_owned());
                    continue;
                }
                _ => return Err(directive.error(&format!("unknown directive \"{name}\""))),
            };

            let checked = match (has_block, directive.block.is_some()) {
                _ if !contexts.contains(&parent.name.as_str()) => {
                    Err(format!("\"{name}\" directive is not allowed here"))
                }
                (true, false) => Err(format!("directive \"{name}\" has no opening \"{{\"")),
                (false, true) => Err(format!("directive \"{name}\" is not terminated by \";\"")),
                _ if !counts.contains(&directive.args.len()) => {
                    Err(format!("invalid number of arguments in \"{name}\" directive"))
                }
                _ => self.check_arguments(directive, main),
            };
            checked.map_err(|message| directive.error(&message))?;

            // The lines of a `map` are entries, not directives.
            if name != "map" {
                self.check(directive, main)?;
            }
        }
        Ok(())
    }

    fn check_arguments(&mut self, directive: &Directive, main: &Directive) -> Result<(), String> {
        let first = directive.arg(0);
        match directive.name.as_str() {
            "listen" => {
                listen_port(directive).ok_or_else(|| {
                    format!("host not found in \"{first}\" of the \"listen\" directive")
                })?;
                let mut switches = directive.args[1..].iter().filter(|arg| !arg.contains('='));
                if let Some(other) = switches.find(|arg| !LISTEN_SWITCHES.contains(&arg.as_str())) {
                    return Err(format!("invalid parameter \"{other}\""));
                }
            }
            "location" if first.starts_with('~') => self.compile(first, directive.arg(1))?,
            "rewrite" => match directive.arg(2) {
                "" | "last" | "break" | "redirect" | "permanent" => self.compile("~", first)?,
                other => return Err(format!("invalid parameter \"{other}\"")),
            },
            "if" => {
                if let [_, operator, pattern] = condition(directive)?[..]
                    && operator.contains('~')
                {
                    self.compile(operator, pattern)?;
                }
            }
            "map" => {
                for (operator, pattern) in
                    directive.children().iter().filter_map(|entry| map_pattern(&entry.name))
                {
                    self.compile(operator, pattern)?;
                }
            }
            "resolver" => self.check_resolver(directive)?,
            "set" if !first.starts_with('$') => {
                return Err(format!("invalid variable name \"{first}\""));
            }
            // With a variable the name is known, and resolved, only for each request.
            "proxy_pass" if first.contains('$') => {}
            "proxy_pass" if !first.starts_with("http://") && !first.starts_with("https://") => {
                return Err("invalid URL prefix".into());
            }
            "proxy_pass" | "server" if !first.is_empty() => {
                let (host, ..) = split_url(first)
                    .map_err(|_| format!("invalid port in upstream \"{first}\""))?;

                // `proxy_pass` may name an `upstream` block instead of a host.
                let is_member = directive.name == "server";
                if is_member || upstream(main, &host).is_none() {
                    let shown = if is_member { first } else { &host };
                    let error = directive.error(&format!("host not found in upstream \"{shown}\""));
                    self.hosts.push((host, error));
                }
            }
            _ => {}
        }
        Ok(())
    }

    /// Name servers that are given by name are resolved at the start. Source:
    /// `ngx_resolver_create`.
    fn check_resolver(&mut self, directive: &Directive) -> Result<(), String> {
        let mut servers = directive.args.iter().filter(|arg| !arg.contains('=')).peekable();
        servers.peek().ok_or("no name servers defined")?;

        // An IPv6 address stands in brackets. The Service `kube-dns` is in every real cluster, but
        // here only with the add-on.
        let is_known = |server: &str| server.starts_with('[') || server.starts_with(CLUSTER_DNS);
        for server in servers.filter(|server| !is_known(server)) {
            let (host, ..) =
                split_url(server).map_err(|_| format!("invalid port in resolver \"{server}\""))?;
            let error = directive.error(&format!("host not found in resolver \"{server}\""));
            self.hosts.push((host, error));
        }
        Ok(())
    }
}

fn has_first_word(name: &str, words: &str) -> bool {
    words.split(' ').any(|word| name.split('_').next() == Some(word))
}

pub(super) fn upstream<'a>(main: &'a Directive, name: &str) -> Option<&'a Directive> {
    main.get("http")?.all("upstream").find(|upstream| upstream.arg(0).eq_ignore_ascii_case(name))
}

pub(super) fn listen_port(listen: &Directive) -> Option<u16> {
    let last = listen.arg(0).rsplit(':').next()?;
    // An address without a port means port 80.
    if last == "localhost" || last.parse::<IpAddr>().is_ok() { Some(80) } else { last.parse().ok() }
}

/// The ports of a server; 80 if it has no `listen`.
pub(super) fn ports(server: &Directive) -> impl Iterator<Item = u16> {
    server.all("listen").filter_map(listen_port).chain(server.get("listen").is_none().then_some(80))
}

/// Whether a server listens on `port` with a parameter such as `ssl`.
pub(super) fn listens_with(server: &Directive, port: u16, parameter: &str) -> bool {
    server.all("listen").any(|listen| {
        listen_port(listen) == Some(port) && listen.args.iter().any(|arg| arg == parameter)
    })
}
