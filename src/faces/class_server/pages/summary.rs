//! A report as a page: who has passed, what was hardest, and a row for each person.

use podlab_classroom::weights::Percent;
use podlab_scenario::Language;
use podlab_scenario::course::Course;

use super::{UNKNOWN, Words, captions, escaped, with_code};
use crate::report::{Answers, Attendance, Item, ItemKind, Person, Report, Share, Verdict};

/// With more lessons than this, only the CSV has a column for each.
const LESSON_COLUMNS_MAX: usize = 8;
const HARDEST_MAX: usize = 5;

const RESULTS: Words = Words("Results", "成績", "成绩");
const UNDER_WAY: Words = Words("The class has not ended.", "課堂尚未結束。", "课堂尚未结束。");
const PEOPLE: Words = Words("People", "人數", "人数");
const AVERAGE: Words = Words("Average", "平均", "平均");
const BEHIND: Words = Words(
    "Participants whose latest inputs are not graded yet (…):",
    "最新操作尚未評分的座位（…）：",
    "最新操作尚未评分的座位（…）：",
);
const LESSONS: Words = Words("Lessons", "課程", "课程");
const TOGETHER: Words = Words("all lessons together", "所有課程合計", "所有课程合计");
const LESSON_COLUMNS: [Words; 5] = [
    Words("", "", ""),
    Words("Lesson", "課程", "课程"),
    Words("Points", "分數", "分数"),
    Words("Share of the grade", "成績比重", "成绩权重"),
    Words("Pass mark", "及格標準", "及格标准"),
];
const PASSED: Words = Words("Passed", "通過", "通过");
const FAILED: Words = Words("Not passed", "未通過", "未通过");
const NEEDED: Words = Words(", needs", "，需要", "，需要");
const NAME: Words = Words("Name", "姓名", "姓名");
const RESULT_COLUMNS: [Words; 7] = [
    Words("Points", "總分", "总分"),
    Words("Grade, %", "成績（%）", "成绩（%）"),
    Words("Result", "結果", "结果"),
    Words("Right answers", "答對", "答对"),
    Words("Wrong", "答錯", "答错"),
    Words("Unanswered", "未作答", "未作答"),
    Words("Hints", "提示", "提示"),
];
const WEIGHTED_GRADE: Words = Words("Weighted grade, %", "加權成績（%）", "加权成绩（%）");
const UNWEIGHTED: Words = Words("unweighted", "未加權", "未加权");
const ATTENDED: Words = Words("Lessons attended:", "參加的課數：", "参加的课数：");
const SO_FAR: Words = Words("so far", "目前", "目前");
const ABSENT: Words = Words("Did not come", "缺席", "缺席");
const UNLISTED: Words = Words("Not on the roster", "不在名冊上", "不在名单上");
const EXTRA_MINUTES: Words = Words("Extra minutes:", "延長分鐘數：", "延长分钟数：");
const BY_TEACHER: Words =
    Words("Goals done by the teacher:", "由老師完成的目標：", "由老师完成的目标：");
const HARDEST_CONCEPTS: Words = Words("The hardest concepts", "最難的概念", "最难的概念");
const CONCEPT_COLUMNS: [Words; 4] = [
    Words("Concept", "概念", "概念"),
    Words("People who struggled", "遇到困難的人數", "遇到困难的人数"),
    Words("Wrong answers", "答錯", "答错"),
    Words("Hints", "提示", "提示"),
];
const HARDEST_GOALS: Words = Words("The hardest goals", "最難的目標", "最难的目标");
const GOAL_COLUMNS: [Words; 5] = [
    Words("Goal", "目標", "目标"),
    Words("Reached", "達成", "达成"),
    Words("Tried and failed", "嘗試未果", "尝试未果"),
    Words("Not tried", "未嘗試", "未尝试"),
    Words("Hints", "提示", "提示"),
];
const HARDEST_QUESTIONS: Words = Words("The hardest questions", "最難的問題", "最难的问题");
const QUESTION_COLUMNS: [Words; 4] = [
    Words("Question", "問題", "问题"),
    Words("Right", "答對", "答对"),
    Words("Wrong", "答錯", "答错"),
    Words("Unanswered", "未作答", "未作答"),
];

/// `files` stand beside the page, and get links.
pub(super) fn body(report: &Report, files: &[&str], language: Language) -> String {
    let links: Vec<String> =
        files.iter().map(|file| format!("<a href=\"{file}\">{file}</a>")).collect();
    let items = report.hardest();

    [
        heading(report, language),
        format!("<nav>{}</nav>", links.join(" ")),
        figures(report, language),
        lessons(report, language),
        concepts(report, language),
        hardest(&items, ItemKind::Goal, language),
        hardest(&items, ItemKind::Question, language),
        people(report, language),
    ]
    .concat()
}

