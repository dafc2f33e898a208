// Written by generate.py.

mod podlab_explain__diagnosis__root {
    use podlab::engine::CauseId;
    use podlab_explain::diagnosis::Culprit;
    use podlab_explain::diagnosis::Root;
    use std::fmt::Debug;
    const _: () = { fn f(culprit: Culprit, cause: Option<CauseId>) -> Root { Root { culprit, cause } } };
    const _: () = { fn f() { implements!(Root: Send + Sync + Clone + Debug + PartialEq + Eq) } };
}

mod podlab_explain__diagnosis__culprit {
    use podlab::engine::CauseId;
    use podlab::model::ObjectKey;
    use podlab_explain::diagnosis::Culprit;
    use podlab_explain::diagnosis::Field;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(it: Culprit) { match it { Culprit::Field { .. } | Culprit::Deletion { .. } | Culprit::File { .. } | Culprit::Action { .. } => () } } };
    const _: () = { fn f(a0: Field) -> Culprit { Culprit::Field(a0) } };
    const _: () = { fn f(a0: ObjectKey) -> Culprit { Culprit::Deletion(a0) } };
    const _: () = { fn f(machine: Arc<str>, path: String) -> Culprit { Culprit::File { machine, path } } };
    const _: () = { fn f(a0: CauseId) -> Culprit { Culprit::Action(a0) } };
    const _: () = { fn f() { implements!(Culprit: Send + Sync + Clone + Debug + PartialEq + Eq) } };
}

mod podlab_explain__diagnosis__field {
    use podlab::cluster::Cluster;
    use podlab::model::ObjectKey;
    use podlab_explain::diagnosis::Field;
    use serde_json::Value;
    use std::fmt::Debug;
    const _: () = { fn f(object: ObjectKey, pointer: String) -> Field { Field { object, pointer } } };
    const _: () = { fn f<'this>(a0: &'this Field) -> String { Field::path(a0) } };
    const _: () = { fn f<'this>(a0: &'this Field, a1: &Cluster) -> Option<Value> { Field::value(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Field) -> bool { Field::is_secret(a0) } };
    const _: () = { fn f() { implements!(Field: Send + Sync + Clone + Debug + PartialEq + Eq) } };
}

mod podlab_explain__diagnosis__subjecterror {
    use podlab_explain::diagnosis::SubjectError;
    use std::error::Error;
    use std::fmt::Debug;
    use std::fmt::Display;
    const _: () = { fn f(it: SubjectError) { match it { SubjectError::UnknownKind { .. } | SubjectError::NotFound { .. } | SubjectError::BadUrl { .. } => () } } };
    const _: () = { fn f(a0: String) -> SubjectError { SubjectError::UnknownKind(a0) } };
    const _: () = { fn f(name: String, near: Option<String>) -> SubjectError { SubjectError::NotFound { name, near } } };
    const _: () = { fn f(a0: String) -> SubjectError { SubjectError::BadUrl(a0) } };
    const _: () = { fn f() { implements!(SubjectError: Send + Sync + Clone + Debug + PartialEq + Eq + Error + Display) } };
}

mod podlab_explain__diagnosis__change {
    use podlab::cluster::Fault;
    use podlab_explain::diagnosis::Change;
    use std::fmt::Debug;
    const _: () = { fn f(it: Change) { match it { Change::Commands { .. } | Change::Repair { .. } | Change::Wait => () } } };
    const _: () = { fn f(a0: String) -> Change { Change::Commands(a0) } };
    const _: () = { fn f(a0: Fault) -> Change { Change::Repair(a0) } };
    const _: () = { fn f() { implements!(Change: Send + Sync + Clone + Debug + PartialEq + Eq) } };
}

mod podlab_explain__diagnosis__outcome {
    use podlab::engine::SimDuration;
    use podlab_explain::diagnosis::Link;
    use podlab_explain::diagnosis::Outcome;
    use std::fmt::Debug;
    const _: () = { fn f(it: Outcome) { match it { Outcome::Cured { .. } | Outcome::NotCured { .. } | Outcome::Failed { .. } | Outcome::TooMuchWork => () } } };
    const _: () = { fn f(after: SimDuration) -> Outcome { Outcome::Cured { after } } };
    const _: () = { fn f(after: SimDuration, cause: Link) -> Outcome { Outcome::NotCured { after, cause } } };
    const _: () = { fn f(message: String) -> Outcome { Outcome::Failed { message } } };
    const _: () = { fn f() { implements!(Outcome: Send + Sync + Clone + Debug + PartialEq + Eq) } };
}

mod podlab_explain__diagnosis__link {
    use podlab_explain::diagnosis::Link;
    use podlab_explain::diagnosis::Message;
    use podlab_explain::diagnosis::Subject;
    use std::fmt::Debug;
    const _: () = { fn f(subject: Subject, finding: Message) -> Link { Link { subject, finding } } };
    const _: () = { fn f() { implements!(Link: Send + Sync + Clone + Debug + PartialEq + Eq) } };
}

