//! The path of `check`, `play --from` and `break --from`: its ways to deploy, and the choice of one.

use std::io::{self, IsTerminal, Write};
use std::path::{Path, PathBuf};

use podlab_app::locale::Locale;
use podlab_import::as_written::{self, Manifests, Way, Ways};
use podlab_scenario::bundle::is_lesson;
use podlab_scenario::folder::{self, FolderError};

use super::disk_folder::{self, Visits};
use super::escaping_writer::EscapingWriter;
use super::failure::Failure;
use super::files::{folder_of, read_bytes};

/// Each of these stands for the folder that it is in.
const FILES_OF_FOLDER: [&str; 4] =
    ["kustomization.yaml", "kustomization.yml", "Kustomization", "Chart.yaml"];
/// An overlay may find its base so many folders above itself.
const LEVELS_UP_MAX: usize = 6;

pub(super) struct Repository {
    /// The folder that was named, or the one above it that has all of its bases.
    pub(super) root: PathBuf,
    /// The path of the named folder in `root`.
    pub(super) part: String,
    /// There is at least one.
    pub(super) ways: Ways,
    /// The files that may be manifests. There are none, except after [`Self::open_readable`].
    pub(super) unreadable: Vec<FolderError>,
}

impl Repository {
    /// Refuses a folder with a manifest that cannot be read: the rest would be another application.
    pub(super) fn open(path: &Path) -> Result<Self, Failure> {
        Self::open_with(path, None)
    }

    /// Like [`Self::open`]; what is looked at in a folder is noted in `visits`.
    pub(super) fn open_with(path: &Path, visits: Option<&Visits>) -> Result<Self, Failure> {
        let repository = Self::open_readable(path, visits)?;
        if repository.unreadable.is_empty() {
            return Ok(repository);
        }
        let errors = repository.unreadable.iter().map(ToString::to_string);
        Err(Failure::input(Vec::from_iter(errors).join("\n")))
    }

    /// Opens what can be read, for a command that reports the rest.
    pub(super) fn open_readable(path: &Path, visits: Option<&Visits>) -> Result<Self, Failure> {
        if path.is_dir() {
            return Self::of_folder(path, visits);
        }
        if !path.exists() {
            return Err(refusal(path, "no such file or folder"));
        }
        if stands_for_folder(path) {
            return Self::of_folder(folder_of(path), visits);
        }

        let bytes = read_bytes(path)?;
        if is_lesson(&bytes) {
            return Err(refusal(
                path,
                "this is a scenario; check it with `podlab lint` and `podlab test`",
            ));
        }
        Ok(Self::of_file(path, bytes))
    }

    pub(super) fn of_file(path: &Path, content: Vec<u8>) -> Self {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        Self {
            root: folder_of(path).to_owned(),
            part: String::new(),
            ways: Ways::of_file(&name, content),
            unreadable: Vec::new(),
        }
    }

    /// Several manifest files as one way to deploy.
    pub(super) fn of_files(paths: &[PathBuf]) -> Result<Self, Failure> {
        let mut files = Vec::new();
        for path in paths {
            if path.is_dir() || stands_for_folder(path) {
                return Err(refusal(path, "open a folder, a kustomization or a chart on its own"));
            }
            let content = read_bytes(path)?;
            if is_lesson(&content) {
                return Err(refusal(path, "this is a scenario; open it on its own"));
            }
            let folder = folder_of(path).canonicalize()?;
            files.push((folder.join(path.file_name().unwrap_or_default()), content));
        }

        let mut folders = files.iter().take(1).flat_map(|(first, _)| first.ancestors().skip(1));
        let root = folders.find(|folder| files.iter().all(|(file, _)| file.starts_with(folder)));
        let root = root.ok_or_else(|| Failure::input("the files have no folder in common"))?;
        let ways = files.iter().flat_map(|(file, content)| {
            let inner = file.iter().skip(root.iter().count()).map(|part| part.to_string_lossy());
            Ways::of_file(&Vec::from_iter(inner).join("/"), content.clone()).all
        });

        // Messages name the files from the current folder if they can.
        let current = Path::new(".").canonicalize()?;
        Ok(Self {
            root: root.trim_prefix(current).to_owned(),
            part: String::new(),
            ways: Ways { all: Vec::from_iter(ways.reduce(Way::and)), unused: Vec::new() },
            unreadable: Vec::new(),
        })
    }

