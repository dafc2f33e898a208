//! The app as the teacher's.

use std::collections::BTreeSet;

use ratatui::buffer::Buffer;

use podlab_classroom::attempt_copy::AttemptCopy;
use podlab_classroom::protocol::{Order, SeatId, SeatRow, SharedScreen};
use podlab_classroom::teacher_client::TeacherClient;

use super::message::MessageLine;
use super::{ClassCommand, Role, shared_screen, teacher_menus};
use crate::app::App;
use crate::locale::Locale;
use crate::theme::Meaning;

/// Every seat gets every frame of a shared screen.
const FRAME_INTERVAL_MICROS: u64 = 300_000;

pub(crate) struct Teacher {
    pub client: TeacherClient,
    pub marked: BTreeSet<SeatId>,
    pub(super) sharing: Option<Sharing>,
}

#[derive(Default)]
pub(super) struct Sharing {
    drawn: SharedScreen,
    sent: SharedScreen,
    unsent_micros: u64,
}

impl Teacher {
    pub(super) fn watched(&self) -> Option<&SeatRow> {
        self.client.seats.get(&self.client.watched()?)
    }

    pub(super) fn has_taken_over(&self) -> bool {
        self.client.attempt.as_ref().is_some_and(|attempt| attempt.is_playing())
    }

    /// `None` is the whole class.
    pub(super) fn targets(&self) -> Option<Vec<SeatId>> {
        let marked = (!self.marked.is_empty()).then(|| self.marked.iter().copied().collect());
        self.client.watched().map(|seat| vec![seat]).or(marked)
    }

    pub(super) fn first_target(&self) -> Option<&SeatRow> {
        self.client.seats.get(self.targets()?.first()?)
    }

    pub(super) fn targets_text(&self, locale: &Locale) -> String {
        match (self.targets().map(|seats| seats.len()), self.first_target()) {
            (None, _) => locale.text("class-everybody"),
            (Some(1), Some(seat)) => seat.name.clone(),
            (Some(count), _) => locale.with("class-marked", &[("count", count.into())]),
        }
    }

    pub(super) fn are_targets_paused(&self) -> bool {
        self.first_target().map_or(self.client.class.is_paused, |seat| seat.is_paused)
    }

    pub(super) fn sync(&mut self, wall_micros: u64) {
        self.marked.retain(|seat| self.client.seats.contains_key(seat));
        if let Some(sharing) = &mut self.sharing {
            sharing.unsent_micros += wall_micros;
            if sharing.unsent_micros >= FRAME_INTERVAL_MICROS && sharing.drawn != sharing.sent {
                sharing.sent = sharing.drawn.clone();
                sharing.unsent_micros = 0;
                self.client.show(Some(sharing.drawn.clone()));
            }
        }

        self.client.send();
    }

    pub(super) fn status(&self, locale: &Locale, is_on_own_copy: bool) -> (String, Meaning) {
        let class = &self.client.class;
        let hands = self.client.seats.values().filter(|seat| seat.hand_since.is_some()).count();
        let (id, meaning) = match self.watched() {
            _ if class.code.is_empty() => ("class-connecting", Meaning::Muted),
            _ if self.sharing.is_some() => ("class-sharing", Meaning::Warning),
            Some(_) if self.client.attempt.as_ref().is_some_and(AttemptCopy::is_damaged) => {
                ("class-not-replayed", Meaning::Bad)
            }
            Some(_) if self.has_taken_over() => ("class-taken", Meaning::Warning),
            Some(_) if is_on_own_copy => ("class-own-copy", Meaning::Busy),
            Some(_) => ("class-live", Meaning::Accent),
            None if class.now >= class.ends_at => ("class-ended", Meaning::Warning),
            None => ("class-orders-to", if hands > 0 { Meaning::Busy } else { Meaning::Muted }),
        };

        (
            locale.with(id, &[("name", self.targets_text(locale).into()), ("hands", hands.into())]),
            meaning,
        )
    }
}

impl App {
    pub fn teach_class(&mut self, client: TeacherClient) {
        self.enter_class(Role::Teacher(Box::new(Teacher {
            client,
            marked: BTreeSet::new(),
            sharing: None,
        })));
    }

    /// After a loss in the class's database, the number of a marked seat may be somebody else's.
    pub(super) fn follow_renumbering(&mut self) {
        let Role::Teacher(teacher) = &mut self.link().role else { return };
        let Some(numbers) = teacher.client.take_renumbering() else { return };
        teacher.marked =
            teacher.marked.iter().filter_map(|seat| numbers.get(seat).copied()).collect();
        self.notify(self.locale.text("class-fell-back"), Meaning::Warning);
    }

    pub(crate) fn share_frame(&mut self, buffer: &Buffer) {
        if let Some(Role::Teacher(teacher)) = self.class.as_mut().map(|link| &mut link.role)
            && let Some(sharing) = &mut teacher.sharing
        {
            sharing.drawn = shared_screen::capture(self.area, buffer);
        }
    }

    pub(super) fn teacher_command(&mut self, command: ClassCommand) {
        let is_on_own_copy = self.is_on_own_copy();
        let Some(Role::Teacher(teacher)) = self.class.as_mut().map(|link| &mut link.role) else {
            return;
        };

        let locale = &self.locale;
        let session = self.active.as_ref().map(|active| &active.session);
        match command {
            ClassCommand::Menu => self.stack.push(Box::new(teacher_menus::main(
                teacher,
                locale,
                session,
                is_on_own_copy,
            ))),
            ClassCommand::ChooseFault => {
                self.stack.push(Box::new(teacher_menus::faults(teacher, locale, session)))
            }
            ClassCommand::ChooseLesson => {
                self.stack.push(Box::new(teacher_menus::lessons(teacher, locale)))
            }
            ClassCommand::WriteMessage => {
                self.stack.push(Box::new(MessageLine::new(teacher.targets_text(locale))))
            }
            ClassCommand::Watch(seat) => {
                teacher.client.watch(Some(seat));
                // Opening a seat answers its raised hand.
                teacher.client.order(Some(vec![seat]), Order::LowerHand);
            }
            ClassCommand::Mark(seat) => teacher.marked = &teacher.marked ^ &[seat].into(),
            ClassCommand::TogglePause => {
                teacher.client.order(teacher.targets(), Order::Pause(!teacher.are_targets_paused()))
            }
            ClassCommand::Order(order) => {
                teacher.client.order(teacher.targets(), order);
                let sent =
                    locale.with("class-sent", &[("name", teacher.targets_text(locale).into())]);
                self.notify(sent, Meaning::Good);
            }
            ClassCommand::ToggleSharing => {
                match teacher.sharing.take().is_some() || teacher.client.class.is_screen_shared {
                    true => teacher.client.show(None),
                    false => teacher.sharing = Some(Sharing::default()),
                }
            }
            ClassCommand::End => teacher.client.end(),
            ClassCommand::FollowAgain | ClassCommand::ToggleHand | ClassCommand::Claim => {}
        }
    }
}
