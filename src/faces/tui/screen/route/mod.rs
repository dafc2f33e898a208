//! The path of one request through the network, as a map and hop by hop. Nothing is sent.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::Line;

use podlab_app::action::{Action, View};
use podlab_app::screen_name::ScreenName;
use podlab_app::symbols::Meaning;
use podlab_explain::diagnosis::Subject;
use podlab_model::core::Service;
use podlab_model::{Kind, Meta, ObjectKey, Pod, Resource};
use podlab_session::{RequestTrace, TraceSource, TraceTarget};

use super::Screen;
use super::filter::Filter;
use crate::hit::HitAreas;
use crate::screen::ui_command::UiCommand;
use crate::screen::why::WhyScreen;
use crate::screen_context::ScreenContext;
use crate::widget::{pane, scroll, text};

mod map;

/// The path of a request that is not really sent.
#[derive(Default)]
pub(crate) struct RouteScreen {
    /// The sender; `None` takes the first running Pod.
    from: Option<TraceSource>,
    /// `NAME:PORT`; `None` takes the first Service.
    to: Option<String>,
    top: usize,
}

impl RouteScreen {
    #[must_use]
    pub(crate) fn from_object(key: &ObjectKey) -> Self {
        let from = match key.kind {
            Kind::Node => TraceSource::Node((&*key.name).into()),
            _ => TraceSource::Pod((&*key.namespace).into(), (&*key.name).into()),
        };
        Self { from: Some(from), ..Self::default() }
    }

    #[must_use]
    pub(crate) fn of_service(context: &ScreenContext<'_>, key: &ObjectKey) -> Self {
        let from = Self::default().sender(context);
        let services = context.objects(Kind::Service).iter().filter_map(Service::of);
        let found = services.into_iter().find(|service| {
            service.metadata.name() == &*key.name && service.metadata.namespace() == &*key.namespace
        });
        Self { to: found.map(|service| target(service, &from)), ..Self::default() }
    }

    /// All possible senders: running Pods, nodes, and outside the cluster.
    fn senders(context: &ScreenContext<'_>) -> Vec<TraceSource> {
        let pods = context.objects(Kind::Pod).iter().filter_map(Pod::of);
        let running = pods.filter(|pod| pod.status.expanded().phase.as_deref() == Some("Running"));
        // The Pods of the system would only be in the way when tab goes through the senders.
        let of_learner = running.filter(|pod| pod.metadata.namespace() != "kube-system");
        let pods = of_learner.map(|pod| {
            TraceSource::Pod(pod.metadata.namespace().into(), pod.metadata.name().into())
        });
        let nodes =
            context.objects(Kind::Node).iter().map(|node| TraceSource::Node(node.name().into()));
        pods.chain(nodes).chain([TraceSource::Outside]).collect()
    }

    fn sender(&self, context: &ScreenContext<'_>) -> TraceSource {
        self.from
            .clone()
            .or_else(|| Self::senders(context).into_iter().next())
            .unwrap_or(TraceSource::Outside)
    }

    fn target(&self, context: &ScreenContext<'_>) -> String {
        let services = context.objects(Kind::Service).iter().filter_map(Service::of);
        let mut own = services.filter(|service| {
            service.metadata.name() != "kubernetes" && service.metadata.namespace() != "kube-system"
        });
        self.to
            .clone()
            .or_else(|| own.next().map(|service| target(service, &self.sender(context))))
            .unwrap_or_else(|| "kubernetes:443".into())
    }

    fn trace(&self, context: &ScreenContext<'_>) -> Result<RequestTrace, String> {
        let target = self.target(context);
        let target = TraceTarget::parse(&target).ok_or_else(|| context.text("route-bad-target"))?;
        let Some(cluster) = context.cluster() else { return Err(String::new()) };
        cluster.trace_url(&self.sender(context), &target)
    }
}

