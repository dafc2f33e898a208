//! A chart as a grid of HTML, with a column for each of its cells.

use super::safe_text;
use crate::locale::Locale;
use crate::outcome::time_chart::{Label, TimeChart};
use crate::private_values::PrivateValues;
use crate::text::width;

pub(super) fn html(chart: &TimeChart, locale: &Locale, private: &PrivateValues) -> String {
    let escaped = |text: &str| safe_text(private, text);
    let label = |tag, Label { cell, text }: &Label| {
        format!("<{tag} style=\"--at:{cell}\">{}</{tag}>", escaped(text))
    };
    let marks = String::from_iter(chart.marks.iter().map(|it| label("b", it)));
    let mut html = format!(
        "<figure class=\"lanes\" style=\"--cells:{};--rows:{}\"><div class=\"lane-marks\">{marks}</div>\n",
        chart.cells,
        chart.rows.len()
    );

    for row in &chart.rows {
        let class = if row.is_pod { "lane-name lane-of-pod" } else { "lane-name" };
        html += &format!(
            "<div class=\"{class}\">{} <small>{}</small></div><div class=\"lane\">",
            escaped(&row.name),
            escaped(&row.node)
        );
        for piece in &row.pieces {
            let title = escaped(&piece.label);
            let text = if width(&piece.label) < piece.cells { &*title } else { "" };
            html += &format!(
                "<span data-look={} style=\"flex:{}\" title=\"{title}\">{text}</span>",
                serde_json::json!(piece.look),
                piece.cells
            );
        }
        html += &format!("</div><small>{}</small>\n", escaped(&row.note));
    }

    html += "<div class=\"lane-ticks\">";
    html.extend(chart.ticks.iter().map(|it| label("small", it)));
    html.extend(
        chart.folds.iter().map(|cell| label("i", &Label { cell: cell - 2, text: "≈".to_owned() })),
    );
    html += "</div><figcaption>";
    for key in TimeChart::keys(&[chart], locale) {
        html += &format!(
            "<small><span data-look={}></span>{}</small>",
            serde_json::json!(key.look),
            escaped(&key.label)
        );
    }
    if !chart.folds.is_empty() {
        html += &format!("<small>≈ {}</small>", escaped(&locale.text("lane-key-fold")));
    }
    html + "</figcaption></figure>\n"
}