    fn of_folder(path: &Path, visits: Option<&Visits>) -> Result<Self, Failure> {
        let mut root = path.to_owned();
        let mut part = String::new();
        for _ in 0..=LEVELS_UP_MAX {
            let folder = disk_folder::open_with(&root, visits.cloned())?;
            let manifests = as_written::read(&folder, &part).map_err(Failure::input)?;
            let real = root.canonicalize()?;

            if manifests.leads_out
                && let Some((name, parent)) = real.file_name().zip(real.parent())
            {
                part = folder::join(&name.to_string_lossy(), &part);
                let given =
                    root.parent().filter(|it| it.canonicalize().is_ok_and(|it| it == parent));
                root = given.unwrap_or(parent).to_owned();
                continue;
            }

            let ways = Ways::find(&manifests, &part).map_err(|error| refusal(path, &error))?;
            let Manifests { unreadable, .. } = manifests;
            if ways.all.is_empty() {
                let nothing = || refusal(path, "it contains no manifest, kustomization or chart");
                return Err(unreadable.first().map_or_else(nothing, Failure::input));
            }
            return Ok(Self { root, part, ways, unreadable });
        }
        Err(refusal(
            path,
            &format!("a kustomization refers to files more than {LEVELS_UP_MAX} folders above it"),
        ))
    }

    /// The ways of `--way` as one. `None` without names.
    pub(super) fn named(&self, names: &[String]) -> Result<Option<Way>, Failure> {
        let all = &self.ways.all;
        let ways = names.iter().map(|name| {
            let found =
                all.iter().find(|way| folder::normalize(&way.name) == folder::normalize(name));
            found.cloned().ok_or_else(|| {
                let known = String::from_iter(all.iter().map(|way| format!("\n  {}", way.name)));
                Failure::input(format!("--way {name}: the ways to deploy are{known}"))
            })
        });
        Ok(ways.collect::<Result<Vec<_>, _>>()?.into_iter().reduce(Way::and))
    }

    /// The named ways, or the only one, or the one that the user picks. A script gets the first.
    pub(super) fn choose(&self, names: &[String], locale: &Locale) -> Result<Way, Failure> {
        let all = &self.ways.all;
        match self.named(names)? {
            Some(way) => return Ok(way),
            None if all.len() == 1 => return Ok(all[0].clone()),
            None => {}
        }

        // Standard output may be JSON.
        let mut stderr = io::stderr();
        let can_ask = io::stdin().is_terminal() && stderr.is_terminal();
        let err = &mut EscapingWriter(&mut stderr);
        writeln!(err, "{}", locale.with("folder-ways", &[("count", all.len().into())]))?;
        for (number, way) in (1..).zip(all) {
            let values = [("name", way.name.as_str().into()), ("count", way.workloads().into())];
            writeln!(err, "{number:3}  {}", locale.with("folder-way", &values))?;
        }
        if !can_ask {
            writeln!(err, "{}", locale.text("folder-first-way"))?;
            return Ok(all[0].clone());
        }

        loop {
            write!(err, "{} ", locale.text("folder-which-way"))?;
            err.flush()?;
            let mut answer = String::new();
            if io::stdin().read_line(&mut answer)? == 0 {
                return Err(Failure::input("no way to deploy was chosen"));
            }

            let answer = answer.trim();
            let is_meant = |(number, way): &(usize, &Way)| {
                answer.is_empty() || answer == way.name || answer == number.to_string()
            };
            if let Some((_, way)) = (1..).zip(all).find(is_meant) {
                return Ok(way.clone());
            }
        }
    }
}

/// Whether it is the file that makes its folder a kustomization or a chart.
pub(super) fn stands_for_folder(path: &Path) -> bool {
    FILES_OF_FOLDER.iter().any(|name| path.ends_with(name))
}

fn refusal(path: &Path, why: &str) -> Failure {
    Failure::input(format!("{}: {why}", path.display()))
}
