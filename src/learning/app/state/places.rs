//! Where the Pods of the picture are.

use std::sync::{Mutex, PoisonError};

use podlab_picture::ruler::Ruler;
use podlab_picture::{Picture, Slots};
use podlab_session::Session;

/// Keeps the places of the Pods in a picture while others come and go.
#[derive(Default)]
pub struct Places(Mutex<(Slots, Option<Ruler>)>);

impl Places {
    pub fn keep(&self, picture: &mut Picture, session: &Session) {
        let (slots, ruler) = &mut *self.0.lock().unwrap_or_else(PoisonError::into_inner);
        slots.keep(picture);

        let killed = || ruler.clone()?.after_kill(session.cluster());
        picture.ruler = picture.ruler.take().or_else(killed);
        if picture.ruler.is_some() {
            ruler.clone_from(&picture.ruler);
        }
    }
}
