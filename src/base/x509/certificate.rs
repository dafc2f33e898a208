//! Certificates. Source: RFC 5280, 4.1.

use jiff::Timestamp;
use jiff::civil::DateTime;
use jiff::tz::Offset;

use crate::der::{self, Reader};
use crate::digest::Digest;
use crate::extension::{self, Extension, ExtensionValue};
use crate::key::{PrivateKey, PublicKey};
use crate::name::Name;
use crate::signed::{self, Signed};
use crate::{oid, pem};

/// The years that are written with two digits.
const SHORT_YEARS: std::ops::Range<i16> = 1950..2050;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Certificate {
    /// From 1 to 3. Only version 3 has extensions.
    pub version: u8,
    pub fields: Fields,
    pub signed: Signed,
}

/// What a certificate says.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fields {
    /// With the highest byte first.
    pub serial: Vec<u8>,
    pub issuer: Name,
    /// In Unix seconds.
    pub not_before: i64,
    pub not_after: i64,
    pub subject: Name,
    pub key: PublicKey,
    pub extensions: Vec<Extension>,
}

impl Fields {
    /// `None` if the key cannot sign with this digest.
    #[must_use]
    pub fn sign(self, issuer: &PrivateKey, digest: Digest) -> Option<Certificate> {
        let body = self.to_der(&issuer.signature_algorithm(digest)?);
        Some(self.with_signature(Signed::new(body, issuer, digest)?))
    }

    /// Like [`Self::sign`], with a [checksum](signed::stamp) that only podlab takes for a
    /// signature.
    pub(crate) fn stamp(self, issuer: &PrivateKey) -> Certificate {
        let PrivateKey::Rsa(key) = issuer else { panic!("only RSA keys stamp") };
        let algorithm = issuer.signature_algorithm(Digest::Sha256).expect("RSA takes any digest");
        let body = self.to_der(&algorithm);
        let signature = signed::stamp(&body, key.public());
        self.with_signature(Signed { body, algorithm, signature })
    }

    fn with_signature(mut self, signed: Signed) -> Certificate {
        self.serial = der::without_leading_zeros(&self.serial).to_vec();
        Certificate {
            version: if self.extensions.is_empty() { 1 } else { 3 },
            fields: self,
            signed,
        }
    }

    fn to_der(&self, algorithm: &[u8]) -> Vec<u8> {
        let mut version = Vec::new();
        let mut extensions = Vec::new();
        if !self.extensions.is_empty() {
            version = der::element(der::field(0), &[&der::integer(&[2])]);
            extensions = der::element(der::field(3), &[&extension::write_all(&self.extensions)]);
        }

        der::sequence(&[
            &version,
            &der::integer(&self.serial),
            algorithm,
            &self.issuer.to_der(),
            &der::sequence(&[&write_time(self.not_before), &write_time(self.not_after)]),
            &self.subject.to_der(),
            &self.key.to_der(),
            &extensions,
        ])
    }

    /// The value of the extension with this identifier from [`oid`].
    #[must_use]
    pub fn extension(&self, oid: &[u8]) -> Option<&ExtensionValue> {
        extension::find(&self.extensions, oid)
    }

    #[must_use]
    pub fn subject_key_id(&self) -> Option<&[u8]> {
        match self.extension(oid::SUBJECT_KEY_ID)? {
            ExtensionValue::SubjectKeyId(id) => Some(id),
            _ => None,
        }
    }

    /// Whether it may be used for a purpose such as [`oid::CLIENT_AUTH`]. One that lists no
    /// purposes may be used for all.
    #[must_use]
    pub fn allows(&self, purpose: &[u8]) -> bool {
        match self.extension(oid::EXTENDED_KEY_USAGE) {
            Some(ExtensionValue::ExtendedKeyUsage(usages)) => {
                usages.iter().any(|usage| usage == purpose)
            }
            _ => true,
        }
    }
}

impl Certificate {
    pub(crate) const LABEL: &str = "CERTIFICATE";

    #[must_use]
    pub fn from_der(bytes: &[u8]) -> Option<Self> {
        let signed = Signed::from_der(bytes)?;
        let mut body = Reader::inside(&signed.body)?;
        let version = match body.enter(der::field(0)) {
            Some(mut field) => u8::try_from(field.number()?).ok()?.checked_add(1)?,
            None => 1,
        };

        let serial = der::without_leading_zeros(body.take(der::INTEGER)?).to_vec();
        let _algorithm = body.take(der::SEQUENCE)?;
        let issuer = Name::read(&mut body)?;
        let mut validity = body.enter(der::SEQUENCE)?;
        let not_before = read_time(&mut validity)?;
        let not_after = read_time(&mut validity)?;
        let subject = Name::read(&mut body)?;
        let key = PublicKey::from_der(body.any()?.whole)?;

        let _unique_ids = [body.take(der::plain_field(1)), body.take(der::plain_field(2))];
        let extensions = body.enter(der::field(3)).map_or(Some(Vec::new()), extension::read_all)?;
        let fields = Fields { serial, issuer, not_before, not_after, subject, key, extensions };
        Some(Self { version, fields, signed })
    }

    /// The first certificate of a file.
    #[must_use]
    pub fn from_pem(file: &[u8]) -> Option<Self> {
        Self::all_in(file).into_iter().next()
    }

    /// The certificates of a PEM file, without those that are malformed.
    #[must_use]
    pub fn all_in(file: &[u8]) -> Vec<Self> {
        let blocks = pem::decode(file).into_iter().filter(|block| block.label == Self::LABEL);
        blocks.filter_map(|block| Self::from_der(&block.der)).collect()
    }

    #[must_use]
    pub fn to_pem(&self) -> String {
        pem::encode(Self::LABEL, &self.signed.to_der())
    }

    /// Whether it names `authority` as its issuer, and has its signature. Dates are not checked.
    #[must_use]
    pub fn is_issued_by(&self, authority: &Self) -> bool {
        self.fields.issuer.matches(&authority.fields.subject)
            && self.signed.is_signed_by(&authority.fields.key)
    }
}

fn write_time(seconds: i64) -> Vec<u8> {
    let at = Timestamp::from_second(seconds.max(0)).unwrap_or(Timestamp::MAX);
    let at = Offset::UTC.to_datetime(at);
    let text = at.strftime("%Y%m%d%H%M%SZ").to_string();
    if SHORT_YEARS.contains(&at.year()) {
        der::element(der::UTC_TIME, &[&text.as_bytes()[2..]])
    } else {
        der::element(der::GENERALIZED_TIME, &[text.as_bytes()])
    }
}

fn read_time(reader: &mut Reader<'_>) -> Option<i64> {
    let element = reader.any()?;
    let text = str::from_utf8(element.content).ok()?;
    let century = match element.tag {
        der::UTC_TIME if text < "50" => "20",
        der::UTC_TIME => "19",
        der::GENERALIZED_TIME => "",
        _ => return None,
    };

    // The last day of the year 9999, which stands for "never", is beyond a `Timestamp`.
    let at = DateTime::strptime("%Y%m%d%H%M%SZ", format!("{century}{text}")).ok()?;
    Some(Offset::UTC.to_timestamp(at).unwrap_or(Timestamp::MAX).as_second())
}
