//! The files that a scenario in pages downloads: which they are, and its text with copies of them.

use podlab_cluster::Download;
use podlab_engine::SortedSet;
use podlab_model::yaml;

use crate::scenario::Scenario;

/// Names that end like this belong to the scenario's own servers.
pub(super) const OWN_DOMAINS: [&str; 8] =
    [".local", ".svc", ".test", ".example", ".internal", ".default", "example.com", "example.org"];
/// With one of these, a request is no download.
const OTHER_REQUESTS: [&str; 8] =
    ["-X", "--request", "-d", "--data", "--post-data", "--resolve", "--spider", "-I"];
/// What ends a word in a script, and code in Markdown.
const SEPARATORS: &[char] = &[' ', '\t', '"', '\'', '`', ';', '|', '(', ')', '<', '>'];

/// The addresses of the files that its scripts, texts and downloads name and the simulation lacks,
/// in their order. One that is put together while a script runs is not found.
#[must_use]
pub fn missing_downloads(scenario: &Scenario) -> Vec<String> {
    let Some(pages) = scenario.pages() else { return Vec::new() };
    let cluster = &scenario.spec().cluster;

    let sources = pages.iter().flat_map(|page| page.scripts().chain([&page.text]));
    let mut texts: Vec<&str> = sources.map(|source| source.content.as_str()).collect();
    texts.extend(pages.assets.iter().filter(|it| !it.base64).map(|it| it.content.as_str()));
    let own_count = texts.len();
    texts.extend(cluster.downloads.iter().map(Download::text));

    let mut seen = SortedSet::new();
    let mut missing = Vec::new();
    for text in &texts {
        let text = text.replace("\\\n", " ");
        for address in text.lines().flat_map(downloaded_in) {
            let is_new = seen.insert(address.to_owned()) && !cluster.serves(address);
            if is_new && host_of(address).is_some_and(|host| !is_own(host, &texts[..own_count])) {
                missing.push(address.to_owned());
            }
        }
    }
    missing
}

fn downloaded_in(line: &str) -> Vec<&str> {
    let words: Vec<&str> = line.split(SEPARATORS).filter(|word| !word.is_empty()).collect();
    let has = |wanted: &[&str]| words.iter().any(|word| wanted.contains(word));
    if words.first().is_none_or(|first| first.starts_with('#')) {
        return Vec::new();
    }

    let is_download = has(&["curl", "wget"]) && !has(&OTHER_REQUESTS);
    let is_assignment = words[0].contains('=') || words[0] == "export";
    let addresses = words.iter().enumerate().filter_map(|(index, word)| {
        let (before, address) = word.split_at(word.find("http")?);
        let is_file = index > 0 && ["-f", "--filename"].contains(&words[index - 1])
            || ["-f=", "--filename="].contains(&before);
        let is_manifest = address.ends_with(".yaml") || address.ends_with(".yml");

        let is_wanted =
            is_download || is_file && has(&["kubectl", "k"]) || is_assignment && is_manifest;
        (is_wanted && !address.contains(['$', '{'])).then_some(address)
    });
    addresses.collect()
}

/// `None` unless it is the name of a server outside the cluster.
fn host_of(address: &str) -> Option<&str> {
    let (scheme, rest) = address.split_once("://")?;
    let (place, path) = rest.split_once('/').unwrap_or((rest, ""));
    let host = place.split(':').next()?;

    let is_name = host.contains('.') && host.ends_with(char::is_alphabetic) && !place.contains('@');
    // `http://web.shop` is a Service.
    let is_public = scheme == "https" || scheme == "http" && path.contains('.');
    let is_own = OWN_DOMAINS.iter().any(|domain| host.ends_with(domain));
    (is_name && is_public && !is_own).then_some(host)
}

/// Whether the scenario gives the name to a server of its own, in a manifest or in `/etc/hosts`.
fn is_own(host: &str, texts: &[&str]) -> bool {
    let mut lines = texts.iter().flat_map(|text| text.lines());
    lines.any(|line| {
        let is_naming = line.contains("host") || line.trim_start().starts_with('-');
        is_naming && line.split(SEPARATORS).any(|word| word == host)
    })
}

/// The text of a converted scenario, with more downloads in its cluster.
///
/// # Panics
/// If the text is not one that [`convert`](crate::killercoda::convert) or this function has made.
#[must_use]
pub fn with_downloads(text: &str, more: &[Download]) -> String {
    let mut documents = yaml::read("", text).expect("it has been loaded");
    let mut scenario = documents.swap_remove(0).value;

    let list = &mut scenario["spec"]["cluster"]["downloads"];
    let mut all = list.as_array().cloned().unwrap_or_default();
    all.extend(more.iter().map(|it| serde_json::to_value(it).expect("plain data is valid JSON")));
    *list = all.into();
    yaml::write(&scenario)
}
