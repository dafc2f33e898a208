//! Encryption at rest. The messages are those of a real kube-apiserver.

use insta::assert_snapshot;

use super::flags::parse;
use super::*;
use crate::encryption::bytes_at_rest;

const FLAGS: &str = "--encryption-provider-config=/e";
const HEAD: &str = "apiVersion: apiserver.config.k8s.io/v1\nkind: EncryptionConfiguration\n";
const ONE: &str = "{name: one, secret: MDAwMDAwMDAwMDAwMDAwMDAwMDAwMDAwMDAwMDAwMDE=}";
const TWO: &str = "{name: two, secret: MDAwMDAwMDAwMDAwMDAwMDAwMDAwMDAwMDAwMDAwMDI=}";

fn restart(cluster: &mut Standalone, providers: &str) {
    let file = format!("{HEAD}resources: [{{resources: [secrets], providers: [{providers}]}}]");
    cluster.restart(parse(FLAGS, &file).unwrap());
}

fn create_secret(cluster: &mut Standalone, name: &str) -> Outcome {
    let secret = json!({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": name},
        "stringData": {"password": "hunter2"}});
    create(cluster, secret)
}

fn read(cluster: &mut Standalone, name: &str) -> Outcome {
    cluster.call(Standalone::request(Verb::Get, Kind::Secret, "default", name))
}

/// Replaces a Secret with itself, and says whether that was written.
fn rewrite(cluster: &mut Standalone, name: &str) -> bool {
    let before = cluster.revision();
    let body = Body::Manifest(object(read(cluster, name)).to_value());
    cluster
        .call(Standalone::request(Verb::Update, Kind::Secret, "default", name).body(body))
        .unwrap();
    cluster.revision() != before
}

fn bytes(cluster: &Standalone, name: &str) -> Vec<u8> {
    bytes_at_rest(cluster.store().get(&format!("/registry/secrets/default/{name}")).unwrap())
}

fn text(cluster: &Standalone, name: &str) -> String {
    bytes(cluster, name).escape_ascii().to_string()
}

