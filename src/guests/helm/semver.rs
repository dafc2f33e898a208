//! Versions and ranges of versions, as helm reads them. The crate `semver` has Cargo's rules, which
//! differ: here `1.2` is a version, `1.2.3` as a range is exact, and there is `||`.
//!
//! Source: `github.com/Masterminds/semver` v3.5.

use std::cmp::Ordering;
use std::fmt;

pub(crate) const INVALID: &str = "invalid semantic version";

#[derive(Clone, Debug)]
pub(crate) struct Version {
    pub(crate) numbers: [u64; 3],
    pub(crate) prerelease: String,
    pub(crate) metadata: String,
}

impl Version {
    pub(crate) fn parse(text: &str) -> Option<Self> {
        let (version, given) = Self::parse_partial(text)?;
        let core = text.split(['-', '+']).next()?;
        (given == core.split('.').count()).then_some(version)
    }

    /// Also reads `1.x` and `*`, and tells how many numbers were given.
    fn parse_partial(text: &str) -> Option<(Self, usize)> {
        let text = text.trim_prefix('v');
        let (text, metadata) = split_label(text, '+')?;
        let (core, prerelease) = split_label(text, '-')?;

        let mut numbers = [0; 3];
        let mut given = 0;
        for (index, part) in core.split('.').enumerate() {
            let slot = numbers.get_mut(index)?;
            if !matches!(part, "x" | "X" | "*") {
                let number = part.parse().ok()?;
                if given == index {
                    *slot = number;
                    given += 1;
                }
            }
        }
        Some((
            Self { numbers, prerelease: prerelease.to_owned(), metadata: metadata.to_owned() },
            given,
        ))
    }

    pub(crate) fn compare(&self, other: &Self) -> Ordering {
        self.numbers.cmp(&other.numbers).then_with(|| {
            let is_release = self.prerelease.is_empty().cmp(&other.prerelease.is_empty());
            is_release.then_with(|| {
                self.prerelease.split('.').map(rank).cmp(other.prerelease.split('.').map(rank))
            })
        })
    }
}

/// Numbers come before words.
fn rank(part: &str) -> Result<u64, &str> {
    part.parse().map_err(|_| part)
}

/// Cuts off the identifiers after `mark`.
fn split_label(text: &str, mark: char) -> Option<(&str, &str)> {
    let Some((before, label)) = text.split_once(mark) else { return Some((text, "")) };
    let is_valid = label.split('.').all(|part| {
        !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-')
    });
    is_valid.then_some((before, label))
}

impl fmt::Display for Version {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [major, minor, patch] = self.numbers;
        write!(f, "{major}.{minor}.{patch}")?;
        for (mark, label) in [('-', &self.prerelease), ('+', &self.metadata)] {
            if !label.is_empty() {
                write!(f, "{mark}{label}")?;
            }
        }
        Ok(())
    }
}

/// Orders texts by their versions; one that is none comes first.
pub(crate) fn compare(one: &str, other: &str) -> Ordering {
    match (Version::parse(one), Version::parse(other)) {
        (Some(one), Some(other)) => one.compare(&other),
        (one, other) => one.is_some().cmp(&other.is_some()),
    }
}

/// Whether both can be read and the version is in the range.
pub(crate) fn is_compatible(range: &str, version: &str) -> bool {
    Range::parse(range).is_ok_and(|range| range.has(version))
}

/// Alternatives, each of which is met if all its bounds are.
pub(crate) struct Range(Vec<Vec<Bound>>);

struct Bound {
    operator: &'static str,
    version: Version,
    /// How many numbers are no wildcard.
    given: usize,
}

impl Range {
    pub(crate) fn parse(text: &str) -> Result<Self, String> {
        let alternatives = text
            .split("||")
            .map(|part| parse_bounds(part).ok_or_else(|| format!("improper constraint: {part:?}")));
        alternatives.collect::<Result<_, _>>().map(Self)
    }

    pub(crate) fn has(&self, version: &str) -> bool {
        let Some(version) = Version::parse(version) else { return false };
        self.0.iter().any(|bounds| {
            // A prerelease is only in a range that names one.
            let is_wanted = version.prerelease.is_empty()
                || bounds.iter().any(|bound| !bound.version.prerelease.is_empty());
            is_wanted && bounds.iter().all(|bound| bound.admits(&version))
        })
    }
}

fn parse_bounds(text: &str) -> Option<Vec<Bound>> {
    const OPERATORS: [&str; 12] = [">=", "=>", "<=", "=<", "!=", "~>", ">", "<", "=", "~", "^", ""];

    let mut bounds: Vec<Bound> = Vec::new();
    let mut rest = text.trim();
    while !rest.is_empty() {
        let mut operator = OPERATORS.into_iter().find(|operator| rest.starts_with(operator))?;
        rest = &rest[operator.len()..];

        // `1.2 - 1.4` is `>= 1.2, <= 1.4`.
        if let Some(after) = rest.strip_prefix("- ") {
            bounds.last_mut()?.operator = ">=";
            operator = "<=";
            rest = after;
        }

        rest = rest.trim_start();
        let (word, after) = rest.split_at(rest.find([' ', ',', '\t', '\n']).unwrap_or(rest.len()));
        let (version, given) = Version::parse_partial(word)?;
        bounds.push(Bound { operator, version, given });
        rest = after.trim_start_matches([' ', ',', '\t', '\n']);
    }
    (!bounds.is_empty()).then_some(bounds)
}

impl Bound {
    fn admits(&self, version: &Version) -> bool {
        let exact = version.compare(&self.version);
        // With a wildcard, only the numbers before it count.
        let order = if self.given == 3 {
            exact
        } else {
            version.numbers[..self.given].cmp(&self.version.numbers[..self.given])
        };

        let fixed = match self.operator {
            ">" => return if self.given == 0 { exact.is_gt() } else { order.is_gt() },
            "<" => return exact.is_lt(),
            ">=" | "=>" => return exact.is_ge(),
            "<=" | "=<" => return order.is_le(),
            "!=" => return order.is_ne(),
            "" | "=" if self.given == 3 => return exact.is_eq(),
            "^" => self
                .version
                .numbers
                .iter()
                .position(|number| *number > 0)
                .map_or(3, |index| index + 1),
            _ if self.given == 3 && self.version.numbers == [0; 3] => 0,
            _ => 2,
        };

        let fixed = fixed.min(self.given);
        exact.is_ge() && version.numbers[..fixed] == self.version.numbers[..fixed]
    }
}
