//! The cards of the review in `assets/cards`: small tasks and questions, with new names and numbers
//! in each draw. `docs/guides/course.md` has their form.

use std::sync::{Arc, LazyLock};

use serde::Deserialize;
use serde_json::{Map, Value, json};

use podlab_engine::Seed;

use super::task::fill;
use super::{finish, shuffle};
use crate::incident::{self, Topic};
use crate::load::decode_asset;
use crate::scenario::Scenario;
use crate::text::{Language, Text};
use crate::typed_solution::typed;

/// By chapter of the course, and then those that draw an incident.
const FILES: &[&str] = &[
    include_str!("../../../../assets/cards/build-a-shop.yaml"),
    include_str!("../../../../assets/cards/how-kubernetes-works.yaml"),
    include_str!("../../../../assets/cards/find-the-fault.yaml"),
    include_str!("../../../../assets/cards/other-workloads.yaml"),
    include_str!("../../../../assets/cards/starting-and-stopping.yaml"),
    include_str!("../../../../assets/cards/resources-and-placement.yaml"),
    include_str!("../../../../assets/cards/storage.yaml"),
    include_str!("../../../../assets/cards/releases-and-scaling.yaml"),
    include_str!("../../../../assets/cards/networking.yaml"),
    include_str!("../../../../assets/cards/access-and-security.yaml"),
    include_str!("../../../../assets/cards/nodes.yaml"),
    include_str!("../../../../assets/cards/the-control-plane.yaml"),
    include_str!("../../../../assets/cards/extending-and-observing.yaml"),
    include_str!("../../../../assets/cards/the-data-centre.yaml"),
    include_str!("../../../../assets/cards/incidents.yaml"),
];

const APPLICATIONS: &str = "mail billing search gallery tickets orders weather forum wiki maps \
    music news chat blog radio photos books jobsite recipes scores parking library bakery cinema";
const NAMESPACES: &str =
    "alder aspen beech birch cedar elm hazel larch maple oak pine rowan spruce willow";
const WORDS: &str = "amber coral indigo ivory jade lilac olive ruby slate teal violet ochre";

#[derive(Debug, Deserialize)]
pub struct Card {
    pub name: String,
    pub concept: String,
    /// It comes up once one of these is solved.
    pub lessons: Vec<String>,
    pub title: Text,
    /// The topic of the incident that it draws, instead of having content of its own.
    incident: Option<Topic>,
    /// Lists of equal length, which a draw reads at one index.
    #[serde(default)]
    vary: Map<String, Value>,
    /// A [`Content`] with placeholders.
    #[serde(flatten)]
    content: Map<String, Value>,
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(super) struct Content {
    /// Fields of a scenario's spec.
    setup: Map<String, Value>,
    picture: Option<Value>,
    say: Text,
    because: Text,
    pub(super) question: Option<Question>,
    goal: Value,
    hint: Text,
    solution: Vec<String>,
    alternative: Vec<String>,
    /// A plausible attempt that must not pass. Only the tests play it.
    pub(super) wrong: Vec<String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Question {
    ask: Text,
    right: Value,
    /// Each with `say` and `reply`.
    pub(super) wrong: Vec<Value>,
}

/// One draw of a card. Its name is that of its scenario: `review-CARD-7` or `skip-LESSON-7`.
#[derive(Clone, Copy, Debug)]
pub struct CardDraw {
    pub card: &'static Card,
    pub seed: u64,
    /// The lesson that the learner skips by passing this task.
    pub skips: Option<&'static str>,
}

impl Card {
    #[must_use]
    pub fn all() -> &'static [Self] {
        static CARDS: LazyLock<Vec<Card>> = LazyLock::new(|| {
            FILES.iter().flat_map(|file| decode_asset::<Vec<Card>>(file)).collect()
        });
        &CARDS
    }

    #[must_use]
    pub fn is_task(&self) -> bool {
        self.content.contains_key("goal") || self.is_incident()
    }

    #[must_use]
    pub fn is_incident(&self) -> bool {
        self.incident.is_some()
    }

    #[must_use]
    pub fn minutes(&self) -> u32 {
        match (self.is_incident(), self.is_task()) {
            (true, _) => 4,
            (false, true) => 2,
            (false, false) => 1,
        }
    }
}

#[must_use]
pub fn review_name(card: &Card, seed: u64) -> String {
    format!("review-{}-{seed}", card.name)
}

#[must_use]
pub fn skip_name(lesson: &str, seed: u64) -> String {
    format!("skip-{lesson}-{seed}")
}

impl CardDraw {
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        let (kind, rest) = name.split_once('-')?;
        let (subject, seed) = rest.rsplit_once('-')?;
        let seed = seed.parse().ok()?;

