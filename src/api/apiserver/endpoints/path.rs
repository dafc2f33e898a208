//! Parsing of API paths such as `/api/v1/namespaces/default/pods/web/log`.
//!
//! Source: `apiserver/pkg/endpoints/request/requestinfo.go`.

use crate::Subresource;

/// The components of a resource path.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ResourcePath {
    /// API group; empty for the core group.
    pub group: String,
    /// `v1`.
    pub version: String,
    /// `pods`.
    pub resource: String,
    /// Empty for all namespaces and for cluster-scoped kinds.
    pub namespace: String,
    /// Empty for the collection.
    pub name: String,
    /// `log`, `status`; empty for the object itself.
    pub subresource: String,
    /// The path after the subresource, used by `proxy`.
    pub rest: String,
    /// Whether the path has the legacy `/watch/` prefix.
    pub is_watch: bool,
}

/// `None` for a non-resource path.
#[must_use]
pub fn parse(path: &str) -> Option<ResourcePath> {
    let parts: Vec<String> = path.trim_matches('/').split('/').map(percent_decode).collect();
    let parts: Vec<&str> = parts.iter().map(String::as_str).collect();
    let (group, version, mut rest) = match parts.as_slice() {
        ["api", version, rest @ ..] => ("", *version, rest),
        ["apis", group, version, rest @ ..] => (*group, *version, rest),
        _ => return None,
    };

    let mut found = ResourcePath {
        group: group.to_owned(),
        version: version.to_owned(),
        ..ResourcePath::default()
    };

    if let ["watch", more @ ..] = rest {
        found.is_watch = true;
        rest = more;
    }

    // `namespaces/NAME`, with or without `status` or `finalize`, is the Namespace itself.
    if let ["namespaces", namespace, more @ ..] = rest
        && !more.is_empty()
        && !matches!(more, ["status" | "finalize"])
    {
        found.namespace = (*namespace).to_owned();
        rest = more;
    }

    let (resource, more) = rest.split_first()?;
    found.resource = (*resource).to_owned();
    if let [name, more @ ..] = more {
        found.name = (*name).to_owned();
        if let [subresource, more @ ..] = more {
            found.subresource = (*subresource).to_owned();
            found.rest = more.join("/");
        }
    }

    (!found.resource.is_empty()).then_some(found)
}

/// `None` for an unsupported subresource.
#[must_use]
pub fn subresource(name: &str) -> Option<Subresource> {
    Some(match name {
        "" => Subresource::None,
        "status" => Subresource::Status,
        "scale" => Subresource::Scale,
        "approval" => Subresource::Approval,
        "binding" => Subresource::Binding,
        "eviction" => Subresource::Eviction,
        "finalize" => Subresource::Finalize,
        "log" => Subresource::Log,
        "exec" => Subresource::Exec,
        "attach" => Subresource::Attach,
        "portforward" => Subresource::PortForward,
        "ephemeralcontainers" => Subresource::EphemeralContainers,
        "resize" => Subresource::Resize,
        "token" => Subresource::Token,
        _ => return None,
    })
}

/// A `%` that is not followed by two hexadecimal digits stays as it is.
#[must_use]
pub fn percent_decode(text: &str) -> String {
    percent_encoding::percent_decode_str(text).decode_utf8_lossy().into_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn summarize(path: &str) -> String {
        parse(path).map_or("nothing".to_owned(), |found| {
            let ResourcePath { group, version, resource, namespace, name, subresource, .. } = found;
            format!("{group}|{version}|{resource}|{namespace}|{name}|{subresource}")
        })
    }

    #[test]
    fn paths_name_kinds_objects_and_their_parts() {
        assert_eq!(summarize("/api/v1/pods"), "|v1|pods|||");
        assert_eq!(summarize("/api/v1/namespaces"), "|v1|namespaces|||");
        assert_eq!(summarize("/api/v1/namespaces/shop"), "|v1|namespaces||shop|");
        assert_eq!(summarize("/api/v1/namespaces/shop/finalize"), "|v1|namespaces||shop|finalize");
        assert_eq!(summarize("/api/v1/namespaces/shop/pods/web/log"), "|v1|pods|shop|web|log");
        assert_eq!(
            summarize("/apis/apps/v1/namespaces/a/deployments/b/scale"),
            "apps|v1|deployments|a|b|scale"
        );
        assert_eq!(summarize("/apis/apps/v1"), "nothing");
        assert_eq!(summarize("/version"), "nothing");
        assert!(
            parse("/api/v1/watch/pods")
                .is_some_and(|found| found.is_watch && found.resource == "pods")
        );
        assert_eq!(summarize("/api/v1/namespaces/a/pods/we%62"), "|v1|pods|a|web|");
    }

    #[test]
    fn only_two_hexadecimal_digits_are_an_escape() {
        assert_eq!(percent_decode("a%3Db%2f%C3%A9"), "a=b/é");
        assert_eq!(percent_decode("%+5 %zz 100%"), "%+5 %zz 100%");
    }
}
