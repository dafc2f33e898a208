//! `curl -F`: a body of the type `multipart/form-data`.
//!
//! Source: curl 8.5.0, `src/tool_formparse.c` and `lib/mime.c`. **Not modelled.** Nested parts,
//! several files in one field, `headers=` and `encoder=`.

use podlab_engine::fnv;
use podlab_engine::random::Seed;
use podlab_machine::fs::path::base_name;

use super::settings::option_error;
use super::{Error, Version, warning};
use crate::usage::CommandLine;

const BOUNDARY_DASHES: usize = 24;

/// The types that curl tells from the name of a file.
const TYPES: [(&str, &str); 10] = [
    (".gif", "image/gif"),
    (".jpg", "image/jpeg"),
    (".jpeg", "image/jpeg"),
    (".png", "image/png"),
    (".svg", "image/svg+xml"),
    (".txt", "text/plain"),
    (".htm", "text/html"),
    (".html", "text/html"),
    (".pdf", "application/pdf"),
    (".xml", "application/xml"),
];

#[derive(Clone, Debug)]
pub(super) struct Form {
    boundary: String,
    /// With the boundary that ends it.
    pub(super) body: Vec<u8>,
}

/// The value of one `-F`.
pub(super) struct Field<'a> {
    name: &'a str,
    content: Content<'a>,
    content_type: Option<String>,
    file_name: Option<&'a str>,
}

#[derive(Clone, Copy)]
enum Content<'a> {
    Text(&'a str),
    /// `@FILE`
    Upload(&'a str),
    /// `<FILE`
    TextOf(&'a str),
}

impl<'a> Field<'a> {
    /// That of `--form-string`.
    pub(super) fn literal(text: &'a str) -> Result<Self, Error> {
        let Some((name, value)) = text.split_once('=') else {
            let why = option_error("-F", "is badly used here").text;
            return Err(Error::new(
                2,
                format!("{}\n{why}", warning("Illegally formatted input field")),
            ));
        };
        Ok(Self { name, content: Content::Text(value), content_type: None, file_name: None })
    }

    /// `NAME=[@<]WORD[;type=TYPE][;filename=WORD]`
    pub(super) fn parse(text: &'a str) -> Result<Self, Error> {
        let mut field = Self::literal(text)?;
        let value = &text[field.name.len() + 1..];
        if value.starts_with('(') || text == "=)" {
            return Err(not_modelled("nested parts"));
        }

        let source = value.trim_prefix(['@', '<']);
        let (word, mut rest) = next_word(source)?;
        field.content = match value.chars().next() {
            Some('@') if word.contains(',') && !source.starts_with('"') => {
                return Err(not_modelled("several files in one field"));
            }
            Some('@') => Content::Upload(word),
            Some('<') => Content::TextOf(word),
            _ => Content::Text(word),
        };

        while let Some(parameter) = rest {
            rest = field.read_parameter(parameter.trim_start())?;
        }
        Ok(field)
    }

    /// Returns what follows the next semicolon.
    fn read_parameter(&mut self, text: &'a str) -> Result<Option<&'a str>, Error> {
        if let Some(value) = text.strip_prefix("filename=") {
            let (word, rest) = next_word(value)?;
            self.file_name = Some(word);
            return Ok(rest);
        }

        let (word, rest) = next_word(text)?;
        let is_known = word.starts_with("headers=") || word.starts_with("encoder=");
        match (word.strip_prefix("type="), &mut self.content_type) {
            (Some(value), None) => self.content_type = Some(value.to_owned()),
            // `type=text/plain; charset=utf-8`
            (_, Some(value)) if !is_known => *value += &format!("; {word}"),
            _ if word.is_empty() => {}
            _ => return Err(not_modelled(&format!("the parameter ;{word}"))),
        }
        Ok(rest)
    }

    /// The file to read; `-` is standard input.
    pub(super) fn file(&self) -> Option<&'a str> {
        match self.content {
            Content::Text(_) => None,
            Content::Upload(file) | Content::TextOf(file) => Some(file),
        }
    }

    fn head(&self) -> String {
        let file_name = match self.content {
            Content::Text(_) => self.file_name,
            Content::Upload(file) => Some(self.file_name.unwrap_or_else(|| base_name(file))),
            Content::TextOf(_) => None,
        };

        let mut head = "Content-Disposition: form-data".to_owned();
        if !self.name.is_empty() {
            head += &format!("; name=\"{}\"", escape(self.name));
        }
        if let Some(name) = file_name {
            head += &format!("; filename=\"{}\"", escape(name));
        }

        let guessed = file_name.and_then(type_of).or(match self.content {
            Content::Upload(file) if file != "-" => {
                type_of(file).or(Some("application/octet-stream"))
            }
            _ => None,
        });
        if let Some(content_type) = self.content_type.as_deref().or(guessed) {
            head += &format!("\r\nContent-Type: {content_type}");
        }
        head + "\r\n\r\n"
    }
}

impl Form {
    /// The boundary looks random, and depends on the command line alone.
    pub(super) fn new(line: &CommandLine, version: Version) -> Self {
        let hash = fnv::hash_32a(line.argv("curl").concat().as_bytes());
        let mut stream = Seed(hash.into()).stream("boundary");
        let random = match version {
            Version::Debian => format!("{:016x}", stream.bits()),
            Version::Ubuntu => stream.name_suffix(22),
        };

        let boundary = "-".repeat(BOUNDARY_DASHES) + &random;
        Self { body: format!("--{boundary}--\r\n").into_bytes(), boundary }
    }

    /// `file` is the content of [`Field::file`], if it has one.
    pub(super) fn add(&mut self, field: &Field<'_>, file: &[u8]) {
        // The last boundary becomes that of the new part.
        self.body.truncate(self.body.len() - "--\r\n".len());
        self.body.extend(format!("\r\n{}", field.head()).bytes());
        self.body.extend_from_slice(match field.content {
            Content::Text(text) => text.as_bytes(),
            Content::Upload(_) | Content::TextOf(_) => file,
        });
        self.body.extend(format!("\r\n--{}--\r\n", self.boundary).bytes());
    }

    pub(super) fn content_type(&self, given: Option<&str>) -> String {
        format!("{}; boundary={}", given.unwrap_or("multipart/form-data"), self.boundary)
    }
}

/// A word without its blanks or double quotes, and what follows the semicolon after it.
fn next_word(text: &str) -> Result<(&str, Option<&str>), Error> {
    let text = text.trim_start();
    if let Some((word, after)) = text.strip_prefix('"').and_then(|inner| inner.split_once('"')) {
        if word.contains("\\\\") || word.ends_with('\\') {
            return Err(not_modelled("escapes between double quotes; use --form-string"));
        }
        return Ok((word, after.split_once(';').map(|(_, rest)| rest)));
    }

    let (word, rest) = text.split_once(';').unzip();
    Ok((word.unwrap_or(text).trim_end(), rest))
}

fn type_of(file: &str) -> Option<&'static str> {
    let file = file.to_lowercase();
    TYPES.iter().find(|(extension, _)| file.ends_with(extension)).map(|(_, name)| *name)
}

fn escape(name: &str) -> String {
    name.replace('"', "%22").replace('\r', "%0D").replace('\n', "%0A")
}

fn not_modelled(what: &str) -> Error {
    Error::new(2, format!("podlab: curl -F does not model {what}"))
}
