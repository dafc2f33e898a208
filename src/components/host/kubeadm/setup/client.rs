//! kubeadm as a client of the API: its kubeconfigs, requests and retries.

use std::sync::Arc;

use serde_json::{Value, json};

use podlab_apiserver::{Body, Outcome, Payload, Reason, Request, Status, Verb};
use podlab_engine::SimDuration;
use podlab_kubectl::connection::{Destination, ToServer};
use podlab_kubectl::kubeconfig::{FileError, Host, Kubeconfig, Overrides, Server};
use podlab_machine::fs::{Directory, path};
use podlab_model::{Kind, yaml};

use super::objects::SYSTEM;
use super::workflow::{Attempt, Failure, Retry, Step, Workflow};
use crate::pki;
use crate::pki::kubeconfig::{CLUSTER_NAME, Target};
use crate::run::Sent;

/// Source: `ToClientSet` in `util/kubeconfig/kubeconfig.go`.
const REQUEST_TIMEOUT: SimDuration = SimDuration::from_secs(10);

/// A request, and what to do with its answer.
#[derive(Clone)]
pub(super) struct Question {
    request: Request,
    /// What kubeadm puts before an error.
    context: String,
    then: Handler,
}

pub(super) type Handler = fn(&mut Workflow<'_>, &Question, Answer) -> Attempt;
/// An object, or the items of a list, as JSON.
pub(super) type Answer = Result<Value, ApiError>;

#[derive(Clone, Debug)]
pub(super) struct ApiError {
    pub(super) reason: Reason,
    /// With the context of the question.
    pub(super) message: String,
}

impl Question {
    pub(super) fn name(&self) -> &str {
        &self.request.name
    }

    pub(super) fn context(&self) -> &str {
        &self.context
    }
}

/// A request that gets its credentials when it is sent.
pub(super) fn request(verb: Verb, kind: Kind, namespace: &str, name: &str) -> Request {
    Request::new(&Arc::default(), &"kubeadm".into(), verb, kind, namespace).named(name)
}

/// Lists the objects in `kube-system` that have these labels.
pub(super) fn selection(kind: Kind, labels: &str) -> Request {
    let mut request = request(Verb::List, kind, SYSTEM, "");
    request.options.label_selector = Some(labels.into());
    request
}

/// The items of the answer to a list.
pub(super) fn items(list: &Value) -> &[Value] {
    list.as_array().map_or(&[], Vec::as_slice)
}

pub(super) fn creation(object: Value) -> Request {
    let text = |pointer| object.pointer(pointer).and_then(Value::as_str).unwrap_or_default();
    let kind = Kind::from_gvk(text("/apiVersion"), text("/kind"));
    let kind = kind.expect("kubeadm creates only built-in kinds");
    request(Verb::Create, kind, text("/metadata/namespace"), text("/metadata/name"))
        .body(Body::Manifest(object))
}

/// A kubeconfig without a client certificate. Without an authority it trusts any server.
pub(super) fn kubeconfig(server: &str, authority: Option<&str>, token: Option<&str>) -> String {
    let credentials = token.map_or(json!({}), |token| json!({"token": token}));
    let target = Target { name: CLUSTER_NAME, server, authority };
    target.with_credentials("tls-bootstrap-token-user", &credentials)
}

impl Workflow<'_> {
    /// Sends the following requests as a file of the machine says.
    pub(super) fn connect_by_file(&mut self, file: &str) -> Result<Server, String> {
        let file = path::absolute(&self.run.launch.folder, file);
        let text = self.node().read_file(&file).ok_or_else(|| {
            format!("failed to load admin kubeconfig: open {file}: no such file or directory")
        })?;
        self.connect(&file, &text)
    }

    /// Changes the part of a kubeconfig that its current context names. `what` is `cluster` or
    /// `user`.
    pub(super) fn edit_kubeconfig(
        &mut self,
        file: &str,
        what: &str,
        edit: impl FnOnce(&mut Value),
    ) -> Result<(), String> {
        let mut document = pki::kubeconfig::load(self.node(), file)?;
        let before = document.clone();
        edit(
            pki::kubeconfig::current(&mut document, what)
                .map_err(|why| format!("the file {file:?} is not a valid kubeconfig: {why}"))?,
        );

        if document != before {
            self.write_file(file, &yaml::write(&document));
        }
        Ok(())
    }

    /// Sends the following requests as a kubeconfig says, which has this name and text.
    pub(super) fn connect(&mut self, file: &str, text: &str) -> Result<Server, String> {
        let mut files = Files { root: self.node().machine.host_files(), file, text };
        let overrides = Overrides { kubeconfig: file.to_owned(), ..Overrides::default() };
        let loaded = Kubeconfig::load(&mut files, &overrides);
        let client = loaded.client().expect("it was loaded for a client").map_err(|error| {
            format!("failed to create API client configuration from kubeconfig: {error}")
        })?;

        let server = Server { timeout: Some(REQUEST_TIMEOUT), ..client.server.clone() };
        self.run.server = server.url.text.trim_end_matches('/').to_owned();
        self.run.credentials = client.credentials.clone();

        let destination =
            Destination { address: server.url.host.parse().ok(), server: server.clone() };
        let message = ToServer::Destination(Ok(Arc::new(destination)));
        self.sent.push(Sent::ToApi(message));
        Ok(server)
    }

    pub(super) fn then_ask(&mut self, request: Request, context: &str, then: Handler) {
        self.then(Step::Ask(Box::new(Question { request, context: context.to_owned(), then })));
    }

    /// Creates an object, or replaces the one of that name.
    pub(super) fn then_put(&mut self, object: Value, context: &str) {
        let request = creation(object);
        let context = format!("{context}: unable to create *v1.{}", request.kind);
        self.then_ask(request, &context, replace_if_present);
    }

    pub(super) fn send_request(&mut self, question: &Question) {
        let mut request = Box::new(question.request.clone());
        request.user = Arc::clone(&self.run.credentials.user);
        request.bearer.clone_from(&self.run.credentials.bearer);

        self.run.requests += 1;
        let message = ToServer::Request { id: self.run.requests, request };
        self.sent.push(Sent::ToApi(message));
    }

    pub(super) fn on_response(&mut self, question: &Question, outcome: Outcome) -> Attempt {
        // Nothing more is expected under this number.
        self.run.requests += 1;

        let answer = match outcome.map(|response| response.payload) {
            Ok(Payload::Object(object)) => Ok(object.to_value()),
            Ok(Payload::List(list)) => Ok(list.items.iter().map(|item| item.to_value()).collect()),
            Ok(_) => Ok(Value::Null),
            Err(status) => Err(ApiError {
                reason: status.reason,
                message: format!("{}: {}", question.context, self.describe(question, &status)),
            }),
        };
        (question.then)(self, question, answer)
    }

    /// Go's client names the request that has got no response.
    fn describe(&self, question: &Question, status: &Status) -> String {
        if !status.is(Reason::NoConnection) {
            return status.message.clone();
        }

        let Request { verb, kind, namespace, name, .. } = &question.request;
        let version = kind.api_version();
        let mut url = format!("{}/api", self.run.server);
        url += &format!("{}/{version}", if version.contains('/') { "s" } else { "" });
        if !namespace.is_empty() {
            url += &format!("/namespaces/{namespace}");
        }
        url += &format!("/{}", kind.plural());
        if !name.is_empty() && *verb != Verb::Create {
            url += &format!("/{name}");
        }

        let method = match verb {
            Verb::Create => "Post",
            Verb::Update => "Put",
            Verb::Patch => "Patch",
            Verb::Delete => "Delete",
            _ => "Get",
        };
        format!("{method} \"{url}?timeout={REQUEST_TIMEOUT}\": {}", status.message)
    }

    /// kubeadm tries most requests again, whatever the error.
    pub(super) fn retry(&self, error: ApiError) -> Failure {
        Retry::new(error.message, self.run.configuration.timeout("kubernetesAPICall")).into()
    }
}

