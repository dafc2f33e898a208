//! The certificate with which a kubelet serves its port if nobody has given it one.
//!
//! Source: `GenerateSelfSignedCertKey` in `client-go/util/cert/cert.go`.

use crate::certificate::Fields;
use crate::extension::{ExtensionValue, GeneralName};
use crate::kubeadm::{Authority, Holder, Key};
use crate::name::Name;
use crate::oid;

/// In seconds. It is valid an hour early, for clients whose clocks are behind.
const BACKDATE: i64 = 3_600;
const LIFETIME: i64 = 365 * 86_400;

/// A real kubelet throws the key of its authority away, so any key that nobody trusts will do.
const SIGNER: Authority = Authority { common_name: "kubelet", key: Key::Kubeconfig };

/// The certificate for [`Key::Kubelet`] and that of its own authority, as PEM. `now` is in Unix
/// seconds.
#[must_use]
pub fn self_signed(host: &str, now: i64) -> String {
    let issuer = Name::of_user(&format!("{host}-ca@{now}"), &[]);
    let not_before = now - BACKDATE;
    let not_after = not_before + LIFETIME;

    let holder = Holder {
        subject: Name::of_user(&format!("{host}@{now}"), &[]),
        key: Key::Kubelet,
        purposes: &[oid::SERVER_AUTH],
        names: vec![GeneralName::of_host(host)],
    };
    let leaf = SIGNER.issue(holder, [not_before, not_after]).fields;
    let leaf = Fields { issuer: issuer.clone(), ..leaf };

    let mut authority = SIGNER.certificate(not_before).fields;
    authority.extensions.retain(|it| !matches!(it.value, ExtensionValue::AlternativeNames(_)));
    let authority = Fields { subject: issuer.clone(), issuer, not_after, ..authority };

    [leaf, authority].map(|fields| fields.stamp(SIGNER.key.private()).to_pem()).concat()
}
