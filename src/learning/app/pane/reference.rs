//! The entries of the reference as Markdown, for the app's pane and for the plain mode.

use podlab_scenario::glossary::{Entry, LookupError};
use podlab_scenario::script::Effect;
use podlab_scenario::words::Word;
use podlab_scenario::{Lesson, catalog, markdown};

use crate::context::Context;
use crate::guidance::{statements, suggestion};
use crate::locale::Locale;
use crate::state::lesson_list::LessonList;
use crate::text;

/// A search shows this much of each definition.
const GIST_COLUMNS: usize = 80;

/// All of an entry but its title.
pub fn entry(entry: &Entry, list: &LessonList, locale: &Locale) -> String {
    let language = locale.language();
    let mut parts = vec![entry.is.get(language).to_owned()];
    let heading = |id| format!("## {}", locale.text(id));

    parts.extend(
        entry.diagram.iter().map(|diagram| format!("```text\n{}\n```", diagram.trim_end())),
    );
    if let Some(example) = entry.annotated() {
        parts.extend([heading("docs-example"), format!("```yaml\n{}\n```", example.trim_end())]);
        let notes = (1..).zip(&entry.notes);
        parts.push(notes.map(|(number, it)| format!("{number}. {}\n", it.get(language))).collect());
        parts.push(locale.sentence("docs-save", &[("name", &entry.name)]));
    }

    parts.extend((!entry.commands.is_empty()).then(|| heading("docs-commands")));
    for command in &entry.commands {
        parts.push(format!("{}\n```sh\n{}\n```", command.does.get(language), command.run.trim()));
    }

    parts.push(heading("docs-more"));
    if !entry.see.is_empty() {
        parts.push(locale.sentence("docs-see", &[("names", &listed(&entry.see))]));
    }
    let find = |name: &String| list.get(name).cloned().or_else(|| catalog::find(name).ok()?);
    let lessons = Vec::from_iter(entry.lessons.iter().filter_map(find));
    if !lessons.is_empty() {
        let titles =
            lessons.iter().map(|lesson| format!("\n- {}", lesson.spec().title.get(language)));
        parts.push(locale.text("docs-lessons") + &titles.collect::<String>());
    }
    parts.extend((!entry.link.is_empty()).then(|| entry.link_in(language)));
    parts.pop_if(|last| *last == heading("docs-more"));
    parts.join("\n\n")
}

/// The names of all entries, after those of the terms in the step that is shown.
pub fn index(lesson: &Lesson, list: &LessonList, locale: &Locale) -> String {
    let glossary = list.course().glossary();
    let language = locale.language();
    let mut parts = vec![locale.text("docs-index")];

    // Which terms a task of an exam is about is for the candidate to see.
    let steps = &lesson.scenario().spec().steps;
    let step = steps.get(lesson.shown()).filter(|_| lesson.assessment().is_none());
    let mut mentioned: Vec<&String> = Vec::new();
    for mention in glossary.mentions(step.map_or("", |step| step.say.get(language))) {
        if !mentioned.contains(&&mention.entry.name) {
            mentioned.push(&mention.entry.name);
        }
    }
    if !mentioned.is_empty() {
        parts.push(format!("## {}\n{}", locale.text("docs-in-step"), listed(mentioned)));
    }

    for chapter in glossary.chapters() {
        let names = listed(chapter.entries.iter().map(|entry| &entry.name));
        parts.push(format!("## {}\n{names}", chapter.title.get(language)));
    }
    parts.join("\n\n")
}

/// While the index is open, the prompt searches it. A command is still meant for the shell.
pub fn found_at_prompt(context: &Context<'_>) -> Vec<&'static Entry> {
    let Some(typed) = suggestion::typed(context) else { return Vec::new() };
    let words = typed.trim();

    // A word that the shell does not know counts as a change.
    let is_command = statements::is_command(words) || Effect::of(words) != Effect::Change;
    let glossary = context.course().glossary();
    if is_command && glossary.named(words).is_none() { Vec::new() } else { glossary.search(words) }
}

/// What the prompt has found, or else the index.
pub fn searched_index(context: &Context<'_>, lesson: &Lesson) -> String {
    let found = found_at_prompt(context);
    let Some(first) = found.first() else {
        return format!(
            "{} {}",
            context.text("docs-search"),
            index(lesson, context.lesson_list, context.locale)
        );
    };

    let rows = found.iter().map(|entry| {
        let definition = markdown::prose(&context.document(context.read(&entry.is)).nodes);
        let gist = text::cut(definition.trim(), GIST_COLUMNS, context.symbols.pick("…", "..."));
        format!("\n- `{}` {gist}", entry.name)
    });
    context.sentence("docs-found", &[("name", &first.name)]) + &rows.collect::<String>()
}

pub fn refusal(error: &LookupError, locale: &Locale) -> String {
    match error {
        LookupError::Usage => Word::Docs.help(),
        LookupError::NoExample(entry) => {
            locale.sentence("docs-no-example", &[("name", &entry.name)])
        }
        LookupError::Unknown { word, offers } => {
            let id = if offers.is_empty() { "docs-unknown" } else { "docs-offers" };
            let names = listed(offers.iter().map(|entry| &entry.name));
            locale.sentence(id, &[("word", word), ("names", &names)])
        }
    }
}

fn listed<'n>(names: impl IntoIterator<Item = &'n String>) -> String {
    names.into_iter().map(|name| format!("`{name}`")).collect::<Vec<_>>().join(", ")
}
