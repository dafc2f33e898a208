//! `haproxy.cfg`: its sections, and how frontends lead to backends. Messages were compared with
//! HAProxy 2.6.

mod acl;
mod proxy;

use self::proxy::Proxy;
use super::Dialect;
use super::lines::{self, Line, is_among};
use super::settings::{ALWAYS, Action, Rule, Settings, Site};
use podlab_guest_common::server::Started;
use podlab_machine::cri::HttpResponse;
use podlab_machine::guest::GuestContext;
use podlab_machine::http::reason_phrase;
use podlab_machine::signal::Signal;

const OTHER_SECTIONS: &str =
    "global resolvers peers userlist mailers cache program ring http-errors crt-store log-forward";

#[derive(Debug)]
struct Haproxy;

pub fn start() -> Started {
    super::start(&Haproxy)
}

impl Dialect for Haproxy {
    fn read(&self, args: &[&str], ctx: &mut GuestContext<'_, '_>) -> Result<Settings, String> {
        let pid = ctx.pid();
        let alert = |text: &str| {
            text.lines()
                .map(|line| format!("[ALERT]    ({pid}) : {line}"))
                .collect::<Vec<_>>()
                .join("\n")
        };
        let mut settings =
            read_files(args, ctx).and_then(|lines| parse(&lines)).map_err(|text| alert(&text))?;
        settings.hosts.iter_mut().for_each(|(_, error)| *error = alert(error));
        Ok(settings)
    }

    fn check_message(&self, args: &[&str]) -> Option<String> {
        args.contains(&"-c").then(|| "Configuration file is valid".into())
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

fn read_files(args: &[&str], ctx: &mut GuestContext<'_, '_>) -> Result<Vec<Line>, String> {
    let mut all = Vec::new();
    for path in args.windows(2).filter(|pair| pair[0] == "-f").map(|pair| pair[1]) {
        let in_folder = ctx.list(path).map(|names| {
            names
                .iter()
                .filter(|name| name.ends_with(".cfg"))
                .map(|name| format!("{path}/{name}"))
                .collect()
        });

        for file in in_folder.unwrap_or_else(|_| vec![path.to_owned()]) {
            let text = ctx.read_text(&file).map_err(|error| {
                format!("config : Cannot open configuration file/directory {file} : {error}")
            })?;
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

            all.extend(lines::read(
                &file,
                &lines::substitute(&text, "${", &ctx.env()),
                ['"', '\''],
            ));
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
            ["defaults", ..] => (section, defaults) = ("defaults", Proxy::default()),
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
                let proxy = proxies
                    .last_mut()
                    .filter(|_| section != "defaults")
                    .map_or(&mut defaults, |(_, proxy)| proxy);
                proxy
                    .read(line, section, &mut settings)
                    .map_err(|text| parsing_error(line, &format!(" : {text}")))?;
            }
        }
    }

    for (kind, proxy) in &proxies {
        settings.pools.extend((*kind != "frontend").then(|| (proxy.name.clone(), proxy.pool())));
        let rule = Rule(ALWAYS, Action::Each(frontend_rules(proxy, kind, &proxies)?));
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
        rules.push(Rule(
            when,
            Action::all([
                Action::Each(backend.rules.clone()),
                Action::Proxy(vec![(name.clone(), 1)]),
            ]),
        ));
    }
    rules.push(Rule(
        ALWAYS,
        Action::Proxy((kind == "listen").then(|| (proxy.name.clone(), 1)).into_iter().collect()),
    ));
    Ok(rules)
}