mod podlab_explain__diagnosis__diagnosis {
    use podlab_explain::diagnosis::Diagnosis;
    use podlab_explain::diagnosis::Health;
    use podlab_explain::diagnosis::Link;
    use podlab_explain::diagnosis::Message;
    use podlab_explain::diagnosis::Remedy;
    use podlab_explain::diagnosis::Root;
    use std::fmt::Debug;
    const _: () = { fn f(health: Health, links: Vec<Link>, notes: Vec<Message>, root: Option<Root>, remedies: Vec<Remedy>) -> Diagnosis { Diagnosis { health, links, notes, root, remedies } } };
    const _: () = { fn f<'this>(a0: &'this Diagnosis) -> &'this Link { Diagnosis::symptom(a0) } };
    const _: () = { fn f<'this>(a0: &'this Diagnosis) -> &'this Link { Diagnosis::cause(a0) } };
    const _: () = { fn f() { implements!(Diagnosis: Send + Sync + Clone + Debug + PartialEq + Eq) } };
}

mod podlab_explain__diagnosis__remedy {
    use podlab_explain::diagnosis::Change;
    use podlab_explain::diagnosis::Message;
    use podlab_explain::diagnosis::Remedy;
    use std::fmt::Debug;
    const _: () = { fn f(it: &mut Remedy, value: Message) { it.advice = value } };
    const _: () = { fn f(it: &mut Remedy, value: Option<Change>) { it.change = value } };
    const _: () = { fn f() { implements!(Remedy: Send + Sync + Clone + Debug + PartialEq + Eq) } };
}

