//! Reads `RUN --mount=type=secret,…`.
//!
//! Source: moby/buildkit, `frontend/dockerfile/dockerfile2llb/convert_secrets.go`.

use podlab_engine::go_parse;
use podlab_machine::fs::{Meta, path};

use super::Problem;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct SecretMount {
    pub(crate) id: String,
    /// The file. `None` if the secret is only a variable.
    pub(crate) target: Option<String>,
    pub(crate) variable: Option<String>,
    pub(crate) is_required: bool,
    pub(crate) meta: Meta,
}

impl SecretMount {
    pub(super) fn read(text: &str) -> Result<Self, Problem> {
        if !text.split(',').any(|field| field == "type=secret") {
            return Err(Problem::NotModelled("RUN --mount other than type=secret".to_owned()));
        }

        let mut mount = Self {
            id: String::new(),
            target: None,
            variable: None,
            is_required: false,
            meta: Meta::root(0o400),
        };
        for field in text.split(',') {
            mount.set(field).ok_or_else(|| {
                Problem::NotModelled(format!("{field} in RUN --mount=type=secret"))
            })?;
        }

        if mount.id.is_empty() {
            let missing = || Problem::Syntax("one of source, target required".to_owned());
            mount.id = path::base_name(mount.target.as_deref().ok_or_else(missing)?).to_owned();
        }
        if mount.variable.is_none() && mount.target.is_none() {
            mount.target = Some(format!("/run/secrets/{}", path::base_name(&mount.id)));
        }
        Ok(mount)
    }

    /// `None` for a field that podlab cannot read.
    fn set(&mut self, field: &str) -> Option<()> {
        match field.split_once('=') {
            None if field == "required" => self.is_required = true,
            Some(("type", _)) => {}
            Some(("id" | "source" | "src", id)) => self.id = id.to_owned(),
            Some(("target" | "dst" | "destination", file)) => self.target = Some(file.to_owned()),
            Some(("env", name)) => self.variable = Some(name.to_owned()),
            Some(("required", flag)) => self.is_required = go_parse::boolean(flag).ok()?,
            Some(("mode", mode)) => self.meta.mode = u16::from_str_radix(mode, 8).ok()?,
            Some(("uid", user)) => self.meta.owner = user.parse().ok()?,
            Some(("gid", group)) => self.meta.group = group.parse().ok()?,
            _ => return None,
        }
        Some(())
    }
}
