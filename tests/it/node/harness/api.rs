//! A minimal fake API server for a kubelet.

use std::sync::Arc;

use podlab_client::{
    Body, CallId, Incoming, List, Outcome, Payload, Reason, Request, Response, Status, Subresource,
    Verb, WatchEventKind,
};
use podlab_engine::CauseId;
use podlab_model::core::{ContainerStatus, Event, NodeSpec};
use podlab_model::{Object, ObjectKey, Pod};

use super::{ROUND_TRIP, Scheduled, World};

impl World {
    pub(super) fn respond(&mut self, cause: CauseId, call_id: CallId, request: &Request) {
        let outcome = if self.is_api_up {
            self.serve(call_id, request)
        } else {
            Err(Box::new(Status::no_connection("connection refused")))
        };
        self.schedule(
            self.now + ROUND_TRIP,
            cause,
            Incoming::Response { ticket: call_id, outcome },
        );
    }

    fn serve(&mut self, call_id: CallId, request: &Request) -> Outcome {
        let key = request.key();
        let matches = |object: &Object| {
            let name = request
                .options
                .field_selector
                .as_deref()
                .and_then(|it| it.strip_prefix("metadata.name="));
            object.kind() == request.kind
                && (request.namespace.is_empty() || object.namespace() == &*request.namespace)
                && name.is_none_or(|name| object.name() == name)
        };
        match (request.verb, &request.body) {
            (Verb::List, _) => {
                let items =
                    self.objects.values().filter(|object| matches(object)).cloned().collect();
                Ok(Payload::List(List { items, revision: self.revision, ..List::default() }).into())
            }
            (Verb::Watch, _) => {
                let watch = (
                    request.kind,
                    Arc::clone(&request.namespace),
                    request.options.field_selector.clone(),
                );
                self.watches.insert(call_id, watch);
                Ok(Payload::Watching.into())
            }
            (Verb::Create, Body::Object(object)) => Ok(self.create(object.clone())),
            (Verb::Get, _) => match self.objects.get(&key) {
                Some(object) => Ok(Payload::Object(object.clone()).into()),
                None => Err(Box::new(Status::not_found(request.kind, &request.name))),
            },
            (Verb::Update, Body::Object(object)) => Ok(self.store(object.clone())),
            (Verb::Patch, Body::StatusOf(object)) if request.subresource == Subresource::Status => {
                let Some(known) = self.objects.get(&key) else {
                    return Err(Box::new(Status::not_found(request.kind, &request.name)));
                };
                // A status update changes only the status.
                if let (Object::Node(node), Object::Node(known)) = (object, known) {
                    let mut reported = Arc::clone(known);
                    Arc::make_mut(&mut reported).status.clone_from(&node.status);
                    return Ok(self.store(Object::Node(reported)));
                }
                let (Some(pod), Some(known)) = (object.get::<Pod>(), known.get::<Pod>()) else {
                    return Ok(self.store(object.clone()));
                };
                let mut reported = Pod::clone(known);
                reported.status = Arc::clone(&pod.status);
                self.log_status(&reported);
                Ok(self.store(reported.into()))
            }
            (Verb::Delete, _) => {
                self.remove(&key);
                Ok(Payload::Status(Status::new(200, Reason::Unknown, "")).into())
            }
            _ => Ok(Payload::Status(Status::new(200, Reason::Unknown, "")).into()),
        }
    }

    fn create(&mut self, mut object: Object) -> Response {
        if let Some(event) = object.get::<Event>() {
            let text = |text: &Option<String>| text.clone().unwrap_or_default();
            let at = self.now.as_micros() / 1000;
            let line =
                format!("{} {} {}", text(&event.type_), text(&event.reason), text(&event.message));
            self.timeline.push(format!("{}.{:03} {line}", at / 1000, at % 1000));
            return Payload::Object(object).into();
        }
        if let Object::Node(node) = &mut object {
            Arc::make_mut(node).spec =
                Some(NodeSpec { pod_cidr: Some("10.244.1.0/24".into()), ..NodeSpec::default() });
        }
        if object.meta().uid.is_none() {
            object.meta_mut().uid = Some(format!("uid-of-{}", object.name()));
        }
        self.store(object)
    }

    pub(super) fn store(&mut self, mut object: Object) -> Response {
        self.revision += 1;
        object.meta_mut().resource_version = Some(self.revision.to_string());
        let kind = match self.objects.insert(object.key(), object.clone()) {
            Some(_) => WatchEventKind::Modified,
            None => WatchEventKind::Added,
        };
        self.agenda
            .push(self.now + ROUND_TRIP, Scheduled::ObjectChanged(Some(object.clone()), kind));
        Payload::Object(object).into()
    }

    pub(super) fn remove(&mut self, key: &ObjectKey) {
        if let Some(object) = self.objects.remove(key) {
            self.log_line(&format!("removed {}", key.path()));
            self.agenda.push(
                self.now + ROUND_TRIP,
                Scheduled::ObjectChanged(Some(object), WatchEventKind::Deleted),
            );
        }
    }

    /// Logs a line such as `status Running app+Running#0`: `+` or `-` is readiness, `#` the restart
    /// count.
    fn log_status(&mut self, pod: &Pod) {
        let state = |status: &ContainerStatus| {
            let state = status.state.clone().unwrap_or_default();
            let word = match (state.waiting, state.running, state.terminated) {
                (Some(waiting), ..) => waiting.reason.unwrap_or_default(),
                (_, Some(_), _) => "Running".to_owned(),
                (.., Some(ended)) => {
                    format!("{}({})", ended.reason.unwrap_or_default(), ended.exit_code)
                }
                _ => String::new(),
            };
            let ready = if status.ready { "+" } else { "-" };
            format!("{}{ready}{word}#{}", status.name, status.restart_count)
        };
        let all = pod
            .status
            .expanded()
            .init_container_statuses
            .iter()
            .chain(&pod.status.expanded().container_statuses)
            .flatten();
        let states: Vec<_> = all.map(state).collect();
        self.log_line(&format!("status {} {}", pod.phase(), states.join(" ")));
    }
}
