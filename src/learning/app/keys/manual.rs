//! The tables of `docs/reference/keys.md`.

use crate::command::entries;
use crate::command::table::{Entry, Group, Scope};
use crate::screen_name::ScreenName;

const SECTIONS: [(Group, &str); 8] = [
    (Group::Guide, "The guide"),
    (Group::Failures, "Breaking and repairing"),
    (Group::Time, "Time"),
    (Group::Selected, "The selected object"),
    (Group::Views, "Views"),
    (Group::Session, "The session"),
    (Group::Shell, "The shell"),
    (Group::Screen, "Lists, views and the home screen"),
];

const SHELL: &str = "shell";
const OUTSIDE_SHELL: &str = "outside the shell";

/// A section for each group of commands, in Markdown.
#[must_use]
pub fn tables() -> String {
    let mut text = String::new();
    for (group, title) in SECTIONS {
        let has_words = group != Group::Screen;
        text += &format!("\n## {title}\n\n");
        text += if has_words {
            "| Keys | Word | Effect |\n|---|---|---|\n"
        } else {
            "| Keys | Effect |\n|---|---|\n"
        };

        let own = Vec::from_iter(entries::all().iter().filter(|entry| entry.group == group));
        // The digits share a row.
        for alike in own.chunk_by(|one, other| one.about == other.about) {
            let (first, last) = (alike[0], alike[alike.len() - 1]);
            let word = match first.word {
                _ if !has_words => String::new(),
                "" => " |".to_owned(),
                word => format!(" {} |", range(word, last.word).replace('|', "\\|")),
            };
            text += &format!("| {} |{word} {} |\n", keys(first, last), first.about);
        }
    }
    text
}

fn range(first: &str, last: &str) -> String {
    if first == last { format!("`{first}`") } else { format!("`{first}` to `{last}`") }
}

/// Each key once, with the places where it works.
fn keys(first: &Entry, last: &Entry) -> String {
    let mut keys: Vec<(String, Vec<String>)> = Vec::new();
    for (from, to) in first.keys.iter().zip(&last.keys) {
        let prefix = if from.scope == Scope::Sheet { "? " } else { "" };
        let name = range(
            &format!("{prefix}{}", from.chord.caption()),
            &format!("{prefix}{}", to.chord.caption()),
        );
        match keys.iter_mut().find(|(known, _)| *known == name) {
            Some((_, places)) => places.extend(place(from.scope)),
            None => keys.push((name, Vec::from_iter(place(from.scope)))),
        }
    }

    let texts = keys.into_iter().map(|(name, places)| match places.is_empty() {
        true => name,
        false => format!("{name} ({})", summary(&places)),
    });
    Vec::from_iter(texts).join("; ")
}

fn summary(places: &[String]) -> String {
    let has = |wanted: &str| places.iter().any(|place| place == wanted);
    match has(SHELL) && has(OUTSIDE_SHELL) {
        true => "everywhere but in vim".to_owned(),
        false => places.join(", ").replace("cluster, outside the shell", OUTSIDE_SHELL),
    }
}

fn place(scope: Scope) -> Option<String> {
    let place = match scope {
        Scope::Sheet | Scope::Lists => return None,
        Scope::On(screens)
            if screens.iter().all(|screen| screen.takes_text()) && screens.len() > 1 =>
        {
            "field"
        }
        Scope::On(screens)
            if screens.iter().all(|screen| screen.is_overlay()) && screens.len() > 1 =>
        {
            "menu"
        }
        Scope::On(screens) => {
            return Some(Vec::from_iter(screens.iter().copied().map(screen)).join(", "));
        }
        Scope::Question => "exam question",
        Scope::Selection | Scope::View => "cluster",
        Scope::Pager => "list",
        Scope::EmptyLine => "empty line",
        Scope::Line => SHELL,
        Scope::Free | Scope::Idle => "empty line, cluster",
        Scope::Screens => OUTSIDE_SHELL,
        Scope::Terminal => "shell, vim",
        Scope::Everywhere => "everywhere",
    };
    Some(place.to_owned())
}

fn screen(name: ScreenName) -> String {
    let words = match name {
        ScreenName::Roster => "participant list",
        ScreenName::Tasks => "exam",
        ScreenName::Tree => "owners",
        ScreenName::Compare => "fork",
        ScreenName::Confirm => "question",
        ScreenName::Trace => "messages",
        ScreenName::Inspect => "inside a Pod",
        ScreenName::Termination => "terminations",
        ScreenName::Filter => "search",
        other => return format!("{other:?}").to_lowercase(),
    };
    words.to_owned()
}
