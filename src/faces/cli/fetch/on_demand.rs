//! Downloads the files that a learner's commands ask for, and keeps them.

use std::sync::mpsc::{self, Receiver, RecvTimeoutError};
use std::time::Duration;

use axum::http::StatusCode;
use podlab_app::model::computer::DownloadError;
use podlab_app::model::computer::Downloader;

use podlab_model::limits::BUNDLE_BYTES;
use podlab_scenario::words::download::canonical;

use super::FetchOptions;
use super::client::{self, Reach, Status};
use super::store::Store;
use crate::threads;

/// A piped script of the plain mode does not sleep between its ticks, and would give up at once.
const POLL_TIME: Duration = Duration::from_millis(20);

type Downloaded = Result<Vec<u8>, DownloadError>;

#[derive(Clone)]
pub(crate) struct Downloads {
    /// `None` if there is no data folder, and nothing is kept.
    pub(super) store: Option<Store>,
    pub(super) reach: Reach,
}

/// [`Downloads`] for the app, which must not wait for the network.
pub(crate) struct InBackground {
    downloads: Downloads,
    running: Option<Receiver<Downloaded>>,
}

impl Downloads {
    pub(crate) fn new(options: FetchOptions) -> Self {
        Self { store: Store::in_data_folder(), reach: options.reach() }
    }

    pub(crate) fn kept(&self, url: &str) -> Option<Vec<u8>> {
        let store = self.store.as_ref()?;
        store.read(&canonical(url)).or_else(|| store.read(url))
    }

    pub(crate) fn download(&self, url: &str) -> Downloaded {
        let kept = client::get(url, self.reach, BUNDLE_BYTES).and_then(|content| {
            self.store.as_ref().map_or(Ok(()), |store| store.keep(&canonical(url), &content))?;
            Ok(content)
        });
        kept.map_err(|error| match error.downcast_ref() {
            Some(Status(StatusCode::NOT_FOUND)) => DownloadError::NotFound,
            _ => DownloadError::Other(format!("{error:#}")),
        })
    }

    pub(crate) fn in_background(self) -> Box<InBackground> {
        Box::new(InBackground { downloads: self, running: None })
    }
}

impl Downloader for InBackground {
    fn kept(&self, url: &str) -> Option<Vec<u8>> {
        self.downloads.kept(url)
    }

    fn remembers(&self, site: &str) -> bool {
        self.downloads.store.as_ref().is_some_and(|store| store.allows(site))
    }

    fn remember(&mut self, site: &str) -> Result<(), String> {
        let store = self.downloads.store.as_ref();
        store.map_or(Ok(()), |store| store.allow(site)).map_err(|error| format!("{error:#}"))
    }

    fn start(&mut self, url: &str) {
        let (sender, receiver) = mpsc::channel();
        let (downloads, url) = (self.downloads.clone(), url.to_owned());
        // The app may have stopped waiting. If no thread starts, the receiver notices.
        drop(threads::spawn(
            "download",
            Box::new(move || drop(sender.send(downloads.download(&url)))),
        ));
        self.running = Some(receiver);
    }

    fn take_result(&mut self) -> Option<Downloaded> {
        match self.running.as_ref()?.recv_timeout(POLL_TIME) {
            Ok(result) => Some(result),
            Err(RecvTimeoutError::Timeout) => None,
            Err(RecvTimeoutError::Disconnected) => {
                Some(Err(DownloadError::Other("no thread could be started for it".to_owned())))
            }
        }
    }
}
