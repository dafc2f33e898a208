//! Gives helm the files and variables of its process.

use std::cell::RefCell;
use std::sync::Arc;

use podlab_engine::{Seed, SortedMap};
use podlab_guest_helm::{Change, FetchError, Host, Repositories};
use podlab_kubectl::kubeconfig::Overrides;
use podlab_kubectl::{Invocation, Reply, Session, Step};
use podlab_machine::fs::content::TooLarge;
use podlab_machine::guest::{Context, FileReader, GuestContext, ReadError};
use podlab_model::limits::READ_BYTES;

use crate::client::refusal_steps;
use crate::files;
use crate::inputs::Inputs;

#[derive(Clone, Debug)]
pub(crate) struct Helm {
    arguments: Arc<[String]>,
    pub(crate) inputs: Arc<Inputs>,
    seed: Seed,
}

impl Helm {
    pub(crate) fn new(context: &Context<'_, '_>) -> Self {
        let seed = Seed(context.kernel.now.as_micros() ^ (u64::from(context.host.0) << 48));
        Self { arguments: context.argv[1..].into(), inputs: Arc::default(), seed }
    }

    /// What may be the name of a file: a word, or its end in `-fFILE`, `--values=FILE` and
    /// `--set-file KEY=FILE`.
    pub(crate) fn possible_paths(&self) -> Vec<String> {
        let paths = self.arguments.iter().map(|word| match word.rsplit_once('=') {
            Some((_, value)) => value,
            None => word.strip_prefix("-f").unwrap_or(word),
        });
        paths.map(str::to_owned).collect()
    }

    pub(crate) fn overrides(&self, ctx: &mut GuestContext<'_, '_>) -> Overrides {
        let host = Process::new(self, ctx);
        podlab_guest_helm::kubeconfig_overrides(&self.arguments, &host)
    }

    /// Starts the command, or resumes it with a reply.
    pub(crate) fn run(
        &self,
        invocation: &mut Invocation,
        reply: Option<Reply>,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Vec<Step> {
        let now = ctx.now();
        let host = Process::new(self, ctx);
        let program =
            |session: &mut Session<'_>| podlab_guest_helm::run(&self.arguments, session, &host);

        let steps = match reply {
            Some(reply) => invocation.resume_program(reply, now, &program),
            None => invocation.start_program(now, &program),
        };

        // helm has taken such a file for missing, so what it made of that is void.
        host.files.into_inner().refusal.as_ref().map_or(steps, refusal_steps)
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
}

impl<'a, 'k, 'm> Process<'a, 'k, 'm> {
    fn new(helm: &'a Helm, ctx: &'a mut GuestContext<'k, 'm>) -> Self {
        let reader = FileReader::new(READ_BYTES);
        let files = ReadFiles { reader, by_path: SortedMap::new(), refusal: None };
        Self { helm, ctx: RefCell::new(ctx), files: RefCell::new(files) }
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
        Repositories::with_charts_of(self).fetch(url)
    }

    fn seed(&self) -> Seed {
        self.helm.seed
    }

    fn change(&self, path: &str, change: Change<'_>) -> Result<(), String> {
        if let Some(refusal) = &self.files.borrow().refusal {
            return Err(refusal.to_string());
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
