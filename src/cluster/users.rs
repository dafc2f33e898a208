//! The users of a cluster specification: their entries in the kubeconfig, and the bindings for
//! their roles.

use std::sync::Arc;

use podlab_engine::SortedSet;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use podlab_apiserver::User;
use podlab_apiserver::authorization::Mode;
use podlab_kubectl::kubeconfig::{ADMIN, AuthInfo, CLUSTER, Kubeconfig};
use podlab_model::Object;
use podlab_model::metav1::ObjectMeta;
use podlab_model::rbac::{ClusterRoleBinding, RoleBinding, RoleRef, Subject};

use crate::spec::{ClusterSpec, SpecError};

pub(crate) use podlab_host::kubeadm::setup::objects::CLUSTER_ADMINS;

/// A user with a client certificate, or else with a token or a password.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct UserSpec {
    /// The name of the user and of the context.
    pub name: String,
    /// The groups in the certificate.
    pub groups: Vec<String>,
    /// The namespace of the context and of the role; `default` when absent.
    pub namespace: Option<String>,
    /// What the user may do from the start; nothing when absent.
    pub role: Option<UserRole>,
    /// A bearer token, valid if it is in the server's `--token-auth-file`.
    pub token: Option<String>,
    /// A password for basic authentication, which the server ignores since v1.19.
    pub password: Option<String>,
}

/// The three roles in the security design of Kubernetes 1.0, as RBAC expresses them today.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub enum UserRole {
    /// `edit` in the namespace: workloads and Secrets.
    Developer,
    /// `admin` in the namespace: also its roles and bindings, but not its quota.
    ProjectAdmin,
    /// `cluster-admin`.
    Administrator,
}

impl UserSpec {
    fn namespace(&self) -> &str {
        self.namespace.as_deref().unwrap_or("default")
    }

    fn auth_info(&self) -> AuthInfo {
        let groups: Vec<&str> =
            self.groups.iter().map(String::as_str).chain([User::AUTHENTICATED]).collect();
        AuthInfo {
            certificate: (self.token.is_none() && self.password.is_none())
                .then(|| Arc::new(User::new(&self.name, &groups))),
            token: self.token.clone(),
            username: self.password.as_ref().map(|_| self.name.clone()),
            password: self.password.clone(),
            act_as: None,
        }
    }

    pub(crate) fn binding(&self) -> Option<Object> {
        let (role, namespace) = match self.role? {
            UserRole::Developer => ("edit", Some(self.namespace().to_owned())),
            UserRole::ProjectAdmin => ("admin", Some(self.namespace().to_owned())),
            UserRole::Administrator => ("cluster-admin", None),
        };

        let metadata = ObjectMeta {
            name: Some(format!("{}-{role}", self.name)),
            namespace,
            ..ObjectMeta::default()
        };
        let role_ref =
            RoleRef { kind: "ClusterRole".into(), name: role.into(), ..RoleRef::default() };
        let subjects = Some(vec![Subject {
            kind: "User".into(),
            name: self.name.clone(),
            ..Subject::default()
        }]);

        Some(match metadata.namespace {
            Some(_) => RoleBinding { metadata, role_ref, subjects }.into(),
            None => ClusterRoleBinding { metadata, role_ref, subjects }.into(),
        })
    }
}

impl ClusterSpec {
    /// The learner's kubeconfig at the start.
    #[must_use]
    pub fn kubeconfig(&self) -> Kubeconfig {
        // Only RBAC knows kubeadm's group. Without it, its users take `super-admin.conf`.
        let has_rbac = self.server_options().is_ok_and(|it| it.modes.contains(&Mode::Rbac));
        let group = if has_rbac { CLUSTER_ADMINS } else { User::MASTERS };

        let mut config = Kubeconfig::admin_in(group, "default");
        if self.profile.is_some() {
            config = config.with_context_named(crate::profile::CONTEXT);
        }
        for user in &self.users {
            config.add(&user.name, user.auth_info(), user.namespace());
        }
        config
    }

    pub(crate) fn check_users(&self) -> Result<(), SpecError> {
        let mut taken = SortedSet::from(["", ADMIN, CLUSTER]);
        let duplicate = self.users.iter().find(|user| !taken.insert(&user.name));
        duplicate.map_or(Ok(()), |user| Err(SpecError::User(user.name.clone())))
    }
}
