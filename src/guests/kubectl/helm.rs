//! Gives helm the files and variables of its process, and the downloads of its machine.

use std::cell::RefCell;
use std::sync::Arc;

use podlab_engine::{Seed, SortedMap};
use podlab_guest_helm::{Change, FetchError, Host, Repositories};
use podlab_guest_words::{self as words, Request, Word, download};
use podlab_kubectl::kubeconfig::Overrides;
use podlab_kubectl::{Invocation, Reply, Session, Step};
use podlab_machine::cri::ChannelId;
use podlab_machine::fs::content::TooLarge;
use podlab_machine::guest::{Context, FileReader, GuestContext, ReadError};
use podlab_machine::kernel::channel::Received;
use podlab_model::limits::READ_BYTES;

use crate::client::refusal_steps;
use crate::files;
use crate::inputs::Inputs;

#[derive(Clone, Debug)]
pub(crate) struct Helm {
    arguments: Arc<[String]>,
    pub(crate) inputs: Arc<Inputs>,
    seed: Seed,
    awaited: Option<AwaitedDownload>,
    /// The addresses that have been asked for, with helm's error if the file has not come.
    asked: SortedMap<String, Option<FetchError>>,
}

#[derive(Clone, Debug)]
struct AwaitedDownload {
    url: String,
    channel: ChannelId,
    /// What the run that wanted the file was resumed with. It is repeated afterwards.
    reply: Option<Reply>,
}

impl Helm {
    pub(crate) fn new(context: &Context<'_, '_>) -> Self {
        let seed = Seed(context.kernel.now.as_micros() ^ (u64::from(context.host.0) << 48));
        let arguments = context.argv[1..].into();
        Self { arguments, inputs: Arc::default(), seed, awaited: None, asked: SortedMap::new() }
    }

    /// What may be the name of a file: a word, or its end in `-fFILE`, `--values=FILE` and
    /// `--set-file KEY=FILE`.
    pub(crate) fn possible_paths(&self) -> Vec<String> {
        let paths = self.arguments.iter().map(|word| match word.rsplit_once('=') {
            Some((_, value)) => value,
            None => word.trim_prefix("-f"),
        });
        paths.map(str::to_owned).collect()
    }

    pub(crate) fn overrides(&self, ctx: &mut GuestContext<'_, '_>) -> Overrides {
        let host = Process::new(self, ctx);
        podlab_guest_helm::kubeconfig_overrides(&self.arguments, &host)
    }

    /// Starts the command, or resumes it with a reply.
    pub(crate) fn run(
        &mut self,
        invocation: &mut Invocation,
        reply: Option<Reply>,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Vec<Step> {
        let now = ctx.now();
        let before = invocation.clone();
        let host = Process::new(self, ctx);
        let program =
            |session: &mut Session<'_>| podlab_guest_helm::run(&self.arguments, session, &host);

        let steps = match reply.clone() {
            Some(reply) => invocation.resume_program(reply, now, &program),
            None => invocation.start_program(now, &program),
        };

        // helm has taken a file that is too large, or not downloaded yet, for missing. So what it
        // made of that is void.
        let ReadFiles { refusal, wanted, .. } = host.files.into_inner();
        let Some((word, url)) = wanted else {
            return refusal.as_ref().map_or(steps, refusal_steps);
        };

        *invocation = before;
        let channel = Request::send(word, vec![url.clone()], ctx.host, ctx.kernel);
        self.awaited = Some(AwaitedDownload { url, channel, reply });
        Vec::new()
    }

    pub(crate) fn awaits_download(&self) -> bool {
        self.awaited.is_some()
    }

    /// Runs the command again once the download has ended. `None` until then.
    pub(crate) fn run_after_download(
        &mut self,
        invocation: &mut Invocation,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Option<Vec<Step>> {
        let mut error = Some(FetchError::NoServer);
        match ctx.kernel.receive_message(self.awaited.as_ref()?.channel) {
            Received::Nothing => return None,
            Received::Closed => {}
            Received::Message(message) => {
                let words::Reply { code, text } = message.get().expect("a word gets nothing else");
                ctx.out.eprint(text);
                match *code {
                    0 => error = None,
                    download::NOT_FOUND => error = Some(FetchError::NotFound),
                    _ => {}
                }
            }
        }

        let AwaitedDownload { url, reply, .. } = self.awaited.take()?;
        self.asked.insert(url, error);
        Some(self.run(invocation, reply, ctx))
    }
}

struct Process<'a, 'k, 'm> {
    helm: &'a Helm,
    ctx: RefCell<&'a mut GuestContext<'k, 'm>>,
    files: RefCell<ReadFiles>,
}

/// What helm has read in one run.
struct ReadFiles {
    reader: FileReader,
    /// helm reads many files several times, and each counts once.
    by_path: SortedMap<String, Arc<[u8]>>,
    refusal: Option<TooLarge>,
    /// The first address that may be downloaded, and has not been asked for.
    wanted: Option<(Word, String)>,
}

impl<'a, 'k, 'm> Process<'a, 'k, 'm> {
    fn new(helm: &'a Helm, ctx: &'a mut GuestContext<'k, 'm>) -> Self {
        let reader = FileReader::new(READ_BYTES);
        let files = ReadFiles { reader, by_path: SortedMap::new(), refusal: None, wanted: None };
        Self { helm, ctx: RefCell::new(ctx), files: RefCell::new(files) }
    }

