//! Checksums: `md5sum`, `sha1sum`, `sha256sum`, `sha512sum`.

use md5::Md5;
use podlab_engine::hex;
use sha1::{Digest as _, Sha1};
use sha2::{Digest as _, Sha256, Sha512};

use super::invocation::Invocation;
use super::{Demand, Effect, Filter, Profile, print_line};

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
        if invocation.options("").letters.contains('c') {
            return Err("podlab does not model --check".to_owned());
        }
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
