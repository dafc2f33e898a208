//! The directives of httpd's main server or of a virtual host.

use podlab_engine::{SimDuration, Sort};
use podlab_machine::fs::path;
use podlab_machine::http::split_url;

use super::super::lines::Line;
use super::super::settings::{
    ALWAYS, Action, Condition, Member, Pool, Rule, Settings, Text, Value,
};
use super::syntax::{TUNING, begins_with_any, syntax_error};
use super::{SERVER_ROOT, rewrite};

/// The default of `Timeout`.
const TIMEOUT: SimDuration = SimDuration::from_secs(60);

#[derive(Clone, Default)]
pub(super) struct Host<'l> {
    pub(super) names: Vec<&'l str>,
    root: String,
    indexes: Vec<String>,
    fallback: Option<&'l str>,
    preserves_host: bool,
    /// Headers and denials, which apply to every answer.
    early: Vec<Rule>,
    rewrites: Vec<Rule>,
    redirects: Vec<Rule>,
    /// Prefix and URL.
    proxies: Vec<(&'l str, &'l str)>,
    /// Prefix and folder.
    aliases: Vec<(&'l str, &'l str)>,
    /// `<Directory>` and `<Proxy>`, with their paths.
    sections: Vec<(String, &'l [Line])>,
}

impl<'l> Host<'l> {
    pub(super) fn new() -> Self {
        Self {
            root: format!("{SERVER_ROOT}/htdocs"),
            indexes: vec!["index.html".into()],
            ..Self::default()
        }
    }

    /// The start of a virtual host. As in httpd, it does not inherit the rewrite rules.
    pub(super) fn inherited(&self) -> Self {
        Self { names: Vec::new(), rewrites: Vec::new(), ..self.clone() }
    }

    pub(super) fn read(
        &mut self,
        lines: &'l [Line],
        settings: &mut Settings,
    ) -> Result<(), String> {
        self.rewrites = rewrite::rules(lines, false, settings);
        lines.iter().try_for_each(|line| self.directive(line, None, settings))
    }

    /// Applies one directive. `location` is the path of the `<Location>` that it stands in.
    fn directive(
        &mut self,
        line: &'l Line,
        location: Option<&'l str>,
        settings: &mut Settings,
    ) -> Result<(), String> {
        let name = line.name().to_lowercase();
        let words = line.words();
        // `Header always set …` differs only for errors, which get all headers here anyway.
        let args = words[1..].strip_prefix(&["always"]).unwrap_or(&words[1..]);

        match (name.as_str(), args, location) {
            ("header", ["set" | "add" | "append" | "unset", name, value @ ..], _) => {
                let value = Text::literal(value.first().unwrap_or(&""));
                self.add_early(location, Action::ResponseHeader((*name).into(), value), settings);
            }
            ("requestheader", ["set" | "add", name, value, ..], _) => {
                let action = Action::RequestHeader((*name).into(), Text::literal(value));
                self.add_early(location, action, settings);
            }
            ("require", ["all", "denied"], Some(_)) => {
                self.add_early(location, Action::Error(403), settings)
            }
            ("servername" | "serveralias", names, _) => {
                self.names.extend(names.iter().filter_map(|name| name.split(':').next()))
            }
            ("documentroot", [folder], _) => self.root = path::absolute(SERVER_ROOT, folder),
            ("directoryindex", _, _) => self.indexes = line.words[1..].to_vec(),
            ("fallbackresource", [path], _) => self.fallback = Some(path),
            ("customlog" | "transferlog", [file, ..], _) => {
                // Only a log that goes to the container's output can be seen.
                settings.logs_requests |= begins_with_any(file, "/proc/ /dev/std |")
            }
            ("alias", [prefix, folder], _) => self.aliases.push((prefix, folder)),
            ("proxypreservehost", [switch], _) => {
                self.preserves_host = switch.eq_ignore_ascii_case("on")
            }
            // Within a `<Location>`, that is the prefix. `!` exempts a prefix from proxying.
            ("proxypass", &[prefix, url, ..], None) | ("proxypass", &[url, ..], Some(prefix)) => {
                if url != "!" && !url.contains("://") {
                    return Err(syntax_error(line, "ProxyPass URL must be absolute!"));
                }
                self.proxies.push((prefix, url));
            }
            ("redirect" | "redirectmatch", [status @ .., from, to], _) => {
                let status = if status == ["permanent"] {
                    301
                } else {
                    status.concat().parse().unwrap_or(302)
                };
                self.redirects.push(match name.as_str() {
                    "redirect" => Rule::new(
                        settings.glob(Value::Target, &format!("{from}*")),
                        Action::Redirect(status, Text::before_rest(to)),
                    ),
                    _ => Rule::new(
                        settings.regex(Value::Path, from),
                        Action::Redirect(status, rewrite::text(to)),
                    ),
                });
            }
            ("<location", [path], _) => line
                .block
                .iter()
                .try_for_each(|inner| self.directive(inner, Some(path), settings))?,
            ("<directory" | "<proxy", [path], _) => {
                self.sections.push((format!("{}/", path.trim_end_matches('/')), &line.block));
                // Shorter paths first, so that the most specific section has the last word.
                self.sections.stable_sort_by_key(|(path, _)| path.len());
                line.block.iter().try_for_each(|inner| self.directive(inner, None, settings))?;
            }
            // These are read where they are needed.
            ("require", ["all", _], _)
            | (
                "options" | "balancermember" | "rewriteengine" | "rewritecond" | "rewriterule",
                _,
                None,
            ) => {}
            _ if begins_with_any(&name, TUNING) => {}
            _ => settings.leave_out(line.name().trim_start_matches('<')),
        }
        Ok(())
    }

