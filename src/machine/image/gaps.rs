//! The one rule for what an image lacks in podlab.
//!
//! What the real image has, or may have for all that podlab knows, is a *gap*: podlab names it, and
//! a stand-in takes its place. Only what the real image is known to lack is the user's mistake.

use std::sync::LazyLock;

use podlab_engine::SortedMap;

use super::executable::Flavour;
use super::missing::is_missing_from_image;
use super::{ImageSpec, Reference, stand_in};
use crate::fs::path;

const TABLE: &str = include_str!("../../../assets/image-gaps.txt");
/// Whether an image has these follows from its distribution, whatever was installed later.
const OF_DISTRIBUTION: [&str; 6] = ["apk", "apt", "apt-get", "ash", "bash", "sh"];
/// Unless their tag says otherwise, these are built on `buildpack-deps`.
const WITH_BUILD_TOOLS: [&str; 4] = ["golang", "node", "python", "ruby"];

/// How much podlab knows of the real image.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Knowledge {
    /// The catalogue has neither the image nor its base.
    Nothing,
    /// Its distribution, but not all that was installed: its build has skipped something.
    Base,
    /// Its server, and which of podlab's own tools it has.
    Server,
    /// All its programs, although some only by name.
    Everything,
}

/// What the base of a build offers to `RUN`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Toolbox {
    Slim,
    /// Compilers, git and the like.
    Full,
}

impl Knowledge {
    #[must_use]
    pub fn of(image: &ImageSpec) -> Self {
        if image.name == stand_in::UNKNOWN {
            Self::Nothing
        } else if image.stand_in {
            Self::Base
        } else if row(&image.name).contains(&"*") {
            Self::Server
        } else {
            Self::Everything
        }
    }

    /// Whether the real image may have any file.
    #[must_use]
    pub(crate) fn lacks_files(self) -> bool {
        matches!(self, Self::Nothing | Self::Base)
    }

    /// Whether the real image may have a program that podlab's lacks. `is_tool` says that podlab has
    /// a tool of this name, and so knows which images come with it.
    pub(crate) fn allows(self, image: &ImageSpec, program: &str, is_tool: bool) -> bool {
        let name = path::base_name(program);
        // A whole line, or options that have replaced the `CMD`.
        let is_no_program = name.is_empty()
            || program.contains(char::is_whitespace)
            || program.starts_with(['-', '[']) && !image.cmd.is_empty();
        let is_installed =
            program.rsplit_once('/').is_none_or(|(folder, _)| folder.ends_with("bin"));
        // An image above `scratch` has no name, and is known to have no distribution.
        let knows_distribution = image.shell.is_some() || image.name.is_empty();

        match self {
            _ if is_no_program => false,
            Self::Nothing => true,
            _ if OF_DISTRIBUTION.contains(&name) => self == Self::Base && !knows_distribution,
            Self::Base => true,
            _ if !is_installed => false,
            _ if is_listed(&image.name, name) => true,
            Self::Server => !is_tool && !is_slip(image, name),
            Self::Everything => false,
        }
    }
}

impl Toolbox {
    #[must_use]
    pub fn of(image: &ImageSpec, reference: &Reference) -> Self {
        let is_slim = reference.tag.iter().any(|it| it.contains("slim") || it.contains("alpine"));
        let is_full = !is_slim && WITH_BUILD_TOOLS.contains(&image.name.as_str());
        if is_full { Self::Full } else { Self::Slim }
    }

    pub(crate) fn has(self, image: &ImageSpec, name: &str) -> bool {
        let Some(flavour) = image.tools else { return false };
        let has_busybox = flavour == Flavour::Busybox;
        is_missing_from_image(name, has_busybox)
            || is_listed(if has_busybox { "[busybox]" } else { "[gnu]" }, name)
            || self == Self::Full && is_listed("[full]", name)
    }
}

/// Whether a container of this image may need a stand-in.
#[must_use]
pub fn exist_in(image: &ImageSpec) -> bool {
    Knowledge::of(image).lacks_files() || !row(&image.name).is_empty()
}

/// Whether the catalogue says so little of this image that a stand-in serves its users better.
#[must_use]
pub fn is_thin(name: &str) -> bool {
    is_listed("[thin]", name)
}

fn row(title: &str) -> &'static [&'static str] {
    static ROWS: LazyLock<SortedMap<String, Vec<&str>>> = LazyLock::new(|| {
        let mut rows = SortedMap::<String, Vec<&str>>::new();
        let lines = TABLE.lines().filter(|line| !line.starts_with('#'));
        for (title, names) in lines.filter_map(|line| line.split_once(": ")) {
            rows.entry(title.to_owned()).or_default().extend(names.split(' '));
        }
        rows
    });
    ROWS.get(title).map_or(&[], Vec::as_slice)
}

/// Whether the table names this program.
pub(crate) fn is_listed(title: &str, name: &str) -> bool {
    row(title).iter().any(|listed| match listed.strip_suffix('*') {
        Some(start) => !start.is_empty() && name.starts_with(start),
        None => *listed == name,
    })
}

/// Whether this is a mistyped program of the image, or a name that is meant to fail.
fn is_slip(image: &ImageSpec, name: &str) -> bool {
    let described = image.programs.iter().map(|program| &program.path);
    let own = described.chain(&image.extra_tools).chain(image.files.keys());
    let mut names = own.map(|file| path::base_name(file)).chain(["bash", "echo", "sleep"]);

    stand_in::is_meant_to_fail(name)
        || names.any(|own| own != name && stand_in::is_typo(name.as_bytes(), own.as_bytes()))
}
