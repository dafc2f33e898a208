//! One request on its way through the rules.

use podlab_machine::cri::{HttpRequest, HttpResponse};
use podlab_machine::fs::{Errno, path};
use podlab_machine::guest::GuestContext;
use podlab_machine::http::{decode_path, split_target};

use super::settings::{Action, Condition, Rule, Text, Value};
use crate::file_server::probe;

/// Ends rules that double a path or a header again and again. Source: `LimitRequestLine` of httpd.
const FIELD_MAX: usize = 8_190;

/// What the rules have decided about a request.
pub(super) enum Verdict<'s> {
    Respond(HttpResponse),
    Error(u16),
    Proxy(&'s [(String, u32)]),
    SetDraining(bool),
    Exit,
}

/// A request as the rules have changed it so far.
#[derive(Clone, Debug)]
pub(super) struct Exchange {
    pub(super) request: HttpRequest,
    pub(super) response_headers: Vec<(String, String)>,
    is_draining: bool,
    root: String,
    /// The groups of the last pattern that matched.
    groups: Vec<String>,
}

/// Replaces a header, or removes it if `value` is empty.
pub(super) fn set_header(headers: &mut Vec<(String, String)>, name: &str, value: &str) {
    headers.retain(|(other, _)| !other.eq_ignore_ascii_case(name));
    if !value.is_empty() {
        headers.push((name.to_owned(), format!("{value:.FIELD_MAX$}")));
    }
}

impl Exchange {
    pub(super) fn new(request: &HttpRequest, is_draining: bool) -> Self {
        Self {
            is_draining,
            request: request.clone(),
            response_headers: Vec::new(),
            root: ".".into(),
            groups: Vec::new(),
        }
    }

    /// Tests a condition. A pattern that matches leaves its groups for the actions.
    pub(super) fn holds(&mut self, condition: &Condition, ctx: &mut GuestContext<'_, '_>) -> bool {
        match condition {
            Condition::Matches(value, pattern) => {
                let text = self.value(value, ctx);
                let Some(groups) = pattern.captures(&text) else { return false };
                self.groups = groups
                    .iter()
                    .map(|group| group.map_or("", |group| group.as_str()).to_owned())
                    .collect();
                true
            }
            Condition::FileExists(path) => probe(&self.file(&self.expand(path, ctx)), ctx).is_ok(),
            Condition::FolderExists(path) => ctx.list(&self.file(&self.expand(path, ctx))).is_ok(),
            Condition::All(parts) => parts.iter().all(|part| self.holds(part, ctx)),
            Condition::Any(parts) => parts.iter().any(|part| self.holds(part, ctx)),
            Condition::Draining => self.is_draining,
            Condition::Not(inner) => !self.holds(inner, ctx),
        }
    }

    /// `None` if the request is not answered yet.
    pub(super) fn run<'s>(
        &mut self,
        action: &'s Action,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Option<Verdict<'s>> {
        match action {
            Action::Rewrite(text) => self.rewrite(&self.expand(text, ctx)),
            Action::Root(folder) => self.root.clone_from(folder),
            Action::RequestHeader(name, text) => {
                let value = self.expand(text, ctx);
                set_header(&mut self.request.headers, name, &value);
            }
            // There is no response yet, so the header waits for it.
            Action::ResponseHeader(name, text) => {
                self.response_headers.push((name.clone(), self.expand(text, ctx)))
            }
            Action::Each(rules) => {
                for Rule { condition, action } in rules {
                    if self.holds(condition, ctx)
                        && let Some(verdict) = self.run(action, ctx)
                    {
                        return Some(verdict);
                    }
                }
            }
            Action::First(rules) => {
                let rule = rules.iter().find(|rule| self.holds(&rule.condition, ctx))?;
                return self.run(&rule.action, ctx);
            }
            Action::Respond(status, text) => {
                return Some(Verdict::Respond(HttpResponse::text(*status, self.expand(text, ctx))));
            }
            Action::Error(status) => return Some(Verdict::Error(*status)),
            Action::Redirect(status, text) => {
                return Some(Verdict::Respond(redirect(*status, &self.expand(text, ctx))));
            }
            Action::Files { indexes, unlisted } => {
                return Some(
                    self.serve_file(indexes, *unlisted, ctx)
                        .map_or_else(Verdict::Error, Verdict::Respond),
                );
            }
            Action::Proxy(pools) => return Some(Verdict::Proxy(pools)),
            Action::SetDraining(is_on) => return Some(Verdict::SetDraining(*is_on)),
            Action::Exit => return Some(Verdict::Exit),
        }
        None
    }

