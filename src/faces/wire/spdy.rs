//! SPDY/3.1, as far as exec and port-forward need it: frames of streams, and their compressed headers.
//!
//! Sources: the draft `mbelshe-httpbis-spdy-00`; `moby/spdystream`, which kubectl uses, has no flow
//! control, so there is none here.

use std::collections::BTreeMap;

use flate2::{Decompress, FlushDecompress, Status as Inflated};

/// Size limit for a decompressed header block. A podlab limit; kubectl sends a few hundred bytes.
const HEADERS_MAX: usize = 64 * 1024;
/// The frame length field has 24 bits.
const DATA_MAX: usize = 0x00ff_ffff;
const FLAG_FIN: u8 = 1;

// The types of control frames.
const SYN_STREAM: u16 = 1;
const SYN_REPLY: u16 = 2;
const RST_STREAM: u16 = 3;
const PING: u16 = 6;
const GOAWAY: u16 = 7;

/// The beginning of the dictionary of SPDY/3 header blocks: names, each with its length in front,
/// then values.
const DICTIONARY_NAMES: &[&str] = &[
    "options",
    "head",
    "post",
    "put",
    "delete",
    "trace",
    "accept",
    "accept-charset",
    "accept-encoding",
    "accept-language",
    "accept-ranges",
    "age",
    "allow",
    "authorization",
    "cache-control",
    "connection",
    "content-base",
    "content-encoding",
    "content-language",
    "content-length",
    "content-location",
    "content-md5",
    "content-range",
    "content-type",
    "date",
    "etag",
    "expect",
    "expires",
    "from",
    "host",
    "if-match",
    "if-modified-since",
    "if-none-match",
    "if-range",
    "if-unmodified-since",
    "last-modified",
    "location",
    "max-forwards",
    "pragma",
    "proxy-authenticate",
    "proxy-authorization",
    "range",
    "referer",
    "retry-after",
    "server",
    "te",
    "trailer",
    "transfer-encoding",
    "upgrade",
    "user-agent",
    "vary",
    "via",
    "warning",
    "www-authenticate",
    "method",
    "get",
    "status",
    "200 OK",
    "version",
    "HTTP/1.1",
    "url",
    "public",
    "set-cookie",
    "keep-alive",
    "origin",
];
const DICTIONARY_VALUES: &str = "100101201202205206300302303304305306307402405406407408409410411412413414415416417502504505203 Non-\
Authoritative Information204 No Content301 Moved Permanently400 Bad Request401 Unauthorized403 Forbidden404 Not Found500 \
Internal Server Error501 Not Implemented503 Service UnavailableJan Feb Mar Apr May Jun Jul Aug Sept Oct Nov Dec 00:00:00 Mon, \
Tue, Wed, Thu, Fri, Sat, Sun, GMTchunked,text/html,image/png,image/jpg,image/gif,application/xml,application/xhtml+xml,\
text/plain,text/javascript,publicprivatemax-age=gzip,deflate,sdchcharset=utf-8charset=iso-8859-1,utf-,*,enq=0.";

pub type Headers = BTreeMap<String, String>;

/// A frame from the client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Frame {
    /// `SYN_STREAM`.
    Open {
        stream: u32,
        headers: Headers,
        /// The client will send nothing on it.
        is_ended: bool,
    },
    Data {
        stream: u32,
        bytes: Vec<u8>,
        /// The client will send no more.
        is_ended: bool,
    },
    /// `RST_STREAM`.
    Reset(u32),
    /// Must be echoed with the same ID.
    Ping(u32),
    /// No more streams will come.
    GoAway,
    /// Ignored frames, such as settings and window updates.
    Other,
}

/// The input is not valid SPDY.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("this is not SPDY/3.1")]
pub struct SpdyError;

/// An incremental frame decoder.
pub struct Reader {
    /// The input that has not been decoded yet.
    bytes: Vec<u8>,
    inflater: Decompress,
    /// Whether the inflater has been given the dictionary.
    is_primed: bool,
}

impl Default for Reader {
    fn default() -> Self {
        Self { bytes: Vec::new(), inflater: Decompress::new(false), is_primed: false }
    }
}

/// The dictionary. Source: section 2.6.10.1 of the draft.
fn dictionary() -> Vec<u8> {
    let mut bytes = Vec::new();
    for name in DICTIONARY_NAMES {
        bytes.extend((name.len() as u32).to_be_bytes());
        bytes.extend(name.as_bytes());
    }
    bytes.extend(DICTIONARY_VALUES.as_bytes());
    bytes
}

