//! Asks the learner whether a file of the internet may be downloaded, and hands it to the simulation.

use podlab_scenario::catalog::is_own_sandbox;
use podlab_scenario::words::{Word, deliver_download, download};
use podlab_session::workstation::WordCall;

use crate::model::App;
use crate::model::computer::{DownloadError, Downloader, Outcome, Stage};
use crate::screen::consent::Question;
use crate::state::notification::Notification;
use crate::symbols::Meaning;

/// The options of the question, in their order.
const ONCE: usize = 0;
const WHOLE_SITE: usize = 1;

pub fn download_with(app: &mut App, downloader: Box<dyn Downloader>) {
    app.computer.downloader = Some(downloader);
}

pub(crate) fn answer(app: &mut App, call: &WordCall, url: &str, stage: Stage) -> Outcome {
    let session = app.session().expect("it has the call");
    let is_exam = session.lesson().assessment().is_some();
    // A stranger's scenario could put a download behind any command, so it is asked about anew.
    let is_trusted = is_own_sandbox(session.scenario());
    let is_allowed_here = !is_exam && app.class.is_none() && !app.attempts.is_viewing;

    let App { computer, locale, notifier, .. } = app;
    let site = download::site_of(url).unwrap_or_default();
    let text = |id| locale.sentence(id, &[("url", url), ("site", &site)]);
    let Some(downloader) = computer.downloader.as_mut().filter(|_| is_allowed_here) else {
        return Outcome::refused(call, &text("download-not-here"));
    };

    match stage {
        Stage::New
            if call.word == Word::Download
                && let Some(content) = downloader.kept(url) =>
        {
            return Outcome::Done(deliver_download(call, url, content));
        }
        Stage::New if computer.allowed_sites.contains(&site) => {}
        Stage::New if is_trusted && downloader.remembers(&site) => {}
        Stage::New => {
            return Outcome::Ask(Question::new(
                locale.text("download-title"),
                text("download-question"),
                ["download-once", "download-site", "download-never"].map(text).into(),
            ));
        }

        Stage::Answered(Some(ONCE)) => {}
        Stage::Answered(Some(WHOLE_SITE)) => {
            computer.allowed_sites.insert(site.clone());
            if is_trusted && let Err(error) = downloader.remember(&site) {
                return Outcome::refused(call, &format!("podlab: {error}"));
            }
        }
        Stage::Answered(_) => return Outcome::refused(call, &text("download-refused")),

        Stage::Downloading => {
            let Some(result) = downloader.take_result() else { return Outcome::Downloading };
            notifier.withdraw(&text("download-running"));
            return match result {
                Ok(content) => Outcome::Done(deliver_download(call, url, content)),
                Err(DownloadError::NotFound) => {
                    Outcome::Done(vec![call.reply(download::NOT_FOUND, String::new())])
                }
                Err(DownloadError::Blocked) => Outcome::refused(call, &text("download-blocked")),
                Err(DownloadError::Other(error)) => {
                    let values = [("url", url), ("error", &error)];
                    Outcome::refused(call, &locale.sentence("download-failed", &values))
                }
            };
        }
    }

    downloader.start(url);
    notifier.offer(Notification::persistent(text("download-running"), Meaning::Busy));
    app.is_dirty = true;
    Outcome::Downloading
}
