//! The keywords of a `defaults`, `frontend`, `backend` or `listen` section.

use podlab_engine::SimDuration;
use podlab_machine::image::spec::parse_duration;

use super::super::lines::{Line, after, is_among};
use super::super::settings::{
    ALWAYS, Action, Check, Condition, Member, Pool, Rule, Settings, Text, Value,
};
use super::acl::{Acls, text};
use crate::addresses::is_loopback;

const TUNING: &str = "backlog capture compression description enabled fullconn hash-type http-reuse id log log-tag maxconn no option timeout";
const NOT_MODELLED: &str = "balance cookie declare disabled email-alert errorfile errorfiles errorloc external-check filter http-after-response \
    http-check http-error http-send-name-header log-format monitor rate-limit retries retry-on source stats stick stick-table tcp-check \
    tcp-request tcp-response unique-id-format unique-id-header use-server";
/// HAProxy has no `timeout server` by default; this is how long Linux tries to connect.
const TIMEOUT: SimDuration = SimDuration::from_secs(127);
/// The defaults of `inter`, `fall` and `rise`.
const CHECK: Check = Check { path: None, interval: SimDuration::from_secs(2), fall: 3, rise: 2 };

#[derive(Clone, Debug, Default)]
pub(super) struct Proxy {
    pub(super) name: String,
    pub(super) is_http: bool,
    /// Each port, and whether it is bound to loopback only.
    pub(super) binds: Vec<(u16, bool)>,
    pub(super) rules: Vec<Rule>,
    /// `use_backend`
    pub(super) switches: Vec<(Condition, String)>,
    pub(super) default_backend: Option<String>,
    acls: Acls,
    members: Vec<Member>,
    server_defaults: Vec<String>,
    check_path: Option<String>,
    timeout: Option<SimDuration>,
}

/// A bare number counts milliseconds.
fn duration(text: &str) -> Option<SimDuration> {
    text.parse::<u32>().map_or_else(
        |_| parse_duration(text),
        |millis| Some(SimDuration::from_millis(millis.into())),
    )
}

impl Proxy {
    pub(super) fn named(&self, name: &str) -> Self {
        Self { name: name.to_owned(), ..self.clone() }
    }

    pub(super) fn pool(&self) -> Pool {
        // `option httpchk` may come after the servers that it applies to.
        let mut members = self.members.clone();
        for check in members.iter_mut().filter_map(|member| member.check.as_mut()) {
            check.path.clone_from(&self.check_path);
        }

        let timeout = self.timeout.filter(|timeout| *timeout > SimDuration::ZERO);
        Pool { members, timeout: timeout.unwrap_or(TIMEOUT) }
    }

    pub(super) fn read(
        &mut self,
        line: &Line,
        section: &str,
        settings: &mut Settings,
    ) -> Result<(), String> {
        let all = line.words();
        let (words, condition) = all.split_at(
            all.iter().position(|word| ["if", "unless"].contains(word)).unwrap_or(all.len()),
        );
        let kind = if line.name() == "use_backend" { "switching" } else { line.name() };
        let when = self
            .acls
            .condition(condition, settings)
            .map_err(|text| format!("error detected while parsing {kind} rule : {text}"))?;
        if words.contains(&"ssl") {
            settings.leave_out("ssl");
        }

        match *words {
            ["mode", mode @ ("http" | "tcp")] => self.is_http = mode == "http",
            ["mode", other] => return Err(format!("unknown proxy mode '{other}'.")),
            ["bind", addresses, ..] => {
                for address in addresses.split(',') {
                    let port = address.rsplit_once(':').and_then(|(_, port)| port.parse().ok());
                    let port = port.ok_or_else(|| {
                        format!("'bind' : missing port specification in '{address}'")
                    })?;
                    self.binds.push((port, is_loopback(address)));
                }
            }
            ["acl", name, ref test @ ..] => self.acls.declare(name, test, settings),
            ["use_backend", name] => self.switches.push((when, name.to_owned())),
            ["default_backend", name] => self.default_backend = Some(name.to_owned()),
            ["default-server", ..] => self.server_defaults.extend_from_slice(&line.words[1..]),
            ["server", name, address, ..] | ["server-template", name, _, address, ..] => {
                self.add_server(name, address, line, settings)
            }
            ["server", ..] => {
                return Err("'server' expects <name> and <addr>[:<port>] as arguments.".into());
            }
            ["timeout", "server", time] => self.timeout = duration(time),
            ["option", "httpchk", ..] | ["http-check", "send", ..] => {
                let path = words.iter().copied().find(|word| word.starts_with('/'));
                self.check_path = Some(path.unwrap_or("/").to_owned());
            }
            ["option", "forwardfor", ..] => self.rules.push(Rule::new(
                ALWAYS,
                Action::RequestHeader("X-Forwarded-For".into(), Text(vec![Value::Client])),
            )),
            ["monitor-uri", path] => {
                // It is answered before all other rules, wherever it stands.
                let page =
                    Text::literal("<html><body><h1>200 OK</h1>\nService ready.\n</body></html>\n");
                self.rules.insert(
                    0,
                    Rule::new(settings.glob(Value::Target, path), Action::Respond(200, page)),
                );
            }
            ["stats", "uri", path] => self.rules.push(Rule::new(
                settings.glob(Value::Target, &format!("{path}*")),
                Action::Respond(
                    200,
                    Text::literal("podlab does not model the statistics of HAProxy\n"),
                ),
            )),
            ["http-request" | "http-response" | "redirect", verb, ..] => {
                match action(words, settings) {
                    Some(action) => self.rules.push(Rule::new(when, action)),
                    None => settings.leave_out(&format!("{} {verb}", line.name())),
                }
            }
            ["balance", "roundrobin"] => {}
            _ if is_among(line.name(), TUNING) => {}
            _ if is_among(line.name(), NOT_MODELLED) => settings.leave_out(line.name()),
            _ => return Err(format!("unknown keyword '{}' in '{section}' section", line.name())),
        }
        Ok(())
    }