impl Reader {
    /// Appends input to the buffer.
    pub fn feed(&mut self, bytes: &[u8]) {
        self.bytes.extend_from_slice(bytes);
    }

    /// Returns `None` until a complete frame is buffered.
    pub fn next_frame(&mut self) -> Result<Option<Frame>, SpdyError> {
        // Every frame begins with 4 bytes for its stream or type, 1 for flags and 3 for its length.
        let Some(head) = self.bytes.first_chunk::<8>().copied() else { return Ok(None) };
        let length = be_u32(&[0, head[5], head[6], head[7]]) as usize;
        if self.bytes.len() < 8 + length {
            return Ok(None);
        }

        let payload: Vec<u8> = self.bytes.drain(..8 + length).skip(8).collect();
        let is_ended = head[4] & FLAG_FIN != 0;
        let first = be_u32(&head[..4]);

        // The first bit tells a control frame from a data frame.
        if first >> 31 == 0 {
            return Ok(Some(Frame::Data { stream: first, bytes: payload, is_ended }));
        }

        let u32_at = |at: usize| payload.get(at..at + 4).map(be_u32).ok_or(SpdyError);
        Ok(Some(match first as u16 {
            SYN_STREAM => {
                let stream = u32_at(0)? & 0x7fff_ffff;
                // Before the headers are the IDs of this and an associated stream, the priority and
                // a slot.
                let headers = self.headers(payload.get(10..).ok_or(SpdyError)?)?;
                Frame::Open { stream, headers, is_ended }
            }
            RST_STREAM => Frame::Reset(u32_at(0)? & 0x7fff_ffff),
            PING => Frame::Ping(u32_at(0)?),
            GOAWAY => Frame::GoAway,
            // The version follows the control bit.
            _ if (first >> 16) & 0x7fff == 3 => Frame::Other,
            _ => return Err(SpdyError),
        }))
    }

    /// Decompresses a header block. All blocks of a connection form one zlib stream with a preset
    /// dictionary, which is fed to a raw inflater as a leading stored block.
    fn headers(&mut self, block: &[u8]) -> Result<Headers, SpdyError> {
        let mut block = block;
        if !self.is_primed {
            self.is_primed = true;
            // Skip the zlib header (2 bytes) and the dictionary checksum (4 bytes).
            block = block.get(6..).ok_or(SpdyError)?;
            let dictionary_bytes = dictionary();
            let length = dictionary_bytes.len() as u16;
            let mut stored = vec![0];
            stored.extend(length.to_le_bytes());
            stored.extend((!length).to_le_bytes());
            stored.extend(dictionary_bytes);
            self.inflate(&stored)?;
        }

        let bytes = self.inflate(block)?;
        read_headers(&bytes).ok_or(SpdyError)
    }

    fn inflate(&mut self, input: &[u8]) -> Result<Vec<u8>, SpdyError> {
        let mut output = Vec::with_capacity(4096);
        let start = self.inflater.total_in();

        loop {
            let taken = (self.inflater.total_in() - start) as usize;
            let before = output.len();
            let status =
                self.inflater.decompress_vec(&input[taken..], &mut output, FlushDecompress::Sync);
            let is_stuck =
                output.len() == before && (self.inflater.total_in() - start) as usize == taken;

            // `decompress_vec` writes only into spare capacity, so a full vector may not be the
            // end.
            match status {
                Ok(Inflated::Ok | Inflated::BufError) if output.len() == output.capacity() => {
                    if output.len() > HEADERS_MAX {
                        return Err(SpdyError);
                    }
                    output.reserve(4096);
                }
                Ok(Inflated::StreamEnd) => return Ok(output),
                Ok(_) if is_stuck || (self.inflater.total_in() - start) as usize == input.len() => {
                    return Ok(output);
                }
                Ok(_) => {}
                Err(_) => return Err(SpdyError),
            }
        }
    }
}

fn be_u32(bytes: &[u8]) -> u32 {
    bytes.iter().fold(0, |sum, byte| sum << 8 | u32::from(*byte))
}

fn read_headers(bytes: &[u8]) -> Option<Headers> {
    let count = be_u32(bytes.get(..4)?);
    let mut rest = &bytes[4..];

    let mut headers = Headers::new();
    for _ in 0..count {
        let name = take_string(&mut rest)?;
        headers.insert(name.to_ascii_lowercase(), take_string(&mut rest)?);
    }
    Some(headers)
}

/// Takes a string with its length in front off the start of `bytes`.
fn take_string(bytes: &mut &[u8]) -> Option<String> {
    let length = be_u32(bytes.split_off(..4)?) as usize;
    Some(String::from_utf8_lossy(bytes.split_off(..length)?).into_owned())
}

