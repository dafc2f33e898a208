//! Renders a chart beside the lesson with `helm template`.

use std::sync::Arc;

use serde_json::Value;

use podlab_engine::{Seed, SimTime, SortedMap, SortedSet};
use podlab_guest_helm::{Change, FetchError, Host};
use podlab_kubectl::{Defaults, Invocation, Session, Workspace, file_content};
use podlab_model::yaml::{self, Place};

use super::kustomize::printed;
use super::manifests::{Manifest, ManifestSource, documents, output};
use super::{Bundler, Named, file_name};
use crate::folder;
use crate::load_failure::LoadFailure;
use crate::origins::{Inputs, Origin};

pub(super) const METADATA_FILE: &str = "Chart.yaml";
/// Where helm finds the lesson's folder.
const ROOT: &str = "/lesson";
const SOURCE_COMMENT: &str = "# Source: ";

/// All that helm can see: the contents of files by their absolute paths.
#[derive(Default)]
struct ChartFiles(SortedMap<String, String>);

impl Bundler<'_> {
    pub(super) fn chart(
        &mut self,
        named: &Named<'_>,
        path: &str,
        source: &ManifestSource,
    ) -> Result<Vec<Manifest>, LoadFailure> {
        let chart = Named { path: path.to_owned(), pointer: named.pointer.clone(), ..*named };
        let paths =
            if named.folder.is_file(path) { vec![path.to_owned()] } else { self.list(&chart)? };

        let mut files = ChartFiles::default();
        for path in paths {
            files.0.insert(folder::join(ROOT, &path), self.contents(named, &path)?);
        }

        let release = source.release.clone().unwrap_or_else(|| files.chart_name(path));
        let namespace = source.namespace.as_deref().unwrap_or("default");
        let mut words = Vec::from(["template", "--include-crds"].map(str::to_owned));
        words.push(format!("--namespace={namespace}"));
        for values in self.values(&source.values, &named.pointer)? {
            let name = format!("/values-{}.yaml", words.len());
            words.push(format!("--values={name}"));
            files.0.insert(name, values);
        }
        words.extend(["--".to_owned(), release, folder::join(ROOT, path)]);

        let helm = |session: &mut Session<'_>| podlab_guest_helm::run(&words, session, &files);
        let mut invocation =
            Invocation::new(String::new(), Workspace::default(), Defaults::admin());
        let rendered = printed(invocation.start_program(SimTime::ZERO, &helm))
            .map_err(|message| self.blame(&chart, &files, &message))?;

        let mut manifests = Vec::new();
        for document in documents(&named.folder.display(path), &rendered)? {
            let object = document.value;
            if !is_installed(&object) {
                continue;
            }

            let start = document.source.spans.nearest("").value.start.offset;
            let template = folder::join(path, template_above(&rendered[..start]));
            let (file, text) = files.get(&template).map_or((path, ""), |text| (&template, text));

            let output = output(&named.folder.display(file), &object);
            let inputs = Inputs::Template(text.into());
            let origin = Origin::Built { output, object: object.clone(), inputs };
            manifests.push(Manifest { object, origin });
        }
        Ok(manifests)
    }

    /// The texts for `--values`.
    fn values(&mut self, written: &Value, entry: &str) -> Result<Vec<String>, LoadFailure> {
        let pointer = format!("{entry}/values");
        let all = written.as_array().map_or(std::slice::from_ref(written), Vec::as_slice);

        let mut texts = Vec::new();
        for values in all {
            match values {
                Value::Null => {}
                Value::Object(_) => texts.push(yaml::write(values)),
                Value::String(name) => {
                    let named = self.find(name, &pointer)?;
                    let text = self.text(&named, &named.path)?;
                    // helm would name a syntax error by a file that the author does not have.
                    documents(&named.folder.display(&named.path), &text)?;
                    texts.push(text);
                }
                _ => {
                    let message = format!("{values} is neither a mapping of values nor a path");
                    return Err(self.error(&pointer, message, ""));
                }
            }
        }
        Ok(texts)
    }

    /// An error at the template's line that helm's message names, or else at the lesson's entry.
    fn blame(&self, chart: &Named<'_>, files: &ChartFiles, message: &str) -> LoadFailure {
        let lines = message.lines().filter(|line| !line.starts_with("Use --debug"));
        let message = lines.map(str::trim).collect::<Vec<_>>().join(" ");
        let message = format!("helm: {}", message.replace(&format!("{ROOT}/"), ""));

        // A template is named as `CHART/templates/web.yaml:12:3`.
        let found = message.split([' ', '(', ')']).find_map(|word| {
            let mut pieces = word.split(':');
            let path = folder::join(&chart.path, pieces.next()?.split_once('/')?.1);
            files.get(&path)?;

            let line = pieces.next().and_then(|line| line.parse().ok()).unwrap_or(1);
            Some((chart.folder.display(&path), Place { line, ..Place::START }))
        });
        match found {
            Some((file, place)) => LoadFailure::at(&file, place, "", message, None),
            None => self.error(&chart.pointer, message, ""),
        }
    }
}

/// The path within the chart that the last `# Source:` names.
fn template_above(rendered: &str) -> &str {
    let source = rendered.lines().rev().find_map(|line| line.strip_prefix(SOURCE_COMMENT));
    source.and_then(|source| source.split_once('/')).map_or(METADATA_FILE, |(_, path)| path)
}

/// Tests, and the hooks of upgrades and deletions, are no part of an installation.
fn is_installed(object: &Value) -> bool {
    let hook = object["metadata"]["annotations"]["helm.sh/hook"].as_str();
    hook.is_none_or(|events| events.contains("-install"))
}

impl ChartFiles {
    /// `path` is within the lesson's folder.
    fn get(&self, path: &str) -> Option<&str> {
        self.0.get(&folder::join(ROOT, path)).map(String::as_str)
    }

    fn chart_name(&self, path: &str) -> String {
        let metadata = self.get(&folder::join(path, METADATA_FILE));
        let metadata = metadata.and_then(|text| yaml::read(METADATA_FILE, text).ok()?.pop());
        if let Some(name) = metadata.as_ref().and_then(|it| it.value["name"].as_str()) {
            return name.to_owned();
        }

        // An archive is called NAME-VERSION.tgz.
        let words = file_name(path).trim_end_matches(".tgz").split('-');
        let name = words.take_while(|word| !word.contains('.'));
        name.collect::<Vec<_>>().join("-")
    }
}

impl Host for ChartFiles {
    fn current_folder(&self) -> String {
        ROOT.to_owned()
    }

    fn variable(&self, _: &str) -> Option<String> {
        None
    }

    fn read(&self, path: &str) -> Option<Arc<[u8]>> {
        self.0.get(path).map(|held| file_content::bytes(held).into())
    }

    fn list(&self, path: &str) -> Option<Vec<String>> {
        let inner = self.0.keys().filter_map(|file| file.strip_prefix(path)?.strip_prefix('/'));
        let names: SortedSet<&str> = inner.filter_map(|inner| inner.split('/').next()).collect();
        (!names.is_empty()).then(|| names.into_iter().map(str::to_owned).collect())
    }

    fn input(&self) -> Arc<[u8]> {
        Arc::default()
    }

    fn fetch(&self, _: &str) -> Result<Arc<[u8]>, FetchError> {
        Err(FetchError::NoServer)
    }

    /// Always the same, so that a lesson has one text.
    fn seed(&self) -> Seed {
        Seed(1)
    }

    fn change(&self, _: &str, _: Change<'_>) -> Result<(), String> {
        Err("read-only file system".to_owned())
    }
}
