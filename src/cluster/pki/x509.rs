//! Writes a certificate as X.509 (RFC 5280). Key and signature are zeros: podlab compares only
//! names and dates.

use std::net::Ipv4Addr;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;

use podlab_machine::cri::Certificate;
use podlab_model::time::Timestamp;

// The tags of ASN.1.
const INTEGER: u8 = 0x02;
const BIT_STRING: u8 = 0x03;
const OCTET_STRING: u8 = 0x04;
const OID: u8 = 0x06;
const UTF8_STRING: u8 = 0x0c;
const GENERALIZED_TIME: u8 = 0x18;
const SEQUENCE: u8 = 0x30;
const SET: u8 = 0x31;
const DNS_NAME: u8 = 0x82;
const IP_ADDRESS: u8 = 0x87;
const VERSION: u8 = 0xa0;
const EXTENSIONS: u8 = 0xa3;

const ED25519: [u8; 3] = [0x2b, 0x65, 0x70];
const COMMON_NAME: [u8; 3] = [0x55, 0x04, 0x03];
const ORGANIZATION: [u8; 3] = [0x55, 0x04, 0x0a];
const SUBJECT_ALT_NAME: [u8; 3] = [0x55, 0x1d, 0x11];
/// The bytes that make a line of 64 characters in PEM.
const LINE_BYTES: usize = 48;

pub(super) fn to_pem(certificate: &Certificate) -> String {
    let algorithm = || sequence(&[element(OID, &ED25519)]);
    let signed = sequence(&[
        element(VERSION, &element(INTEGER, &[2])),
        element(INTEGER, &[1]),
        algorithm(),
        name(&certificate.issuer),
        sequence(&[time(certificate.valid.0), time(certificate.valid.1)]),
        name(&certificate.subject),
        sequence(&[algorithm(), element(BIT_STRING, &[0; 33])]),
        alternative_names(&certificate.names),
    ]);
    let der = sequence(&[signed, algorithm(), element(BIT_STRING, &[0; 65])]);
    let lines: String = der.chunks(LINE_BYTES).map(|line| STANDARD.encode(line) + "\n").collect();
    format!("-----BEGIN CERTIFICATE-----\n{lines}-----END CERTIFICATE-----\n")
}

fn element(tag: u8, content: &[u8]) -> Vec<u8> {
    // DER writes a length below 128 as one byte, and a larger one as the number of its bytes,
    // with the top bit set, followed by those bytes.
    let length = (content.len() as u64).to_be_bytes();
    let length = &length[length.iter().position(|byte| *byte != 0).unwrap_or(7)..];
    let head: &[u8] = if content.len() < 0x80 { &[tag] } else { &[tag, 0x80 | length.len() as u8] };
    [head, length, content].concat()
}

fn sequence(elements: &[Vec<u8>]) -> Vec<u8> {
    element(SEQUENCE, &elements.concat())
}

fn name(text: &str) -> Vec<u8> {
    let pairs = text.split(", ").filter_map(|part| part.split_once('='));
    let attributes: Vec<_> = pairs.map(|(key, value)| name_attribute(key, value)).collect();
    sequence(&attributes)
}

fn name_attribute(key: &str, value: &str) -> Vec<u8> {
    let oid = if key == "CN" { COMMON_NAME } else { ORGANIZATION };
    element(SET, &sequence(&[element(OID, &oid), element(UTF8_STRING, value.as_bytes())]))
}

pub(crate) fn timestamp(seconds: i64) -> Timestamp {
    Timestamp::from_second(seconds.max(0)).unwrap_or(Timestamp::MAX)
}

fn time(seconds: i64) -> Vec<u8> {
    element(GENERALIZED_TIME, timestamp(seconds).strftime("%Y%m%d%H%M%SZ").to_string().as_bytes())
}

fn alternative_names(names: &[String]) -> Vec<u8> {
    if names.is_empty() {
        return Vec::new();
    }
    let entries: Vec<_> = names.iter().map(|name| general_name(name)).collect();
    let names = element(OCTET_STRING, &sequence(&entries));
    element(EXTENSIONS, &sequence(&[sequence(&[element(OID, &SUBJECT_ALT_NAME), names])]))
}

fn general_name(name: &str) -> Vec<u8> {
    match name.parse::<Ipv4Addr>() {
        Ok(address) => element(IP_ADDRESS, &address.octets()),
        Err(_) => element(DNS_NAME, name.as_bytes()),
    }
}