/// The encoder for the server's frames.
#[derive(Clone, Debug, Default)]
pub struct Writer {
    has_written_headers: bool,
}

impl Writer {
    /// A `SYN_REPLY` with an empty header list, written as a stored (uncompressed) deflate block.
    pub(crate) fn accept(&mut self, stream: u32) -> Vec<u8> {
        let mut block = Vec::new();
        if !std::mem::replace(&mut self.has_written_headers, true) {
            // The zlib header, once for the whole connection.
            block.extend([0x78, 0x01]);
        }

        let headers = 0u32.to_be_bytes();
        let length = headers.len() as u16;
        block.push(0);
        block.extend(length.to_le_bytes());
        block.extend((!length).to_le_bytes());
        block.extend(headers);
        // A sync flush marker: Go's inflater yields no output before it.
        block.extend([0, 0, 0, 0xff, 0xff]);

        let mut payload = stream.to_be_bytes().to_vec();
        payload.extend(block);
        control_frame(SYN_REPLY, &payload)
    }

    /// Data frames; `is_ended` sets FIN on the last one.
    #[must_use]
    pub fn data(stream: u32, bytes: &[u8], is_ended: bool) -> Vec<u8> {
        let mut frames = Vec::new();
        let pieces: Vec<&[u8]> =
            if bytes.is_empty() { vec![bytes] } else { bytes.chunks(DATA_MAX).collect() };
        for (index, piece) in pieces.iter().enumerate() {
            let flags = if is_ended && index + 1 == pieces.len() { FLAG_FIN } else { 0 };
            frames.extend(stream.to_be_bytes());
            frames.extend((u32::from(flags) << 24 | piece.len() as u32).to_be_bytes());
            frames.extend_from_slice(piece);
        }
        frames
    }

    /// The answer to a ping.
    #[must_use]
    pub(crate) fn ping(number: u32) -> Vec<u8> {
        control_frame(PING, &number.to_be_bytes())
    }
}

fn control_frame(kind: u16, payload: &[u8]) -> Vec<u8> {
    // The control bit, and version 3.
    let mut frame = 0x8003u16.to_be_bytes().to_vec();
    frame.extend(kind.to_be_bytes());
    frame.extend((payload.len() as u32).to_be_bytes());
    frame.extend_from_slice(payload);
    frame
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The Adler-32 (RFC 1950) of the dictionary is the same in every SPDY/3 implementation.
    #[test]
    fn the_dictionary_has_the_standard_checksum() {
        let (a, b) = dictionary().iter().fold((1u32, 0u32), |(a, b), byte| {
            let a = (a + u32::from(*byte)) % 65_521;
            (a, (b + a) % 65_521)
        });
        assert_eq!(b << 16 | a, 0xe3c6_a7c2);
    }

    #[test]
    fn partial_frames_are_buffered() {
        let mut reader = Reader::default();
        let bytes = Writer::data(5, b"hello", true);
        reader.feed(&bytes[..9]);
        assert_eq!(reader.next_frame(), Ok(None));
        reader.feed(&bytes[9..]);
        assert_eq!(
            reader.next_frame(),
            Ok(Some(Frame::Data { stream: 5, bytes: b"hello".to_vec(), is_ended: true }))
        );
        reader.feed(&Writer::ping(7));
        assert_eq!(reader.next_frame(), Ok(Some(Frame::Ping(7))));
        reader.feed(b"\xff\xff\xff\xff\0\0\0\0");
        assert_eq!(reader.next_frame(), Err(SpdyError));
    }

    #[test]
    fn headers_are_read_as_kubectl_packs_them() {
        // What `zlib` makes of two header blocks with the dictionary, each flushed.
        let blocks = [BLOCK_1, BLOCK_2].map(|text| {
            let digit = |at: usize| u8::from_str_radix(&text[at..at + 2], 16).unwrap();
            (0..text.len()).step_by(2).map(digit).collect::<Vec<u8>>()
        });
        let mut reader = Reader::default();
        let first = reader.headers(&blocks[0]).unwrap();
        assert_eq!((first["streamtype"].as_str(), first["port"].as_str()), ("error", "80"));
        let second = reader.headers(&blocks[1]).unwrap();
        assert_eq!((second["streamtype"].as_str(), second["requestid"].as_str()), ("data", "0"));
    }

    const BLOCK_1: &str = "78f9e3c6a7c202253a703a2b294a4dcc851625aca9a0808614cb45a024cc64610024398b209198094adc8c0600000000ffff";
    const BLOCK_2: &str = "c2aa15540a2512d209000000ffff";
}
