//! Finds the scenario files of the current folder for home.
//!
//! podlab may be started in any folder, so the search is bounded, skips subfolders and ignores what
//! it cannot read. It takes only titles from a file, and nothing runs until the user opens one.

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use serde::Deserialize;

use podlab_app::state::scenario_folder::{FolderListing, ScenarioFile, ScenarioFolder};
use podlab_engine::Sort;
use podlab_model::yaml;
use podlab_scenario::{Scenario, Size, Text};

use super::files::read_text;
use super::sources;

/// How many names of the folder are looked at, and how many YAML files among them are read.
const ENTRIES_MAX: usize = 5_000;
const READ_FILES_MAX: usize = 500;
const LISTED_FILES_MAX: usize = 50;
const FILE_BYTES_MAX: u64 = 256 << 10;
/// All files together, since parsing them delays the first frame.
const TOTAL_BYTES_MAX: u64 = 4 << 20;

const API_GROUP: &str = "podlab.dev/";

/// The scenario files directly in a folder.
pub(super) struct ScenarioFiles {
    /// Empty for the current folder, so that messages name a file as the user would.
    folder: PathBuf,
}

impl ScenarioFiles {
    pub(super) fn in_current_folder() -> Self {
        Self { folder: PathBuf::new() }
    }

    /// The sorted names of the YAML files, and whether the folder has entries that were not seen.
    fn yaml_names(&self) -> (Vec<String>, bool) {
        let Ok(entries) = fs::read_dir(Path::new(".").join(&self.folder)) else {
            return (Vec::new(), false);
        };
        let mut entries = entries.map_while(Result::ok);

        let seen = entries.by_ref().take(ENTRIES_MAX);
        let mut names =
            Vec::from_iter(seen.filter_map(|entry| entry.file_name().into_string().ok()));
        names.retain(|name| {
            !name.starts_with('.') && (name.ends_with(".yaml") || name.ends_with(".yml"))
        });
        names.stable_sort();
        (names, entries.next().is_some())
    }
}

impl ScenarioFolder for ScenarioFiles {
    fn list(&self) -> FolderListing {
        let (names, is_partial) = self.yaml_names();
        let mut listing = FolderListing { files: Vec::new(), is_partial };
        let mut bytes_read = 0;

        for (index, name) in names.into_iter().enumerate() {
            if index == READ_FILES_MAX || bytes_read > TOTAL_BYTES_MAX {
                listing.is_partial = true;
                break;
            }

            let path = self.folder.join(&name);
            let Some(bytes) = readable_size(&path) else { continue };
            bytes_read += bytes;
            let text = read_text(&path).unwrap_or_default();
            let Some(file) = describe(name, &text) else { continue };

            if listing.files.len() == LISTED_FILES_MAX {
                listing.is_partial = true;
                break;
            }
            listing.files.push(Arc::new(file));
        }
        listing
    }

    fn load(&self, file: &ScenarioFile) -> Result<Arc<Scenario>, String> {
        sources::from_file(&self.folder.join(&file.file_name))
            .and_then(|scenario| sources::sized(&scenario, Size::Full))
            .map_err(|error| error.to_string().replace("\n ", ";"))
    }
}

/// `None` for what is too large or is no ordinary file. Opening a named pipe would wait for a writer.
fn readable_size(path: &Path) -> Option<u64> {
    let metadata = path.metadata().ok()?;
    (metadata.is_file() && metadata.len() <= FILE_BYTES_MAX).then_some(metadata.len())
}

/// `None` if the text is not meant to be a scenario. One with mistakes is listed, so that opening it
/// shows them.
fn describe(file_name: String, text: &str) -> Option<ScenarioFile> {
    if !text.contains(API_GROUP) {
        return None;
    }
    let Ok(documents) = yaml::read(&file_name, text) else {
        let is_scenario = text.lines().any(|line| line.trim_end() == "kind: Scenario");
        return is_scenario.then(|| ScenarioFile { file_name, ..ScenarioFile::default() });
    };

    let scenario = documents.iter().map(|document| &document.value).find(|value| {
        let is_podlabs = value["apiVersion"].as_str().is_some_and(|api| api.starts_with(API_GROUP));
        is_podlabs && value["kind"] == "Scenario"
    })?;
    let text_of = |field: &str| Text::deserialize(&scenario["spec"][field]).unwrap_or_default();
    Some(ScenarioFile {
        file_name,
        name: scenario["metadata"]["name"].as_str().unwrap_or_default().to_owned(),
        title: text_of("title"),
        summary: text_of("summary"),
    })
}

