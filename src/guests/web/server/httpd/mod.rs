//! Apache's httpd: its ports and virtual hosts. Messages were compared with version 2.4.

mod host;
mod rewrite;
mod syntax;

use podlab_guest_common::server::Started;
use podlab_machine::cri::HttpResponse;
use podlab_machine::flags::Flags;
use podlab_machine::fs::path;
use podlab_machine::guest::GuestContext;
use podlab_machine::http::reason_phrase;
use podlab_machine::signal::Signal;

use self::host::Host;
use self::syntax::{Reader, syntax_error};
use super::Dialect;
use super::lines::Line;
use super::settings::{ALWAYS, Rule, Settings, Site, Value};
use crate::addresses::is_loopback;

/// `HTTPD_PREFIX` of the image.
const SERVER_ROOT: &str = "/usr/local/apache2";

#[derive(Debug)]
struct Httpd;

pub fn start() -> Started {
    super::start(&Httpd)
}

impl Dialect for Httpd {
    fn read(&self, flags: &Flags<'_>, ctx: &mut GuestContext<'_, '_>) -> Result<Settings, String> {
        let mut reader = Reader::default();
        let file = path::absolute(SERVER_ROOT, flags.first(&["-f"]).unwrap_or("conf/httpd.conf"));
        let lines = reader.file(&file, 0, ctx).map_err(|text| format!("httpd: {text}"))?;
        reader.check(&lines, ctx)?;
        let settings = parse(&lines)?;
        if self.check_message(flags).is_some() {
            return Ok(settings);
        }

        if settings.sites.is_empty() {
            return Err(
                "no listening sockets available, shutting down\nAH00015: Unable to open logs"
                    .into(),
            );
        }

        write_pid_file(&lines, ctx)?;
        Ok(settings)
    }

    fn check_message(&self, flags: &Flags<'_>) -> Option<String> {
        flags.has("-t").then(|| "Syntax OK".into())
    }

    fn ready_message(&self) -> &'static str {
        "[mpm_event:notice] AH00489: Apache/2.4.62 (Unix) configured -- resuming normal operations"
    }

    fn bind_error(&self, port: u16) -> String {
        format!(
            "(98)Address already in use: AH00072: make_sock: could not bind to address 0.0.0.0:{port}\nno listening sockets available, shutting down"
        )
    }

    fn error_page(&self, status: u16) -> HttpResponse {
        let title = reason_phrase(status);
        let text = match status {
            403 => "<p>You don't have permission to access this resource.</p>\n",
            404 => "<p>The requested URL was not found on this server.</p>\n",
            _ => "",
        };
        let head = format!(
            "<!DOCTYPE HTML PUBLIC \"-//IETF//DTD HTML 2.0//EN\">\n<html><head>\n<title>{status} {title}</title>\n</head>"
        );
        HttpResponse::text(
            status,
            format!("{head}<body>\n<h1>{title}</h1>\n{text}</body></html>\n"),
        )
    }

    fn reloads_on(&self, signal: Signal) -> bool {
        matches!(signal, Signal::Hup | Signal::Usr1)
    }
}

/// This is where httpd fails with a read-only root or as another user than root.
fn write_pid_file(lines: &[Line], ctx: &mut GuestContext<'_, '_>) -> Result<(), String> {
    let named =
        lines.iter().rfind(|line| line.is_named("pidfile")).and_then(|line| line.words.get(1));
    let file = path::absolute(SERVER_ROOT, named.map_or("logs/httpd.pid", String::as_str));

    let text = format!("{}\n", ctx.pid());
    ctx.replace_file(&file, &format!("{file}.tmp"), text.into_bytes()).map_err(|error| {
        format!(
            "[core:error] {error}: AH00099: could not create {file}\n[core:error] AH00100: httpd: could not log pid to file {file}"
        )
    })
}

/// Whether a `<VirtualHost>` has an address with this port, with `*` or without a port.
fn serves_port(section: &Line, port: u16) -> bool {
    section.words[1..].iter().any(|address| {
        address.rsplit_once(':').is_none_or(|(_, own)| own == "*" || own.parse() == Ok(port))
    })
}

fn parse(lines: &[Line]) -> Result<Settings, String> {
    let mut settings = Settings::default();
    let mut main = Host::new();
    main.read(lines, &mut settings)?;

    for listen in lines.iter().filter(|line| line.is_named("listen")) {
        let address = listen.words.get(1).map_or("", String::as_str);
        let port = address
            .rsplit(':')
            .next()
            .and_then(|port| port.parse().ok())
            .ok_or_else(|| syntax_error(listen, "Port must be specified"))?;

        let mut rules = Vec::new();
        let sections = lines.iter().filter(|line| line.is_named("<virtualhost"));
        for section in sections.filter(|section| serves_port(section, port)) {
            let mut host = main.inherited();
            host.read(&section.block, &mut settings)?;
            rules.push(Rule::new(
                settings.any_glob(&Value::Host, &host.names),
                host.action(&mut settings),
            ));
        }

        // The first virtual host also takes the names that none has.
        let fallback = match rules.first() {
            Some(first) => first.action.clone(),
            None => main.action(&mut settings),
        };
        rules.push(Rule::new(ALWAYS, fallback));

        settings.sites.extend(rules.into_iter().map(|rule| Site {
            port,
            is_loopback: is_loopback(address),
            is_tcp: false,
            rule,
        }));
    }
    Ok(settings)
}
