//! podlab's own words on the workstation: their programs, and their calls that await a reply.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use podlab_engine::{SimTime, SortedMap};
use podlab_guest_words::{Reply, Request, USAGE_ERROR, Word};
use podlab_machine::ExecId;
use podlab_machine::cri::Message;
use podlab_machine::fs::{Content, Directory, File, Node};
use podlab_machine::image::executable::Flavour;
use podlab_machine::image::{Executable, Tool};
use podlab_model::Meta;

use super::downloads::HeldRequest;
use super::{Session, Workplace, WorkstationState};
use crate::channels::Peer;
use crate::input::Input;
use crate::state::Cluster;

/// The list comes from a stored attempt, which may have been edited.
const APP_WORDS_MAX: usize = 200;

/// A process that has called a word and waits for the reply.
#[derive(Clone, Debug)]
pub struct WordCall {
    /// Counts the calls of a cluster from 1.
    pub number: u64,
    pub at: SimTime,
    pub word: Word,
    pub arguments: Vec<String>,
    /// The number of the script from which the process descends, if any.
    pub script: Option<u64>,
}

#[derive(Clone, Debug)]
pub(super) struct OpenCall {
    call: WordCall,
    caller: Caller,
}

#[derive(Clone, Debug)]
pub(super) enum Caller {
    Channel(Peer),
    Request(Arc<HeldRequest>),
}

/// Ends a [`WordCall`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct WordReply {
    pub call: u64,
    /// The exit code of the word.
    pub code: i32,
    /// For its standard output if the code is 0, else for its standard error.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub text: String,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Calls {
    pub(super) open: SortedMap<u64, OpenCall>,
    count: u64,
    /// The names of the words that the app has added.
    app_words: Arc<[String]>,
}

impl WordCall {
    #[must_use]
    pub fn reply(&self, code: i32, text: String) -> Input {
        Input::WordReply(WordReply { call: self.number, code, text })
    }

    /// As it was typed.
    #[must_use]
    pub fn name(&self) -> &str {
        match (self.word, self.arguments.first()) {
            (Word::App, Some(name)) => name,
            (word, _) => word.name(),
        }
    }

    /// Whether it only lets time pass.
    #[must_use]
    pub fn is_waiting(&self) -> bool {
        matches!(self.word, Word::Wait | Word::WaitGoal)
    }
}

pub(super) fn install(root: &mut Directory) {
    for name in podlab_guest_words::names() {
        root.put(&["usr", "local", "bin", name], program(name)).expect("only folders are above");
    }
}

fn program(name: &str) -> Node {
    let tool = Executable::Tool(Tool { name: name.into(), flavour: Flavour::Gnu });
    Node::File(File { content: Content::Executable(Arc::new(tool)), ..File::new([], 0o755) })
}

/// Installs a program for each of these words of the app. Until then the shell does not find them,
/// so an attempt from before a word existed replays as it was played.
pub fn add_app_words(cluster: &mut Cluster, names: &[&str]) {
    let is_name = |name: &&str| {
        !name.is_empty() && name.bytes().all(|byte| byte.is_ascii_lowercase() || byte == b'-')
    };
    let names = Vec::from_iter(names.iter().copied().filter(is_name).take(APP_WORDS_MAX));
    cluster.workstation.calls.app_words = names.iter().map(|name| (*name).to_owned()).collect();
    if matches!(cluster.workplace, Workplace::Node(_)) {
        return;
    }

    for name in names {
        if cluster.workstation().read_file(&format!("/usr/local/bin/{name}")).is_none() {
            let root = cluster.workstation_machine_mut().host_files_mut();
            // A learner who has replaced the folder by a file has no words in it.
            let _unwritten = root.put(&["usr", "local", "bin", name], program(Word::App.name()));
        }
    }
}

/// The names that [`add_app_words`] was given last.
#[must_use]
pub fn app_words(cluster: &Cluster) -> &[String] {
    &cluster.workstation().state.calls.app_words
}

/// The calls that await a reply, oldest first.
pub fn word_calls(cluster: &Cluster) -> impl Iterator<Item = &WordCall> {
    cluster.workstation().state.calls.open.values().map(|open| &open.call)
}

/// The call with this number, if it still awaits its reply.
#[must_use]
pub fn word_call(cluster: &Cluster, number: u64) -> Option<&WordCall> {
    cluster.workstation().state.calls.open.get(&number).map(|open| &open.call)
}

impl Cluster {
    pub(crate) fn on_word(&mut self, peer: Peer, request: &Request) {
        let &Request { word, ref arguments, session } = request;
        if word.is_download()
            && !(self.is_on_workstation(peer) && self.workstation.may_download(session))
        {
            return self.send_to(peer, Message::new(Reply { code: 1, text: String::new() }));
        }

        // The program may have been copied to a node.
        if !self.is_on_workstation(peer) {
            let text = format!("podlab: `{}` works only on the workstation\n", word.name());
            return self.send_to(peer, Message::new(Reply { code: 1, text }));
        }
        // Such a call gets no number, since stored replies refer to the later ones by theirs.
        if word == Word::App
            && !arguments.first().is_some_and(|name| app_words(self).contains(name))
        {
            let word = arguments.first().and_then(|name| Word::from_name(name)).unwrap_or(word);
            let text = format!("{}\n", word.help());
            return self.send_to(peer, Message::new(Reply { code: USAGE_ERROR, text }));
        }
        if word == Word::LoadImage {
            let reply = match self.load_image(&arguments[0]) {
                Ok(()) => Reply { code: 0, text: String::new() },
                Err(error) => Reply { code: 1, text: format!("podlab: {error}\n") },
            };
            return self.send_to(peer, Message::new(reply));
        }
        if word == Word::Pod {
            let reply = match self.find_pod(&arguments[0]) {
                Ok(pod) => Reply { code: 0, text: format!("{}\n", pod.metadata.name()) },
                Err(error) => Reply { code: 1, text: format!("pod: {error}\n") },
            };
            return self.send_to(peer, Message::new(reply));
        }

        self.open_word_call(request.clone(), Caller::Channel(peer));
    }

    pub(super) fn open_word_call(&mut self, request: Request, caller: Caller) {
        let Request { word, arguments, session } = request;
        let script = match session.and_then(|exec| self.workstation.sessions.get(&exec)) {
            Some(Session::Script(number)) => Some(*number),
            _ => None,
        };
        let calls = &mut self.workstation.calls;
        calls.count += 1;
        let call = WordCall { number: calls.count, at: self.now, word, arguments, script };
        calls.open.insert(call.number, OpenCall { call, caller });
    }

    /// A reply to a process that has been killed is dropped.
    pub(crate) fn on_word_reply(&mut self, reply: WordReply) {
        let WordReply { call, code, text } = reply;
        let reply = Reply { code: code & 0xff, text };
        match self.workstation.calls.open.remove(&call).map(|call| call.caller) {
            Some(Caller::Channel(peer)) => self.send_to(peer, Message::new(reply)),
            Some(Caller::Request(held)) => self.end_download(&held, &reply),
            None => {}
        }
    }
}

impl WorkstationState {
    pub(crate) fn close_word_call(&mut self, peer: Peer) {
        self.calls
            .open
            .retain(|_, call| !matches!(call.caller, Caller::Channel(own) if own == peer));
    }

    /// Only the learner's processes may, and an orphan may be the scenario's.
    pub(super) fn may_download(&self, session: Option<ExecId>) -> bool {
        let session = session.and_then(|exec| self.sessions.get(&exec));
        self.offers_downloads && session.is_some_and(|session| !session.is_of_scenario())
    }
}
