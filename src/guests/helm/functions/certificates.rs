//! Keys and X.509 certificates. Every key is ECDSA on P-256, where Sprig's are RSA unless a
//! template asks for another.
//!
//! Source: Sprig's `crypto.go`; RFC 5280; RFC 5915.

use std::net::IpAddr;

use jiff::SignedDuration;
use podlab_gotemplate::Parameter::{self, Any, Int, Named, String as Text};
use podlab_gotemplate::{Error, Value};

use super::p256::Key;
use super::strings::texts;
use super::{Call, Function, Outcome, fixed, not_modelled, variadic};
use crate::clock;
use crate::encoding::{decode_base64, encode_base64};

const CERTIFICATE: &str = "sprig.certificate";
const PAIR: Parameter = Named(CERTIFICATE);
/// What a key or a signature counts as, in bytes of work.
const COST: usize = 4 << 20;

pub(super) const FUNCTIONS: &[Function] = &[
    fixed("genPrivateKey", &[Text], |c| match c.text(0) {
        "" | "rsa" | "dsa" | "ecdsa" | "ed25519" => Ok(key_pem(&key(c, None)?).into()),
        other => Ok(format!("Unknown type {other}").into()),
    }),
    fixed("genCA", &[Text, Int], |c| authority(c, None)),
    fixed("genCAWithKey", &[Text, Int, Text], |c| authority(c, Some(2))),
    fixed("genSelfSignedCert", &[Text, Any, Any, Int], |c| leaf(c, None, None)),
    fixed("genSelfSignedCertWithKey", &[Text, Any, Any, Int, Text], |c| leaf(c, None, Some(4))),
    fixed("genSignedCert", &[Text, Any, Any, Int, PAIR], |c| leaf(c, Some(4), None)),
    fixed("genSignedCertWithKey", &[Text, Any, Any, Int, PAIR, Text], |c| {
        leaf(c, Some(4), Some(5))
    }),
    fixed("buildCustomCert", &[Text, Text], |c| {
        let certificate = decode_base64(c.text(0).as_bytes())
            .map_err(|_| "unable to decode base64 certificate")?;
        let key = decode_base64(c.text(1).as_bytes())
            .map_err(|_| "unable to decode base64 private key")?;
        Ok(pair(&String::from_utf8_lossy(&certificate), &String::from_utf8_lossy(&key)))
    }),
    variadic("bcrypt", &[], Any, not_modelled),
    variadic("htpasswd", &[], Any, not_modelled),
    variadic("derivePassword", &[], Any, not_modelled),
    variadic("encryptAES", &[], Any, not_modelled),
    variadic("decryptAES", &[], Any, not_modelled),
];

// Tags of DER.
const INTEGER: u8 = 2;
const BITS: u8 = 3;
const OCTETS: u8 = 4;
const SEQUENCE: u8 = 0x30;
const TRUE: &[u8] = &[1, 1, 0xff];

// Object identifiers, with tag and length.
const COMMON_NAME: &[u8] = &[6, 3, 0x55, 4, 3];
const EC_KEY: &[u8] = &[6, 7, 0x2a, 0x86, 0x48, 0xce, 0x3d, 2, 1];
const P256: &[u8] = &[6, 8, 0x2a, 0x86, 0x48, 0xce, 0x3d, 3, 1, 7];
const ECDSA_SHA256: &[u8] = &[6, 8, 0x2a, 0x86, 0x48, 0xce, 0x3d, 4, 3, 2];
const SERVER_AUTH: &[u8] = &[6, 8, 0x2b, 6, 1, 5, 5, 7, 3, 1];
const CLIENT_AUTH: &[u8] = &[6, 8, 0x2b, 6, 1, 5, 5, 7, 3, 2];

// The last numbers of the identifiers of extensions.
const KEY_USAGE: u8 = 15;
const ALTERNATIVE_NAMES: u8 = 17;
const BASIC_CONSTRAINTS: u8 = 19;
const EXTENDED_KEY_USAGE: u8 = 37;

/// Who signs a certificate.
struct Issuer {
    /// In DER.
    name: Vec<u8>,
    key: Key,
}

