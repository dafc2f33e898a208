//! The clients of the API in agnhost: `inclusterclient` and
//! `test-service-account-issuer-discovery`.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use podlab_engine::{SimDuration, SimTime};
use podlab_guest_common::calls::Calls;
use podlab_guest_common::server::{Started, fail, not_modelled};
use podlab_machine::cri::{HttpRequest, HttpResponse};
use podlab_machine::guest::{Guest, GuestContext};
use podlab_machine::http::reason_phrase;
use podlab_machine::kernel::process::ExitStatus;
use podlab_machine::kernel::run::Step;
use podlab_machine::ready;
use podlab_model::jwt;
use podlab_pflag::{Text, flags};
use serde_json::Value;
use sha2::{Digest, Sha256};

use super::{CLIENT_TIMEOUT, es256, open_error};

/// Source: client-go, `rest.InClusterConfig`.
const TOKEN_FILE: &str = "/var/run/secrets/kubernetes.io/serviceaccount/token";

fn read_token(file: &str, ctx: &mut GuestContext<'_, '_>) -> Result<String, ExitStatus> {
    let bytes = ctx.read(file).map_err(|error| fail(&open_error(file, error), ctx))?;
    Ok(String::from_utf8_lossy(&bytes).trim().to_owned())
}

/// Sends requests with the token of the Pod.
#[derive(Clone, Debug, Default)]
struct Client {
    /// Each with its URL.
    calls: Calls<String>,
}

impl Client {
    fn get(&mut self, url: String, ctx: &mut GuestContext<'_, '_>) -> Result<(), ExitStatus> {
        let rest = url.trim_start_matches("https://");
        let (authority, path) = rest.split_at(rest.find('/').unwrap_or(rest.len()));
        let with_port =
            authority.split_once(':').and_then(|(host, port)| Some((host, port.parse().ok()?)));
        let (host, port) = with_port.unwrap_or((authority, 443));

        // The token is read for every request, because the kubelet rotates it.
        let token = read_token(TOKEN_FILE, ctx)?;
        let headers = vec![("Authorization".to_owned(), format!("Bearer {token}"))];
        let request =
            HttpRequest { headers, tls: Some(host.into()), ..HttpRequest::get(port, path) };
        self.calls.start(host, request, CLIENT_TIMEOUT, url.clone(), ctx);
        Ok(())
    }

    /// A body that is not JSON gives `null`.
    fn next_response(&mut self, ctx: &mut GuestContext<'_, '_>) -> Option<Result<Value, String>> {
        Some(match self.calls.next_done(ctx)? {
            (_, Ok(response)) if response.status == 200 => {
                Ok(serde_json::from_slice(&response.body).unwrap_or_default())
            }
            (_, Ok(HttpResponse { status, body, .. })) => {
                let body = String::from_utf8_lossy(&body);
                Err(format!("{status} {}: {body}", reason_phrase(status)))
            }
            (url, Err(failure)) => Err(format!("Get {url:?}: {}", failure.go_message())),
        })
    }
}

/// Polls `/healthz` and logs a hash of its token.
#[derive(Clone, Debug)]
struct InClusterClient {
    client: Client,
    interval: SimDuration,
    due: SimTime,
}

flags! { pub(super) struct InClusterFlags { poll_interval: Option<i64> } }

pub(super) fn start_in_cluster_client(
    flags: &InClusterFlags,
    ctx: &mut GuestContext<'_, '_>,
) -> Started {
    ctx.eprintln("started");
    read_token(TOKEN_FILE, ctx)?;
    let interval = SimDuration::from_secs(
        flags.poll_interval.unwrap_or(30).clamp(1, u32::MAX.into()).unsigned_abs(),
    );
    Ok(Box::new(InClusterClient { client: Client::default(), interval, due: ctx.now() + interval }))
}

impl Guest for InClusterClient {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        if self.due <= ctx.now() {
            self.due = ctx.now() + self.interval;
            let hash =
                Sha256::digest(format!("salt|Bearer {}", ready!(read_token(TOKEN_FILE, ctx))));
            ctx.eprintln(&format!(
                "calling /healthz\nauthz_header={}",
                URL_SAFE_NO_PAD.encode(hash)
            ));

            let host = ctx.env().get("KUBERNETES_SERVICE_HOST").cloned().unwrap_or_default();
            ready!(self.client.get(format!("https://{host}/healthz"), ctx));
        }

        while let Some(response) = self.client.next_response(ctx) {
            if let Err(error) = response {
                ctx.eprintln(&format!("status=failed\nerror checking /healthz: {error}"));
            }
        }
        Step::until_earliest(&[self.client.calls.deadline, Some(self.due)])
    }
}

/// Verifies a token with the keys that its issuer publishes.
#[derive(Clone, Debug)]
struct IssuerDiscovery {
    client: Client,
    token: String,
    claims: Value,
    issuer: String,
    audience: String,
    awaits_keys: bool,
}

flags! {
    pub(super) struct DiscoveryFlags {
        audience: Text,
        token_path: Text,
    }
}

pub(super) fn start_issuer_discovery(
    flags: &DiscoveryFlags,
    ctx: &mut GuestContext<'_, '_>,
) -> Started {
    let token = read_token(flags.token_path.or_empty(), ctx)?;
    ctx.eprintln("OK: Got token\nvalidating with in-cluster discovery");

    let claims = jwt::unverified_claims(&token).ok_or_else(|| fail("oidc: malformed jwt", ctx))?;
    let issuer = claims["iss"].as_str().unwrap_or_default().to_owned();
    ctx.eprintln(&format!("OK: got issuer {issuer}"));

    let mut client = Client::default();
    client.get(format!("{issuer}/.well-known/openid-configuration"), ctx)?;
    let audience = flags.audience.or_empty().to_owned();
    Ok(Box::new(IssuerDiscovery { client, token, claims, issuer, audience, awaits_keys: false }))
}

impl Guest for IssuerDiscovery {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        while let Some(response) = self.client.next_response(ctx) {
            let document = ready!(response.map_err(|error| fail(&error, ctx)));

            // The first answer is the discovery document, and the second the keys that it names.
            if self.awaits_keys {
                let keys = document["keys"].as_array().map_or(&[][..], Vec::as_slice);
                return Step::Exit(self.verify(keys, ctx));
            }
            self.awaits_keys = true;
            ctx.eprintln(&format!("OK: Constructed OIDC provider for issuer {}", self.issuer));
            let url = document["jwks_uri"].as_str().unwrap_or_default();
            ready!(self.client.get(url.to_owned(), ctx));
        }
        Step::until(self.client.calls.deadline)
    }
}

impl IssuerDiscovery {
    /// Returns the exit code. An issuer in podlab has one key at most.
    fn verify(&self, keys: &[Value], ctx: &mut GuestContext<'_, '_>) -> ExitStatus {
        let Some(key) = keys.first() else {
            return not_modelled("the issuer has a public key only in `podlab serve`.", ctx);
        };

        let audiences = &self.claims["aud"];
        if !audiences.as_array().is_some_and(|all| all.iter().any(|one| *one == self.audience)) {
            return fail(
                &format!("oidc: expected audience {:?} got {audiences}", self.audience),
                ctx,
            );
        }
        if self.claims["exp"].as_i64() < Some(ctx.unix_millis() / 1_000) {
            return fail("oidc: token is expired", ctx);
        }
        if es256::verify(&self.token, key) != Some(true) {
            return fail("failed to verify signature: failed to verify id token signature", ctx);
        }

        ctx.eprintln("OK: Validated signature on JWT\nOK: Got valid claims from token!");
        ExitStatus::Code(0)
    }
}
