//! Lessons and exams as a learner plays them, their attempts, and `why`.

/// Exams, on-call nights and learning paths.
mod assessment;
/// Sessions as text, and their replay.
mod attempt;
/// The terms of the Chinese texts.
mod chinese;
/// The dead ends that `podlab test --clumsy` finds.
mod clumsy;
/// The points of a task that is partly solved, and the check that nobody may do too much.
mod exam_scoring;
/// Exams with hosts and questions, their results and drills.
mod full_exam;
/// Lessons as pages to print.
mod handout;
/// Generated incidents, and *why* on them.
mod incidents;
/// The manifests of the reference.
mod reference;
/// Every scenario against its solutions and wrong answers.
mod solutions;
/// The `why` explanations.
mod why;
/// Steps of lessons, played in other ways than their texts ask for.
mod wrong_turns;
