//! The latest answers of a server. A load or a probe sends the same request again and again, and
//! gets the same answer until the configuration or a file changes.

use std::sync::Arc;

use podlab_machine::cri::{HttpRequest, HttpResponse};
use podlab_machine::fs::tree::File;
use podlab_machine::fs::{Errno, content};
use podlab_machine::guest::GuestContext;

const ANSWERS_MAX: usize = 4;
/// Larger requests and files are not kept in memory.
const BYTES_MAX: u64 = 16 << 10;

/// A response, and what the access log says of it.
#[derive(Clone, Debug)]
pub(super) struct Answer {
    pub(super) response: HttpResponse,
    pub(super) log_line: String,
    /// The first argument of `access_log`.
    pub(super) log_file: String,
}

/// What an answer depends on, besides the request and the configuration.
#[derive(Debug, Default)]
pub(super) struct Dependencies {
    files: Vec<(String, Result<File, Errno>)>,
    /// The answer has to be worked out every time, for example because it shows the time.
    pub(super) is_volatile: bool,
}

impl Dependencies {
    /// Tries to open a file for reading, and notes what was there.
    pub(super) fn probe(
        &mut self,
        file: &str,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<(), Errno> {
        let path = ctx.absolute_path(file);
        let found = ctx.view().and_then(|view| content::open(&view, &path).cloned());
        self.is_volatile |= found.as_ref().is_ok_and(|file| file.len() > BYTES_MAX);
        if self.files.last().is_none_or(|(last, _)| *last != path) {
            self.files.push((path, found.clone()));
        }
        found.map(drop)
    }

    fn are_unchanged(&self, ctx: &mut GuestContext<'_, '_>) -> bool {
        let Ok(view) = ctx.view() else { return false };
        self.files.iter().all(|(path, before)| {
            content::open(&view, path) == before.as_ref().map_err(|error| *error)
        })
    }
}

#[derive(Debug)]
struct Entry {
    request: HttpRequest,
    dependencies: Dependencies,
    answer: Answer,
}

/// The answers under one configuration, the newest last.
#[derive(Clone, Debug, Default)]
pub(super) struct Answers(Vec<Arc<Entry>>);

impl Answers {
    pub(super) fn get(
        &self,
        request: &HttpRequest,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Option<&Answer> {
        let entry = self.0.iter().rfind(|entry| entry.request == *request)?;
        entry.dependencies.are_unchanged(ctx).then_some(&entry.answer)
    }

    pub(super) fn insert(
        &mut self,
        request: &HttpRequest,
        dependencies: Dependencies,
        answer: Answer,
    ) {
        if dependencies.is_volatile || request.body.len() as u64 > BYTES_MAX {
            return;
        }
        if self.0.len() == ANSWERS_MAX {
            self.0.remove(0);
        }
        self.0.push(Arc::new(Entry { request: request.clone(), dependencies, answer }));
    }
}
