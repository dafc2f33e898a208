//! The keys and authorities that kubeadm makes. They are the same in every cluster.
//!
//! Source: `client-go/util/cert/cert.go`, `cmd/kubeadm/app/util/pkiutil/pki_helpers.go`.

use std::sync::OnceLock;

use podlab_engine::fnv;

use crate::certificate::{Certificate, Fields};
use crate::extension::{AuthorityKeyId, ExtensionValue, GeneralName, KeyUsage};
use crate::key::{PrivateKey, PublicKey};
use crate::name::Name;
use crate::rsa;

/// `caCertificateValidityPeriod`, in seconds.
const AUTHORITY_LIFETIME: i64 = 10 * 365 * 86_400;
/// `CertificateBackdate`: how many seconds before its signing a certificate becomes valid.
pub const BACKDATE: i64 = 300;
const KEY_COUNT: usize = Key::ServiceAccount as usize + 1;

/// A key, named after what it is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Key {
    Ca,
    EtcdCa,
    FrontProxyCa,
    ApiServer,
    ApiServerEtcdClient,
    ApiServerKubeletClient,
    EtcdHealthCheckClient,
    /// For both clients and peers.
    EtcdMember,
    FrontProxyClient,
    /// Of all certificates inside kubeconfig files.
    Kubeconfig,
    /// Of all kubelets.
    Kubelet,
    /// `sa.key`.
    ServiceAccount,
}

/// The forms of a key, which are computed once because every node needs some.
struct Material {
    private: PrivateKey,
    public: PublicKey,
    pem: String,
    id: Vec<u8>,
}

static MATERIALS: [OnceLock<Material>; KEY_COUNT] = [const { OnceLock::new() }; KEY_COUNT];

impl Material {
    fn of(private: PrivateKey) -> Self {
        let public = private.public();
        Self { pem: private.to_traditional_pem(), id: public.id(), public, private }
    }
}

impl Key {
    #[must_use]
    pub fn private(self) -> &'static PrivateKey {
        &self.material().private
    }

    /// The content of its `.key` file.
    #[must_use]
    pub fn pem(self) -> &'static str {
        &self.material().pem
    }

    fn material(self) -> &'static Material {
        let index = self as usize;
        MATERIALS[index]
            .get_or_init(|| Material::of(PrivateKey::Rsa(rsa::PrivateKey::reserved(index))))
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Authority {
    pub common_name: &'static str,
    pub key: Key,
}

/// What an [`Authority`] is asked to certify.
#[derive(Clone, Debug)]
pub struct Holder<'a> {
    pub subject: Name,
    pub key: Key,
    /// Such as [`oid::CLIENT_AUTH`](crate::oid::CLIENT_AUTH).
    pub purposes: &'a [&'a [u8]],
    pub names: Vec<GeneralName>,
}

impl Authority {
    /// `/etc/kubernetes/pki/ca.crt`, which the API server trusts for clients.
    pub const CLUSTER: Self = Self { common_name: "kubernetes", key: Key::Ca };
    pub const ETCD: Self = Self { common_name: "etcd-ca", key: Key::EtcdCa };
    pub const FRONT_PROXY: Self = Self { common_name: "front-proxy-ca", key: Key::FrontProxyCa };

    #[must_use]
    pub fn name(self) -> Name {
        Name::of_user(self.common_name, &[])
    }

    /// The extension by which its certificates point to it.
    #[must_use]
    pub fn key_id(self) -> ExtensionValue {
        let key_id = Some(self.key.material().id.clone());
        ExtensionValue::AuthorityKeyId(AuthorityKeyId { key_id, ..AuthorityKeyId::default() })
    }

    /// Its own certificate, signed at `from` in Unix seconds.
    #[must_use]
    pub fn certificate(self, from: i64) -> Certificate {
        let usage = KeyUsage::DIGITAL_SIGNATURE.and(KeyUsage::KEY_ENCIPHERMENT);
        let material = self.key.material();
        let fields = Fields {
            serial: serial(&self.name(), self.key, from),
            issuer: self.name(),
            not_before: from - BACKDATE,
            not_after: from + AUTHORITY_LIFETIME,
            subject: self.name(),
            key: material.public.clone(),
            extensions: vec![
                ExtensionValue::KeyUsage(usage.and(KeyUsage::CERTIFICATE_SIGN)).critical(),
                ExtensionValue::BasicConstraints { is_authority: true, path_length: None }
                    .critical(),
                ExtensionValue::SubjectKeyId(material.id.clone()).optional(),
                ExtensionValue::AlternativeNames(vec![GeneralName::of_host(self.common_name)])
                    .optional(),
            ],
        };
        self.stamp(fields)
    }

    /// A certificate that is valid from and until these Unix seconds.
    #[must_use]
    pub fn issue(self, holder: Holder<'_>, [not_before, not_after]: [i64; 2]) -> Certificate {
        let usage = KeyUsage::DIGITAL_SIGNATURE.and(KeyUsage::KEY_ENCIPHERMENT);
        let purposes = holder.purposes.iter().map(|oid| oid.to_vec()).collect();
        let mut extensions = vec![
            ExtensionValue::KeyUsage(usage).critical(),
            ExtensionValue::ExtendedKeyUsage(purposes).optional(),
            ExtensionValue::BasicConstraints { is_authority: false, path_length: None }.critical(),
            self.key_id().optional(),
        ];
        if !holder.names.is_empty() {
            let names = GeneralName::as_go_writes(&holder.names);
            extensions.push(ExtensionValue::AlternativeNames(names).optional());
        }

        self.stamp(Fields {
            serial: serial(&holder.subject, holder.key, not_before),
            issuer: self.name(),
            not_before,
            not_after,
            subject: holder.subject,
            key: holder.key.material().public.clone(),
            extensions,
        })
    }

    /// A certificate of its own with other dates, and with the same key; `None` for any other.
    #[must_use]
    pub fn redate(
        self,
        old: Certificate,
        [not_before, not_after]: [i64; 2],
    ) -> Option<Certificate> {
        self.has_issued(&old).then(|| self.stamp(Fields { not_before, not_after, ..old.fields }))
    }

    fn stamp(self, fields: Fields) -> Certificate {
        fields.stamp(self.key.private())
    }

    /// Whether it has signed or stamped the certificate. Dates are not checked.
    #[must_use]
    pub fn has_issued(self, certificate: &Certificate) -> bool {
        certificate.fields.issuer.matches(&self.name())
            && certificate.signed.is_signed_by(&self.key.material().public)
    }
}

/// kubeadm draws 63 bits.
fn serial(subject: &Name, key: Key, from: i64) -> Vec<u8> {
    let hash =
        fnv::hash_64a(&[from.to_be_bytes().to_vec(), vec![key as u8], subject.to_der()].concat());
    (hash >> 1).to_be_bytes().to_vec()
}
