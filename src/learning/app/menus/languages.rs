//! The menu of languages, each in its own name.

use podlab_scenario::Language;

use crate::command::Command;
use crate::command::dialog::Menu;
use crate::locale::Locale;

#[must_use]
pub fn menu(locale: &Locale) -> Menu {
    let items = Language::ALL.map(|language| {
        (format!("{} ({language})", own_name(language)), Command::SetLanguage(language))
    });
    let present =
        Language::ALL.iter().take_while(|language| **language != locale.language()).count();
    Menu::new(locale.text("key-language"), items.into()).with_cursor(present)
}

fn own_name(language: Language) -> &'static str {
    match language {
        Language::English => "English",
        Language::TraditionalChinese => "繁體中文",
        Language::SimplifiedChinese => "简体中文",
    }
}
