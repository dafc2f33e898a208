//! `kubectl config` for a kubeconfig that is only a value, with a single cluster.
//!
//! Commands that do not run on a machine have such a one. Saved attempts consist of them, so what
//! succeeds and fails here must stay as it is.

use serde_json::{Value, json};

use podlab_model::{json_text, yaml};
use podlab_printers::tabwriter::TableWriter;

use crate::failure::Failure;
use crate::flags::{Args, FlagSet, Flags, Text, flags};
use crate::kubeconfig::{AuthInfo, CLUSTER, Context, Kubeconfig};
use crate::session::Session;

flags! {
    struct ViewFlags {
        minify: bool,
        flatten: bool,
        raw: bool,
        output: Text as 'o',
    }
}

flags! {
    struct GetContextsFlags {
        args: Args,
        output: Text as 'o',
        no_headers: bool,
    }
}

flags! {
    struct SetContextFlags {
        args: Args,
        current: bool,
        cluster: Text,
        user: Text,
        namespace: Text,
    }
}

flags! {
    struct SetCredentialsFlags {
        args: Args,
        token: Text,
        username: Text,
        password: Text,
    }
}

/// The flags that need a file, or that only a file has a place for.
const REFUSED_FLAGS: &str = "merge set-raw-bytes client-certificate client-key embed-certs \
    auth-provider auth-provider-arg exec-command exec-api-version exec-arg exec-env \
    exec-interactive-mode exec-provide-cluster-info template allow-missing-template-keys";

/// Runs the command with this path.
pub(crate) fn run(path: &str, session: &mut Session<'_>, flags: &Flags) -> Result<(), Failure> {
    let is_given = |name: &&str| flags.given.iter().any(|given| given.name.is(name));
    if let Some(name) = REFUSED_FLAGS.split(' ').find(is_given) {
        return Err(Failure::not_modelled(&format!("--{name}")));
    }

    let args = Args::from_parsed(flags);
    match path.trim_start_matches("config ") {
        "view" => view(session, &ViewFlags::from_parsed(flags))?,
        "current-context" => session.line(&session.defaults().kubeconfig.current),
        "get-clusters" => session.out(&format!("NAME\n{CLUSTER}\n")),
        "get-contexts" => get_contexts(session, &GetContextsFlags::from_parsed(flags))?,
        "get-users" => get_users(session),
        "set-context" => set_context(session, &SetContextFlags::from_parsed(flags))?,
        "set-credentials" => set_credentials(session, &SetCredentialsFlags::from_parsed(flags))?,
        "use-context" => use_context(session, &args)?,
        "set" => set(session, &args)?,
        "unset" => unset(session, &args)?,
        _ => return Err(Failure::not_modelled(&format!("kubectl {path} without a file"))),
    }
    Ok(())
}

fn view(session: &mut Session<'_>, flags: &ViewFlags) -> Result<(), Failure> {
    let config = &session.defaults().kubeconfig;
    let server = &*session.defaults().server;
    let shows_all = !flags.minify;
    // A flattened kubeconfig is meant to be used, so nothing in it is redacted.
    let shows_secrets = flags.raw || flags.flatten;

    let contexts = config.contexts.iter().filter(|(name, _)| shows_all || **name == config.current);
    let contexts = contexts.map(|(name, context)| context_value(name, context));
    let users =
        config.users.iter().filter(|(name, _)| shows_all || **name == config.current().user);
    let users =
        users.map(|(name, user)| json!({"name": name, "user": user_value(user, shows_secrets)}));

    let value = json!({
        "apiVersion": "v1", "kind": "Config", "current-context": config.current,
        "clusters": [{
            "name": CLUSTER,
            "cluster": {"certificate-authority-data": "DATA+OMITTED", "server": server},
        }],
        "contexts": contexts.collect::<Value>(), "users": users.collect::<Value>(),
    });

    match flags.output.get().unwrap_or("yaml") {
        "yaml" => session.out(&yaml::write(&value)),
        "json" => session.out(&json_text::pretty(&value)),
        other => match other.strip_prefix("jsonpath=") {
            Some(text) => {
                let template = podlab_model::jsonpath::Template::parse(text);
                let printed = template.and_then(|template| template.print(&value));
                session.out(&printed.map_err(Failure::from_error)?);
            }
            None => return Err(Failure::not_modelled(&format!("config view -o {other}"))),
        },
    }
    Ok(())
}

fn context_value(name: &str, context: &Context) -> Value {
    json!({
        "name": name,
        "context": {"cluster": CLUSTER, "namespace": context.namespace, "user": context.user},
    })
}

fn user_value(user: &AuthInfo, is_raw: bool) -> Value {
    let secret = |text| if is_raw { text } else { "REDACTED" };
    let certificate = user.certificate.as_ref().map(|_| "DATA+OMITTED");
    let fields = [
        ("as", user.act_as.as_deref()),
        ("client-certificate-data", certificate),
        ("client-key-data", certificate),
        ("password", user.password.as_deref().map(secret)),
        ("token", user.token.as_deref().map(secret)),
        ("username", user.username.as_deref()),
    ];
    fields.into_iter().filter_map(|(name, value)| Some((name, value?))).collect()
}

