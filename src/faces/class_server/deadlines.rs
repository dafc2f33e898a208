//! Ends exams on time, whether or not their seats are connected, and frees the seats of a teacher
//! who is gone.

use std::sync::Arc;
use std::time::Duration;

use tokio::time::sleep;

use podlab_classroom::event::Event;
use podlab_classroom::presence::departures;
use podlab_classroom::sitting::is_any_overdue;

use super::now;
use super::replica::Replica;

const INTERVAL: Duration = Duration::from_secs(1);
/// After its start, a server gives the apps of teachers this long to find it again.
const RECONNECT_SECONDS: u64 = 10;

/// Runs for ever.
pub(super) async fn watch(replica: Arc<Replica>) {
    let started_at = now();
    loop {
        sleep(INTERVAL).await;
        end_overdue(&replica).await;
        if now() >= started_at + RECONNECT_SECONDS {
            free_seats(&replica).await;
        }
    }
}

async fn free_seats(replica: &Replica) {
    let (events, mark) = {
        let class = replica.class();
        (departures(&class, now()), class.mark())
    };
    for event in events {
        // If the database fails, a later round tries again.
        drop(replica.commit(event, mark).await);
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
