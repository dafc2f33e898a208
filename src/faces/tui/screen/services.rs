//! Services: selector, backends and their ports, and why requests do not arrive.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::Line;

use podlab_app::action::{Action, View};
use podlab_app::screen_name::ScreenName;
use podlab_app::symbols::Meaning;
use podlab_explain::{Backend, PortState, ServiceBackends, service_backends};
use podlab_model::core::Service;
use podlab_model::{Kind, Meta, ObjectKey, Resource};

use super::route::RouteScreen;
use super::ui_command::UiCommand;
use super::{Screen, object_actions};
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::widget::grid::{Cell, Grid};
use crate::widget::{pane, scroll, text};

#[derive(Default)]
pub(crate) struct ServicesScreen {
    selected: Option<ObjectKey>,
}

impl ServicesScreen {
    #[must_use]
    pub(crate) fn of(service: ObjectKey) -> Self {
        Self { selected: Some(service) }
    }

    fn cursor(&self, keys: &[ObjectKey]) -> usize {
        let selected =
            self.selected.as_ref().and_then(|selected| keys.iter().position(|key| key == selected));
        // Initially the first Service of the learner is selected.
        let own = keys
            .iter()
            .position(|key| &*key.namespace != "kube-system" && &*key.name != "kubernetes");
        selected.or(own).unwrap_or(0)
    }
}

fn services<'a>(context: &ScreenContext<'a>) -> Vec<&'a std::sync::Arc<Service>> {
    context.objects(Kind::Service).iter().filter_map(Service::of).collect()
}

fn key(service: &Service) -> ObjectKey {
    ObjectKey::new(Kind::Service, service.metadata.namespace(), service.metadata.name())
}

fn backends_of(context: &ScreenContext<'_>, service: &Service) -> Option<ServiceBackends> {
    context.cluster().map(|cluster| service_backends(cluster, service, context.objects(Kind::Pod)))
}

fn row(context: &ScreenContext<'_>, service: &Service) -> Vec<Cell> {
    let Some(backends) = backends_of(context, service) else { return Vec::new() };
    let spec = service.spec.clone().unwrap_or_default();
    let meaning = match (backends.selector.is_empty(), backends.is_healthy()) {
        (true, _) => Meaning::Muted,
        (false, true) => Meaning::Good,
        (false, false) => Meaning::Bad,
    };

    let ready = backends.pods.iter().filter(|backend| backend.is_healthy()).count();
    let pods = if backends.selector.is_empty() {
        "-".to_owned()
    } else {
        format!("{ready}/{}", backends.pods.len())
    };
    let name = format!(
        "{} {}/{}",
        context.theme.symbol(meaning),
        service.metadata.namespace(),
        service.metadata.name()
    );
    let address = spec.cluster_ip.or(spec.external_name).unwrap_or_default();

    vec![
        (name, context.style(if meaning == Meaning::Bad { meaning } else { Meaning::Text })),
        (spec.type_.unwrap_or_default(), context.style(Meaning::Muted)),
        (address, context.style(Meaning::Text)),
        (pods, context.style(meaning)),
        (backends.ports.join(", "), context.style(Meaning::Muted)),
    ]
}

fn port_text(context: &ScreenContext<'_>, state: &PortState) -> String {
    let mut open_ports = String::new();
    let (id, port) = match state {
        PortState::Listening(port) => ("services-listens", port.to_string()),
        PortState::LoopbackOnly(port) => ("services-only-inside", port.to_string()),
        PortState::UnknownPortName(name) => ("services-unnamed", name.clone()),
        PortState::NotListening(port, open) if open.is_empty() => {
            ("services-silent", port.to_string())
        }
        PortState::NotListening(port, open) => {
            open_ports = open.iter().map(u16::to_string).collect::<Vec<_>>().join(", ");
            ("services-other-port", port.to_string())
        }
    };
    context.locale.with(id, &[("port", port.into()), ("open", open_ports.into())])
}

