//! The one task that talks to the database: it appends batches, reads those of other servers,
//! compacts the log, and notices when the database has lost rows.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use anyhow::{Result, bail, ensure};
use tokio::sync::{Notify, mpsc};
use tokio::time::{sleep, timeout};

use podlab_classroom::class::Class;
use podlab_classroom::event::Event;
use podlab_classroom::protocol::{Order, Refusal, TeacherAction};
use podlab_classroom::recovery::{WriterId, events_after_loss};
use podlab_classroom::schedule::Schedule;
use podlab_classroom::stored::{NewBatch, Record, encode};

use super::log_reader::LogReader;
use super::{Replica, Setback, Submission, Work};
use crate::database::{Database, RowHead, Target};
use crate::secret::random_number;
use crate::{lock, now};

const BATCH_EVENTS_MAX: usize = 500;
/// The pause after a batch. It trades a little delay for far fewer commits.
const BATCH_INTERVAL: Duration = Duration::from_millis(10);
/// The log is read this often even without a notification.
const READ_INTERVAL: Duration = Duration::from_secs(1);
/// A snapshot is written when the events since the last one are larger than this and than that
/// snapshot.
const COMPACTION_BYTES_MIN: usize = 8 << 20;
const APPEND_TRIES_MAX: usize = 100;

/// The task that talks to the database.
pub struct LogWriter {
    replica: Arc<Replica>,
    submissions: mpsc::Receiver<Submission>,
    target: Target,
    id: WriterId,
    /// `None` after an error.
    database: Option<Database>,
    changed: Arc<Notify>,
    reader: LogReader,
    /// The schedule for which this server has written the column `delete_at`.
    written_schedule: Option<Schedule>,
    /// What has to be written after a loss, before anything else.
    recovery: Option<Vec<Event>>,
    has_unreported_loss: bool,
}

/// The class has ended, and the database no longer has it.
#[derive(Debug)]
struct Deleted;

impl std::fmt::Display for Deleted {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.write_str("the class has been deleted")
    }
}

impl std::error::Error for Deleted {}

/// The database has a class of this name, but with other secrets.
#[derive(Debug)]
struct Replaced;

impl std::fmt::Display for Replaced {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.write_str("the database now has another class of this name; the same command continues with that one")
    }
}

impl std::error::Error for Replaced {}

/// Reads the class of that name and leaves it as it is. If there is none, begins it as `new`.
///
/// # Errors
/// When the database cannot be used, or `check_new` refuses a class that would be begun.
pub async fn read_or_begin(
    target: Target,
    name: &str,
    new: Class,
    check_new: impl FnOnce(&Class) -> Result<()>,
) -> Result<(Arc<Replica>, LogWriter)> {
    let changed = Arc::new(Notify::new());
    let mut database = Database::connect(&target, Arc::clone(&changed)).await?;

    let mut rows = database.rows(name).await?;
    if rows.is_empty() {
        check_new(&new)?;
        database.create(name, &encode(&Record::Snapshot(&new)), new.settings.delete_at).await?;
        rows = database.rows(name).await?;
    }

    let (sender, submissions) = mpsc::channel(BATCH_EVENTS_MAX);
    let replica = Arc::new(Replica {
        name: name.to_owned(),
        class: Mutex::new(new),
        waiters: Mutex::default(),
        submissions: sender,
    });
    let mut writer = LogWriter {
        replica: Arc::clone(&replica),
        submissions,
        target,
        id: random_number(),
        database: Some(database),
        changed,
        reader: LogReader::default(),
        written_schedule: None,
        recovery: None,
        has_unreported_loss: false,
    };

    // The class may be older than this server, so what the database has replaces `new`.
    *replica.class() = writer.reader.load(&rows)?;
    Ok((replica, writer))
}

