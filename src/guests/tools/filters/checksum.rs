//! Checksums: `md5sum`, `sha1sum`, `sha256sum`, `sha512sum`.

use md5::Md5;
use podlab_engine::hex;
use podlab_machine::guest::{
    CommandError, Context, FileReader, Guest, GuestContext, Pace, ReadError, Step,
};
use podlab_model::limits::READ_BYTES;
use sha1::{Digest as _, Sha1};
use sha2::{Sha256, Sha512};

use super::invocation::Invocation;
use super::{Demand, Effect, Filter, Profile, print_line};
use crate::paced::{self, FileWork};
use crate::usage::CommandLine;
use crate::whole_input::{Input, InputReader, operands_or_input};

#[derive(Clone, Debug)]
enum Digest {
    Md5(Md5),
    Sha1(Sha1),
    Sha256(Sha256),
    Sha512(Sha512),
}

impl Digest {
    fn new(tool: &str) -> Self {
        match tool {
            "md5sum" => Self::Md5(Md5::new()),
            "sha1sum" => Self::Sha1(Sha1::new()),
            "sha512sum" => Self::Sha512(Sha512::new()),
            _ => Self::Sha256(Sha256::new()),
        }
    }

    fn update(&mut self, bytes: &[u8]) {
        match self {
            Self::Md5(digest) => digest.update(bytes),
            Self::Sha1(digest) => digest.update(bytes),
            Self::Sha256(digest) => digest.update(bytes),
            Self::Sha512(digest) => digest.update(bytes),
        }
    }

    fn finish(self) -> Vec<u8> {
        match self {
            Self::Md5(digest) => digest.finalize().to_vec(),
            Self::Sha1(digest) => digest.finalize().to_vec(),
            Self::Sha256(digest) => digest.finalize().to_vec(),
            Self::Sha512(digest) => digest.finalize().to_vec(),
        }
    }
}

pub(crate) fn start(context: &mut Context<'_, '_>) -> Result<Box<dyn Guest>, CommandError> {
    let line = CommandLine::of(context);
    if !line.has("-c") {
        return super::start::<Checksum>(context);
    }

    let lists = InputReader::new(operands_or_input(&line));
    let check = Check { line, lists, entries: Vec::new(), wrong: 0, unread: 0, status: 0 };
    Ok(paced::guest(check, context))
}

/// `-c`, in the words of GNU.
#[derive(Clone, Debug)]
struct Check {
    line: CommandLine,
    lists: InputReader,
    /// What is left of the current list, the next entry last.
    entries: Vec<Entry>,
    /// The files of the current list that have another sum, and those that could not be read.
    wrong: usize,
    unread: usize,
    status: i32,
}

#[derive(Clone, Debug)]
struct Entry {
    sum: String,
    file: String,
}

impl FileWork for Check {
    fn advance(&mut self, context: &mut Context<'_, '_>, pace: &mut Pace) -> Result<(), Step> {
        let outcome = match self.entries.pop() {
            Some(entry) => {
                self.check(&entry, context, pace);
                if self.entries.is_empty() { self.end_list() } else { Ok(()) }
            }
            None => {
                let ctx = &mut GuestContext::new(context.host, context.kernel);
                let list = self.lists.read_next(ctx)?.ok_or(Step::exit(self.status))?;
                self.begin_list(list, context.name())
            }
        };

        if let Err(text) = outcome {
            if !self.line.has("--status") {
                context.print_error(&text);
            }
            self.status = 1;
        }
        Ok(())
    }
}

impl Check {
    fn begin_list(&mut self, Input { name, bytes }: Input, tool: &str) -> Result<(), String> {
        let bytes = bytes.map_err(|error| format!("{name}: {error}"))?;
        let length = 2 * Digest::new(tool).finish().len();

        for line in String::from_utf8_lossy(&bytes).lines().rev() {
            if let Some((sum, file)) = line.split_once(' ').filter(|(sum, _)| sum.len() == length) {
                let file = file.trim_prefix([' ', '*']);
                self.entries.push(Entry { sum: sum.to_owned(), file: file.to_owned() });
            }
        }

        if self.entries.is_empty() {
            let name = if name == "-" { "'standard input'" } else { &name };
            return Err(format!("{name}: no properly formatted checksum lines found"));
        }
        Ok(())
    }

    fn check(&mut self, entry: &Entry, context: &mut Context<'_, '_>, pace: &mut Pace) {
        let Entry { sum, file } = entry;
        let ctx = &mut GuestContext::new(context.host, context.kernel);
        let verdict = match FileReader::new(READ_BYTES).read(file, ctx) {
            Ok(bytes) => {
                pace.count_bytes(bytes.len());
                let mut digest = Digest::new(context.name());
                digest.update(&bytes);

                let is_intact = hex::encode(&digest.finish()).eq_ignore_ascii_case(sum);
                self.wrong += usize::from(!is_intact);
                if is_intact { "OK" } else { "FAILED" }
            }
            Err(error) => {
                context.print_error(&match error {
                    ReadError::System(error) => format!("{file}: {error}"),
                    ReadError::TooLarge(refusal) => refusal.to_string(),
                });
                self.unread += 1;
                "FAILED open or read"
            }
        };

        if !(self.line.has("--status") || (verdict == "OK" && self.line.has("--quiet"))) {
            context.print_line(&format!("{file}: {verdict}"));
        }
    }

    fn end_list(&mut self) -> Result<(), String> {
        match (std::mem::take(&mut self.wrong), std::mem::take(&mut self.unread)) {
            (0, 0) => Ok(()),
            (0, 1) => Err("WARNING: 1 listed file could not be read".to_owned()),
            (0, unread) => Err(format!("WARNING: {unread} listed files could not be read")),
            (1, _) => Err("WARNING: 1 computed checksum did NOT match".to_owned()),
            (wrong, _) => Err(format!("WARNING: {wrong} computed checksums did NOT match")),
        }
    }
}

/// Prints the digest and the name of each input.
#[derive(Clone, Debug)]
pub(crate) struct Checksum {
    tool: String,
    /// The name of the file that is being read, and its digest so far.
    current: Option<(String, Digest)>,
}

impl Checksum {
    #[must_use]
    pub(crate) fn new(tool: &str) -> Self {
        Self { tool: tool.to_owned(), current: None }
    }
}

impl Filter for Checksum {
    fn parse(invocation: &mut Invocation<'_>) -> Result<Self, String> {
        invocation.options("");
        Ok(Self::new(invocation.name))
    }

    fn profile(&self) -> Profile {
        Profile { effect: Effect::Checksum, ..Profile::BYTES }
    }

    fn on_open(&mut self, file: Option<&str>, out: &mut Vec<u8>) {
        self.on_end(out);
        self.current = Some((file.unwrap_or("-").to_owned(), Digest::new(&self.tool)));
    }

    fn on_input(&mut self, bytes: &[u8], _out: &mut Vec<u8>) -> Demand {
        if let Some((_, digest)) = &mut self.current {
            digest.update(bytes);
        }
        Demand::More
    }

    fn on_end(&mut self, out: &mut Vec<u8>) -> i32 {
        if let Some((file, digest)) = self.current.take() {
            print_line(format!("{}  {file}", hex::encode(&digest.finish())), out);
        }
        0
    }
}