    fn add_early(&mut self, location: Option<&str>, action: Action, settings: &mut Settings) {
        let when = location.map_or(ALWAYS, |path| settings.glob(Value::Path, &format!("{path}*")));
        self.early.push(Rule::new(when, action));
    }

    /// All that the host does with a request. The order is fixed, whatever that of the file.
    pub(super) fn action(&self, settings: &mut Settings) -> Action {
        let proxies = self
            .proxies
            .iter()
            .map(|(prefix, url)| {
                Rule::new(
                    settings.glob(Value::Path, &format!("{prefix}*")),
                    self.proxy(url, settings),
                )
            })
            .collect();
        let aliases = self.aliases.iter().map(|(prefix, folder)| {
            let Rule { condition: when, action: strip } = settings.replace_prefix(prefix, "");
            Rule::new(when, Action::all([strip, self.files(folder, settings)]))
        });

        Action::all([
            Action::Root(self.root.clone()),
            Action::Each(self.early.clone()),
            Action::First(self.rewrites.clone()),
            Action::First(proxies),
            Action::First(self.redirects.iter().cloned().chain(aliases).collect()),
            self.files(&self.root, settings),
        ])
    }

    /// The lines of all sections that apply to a folder or URL, the most specific last.
    fn lines_for(&self, path: &str) -> Vec<Line> {
        self.sections
            .iter()
            .filter(|(own, _)| format!("{path}/").starts_with(own))
            .flat_map(|(_, lines)| lines.to_vec())
            .collect()
    }

    /// What `ProxyPass` does with a URL; nothing for `!`.
    fn proxy(&self, url: &str, settings: &mut Settings) -> Action {
        let Some((scheme, Ok((host, port, path, _)))) =
            url.split_once("://").map(|(scheme, rest)| (scheme, split_url(rest)))
        else {
            return Action::all([]);
        };

        let lines = self.lines_for(url);
        let listed = lines
            .iter()
            .filter(|line| line.name().eq_ignore_ascii_case("balancermember"))
            .filter_map(|line| split_url(line.words.get(1)?).ok());
        let members = if scheme == "balancer" {
            listed.map(|(host, port, ..)| Member::new(&host, port)).collect()
        } else {
            vec![Member::new(&host, port)]
        };

        Action::all([
            Action::Rewrite(Text::before_rest(if url.ends_with(&path) { &path } else { "" })),
            Action::RequestHeader("X-Forwarded-For".into(), Text(vec![Value::Client])),
            Action::all(
                (!self.preserves_host)
                    .then(|| Action::RequestHeader("Host".into(), Text::literal(&host))),
            ),
            settings.proxy_to(Pool { members, timeout: TIMEOUT }),
        ])
    }

    /// Serves the files below `folder`, as the `<Directory>` sections for it allow.
    fn files(&self, folder: &str, settings: &mut Settings) -> Action {
        let lines = self.lines_for(folder);
        if last(&lines, "require").contains(&"denied") {
            return Action::Error(403);
        }

        let is_listed = last(&lines, "options")
            .iter()
            .any(|option| ["Indexes", "+Indexes", "All"].contains(option));
        let exists = Condition::Any(
            [Condition::FileExists, Condition::FolderExists]
                .map(|test| test(Text(vec![Value::Path])))
                .into(),
        );

        // `FallbackResource` takes what no rule has rewritten and no file answers.
        let mut rewrites = rewrite::rules(&lines, true, settings);
        rewrites.extend(
            self.fallback.map(|path| {
                Rule::new(exists.negated_if(true), Action::Rewrite(Text::literal(path)))
            }),
        );

        Action::all([
            Action::Root(folder.to_owned()),
            Action::First(rewrites),
            Action::Files { indexes: self.indexes.clone(), unlisted: (!is_listed).then_some(403) },
        ])
    }
}

/// The words of the last line with this directive, which is the one that counts.
fn last<'l>(lines: &'l [Line], name: &str) -> Vec<&'l str> {
    let line = lines.iter().rfind(|line| line.is_named(name));
    line.map_or_else(Vec::new, Line::words)
}
