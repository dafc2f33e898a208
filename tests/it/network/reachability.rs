//! Compares reachability with the reference model, for every client, Service type and kind of
//! network policy.

use std::fmt::Write;
use std::net::Ipv4Addr;

use podlab_cluster::Cluster;
use podlab_cluster::trace::Source;
use podlab_network::{Mode, Plugin};

use super::cluster_with_plugin;
use super::policy_manifests::apply_policies;
use super::reference_model::{
    Client, EntryPoint, Labels, Model, ModelPod, ModelService, PORT, Peer, Policy, PolicyPort, Rule,
};
use crate::harness::{kubectl, kubectl_ok, slow, sweep, wait};

const BALANCER: &str = "192.168.10.240";
const EXTERNAL: &str = "198.51.100.9";
const SHELL: &str = "containers: [{name: shell, image: 'nginx:1.27'}]";

/// Servers on node-1 and node-2, none on node-3; three kinds of client Pod on every node.
fn manifests() -> String {
    let mut text = String::from("apiVersion: v1\nkind: Namespace\nmetadata: {name: other}\n");
    for node in 1..=2 {
        let labels = "{app: web, tier: back}";
        let ports = format!("ports: [{{name: http, containerPort: {PORT}}}]");
        write!(
            text,
            "---\napiVersion: v1\nkind: Pod\nmetadata: {{name: web-{node}, labels: {labels}}}\n\
             spec: {{nodeName: node-{node}, containers: [{{name: web, image: 'podlab/web:1', {ports}}}]}}\n"
        )
        .unwrap();
    }
    for node in 1..=3 {
        for (namespace, name, extra) in [
            ("default", "front", ""),
            ("other", "guest", ""),
            ("default", "host", "hostNetwork: true, "),
        ] {
            let shell = if name == "host" {
                SHELL.replace("'nginx:1.27'", "'busybox:1.36', command: [sleep, infinity]")
            } else {
                SHELL.to_owned()
            };
            write!(
                text,
                "---\napiVersion: v1\nkind: Pod\n\
                 metadata: {{name: {name}-{node}, namespace: {namespace}, labels: {{role: {name}}}}}\n\
                 spec: {{{extra}nodeName: node-{node}, {shell}}}\n"
            )
            .unwrap();
        }
    }
    for (name, spec) in [
        ("plain", "selector: {app: web}"),
        ("near", "selector: {app: web}, internalTrafficPolicy: Local"),
        ("nobody", "selector: {app: nobody}"),
        ("sticky", "selector: {app: web}, sessionAffinity: ClientIP"),
        ("open", "selector: {app: web}, type: NodePort"),
        ("local", "selector: {app: web}, type: NodePort, externalTrafficPolicy: Local"),
        ("lb", "selector: {app: web}, type: LoadBalancer"),
        ("lb-local", "selector: {app: web}, type: LoadBalancer, externalTrafficPolicy: Local"),
        ("given", "selector: {app: web}, externalIPs: [198.51.100.9]"),
    ] {
        let node_port = match name {
            "open" => ", nodePort: 30080",
            "local" => ", nodePort: 30081",
            _ => "",
        };
        write!(
            text,
            "---\napiVersion: v1\nkind: Service\nmetadata: {{name: {name}}}\n\
             spec: {{{spec}, ports: [{{port: 80, targetPort: http{node_port}}}]}}\n"
        )
        .unwrap();
    }
    text.push_str(
        "---\napiVersion: v1\nkind: Service\nmetadata: {name: bare}\nspec: {clusterIP: None, selector: {app: web}, ports: [{port: 8080}]}\n\
         ---\napiVersion: v1\nkind: Service\nmetadata: {name: away}\nspec: {type: ExternalName, externalName: example.com}\n",
    );
    text
}

