//! `helm lint`.
//!
//! Source: helm's `pkg/chart/v2/lint/rules`.

mod chart_file;

use podlab_kubectl::Session;
use podlab_model::names;
use podlab_model::version::Version as KubeVersion;
use serde_json::Value as Json;

use crate::chart::{self, Chart, File, subcharts};
use crate::encoding::{self, Table, items_of, text_of};
use crate::error::{Context, Result, bail};
use crate::render::capabilities::Capabilities;
use crate::render::{self, Job, Purpose};
use crate::values::{self, Coalescer, Nulls, schema};
use crate::{Helm, archive, path};

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Severity {
    Info,
    Warning,
    Error,
}

struct Finding {
    severity: Severity,
    line: String,
}

pub(super) fn run(helm: &Helm<'_>, session: &mut Session<'_>) -> Result<()> {
    let flags = helm.flags;
    let capabilities = Capabilities::assumed(flags.kube_version.or_empty(), &[])?;
    let values = values::from_flags(flags, &helm.files)?;
    let paths = paths(helm);

    let shown = if flags.quiet { Severity::Warning } else { Severity::Info };
    let failing = if flags.strict { Severity::Warning } else { Severity::Error };
    let mut report = String::new();
    let mut failed = 0;

    for path in &paths {
        let mut linter = Linter {
            helm,
            values: &values,
            capabilities: &capabilities,
            findings: Vec::new(),
            log: String::new(),
        };
        if let Err(failure) = linter.lint(path, &session.namespace()) {
            linter.add(Severity::Error, format!("Error {}\n", failure.message()));
        }
        session.err(&linter.log);

        let lines: String = linter
            .findings
            .iter()
            .filter(|finding| finding.severity >= shown)
            .map(|finding| finding.line.as_str())
            .collect();
        if !lines.is_empty() || shown == Severity::Info {
            report += &format!("==> Linting {path}\n{lines}\n");
        }
        failed += usize::from(linter.findings.iter().any(|finding| finding.severity >= failing));
    }

    session.out(&report);
    let summary = format!("{} chart(s) linted, {failed} chart(s) failed", paths.len());
    if failed > 0 {
        bail!("{summary}");
    }
    if !report.is_empty() {
        session.line(&summary);
    }
    Ok(())
}

fn paths(helm: &Helm<'_>) -> Vec<String> {
    let mut paths = helm.flags.operands.to_vec();
    if paths.is_empty() {
        paths.push(".".to_owned());
    }

    let mut next = 0;
    while helm.flags.with_subcharts && next < paths.len().min(crate::limits::SUBCHARTS) {
        let charts = path::join(&paths[next], "charts");
        let nested =
            helm.files.list(&charts).into_iter().flatten().map(|name| path::join(&charts, &name));
        paths.extend(nested.filter(|name| {
            name.ends_with(".tgz") || helm.files.exists(&path::join(name, "Chart.yaml"))
        }));
        next += 1;
    }
    paths
}

struct Linter<'l> {
    helm: &'l Helm<'l>,
    values: &'l Table,
    capabilities: &'l Capabilities,
    findings: Vec<Finding>,
    log: String,
}

