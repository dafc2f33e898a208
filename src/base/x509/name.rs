//! Distinguished names: the subject and the issuer of a certificate.

use std::fmt;

use podlab_engine::Sort;

use crate::der::{self, Reader};
use crate::oid;

/// The types of attributes: identifier, and OpenSSL's short and long name. Source: `openssl list
/// -objects`.
const TYPES: [(&[u8], &str, &str); 17] = [
    (oid::COMMON_NAME, "CN", "commonName"),
    (oid::ORGANIZATION, "O", "organizationName"),
    (b"\x55\x04\x04", "SN", "surname"),
    (oid::SERIAL_NUMBER, "serialNumber", "serialNumber"),
    (oid::COUNTRY, "C", "countryName"),
    (b"\x55\x04\x07", "L", "localityName"),
    (b"\x55\x04\x08", "ST", "stateOrProvinceName"),
    (b"\x55\x04\x09", "street", "streetAddress"),
    (b"\x55\x04\x0b", "OU", "organizationalUnitName"),
    (b"\x55\x04\x0c", "title", "title"),
    (b"\x55\x04\x11", "postalCode", "postalCode"),
    (b"\x55\x04\x2a", "GN", "givenName"),
    (oid::EMAIL_ADDRESS, "emailAddress", "emailAddress"),
    (oid::DOMAIN_COMPONENT, "DC", "domainComponent"),
    (b"\x09\x92\x26\x89\x93\xf2\x2c\x64\x01\x01", "UID", "userId"),
    (oid::UNSTRUCTURED_NAME, "unstructuredName", "unstructuredName"),
    (oid::CHALLENGE_PASSWORD, "challengePassword", "challengePassword"),
];

/// Groups of attributes, in order. A group nearly always has one.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Name(pub Vec<Vec<Attribute>>);

/// A part of a name, such as `CN=ann`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Attribute {
    pub oid: Vec<u8>,
    /// The kind of string, which is kept so that a name can be copied exactly.
    tag: u8,
    bytes: Vec<u8>,
}

impl Attribute {
    #[must_use]
    pub fn new(oid: &[u8], text: &str) -> Self {
        let tag = match oid {
            oid::COUNTRY | oid::SERIAL_NUMBER => der::PRINTABLE_STRING,
            oid::EMAIL_ADDRESS | oid::DOMAIN_COMPONENT => der::IA5_STRING,
            _ => der::UTF8_STRING,
        };
        Self { oid: oid.to_vec(), tag, bytes: text.into() }
    }

    /// The identifier of a type such as `CN` or `commonName`.
    #[must_use]
    pub fn type_named(name: &str) -> Option<&'static [u8]> {
        let found = TYPES.iter().find(|(_, short, long)| name == *short || name == *long);
        found.map(|(oid, ..)| *oid)
    }

    /// `CN`, or the numbers of a type that has no name.
    #[must_use]
    pub fn type_name(&self) -> String {
        let found = TYPES.iter().find(|(oid, ..)| *oid == self.oid);
        found.map_or_else(|| oid::dotted(&self.oid), |(_, short, _)| (*short).to_owned())
    }

    #[must_use]
    pub fn text(&self) -> String {
        if self.tag != der::BMP_STRING {
            return String::from_utf8_lossy(&self.bytes).into_owned();
        }
        String::from_utf16be_lossy(&self.bytes)
    }

    /// The attribute of this type whose value is the next element.
    pub(crate) fn read(oid: &[u8], mut value: Reader<'_>) -> Option<Self> {
        let value = value.any()?;
        Some(Self { oid: oid.to_vec(), tag: value.tag, bytes: value.content.to_vec() })
    }

    /// A set is sorted by its encodings, and Go writes a `PrintableString` where it can.
    fn rank_in_set(&self) -> (usize, bool, String) {
        let text = self.text();
        let is_printable = |ch: char| ch.is_ascii_alphanumeric() || " '()+,-./:=?".contains(ch);
        (text.len(), text.chars().all(is_printable), text)
    }

    pub(crate) fn value_der(&self) -> Vec<u8> {
        der::element(self.tag, &[&self.bytes])
    }
}

impl Name {
    /// The name of a Kubernetes user: the groups as organizations, then the common name.
    #[must_use]
    pub fn of_user(user: &str, groups: &[&str]) -> Self {
        let mut name = Self::default();
        for group in groups {
            name.0.push(vec![Attribute::new(oid::ORGANIZATION, group)]);
        }
        name.0.push(vec![Attribute::new(oid::COMMON_NAME, user)]);
        name
    }

    /// As Go writes a name that it has parsed: the types that it knows, in its own order, each in
    /// one sorted group. Source: `ToRDNSequence` in `crypto/x509/pkix`.
    #[must_use]
    pub fn as_go_writes(&self) -> Self {
        let types = ["C", "ST", "L", "street", "postalCode", "O", "OU", "CN", "serialNumber"];
        let groups = types.into_iter().map(|name| {
            let mut all = self.0.iter().flatten().filter(|it| it.type_name() == name);
            match name {
                "CN" | "serialNumber" => all.next_back().into_iter().cloned().collect(),
                _ => {
                    let mut set: Vec<_> = all.cloned().collect();
                    set.stable_sort_by_key(Attribute::rank_in_set);
                    set
                }
            }
        });
        Self(groups.filter(|group| !group.is_empty()).collect())
    }

    /// The last one, as in Go; empty if there is none.
    #[must_use]
    pub fn common_name(&self) -> String {
        self.values(oid::COMMON_NAME).pop().unwrap_or_default()
    }

    #[must_use]
    pub fn organizations(&self) -> Vec<String> {
        self.values(oid::ORGANIZATION)
    }

    fn values(&self, oid: &[u8]) -> Vec<String> {
        self.0.iter().flatten().filter(|one| one.oid == oid).map(Attribute::text).collect()
    }

    /// Whether both name the same, whatever their case and kinds of strings. Source: RFC 5280, 7.1.
    #[must_use]
    pub fn matches(&self, other: &Self) -> bool {
        self.to_string().eq_ignore_ascii_case(&other.to_string())
    }

    pub(crate) fn read(reader: &mut Reader<'_>) -> Option<Self> {
        let mut groups = reader.enter(der::SEQUENCE)?;
        let mut name = Self::default();
        while !groups.is_empty() {
            let mut members = groups.enter(der::SET)?;
            let mut group = Vec::new();
            while !members.is_empty() {
                let mut pair = members.enter(der::SEQUENCE)?;
                group.push(Attribute::read(pair.take(der::OID)?, pair)?);
            }
            name.0.push(group);
        }
        Some(name)
    }

    pub(crate) fn to_der(&self) -> Vec<u8> {
        let mut groups = Vec::new();
        for group in &self.0 {
            let mut members = Vec::new();
            for attribute in group {
                members.extend(der::sequence(&[&der::oid(&attribute.oid), &attribute.value_der()]));
            }
            groups.extend(der::element(der::SET, &[&members]));
        }
        der::sequence(&[&groups])
    }
}

/// `O=dev, CN=ann`, without any escapes.
impl fmt::Display for Name {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (index, group) in self.0.iter().enumerate() {
            f.write_str(if index > 0 { ", " } else { "" })?;
            for (index, attribute) in group.iter().enumerate() {
                f.write_str(if index > 0 { " + " } else { "" })?;
                write!(f, "{}={}", attribute.type_name(), attribute.text())?;
            }
        }
        Ok(())
    }
}
