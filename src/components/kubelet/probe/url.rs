//! The URL of an `httpGet` action, and of a redirect from there.
//!
//! Source: `formatURL` in `pkg/probe/http/request.go`, and Go's `net/url`.

use podlab_model::core::HTTPGetAction;

use super::scheme;

/// A URL that may lack its beginning. Its fragment is dropped, since no request has one.
pub(super) struct Reference<'a> {
    pub(super) scheme: Option<&'a str>,
    /// The host, and perhaps a port.
    pub(super) authority: Option<&'a str>,
    /// With the query.
    pub(super) path: &'a str,
}

impl<'a> Reference<'a> {
    pub(super) fn parse(text: &'a str) -> Self {
        let text = text.split_once('#').map_or(text, |(before, _)| before);
        let (scheme, rest) = match text.split_once(':') {
            Some((scheme, rest)) if scheme.bytes().all(|byte| byte.is_ascii_alphabetic()) => {
                (Some(scheme), rest)
            }
            _ => (None, text),
        };

        match rest.strip_prefix("//").filter(|rest| !rest.starts_with('/')) {
            Some(rest) => {
                let (authority, path) = rest.split_at(rest.find(['/', '?']).unwrap_or(rest.len()));
                Self { scheme, authority: Some(authority), path }
            }
            None => Self { scheme: None, authority: None, path: text },
        }
    }

    /// The absolute path and the query that it means on a page with the path `base`.
    pub(super) fn resolve(&self, base: &str) -> String {
        let (path, query) = split_query(self.path);
        let (base, _) = split_query(base);
        let whole = if self.authority.is_some() || path.starts_with('/') {
            path.to_owned()
        } else if path.is_empty() {
            base.to_owned()
        } else {
            format!("{}/{path}", base.rsplit_once('/').map_or("", |(folder, _)| folder))
        };

        let mut segments = Vec::new();
        for segment in whole.split('/').skip(1) {
            match segment {
                "." => {}
                ".." => _ = segments.pop(),
                _ => segments.push(segment),
            }
        }
        if whole.ends_with("/.") || whole.ends_with("/..") {
            segments.push("");
        }
        format!("/{}{query}", segments.join("/"))
    }
}

/// The query keeps its question mark.
pub(super) fn split_query(path: &str) -> (&str, &str) {
    path.split_at(path.find('?').unwrap_or(path.len()))
}

/// The path and query that are requested. The kubelet reads `path` as a URL, and replaces the scheme
/// and host that it may have.
pub(crate) fn path_of(get: &HTTPGetAction) -> String {
    let path = Reference::parse(get.path.as_deref().unwrap_or_default()).path;
    let slash = if path.starts_with('/') { "" } else { "/" };
    [slash, &path.replace(' ', "%20")].concat()
}

/// `http://10.244.1.5:80/healthz`.
pub(crate) fn of(get: &HTTPGetAction, address: &str) -> String {
    let scheme = if scheme::is_https(get) { "https" } else { "http" };
    format!("{scheme}://{address}{}", path_of(get))
}
