//! How a new machine comes to trust the cluster: it reads `cluster-info` without trusting the
//! server, and checks that with the token and the hash.
//!
//! Source: `discovery/token/token.go`, `util/pubkeypin`.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::Value;

use podlab_apiserver::Verb;
use podlab_engine::SimDuration;
use podlab_model::Kind;
use podlab_model::bootstrap_token::{
    BootstrapToken, CLUSTER_INFO, CLUSTER_INFO_NAMESPACE, KUBECONFIG_KEY, SIGNATURE_PREFIX,
};

use super::client::{self, Answer, Handler, Question};
use super::configuration::Configuration;
use super::kubelet::BOOTSTRAP_CONF;
use super::workflow::{Attempt, Failure, Retry, Workflow};
use super::{documents, stored, token};
use crate::pki::kubeconfig;

/// Source: `DiscoveryRetryInterval`.
const INTERVAL: SimDuration = SimDuration::from_secs(5);
const DISTRUST: &str = "couldn't validate the identity of the API Server";

const TOKEN: &str = "/discovery/bootstrapToken/token";
const TLS_TOKEN: &str = "/discovery/tlsBootstrapToken";
const ENDPOINT: &str = "/discovery/bootstrapToken/apiServerEndpoint";
const HASHES: &str = "/discovery/bootstrapToken/caCertHashes";

/// Source: `ValidateDiscovery`.
pub(super) fn errors(configuration: &mut Configuration) -> Vec<String> {
    if configuration.node["discovery"]["bootstrapToken"].is_null() {
        return vec![
            "discovery: Invalid value: \"\": bootstrapToken or file must be set".to_owned(),
        ];
    }
    if configuration.text(TLS_TOKEN).is_empty() {
        configuration.node["discovery"]["tlsBootstrapToken"] = configuration.text(TOKEN).into();
    }

    let mut errors = Vec::new();
    if configuration.text(ENDPOINT).is_empty() {
        errors
            .push("discovery.bootstrapToken: Required value: APIServerEndpoint is not set".into());
    }
    let is_unsafe =
        configuration.node["discovery"]["bootstrapToken"]["unsafeSkipCAVerification"] == true;
    if configuration.list(HASHES).is_empty() && !is_unsafe {
        errors.push(
            "discovery.bootstrapToken.caCertHashes: Invalid value: \"\": using token-based discovery without \
             caCertHashes can be unsafe. Set unsafeSkipCAVerification as true in your kubeadm config file or \
             pass --discovery-token-unsafe-skip-ca-verification flag to continue"
                .to_owned(),
        );
    }

    for pointer in [TOKEN, ENDPOINT, TLS_TOKEN] {
        let text = configuration.text(pointer);
        let error = match pointer {
            ENDPOINT if text.is_empty() => "missing port in address".to_owned(),
            ENDPOINT if !text.contains(':') => format!("address {text}: missing port in address"),
            ENDPOINT if text.starts_with('[') && !text.contains("]:") => {
                let missing = if text.contains(']') { "port" } else { "']'" };
                format!("address {text}: missing {missing} in address")
            }
            ENDPOINT if text.matches(':').count() > 1 && !text.starts_with('[') => {
                format!("address {text}: too many colons in address")
            }
            ENDPOINT => continue,
            _ if BootstrapToken::parse(text).is_some() => continue,
            _ => "the bootstrap token is invalid".to_owned(),
        };
        errors
            .push(format!("{}: Invalid value: {text:?}: {error}", pointer[1..].replace('/', ".")));
    }
    errors
}

pub(super) fn discover(workflow: &mut Workflow<'_>) -> Attempt {
    ask_endpoint(workflow, None, on_cluster_info)
}

/// Without an authority it trusts any server.
fn ask_endpoint(workflow: &mut Workflow<'_>, authority: Option<&str>, then: Handler) -> Attempt {
    let server = format!("https://{}", workflow.run.configuration.text(ENDPOINT));
    let connected = workflow.connect(BOOTSTRAP_CONF, &client::kubeconfig(&server, authority, None));
    connected.map_err(|error| format!("{DISTRUST}: {error}"))?;

    let request = client::request(Verb::Get, Kind::ConfigMap, CLUSTER_INFO_NAMESPACE, CLUSTER_INFO);
    workflow.then_ask(request, "failed to request the cluster-info ConfigMap", then);
    Ok(())
}

fn on_cluster_info(workflow: &mut Workflow<'_>, question: &Question, answer: Answer) -> Attempt {
    if workflow.run.configuration.list(HASHES).is_empty() {
        return on_trusted_info(workflow, question, answer);
    }

    // The server has to prove that the pinned authority has signed its certificate.
    let cluster = read(workflow, answer)?;
    ask_endpoint(workflow, Some(&cluster.authority), on_trusted_info)
}

