//! What keeps a learner from going on: a goal that is lost, or something deleted that the lesson
//! needs. This decides what is offered, never whether a goal is reached.

use std::sync::Arc;

use podlab_apiserver::Stored;
use podlab_apiserver::server::{CauseDetail, CauseVerb};
use podlab_cluster::Cluster;
use podlab_engine::{SimDuration, SimTime};
use podlab_etcd::{KeyRange, Revision};
use podlab_model::{Kind, Meta, Object, ObjectKey};

use super::format::Step;
use super::lesson::Lesson;
use super::step_progress::{GoalState, Miss};
use super::text::Language;

/// A command has sent its requests within this time.
const COMMAND_TIME: SimDuration = SimDuration::from_secs(3);
/// Only one is shown at a time, and `delete --all` may take thousands.
const DELETIONS_MAX: usize = 16;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Setback {
    pub at: SimTime,
    pub harm: Harm,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Harm {
    /// An `always` has been false.
    GoalLost,
    /// A goal was not reached `within` its time, which began at this instant.
    TimeUp(SimTime),
    Deleted(Thing),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Thing {
    Object(ObjectKey),
    /// One of the scenario's `files`.
    File(String),
}

impl Setback {
    /// A lost goal, or else the oldest deletion that matters in the present step.
    #[must_use]
    pub fn of(lesson: &Lesson) -> Option<Self> {
        if lesson.assessment().is_some() {
            return None;
        }

        let lost = lesson.steps.iter().find_map(|step| match step.goal {
            GoalState::Missed { at, why: Miss::TooLate } => {
                Some(Self { at, harm: Harm::TimeUp(step.began_at?) })
            }
            GoalState::Missed { at, .. } => Some(Self { at, harm: Harm::GoalLost }),
            _ => None,
        });
        lost.or_else(|| Self::of_deletion(lesson))
    }

    fn of_deletion(lesson: &Lesson) -> Option<Self> {
        let first = *deletions(lesson).first()?;
        Some(Self { at: first.at, harm: Harm::Deleted(first.thing.clone()) })
    }
}

/// All that was deleted and matters in the present step, the oldest first.
#[must_use]
pub fn deleted(lesson: &Lesson) -> Vec<&Thing> {
    deletions(lesson).into_iter().map(|it| &it.thing).collect()
}

fn deletions(lesson: &Lesson) -> Vec<&Deletion> {
    let is_open = lesson.steps.get(lesson.shown).is_some_and(|it| it.goal == GoalState::Open);
    let Some(step) = lesson.step().filter(|_| is_open) else { return Vec::new() };

    let all = lesson.deletions.found.iter();
    all.filter(|it| it.step == lesson.current || it.thing.is_named_in(step)).collect()
}

impl Thing {
    fn name(&self) -> &str {
        match self {
            Self::Object(key) => &key.name,
            Self::File(path) => path.rsplit('/').next().unwrap_or(path),
        }
    }

    fn exists(&self, cluster: &Cluster) -> bool {
        match self {
            Self::Object(key) => cluster.object(key).is_some_and(|it| !it.is_terminating()),
            Self::File(path) => cluster.workstation().has_file(path),
        }
    }

    fn is_named_in(&self, step: &Step) -> bool {
        let goal = step.goal.iter().map(|goal| goal.expr.as_str());
        // A goal may know only how the name begins, as in `startsWith('data-db-')`.
        let is_prefix = |word: &str| word.ends_with('-') && self.name().starts_with(word);
        // Helm keeps each revision of a release in a Secret, and a story names only the release.
        let revision = self.name().strip_prefix("sh.helm.release.v1.");
        let name =
            revision.and_then(|it| it.rsplit_once('.')).map_or(self.name(), |(release, _)| release);
        texts(step).chain(goal).flat_map(words).any(|word| word == name || is_prefix(word))
    }

    /// Whether a command may remove it, as far as its words tell.
    fn is_removed_by(&self, command: &str) -> bool {
        let has = |wanted: &[&str]| words(command).any(|word| wanted.contains(&word));
        let Self::Object(key) = self else { return has(&["rm", "mv"]) && has(&[self.name()]) };

        let has_kind =
            || words(command).any(|it| it == "all" || Kind::from_word(it) == Some(key.kind));
        let is_chosen = || has(&[self.name(), "-l", "--selector", "--all"]) && has_kind();
        has(&["uninstall"]) || has(&["delete"]) && (has(&["-f", "-k"]) || is_chosen())
    }

    /// Whether the author means it to go now. Solutions have no steps, so they count only for what
    /// no step tells the learner to delete.
    fn is_meant_to_go(&self, object: Option<&Object>, lesson: &Lesson) -> bool {
        let hits = |command: &str| {
            self.is_removed_by(command) && object.is_none_or(|it| may_select(command, it))
        };
        let removes = |text: &str| text.split(['\n', '`']).any(hits);
        let asks = |step: &Step| texts(step).any(removes);
        let spec = lesson.scenario.spec();

        if spec.steps.iter().any(asks) {
            spec.steps.iter().take(lesson.current + 1).skip(lesson.shown).any(asks)
        } else {
            spec.solutions.iter().flat_map(|it| &it.run).any(|line| removes(line))
        }
    }
}

/// Whether the object has each label that the command's selector asks for with `KEY=VALUE`.
fn may_select(command: &str, object: &Object) -> bool {
    let mut from_flag = command.split(' ').skip_while(|word| !matches!(*word, "-l" | "--selector"));
    let Some(selector) = from_flag.nth(1) else { return true };

    let is_word = |text: &str| words(text).count() == 1;
    let wanted = selector.split(',').filter_map(|term| term.split_once('='));
    wanted
        .filter(|(key, value)| is_word(key) && is_word(value))
        .all(|(key, value)| object.meta().label(key) == Some(value))
}

fn texts(step: &Step) -> impl Iterator<Item = &str> {
    let hints = step.hints.iter().flat_map(|hint| [hint.text(true), hint.text(false)]);
    hints.chain([&step.say]).map(|text| text.get(Language::English))
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|letter: char| !letter.is_ascii_alphanumeric() && !"-._".contains(letter))
}

#[derive(Clone, Debug)]
struct Deletion {
    thing: Thing,
    at: SimTime,
    step: usize,
}

/// Follows what the learner deletes, until it exists again.
#[derive(Clone, Debug, Default)]
pub(super) struct Deletions {
    found: Vec<Deletion>,
    /// How many causes were looked at.
    causes: usize,
    revision: Revision,
    /// The learner's recent calls of kubectl and helm.
    calls: Vec<(SimTime, Arc<str>)>,
    step: usize,
    /// The last revision before the learner's first try in that step. What is newer can be made again.
    untouched: Revision,
    missing_files: Vec<String>,
}

impl Lesson {
    pub(super) fn watch_deletions(&mut self, cluster: &Cluster) {
        if self.is_sandbox() || self.scenario.pages().is_some() {
            return;
        }

        let mut deletions = std::mem::take(&mut self.deletions);
        deletions.observe(self, cluster);
        self.deletions = deletions;
    }
}

impl Deletions {
    fn observe(&mut self, lesson: &Lesson, cluster: &Cluster) {
        self.found.retain(|it| !it.thing.exists(cluster));

        let has_tried = lesson.has_tried(lesson.current);
        if std::mem::replace(&mut self.step, lesson.current) != lesson.current || !has_tried {
            self.untouched = self.revision;
        }
        if has_tried {
            self.find_new(lesson, cluster);
        }

        self.causes = cluster.trace().len();
        self.revision = cluster.store().map_or(self.revision, |store| store.revision());
    }

    fn find_new(&mut self, lesson: &Lesson, cluster: &Cluster) {
        let steps_left = &lesson.scenario.spec().steps[lesson.current..];
        let is_named = |thing: &Thing| steps_left.iter().any(|step| thing.is_named_in(step));

        let mut needed = self.removed_files(lesson, cluster);
        needed.retain(|file| is_named(file) && !file.is_meant_to_go(None, lesson));

        self.note_calls(cluster);
        for (object, created) in self.removed_objects(cluster) {
            let thing = Thing::Object(object.key());
            let is_given = object.created_at().as_secs() < lesson.arrived_at().as_secs();
            let is_earlier = created <= self.untouched;
            let is_learners_doing = self.calls.iter().any(|(_, call)| thing.is_removed_by(call));
            let is_needed = is_given || is_earlier && is_named(&thing);
            if is_learners_doing && is_needed && !thing.is_meant_to_go(Some(&object), lesson) {
                needed.push(thing);
            }
        }

        for thing in needed {
            if self.found.len() < DELETIONS_MAX {
                self.found.push(Deletion { thing, at: cluster.now(), step: lesson.current });
            }
        }
    }

    fn removed_files(&mut self, lesson: &Lesson, cluster: &Cluster) -> Vec<Thing> {
        // Every change of a file counts as a try.
        if lesson.tries.last_at() != Some(cluster.now()) {
            return Vec::new();
        }

        let given = lesson.scenario.files().keys().filter(|path| !path.ends_with('/'));
        let missing = given.filter(|path| !cluster.workstation().has_file(path)).cloned().collect();
        let known = std::mem::replace(&mut self.missing_files, missing);
        self.missing_files
            .iter()
            .filter(|it| !known.contains(it))
            .cloned()
            .map(Thing::File)
            .collect()
    }

    fn note_calls(&mut self, cluster: &Cluster) {
        let trace = cluster.trace();
        for (id, cause) in trace.iter_from(self.causes) {
            // The scenario's own commands have a detail.
            let is_call = CauseVerb::Run.is_of(cause) && trace.detail::<CauseDetail>(id).is_none();
            if is_call && words(&cause.text).any(|word| matches!(word, "delete" | "uninstall")) {
                self.calls.push((cause.at, Arc::clone(&cause.text)));
            }
        }
        self.calls.retain(|(at, _)| cluster.now() <= *at + COMMAND_TIME);
    }

    /// Those that have begun to go since the last observation, and that no owner will replace. Each
    /// has the revision of its creation.
    fn removed_objects(&self, cluster: &Cluster) -> Vec<(Object, Revision)> {
        let everything = KeyRange::prefix("/registry/");
        let store = cluster.store().filter(|_| !self.calls.is_empty());
        // After a compaction or a restore there are no events to go by.
        let Some(Ok(events)) = store.map(|it| it.events(&everything, self.revision.next())) else {
            return Vec::new();
        };

        let removed = events.into_iter().filter_map(|event| {
            let entry = event.previous.as_deref()?;
            let before = Stored::read(entry)?;
            let after = event.current.as_deref().and_then(Stored::read);
            let goes = !before.is_terminating() && after.is_none_or(|it| it.is_terminating());
            let is_made = before.controller().is_some()
                || matches!(before.kind(), Kind::Event | Kind::Lease | Kind::Endpoints);
            (goes && !is_made).then_some((before, entry.create_revision))
        });
        removed.collect()
    }
}