/// A backend with the states of its ports; they are below its name if there is no space beside it.
fn pod_lines(context: &ScreenContext<'_>, backend: &Backend) -> Vec<Line<'static>> {
    let meaning = if backend.is_healthy() { Meaning::Good } else { Meaning::Bad };
    let mut words = Vec::new();
    if !backend.is_ready {
        words.push(context.text("services-not-ready"));
    }
    words.extend(backend.ports.iter().map(|port| port_text(context, port)));

    let ellipsis = context.theme.ellipsis();
    let words = words.join(" · ");
    let style = context.style(if meaning == Meaning::Good { Meaning::Muted } else { Meaning::Bad });
    let mut first = vec![
        (format!(" {} ", context.theme.symbol(meaning)), context.style(meaning)),
        (
            text::fit(&text::pod_name(&backend.pod.name, 26, ellipsis), 27, ""),
            context.style(Meaning::Text),
        ),
        (text::fit(&backend.ip, 14, ""), context.style(Meaning::Muted)),
    ];

    // Minus four columns for frame and margins.
    let columns = usize::from(context.body.width).saturating_sub(4);
    if 44 + text::width(&words) <= columns {
        first.push((words, style));
        return vec![text::spans(first)];
    }

    let below = text::wrap(&words, columns.saturating_sub(5));
    let below = below.into_iter().map(|row| text::line(format!("     {row}"), style));
    std::iter::once(text::spans(first)).chain(below).collect()
}

fn labelled(
    context: &ScreenContext<'_>,
    label: &str,
    value: String,
    meaning: Meaning,
) -> Line<'static> {
    context.spans(vec![(text::fit(&context.text(label), 11, ""), Meaning::Muted), (value, meaning)])
}

fn details(context: &ScreenContext<'_>, service: &Service) -> Vec<Line<'static>> {
    let Some(backends) = backends_of(context, service) else { return Vec::new() };
    let selector: Vec<String> =
        backends.selector.iter().map(|(key, value)| format!("{key}={value}")).collect();
    let selector =
        if selector.is_empty() { context.text("services-no-selector") } else { selector.join(",") };

    let mut lines = vec![
        labelled(context, "services-selector", selector.clone(), Meaning::Accent),
        labelled(context, "services-ports", backends.ports.join(", "), Meaning::Text),
        Line::default(),
    ];

    lines.extend(backends.pods.iter().flat_map(|backend| pod_lines(context, backend)));
    if backends.pods.is_empty() && !backends.selector.is_empty() {
        let text = context.locale.with("services-nobody", &[("selector", selector.into())]);
        lines.push(
            context.line(format!(" {} {text}", context.theme.symbol(Meaning::Bad)), Meaning::Bad),
        );
    }

    if let Some((pod, label)) = &backends.nearest {
        let text = context.locale.with(
            "services-nearest",
            &[("pod", pod.name.to_string().into()), ("label", label.clone().into())],
        );
        lines.push(context.line(format!("   {text}"), Meaning::Warning));
    }
    lines
}

impl Screen for ServicesScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Services
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text("view-services")
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let keys: Vec<ObjectKey> =
            services(context).into_iter().map(|service| key(service)).collect();
        let cursor = self.cursor(&keys);
        if let Some(cursor) =
            scroll::moved(cursor, action, keys.len(), usize::from(context.body.height) / 2)
        {
            self.selected = keys.get(cursor).cloned();
            return vec![UiCommand::Handled];
        }

        let selected = keys.get(cursor);
        match (action, selected) {
            (Action::Cycle, _) => vec![UiCommand::View(View::Dns)],
            (Action::Route, Some(key)) => {
                vec![UiCommand::Open(Box::new(RouteScreen::of_service(context, key)))]
            }
            (_, Some(key)) => object_actions::commands(action, key, context),
            (_, None) => Vec::new(),
        }
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let services = services(context);
        let keys: Vec<ObjectKey> = services.iter().map(|service| key(service)).collect();
        let cursor = self.cursor(&keys);
        let height = (services.len() as u16 + 3).min(area.height / 2).max(4).min(area.height);
        let inside = pane::section(
            buffer,
            Rect { height, ..area },
            context.theme,
            &context.text("view-services"),
            pane::Focus::Here,
        );

        let available = usize::from(inside.height).saturating_sub(1);
        let first = scroll::first(cursor, services.len(), available);
        let rows: Vec<Vec<Cell>> = services
            .iter()
            .skip(first)
            .take(available)
            .map(|service| row(context, service))
            .collect();
        let captions = ["NAME", "TYPE", "ADDRESS", "PODS", "PORTS"].map(str::to_owned);
        let selected = Some(cursor - first);
        let grid = Grid { captions: &captions, rows: &rows, selected, shift: 0, keep: 0 };
        grid.paint(context.theme, (inside, first), buffer, hits);
        scroll::bar(buffer, inside, context.theme, first, services.len());

        let Some(service) = services.get(cursor) else { return };
        let below = Rect { y: area.y + height, height: area.height - height, ..area };
        let caption = format!("{}/{}", service.metadata.namespace(), service.metadata.name());
        let inside = pane::section(buffer, below, context.theme, &caption, pane::Focus::Elsewhere);
        let inside = Rect { x: inside.x + 1, width: inside.width.saturating_sub(2), ..inside };
        text::put_lines(buffer, inside, &details(context, service));
    }
}
