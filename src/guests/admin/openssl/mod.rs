//! `openssl` 3.0: keys, certificate requests and certificates. `docs/reference/openssl.md` is its
//! manual.
//!
//! A subcommand is a plain function. When it needs input that has not come, it stops; the process
//! reads that input and runs it again from the start, with the same random numbers.
//!
//! **Not modelled.** The lines of the library's error stack, which follow many messages.

mod bytes;
mod config;
mod extensions;
mod io;
mod keys;
mod options;
mod req;
mod signing;
mod subject;
mod text;
mod verify;
mod x509;

use std::collections::VecDeque;

use podlab_engine::SortedMap;
use podlab_guest_common::stdio::LineReader;
use podlab_machine::cri::LogStream;
use podlab_machine::guest::{Guest, GuestContext, Step};
use podlab_machine::ready;

use self::io::{Chunk, Io, Stop};
use self::options::{Options, Syntax};

/// The release whose texts these are.
const VERSION: &str = "OpenSSL 3.0.19 27 Jan 2026";

/// The subcommands that podlab lacks. Source: `openssl help`.
const NOT_MODELLED: &str = "asn1parse ca ciphers cmp cms crl crl2pkcs7 dhparam dsa dsaparam engine \
errstr fipsinstall gendsa info kdf list mac nseq ocsp passwd pkcs12 pkcs7 pkcs8 pkeyparam pkeyutl \
prime rehash rsautl s_client s_server s_time sess_id smime speed spkac srp storeutl ts";

/// How the names of its ciphers and other digests start, which are subcommands too.
const OTHER_ALGORITHMS: &str = "aes- aria- bf blake2 camellia- cast des md4 rc2 rc4 rmd160 seed \
sha224 sha3- sha512- shake sm3 sm4-";

/// Returns the exit code.
type Run = fn(&mut Io<'_, '_, '_>, &Options<'_>) -> Result<i32, Stop>;

const SUBCOMMANDS: &[(&str, &Syntax, Run)] = &[
    ("base64", &bytes::BASE64, bytes::base64),
    ("dgst", &bytes::DGST, bytes::dgst),
    ("ec", &keys::EC, keys::convert),
    ("ecparam", &keys::ECPARAM, keys::ecparam),
    ("enc", &bytes::BASE64, bytes::base64),
    ("genpkey", &keys::GENPKEY, keys::genpkey),
    ("genrsa", &keys::GENRSA, keys::genrsa),
    ("md5", &bytes::DGST, bytes::dgst),
    ("pkey", &keys::PKEY, keys::convert),
    ("rand", &bytes::RAND, bytes::rand),
    ("req", &req::SYNTAX, req::run),
    ("rsa", &keys::RSA, keys::convert),
    ("sha1", &bytes::DGST, bytes::dgst),
    ("sha256", &bytes::DGST, bytes::dgst),
    ("sha384", &bytes::DGST, bytes::dgst),
    ("sha512", &bytes::DGST, bytes::dgst),
    ("verify", &verify::SYNTAX, verify::run),
    ("version", &Syntax::new("v", ""), version),
    ("x509", &x509::SYNTAX, x509::run),
];

#[derive(Clone, Debug, Default)]
pub(super) struct Openssl {
    input: Input,
    stdin: LineReader,
    /// What the last run has stopped for.
    awaited: Option<Awaited>,
    unwritten: VecDeque<Chunk>,
    /// How many chunks earlier runs have printed.
    printed: usize,
    exit_code: Option<i32>,
}

/// What has been read so far.
#[derive(Clone, Debug, Default)]
struct Input {
    /// By descriptor.
    streams: SortedMap<i32, Vec<u8>>,
    /// `None` is the end of the input.
    answers: Vec<Option<String>>,
}

#[derive(Clone, Debug)]
enum Awaited {
    Answer,
    /// All that comes through a descriptor.
    Stream(i32, LineReader),
}

impl Guest for Openssl {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        if !self.flush(ctx) {
            return Step::Again;
        }
        if let Some(code) = self.exit_code {
            return Step::exit(code);
        }

        match &mut self.awaited {
            Some(Awaited::Answer) => {
                self.input.answers.push(ready!(self.stdin.next_line(ctx.host, ctx.kernel)));
            }
            Some(Awaited::Stream(descriptor, reader)) => {
                let bytes = ready!(reader.read_to_end(ctx.host, ctx.kernel));
                self.input.streams.insert(*descriptor, bytes);
            }
            None => {}
        }
        self.run(ctx)
    }
}

impl Openssl {
    fn run(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        let argv = ctx.argv();
        let mut io = Io::new(ctx, &self.input);
        match dispatch(&mut io, argv.get(1..).unwrap_or_default()) {
            Ok(code) => self.exit_code = Some(code),
            Err(Stop::Failed(message)) => {
                io.error(&message);
                self.exit_code = Some(1);
            }
            Err(Stop::AwaitsAnswer) => self.awaited = Some(Awaited::Answer),
            Err(Stop::AwaitsStream(descriptor)) => {
                self.awaited = Some(Awaited::Stream(descriptor, LineReader::from_fd(descriptor)));
            }
        }

        let (chunks, work) = io.finish();
        self.unwritten.extend(chunks.into_iter().skip(self.printed));
        self.printed += self.unwritten.len();

        // The runner waits until the work is paid for, before the next step.
        if work > 0 {
            ctx.kernel.charge_cpu(ctx.host, work);
        }
        Step::Again
    }

    /// Hands output to the runner, which writes standard error first. `false` if the rest has to
    /// wait, to keep its order.
    fn flush(&mut self, ctx: &mut GuestContext<'_, '_>) -> bool {
        while let Some(Chunk { stream, bytes }) = self.unwritten.front() {
            match stream {
                LogStream::Stdout => ctx.out.stdout.extend_from_slice(bytes),
                LogStream::Stderr if ctx.out.stdout.is_empty() => {
                    ctx.out.stderr.extend_from_slice(bytes);
                }
                LogStream::Stderr => return false,
            }
            self.unwritten.pop_front();
        }
        true
    }
}

fn dispatch(io: &mut Io<'_, '_, '_>, args: &[String]) -> Result<i32, Stop> {
    let name = args.first().map_or("help", String::as_str);
    let Some((_, syntax, run)) = SUBCOMMANDS.iter().find(|(known, ..)| *known == name) else {
        let names: Vec<&str> = SUBCOMMANDS.iter().map(|(name, ..)| *name).collect();
        let offer = format!("podlab: this openssl has: {}", names.join(" "));

        if ["help", "-help", "--help", "-h"].contains(&name) {
            io.error(&offer);
            return Ok(0);
        }
        let is_algorithm = OTHER_ALGORITHMS.split(' ').any(|start| name.starts_with(start));
        if is_algorithm || NOT_MODELLED.split(' ').any(|known| known == name) {
            return Err(Stop::Failed(format!("podlab: openssl {name} is not modelled\n{offer}")));
        }
        return Err(Stop::Failed(format!("Invalid command '{name}'; type \"help\" for a list.")));
    };

    let options = Options::parse(name, &args[1..], syntax)?;
    if options.has("help") {
        io.error(&syntax.offer(name));
        return Ok(0);
    }
    run(io, &options)
}

fn version(io: &mut Io<'_, '_, '_>, _: &Options<'_>) -> Result<i32, Stop> {
    io.print(format!("{VERSION} (Library: {VERSION})\n").as_bytes());
    Ok(0)
}
