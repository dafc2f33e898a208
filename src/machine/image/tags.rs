//! The tags that an image has by rule, and what a tag changes in the image.

use std::sync::Arc;

use super::executable::{Dialect, Flavour};
use super::spec::ImageSpec;

/// The releases that the variant `debian` stands for. Source: debian.org/releases.
const DEBIAN_RELEASES: [&str; 6] =
    ["jessie", "stretch", "buster", "bullseye", "bookworm", "trixie"];

impl ImageSpec {
    /// Whether `tag` is a version, a listed tag or a variant, followed by variants and revision
    /// numbers. Each number may exceed its range by `margin`.
    pub(super) fn has_tag_by_rule(&self, tag: &str, margin: u32) -> bool {
        let mut words = tag.split('-');
        let first = words.next().unwrap_or_default();
        let is_version = self.versions.iter().any(|range| is_in_range(first, range, margin));
        let is_listed = first != "latest" && self.tags.iter().any(|listed| listed == first);
        (is_version || is_listed || self.has_variant(first))
            && words.all(|word| self.has_variant(word) || is_version && word.parse::<u8>().is_ok())
    }

    /// A variant may carry a version of its own: `alpine3.22`.
    fn has_variant(&self, word: &str) -> bool {
        let name = word.trim_end_matches(is_version_char);
        self.variants.iter().any(|variant| match variant.as_str() {
            "debian" => DEBIAN_RELEASES.contains(&word),
            variant => variant == name,
        })
    }

    /// The same image built on Alpine, if it has such a variant.
    pub(super) fn on_alpine(&self) -> Option<Self> {
        let tools = Some(Flavour::Busybox);
        if !self.has_variant("alpine") || self.tools == tools {
            return None;
        }

        let cmd = if self.cmd == ["bash"] { vec!["/bin/sh".to_owned()] } else { self.cmd.clone() };
        Some(Self {
            shell: Some(Dialect::Ash),
            tools,
            cmd,
            bash: self.bash_on_alpine,
            ..self.clone()
        })
    }
}

fn is_version_char(letter: char) -> bool {
    letter.is_ascii_digit() || letter == '.'
}

/// `range` is like `v1.7-30.0-15`; the version may leave out its last numbers.
fn is_in_range(version: &str, range: &str, margin: u32) -> bool {
    let prefix = if range.starts_with('v') { "v" } else { "" };
    let Some(version) = version.strip_prefix(prefix) else { return false };
    let mut bounds = range[prefix.len()..].split('.');
    version
        .split('.')
        .all(|part| bounds.next().is_some_and(|bound| is_in_bound(part, bound, margin)))
}

/// `bound` is one number, or two as in `7-30`.
fn is_in_bound(part: &str, bound: &str, margin: u32) -> bool {
    let Some((low, high)) = bound.split_once('-') else { return part == bound };
    let [Ok(low), Ok(number), Ok(high)] = [low, part, high].map(str::parse::<u32>) else {
        return false;
    };

    // `07` parses as 7, but is another tag.
    (low..=high.saturating_add(margin)).contains(&number) && number.to_string() == part
}

/// The version that a tag begins with; empty if it has none.
pub fn version_of(tag: &str) -> &str {
    tag.split(|letter| !is_version_char(letter)).next().unwrap_or_default()
}

/// Fills in `${tag}`, `${major}` and `${tag:-1.27.5}` in the environment.
pub(super) fn with_tag(spec: &Arc<ImageSpec>, tag: &str) -> Arc<ImageSpec> {
    if !spec.env.values().any(|value| value.contains("${")) {
        return Arc::clone(spec);
    }

    // A tag without a version, such as `latest`, stands for the first that is listed.
    let own = version_of(tag);
    let version =
        spec.tags.first().filter(|_| own.is_empty()).map_or(own, |first| version_of(first));
    let major = version.split('.').next().unwrap_or_default();

    let mut tagged = ImageSpec::clone(spec);
    for value in tagged.env.values_mut() {
        *value = match value.strip_circumfix("${tag:-", '}') {
            // `1.27` means the newest `1.27.x`, which the default names.
            Some(usual) if own.is_empty() || usual.starts_with(&format!("{own}.")) => {
                usual.to_owned()
            }
            // Any other version is filled up with zeros to the length of the default.
            Some(usual) => {
                let missing = usual.split('.').skip(own.split('.').count()).count();
                own.to_owned() + &".0".repeat(missing)
            }
            None => value.replace("${tag}", version).replace("${major}", major),
        };
    }
    Arc::new(tagged)
}
