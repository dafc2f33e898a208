//! Node selector terms: which nodes a Pod, a volume or a class may use.
//!
//! Models `staging/src/k8s.io/component-helpers/scheduling/corev1/nodeaffinity/nodeaffinity.go`.

use k8s_openapi::api::core::v1::{NodeSelectorRequirement, NodeSelectorTerm};

use super::selector::{Labels, Operator, Requirement};

/// Node selector terms, ORed. An empty list matches no node.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct NodeTerms(Vec<Term>);

/// Requirements, ANDed. An empty term matches no node.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Term {
    labels: Vec<Requirement>,
    names: Vec<NameRequirement>,
    /// An invalid requirement makes the whole term match nothing.
    is_valid: bool,
}

/// A requirement on `metadata.name`, the only field that a term may select by.
#[derive(Clone, Debug, PartialEq, Eq)]
struct NameRequirement {
    /// `In` or `NotIn`.
    operator: Operator,
    names: Vec<String>,
}

impl NameRequirement {
    fn matches(&self, name: &str) -> bool {
        self.names.iter().any(|listed| listed == name) == (self.operator == Operator::In)
    }
}

impl NodeTerms {
    /// Parses the terms once, so that matching many nodes is fast.
    #[must_use]
    pub fn new<'a>(terms: impl IntoIterator<Item = &'a NodeSelectorTerm>) -> Self {
        Self(terms.into_iter().map(Term::new).collect())
    }

    #[must_use]
    pub fn matches(&self, name: &str, labels: &Labels) -> bool {
        self.0.iter().any(|term| term.matches(name, labels))
    }

    /// The only nodes that can match, if every term restricts `metadata.name` with `In`. Several
    /// lists in one term are intersected.
    #[must_use]
    pub fn explicit_node_names(&self) -> Option<Vec<String>> {
        let mut all = Vec::new();
        for term in &self.0 {
            let mut lists = term
                .names
                .iter()
                .filter(|requirement| requirement.operator == Operator::In)
                .map(|requirement| &requirement.names);
            // A term without such a list may match any node, and then there is no answer.
            let mut names = lists.next()?.clone();
            for other in lists {
                names.retain(|name| other.contains(name));
            }
            all.extend(names);
        }
        (!self.0.is_empty()).then_some(all)
    }
}

impl Term {
    fn new(term: &NodeSelectorTerm) -> Self {
        let mut parsed = Self { is_valid: true, ..Self::default() };
        for expression in term.match_expressions.iter().flatten() {
            match parse_requirement(expression) {
                Some(requirement) => parsed.labels.push(requirement),
                None => parsed.is_valid = false,
            }
        }

        for field in term.match_fields.iter().flatten() {
            match parse_operator(&field.operator) {
                Some(operator @ (Operator::In | Operator::NotIn))
                    if field.key == "metadata.name" =>
                {
                    let names = field.values.clone().unwrap_or_default();
                    parsed.names.push(NameRequirement { operator, names });
                }
                _ => parsed.is_valid = false,
            }
        }

        // Otherwise an empty term would pass all of its zero requirements, and match every node.
        parsed.is_valid &= !(parsed.labels.is_empty() && parsed.names.is_empty());
        parsed
    }

    fn matches(&self, name: &str, labels: &Labels) -> bool {
        self.is_valid
            && self.labels.iter().all(|requirement| requirement.matches(labels))
            && self.names.iter().all(|requirement| requirement.matches(name))
    }
}

fn parse_requirement(expression: &NodeSelectorRequirement) -> Option<Requirement> {
    let values = expression.values.clone().unwrap_or_default();
    Requirement::new(&expression.key, parse_operator(&expression.operator)?, values).ok()
}

fn parse_operator(name: &str) -> Option<Operator> {
    Some(match name {
        "In" => Operator::In,
        "NotIn" => Operator::NotIn,
        "Exists" => Operator::Exists,
        "DoesNotExist" => Operator::DoesNotExist,
        "Gt" => Operator::GreaterThan,
        "Lt" => Operator::LessThan,
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::{Value, json};

    fn terms(value: Value) -> NodeTerms {
        let terms: Vec<NodeSelectorTerm> = crate::from_value(value).unwrap();
        NodeTerms::new(&terms)
    }

    #[test]
    fn one_term_must_match_with_all_its_conditions() {
        let labels: Labels =
            [("zone".to_owned(), "a".to_owned()), ("cores".to_owned(), "8".to_owned())].into();
        let zone = |zone: &str| json!({"key": "zone", "operator": "In", "values": [zone]});
        let cores = json!({"key": "cores", "operator": "Gt", "values": ["4"]});
        assert!(
            terms(
                json!([{"matchExpressions": [zone("b")]}, {"matchExpressions": [zone("a"), cores]}])
            )
            .matches("n", &labels)
        );
        assert!(!terms(json!([{"matchExpressions": [zone("b"), cores]}])).matches("n", &labels));
        assert!(!terms(json!([])).matches("n", &labels));
        assert!(!terms(json!([{}])).matches("n", &labels));
    }

    #[test]
    fn nodes_can_be_named() {
        let named = terms(
            json!([{"matchFields": [{"key": "metadata.name", "operator": "In", "values": ["node-1"]}]}]),
        );
        assert!(
            named.matches("node-1", &Labels::new()) && !named.matches("node-2", &Labels::new())
        );
        assert_eq!(named.explicit_node_names(), Some(vec!["node-1".to_owned()]));
        assert_eq!(
            terms(json!([{"matchExpressions": [{"key": "a", "operator": "Exists"}]}]))
                .explicit_node_names(),
            None
        );
    }
}
