//! The commands and faults in the trace: where chains of causes begin.

use podlab_engine::{Cause, CauseId};
use podlab_explain::{Actor, CauseDetail, CauseVerb};
use podlab_scenario::script::Effect;
use podlab_scenario::words::has_called_fault;
use podlab_session::{Input, Session};

use super::digest::Summary;
use crate::locale::Locale;
use crate::wording::cause_sentence::fault_name;

/// The options that take a value and are often typed before the verb.
const LEADING_OPTIONS: [&str; 5] = ["-n", "--namespace", "--context", "--kubeconfig", "--as"];

/// A fault, or a command that is meant to change something.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Origin {
    pub id: CauseId,
    pub cause: Cause,
    pub author: Author,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Author {
    Learner,
    Scenario,
}

impl Origin {
    pub fn is_fault(&self) -> bool {
        Actor::named(&self.cause.actor) == Actor::Fault
    }

    /// The command as it was typed, or the request of a client outside the cluster.
    pub fn line(&self) -> String {
        let Cause { actor, verb, object, text, .. } = &self.cause;
        if CauseVerb::Run.is_of(&self.cause) {
            format!("{actor} {text}")
        } else {
            format!("{actor} {verb} {object}")
        }
    }

    /// The name of a fault, or the [verb](Self::verb) of a command.
    pub fn name(&self, locale: &Locale) -> String {
        if self.is_fault() { fault_name(locale, self.cause.verb) } else { self.verb().to_owned() }
    }

    /// The one word of a command that says what it does: `scale`, `restart`, `ssh`.
    pub(crate) fn verb(&self) -> &str {
        if !CauseVerb::Run.is_of(&self.cause) {
            return self.cause.verb;
        }
        if !matches!(&*self.cause.actor, "kubectl" | "helm") {
            return &self.cause.actor;
        }

        let mut words = self.cause.text.split_whitespace();
        while let Some(word) = words.next() {
            if LEADING_OPTIONS.contains(&word) {
                words.next();
            } else if !word.starts_with('-') && word != "rollout" {
                return word;
            }
        }
        &self.cause.actor
    }
}

/// Oldest first.
#[derive(Clone)]
pub struct Origins(pub Vec<Origin>);

impl Summary for Origins {
    type Subject = ();

    fn new((): &()) -> Self {
        Self(Vec::new())
    }

    fn add(&mut self, session: &Session, id: CauseId, cause: &Cause) {
        if let Some(author) = author(session, id, cause) {
            self.0.push(Origin { id, cause: cause.clone(), author });
        }
    }
}

/// `None` for a cause that is no origin.
fn author(session: &Session, id: CauseId, cause: &Cause) -> Option<Author> {
    let detail = || session.cluster().trace().detail::<CauseDetail>(id);
    let is_command = CauseVerb::Run.is_of(cause);

    let is_learners = match Actor::named(&cause.actor) {
        // The command by which a fault is carried out belongs to that fault.
        Actor::Fault if is_command => return None,
        Actor::Fault if has_called_fault(session.lesson(), cause.at) => true,
        Actor::Fault => session
            .learner_inputs()
            .any(|entry| entry.at == cause.at && matches!(entry.input, Input::Fault(_))),
        _ if is_command && may_change(cause) => detail().is_none(),
        Actor::Other(client) if client.ends_with(" (outside)") && !cause.parent.is_some() => {
            if detail().is_some_and(CauseDetail::is_heartbeat) {
                return None;
            }
            true
        }
        _ => return None,
    };

    let is_learners = is_learners && cause.at >= session.cluster_arrived_at();
    Some(if is_learners { Author::Learner } else { Author::Scenario })
}

fn may_change(command: &Cause) -> bool {
    match &*command.actor {
        // The text is a host and its script. Without a script, it is a login.
        "ssh" => {
            command.text.split_once(' ').is_none_or(|(_, rest)| Effect::of(rest) == Effect::Change)
        }
        program => Effect::of(&format!("{program} {}", command.text)) == Effect::Change,
    }
}