impl LogWriter {
    /// Runs until the class is deleted, by this server because it has expired, or by another
    /// process. `report` is told when the database fails or loses rows.
    ///
    /// # Errors
    /// When another class has taken its place.
    pub async fn run(mut self, mut report: impl FnMut(&anyhow::Error)) -> Result<()> {
        loop {
            let mut submissions = Vec::new();
            tokio::select! {
                _ = self.submissions.recv_many(&mut submissions, BATCH_EVENTS_MAX) => {}
                _ = timeout(READ_INTERVAL, self.changed.notified()) => {}
            }

            // An outage is reported once, when it begins.
            let was_connected = self.database.is_some();
            match self.handle(submissions).await {
                Ok(()) => {}
                Err(error) if error.is::<Deleted>() => return Ok(()),
                Err(error) if error.is::<Replaced>() => return Err(error),
                Err(error) if was_connected => report(&error),
                Err(_) => sleep(READ_INTERVAL).await,
            }

            if std::mem::take(&mut self.has_unreported_loss) {
                report(&anyhow::anyhow!(
                    "it has fallen back to an older copy, and the class continues from that copy"
                ));
            }
            sleep(BATCH_INTERVAL).await;
        }
    }

    /// A sender that is dropped without an outcome tells its client that the database cannot be
    /// reached.
    async fn handle(&mut self, submissions: Vec<Submission>) -> Result<()> {
        let mut events = Vec::new();
        let mut writers = Vec::new();
        let mut readers = Vec::new();
        for (work, sender) in submissions {
            match work {
                Work::Event(_, Some(mark)) if !self.replica.class().has_passed(mark) => {
                    drop(sender.send(Err(Setback::Again)))
                }
                Work::Event(event, _) => {
                    events.push(*event);
                    writers.push(sender);
                }
                Work::Read => readers.push(sender),
            }
        }

        // A removed seat's name and inputs must leave the log too, which takes a compaction.
        let has_removal = events.iter().any(is_removal);

        let was_connected = self.database.is_some();
        let mut outcomes = match self.exchange(&events).await {
            Ok(outcomes) => outcomes.into_iter(),
            Err(error) => {
                // After a failover a new connection works at once.
                for sender in writers.into_iter().chain(readers).filter(|_| was_connected) {
                    drop(sender.send(Err(Setback::Again)));
                }
                return Err(error);
            }
        };

        for sender in writers {
            let outcome = match outcomes.next() {
                Some(outcome) => outcome.map_err(Setback::Refused),
                None => Err(Setback::Again),
            };
            drop(sender.send(outcome));
        }
        for sender in readers {
            drop(sender.send(Ok(())));
        }

        if has_removal
            || self.reader.event_bytes > self.reader.snapshot_bytes.max(COMPACTION_BYTES_MIN)
        {
            self.compact().await?;
        }
        // Only now, since the events that have just been read may have extended the class.
        self.delete_if_expired().await
    }

    /// Fails with [`Deleted`] if it has deleted the class.
    async fn delete_if_expired(&mut self) -> Result<()> {
        if !self.replica.class().has_expired(now()) {
            return Ok(());
        }

        let mut database = self.take_database().await?;
        ensure!(!database.delete(self.replica.name(), self.reader.last_row.number).await?, Deleted);
        self.database = Some(database);
        Ok(())
    }

    async fn compact(&mut self) -> Result<()> {
        let snapshot = encode(&Record::Snapshot(&self.replica.class()));
        let mut database = self.take_database().await?;
        if let Some(written) =
            database.compact(self.replica.name(), &self.reader.last_row, &snapshot).await?
        {
            self.reader.last_row = written;
            self.reader.snapshot_bytes = snapshot.len();
            self.reader.event_bytes = 0;
        }
        self.database = Some(database);
        Ok(())
    }

    /// The caller puts the connection back after success, so that an error drops it.
    async fn take_database(&mut self) -> Result<Database> {
        if let Some(database) = self.database.take() {
            return Ok(database);
        }
        // The last append may have been committed, read by others, and lost, without this server
        // ever seeing it.
        self.id = random_number();
        Database::connect(&self.target, Arc::clone(&self.changed)).await
    }

    /// Appends the events and applies everything new. Returns their outcomes, or none if it is not
    /// known that the log has them.
    async fn exchange(&mut self, events: &[Event]) -> Result<Vec<Result<(), Refusal>>> {
        let mut database = self.take_database().await?;
        let outcomes = self.append_and_read(&mut database, events).await?;
        while let Some(recovery) = self.recovery.take() {
            if let Err(error) = self.append_and_read(&mut database, &recovery).await {
                // The older copy may lack an extension, and would then be deleted too early.
                self.recovery = Some(recovery);
                return Err(error);
            }
        }

        let schedule = Schedule::of(&self.replica.class());
        if self.written_schedule != Some(schedule) {
            database.set_delete_at(self.replica.name(), schedule.delete_at).await?;
            self.written_schedule = Some(schedule);
        }
        self.database = Some(database);

        // Dropping a sender wakes its receiver.
        let class = self.replica.class();
        lock(&self.replica.waiters).retain(|(until, sender)| !sender.is_closed() && !until(&class));
        Ok(outcomes)
    }

