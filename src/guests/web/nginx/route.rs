//! How nginx answers a request: the choice of server and location, then `return`, `try_files`,
//! `proxy_pass` or a file.
//!
//! Source: nginx.org/en/docs/http/request_processing.html.

use std::cell::RefCell;
use std::collections::BTreeMap;

use podlab_machine::cri::{HttpRequest, HttpResponse};
use podlab_machine::fs::{Errno, path};
use podlab_machine::guest::{GuestContext, format_time};
use podlab_machine::http::{decode_path, reason_phrase, split_target};

use super::answers::Dependencies;
use super::config::{Config, listens_with, ports};
use super::rewrite::Stop;
use super::syntax::Directive;

/// Source: `NGX_HTTP_MAX_URI_CHANGES`.
const REDIRECTS_MAX: usize = 10;
/// No variable is added to a longer text, which ends `set $a $a$a`. Source:
/// `large_client_header_buffers`.
const EXPANSION_MAX: usize = 32 << 10;

/// What the server does with a request in the end.
pub(super) enum Action {
    Respond(HttpResponse),
    /// To this URL.
    Proxy(String),
}

/// Why a request leaves its location before a file or a proxy answers it.
pub(super) enum Detour {
    Respond(HttpResponse),
    /// To a path or a named location.
    Redirect(String),
    Error(u16),
}

/// What a request has become. It outlasts the call to an upstream server.
#[derive(Clone, Debug, Default)]
pub(super) struct State {
    pub(super) uri: String,
    pub(super) query: String,
    pub(super) is_rewritten: bool,
    pub(super) variables: BTreeMap<String, String>,
    /// The path or name by which the location was found.
    entered: String,
}

/// One request on its way through a configuration.
pub(super) struct Route<'a> {
    pub(super) config: &'a Config,
    pub(super) request: &'a HttpRequest,
    pub(super) state: State,
    /// `http`, the server, the locations that match, and the `if`s that hold.
    pub(super) scopes: Vec<&'a Directive>,
    skips_server: bool,
    pub(super) dependencies: RefCell<Dependencies>,
}

impl<'a> Route<'a> {
    pub(super) fn new(config: &'a Config, request: &'a HttpRequest) -> Option<Self> {
        let scopes = vec![config.main.get("http")?, choose_server(config, request)?];
        let state = State { query: split_target(&request.path).1.to_owned(), ..State::default() };
        let mut route = Self {
            config,
            request,
            state,
            scopes,
            skips_server: false,
            dependencies: RefCell::default(),
        };
        route.enter(&decode_path(split_target(&request.path).0));
        Some(route)
    }

    /// Returns to where the request was when it was passed to an upstream server.
    pub(super) fn resume(&mut self, state: State) {
        self.enter(&state.entered);
        self.state = state;
    }

    /// The directives of the innermost scope that has any of this name.
    pub(super) fn inherited(
        &self,
        name: &'static str,
    ) -> impl Iterator<Item = &'a Directive> + use<'a> {
        self.scopes
            .iter()
            .copied()
            .rfind(|scope| scope.get(name).is_some())
            .into_iter()
            .flat_map(move |scope| scope.all(name))
    }

    /// Finds the location of a path, or the named location `@name`.
    fn enter(&mut self, target: &str) {
        self.scopes.truncate(2);
        target.clone_into(&mut self.state.entered);
        let mut scope = self.scopes[1];
        if target.starts_with('@') {
            self.skips_server = true;
            return self
                .scopes
                .extend(scope.all("location").find(|location| location.arg(0) == target));
        }

        self.state.uri = path::absolute("/", target);
        if target.ends_with('/') && self.state.uri != "/" {
            self.state.uri.push('/');
        }

        // Locations may be nested.
        while let Some(location) = self.location_in(scope) {
            self.scopes.push(location);
            if location.arg(0).starts_with('~') {
                self.capture(location.arg(0), location.arg(1), &self.state.uri.clone());
            }
            scope = location;
        }
    }