fn get_contexts(session: &mut Session<'_>, flags: &GetContextsFlags) -> Result<(), Failure> {
    let config = &session.defaults().kubeconfig;
    if let Some(other) = flags.args.iter().find(|name| !config.contexts.contains_key(*name)) {
        return Err(Failure::client(format!("context {other} not found")));
    }

    let shown = config
        .contexts
        .iter()
        .filter(|(name, _)| flags.args.is_empty() || flags.args.contains(name));
    if flags.output.get() == Some("name") {
        for (name, _) in shown {
            session.line(name);
        }
        return Ok(());
    }

    let header =
        (!flags.no_headers).then_some(["CURRENT", "NAME", "CLUSTER", "AUTHINFO", "NAMESPACE"]);
    let rows = shown.map(|(name, context)| {
        let mark = if *name == config.current { "*" } else { "" };
        [mark, name, CLUSTER, &context.user, &context.namespace]
    });
    let rows: Vec<_> =
        header.into_iter().chain(rows).map(|row| row.map(str::to_owned).to_vec()).collect();
    session.out(&TableWriter::new().rows(&rows));
    Ok(())
}

fn get_users(session: &mut Session<'_>) {
    session.line("NAME");
    for name in session.defaults().kubeconfig.users.keys() {
        session.line(name);
    }
}

fn set_context(session: &mut Session<'_>, flags: &SetContextFlags) -> Result<(), Failure> {
    if let Some(other) = flags.cluster.get().filter(|cluster| *cluster != CLUSTER) {
        return Err(Failure::client(format!("cluster {other:?} does not exist")));
    }

    update(session, |config| {
        let name = match (&flags.args[..], flags.current) {
            ([], true) => config.current.clone(),
            ([name], false) => name.clone(),
            ([_], true) => {
                return Err(Failure::client(
                    "you cannot specify both a context name and --current",
                ));
            }
            _ => return Err(unexpected_args("set-context", &flags.args)),
        };

        let message = format!(
            "Context {name:?} {}.",
            if config.contexts.contains_key(&name) { "modified" } else { "created" }
        );

        let context = config
            .contexts
            .entry(name)
            .or_insert_with(|| Context { user: String::new(), namespace: "default".into() });
        if let Some(namespace) = flags.namespace.get() {
            context.namespace = namespace.into();
        }
        if let Some(user) = flags.user.get() {
            context.user = user.into();
        }
        Ok(message)
    })
}

fn use_context(session: &mut Session<'_>, args: &Args) -> Result<(), Failure> {
    let [name] = &args[..] else { return Err(unexpected_args("use-context", args)) };
    update(session, |config| {
        if !config.contexts.contains_key(name) {
            return Err(Failure::client(format!("no context exists with the name: {name:?}")));
        }
        config.current.clone_from(name);
        Ok(format!("Switched to context {name:?}."))
    })
}

/// A token replaces a password, and the other way round.
fn set_credentials(session: &mut Session<'_>, flags: &SetCredentialsFlags) -> Result<(), Failure> {
    let [name] = &flags.args[..] else {
        return Err(unexpected_args("set-credentials", &flags.args));
    };
    let [token, username, password] =
        [&flags.token, &flags.username, &flags.password].map(|flag| flag.get().map(str::to_owned));

    update(session, |config| {
        let user = config.users.entry(name.clone()).or_default();
        match (token.is_some(), username.is_some() || password.is_some()) {
            (true, true) => {
                let text = "you cannot specify more than one authentication method at the same \
                    time: --token, --username/--password";
                return Err(Failure::client(text));
            }
            (true, false) => {
                user.token = token;
                user.username = None;
                user.password = None;
            }
            (false, true) => {
                user.token = None;
                // A user name or password that is not given keeps its value.
                user.username = username.or(user.username.take());
                user.password = password.or(user.password.take());
            }
            (false, false) => {}
        }
        Ok(format!("User {name:?} set."))
    })
}

fn set(session: &mut Session<'_>, args: &Args) -> Result<(), Failure> {
    let [path, value] = &args[..] else { return Err(unexpected_args("set", args)) };
    update(session, |config| {
        // An empty value unsets the property.
        *property(config, path)? = Some(value.clone()).filter(|value| !value.is_empty());
        Ok(format!("Property {path:?} set."))
    })
}

fn unset(session: &mut Session<'_>, args: &Args) -> Result<(), Failure> {
    let [path] = &args[..] else { return Err(unexpected_args("unset", args)) };
    update(session, |config| {
        *property(config, path)? = None;
        Ok(format!("Property {path:?} unset."))
    })
}

/// The field at a path such as `users.NAME.token`. The user is created if it is missing.
fn property<'c>(config: &'c mut Kubeconfig, path: &str) -> Result<&'c mut Option<String>, Failure> {
    let other = || Failure::not_modelled(&format!("the property {path:?}"));
    // A user name may contain dots, so the field is split off from the right.
    let (name, field) =
        path.strip_prefix("users.").and_then(|rest| rest.rsplit_once('.')).ok_or_else(other)?;
    let user = config.users.entry(name.into()).or_default();
    match field {
        "act-as" => Ok(&mut user.act_as),
        "token" => Ok(&mut user.token),
        "username" => Ok(&mut user.username),
        "password" => Ok(&mut user.password),
        _ => Err(other()),
    }
}

/// Saves the kubeconfig if `change` succeeds, and prints its message.
fn update(
    session: &mut Session<'_>,
    change: impl FnOnce(&mut Kubeconfig) -> Result<String, Failure>,
) -> Result<(), Failure> {
    let mut config = Kubeconfig::clone(&session.defaults().kubeconfig);
    let message = change(&mut config)?;
    session.save_kubeconfig(config);
    session.line(&message);
    Ok(())
}

fn unexpected_args(command: &str, args: &[String]) -> Failure {
    Failure::usage(&format!("config {command}"), &format!("Unexpected args: [{}]", args.join(" ")))
}