    async fn append_and_read(
        &mut self,
        database: &mut Database,
        events: &[Event],
    ) -> Result<Vec<Result<(), Refusal>>> {
        if events.is_empty() {
            return self.read(database, None).await;
        }

        let mark = self.replica.class().mark();
        let batch = NewBatch { writer: self.id, at: now(), events };
        let body = encode(&Record::Batch(batch));
        for _ in 0..APPEND_TRIES_MAX {
            let own_row =
                database.append(self.replica.name(), &self.reader.last_row, &body).await?;
            let outcomes = self.read(database, own_row.map(|number| (number, &*body))).await?;
            if own_row.is_some() && outcomes.is_empty() {
                // A snapshot has replaced the row, or it is lost already.
                self.id = random_number();
            }

            // Try again only if another server was faster and the batch still fits the history.
            if own_row.is_some()
                || self.recovery.is_some()
                || !self.replica.class().has_passed(mark)
            {
                return Ok(outcomes);
            }
        }
        bail!("other servers wrote first, {APPEND_TRIES_MAX} times in a row")
    }

    /// Applies everything new. Returns the outcomes of the row with this number and body.
    async fn read(
        &mut self,
        database: &mut Database,
        own: Option<(i64, &str)>,
    ) -> Result<Vec<Result<(), Refusal>>> {
        let Some(rows) = database.rows_after(self.replica.name(), &self.reader.last_row).await?
        else {
            return self.reload(database).await.map(|()| Vec::new());
        };

        let replica = Arc::clone(&self.replica);
        let mut class = replica.class();
        let mut own_outcomes = Vec::new();
        for row in rows.iter().filter(|(_, body)| !body.is_empty()) {
            let outcomes = self.reader.apply(&mut class, row)?;
            let (number, body) = row;
            if own == Some((*number, body.as_str())) {
                own_outcomes = outcomes;
            }
        }
        self.reader.check_no_gap(&rows)?;
        Ok(own_outcomes)
    }

    /// Reads the whole log, since the last row that was read is no longer in it.
    async fn reload(&mut self, database: &mut Database) -> Result<()> {
        let mut rows = database.rows(self.replica.name()).await?;
        if rows.is_empty() {
            let blank = {
                let class = self.replica.class();
                Class::new(class.settings.clone(), class.lessons.clone(), class.ends_at)
            };
            // Only a class that has ended can be deleted. Any other is missing because the database
            // has fallen back to a copy from before it began.
            ensure!(now() < blank.ends_at, Deleted);
            database
                .create(
                    self.replica.name(),
                    &encode(&Record::Snapshot(&blank)),
                    blank.settings.delete_at,
                )
                .await?;
            rows = database.rows(self.replica.name()).await?;
        }

        // Rows that were read up to a damaged one are not in the server's copy.
        let stored =
            self.reader.load(&rows).inspect_err(|_| self.reader.last_row = RowHead::default())?;
        let mut class = self.replica.class();
        ensure!(stored.settings.teacher_secret == class.settings.teacher_secret, Replaced);

        // If the stored class has this server's state, the log was only compacted.
        if !stored.has_passed(class.mark()) {
            self.recovery = Some(events_after_loss(&class, &stored));
            self.id = random_number();
            self.written_schedule = None;
            self.has_unreported_loss = true;
        }
        *class = stored;
        Ok(())
    }
}

/// Commits what the command line says, before the class is served.
///
/// # Errors
/// When the database cannot be used.
pub async fn commit_at_start(writer: &mut LogWriter, events: &[Event]) -> Result<()> {
    writer.exchange(events).await.map(drop)
}

fn is_removal(event: &Event) -> bool {
    matches!(event, Event::Teacher(_, TeacherAction::Order { order: Order::Remove, .. }))
}
