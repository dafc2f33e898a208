//! Explains an object: its status, the causes of its last change, and what would have to be
//! different.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::{Line, Span};

use podlab_engine::SimTime;
use podlab_explain::refusal::Refusal;
use podlab_explain::why::why;
use podlab_explain::{Actor, CauseDetail, Why, WhyLink};
use podlab_model::{Kind, Object, ObjectKey, Pod};

use super::ui_command::{TimeCommand, UiCommand};
use super::{Cover, Screen, ScreenName};
use crate::action::Action;
use crate::screen_context::ScreenContext;
use crate::theme::Meaning;
use crate::widget::{pane, scroll, text};
use crate::wording::cause_sentence::{self, ChainEntry};
use crate::wording::{explanation, signal_outcome, status};

pub struct WhyScreen {
    key: ObjectKey,
    top: usize,
}

impl WhyScreen {
    #[must_use]
    pub fn new(key: ObjectKey) -> Self {
        Self { key, top: 0 }
    }

    pub(crate) fn lines(&self, context: &ScreenContext<'_>, columns: usize) -> Vec<Line<'static>> {
        let Some(cluster) = context.cluster() else { return Vec::new() };
        let why = why(cluster, &self.key);
        let locale = context.locale;
        let mut page = Page { context, columns, lines: self.head(&why, context, columns) };

        let problems = crate::wording::control_plane_problem::sentences(
            locale,
            &cluster.control_plane_problems(),
        );
        page.section("why-control-plane", Meaning::Bad, problems);
        page.section("why-waits", Meaning::Warning, waiting_reasons(&why, context));
        page.section(
            "why-if",
            Meaning::Good,
            sentences(&why.counterfactuals, |change| explanation::counterfactual(locale, change)),
        );
        let preemption = why
            .room
            .iter()
            .flat_map(|(preemptor, info)| explanation::preemption(locale, preemptor, info));
        page.section("why-room", Meaning::Warning, preemption.collect());
        page.section("why-refused", Meaning::Warning, sentences(&why.refusals, Refusal::sentence));
        page.section("why-order", Meaning::Text, self.order(&why, context));

        if !why.signals.is_empty() {
            page.head("why-signals");
            for signal in &why.signals {
                let entries = signal_outcome::describe(locale, signal);
                page.lines.extend(timestamped(
                    context,
                    context.theme.pick("↯", "!"),
                    signal.at,
                    &entries,
                    columns,
                ));
            }
        }

        page.chain(&why.chain, &self.key);
        page.lines
    }

    fn head(&self, why: &Why, context: &ScreenContext<'_>, columns: usize) -> Vec<Line<'static>> {
        let object = context.cluster().and_then(|cluster| cluster.object(&self.key));
        let pod = object.as_ref().and_then(Object::get::<Pod>);
        let (status, meaning) = match pod {
            Some(pod) => status::pod_status(pod),
            None if why.state.is_empty() => (String::new(), Meaning::Text),
            None => (String::new(), Meaning::Warning),
        };

        let mut lines = vec![Line::from(vec![
            Span::styled(
                format!("{} {}", context.theme.symbol(meaning), self.key),
                context.style(Meaning::Accent),
            ),
            Span::styled(format!("  {status}"), context.style(meaning)),
        ])];

        // A summary that only repeats the status in the first line is left out.
        let says_nothing = why.state == status || pod.is_some_and(|pod| why.state == pod.phase());
        if !says_nothing {
            lines.extend(text::paragraph(&why.state, columns, context.style(meaning)));
        }
        lines
    }

    /// The order in which a scale-down deletes Pods, with this Pod marked; empty for a single Pod.
    fn order(&self, why: &Why, context: &ScreenContext<'_>) -> Vec<String> {
        if why.order.len() < 2 {
            return Vec::new();
        }

        let own = why
            .order
            .iter()
            .position(|(pod, _)| **pod == *self.key.name && self.key.kind == Kind::Pod);
        let places = (0..why.order.len()).filter(|&place| place < ORDER_MAX || Some(place) == own);
        let entries = places.map(|place| {
            let (pod, criterion) = &why.order[place];
            let mark = if Some(place) == own { context.theme.pick(" ◂", " <") } else { "" };
            let criterion = criterion.map(|criterion| {
                format!(": {}", explanation::deletion_order_reason(context.locale, criterion))
            });
            format!("{}. {pod}{}{mark}", place + 1, criterion.unwrap_or_default())
        });
        entries.collect()
    }
}

/// The number of Pods listed in the deletion order.
const ORDER_MAX: usize = 4;

fn sentences<T>(all: &[T], sentence: impl Fn(&T) -> String) -> Vec<String> {
    all.iter().map(sentence).collect()
}

/// A component that does not run, or else what the workload waits for. Without its controller the
/// status of a workload is stale.
fn waiting_reasons(why: &Why, context: &ScreenContext<'_>) -> Vec<String> {
    match (&why.absent, &why.standing) {
        (Some(absent), _) => vec![explanation::absent_component(context.locale, absent)],
        (None, Some(rollout)) => explanation::rollout_status(context, rollout),
        (None, None) => Vec::new(),
    }
}

struct Page<'a> {
    context: &'a ScreenContext<'a>,
    columns: usize,
    lines: Vec<Line<'static>>,
}

impl Page<'_> {
    fn head(&mut self, title: &str) {
        self.lines.push(Line::default());
        self.lines.push(self.context.heading(title));
    }

