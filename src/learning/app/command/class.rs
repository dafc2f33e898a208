//! What a seat or the teacher can do in a class.

use podlab_classroom::blackboard::Post;
use podlab_classroom::failures::Deed;
use podlab_classroom::guests::Merge;
use podlab_classroom::protocol::{Order, SeatId};

/// What the teacher presents.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Exhibit {
    /// The one with this index among those of the class, from this step on. Both count from 0.
    Lesson {
        index: usize,
        step: usize,
    },
    Lab,
}

/// A command of a seat or of the teacher.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClassCommand {
    Menu,
    /// Drop what was tried on the copy of a followed session.
    FollowAgain,
    ToggleHand,
    Claim,
    Watch(SeatId),
    Mark(SeatId),
    /// For the open seat, or else the marked ones, or else all.
    Order(Order),
    TogglePause,
    WriteMessage,
    ChooseFault,
    /// List what has come of the last one at each seat.
    ShowAnswers,
    /// Show how the class has answered its present question.
    ShowVotes,
    /// List the participants by grade.
    ShowResults,
    ChooseLesson,
    /// Add the built-in challenge to the programme, and send it.
    SendChallenge,
    /// Choose the step to which those who are behind are brought.
    CatchUp,
    /// Bring the seats in this lesson of the programme to this step, from 0.
    BringTo {
        lesson: usize,
        step: usize,
    },
    ToggleSharing,
    /// Show the room a new cluster of the teacher's own.
    Present(Exhibit),
    /// Go on with the demonstration of the lesson with this name.
    GoOnPresenting(String),
    Post(Post),
    End,
    /// Of a seat at its own pace: go to this lesson of the programme.
    OpenLesson(usize),
    TogglePace,
    /// Let the seats read the answers of the exam with this name.
    Release(String),
    /// Give the seats that orders go to this many more minutes in their exam.
    ExtraTime(u32),
    /// Move the end of the class later, or reopen it for that long.
    ExtendClass {
        hours: u32,
    },
    Merge(Merge),
    /// For the seats that orders go to.
    SendFailure(Deed),
}
