//! How a command reads files whole: by their true lengths, within a limit, and with pauses.

use std::sync::Arc;

use super::{GuestContext, Step};
use crate::fs::content::{self, TooLarge};
use crate::fs::{Errno, File};
use crate::kernel::Kernel;
use crate::kernel::cpu::KIB_COST;
use crate::kernel::process::HostPid;

/// The cost of finding a file and doing one thing to it, in microseconds.
const FILE_COST: u64 = 20;
/// Less work than this, in microseconds, is part of what it costs to start a command.
const SLICE_COST: u64 = 1_000;

/// The work on files that a [`Command`](super::Command) has not paid for.
///
/// Paying suspends the process from time to time. Only then does the simulation go on, so that
/// frames are drawn, signals arrive and the machine is measured against its limits.
#[derive(Clone, Copy, Debug, Default)]
pub struct Pace {
    unpaid_micros: u64,
}

impl Pace {
    pub fn count_files(&mut self, files: usize) {
        self.unpaid_micros += files as u64 * FILE_COST;
    }

    pub fn count_bytes(&mut self, bytes: usize) {
        self.unpaid_micros += bytes as u64 * KIB_COST / 1_024;
    }

    /// Pays for the work once there is a slice of it. Call this between files.
    ///
    /// # Errors
    /// The step to return, after which the runner of the command waits for the clock if it must.
    pub fn pause(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> Result<(), Step> {
        if self.unpaid_micros < SLICE_COST {
            return Ok(());
        }
        kernel.charge_cpu(host, std::mem::take(&mut self.unpaid_micros));
        Err(Step::Again)
    }
}

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ReadError {
    #[error(transparent)]
    System(#[from] Errno),
    #[error(transparent)]
    TooLarge(#[from] TooLarge),
}

/// Reads the files of one command, and refuses those that would take it beyond a limit.
///
/// Copies of a file share their bytes and zeros are not stored, so files can be far larger than
/// podlab's memory. Each therefore counts with its true length, before it is read.
#[derive(Clone, Debug)]
pub struct FileReader {
    limit: u64,
    held_bytes: u64,
    pub pace: Pace,
}

impl FileReader {
    #[must_use]
    pub fn new(limit: u64) -> Self {
        Self { limit, held_bytes: 0, pace: Pace::default() }
    }

    pub fn read(
        &mut self,
        name: &str,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<Arc<Vec<u8>>, ReadError> {
        self.pace.count_files(1);
        let path = ctx.absolute_path(name);
        Ok(self.take(name, content::open(&ctx.view()?, &path)?)?)
    }

    /// Reads a file that has been found already.
    pub fn take(&mut self, name: &str, file: &File) -> Result<Arc<Vec<u8>>, TooLarge> {
        self.hold(name, file.len())?;
        content::whole(name, file)
    }

    /// Counts bytes that come from elsewhere, such as a pipe or the headers of an archive.
    pub fn hold(&mut self, name: &str, bytes: u64) -> Result<(), TooLarge> {
        if bytes > self.limit - self.held_bytes {
            return Err(TooLarge { name: name.to_owned(), limit: self.limit });
        }
        self.held_bytes += bytes;
        self.pace.count_bytes(bytes as usize);
        Ok(())
    }

    /// Notes that the command has dropped all that it has read.
    pub fn release(&mut self) {
        self.held_bytes = 0;
    }

    #[must_use]
    pub fn held_bytes(&self) -> u64 {
        self.held_bytes
    }
}
