//! The page for the projector and the results to print. They have no script.

use qrcode::QrCode;
use qrcode::render::{svg, unicode};

use podlab_classroom::class::Class;
use podlab_engine::Sort;
use podlab_scenario::Language;
use podlab_session::grade::{GoalGrade, GoalResult, Grade};

use super::server::Options;

/// A caption in English, Traditional Chinese and Simplified Chinese.
struct Words(&'static str, &'static str, &'static str);

impl Words {
    fn get(&self, language: Language) -> &'static str {
        let Self(english, traditional, simplified) = *self;
        [english, traditional, simplified][language as usize]
    }
}

const CODE: Words = Words("Code", "代碼", "代码");
const CERTIFICATE: Words = Words("Certificate", "憑證", "证书");
const SEATS: Words = Words("Seats", "座位", "座位");
const STEP: Words = Words("Step", "步驟", "步骤");
const FINISHED: Words = Words("Finished", "已完成", "已完成");
const PAUSED: Words = Words("Paused", "已暫停", "已暂停");
const ENDED: Words = Words("The class has ended", "課堂已結束", "课堂已结束");
const RESULTS: Words = Words("Results", "成績", "成绩");
const COLUMNS: [Words; 6] = [
    Words("Name", "姓名", "姓名"),
    Words("Points", "分數", "分数"),
    Words("Goals, and when they were reached", "目標與達成時間", "目标与达成时间"),
    Words("Questions", "問題", "问题"),
    Words("Hints", "提示", "提示"),
    Words("Wrong answers", "錯誤做法", "错误做法"),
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

/// A QR code for the address that fills in the class's code; `None` if that is too long.
fn qr_code(url: &str, code: &str) -> Option<QrCode> {
    QrCode::with_error_correction_level(format!("{url}#{code}"), qrcode::EcLevel::L).ok()
}

/// The QR code as text. Its colours are swapped, for light letters on a dark terminal.
#[must_use]
pub fn qr_text(url: &str, code: &str) -> String {
    let dark = unicode::Dense1x2::Light;
    let light = unicode::Dense1x2::Dark;
    qr_code(url, code)
        .map(|qr| qr.render().dark_color(dark).light_color(light).build())
        .unwrap_or_default()
}

/// The page for the wall: how to join, and how far the seats are. It shows no names.
pub(super) fn projector(class: &Class, options: &Options, now: u64) -> String {
    let url = &options.url;
    let language = options.language;
    let spec = class.lessons[class.lesson].scenario.spec();

    // How many seats are at each step; the last entry counts those that have finished.
    let mut counts = vec![0_usize; spec.steps.len() + 1];
    let latest_attempts = class.seats.values().map(|seat| seat.latest());
    for attempt in latest_attempts.filter(|attempt| attempt.lesson == class.lesson) {
        let status = &attempt.status;
        let step = if status.is_finished { spec.steps.len() } else { status.steps_done };
        counts[step] += 1;
    }

    let seats = class.seats.len();
    let mut bars = String::new();
    for (step, count) in counts.iter().enumerate() {
        let name = if step == spec.steps.len() {
            FINISHED.get(language).to_owned()
        } else {
            format!("{} {}", STEP.get(language), step + 1)
        };
        let percent = count * 100 / seats.max(1);
        bars += &format!(
            "<tr><th>{name}</th><td><div style=\"width:{percent}%\"></div></td><th>{count}</th></tr>"
        );
    }

    let seconds = now.min(class.ends_at).saturating_sub(class.settings.started_at);
    let clock = format!("{}:{:02}:{:02}", seconds / 3600, seconds / 60 % 60, seconds % 60);
    let state = if now >= class.ends_at {
        ENDED.get(language)
    } else if class.is_paused {
        PAUSED.get(language)
    } else {
        ""
    };

    let code = &class.settings.code;
    let qr = qr_code(url, code).map(|qr| qr.render::<svg::Color<'_>>().build()).unwrap_or_default();
    let certificate = match &options.own_fingerprint {
        Some(fingerprint) => format!("{} {fingerprint}", CERTIFICATE.get(language)),
        None => String::new(),
    };

    let body = format!(
        "<section><p>{}</p>{qr}<p>{} <strong>{code}</strong></p><small>{certificate}</small></section>\
         <section><h1>{}</h1><p><time>{clock}</time> · {} {seats} <em>{state}</em></p><table>{bars}</table></section>",
        escaped(url.trim_end_matches('/')),
        CODE.get(language),
        escaped(spec.title.get(language)),
        SEATS.get(language),
    );
    page(language, "<meta http-equiv=\"refresh\" content=\"1\">", "projector", &body)
}

/// One table for each lesson. Links lead to `results.csv` and to the attempts beside the page.
#[must_use]
pub fn results(grades: &[Grade], language: Language) -> String {
    let mut grades: Vec<&Grade> = grades.iter().collect();
    grades.stable_sort_by_key(|grade| (&grade.lesson, grade.person.to_lowercase()));
    let captions = COLUMNS.map(|words| format!("<th>{}</th>", words.get(language))).concat();
    let mut body = format!(
        "<h1>{}</h1><nav><a href=\"results.csv\">results.csv</a></nav>",
        RESULTS.get(language)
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
