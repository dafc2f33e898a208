//! Chooses the command of a run by its words, and has the small commands.

use serde_json::{Value, json};

use podlab_model::suggest::levenshtein;
use podlab_model::version::Version;

use super::arguments::{self, Arguments, Format};
use super::configuration::{to_json, to_yaml};
use super::fields::{self, INIT};
use super::workflow::{Action, Attempt, Failure, Step, Workflow};
use super::{
    certs, documents, init, join, kubelet_config, plan, preflight, reset, shared_keys, token,
    upgrade,
};
use crate::run::ROUND_TIME;

struct Command {
    words: &'static str,
    /// What may follow the words, as help shows it.
    operands: &'static str,
    /// All that the real one has, besides the global ones.
    flags: &'static str,
    action: Action,
}

const PULL_FLAGS: &str =
    "config cri-socket feature-gates image-repository kubeconfig kubernetes-version";
const LIST_FLAGS: &str = "allow-missing-template-keys config feature-gates image-repository \
    kubeconfig kubernetes-version output show-managed-fields";

const COMMANDS: [Command; 21] = [
    Command { words: "init", operands: "", flags: init::FLAGS, action: init::start },
    Command { words: "join", operands: "[HOST:PORT]", flags: join::FLAGS, action: join::start },
    Command { words: "reset", operands: "", flags: reset::FLAGS, action: reset::start },
    Command {
        words: "token create",
        operands: "[TOKEN]",
        flags: token::CREATE_FLAGS,
        action: token::create,
    },
    Command {
        words: "token delete",
        operands: "TOKEN...",
        flags: "dry-run kubeconfig",
        action: token::delete,
    },
    Command {
        words: "token generate",
        operands: "",
        flags: "dry-run kubeconfig",
        action: token::generate,
    },
    Command {
        words: "token list",
        operands: "",
        flags: "allow-missing-template-keys dry-run kubeconfig output show-managed-fields",
        action: token::list,
    },
    Command {
        words: "upgrade apply",
        operands: "VERSION",
        flags: upgrade::APPLY_FLAGS,
        action: upgrade::apply,
    },
    Command {
        words: "upgrade node phase kubelet-config",
        operands: "",
        flags: "config dry-run kubeconfig patches",
        action: upgrade::only_kubelet,
    },
    Command {
        words: "upgrade node",
        operands: "",
        flags: upgrade::NODE_FLAGS,
        action: upgrade::node,
    },
    Command {
        words: "upgrade plan",
        operands: "[VERSION]",
        flags: plan::FLAGS,
        action: plan::start,
    },
    Command {
        words: "certs certificate-key",
        operands: "",
        flags: "",
        action: shared_keys::print_new_key,
    },
    Command {
        words: "certs check-expiration",
        operands: "",
        flags: "allow-missing-template-keys cert-dir config kubeconfig output show-managed-fields",
        action: certs::check_expiration,
    },
    Command {
        words: "certs renew",
        operands: "all|NAME",
        flags: "cert-dir config kubeconfig",
        action: certs::renew,
    },
    Command { words: "config images list", operands: "", flags: LIST_FLAGS, action: list_images },
    Command { words: "config images pull", operands: "", flags: PULL_FLAGS, action: pull_images },
    Command {
        words: "config print init-defaults",
        operands: "",
        flags: "component-configs kubeconfig",
        action: print_init_defaults,
    },
    Command {
        words: "config print join-defaults",
        operands: "",
        flags: "kubeconfig",
        action: print_join_defaults,
    },
    Command {
        words: "config validate",
        operands: "",
        flags: "allow-deprecated-api allow-experimental-api config kubeconfig",
        action: documents::validate,
    },
    Command {
        words: "kubeconfig user",
        operands: "",
        flags: "client-name config org token validity-period",
        action: certs::print_kubeconfig,
    },
    Command { words: "version", operands: "", flags: "output", action: print_version },
];

/// The first step of every run.
pub(super) fn start(workflow: &mut Workflow<'_>) -> Attempt {
    workflow.run.arguments = Arguments::parse(&workflow.run.launch.args)?;
    let words = workflow.run.arguments.words.clone();
    let begins_with = |start: &str| {
        start.split(' ').eq(words.iter().map(String::as_str).take(start.split(' ').count()))
    };

    if begins_with("init phase") {
        return init::start_phase(workflow, &words[2..]);
    }

    let Some(command) = COMMANDS.iter().find(|command| begins_with(command.words)) else {
        let names = COMMANDS.map(|command| command.words.to_owned());
        return workflow.refuse_incomplete("kubeadm", &words, &names);
    };
    if workflow.run.arguments.flags.help {
        workflow.print_help(&format!("{} {}", command.words, command.operands), command.flags);
        return Ok(());
    }

    workflow.run.arguments.check(command.flags)?;
    // A command that makes no request takes as long as any other tool.
    if !workflow.run.launch.is_setup() {
        workflow.then(Step::Pause(ROUND_TIME));
    }
    match &words[command.words.split(' ').count()..] {
        // `reset` takes any words, and ignores them.
        [extra, ..] if command.operands.is_empty() && command.words != "reset" => {
            Err(format!("unknown command {extra:?} for \"kubeadm {}\"", command.words).into())
        }
        _ => (command.action)(workflow),
    }
}

