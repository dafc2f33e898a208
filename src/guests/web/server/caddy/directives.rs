//! The directives and matchers of a Caddyfile.

use std::cmp::Reverse;

use podlab_engine::{SimDuration, Sort, SortedMap};
use podlab_machine::http::split_url;
use podlab_machine::image::spec::parse_duration;

use super::super::lines::{Line, is_among};
use super::super::settings::{
    ALWAYS, Action, Check, Condition, Member, NEVER, Pool, Rule, Settings, Text, Value,
};

/// Caddy runs directives in this order, not in that of the file. Source:
/// caddyserver.com/docs/caddyfile/directives.
const ORDER: &str = "root header redir rewrite uri try_files request_header handle route error respond reverse_proxy file_server";
const TUNING: &str = "bind encode log log_append log_name log_skip skip_log push tracing";
const NOT_MODELLED: &str = "abort acme_server basic_auth basicauth forward_auth fs handle_errors import intercept invoke map method metrics php_fastcgi request_body templates tls vars";
/// Caddy waits for a response for ever; this is how long Linux tries to connect.
const TIMEOUT: SimDuration = SimDuration::from_secs(127);
/// The default of `health_interval`.
const HEALTH_INTERVAL: SimDuration = SimDuration::from_secs(30);

pub(super) struct Reader<'a> {
    settings: &'a mut Settings,
    snippets: &'a [Line],
    matchers: SortedMap<String, Condition>,
}

fn placeholder(name: &str) -> Option<Value> {
    Some(match name.trim_start_matches("http.request.") {
        "path" | "uri.path" => Value::Path,
        "uri" => Value::Target,
        "query" => Value::Query,
        "method" => Value::Method,
        "host" => Value::Host,
        "remote_host" | "client_ip" => Value::Client,
        "system.hostname" => Value::Hostname,
        other => match other.split_once('.')? {
            ("header", name) => Value::Header(name.into()),
            ("env", name) => Value::Variable(name.into()),
            ("re", group) => Value::Group(group.rsplit('.').next()?.parse().ok()?),
            _ => return None,
        },
    })
}

fn text(word: &str) -> Text {
    Text::parse(word, ("{", '}'), None, placeholder)
}

fn rank(line: &Line) -> Option<usize> {
    ORDER.split(' ').position(|name| name == line.name().trim_end_matches("_path"))
}

/// The arguments of a line of the block.
fn option<'l>(line: &'l Line, name: &str) -> &'l [String] {
    line.block.iter().find(|inner| inner.name() == name).map_or(&[], |inner| &inner.words[1..])
}

fn header(words: &[&str], action: fn(String, Text) -> Action) -> Option<Action> {
    let name = words.first()?.trim_start_matches(['+', '-', '?', '>']);
    Some(action(name.to_owned(), text(words.get(1).unwrap_or(&""))))
}

/// The lines of the snippet that `line` imports, or else the line itself.
fn imported<'l>(line: &'l Line, snippets: &'l [Line]) -> &'l [Line] {
    let snippet = snippets
        .iter()
        .find(|snippet| line.words() == ["import", snippet.name().trim_matches(['(', ')'])]);
    snippet.map_or(std::slice::from_ref(line), |snippet| &snippet.block)
}

/// Among lines of one directive, longer paths go first, then named matchers, then lines without
/// one.
fn precision(line: &Line) -> usize {
    match line.words.get(1) {
        Some(path) if path.starts_with('/') => path.len() + 1,
        Some(name) if name.starts_with('@') => 1,
        _ => 0,
    }
}

/// An argument of `try_files`: the request is rewritten to it if it exists.
fn try_file(file: &str) -> Rule {
    let exists = if file.ends_with('/') {
        Condition::FolderExists(text(file))
    } else {
        Condition::FileExists(text(file))
    };
    Rule::new(exists, Action::Rewrite(text(file)))
}

