//! The keywords of a `defaults`, `frontend`, `backend` or `listen` section.

use super::super::lines::{Line, after, is_among};
use super::super::settings::{
    ALWAYS, Action, Check, Condition, Member, Pool, Rule, Settings, Text, Value,
};
use super::acl::{Acls, text};
use crate::addresses::is_loopback;
use podlab_engine::SimDuration;
use podlab_machine::image::spec::parse_duration;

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
    pub(super) binds: Vec<(u16, bool)>,
    pub(super) rules: Vec<Rule>,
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
        let mut members = self.members.clone();
        members
            .iter_mut()
            .flat_map(|member| &mut member.check)
            .for_each(|check| check.path.clone_from(&self.check_path));
        Pool {
            members,
            timeout: self.timeout.filter(|it| *it > SimDuration::ZERO).unwrap_or(TIMEOUT),
        }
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
                    self.binds.push((
                        port.ok_or_else(|| {
                            format!("'bind' : missing port specification in '{address}'")
                        })?,
                        is_loopback(address),
                    ));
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
                self.check_path = Some(
                    words
                        .iter()
                        .copied()
                        .find(|word| word.starts_with('/'))
                        .unwrap_or("/")
                        .to_owned(),
                )
            }
            ["option", "forwardfor", ..] => self.rules.push(Rule(
                ALWAYS,
                Action::RequestHeader("X-Forwarded-For".into(), Text(vec![Value::Client])),
            )),
            ["monitor-uri", path] => {
                let page =
                    Text::literal("<html><body><h1>200 OK</h1>\nService ready.\n</body></html>\n");
                self.rules.insert(
                    0,
                    Rule(settings.glob(Value::Target, path), Action::Respond(200, page)),
                );
            }
            ["stats", "uri", path] => self.rules.push(Rule(
                settings.glob(Value::Target, &format!("{path}*")),
                Action::Respond(
                    200,
                    Text::literal("podlab does not model the statistics of HAProxy\n"),
                ),
            )),
            ["http-request" | "http-response" | "redirect", verb, ..] => {
                match action(words, settings) {
                    Some(action) => self.rules.push(Rule(when, action)),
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
        let options: Vec<&str> =
            line.words[3..].iter().chain(&self.server_defaults).map(String::as_str).collect();
        let number = |name, default| {
            after(&options, &[name]).and_then(|text| text.parse().ok()).unwrap_or(default)
        };

        let (host, port) = address.rsplit_once(':').unwrap_or((address, ""));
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
            weight: if options.contains(&"disabled") { 0 } else { number("weight", 1) },
            is_backup: options.contains(&"backup"),
            check: options.contains(&"check").then(|| Check {
                path: None,
                interval,
                fall: number("fall", CHECK.fall),
                rise: number("rise", CHECK.rise),
            }),
            ..Member::new(host, port.parse().unwrap_or(80))
        });
    }
}

fn action(words: &[&str], settings: &mut Settings) -> Option<Action> {
    let status = |default| {
        after(words, &["status", "deny_status", "code"])
            .and_then(|text| text.parse().ok())
            .unwrap_or(default)
    };

    Some(match *words.strip_prefix(&["http-request"]).unwrap_or(words) {
        ["http-response", "set-header" | "add-header", name, value] => {
            Action::ResponseHeader(name.into(), text(value))
        }
        ["http-response", "del-header", name] => Action::ResponseHeader(name.into(), text("")),
        ["set-header" | "add-header", name, value] => {
            Action::RequestHeader(name.into(), text(value))
        }
        ["del-header", name] => Action::RequestHeader(name.into(), text("")),
        ["set-path", path] if !path.contains(',') => Action::Rewrite(text(path)),
        ["replace-path", pattern, path] => Action::Each(vec![Rule(
            settings.regex(Value::Path, pattern),
            Action::Rewrite(text(path)),
        )]),
        ["deny", ..] => Action::Error(status(403)),
        ["return", ..] => Action::Respond(
            status(200),
            text(after(words, &["string", "lf-string"]).unwrap_or_default()),
        ),
        ["redirect", "location", target, ..] => Action::Redirect(status(302), text(target)),
        ["redirect", "prefix", prefix, ..] => {
            Action::Redirect(status(302), text(&format!("{prefix}%[url]")))
        }
        ["redirect", "scheme", scheme, ..] => {
            Action::Redirect(status(302), text(&format!("{scheme}://%[hdr(host)]%[url]")))
        }
        _ => return None,
    })
}
