//! The words of the diagram: a label for each message, and a sentence for the selected one.

use podlab_engine::SimDuration;
use podlab_explain::WhyLink;
use podlab_model::{Kind, ObjectKey};

use super::diagram::{Diagram, Form, Lane, Message};
use super::gist::Gist;
use super::origin::{Author, Origin};
use crate::context::Context;
use crate::locale::minutes_and_seconds;
use crate::picture::ink::Ink;
use crate::picture::phrase::Phrase;
use crate::wording::cause_sentence;

/// The command line, or the fault with its target.
pub fn title(context: &Context<'_>, origin: &Origin) -> String {
    if origin.is_fault() {
        let name = cause_sentence::fault_name(context.locale, origin.cause.verb);
        format!("{name} {}", origin.cause.object)
    } else {
        origin.line().replace('\n', " ")
    }
}

/// The time since the command, in at most five columns for the first hour and a half.
pub fn delay(span: SimDuration) -> String {
    match span.as_millis() {
        millis @ ..100 => format!("{millis} ms"),
        millis @ ..10_000 => format!("{}.{} s", millis / 1_000, millis / 100 % 10),
        ..100_000 => format!("{} s", span.as_secs()),
        _ => minutes_and_seconds(span),
    }
}

pub fn label(context: &Context<'_>, origin: &Origin, message: &Message) -> Phrase {
    if message.id == origin.id && message.form == Form::Work {
        return Ink::Yours.say(title(context, origin));
    }

    let ink = match (message.form, &message.gist) {
        (Form::Told, _) => Ink::Muted,
        (_, gist) if gist.is_failure() => Ink::Bad,
        _ if message.is_routine => Ink::Muted,
        (Form::Work, _) => Ink::Busy,
        (_, Gist::Ready) => Ink::Good,
        _ => Ink::Plain,
    };
    let count = match message.count {
        1 => Phrase::default(),
        count => Ink::Strong.say(format!("{}{count}", context.symbols.pick("×", "x"))),
    };

    // The name goes first when room is short, and then the kind is shortened as kubectl does.
    let kind = message.kind().map_or("", Kind::name);
    let short = message.kind().and_then(|kind| kind.info().short_names.first().copied());
    let name = message.object.as_ref().filter(|_| message.count == 1).map(|key| &*key.name);
    let suffix = name.and_then(|name| name.rsplit_once('-')).map(|(_, suffix)| suffix);
    let whats = [
        name.map(|name| format!("{kind} {name}")),
        suffix.map(|suffix| format!("{kind} {}{suffix}", context.symbols.ellipsis())),
        Some(kind.to_owned()),
        short.map(str::to_owned),
    ];
    let wordings = whats.into_iter().flatten().map(|what| {
        let kind = if short == Some(what.as_str()) { what.as_str() } else { kind };
        ink.say(wording(context, message, kind, &what)).and(count.clone())
    });
    wordings.reduce(Phrase::or).unwrap_or_default()
}

/// `what` is the kind, with the name if there is room.
fn wording(context: &Context<'_>, message: &Message, kind: &str, what: &str) -> String {
    let say = |id: &str, value: &str| {
        context.sentence(id, &[("kind", kind), ("what", what), ("value", value)])
    };

    if message.form == Form::Told {
        return match &message.gist {
            Gist::Created if message.lane == Lane::Scheduler => say("trace-told-unbound", ""),
            Gist::Created => say("trace-told-created", ""),
            Gist::Bound(node) => say("trace-told-bound", node),
            Gist::Running => say("trace-told-running", ""),
            Gist::Ready => say("trace-told-ready", ""),
            Gist::NotReady => say("trace-told-not-ready", ""),
            Gist::Deleted | Gist::Evicted | Gist::Removed => say("trace-told-deleted", ""),
            _ => say("trace-told-changed", ""),
        };
    }

    match &message.gist {
        Gist::Work(verb) => {
            // A verb without a text of its own is shown as the trace has it.
            let id = format!("trace-work-{}", verb.replace(' ', "-"));
            if context.locale.has(&id) { say(&id, "") } else { (*verb).to_owned() }
        }
        Gist::Created => say("trace-create", ""),
        Gist::Changed => say("trace-change", ""),
        Gist::Reported => say("trace-report", ""),
        Gist::Deleted => say("trace-delete", ""),
        Gist::Evicted => say("trace-evict", ""),
        Gist::Removed => say("trace-remove", ""),
        Gist::ScaledUp(_) | Gist::ScaledDown(_) if message.count > 1 => say("trace-scale", ""),
        Gist::ScaledUp(count) | Gist::ScaledDown(count) => say("trace-wants", &count.to_string()),
        Gist::Bound(_) if message.count > 1 => say("trace-bind-many", ""),
        Gist::Bound(node) => say("trace-bind", node),
        Gist::Running => say("trace-running", ""),
        Gist::Ready => say("trace-ready", ""),
        Gist::NotReady => say("trace-not-ready", ""),
        Gist::Ended => say("trace-ended", ""),
        Gist::Joined => say("trace-join", ""),
        Gist::Left => say("trace-leave", ""),
        Gist::Warned { reason, .. } => reason.clone(),
        Gist::Rejected { code: Some(code), .. } => say("trace-refused", &code.to_string()),
        Gist::Rejected { code: None, .. } => say("trace-unanswered", ""),
    }
}