#[cfg(test)]
mod tests {
    use podlab_scenario::Language;
    use tempfile::TempDir;

    use super::*;

    const SCENARIO: &str = "\
apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: tea}
spec:
  title: {en: Tea time, zh-Hant: 下午茶}
  steps: [{say: Hello.}]
";

    fn folder_with(files: &[(&str, &str)]) -> (TempDir, ScenarioFiles) {
        let folder = tempfile::tempdir().unwrap();
        for (name, text) in files {
            let path = folder.path().join(name);
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, text).unwrap();
        }
        let files = ScenarioFiles { folder: folder.path().to_owned() };
        (folder, files)
    }

    fn file_names(listing: &FolderListing) -> Vec<&str> {
        listing.files.iter().map(|file| file.file_name.as_str()).collect()
    }

    #[test]
    fn only_scenarios_directly_in_the_folder_are_listed() {
        let huge = format!("{SCENARIO}# {}", "x".repeat(FILE_BYTES_MAX as usize));
        let (folder, files) = folder_with(&[
            ("b.yml", &format!("kind: ConfigMap\n---\n{SCENARIO}")),
            ("a.yaml", SCENARIO),
            (".hidden.yaml", SCENARIO),
            ("notes.txt", SCENARIO),
            ("below.yaml/c.yaml", SCENARIO),
            ("huge.yaml", &huge),
            ("course.yaml", "apiVersion: podlab.dev/v1\nkind: Course"),
            ("other-tool.yaml", "apiVersion: example.com/v1\nkind: Scenario"),
            ("pod.yaml", "kind: Pod\nmetadata: {labels: {podlab.dev/x: y}}"),
            ("template.yaml", "podlab.dev/x: {{ .Values.x }"),
            ("list.yaml", "- podlab.dev/v1"),
        ]);
        fs::write(folder.path().join("binary.yaml"), [0xff, 0x00, 0xc3]).unwrap();

        let listing = files.list();

        assert_eq!(file_names(&listing), ["a.yaml", "b.yml"]);
        assert!(!listing.is_partial);
        assert_eq!(listing.files[0].title.get(Language::TraditionalChinese), "下午茶");
        assert_eq!(files.load(&listing.files[0]).unwrap().name(), "tea");
    }

    #[test]
    fn a_scenario_with_a_mistake_is_listed_and_reports_it_when_opened() {
        let (_folder, files) = folder_with(&[
            ("field.yaml", &SCENARIO.replace("steps", "stpes")),
            ("syntax.yaml", &SCENARIO.replace("}]", "")),
        ]);

        let listing = files.list();

        assert_eq!(file_names(&listing), ["field.yaml", "syntax.yaml"]);
        assert!(files.load(&listing.files[0]).unwrap_err().contains("field.yaml:6"));
        assert!(files.load(&listing.files[1]).unwrap_err().contains("syntax.yaml:"));
    }

    #[test]
    fn the_search_stops_at_its_limits_and_says_so() {
        let padded = format!("# {}", "x".repeat(FILE_BYTES_MAX as usize - 2));
        for (text, count, listed) in [
            (SCENARIO, LISTED_FILES_MAX, LISTED_FILES_MAX),
            ("kind: Pod", READ_FILES_MAX, 0),
            (&padded, 1 + (TOTAL_BYTES_MAX / FILE_BYTES_MAX) as usize, 0),
        ] {
            let (folder, files) = folder_with(&[("last.yaml", SCENARIO)]);
            for number in 0..count {
                fs::write(folder.path().join(format!("{number}.yaml")), text).unwrap();
            }

            let listing = files.list();

            assert_eq!((listing.files.len(), listing.is_partial), (listed, true));
        }
    }

    #[test]
    #[cfg(unix)]
    fn a_pipe_a_broken_link_and_a_missing_folder_are_ignored() {
        let (folder, files) = folder_with(&[("tea.yaml", SCENARIO)]);
        std::os::unix::fs::symlink("nothing", folder.path().join("link.yaml")).unwrap();
        let pipe = folder.path().join("pipe.yaml");
        assert!(std::process::Command::new("mkfifo").arg(pipe).status().unwrap().success());

        assert_eq!(file_names(&files.list()), ["tea.yaml"]);

        drop(folder);
        assert!(files.list().files.is_empty());
    }
}
