//! Keys, certificates (RFC 5280) and certificate requests (RFC 2986), for everything inside the
//! simulation that reads or writes them: `openssl`, kubeadm, the signer, helm and web servers.
//!
//! The formats and the arithmetic are real, so real programs accept what is written here. **The
//! keys protect nothing**: RSA keys are made of primes that are listed in this crate.
//!
//! **Why no library.** A run has to make the same keys from the same seed, in a browser too, and
//! searching for the primes of a cluster's dozens of RSA keys would take too long. The crate `p256` would
//! add fifteen crates to every build.
//!
//! Reading order: [`Certificate`], [`Request`], [`PrivateKey`], [`kubeadm`].

mod certificate;
pub mod der;
mod digest;
mod extension;
mod key;
pub mod kubeadm;
pub mod kubelet;
mod name;
pub mod oid;
pub mod p256;
pub mod pem;
mod request;
pub mod rsa;
mod signed;
#[cfg(test)]
mod tests;

pub use self::certificate::{Certificate, Fields};
pub use self::digest::Digest;
pub use self::extension::{AuthorityKeyId, Extension, ExtensionValue, GeneralName, KeyUsage};
pub use self::key::{KeyPairError, PrivateKey, PublicKey, check_key_pair};
pub use self::name::{Attribute, Name};
pub use self::request::Request;
pub use self::signed::Signed;
