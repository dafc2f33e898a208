//! A class: every seat simulates its own cluster and sends only its inputs, so the teacher's app
//! can become any seat by replaying them.
//!
//! The state of a class is the result of its [`event`]s, in order. Seats and teachers see it
//! through the views of the [`protocol`].
//!
//! **Invariants.** The same events give the same [`Class`](class::Class) in every server. What a
//! seat is sent holds nothing that it has not [asked for or earned](handout). No clock, disk or
//! socket is used here, so the clients run in a browser too.
//!
//! Reading order: [`protocol`], [`version`], [`transcript`]; for the server [`class`], [`event`], [`stored`], `actions`, `view`,
//! [`handout`], `exam`, [`graded`]; for the app [`connection`], [`attempt_copy`], [`trial`], [`seat_client`],
//! [`teacher_client`]; for both [`programme`], [`recovery`]; for a course [`arrangements`],
//! [`roster`], [`guests`], [`failures`], [`schedule`], [`weights`], [`sitting`], [`papers`], [`countdown`];
//! for the room [`blackboard`], [`standing`], [`answers`], [`presence`], [`scoreboard`].

mod actions;
pub mod answers;
pub mod arrangements;
pub mod attempt_copy;
pub mod blackboard;
pub mod class;
pub mod connection;
pub mod countdown;
pub mod course;
pub mod event;
mod exam;
pub mod failures;
pub mod graded;
pub mod guests;
pub mod handout;
pub mod papers;
pub mod presence;
pub mod programme;
pub mod protocol;
pub mod recovery;
pub mod roster;
pub mod schedule;
pub mod scoreboard;
pub mod seat_client;
pub mod sitting;
pub mod standing;
pub mod stored;
pub mod teacher_client;
pub mod transcript;
pub mod trial;
pub mod version;
mod view;
pub mod weights;
