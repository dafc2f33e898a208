//! Reads the `index.json` of one scenario, with the files that it names.

use serde_json::{Value, json};

use podlab_engine::SortedSet;
use podlab_model::{suggest, yaml};

use super::course::Member;
use super::{Converted, INDEX, Refusal};
use crate::bundle::parent;
use crate::folder::{Folder, join};
use crate::lint::{Finding, Severity};
use crate::markdown;
use crate::pages::{Page, Pages, Source};
use crate::story_images::StoryImages;

/// Keeps the names of these scenarios apart from those of podlab's lessons.
const NAME_PREFIX: &str = "kc";
const NAME_LENGTH_MAX: usize = 50;

/// Besides those that podlab reads, the fields that only arrange Killercoda's own page.
const INDEX_FIELDS: [&str; 12] = [
    "title",
    "description",
    "details",
    "backend",
    "time",
    "difficulty",
    "interface",
    "environment",
    "icon",
    "noindex",
    "private",
    "files",
];
const DETAILS_FIELDS: [&str; 4] = ["intro", "steps", "finish", "assets"];
const PAGE_FIELDS: [&str; 9] = [
    "title",
    "text",
    "background",
    "foreground",
    "verify",
    "courseData",
    "code",
    "answer",
    "credits",
];

pub(super) struct Index<'f> {
    /// The whole course, since scenarios may share files.
    pub(super) folder: &'f Folder,
    pub(super) path: &'f str,
    text: String,
    findings: Vec<Finding>,
    images: StoryImages,
}

pub(super) fn convert(
    folder: &Folder,
    member: &Member,
    names: &mut SortedSet<String>,
) -> Converted {
    let source = folder.display(&member.path);
    let (text, value) = match read_json(folder, &join(&member.path, INDEX)) {
        Ok(read) => read,
        Err(mistake) => {
            let text = Err(Refusal::Mistakes(vec![*mistake]));
            return Converted::new(source, text, Vec::new());
        }
    };

    let mut index = Index {
        folder,
        path: &member.path,
        text,
        findings: Vec::new(),
        images: StoryImages::new(),
    };
    let backend = index.string(&value["backend"], "imageid").unwrap_or("none");
    let Some(workers) = workers_of(backend) else {
        let refusal = Refusal::NotKubernetes { index: index.file(), backend: backend.to_owned() };
        return Converted::new(source, Err(refusal), Vec::new());
    };

    let scenario = index.scenario(&value, member, workers, names);
    let (mistakes, warnings): (Vec<_>, Vec<_>) =
        index.findings.into_iter().partition(|finding| finding.severity == Severity::Error);
    let text = if mistakes.is_empty() {
        Ok(yaml::write(&scenario))
    } else {
        Err(Refusal::Mistakes(mistakes))
    };
    Converted::new(source, text, warnings)
}

/// `None` for a machine without Kubernetes.
fn workers_of(backend: &str) -> Option<u32> {
    backend.starts_with("kubernetes").then(|| u32::from(!backend.contains("1node")))
}

/// The text of a file, and its value.
pub(super) fn read_json(folder: &Folder, file: &str) -> Result<(String, Value), Box<Finding>> {
    let mistake = |line: usize, message| {
        Box::new(Finding::in_file(Severity::Error, &folder.display(file), line.max(1), message))
    };

    let text = folder.text(file).map_err(|error| mistake(1, error.problem.to_string()))?;
    match serde_json::from_str::<Value>(&text) {
        Ok(value) if value.is_object() => Ok((text, value)),
        Ok(_) => Err(mistake(1, "it has to be one JSON object".to_owned())),
        Err(_) if text.trim().is_empty() => Err(mistake(1, "the file is empty".to_owned())),
        Err(error) => Err(mistake(error.line(), format!("this is not valid JSON: {error}"))),
    }
}

/// The first line of a JSON text that has this string.
pub(super) fn line_of(text: &str, string: &str) -> usize {
    let written = Value::from(string).to_string();
    text.lines().position(|line| line.contains(&written)).map_or(1, |index| index + 1)
}

