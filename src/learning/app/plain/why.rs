//! An answer as lines of text, for the word `why` and for `podlab why`.

use podlab_explain::diagnosis::Subject;
use podlab_model::Kind;

use super::block::Block;
use crate::listing;
use crate::why::{
    Answer, Intended, Question, QuestionError, Reader, Row, Situation, Survey, command_for,
};

/// A question without a subject is answered with at most this many to choose from.
const OFFERS_MAX: usize = 12;

/// Answers the word `why`. The error says what is wrong with the question, and offers others.
///
/// # Errors
/// If the arguments name nothing that the cluster has.
pub fn reply(reader: &Reader<'_>, arguments: &[String]) -> Result<Vec<Block>, Vec<Block>> {
    reply_in_lesson(reader, Intended::default(), arguments)
}

/// Like [`reply`], where a solved lesson may have left something broken on purpose.
///
/// # Errors
/// As [`reply`].
pub fn reply_in_lesson(
    reader: &Reader<'_>,
    intended: Intended<'_>,
    arguments: &[String],
) -> Result<Vec<Block>, Vec<Block>> {
    match Question::parse(arguments).and_then(|question| question.subject(reader.cluster)) {
        Ok(subject) => Ok(about(reader, intended, subject)),
        Err(QuestionError::Nothing) => Err(offers(reader, intended)),
        Err(error @ QuestionError::Subject(_)) => {
            Err([vec![Block::Text(format!("why: {error}"))], offers(reader, intended)].concat())
        }
        Err(error) => Err(vec![Block::Text(format!("why: {error}"))]),
    }
}

/// Like [`reply_in_lesson`], and without arguments about what the learner probably means.
///
/// # Errors
/// As [`reply`], and if there is nothing to explain.
pub fn reply_to_learner(
    reader: &Reader<'_>,
    situation: Situation<'_>,
    arguments: &[String],
) -> Result<Vec<Block>, Vec<Block>> {
    let intended = situation.intended;
    match situation.subject(arguments) {
        Some(subject) => Ok(about(reader, intended, subject)),
        None if !arguments.is_empty() => reply_in_lesson(reader, intended, arguments),
        None => Err(match situation.nothing_to_explain(reader.locale) {
            Some(text) => vec![Block::Text(text)],
            None => offers(reader, intended),
        }),
    }
}

fn about(reader: &Reader<'_>, intended: Intended<'_>, subject: Subject) -> Vec<Block> {
    let mut answer = Answer::complete(reader.cluster, subject);
    intended.judge(reader.cluster, &mut answer);
    answer_blocks(reader, &answer)
}

/// What is unwell, or else what the lesson has left broken, or else the Pods of the namespace.
fn offers(reader: &Reader<'_>, intended: Intended<'_>) -> Vec<Block> {
    let cluster = reader.cluster;
    let Survey { problems, on_purpose } = intended.survey(cluster);

    let (title, subjects) = if !problems.is_empty() {
        ("plain-why-unwell", problems)
    } else if !on_purpose.is_empty() {
        ("plain-why-on-purpose", on_purpose.iter().map(|it| it.symptom().subject.clone()).collect())
    } else {
        let pods = cluster.objects(Kind::Pod).into_iter();
        let own = pods.filter(|pod| pod.namespace() == cluster.namespace());
        ("plain-why-which", own.take(OFFERS_MAX).map(|pod| Subject::Object(pod.key())).collect())
    };

    let commands = subjects.iter().filter_map(|subject| command_for(subject, cluster));
    let mut blocks = vec![Block::Text(reader.locale.text(title))];
    blocks.extend(commands.take(OFFERS_MAX).map(Block::command));
    blocks
}

#[must_use]
pub fn answer_blocks(reader: &Reader<'_>, answer: &Answer) -> Vec<Block> {
    answer.rows(reader).into_iter().flat_map(|row| blocks(reader, row)).collect()
}

#[must_use]
pub fn blocks(reader: &Reader<'_>, row: Row) -> Vec<Block> {
    let block = match row {
        Row::Title { subject, status, .. } => {
            Block::Text(format!("{subject}  {status}").trim_end().to_owned())
        }
        Row::Heading(text) => Block::Heading(text),
        Row::Paragraph(text, _) | Row::Root(text) => Block::Text(text),
        Row::Item(text, _) => Block::Item { number: None, text },
        Row::Detail(text, _) => Block::Text(format!("  {text}")),
        Row::Link { subject, name, text } => match command_for(&subject, reader.cluster) {
            Some(line) => Block::Choice { line, label: text },
            None if text.is_empty() => Block::Text(format!("  {name}")),
            None => Block::Text(format!("  {name}: {text}")),
        },
        Row::Command(commands) => return commands.lines().map(Block::command).collect(),
        Row::Listing(lines) => Block::Code(listing::as_text(&lines)),
        Row::Moment { clock, text, .. } => Block::Text(format!("{clock:>10}  {text}")),
    };
    vec![block]
}
