//! The page's downloads, as the app sees them. The browser's own cache keeps the files.

use std::cell::RefCell;
use std::rc::Rc;

use podlab_app::model::computer::DownloadError;
use podlab_app::model::computer::Downloader;
use podlab_model::limits::BUNDLE_BYTES;
use podlab_scenario::words::download::canonical;

/// A handle that both the app and the runtime hold.
#[derive(Clone, Default)]
pub(crate) struct Downloads(Rc<RefCell<State>>);

#[derive(Default)]
enum State {
    #[default]
    Idle,
    Wanted(String),
    Running(String),
    Ended(Result<Vec<u8>, DownloadError>),
}

impl Downloads {
    /// The address that the page has to request now.
    pub(crate) fn take_wanted(&self) -> Option<String> {
        let state = &mut *self.0.borrow_mut();
        let State::Wanted(url) = state else { return None };
        let url = url.clone();
        *state = State::Running(url.clone());
        Some(url)
    }

    /// The answer to a download that nobody waits for any more is dropped.
    pub(crate) fn end(&self, url: &str, status: u16, body: Vec<u8>) {
        let state = &mut *self.0.borrow_mut();
        if !matches!(state, State::Running(wanted) if wanted == url) {
            return;
        }

        *state = State::Ended(match status {
            200 if body.len() > BUNDLE_BYTES => {
                Err(DownloadError::Other(format!("it is larger than {} MiB", BUNDLE_BYTES >> 20)))
            }
            200 => Ok(body),
            0 => Err(DownloadError::Blocked),
            404 => Err(DownloadError::NotFound),
            other => Err(DownloadError::Other(format!("the server returned {other}"))),
        });
    }
}

impl Downloader for Downloads {
    fn kept(&self, _: &str) -> Option<Vec<u8>> {
        None
    }

    fn remembers(&self, _: &str) -> bool {
        false
    }

    fn remember(&mut self, _: &str) -> Result<(), String> {
        Ok(())
    }

    fn start(&mut self, url: &str) {
        *self.0.borrow_mut() = State::Wanted(canonical(url));
    }

    fn take_result(&mut self) -> Option<Result<Vec<u8>, DownloadError>> {
        let state = &mut *self.0.borrow_mut();
        match std::mem::take(state) {
            State::Ended(result) => Some(result),
            other => {
                *state = other;
                None
            }
        }
    }
}
