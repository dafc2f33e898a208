//! Ends exams on time, whether or not their seats are connected.

use std::sync::Arc;
use std::time::Duration;

use tokio::time::sleep;

use podlab_classroom::event::Event;
use podlab_classroom::sitting::is_any_overdue;

use super::now;
use super::replica::Replica;

const INTERVAL: Duration = Duration::from_secs(1);

/// Runs for ever.
pub(super) async fn watch(replica: Arc<Replica>) {
    loop {
        sleep(INTERVAL).await;
        end_overdue(&replica).await;
    }
}

pub(super) async fn end_overdue(replica: &Replica) {
    let mark = {
        let class = replica.class();
        is_any_overdue(&class, now()).then(|| class.mark())
    };
    if let Some(mark) = mark {
        // If the database fails, the next round tries again.
        drop(replica.commit(Event::TimeUp, mark).await);
    }
}
