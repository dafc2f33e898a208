//! Loops whose finished iterations are not replayed, so that a command over many objects takes
//! linear time.
//!
//! A body may be skipped, so it must leave nothing behind but its result, its requests and its
//! output.

use std::any::Any;
use std::sync::Arc;

use super::Session;
use crate::failure::Failure;
use crate::journal::{Position, Progress};

/// The body of a loop, which gets the session and the index of an item.
type Iteration<'a, S, T> = dyn Fn(&mut S, usize) -> Result<T, Failure> + 'a;

impl Session<'_> {
    /// Calls `body` for each item, up to the first failure.
    pub fn try_each<I, T: Clone + Send + Sync + 'static>(
        &mut self,
        items: &[I],
        body: impl Fn(&mut Self, &I) -> Result<T, Failure>,
    ) -> Result<Arc<Vec<T>>, Failure> {
        self.each_until(items, |_| false, body)
    }

    /// Like [`Self::try_each`], and also stops after a result for which `is_last` holds.
    pub fn each_until<I, T: Clone + Send + Sync + 'static>(
        &mut self,
        items: &[I],
        is_last: impl Fn(&T) -> bool,
        body: impl Fn(&mut Self, &I) -> Result<T, Failure>,
    ) -> Result<Arc<Vec<T>>, Failure> {
        self.run_loop(items.len(), &is_last, &|session, index| body(session, &items[index]))
    }

    /// [`Self::try_each`] by index, so that it is compiled for each type of result and not for each
    /// caller.
    fn run_loop<T: Clone + Send + Sync + 'static>(
        &mut self,
        len: usize,
        is_last: &dyn Fn(&T) -> bool,
        body: &Iteration<'_, Self, T>,
    ) -> Result<Arc<Vec<T>>, Failure> {
        self.check_suspended()?;

        // Loops are told apart by the order in which a run comes to them.
        let number = self.loops;
        self.loops += 1;

        // A replay jumps to the end of the last iteration that finished.
        let mut results = Arc::<Vec<T>>::default();
        if let Some(saved) = self.journal.progress.remove(&number) {
            Position {
                cursor: self.cursor,
                printed: self.printed,
                now: self.now,
                loops: self.loops,
            } = saved.position;
            results = saved.results.downcast().expect("a replay comes to the same loops");
        }

        let mut position = self.position();
        let mut outcome = Ok(());
        while outcome.is_ok() && results.len() < len && !results.last().is_some_and(is_last) {
            outcome = body(self, results.len()).and_then(|result| {
                // An iteration that still waits is not finished, whatever it returns.
                self.check_suspended()?;
                Arc::make_mut(&mut results).push(result);
                position = self.position();
                Ok(())
            });
        }

        self.journal.progress.insert(number, Progress { position, results: results.clone() });
        outcome.map(|()| results)
    }

    /// Calls `body` for each item; returns its results and adds its errors to `failures`.
    pub(crate) fn each<I, T: Clone + Send + Sync + 'static>(
        &mut self,
        items: &[I],
        failures: &mut Vec<Failure>,
        body: impl Fn(&mut Self, &I) -> Result<T, Failure>,
    ) -> Result<Vec<T>, Failure> {
        self.run_loop_past_errors(items.len(), failures, &|session, index| {
            body(session, &items[index])
        })
    }

    fn run_loop_past_errors<T: Clone + Send + Sync + 'static>(
        &mut self,
        len: usize,
        failures: &mut Vec<Failure>,
        body: &Iteration<'_, Self, T>,
    ) -> Result<Vec<T>, Failure> {
        let results = self.run_loop(len, &|_| false, &|session, index| Ok(body(session, index)))?;

        failures.extend(results.iter().filter_map(|result| result.as_ref().err().cloned()));
        Ok(results.iter().flatten().cloned().collect())
    }

    /// Once `body` has succeeded, replays take a clone of its result.
    pub fn once<T: Clone + Send + Sync + 'static>(
        &mut self,
        body: impl Fn(&mut Self) -> Result<T, Failure>,
    ) -> Result<T, Failure> {
        // The result is held without its type, so that one instance of the loop serves all callers.
        let results =
            self.run_loop::<Arc<dyn Any + Send + Sync>>(1, &|_| false, &|session, _| {
                Ok(Arc::new(body(session)?))
            })?;
        Ok(results[0].downcast_ref::<T>().expect("a replay comes to the same loops").clone())
    }

    fn position(&self) -> Position {
        Position { cursor: self.cursor, printed: self.printed, now: self.now, loops: self.loops }
    }
}
