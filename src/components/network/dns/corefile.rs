//! The Corefile parser: server blocks, each with zones and plugins.
//!
//! Models the syntax of <https://github.com/coredns/caddy>, `caddyfile/parse.go`: words, quotes,
//! comments, braces. Snippets, `import` and variables are not read.

use std::fmt;

/// The plugins of CoreDNS v1.14, as far as a default build has them. Source: its `plugin.cfg`.
const DIRECTIVES: &[&str] = &[
    "root",
    "metadata",
    "geoip",
    "cancel",
    "tls",
    "quic",
    "timeouts",
    "multisocket",
    "reload",
    "nsid",
    "bufsize",
    "bind",
    "debug",
    "trace",
    "ready",
    "health",
    "pprof",
    "prometheus",
    "errors",
    "log",
    "dnstap",
    "local",
    "dns64",
    "acl",
    "any",
    "chaos",
    "loadbalance",
    "tsig",
    "cache",
    "rewrite",
    "header",
    "dnssec",
    "autopath",
    "minimal",
    "template",
    "transfer",
    "hosts",
    "route53",
    "azure",
    "clouddns",
    "k8s_external",
    "kubernetes",
    "file",
    "auto",
    "secondary",
    "etcd",
    "loop",
    "forward",
    "grpc",
    "erratic",
    "whoami",
    "on",
    "sign",
    "view",
    "nomad",
];

/// One server block.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Block {
    /// Without the trailing dot; the empty string is the root zone.
    pub zones: Vec<String>,
    /// In source order.
    pub plugins: Vec<Directive>,
}

/// A plugin directive with its arguments.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Directive {
    /// For example `forward`.
    pub name: String,
    pub args: Vec<String>,
    /// The tokenized lines between its braces.
    pub lines: Vec<Vec<String>>,
    /// Line number, from 1.
    pub line: usize,
}

/// A Corefile error, worded like CoreDNS's.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CorefileError {
    /// `None` if a plugin rejects a value that was parsed.
    line: Option<usize>,
    message: String,
}

impl fmt::Display for CorefileError {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let message = &self.message;
        match self.line {
            Some(line) => {
                write!(out, "/etc/coredns/Corefile:{line} - Error during parsing: {message}")
            }
            None => out.write_str(message),
        }
    }
}

impl CorefileError {
    pub(super) fn at(line: usize, message: impl Into<String>) -> Self {
        Self { line: Some(line), message: message.into() }
    }

    pub(super) fn of_plugin(plugin: &str, message: &str) -> Self {
        Self { line: None, message: format!("plugin/{plugin}: {message}") }
    }
}

/// Reads a Corefile.
///
/// # Errors
/// The first syntax error or unknown directive.
pub fn parse(text: &str) -> Result<Vec<Block>, CorefileError> {
    let mut lines = text.lines().enumerate().map(|(index, line)| (index + 1, tokenize(line)));
    let mut blocks = Vec::new();
    while let Some((_, tokens)) = lines.next() {
        let Some((last, zones)) = tokens.split_last() else { continue };
        // A block without braces holds the rest of the file.
        let (has_braces, zones) = if last == "{" { (true, zones) } else { (false, &tokens[..]) };
        let mut block = Block {
            zones: zones.iter().map(|zone| parse_zone(zone)).collect(),
            plugins: Vec::new(),
        };

        let mut is_closed = !has_braces;
        while let Some((number, tokens)) = lines.next() {
            let Some(first) = tokens.first() else { continue };
            if first == "}" && has_braces {
                is_closed = true;
                break;
            }
            block.plugins.push(parse_directive(number, tokens, &mut lines)?);
        }

        if !is_closed {
            return Err(CorefileError::at(text.lines().count(), "Unexpected EOF"));
        }
        blocks.push(block);
    }
    Ok(blocks)
}

