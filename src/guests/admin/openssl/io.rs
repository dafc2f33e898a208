//! What a subcommand has of its process: files, streams, the time and random numbers.

use podlab_engine::{Seed, Stream, fnv};
use podlab_machine::cri::LogStream;
use podlab_machine::fs::Errno;
use podlab_machine::guest::{FileReader, GuestContext, ReadError};
use podlab_machine::kernel::cpu::KIB_COST;
use podlab_model::limits::READ_BYTES;
use podlab_x509::{Certificate, PrivateKey, PublicKey, Request};

use super::Input;

/// The file name that stands for standard input or output.
pub(super) const STANDARD_STREAM: &str = "-";
/// More answers than this are taken for the end of the input. podlab's own limit.
const ANSWERS_MAX: usize = 200;
/// The processor time of making, reading or using a key, in microseconds.
const KEY_COST: u64 = 5_000;

/// Why a subcommand does not go on.
#[derive(Debug)]
pub(super) enum Stop {
    /// With this message, and the exit code 1.
    Failed(String),
    AwaitsAnswer,
    /// For all that comes through this descriptor.
    AwaitsStream(i32),
}

impl Stop {
    pub(super) fn failed(message: &str) -> Self {
        Self::Failed(message.to_owned())
    }

    pub(super) fn not_modelled(what: &str) -> Self {
        Self::Failed(format!("podlab: openssl: {what} is not modelled"))
    }

    /// Adds a line to the message of a failure.
    pub(super) fn followed_by(self, line: &str) -> Self {
        match self {
            Self::Failed(message) => Self::Failed(format!("{message}\n{line}")),
            other => other,
        }
    }
}

#[derive(Clone, Debug)]
pub(super) struct Chunk {
    pub(super) stream: LogStream,
    pub(super) bytes: Vec<u8>,
}

/// Who may read a new file.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Readers {
    All,
    Owner,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Format {
    Pem,
    Der,
}

/// A file that holds a key, a request or a certificate.
#[derive(Clone, Copy)]
pub(super) struct Source<'a> {
    pub(super) file: &'a str,
    /// `None` lets the content decide.
    pub(super) format: Option<Format>,
}

impl<'a> Source<'a> {
    pub(super) fn named(file: &'a str) -> Self {
        Self { file, format: None }
    }

    fn decode<T>(self, bytes: &[u8], from_pem: Decode<T>, from_der: Decode<T>) -> Option<T> {
        match self.format {
            Some(Format::Pem) => from_pem(bytes),
            Some(Format::Der) => from_der(bytes),
            None => from_pem(bytes).or_else(|| from_der(bytes)),
        }
    }
}

type Decode<T> = fn(&[u8]) -> Option<T>;

pub(super) struct Io<'a, 'k, 'm> {
    ctx: &'a mut GuestContext<'k, 'm>,
    input: &'a Input,
    reader: FileReader,
    answered: usize,
    random: Stream,
    chunks: Vec<Chunk>,
    /// In microseconds.
    work: u64,
}

impl<'a, 'k, 'm> Io<'a, 'k, 'm> {
    pub(super) fn new(ctx: &'a mut GuestContext<'k, 'm>, input: &'a Input) -> Self {
        let owner = format!("openssl {} {}", ctx.hostname(), ctx.host.0);
        let random = Seed(ctx.started_at().as_micros()).stream(&owner);
        let reader = FileReader::new(READ_BYTES);
        Self { ctx, input, reader, answered: 0, random, chunks: Vec::new(), work: 0 }
    }

    /// What was printed, and the processor time that was used.
    pub(super) fn finish(self) -> (Vec<Chunk>, u64) {
        (self.chunks, self.work)
    }

    /// In Unix seconds.
    pub(super) fn now(&self) -> i64 {
        self.ctx.unix_millis() / 1_000
    }

    pub(super) fn variable(&self, name: &str) -> Option<String> {
        self.ctx.env().get(name).cloned()
    }

    pub(super) fn random_bytes(&mut self, count: usize) -> Vec<u8> {
        (0..count).map(|_| self.random.below(256) as u8).collect()
    }

    /// Counts up with the processes of a machine, so that each gets another key.
    pub(super) fn key_number(&self) -> u64 {
        u64::from(fnv::hash_32a(self.ctx.hostname().as_bytes())) + u64::from(self.ctx.host.0)
    }

    pub(super) fn charge_for_key(&mut self) {
        self.work += KEY_COST;
    }

    pub(super) fn charge_for_bytes(&mut self, count: usize) {
        self.work += count as u64 * KIB_COST / 1_024;
    }

    pub(super) fn print(&mut self, bytes: &[u8]) {
        self.chunks.push(Chunk { stream: LogStream::Stdout, bytes: bytes.to_vec() });
    }

    /// Prints a line to standard error.
    pub(super) fn error(&mut self, line: &str) {
        self.chunks.push(Chunk { stream: LogStream::Stderr, bytes: format!("{line}\n").into() });
    }

