//! Which lessons a class has after a start: those that it had, those that the command line names,
//! and not those that it takes out.

use std::sync::Arc;

use anyhow::{Result, ensure};

use podlab_classroom::class::Class;
use podlab_classroom::event::Event;
use podlab_classroom::handout::ClassLesson;
use podlab_scenario::catalog;
use podlab_scenario::format::Step;

#[derive(Debug, Default, clap::Args)]
pub(crate) struct SelectionOptions {
    /// Remove these lessons from the programme and the grades. Participants' work is kept, and
    /// counts again if you add the lessons back.
    #[arg(long, value_name = "NAME,…", value_delimiter = ',')]
    remove: Vec<String>,
    /// Remove all lessons except these.
    #[arg(long, value_name = "NAME,…", value_delimiter = ',', conflicts_with = "remove")]
    only: Vec<String>,
}

/// A programme that is worked out, but not yet stored.
pub(super) struct Selection {
    /// Those of the command line come first.
    pub lessons: Vec<Arc<ClassLesson>>,
    named_count: usize,
}

impl SelectionOptions {
    fn allows(&self, lesson: &ClassLesson) -> bool {
        let is_in = |names: &[String]| names.iter().any(|name| name == lesson.name());
        !is_in(&self.remove) && (self.only.is_empty() || is_in(&self.only))
    }
}

impl Selection {
    pub(super) fn of(
        class: &Class,
        named: &[Arc<ClassLesson>],
        options: &SelectionOptions,
    ) -> Result<Self> {
        for (flag, names) in [("--remove", &options.remove), ("--only", &options.only)] {
            for name in names {
                ensure!(
                    has(named, name) || has(&class.lessons, name),
                    "{flag} {name}: the class has no such lesson; its lessons are {}",
                    list(given(class))
                );
            }
        }

        let allowed = named.iter().filter(|lesson| options.allows(lesson));
        let mut lessons = Vec::from_iter(allowed.map(|lesson| text_to_give(class, lesson).clone()));
        let named_count = lessons.len();

        // `--only` also brings back what an earlier start has taken out.
        let wanted = options.only.iter().filter_map(|name| class.lesson_named(name));
        for lesson in given(class).chain(wanted.map(|index| &class.lessons[index])) {
            if options.allows(lesson) && !has(&lessons, lesson.name()) {
                lessons.push(Arc::clone(lesson));
            }
        }
        ensure!(!lessons.is_empty(), "--remove would leave the class without a lesson");
        Ok(Self { lessons, named_count })
    }

    fn taken_out<'c>(&self, class: &'c Class) -> impl Iterator<Item = &'c Arc<ClassLesson>> {
        given(class).filter(|lesson| !has(&self.lessons, lesson.name()))
    }

    pub(super) fn events(&self, class: &Class) -> Vec<Event> {
        let changed = self.lessons.iter().filter(|lesson| !class.gives(lesson));
        let mut events = Vec::from_iter(changed.cloned().map(Event::Lesson));

        let names = Vec::from_iter(self.taken_out(class).map(|lesson| lesson.name().to_owned()));
        if !names.is_empty() {
            events.push(Event::TakeOut(names));
        }
        events
    }

    /// Says what changes in a class that exists, and where it differs from the command line.
    pub(super) fn remarks(&self, class: &Class) -> Vec<String> {
        let before = Vec::from_iter(given(class).cloned());
        let (named, others) = self.lessons.split_at(self.named_count);
        let changed = self.lessons.iter().filter(|lesson| !class.gives(lesson));
        let (edited, added): (Vec<_>, Vec<_>) = changed.partition(|it| has(&before, it.name()));
        let staying = others.iter().filter(|it| !named.is_empty() && has(&before, it.name()));

        let lists = [
            ("Added to the programme", list(added)),
            ("Updated lessons", list(edited)),
            ("Removed from the programme (work is kept)", list(self.taken_out(class))),
            ("Still in the programme (use --remove to take lessons out)", list(staying)),
        ];
        let lists = lists.into_iter().filter(|(_, names)| !names.is_empty());
        let mut remarks = Vec::from_iter(lists.map(|(what, names)| format!("{what}: {names}.")));

        let place = |lesson: &Arc<ClassLesson>| {
            let first_text = class.lessons.iter().position(|it| it.name() == lesson.name());
            first_text.unwrap_or(class.lessons.len())
        };
        if !named.iter().map(place).is_sorted() {
            remarks.push("The programme keeps its order, and new lessons come last.".to_owned());
        }
        remarks
    }
}

/// A built-in lesson that another release scores differently keeps the text that the class has, so
/// that an upgrade changes no grade and no weight.
fn text_to_give<'l>(class: &'l Class, named: &'l Arc<ClassLesson>) -> &'l Arc<ClassLesson> {
    let Some(stored) = class.lesson_named(named.name()).map(|index| &class.lessons[index]) else {
        return named;
    };
    let points = |lesson: &ClassLesson| -> u32 {
        lesson.scenario.spec().steps.iter().map(Step::points).sum()
    };
    let is_built_in = catalog::has(&named.scenario)
        || catalog::text_of(named.name()) == Some(&*named.scenario.text);
    if is_built_in && points(stored) != points(named) { stored } else { named }
}

fn given(class: &Class) -> impl Iterator<Item = &Arc<ClassLesson>> {
    class.programme().into_iter().map(|index| &class.lessons[index])
}

fn has(lessons: &[Arc<ClassLesson>], name: &str) -> bool {
    lessons.iter().any(|lesson| lesson.name() == name)
}

fn list<'l>(lessons: impl IntoIterator<Item = &'l Arc<ClassLesson>>) -> String {
    Vec::from_iter(lessons.into_iter().map(|lesson| lesson.name())).join(", ")
}
