//! Image names: `nginx` means `docker.io/library/nginx:latest`.
//!
//! The rules and the error texts are those of `github.com/distribution/reference`, which the
//! kubelet uses.

use std::fmt;

/// A parsed image reference.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Reference {
    /// `docker.io`
    pub registry: String,
    /// `library/nginx`
    pub repository: String,
    /// `1.27`; `latest` when the name has neither tag nor digest.
    pub tag: Option<String>,
    /// `sha256:…`
    pub digest: Option<String>,
}

impl Reference {
    /// Parses and normalizes an image name.
    ///
    /// # Errors
    /// The text of `reference.ParseNormalizedNamed`.
    pub fn parse(name: &str) -> Result<Self, String> {
        let (rest, digest) = match name.split_once('@') {
            Some((rest, digest)) => (rest, Some(digest)),
            None => (name, None),
        };

        // A colon before the last slash belongs to the port of a registry.
        let last_part = rest.rfind('/').map_or(0, |at| at + 1);
        let (path, tag) = match rest[last_part..].find(':') {
            Some(at) => (&rest[..last_part + at], Some(&rest[last_part + at + 1..])),
            None => (rest, None),
        };

        let (registry, repository) = match path.split_once('/') {
            Some((first, rest)) if is_registry(first) => (first, rest),
            _ => ("docker.io", path),
        };

        let registry = if registry == "index.docker.io" { "docker.io" } else { registry };
        let is_official = registry == "docker.io" && !repository.contains('/');
        let repository =
            if is_official { format!("library/{repository}") } else { repository.to_owned() };

        if repository.to_lowercase() != repository {
            return Err(format!(
                "invalid reference format: repository name ({repository}) must be lowercase"
            ));
        }

        let is_in_host = |sign: char| sign.is_ascii_alphanumeric() || "._-:[]".contains(sign);
        let is_valid = registry.chars().all(is_in_host)
            && repository.split('/').all(is_valid_component)
            && tag.is_none_or(is_valid_tag)
            && digest.is_none_or(is_valid_digest);
        if !is_valid {
            return Err("invalid reference format".to_owned());
        }

        let tag = if tag.is_none() && digest.is_none() { Some("latest") } else { tag };
        Ok(Self {
            registry: registry.to_owned(),
            repository,
            tag: tag.map(str::to_owned),
            digest: digest.map(str::to_owned),
        })
    }

    /// `docker.io/library/nginx`
    #[must_use]
    pub fn name(&self) -> String {
        format!("{}/{}", self.registry, self.repository)
    }
}

/// Whether the first part of a name is a host. A repository has no capitals, so they mark one too.
fn is_registry(first: &str) -> bool {
    first.contains(['.', ':']) || first == "localhost" || first.to_lowercase() != first
}

fn is_name_char(c: char) -> bool {
    c.is_ascii_alphanumeric() || matches!(c, '.' | '_' | '-')
}

fn is_valid_component(part: &str) -> bool {
    part.starts_with(|first: char| first.is_ascii_alphanumeric())
        && part.ends_with(|last: char| last.is_ascii_alphanumeric())
        && part.chars().all(is_name_char)
}

fn is_valid_tag(tag: &str) -> bool {
    (1..=128).contains(&tag.len()) && tag.chars().all(is_name_char)
}

fn is_valid_digest(digest: &str) -> bool {
    let hex = digest.strip_prefix("sha256:");
    hex.is_some_and(|hex| hex.len() == 64 && hex.chars().all(|c| c.is_ascii_hexdigit()))
}

/// `docker.io/library/nginx:1.27`
impl fmt::Display for Reference {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}", self.registry, self.repository)?;
        if let Some(tag) = &self.tag {
            write!(f, ":{tag}")?;
        }
        if let Some(digest) = &self.digest {
            write!(f, "@{digest}")?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_completed_as_docker_does() {
        let full = |name| Reference::parse(name).map(|reference| reference.to_string());
        assert_eq!(full("nginx").unwrap(), "docker.io/library/nginx:latest");
        assert_eq!(full("podlab/web:2").unwrap(), "docker.io/podlab/web:2");
        assert_eq!(full("registry.k8s.io/pause:3.10").unwrap(), "registry.k8s.io/pause:3.10");
        assert_eq!(full("localhost:5000/x").unwrap(), "localhost:5000/x:latest");
        let wrong = "invalid reference format: repository name (Case) must be lowercase";
        assert_eq!(full("UPPER/Case:1"), Err(wrong.to_owned()));
        assert_eq!(full("Case"), Err(wrong.replace("Case", "library/Case")));
        assert_eq!(full("nginx::1"), Err("invalid reference format".to_owned()));
    }
}