mod podlab_explain__diagnosis__health {
    use podlab_explain::diagnosis::Health;
    use std::fmt::Debug;
    const _: () = { fn f(it: Health) { match it { Health::Healthy | Health::Progressing | Health::Unwell => () } } };
    const _: () = { fn f() { implements!(Health: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
}

mod podlab_explain__diagnosis__subject {
    use podlab::cluster::Cluster;
    use podlab::cluster::ComponentName;
    use podlab::cluster::hall::Unit;
    use podlab::model::ObjectKey;
    use podlab::session::TraceSource;
    use podlab_explain::diagnosis::Subject;
    use podlab_explain::diagnosis::SubjectError;
    use std::fmt::Debug;
    use std::fmt::Display;
    use std::sync::Arc;
    const _: () = { fn f(it: Subject) { match it { Subject::Object { .. } | Subject::Volume { .. } | Subject::Machine { .. } | Subject::Component { .. } | Subject::Equipment { .. } | Subject::Request { .. } | Subject::Load { .. } | Subject::Refusal => () } } };
    const _: () = { fn f(a0: ObjectKey) -> Subject { Subject::Object(a0) } };
    const _: () = { fn f(pod: ObjectKey, name: String) -> Subject { Subject::Volume { pod, name } } };
    const _: () = { fn f(a0: Arc<str>) -> Subject { Subject::Machine(a0) } };
    const _: () = { fn f(component: ComponentName, node: Option<Arc<str>>) -> Subject { Subject::Component { component, node } } };
    const _: () = { fn f(a0: Unit) -> Subject { Subject::Equipment(a0) } };
    const _: () = { fn f(from: TraceSource, url: String) -> Subject { Subject::Request { from, url } } };
    const _: () = { fn f(a0: Arc<str>) -> Subject { Subject::Load(a0) } };
    const _: () = { fn f(a0: &Cluster, a1: &str, a2: &str, a3: TraceSource) -> Result<Subject, SubjectError> { Subject::find(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this Subject) -> Option<&'this ObjectKey> { Subject::key(a0) } };
    const _: () = { fn f() { implements!(Subject: Send + Sync + Clone + Debug + PartialEq + Eq + From<ObjectKey> + Display) } };
}

mod podlab_explain__diagnosis__message {
    use podlab_explain::diagnosis::Message;
    use podlab_explain::diagnosis::Value;
    use std::fmt::Debug;
    const _: () = { fn f(id: &'static str, values: Vec<(&'static str, Value)>) -> Message { Message { id, values } } };
    const _: () = { fn f() { implements!(Message: Send + Sync + Clone + Debug + PartialEq + Eq) } };
}

mod podlab_explain__diagnosis__value {
    use podlab::cluster::ComponentName;
    use podlab::engine::SimDuration;
    use podlab::model::ObjectKey;
    use podlab_explain::diagnosis::Value;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(it: Value) { match it { Value::Text { .. } | Value::Number { .. } => () } } };
    const _: () = { fn f(a0: String) -> Value { Value::Text(a0) } };
    const _: () = { fn f(a0: i64) -> Value { Value::Number(a0) } };
    const _: () = { fn f() { implements!(Value: Send + Sync + Clone + Debug + PartialEq + Eq + From<String> + From<&'static str> + From<Arc<str>> + From<ObjectKey> + From<ComponentName> + From<SimDuration> + From<bool> + From<Vec<String>> + From<u16> + From<u32> + From<u64> + From<i32> + From<i64> + From<usize>) } };
}

mod podlab_guest_shell__task {
    use podlab_guest_shell::Task;
    use std::fmt::Debug;
    const _: () = { fn f() { implements!(Task: Send + Sync + Clone + Debug) } };
}

mod podlab_guest_shell__menu {
    use podlab_guest_shell::Menu;
    use std::fmt::Debug;
    const _: () = { fn f() { implements!(Menu: Send + Sync + Clone + Debug) } };
}

mod podlab_x509__kubeadm__authority {
    use podlab_x509::Certificate;
    use podlab_x509::ExtensionValue;
    use podlab_x509::Name;
    use podlab_x509::kubeadm::Authority;
    use podlab_x509::kubeadm::Holder;
    use podlab_x509::kubeadm::Key;
    use std::fmt::Debug;
    const _: () = { fn f(common_name: &'static str, key: Key) -> Authority { Authority { common_name, key } } };
    const _: () = { fn f() -> Authority { Authority::CLUSTER } };
    const _: () = { fn f() -> Authority { Authority::ETCD } };
    const _: () = { fn f() -> Authority { Authority::FRONT_PROXY } };
    const _: () = { fn f(a0: Authority) -> Name { Authority::name(a0) } };
    const _: () = { fn f(a0: Authority) -> ExtensionValue { Authority::key_id(a0) } };
    const _: () = { fn f(a0: Authority, a1: i64) -> Certificate { Authority::certificate(a0, a1) } };
    const _: () = { fn f(a0: Authority, a1: Holder<'_>, a2: [i64; 2]) -> Certificate { Authority::issue(a0, a1, a2) } };
    const _: () = { fn f(a0: Authority, a1: Certificate, a2: [i64; 2]) -> Option<Certificate> { Authority::redate(a0, a1, a2) } };
    const _: () = { fn f(a0: Authority, a1: &Certificate) -> bool { Authority::has_issued(a0, a1) } };
    const _: () = { fn f() { implements!(Authority: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
}

mod podlab_x509__kubeadm__holder {
    use podlab_x509::GeneralName;
    use podlab_x509::Name;
    use podlab_x509::kubeadm::Holder;
    use podlab_x509::kubeadm::Key;
    use std::fmt::Debug;
    const _: () = { fn f<'a>(subject: Name, key: Key, purposes: &'a [&'a [u8]], names: Vec<GeneralName>) -> Holder<'a> { Holder { subject, key, purposes, names } } };
    const _: () = { fn f() { implements!(Holder<'static>: Send + Sync + Clone + Debug) } };
}

mod podlab_x509__generalname {
    use podlab_x509::GeneralName;
    use podlab_x509::Name;
    use std::fmt::Debug;
    use std::net::IpAddr;
    const _: () = { fn f(it: GeneralName) { match it { GeneralName::Dns { .. } | GeneralName::Ip { .. } | GeneralName::Email { .. } | GeneralName::Uri { .. } | GeneralName::Directory { .. } | GeneralName::Other { .. } => () } } };
    const _: () = { fn f(a0: String) -> GeneralName { GeneralName::Dns(a0) } };
    const _: () = { fn f(a0: IpAddr) -> GeneralName { GeneralName::Ip(a0) } };
    const _: () = { fn f(a0: String) -> GeneralName { GeneralName::Email(a0) } };
    const _: () = { fn f(a0: String) -> GeneralName { GeneralName::Uri(a0) } };
    const _: () = { fn f(a0: Name) -> GeneralName { GeneralName::Directory(a0) } };
    const _: () = { fn f(a0: Vec<u8>) -> GeneralName { GeneralName::Other(a0) } };
    const _: () = { fn f(a0: &str) -> GeneralName { GeneralName::of_host(a0) } };
    const _: () = { fn f(a0: &[GeneralName]) -> Vec<GeneralName> { GeneralName::as_go_writes(a0) } };
    const _: () = { fn f() { implements!(GeneralName: Send + Sync + Clone + Debug + PartialEq + Eq) } };
}

mod podlab_x509__certificate {
    use podlab_x509::Certificate;
    use podlab_x509::Fields;
    use podlab_x509::Signed;
    use std::fmt::Debug;
    const _: () = { fn f(version: u8, fields: Fields, signed: Signed) -> Certificate { Certificate { version, fields, signed } } };
    const _: () = { fn f(a0: &[u8]) -> Option<Certificate> { Certificate::from_der(a0) } };
    const _: () = { fn f(a0: &[u8]) -> Option<Certificate> { Certificate::from_pem(a0) } };
    const _: () = { fn f(a0: &[u8]) -> Vec<Certificate> { Certificate::all_in(a0) } };
    const _: () = { fn f<'this>(a0: &'this Certificate) -> String { Certificate::to_pem(a0) } };
    const _: () = { fn f<'this>(a0: &'this Certificate, a1: &Certificate) -> bool { Certificate::is_issued_by(a0, a1) } };
    const _: () = { fn f() { implements!(Certificate: Send + Sync + Clone + Debug + PartialEq + Eq) } };
}

mod podlab_x509__signed {
    use podlab_x509::Digest;
    use podlab_x509::PublicKey;
    use podlab_x509::Signed;
    use std::fmt::Debug;
    const _: () = { fn f(it: &mut Signed, value: Vec<u8>) { it.signature = value } };
    const _: () = { fn f<'this>(a0: &'this Signed) -> Vec<u8> { Signed::to_der(a0) } };
    const _: () = { fn f<'this>(a0: &'this Signed) -> &'this [u8] { Signed::algorithm(a0) } };
    const _: () = { fn f<'this>(a0: &'this Signed) -> Option<Digest> { Signed::digest(a0) } };
    const _: () = { fn f<'this>(a0: &'this Signed, a1: &PublicKey) -> bool { Signed::is_signed_by(a0, a1) } };
    const _: () = { fn f() { implements!(Signed: Send + Sync + Clone + Debug + PartialEq + Eq) } };
}

mod podlab_x509__publickey {
    use podlab_x509::Digest;
    use podlab_x509::PublicKey;
    use std::fmt::Debug;
    const _: () = { fn f(it: PublicKey) { match it { PublicKey::Rsa { .. } | PublicKey::P256 { .. } | PublicKey::Other { .. } => () } } };
    const _: () = { fn f(a0: podlab_x509::rsa::PublicKey) -> PublicKey { PublicKey::Rsa(a0) } };
    const _: () = { fn f(a0: podlab_x509::p256::PublicKey) -> PublicKey { PublicKey::P256(a0) } };
    const _: () = { fn f(a0: Vec<u8>) -> PublicKey { PublicKey::Other(a0) } };
    const _: () = { fn f(a0: &[u8]) -> Option<PublicKey> { PublicKey::from_der(a0) } };
    const _: () = { fn f(a0: &[u8]) -> Option<PublicKey> { PublicKey::from_pem(a0) } };
    const _: () = { fn f<'this>(a0: &'this PublicKey) -> Vec<u8> { PublicKey::to_der(a0) } };
    const _: () = { fn f<'this>(a0: &'this PublicKey) -> String { PublicKey::to_pem(a0) } };
    const _: () = { fn f<'this>(a0: &'this PublicKey) -> Vec<u8> { PublicKey::id(a0) } };
    const _: () = { fn f<'this>(a0: &'this PublicKey, a1: Digest, a2: &[u8], a3: &[u8]) -> bool { PublicKey::verify(a0, a1, a2, a3) } };
    const _: () = { fn f() { implements!(PublicKey: Send + Sync + Clone + Debug + PartialEq + Eq) } };
}

mod podlab_x509__p256__publickey {
    use podlab_x509::Digest;
    use podlab_x509::p256::PublicKey;
    use std::fmt::Debug;
    const _: () = { fn f(a0: &[u8]) -> Option<PublicKey> { PublicKey::from_bytes(a0) } };
    const _: () = { fn f<'this>(a0: &'this PublicKey) -> Vec<u8> { PublicKey::to_bytes(a0) } };
    const _: () = { fn f<'this>(a0: &'this PublicKey, a1: Digest, a2: &[u8], a3: [&[u8]; 2]) -> bool { PublicKey::verify(a0, a1, a2, a3) } };
    const _: () = { fn f() { implements!(PublicKey: Send + Sync + Clone + Debug + PartialEq + Eq) } };
}

mod podlab_x509__rsa__publickey {
    use podlab_x509::rsa::PublicKey;
    use std::fmt::Debug;
    const _: () = { fn f<'this>(a0: &'this PublicKey) -> u64 { PublicKey::bits(a0) } };
    const _: () = { fn f<'this>(a0: &'this PublicKey) -> Vec<u8> { PublicKey::modulus(a0) } };
    const _: () = { fn f<'this>(a0: &'this PublicKey) -> Vec<u8> { PublicKey::exponent(a0) } };
    const _: () = { fn f() { implements!(PublicKey: Send + Sync + Clone + Debug + PartialEq + Eq) } };
}

mod podlab_x509__digest {
    use podlab_x509::Digest;
    use std::fmt::Debug;
    const _: () = { fn f(it: Digest) { match it { Digest::Md5 | Digest::Sha1 | Digest::Sha256 | Digest::Sha384 | Digest::Sha512 => () } } };
    const _: () = { fn f() -> [Digest; 5] { Digest::ALL } };
    const _: () = { fn f(a0: Digest) -> &'static str { Digest::name(a0) } };
    const _: () = { fn f(a0: Digest, a1: &[u8]) -> Vec<u8> { Digest::of(a0, a1) } };
    const _: () = { fn f(a0: Digest) -> &'static [u8] { Digest::with_rsa(a0) } };
    const _: () = { fn f(a0: Digest) -> Option<&'static [u8]> { Digest::with_ecdsa(a0) } };
    const _: () = { fn f() { implements!(Digest: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
}

mod podlab_x509__fields {
    use podlab_x509::Certificate;
    use podlab_x509::Digest;
    use podlab_x509::Extension;
    use podlab_x509::ExtensionValue;
    use podlab_x509::Fields;
    use podlab_x509::GeneralName;
    use podlab_x509::Name;
    use podlab_x509::PrivateKey;
    use podlab_x509::PublicKey;
    use std::fmt::Debug;
    const _: () = { fn f(serial: Vec<u8>, issuer: Name, not_before: i64, not_after: i64, subject: Name, key: PublicKey, extensions: Vec<Extension>) -> Fields { Fields { serial, issuer, not_before, not_after, subject, key, extensions } } };
    const _: () = { fn f(a0: Fields, a1: &PrivateKey, a2: Digest) -> Option<Certificate> { Fields::sign(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Fields, a1: &[u8]) -> Option<&'this ExtensionValue> { Fields::extension(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Fields) -> &'this [GeneralName] { Fields::alternative_names(a0) } };
    const _: () = { fn f<'this>(a0: &'this Fields) -> Option<&'this [u8]> { Fields::subject_key_id(a0) } };
    const _: () = { fn f<'this>(a0: &'this Fields, a1: &[u8]) -> bool { Fields::allows(a0, a1) } };
    const _: () = { fn f() { implements!(Fields: Send + Sync + Clone + Debug + PartialEq + Eq) } };
}

mod podlab_x509__privatekey {
    use podlab_x509::Digest;
    use podlab_x509::PrivateKey;
    use podlab_x509::PublicKey;
    use podlab_x509::pem::Block;
    use std::fmt::Debug;
    const _: () = { fn f(it: PrivateKey) { match it { PrivateKey::Rsa { .. } | PrivateKey::P256 { .. } => () } } };
    const _: () = { fn f(a0: podlab_x509::rsa::PrivateKey) -> PrivateKey { PrivateKey::Rsa(a0) } };
    const _: () = { fn f(a0: podlab_x509::p256::PrivateKey) -> PrivateKey { PrivateKey::P256(a0) } };
    const _: () = { fn f(a0: &[u8]) -> Option<PrivateKey> { PrivateKey::from_der(a0) } };
    const _: () = { fn f(a0: &[u8]) -> Option<PrivateKey> { PrivateKey::from_pem(a0) } };
    const _: () = { fn f(a0: &[u8]) -> Option<Block> { PrivateKey::block_in(a0) } };
    const _: () = { fn f<'this>(a0: &'this PrivateKey) -> Vec<u8> { PrivateKey::to_der(a0) } };
    const _: () = { fn f<'this>(a0: &'this PrivateKey) -> String { PrivateKey::to_pem(a0) } };
    const _: () = { fn f<'this>(a0: &'this PrivateKey) -> Vec<u8> { PrivateKey::to_traditional_der(a0) } };
    const _: () = { fn f<'this>(a0: &'this PrivateKey) -> String { PrivateKey::to_traditional_pem(a0) } };
    const _: () = { fn f<'this>(a0: &'this PrivateKey) -> PublicKey { PrivateKey::public(a0) } };
    const _: () = { fn f<'this>(a0: &'this PrivateKey, a1: Digest, a2: &[u8]) -> Option<Vec<u8>> { PrivateKey::sign(a0, a1, a2) } };
    const _: () = { fn f() { implements!(PrivateKey: Send + Sync + Clone + Debug + PartialEq + Eq) } };
}

mod podlab_x509__pem__block {
    use podlab_x509::pem::Block;
    use std::fmt::Debug;
    const _: () = { fn f(label: String, der: Vec<u8>) -> Block { Block { label, der } } };
    const _: () = { fn f() { implements!(Block: Send + Sync + Clone + Debug + PartialEq + Eq) } };
}

mod podlab_x509__p256__privatekey {
    use podlab_x509::p256::PrivateKey;
    use podlab_x509::p256::PublicKey;
    use std::fmt::Debug;
    const _: () = { fn f(a0: &[u8]) -> PrivateKey { PrivateKey::from_bytes(a0) } };
    const _: () = { fn f<'this>(a0: &'this PrivateKey) -> Vec<u8> { PrivateKey::to_bytes(a0) } };
    const _: () = { fn f<'this>(a0: &'this PrivateKey) -> &'this PublicKey { PrivateKey::public(a0) } };
    const _: () = { fn f() { implements!(PrivateKey: Send + Sync + Clone + Debug + PartialEq + Eq) } };
}

mod podlab_x509__rsa__privatekey {
    use podlab_x509::rsa::PrivateKey;
    use podlab_x509::rsa::PublicKey;
    use std::fmt::Debug;
    const _: () = { fn f(a0: u32, a1: u64) -> Option<PrivateKey> { PrivateKey::numbered(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this PrivateKey) -> &'this PublicKey { PrivateKey::public(a0) } };
    const _: () = { fn f<'this>(a0: &'this PrivateKey) -> [Vec<u8>; 6] { PrivateKey::secrets(a0) } };
    const _: () = { fn f() { implements!(PrivateKey: Send + Sync + Clone + Debug + PartialEq + Eq) } };
}

mod podlab_x509__extension {
    use podlab_x509::Extension;
    use podlab_x509::ExtensionValue;
    use std::fmt::Debug;
    const _: () = { fn f(is_critical: bool, value: ExtensionValue) -> Extension { Extension { is_critical, value } } };
    const _: () = { fn f() { implements!(Extension: Send + Sync + Clone + Debug + PartialEq + Eq) } };
}

mod podlab_x509__extensionvalue {
    use podlab_x509::AuthorityKeyId;
    use podlab_x509::Extension;
    use podlab_x509::ExtensionValue;
    use podlab_x509::GeneralName;
    use podlab_x509::KeyUsage;
    use std::fmt::Debug;
    const _: () = { fn f(it: ExtensionValue) { match it { ExtensionValue::SubjectKeyId { .. } | ExtensionValue::AuthorityKeyId { .. } | ExtensionValue::KeyUsage { .. } | ExtensionValue::ExtendedKeyUsage { .. } | ExtensionValue::AlternativeNames { .. } | ExtensionValue::BasicConstraints { .. } | ExtensionValue::Other { .. } => () } } };
    const _: () = { fn f(a0: Vec<u8>) -> ExtensionValue { ExtensionValue::SubjectKeyId(a0) } };
    const _: () = { fn f(a0: AuthorityKeyId) -> ExtensionValue { ExtensionValue::AuthorityKeyId(a0) } };
    const _: () = { fn f(a0: KeyUsage) -> ExtensionValue { ExtensionValue::KeyUsage(a0) } };
    const _: () = { fn f(a0: Vec<Vec<u8>>) -> ExtensionValue { ExtensionValue::ExtendedKeyUsage(a0) } };
    const _: () = { fn f(a0: Vec<GeneralName>) -> ExtensionValue { ExtensionValue::AlternativeNames(a0) } };
    const _: () = { fn f(is_authority: bool, path_length: Option<u8>) -> ExtensionValue { ExtensionValue::BasicConstraints { is_authority, path_length } } };
    const _: () = { fn f(oid: Vec<u8>, der: Vec<u8>) -> ExtensionValue { ExtensionValue::Other { oid, der } } };
    const _: () = { fn f(a0: ExtensionValue) -> Extension { ExtensionValue::critical(a0) } };
    const _: () = { fn f(a0: ExtensionValue) -> Extension { ExtensionValue::optional(a0) } };
    const _: () = { fn f<'this>(a0: &'this ExtensionValue) -> &'this [u8] { ExtensionValue::oid(a0) } };
    const _: () = { fn f() { implements!(ExtensionValue: Send + Sync + Clone + Debug + PartialEq + Eq) } };
}

mod podlab_x509__keyusage {
    use podlab_x509::KeyUsage;
    use std::fmt::Debug;
    const _: () = { fn f(a0: u16) -> KeyUsage { KeyUsage(a0) } };
    const _: () = { fn f() -> KeyUsage { KeyUsage::DIGITAL_SIGNATURE } };
    const _: () = { fn f() -> KeyUsage { KeyUsage::KEY_ENCIPHERMENT } };
    const _: () = { fn f() -> KeyUsage { KeyUsage::CERTIFICATE_SIGN } };
    const _: () = { const fn f(a0: usize) -> KeyUsage { KeyUsage::bit(a0) } };
    const _: () = { const fn f(a0: KeyUsage, a1: KeyUsage) -> KeyUsage { KeyUsage::and(a0, a1) } };
    const _: () = { const fn f(a0: KeyUsage, a1: KeyUsage) -> bool { KeyUsage::contains(a0, a1) } };
    const _: () = { fn f() { implements!(KeyUsage: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq) } };
}

mod podlab_x509__authoritykeyid {
    use podlab_x509::AuthorityKeyId;
    use podlab_x509::GeneralName;
    use std::fmt::Debug;
    const _: () = { fn f(key_id: Option<Vec<u8>>, issuer: Vec<GeneralName>, serial: Option<Vec<u8>>) -> AuthorityKeyId { AuthorityKeyId { key_id, issuer, serial } } };
    const _: () = { fn f() { implements!(AuthorityKeyId: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
}

mod podlab_x509__name {
    use podlab_x509::Attribute;
    use podlab_x509::Name;
    use std::fmt::Debug;
    use std::fmt::Display;
    const _: () = { fn f(a0: Vec<Vec<Attribute>>) -> Name { Name(a0) } };
    const _: () = { fn f(a0: &str, a1: &[&str]) -> Name { Name::of_user(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Name) -> String { Name::common_name(a0) } };
    const _: () = { fn f<'this>(a0: &'this Name) -> Vec<String> { Name::organizations(a0) } };
    const _: () = { fn f<'this>(a0: &'this Name, a1: &Name) -> bool { Name::matches(a0, a1) } };
    const _: () = { fn f() { implements!(Name: Send + Sync + Clone + Debug + Default + PartialEq + Eq + Display) } };
}

mod podlab_x509__attribute {
    use podlab_x509::Attribute;
    use std::fmt::Debug;
    const _: () = { fn f(it: &mut Attribute, value: Vec<u8>) { it.oid = value } };
    const _: () = { fn f(a0: &[u8], a1: &str) -> Attribute { Attribute::new(a0, a1) } };
    const _: () = { fn f(a0: &str) -> Option<&'static [u8]> { Attribute::type_named(a0) } };
    const _: () = { fn f<'this>(a0: &'this Attribute) -> String { Attribute::type_name(a0) } };
    const _: () = { fn f<'this>(a0: &'this Attribute) -> String { Attribute::text(a0) } };
    const _: () = { fn f() { implements!(Attribute: Send + Sync + Clone + Debug + PartialEq + Eq) } };
}

mod podlab_x509__kubeadm__key {
    use podlab_x509::PrivateKey;
    use podlab_x509::kubeadm::Key;
    use std::fmt::Debug;
    const _: () = { fn f(it: Key) { match it { Key::Ca | Key::EtcdCa | Key::FrontProxyCa | Key::ApiServer | Key::ApiServerEtcdClient | Key::ApiServerKubeletClient | Key::EtcdHealthCheckClient | Key::EtcdMember | Key::FrontProxyClient | Key::Kubeconfig | Key::Kubelet | Key::ServiceAccount => () } } };
    const _: () = { fn f(a0: Key) -> &'static PrivateKey { Key::private(a0) } };
    const _: () = { fn f(a0: Key) -> &'static str { Key::pem(a0) } };
    const _: () = { fn f() { implements!(Key: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
}

mod podlab_terminal__terminal {
    use podlab::engine::SimTime;
    use podlab_terminal::Command;
    use podlab_terminal::Cursor;
    use podlab_terminal::Line;
    use podlab_terminal::Modes;
    use podlab_terminal::ShellState;
    use podlab_terminal::Terminal;
    use podlab_terminal::Typed;
    use std::collections::VecDeque;
    use std::fmt::Debug;
    use std::ops::Range;
    const _: () = { fn f(a0: u16, a1: u16) -> Terminal { Terminal::new(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Terminal, a1: &[u8], a2: SimTime) { Terminal::write(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Terminal, a1: SimTime) { Terminal::note_keys(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Terminal, a1: u16, a2: u16) { Terminal::resize(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Terminal) -> (u16, u16) { Terminal::size(a0) } };
    const _: () = { fn f(a0: u16, a1: u16) -> (u16, u16) { Terminal::possible_size(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Terminal) -> Modes { Terminal::modes(a0) } };
    const _: () = { fn f<'this>(a0: &'this Terminal) -> u64 { Terminal::written(a0) } };
    const _: () = { fn f<'this>(a0: &'this Terminal) -> bool { Terminal::is_full_screen(a0) } };
    const _: () = { fn f<'this>(a0: &'this Terminal) -> Vec<Line> { Terminal::screen(a0) } };
    const _: () = { fn f<'this>(a0: &'this Terminal) -> (u16, u16) { Terminal::screen_cursor(a0) } };
    const _: () = { fn f<'this>(a0: &'this Terminal) -> Range<u64> { Terminal::line_numbers(a0) } };
    const _: () = { fn f<'this>(a0: &'this Terminal) -> u64 { Terminal::cleared_at(a0) } };
    const _: () = { fn f<'this>(a0: &'this Terminal, a1: Range<u64>) -> Vec<Line> { Terminal::lines(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Terminal) -> Cursor { Terminal::cursor(a0) } };
    const _: () = { fn f<'this>(a0: &'this Terminal) -> (String, String) { Terminal::cursor_line(a0) } };
    const _: () = { fn f<'this>(a0: &'this Terminal, a1: Range<u64>) -> String { Terminal::text(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Terminal) -> ShellState { Terminal::shell_state(a0) } };
    const _: () = { fn f<'this>(a0: &'this Terminal) -> bool { Terminal::is_at_prompt(a0) } };
    const _: () = { fn f<'this>(a0: &'this Terminal) -> Option<Typed> { Terminal::typed(a0) } };
    const _: () = { fn f<'this>(a0: &'this Terminal) -> bool { Terminal::is_free(a0) } };
    const _: () = { fn f<'this>(a0: &'this Terminal) -> bool { Terminal::is_at_prompt_of_program(a0) } };
    const _: () = { fn f<'this>(a0: &'this Terminal) -> &'this VecDeque<Command> { Terminal::commands(a0) } };
    const _: () = { fn f<'this>(a0: &'this Terminal) -> Option<&'this Command> { Terminal::running(a0) } };
    const _: () = { fn f<'this>(a0: &'this Terminal, a1: &Command) -> Vec<(SimTime, String)> { Terminal::replies(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Terminal, a1: &Command) -> String { Terminal::output(a0, a1) } };
    const _: () = { fn f() { implements!(Terminal: Send + Sync + Clone + Debug + Default) } };
}

mod podlab_terminal__command {
    use podlab::engine::SimTime;
    use podlab_terminal::Command;
    use podlab_terminal::Ending;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(it: &mut Command, value: u64) { it.number = value } };
    const _: () = { fn f(it: &mut Command, value: Arc<str>) { it.line = value } };
    const _: () = { fn f(it: &mut Command, value: SimTime) { it.started_at = value } };
    const _: () = { fn f(it: &mut Command, value: u64) { it.output_start = value } };
    const _: () = { fn f(it: &mut Command, value: bool) { it.has_got_keys = value } };
    const _: () = { fn f(it: &mut Command, value: Option<Ending>) { it.ending = value } };
    const _: () = { fn f() { implements!(Command: Send + Sync + Clone + Debug + PartialEq + Eq) } };
}

mod podlab_terminal__ending {
    use podlab::engine::SimTime;
    use podlab_terminal::Ending;
    use std::fmt::Debug;
    const _: () = { fn f(it: &mut Ending, value: SimTime) { it.at = value } };
    const _: () = { fn f(it: &mut Ending, value: Option<u8>) { it.status = value } };
    const _: () = { fn f(it: &mut Ending, value: u64) { it.output_end = value } };
    const _: () = { fn f() { implements!(Ending: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
}

mod podlab_terminal__typed {
    use podlab_terminal::Typed;
    use std::fmt::Debug;
    const _: () = { fn f(text: String, is_cursor_at_end: bool) -> Typed { Typed { text, is_cursor_at_end } } };
    const _: () = { fn f() { implements!(Typed: Send + Sync + Clone + Debug + PartialEq + Eq) } };
}

mod podlab_terminal__shellstate {
    use podlab_terminal::ShellState;
    use std::fmt::Debug;
    const _: () = { fn f(it: ShellState) { match it { ShellState::Busy | ShellState::Prompt | ShellState::Continuation | ShellState::Running => () } } };
    const _: () = { fn f() { implements!(ShellState: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq) } };
}

mod podlab_terminal__cursor {
    use podlab_terminal::Cursor;
    use std::fmt::Debug;
    const _: () = { fn f(line: u64, byte: usize) -> Cursor { Cursor { line, byte } } };
    const _: () = { fn f() { implements!(Cursor: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
}

mod podlab_terminal__line {
    use podlab_terminal::Line;
    use podlab_terminal::Style;
    use std::fmt::Debug;
    use std::ops::Range;
    const _: () = { fn f<'this>(a0: &'this Line) -> &'this str { Line::text(a0) } };
    const _: () = { fn f<'this>(a0: &'this Line) -> usize { Line::width(a0) } };
    const _: () = { fn f<'this>(a0: &'this Line) -> bool { Line::is_styled(a0) } };
    const _: () = { fn f<'this>(a0: &'this Line, a1: usize) -> Vec<Range<usize>> { Line::rows(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Line, a1: Range<usize>) -> Vec<(&'this str, Style)> { Line::pieces(a0, a1) } };
    const _: () = { fn f() { implements!(Line: Send + Sync + Clone + Debug + PartialEq + Eq) } };
}

mod podlab_terminal__style {
    use podlab_terminal::Style;
    use std::fmt::Debug;
    const _: () = { fn f(foreground: Option<u8>, background: Option<u8>, is_bold: bool, is_dim: bool, is_italic: bool, is_underlined: bool, is_reversed: bool) -> Style { Style { foreground, background, is_bold, is_dim, is_italic, is_underlined, is_reversed } } };
    const _: () = { fn f() { implements!(Style: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq) } };
}

mod podlab_terminal__modes {
    use podlab_terminal::Modes;
    use std::fmt::Debug;
    const _: () = { fn f(it: &mut Modes, value: bool) { it.has_application_keys = value } };
    const _: () = { fn f(it: &mut Modes, value: bool) { it.brackets_pastes = value } };
    const _: () = { fn f(it: &mut Modes, value: bool) { it.shows_cursor = value } };
    const _: () = { fn f() { implements!(Modes: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Default) } };
}