#[test]
fn a_bad_configuration_stops_the_server() {
    let errors = [
        String::new(),
        HEAD.to_owned(),
        "apiVersion: v1\nkind: Foo\n".to_owned(),
        format!("{HEAD}resources: [{{resources: secrets}}]"),
        format!("{HEAD}resources: [{{resources: [secrets], provider: []}}]"),
        format!("{HEAD}resources: [{{resources: [secrets, '*.', Pods], providers: [identity: ]}}]"),
        format!(
            "{HEAD}resources: [{{resources: [secrets], providers: [aescbc: {{keys: \
             [{{name: a, secret: YWJj}}, {{secret: '!'}}]}}]}}]"
        ),
        format!(
            "{HEAD}resources:\n- {{resources: ['*.'], providers: [identity: {{}}]}}\n\
             - {{resources: [secrets], providers: [identity: {{}}]}}"
        ),
        format!("{HEAD}resources: [{{resources: [secrets], providers: [kms: {{name: a}}]}}]"),
    ]
    .map(|file| parse(FLAGS, &file).unwrap_err());
    assert_snapshot!(errors.join("\n"), @r#"
    error while parsing file: error while loading file: encryption provider configuration file "/e" is empty
    error while parsing file: resources: Required value: at least one resources is required
    error while parsing file: error decoding encryption provider configuration file "/e": no kind "Foo" is registered for version "v1" in scheme "pkg/server/options/encryptionconfig/config.go:142"
    error while parsing file: error decoding encryption provider configuration file "/e": json: cannot unmarshal string into Go struct field ResourceConfiguration.resources.resources of type []string
    error while parsing file: error decoding encryption provider configuration file "/e": strict decoding error: unknown field "resources[0].provider"
    error while parsing file: [resources[0].resources: Invalid value: ["secrets","*.","Pods"]: using overlapping resources such as 'secrets' and '*.' in the same resource list is not allowed as they will be masked, resources[0].resources[2]: Invalid value: "Pods": resource name should not contain capital letters, resources[0].providers[0]: Invalid value: {"AESGCM":null,"AESCBC":null,"Secretbox":null,"Identity":null,"KMS":null}: provider does not contain any of the expected providers: KMS, AESGCM, AESCBC, Secretbox, Identity]
    error while parsing file: [resources[0].providers[0].aescbc.keys[0].secret: Invalid value: "REDACTED": secret is not of the expected length, got 3, expected one of [16 24 32], resources[0].providers[0].aescbc.keys[1].name: Required value: name is a mandatory field for a key, resources[0].providers[0].aescbc.keys[1].secret: Invalid value: "REDACTED": secrets must be base64 encoded]
    error while building transformers: resource "secrets" is masked by earlier rule "*."
    the encryption provider kms is not modelled by podlab
    "#);
}

#[test]
fn an_old_secret_stays_plain_until_it_is_written_again() {
    let mut cluster = cluster();
    create_secret(&mut cluster, "old").unwrap();
    assert!(!rewrite(&mut cluster, "old"));
    restart(&mut cluster, &format!("aescbc: {{keys: [{ONE}]}}, identity: {{}}"));
    create_secret(&mut cluster, "new").unwrap();
    assert!(text(&cluster, "new").starts_with("k8s:enc:aescbc:v1:one:"));
    assert_snapshot!(text(&cluster, "old"), @r#"k8s\x00\n\x0c\n\x02v1\x12\x06Secret\x12e\nF\n\x03old\x12\x00\x1a\x07default\"\x00*$80754403-27bc-47ff-8857-45a22e6264812\x008\x00B\x08\x08\x80\xdf\xed\xca\x06\x10\x00\x12\x13\n\x08password\x12\x07hunter2\x1a\x06Opaque\x1a\x00\"\x00"#);

    assert!(rewrite(&mut cluster, "old"));
    assert!(!rewrite(&mut cluster, "old"));
    assert!(!text(&cluster, "old").contains("hunter2"));
    assert_eq!((bytes(&cluster, "old").len() - "k8s:enc:aescbc:v1:one:".len()) % 16, 0);
}

#[test]
fn a_key_is_rotated_and_encryption_is_turned_off_again() {
    let mut cluster = cluster();
    restart(&mut cluster, &format!("aesgcm: {{keys: [{ONE}]}}"));
    create_secret(&mut cluster, "s").unwrap();

    restart(
        &mut cluster,
        &format!("secretbox: {{keys: [{TWO}]}}, aesgcm: {{keys: [{TWO}, {ONE}]}}"),
    );
    assert!(rewrite(&mut cluster, "s"));
    assert!(text(&cluster, "s").starts_with("k8s:enc:secretbox:v1:two:"));

    restart(&mut cluster, &format!("identity: {{}}, secretbox: {{keys: [{TWO}]}}"));
    assert!(rewrite(&mut cluster, "s"));
    assert!(text(&cluster, "s").contains("hunter2"));
}

#[test]
fn without_its_key_a_secret_cannot_be_read() {
    let mut cluster = cluster();
    create_secret(&mut cluster, "plain").unwrap();
    restart(&mut cluster, &format!("aesgcm: {{keys: [{ONE}]}}"));
    create_secret(&mut cluster, "s").unwrap();
    let mut errors = vec![rejection(read(&mut cluster, "plain"))];

    restart(&mut cluster, &format!("aesgcm: {{keys: [{}]}}", TWO.replace("two", "one")));
    errors.push(rejection(read(&mut cluster, "s")));
    cluster.restart(crate::ServerOptions::default());
    errors.push(rejection(read(&mut cluster, "s")));

    restart(&mut cluster, &format!("aesgcm: {{keys: [{TWO}]}}, identity: {{}}"));
    for (verb, namespace, name) in
        [(Verb::Delete, "default", "s"), (Verb::List, "", ""), (Verb::Watch, "kube-system", "")]
    {
        errors.push(rejection(cluster.call(Standalone::request(
            verb,
            Kind::Secret,
            namespace,
            name,
        ))));
    }
    errors.push(rejection(create_secret(&mut cluster, "s")));
    assert_snapshot!(errors.join("\n"), @r#"
    Internal error occurred: no matching prefix found
    Internal error occurred: cipher: message authentication failed
    Internal error occurred: identity transformer tried to read encrypted data
    Internal error occurred: no matching key was found for the provided AES transformer
    Internal error occurred: unable to transform key "/registry/secrets/default/s": no matching key was found for the provided AES transformer
    storage is (re)initializing: failed to list *core.Secret: unable to transform key "/registry/secrets/default/s": no matching key was found for the provided AES transformer
    secrets "s" already exists
    "#);

    read(&mut cluster, "plain").unwrap();
    cluster.call(Standalone::request(Verb::List, Kind::Secret, "kube-system", "")).unwrap();
    assert!(!cluster.server().readyz(true).is_ok());

    restart(&mut cluster, &format!("aesgcm: {{keys: [{TWO}, {ONE}]}}, identity: {{}}"));
    read(&mut cluster, "s").unwrap();
    assert!(cluster.server().readyz(true).is_ok());
}
