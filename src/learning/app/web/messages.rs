//! The messages of one command or fault, as the arrows of a sequence diagram.

use schemars::JsonSchema;
use serde::Serialize;

use crate::button::{Button, Key, WebCommand};
use crate::context::Context;
use crate::pane::trace::diagram::{Diagram, Form, Lane, Message, Routine};
use crate::pane::trace::origin::Author;
use crate::pane::trace::words;
use crate::picture::ink::Ink;
use crate::picture::phrase::Phrase;

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
pub struct Messages {
    title: String,
    /// Which of all commands it is, such as `2/3`.
    place: String,
    earlier: Option<Button>,
    later: Option<Button>,
    lifelines: Vec<Lifeline>,
    arrows: Vec<Arrow>,
    /// It takes the place of the legend.
    sentence: Option<String>,
    legend: Phrase,
    /// Shows or hides the routine messages.
    routine: Option<Button>,
}

#[derive(Clone, Copy, Debug, PartialEq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
enum Party {
    Origin,
    Api,
    Controllers,
    Scheduler,
    Kubelet,
}

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
struct Lifeline {
    party: Party,
    name: String,
    note: String,
}

/// It lies between its party and the API server.
#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
struct Arrow {
    party: Party,
    form: Form,
    delay: Option<String>,
    label: Phrase,
    ink: Ink,
    is_chosen: bool,
}

impl Messages {
    /// The diagram is that of the command at `place`, of `count` commands.
    pub fn of(
        context: &Context<'_>,
        diagram: &Diagram,
        messages: &[Message],
        selected: Option<usize>,
        place: usize,
        count: usize,
    ) -> Self {
        let origin = &diagram.origin;
        let title = words::title(context, origin);
        let button = |label, key| Button::new(label, WebCommand::ToFront { key });

        let arrows = messages.iter().enumerate();
        let arrows = arrows.map(|(index, it)| arrow(context, diagram, it, selected == Some(index)));
        let nothing = || messages.is_empty().then(|| context.text("trace-nothing"));
        let sign = if diagram.routine == Routine::Folded { "+" } else { "−" };
        let routine =
            context.locale.with("trace-routine", &[("count", diagram.routine_count.into())]);
        Self {
            title: match origin.author {
                Author::Learner => format!("◆ {title}"),
                Author::Scenario => context.sentence("trace-of-scenario", &[("what", &title)]),
            },
            place: format!("{}/{count}", place + 1),
            earlier: (place > 0).then(|| button(context.text("page-previous"), Key::Left)),
            later: (place + 1 < count).then(|| button(context.text("page-next"), Key::Right)),
            lifelines: lifelines(context, diagram),
            arrows: arrows.collect(),
            sentence: words::explanation(context, origin, messages, selected).or_else(nothing),
            legend: legend(context),
            routine: (diagram.routine_count > 0)
                .then(|| button(format!("{sign} {routine}"), Key::Enter)),
        }
    }
}

fn lifelines(context: &Context<'_>, diagram: &Diagram) -> Vec<Lifeline> {
    let words::Cast { author, program, nodes } = words::cast(context, diagram);
    let line = |party, name, note| Lifeline { party, name, note };
    vec![
        line(Party::Origin, program, author),
        line(Party::Api, context.text("trace-api"), context.text("trace-etcd")),
        line(Party::Controllers, context.text("trace-controllers"), String::new()),
        line(Party::Scheduler, context.text("trace-scheduler"), String::new()),
        line(Party::Kubelet, "kubelet".to_owned(), nodes),
    ]
}

fn arrow(context: &Context<'_>, diagram: &Diagram, message: &Message, is_chosen: bool) -> Arrow {
    let party = match message.lane {
        Lane::Origin => Party::Origin,
        Lane::Controllers => Party::Controllers,
        Lane::Scheduler => Party::Scheduler,
        Lane::Kubelet => Party::Kubelet,
    };
    let ink = match message.form {
        Form::Refused => Ink::Bad,
        _ if party == Party::Origin => Ink::Yours,
        Form::Work if message.gist.is_failure() => Ink::Bad,
        Form::Work => Ink::Busy,
        Form::Write if !message.is_routine => Ink::Link,
        Form::Write | Form::Told => Ink::Faint,
    };

    // The instant at which a component is told is known only by what it does next.
    let since = message.at.since(diagram.origin.cause.at);
    let delay = (message.form != Form::Told).then(|| words::delay(since));
    let label = words::label(context, &diagram.origin, message);
    Arrow { party, form: message.form, delay, label, ink, is_chosen }
}

fn legend(context: &Context<'_>) -> Phrase {
    let muted = |id| Ink::Muted.say(context.text(id));
    let writes = Ink::Link.say("◀━").and(muted("trace-writes"));
    let told = Ink::Muted.say("   ┅▶").and(muted("trace-is-told"));
    writes.and(told).and(Ink::Link.say("   ┃")).and(muted("trace-stored"))
}