/// Reads a directive and, if it opens a block, takes the lines of that block from `lines`.
fn parse_directive(
    line: usize,
    mut tokens: Vec<String>,
    lines: &mut impl Iterator<Item = (usize, Vec<String>)>,
) -> Result<Directive, CorefileError> {
    let opens_block = tokens.last().is_some_and(|last| last == "{");
    if opens_block {
        tokens.pop();
    }

    let name = if tokens.is_empty() { String::new() } else { tokens.remove(0) };
    if !DIRECTIVES.contains(&&*name) {
        return Err(CorefileError::at(line, format!("Unknown directive '{name}'")));
    }

    let mut directive = Directive { name, args: tokens, lines: Vec::new(), line };
    if !opens_block {
        return Ok(directive);
    }

    loop {
        let Some((_, tokens)) = lines.next() else {
            return Err(CorefileError::at(line, "Unexpected EOF"));
        };
        match tokens.first() {
            Some(first) if first == "}" => break,
            Some(_) => directive.lines.push(tokens),
            None => {}
        }
    }
    Ok(directive)
}

/// `corp.local:53` or `dns://.`, as a zone.
fn parse_zone(token: &str) -> String {
    let token = token.trim_end_matches(',').split_once("://").map_or(token, |(_, rest)| rest);
    let zone = match token.rsplit_once(':') {
        Some((zone, port)) if port.bytes().all(|byte| byte.is_ascii_digit()) => zone,
        _ => token,
    };
    zone.trim_end_matches(',').trim_end_matches('.').to_ascii_lowercase()
}

/// Splits a line into words. Quotes hold a word together, and a word that begins with `#` ends the
/// line.
fn tokenize(line: &str) -> Vec<String> {
    let mut tokens = Vec::new();
    let mut rest = line.trim_start();
    while !rest.is_empty() && !rest.starts_with('#') {
        let (token, after) = match rest.strip_prefix('"').and_then(|quoted| quoted.split_once('"'))
        {
            Some((token, after)) => (token, after),
            None => rest.split_once(char::is_whitespace).unwrap_or((rest, "")),
        };
        tokens.push(token.to_owned());
        rest = after.trim_start();
    }
    tokens
}

/// Whether `name` is the zone or below it. The empty zone is the root, which has every name.
#[must_use]
pub(super) fn is_in_zone(name: &str, zone: &str) -> bool {
    zone.is_empty()
        || name == zone
        || name.strip_suffix(zone).is_some_and(|rest| rest.ends_with('.'))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_blocks_plugins_and_comments() {
        let text = "# stub\ncorp.example:53 {\n    forward . 10.150.0.1\n}\n.:53 {\n  errors\n  health {\n    lameduck 5s\n  }\n  cache 30 # s\n}\n";
        let blocks = parse(text).unwrap();
        assert_eq!(
            blocks.iter().map(|block| block.zones.join(" ")).collect::<Vec<_>>(),
            ["corp.example", ""]
        );
        assert_eq!(blocks[1].plugins[1].lines, [["lameduck", "5s"]]);
        assert_eq!(blocks[1].plugins[2].args, ["30"]);
    }

    #[test]
    fn errors_match_coredns() {
        let error = |text| parse(text).unwrap_err().to_string();
        assert_eq!(
            error(".:53 {\n  forwrd . 8.8.8.8\n}\n"),
            "/etc/coredns/Corefile:2 - Error during parsing: Unknown directive 'forwrd'"
        );
        assert_eq!(
            error(".:53 {\n  errors\n"),
            "/etc/coredns/Corefile:2 - Error during parsing: Unexpected EOF"
        );
    }

    #[test]
    fn a_zone_holds_whole_labels() {
        assert!(
            is_in_zone("web.cluster.local", "cluster.local")
                && is_in_zone("cluster.local", "cluster.local")
        );
        assert!(!is_in_zone("notcluster.local", "cluster.local") && is_in_zone("anything", ""));
    }
}