fn set_up(mode: Mode) -> (Cluster, Vec<ModelPod>, Vec<Ipv4Addr>) {
    let mut cluster =
        cluster_with_plugin(Plugin::Calico, |spec| spec.kube_proxy.mode = mode, &manifests());
    for (name, ip) in [("lb", BALANCER.to_owned()), ("lb-local", "192.168.10.241".to_owned())] {
        let patch =
            format!("{{\"status\":{{\"loadBalancer\":{{\"ingress\":[{{\"ip\":\"{ip}\"}}]}}}}}}");
        kubectl_ok(
            &mut cluster,
            &format!("patch service {name} --subresource=status --type=merge -p '{patch}'"),
        );
    }
    wait(&mut cluster, 5);
    let mut ip_of = |line: String| -> Ipv4Addr { kubectl(&mut cluster, &line).parse().unwrap() };
    let mut pods = Vec::new();
    for node in 0..3 {
        for (namespace, name) in
            [("default", "web"), ("default", "front"), ("other", "guest"), ("default", "host")]
        {
            if name == "web" && node == 2 {
                continue;
            }
            let full = format!("{name}-{}", node + 1);
            let ip = ip_of(format!("get pod -n {namespace} {full} -o jsonpath={{.status.podIP}}"));
            let labels = if name == "web" {
                vec![("app", "web"), ("tier", "back")]
            } else {
                vec![("role", name)]
            };
            pods.push(ModelPod {
                namespace,
                name: full,
                labels,
                node,
                host_network: name == "host",
                ip,
            });
        }
    }
    let nodes = (1..=3).map(|node| {
        ip_of(format!("get node node-{node} -o jsonpath={{.status.addresses[0].address}}"))
    });
    let nodes = nodes.collect();
    (cluster, pods, nodes)
}

/// For each entry point: a name for failure messages, host, port, and the model's view of it.
fn entry_points(
    cluster: &mut Cluster,
    nodes: &[Ipv4Addr],
    web: Ipv4Addr,
) -> Vec<(String, String, u16, EntryPoint, ModelService)> {
    let service_with = |internal_local, external_local| ModelService {
        internal_local,
        external_local,
        has_endpoints: true,
    };
    let mut entry_points = Vec::new();
    for (name, local) in [("plain", false), ("near", true), ("sticky", false), ("lb-local", false)]
    {
        let ip = kubectl(cluster, &format!("get service {name} -o jsonpath={{.spec.clusterIP}}"));
        entry_points.push((
            name.to_owned(),
            ip,
            80,
            EntryPoint::ClusterIp,
            service_with(local, name == "lb-local"),
        ));
        entry_points.push((
            format!("{name} by name"),
            name.to_owned(),
            80,
            EntryPoint::ClusterIp,
            service_with(local, name == "lb-local"),
        ));
    }
    let nobody = ModelService { has_endpoints: false, ..service_with(false, false) };
    entry_points.push((
        "nobody".to_owned(),
        "nobody".to_owned(),
        80,
        EntryPoint::ClusterIp,
        nobody,
    ));
    entry_points.push((
        "bare by name".to_owned(),
        "bare".to_owned(),
        PORT,
        EntryPoint::Direct,
        service_with(false, false),
    ));
    entry_points.push((
        "lb".to_owned(),
        BALANCER.to_owned(),
        80,
        EntryPoint::Balancer,
        service_with(false, false),
    ));
    entry_points.push((
        "lb-local".to_owned(),
        "192.168.10.241".to_owned(),
        80,
        EntryPoint::Balancer,
        service_with(false, true),
    ));
    entry_points.push((
        "given".to_owned(),
        EXTERNAL.to_owned(),
        80,
        EntryPoint::External,
        service_with(false, false),
    ));
    entry_points.push((
        "first Pod".to_owned(),
        web.to_string(),
        PORT,
        EntryPoint::Direct,
        service_with(false, false),
    ));
    for (index, ip) in nodes.iter().enumerate() {
        entry_points.push((
            format!("open at {index}"),
            ip.to_string(),
            30080,
            EntryPoint::NodePort(index),
            service_with(false, false),
        ));
        entry_points.push((
            format!("local at {index}"),
            ip.to_string(),
            30081,
            EntryPoint::NodePort(index),
            service_with(false, true),
        ));
    }
    entry_points
}

fn sources(pods: &[ModelPod]) -> Vec<(Source, Client)> {
    let mut sources: Vec<(Source, Client)> = pods
        .iter()
        .map(|pod| {
            (Source::Pod(pod.namespace.into(), pod.name.as_str().into()), Client::Pod(pod.clone()))
        })
        .collect();
    for node in 0..3 {
        sources.push((Source::Node(format!("node-{}", node + 1).into()), Client::Node(node)));
    }
    sources.push((Source::Outside, Client::Outside));
    sources
}

