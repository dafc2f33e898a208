//! The question of a step, with its options and its answer.

use std::collections::BTreeMap;
use std::fmt;

use schemars::JsonSchema;
use serde::de::{self, Visitor};
use serde::{Deserialize, Deserializer};

use podlab_model::suggest;

use super::ScenarioSpec;
use crate::load_failure::Flaw;
use crate::text::Text;

/// A question before the answer can be seen.
#[derive(Clone, Debug, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Predict {
    /// The question.
    pub ask: Text,
    /// What can be answered.
    pub options: Vec<Choice>,
    /// The text of the right option, or its number counted from 0.
    #[serde(rename = "answer")]
    pub(crate) written_answer: RightOption,
    /// The index of the right option, which the loader looks up.
    #[serde(skip)]
    pub answer: usize,
    /// Why that is right.
    #[serde(default)]
    pub because: Text,
}

/// One option of a question.
#[derive(Clone, Debug, Deserialize, JsonSchema)]
#[serde(from = "WrittenChoice")]
pub struct Choice {
    pub say: Text,
    pub reply: Text,
}

#[derive(Deserialize, JsonSchema)]
#[serde(untagged, deny_unknown_fields)]
enum WrittenChoice {
    /// A wrong option, with the reply to whoever has chosen it.
    Replied {
        say: Text,
        #[serde(default)]
        reply: Text,
    },
    /// The same without `say`, as in `{en: Never, reply: It does.}`.
    #[schemars(skip)]
    Translated(TranslatedChoice),
    // Last, because any mapping of strings is a text.
    Plain(Text),
}

#[derive(Deserialize)]
struct TranslatedChoice {
    reply: Text,
    #[serde(flatten)]
    texts: BTreeMap<String, String>,
}

#[derive(Clone, Debug, JsonSchema)]
#[schemars(untagged, inline)]
pub(crate) enum RightOption {
    Text(String),
    Index(usize),
}

impl Predict {
    pub(crate) fn index_of(&self, text: &str) -> Option<usize> {
        self.options.iter().position(|option| option.texts().contains(&text))
    }
}

impl Choice {
    /// The option in each of its languages.
    fn texts(&self) -> Vec<&str> {
        match &self.say {
            Text::Empty => Vec::new(),
            Text::Plain(text) => vec![text],
            Text::ByLanguage(texts) => texts.values().map(String::as_str).collect(),
        }
    }
}

impl From<WrittenChoice> for Choice {
    fn from(written: WrittenChoice) -> Self {
        match written {
            WrittenChoice::Replied { say, reply } => Self { say, reply },
            WrittenChoice::Translated(TranslatedChoice { reply, texts }) => {
                Self { say: Text::ByLanguage(texts), reply }
            }
            WrittenChoice::Plain(say) => Self { say, reply: Text::Empty },
        }
    }
}

// The error of an untagged enum would not say what was found in place of the answer.
impl<'de> Deserialize<'de> for RightOption {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(RightOptionVisitor)
    }
}

struct RightOptionVisitor;

impl Visitor<'_> for RightOptionVisitor {
    type Value = RightOption;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("the text of an option")
    }

    fn visit_str<E: de::Error>(self, text: &str) -> Result<RightOption, E> {
        Ok(RightOption::Text(text.to_owned()))
    }

    fn visit_u64<E: de::Error>(self, index: u64) -> Result<RightOption, E> {
        usize::try_from(index).map(RightOption::Index).map_err(E::custom)
    }
}

/// Looks up the answer of each question, and refuses the first that is none of its options.
pub(crate) fn resolve_answers(spec: &mut ScenarioSpec) -> Result<(), Flaw> {
    for index in 0..spec.steps.len() {
        let step = &spec.step_pointer(index);
        let Some(question) = &mut spec.steps[index].predict else { continue };
        question.answer = match &question.written_answer {
            RightOption::Index(option) => *option,
            RightOption::Text(answer) => {
                question.index_of(answer).ok_or_else(|| unknown_answer(step, question, answer))?
            }
        };
    }
    Ok(())
}

fn unknown_answer(step: &str, question: &Predict, answer: &str) -> Flaw {
    let texts = question.options.iter().flat_map(Choice::texts);
    let hint = match suggest::closest(answer, texts) {
        Some(close) => format!("did you mean \"{close}\"?"),
        None => "copy the text of the right option".to_owned(),
    };
    Flaw {
        pointer: format!("{step}/predict/answer"),
        message: format!("\"{answer}\" is not one of the options"),
        hint: Some(hint),
    }
}

/// Replaces `answer TEXT` in solutions and wrong answers by `answer NUMBER`.
pub(crate) fn number_answer_commands(spec: &mut ScenarioSpec) {
    let solutions = spec.solutions.iter_mut().map(|solution| &mut solution.run);
    for script in solutions.chain(spec.wrong.iter_mut().map(|wrong| &mut wrong.run)) {
        // A script answers in the order of the questions, but may leave some out.
        let mut open = spec.steps.iter().filter_map(|step| step.predict.as_ref());
        for line in script {
            let Some(answer) = line.trim().strip_prefix("answer ").map(str::trim) else { continue };
            if answer.parse::<usize>().is_ok() {
                open.next();
                continue;
            }

            let unquoted = answer.trim_matches(['"', '\'']);
            if let Some(index) = open.find_map(|it| it.index_of(answer).or(it.index_of(unquoted))) {
                *line = format!("answer {}", index + 1);
            }
        }
    }
}
