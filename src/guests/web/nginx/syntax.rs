//! The syntax of nginx's configuration: directives, blocks and `include`. Messages are those of
//! `ngx_conf_file.c`.

use std::sync::Arc;

use podlab_guest_common::glob::expand_path;
use podlab_machine::fs::{Errno, View, path};

/// podlab's own limits, which also end files that include themselves.
const DEPTH_MAX: usize = 32;
const FILES_MAX: usize = 256;

#[derive(Clone, Debug, Default)]
pub(super) struct Directive {
    pub(super) name: String,
    pub(super) args: Vec<String>,
    pub(super) block: Option<Vec<Directive>>,
    file: Arc<str>,
    line: usize,
}

impl Directive {
    /// Empty if there is none.
    pub(super) fn arg(&self, index: usize) -> &str {
        self.args.get(index).map_or("", String::as_str)
    }

    pub(super) fn children(&self) -> &[Self] {
        self.block.as_deref().unwrap_or_default()
    }

    pub(super) fn all(&self, name: &'static str) -> impl Iterator<Item = &Self> + Clone {
        self.children().iter().filter(move |child| child.name == name)
    }

    pub(super) fn get(&self, name: &'static str) -> Option<&Self> {
        self.all(name).next()
    }

    pub(super) fn error(&self, message: &str) -> String {
        format!("{message} in {}:{}", self.file, self.line)
    }
}

/// A failed system call, as nginx logs it.
pub(super) fn system_error(call: &str, path: &str, error: Errno) -> String {
    let number = error.number();
    format!("{call}() \"{path}\" failed ({number}: {error})")
}

/// The main context, with the directives of `-g` first, and the paths of all files that were read.
pub(super) fn read(
    file: &str,
    globals: &str,
    view: &View<'_>,
) -> Result<(Directive, Vec<String>), String> {
    let mut reader = Reader {
        view,
        folder: file.rsplit_once('/').map_or("/", |(folder, _)| folder),
        files: Vec::new(),
    };
    let mut lexer = Lexer { rest: globals, file: "command line".into(), line: 1 };
    let mut all = reader.block(&mut lexer, false, 0)?;
    all.extend(reader.file(file, None, 0)?);
    Ok((Directive { block: Some(all), ..Directive::default() }, reader.files))
}

struct Reader<'a> {
    view: &'a View<'a>,
    folder: &'a str,
    files: Vec<String>,
}

impl Reader<'_> {
    fn file(
        &mut self,
        file: &str,
        include: Option<&Directive>,
        depth: usize,
    ) -> Result<Vec<Directive>, String> {
        let bytes = self.view.read(file).map_err(|error| {
            let message = system_error("open", file, error);
            include.map(|include| include.error(&message)).unwrap_or(message)
        })?;
        self.files.push(file.to_owned());

        let text = String::from_utf8_lossy(&bytes);
        self.block(&mut Lexer { rest: &text, file: file.into(), line: 1 }, false, depth)
    }

    fn block(
        &mut self,
        lexer: &mut Lexer<'_>,
        is_nested: bool,
        depth: usize,
    ) -> Result<Vec<Directive>, String> {
        let mut all = Vec::new();
        loop {
            let name = lexer.word();
            let args = std::iter::from_fn(|| lexer.word()).collect();
            let has_name = name.is_some();
            let end = lexer.take();
            let mut directive = Directive {
                name: name.unwrap_or_default(),
                args,
                block: None,
                file: Arc::clone(&lexer.file),
                line: lexer.line,
            };

            match (has_name, end) {
                _ if depth > DEPTH_MAX || self.files.len() > FILES_MAX => {
                    return Err(directive.error("too many nested blocks or files"));
                }
                (false, None) if !is_nested => return Ok(all),
                (false, Some('}')) if is_nested => return Ok(all),
                (false, None) => {
                    return Err(directive.error("unexpected end of file, expecting \"}\""));
                }
                (true, None) => {
                    return Err(directive.error("unexpected end of file, expecting \";\" or \"}\""));
                }
                (true, Some(';')) if directive.name == "include" => {
                    let pattern = path::absolute(self.folder, directive.arg(0));
                    // A pattern may match nothing, but a plain name has to exist.
                    let files = if pattern.contains('*') {
                        expand_path(self.view, "/", &pattern)
                    } else {
                        vec![pattern]
                    };
                    for file in files {
                        all.extend(self.file(&file, Some(&directive), depth + 1)?);
                    }
                }
                (true, Some(';')) => all.push(directive),
                (true, Some('{')) => {
                    directive.block = Some(self.block(lexer, true, depth + 1)?);
                    all.push(directive);
                }
                (_, Some(other)) => return Err(directive.error(&format!("unexpected \"{other}\""))),
            }
        }
    }
}

struct Lexer<'a> {
    rest: &'a str,
    file: Arc<str>,
    line: usize,
}

impl Lexer<'_> {
    fn peek(&self) -> Option<char> {
        self.rest.chars().next()
    }

    fn take(&mut self) -> Option<char> {
        let letter = self.peek()?;
        self.rest = &self.rest[letter.len_utf8()..];
        self.line += usize::from(letter == '\n');
        Some(letter)
    }

    /// `None` before `;`, a brace or the end.
    fn word(&mut self) -> Option<String> {
        let quote = loop {
            match self.peek()? {
                ';' | '{' | '}' => return None,
                '#' => self.rest = self.rest.trim_start_matches(|letter| letter != '\n'),
                '"' | '\'' => break self.take(),
                space if space.is_whitespace() => _ = self.take(),
                _ => break None,
            }
        };

        let mut word = String::new();
        while let Some(letter) = self.peek() {
            // A brace ends a word, except in `${name}`.
            if quote.is_none()
                && (letter.is_whitespace()
                    || letter == ';'
                    || letter == '{' && !word.ends_with('$'))
            {
                break;
            }
            if self.take() == quote {
                break;
            }

            let escaped = if letter == '\\' { self.take() } else { None };
            match escaped {
                None => word.push(letter),
                Some('n') => word.push('\n'),
                Some('r') => word.push('\r'),
                Some('t') => word.push('\t'),
                Some(escaped @ ('"' | '\'' | '\\')) => word.push(escaped),
                Some(other) => word.extend(['\\', other]),
            }
        }
        Some(word)
    }
}