impl Index<'_> {
    fn file(&self) -> String {
        self.folder.display(&join(self.path, INDEX))
    }

    /// `near` is a string of the index that tells the line.
    pub(super) fn note(&mut self, severity: Severity, near: &str, message: String) {
        let line = line_of(&self.text, near);
        self.findings.push(Finding::in_file(severity, &self.file(), line, message));
    }

    /// `None` for an empty string too.
    pub(super) fn string<'v>(&mut self, object: &'v Value, field: &str) -> Option<&'v str> {
        let value = &object[field];
        if !value.is_string() && !value.is_null() {
            self.note(Severity::Error, field, format!("\"{field}\" has to be a string"));
        }
        value.as_str().filter(|text| !text.is_empty())
    }

    pub(super) fn list<'v>(&mut self, object: &'v Value, field: &str) -> &'v [Value] {
        let value = &object[field];
        if !value.is_array() && !value.is_null() {
            self.note(Severity::Error, field, format!("\"{field}\" has to be a list"));
        }
        value.as_array().map_or(&[], Vec::as_slice)
    }

    pub(super) fn check_fields(&mut self, name: &str, object: &Value, known: &[&str]) {
        if !object.is_object() && !object.is_null() {
            self.note(
                Severity::Error,
                name,
                format!("\"{name}\" has a value that is not an object"),
            );
        }

        let fields = object.as_object().into_iter().flat_map(|object| object.keys());
        for field in fields.filter(|field| !known.contains(&field.as_str())) {
            let close = suggest::closest(field, known.iter().copied());
            let hint =
                close.map(|close| format!("; did you mean \"{close}\"?")).unwrap_or_default();
            self.note(
                Severity::Warning,
                field,
                format!("the field \"{field}\" has no effect{hint}"),
            );
        }
    }

    fn scenario(
        &mut self,
        index: &Value,
        member: &Member,
        workers: u32,
        names: &mut SortedSet<String>,
    ) -> Value {
        self.check_fields("", index, &INDEX_FIELDS);
        let own_title = self.string(index, "title").unwrap_or("Scenario");
        let description = self.string(index, "description").unwrap_or_default();
        let pages = self.pages(&index["details"], description, workers);

        let mut labels = json!({});
        if let Some(course) = &member.course {
            labels["course"] = course.as_str().into();
        }
        let nodes = if workers == 0 { json!([]) } else { json!([{"count": workers}]) };

        json!({
            "apiVersion": "podlab.dev/v1",
            "kind": "Scenario",
            "metadata": {"name": free_name(own_title, names), "labels": labels},
            "spec": {
                "title": member.title.as_deref().unwrap_or(own_title),
                "summary": member.description.as_deref().unwrap_or(description),
                "minutes": minutes(&index["time"], &pages),
                "cluster": {"profile": "killercoda", "nodes": nodes},
                "pages": pages,
            },
        })
    }

    fn pages(&mut self, details: &Value, description: &str, workers: u32) -> Pages {
        self.check_fields("details", details, &DETAILS_FIELDS);
        let mut intro = details.get("intro").map(|intro| self.page("intro", intro));
        let steps = self.list(details, "steps").iter().map(|step| self.page("steps", step));
        let steps: Vec<Page> = steps.collect();

        // A playground has only its description.
        if intro.is_none() && steps.is_empty() {
            let text = Source { file: INDEX.to_owned(), content: description.to_owned() };
            intro = Some(Page { text, ..Page::default() });
        }

        let finish = self.page("finish", &details["finish"]);
        Pages { intro, steps, finish, assets: self.assets(&details["assets"], workers) }
    }

    fn page(&mut self, name: &str, page: &Value) -> Page {
        self.check_fields(name, page, &PAGE_FIELDS);
        let title = self.string(page, "title").unwrap_or_default().to_owned();

        let mut text = self.source(page, &["text"]).unwrap_or_default();
        if let Some(Source { content, .. }) = self.source(page, &["answer"]) {
            text.content +=
                &format!("\n<details><summary>Solution</summary>\n\n{content}\n</details>\n");
        }

        let file = join(self.path, &text.file);
        let embedded = self.images.embed(
            &text.content,
            markdown::Document::parse_leniently,
            self.folder,
            parent(&file),
        );
        self.images.check_tags(&text.content, self.folder, parent(&file));
        for picture in self.images.take_unshown() {
            self.findings.push(picture.finding(&self.folder.display(&file), &text.content, 0));
        }
        text.content = embedded;

        let mut verify = self.source(page, &["verify"]);
        if name != "steps" && verify.take().is_some() {
            self.note(Severity::Warning, name, format!("only a step is checked, not the {name}"));
        }

        let background = self.source(page, &["background", "courseData"]);
        let foreground = self.source(page, &["foreground", "code"]);
        Page { title, text, background, foreground, verify, ..Page::default() }
    }

    /// The file in the first of these fields that is there. The second is Katacoda's name.
    fn source(&mut self, page: &Value, fields: &[&str]) -> Option<Source> {
        let files: Vec<&str> = fields.iter().filter_map(|field| self.string(page, field)).collect();
        if let [first, second] = files[..]
            && first != second
        {
            self.note(
                Severity::Warning,
                second,
                format!("{second} does not run, since {first} does"),
            );
        }

        let file = files.first()?.trim_start_matches('/');
        match self.folder.text(&join(self.path, file)) {
            Ok(content) => Some(Source { file: file.to_owned(), content }),
            Err(error) => {
                self.note(Severity::Error, files[0], format!("{file}: {}", error.problem));
                None
            }
        }
    }
}

/// From `10 minutes`, or else a guess.
fn minutes(time: &Value, pages: &Pages) -> usize {
    let written = time.as_str().filter(|time| time.contains("min"));
    let number = written.and_then(|time| time.split(|it: char| !it.is_ascii_digit()).next());
    let given = number.and_then(|number| number.parse::<u16>().ok());
    given.map_or(5 + 2 * pages.step_count(), usize::from)
}

/// It comes from the title, so progress is kept wherever the folder is and whatever it is called.
fn free_name(title: &str, taken: &mut SortedSet<String>) -> String {
    let mut name = NAME_PREFIX.to_owned();
    let words = title.split(|letter: char| !letter.is_ascii_alphanumeric());
    for word in words.filter(|word| !word.is_empty()) {
        name += &format!("-{}", word.to_ascii_lowercase());
    }

    // What is left of a long title, or of one in another script, may not tell it from others.
    let is_foreign = title.chars().any(|letter| letter.is_alphabetic() && !letter.is_ascii());
    if name.len() > NAME_LENGTH_MAX || is_foreign {
        let sum =
            title.bytes().fold(0_u16, |sum, byte| sum.wrapping_mul(31).wrapping_add(byte.into()));
        name.truncate(NAME_LENGTH_MAX - "-0000".len());
        name = format!("{}-{sum:04x}", name.trim_end_matches('-'));
    }

    let mut candidates =
        std::iter::once(name.clone()).chain((2..).map(|it| format!("{name}-{it}")));
    candidates.find(|candidate| taken.insert(candidate.clone())).expect("numbers do not end")
}