fn heading(report: &Report, language: Language) -> String {
    let results = RESULTS.get(language);
    let Some(heading) = &report.heading else { return format!("<h1>{results}</h1>") };

    let state = if heading.has_ended { "" } else { UNDER_WAY.get(language) };
    format!(
        "<h1>{results}: {}</h1><p>{} <em>{state}</em></p>",
        escaped(&heading.class),
        heading.dates()
    )
}

fn figures(report: &Report, language: Language) -> String {
    let people = &report.people;
    let passed = people.iter().filter(|person| report.verdict(person) == Verdict::Passed).count();
    let (absent, present): (Vec<&Person>, Vec<&Person>) =
        people.iter().partition(|person| person.attendance == Attendance::Absent);
    let grades = Vec::from_iter(present.iter().filter_map(|person| report.grade(person)));
    let hundredths: u64 = grades.iter().map(|grade| grade.hundredths).sum();
    let average = match hundredths.checked_div(100 * grades.len() as u64) {
        None if !present.is_empty() => UNKNOWN.to_owned(),
        average => format!("{} %", average.unwrap_or(0)),
    };
    let absent = match absent.len() {
        0 => String::new(),
        count => format!("<div><dt>{}<dd>{count}</div>", ABSENT.get(language)),
    };

    let mut html =
        format!("<dl><div><dt>{}<dd>{}</div>{absent}", PEOPLE.get(language), people.len());
    // Nobody passes or fails a class that only watches experiments.
    if report.lessons.iter().any(|lesson| lesson.points_max > 0) {
        html += &format!(
            "<div><dt>{}<dd>{passed}</div><div><dt>{}<dd>{average}</div>",
            PASSED.get(language),
            AVERAGE.get(language),
        );
    }
    html += "</dl>";

    let behind = people.iter().filter(|person| person.is_behind()).count();
    if behind > 0 {
        html += &format!("<p><em>{} {behind}</em></p>", BEHIND.get(language));
    }
    html
}

fn table(title: &str, class: &str, captions: &str, rows: &str) -> String {
    format!(
        "<h2>{title}</h2><table class=\"{class}\"><thead><tr>{captions}</tr></thead>\n{rows}</table>"
    )
}

fn row(cells: &[String]) -> String {
    format!("<tr><td>{}</td></tr>\n", cells.join("</td><td>"))
}

fn lessons(report: &Report, language: Language) -> String {
    let mut rows = String::new();
    for ((lesson, share), number) in report.lessons.iter().zip(report.shares()).zip(1_usize..) {
        let mark = match lesson.pass_mark {
            _ if share == Percent::default() => "–".to_owned(),
            Some(own) => format!("{own} %"),
            None => format!("{} % <small>{}</small>", report.pass_mark, TOGETHER.get(language)),
        };
        rows += &row(&[
            format!("#{number}"),
            escaped(&lesson.title),
            lesson.points_max.to_string(),
            format!("{share} %"),
            mark,
        ]);
    }
    table(LESSONS.get(language), "", &captions(&LESSON_COLUMNS, language), &rows)
}

/// Nothing if everybody has managed everything of that kind without a hint.
fn concepts(report: &Report, language: Language) -> String {
    let mut rows = String::new();
    for it in report.hard_concepts().into_iter().take(HARDEST_MAX) {
        // An author's own concept has no title.
        let title =
            Course::get().concept(it.concept).map_or(it.concept, |it| it.title.get(language));
        let share = format!("{} / {}", it.struggling, it.people);
        rows += &row(&[escaped(title), share, it.wrong_answers.to_string(), it.hints.to_string()]);
    }

    if rows.is_empty() {
        return rows;
    }
    table(HARDEST_CONCEPTS.get(language), "figures", &captions(&CONCEPT_COLUMNS, language), &rows)
}

