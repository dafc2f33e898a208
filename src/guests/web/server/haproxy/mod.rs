//! `haproxy.cfg`: its sections, and how frontends lead to backends. Messages were compared with
//! HAProxy 2.6.

mod acl;
mod proxy;

use podlab_guest_common::server::Started;
use podlab_machine::cri::HttpResponse;
use podlab_machine::flags::Flags;
use podlab_machine::guest::GuestContext;
use podlab_machine::http::reason_phrase;
use podlab_machine::signal::Signal;

use self::proxy::Proxy;
use super::Dialect;
use super::lines::{self, Line, is_among};
use super::settings::{ALWAYS, Action, Rule, Settings, Site};

const OTHER_SECTIONS: &str =
    "global resolvers peers userlist mailers cache program ring http-errors crt-store log-forward";

#[derive(Debug)]
struct Haproxy;

pub fn start() -> Started {
    super::start(&Haproxy)
}

impl Dialect for Haproxy {
    fn read(&self, flags: &Flags<'_>, ctx: &mut GuestContext<'_, '_>) -> Result<Settings, String> {
        let pid = ctx.pid();
        let settings = read_files(flags, ctx).and_then(|lines| parse(&lines));
        let mut settings = settings.map_err(|text| alert(pid, &text))?;
        for (_, error) in &mut settings.hosts {
            *error = alert(pid, error);
        }
        Ok(settings)
    }

    fn check_message(&self, flags: &Flags<'_>) -> Option<String> {
        flags.has("-c").then(|| "Configuration file is valid".into())
    }

    fn ready_message(&self) -> &'static str {
        "[NOTICE]   (1) : Loading success."
    }

    fn bind_error(&self, port: u16) -> String {
        format!(
            "[ALERT]    (1) : cannot bind socket (Address already in use) for [0.0.0.0:{port}]."
        )
    }

    fn error_page(&self, status: u16) -> HttpResponse {
        let text = match status {
            502 => "The server returned an invalid or incomplete response.",
            503 => "No server is available to handle this request.",
            504 => "The server didn't respond in time.",
            _ => "Request forbidden by administrative rules.",
        };
        HttpResponse::text(
            status,
            format!(
                "<html><body><h1>{status} {}</h1>\n{text}\n</body></html>\n",
                reason_phrase(status)
            ),
        )
    }

    fn reloads_on(&self, signal: Signal) -> bool {
        matches!(signal, Signal::Hup | Signal::Usr2)
    }
}

fn alert(pid: u32, text: &str) -> String {
    let lines = text.lines().map(|line| format!("[ALERT]    ({pid}) : {line}"));
    lines.collect::<Vec<_>>().join("\n")
}

fn fatal(text: &str) -> String {
    format!("config : {text}\nconfig : Fatal errors found in configuration.")
}

fn parsing_error(line: &Line, text: &str) -> String {
    fatal(&format!(
        "parsing [{}]{text}\nconfig : Error(s) found in configuration file : {}",
        line.place(),
        line.file
    ))
}

fn read_files(flags: &Flags<'_>, ctx: &mut GuestContext<'_, '_>) -> Result<Vec<Line>, String> {
    let mut all = Vec::new();
    for path in flags.values(&["-f"]) {
        // A folder stands for its `.cfg` files.
        let files = match ctx.list(path) {
            Ok(names) => {
                let names = names.iter().filter(|name| name.ends_with(".cfg"));
                names.map(|name| format!("{path}/{name}")).collect()
            }
            Err(_) => vec![path.to_owned()],
        };

        for file in files {
            let text = ctx.read_text(&file).map_err(|error| {
                format!("config : Cannot open configuration file/directory {file} : {error}")
            })?;

            // HAProxy refuses a file without a final newline, as a ConfigMap with `|-` has it.
            if let Some(last) = text.rsplit('\n').next().filter(|last| !last.is_empty()) {
                let line = Line { file, number: text.lines().count(), ..Line::default() };
                return Err(parsing_error(
                    &line,
                    &format!(
                        ": Missing LF on last line, file might have been truncated at position {}.",
                        last.len() + 1
                    ),
                ));
            }

            let text = lines::substitute(&text, "${", &ctx.env());
            all.extend(lines::read(&file, &text, ['"', '\'']));
        }
    }
    Ok(all)
}

fn parse(lines: &[Line]) -> Result<Settings, String> {
    let mut settings = Settings::default();
    let mut defaults = Proxy::default();
    let mut proxies = Vec::new();
    let mut section = "";

    for line in lines {
        let words = line.words();
        settings.logs_requests |= matches!(words[..], ["log", "stdout" | "stderr", ..]);
        match words[..] {
            ["defaults", ..] => {
                section = "defaults";
                defaults = Proxy::default();
            }
            [kind @ ("frontend" | "backend" | "listen"), name, ..] => {
                section = kind;
                proxies.push((kind, defaults.named(name)));
            }
            [kind, ..] if is_among(kind, OTHER_SECTIONS) => section = kind,
            _ if is_among(section, OTHER_SECTIONS) => {}
            _ if section.is_empty() => {
                return Err(parsing_error(
                    line,
                    &format!(": unknown keyword '{}' out of section.", line.name()),
                ));
            }
            _ => {
                let proxy = match proxies.last_mut() {
                    Some((_, proxy)) if section != "defaults" => proxy,
                    _ => &mut defaults,
                };
                proxy
                    .read(line, section, &mut settings)
                    .map_err(|text| parsing_error(line, &format!(" : {text}")))?;
            }
        }
    }

    for (kind, proxy) in &proxies {
        if *kind != "frontend" {
            settings.pools.insert(proxy.name.clone(), proxy.pool());
        }
        let rule = Rule::new(ALWAYS, Action::Each(frontend_rules(proxy, kind, &proxies)?));
        settings.sites.extend(proxy.binds.iter().map(|&(port, is_loopback)| Site {
            port,
            is_loopback,
            is_tcp: !proxy.is_http,
            rule: rule.clone(),
        }));
    }

    if settings.sites.is_empty() {
        return Err(
            "[haproxy.main()] No enabled listener found (check for 'bind' directives) ! Exiting."
                .into(),
        );
    }
    Ok(settings)
}

/// The proxy's own rules, then each `use_backend`, then `default_backend`.
fn frontend_rules(proxy: &Proxy, kind: &str, all: &[(&str, Proxy)]) -> Result<Vec<Rule>, String> {
    let mut rules = proxy.rules.clone();
    let switches = proxy.switches.iter().map(|(when, name)| ("use_backend", when.clone(), name));
    for (keyword, when, name) in
        switches.chain(proxy.default_backend.iter().map(|name| ("default_backend", ALWAYS, name)))
    {
        let found = all.iter().find(|(kind, other)| *kind != "frontend" && other.name == *name);
        let (_, backend) = found.ok_or_else(|| {
            fatal(&format!("Proxy '{}': unable to find required {keyword}: '{name}'.", proxy.name))
        })?;
        rules.push(Rule::new(
            when,
            Action::all([
                Action::Each(backend.rules.clone()),
                Action::Proxy(vec![(name.clone(), 1)]),
            ]),
        ));
    }

    // What is left goes to the servers of a `listen` section. A frontend has none, and says 503.
    let own = if kind == "listen" { vec![(proxy.name.clone(), 1)] } else { Vec::new() };
    rules.push(Rule::new(ALWAYS, Action::Proxy(own)));
    Ok(rules)
}
