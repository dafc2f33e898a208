//! Checksums: `md5sum`, `sha1sum`, `sha256sum`, `sha512sum`.

use md5::Md5;
use podlab_engine::hex;
use sha1::{Digest as _, Sha1};
use sha2::{Digest as _, Sha256, Sha512};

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

/// The file that is being read, and its digest so far.
#[derive(Clone, Debug)]
pub struct Checksum {
    tool: String,
    current: Option<(String, Digest)>,
}

impl Checksum {
    #[must_use]
    pub fn new(tool: &str) -> Self {
        Self { tool: tool.to_owned(), current: None }
    }

    /// Finishes the previous file first. `None` is stdin.
    pub fn start_file(&mut self, file: Option<&str>, out: &mut Vec<u8>) {
        self.finish(out);
        self.current = Some((file.unwrap_or("-").to_owned(), Digest::new(&self.tool)));
    }

    pub fn feed(&mut self, bytes: &[u8]) {
        if let Some((_, digest)) = &mut self.current {
            digest.update(bytes);
        }
    }

    /// Writes the digest and the file name.
    pub fn finish(&mut self, out: &mut Vec<u8>) {
        let Some((file, digest)) = self.current.take() else { return };
        let hex = hex::encode(&digest.finish());
        out.extend_from_slice(format!("{hex}  {file}\n").as_bytes());
    }
}