    /// Adds a list under a title, unless it is empty.
    fn section(&mut self, title: &str, meaning: Meaning, sentences: Vec<String>) {
        if sentences.is_empty() {
            return;
        }
        self.head(title);
        for sentence in sentences {
            let parts =
                text::wrap(&sentence, self.columns.saturating_sub(2)).into_iter().enumerate();
            self.lines.extend(parts.map(|(row, part)| {
                // Numbered sentences have no bullet.
                let is_numbered = part.starts_with(|first: char| first.is_ascii_digit());
                let bullet = if is_numbered { "" } else { self.context.theme.pick("• ", "* ") };
                let head = if row == 0 { bullet } else { "  " };
                self.context.line(format!("{head}{part}"), meaning)
            }));
        }
    }

    fn chain(&mut self, chain: &[WhyLink], about: &ObjectKey) {
        let context = self.context;
        let columns = self.columns;
        self.head("why-chain");
        if chain.is_empty() {
            self.lines.push(context.line(context.text("why-no-chain"), Meaning::Muted));
        }

        let mut entries = Vec::new();
        for link in chain {
            let detail = detail_of(context, link);
            entries.push((link.at, cause_sentence::describe(context.locale, link, detail, about)));
        }
        // A request and its execution may have the same sentence; it is shown once.
        entries.dedup_by_key(|(at, sentence)| (context.clock(*at), sentence.clone()));

        for (number, entries) in cause_sentence::collapse_repeats(entries).into_iter().enumerate() {
            let joint = if number == 0 {
                context.theme.pick("●", "o")
            } else {
                context.theme.pick("↑", "^")
            };
            self.lines.extend(match entries {
                ChainEntry::Single(at, sentence) => {
                    timestamped(context, joint, at, &sentence, columns)
                }
                ChainEntry::Repeated(at, times) => {
                    let again = context.locale.with("did-again", &[("count", times.into())]);
                    timestamped(context, context.theme.pick("⋮", ":"), at, &again, columns)
                }
            });
        }

        if let Some(root) = chain.last() {
            self.lines.push(context.line(context.text(origin(context, root)), Meaning::Muted));
        }
    }
}

fn timestamped(
    context: &ScreenContext<'_>,
    joint: &str,
    at: SimTime,
    sentence: &str,
    columns: usize,
) -> Vec<Line<'static>> {
    let when = format!("{joint} {:>10}  ", context.clock(at));
    let indent = text::width(&when);
    let parts = text::wrap(sentence, columns.saturating_sub(indent)).into_iter().enumerate();
    parts
        .map(|(row, part)| {
            let head = if row == 0 { when.clone() } else { " ".repeat(indent) };
            context.spans(vec![(head, Meaning::Muted), (part, Meaning::Text)])
        })
        .collect()
}

/// The text id for the origin of a causal chain.
fn origin(context: &ScreenContext<'_>, root: &WhyLink) -> &'static str {
    let arrival = context.session().map_or(SimTime::ZERO, podlab_session::Session::arrived_at);
    let is_before_arrival = root.at < arrival;
    let is_manifests =
        matches!(detail_of(context, root), Some(CauseDetail::ManifestsApplied { .. }));

    match Actor::named(&root.actor) {
        // Applied by the scenario, not typed by the learner.
        Actor::Kubectl if is_before_arrival || is_manifests => "why-root-scenario",
        Actor::Kubectl => "why-root-typed",
        Actor::Other("podlab") if is_before_arrival => "why-root-scenario",
        Actor::Fault => "why-root-fault",
        _ => "why-root",
    }
}

fn detail_of<'a>(context: &'a ScreenContext<'_>, link: &WhyLink) -> Option<&'a CauseDetail> {
    context.cluster()?.trace().detail(link.id)
}

impl Screen for WhyScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Why
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        format!("{} {}", context.text("key-why"), self.key)
    }

    fn cover(&self, _context: &ScreenContext<'_>) -> Cover {
        Cover::Box { width: 86, height: 86 }
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let inside = pane::inside(context.body);
        let count = self.lines(context, usize::from(inside.width).saturating_sub(2)).len();
        if let Some(top) = scroll::scrolled(self.top, action, count, usize::from(inside.height)) {
            self.top = top;
            return vec![UiCommand::Handled];
        }

        match action {
            // `r` views the instant of the first cause.
            Action::Rewind
                if context.session().is_some_and(|session| !session.is_in_the_past()) =>
            {
                let first_cause =
                    context.cluster().and_then(|cluster| why(cluster, &self.key).chain.pop());
                first_cause.map_or_else(Vec::new, |link| {
                    vec![UiCommand::Time(TimeCommand::LookAt(link.at))]
                })
            }
            _ => Vec::new(),
        }
    }

    fn draw(&self, context: &ScreenContext<'_>, area: Rect, buffer: &mut Buffer) {
        let inside = pane::popup(buffer, area, context.theme, &self.title(context));
        let lines = self.lines(context, usize::from(inside.width).saturating_sub(2));
        let top = self.top.min(lines.len().saturating_sub(usize::from(inside.height)));
        let available = Rect { x: inside.x + 1, width: inside.width.saturating_sub(2), ..inside };
        text::put_lines(buffer, available, &lines[top..]);
        scroll::bar(buffer, inside, context.theme, top, lines.len());
    }
}
