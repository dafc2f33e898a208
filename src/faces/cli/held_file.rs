//! A file that one running podlab has for itself. Others may read it. The hold ends with the
//! process, however that ends.

use std::fs::{File, TryLockError};
use std::io;
use std::path::Path;

/// `FILE_SHARE_READ`: nobody else may write, rename or delete. A lock would keep readers out on
/// Windows.
#[cfg(windows)]
const SHARE_READ: u32 = 1;
/// `ERROR_SHARING_VIOLATION`.
const HELD_ON_WINDOWS: i32 = 32;

pub(crate) struct HeldFile {
    /// Open for appending.
    pub file: File,
    /// False on a file system without locks, where somebody else may hold it too.
    pub is_exclusive: bool,
}

impl HeldFile {
    /// `None` if somebody else holds it.
    pub(crate) fn open(path: &Path) -> io::Result<Option<Self>> {
        let mut options = File::options();
        #[cfg(windows)]
        std::os::windows::fs::OpenOptionsExt::share_mode(&mut options, SHARE_READ);

        let file = match options.append(true).open(path) {
            Err(error) if cfg!(windows) && error.raw_os_error() == Some(HELD_ON_WINDOWS) => {
                return Ok(None);
            }
            opened => opened?,
        };
        let locked = if cfg!(windows) { Ok(()) } else { file.try_lock() };
        match locked {
            Err(TryLockError::WouldBlock) => Ok(None),
            locked => Ok(Some(Self { file, is_exclusive: locked.is_ok() })),
        }
    }
}

impl Drop for HeldFile {
    fn drop(&mut self) {
        // Closing is not enough while a child process that is just being started has a copy of the
        // descriptor.
        drop(self.file.unlock());
    }
}