/// `web:80` for a sender in the same namespace, `web.shop:80` for others.
fn target(service: &Service, from: &TraceSource) -> String {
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

fn shown(source: &TraceSource) -> String {
    match source {
        TraceSource::Pod(_, name) => format!("pod/{name}"),
        TraceSource::Node(name) => format!("node/{name}"),
        TraceSource::Outside => "outside".to_owned(),
    }
}

fn hops(context: &ScreenContext<'_>, trace: &RequestTrace, columns: usize) -> Vec<Line<'static>> {
    const HOP: usize = 9;
    const PLACE: usize = 20;
    let ellipsis = context.theme.ellipsis();

    let mut lines = Vec::new();
    for (index, hop) in trace.hops.iter().enumerate() {
        let is_end = index + 1 == trace.hops.len() && !trace.arrives;
        let style = context.style(if is_end { Meaning::Bad } else { Meaning::Text });
        let rows = text::wrap(&hop.what, columns.saturating_sub(HOP + PLACE + 2).max(20));
        for (number, row) in rows.into_iter().enumerate() {
            let (first, place) = if number == 0 {
                (hop.hop, text::squeeze(&hop.place, PLACE, ellipsis))
            } else {
                ("", String::new())
            };
            lines.push(text::spans(vec![
                (text::fit(first, HOP, ""), context.style(Meaning::Accent)),
                (text::fit(&place, PLACE + 1, ""), context.style(Meaning::Muted)),
                (row, style),
            ]));
        }
    }

    let meaning = if trace.arrives { Meaning::Good } else { Meaning::Bad };
    lines.push(Line::default());
    let end = format!("{} {}", context.theme.symbol(meaning), trace.end);
    lines.extend(
        text::wrap(&end, columns.max(20)).into_iter().map(|row| context.line(row, meaning)),
    );
    lines
}

impl Screen for RouteScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Route
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text("view-route")
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        match action {
            Action::Filter | Action::Enter => {
                return vec![UiCommand::Open(Box::new(Filter::new(&self.target(context))))];
            }
            Action::Cycle => {
                let senders = Self::senders(context);
                let here =
                    senders.iter().position(|sender| *sender == self.sender(context)).unwrap_or(0);
                self.from = senders.get((here + 1) % senders.len().max(1)).cloned();
                return vec![UiCommand::Handled];
            }
            Action::Why => {
                let request =
                    Subject::Request { from: self.sender(context), url: self.target(context) };
                return WhyScreen::open(request);
            }
            Action::Route => return vec![UiCommand::View(View::Services)],
            _ => {}
        }

        let count = self
            .trace(context)
            .map_or(1, |trace| hops(context, &trace, usize::from(context.body.width)).len());
        match scroll::scrolled(self.top, action, count, usize::from(context.body.height) / 2) {
            Some(top) => {
                self.top = top;
                vec![UiCommand::Handled]
            }
            None => Vec::new(),
        }
    }

    fn receive_text(&mut self, word: &str) {
        if !word.trim().is_empty() {
            self.to = Some(word.trim().to_owned());
            self.top = 0;
        }
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        _: &mut HitAreas,
    ) {
        let from = shown(&self.sender(context));
        let caption = format!("{from} {} {}", context.theme.pick("→", "->"), self.target(context));
        let inside = pane::section(buffer, area, context.theme, &caption, pane::Focus::Here);
        let inside = Rect { x: inside.x + 1, width: inside.width.saturating_sub(2), ..inside };

        let trace = match self.trace(context) {
            Ok(trace) => trace,
            Err(why) => {
                return text::put_at(buffer, inside, (0, 1), &why, context.style(Meaning::Bad));
            }
        };

        let height = map::draw(context, &trace, inside, buffer);
        let below =
            Rect { y: inside.y + height, height: inside.height.saturating_sub(height), ..inside };
        let lines = hops(context, &trace, usize::from(below.width));
        scroll::draw_lines(buffer, below, context.theme, self.top, &lines);
    }
}
