//! `kubectl config set-credentials`. It writes plugins and providers too, although podlab runs none.

use serde_json::{Map, Value, json};

use super::{save, set_file};
use crate::commands::config_table::help_of;
use crate::failure::Failure;
use crate::flags::{Args, List, Text, flags};
use crate::kubeconfig::document::{Entry, Section};
use crate::kubeconfig::loading::{Files, Paths};
use crate::session::Session;

flags! {
    pub(crate) struct SetCredentialsFlags {
        args: Args,
        client_certificate: Text,
        client_key: Text,
        embed_certs: bool,
        token: Text,
        username: Text,
        password: Text,
        auth_provider: Text,
        auth_provider_arg: List,
        exec_command: Text,
        exec_api_version: Text,
        exec_arg: List,
        exec_env: List,
        exec_interactive_mode: Text,
        exec_provide_cluster_info: Option<bool>,
    }
}

/// The values of a flag that takes `KEY=VALUE`, and `KEY-` to remove one.
struct Pairs<'f> {
    added: Vec<(&'f str, &'f str)>,
    removed: Vec<&'f str>,
}

impl<'f> Pairs<'f> {
    /// Source: `ParsePairs` in `kubectl/pkg/cmd/util/helpers.go`.
    fn parse(flag: &str, values: &[&'f str]) -> Result<Self, String> {
        let mut pairs = Self { added: Vec::new(), removed: Vec::new() };
        let mut invalid = Vec::new();
        for value in values {
            match (value.split_once('='), value.strip_suffix('-')) {
                (Some(pair), _) if !pair.0.is_empty() => pairs.added.push(pair),
                (_, Some(key)) if !key.is_empty() => pairs.removed.push(key),
                _ => invalid.push(*value),
            }
        }

        if invalid.is_empty() {
            Ok(pairs)
        } else {
            Err(format!("invalid {flag} format: {}", invalid.join(", ")))
        }
    }
}

struct Request<'f> {
    name: &'f str,
    provider_settings: Pairs<'f>,
    exec_variables: Pairs<'f>,
}

impl SetCredentialsFlags {
    fn request(&self) -> Result<Request<'_>, String> {
        let [name] = &self.args[..] else {
            return Err(format!("unexpected args: [{}]", self.args.join(" ")));
        };
        let variables: Vec<&str> = self.exec_env.all().iter().map(String::as_str).collect();
        Ok(Request {
            name,
            provider_settings: Pairs::parse("auth-provider-arg", &self.auth_provider_arg.split())?,
            exec_variables: Pairs::parse("exec-env", &variables)?,
        })
    }

    fn sets_token(&self) -> bool {
        self.token.non_empty().is_some()
    }

    fn sets_password(&self) -> bool {
        self.username.non_empty().or(self.password.non_empty()).is_some()
    }

    fn check(&self, name: &str) -> Result<(), &'static str> {
        let file = self.client_certificate.non_empty().or(self.client_key.non_empty());
        let mode = self.exec_interactive_mode.get();
        if name.is_empty() {
            Err("you must specify a non-empty user name")
        } else if self.sets_token() && self.sets_password() {
            Err("you cannot specify more than one authentication method at the same time: \
                 --token, --username/--password")
        } else if self.embed_certs && file.is_none() {
            Err("you must specify a --client-certificate or --client-key to embed")
        } else if !matches!(mode, None | Some("IfAvailable" | "Never" | "Always")) {
            Err("invalid interactive mode type, can be only IfAvailable, Never, Always")
        } else {
            Ok(())
        }
    }
}

pub(crate) fn set_credentials(
    session: &mut Session<'_>,
    files: &Files,
    flags: &SetCredentialsFlags,
) -> Result<(), Failure> {
    let request = flags.request().map_err(|error| {
        session.out(&help_of("set-credentials"));
        Failure::client(error)
    })?;
    flags.check(request.name).map_err(Failure::client)?;

    let mut new = files.merged.clone();
    let user = new.entry(Section::Users, request.name);
    for (key, flag) in
        [("client-certificate", &flags.client_certificate), ("client-key", &flags.client_key)]
    {
        if let Some(path) = flag.get() {
            set_file(user, key, path, flags.embed_certs, files)?;
        }
    }

    // A token replaces a password, and the other way round.
    for (key, flag, is_replaced) in [
        ("token", &flags.token, flags.sets_password()),
        ("username", &flags.username, flags.sets_token()),
        ("password", &flags.password, flags.sets_token()),
    ] {
        if is_replaced || flag.is_given() {
            user.set(key, flag.or_empty());
        }
    }

    set_provider(user, flags.auth_provider.get(), &request.provider_settings);
    set_exec(user, flags, &request.exec_variables);
    save(session, files, &new, Paths::Relative, &format!("User {:?} set.", request.name))
}

fn set_provider(user: &mut Entry, name: Option<&str>, settings: &Pairs<'_>) {
    if let Some(name) = name
        && user.fields.get("auth-provider").is_none_or(|provider| provider["name"] != name)
    {
        user.fields.insert("auth-provider".to_owned(), json!({"name": name}));
    }
    let Some(provider) = user.fields.get_mut("auth-provider") else { return };

    let mut config = provider["config"].as_object().cloned().unwrap_or_default();
    for key in &settings.removed {
        config.remove(*key);
    }
    for (key, value) in &settings.added {
        config.insert((*key).to_owned(), (*value).into());
    }
    provider["config"] = config.into();
}

fn set_exec(user: &mut Entry, flags: &SetCredentialsFlags, variables: &Pairs<'_>) {
    if let Some(command) = flags.exec_command.get() {
        let exec = user.fields.entry("exec").or_insert_with(|| Map::new().into());
        exec["command"] = command.into();
        exec["args"] = Value::Null;
    }
    let Some(exec) = user.fields.get_mut("exec") else { return };

    if let Some(version) = flags.exec_api_version.get() {
        exec["apiVersion"] = version.into();
    }
    if !flags.exec_arg.split().is_empty() {
        exec["args"] = flags.exec_arg.split().into();
    }
    if let Some(mode) = flags.exec_interactive_mode.get() {
        exec["interactiveMode"] = mode.into();
    }
    if let Some(provides) = flags.exec_provide_cluster_info {
        exec["provideClusterInfo"] = provides.into();
    }
    if !flags.exec_env.is_given() {
        return;
    }

    let mut env = exec["env"].as_array().cloned().unwrap_or_default();
    env.retain(|variable| variables.removed.iter().all(|name| variable["name"] != *name));
    for (name, value) in &variables.added {
        match env.iter_mut().find(|variable| variable["name"] == *name) {
            Some(variable) => variable["value"] = (*value).into(),
            None => env.push(json!({"name": name, "value": value})),
        }
    }
    exec["env"] = env.into();
}
