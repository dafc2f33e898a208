//! Work that takes seconds, such as comparing fixes. It runs on a thread if the face provides
//! one, and otherwise in slices between frames. The result is the same either way.

use std::sync::{Arc, Mutex, OnceLock, PoisonError};

/// Runs a function on a new thread.
pub type Spawn = fn(Box<dyn FnOnce() + Send>) -> std::io::Result<()>;

static SPAWN: OnceLock<Spawn> = OnceLock::new();

/// Lets all later tasks of this process use threads.
pub fn use_threads(spawn: Spawn) {
    SPAWN.get_or_init(|| spawn);
}

/// How many tasks are worth running at once.
pub(crate) fn lanes() -> usize {
    static CORES: OnceLock<usize> = OnceLock::new();
    let cores = || std::thread::available_parallelism().map_or(1, usize::from);
    if SPAWN.get().is_some() { *CORES.get_or_init(cores) } else { 1 }
}

pub(crate) trait Work: Send + 'static {
    /// Does a slice of the work, and returns whether all of it is done.
    fn advance(&mut self) -> bool;
}

/// Dropping a task cancels it.
pub(crate) struct Task<W> {
    /// Empty while a thread has the work.
    slot: Arc<Mutex<Option<W>>>,
    has_thread: bool,
}

impl<W: Work> Task<W> {
    pub(crate) fn start(work: W) -> Self {
        let slot = Arc::new(Mutex::new(None));
        let input = Arc::new(Mutex::new(Some(work)));

        let (own_input, output) = (Arc::clone(&input), Arc::downgrade(&slot));
        let run = move || {
            let Some(mut work) = take(&own_input) else { return };
            while output.strong_count() > 0 && !work.advance() {}
            if let Some(slot) = output.upgrade() {
                *slot.lock().unwrap_or_else(PoisonError::into_inner) = Some(work);
            }
        };

        let has_thread = SPAWN.get().is_some_and(|spawn| spawn(Box::new(run)).is_ok());
        Self { slot: if has_thread { slot } else { input }, has_thread }
    }

    /// Returns the work once it is done. Without a thread, each call does a slice of it.
    pub(crate) fn poll(&mut self) -> Option<W> {
        let mut slot = self.slot.lock().unwrap_or_else(PoisonError::into_inner);
        slot.take_if(|work| self.has_thread || work.advance())
    }
}

fn take<W>(slot: &Mutex<Option<W>>) -> Option<W> {
    slot.lock().unwrap_or_else(PoisonError::into_inner).take()
}
