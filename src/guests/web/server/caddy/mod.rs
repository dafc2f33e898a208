//! Caddy's commands, and the blocks and sites of a Caddyfile. Messages were compared with Caddy
//! 2.6.

mod directives;

use self::directives::Reader;
use super::Dialect;
use super::lines::{self, DEPTH_MAX, Line, after};
use super::settings::{ALWAYS, Condition, Rule, Settings, Site, Value};
use crate::addresses::is_loopback;
use podlab_engine::Sort;
use podlab_guest_common::connection::Received;
use podlab_guest_common::server::Started;
use podlab_machine::cri::HttpResponse;
use podlab_machine::guest::GuestContext;
use podlab_machine::signal::Signal;

#[derive(Debug)]
struct Caddy;

pub fn start() -> Started {
    super::start(&Caddy)
}

impl Dialect for Caddy {
    fn read(&self, args: &[&str], ctx: &mut GuestContext<'_, '_>) -> Result<Settings, String> {
        let option = |name, default| after(args, &[name]).unwrap_or(default);
        let file = after(args, &["--config", "-c"]).unwrap_or("Caddyfile");
        let text = match args.first().copied() {
            _ if file.ends_with(".json") => {
                return Err("podlab reads only a Caddyfile, not JSON".into());
            }
            Some("run" | "validate") => ctx.read_text(file).map_err(|error| {
                format!(
                    "Error: reading config file: open {file}: {}",
                    error.to_string().to_lowercase()
                )
            })?,
            Some("file-server") => {
                let browse = if args.contains(&"--browse") { "browse" } else { "" };
                format!(
                    "{}\nroot * {}\nfile_server {browse}",
                    option("--listen", ":80"),
                    option("--root", ".")
                )
            }
            Some("reverse-proxy") => {
                format!("{}\nreverse_proxy {}", option("--from", "localhost"), option("--to", ""))
            }
            _ => {
                return Err(
                    "podlab models of caddy only run, validate, reload, stop, file-server and reverse-proxy".into()
                );
            }
        };

        let lines = lines::read(file, &lines::substitute(&text, "{$", &ctx.env()), ['"', '`']);
        nest(lines)
            .and_then(parse)
            .map_err(|text| format!("Error: adapting config using caddyfile: {text}"))
    }

    fn check_message(&self, args: &[&str]) -> Option<String> {
        args.starts_with(&["validate"]).then(|| "Valid configuration".into())
    }

    fn ready_message(&self) -> &'static str {
        r#"{"level":"info","msg":"serving initial configuration"}"#
    }

    fn bind_error(&self, port: u16) -> String {
        format!(
            "Error: loading initial config: loading new config: http app module: start: listening on :{port}: listen tcp :{port}: bind: address already in use"
        )
    }

    fn error_page(&self, status: u16) -> HttpResponse {
        HttpResponse::text(status, "")
    }

    fn proxy_error(&self, failure: Option<&Received>) -> HttpResponse {
        self.error_page(if failure.is_some() { 502 } else { 503 })
    }

    fn reloads_on(&self, signal: Signal) -> bool {
        signal == Signal::Usr1
    }
}

fn nest(lines: Vec<Line>) -> Result<Vec<Line>, String> {
    let unclosed = lines.last().map(|last| {
        format!(
            "{} - Syntax error: Unexpected token '{}', expecting '}}'",
            last.place(),
            last.words[last.words.len() - 1]
        )
    });

    let mut top = Vec::new();
    let mut open = Vec::<Line>::new();
    for mut line in lines {
        if open.len() > DEPTH_MAX {
            return Err(format!("{}: too many nested blocks", line.place()));
        }
        if line.words.pop_if(|last| last == "{").is_some() {
            open.push(line);
            continue;
        }
        if line.name() == "}" {
            line = open.pop().ok_or_else(|| {
                format!(
                    "{} - Error during parsing: Unexpected '}}' because no matching opening brace",
                    line.place()
                )
            })?;
        }
        open.last_mut().map_or(&mut top, |parent| &mut parent.block).push(line);
    }

    unclosed.filter(|_| !open.is_empty()).map_or(Ok(top), Err)
}

fn parse(blocks: Vec<Line>) -> Result<Settings, String> {
    // The block without a name holds the global options.
    let (snippets, mut sites): (Vec<_>, Vec<_>) = blocks
        .into_iter()
        .filter(|it| !it.words.is_empty())
        .partition(|it| it.name().starts_with('('));
    let mut settings = Settings::default();
    if sites.extract_if(.., |it| it.name() == "import").count() > 0 {
        settings.leave_out("import");
    }

    // A single site needs no braces.
    if sites.first().is_some_and(|first| first.block.is_empty()) {
        sites[0].block = sites.split_off(1);
    }

    for site in &sites {
        let action = Reader::new(&mut settings, &snippets).block(&site.block, true)?;
        let is_loopback = site
            .block
            .iter()
            .any(|line| matches!(line.words()[..], ["bind", address] if is_loopback(address)));
        for address in
            site.words.iter().flat_map(|word| word.split(',')).filter(|it| !it.is_empty())
        {
            let (scheme, place) = address
                .trim_end_matches('/')
                .split_once(":/")
                .map_or(("", address), |(scheme, place)| (scheme, place.trim_matches('/')));
            let (host, port) = if address == "http://" {
                ("", "80")
            } else {
                place
                    .split_once(':')
                    .unwrap_or((place, if scheme == "http" { "80" } else { "443" }))
            };
            let port = port.parse().map_err(|_| format!("parsing key: invalid port '{port}'"))?;
            if scheme != "http" && port != 80 && !host.is_empty() {
                settings.leave_out(&format!("HTTPS for {host}"));
            }

            let when = if host.is_empty() { ALWAYS } else { settings.glob(Value::Host, host) };
            settings.sites.push(Site {
                port,
                is_loopback,
                is_tcp: false,
                rule: Rule(when, action.clone()),
            });
        }
    }

    // Sites with a host name come before those that take any.
    settings.sites.stable_sort_by_key(|site| !matches!(site.rule.0, Condition::Matches(..)));
    Ok(settings)
}