    /// Fails for now if the file has yet to be asked for; helm then runs again.
    fn download(&self, word: Word, url: &str) -> Result<Arc<[u8]>, FetchError> {
        let built_in = Repositories::with_charts_of(self).fetch(url);
        let Some(path) = download::path(url).filter(|_| built_in.is_err()) else { return built_in };

        let asked = self.helm.asked.get(url);
        let has_just_come = asked.is_some_and(Option::is_none);
        match (self.read(&path), asked) {
            (Some(content), _) if word == Word::Download || has_just_come => Ok(content),
            (_, Some(Some(FetchError::NotFound))) => Err(FetchError::NotFound),
            (_, Some(_)) => built_in,
            (_, None) => {
                self.files.borrow_mut().wanted.get_or_insert_with(|| (word, url.to_owned()));
                built_in
            }
        }
    }
}

impl Host for Process<'_, '_, '_> {
    fn current_folder(&self) -> String {
        self.ctx.borrow().cwd().to_string()
    }

    fn variable(&self, name: &str) -> Option<String> {
        self.ctx.borrow().env().get(name).cloned()
    }

    fn read(&self, path: &str) -> Option<Arc<[u8]>> {
        if let Some(piped) = self.helm.inputs.get(path) {
            return Some(piped.into());
        }

        let files = &mut *self.files.borrow_mut();
        if !files.by_path.contains_key(path) {
            match files.reader.read(path, &mut self.ctx.borrow_mut()) {
                Ok(bytes) => drop(files.by_path.insert(path.to_owned(), bytes.as_slice().into())),
                Err(ReadError::TooLarge(refusal)) => _ = files.refusal.get_or_insert(refusal),
                Err(ReadError::System(_)) => {}
            }
        }
        files.by_path.get(path).cloned()
    }

    fn list(&self, path: &str) -> Option<Vec<String>> {
        let names = self.ctx.borrow_mut().list(path).ok()?;
        Some(names.iter().map(ToString::to_string).collect())
    }

    fn input(&self) -> Arc<[u8]> {
        self.helm.inputs.get("-").unwrap_or_default().into()
    }

    fn fetch(&self, url: &str) -> Result<Arc<[u8]>, FetchError> {
        self.download(Word::Download, url)
    }

    fn fetch_latest(&self, url: &str) -> Result<Arc<[u8]>, FetchError> {
        let is_kept = download::path(url).is_some_and(|path| self.read(&path).is_some());
        let may_ask = !is_kept || self.read(download::MAY_ASK_AGAIN).is_some();
        self.download(if may_ask { Word::DownloadAgain } else { Word::Download }, url)
    }

    fn seed(&self) -> Seed {
        self.helm.seed
    }

    fn change(&self, path: &str, change: Change<'_>) -> Result<(), String> {
        if let Some(refusal) = &self.files.borrow().refusal {
            return Err(refusal.to_string());
        }
        if self.files.borrow().wanted.is_some() {
            return Err("a download is awaited".to_owned());
        }

        let mut ctx = self.ctx.borrow_mut();
        let result = match change {
            Change::Write(bytes) => files::write(path, bytes, &mut ctx),
            Change::MakeFolder => files::make_folders(path, &mut ctx),
            Change::RemoveFile => ctx.view().and_then(|mut view| view.remove(path)).map(drop),
        };
        // Go's texts for errors of the system begin with a small letter.
        result.map_err(|error| error.to_string().to_lowercase())
    }
}