fn on_trusted_info(workflow: &mut Workflow<'_>, _: &Question, answer: Answer) -> Attempt {
    let cluster = read(workflow, answer)?;
    let token = workflow.run.configuration.text(TLS_TOKEN);
    let kubeconfig = client::kubeconfig(&cluster.server, Some(&cluster.authority), Some(token));
    workflow.connect(BOOTSTRAP_CONF, &kubeconfig)?;
    workflow.run.authority = cluster.authority;

    stored::fetch(workflow);
    Ok(())
}

fn read(workflow: &mut Workflow<'_>, answer: Answer) -> Result<ClusterInfo, Failure> {
    let token =
        BootstrapToken::parse(workflow.run.configuration.text(TOKEN)).expect("it has been checked");
    let key = format!("{SIGNATURE_PREFIX}{}", token.id);

    // A new token may not have been used to sign yet, so an unknown one is waited for.
    let signed = answer.map_err(|error| error.message).and_then(|map| match map["data"][&key] {
        Value::String(_) => Ok(map),
        _ => Err(format!(
            "could not find a JWS signature in the cluster-info ConfigMap for token ID {:?}",
            token.id
        )),
    });
    let map = signed.map_err(|error| {
        if workflow.run.arguments.is_verbose() {
            workflow.log(
                'I',
                "token.go:250",
                &format!("[discovery] Retrying due to error: {error}"),
            );
        }
        let retry = Retry::new(
            format!("{DISTRUST}: {error}"),
            workflow.run.configuration.timeout("discovery"),
        );
        Retry { interval: INTERVAL.min(retry.timeout), ..retry }
    })?;

    let hashes = workflow.run.configuration.list(HASHES);
    verify(&map["data"], &token, &hashes).map_err(|error| format!("{DISTRUST}: {error}").into())
}

/// What `cluster-info` says.
struct ClusterInfo {
    server: String,
    /// In PEM.
    authority: String,
}

fn verify(data: &Value, token: &BootstrapToken, hashes: &[String]) -> Result<ClusterInfo, String> {
    for hash in hashes {
        check_hash(hash)
            .map_err(|error| format!("invalid discovery token CA certificate hash: {error}"))?;
    }

    let text = data[KUBECONFIG_KEY].as_str().filter(|text| !text.is_empty()).ok_or(
        "there is no kubeconfig key in the cluster-info ConfigMap. This API Server isn't set up for \
         token bootstrapping, can't connect",
    )?;
    if data[format!("{SIGNATURE_PREFIX}{}", token.id)] != token.sign(text) {
        return Err("failed to verify JWS signature of received cluster info object, can't trust this API Server".into());
    }

    // The cluster without a name counts, or else that of the current context.
    let mut document = documents::first(text).unwrap_or_default();
    let mut clusters = client::items(&document["clusters"]).iter();
    let nameless = clusters.find(|entry| entry["name"].as_str().is_none_or(str::is_empty));
    let cluster = match nameless.map(|entry| entry["cluster"].clone()) {
        Some(cluster) => cluster,
        None => kubeconfig::current(&mut document, "cluster").map_or(Value::Null, Value::take),
    };
    let authority =
        cluster["certificate-authority-data"].as_str().and_then(|data| STANDARD.decode(data).ok());
    let (Some(server), Some(authority)) = (cluster["server"].as_str(), authority) else {
        return Err("malformed kubeconfig in the cluster-info ConfigMap".to_owned());
    };

    let authority = String::from_utf8_lossy(&authority).into_owned();
    let pins = token::pins(&authority);
    if pins.is_empty() {
        return Err(
            "failed to parse cluster CA from the cluster-info ConfigMap: data does not contain \
                    any valid RSA or ECDSA certificates"
                .to_owned(),
        );
    }
    if !hashes.is_empty() && !hashes.iter().any(|hash| pins.contains(&hash.to_lowercase())) {
        return Err(format!(
            "cluster CA found in cluster-info ConfigMap is invalid: none of the public keys {:?} are pinned",
            pins.join(":")
        ));
    }
    Ok(ClusterInfo { server: server.to_owned(), authority })
}

fn check_hash(hash: &str) -> Result<(), String> {
    let [format, value] = hash.split(':').collect::<Vec<_>>()[..] else {
        return Err(
            "invalid hash, expected \"format:hex-value\". Known format(s) are: sha256".to_owned()
        );
    };
    if !format.eq_ignore_ascii_case("sha256") {
        return Err(format!("unknown hash format {format:?}. Known format(s) are: sha256"));
    }

    let why = match value.chars().find(|letter| !letter.is_ascii_hexdigit()) {
        _ if value.len() / 2 != 32 => {
            format!("expected a 32 byte SHA-256 hash, found {} bytes", value.len() / 2)
        }
        Some(letter) => format!(
            "could not decode SHA-256 from hex: encoding/hex: invalid byte: U+{:04X} '{letter}'",
            u32::from(letter)
        ),
        None if value.len() % 2 == 1 => {
            "could not decode SHA-256 from hex: encoding/hex: odd length hex string".to_owned()
        }
        None => return Ok(()),
    };
    Err(format!("invalid hash {hash:?}, {why}"))
}
