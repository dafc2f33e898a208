//! A verb's access to the API, timers, the editor and the terminal. Each call is answered from the
//! journal or suspends the verb.

mod by_key;
mod discovery;
mod loops;
mod system;
#[cfg(test)]
mod tests;

use std::sync::Arc;

use serde_json::Value;

use podlab_apiserver::{Body, Credentials, List, Payload, Request, Response, Verb};
use podlab_engine::{SimDuration, SimTime};
use podlab_model::{Kind, Object, ObjectKey};
use podlab_printers::manifest;

use super::failure::Failure;
use super::invocation::{Defaults, Step, StreamName, Workspace};
use super::journal::{Arrival, Checkpoint, Entry, Handle, Journal};
use super::kubeconfig::Kubeconfig;

/// The user agent, which is also the field manager.
pub(crate) const USER_AGENT: &str = "kubectl";

/// One run of a verb over its journal. Methods that wait return [`Failure::Suspended`] until the
/// reply has arrived.
pub struct Session<'r> {
    journal: &'r mut Journal,
    workspace: &'r Workspace,
    defaults: &'r Defaults,
    cursor: usize,
    printed: usize,
    now: SimTime,
    namespace: Arc<str>,
    /// Whether `-n` chose the namespace, and not the context.
    is_namespace_explicit: bool,
    credentials: Credentials,
    steps: Vec<Step>,
    loop_start: usize,
    /// How many loops of [`Session::try_each`] have begun.
    loops: usize,
    /// Whether requests ask for `managedFields`.
    managed_fields: bool,
    /// That of every write for which the verb names none.
    field_manager: Option<Arc<str>>,
    /// The command line that `--record` notes on the objects that are changed.
    pub(crate) change_cause: Option<String>,
    /// Whether the real command prints Go structs, whose JSON has the fields in the order of their
    /// declaration. The others print maps, whose keys are sorted.
    pub(crate) prints_structs: bool,
    /// Whether standard output is a file or a pipe.
    pub(crate) is_output_redirected: bool,
    /// Whether a reply has been missing. From then on this run has no effect, so that a verb which
    /// takes [`Failure::Suspended`] for an error neither prints nor sends anything because of it.
    is_suspended: bool,
}

impl<'r> Session<'r> {
    pub(super) fn new(
        journal: &'r mut Journal,
        workspace: &'r Workspace,
        defaults: &'r Defaults,
    ) -> Self {
        let now = journal.started;
        let namespace = Arc::clone(&defaults.kubeconfig.current().namespace);
        Self {
            journal,
            workspace,
            defaults,
            cursor: 0,
            printed: 0,
            now,
            namespace,
            is_namespace_explicit: false,
            credentials: defaults.kubeconfig.credentials(),
            steps: Vec::new(),
            loop_start: 0,
            loops: 0,
            managed_fields: false,
            field_manager: None,
            change_cause: None,
            prints_structs: false,
            is_output_redirected: false,
            is_suspended: false,
        }
    }

    pub(super) fn into_steps(self) -> Vec<Step> {
        self.steps
    }

    /// Fails if the verb is waiting for a reply, even if it has dropped the failure that said so.
    pub(crate) fn check_suspended(&self) -> Result<(), Failure> {
        if self.is_suspended { Err(Failure::Suspended) } else { Ok(()) }
    }

    /// The time of the last reply consumed.
    #[must_use]
    pub fn now(&self) -> SimTime {
        self.now
    }

