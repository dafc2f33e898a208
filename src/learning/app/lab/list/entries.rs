//! What `/` lists besides the failures: the views, the commands and the terms.

use podlab_engine::Sort;
use podlab_model::Kind;

use podlab_scenario::failure::Need;
use podlab_scenario::glossary;

use crate::command::choice::Addition;
use crate::command::{Command, entries};
use crate::context::Context;
use crate::dashboard::scene::Scene;
use crate::guidance::availability;

use crate::view_name::View;

pub(crate) struct Entry {
    pub(crate) label: String,
    /// What finds it besides its label.
    pub(crate) name: &'static str,
    pub(crate) command: Command,
}

impl Entry {
    fn to_add(scene: &Scene<'_>, addition: Addition) -> Self {
        Self { label: addition.label(scene), name: "", command: Command::Add(addition) }
    }
}

/// What the user's own application lacks for one of the main subjects.
pub(crate) fn of_additions(context: &Context<'_>) -> Vec<Entry> {
    let Some(scene) = Scene::of(context) else { return Vec::new() };
    Addition::missing(&scene).into_iter().map(|addition| Entry::to_add(&scene, addition)).collect()
}

/// The addition that makes a failure with this need possible.
pub(crate) fn for_need(context: &Context<'_>, need: Need) -> Option<Entry> {
    let scene = Scene::of(context)?;
    Some(Entry::to_add(&scene, Addition::for_need(&scene, need)?))
}

pub(crate) fn of_views(context: &Context<'_>) -> Vec<Entry> {
    let is_listed = |view: &View| match view {
        View::Lesson | View::Topology => false,
        View::About => context.is_sandbox(),
        _ => true,
    };
    View::all().filter(is_listed).map(|view| of_view(context, view)).collect()
}

pub(crate) fn of_view(context: &Context<'_>, view: View) -> Entry {
    Entry { label: view_label(context, view), name: view.word(), command: Command::View(view) }
}

/// The views and commands whose names begin with this word, the one that has it first.
pub(crate) fn named(context: &Context<'_>, word: &str) -> Vec<Entry> {
    let mut views = Vec::from_iter(View::all().chain(Kind::all().map(View::Table)));
    views.retain(|view| {
        view.word().starts_with(word) && View::from_word(view.word()) == Some(*view)
    });
    views.stable_sort_by_key(|view| view.word());
    views.splice(..0, View::from_word(word));

    let mut found: Vec<Entry> = Vec::new();
    let commands = of_commands(context).into_iter().filter(|entry| entry.name.starts_with(word));
    for entry in views.into_iter().map(|view| of_view(context, view)).chain(commands) {
        if found.iter().all(|known| known.command != entry.command) {
            found.push(entry);
        }
    }
    found.stable_sort_by_key(|entry| {
        entry.name != word
            && Some(&entry.command) != View::from_word(word).map(Command::View).as_ref()
    });
    found
}

pub(crate) fn of_terms(context: &Context<'_>) -> Vec<Entry> {
    let terms = context.course().glossary().chapters().flat_map(|chapter| &chapter.entries);
    terms.map(|term| of_term(context, term)).collect()
}

/// The term that `docs` would open for a word, which may be one of its other names.
pub(crate) fn looked_up(context: &Context<'_>, word: &str) -> Option<Entry> {
    context.course().glossary().find(word).map(|term| of_term(context, term))
}

fn of_term(context: &Context<'_>, term: &'static glossary::Entry) -> Entry {
    Entry {
        label: term.title.get(context.language()).to_owned(),
        name: &term.name,
        command: Command::OpenReference(Some(&term.name)),
    }
}

fn view_label(context: &Context<'_>, view: View) -> String {
    match view {
        View::Table(kind) => format!("{}s", kind.name()),
        _ => context.text(view.caption()),
    }
}

/// Those of the table that have a word without arguments, and are available.
pub(crate) fn of_commands(context: &Context<'_>) -> Vec<Entry> {
    let mut found = Vec::new();
    for entry in entries::all() {
        let command = entry.program().and_then(|name| entry.parse(&[name]));
        let command = command.or_else(|| entry.parse(&Vec::from_iter(entry.word.split(' '))));
        // The actions of the selected object have their own names beside it.
        let is_listed = |command: &Command| {
            !matches!(command, Command::Numbered(_) | Command::Search(_) | Command::Continue)
                && availability::is_available(context, command)
        };
        if let Some(command) = command.filter(is_listed) {
            let name = entry.word.split(" [").next().unwrap_or(entry.word);
            found.push(Entry { label: capitalised(&context.text(entry.label)), name, command });
        }
    }
    found
}

fn capitalised(label: &str) -> String {
    let mut letters = label.chars();
    letters.next().into_iter().flat_map(char::to_uppercase).chain(letters).collect()
}