impl Linter<'_> {
    fn note(&mut self, file: &str, message: &str) {
        self.add(Severity::Info, format!("[INFO] {file}: {message}\n"));
    }

    fn warn(&mut self, file: &str, message: &str) {
        self.add(Severity::Warning, format!("[WARNING] {file}: {message}\n"));
    }

    fn error(&mut self, file: &str, message: &str) {
        self.add(Severity::Error, format!("[ERROR] {file}: {message}\n"));
    }

    fn add(&mut self, severity: Severity, line: String) {
        self.findings.push(Finding { severity, line });
    }

    /// The value, or `None` after noting the error.
    fn passed<T>(&mut self, file: &str, result: Result<T>) -> Option<T> {
        result.map_err(|failure| self.error(file, &failure.message())).ok()
    }

    fn lint(&mut self, name: &str, namespace: &str) -> Result<()> {
        let host = &self.helm.files;
        let files = if name.ends_with(".tgz") || name.ends_with(".tar.gz") {
            archive::unpack(&host.read(name).context("unable to open tarball")?)
                .context("unable to extract tarball")?
        } else if host.exists(&path::join(name, "Chart.yaml")) {
            chart::read_folder(host, name)?
        } else {
            bail!(
                "unable to check Chart.yaml file in chart: stat {}: no such file or directory",
                path::join(name, "Chart.yaml")
            )
        };

        if let Some(file) = find(&files, "Chart.yaml") {
            self.chart_file(&file.text());
        }
        self.values_file(&files);

        let has_templates = files.iter().any(|file| file.name.starts_with("templates/"))
            || host.is_folder(&path::join(name, "templates"));
        let chart = Chart::from_files(files);
        if !has_templates {
            self.warn("templates/", "directory does not exist");
        } else if let Some(chart) = self.passed("templates/", chart.clone()) {
            self.templates(chart, namespace);
        }

        match chart {
            Ok(chart) => {
                self.dependencies(&chart, &host.absolute(name));
                self.crds(&chart);
            }
            Err(failure) => {
                self.error("", &format!("unable to load chart\n\t{}", failure.message()))
            }
        }
        Ok(())
    }

    fn values_file(&mut self, files: &[File]) {
        const FILE: &str = "values.yaml";

        let Some(file) = find(files, FILE) else {
            return self.note(FILE, "file does not exist");
        };
        let defaults = encoding::read_yaml(&file.text())
            .and_then(|json| encoding::into_table(json, "common.Values"));
        let Some(defaults) = self.passed(FILE, defaults.context("unable to parse YAML")) else {
            return;
        };

        if let Some(schema) =
            find(files, "values.schema.json").filter(|_| !self.helm.flags.skip_schema_validation)
        {
            let mut values = self.values.clone();
            Coalescer::new(Nulls::Remove).tables(&mut values, defaults, "");
            self.passed(FILE, schema::check(schema, &values));
        }
    }

    fn templates(&mut self, mut chart: Chart, namespace: &str) {
        let values = subcharts::resolve(&mut chart, self.values, &mut self.log).and_then(|()| {
            super::deploy::final_values(self.helm, &chart, self.values, &mut self.log)
        });
        let Some(values) = self.passed("templates/", values) else { return };

        let rendering = render::render(&Job {
            chart: &chart,
            values: &values,
            name: "test-release",
            namespace,
            revision: 0,
            purpose: Purpose::Lint,
            capabilities: self.capabilities,
            lookups: None,
            now: self.helm.started,
            seed: self.helm.seed,
        });
        self.log += &rendering.log;
        let Some(rendered) = self.passed("templates/", rendering.files) else { return };

        for File { name, .. } in &chart.templates {
            match (path::extension(name), rendered.get(&path::join(chart.name(), name))) {
                (".yaml" | ".yml", Some(text)) if self.manifests(name, text).is_none() => return,
                (".yaml" | ".yml" | ".tpl" | ".txt", _) => {}
                (other, _) => {
                    let message = format!(
                        "file extension '{other}' not valid. Valid extensions are .yaml, .yml, \
                         .tpl, or .txt"
                    );
                    self.error(name, &message);
                }
            }
        }
    }

    /// `None` if the text is no YAML, after which helm looks no further.
    fn manifests(&mut self, file: &str, text: &str) -> Option<()> {
        const NO_YAML: &str = "unable to parse YAML";

        let first = text.lines().find(|line| !line.trim().is_empty());
        if let Some(line) = first.filter(|line| line.starts_with([' ', '\t'])) {
            let message = format!(
                "document starts with an illegal indent: {line:?}, which may cause parsing problems"
            );
            self.warn(file, &message);
        }

        // helm looks for these words anywhere in the file.
        let has_selector = text.contains("matchLabels") || text.contains("matchExpressions");
        for document in self.passed(file, encoding::read_documents(text).context(NO_YAML))? {
            let object = encoding::into_table(document, "rules.k8sYamlStruct").context(NO_YAML);
            let object = self.passed(file, object)?;
            self.object(file, &object.into(), has_selector);
        }
        Some(())
    }

    fn object(&mut self, file: &str, object: &Json, has_selector: bool) {
        let kind = text_of(&object["kind"]);
        let name = text_of(&object["metadata"]["name"]);

        let deprecation = self.deprecation(text_of(&object["apiVersion"]), kind);
        for warning in name_problem(kind, name).into_iter().chain(deprecation) {
            self.warn(file, &warning);
        }

        let needs_selector =
            matches!(kind, "Deployment" | "ReplicaSet" | "DaemonSet" | "StatefulSet");
        if needs_selector && !has_selector {
            let message = format!(
                "a {kind} must contain matchLabels or matchExpressions, and {name:?} does not"
            );
            self.error(file, &message);
        }

        let has_policy = items_of(&object["items"])
            .iter()
            .any(|item| !item["metadata"]["annotations"]["helm.sh/resource-policy"].is_null());
        if kind == "List" && has_policy {
            self.error(
                file,
                "annotation 'helm.sh/resource-policy' within List objects are ignored",
            );
        }
    }

    /// The warning of the last version of Kubernetes that served the API, up to the assumed one.
    fn deprecation(&self, api_version: &str, kind: &str) -> Option<String> {
        let assumed = self.capabilities.numbers()[1]
            .parse()
            .unwrap_or(u32::MAX)
            .min(KubeVersion::CURRENT.minor);
        let mut versions = (0..=assumed).rev().map(|minor| KubeVersion { minor, patch: 0 });
        versions
            .find_map(|version| {
                podlab_model::removed_api::still_served(api_version, kind, version)
            })?
            .1
    }

    fn dependencies(&mut self, chart: &Chart, folder: &str) {
        let named = chart.metadata.dependencies();
        let unnamed: Vec<&str> = chart
            .subcharts
            .iter()
            .map(Chart::name)
            .filter(|name| named.iter().all(|dependency| dependency["name"] != *name))
            .collect();
        if !unnamed.is_empty() {
            self.error(
                folder,
                &format!("chart metadata is missing these dependencies: {}", unnamed.join(",")),
            );
        }
        if let missing @ [_, ..] = chart.missing_dependencies().as_slice() {
            self.warn(
                folder,
                &format!("chart directory is missing these dependencies: {}", missing.join(",")),
            );
        }
    }

    fn crds(&mut self, chart: &Chart) {
        for file in chart.files.iter().filter(|file| file.name.starts_with("crds/")) {
            let documents = encoding::read_documents(&file.text()).context("unable to parse YAML");
            for document in self.passed(&file.name, documents).iter().flatten() {
                if !text_of(&document["apiVersion"]).starts_with("apiextensions.k8s.io") {
                    self.error(&file.name, "apiVersion is not in 'apiextensions.k8s.io'");
                }
                if document["kind"] != "CustomResourceDefinition" {
                    self.error(&file.name, "object kind is not 'CustomResourceDefinition'");
                }
            }
        }
    }
}

fn find<'f>(files: &'f [File], name: &str) -> Option<&'f File> {
    files.iter().find(|file| file.name == name)
}

fn name_problem(kind: &str, name: &str) -> Option<String> {
    let problems = match kind.to_lowercase().as_str() {
        "service" => names::dns1035_label(name),
        "namespace" => names::dns1123_label(name),
        "certificatesigningrequest" => Vec::new(),
        "role" | "clusterrole" | "rolebinding" | "clusterrolebinding" => {
            names::path_segment_name(name)
        }
        _ => names::dns1123_subdomain(name),
    };

    let lines: Vec<String> = problems
        .iter()
        .map(|problem| format!("metadata.name: Invalid value: {name:?}: {problem}"))
        .collect();
    let all = if lines.len() > 1 {
        format!("[{}]", lines.join(", "))
    } else {
        lines.into_iter().next()?
    };
    Some(format!("object name does not conform to Kubernetes naming requirements: {name:?}: {all}"))
}