fn file_server(line: &Line, args: &[&str]) -> Action {
    let indexes = match option(line, "index") {
        [] => vec!["index.html".into(), "index.txt".into()],
        named => named.to_vec(),
    };
    let is_browsable = !args.is_empty() || line.block.iter().any(|inner| inner.name() == "browse");
    let files = Action::Files { indexes, unlisted: (!is_browsable).then_some(404) };
    Action::all(option(line, "root").iter().cloned().map(Action::Root).chain([files]))
}

impl<'a> Reader<'a> {
    pub(super) fn new(settings: &'a mut Settings, snippets: &'a [Line]) -> Self {
        Self { settings, snippets, matchers: SortedMap::new() }
    }

    pub(super) fn block(&mut self, block: &[Line], is_sorted: bool) -> Result<Action, String> {
        // Snippets are imported only by the site itself, so that none can import itself.
        let snippets = std::mem::take(&mut self.snippets);
        let mut lines = Vec::new();
        for line in block.iter().flat_map(|line| imported(line, snippets)) {
            match line.name() {
                name if name.starts_with('@') => {
                    let matcher = self.matcher(&line.words()[1..], &line.block);
                    self.matchers.insert(name.to_owned(), matcher);
                }
                _ if rank(line).is_some() => lines.push(line),
                name if is_among(name, TUNING) => self.settings.logs_requests |= name == "log",
                name if is_among(name, NOT_MODELLED) => self.settings.leave_out(name),
                name => return Err(format!("{}: unrecognized directive: {name}", line.place())),
            }
        }

        if is_sorted {
            lines.stable_sort_by_key(|line| (rank(line), Reverse(precision(line))));
        }

        let mut groups = Vec::new();
        for group in lines.chunk_by(|one, other| rank(one) == rank(other)) {
            let mut rules = Vec::new();
            for line in group {
                rules.push(self.rule(line).map_err(|text| {
                    format!("parsing caddyfile tokens for '{}': {text}", line.name())
                })?);
            }

            // Of these directives only the first that matches applies.
            let is_exclusive = is_among(group[0].name(), "handle handle_path rewrite root");
            groups.push(if is_exclusive { Action::First(rules) } else { Action::Each(rules) });
        }
        Ok(Action::all(groups))
    }

    fn matcher(&mut self, words: &[&str], block: &[Line]) -> Condition {
        let negations = words.iter().take_while(|word| **word == "not").count();
        let condition = match &words[negations..] {
            [] => Condition::All(
                block.iter().map(|line| self.matcher(&line.words(), &line.block)).collect(),
            ),
            ["path", patterns @ ..] => self.settings.any_glob(&Value::Path, patterns),
            ["host", patterns @ ..] => self.settings.any_glob(&Value::Host, patterns),
            ["method", patterns @ ..] => self.settings.any_glob(&Value::Method, patterns),
            ["header", name, pattern] => self.settings.glob(Value::Header((*name).into()), pattern),
            ["path_regexp", .., pattern] => self.settings.regex(Value::Path, pattern),
            ["file"] => Condition::FileExists(text("{path}")),
            [other, ..] => {
                self.settings.leave_out(&format!("the matcher {other}"));
                NEVER
            }
        };
        condition.negated_if(negations % 2 == 1)
    }

    fn rule(&mut self, line: &Line) -> Result<Rule, String> {
        let words = line.words();
        let (when, args) = match &words[..] {
            // Their arguments look like a path matcher, but are none.
            ["try_files", ..] | ["root" | "rewrite", _] => (ALWAYS, &words[1..]),
            [_, name, args @ ..] if name.starts_with('@') => match self.matchers.get(*name) {
                Some(matcher) => (matcher.clone(), args),
                None => return Err(format!("unrecognized matcher name: {name}")),
            },
            [_, path, args @ ..] if path.starts_with('/') || *path == "*" => {
                (self.settings.glob(Value::Path, path), args)
            }
            _ => (ALWAYS, &words[1..]),
        };

        let action = match line.name() {
            // `route` is the one block that keeps the order of the file.
            "handle" | "route" => self.block(&line.block, line.name() == "handle")?,
            "handle_path" => {
                let strip_prefix = Action::Rewrite(Text::before_rest(""));
                Action::all([strip_prefix, self.block(&line.block, true)?])
            }
            _ => self.action(line, args).ok_or_else(|| wrong_arguments(line))?,
        };
        Ok(Rule::new(when, action))
    }

