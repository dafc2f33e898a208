//! Texts of a lesson that are Markdown files, or sections of one, and the pictures in them.

use crate::origins::steps;
use serde_json::Value;

use super::{Bundler, has_extension, parent};
use crate::language_tag::LanguageTag;
use crate::lint::Finding;
use crate::load_failure::LoadFailure;
use crate::markdown::{Document, Kind};
use crate::origins::items;
use crate::story_images::StoryImages;

impl Bundler<'_> {
    /// Returns a warning for each picture that cannot be shown.
    pub(super) fn story(&mut self, document: &mut Value) -> Result<Vec<Finding>, LoadFailure> {
        let mut warnings = Vec::new();
        let mut images = StoryImages::new();
        for text in long_texts(document) {
            // A hint may well be the name of a file, but no step is only that.
            let takes_bare_name = text == "/spec/debrief" || is_say_of_step(&text);
            let Some(found) = document.pointer(&text) else { continue };

            // Without a folder there are no pictures to embed, so prose stays as it is.
            let is_prose =
                |value: &Value| value.as_str().is_some_and(|text| !is_markdown_name(text));
            let keys = found
                .as_object()
                .into_iter()
                .flatten()
                .filter(|(_, value)| self.folder.is_some() || !is_prose(value));
            let tags = keys.filter_map(|(key, _)| LanguageTag::parse(key));
            let translations: Vec<_> = tags.map(|tag| format!("{text}/{tag}")).collect();

            for pointer in translations.into_iter().chain([text]) {
                let Some(value) = document.pointer_mut(&pointer) else { continue };
                let bare = value.as_str().filter(|name| takes_bare_name && is_markdown_name(name));
                let mut file = None;
                if let Some(name) = self.path_in(value, &pointer)?.or(bare) {
                    file = Some(name.split_once('#').map_or(name, |(file, _)| file).to_owned());
                    *value = self.markdown(name, &pointer)?.into();
                }

                let (Some(folder), Some(written)) = (self.folder, value.as_str()) else { continue };
                let embedded = images.embed(
                    written,
                    Document::parse,
                    folder,
                    file.as_deref().map_or("", parent),
                );
                if embedded != written {
                    self.bytes_read.get_or_insert(0);
                    *value = embedded.into();
                }

                for picture in images.take_unshown() {
                    warnings.push(match &file {
                        Some(file) => {
                            let text = folder.text(file).map_err(super::unreadable)?;
                            picture.finding(&folder.display(file), &text, 0)
                        }
                        None => {
                            let start = self.lesson.spans.nearest(&pointer).value.start;
                            picture.finding(&self.lesson.file, &self.lesson.text, start.offset)
                        }
                    });
                }
            }
        }
        Ok(warnings)
    }

    /// `name` is `FILE` or `FILE#HEADING`.
    fn markdown(&mut self, name: &str, pointer: &str) -> Result<String, LoadFailure> {
        let (file, heading) = name.split_once('#').unwrap_or((name, ""));
        let named = self.find(file, pointer)?;
        let text = self.text(&named, &named.path)?;
        if heading.is_empty() {
            return Ok(text);
        }

        let headings = headings(&text);
        let Some(index) = headings.iter().position(|it| it.anchor == anchor(heading)) else {
            let known: Vec<_> = headings.iter().map(|it| format!("#{}", it.anchor)).collect();
            let hint = match known.as_slice() {
                [] => "a heading is a line like `## First step`".to_owned(),
                _ => format!("it has {}", known.join(", ")),
            };
            return Err(self.error(pointer, format!("{file} has no heading #{heading}"), &hint));
        };

        let own = &headings[index];
        let next = headings[index + 1..].iter().find(|next| next.level <= own.level);
        let section = &text[own.end..next.map_or(text.len(), |next| next.start)];
        Ok(format!("{}\n", section.trim_start_matches('\n').trim_end()))
    }
}

/// The pointers of the texts that may be long enough for a file.
fn long_texts(document: &Value) -> Vec<String> {
    let mut texts = vec!["/spec/debrief".to_owned()];
    for step in steps(document) {
        let fields = ["say", "notes", "predict/because", "task/explanation"];
        texts.extend(fields.map(|field| format!("{step}/{field}")));

        for hint in items(document, &format!("{step}/hints")) {
            texts.extend([format!("{hint}/say"), format!("{hint}/otherwise"), hint]);
        }
    }

    texts.extend(items(document, "/spec/wrong").into_iter().map(|wrong| wrong + "/because"));
    texts
}

fn is_say_of_step(pointer: &str) -> bool {
    pointer.ends_with("/say") && !pointer.contains("/hints/")
}

fn is_markdown_name(text: &str) -> bool {
    let file = text.split_once('#').map_or(text, |(file, _)| file);
    !file.contains(char::is_whitespace) && has_extension(file, &["md"])
}

struct Heading {
    level: usize,
    anchor: String,
    /// The offsets of its line.
    start: usize,
    end: usize,
}

/// Only a line that begins with `#` counts, so a rule below a sentence does not end a section.
fn headings(text: &str) -> Vec<Heading> {
    let document = Document::parse_leniently(text);
    let headings = document.elements().filter_map(|element| {
        let Kind::Heading { level } = element.kind else { return None };
        let (start, end) = (element.source.start, element.source.end);
        let begins_line = start == 0 || text[..start].ends_with('\n');
        let title = text[start..end].strip_prefix('#').filter(|_| begins_line)?;
        Some(Heading { level, anchor: anchor(title), start, end })
    });
    headings.collect()
}

/// A title as links name it: in lower case, with `-` between its words.
fn anchor(title: &str) -> String {
    let is_kept = |letter: &char| letter.is_alphanumeric() || " \t-_".contains(*letter);
    let plain: String = title.to_lowercase().chars().filter(is_kept).collect();
    plain.split_whitespace().collect::<Vec<_>>().join("-")
}
