//! The profiles of `kubectl debug`, which decide what a debug container may do.
//!
//! Source: `kubectl/pkg/cmd/debug/profiles.go`.

use serde_json::{Value, json};

use crate::failure::Failure;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Profile {
    General,
    Baseline,
    Restricted,
    Netadmin,
    Sysadmin,
}

impl Profile {
    pub(super) fn parse(name: Option<&str>) -> Result<Self, Failure> {
        match name.unwrap_or("general") {
            "general" => Ok(Self::General),
            "baseline" => Ok(Self::Baseline),
            "restricted" => Ok(Self::Restricted),
            "netadmin" => Ok(Self::Netadmin),
            "sysadmin" => Ok(Self::Sysadmin),
            "legacy" => Err(Failure::not_modelled("the profile legacy of kubectl debug")),
            other => Err(Failure::client(format!("unknown profile: {other}"))),
        }
    }

    /// Changes the security context of a container, which may have one already.
    pub(super) fn apply_to_container(self, container: &mut Value) {
        let context = &mut container["securityContext"];
        match self {
            Self::General => add_capabilities(context, &["SYS_PTRACE"]),
            Self::Baseline => *context = Value::Null,
            Self::Restricted => {
                *context = json!({
                    "runAsNonRoot": true,
                    "allowPrivilegeEscalation": false,
                    "capabilities": {"drop": ["ALL"]},
                    "seccompProfile": {"type": "RuntimeDefault"},
                });
            }
            Self::Netadmin => add_capabilities(context, &["NET_ADMIN", "NET_RAW"]),
            Self::Sysadmin => context["privileged"] = true.into(),
        }

        if let Some(fields) = container.as_object_mut() {
            fields.retain(|_, value| !value.is_null());
        }
    }

    /// Opens the node to the only container of a Pod, as far as the profile allows.
    pub(super) fn apply_to_node_pod(self, spec: &mut Value) {
        if self != Self::General {
            self.apply_to_container(&mut spec["containers"][0]);
        }
        if matches!(self, Self::General | Self::Netadmin | Self::Sysadmin) {
            for namespace in ["hostIPC", "hostNetwork", "hostPID"] {
                spec[namespace] = true.into();
            }
        }
        if matches!(self, Self::General | Self::Sysadmin) {
            spec["volumes"] = json!([{"name": "host-root", "hostPath": {"path": "/"}}]);
            spec["containers"][0]["volumeMounts"] =
                json!([{"name": "host-root", "mountPath": "/host"}]);
        }
    }

    /// Whether the profile grants something that only root can use.
    pub(super) fn needs_root(self) -> bool {
        !matches!(self, Self::Baseline | Self::Restricted)
    }
}

fn add_capabilities(context: &mut Value, names: &[&str]) {
    let added = &mut context["capabilities"]["add"];
    let old = added.as_array().into_iter().flatten().cloned();
    let all: Vec<Value> = old.chain(names.iter().map(|name| Value::from(*name))).collect();
    *added = all.into();
}