/// Tries every client against every entry point and records where cluster and model differ.
fn compare(cluster: &mut Cluster, model: &Model, differences: &mut String, title: &str) {
    let web = model.pods[0].ip;
    for (name, host, port, entry_point, service) in entry_points(cluster, &model.nodes, web) {
        let is_name = host.parse::<Ipv4Addr>().is_err();
        for (source, client) in sources(&model.pods) {
            let only_first = name == "first Pod";
            let narrowed = Model {
                pods: model
                    .pods
                    .iter()
                    .filter(|one| {
                        !only_first || !one.labels.contains(&("app", "web")) || one.ip == web
                    })
                    .cloned()
                    .collect(),
                nodes: model.nodes.clone(),
                policies: model.policies.clone(),
                is_ipvs: model.is_ipvs,
            };
            let mut expected = narrowed.outcomes(&client, entry_point, &service);
            if is_name {
                // Short names resolve only in the default namespace, and only for Pods without
                // `hostNetwork`.
                let short = matches!(&client, Client::Pod(pod) if pod.namespace == "default" && !pod.host_network);
                if !short || !narrowed.may_resolve(&client) {
                    expected = vec![false];
                }
            }
            let traced = cluster.trace_request(&source, &host, port).unwrap();
            if !expected.contains(&traced.arrives) {
                writeln!(
                    differences,
                    "{title}: {client:?} to {name}: expected {expected:?}, {}",
                    traced.end
                )
                .unwrap();
            }
            // Also send a real request from Pods that have curl.
            let Client::Pod(pod) = &client else { continue };
            if pod.host_network || pod.name.starts_with("web") || pod.node == 1 {
                continue;
            }
            let line = format!(
                "exec -n {} {} -- curl -s -m 1 -o /dev/null -w %{{http_code}} http://{host}:{port}/",
                pod.namespace, pod.name
            );
            let happened = kubectl(cluster, &line).starts_with("200");
            if !expected.contains(&happened) {
                writeln!(
                    differences,
                    "{title}: {client:?} really to {name}: expected {expected:?}"
                )
                .unwrap();
            }
        }
    }
}

const WEB: Labels = Some(("app", "web"));
const DENY: Policy = Policy {
    namespace: "default",
    pod_selector: None,
    types: Some((true, false)),
    ingress: None,
    egress: None,
};

fn allow_ingress(peers: Vec<Peer>, ports: Vec<PolicyPort>) -> Policy {
    let ingress = Some(vec![Rule { peers, ports }]);
    Policy { namespace: "default", pod_selector: WEB, types: None, ingress, egress: None }
}

#[slow]
#[test]
fn every_door_from_everywhere_under_every_kind_of_policy() {
    let (mut cluster, pods, nodes) = set_up(Mode::Iptables);
    let front = Peer::Pods(Some(("role", "front")));
    let other = Peer::Namespaces(Some(("kubernetes.io/metadata.name", "other")));
    let both = Peer::Both(Some(("kubernetes.io/metadata.name", "other")), Some(("role", "front")));
    let block =
        |cidr: &str, except: Option<&str>| Peer::Block(cidr.to_owned(), except.map(str::to_owned));
    let allow_egress = |peers, ports| Policy {
        types: None,
        egress: Some(vec![Rule { peers, ports }]),
        ingress: Some(vec![Rule { peers: Vec::new(), ports: Vec::new() }]),
        ..DENY
    };
    let cases: Vec<(&str, Vec<Policy>)> = vec![
        ("none", vec![]),
        ("default deny", vec![DENY]),
        ("deny, let front in", vec![DENY, allow_ingress(vec![front.clone()], vec![])]),
        (
            "let another namespace in",
            vec![allow_ingress(vec![other.clone()], vec![PolicyPort::Name("http")])],
        ),
        ("and, not or", vec![allow_ingress(vec![both], vec![])]),
        (
            "or, not and",
            vec![allow_ingress(vec![other, front], vec![PolicyPort::Range(8000, 8090)])],
        ),
        (
            "by address",
            vec![allow_ingress(vec![block("10.0.0.0/8", Some("10.244.0.0/16"))], vec![])],
        ),
        (
            "outside only",
            vec![allow_ingress(
                vec![block("203.0.113.0/24", None)],
                vec![PolicyPort::Number(PORT)],
            )],
        ),
        ("the wrong port", vec![allow_ingress(vec![], vec![PolicyPort::Number(80)])]),
        ("nobody leaves", vec![Policy { types: Some((false, true)), ..DENY }]),
        ("only to web, without DNS", vec![allow_egress(vec![Peer::Pods(WEB)], vec![])]),
        (
            "only to web and DNS",
            vec![
                allow_egress(vec![Peer::Pods(WEB)], vec![]),
                allow_egress(vec![], vec![PolicyPort::Udp(53)]),
            ],
        ),
        (
            "both ends of another namespace",
            vec![Policy { namespace: "other", types: Some((true, true)), ..DENY }],
        ),
    ];
    let mut differences = String::new();
    for (title, policies) in cases {
        apply_policies(&mut cluster, &policies);
        let model = Model { pods: pods.clone(), nodes: nodes.clone(), policies, is_ipvs: false };
        compare(&mut cluster, &model, &mut differences, title);
    }
    assert_eq!(differences, "");
}

