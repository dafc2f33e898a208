//! For random policies and chains, a request gets in exactly if the first authoriser with an
//! opinion allows it.

use std::sync::Arc;

use serde_json::{Value, json};

use podlab_apiserver::{
    Body, Mode, Request, ServerOptions, Standalone, User, Verb, WebhookCall, WebhookCallResult,
};
use podlab_engine::{Seed, SimDuration, SimTime, Sort, Stream};
use podlab_model::Kind;

const USERS: [&str; 3] = ["ann", "bob", "system:node:a"];
/// The webhook does what the name of the namespace says.
const NAMESPACES: [&str; 4] = ["allowed", "denied", "no-opinion", "broken"];

fn webhook(call: &WebhookCall) -> WebhookCallResult {
    let review: Value = serde_json::from_slice(&call.body).unwrap();
    match review["spec"]["resourceAttributes"]["namespace"].as_str().unwrap() {
        "broken" => WebhookCallResult::Refused,
        answer => WebhookCallResult::Responded {
            status: 200,
            body: json!({"status": {answer: true}}).to_string().as_bytes().into(),
        },
    }
}

fn pick<T: Copy>(items: &[T], random: &mut Stream) -> T {
    items[random.below(items.len() as u64) as usize]
}

#[derive(Debug)]
struct Setup {
    chain: Vec<Mode>,
    /// The user who may read in a namespace.
    abac: (&'static str, &'static str),
    /// The user who may do everything.
    rbac: &'static str,
    ttl: &'static str,
}

impl Setup {
    fn random(random: &mut Stream) -> Self {
        let mut chain = Mode::ALL.to_vec();
        chain.stable_sort_by_key(|_| random.bits());
        chain.truncate(1 + random.below(6) as usize);
        Self {
            chain,
            abac: (pick(&USERS, random), pick(&NAMESPACES, random)),
            rbac: pick(&USERS, random),
            ttl: pick(&["0", "5s"], random),
        }
    }

    fn install(&self, server: &mut Standalone) {
        let mut args = vec![format!("--authorization-webhook-cache-unauthorized-ttl={}", self.ttl)];
        args.extend(
            self.chain.iter().map(|mode| format!("--authorization-mode={}", mode.as_str())),
        );
        args.extend(
            self.chain.contains(&Mode::Abac).then(|| "--authorization-policy-file=abac".into()),
        );
        args.extend(
            self.chain
                .contains(&Mode::Webhook)
                .then(|| "--authorization-webhook-config-file=hook".into()),
        );
        let read = |path: &str| match path {
            "abac" => Some(
                json!({"user": self.abac.0, "namespace": self.abac.1, "readonly": true})
                    .to_string(),
            ),
            _ => Some("clusters: [{cluster: {server: 'https://192.0.2.1'}}]".into()),
        };
        server.restart(ServerOptions::parse(&args, &[], &read).unwrap());
        server.set_webhook(webhook);
        let binding = json!({"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRoleBinding", "metadata": {"name": "all"},
            "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "cluster-admin"},
            "subjects": [{"kind": "User", "name": self.rbac}]});
        server
            .call(
                Standalone::request(Verb::Create, Kind::ClusterRoleBinding, "", "")
                    .body(Body::Manifest(binding)),
            )
            .unwrap();
    }

    /// The reference model, for requests about a Service.
    fn decisions(&self, user: &str, verb: Verb, namespace: &str) -> Vec<bool> {
        let decide = |mode: &Mode| match mode {
            Mode::AlwaysAllow => Some(true),
            Mode::AlwaysDeny => None,
            Mode::Abac => (self.abac == (user, namespace) && verb == Verb::Get).then_some(true),
            Mode::Rbac => (self.rbac == user).then_some(true),
            Mode::Node => (user == USERS[2] && verb == Verb::Get).then_some(true),
            Mode::Webhook => {
                ["allowed", "denied"].contains(&namespace).then_some(namespace == "allowed")
            }
        };
        self.chain.iter().filter_map(decide).collect()
    }
}

#[test]
fn no_order_lets_in_whom_the_first_decisive_authorizer_refuses() {
    let fresh = Standalone::new(SimTime::ZERO);
    // Shared between requests, because the server caches decisions by the user's address.
    let users = USERS.map(|name| Arc::new(User::new(name, &["system:nodes", User::AUTHENTICATED])));
    let mut overruled = 0;
    for seed in 0..200 {
        let mut server = fresh.clone();
        let random = &mut Seed(seed).stream("authorizers");
        let setup = Setup::random(random);
        setup.install(&mut server);
        for _ in 0..20 {
            let user = pick(&users.each_ref(), random);
            let verb = pick(&[Verb::Get, Verb::Delete], random);
            let namespace = pick(&NAMESPACES, random);
            let request = Standalone::request(verb, Kind::Service, namespace, "missing");
            let request = match random.below(3) {
                0 => Request { impersonate: Some(Arc::clone(user)), ..request },
                _ => Request { user: Arc::clone(user), ..request },
            };
            let decisions = setup.decisions(&user.name, verb, namespace);
            let expected = match decisions.first() {
                Some(true) => 404,
                None if namespace == "broken" && setup.chain.contains(&Mode::Webhook) => 500,
                _ => 403,
            };
            assert_eq!(
                server.call(request).unwrap_err().code,
                expected,
                "seed {seed}: {} {verb:?} in {namespace}, {setup:?}",
                user.name
            );
            overruled += u32::from(decisions.starts_with(&[false, true]));
            server.advance(server.now() + SimDuration::from_secs(random.below(3)));
        }
    }
    assert!(
        overruled > 50,
        "only {overruled} requests were denied before an authoriser that would allow them"
    );
}

#[test]
fn the_webhook_gets_v1beta1_unless_a_flag_asks_for_v1() {
    // It refuses, and its reason is what it was sent.
    fn echo(call: &WebhookCall) -> WebhookCallResult {
        let review: Value = serde_json::from_slice(&call.body).unwrap();
        let spec = &review["spec"];
        let reason = format!("{} {} {}", review["apiVersion"], spec["group"], spec["groups"]);
        let body = json!({"status": {"denied": true, "reason": reason.replace('"', "")}});
        WebhookCallResult::Responded { status: 200, body: body.to_string().as_bytes().into() }
    }

    let refusal = |version: Option<&str>| {
        let mut args = vec![
            "--authorization-mode=Webhook".to_owned(),
            "--authorization-webhook-config-file=hook".to_owned(),
        ];
        args.extend(version.map(|version| format!("--authorization-webhook-version={version}")));
        let read = |_: &str| Some("clusters: [{cluster: {server: 'https://192.0.2.1'}}]".into());

        let mut server = Standalone::new(SimTime::ZERO);
        server.restart(ServerOptions::parse(&args, &[], &read)?);
        server.set_webhook(echo);
        let request = Standalone::request(Verb::Get, Kind::Node, "", "a");
        let user = Arc::new(User::new("ann", &["staff"]));
        let message = server.call(Request { user, ..request }).unwrap_err().message;
        Ok::<_, String>(message.rsplit(": ").next().unwrap().to_owned())
    };

    assert_eq!(refusal(None).unwrap(), "authorization.k8s.io/v1beta1 [staff] null");
    assert_eq!(refusal(Some("v1")).unwrap(), "authorization.k8s.io/v1 null [staff]");
    assert!(refusal(Some("v2")).unwrap_err().contains("unsupported webhook authorizer version"));
}
