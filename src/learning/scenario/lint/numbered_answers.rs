//! Finds the numbers that choose another option than their author means. The `answer` of a question
//! counts from 0, and the command `answer` counts from 1.

use super::Lint;
use crate::format::{Predict, RightOption};
use crate::text::Language;

impl Lint<'_> {
    pub(super) fn numbered_answers(&mut self) {
        let spec = self.scenario.spec();
        for (index, step) in spec.steps.iter().enumerate() {
            if let Some(question) = &step.predict {
                self.number_of_question(
                    &format!("{}/predict/answer", spec.step_pointer(index)),
                    question,
                );
            }
        }

        let questions = Vec::from_iter(spec.steps.iter().filter_map(|step| step.predict.as_ref()));
        for (index, solution) in spec.solutions.iter().enumerate() {
            let lines = solution.run.iter().enumerate();
            let answers = Vec::from_iter(lines.filter(|(_, line)| line.starts_with("answer ")));
            // Otherwise only a run can tell which question each of them is for.
            if answers.len() == questions.len() {
                for ((line, _), question) in answers.into_iter().zip(&questions) {
                    self.number_of_command(
                        &format!("/spec/solutions/{index}/run/{line}"),
                        question,
                    );
                }
            }
        }
    }

    fn number_of_question(&mut self, at: &str, question: &Predict) {
        if let RightOption::Index(number) = question.written_answer
            && let Some(chosen) = question.options.get(number)
            && question.index_of(&number.to_string()).is_some_and(|meant| meant != number)
        {
            let chosen = chosen.say.get(Language::English);
            let message =
                format!("a number counts the options from 0, so this makes \"{chosen}\" right");
            self.warning(at, message, format!("write the option's text in quotes: \"{number}\""));
        }
    }

    fn number_of_command(&mut self, at: &str, question: &Predict) {
        // The loader has replaced the texts of options by numbers, so this reads the file.
        let written = self.scenario.written(at);
        let line = written.span().and_then(|span| written.source.text.get(span.value.bytes()));
        let number =
            line.and_then(|line| line.trim().strip_prefix("answer ")?.parse::<usize>().ok());
        let Some(number) = number else { return };
        let right = question.answer;

        let is_copied = match &question.written_answer {
            RightOption::Index(index) => *index == number,
            RightOption::Text(text) => *text == number.to_string(),
        };
        if is_copied && right < question.options.len() && number != right + 1 {
            let message = "this command counts the options from 1, so it chooses a wrong one";
            self.warning(at, message, format!("write `answer {}`", right + 1));
        }
    }
}
