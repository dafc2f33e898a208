//! The extensions of certificates and requests. Source: RFC 5280, 4.2.

use std::net::IpAddr;

use crate::der::{self, Element, Reader};
use crate::name::Name;
use crate::oid;

// The fields of `GeneralName`.
const EMAIL: u8 = der::plain_field(1);
const DNS: u8 = der::plain_field(2);
const DIRECTORY: u8 = der::field(4);
const URI: u8 = der::plain_field(6);
const IP: u8 = der::plain_field(7);

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Extension {
    /// Whether a reader that does not know it must refuse the certificate.
    pub is_critical: bool,
    pub value: ExtensionValue,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ExtensionValue {
    SubjectKeyId(Vec<u8>),
    AuthorityKeyId(AuthorityKeyId),
    KeyUsage(KeyUsage),
    /// Object identifiers, such as [`oid::CLIENT_AUTH`].
    ExtendedKeyUsage(Vec<Vec<u8>>),
    AlternativeNames(Vec<GeneralName>),
    BasicConstraints {
        is_authority: bool,
        /// How many more authorities may stand below it.
        path_length: Option<u8>,
    },
    /// Unknown or malformed.
    Other {
        oid: Vec<u8>,
        der: Vec<u8>,
    },
}

/// How to find the certificate of the issuer.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct AuthorityKeyId {
    pub key_id: Option<Vec<u8>>,
    /// The issuer of that certificate, and below its serial number.
    pub issuer: Vec<GeneralName>,
    pub serial: Option<Vec<u8>>,
}

/// A set of bits. The top one is number 0 of the standard.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct KeyUsage(pub u16);

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum GeneralName {
    Dns(String),
    Ip(IpAddr),
    Email(String),
    Uri(String),
    Directory(Name),
    /// A whole element.
    Other(Vec<u8>),
}

impl KeyUsage {
    pub const DIGITAL_SIGNATURE: Self = Self::bit(0);
    pub const KEY_ENCIPHERMENT: Self = Self::bit(2);
    pub const CERTIFICATE_SIGN: Self = Self::bit(5);

    #[must_use]
    pub const fn bit(number: usize) -> Self {
        Self(0x8000 >> number)
    }

    #[must_use]
    pub const fn and(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    #[must_use]
    pub const fn contains(self, other: Self) -> bool {
        self.0 & other.0 == other.0
    }

    fn to_der(self) -> Vec<u8> {
        // Zeros at the end are left out, and the first byte counts those that remain.
        let zeros = self.0.trailing_zeros() as usize;
        let bytes = &self.0.to_be_bytes()[..2 - zeros / 8];
        der::element(der::BIT_STRING, &[&[(zeros % 8) as u8], bytes])
    }
}

impl ExtensionValue {
    #[must_use]
    pub fn critical(self) -> Extension {
        Extension { is_critical: true, value: self }
    }

    #[must_use]
    pub fn optional(self) -> Extension {
        Extension { is_critical: false, value: self }
    }

    #[must_use]
    pub fn oid(&self) -> &[u8] {
        match self {
            Self::SubjectKeyId(_) => oid::SUBJECT_KEY_ID,
            Self::AuthorityKeyId(_) => oid::AUTHORITY_KEY_ID,
            Self::KeyUsage(_) => oid::KEY_USAGE,
            Self::ExtendedKeyUsage(_) => oid::EXTENDED_KEY_USAGE,
            Self::AlternativeNames(_) => oid::ALTERNATIVE_NAMES,
            Self::BasicConstraints { .. } => oid::BASIC_CONSTRAINTS,
            Self::Other { oid, .. } => oid,
        }
    }

    fn read(oid: &[u8], bytes: &[u8]) -> Option<Self> {
        let mut reader = Reader(bytes);
        Some(match oid {
            oid::SUBJECT_KEY_ID => Self::SubjectKeyId(reader.take(der::OCTET_STRING)?.to_vec()),
            oid::AUTHORITY_KEY_ID => {
                let mut fields = Reader::inside(bytes)?;
                Self::AuthorityKeyId(AuthorityKeyId {
                    key_id: fields.take(der::plain_field(0)).map(<[u8]>::to_vec),
                    issuer: read_names(fields.take(der::field(1)).unwrap_or_default())?,
                    serial: fields.take(der::plain_field(2)).map(<[u8]>::to_vec),
                })
            }
            oid::KEY_USAGE => {
                let bits = reader.bits()?;
                let bytes = [0, 1].map(|index| bits.get(index).copied().unwrap_or(0));
                Self::KeyUsage(KeyUsage(u16::from_be_bytes(bytes)))
            }
            oid::EXTENDED_KEY_USAGE => {
                let mut list = Reader::inside(bytes)?;
                let mut usages = Vec::new();
                while !list.is_empty() {
                    usages.push(list.take(der::OID)?.to_vec());
                }
                Self::ExtendedKeyUsage(usages)
            }
            oid::ALTERNATIVE_NAMES => {
                Self::AlternativeNames(read_names(reader.take(der::SEQUENCE)?)?)
            }
            oid::BASIC_CONSTRAINTS => {
                let mut fields = Reader::inside(bytes)?;
                let is_authority = fields.boolean();
                let path_length = fields.number().map(u8::try_from).transpose().ok()?;
                Self::BasicConstraints { is_authority, path_length }
            }
            _ => return None,
        })
    }