    #[must_use]
    pub(crate) fn workspace(&self) -> &'r Workspace {
        self.workspace
    }

    #[must_use]
    pub fn defaults(&self) -> &'r Defaults {
        self.defaults
    }

    /// The namespace that the command works in.
    #[must_use]
    pub fn namespace(&self) -> Arc<str> {
        Arc::clone(&self.namespace)
    }

    /// Sets the namespace that the command works in.
    pub fn set_namespace(&mut self, namespace: &str) {
        self.namespace = namespace.into();
    }

    /// Sets the namespace from `-n`.
    pub(crate) fn override_namespace(&mut self, namespace: &str) {
        self.set_namespace(namespace);
        self.is_namespace_explicit = true;
    }

    /// For `-A`, with which neither `-n` nor the context names a namespace.
    pub(crate) fn clear_namespace(&mut self) {
        self.set_namespace("");
        self.is_namespace_explicit = false;
    }

    /// Whether `-n` was given.
    pub(crate) fn is_namespace_explicit(&self) -> bool {
        self.is_namespace_explicit
    }

    pub fn set_credentials(&mut self, credentials: Credentials) {
        self.credentials = credentials;
    }

    /// Prints to standard output.
    pub fn out(&mut self, text: &str) {
        self.print(StreamName::Stdout, text);
    }

    /// Prints to standard error.
    pub fn err(&mut self, text: &str) {
        self.print(StreamName::Stderr, text);
    }

    /// Prints a line to standard output.
    pub fn line(&mut self, line: &str) {
        self.out(&format!("{line}\n"));
    }

    /// Prints a line to standard error.
    pub fn err_line(&mut self, line: &str) {
        self.err(&format!("{line}\n"));
    }

    /// Prints a warning as kubectl does.
    pub(crate) fn warn(&mut self, warning: &str) {
        self.err(&format!("Warning: {warning}\n"));
    }

    fn print(&mut self, stream: StreamName, text: &str) {
        if text.is_empty() || self.is_suspended {
            return;
        }
        // A replay prints the same pieces in the same order, so counting them tells which are new.
        self.printed += 1;
        if self.printed > self.journal.printed {
            self.journal.printed = self.printed;
            self.emit(Step::Output { stream, text: text.to_owned() });
        }
    }

    fn emit(&mut self, step: Step) {
        self.steps.push(step);
    }

    /// Emits the step on the first run only; every replay gets the same handle.
    pub(crate) fn issue(&mut self, step: impl FnOnce(u64) -> Step) -> Handle {
        if self.is_suspended {
            return Handle::NEVER;
        }
        if let Some(Entry::Issued(id)) = self.journal.entries.get(self.cursor) {
            self.cursor += 1;
            return Handle(*id);
        }

        self.journal.next_id += 1;
        let id = self.journal.next_id;
        self.journal.entries.push(Entry::Issued(id));
        self.cursor += 1;
        let step = step(id);
        self.emit(step);
        Handle(id)
    }

    /// Makes later requests ask for `managedFields`.
    pub(crate) fn show_managed_fields(&mut self) {
        self.managed_fields = true;
    }

    /// An object as it is printed, which is with its `managedFields` only if they were asked for.
    pub(crate) fn printable(&self, object: &Object) -> Value {
        if self.managed_fields {
            manifest::with_managed_fields(object)
        } else {
            manifest::value(object)
        }
    }

    /// Builds a request with the user's identity.
    #[must_use]
    pub fn request(&self, verb: Verb, kind: Kind, namespace: &str) -> Request {
        let mut request =
            Request::new(&self.credentials.user, &USER_AGENT.into(), verb, kind, namespace);
        request.options.managed_fields = self.managed_fields;
        if matches!(verb, Verb::Create | Verb::Update | Verb::Patch) {
            request.options.field_manager.clone_from(&self.field_manager);
        }
        request.bearer.clone_from(&self.credentials.bearer);
        request.impersonate.clone_from(&self.credentials.impersonate);
        request
    }

    /// Sends a request without waiting for its answer.
    pub fn send(&mut self, request: Request) -> Handle {
        let is_stream = request.verb == Verb::Watch || request.subresource.is_stream();
        let handle = self.issue(|id| Step::Request { id, request: Box::new(request) });

        // Only a request that has just gone out can have opened a stream.
        if is_stream
            && self
                .steps
                .iter()
                .any(|step| matches!(step, Step::Request { id, .. } if *id == handle.0))
        {
            self.journal.streams.insert(handle.0);
        }
        handle
    }

    pub fn timer(&mut self, after: SimDuration) -> Handle {
        self.issue(|id| Step::Timer { id, after })
    }

    /// Starts a timer if there is a timeout.
    pub(crate) fn deadline(&mut self, after: Option<SimDuration>) -> Option<Handle> {
        after.map(|after| self.timer(after))
    }

    /// Waits for the next reply to one of `handles`.
    pub fn next(&mut self, handles: &[Handle]) -> Result<(Handle, Arc<Arrival>), Failure> {
        self.check_suspended()?;

        // At the end of the journal the replay has caught up, and the next reply comes from the
        // inbox.
        if self.cursor == self.journal.entries.len() {
            let wanted = |id: u64| handles.contains(&Handle(id));
            let queued = self.journal.inbox.iter().position(|&(id, ..)| wanted(id));
            let entry = match queued.and_then(|index| self.journal.inbox.remove(index)) {
                Some((id, arrival, at)) => Entry::Received(id, arrival, at),
                // A deadline that several waits share stays expired.
                None => {
                    let Some(&id) = self.journal.expired_timers.iter().find(|id| wanted(**id))
                    else {
                        self.is_suspended = true;
                        self.journal.awaits_interrupt = handles.contains(&Handle::INTERRUPT);
                        return Err(Failure::Suspended);
                    };
                    Entry::Received(id, Arc::new(Arrival::Timer), self.now)
                }
            };
            self.journal.entries.push(entry);
        }

        match self.journal.entries.get(self.cursor) {
            Some(Entry::Received(id, arrival, at)) => {
                let taken = (Handle(*id), Arc::clone(arrival));
                self.now = *at;
                self.cursor += 1;
                Ok(taken)
            }
            _ => Err(Failure::client("kubectl lost its place in its record")),
        }
    }

    /// Returns the state stored by [`Session::save_checkpoint`], if any. Call it right before the
    /// loop.
    pub fn restore_checkpoint<S: Clone + Send + Sync + 'static>(&mut self) -> Option<S> {
        self.loop_start = self.cursor;
        let checkpoint = self.journal.checkpoints.get(&self.cursor)?;
        let state = checkpoint.state.downcast_ref::<S>().cloned()?;
        self.printed = checkpoint.printed;
        self.now = checkpoint.now;
        Some(state)
    }

    /// Replaces the journal entries since [`Session::restore_checkpoint`] with `state`, so that
    /// long watches stay cheap to replay. The handles of steps that were issued in between are lost
    /// unless `state` holds them.
    pub fn save_checkpoint<S: Clone + Send + Sync + 'static>(&mut self, state: &S) {
        if self.is_suspended {
            return;
        }

        let checkpoint =
            Checkpoint { printed: self.printed, now: self.now, state: Arc::new(state.clone()) };
        self.cursor = self.loop_start;
        self.journal.entries.truncate(self.cursor);
        self.journal.checkpoints.insert(self.cursor, checkpoint);
    }

    /// Waits for the response to a request and prints its warnings.
    pub fn outcome(&mut self, handle: Handle) -> Result<Response, Failure> {
        let (_, arrival) = self.next(&[handle])?;
        match &*arrival {
            Arrival::Outcome(Ok(response)) => {
                self.pass_on(&response.warnings);
                Ok(response.clone())
            }
            Arrival::Outcome(Err(status)) => {
                self.pass_on(&status.warnings);
                Err(Failure::from_status(status))
            }
            _ => Err(Failure::client("the server answered with something else than an outcome")),
        }
    }

    /// Prints each of the server's warnings only once in a command. Source: `rest.NewWarningWriter`.
    fn pass_on(&mut self, warnings: &[Arc<str>]) {
        for warning in warnings {
            let first = *self.journal.warned.entry(Arc::clone(warning)).or_insert(self.printed);
            if first == self.printed {
                self.warn(warning);
            }
        }
    }

    /// Sends a request and waits for its outcome.
    pub fn call(&mut self, request: Request) -> Result<Response, Failure> {
        by_key::check_path(&request)?;
        let handle = self.send(request);
        self.outcome(handle)
    }

    pub(crate) fn credentials(&self) -> Credentials {
        let Request { user, bearer, impersonate, .. } =
            self.request(Verb::Get, Kind::Namespace, "");
        Credentials { user, bearer, impersonate }
    }

    /// The body at a path that is no resource, such as `/readyz`.
    pub(crate) fn document(&mut self, uri: &str) -> Result<String, Failure> {
        let credentials = self.credentials();
        let handle = self.issue(|id| Step::Document { id, uri: uri.to_owned(), credentials });
        let Arrival::Document(body) = &*self.next(&[handle])?.1 else {
            unreachable!("a document was asked for")
        };
        body.clone()
    }

    pub(crate) fn sleep(&mut self, duration: SimDuration) -> Result<(), Failure> {
        let timer = self.timer(duration);
        self.next(&[timer]).map(|_| ())
    }

    pub(crate) fn save_kubeconfig(&mut self, kubeconfig: Kubeconfig) {
        self.issue(|_| Step::Kubeconfig(Arc::new(kubeconfig)));
    }

    pub fn get(&mut self, key: &ObjectKey) -> Result<Object, Failure> {
        into_object(self.call(self.request_for(Verb::Get, key))?)
    }

    pub fn list(
        &mut self,
        kind: Kind,
        namespace: &str,
        labels: &str,
        fields: &str,
    ) -> Result<List, Failure> {
        let mut request = self.request(Verb::List, kind, namespace);
        request.options.label_selector = (!labels.is_empty()).then(|| labels.into());
        request.options.field_selector = (!fields.is_empty()).then(|| fields.into());
        match self.call(request)?.payload {
            Payload::List(list) => Ok(list),
            _ => Err(Failure::client("the server answered a list with something else")),
        }
    }

    /// Opens a watch from `revision`. With `None`, the watch starts with the existing objects.
    pub(crate) fn watch(
        &mut self,
        kind: Kind,
        namespace: &str,
        [labels, fields]: [&str; 2],
        revision: Option<u64>,
    ) -> Result<Handle, Failure> {
        let mut request = self.request(Verb::Watch, kind, namespace);
        request.options.label_selector = (!labels.is_empty()).then(|| labels.into());
        request.options.field_selector = (!fields.is_empty()).then(|| fields.into());
        request.options.resource_version = revision;

        let handle = self.send(request);
        self.outcome(handle)?;
        Ok(handle)
    }

    /// Closes a watch or stream.
    pub fn cancel(&mut self, handle: Handle) {
        if !self.is_suspended && self.journal.streams.remove(&handle.0) {
            self.emit(Step::Cancel { id: handle.0 });
        }
    }

    /// Sends `body` to an object.
    pub fn write(
        &mut self,
        verb: Verb,
        key: &ObjectKey,
        body: Body,
        is_dry_run: bool,
    ) -> Result<Response, Failure> {
        let mut request = self.request_for(verb, key).body(body);
        request.options.dry_run = is_dry_run;
        self.call(request)
    }
}

pub(crate) fn into_object(response: Response) -> Result<Object, Failure> {
    match response.payload {
        Payload::Object(object) => Ok(object),
        _ => Err(Failure::client("the server answered with something else than an object")),
    }
}