/// `key_at` is the index of the argument with the key, if there is one.
fn authority(call: &mut Call<'_, '_>, key_at: Option<usize>) -> Outcome {
    // Signatures, key encipherment, and signing certificates.
    let usage = extension(KEY_USAGE, TRUE, &der(BITS, &[&[2, 0xa4]]));
    let constraints = extension(BASIC_CONSTRAINTS, TRUE, &der(SEQUENCE, &[TRUE]));
    issue(call, call.int(1), &[usage, constraints].concat(), None, key_at)
}

fn leaf(call: &mut Call<'_, '_>, issuer_at: Option<usize>, key_at: Option<usize>) -> Outcome {
    let mut names = Vec::new();
    for name in texts(call, 2)? {
        names.extend(der(0x82, &[name.as_bytes()]));
    }
    for address in texts(call, 1)? {
        names.extend(
            match address.parse().map_err(|_| format!("error parsing ip: {address}"))? {
                IpAddr::V4(address) => der(0x87, &[&address.octets()]),
                IpAddr::V6(address) => der(0x87, &[&address.octets()]),
            },
        );
    }

    let mut extensions = extension(KEY_USAGE, TRUE, &der(BITS, &[&[5, 0xa0]]));
    extensions.extend(extension(BASIC_CONSTRAINTS, TRUE, &der(SEQUENCE, &[])));
    if !names.is_empty() {
        extensions.extend(extension(ALTERNATIVE_NAMES, &[], &der(SEQUENCE, &[&names])));
    }

    let issuer = issuer_at.map(|index| read_issuer(call.any(index))).transpose()?;
    issue(call, call.int(3), &extensions, issuer, key_at)
}

/// A certificate for the name in the first argument. Without an issuer it signs itself.
fn issue(
    call: &mut Call<'_, '_>,
    days: i64,
    extensions: &[u8],
    issuer: Option<Issuer>,
    key_at: Option<usize>,
) -> Outcome {
    let key = key(call, key_at)?;
    let common_name = der(SEQUENCE, &[COMMON_NAME, &der(0x0c, &[call.text(0).as_bytes()])]);
    let subject = der(SEQUENCE, &[&der(0x31, &[&common_name])]);
    let (issuer_name, signer) =
        issuer.as_ref().map_or((&subject, &key), |issuer| (&issuer.name, &issuer.key));

    let now = call.library.now;
    let end = now
        .checked_add(SignedDuration::from_secs(days.saturating_mul(86_400)))
        .unwrap_or(jiff::Timestamp::MAX);
    let algorithm = der(SEQUENCE, &[ECDSA_SHA256]);
    let purposes = extension(EXTENDED_KEY_USAGE, &[], &der(SEQUENCE, &[SERVER_AUTH, CLIENT_AUTH]));

    let body = der(
        SEQUENCE,
        &[
            &der(0xa0, &[&integer(&[2])]),
            &integer(&call.library.random.borrow_mut().uuid_bytes()),
            &algorithm,
            issuer_name,
            &der(SEQUENCE, &[&time(now), &time(end)]),
            &subject,
            &der(SEQUENCE, &[&der(SEQUENCE, &[EC_KEY, P256]), &der(BITS, &[&[0], &key.public()])]),
            &der(0xa3, &[&der(SEQUENCE, &[extensions, &purposes])]),
        ],
    );

    let [r, s] = signer.sign(&body);
    let signature = der(BITS, &[&[0], &der(SEQUENCE, &[&integer(&r), &integer(&s)])]);
    Ok(pair(&pem("CERTIFICATE", &der(SEQUENCE, &[&body, &algorithm, &signature])), &key_pem(&key)))
}

fn pair(certificate: &str, key: &str) -> Value {
    Value::record(CERTIFICATE, vec![("Cert", certificate.into()), ("Key", key.into())], None)
}

/// The key in an argument, or a new one.
fn key(call: &mut Call<'_, '_>, index: Option<usize>) -> Result<Key, Error> {
    call.execution.spend(COST)?;
    match index {
        Some(index) => read_key(call.text(index)),
        None => Ok(Key::from_bytes(&[(); 32].map(|()| call.below(256) as u8))),
    }
}

