//! Carries out the commands in the menus of a seat and of the teacher.

use podlab_app::action::ClassCommand;
use podlab_app::class::Role;
use podlab_app::class::catch_up::bring_to;
use podlab_app::class::teacher::Teacher;
use podlab_app::locale::Locale;
use podlab_app::symbols::Meaning;
use podlab_classroom::failures::Intervention;
use podlab_classroom::programme::Pace;
use podlab_classroom::protocol::Order;

use super::demonstration;
use super::ui::Ui;
use crate::screen::class::answers::AnswerList;
use crate::screen::class::message::MessageLine;
use crate::screen::class::results::ResultList;
use crate::screen::class::teacher_menus::Circumstances;
use crate::screen::class::{seat_menu, teacher_menus};

pub(super) fn execute(ui: &mut Ui, command: ClassCommand) {
    let circumstances = circumstances(ui);
    let Ui { class: Some(link), active, locale, stack, notifier, .. } = ui else { return };
    let session = active.as_ref().map(|active| &active.session);

    // The command may end the playing here, and the server needs the session up to now.
    link.record_now(session);
    if command == ClassCommand::FollowAgain {
        return link.follow_again();
    }

    let Role::Teacher(teacher) = &mut link.role else { return execute_at_seat(ui, &command) };
    if is_sent(&command) {
        notifier.show(sending(teacher, locale), Meaning::Good);
    }

    let seats = teacher.targets();
    match command {
        ClassCommand::Menu => {
            stack.push(Box::new(teacher_menus::main(teacher, locale, session, circumstances)))
        }
        ClassCommand::ChooseFault => {
            stack.push(Box::new(teacher_menus::faults(teacher, locale, session)))
        }
        ClassCommand::ShowAnswers => stack.push(Box::<AnswerList>::default()),
        ClassCommand::ShowResults => {
            teacher.client.request_scoreboard();
            stack.push(Box::<ResultList>::default());
        }
        ClassCommand::ChooseLesson => stack.push(Box::new(teacher_menus::lessons(teacher, locale))),
        ClassCommand::CatchUp => match teacher_menus::steps(teacher, locale) {
            Some(menu) => stack.push(Box::new(menu)),
            None => notifier.show(locale.text("class-no-later-step"), Meaning::Warning),
        },
        ClassCommand::BringTo { lesson, step } => match bring_to(teacher, lesson, step) {
            Ok(()) => notifier.show(sending(teacher, locale), Meaning::Good),
            Err(_) => notifier.show(locale.text("class-no-way-to-step"), Meaning::Bad),
        },
        ClassCommand::WriteMessage => {
            stack.push(Box::new(MessageLine::new(teacher.targets_text(locale))))
        }
        ClassCommand::Watch(seat) => teacher.watch(seat),
        ClassCommand::Mark(seat) => teacher.toggle_mark(seat),
        ClassCommand::TogglePause => teacher.order(Order::Pause(!teacher.are_targets_paused())),
        ClassCommand::Order(order) => teacher.order(order),
        ClassCommand::SendChallenge => teacher.send_challenge(),
        ClassCommand::ExtraTime(minutes) => teacher.client.give_extra_time(seats, minutes),
        ClassCommand::ExtendClass { hours } => teacher.client.extend_class(hours),
        ClassCommand::SendFailure(deed) => teacher.client.intervene(seats, Intervention::Lab(deed)),
        ClassCommand::Merge(merge) => teacher.client.merge_seats(merge),
        ClassCommand::ToggleSharing => teacher.toggle_sharing(),
        ClassCommand::Present(exhibit) => demonstration::present(ui, exhibit),
        ClassCommand::GoOnPresenting(lesson) => demonstration::present_again(ui, &lesson),
        ClassCommand::Post(post) => teacher.client.post(post),
        ClassCommand::End => teacher.client.end(),
        ClassCommand::TogglePace => teacher.client.set_pace(match teacher.client.programme.pace {
            Pace::Teacher => Pace::Own,
            Pace::Own => Pace::Teacher,
        }),
        ClassCommand::Release(exam) => {
            teacher.client.release_answers(exam);
            let values = [("name", locale.text("class-everybody").into())];
            notifier.show(locale.with("class-sent", &values), Meaning::Good);
        }
        ClassCommand::FollowAgain
        | ClassCommand::ToggleHand
        | ClassCommand::Claim
        | ClassCommand::OpenLesson(_) => {}
    }
}

/// Whether the command goes to the seats, so that nothing else on the screen confirms it.
fn is_sent(command: &ClassCommand) -> bool {
    matches!(
        command,
        ClassCommand::Order(_)
            | ClassCommand::SendChallenge
            | ClassCommand::ExtraTime(_)
            | ClassCommand::ExtendClass { .. }
            | ClassCommand::SendFailure(_)
    )
}

fn execute_at_seat(ui: &mut Ui, command: &ClassCommand) {
    let is_on_page = ui.preferences.page.is_some();
    let Ui { class: Some(link), active, locale, stack, .. } = ui else { return };
    let session = active.as_ref().map(|active| &active.session);
    let is_following = link.is_following();
    let Role::Seat(seat) = &mut link.role else { return };

    match command {
        ClassCommand::ToggleHand => seat.client.set_hand(!seat.client.state.is_hand_up),
        ClassCommand::Claim => seat.client.claim(),
        ClassCommand::Menu => {
            seat.dismiss_message();
            stack.push(Box::new(seat_menu::menu(seat, locale, session, is_following, is_on_page)));
        }
        ClassCommand::ChooseLesson if seat.may_choose_lesson(session) => {
            stack.push(Box::new(seat_menu::lessons(seat, locale, session)))
        }
        ClassCommand::OpenLesson(lesson) => seat.client.open_lesson(*lesson),
        // The teacher's keys, on the screen of a seat that waits for its lesson.
        _ => {}
    }
}

pub(super) fn circumstances(ui: &Ui) -> Circumstances {
    Circumstances {
        is_on_own_copy: ui.class.as_ref().is_some_and(|link| link.is_on_own_copy(ui.session())),
        is_on_page: ui.preferences.page.is_some(),
    }
}

fn sending(teacher: &Teacher, locale: &Locale) -> String {
    locale.with("class-sent", &[("name", teacher.targets_text(locale).into())])
}
