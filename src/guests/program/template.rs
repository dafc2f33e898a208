//! Expands `${…}` in the templates of a program spec.

use std::sync::Arc;

use podlab_engine::SortedMap;
use podlab_machine::cri::HttpRequest;
use podlab_machine::http::{split_target, url_decode};
use podlab_machine::image::spec::Template;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::environment::Variables;
use podlab_machine::kernel::process::HostPid;

/// The variables available to a template.
#[derive(Clone, Debug, Default)]
pub struct Scope {
    argv: Arc<[String]>,
    env: Arc<Variables>,
    hostname: Arc<str>,
    ip: String,
    request: SortedMap<&'static str, String>,
    query: SortedMap<String, String>,
}

/// Expands a template for a process. Most have no placeholder, and then no scope is made.
pub(super) fn fill(Template(text): &Template, host: HostPid, kernel: &Kernel<'_>) -> String {
    if text.contains("${") { Scope::for_process(host, kernel).expand(text) } else { text.clone() }
}

impl Scope {
    #[must_use]
    pub fn for_process(host: HostPid, kernel: &Kernel<'_>) -> Self {
        let Some(process) = kernel.sandbox.processes.get(&host) else { return Self::default() };
        let config = &kernel.sandbox.config;
        Self {
            argv: Arc::clone(&process.argv),
            env: Arc::clone(&process.env),
            hostname: Arc::clone(&config.hostname),
            ip: config.ip.map_or_else(String::new, |ip| ip.to_string()),
            ..Self::default()
        }
    }

    #[must_use]
    pub fn from_environment(
        argv: &Arc<[String]>,
        env: &Arc<Variables>,
        hostname: &Arc<str>,
    ) -> Self {
        let argv = Arc::clone(argv);
        let env = Arc::clone(env);
        let hostname = Arc::clone(hostname);
        Self { argv, env, hostname, ..Self::default() }
    }

    /// Adds the request variables; `requests` is the count so far.
    #[must_use]
    pub fn with_request(mut self, request: &HttpRequest, requests: u64) -> Self {
        let (path, query) = split_target(&request.path);
        self.request.extend([
            ("path", path.to_owned()),
            ("method", request.method.to_string()),
            ("from", request.client_address()),
            ("requests", requests.to_string()),
            ("body", String::from_utf8_lossy(&request.body).into_owned()),
        ]);

        self.query.clear();
        for pair in query.split('&').filter(|pair| !pair.is_empty()) {
            let (name, value) = pair.split_once('=').unwrap_or((pair, ""));
            self.query.insert(name.to_owned(), url_decode(value));
        }
        self
    }

    /// Adds `${status}`.
    #[must_use]
    pub fn with_status(mut self, status: u16) -> Self {
        self.request.insert("status", status.to_string());
        self
    }

    #[must_use]
    pub fn expand(&self, text: &str) -> String {
        let mut expanded = String::with_capacity(text.len());
        let mut rest = text;
        while let Some(start) = rest.find("${") {
            let Some(end) = closing_brace(&rest[start..]) else { break };
            expanded.push_str(&rest[..start]);
            expanded.push_str(&self.value(&rest[start + 2..start + end]));
            rest = &rest[start + end + 1..];
        }
        expanded.push_str(rest);
        expanded
    }

    /// The value of what stands between `${` and `}`.
    fn value(&self, expression: &str) -> String {
        if let Some((name, alternative)) = expression.split_once(":+") {
            return if self.value(name).is_empty() {
                String::new()
            } else {
                self.expand(alternative)
            };
        }

        let (name, default) = expression.split_once(":-").unwrap_or((expression, ""));
        let found = match name.split_once(':') {
            Some(("env", name)) => self.env.get(name).cloned(),
            Some(("arg", name)) => self.argument(name),
            Some(("query", name)) => self.query.get(name).cloned(),
            _ => match name {
                "hostname" => Some(self.hostname.to_string()),
                "ip" => Some(self.ip.clone()),
                name => self.request.get(name).cloned(),
            },
        };
        // As with `:-` in a shell, an empty value counts as unset.
        found.filter(|value| !value.is_empty()).unwrap_or_else(|| self.expand(default))
    }

    /// `-name value`, `--name=value`, or the n-th plain argument.
    fn argument(&self, name: &str) -> Option<String> {
        let arguments = self.argv.get(1..)?;
        if let Ok(number) = name.parse::<usize>() {
            return arguments
                .iter()
                .filter(|argument| !argument.starts_with('-'))
                .nth(number.checked_sub(1)?)
                .cloned();
        }

        // One dash or two, as Go's package `flag` allows.
        for (index, argument) in arguments.iter().enumerate() {
            let Some(option) = argument.strip_prefix('-') else { continue };
            let option = option.strip_prefix('-').unwrap_or(option);
            match option.split_once('=') {
                Some((found, value)) if found == name => return Some(value.to_owned()),
                None if option == name => return arguments.get(index + 1).cloned(),
                _ => {}
            }
        }
        None
    }
}

/// The index of the brace that closes the leading `${`. Defaults may contain nested braces.
fn closing_brace(text: &str) -> Option<usize> {
    let mut depth = 0;
    text.char_indices().find_map(|(index, c)| {
        match c {
            '{' => depth += 1,
            '}' => depth -= 1,
            _ => {}
        }
        (c == '}' && depth == 0).then_some(index)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn arguments_variables_and_defaults_are_filled_in() {
        let argv = ["http-echo", "-text=hello", "--listen", ":80", "extra"].map(String::from);
        let env = [("PORT".to_owned(), "8080".to_owned())].into();
        let scope = Scope {
            argv: argv.into(),
            env: Variables::Own(env).into(),
            hostname: "web-1".into(),
            ..Scope::default()
        };
        assert_eq!(scope.expand("${arg:text} on ${arg:listen:-:5678}"), "hello on :80");
        assert_eq!(scope.expand("${env:PORT}/${env:NONE:-x} ${hostname}"), "8080/x web-1");
        assert_eq!(scope.expand("${env:PORT:+set}${env:NONE:+set}"), "set");
        assert_eq!(scope.expand("${env:NONE:-I am ${hostname}}!"), "I am web-1!");
        let request = HttpRequest::get(80, "/work?ms=5");
        assert_eq!(
            scope.with_request(&request, 3).expand("${path} ${query:ms}ms ${requests}"),
            "/work 5ms 3"
        );
    }

    #[test]
    fn an_unclosed_placeholder_stays_as_it_is() {
        assert_eq!(Scope::default().expand("costs ${5"), "costs ${5");
    }
}
