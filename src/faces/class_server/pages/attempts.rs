//! The results of every attempt, goal by goal.

use podlab_engine::Sort;
use podlab_scenario::Language;
use podlab_session::grade::{GoalGrade, GoalResult, Grade};

use super::{UNKNOWN, Words, captions, escaped};

const COLUMNS: [Words; 6] = [
    Words("Name", "姓名", "姓名"),
    Words("Points", "分數", "分数"),
    Words("Goals, and when they were reached", "目標與達成時間", "目标与达成时间"),
    Words("Questions", "問題", "问题"),
    Words("Hints", "提示", "提示"),
    Words("Wrong fixes", "錯誤做法", "错误做法"),
];

const RECORDED: Words = Words("recorded, not verified", "紀錄所載，未經驗證", "记录所载，未经验证");

/// One table for each lesson.
pub(super) fn tables(grades: &[Grade], language: Language) -> String {
    let mut grades: Vec<&Grade> = grades.iter().collect();
    grades.stable_sort_by_key(|grade| (&grade.lesson, grade.person.to_lowercase()));
    let captions = captions(&COLUMNS, language);

    let mut tables = String::new();
    for lesson in grades.chunk_by(|one, other| one.lesson == other.lesson) {
        let details = lesson.iter().find_map(|grade| grade.details.as_ref());
        let title = details.map_or(&lesson[0].lesson, |details| &details.title);
        let rows: String = lesson.iter().map(|grade| result_row(grade, language)).collect();
        tables += &format!(
            "<h2>{}</h2><table><thead><tr>{captions}</tr></thead>\n{rows}</table>",
            escaped(title)
        );
    }
    tables
}

fn result_row(grade: &Grade, language: Language) -> String {
    let wrong: Vec<&str> =
        grade.goals.iter().flat_map(|goal| &goal.wrong_answers).map(String::as_str).collect();

    let known = |cell: String| if grade.error.is_some() { UNKNOWN.to_owned() } else { cell };

    let cells = [
        format!("<a href=\"./{}\">{}</a>", escaped(&grade.file), escaped(&grade.person)),
        known(points(grade, language)),
        format!(
            "{}<em>{}</em>",
            grade.goals.iter().map(goal_line).collect::<String>(),
            escaped(&grade.remarks())
        ),
        known(format!(
            "{}/{}",
            total(grade, |goal| goal.questions_right),
            total(grade, |goal| goal.questions)
        )),
        known(total(grade, |goal| goal.hints).to_string()),
        escaped(&wrong.join(", ")),
    ];
    format!("<tr><td>{}</td></tr>\n", cells.join("</td><td>"))
}

fn points(grade: &Grade, language: Language) -> String {
    let mut cell = format!("{}/{}", grade.points, grade.points_max);
    if let Some(recorded) = grade.recorded_result() {
        let label = RECORDED.get(language);
        cell += &format!("<div><em>{}/{} {label}</em></div>", recorded.points, grade.points_max);
    }
    cell
}

fn goal_line(goal: &GoalGrade) -> String {
    let result = match (goal.reached_seconds, goal.result) {
        (Some(seconds), _) => format!("✔ {}:{:02}", seconds / 60, seconds % 60),
        (None, GoalResult::Unknown) => UNKNOWN.to_owned(),
        (None, _) => "✘".to_owned(),
    };
    format!("<div><b>{result}</b> {}</div>", escaped(&goal.title))
}

/// The sum of `count` over all goals.
fn total(grade: &Grade, count: fn(&GoalGrade) -> usize) -> usize {
    grade.goals.iter().map(count).sum()
}
