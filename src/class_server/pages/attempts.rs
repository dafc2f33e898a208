//! The results of every attempt, goal by goal.

use podlab_engine::Sort;
use podlab_scenario::Language;
use podlab_session::grade::{GoalGrade, GoalResult, Grade};

use super::{Words, captions, escaped};

const COLUMNS: [Words; 6] = [
    Words("Name", "姓名", "姓名"),
    Words("Points", "分數", "分数"),
    Words("Goals, and when they were reached", "目標與達成時間", "目标与达成时间"),
    Words("Questions", "問題", "问题"),
    Words("Hints", "提示", "提示"),
    Words("Wrong answers", "錯誤做法", "错误做法"),
];

/// One table for each lesson.
pub(super) fn tables(grades: &[Grade], language: Language) -> String {
    let mut grades: Vec<&Grade> = grades.iter().collect();
    grades.stable_sort_by_key(|grade| (&grade.lesson, grade.person.to_lowercase()));
    let captions = captions(&COLUMNS, language);

    let mut tables = String::new();
    for lesson in grades.chunk_by(|one, other| one.lesson == other.lesson) {
        let details = lesson.iter().find_map(|grade| grade.details.as_ref());
        let title = details.map_or(&lesson[0].lesson, |details| &details.title);
        let rows: String = lesson.iter().copied().map(result_row).collect();
        tables += &format!(
            "<h2>{}</h2><table><thead><tr>{captions}</tr></thead>\n{rows}</table>",
            escaped(title)
        );
    }
    tables
}

fn result_row(grade: &Grade) -> String {
    let wrong: Vec<&str> =
        grade.goals.iter().flat_map(|goal| &goal.wrong_answers).map(String::as_str).collect();

    let cells = [
        format!("<a href=\"./{}\">{}</a>", escaped(&grade.file), escaped(&grade.person)),
        format!("{}/{}", grade.points, grade.points_max),
        format!(
            "{}<em>{}</em>",
            grade.goals.iter().map(goal_line).collect::<String>(),
            escaped(&grade.remarks())
        ),
        format!(
            "{}/{}",
            total(grade, |goal| goal.questions_right),
            total(grade, |goal| goal.questions)
        ),
        total(grade, |goal| goal.hints).to_string(),
        escaped(&wrong.join(", ")),
    ];
    format!("<tr><td>{}</td></tr>\n", cells.join("</td><td>"))
}

fn goal_line(goal: &GoalGrade) -> String {
    let result = match (goal.reached_seconds, goal.result) {
        (Some(seconds), _) => format!("✔ {}:{:02}", seconds / 60, seconds % 60),
        (None, GoalResult::Unknown) => "?".to_owned(),
        (None, _) => "✘".to_owned(),
    };
    format!("<div><b>{result}</b> {}</div>", escaped(&goal.title))
}

/// The sum of `count` over all goals.
fn total(grade: &Grade, count: fn(&GoalGrade) -> usize) -> usize {
    grade.goals.iter().map(count).sum()
}
