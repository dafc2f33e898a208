//! Spreads simulations over the cores. They share nothing, so the result is the same on any number.

use std::io;
use std::sync::Mutex;
use std::thread;

use crate::STACK_BYTES;

pub(super) fn for_each<T: Send>(
    items: impl Iterator<Item = T>,
    work: impl Fn(T) + Sync,
) -> io::Result<()> {
    let items = Vec::from_iter(items);
    let (count, items) = (items.len(), Mutex::new(items.into_iter()));
    let next = || items.lock().expect("no thread panics").next();
    let work = || std::iter::from_fn(next).for_each(&work);

    let threads = thread::available_parallelism().map_or(1, usize::from).min(count);
    thread::scope(|scope| {
        for _ in 1..threads {
            thread::Builder::new().stack_size(STACK_BYTES).spawn_scoped(scope, work)?;
        }
        work();
        Ok(())
    })
}

/// Runs the comparisons of the dashboard beside the event loop.
pub(crate) fn spawn(work: Box<dyn FnOnce() + Send>) -> io::Result<()> {
    thread::Builder::new().stack_size(STACK_BYTES).spawn(work).map(drop)
}
