//! The page for the projector and the results to print. They have no script.

use qrcode::QrCode;
use qrcode::render::{svg, unicode};

use podlab_classroom::class::Class;
use podlab_engine::Sort;
use podlab_scenario::Language;
use podlab_session::grade::{GoalGrade, GoalResult, Grade};

use super::server::Options;

/// In the order of [`Language::ALL`].
type Words = [&'static str; 3];
const CODE: Words = ["Code", "代碼", "代码"];
const CERTIFICATE: Words = ["Certificate", "憑證", "证书"];
const SEATS: Words = ["Seats", "座位", "座位"];
const STEP: Words = ["Step", "步驟", "步骤"];
const FINISHED: Words = ["Finished", "已完成", "已完成"];
const PAUSED: Words = ["Paused", "已暫停", "已暂停"];
const ENDED: Words = ["The class has ended", "課堂已結束", "课堂已结束"];
const RESULTS: Words = ["Results", "成績", "成绩"];
const COLUMNS: [Words; 6] = [
    ["Name", "姓名", "姓名"],
    ["Points", "分數", "分数"],
    ["Goals, and when they were reached", "目標與達成時間", "目标与达成时间"],
    ["Questions", "問題", "问题"],
    ["Hints", "提示", "提示"],
    ["Wrong answers", "錯誤做法", "错误做法"],
];

fn escaped(text: &str) -> String {
    // HTML has no use for control characters, and `podlab grade -o html` may print the page to a
    // terminal.
    let text = text.replace(char::is_control, " ");
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;")
}

fn page(language: Language, head: &str, class: &str, body: &str) -> String {
    format!(
        "<!doctype html>\n<html lang=\"{language}\"><head><meta charset=\"utf-8\">\
         <meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; style-src 'unsafe-inline'\">\
         <meta name=\"viewport\" content=\"width=device-width\">{head}<title>podlab</title><style>{}</style></head>\n\
         <body class=\"{class}\">{body}</body></html>\n",
        include_str!("pages.css")
    )
}

/// The address that fills in the code; `None` if it is too long.
fn qr_code(url: &str, code: &str) -> Option<QrCode> {
    QrCode::with_error_correction_level(format!("{url}#{code}"), qrcode::EcLevel::L).ok()
}

/// For light letters on a dark terminal.
#[must_use]
pub fn qr_text(url: &str, code: &str) -> String {
    let dark = unicode::Dense1x2::Light;
    let light = unicode::Dense1x2::Dark;
    qr_code(url, code)
        .map(|qr| qr.render().dark_color(dark).light_color(light).build())
        .unwrap_or_default()
}

/// Shows no names.
pub(super) fn projector(class: &Class, options: &Options, now: u64) -> String {
    let url = &options.url;
    let language = options.language;
    let word = |words: Words| words[language as usize];
    let spec = class.lessons[class.lesson].scenario.spec();

    let mut counts = vec![0_usize; spec.steps.len() + 1];
    let latest_attempts = class.seats.values().map(|seat| seat.latest());
    for attempt in latest_attempts.filter(|attempt| attempt.lesson == class.lesson) {
        let status = &attempt.status;
        let step = if status.is_finished { spec.steps.len() } else { status.steps_done };
        counts[step] += 1;
    }

    let seats = class.seats.len();
    let bar = |(index, count): (usize, &usize)| {
        let name = if index == spec.steps.len() {
            word(FINISHED).to_owned()
        } else {
            format!("{} {}", word(STEP), index + 1)
        };
        format!(
            "<tr><th>{name}</th><td><div style=\"width:{}%\"></div></td><th>{count}</th></tr>",
            count * 100 / seats.max(1)
        )
    };
    let bars: String = counts.iter().enumerate().map(bar).collect();

    let seconds = now.min(class.ends_at).saturating_sub(class.settings.started_at);
    let clock = format!("{}:{:02}:{:02}", seconds / 3600, seconds / 60 % 60, seconds % 60);
    let state = if now >= class.ends_at {
        word(ENDED)
    } else if class.is_paused {
        word(PAUSED)
    } else {
        ""
    };

    let code = &class.settings.code;
    let qr = qr_code(url, code).map(|qr| qr.render::<svg::Color<'_>>().build()).unwrap_or_default();
    let certificate = options
        .own_fingerprint
        .as_ref()
        .map(|it| format!("{} {it}", word(CERTIFICATE)))
        .unwrap_or_default();

    let body = format!(
        "<section><p>{}</p>{qr}<p>{} <strong>{code}</strong></p><small>{certificate}</small></section>\
         <section><h1>{}</h1><p><time>{clock}</time> · {} {seats} <em>{state}</em></p><table>{bars}</table></section>",
        escaped(url.trim_end_matches('/')),
        word(CODE),
        escaped(spec.title.get(language)),
        word(SEATS),
    );
    page(language, "<meta http-equiv=\"refresh\" content=\"1\">", "projector", &body)
}

/// One table for each lesson. Links lead to `results.csv` and to the attempts beside the page.
#[must_use]
pub fn results(grades: &[Grade], language: Language) -> String {
    let mut grades: Vec<&Grade> = grades.iter().collect();
    grades.stable_sort_by_key(|grade| (&grade.lesson, grade.person.to_lowercase()));
    let captions = COLUMNS.map(|words| format!("<th>{}</th>", words[language as usize])).concat();
    let mut body = format!(
        "<h1>{}</h1><nav><a href=\"results.csv\">results.csv</a></nav>",
        RESULTS[language as usize]
    );

    for lesson in grades.chunk_by(|one, other| one.lesson == other.lesson) {
        let rows: String = lesson.iter().copied().map(result_row).collect();
        body += &format!(
            "<h2>{}</h2><table><thead><tr>{captions}</tr></thead>\n{rows}</table>",
            escaped(&lesson[0].lesson)
        );
    }
    page(language, "", "results", &body)
}

fn result_row(grade: &Grade) -> String {
    let goal = |goal: &GoalGrade| {
        let result = match (goal.reached_seconds, goal.result) {
            (Some(seconds), _) => format!("✔ {}:{:02}", seconds / 60, seconds % 60),
            (None, GoalResult::Unknown) => "?".to_owned(),
            (None, _) => "✘".to_owned(),
        };
        format!("<div><b>{result}</b> {}</div>", escaped(&goal.title))
    };
    let sum = |count: fn(&GoalGrade) -> usize| grade.goals.iter().map(count).sum::<usize>();
    let wrong: Vec<&str> =
        grade.goals.iter().flat_map(|goal| &goal.wrong_answers).map(String::as_str).collect();

    let cells = [
        format!("<a href=\"./{}\">{}</a>", escaped(&grade.file), escaped(&grade.person)),
        format!("{}/{}", grade.points, grade.points_max),
        format!(
            "{}<em>{}</em>",
            grade.goals.iter().map(goal).collect::<String>(),
            escaped(&grade.remarks())
        ),
        format!("{}/{}", sum(|goal| goal.questions_right), sum(|goal| goal.questions)),
        sum(|goal| goal.hints).to_string(),
        escaped(&wrong.join(", ")),
    ];
    format!("<tr><td>{}</td></tr>\n", cells.join("</td><td>"))
}
