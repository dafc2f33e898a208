//! Authorisation attributes (`authorizer.Attributes`): the user, verb and resource of a request.
//!
//! Source:
//! `apiserver/pkg/authorization/authorizer/interfaces.go`,
//! `apiserver/pkg/endpoints/request/requestinfo.go`.

use podlab_model::Kind;

use super::subresource_name;
use crate::request::{Request, User};
use crate::status::Status;

pub(super) const READ_VERBS: [&str; 3] = ["get", "list", "watch"];

#[derive(Clone, Copy, Debug)]
pub struct Attributes<'a> {
    pub user: &'a User,
    /// `get`, `impersonate`, `bind`, …
    pub verb: &'a str,
    /// The API group; empty for the core group.
    pub group: &'a str,
    /// `pods`.
    pub resource: &'a str,
    /// `log`; empty for the object itself.
    pub subresource: &'a str,
    /// Empty for cluster-scoped kinds and for all namespaces.
    pub namespace: &'a str,
    /// Empty for all objects, and when creating.
    pub name: &'a str,
    /// The field selector of a list or a watch.
    pub fields: &'a str,
    /// The path of a non-resource request, such as `/metrics`.
    pub path: &'a str,
}

impl<'a> Attributes<'a> {
    #[must_use]
    pub fn from_request(request: &'a Request, user: &'a User) -> Self {
        let info = request.kind.info();
        let fields = request.options.field_selector.as_deref().unwrap_or_default();
        // A list or watch of a single name is covered by a rule for that name.
        let name = if request.name.is_empty() {
            required_value(fields, "metadata.name")
        } else {
            &request.name
        };

        // A Namespace counts as being in itself, so that a RoleBinding can grant access to it.
        let namespace = match request.kind {
            Kind::Namespace => name,
            kind if kind.is_namespaced() => &request.namespace,
            _ => "",
        };

        Self {
            user,
            verb: request.verb.as_str(),
            group: info.group,
            resource: info.plural,
            subresource: subresource_name(request.subresource),
            namespace,
            name,
            fields,
            path: "",
        }
    }

    #[must_use]
    pub fn resource(
        user: &'a User,
        verb: &'a str,
        group: &'a str,
        resource: &'a str,
        name: &'a str,
    ) -> Self {
        Self {
            user,
            verb,
            group,
            resource,
            subresource: "",
            namespace: "",
            name,
            fields: "",
            path: "",
        }
    }

    /// Attributes of a non-resource request.
    #[must_use]
    pub fn path(user: &'a User, verb: &'a str, path: &'a str) -> Self {
        Self { path, ..Self::resource(user, verb, "", "", "") }
    }

    #[must_use]
    pub fn in_namespace(self, namespace: &'a str) -> Self {
        Self { namespace, ..self }
    }

    #[must_use]
    pub(crate) fn is_resource(&self) -> bool {
        self.path.is_empty()
    }

    #[must_use]
    pub(crate) fn is_read_only(&self) -> bool {
        READ_VERBS.contains(&self.verb)
    }

    /// The value that the field selector requires for `field`; empty if none.
    #[must_use]
    pub(crate) fn required_field(&self, field: &str) -> &'a str {
        required_value(self.fields, field)
    }

    /// The 403 response, worded as in `responsewriters/errors.go`.
    #[must_use]
    pub fn forbidden(&self, reason: &str) -> Box<Status> {
        let user = &self.user.name;
        let verb = self.verb;
        let slash = if self.subresource.is_empty() { "" } else { "/" };
        let mut message = if self.is_resource() {
            let resource = format!("{}{slash}{}", self.resource, self.subresource);
            let scope = match self.namespace {
                "" => "at the cluster scope".to_owned(),
                namespace => format!("in the namespace \"{namespace}\""),
            };
            format!(
                "User \"{user}\" cannot {verb} resource \"{resource}\" in API group \"{}\" {scope}",
                self.group
            )
        } else {
            format!("User \"{user}\" cannot {verb} path \"{}\"", self.path)
        };

        if !reason.is_empty() {
            message.push_str(": ");
            message.push_str(reason);
        }
        Box::new(Status::forbidden_resource(self.group, self.resource, self.name, &message))
    }
}

/// The value that a field selector in its string form requires of a field; empty when it requires
/// none.
fn required_value<'a>(selector: &'a str, field: &str) -> &'a str {
    // Both `field=value` and `field==value` require a value.
    let value = selector.split(',').find_map(|term| term.strip_prefix(field)?.strip_prefix('='));
    value.unwrap_or_default().trim_start_matches('=')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn forbidden_messages_name_the_scope() {
        let user = User::new("alice", &[]);
        let nodes = Attributes::resource(&user, "list", "", "nodes", "");
        insta::assert_snapshot!(nodes.forbidden(""), @r#"nodes is forbidden: User "alice" cannot list resource "nodes" in API group "" at the cluster scope"#);
        let log = Attributes {
            subresource: "log",
            ..Attributes::resource(&user, "get", "", "pods", "x").in_namespace("shop")
        };
        insta::assert_snapshot!(log.forbidden(""), @r#"pods "x" is forbidden: User "alice" cannot get resource "pods/log" in API group "" in the namespace "shop""#);
        let metrics = Attributes::path(&user, "get", "/metrics");
        insta::assert_snapshot!(metrics.forbidden(""), @r#"forbidden: User "alice" cannot get path "/metrics""#);
    }

    #[test]
    fn a_field_selector_may_require_a_value() {
        assert_eq!(required_value("metadata.name=web", "metadata.name"), "web");
        assert_eq!(required_value("a!=b,spec.nodeName==n", "spec.nodeName"), "n");
        assert_eq!(required_value("metadata.namespace=x", "metadata.name"), "");
    }
}
