//! `kubectl cluster-info dump`: the nodes, and the workloads and logs of some namespaces.
//!
//! Source: `kubectl/pkg/cmd/clusterinfo/clusterinfo_dump.go`.

use serde_json::{Value, json};

use podlab_apiserver::{Body, List as ObjectList, LogOptions, Payload, Subresource, Verb};
use podlab_engine::SimDuration;
use podlab_model::{Kind, Meta, Object, Pod, yaml};

use super::target_pods;
use crate::failure::Failure;
use crate::flags::{List, Text, flags};
use crate::output;
use crate::session::Session;
use crate::system::SystemCall;

/// The kinds of each namespace but Pods, with the names of their files.
const KINDS: [(Kind, &str); 6] = [
    (Kind::Event, "events"),
    (Kind::ReplicationController, "replication-controllers"),
    (Kind::Service, "services"),
    (Kind::DaemonSet, "daemonsets"),
    (Kind::Deployment, "deployments"),
    (Kind::ReplicaSet, "replicasets"),
];

flags! {
    pub(crate) struct DumpFlags {
        all_namespaces: bool as 'A',
        namespaces: List,
        output: Text as 'o',
        output_directory: Text,
        show_managed_fields: bool,
        pod_running_timeout: Option<SimDuration>,
    }
}

#[derive(Clone, Copy)]
enum Format {
    Json,
    Yaml,
}

struct Dump<'f> {
    format: Format,
    /// `None` for standard output.
    folder: Option<&'f str>,
}

pub(crate) fn run(session: &mut Session<'_>, flags: &DumpFlags) -> Result<(), Failure> {
    let format = match flags.output.get() {
        None | Some("json") => Format::Json,
        Some("yaml") => Format::Yaml,
        Some(other) => return Err(Failure::not_modelled(&format!("cluster-info dump -o {other}"))),
    };
    // The timeout is for finding the Pod of a workload, and the dump names each Pod.
    target_pods::running_timeout(flags.pod_running_timeout, SimDuration::ZERO)?;
    if flags.show_managed_fields {
        session.show_managed_fields();
    }

    let folder = flags.output_directory.non_empty().filter(|folder| *folder != "-");
    let dump = Dump { format, folder };

    session.once(|session| dump.objects(session, Kind::Node, "", "nodes").map(drop))?;
    let namespaces = session.once(|session| namespaces(session, flags))?;
    session.try_each(&namespaces, |session, namespace| dump.namespace(session, namespace))?;

    if let Some(folder) = folder {
        session.line(&format!("Cluster info dumped to {folder}"));
    }
    Ok(())
}

fn namespaces(session: &mut Session<'_>, flags: &DumpFlags) -> Result<Vec<String>, Failure> {
    if flags.all_namespaces {
        let list = session.list(Kind::Namespace, "", "", "")?;
        Ok(list.items.iter().map(|namespace| namespace.name().to_owned()).collect())
    } else if !flags.namespaces.split().is_empty() {
        Ok(flags.namespaces.split().into_iter().map(str::to_owned).collect())
    } else {
        Ok(vec!["kube-system".to_owned(), session.namespace().to_string()])
    }
}

impl Dump<'_> {
    fn namespace(&self, session: &mut Session<'_>, namespace: &str) -> Result<(), Failure> {
        session.try_each(&KINDS, |session, (kind, file)| {
            self.objects(session, *kind, namespace, file).map(drop)
        })?;

        let pods = session.once(|session| self.objects(session, Kind::Pod, namespace, "pods"))?;
        session.try_each(&pods.items, |session, pod| {
            let text = logs(session, pod.get::<Pod>().expect("Pods were listed"))?;
            self.write(session, &format!("{namespace}/{}", pod.name()), "logs.txt", &text)
        })?;
        Ok(())
    }

    fn objects(
        &self,
        session: &mut Session<'_>,
        kind: Kind,
        namespace: &str,
        file: &str,
    ) -> Result<ObjectList, Failure> {
        let list = session.list(kind, namespace, "", "")?;
        let items: Vec<Value> = list.items.iter().map(|object| item(session, object)).collect();
        let value = json!({
            "apiVersion": kind.api_version(),
            "kind": kind.list_kind(),
            "metadata": {"resourceVersion": list.revision.to_string()},
            "items": items,
        });

        let (extension, text) = match self.format {
            Format::Json => ("json", output::struct_json(&value)),
            // The printer separates the documents that follow its first, also across files.
            Format::Yaml if kind == Kind::Node => ("yaml", yaml::write(&value)),
            Format::Yaml => ("yaml", format!("---\n{}", yaml::write(&value))),
        };
        self.write(session, namespace, &format!("{file}.{extension}"), &text)?;
        Ok(list)
    }

    fn write(
        &self,
        session: &mut Session<'_>,
        subfolder: &str,
        file: &str,
        text: &str,
    ) -> Result<(), Failure> {
        let Some(top) = self.folder else {
            session.out(text);
            return Ok(());
        };

        let folder = format!("{}/{subfolder}", top.trim_end_matches('/'));
        let path = format!("{}/{file}", folder.trim_end_matches('/'));
        session.file_call("mkdir", &folder, SystemCall::MakeFolders(folder.clone()))?;

        let call = SystemCall::WriteFile { path: path.clone(), bytes: text.as_bytes().into() };
        session.file_call("open", &path, call).map(drop)
    }
}

/// The items of a typed list do not name their kind.
fn item(session: &Session<'_>, object: &Object) -> Value {
    let mut value = session.printable(object);
    if let Some(fields) = value.as_object_mut() {
        fields.remove("apiVersion");
        fields.remove("kind");
    }
    value
}

fn logs(session: &mut Session<'_>, pod: &Pod) -> Result<String, Failure> {
    let namespace = pod.metadata.namespace();
    let name = pod.metadata.name();
    let init_containers = pod.spec.init_containers.iter().flatten();

    let mut text = String::new();
    for container in init_containers.chain(&pod.spec.containers) {
        let options =
            LogOptions { container: Some(container.name.as_str().into()), ..LogOptions::default() };
        let request = session.request(Verb::Get, Kind::Pod, namespace).named(name);
        let response = session.call(request.part(Subresource::Log).body(Body::Log(options)));
        session.check_suspended()?;

        let log = match response.map(|response| response.payload) {
            Ok(Payload::Stream(log)) => log.stdout_text().into_owned(),
            Ok(_) => String::new(),
            // The request does not read the server's message, only its code.
            Err(failure) => format!("Request log error: {}\n", log_error(&failure, name)),
        };
        let what = format!("logs for container {} of pod {namespace}/{name}", container.name);
        text += &format!("==== START {what} ====\n{log}==== END {what} ====\n");
    }
    Ok(text)
}

/// Source: `NewGenericServerResponse` of apimachinery.
fn log_error(failure: &Failure, pod: &str) -> String {
    match failure {
        Failure::Server(status) if status.code == 400 => {
            format!("the server rejected our request for an unknown reason (get pods {pod})")
        }
        Failure::Server(status) if status.code == 404 => {
            format!("the server could not find the requested resource (get pods {pod})")
        }
        Failure::Server(status) if status.code == 403 => format!("unknown (get pods {pod})"),
        Failure::Server(status) if status.code == 500 => format!(
            "an error on the server (\"unknown\") has prevented the request from succeeding (get \
             pods {pod})"
        ),
        other => other.message(),
    }
}
