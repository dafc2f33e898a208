//! The policies of the reference model as NetworkPolicy manifests.

use podlab_cluster::Cluster;

use super::reference_model::{Labels, Peer, Policy, PolicyPort, Rule};
use crate::harness::{kubectl_ok, kubectl_with_stdin, wait};

fn labels(labels: Labels) -> String {
    labels.map_or_else(
        || "{}".to_owned(),
        |(key, value)| format!("{{matchLabels: {{{key}: {value}}}}}"),
    )
}

fn rules(title: &str, peers_field: &str, rules: Option<&Vec<Rule>>) -> String {
    let Some(rules) = rules else { return String::new() };
    let rule = |rule: &Rule| {
        let peers = rule.peers.iter().map(|peer| match peer {
            Peer::Pods(one) => format!("{{podSelector: {}}}", labels(*one)),
            Peer::Namespaces(one) => format!("{{namespaceSelector: {}}}", labels(*one)),
            Peer::Both(one, other) => {
                format!("{{namespaceSelector: {}, podSelector: {}}}", labels(*one), labels(*other))
            }
            Peer::Block(block, except) => {
                let except = except
                    .as_ref()
                    .map_or_else(String::new, |except| format!(", except: [{except}]"));
                format!("{{ipBlock: {{cidr: {block}{except}}}}}")
            }
        });
        let ports = rule.ports.iter().map(|policy_port| match policy_port {
            PolicyPort::Number(number) => format!("{{port: {number}}}"),
            PolicyPort::Range(low, high) => format!("{{port: {low}, endPort: {high}}}"),
            PolicyPort::Name(name) => format!("{{port: {name}}}"),
            PolicyPort::Udp(number) => format!("{{port: {number}, protocol: UDP}}"),
        });
        let peers = peers.collect::<Vec<_>>().join(", ");
        let ports = ports.collect::<Vec<_>>().join(", ");
        let peers =
            if peers.is_empty() { String::new() } else { format!("{peers_field}: [{peers}]") };
        let ports = if ports.is_empty() { String::new() } else { format!("ports: [{ports}]") };
        let comma = if peers.is_empty() || ports.is_empty() { "" } else { ", " };
        format!("{{{peers}{comma}{ports}}}")
    };
    format!(", {title}: [{}]", rules.iter().map(rule).collect::<Vec<_>>().join(", "))
}

fn policy_yaml(policy: &Policy, index: usize) -> String {
    let types = policy.types.map_or_else(String::new, |(ingress, egress)| {
        let types =
            [(ingress, "Ingress"), (egress, "Egress")].into_iter().filter(|(is_in, _)| *is_in);
        format!(", policyTypes: [{}]", types.map(|(_, name)| name).collect::<Vec<_>>().join(", "))
    });
    format!(
        "apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {{name: law-{index}, namespace: {}}}\n\
         spec: {{podSelector: {}{types}{}{}}}\n---\n",
        policy.namespace,
        labels(policy.pod_selector),
        rules("ingress", "from", policy.ingress.as_ref()),
        rules("egress", "to", policy.egress.as_ref())
    )
}

pub(super) fn apply_policies(cluster: &mut Cluster, policies: &[Policy]) {
    for namespace in ["default", "other"] {
        kubectl_ok(cluster, &format!("delete networkpolicy --all -n {namespace}"));
    }
    if !policies.is_empty() {
        let text: String =
            policies.iter().enumerate().map(|(index, policy)| policy_yaml(policy, index)).collect();
        let output = kubectl_with_stdin(cluster, "apply -f -", Some(&text));
        assert_eq!(output.matches(" created").count(), policies.len(), "{output}\n{text}");
    }
    wait(cluster, 2);
}
