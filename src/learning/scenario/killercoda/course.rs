//! Finds the scenarios of a course: those that its `structure.json` lists, or else its subfolders.

use std::path::PathBuf;

use serde_json::Value;

use podlab_engine::{Sort, SortedMap, SortedSet};
use podlab_model::limits::FOLDER_ENTRIES;

use super::INDEX;
use super::index::{line_of, read_json};
use crate::folder::{EntryKind, Folder, FolderError, FolderProblem, join, normalize};
use crate::lint::{Finding, Severity};

const STRUCTURE: &str = "structure.json";
/// Deeper folders are not searched.
const DEPTH_MAX: usize = 8;

/// A scenario, and what its course says of it.
#[derive(Clone, Debug, Default)]
pub(super) struct Member {
    pub(super) path: String,
    pub(super) title: Option<String>,
    pub(super) description: Option<String>,
    /// The title of the course around it.
    pub(super) course: Option<String>,
}

type Members = Vec<Result<Member, Box<Finding>>>;

pub(super) fn members(folder: &Folder) -> Result<Members, FolderError> {
    let mut search = Search::new(folder, LinkedFolders::Skipped);
    search.visit(Member::default(), 0)?;

    // The first search has claimed each folder that has a path without links. The second one adds
    // the others, in their place in the course.
    if search.has_skipped_link {
        search = Search { paths: search.paths, ..Search::new(folder, LinkedFolders::Followed) };
        search.visit(Member::default(), 0)?;
    }
    Ok(search.members)
}

/// Judged by the text, so that an index with a mistake is reported and that of a web page is not.
pub(super) fn is_scenario(folder: &Folder, path: &str) -> bool {
    folder.text(&join(path, INDEX)).is_ok_and(|text| {
        text.trim().is_empty() || text.contains("\"imageid\"") || text.contains("\"details\"")
    })
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum LinkedFolders {
    Skipped,
    Followed,
}

struct Search<'f> {
    folder: &'f Folder,
    linked_folders: LinkedFolders,
    has_skipped_link: bool,
    /// The one path by which each real folder is searched.
    paths: SortedMap<PathBuf, String>,
    seen: SortedSet<String>,
    members: Members,
}

impl<'f> Search<'f> {
    fn new(folder: &'f Folder, linked_folders: LinkedFolders) -> Self {
        Self {
            folder,
            linked_folders,
            has_skipped_link: false,
            paths: SortedMap::new(),
            seen: SortedSet::new(),
            members: Vec::new(),
        }
    }

    /// Returns whether the subfolder is to be searched by this path.
    fn claim(&mut self, path: &str) -> bool {
        if self.linked_folders == LinkedFolders::Skipped && self.folder.is_link(path) {
            self.has_skipped_link = true;
            return false;
        }

        let Some(real) = self.folder.real_path(path) else { return true };
        self.paths.entry(real).or_insert_with(|| path.to_owned()) == path
    }

    fn visit(&mut self, member: Member, depth: usize) -> Result<(), FolderError> {
        let folder = self.folder;
        if depth > DEPTH_MAX || !self.seen.insert(member.path.clone()) {
            return Ok(());
        }
        if self.seen.len() > FOLDER_ENTRIES {
            return Err(FolderError {
                path: folder.display(""),
                problem: FolderProblem::TooManyEntries,
            });
        }

        let structure = join(&member.path, STRUCTURE);
        if folder.text(&structure).is_ok_and(|text| text.contains("\"items\"")) {
            return self.visit_listed(member, &structure, depth);
        }

        // Some repositories have a scenario at their top, and the others below it.
        let is_own = is_scenario(folder, &member.path);
        if is_own {
            self.members.push(Ok(member.clone()));
        }
        if is_own && depth > 0 {
            return Ok(());
        }

        let mut entries = folder.entries(&member.path)?;
        entries.retain(|entry| entry.kind == EntryKind::Folder && !entry.name.starts_with('.'));
        entries.retain(|entry| !matches!(entry.name.as_str(), "assets" | "node_modules"));
        entries.stable_sort_by_key(|entry| in_counting_order(&entry.name));

        let course = member.title.or(Some(member.path.clone())).filter(|_| depth > 0);
        for entry in entries {
            let path = join(&member.path, &entry.name);
            if !self.claim(&path) {
                continue;
            }
            self.visit(Member { path, course: course.clone(), ..Member::default() }, depth + 1)?;
        }
        Ok(())
    }

    fn visit_listed(
        &mut self,
        member: Member,
        file: &str,
        depth: usize,
    ) -> Result<(), FolderError> {
        let (text, structure) = match read_json(self.folder, file) {
            Ok(read) => read,
            Err(mistake) => {
                self.members.push(Err(mistake));
                return Ok(());
            }
        };

        let string = |value: &Value| value.as_str().map(str::to_owned);
        let folder_name = Some(member.path.clone()).filter(|path| !path.is_empty());
        let course = member.title.or(string(&structure["title"])).or(folder_name);

        for item in structure["items"].as_array().into_iter().flatten() {
            let written = item["path"].as_str().unwrap_or_default();
            let path = normalize(&join(&member.path, written));
            let Some(path) = path.filter(|path| self.folder.is_folder(path) && !written.is_empty())
            else {
                let message = format!("the course lists \"{written}\", and has no such folder");
                let line = line_of(&text, written);
                let mistake =
                    Finding::in_file(Severity::Error, &self.folder.display(file), line, message);
                self.members.push(Err(Box::new(mistake)));
                continue;
            };

            let title = string(&item["title"]);
            let description = string(&item["description"]);
            self.visit(Member { path, title, description, course: course.clone() }, depth + 1)?;
        }
        Ok(())
    }
}

/// A key by which `day2` comes before `day10`.
fn in_counting_order(name: &str) -> String {
    let letters: Vec<char> = name.to_lowercase().chars().collect();
    let runs = letters.chunk_by(|one, other| one.is_ascii_digit() == other.is_ascii_digit());

    let padded = runs.map(|run| {
        let text = String::from_iter(run);
        if run[0].is_ascii_digit() { format!("{text:0>10}") } else { text }
    });
    padded.collect()
}
