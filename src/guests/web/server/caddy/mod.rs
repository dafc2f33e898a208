//! Caddy's commands, and the blocks and sites of a Caddyfile. Messages were compared with Caddy
//! 2.6.

mod directives;

use podlab_engine::Sort;
use podlab_guest_common::connection::Received;
use podlab_guest_common::server::Started;
use podlab_machine::cri::HttpResponse;
use podlab_machine::flags::Flags;
use podlab_machine::guest::GuestContext;
use podlab_machine::signal::Signal;
use podlab_pflag::{FlagSet, Parser, Text, flags};

use self::directives::Reader;
use super::Dialect;
use super::lines::{self, DEPTH_MAX, Line};
use super::settings::{ALWAYS, Condition, Rule, Settings, Site, Value};
use crate::addresses::is_loopback;

const USAGE: &str =
    "podlab models of caddy only run, validate, reload, stop, file-server and reverse-proxy";

#[derive(Debug)]
struct Caddy;

flags! {
    /// Those of its subcommands that podlab knows. It skips the others.
    struct CaddyFlags {
        browse: bool,
        config: Text as 'c',
        from: Text,
        listen: Text,
        root: Text,
        to: Text,
    }
}

pub fn start() -> Started {
    super::start(&Caddy)
}

impl Dialect for Caddy {
    fn read(&self, line: &Flags<'_>, ctx: &mut GuestContext<'_, '_>) -> Result<Settings, String> {
        let parsed = Parser::new(&CaddyFlags::specs()).skipping_unknown().parse(&ctx.argv()[1..]);
        let flags = CaddyFlags::from_parsed(&parsed.map_err(|error| format!("Error: {error}"))?);

        let file = flags.config.get().unwrap_or("Caddyfile");
        if file.ends_with(".json") {
            return Err("podlab reads only a Caddyfile, not JSON".into());
        }

        // The commands that need no file are turned into the Caddyfile that does the same.
        let text = match line.subcommand() {
            Some("run" | "validate") => ctx.read_text(file).map_err(|error| {
                format!("Error: reading config file: open {file}: {}", error.go_message())
            })?,
            Some("file-server") => {
                let address = flags.listen.get().unwrap_or(":80");
                let root = flags.root.get().unwrap_or(".");
                let browse = if flags.browse { "browse" } else { "" };
                format!("{address}\nroot * {root}\nfile_server {browse}")
            }
            Some("reverse-proxy") => {
                let from = flags.from.get().unwrap_or("localhost");
                format!("{from}\nreverse_proxy {}", flags.to.get().unwrap_or(""))
            }
            _ => return Err(USAGE.into()),
        };

        let lines = lines::read(file, &lines::substitute(&text, "{$", &ctx.env()), ['"', '`']);
        nest(lines)
            .and_then(parse)
            .map_err(|text| format!("Error: adapting config using caddyfile: {text}"))
    }

    fn check_message(&self, flags: &Flags<'_>) -> Option<String> {
        (flags.subcommand() == Some("validate")).then(|| "Valid configuration".into())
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

/// Moves the lines between braces into the block of the line that opens them.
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

    match unclosed {
        Some(error) if !open.is_empty() => Err(error),
        _ => Ok(top),
    }
}

fn parse(blocks: Vec<Line>) -> Result<Settings, String> {
    // The block without a name holds the global options.
    let (snippets, mut sites): (Vec<_>, Vec<_>) = blocks
        .into_iter()
        .filter(|block| !block.words.is_empty())
        .partition(|block| block.name().starts_with('('));
    let mut settings = Settings::default();
    if sites.extract_if(.., |site| site.name() == "import").count() > 0 {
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

        let addresses = site.words.iter().flat_map(|word| word.split(','));
        for address in addresses.filter(|address| !address.is_empty()) {
            let Address { scheme, host, port } = Address::split(address);
            let port = port.parse().map_err(|_| format!("parsing key: invalid port '{port}'"))?;
            if scheme != "http" && port != 80 && !host.is_empty() {
                settings.leave_out(&format!("HTTPS for {host}"));
            }

            let when = if host.is_empty() { ALWAYS } else { settings.glob(Value::Host, host) };
            settings.sites.push(Site {
                port,
                is_loopback,
                is_tcp: false,
                rule: Rule::new(when, action.clone()),
            });
        }
    }

    // Sites with a host name come before those that take any.
    settings
        .sites
        .stable_sort_by_key(|site| !matches!(site.rule.condition, Condition::Matches(..)));
    Ok(settings)
}

/// The address of a site. Scheme and host may be empty.
struct Address<'a> {
    scheme: &'a str,
    host: &'a str,
    port: &'a str,
}

impl<'a> Address<'a> {
    fn split(address: &'a str) -> Self {
        if address == "http://" {
            return Self { scheme: "", host: "", port: "80" };
        }

        let (scheme, place) = match address.trim_end_matches('/').split_once(":/") {
            Some((scheme, place)) => (scheme, place.trim_matches('/')),
            None => ("", address),
        };
        // Caddy serves HTTPS unless it is told otherwise.
        let usual_port = if scheme == "http" { "80" } else { "443" };
        let (host, port) = place.split_once(':').unwrap_or((place, usual_port));
        Self { scheme, host, port }
    }
}
