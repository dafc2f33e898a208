//! Holds a request of the learner's `curl`, `wget` or `kubectl` for a file of the real internet,
//! until it has been [downloaded](download) or refused.

use std::sync::Arc;

use podlab_guest_words::{Reply, Request, Word, download, session_of};
use podlab_machine::cri::{HttpRequest, Outgoing, OutgoingId, OutgoingResult};
use podlab_machine::kernel::Sandbox;
use podlab_machine::kernel::process::HostPid;

use super::words::Caller;
use crate::internet;
use crate::networking::hop::Origin;
use crate::state::Cluster;

#[derive(Debug)]
pub(super) struct HeldRequest {
    id: OutgoingId,
    request: HttpRequest,
    wish: Wish,
}

/// A process and the address that it has requested. A retry has the same two.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Wish {
    process: HostPid,
    url: String,
}

/// From now on the learner's request for a file of the internet waits for the reply to a word. Until
/// then it fails at once, since a program that drives a bare cluster may not reply to words.
pub fn offer_downloads(cluster: &mut Cluster) {
    cluster.workstation.offers_downloads = true;
}

impl Cluster {
    /// The process that has sent a request, if the learner has started it.
    fn learners_process(&self, id: OutgoingId) -> Option<(HostPid, &Sandbox)> {
        let sandbox = self.workstation().machine().sandboxes().find(|it| it.is_login())?;
        let process = sandbox.pending_requests.get(&id)?.process;
        self.workstation.may_download(session_of(process, sandbox)).then_some((process, sandbox))
    }

    /// Whether a lookup is for a file that may be downloaded. The lookup does not say so, but the
    /// command line does. So `ping` and `nslookup` still find that there is no internet.
    pub(super) fn is_lookup_for_download(&self, id: OutgoingId, name: &str) -> bool {
        let Some((process, sandbox)) = self.learners_process(id) else { return false };
        let names_file = |word: &String| {
            let path = word.split_once(name).and_then(|(_, rest)| rest.split_once('/'));
            path.is_some_and(|(_, path)| !path.is_empty())
        };

        let process = sandbox.processes.get(&process);
        download::is_site(name) && process.is_some_and(|it| it.argv.iter().any(names_file))
    }

    /// Returns whether the request is for a download.
    pub(super) fn send_for_download(&mut self, id: OutgoingId, outgoing: &Outgoing) -> bool {
        let Outgoing::Http { to, request } = outgoing else { return false };
        let is_read = matches!(&*request.method, "GET" | "HEAD");
        if to.ip() != internet::ADDRESS || !is_read {
            return false;
        }

        let url = internet::url_of(request);
        let is_missing = download::site_of(&url).is_some() && !self.spec.serves(&url);
        let Some((process, sandbox)) = self.learners_process(id).filter(|_| is_missing) else {
            return false;
        };

        let session = session_of(process, sandbox);
        let held =
            HeldRequest { id, request: HttpRequest::clone(request), wish: Wish { process, url } };
        if let Some(content) = self.downloaded(&held.wish.url) {
            self.answer_held(&held, internet::response(request, 200, content));
        } else if self.workstation.refused_download.as_ref() == Some(&held.wish) {
            // kubectl and wget try again, but the learner is asked only once.
            self.answer_held(&held, OutgoingResult::Refused);
        } else {
            let arguments = vec![held.wish.url.clone()];
            let call = Request { word: Word::Download, arguments, session };
            self.open_word_call(call, Caller::Request(Arc::new(held)));
        }
        true
    }

    pub(super) fn end_download(&mut self, held: &HeldRequest, reply: &Reply) {
        if !reply.text.is_empty() {
            self.tell_requester(held.id, reply.text.trim_end());
        }

        let result = match self.downloaded(&held.wish.url) {
            Some(content) => internet::response(&held.request, 200, content),
            None if reply.code == download::NOT_FOUND => {
                internet::response(&held.request, 404, Arc::default())
            }
            None => {
                self.workstation.refused_download = Some(held.wish.clone());
                OutgoingResult::Refused
            }
        };
        self.answer_held(held, result);
        self.wake_workstation();
    }

    fn downloaded(&self, url: &str) -> Option<Arc<[u8]>> {
        Some(self.workstation().read_file(&download::path(url)?)?.as_slice().into())
    }

    fn answer_held(&mut self, held: &HeldRequest, result: OutgoingResult) {
        self.timeline().send_result(Origin::Workstation(held.id), result, internet::ROUND_TRIP);
    }
}
