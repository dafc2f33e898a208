//! Lists and deletes the classes of a database without serving them.

use std::sync::Arc;

use anyhow::{Result, bail, ensure};

use super::log_reader::LogReader;
use crate::database::{Database, Target};
use crate::now;

/// A class that is no longer running.
pub struct OldClass {
    pub name: String,
    pub state: OldState,
}

pub enum OldState {
    Ended {
        ended_at: u64,
        participants: usize,
        delete_at: Option<u64>,
    },
    /// Its `--keep` time was over, so it has just been deleted.
    Deleted,
    /// It is damaged, or was written by a newer podlab.
    Unreadable(anyhow::Error),
}

/// Deletes the classes that have expired, and returns them with the others that have ended. The
/// class named `opened` is left alone.
///
/// # Errors
/// When the database cannot be used.
pub async fn sweep(target: &Target, opened: &str) -> Result<Vec<OldClass>> {
    let mut database = Database::connect(target, Arc::default()).await?;
    let mut names = database.names().await?;
    names.retain(|name| name != opened);

    let mut old = Vec::new();
    for name in names {
        let rows = database.rows(&name).await?;
        // Another server has deleted it meanwhile.
        let Some((last, _)) = rows.last() else { continue };

        let state = match LogReader::default().load(&rows) {
            Ok(class) if now() < class.ends_at => continue,
            Ok(class) if class.has_expired(now()) => {
                if !database.delete(&name, *last).await? {
                    continue;
                }
                OldState::Deleted
            }
            Ok(class) => OldState::Ended {
                ended_at: class.ends_at,
                participants: class.seats.len(),
                delete_at: class.settings.delete_at,
            },
            Err(error) => OldState::Unreadable(error),
        };
        old.push(OldClass { name, state });
    }
    Ok(old)
}

/// Deletes a class that has ended or cannot be read.
///
/// # Errors
/// When the database cannot be used, there is no such class, or the class is still running. The
/// server of a running class would restore it.
pub async fn delete(target: &Target, name: &str) -> Result<()> {
    let mut database = Database::connect(target, Arc::default()).await?;
    let rows = database.rows(name).await?;
    let Some((last, _)) = rows.last() else {
        let names = database.names().await?;
        ensure!(!names.is_empty(), "the database contains no classes");
        bail!("there is no class \"{name}\"; the database contains: {}", names.join(", "));
    };

    let is_running = LogReader::default().load(&rows).is_ok_and(|class| now() < class.ends_at);
    ensure!(!is_running, "class \"{name}\" has not ended; end it from the teacher's menu first");
    ensure!(database.delete(name, *last).await?, "class \"{name}\" has just changed; try again");
    Ok(())
}