impl Workflow<'_> {
    pub(super) fn print_help(&mut self, usage: &str, flags: &str) {
        self.say(&format!(
            "Usage:\n  kubeadm {} [flags]\n\nFlags that podlab has:",
            usage.trim_end()
        ));
        for flag in arguments::modelled(flags) {
            self.say(&format!("      {flag}"));
        }
    }

    /// For `words` that are none of the commands below `parent`. Each of `names` has its words
    /// separated by blanks.
    pub(super) fn refuse_incomplete(
        &mut self,
        parent: &str,
        words: &[String],
        names: &[String],
    ) -> Attempt {
        let mut known = String::new();
        for word in words {
            let longer = format!("{known}{word} ");
            if !names.iter().any(|name| format!("{name} ").starts_with(&longer)) {
                let place = format!("{parent} {known}");
                let near =
                    if place == "kubeadm " { suggestion(word, names) } else { String::new() };
                return Err(
                    format!("unknown command {word:?} for {:?}{near}", place.trim_end()).into()
                );
            }
            known = longer;
        }

        self.say(&format!("Usage:\n  {parent} {known}[command]\n\nAvailable Commands:"));
        for rest in names.iter().filter_map(|name| name.strip_prefix(&known)) {
            self.say(&format!("  {rest}"));
        }
        let arguments = &self.run.arguments;
        if arguments.flags.help || arguments.words.is_empty() || arguments.words == ["kubeconfig"] {
            return Ok(());
        }
        Err("\nerror: subcommand is required".to_owned().into())
    }
}

/// Source: cobra's `SuggestionsFor`, which is asked only about the first word.
fn suggestion(typed: &str, names: &[String]) -> String {
    let typed = typed.to_lowercase();
    let mut near: Vec<&str> = names.iter().filter_map(|name| name.split(' ').next()).collect();
    near.dedup();
    near.retain(|name| name.starts_with(&typed) || levenshtein(&typed, name) <= 2);
    if near.is_empty() {
        return String::new();
    }
    format!("\n\nDid you mean this?\n\t{}\n", near.join("\n\t"))
}

/// Source: `RunVersion` in `cmd/version.go`. The fields about the build are left out.
fn print_version(workflow: &mut Workflow<'_>) -> Attempt {
    let version = workflow.package_version("kubeadm");
    let minor = version.minor.to_string();
    let document =
        json!({"clientVersion": {"major": "1", "minor": minor, "gitVersion": version.to_string()}});

    let text = match workflow.run.arguments.flags.output.or_empty() {
        "" => format!(
            "kubeadm version: &version.Info{{Major:\"1\", Minor:\"{minor}\", GitVersion:\"{version}\"}}"
        ),
        "short" => version.to_string(),
        "json" => format!("{document:#}"),
        "yaml" => to_yaml(&document),
        other => return Err(format!("invalid output format: {other}").into()),
    };
    workflow.say(&text);
    Ok(())
}

fn list_images(workflow: &mut Workflow<'_>) -> Attempt {
    let configured = workflow.configure(INIT);
    configured.map_err(|failure| failure.behind("could not convert cfg to an internal cfg"))?;
    let images = preflight::images(&workflow.run.configuration);
    let document =
        json!({"kind": "Images", "apiVersion": fields::OUTPUT_VERSION, "images": images});

    let text = match workflow.run.arguments.output_format()? {
        Format::Text => images.join("\n") + "\n",
        Format::Json => to_json(&document),
        Format::Yaml => to_yaml(&document),
    };
    workflow.print(&text);
    Ok(())
}

fn pull_images(workflow: &mut Workflow<'_>) -> Attempt {
    workflow.configure(INIT)?;
    workflow.check_runtime()?;
    for image in preflight::images(&workflow.run.configuration) {
        workflow.pull(&image).map_err(|why| format!("failed to pull image {image:?}: {why}"))?;
        workflow.say(&format!("[config/images] Pulled {image}"));
    }
    Ok(())
}

fn print_init_defaults(workflow: &mut Workflow<'_>) -> Attempt {
    let version = Version { patch: 0, ..workflow.package_version("kubeadm") };
    let mut cluster = fields::cluster_defaults(version, &workflow.blueprint().dns_domain);
    cluster["kubernetesVersion"] = version.number().into();
    let mut documents = vec![to_yaml(&fields::init_sample()), to_yaml(&cluster)];

    for kind in workflow.run.arguments.flags.component_configs.split() {
        if kind == fields::PROXY {
            return Err(Failure::NotModelled(format!("the defaults of {kind} are not modelled")));
        }
        if kind != "KubeletConfiguration" {
            let text = "--component-configs needs to contain some of [KubeProxyConfiguration \
                KubeletConfiguration]";
            return Err(text.to_owned().into());
        }
        documents.push(to_yaml(&kubelet_config::of_cluster(workflow.node(), &Value::Null)));
    }
    workflow.print(&documents.join("---\n"));
    Ok(())
}

fn print_join_defaults(workflow: &mut Workflow<'_>) -> Attempt {
    let text = to_yaml(&fields::join_sample(workflow.node().name));
    workflow.print(&text);
    Ok(())
}
