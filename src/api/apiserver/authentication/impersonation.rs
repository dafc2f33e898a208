//! User impersonation (`--as`, `--as-group`).
//!
//! Source: `apiserver/pkg/endpoints/filters/impersonation/{constrained_impersonation,mode}.go`.
//! Since v1.36 there are constrained modes besides the verb `impersonate`: `impersonate:user-info`
//! and similar verbs, combined with `impersonate-on:…`, allow impersonation for certain requests
//! only. Every mode is tried; if none allows the request, the first error is returned.
//! **Not modelled:** `impersonate:associated-node`, and the wildcard checks for many groups at
//! once.

use std::sync::Arc;

use crate::authorization::Attributes;
use crate::request::User;
use crate::status::Status;

use super::service_account;

/// The API group of `userextras` and `uids`; in constrained modes, also of users and groups.
const GROUP: &str = "authentication.k8s.io";
const UNAUTHENTICATED: &str = "system:unauthenticated";

type Authorize<'a> = &'a dyn Fn(&Attributes<'_>) -> Result<(), Box<Status>>;

/// Returns the impersonated user; 403 if the requester may not impersonate `target`.
pub(crate) fn impersonate(
    target: &User,
    request_attrs: &Attributes<'_>,
    authorizer: Authorize<'_>,
) -> Result<Arc<User>, Box<Status>> {
    let mut first_error = None;
    // The empty mode is the plain verb `impersonate`.
    for mode in [constrained_mode(target), ""] {
        let attempt = ModeCheck { mode, target, request_attrs, authorizer };
        match attempt.check() {
            Ok(user) => return Ok(Arc::new(user)),
            Err(error) => first_error = first_error.or(Some(error)),
        }
    }
    Err(first_error.unwrap_or_else(|| request_attrs.forbidden("")))
}

/// Empty for a node or ServiceAccount with groups, a UID or extras, which no constrained mode
/// covers.
fn constrained_mode(target: &User) -> &'static str {
    let only_name = target.groups.is_empty() && target.uid.is_empty() && target.extra.is_empty();
    if target.name.starts_with("system:node:") {
        if only_name { "arbitrary-node" } else { "" }
    } else if service_account::split_user_name(&target.name).is_some() {
        if only_name { "serviceaccount" } else { "" }
    } else {
        "user-info"
    }
}

/// The authorisation checks of one mode; an empty `mode` is legacy impersonation.
struct ModeCheck<'a> {
    mode: &'a str,
    target: &'a User,
    request_attrs: &'a Attributes<'a>,
    authorizer: Authorize<'a>,
}

impl ModeCheck<'_> {
    fn check(&self) -> Result<User, Box<Status>> {
        // A constrained mode needs a right for this very request, besides that for the user.
        if !self.mode.is_empty() {
            let verb = format!("impersonate-on:{}:{}", self.mode, self.request_attrs.verb);
            (self.authorizer)(&Attributes { verb: &verb, ..*self.request_attrs })?;
        }

        let mut user = self.target.clone();
        self.authorize_name(&mut user)?;
        if !user.uid.is_empty() {
            self.authorize(GROUP, "uids", "", &user.uid)?;
        }

        let group = if self.mode.is_empty() { "" } else { GROUP };
        for one in &self.target.groups {
            if !self.mode.is_empty() && **one == *User::MASTERS {
                let attributes = Attributes::resource(
                    self.request_attrs.user,
                    "impersonate:user-info",
                    GROUP,
                    "groups",
                    one,
                );
                return Err(
                    attributes.forbidden("impersonating the system:masters group is not allowed")
                );
            }
            self.authorize(group, "groups", "", one)?;
        }

        for (key, values) in &self.target.extra {
            for value in values {
                self.authorize(GROUP, "userextras", key, value)?;
            }
        }

        add_authentication_group(&mut user);
        Ok(user)
    }

    fn authorize_name(&self, user: &mut User) -> Result<(), Box<Status>> {
        let group = if self.mode.is_empty() { "" } else { GROUP };
        if let Some((namespace, name)) = service_account::split_user_name(&self.target.name) {
            // Without `--as-group`, a ServiceAccount has the groups that its token would give it.
            if user.groups.is_empty() {
                user.groups = service_account::groups_of(namespace);
            }
            return self.authorize_in(group, "serviceaccounts", "", namespace, name);
        }

        // Only a constrained mode has a rule of its own for nodes.
        if !self.mode.is_empty()
            && let Some(node) = self.target.name.strip_prefix("system:node:")
        {
            user.groups = vec!["system:nodes".into()];
            return self.authorize(group, "nodes", "", node);
        }

        self.authorize(group, "users", "", &self.target.name)
    }

    fn authorize(
        &self,
        group: &str,
        resource: &str,
        subresource: &str,
        name: &str,
    ) -> Result<(), Box<Status>> {
        self.authorize_in(group, resource, subresource, "", name)
    }

    fn authorize_in(
        &self,
        group: &str,
        resource: &str,
        subresource: &str,
        namespace: &str,
        name: &str,
    ) -> Result<(), Box<Status>> {
        let colon = if self.mode.is_empty() { "" } else { ":" };
        let verb = format!("impersonate{colon}{}", self.mode);
        let attributes =
            Attributes::resource(self.request_attrs.user, &verb, group, resource, name);
        (self.authorizer)(&Attributes { subresource, namespace, ..attributes })
    }
}

/// Every user except `system:anonymous` counts as authenticated.
fn add_authentication_group(user: &mut User) {
    let group = if *user.name == *User::ANONYMOUS { UNAUTHENTICATED } else { User::AUTHENTICATED };
    if !user.is_in(group) && !user.is_in(UNAUTHENTICATED) {
        user.groups.push(group.into());
    }
}
