//! What the picture says about the learner's last command.

use podlab_picture::echo::{Echo, Fate, Journey, LastCommand, Via};
use podlab_picture::{Id, Picture};
use podlab_scenario::script::PodSelection;
use podlab_session::Session;

use super::ink::Ink;
use super::look::Look;
use super::phrase::Phrase;
use crate::context::Context;
use crate::state::terminals::Terminals;

/// `None` for the other branch of a fork, in which nobody types.
pub(super) fn last_command(context: &Context<'_>, session: &Session) -> Option<LastCommand> {
    let active = context.active.filter(|active| std::ptr::eq(&active.session, session))?;
    let latest = active.screens().filter_map(|terminal| terminal.commands().back());
    let command = latest.max_by_key(|command| command.started_at)?;

    let selection = PodSelection::of(&command.line, session.cluster().namespace());
    Some(LastCommand {
        started_at: command.started_at,
        ended_at: command.ending.as_ref().map(|ending| ending.at),
        namespace: selection.as_ref().and_then(|it| it.namespace.clone()),
        selector: selection.map(|it| it.selector),
    })
}

/// What stands beside the name of a Pod that the command has touched.
pub fn note(picture: &Picture, look: &Look<'_>, pod: &Id) -> Option<Phrase> {
    let yours = |text| Ink::Yours.say(look.word(text));
    let words = match picture.echo.as_ref().filter(|echo| echo.touches(pod))? {
        Echo::Selection { selector, .. } => Ink::Yours.say(selector).or(yours("picture-matches")),
        Echo::Request(journey) if journey.pod.as_ref() != Some(pod) => yours("picture-asks"),
        Echo::Request(Journey { fate: Fate::Answered(status), .. }) => {
            yours("picture-answers").or(Ink::Yours.say(status.to_string()))
        }
        Echo::Request(journey) => Ink::Yours.say(fate(look, journey.fate)),
    };
    Some(words.or(Ink::Yours.say(look.symbols.pick("◂", "<"))))
}

pub(super) fn fate(look: &Look<'_>, fate: Fate) -> String {
    match fate {
        Fate::Underway => look.word("picture-underway"),
        Fate::Answered(status) => format!("HTTP {status}"),
        Fate::Unresolved => look.word("picture-unresolved"),
        Fate::Lost(loss) => look.loss(loss),
    }
}

/// `name` says how Pods are called.
pub(super) fn sentence(look: &Look<'_>, echo: &Echo, name: impl Fn(&Id) -> String) -> String {
    let journey = match echo {
        Echo::Request(journey) => journey,
        Echo::Selection { selector, count, .. } => {
            let values = [("selector", (&**selector).into()), ("count", (*count as u64).into())];
            return look.locale.with("news-selected", &values);
        }
    };

    let via = match &journey.via {
        Via::PortForward => "port-forward".to_owned(),
        Via::Service(id) => format!("{} {}", id.kind.name(), id.name),
        Via::Host(host) => host.clone(),
    };
    match &journey.pod {
        Some(pod) => look.with("news-request-through", &[("via", &via), ("name", &name(pod))]),
        None => look.with("news-request-to", &[("name", &via)]),
    }
}
