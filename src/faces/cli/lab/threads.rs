//! Spreads simulations over the cores. They share nothing, so the result is the same on any number.

use std::collections::BTreeMap;
use std::io;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Mutex, mpsc};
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

    let threads = cores().min(count);
    thread::scope(|scope| {
        for _ in 1..threads {
            thread::Builder::new().stack_size(STACK_BYTES).spawn_scoped(scope, work)?;
        }
        work();
        Ok(())
    })
}

/// Gives `take` each result in the order of the items, as soon as all before it are known. After its
/// first error, no further work begins.
pub(super) fn in_order<T: Sync, R: Send>(
    items: &[T],
    work: impl Fn(&T) -> R + Sync,
    mut take: impl FnMut(R) -> io::Result<()>,
) -> io::Result<()> {
    let next = AtomicUsize::new(0);
    let (sender, results) = mpsc::channel();
    let run = |sender: mpsc::Sender<(usize, R)>| loop {
        let index = next.fetch_add(1, Ordering::Relaxed);
        let Some(item) = items.get(index) else { return };
        if sender.send((index, work(item))).is_err() {
            return;
        }
    };

    thread::scope(|scope| {
        for sender in std::iter::repeat_n(sender, cores().min(items.len())) {
            thread::Builder::new().stack_size(STACK_BYTES).spawn_scoped(scope, || run(sender))?;
        }

        let (mut early, mut due) = (BTreeMap::new(), 0);
        for (index, result) in results {
            early.insert(index, result);
            while let Some(result) = early.remove(&due) {
                take(result)?;
                due += 1;
            }
        }
        Ok(())
    })
}

fn cores() -> usize {
    thread::available_parallelism().map_or(1, usize::from)
}

/// Runs the comparisons of the dashboard beside the event loop.
pub(crate) fn spawn(work: Box<dyn FnOnce() + Send>) -> io::Result<()> {
    thread::Builder::new().stack_size(STACK_BYTES).spawn(work).map(drop)
}