        match kind {
            "review" => {
                let card = Card::all().iter().find(|card| card.name == subject)?;
                Some(Self { card, seed, skips: None })
            }
            "skip" => {
                // A task that was written for the lesson names it first.
                let tasks = Card::all().iter().filter(|card| card.is_task() && !card.is_incident());
                let named = tasks.filter_map(|card| {
                    Some((card.lessons.iter().position(|lesson| lesson == subject)?, card))
                });
                let (place, card) = named.min_by_key(|(place, _)| *place)?;
                Some(Self { card, seed, skips: Some(&card.lessons[place]) })
            }
            _ => None,
        }
    }

    #[must_use]
    pub fn name(&self) -> String {
        match self.skips {
            Some(lesson) => skip_name(lesson, self.seed),
            None => review_name(self.card, self.seed),
        }
    }

    #[must_use]
    pub fn scenario(&self) -> Arc<Scenario> {
        if let Some(topic) = self.card.incident {
            let mut spec = incident::for_review(topic, self.seed);
            spec["title"] = json!(self.card.title);
            spec["minutes"] = json!(self.card.minutes());
            return finish(&self.name(), &spec);
        }

        let content = self.content();
        let mut spec = json!({
            "title": self.card.title,
            "minutes": self.card.minutes(),
            "cluster": {
                "controlPlanes": 1,
                "controlPlaneNodes": false,
                "nodes": [{"name": "node", "count": 2}],
            },
            "settle": "20s",
            "steps": [content.step()],
            "solutions": content.solutions(),
            "debrief": content.because,
        });
        for (field, value) in content.setup {
            spec[field] = value;
        }
        finish(&self.name(), &spec)
    }

    pub(super) fn content(&self) -> Content {
        let mut stream = Seed(self.seed).stream(&self.card.name);
        let mut content = Value::Object(self.card.content.clone());
        let mut put = |key: &str, value: &Value| fill(&mut content, &format!("${{{key}}}"), value);

        // Seeds that follow each other go through the variants.
        for (key, values) in &self.card.vary {
            let values = values.as_array().expect("a test draws every card");
            put(key, &values[(self.seed % values.len() as u64) as usize]);
        }

        let words = |list: &str| Vec::from_iter(list.split(' ').map(Value::from));
        for (keys, mut values) in [
            (["app", "other", "third"].as_slice(), words(APPLICATIONS)),
            (&["space", "space2"], words(NAMESPACES)),
            (&["word", "word2"], words(WORDS)),
            (&["port", "port2"], (3_000..9_000).step_by(10).map(Value::from).collect()),
        ] {
            shuffle(&mut values, &mut stream);
            keys.iter().zip(&values).for_each(|(key, value)| put(key, value));
        }

        podlab_model::from_value(content).expect("a test draws every card")
    }
}

impl Content {
    fn step(&self) -> Value {
        let mut step = json!({"say": self.say, "unaided": true});
        if let Some(picture) = &self.picture {
            step["picture"] = picture.clone();
        }

        if let Some(Question { ask, right, wrong }) = &self.question {
            // They are shuffled when they are shown, since they have replies.
            let options = Vec::from_iter([right].into_iter().chain(wrong));
            step["predict"] =
                json!({"ask": ask, "options": options, "answer": 0, "because": self.because});
        } else {
            let commands = format!("```sh\n{}\n```", typed(&self.solution));
            let solution = Language::ALL.map(|language| (language.tag(), commands.as_str()));
            step["goal"] = self.goal.clone();
            step["hints"] = json!([self.hint, Value::from_iter(solution)]);
        }
        step
    }

    fn solutions(&self) -> Value {
        let ways = [("solution", &self.solution), ("alternative", &self.alternative)];
        let written = ways.into_iter().filter(|(_, run)| !run.is_empty());
        written.map(|(name, run)| json!({"name": name, "run": run})).collect()
    }
}
