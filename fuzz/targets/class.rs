//! The class protocol. Each line is a request of seat 1, a request of the teacher, or the server's
//! answer to one of them.
#![no_main]

use std::sync::{Arc, LazyLock};

use podlab_classroom::class::{Class, Settings};
use podlab_classroom::event::Event;
use podlab_classroom::stored::LogVersion;
use podlab_classroom::handout::ClassLesson;
use podlab_classroom::protocol::{
    JoinRequest, SeatRequest, SeatView, TeacherRequest, TeacherView,
};

const NOW: u64 = 1_000;
const SEAT: usize = 1;

static LESSON: LazyLock<Arc<ClassLesson>> = LazyLock::new(|| {
    Arc::new(include_str!("lesson.yaml").to_owned().try_into().expect("the lesson loads"))
});

fn class_with_one_seat() -> Class {
    let settings = Settings {
        code: String::new(),
        teacher_secret: String::new(),
        projector_secret: String::new(),
        results_secret: String::new(),
        certificate: String::new(),
        seed: 1,
        started_at: NOW,
        delete_at: Some(3 * NOW),
    };
    let mut class = Class::new(settings, vec![Arc::clone(&LESSON)], 2 * NOW);

    join(&mut class, "Ada".to_owned(), String::new());
    class
}

fn join(class: &mut Class, name: String, nonce: String) {
    let joined = Event::Joined { name, secret: nonce.clone(), nonce, seats_max: 3 };
    drop(joined.apply(class, NOW, LogVersion::CURRENT.rules()));
}

/// The first letter of the line says what its JSON is.
fn handle(class: &mut Class, line: &str) -> serde_json::Result<()> {
    match line.split_at_checked(1) {
        Some(("j", json)) => {
            let request: JoinRequest = serde_json::from_str(json)?;
            join(class, request.name, request.nonce);
        }
        Some(("s", json)) => {
            let request: SeatRequest = serde_json::from_str(json)?;
            if let Some(action) = request.action.clone() {
                drop(Event::Seat(SEAT, request.client, action).apply(class, NOW, LogVersion::CURRENT.rules()));
            }
            drop(class.seat_view(SEAT, &request, NOW));
        }
        Some(("t", json)) => {
            let request: TeacherRequest = serde_json::from_str(json)?;
            if let Some(action) = request.action.clone() {
                drop(Event::Teacher(request.client, action).apply(class, NOW, LogVersion::CURRENT.rules()));
            }
            drop(class.teacher_view(&request, NOW));
        }
        Some(("S", json)) => drop(serde_json::from_str::<SeatView>(json)?),
        Some(("T", json)) => drop(serde_json::from_str::<TeacherView>(json)?),
        _ => {}
    }
    Ok(())
}

libfuzzer_sys::fuzz_target!(|text: &str| {
    let mut class = class_with_one_seat();
    for line in text.lines() {
        if handle(&mut class, line).is_err() {
            return;
        }
    }
});
