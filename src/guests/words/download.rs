//! How a file of the real internet gets into the simulation.
//!
//! A program that wants an address calls [`Word::Download`](crate::Word::Download) and
//! waits. Whoever runs the simulation asks the learner, writes the file to its [`path`] on the
//! workstation, and replies with 0. Both are inputs, so a replay needs no network.

use std::net::IpAddr;

use podlab_machine::http::split_url;

/// The exit code of a reply which says that the server has no such file.
pub const NOT_FOUND: i32 = 4;

const FOLDER: &str = "/var/cache/podlab/downloads";

/// A file that arrives with every download. It tells a program that it may ask again for what it
/// has. Attempts of podlab 0.4 lack it, and hold no reply to such a call: their replay would hang.
pub const MAY_ASK_AGAIN: &str = "/var/cache/podlab/may-ask-again";

/// The last labels of names that no public server has.
const PRIVATE_DOMAINS: [&str; 7] =
    ["local", "svc", "test", "example", "internal", "lab", "default"];
/// Tutorials give their Ingresses such names. Source: RFC 2606.
const EXAMPLE_DOMAINS: [&str; 3] = [".example.com", ".example.net", ".example.org"];

#[must_use]
pub fn is_public_name(name: &str) -> bool {
    name.rsplit_once('.').is_some_and(|(_, last)| !PRIVATE_DOMAINS.contains(&last))
}

/// Whether a real server of this name may have files.
#[must_use]
pub fn is_site(name: &str) -> bool {
    let is_example = EXAMPLE_DOMAINS.iter().any(|domain| format!(".{name}").ends_with(domain));
    is_public_name(name) && !is_example && name.parse::<IpAddr>().is_err()
}

/// The name of the server, if the address is one that can be downloaded.
#[must_use]
pub fn site_of(url: &str) -> Option<String> {
    let (host, ..) = split_url(url).ok().filter(|_| url.starts_with("http"))?;
    Some(host.to_ascii_lowercase()).filter(|name| is_site(name))
}

/// Where the workstation has the file of an address. HTTP and HTTPS share it.
#[must_use]
pub fn path(url: &str) -> Option<String> {
    let (_, port, target, _) = split_url(url).ok()?;
    let port = if matches!(port, 80 | 443) { String::new() } else { format!(":{port}") };
    let target = target.split('#').next()?.replace('%', "%25").replace('/', "%2F");
    Some(format!("{FOLDER}/{}{port}{target}", site_of(url)?))
}

/// The files that the pages of kubernetes.io apply. Their other addresses have the same files, but
/// GitHub lets a web page read them.
pub const EXAMPLES: &str =
    "https://raw.githubusercontent.com/kubernetes/website/main/content/en/examples/";

const ADDRESSES_OF_EXAMPLES: [&str; 4] = [
    "k8s.io/examples/",
    "kubernetes.io/examples/",
    "raw.githubusercontent.com/kubernetes/website/main/content/en/examples/",
    "raw.githubusercontent.com/kubernetes/website/master/content/en/examples/",
];

/// The one address for a file that has several.
#[must_use]
pub fn canonical(url: &str) -> String {
    let rest = url.split_once("://").map_or(url, |(_, rest)| rest);
    let example = ADDRESSES_OF_EXAMPLES.iter().find_map(|start| rest.strip_prefix(start));
    example.map_or_else(|| url.to_owned(), |path| format!("{EXAMPLES}{path}"))
}
