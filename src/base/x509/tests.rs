//! Tests of writing, reading and verifying. The tests of `openssl` compare with the real program.

use podlab_engine::{Seed, SortedSet};

use crate::kubeadm::{Authority, Holder, Key};
use crate::{Certificate, Digest, Fields, KeyPairError, Name, PrivateKey, Request};
use crate::{GeneralName, check_key_pair, oid, p256, rsa};

const NOW: i64 = 1_767_600_000;

/// Made by OpenSSL 3.0 with `req -x509` and a key on P-256.
const FROM_OPENSSL: &str = "\
-----BEGIN CERTIFICATE-----
MIIBhjCCAS2gAwIBAgIUaOMxz03XDfAJwXRwc5yGqINScgEwCgYIKoZIzj0EAwIw
GTEKMAgGA1UECgwBeDELMAkGA1UEAwwCZWMwHhcNMjYxMjI2MTQyNTE3WhcNMzYx
MjIzMTQyNTE3WjAZMQowCAYDVQQKDAF4MQswCQYDVQQDDAJlYzBZMBMGByqGSM49
AgEGCCqGSM49AwEHA0IABNwioS5fMOmfuOcH793Vifv9ZbHe5evpPlUvxuHXHljj
grn5OJ91wUB6dnpNegL/Ov+x+iNN1iCtH/AkhPmePnijUzBRMB0GA1UdDgQWBBSS
2Apiijp8+isWFCitZm9ihgot1DAfBgNVHSMEGDAWgBSS2Apiijp8+isWFCitZm9i
hgot1DAPBgNVHRMBAf8EBTADAQH/MAoGCCqGSM49BAMCA0cAMEQCIGQaFadSA/kX
0hG/zI3BXyTVcG0unLoeyAN12wKF/8N0AiBxGIfh6l31470veDV1CBDiGx2w3oa1
JnRvI+M710tbhA==
-----END CERTIFICATE-----
";

fn rsa_key(bits: u32, number: u64) -> PrivateKey {
    PrivateKey::Rsa(rsa::PrivateKey::numbered(bits, number).unwrap())
}

fn fields_for(key: &PrivateKey) -> Fields {
    Fields {
        serial: vec![0x80, 1],
        issuer: Authority::CLUSTER.name(),
        not_before: NOW,
        not_after: NOW + 100 * 365 * 86_400,
        subject: Name::of_user("ann", &["dev", "ops"]),
        key: key.public(),
        extensions: vec![Authority::CLUSTER.key_id().optional()],
    }
}

fn server_certificate() -> Certificate {
    let holder = Holder {
        subject: Name::of_user("kube-apiserver", &[]),
        key: Key::ApiServer,
        purposes: &[oid::SERVER_AUTH],
        names: ["kubernetes", "10.96.0.1", "::1"].map(GeneralName::of_host).into(),
    };
    Authority::CLUSTER.issue(holder, [NOW, NOW + 1])
}

#[test]
fn keys_of_every_size_sign_and_survive_their_files() {
    let mut keys = vec![PrivateKey::P256(p256::PrivateKey::from_bytes(b"secret"))];
    for bits in rsa::SIZES {
        let key = rsa::PrivateKey::numbered(bits, u64::MAX).unwrap();
        assert_eq!(key.public().bits(), u64::from(bits));
        keys.push(PrivateKey::Rsa(key));
    }

    for key in keys {
        let signature = key.sign(Digest::Sha256, b"yes").unwrap();
        assert!(key.public().verify(Digest::Sha256, b"yes", &signature));
        assert!(!key.public().verify(Digest::Sha256, b"no", &signature));

        for pem in [key.to_pem(), key.to_traditional_pem()] {
            assert_eq!(PrivateKey::from_pem(pem.as_bytes()).as_ref(), Some(&key));
        }
    }
}

