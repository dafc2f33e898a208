//! The path of one request through the network, as a map and hop by hop. Nothing is sent.

use podlab_explain::diagnosis::Subject;
use podlab_model::core::Service;
use podlab_model::{Kind, Meta, ObjectKey, Pod, Resource};
use podlab_session::TraceSource;

use crate::command::Command;
use crate::context::Context;
use crate::screen::Screen;
use crate::screen_name::ScreenName;
use crate::view_name::{Topic, View};

/// The path of a request that is not really sent.
#[derive(Default)]
pub struct RouteScreen {
    /// The sender; `None` takes the first running Pod.
    pub from: Option<TraceSource>,
    /// `NAME:PORT`; `None` takes the first Service.
    pub to: Option<String>,
    pub top: usize,
}

impl RouteScreen {
    /// From a Pod or a node, or to a Service.
    pub(super) fn of(context: &Context<'_>, key: &ObjectKey) -> Option<Self> {
        let from = match key.kind {
            Kind::Node => TraceSource::Node((&*key.name).into()),
            Kind::Pod => TraceSource::Pod((&*key.namespace).into(), (&*key.name).into()),
            Kind::Service => return Some(Self::of_service(context, key)),
            _ => return None,
        };
        Some(Self { from: Some(from), ..Self::default() })
    }

    fn of_service(context: &Context<'_>, key: &ObjectKey) -> Self {
        let from = Self::default().sender(context);
        let services = context.objects(Kind::Service).iter().filter_map(Service::of);
        let found = services.into_iter().find(|service| {
            service.metadata.name() == &*key.name && service.metadata.namespace() == &*key.namespace
        });
        Self { to: found.map(|service| target(service, &from)), ..Self::default() }
    }

    fn senders(context: &Context<'_>) -> Vec<TraceSource> {
        let pods = context.objects(Kind::Pod).iter().filter_map(Pod::of);
        let running = pods.filter(|pod| pod.status.expanded().phase.as_deref() == Some("Running"));
        let of_learner = running.filter(|pod| pod.metadata.namespace() != "kube-system");
        let pods = of_learner.map(|pod| {
            TraceSource::Pod(pod.metadata.namespace().into(), pod.metadata.name().into())
        });
        let nodes =
            context.objects(Kind::Node).iter().map(|node| TraceSource::Node(node.name().into()));
        pods.chain(nodes).chain([TraceSource::Outside]).collect()
    }

    pub fn sender(&self, context: &Context<'_>) -> TraceSource {
        self.from
            .clone()
            .or_else(|| Self::senders(context).into_iter().next())
            .unwrap_or(TraceSource::Outside)
    }

    pub fn target(&self, context: &Context<'_>) -> String {
        let services = context.objects(Kind::Service).iter().filter_map(Service::of);
        let mut own = services.filter(|service| {
            service.metadata.name() != "kubernetes" && service.metadata.namespace() != "kube-system"
        });
        self.to
            .clone()
            .or_else(|| own.next().map(|service| target(service, &self.sender(context))))
            .unwrap_or_else(|| "kubernetes:443".into())
    }
}

/// `web:80` for a sender in the same namespace, `web.shop:80` for others.
pub fn target(service: &Service, from: &TraceSource) -> String {
    let port = service
        .spec
        .as_ref()
        .and_then(|spec| spec.ports.as_ref()?.first().map(|port| port.port))
        .unwrap_or(80);
    let namespace = service.metadata.namespace();
    let name = service.metadata.name();
    match from {
        TraceSource::Pod(own, _) if **own == *namespace => format!("{name}:{port}"),
        _ => format!("{name}.{namespace}:{port}"),
    }
}

impl Screen for RouteScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Route
    }

    fn title(&self, context: &Context<'_>) -> String {
        context.text("view-route")
    }

    fn update(&mut self, command: &Command, context: &Context<'_>) -> Vec<Command> {
        vec![match command {
            Command::Filter | Command::Enter => Command::OpenFilter(self.target(context)),
            Command::Cycle => {
                let senders = Self::senders(context);
                let here =
                    senders.iter().position(|sender| *sender == self.sender(context)).unwrap_or(0);
                self.from = senders.get((here + 1) % senders.len().max(1)).cloned();
                Command::Handled
            }
            Command::Why => Command::Explain(Subject::Request {
                from: self.sender(context),
                url: self.target(context),
            }),
            Command::Route => Command::View(View::Page(Topic::Services)),
            _ => return Vec::new(),
        }]
    }

    fn scroll_to(&mut self, top: usize) {
        self.top = top;
    }

    fn receive_text(&mut self, word: &str) {
        if !word.trim().is_empty() {
            self.to = Some(word.trim().to_owned());
            self.top = 0;
        }
    }
}
