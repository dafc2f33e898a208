//! Carries out the commands in the menus of a seat and of the teacher.

use crate::screen::class::votes::VoteList;
use podlab_classroom::failures::Intervention;
use podlab_classroom::programme::Pace;
use podlab_classroom::protocol::Order;

use super::demonstration;
use crate::catch_up::class::bring_to;
use crate::class::Role;
use crate::class::teacher::Teacher;
use crate::command::class::ClassCommand;
use crate::locale::Locale;
use crate::menus;
use crate::menus::teacher::Circumstances;
use crate::model::App;
use crate::screen::class::answers::AnswerList;
use crate::screen::class::message::MessageLine;
use crate::screen::class::results::ResultList;
use crate::symbols::Meaning;

pub(crate) fn execute(app: &mut App, command: ClassCommand) {
    let circumstances = circumstances(app);
    let App { class: Some(link), active, locale, workspace, notifier, .. } = app else { return };
    let session = active.as_ref().map(|active| &active.session);

    // The command may end the playing here, and the server needs the session up to now.
    link.record_now(session);
    if command == ClassCommand::FollowAgain {
        return link.follow_again();
    }

    let Role::Teacher(teacher) = &mut link.role else { return execute_at_seat(app, &command) };
    if is_sent(&command) {
        notifier.show(sending(teacher, locale), Meaning::Good);
    }

    let seats = teacher.targets();
    match command {
        ClassCommand::Menu => {
            workspace.push(menus::teacher::main(teacher, locale, session, circumstances))
        }
        ClassCommand::ChooseFault => {
            workspace.push(menus::teacher::faults(teacher, locale, session))
        }
        ClassCommand::ShowAnswers => workspace.push(AnswerList::default()),
        ClassCommand::ShowVotes => workspace.push(VoteList),
        ClassCommand::ShowResults => {
            teacher.client.request_scoreboard();
            workspace.push(ResultList::default());
        }
        ClassCommand::ChooseLesson => workspace.push(menus::teacher::lessons(teacher, locale)),
        ClassCommand::CatchUp => match menus::teacher::steps(teacher, locale) {
            Some(menu) => workspace.push(menu),
            None => notifier.show(locale.text("class-no-later-step"), Meaning::Warning),
        },
        ClassCommand::BringTo { lesson, step } => match bring_to(teacher, lesson, step) {
            Ok(()) => notifier.show(sending(teacher, locale), Meaning::Good),
            Err(_) => notifier.show(locale.text("class-no-way-to-step"), Meaning::Bad),
        },
        ClassCommand::WriteMessage => {
            workspace.push(MessageLine::new(teacher.targets_text(locale)))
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
        ClassCommand::Present(exhibit) => demonstration::present(app, exhibit),
        ClassCommand::GoOnPresenting(lesson) => demonstration::present_again(app, &lesson),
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

fn execute_at_seat(app: &mut App, command: &ClassCommand) {
    let App { class: Some(link), active, locale, workspace, .. } = app else { return };
    let session = active.as_ref().map(|active| &active.session);

    let Role::Seat(seat) = &mut link.role else { return };

    match command {
        ClassCommand::ToggleHand => seat.client.set_hand(!seat.client.state.is_hand_up),
        ClassCommand::Claim => seat.client.claim(),
        ClassCommand::Menu => open_seat_menu(app),
        ClassCommand::ChooseLesson if seat.may_choose_lesson(session) => {
            workspace.push(menus::seat::lessons(seat, locale, session))
        }
        ClassCommand::OpenLesson(lesson) => seat.client.open_lesson(*lesson),
        // The teacher's keys, on the screen of a seat that waits for its lesson.
        _ => {}
    }
}

pub fn circumstances(app: &App) -> Circumstances {
    Circumstances {
        is_on_own_copy: app.class.as_ref().is_some_and(|link| link.is_on_own_copy(app.session())),
        can_share_screen: app.preferences.abilities.can_share_screen,
    }
}

fn sending(teacher: &Teacher, locale: &Locale) -> String {
    locale.with("class-sent", &[("name", teacher.targets_text(locale).into())])
}

pub(super) fn open_seat_menu(app: &mut App) {
    let App { class: Some(link), active, locale, workspace, preferences, .. } = app else { return };
    let is_following = link.is_following();
    let Role::Seat(seat) = &mut link.role else { return };

    seat.dismiss_message();
    let session = active.as_ref().map(|active| &active.session);
    workspace.push(menus::seat::menu(
        seat,
        locale,
        session,
        is_following,
        preferences.abilities.can_quit,
    ));
}