    /// An exact match wins, then the longest prefix if it has `^~`, then the first pattern, and
    /// last the longest prefix.
    fn location_in(&self, scope: &'a Directive) -> Option<&'a Directive> {
        let uri = &self.state.uri;
        let mut locations = scope.all("location");
        let exact =
            locations.clone().find(|location| location.arg(0) == "=" && location.arg(1) == uri);
        if exact.is_some() {
            return exact;
        }

        let prefixes = locations.clone().filter(|location| {
            (location.args.len() == 1 || location.arg(0) == "^~")
                && uri.starts_with(last_arg(location))
        });
        let longest = prefixes.max_by_key(|location| last_arg(location).len());
        if longest.is_some_and(|location| location.arg(0) == "^~") {
            return longest;
        }

        let by_pattern = locations.find(|location| {
            let pattern = self.config.pattern(location.arg(0), location.arg(1));
            pattern.is_some_and(|pattern| pattern.is_match(uri))
        });
        by_pattern.or(longest)
    }

    /// `failure` is the status of an attempt to proxy that has failed.
    pub(super) fn run(
        &mut self,
        mut failure: Option<u16>,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Action {
        let mut is_error_page = false;
        let mut kept_status = None;

        for _ in 0..=REDIRECTS_MAX {
            let outcome = match failure.take() {
                Some(status) => Err(Detour::Error(status)),
                None => self.handle(ctx),
            };
            match outcome {
                Ok(Action::Respond(response)) | Err(Detour::Respond(response)) => {
                    return Action::Respond(HttpResponse {
                        status: kept_status.unwrap_or(response.status),
                        ..response
                    });
                }
                Ok(proxy) => return proxy,
                Err(Detour::Redirect(target)) => self.enter(split_target(&target).0),
                Err(Detour::Error(status)) => {
                    // An error on the way to an error page gets nginx's own page.
                    let page = self
                        .inherited("error_page")
                        .find(|page| !is_error_page && page.args.contains(&status.to_string()));
                    let Some(page) = page else { return Action::Respond(error_page(status)) };
                    is_error_page = true;

                    // `=200` replaces the status, and a bare `=` takes that of the page.
                    kept_status = match page.args.iter().find_map(|arg| arg.strip_prefix('=')) {
                        Some(own) => own.parse().ok(),
                        None => Some(status),
                    };
                    self.enter(last_arg(page));
                }
            }
        }

        let uri = &self.state.uri;
        let message = format!("rewrite or internal redirection cycle while processing \"{uri}\"");
        self.log_error(&message, ctx);
        Action::Respond(error_page(500))
    }

    /// Runs the directives of the server, unless only the location is to be found anew, and then
    /// those of the location.
    fn rewrite_phase(&mut self, ctx: &mut GuestContext<'_, '_>) -> Result<(), Detour> {
        if !std::mem::take(&mut self.skips_server) {
            if let Err(Stop::Leave(detour)) = self.run_block(self.scopes[1], ctx) {
                return Err(detour);
            }
            self.enter(&self.state.uri.clone());
        }

        let Some(location) = self.scopes[2..].last().copied() else { return Ok(()) };
        match self.run_block(location, ctx) {
            Ok(false) | Err(Stop::Break) => Ok(()),
            // A new path means a new search for the location, unless `break` has ended the
            // rewriting.
            Ok(true) | Err(Stop::Last) => {
                self.skips_server = true;
                Err(Detour::Redirect(self.state.uri.clone()))
            }
            Err(Stop::Leave(detour)) => Err(detour),
        }
    }

    fn handle(&mut self, ctx: &mut GuestContext<'_, '_>) -> Result<Action, Detour> {
        self.rewrite_phase(ctx)?;
        let location =
            self.scopes.iter().rfind(|scope| scope.name != "if").expect("there is a server");

        let mut uri = self.state.uri.clone();
        if let Some((fallback, candidates)) =
            location.get("try_files").and_then(|directive| directive.args.split_last())
        {
            let found = candidates.iter().find_map(|candidate| {
                // A candidate that ends in a slash has to be a folder, and any other a file.
                let uri = self.expand(candidate.trim_end_matches('/'), ctx);
                let wanted = candidate.ends_with('/').then_some(Errno::IsDirectory);
                (self.probe(&self.file_of(&uri), ctx).err() == wanted).then_some(uri)
            });
            uri = found.ok_or_else(|| match fallback.strip_prefix('=') {
                Some(status) => Detour::Error(status.parse().unwrap_or(500)),
                None => Detour::Redirect(self.expand(fallback, ctx)),
            })?;
        }

        let Some(pass) =
            self.scopes[self.scopes.len() - 1].get("proxy_pass").or(location.get("proxy_pass"))
        else {
            return self.serve_file(&uri, ctx).map(Action::Respond);
        };
        let url = self.expand(pass.arg(0), ctx);
        let target = &self.expand(
            if self.state.is_rewritten { "$uri$is_args$args" } else { "$request_uri" },
            ctx,
        );

        // A path in the URL replaces the part that matched the location, or with variables all of
        // the target.
        let rest = match url.matches('/').count() {
            ..3 => target.as_str(),
            _ if pass.arg(0).contains('$') => "",
            _ if self.state.is_rewritten && self.state.uri != self.state.entered => {
                return Ok(Action::Proxy(
                    url.split('/').take(3).collect::<Vec<_>>().join("/") + target,
                ));
            }
            _ => target.strip_prefix(last_arg(location)).unwrap_or_default(),
        };
        Ok(Action::Proxy(url + rest))
    }

    /// Whether a file could be opened for reading, however large it is.
    pub(super) fn probe(&self, file: &str, ctx: &mut GuestContext<'_, '_>) -> Result<(), Errno> {
        self.dependencies.borrow_mut().probe(file, ctx)
    }

    fn log_error(&self, message: &str, ctx: &mut GuestContext<'_, '_>) {
        // The same request has to log it again.
        self.dependencies.borrow_mut().is_volatile = true;
        super::log("error", message, ctx);
    }

    fn file_of(&self, uri: &str) -> String {
        // `alias` replaces the prefix of its location; `root` goes before the whole path.
        let alias = self.scopes.iter().rev().find_map(|scope| {
            Some((scope.get("alias")?.arg(0), uri.strip_prefix(last_arg(scope))?))
        });
        let (root, rest) = alias.unwrap_or_else(|| {
            (self.inherited("root").next().map_or("html", |root| root.arg(0)), uri)
        });
        path::absolute("/etc/nginx", &format!("{root}{rest}"))
    }

    fn serve_file(
        &self,
        uri: &str,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<HttpResponse, Detour> {
        let file = self.file_of(uri);
        match self.probe(&file, ctx).and_then(|()| ctx.read(&file)) {
            Ok(_) if !matches!(&*self.request.method, "GET" | "HEAD") => Err(Detour::Error(405)),
            Ok(bytes) => Ok(HttpResponse::text(200, &*bytes)),
            // An index is an internal redirect, so another location may serve it.
            Err(Errno::IsDirectory) if uri.ends_with('/') => {
                let default = self.inherited("index").next().is_none().then_some("index.html");
                let mut names = self
                    .inherited("index")
                    .flat_map(|index| &index.args)
                    .map(String::as_str)
                    .chain(default);
                if let Some(name) =
                    names.find(|name| self.probe(&format!("{file}/{name}"), ctx).is_ok())
                {
                    return Err(Detour::Redirect(format!("{uri}{name}")));
                }
                self.log_error(&format!("directory index of \"{file}/\" is forbidden"), ctx);
                Err(Detour::Error(403))
            }
            // Without the slash, the relative links of its index would be wrong.
            Err(Errno::IsDirectory) => {
                Ok(error_page(301).with_header("Location", &format!("{uri}/")))
            }
            Err(Errno::Denied) => Err(Detour::Error(403)),
            Err(Errno::TooLong) => Err(Detour::Error(500)),
            Err(_) => Err(Detour::Error(404)),
        }
    }

    /// Replaces `$name` and `${name}`.
    pub(super) fn expand(&self, text: &str, ctx: &GuestContext<'_, '_>) -> String {
        let mut pieces = text.split('$');
        let mut expanded = pieces.next().unwrap_or_default().to_owned();
        for piece in pieces {
            let (name, rest) = split_variable(piece);
            if expanded.len() <= EXPANSION_MAX {
                expanded += &format!("{:.EXPANSION_MAX$}", self.variable(name, ctx));
            }
            expanded += rest;
        }
        expanded
    }

    fn variable(&self, name: &str, ctx: &GuestContext<'_, '_>) -> String {
        if let Some(value) = self.state.variables.get(name) {
            return value.clone();
        }

        if matches!(name, "time_iso8601" | "time_local" | "hostname" | "server_addr") {
            self.dependencies.borrow_mut().is_volatile = true;
        }

        let request = self.request;
        match name {
            "uri" => self.state.uri.clone(),
            "request_uri" => request.path.to_string(),
            "request" => format!("{} {} HTTP/1.1", request.method, request.path),
            "request_filename" => self.file_of(&self.state.uri),
            "document_root" => self.file_of(""),
            "time_iso8601" => format_time(ctx.unix_millis(), "%Y-%m-%dT%H:%M:%S+00:00"),
            "request_method" => request.method.to_string(),
            "args" | "query_string" => self.state.query.clone(),
            "is_args" if !self.state.query.is_empty() => "?".into(),
            "host" => host_name(request).into(),
            "hostname" => ctx.hostname().into(),
            "scheme" => if request.tls.is_some() { "https" } else { "http" }.into(),
            "remote_addr" | "proxy_add_x_forwarded_for" => request.client_address(),
            "server_addr" => {
                ctx.kernel.sandbox.config.ip.map_or_else(String::new, |ip| ip.to_string())
            }
            "server_port" => request.port.to_string(),
            "server_name" => {
                self.scopes[1].get("server_name").map_or("", |names| names.arg(0)).into()
            }
            "time_local" => format_time(ctx.unix_millis(), "%d/%b/%Y:%H:%M:%S +0000"),
            _ => match name.split_once('_') {
                Some(("http", header)) => {
                    request.header(&header.replace('_', "-")).unwrap_or_default().into()
                }
                Some(("arg", name)) => named_value(&self.state.query, '&', name),
                Some(("cookie", name)) => {
                    named_value(request.header("cookie").unwrap_or_default(), ';', name)
                }
                _ => String::new(),
            },
        }
    }
}

/// Among the servers of the port, an exact name wins, then a wildcard, then `default_server`, and
/// last the first in the file.
fn choose_server<'a>(config: &'a Config, request: &HttpRequest) -> Option<&'a Directive> {
    let host = host_name(request);
    let servers: Vec<&Directive> =
        config.servers().filter(|server| ports(server).any(|port| port == request.port)).collect();

    let exact =
        servers.iter().find(|server| names(server).any(|name| name.eq_ignore_ascii_case(host)));
    let wildcard = servers.iter().find(|server| {
        names(server).filter_map(|name| name.strip_prefix('*')).any(|end| host.ends_with(end))
    });
    let default =
        servers.iter().find(|server| listens_with(server, request.port, "default_server"));
    exact.or(wildcard).or(default).or(servers.first()).copied()
}

fn names(server: &Directive) -> impl Iterator<Item = &String> {
    server.all("server_name").flat_map(|directive| &directive.args)
}

/// Splits what follows a `$` into the name of a variable and the rest.
fn split_variable(text: &str) -> (&str, &str) {
    if let Some(braced) = text.strip_prefix('{').and_then(|text| text.split_once('}')) {
        return braced;
    }
    // The number of a group is a single digit.
    if text.starts_with(|letter: char| letter.is_ascii_digit()) {
        return text.split_at(1);
    }
    let end = text.find(|letter: char| !letter.is_ascii_alphanumeric() && letter != '_');
    text.split_at(end.unwrap_or(text.len()))
}

pub(super) fn last_arg(directive: &Directive) -> &str {
    directive.args.last().map_or("", String::as_str)
}

fn named_value(pairs: &str, separator: char, name: &str) -> String {
    pairs
        .split(separator)
        .find_map(|pair| pair.trim().strip_prefix(name)?.strip_prefix('='))
        .unwrap_or_default()
        .to_owned()
}

fn host_name(request: &HttpRequest) -> &str {
    request.header("host").and_then(|host| host.split(':').next()).unwrap_or_default()
}

pub(super) fn error_page(status: u16) -> HttpResponse {
    let title = format!("{status} {}", reason_phrase(status));
    HttpResponse::text(
        status,
        format!(
            "<html>\r\n<head><title>{title}</title></head>\r\n<body>\r\n<center><h1>{title}</h1></center>\r\n<hr><center>nginx</center>\r\n</body>\r\n</html>\r\n"
        ),
    )
}
