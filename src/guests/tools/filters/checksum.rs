//! Checksums: `md5sum`, `sha1sum`, `sha256sum`, `sha512sum`.

use md5::Md5;
use podlab_engine::hex;
use podlab_machine::guest::{CommandError, Context, Guest};
use sha1::{Digest as _, Sha1};
use sha2::{Digest as _, Sha256, Sha512};

use super::invocation::Invocation;
use super::{Demand, Effect, Filter, Profile, print_line};
use crate::usage::CommandLine;
use crate::whole_input::{Input, WholeInput};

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
    if CommandLine::of(context).has("-c") {
        return Ok(WholeInput::of_operands(context, check));
    }
    super::start::<Checksum>(context)
}

/// `-c`, in the words of GNU.
fn check(line: &CommandLine, lists: Vec<Input>, context: &mut Context<'_, '_>) -> i32 {
    let mut status = 0;
    for Input { name, bytes } in lists {
        let checked = match bytes {
            Ok(bytes) => check_list(&name, &String::from_utf8_lossy(&bytes), line, context),
            Err(error) => Err(format!("{name}: {error}")),
        };
        if let Err(text) = checked {
            if !line.has("--status") {
                context.print_error(&text);
            }
            status = 1;
        }
    }
    status
}

fn check_list(
    name: &str,
    list: &str,
    line: &CommandLine,
    context: &mut Context<'_, '_>,
) -> Result<(), String> {
    let length = 2 * Digest::new(context.name()).finish().len();
    let entries = list.lines().filter_map(|entry| entry.split_once(' '));
    let entries: Vec<_> = entries.filter(|(sum, _)| sum.len() == length).collect();
    if entries.is_empty() {
        let name = if name == "-" { "'standard input'" } else { name };
        return Err(format!("{name}: no properly formatted checksum lines found"));
    }

    let mut wrong = 0;
    let mut unread = 0;
    for (sum, file) in entries {
        let file = file.strip_prefix([' ', '*']).unwrap_or(file);
        let path = context.path(file);
        let verdict = match context.view().and_then(|view| view.read(&path)) {
            Ok(bytes) => {
                let mut digest = Digest::new(context.name());
                digest.update(&bytes);
                let is_intact = hex::encode(&digest.finish()).eq_ignore_ascii_case(sum);
                wrong += usize::from(!is_intact);
                if is_intact { "OK" } else { "FAILED" }
            }
            Err(error) => {
                context.print_error(&format!("{file}: {error}"));
                unread += 1;
                "FAILED open or read"
            }
        };
        if !(line.has("--status") || (verdict == "OK" && line.has("--quiet"))) {
            context.print_line(&format!("{file}: {verdict}"));
        }
    }

    match (wrong, unread) {
        (0, 0) => Ok(()),
        (0, 1) => Err("WARNING: 1 listed file could not be read".to_owned()),
        (0, _) => Err(format!("WARNING: {unread} listed files could not be read")),
        (1, _) => Err("WARNING: 1 computed checksum did NOT match".to_owned()),
        _ => Err(format!("WARNING: {wrong} computed checksums did NOT match")),
    }
}

/// Prints the digest and the name of each input.
#[derive(Clone, Debug)]
pub struct Checksum {
    tool: String,
    /// The name of the file that is being read, and its digest so far.
    current: Option<(String, Digest)>,
}

impl Checksum {
    #[must_use]
    pub fn new(tool: &str) -> Self {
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