fn hardest(items: &[Item<'_>], kind: ItemKind, language: Language) -> String {
    let of_kind = items.iter().filter(|item| item.kind == kind);
    // What nobody has tried may be easy.
    let hard = of_kind.filter(|item| item.answers.wrong > 0 || item.hints > 0);

    let mut rows = String::new();
    for item in hard.take(HARDEST_MAX) {
        let Answers { right, wrong, unanswered } = item.answers;
        let mut cells =
            vec![format!("{} <small>{}</small>", with_code(item.title), escaped(item.lesson))];
        cells.extend([right, wrong, unanswered].map(|count| count.to_string()));
        cells.extend((kind == ItemKind::Goal).then(|| item.hints.to_string()));
        rows += &row(&cells);
    }

    let (title, columns) = match kind {
        _ if rows.is_empty() => return rows,
        ItemKind::Goal => (HARDEST_GOALS, GOAL_COLUMNS.as_slice()),
        ItemKind::Question => (HARDEST_QUESTIONS, QUESTION_COLUMNS.as_slice()),
    };
    table(title.get(language), "figures", &captions(columns, language), &rows)
}

fn people(report: &Report, language: Language) -> String {
    let shown = if report.lessons.len() <= LESSON_COLUMNS_MAX { report.lessons.len() } else { 0 };
    let mut head = captions(&[NAME], language);
    for (lesson, number) in report.lessons[..shown].iter().zip(1_usize..) {
        head += &format!("<th title=\"{}\">#{number}</th>", escaped(&lesson.title));
    }
    let mut columns = RESULT_COLUMNS;
    if report.weights.is_some() {
        columns[1] = WEIGHTED_GRADE;
    }
    head += &captions(&columns, language);

    let rows = report.people.iter().map(|person| person_row(report, person, shown, language));
    table(PEOPLE.get(language), "figures", &head, &rows.collect::<String>())
}

fn points_cell(report: &Report, person: &Person, language: Language) -> String {
    let Some(total) = report.total(person) else { return UNKNOWN.to_owned() };

    let behind = if person.is_behind() { " …" } else { "" };
    let mut points = format!("{}/{}{behind}", total.points, total.points_max);
    if report.weights.is_some() {
        points += &format!(" <small>({} % {})</small>", total.percent(), UNWEIGHTED.get(language));
    }
    points
}

/// While the class goes on, the grade of what the person has worked on stands beside it.
fn grade_cell(report: &Report, person: &Person, language: Language) -> String {
    let Some(grade) = report.grade(person) else { return UNKNOWN.to_owned() };
    let is_under_way = report.heading.as_ref().is_some_and(|heading| !heading.has_ended);
    match report.grade_so_far(person).filter(|so_far| is_under_way && *so_far != grade) {
        Some(so_far) => format!("{grade} <small>({} {so_far})</small>", SO_FAR.get(language)),
        None => grade.to_string(),
    }
}

/// A good grade does not make up for a missed pass mark, so each of those is named.
fn failed_cell(report: &Report, person: &Person, language: Language) -> String {
    let mut html = format!("<em>{}</em>", FAILED.get(language));
    for missed in report.shortfalls(person) {
        let what = escaped(missed.assessment.unwrap_or(LESSONS.get(language)));
        let needed = NEEDED.get(language);
        html += &format!(" <small>{what}: {} %{needed} {} %</small>", missed.reached, missed.mark);
    }
    html
}

fn person_row(report: &Report, person: &Person, shown: usize, language: Language) -> String {
    let mut name = escaped(&person.name);
    if let Some(identifier) = person.enrolled.as_ref().and_then(|it| it.first_identifier()) {
        name += &format!(" <small>{}</small>", escaped(identifier));
    }
    if person.attendance == Attendance::Unlisted {
        name += &format!(" <small><em>{}</em></small>", UNLISTED.get(language));
    }
    if let Some(Share { given, all }) = person.partial_attendance() {
        name += &format!(" <small><em>{} {given} / {all}</em></small>", ATTENDED.get(language));
    }
    if person.extra_minutes > 0 {
        name +=
            &format!(" <small>{} {}</small>", EXTRA_MINUTES.get(language), person.extra_minutes);
    }
    if person.teachers_goals() > 0 {
        name +=
            &format!(" <small>{} {}</small>", BY_TEACHER.get(language), person.teachers_goals());
    }
    for error in person.errors() {
        name += &format!(" <small><em>{}</em></small>", escaped(error));
    }

    let mut cells = vec![name];
    for (lesson, cell) in report.lessons[..shown].iter().zip(&person.cells) {
        let is_solved = cell.grade.as_ref().is_some_and(|grade| grade.solved);
        cells.push(match cell.known_score(lesson) {
            None if cell.error().is_some() => UNKNOWN.to_owned(),
            Some(score) if score.points_max > 0 => score.points.to_string(),
            Some(_) if is_solved => "✔".to_owned(),
            _ => "–".to_owned(),
        });
    }

    cells.push(points_cell(report, person, language));
    cells.push(grade_cell(report, person, language));
    cells.push(match report.verdict(person) {
        _ if person.attendance == Attendance::Absent => {
            format!("<em>{}</em>", ABSENT.get(language))
        }
        Verdict::Passed => format!("<strong>{}</strong>", PASSED.get(language)),
        Verdict::Failed => failed_cell(report, person, language),
        Verdict::Open => UNKNOWN.to_owned(),
    });

    let Answers { right, wrong, unanswered } = person.answers();
    for count in [right, wrong, unanswered, person.hints()] {
        cells.push(if person.has_errors() { UNKNOWN.to_owned() } else { count.to_string() });
    }
    row(&cells)
}
