//! `helm version` and `helm env`.

use podlab_kubectl::Session;

use crate::Helm;
use crate::error::Result;
use crate::index::Home;
use crate::render::capabilities::{BUILD_INFO, GIT_COMMIT, HELM_VERSION, build_info};
use crate::render::render_text;

pub(super) fn version(helm: &Helm<'_>, session: &mut Session<'_>) -> Result<()> {
    if let Some(template) = helm.flags.template.get() {
        session.out(&render_text("_", template, build_info(), helm.started, helm.seed)?);
    } else if helm.flags.short {
        session.line(&format!("{HELM_VERSION}+g{}", &GIT_COMMIT[..7]));
    } else {
        let fields = BUILD_INFO.map(|(name, _, value)| format!("{name}:{value:?}"));
        session.line(&format!("version.BuildInfo{{{}}}", fields.join(", ")));
    }
    Ok(())
}

pub(super) fn variables(helm: &Helm<'_>, session: &mut Session<'_>) -> Result<()> {
    let flags = helm.flags;
    let variables = [
        ("BIN", "helm".to_owned()),
        ("BURST_LIMIT", "100".to_owned()),
        ("CACHE_HOME", helm.home(Home::Cache)),
        ("CONFIG_HOME", helm.home(Home::Config)),
        ("CONTENT_CACHE", helm.home(Home::Cache) + "/content"),
        ("DATA_HOME", helm.home(Home::Data)),
        ("DEBUG", flags.debug.to_string()),
        ("KUBEAPISERVER", flags.kube_apiserver.or_empty().to_owned()),
        ("KUBEASGROUPS", flags.kube_as_group.all().join(",")),
        ("KUBEASUSER", flags.kube_as_user.or_empty().to_owned()),
        ("KUBECAFILE", flags.kube_ca_file.or_empty().to_owned()),
        ("KUBECONTEXT", flags.kube_context.or_empty().to_owned()),
        ("KUBEINSECURE_SKIP_TLS_VERIFY", flags.kube_insecure_skip_tls_verify.to_string()),
        ("KUBETLS_SERVER_NAME", flags.kube_tls_server_name.or_empty().to_owned()),
        ("KUBETOKEN", flags.kube_token.or_empty().to_owned()),
        ("MAX_HISTORY", helm.files.variable("HELM_MAX_HISTORY").unwrap_or_else(|| "10".to_owned())),
        ("NAMESPACE", session.namespace().to_string()),
        ("PLUGINS", helm.home(Home::Data) + "/plugins"),
        ("QPS", "0.00".to_owned()),
        ("REGISTRY_CONFIG", helm.home(Home::Config) + "/registry/config.json"),
        ("REPOSITORY_CACHE", helm.cache_folder()),
        ("REPOSITORY_CONFIG", helm.repositories_file()),
    ];

    match flags.operands.first() {
        Some(wanted) => {
            let found =
                variables.iter().find(|(name, _)| wanted.strip_prefix("HELM_") == Some(name));
            session.line(found.map_or("", |(_, value)| value));
        }
        None => variables
            .iter()
            .for_each(|(name, value)| session.line(&format!("HELM_{name}=\"{value}\""))),
    }
    Ok(())
}