    /// The query stays unless `target` has one.
    fn rewrite(&mut self, target: &str) {
        let query = match self.request.path.find('?') {
            Some(at) if !target.contains('?') => &self.request.path[at..],
            _ => "",
        };
        let path = target.trim_prefix('/');
        self.request.path = format!("/{path:.FIELD_MAX$}{query}").into();
    }

    fn file(&self, target: &str) -> String {
        // `..` is resolved before the root is put in front, so it cannot lead out of the root.
        self.root.clone() + &path::absolute("/", &decode_path(split_target(target).0))
    }

    /// `unlisted` is the status for a folder without an index; with `None` the folder is listed.
    fn serve_file(
        &self,
        indexes: &[String],
        unlisted: Option<u16>,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<HttpResponse, u16> {
        let path = split_target(&self.request.path).0;
        let file = self.file(&self.request.path);
        let index = indexes
            .iter()
            .filter(|_| path.ends_with('/'))
            .find_map(|name| ctx.read(&format!("{file}/{name}")).ok());

        match (index.map_or_else(|| ctx.read(&file), Ok), unlisted) {
            (Ok(bytes), _) => Ok(HttpResponse::text(200, &*bytes)),
            // Without the slash, the relative links of its index would be wrong.
            (Err(Errno::IsDirectory), _) if !path.ends_with('/') => {
                Ok(redirect(301, &format!("{path}/")))
            }
            (Err(Errno::IsDirectory), Some(status)) => Err(status),
            (Err(Errno::IsDirectory), None) => {
                let names = ctx.list(&file).map_err(|_| 403u16)?;
                let links: String = names
                    .iter()
                    .map(|name| format!("<li><a href=\"{name}\"> {name}</a></li>\n"))
                    .collect();
                Ok(HttpResponse::text(200, format!("<h1>Index of {path}</h1>\n<ul>{links}</ul>\n")))
            }
            (Err(Errno::Denied), _) => Err(403),
            (Err(Errno::TooLong), _) => Err(500),
            (Err(_), _) => Err(404),
        }
    }

    fn expand(&self, text: &Text, ctx: &GuestContext<'_, '_>) -> String {
        text.0.iter().map(|value| self.value(value, ctx)).collect()
    }

    fn value(&self, value: &Value, ctx: &GuestContext<'_, '_>) -> String {
        let request = &self.request;
        match value {
            Value::Literal(text) => text.clone(),
            Value::Path => split_target(&request.path).0.to_owned(),
            Value::Target => request.path.to_string(),
            Value::Query => split_target(&request.path).1.to_owned(),
            Value::Method => request.method.to_string(),
            // Host names are compared without the port, and in any case.
            Value::Host => request
                .header("host")
                .and_then(|host| host.split(':').next())
                .unwrap_or_default()
                .to_lowercase(),
            Value::Header(name) => request.header(name).unwrap_or_default().to_owned(),
            Value::Client => request.client_address(),
            Value::Hostname => ctx.hostname().to_owned(),
            Value::Variable(name) => ctx.env().get(name).cloned().unwrap_or_default(),
            Value::Group(number) => self.groups.get(*number).cloned().unwrap_or_default(),
        }
    }
}

fn redirect(status: u16, target: &str) -> HttpResponse {
    HttpResponse::text(status, "").with_header("Location", target)
}