    fn action(&mut self, line: &Line, args: &[&str]) -> Option<Action> {
        Some(match (line.name(), args) {
            ("root", [folder]) => Action::Root((*folder).into()),
            ("header", []) => Action::all(
                line.block
                    .iter()
                    .filter_map(|inner| header(&inner.words(), Action::ResponseHeader)),
            ),
            ("header", _) => header(args, Action::ResponseHeader)?,
            ("request_header", _) => header(args, Action::RequestHeader)?,
            ("redir", [target] | [target, "temporary"]) => Action::Redirect(302, text(target)),
            ("redir", [target, "permanent"]) => Action::Redirect(301, text(target)),
            ("redir", [target, status]) => Action::Redirect(status.parse().ok()?, text(target)),
            ("rewrite", [target]) => Action::Rewrite(text(target)),
            ("uri", ["strip_prefix", prefix]) => {
                Action::Each(vec![self.settings.replace_prefix(prefix, "")])
            }
            ("uri", [other, ..]) => {
                self.settings.leave_out(&format!("uri {other}"));
                Action::all([])
            }
            ("try_files", [_, ..]) => Action::First(args.iter().copied().map(try_file).collect()),
            ("error", [.., last]) => Action::Error(last.parse().unwrap_or(500)),
            ("respond", [body, status]) => Action::Respond(status.parse().ok()?, text(body)),
            // A single argument is the body, unless it looks like a status.
            ("respond", [body]) if body.len() != 3 || body.parse::<u16>().is_err() => {
                Action::Respond(200, text(body))
            }
            ("respond", [] | [_]) => Action::Respond(
                args.concat().parse().unwrap_or(200),
                text(&option(line, "body").concat()),
            ),
            ("reverse_proxy", _) => self.reverse_proxy(line, args)?,
            ("file_server", [] | ["browse"]) => file_server(line, args),
            _ => return None,
        })
    }

    fn reverse_proxy(&mut self, line: &Line, args: &[&str]) -> Option<Action> {
        let interval =
            parse_duration(&option(line, "health_interval").concat()).unwrap_or(HEALTH_INTERVAL);
        let check = option(line, "health_uri").first().map(|path| Check {
            path: Some(path.clone()),
            interval,
            fall: 1,
            rise: 1,
        });

        let mut actions =
            vec![Action::RequestHeader("X-Forwarded-For".into(), text("{remote_host}"))];
        for inner in &line.block {
            match &inner.words()[..] {
                ["header_up", words @ ..] => actions.extend(header(words, Action::RequestHeader)),
                ["header_down", words @ ..] => {
                    actions.extend(header(words, Action::ResponseHeader))
                }
                ["to" | "health_uri" | "health_interval", ..] | ["lb_policy", "round_robin"] => {}
                _ => self.settings.leave_out(inner.name()),
            }
        }

        let mut members = Vec::new();
        for address in args.iter().copied().chain(option(line, "to").iter().map(String::as_str)) {
            let (host, port, ..) = split_url(address).ok()?;
            let host = if host.is_empty() { "localhost" } else { &host };
            members.push(Member { check: check.clone(), ..Member::new(host, port) });
        }

        actions.push(self.settings.proxy_to(Pool { members, timeout: TIMEOUT }));
        Some(Action::all(actions))
    }
}

fn wrong_arguments(line: &Line) -> String {
    let last = line.words.last().map_or("", String::as_str);
    format!(
        "{} - Error during parsing: Wrong argument count or unexpected line ending after '{last}'",
        line.place()
    )
}
