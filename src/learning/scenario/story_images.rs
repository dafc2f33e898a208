//! Puts the pictures that a story names into its Markdown, so that a page can show them without
//! loading anything.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;

use crate::bundle::has_extension;
use crate::folder::{self, Folder};

/// The bytes of all pictures of one lesson. Each attempt holds them, and a browser has about 5 MB
/// for all attempts.
const BYTES_MAX: usize = 1 << 20;
/// A description and a path are looked for so far ahead, in bytes.
const REACH: usize = 1_000;

const MEDIA_TYPES: [(&[&str], &str); 5] = [
    (&["png"], "image/png"),
    (&["jpg", "jpeg"], "image/jpeg"),
    (&["gif"], "image/gif"),
    (&["webp"], "image/webp"),
    (&["svg"], "image/svg+xml"),
];

/// The room that is left for the pictures of one lesson.
pub(crate) struct StoryImages {
    room: usize,
}

impl StoryImages {
    pub(crate) fn new() -> Self {
        Self { room: BYTES_MAX }
    }

    /// Paths begin at `base` in the folder. A picture that is missing, elsewhere or too large stays
    /// as it was written, and is then named to the reader.
    pub(crate) fn embed(&mut self, markdown: &str, folder: &Folder, base: &str) -> String {
        let mut embedded = String::new();
        let mut is_in_code = false;

        for mut rest in markdown.split_inclusive('\n') {
            is_in_code ^= ["```", "~~~"].iter().any(|fence| rest.trim_start().starts_with(fence));
            while let Some((before, after)) = rest.split_once("![").filter(|_| !is_in_code) {
                embedded.extend([before, "!["]);
                rest = after;

                let Some(image) = Written::at(after) else { continue };
                let Some(address) = self.address(folder, base, image.path) else { continue };
                let description = Some(image.description).filter(|it| !it.trim().is_empty());
                embedded += &format!("{}]({address})", description.unwrap_or(image.path));
                rest = &after[image.length..];
            }
            embedded += rest;
        }
        embedded
    }

    fn address(&mut self, folder: &Folder, base: &str, path: &str) -> Option<String> {
        let path = folder::normalize(&folder::join(base, &path.replace("%20", " ")))?;
        let (_, media_type) = MEDIA_TYPES.iter().find(|(ends, _)| has_extension(&path, ends))?;
        let bytes = folder.bytes(&path).ok()?;

        self.room = self.room.checked_sub(bytes.len())?;
        Some(format!("data:{media_type};base64,{}", STANDARD.encode(bytes)))
    }
}

/// What follows `![`: `description](path "title")`.
struct Written<'t> {
    description: &'t str,
    path: &'t str,
    length: usize,
}

impl<'t> Written<'t> {
    fn at(text: &'t str) -> Option<Self> {
        let (description, rest) = text[..text.floor_char_boundary(REACH)].split_once(']')?;
        let (target, _) = rest.strip_prefix('(')?.split_once(')')?;
        let length = description.len() + target.len() + "]()".len();
        Some(Self { description, path: target.split_whitespace().next()?, length })
    }
}