#[slow]
#[test]
fn every_door_from_everywhere_in_the_other_modes_of_kube_proxy() {
    let mut differences = String::new();
    for mode in [Mode::Ipvs, Mode::Nftables] {
        let (mut cluster, pods, nodes) = set_up(mode);
        let model = Model { pods, nodes, policies: Vec::new(), is_ipvs: mode == Mode::Ipvs };
        compare(&mut cluster, &model, &mut differences, mode.as_str());
    }
    assert_eq!(differences, "");
}

/// A deterministic linear congruential generator.
struct Rng(u64);

impl Rng {
    fn below(&mut self, sides: usize) -> usize {
        self.0 =
            self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) as usize % sides
    }

    fn pod_labels(&mut self) -> Labels {
        [
            None,
            WEB,
            Some(("role", "front")),
            Some(("role", "guest")),
            Some(("tier", "back")),
            Some(("role", "nobody")),
        ][self.below(6)]
    }

    fn namespace_labels(&mut self) -> Labels {
        let name = "kubernetes.io/metadata.name";
        [None, Some((name, "default")), Some((name, "other")), Some((name, "kube-system"))]
            [self.below(4)]
    }

    fn peer(&mut self, model: &Model) -> Peer {
        let blocks = ["0.0.0.0/0", "10.0.0.0/8", "10.244.0.0/16", "203.0.113.0/24", "10.0.0.0/16"];
        match self.below(4) {
            0 => Peer::Pods(self.pod_labels()),
            1 => Peer::Namespaces(self.namespace_labels()),
            2 => Peer::Both(self.namespace_labels(), self.pod_labels()),
            _ => {
                let pod = &model.pods[self.below(model.pods.len())];
                let block = blocks[self.below(blocks.len())];
                // An exception lies within its block.
                let except =
                    (self.below(2) == 0 && block == "0.0.0.0/0").then(|| format!("{}/32", pod.ip));
                Peer::Block(block.to_owned(), except)
            }
        }
    }

    fn policy_port(&mut self) -> PolicyPort {
        match self.below(6) {
            0 => PolicyPort::Number(PORT),
            1 => PolicyPort::Number(80),
            2 => PolicyPort::Range(8000, 9000),
            3 => PolicyPort::Name("http"),
            4 => PolicyPort::Name("https"),
            _ => PolicyPort::Udp(53),
        }
    }

    fn rules(&mut self, model: &Model) -> Option<Vec<Rule>> {
        let rule = |rng: &mut Self| Rule {
            peers: (0..rng.below(3)).map(|_| rng.peer(model)).collect(),
            ports: (0..rng.below(3)).map(|_| rng.policy_port()).collect(),
        };
        match self.below(4) {
            0 => None,
            count => Some((0..count - 1).map(|_| rule(self)).collect()),
        }
    }

    fn policy(&mut self, model: &Model) -> Policy {
        Policy {
            namespace: ["default", "other"][self.below(2)],
            pod_selector: self.pod_labels(),
            types: [None, Some((true, false)), Some((false, true)), Some((true, true))]
                [self.below(4)],
            ingress: self.rules(model),
            egress: self.rules(model),
        }
    }
}

#[slow]
#[test]
fn random_policies_match_the_model() {
    let (mut cluster, pods, nodes) = set_up(Mode::Iptables);
    let mut model = Model { pods, nodes, policies: Vec::new(), is_ipvs: false };
    let mut differences = String::new();
    for seed in 1..=sweep(2, 12) {
        let mut rng = Rng(seed);
        model.policies = (0..1 + rng.below(4)).map(|_| rng.policy(&model)).collect();
        apply_policies(&mut cluster, &model.policies);
        compare(
            &mut cluster,
            &model,
            &mut differences,
            &format!("seed {seed}: {:?}", model.policies),
        );
    }
    assert_eq!(differences, "");
}