    fn add_server(&mut self, name: &str, address: &str, line: &Line, settings: &mut Settings) {
        // The server's own options come first, so they win over `default-server`.
        let options: Vec<&str> =
            line.words[3..].iter().chain(&self.server_defaults).map(String::as_str).collect();

        let (host, port) = address.rsplit_once(':').unwrap_or((address, ""));
        // Without `resolvers` or `init-addr none`, a name that does not resolve stops the start.
        if !options.contains(&"resolvers")
            && after(&options, &["init-addr"]).is_none_or(|methods| !methods.contains("none"))
        {
            let error = format!(
                "config : [{}] : 'server {}/{name}' : could not resolve address '{host}'.",
                line.place(),
                self.name
            );
            settings
                .hosts
                .push((host.to_owned(), error + "\nconfig : Failed to initialize server(s) addr."));
        }

        let interval = after(&options, &["inter"]).and_then(duration).unwrap_or(CHECK.interval);
        self.members.push(Member {
            name: name.to_owned(),
            weight: if options.contains(&"disabled") {
                0
            } else {
                number(&options, "weight").unwrap_or(1)
            },
            is_backup: options.contains(&"backup"),
            check: options.contains(&"check").then(|| Check {
                path: None,
                interval,
                fall: number(&options, "fall").unwrap_or(CHECK.fall),
                rise: number(&options, "rise").unwrap_or(CHECK.rise),
            }),
            ..Member::new(host, port.parse().unwrap_or(80))
        });
    }
}

fn number(options: &[&str], name: &str) -> Option<u32> {
    after(options, &[name])?.parse().ok()
}

/// What an `http-request`, `http-response` or `redirect` line does; `None` if it is not modelled.
fn action(words: &[&str], settings: &mut Settings) -> Option<Action> {
    let status =
        after(words, &["status", "deny_status", "code"]).and_then(|text| text.parse().ok());
    let redirect_status = status.unwrap_or(302);

    Some(match *words.trim_prefix(&["http-request"]) {
        ["http-response", "set-header" | "add-header", name, value] => {
            Action::ResponseHeader(name.into(), text(value))
        }
        ["http-response", "del-header", name] => Action::ResponseHeader(name.into(), text("")),
        ["set-header" | "add-header", name, value] => {
            Action::RequestHeader(name.into(), text(value))
        }
        ["del-header", name] => Action::RequestHeader(name.into(), text("")),
        ["set-path", path] if !path.contains(',') => Action::Rewrite(text(path)),
        ["replace-path", pattern, path] => Action::Each(vec![Rule::new(
            settings.regex(Value::Path, pattern),
            Action::Rewrite(text(path)),
        )]),
        ["deny", ..] => Action::Error(status.unwrap_or(403)),
        ["return", ..] => {
            let body = after(words, &["string", "lf-string"]).unwrap_or("");
            Action::Respond(status.unwrap_or(200), text(body))
        }
        ["redirect", "location", target, ..] => Action::Redirect(redirect_status, text(target)),
        ["redirect", "prefix", prefix, ..] => {
            Action::Redirect(redirect_status, text(&format!("{prefix}%[url]")))
        }
        ["redirect", "scheme", scheme, ..] => {
            Action::Redirect(redirect_status, text(&format!("{scheme}://%[hdr(host)]%[url]")))
        }
        _ => return None,
    })
}
