//! Services: selector, backends and their ports, and why requests do not arrive.

use podlab_explain::{Backend, PortState, ServiceBackends, service_backends};
use podlab_model::core::Service;
use podlab_model::{Kind, Meta, ObjectKey, Resource};

use crate::command::Command;
use crate::context::Context;
use crate::remark::Field;
use crate::screen::{Screen, objects, scroll};
use crate::screen_name::ScreenName;
use crate::symbols::Meaning;
use crate::view_name::View;
use crate::web::board::Board;
use crate::web::content::Content;

const CAPTIONS: [&str; 5] = ["NAME", "TYPE", "ADDRESS", "PODS", "PORTS"];

#[derive(Default)]
pub struct ServicesScreen {
    pub selected: Option<ObjectKey>,
}

impl ServicesScreen {
    pub fn of(service: ObjectKey) -> Self {
        Self { selected: Some(service) }
    }

    pub(super) fn object(&self, context: &Context<'_>) -> Option<ObjectKey> {
        let keys = Vec::from_iter(services(context).into_iter().map(|service| key(service)));
        keys.get(self.cursor(&keys)).cloned()
    }

    fn cursor(&self, keys: &[ObjectKey]) -> usize {
        let selected =
            self.selected.as_ref().and_then(|selected| keys.iter().position(|key| key == selected));
        let own = keys
            .iter()
            .position(|key| &*key.namespace != "kube-system" && &*key.name != "kubernetes");
        selected.or(own).unwrap_or(0)
    }
}

fn services<'a>(context: &Context<'a>) -> Vec<&'a std::sync::Arc<Service>> {
    context.objects(Kind::Service).iter().filter_map(Service::of).collect()
}

fn key(service: &Service) -> ObjectKey {
    ObjectKey::new(Kind::Service, service.metadata.namespace(), service.metadata.name())
}

impl Screen for ServicesScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Services
    }

    fn title(&self, context: &Context<'_>) -> String {
        context.text("view-services")
    }

    fn update(&mut self, command: &Command, context: &Context<'_>) -> Vec<Command> {
        let keys: Vec<ObjectKey> =
            services(context).into_iter().map(|service| key(service)).collect();
        let cursor = self.cursor(&keys);
        if let Some(cursor) = scroll::moved(cursor, command, keys.len(), context.rows / 2) {
            self.selected = keys.get(cursor).cloned();
            return vec![Command::Handled];
        }

        let selected = keys.get(cursor);
        match (command, selected) {
            (Command::Cycle, _) => vec![Command::View(View::Dns)],
            (_, Some(key)) => objects::commands(command, key),
            (_, None) => Vec::new(),
        }
    }

    fn view(&self, context: &Context<'_>) -> Option<Content> {
        let (cluster, services) = (context.cluster()?, services(context));
        let backends_of =
            |service: &Service| service_backends(cluster, service, context.objects(Kind::Pod));
        let cursor = self.cursor(&Vec::from_iter(services.iter().map(|service| key(service))));

        let mut board = Board::default();
        board.choices(CAPTIONS.map(str::to_owned).into(), &services, cursor, |service| {
            row(service, &backends_of(service))
        });
        if let Some(service) = services.get(cursor) {
            board.heading(key(service).namespaced_name());
            add_backends(context, &backends_of(service), &mut board);
        }
        board.into()
    }
}

fn row(service: &Service, backends: &ServiceBackends) -> Vec<Field> {
    let ready = backends.pods.iter().filter(|backend| backend.is_healthy()).count();
    let pods = match backends.is_healthy() {
        _ if backends.selector.is_empty() => Field::muted("-"),
        true => Field::marked(format!("{ready}/{}", backends.pods.len()), Meaning::Good),
        false => Field::marked(format!("{ready}/{}", backends.pods.len()), Meaning::Bad),
    };

    let spec = service.spec.clone().unwrap_or_default();
    vec![
        Field::plain(key(service).namespaced_name()),
        Field::muted(spec.type_.unwrap_or_default()),
        Field::plain(spec.cluster_ip.or(spec.external_name).unwrap_or_default()),
        pods,
        Field::muted(backends.ports.join(", ")),
    ]
}

fn add_backends(context: &Context<'_>, backends: &ServiceBackends, board: &mut Board) {
    let labels = backends.selector.iter().map(|(key, value)| format!("{key}={value}"));
    let selector = match backends.selector.is_empty() {
        true => context.text("services-no-selector"),
        false => Vec::from_iter(labels).join(","),
    };
    board.list([
        vec![
            Field::muted(context.text("services-selector")),
            Field::new(&selector, Meaning::Accent),
        ],
        vec![Field::muted(context.text("services-ports")), Field::plain(backends.ports.join(", "))],
    ]);

    board.list(backends.pods.iter().map(|backend| backend_row(context, backend)));
    if backends.pods.is_empty() && !backends.selector.is_empty() {
        let text = context.sentence("services-nobody", &[("selector", &selector)]);
        board.facts([Field::marked(text, Meaning::Bad)]);
    }
    if let Some((pod, label)) = &backends.nearest {
        let text = context.sentence("services-nearest", &[("pod", &pod.name), ("label", label)]);
        board.facts([Field::new(text, Meaning::Warning)]);
    }
}

fn backend_row(context: &Context<'_>, backend: &Backend) -> Vec<Field> {
    let mut states =
        Vec::from_iter((!backend.is_ready).then(|| context.text("services-not-ready")));
    states.extend(backend.ports.iter().map(|port| port_text(context, port)));

    let meaning = if backend.is_healthy() { Meaning::Good } else { Meaning::Bad };
    vec![
        Field::marked(&*backend.pod.name, meaning),
        Field::muted(&*backend.ip),
        Field::new(states.join(", "), if backend.is_healthy() { Meaning::Muted } else { meaning }),
    ]
}

fn port_text(context: &Context<'_>, state: &PortState) -> String {
    let say = |id, port: &str, open: &str| context.sentence(id, &[("port", port), ("open", open)]);
    match state {
        PortState::Listening(port) => say("services-listens", &port.to_string(), ""),
        PortState::LoopbackOnly(port) => say("services-only-inside", &port.to_string(), ""),
        PortState::UnknownPortName(name) => say("services-unnamed", name, ""),
        PortState::NotListening(port, open) if open.is_empty() => {
            say("services-silent", &port.to_string(), "")
        }
        PortState::NotListening(port, open) => {
            let open = Vec::from_iter(open.iter().map(u16::to_string)).join(", ");
            say("services-other-port", &port.to_string(), &open)
        }
    }
}
