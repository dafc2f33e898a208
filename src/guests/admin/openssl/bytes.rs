//! The subcommands that work on plain bytes: `rand`, `base64` and `dgst`.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;

use podlab_engine::hex;
use podlab_x509::{Digest, PrivateKey, PublicKey, pem};

use super::io::{Io, Readers, STANDARD_STREAM, Source, Stop};
use super::options::{Options, Syntax, digest_named};
use super::{signing, text};

pub(super) const RAND: Syntax = Syntax::new("hex base64", "out").with_operands(1);
pub(super) const BASE64: Syntax = Syntax::new("e d A a base64", "in out");
pub(super) const DGST: Syntax = Syntax::new("hex binary c r", "out hmac sign verify signature")
    .with_digest()
    .with_operands(usize::MAX);

/// podlab's own limit.
const RANDOM_BYTES_MAX: usize = 1 << 20;

pub(super) fn rand(io: &mut Io<'_, '_, '_>, options: &Options<'_>) -> Result<i32, Stop> {
    let count = match options.operands.first().map(|it| options.parse_number(it)).transpose()? {
        None => 0,
        Some(..=0) => return Err(options.usage("")),
        Some(count) => usize::try_from(count).unwrap_or(usize::MAX),
    };
    if count > RANDOM_BYTES_MAX {
        return Err(Stop::not_modelled(&format!("rand of more than {RANDOM_BYTES_MAX} bytes")));
    }

    let bytes = io.random_bytes(count);
    let output = match options.last_of(&["hex", "base64"]) {
        Some("hex") => (hex::encode(&bytes) + "\n").into(),
        Some(_) => pem::base64_lines(&bytes).into(),
        None => bytes,
    };
    io.write(options.output(), &output, Readers::All)?;
    Ok(0)
}

/// `base64`, and `enc` without a cipher.
pub(super) fn base64(io: &mut Io<'_, '_, '_>, options: &Options<'_>) -> Result<i32, Stop> {
    let mut input = io.read(options.input())?;
    let is_base64 = options.subcommand == "base64" || options.has("a") || options.has("base64");
    let decodes = options.last_of(&["d", "e"]) == Some("d");

    let output = match (decodes, options.has("A")) {
        _ if !is_base64 => input,
        (false, false) => pem::base64_lines(&input).into(),
        (false, true) => STANDARD.encode(&input).into(),
        // Without `-A`, a single line counts only once it has ended.
        (true, false) if !input.contains(&b'\n') => Vec::new(),
        // What is not base64 gives nothing, and no error.
        (true, _) => {
            input.retain(|byte| !byte.is_ascii_whitespace());
            STANDARD.decode(&input).unwrap_or_default()
        }
    };
    io.write(options.output(), &output, Readers::All)?;
    Ok(0)
}

/// What `dgst` does with each file.
enum Operation<'a> {
    Hash,
    Hmac(&'a str),
    Sign(PrivateKey),
    /// With the signature.
    Verify(PublicKey, Vec<u8>),
}

/// `dgst`, and the subcommands that are named after a digest.
pub(super) fn dgst(io: &mut Io<'_, '_, '_>, options: &Options<'_>) -> Result<i32, Stop> {
    let chosen = options.digest().or(digest_named(options.subcommand));
    let digest = chosen.unwrap_or(Digest::Sha256);
    let operation = operation(io, options)?;
    let is_binary = match options.last_of(&["binary", "hex"]) {
        Some(form) => form == "binary",
        None => options.has("sign"),
    };

    let stdin = [STANDARD_STREAM.to_owned()];
    let mut output = Vec::new();
    let mut code = 0;
    for file in if options.operands.is_empty() { &stdin } else { options.operands } {
        let bytes = match io.try_read(file)? {
            Ok(bytes) => bytes,
            Err(error) => {
                io.error(&format!("{file}: {error}"));
                code = 1;
                continue;
            }
        };
        io.charge_for_bytes(bytes.len());

        let result = match &operation {
            Operation::Hash => digest.of(&bytes),
            Operation::Hmac(key) => digest.hmac(key.as_bytes(), &bytes),
            Operation::Sign(key) => {
                io.charge_for_key();
                key.sign(digest, &bytes).ok_or_else(|| signing::unfit_digest(digest))?
            }
            Operation::Verify(key, signature) => {
                io.charge_for_key();
                let is_valid = key.verify(digest, &bytes, signature);
                let verdict = if is_valid { "Verified OK\n" } else { "Verification failure\n" };
                output.extend(verdict.bytes());
                code |= i32::from(!is_valid);
                continue;
            }
        };

        if is_binary {
            output.extend(result);
        } else {
            output.extend(digest_line(&result, file, chosen, &operation, options).bytes());
        }
    }
    io.write(options.output(), &output, Readers::All)?;
    Ok(code)
}

fn operation<'a>(io: &mut Io<'_, '_, '_>, options: &Options<'a>) -> Result<Operation<'a>, Stop> {
    if options.has("sign") || options.has("verify") {
        if options.operands.len() > 1 {
            let subcommand = options.subcommand;
            return Err(Stop::Failed(format!("{subcommand}: Can only sign or verify one file.")));
        }
        if options.has("hmac") {
            return Err(Stop::failed("MAC and signing key cannot both be specified"));
        }
    }

    if let Some(file) = options.get("sign") {
        return Ok(Operation::Sign(io.private_key(Source::named(file), "private key")?));
    }
    if let Some(file) = options.get("verify") {
        let missing = Stop::failed("No signature to verify: use the -signature option");
        let signature = io.read(options.get("signature").ok_or(missing)?)?;
        return Ok(Operation::Verify(io.public_key(Source::named(file), "public key")?, signature));
    }
    Ok(options.get("hmac").map_or(Operation::Hash, Operation::Hmac))
}

fn digest_line(
    hash: &[u8],
    file: &str,
    chosen: Option<Digest>,
    operation: &Operation<'_>,
    options: &Options<'_>,
) -> String {
    let is_stdin = file == STANDARD_STREAM;
    let file = if is_stdin { "stdin" } else { file };
    if options.has("r") {
        return format!("{} *{file}\n", hex::encode(hash));
    }

    let name = match chosen {
        None => "SHA256",
        Some(Digest::Md5) => "MD5",
        Some(Digest::Sha1) => "SHA1",
        Some(Digest::Sha256) => "SHA2-256",
        Some(Digest::Sha384) => "SHA2-384",
        Some(Digest::Sha512) => "SHA2-512",
    };
    let prefix = match operation {
        _ if is_stdin => "",
        Operation::Hmac(_) => "HMAC-",
        Operation::Sign(PrivateKey::Rsa(_)) => "RSA-",
        Operation::Sign(PrivateKey::P256(_)) => "EC-",
        Operation::Hash | Operation::Verify(..) => "",
    };
    let digits = if options.has("c") { text::with_colons(hash) } else { hex::encode(hash) };
    format!("{prefix}{name}({file})= {digits}\n")
}
