//! Certificate requests. Source: RFC 2986 (PKCS #10).

use podlab_engine::Sort;

use crate::der::{self, Reader};
use crate::digest::Digest;
use crate::extension::{self, Extension, GeneralName};
use crate::key::{PrivateKey, PublicKey};
use crate::name::{Attribute, Name};
use crate::signed::Signed;
use crate::{oid, pem};

const LABEL: &str = "CERTIFICATE REQUEST";

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Request {
    pub subject: Name,
    pub key: PublicKey,
    /// Such as a challenge password.
    pub attributes: Vec<Attribute>,
    pub extensions: Vec<Extension>,
    pub signed: Signed,
}

impl Request {
    /// `None` if the key cannot sign with this digest.
    #[must_use]
    pub fn new(
        subject: Name,
        attributes: Vec<Attribute>,
        extensions: Vec<Extension>,
        key: &PrivateKey,
        digest: Digest,
    ) -> Option<Self> {
        let mut members: Vec<Vec<u8>> =
            attributes.iter().map(|one| write_attribute(&one.oid, &one.value_der())).collect();
        if !extensions.is_empty() {
            let list = extension::write_all(&extensions);
            members.push(write_attribute(oid::EXTENSION_REQUEST, &list));
        }
        // DER orders the members of a set.
        members.stable_sort();

        let public = key.public();
        let body = der::sequence(&[
            &der::integer(&[0]),
            &subject.to_der(),
            &public.to_der(),
            &der::element(der::field(0), &[&members.concat()]),
        ]);
        let signed = Signed::new(body, key, digest)?;
        Some(Self { subject, key: public, attributes, extensions, signed })
    }

    #[must_use]
    pub fn from_der(bytes: &[u8]) -> Option<Self> {
        let signed = Signed::from_der(bytes)?;
        let mut body = Reader::inside(&signed.body)?;
        let _version = body.take(der::INTEGER)?;
        let subject = Name::read(&mut body)?;
        let key = PublicKey::from_der(body.any()?.whole)?;

        let mut attributes = Vec::new();
        let mut extensions = Vec::new();
        let mut members = Reader(body.take(der::field(0)).unwrap_or_default());
        while !members.is_empty() {
            let mut member = members.enter(der::SEQUENCE)?;
            let oid = member.take(der::OID)?;
            let values = member.enter(der::SET)?;
            if oid == oid::EXTENSION_REQUEST {
                extensions = extension::read_all(values)?;
            } else {
                attributes.push(Attribute::read(oid, values)?);
            }
        }
        Some(Self { subject, key, attributes, extensions, signed })
    }

    /// The first request of a file.
    #[must_use]
    pub fn from_pem(file: &[u8]) -> Option<Self> {
        // Some programs write `NEW CERTIFICATE REQUEST`.
        let block = pem::decode(file).into_iter().find(|block| block.label.ends_with(LABEL))?;
        Self::from_der(&block.der)
    }

    #[must_use]
    pub fn to_pem(&self) -> String {
        pem::encode(LABEL, &self.signed.to_der())
    }

    /// Whether it was signed with the key that it asks a certificate for.
    #[must_use]
    pub fn is_authentic(&self) -> bool {
        self.signed.is_signed_by(&self.key)
    }

    #[must_use]
    pub fn alternative_names(&self) -> &[GeneralName] {
        extension::alternative_names(&self.extensions)
    }
}

fn write_attribute(oid: &[u8], value: &[u8]) -> Vec<u8> {
    der::sequence(&[&der::oid(oid), &der::element(der::SET, &[value])])
}