#[test]
fn every_pair_of_primes_is_used_before_a_key_comes_again() {
    let pairs = 33 * 32 / 2;
    let keys: SortedSet<Vec<u8>> = (0..pairs).map(|it| rsa_key(3072, it).to_der()).collect();
    assert_eq!(keys.len() as u64, pairs);
}

#[test]
fn a_certificate_is_read_as_it_was_written() {
    let signed = fields_for(&rsa_key(1024, 1)).sign(Key::Ca.private(), Digest::Sha256).unwrap();
    assert_eq!(signed.fields.subject.to_string(), "O=dev, O=ops, CN=ann");

    for certificate in [signed, server_certificate(), Authority::ETCD.certificate(NOW)] {
        let windows = format!("\u{feff}{}", certificate.to_pem().replace('\n', "\r\n"));
        assert_eq!(Certificate::from_pem(windows.as_bytes()), Some(certificate));
    }
}

#[test]
fn the_signature_of_a_real_certificate_verifies() {
    let certificate = Certificate::from_pem(FROM_OPENSSL.as_bytes()).unwrap();
    assert!(certificate.is_issued_by(&certificate));
    assert_eq!(certificate.fields.subject_key_id(), Some(&*certificate.fields.key.id()));
}

#[test]
fn an_authority_of_the_same_name_with_another_key_is_not_the_issuer() {
    let key = rsa_key(1024, 1);
    let genuine = fields_for(&key).sign(Key::Ca.private(), Digest::Sha256).unwrap();
    let forged = fields_for(&key).sign(&key, Digest::Sha256).unwrap();
    let misstamped = fields_for(&key).stamp(Key::EtcdCa.private());

    assert!(Authority::CLUSTER.has_issued(&genuine));
    assert!(Authority::CLUSTER.has_issued(&server_certificate()));
    assert!(!Authority::CLUSTER.has_issued(&forged));
    assert!(!Authority::CLUSTER.has_issued(&misstamped));

    let later = Authority::CLUSTER.redate(genuine, [1, 2]).unwrap();
    assert!(later.is_issued_by(&Authority::CLUSTER.certificate(NOW)));
    assert_eq!((later.fields.key, later.fields.not_after), (key.public(), 2));
    assert_eq!(Authority::CLUSTER.redate(forged, [1, 2]), None);
}

#[test]
fn a_certificate_pairs_only_with_its_key() {
    let pem = server_certificate().to_pem();
    let check = |one: &str, other: &str| check_key_pair(one.as_bytes(), other.as_bytes()).err();

    assert_eq!(check(&pem, Key::ApiServer.pem()), None);
    assert_eq!(check(&pem, Key::Ca.pem()), Some(KeyPairError::OtherKey));
    assert_eq!(check(FROM_OPENSSL, Key::Ca.pem()), Some(KeyPairError::OtherAlgorithm));
    assert_eq!(check(Key::ApiServer.pem(), &pem), Some(KeyPairError::KeyAsCertificate));
    assert_eq!(check(&pem, &pem), Some(KeyPairError::CertificateAsKey));
}

#[test]
fn damaged_files_cause_no_panic_and_do_not_verify() {
    let key = rsa_key(1024, 1);
    let request = Request::new(Name::of_user("ann", &[]), vec![], vec![], &key, Digest::Sha256);
    let request = request.unwrap();
    let certificate = server_certificate();
    let mut random = Seed(1).stream("damage");

    for original in [request.signed.to_der(), certificate.signed.to_der(), key.to_der()] {
        for _ in 0..100 {
            let mut bytes = original.clone();
            bytes[random.below(original.len() as u64) as usize] ^= 1 << random.below(8);

            if let Some(read) = Request::from_der(&bytes) {
                assert!(!read.is_authentic() || read.signed.body == request.signed.body);
            }
            if let Some(read) = Certificate::from_der(&bytes) {
                assert!(!Authority::CLUSTER.has_issued(&read) || read.fields == certificate.fields);
            }
            drop(PrivateKey::from_der(&bytes));
            assert_eq!(Certificate::from_der(&original[..original.len() - 1]), None);
        }
    }
}
