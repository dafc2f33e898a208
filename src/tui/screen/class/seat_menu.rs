//! The menu of a seat.

use crate::action::ClassCommand;
use crate::class::seat::Seat;
use crate::locale::Locale;
use crate::screen::languages;
use crate::screen::menu::Menu;
use crate::screen::ui_command::UiCommand;

/// `is_following` says that another device plays this seat, from which it can be claimed.
pub(crate) fn menu(seat: &Seat, locale: &Locale, is_following: bool) -> Menu {
    let hand = if seat.client.state.is_hand_up { "class-lower-hand" } else { "class-raise-hand" };
    let claim = is_following.then_some(("class-claim", UiCommand::Class(ClassCommand::Claim)));
    let items = claim.into_iter().chain([
        (hand, UiCommand::Class(ClassCommand::ToggleHand)),
        ("class-language", UiCommand::Open(Box::new(languages::menu(locale)))),
        ("class-quit", UiCommand::Quit),
    ]);

    let items = items.map(|(id, command)| (locale.text(id), command)).collect();
    Menu::new(locale.text("class-title"), items).with_note(seat.code_text(locale))
}
