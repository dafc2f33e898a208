//! Expands `${…}` in the templates of a program spec.

use std::net::IpAddr;
use std::sync::Arc;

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
    ip: Option<IpAddr>,
    request: Option<Request>,
    status: Option<u16>,
}

/// What a template can say about a request. It is formatted only if one asks.
#[derive(Clone, Debug)]
struct Request {
    target: Arc<str>,
    method: Arc<str>,
    from: Option<IpAddr>,
    number: u64,
    body: Vec<u8>,
}

/// Expands a template for a process. Most have no placeholder, and then no scope is made.
pub(super) fn fill(Template(text): &Template, host: HostPid, kernel: &Kernel<'_>) -> String {
    if text.contains('$') { Scope::for_process(host, kernel).expand(text) } else { text.clone() }
}

impl Scope {
    #[must_use]
    pub(crate) fn for_process(host: HostPid, kernel: &Kernel<'_>) -> Self {
        let Some(process) = kernel.sandbox.processes.get(&host) else { return Self::default() };
        let config = &kernel.sandbox.config;
        Self {
            argv: Arc::clone(&process.argv),
            env: Arc::clone(&process.env),
            hostname: Arc::clone(&config.hostname),
            ip: config.ip,
            ..Self::default()
        }
    }

    #[must_use]
    pub(crate) fn from_environment(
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
    pub(crate) fn with_request(mut self, request: &HttpRequest, requests: u64) -> Self {
        self.request = Some(Request {
            target: Arc::clone(&request.path),
            method: Arc::clone(&request.method),
            from: request.from,
            number: requests,
            body: request.body.clone(),
        });
        self
    }

    /// Adds `${status}`.
    #[must_use]
    pub(crate) fn with_status(mut self, status: u16) -> Self {
        self.status = Some(status);
        self
    }

    #[must_use]
    pub(crate) fn expand(&self, text: &str) -> String {
        let mut expanded = String::with_capacity(text.len());
        let mut rest = text;
        while let Some(start) = find_pair(rest, *b"${") {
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
        if let Some((name, alternative)) = split_at_pair(expression, *b":+") {
            return if self.value(name).is_empty() {
                String::new()
            } else {
                self.expand(alternative)
            };
        }

        let (name, default) = split_at_pair(expression, *b":-").unwrap_or((expression, ""));
        let found = match name.split_once(':') {
            Some(("env", name)) => self.env.get(name).cloned(),
            Some(("arg", name)) => self.argument(name),
            Some(("query", name)) => {
                self.request.as_ref().and_then(|request| request.parameter(name))
            }
            _ => match name {
                "hostname" => Some(self.hostname.to_string()),
                "ip" => self.ip.map(|ip| ip.to_string()),
                "status" => self.status.map(|status| status.to_string()),
                name => self.request.as_ref().and_then(|request| request.value(name)),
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
            let option = option.trim_prefix('-');
            match option.split_once('=') {
                Some((found, value)) if found == name => return Some(value.to_owned()),
                None if option == name => return arguments.get(index + 1).cloned(),
                _ => {}
            }
        }
        None
    }
}

impl Request {
    fn value(&self, name: &str) -> Option<String> {
        match name {
            "path" => Some(split_target(&self.target).0.to_owned()),
            "method" => Some(self.method.to_string()),
            "from" => self.from.map(|address| address.to_string()),
            "requests" => Some(self.number.to_string()),
            "body" => Some(String::from_utf8_lossy(&self.body).into_owned()),
            _ => None,
        }
    }

    /// The last value of a query parameter.
    fn parameter(&self, name: &str) -> Option<String> {
        let pairs = split_target(&self.target).1.split('&').filter(|pair| !pair.is_empty());
        let mut pairs = pairs.map(|pair| pair.split_once('=').unwrap_or((pair, "")));
        pairs.rfind(|(own, _)| *own == name).map(|(_, value)| url_decode(value))
    }
}

/// For such short texts, this is several times quicker than `str::find`, which prepares its needle.
fn find_pair(text: &str, [first, second]: [u8; 2]) -> Option<usize> {
    let bytes = text.as_bytes();
    let mut index = 1;
    while index < bytes.len() {
        if bytes[index] == second && bytes[index - 1] == first {
            return Some(index - 1);
        }
        index += 1;
    }
    None
}

fn split_at_pair(text: &str, pair: [u8; 2]) -> Option<(&str, &str)> {
    let index = find_pair(text, pair)?;
    Some((&text[..index], &text[index + 2..]))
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