    /// Asks for a line of standard input; `None` at its end.
    pub(super) fn ask(&mut self, question: &str) -> Result<Option<String>, Stop> {
        self.chunks.push(Chunk { stream: LogStream::Stderr, bytes: question.into() });
        if self.answered == ANSWERS_MAX {
            return Ok(None);
        }

        let answer = self.input.answers.get(self.answered).ok_or(Stop::AwaitsAnswer)?;
        self.answered += 1;
        Ok(answer.as_ref().map(|line| line.trim_end_matches('\r').to_owned()))
    }

    /// The inner error is that of the file.
    pub(super) fn try_read(&mut self, file: &str) -> Result<Result<Vec<u8>, Errno>, Stop> {
        let descriptor = match file {
            "/dev/null" => return Ok(Ok(Vec::new())),
            STANDARD_STREAM | "/dev/stdin" => Some(0),
            _ => file.strip_prefix("/dev/fd/").and_then(|number| number.parse().ok()),
        };
        let Some(descriptor) = descriptor else {
            return match self.reader.read(file, self.ctx) {
                Ok(bytes) => Ok(Ok(bytes.to_vec())),
                Err(ReadError::System(error)) => Ok(Err(error)),
                Err(ReadError::TooLarge(refusal)) => {
                    Err(Stop::Failed(format!("podlab: {refusal}")))
                }
            };
        };
        Ok(Ok(self.input.streams.get(&descriptor).ok_or(Stop::AwaitsStream(descriptor))?.clone()))
    }

    pub(super) fn read(&mut self, file: &str) -> Result<Vec<u8>, Stop> {
        self.try_read(file)?
            .map_err(|error| Stop::Failed(format!("Can't open \"{file}\" for reading, {error}")))
    }

    pub(super) fn write(&mut self, file: &str, bytes: &[u8], readers: Readers) -> Result<(), Stop> {
        match file {
            "/dev/null" => {}
            STANDARD_STREAM | "/dev/stdout" => self.print(bytes),
            "/dev/stderr" => {
                self.chunks.push(Chunk { stream: LogStream::Stderr, bytes: bytes.to_vec() });
            }
            _ => self.write_file(file, bytes, readers).map_err(|error| {
                // Keys are opened by other code, which names the subcommand.
                let prefix = match (readers, self.ctx.argv().get(1)) {
                    (Readers::Owner, Some(subcommand)) => format!("{subcommand}: "),
                    _ => String::new(),
                };
                Stop::Failed(format!("{prefix}Can't open \"{file}\" for writing, {error}"))
            })?,
        }
        Ok(())
    }

    fn write_file(&mut self, file: &str, bytes: &[u8], readers: Readers) -> Result<(), Errno> {
        let path = self.ctx.absolute_path(file);
        let mut view = self.ctx.view()?;
        if readers == Readers::Owner {
            view.umask |= 0o077;
        }
        view.truncate(&path)?;
        self.ctx.append(&path, bytes)
    }

    /// `what` names the content in messages: `CA certificate`.
    pub(super) fn certificate(
        &mut self,
        source: Source<'_>,
        what: &str,
    ) -> Result<Certificate, Stop> {
        let certificate = self.open(source.file, what).and_then(|bytes| {
            let found = source.decode(&bytes, Certificate::from_pem, Certificate::from_der);
            found.ok_or_else(|| unreadable(source.file, what))
        });
        certificate.map_err(|stop| stop.followed_by(&format!("Unable to load {what}")))
    }

    /// Unlike the others, a request is taken for PEM unless the format is given.
    pub(super) fn request(&mut self, mut source: Source<'_>, what: &str) -> Result<Request, Stop> {
        source.format.get_or_insert(Format::Pem);
        let failure = format!("Unable to load {what}");
        let bytes = self.read(source.file).map_err(|stop| stop.followed_by(&failure))?;
        source.decode(&bytes, Request::from_pem, Request::from_der).ok_or(Stop::Failed(failure))
    }

    pub(super) fn private_key(
        &mut self,
        source: Source<'_>,
        what: &str,
    ) -> Result<PrivateKey, Stop> {
        let bytes = self.open(source.file, what)?;
        self.charge_for_key();

        source.decode(&bytes, PrivateKey::from_pem, PrivateKey::from_der).ok_or_else(|| {
            let failure = unreadable(source.file, what);
            if source.format == Some(Format::Der) || PrivateKey::block_in(&bytes).is_none() {
                return failure;
            }
            failure
                .followed_by("podlab: openssl reads keys of RSA and P-256, without a pass phrase")
        })
    }

    pub(super) fn public_key(&mut self, source: Source<'_>, what: &str) -> Result<PublicKey, Stop> {
        let bytes = self.open(source.file, what)?;
        let key = source.decode(&bytes, PublicKey::from_pem, PublicKey::from_der);
        key.ok_or_else(|| unreadable(source.file, what))
    }

    fn open(&mut self, file: &str, what: &str) -> Result<Vec<u8>, Stop> {
        self.try_read(file)?.map_err(|_| {
            Stop::Failed(format!("Could not open file or uri for loading {what} from {file}"))
        })
    }
}

fn unreadable(file: &str, what: &str) -> Stop {
    let file = if file == STANDARD_STREAM { "<stdin>" } else { file };
    Stop::Failed(format!("Could not read {what} from {file}"))
}