fn key_pem(key: &Key) -> String {
    let public = der(0xa1, &[&der(BITS, &[&[0], &key.public()])]);
    pem(
        "EC PRIVATE KEY",
        &der(
            SEQUENCE,
            &[&integer(&[1]), &der(OCTETS, &[&key.to_bytes()]), &der(0xa0, &[P256]), &public],
        ),
    )
}

fn read_key(text: &str) -> Result<Key, Error> {
    let bytes = read_pem(text).ok_or("parsing private key: no PEM data in input")?;
    let secret =
        child(&bytes, 1).filter(|_| child(&bytes, 2).is_some_and(|curve| curve.ends_with(P256)));
    Ok(Key::from_bytes(
        &secret.ok_or(
            "podlab: signing with another key than an EC PRIVATE KEY on P-256 is not modelled",
        )?[2..],
    ))
}

fn read_issuer(pair: &Value) -> Result<Issuer, Error> {
    /// The place of the subject among the fields of a certificate.
    const SUBJECT: usize = 5;

    let Value::Record(pair) = pair else { unreachable!("the signature says certificate") };
    let [certificate, key] = ["Cert", "Key"]
        .map(|name| pair.field(name).and_then(Value::as_str).expect("a pair has both"));
    let name =
        read_pem(certificate).and_then(|bytes| Some(child(child(&bytes, 0)?, SUBJECT)?.to_vec()));
    Ok(Issuer { name: name.ok_or("unable to decode certificate")?, key: read_key(key)? })
}

fn extension(number: u8, critical: &[u8], value: &[u8]) -> Vec<u8> {
    der(SEQUENCE, &[&[6, 3, 0x55, 0x1d, number], critical, &der(OCTETS, &[value])])
}

/// Years before 2050 have two digits.
fn time(at: jiff::Timestamp) -> Vec<u8> {
    let text = clock::format(at, "20060102150405") + "Z";
    if text.as_str() < "2050" {
        der(0x17, &[&text.as_bytes()[2..]])
    } else {
        der(0x18, &[text.as_bytes()])
    }
}

/// A number that is not negative, in as few bytes as keep it so.
fn integer(bytes: &[u8]) -> Vec<u8> {
    let digits = &bytes[bytes.iter().position(|byte| *byte > 0).unwrap_or(bytes.len() - 1)..];
    der(INTEGER, &[if digits[0] >= 0x80 { &[0] } else { &[] }, digits])
}

fn der(tag: u8, parts: &[&[u8]]) -> Vec<u8> {
    let content = parts.concat();
    let mut length: Vec<u8> =
        content.len().to_be_bytes().into_iter().skip_while(|byte| *byte == 0).collect();
    if content.is_empty() {
        length.push(0);
    } else if content.len() >= 0x80 {
        length.insert(0, 0x80 | length.len() as u8);
    }
    [vec![tag], length, content].concat()
}

/// The lengths of the head and of the content of the element that `bytes` start with.
fn lengths(bytes: &[u8]) -> Option<(usize, usize)> {
    match usize::from(*bytes.get(1)?) {
        short @ ..=0x7f => Some((2, short)),
        long @ 0x81..=0x83 => Some((
            long - 0x7e,
            bytes
                .get(2..long - 0x7e)?
                .iter()
                .fold(0, |length, byte| length << 8 | usize::from(*byte)),
        )),
        _ => None,
    }
}

/// An element of a sequence, with its head.
fn child(sequence: &[u8], index: usize) -> Option<&[u8]> {
    let mut rest = &sequence[lengths(sequence)?.0..];
    let mut element = None;
    for _ in 0..=index {
        let (head, content) = lengths(rest)?;
        let (first, after) = rest.split_at_checked(head + content)?;
        element = Some(first);
        rest = after;
    }
    element
}

fn pem(label: &str, bytes: &[u8]) -> String {
    let lines: String = bytes.chunks(48).map(|chunk| encode_base64(chunk) + "\n").collect();
    format!("-----BEGIN {label}-----\n{lines}-----END {label}-----\n")
}

fn read_pem(text: &str) -> Option<Vec<u8>> {
    decode_base64(text.split("-----").nth(2)?.as_bytes()).ok()
}
