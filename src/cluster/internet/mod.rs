//! What the simulation has of the internet: well-known addresses, which give podlab's add-ons, and
//! the downloads that a scenario carries. Nothing here reaches the real one.
//!
//! Reading order: this file, `well_known`; `link` connects it to the cluster.

mod link;
mod well_known;

use std::net::{IpAddr, Ipv4Addr};
use std::sync::Arc;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

pub(crate) use link::{ROUND_TRIP, response, url_of};

use crate::spec::{ClusterSpec, SpecError};

/// Of every server. Source: RFC 5737, a block for documentation.
pub(crate) const ADDRESS: IpAddr = IpAddr::V4(Ipv4Addr::new(198, 51, 100, 80));

/// Scripts ask these whether a Pod can get out. Only a cluster with a profile has them.
const FRONT_PAGES: [&str; 7] = [
    "example.com",
    "www.example.com",
    "example.org",
    "google.com",
    "www.google.com",
    "kubernetes.io",
    "github.com",
];
/// Those of Google and Cloudflare.
const NAME_SERVERS: [[u8; 4]; 3] = [[8, 8, 8, 8], [8, 8, 4, 4], [1, 1, 1, 1]];
const FRONT_PAGE: &str =
    "<!doctype html>\n<title>Example</title>\n<p>This page stands for the internet.</p>\n";

/// A file that is served at its address inside the simulation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct Download {
    /// Like `https://example.org/shop.yaml`. It answers both HTTP and HTTPS.
    pub url: String,
    /// The content, if it is text.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    text: String,
    /// Any other content.
    #[serde(default, with = "crate::input::base64_text", skip_serializing_if = "Vec::is_empty")]
    #[schemars(with = "String")]
    base64: Vec<u8>,
}

impl Download {
    #[must_use]
    pub fn new(url: String, content: Vec<u8>) -> Self {
        let is_plain = |text: &str| text.chars().all(|it| !it.is_control() || "\n\t".contains(it));
        match str::from_utf8(&content) {
            Ok(text) if is_plain(text) => Self { url, text: text.to_owned(), base64: Vec::new() },
            _ => Self { url, text: String::new(), base64: content },
        }
    }

    /// Empty unless the content is text.
    #[must_use]
    pub fn text(&self) -> &str {
        &self.text
    }

    fn content(&self) -> &[u8] {
        if self.base64.is_empty() { self.text.as_bytes() } else { &self.base64 }
    }
}

/// A URL without its scheme and its fragment.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Place {
    /// In lower case, with its port unless that is the scheme's own.
    host: String,
    /// The path and the query.
    target: String,
}

impl Place {
    fn new(host: &str, port: u16, target: &str) -> Self {
        let host = host.trim_end_matches('.').to_ascii_lowercase();
        let host = if matches!(port, 80 | 443) { host } else { format!("{host}:{port}") };
        Self { host, target: target.split('#').next().unwrap_or(target).to_owned() }
    }

    fn of_url(url: &str) -> Option<Self> {
        if !url.starts_with("https://") && !url.starts_with("http://") {
            return None;
        }
        let (host, port, target, _) = podlab_machine::http::split_url(url).ok()?;
        Some(Self::new(&host, port, &target))
    }

    fn name(&self) -> &str {
        self.host.split(':').next().unwrap_or(&self.host)
    }
}

impl ClusterSpec {
    /// Whether the simulation has something at this address.
    #[must_use]
    pub fn serves(&self, url: &str) -> bool {
        Place::of_url(url).is_some_and(|place| self.content_at(&place).is_some())
    }

    fn content_at(&self, place: &Place) -> Option<Arc<[u8]>> {
        let mut downloads = self.downloads.iter();
        if let Some(found) = downloads.find(|it| Place::of_url(&it.url).as_ref() == Some(place)) {
            return Some(found.content().into());
        }

        let is_front_page =
            self.profile.is_some() && place.target == "/" && FRONT_PAGES.contains(&&*place.host);
        let text = if is_front_page { FRONT_PAGE.to_owned() } else { well_known::at(place)? };
        Some(text.into_bytes().into())
    }

    /// The names of the servers.
    fn internet_hosts(&self) -> impl Iterator<Item = String> {
        let front_pages = FRONT_PAGES.into_iter().filter(|_| self.profile.is_some());
        let own = self.downloads.iter().filter_map(|download| Place::of_url(&download.url));
        let known = well_known::hosts().chain(front_pages).map(str::to_owned);
        known.chain(own.map(|place| place.name().to_owned()))
    }

    pub(crate) fn is_internet_host(&self, name: &str) -> bool {
        self.internet_hosts().any(|host| host.eq_ignore_ascii_case(name))
    }

    /// Whether nodes and Pods reach it too, and not only the workstation.
    fn is_online(&self) -> bool {
        self.profile.is_some() || !self.downloads.is_empty()
    }

    /// Tells the nodes' name server of the servers.
    pub(crate) fn add_internet_names(&mut self) {
        let hosts: Vec<String> = self.internet_hosts().filter(|_| self.is_online()).collect();
        for host in hosts {
            self.dns.names.entry(host).or_insert(ADDRESS);
        }
        for server in NAME_SERVERS.into_iter().filter(|_| self.profile.is_some()) {
            self.dns.servers.entry(server.into()).or_insert_with(|| self.dns.names.clone());
        }
    }

    pub(crate) fn check_downloads(&self) -> Result<(), SpecError> {
        for Download { url, text, base64 } in &self.downloads {
            let why = match Place::of_url(url) {
                None => "write the address like https://example.org/shop.yaml",
                Some(place)
                    if place.name().parse::<IpAddr>().is_ok() || place.name() == "localhost" =>
                {
                    "the server needs a name, like example.org"
                }
                Some(_) if !text.is_empty() && !base64.is_empty() => {
                    "give text or base64, not both"
                }
                Some(_) => continue,
            };
            return Err(SpecError::Download { url: url.clone(), why });
        }
        Ok(())
    }
}