pub(crate) fn sentence(context: &Context<'_>, origin: &Origin, message: &Message) -> String {
    let mut sentence = match (message.form, &message.gist) {
        (Form::Told, _) => {
            let who = cause_sentence::actor_text(context.locale, &message.actor);
            let what = message.object.as_ref().map(|key| format!("{} {}", key.kind, key.name));
            context.sentence("trace-watches", &[("who", &who), ("what", &what.unwrap_or_default())])
        }
        (_, Gist::Warned { message, .. } | Gist::Rejected { message, .. }) => message.clone(),
        _ => described(context, message).unwrap_or_default(),
    };

    if message.count > 1 {
        let until = delay(message.last_at.since(origin.cause.at));
        let more = (message.count - 1).to_string();
        let values = [("first", sentence.as_str()), ("more", &more), ("until", &until)];
        sentence = context.sentence("trace-and-more", &values);
    }
    sentence.replace('\n', " ").replace('→', context.symbols.pick("→", "->"))
}

/// The cause in the words of *why*.
fn described(context: &Context<'_>, message: &Message) -> Option<String> {
    let cluster = context.cluster()?;
    let cause = cluster.trace().get(message.id)?.clone();
    let link = WhyLink {
        id: message.id,
        at: cause.at,
        actor: cause.actor,
        verb: cause.verb,
        object: cause.object,
        text: cause.text,
    };

    // No object is called "it" here.
    let nothing = ObjectKey::new(Kind::Event, "", "");
    let detail = cluster.trace().detail(message.id);
    let sentence = cause_sentence::describe(context.locale, &link, detail, &nothing);
    Some(match sentence.strip_prefix("the ") {
        Some(rest) => format!("The {rest}"),
        None => sentence,
    })
}

/// The sentence of the selected message, or else of one that was refused.
pub fn explanation(
    context: &Context<'_>,
    origin: &Origin,
    messages: &[Message],
    selected: Option<usize>,
) -> Option<String> {
    let refusal = || messages.iter().find(|message| message.form == Form::Refused);
    let message = selected.and_then(|index| messages.get(index)).or_else(refusal)?;
    Some(sentence(context, origin, message))
}

/// The names above the lifelines that differ from one diagram to the next.
pub struct Cast {
    pub author: String,
    pub program: String,
    pub nodes: String,
}

pub fn cast(context: &Context<'_>, diagram: &Diagram) -> Cast {
    let origin = &diagram.origin;
    let author = match origin.author {
        Author::Learner => context.text("trace-you"),
        Author::Scenario => context.text("trace-scenario"),
    };
    let program = match origin.cause.actor.split([' ', '/']).next() {
        Some(program) if !origin.is_fault() => program.to_owned(),
        _ => context.text("trace-fault"),
    };
    let nodes = match diagram.nodes.len() {
        0 | 1 => diagram.nodes.first().cloned().unwrap_or_default(),
        count => context.sentence("trace-nodes", &[("count", &count.to_string())]),
    };
    Cast { author, program, nodes }
}
