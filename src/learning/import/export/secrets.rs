//! Puts placeholders where manifests have the values of Secrets, so that they can be shared and still run.

use std::cmp::Reverse;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::Value;

use podlab_engine::{Sort, SortedSet};

use crate::dump::Key;
use crate::json::{self, text};
use crate::placeholders::Placeholders;
use crate::secrets::{SEARCHED_MIN, placeholder, plain_values, replace_values};

/// The ends of keys whose value says where to connect, or as whom.
const NAMING_KEYS: [&str; 6] = ["host", "user", "name", "namespace", "db", "database"];

/// The values that have been taken out of some manifests.
pub struct Withheld {
    placeholders: Placeholders,
    /// Those of the objects, which are in the manifests anyway.
    names: SortedSet<String>,
    /// Each value with its placeholder, the longest first.
    replacements: Vec<(String, String)>,
}

impl Withheld {
    pub fn take_from(objects: &mut [Value]) -> Self {
        let names = objects.iter().flat_map(|it| [json::name(it), json::namespace(it)]);
        let mut withheld = Self {
            names: names.chain(["default"]).map(str::to_owned).collect(),
            placeholders: Placeholders::for_objects(objects.iter_mut()),
            replacements: Vec::new(),
        };

        for secret in objects.iter_mut().filter(|it| it["kind"] == "Secret") {
            withheld.empty(secret);
        }
        withheld.replacements.stable_sort_by_key(|(value, _)| Reverse(value.len()));

        for object in objects {
            replace_values(&Key::of(object), object, &withheld.replacements);
        }
        withheld
    }

    /// Replaces them in every text of something that goes with the manifests.
    pub fn replace_in(&self, other: &mut Value) {
        json::visit_strings(other, "", &mut |_, text| {
            for (value, replacement) in &self.replacements {
                *text = text.replace(value, replacement);
            }
        });
    }

    fn empty(&mut self, secret: &mut Value) {
        let keys = plain_values(secret).map(|(key, _)| key);
        let mut blank = placeholder(&Key::of(secret), text(&secret["type"]), keys);
        for (key, bytes) in plain_values(secret) {
            let replacement = self.replacement(key, &String::from_utf8_lossy(&bytes));
            // The login of a registry has to stay JSON.
            if blank["stringData"][key] == "placeholder" {
                blank["stringData"][key] = replacement.into();
            }
        }

        json::remove(secret, "", &["data"]);
        json::remove(secret, "metadata", &["annotations"]);
        if let Some(values) = blank.get_mut("stringData") {
            secret["stringData"] = values.take();
        }
    }

    fn replacement(&mut self, key: &str, value: &str) -> String {
        let key = key.to_ascii_lowercase();
        let is_name = NAMING_KEYS.iter().any(|end| key.ends_with(end)) && self.is_own_host(value);
        let is_port = key.ends_with("port") && value.parse::<u16>().is_ok();
        if is_name || is_port {
            return value.to_owned();
        }

        match self.url_without_login(value) {
            Some(url) => url,
            None => self.withhold(value),
        }
    }

    /// `None` unless it is like `postgres://user:password@db:5432/shop`, and leads to one of the objects.
    fn url_without_login(&mut self, url: &str) -> Option<String> {
        let (scheme, rest) = url.split_once("://")?;
        let (login, place) = rest.rsplit_once('@')?;
        let (user, password) = login.split_once(':')?;
        let (address, path) = place.split_once('/').unwrap_or((place, ""));
        let (host, port) = address.split_once(':').unwrap_or((address, ""));

        let is_word =
            |part: &str| part.chars().all(|it| it.is_alphanumeric() || "+-_".contains(it));
        if !self.is_own_host(host) || ![scheme, port, path].into_iter().all(is_word) {
            return None;
        }

        let (user, password) = (self.replacement("user", user), self.withhold(password));
        let mut url = format!("{scheme}://{user}:{password}@{address}");
        if !path.is_empty() {
            url = format!("{url}/{}", self.replacement("database", path));
        }
        Some(url)
    }

    fn is_own_host(&self, host: &str) -> bool {
        let host = host.trim_end_matches(".cluster.local").trim_end_matches(".svc");
        host.split('.').all(|part| self.names.contains(part))
    }

    fn withhold(&mut self, value: &str) -> String {
        let replacement = self.placeholders.replace(value);
        if value.trim().len() >= SEARCHED_MIN && !self.names.contains(value.trim()) {
            self.replacements.push((value.trim().to_owned(), replacement.trim().to_owned()));
            self.replacements.push((STANDARD.encode(value), STANDARD.encode(&replacement)));
        }
        replacement
    }
}
