//! Linux error numbers, with the messages of `strerror`.

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Errno {
    /// ENOENT
    #[error("No such file or directory")]
    NotFound,
    /// EEXIST
    #[error("File exists")]
    Exists,
    /// ENOTDIR
    #[error("Not a directory")]
    NotDirectory,
    /// EISDIR
    #[error("Is a directory")]
    IsDirectory,
    /// ENOTEMPTY
    #[error("Directory not empty")]
    NotEmpty,
    /// EROFS
    #[error("Read-only file system")]
    ReadOnly,
    /// ENOSPC
    #[error("No space left on device")]
    NoSpace,
    /// EACCES
    #[error("Permission denied")]
    Denied,
    /// EPERM
    #[error("Operation not permitted")]
    NotPermitted,
    /// EBUSY
    #[error("Device or resource busy")]
    Busy,
    /// ELOOP
    #[error("Too many levels of symbolic links")]
    Loop,
    /// EBADF
    #[error("Bad file descriptor")]
    BadDescriptor,
    /// EPIPE
    #[error("Broken pipe")]
    BrokenPipe,
    /// EINVAL
    #[error("Invalid argument")]
    Invalid,
    /// ESRCH
    #[error("No such process")]
    NoProcess,
    /// E2BIG
    #[error("Argument list too long")]
    TooLong,
    /// EAGAIN
    #[error("Resource temporarily unavailable")]
    Again,
    /// EADDRINUSE
    #[error("Address already in use")]
    AddressInUse,
    /// ENOEXEC
    #[error("Exec format error")]
    ExecFormat,
    /// `ENXIO`
    #[error("No such device or address")]
    NoDevice,
}

impl Errno {
    /// The message as programs in Go print it: `no such file or directory`.
    #[must_use]
    pub fn go_message(self) -> String {
        self.to_string().to_lowercase()
    }

    /// Source: `asm-generic/errno.h`.
    #[must_use]
    pub fn number(self) -> i32 {
        match self {
            Self::NotPermitted => 1,
            Self::NotFound => 2,
            Self::NoProcess => 3,
            Self::NoDevice => 6,
            Self::TooLong => 7,
            Self::ExecFormat => 8,
            Self::BadDescriptor => 9,
            Self::Again => 11,
            Self::Denied => 13,
            Self::Busy => 16,
            Self::Exists => 17,
            Self::NotDirectory => 20,
            Self::IsDirectory => 21,
            Self::Invalid => 22,
            Self::NoSpace => 28,
            Self::ReadOnly => 30,
            Self::BrokenPipe => 32,
            Self::NotEmpty => 39,
            Self::Loop => 40,
            Self::AddressInUse => 98,
        }
    }
}