    fn to_der(&self) -> Vec<u8> {
        match self {
            Self::SubjectKeyId(id) => der::element(der::OCTET_STRING, &[id]),
            Self::AuthorityKeyId(id) => id.to_der(),
            Self::KeyUsage(usage) => usage.to_der(),
            Self::ExtendedKeyUsage(usages) => {
                let list: Vec<u8> = usages.iter().flat_map(|usage| der::oid(usage)).collect();
                der::sequence(&[&list])
            }
            Self::AlternativeNames(names) => der::sequence(&[&write_names(names)]),
            Self::BasicConstraints { is_authority, path_length } => der::sequence(&[
                if *is_authority { der::TRUE } else { &[] },
                &path_length.map(|length| der::integer(&[length])).unwrap_or_default(),
            ]),
            Self::Other { der, .. } => der.clone(),
        }
    }
}

impl AuthorityKeyId {
    fn to_der(&self) -> Vec<u8> {
        let mut fields = Vec::new();
        if let Some(id) = &self.key_id {
            fields.extend(der::element(der::plain_field(0), &[id]));
        }
        if !self.issuer.is_empty() {
            fields.extend(der::element(der::field(1), &[&write_names(&self.issuer)]));
        }
        if let Some(serial) = &self.serial {
            // An integer under another tag.
            let mut serial = der::integer(serial);
            serial[0] = der::plain_field(2);
            fields.extend(serial);
        }
        der::sequence(&[&fields])
    }
}

impl GeneralName {
    /// An address if the text is one, and else a DNS name.
    #[must_use]
    pub fn of_host(host: &str) -> Self {
        host.parse().map_or_else(|_| Self::Dns(host.to_owned()), Self::Ip)
    }

    /// The names that a program in Go writes of these: four kinds, one after the other. Source:
    /// `marshalSANs` in `crypto/x509`.
    #[must_use]
    pub fn as_go_writes(names: &[Self]) -> Vec<Self> {
        let mut kinds = [const { Vec::new() }; 4];
        for name in names {
            let place = match name {
                Self::Dns(_) => 0,
                Self::Email(_) => 1,
                Self::Ip(_) => 2,
                Self::Uri(_) => 3,
                Self::Directory(_) | Self::Other(_) => continue,
            };
            kinds[place].push(name.clone());
        }
        kinds.concat()
    }

    fn read(element: Element<'_>) -> Option<Self> {
        let text = String::from_utf8_lossy(element.content).into_owned();
        Some(match element.tag {
            DNS => Self::Dns(text),
            EMAIL => Self::Email(text),
            URI => Self::Uri(text),
            DIRECTORY => Self::Directory(Name::read(&mut Reader(element.content))?),
            IP => match <[u8; 4]>::try_from(element.content) {
                Ok(octets) => Self::Ip(octets.into()),
                Err(_) => Self::Ip(<[u8; 16]>::try_from(element.content).ok()?.into()),
            },
            _ => return None,
        })
    }

    fn to_der(&self) -> Vec<u8> {
        match self {
            Self::Dns(text) => der::element(DNS, &[text.as_bytes()]),
            Self::Email(text) => der::element(EMAIL, &[text.as_bytes()]),
            Self::Uri(text) => der::element(URI, &[text.as_bytes()]),
            Self::Directory(name) => der::element(DIRECTORY, &[&name.to_der()]),
            Self::Ip(IpAddr::V4(address)) => der::element(IP, &[&address.octets()]),
            Self::Ip(IpAddr::V6(address)) => der::element(IP, &[&address.octets()]),
            Self::Other(whole) => whole.clone(),
        }
    }
}

fn read_names(bytes: &[u8]) -> Option<Vec<GeneralName>> {
    let mut list = Reader(bytes);
    let mut names = Vec::new();
    while !list.is_empty() {
        let element = list.any()?;
        let name = GeneralName::read(element);
        names.push(name.unwrap_or_else(|| GeneralName::Other(element.whole.to_vec())));
    }
    Some(names)
}

fn write_names(names: &[GeneralName]) -> Vec<u8> {
    names.iter().flat_map(GeneralName::to_der).collect()
}

pub(crate) fn read_all(mut reader: Reader<'_>) -> Option<Vec<Extension>> {
    let mut list = reader.enter(der::SEQUENCE)?;
    let mut extensions = Vec::new();
    while !list.is_empty() {
        let mut fields = list.enter(der::SEQUENCE)?;
        let oid = fields.take(der::OID)?;
        let is_critical = fields.boolean();
        let bytes = fields.take(der::OCTET_STRING)?;

        let value = ExtensionValue::read(oid, bytes)
            .unwrap_or_else(|| ExtensionValue::Other { oid: oid.to_vec(), der: bytes.to_vec() });
        extensions.push(Extension { is_critical, value });
    }
    Some(extensions)
}

pub(crate) fn write_all(extensions: &[Extension]) -> Vec<u8> {
    let mut list = Vec::new();
    for Extension { is_critical, value } in extensions {
        list.extend(der::sequence(&[
            &der::oid(value.oid()),
            if *is_critical { der::TRUE } else { &[] },
            &der::element(der::OCTET_STRING, &[&value.to_der()]),
        ]));
    }
    der::sequence(&[&list])
}

pub(crate) fn find<'e>(extensions: &'e [Extension], oid: &[u8]) -> Option<&'e ExtensionValue> {
    extensions.iter().map(|extension| &extension.value).find(|value| value.oid() == oid)
}

pub(crate) fn alternative_names(extensions: &[Extension]) -> &[GeneralName] {
    match find(extensions, oid::ALTERNATIVE_NAMES) {
        Some(ExtensionValue::AlternativeNames(names)) => names,
        _ => &[],
    }
}
