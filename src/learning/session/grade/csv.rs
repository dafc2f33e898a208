//! Grades as CSV.

use super::{GoalGrade, Grade};

const COLUMNS: &str = "person,lesson,solved,points,points_max,step,goal,result,reached_seconds,hints,questions,questions_right,wrong_answers,commands,notes,file";

/// One row for each person and goal. The result of an attempt with an error is empty.
#[must_use]
pub fn to_csv(grades: &[Grade]) -> String {
    let mut rows = vec![COLUMNS.split(',').map(str::to_owned).collect()];
    for grade in grades {
        let result = match grade.error {
            Some(_) => Default::default(),
            None => {
                [grade.solved.to_string(), grade.points.to_string(), grade.points_max.to_string()]
            }
        };

        // An attempt without goals, such as one that could not be read, still gets a row.
        for cells in
            grade.goals.iter().map(goal_cells).chain(grade.goals.is_empty().then(Default::default))
        {
            let row = [grade.person.clone(), grade.lesson.clone()]
                .into_iter()
                .chain(result.clone())
                .chain(cells)
                .chain([grade.remarks(), grade.file.clone()]);
            rows.push(row.collect());
        }
    }
    csv_text(rows)
}

/// Rows of equal length. The text begins with a byte order mark, without which Excel does not read
/// it as UTF-8.
#[must_use]
pub fn csv_text(rows: Vec<Vec<String>>) -> String {
    let mut writer = csv::Writer::from_writer("\u{feff}".as_bytes().to_vec());
    for row in rows {
        let cells = row.into_iter().map(without_formula);
        writer.write_record(cells).expect("all rows have the same length");
    }

    String::from_utf8(writer.into_inner().expect("memory takes every write"))
        .expect("all cells are text")
}

fn goal_cells(goal: &GoalGrade) -> [String; 9] {
    [
        goal.step.to_string(),
        goal.title.clone(),
        goal.result.as_str().to_owned(),
        goal.reached_seconds.map(|seconds| seconds.to_string()).unwrap_or_default(),
        goal.hints.to_string(),
        goal.questions.to_string(),
        goal.questions_right.to_string(),
        goal.wrong_answers.join(" "),
        goal.commands.join("\n"),
    ]
}

/// A spreadsheet would run a cell that begins like a formula, and a terminal would obey control
/// characters.
fn without_formula(cell: String) -> String {
    let cell = cell.replace(|sign: char| sign.is_control() && sign != '\n', " ");
    if cell.trim_start().starts_with(['=', '+', '-', '@']) { format!("'{cell}") } else { cell }
}
