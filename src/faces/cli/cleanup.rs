//! What has to be undone when podlab ends, also if it aborts and so drops nothing.

use std::sync::{Arc, Mutex, PoisonError, Weak};

type Task = Mutex<Option<Box<dyn FnOnce() -> anyhow::Result<()> + Send>>>;

static TASKS: Mutex<Vec<Weak<Task>>> = Mutex::new(Vec::new());

/// A task that runs once: when it is asked to, when it is dropped, or before an abort.
pub(crate) struct Cleanup(Arc<Task>);

impl Cleanup {
    pub(crate) fn new(task: impl FnOnce() -> anyhow::Result<()> + Send + 'static) -> Self {
        let task: Arc<Task> = Arc::new(Mutex::new(Some(Box::new(task))));
        TASKS.lock().unwrap_or_else(PoisonError::into_inner).push(Arc::downgrade(&task));
        Self(task)
    }

    pub(crate) fn run(&self) -> anyhow::Result<()> {
        let task = self.0.lock().unwrap_or_else(PoisonError::into_inner).take();
        task.map_or(Ok(()), |task| task())
    }
}

impl Drop for Cleanup {
    fn drop(&mut self) {
        if let Err(error) = self.run() {
            super::failure::warn(format_args!("{error:#}"));
        }
    }
}

/// For an end of the process that drops nothing.
pub(crate) fn run_all() {
    let tasks = std::mem::take(&mut *TASKS.lock().unwrap_or_else(PoisonError::into_inner));
    for task in tasks.iter().filter_map(Weak::upgrade) {
        // Dropping a `Cleanup` runs its task.
        drop(Cleanup(task));
    }
}