/// A handler for a request that only has to succeed in the end.
pub(super) fn insist(workflow: &mut Workflow<'_>, _: &Question, answer: Answer) -> Attempt {
    answer.map(drop).map_err(|error| workflow.retry(error))
}

/// A handler for the creation of an object that may exist.
pub(super) fn keep_if_present(
    workflow: &mut Workflow<'_>,
    question: &Question,
    answer: Answer,
) -> Attempt {
    match answer {
        Err(error) if error.reason == Reason::AlreadyExists => Ok(()),
        other => insist(workflow, question, other),
    }
}

fn replace_if_present(workflow: &mut Workflow<'_>, question: &Question, answer: Answer) -> Attempt {
    // A Service that exists is refused for its address first. Source: `createDNSService`.
    let is_present = |error: &ApiError| {
        error.reason == Reason::AlreadyExists
            || error.reason == Reason::Invalid && question.request.kind == Kind::Service
    };

    match answer {
        // Unlike the other objects, the Service is tried only once.
        Err(error) if !is_present(&error) && question.request.kind == Kind::Service => {
            Err(error.message.into())
        }
        Err(error) if is_present(&error) => {
            let update = Request { verb: Verb::Update, ..question.request.clone() };
            let context = question.context.replace("to create *v1.", "to update *v1.");
            workflow.then_ask(update, &context, insist);
            Ok(())
        }
        other => insist(workflow, question, other),
    }
}

/// A kubeconfig, and the machine with the files that it names.
struct Files<'a> {
    root: &'a Directory,
    file: &'a str,
    text: &'a str,
}

impl Host for Files<'_> {
    fn folder(&self) -> String {
        "/".to_owned()
    }

    fn variable(&self, _: &str) -> Option<String> {
        None
    }

    fn read(&mut self, path: &str) -> Result<Arc<Vec<u8>>, FileError> {
        let text =
            if path == self.file { Some(self.text.to_owned()) } else { self.root.text(path) };
        text.map(|text| Arc::new(text.into_bytes())).ok_or(FileError::NotFound)
    }

    fn check_writable(&mut self, _: &str) -> Result<(), FileError> {
        Ok(())
    }
}
