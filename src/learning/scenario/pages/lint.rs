//! Names what a scenario in pages needs and podlab lacks: commands, addresses and images, and the
//! scripts that do not parse.

use podlab_cluster::Cluster;
use podlab_engine::SortedSet;
use podlab_guest_common::missing_tools::advice_for_missing;
use podlab_machine::Catalogue;
use podlab_machine::image::Reference;

use super::downloads::{OWN_DOMAINS, missing_downloads};
use super::programs;
use super::scripts::{is_bash, upload};
use super::solution::{self, Deed, Examples};
use super::spec::{Page, Pages, Source};
use crate::folder;
use crate::lint::{Finding, Severity};
use crate::scenario::Scenario;
use crate::script::{Call, outline_of};

/// The programs whose arguments may be addresses to download.
const DOWNLOADERS: [&str; 6] = ["curl", "wget", "kubectl", "k", "helm", "git"];

pub(crate) fn lint(scenario: &Scenario, pages: &Pages) -> Vec<Finding> {
    let cluster = scenario.boot(1).map_err(|error| error.to_string()).and_then(|mut cluster| {
        upload(pages, &mut cluster)?;
        Ok((cluster, scenario.image_catalogue()?.with_public_stand_ins()))
    });
    let (cluster, catalogue) = match cluster {
        Ok(built) => built,
        Err(message) => {
            return vec![Finding::in_file(Severity::Error, &scenario.source, 1, message)];
        }
    };

    let mut lint = Lint {
        scenario,
        cluster,
        catalogue,
        downloadable: missing_downloads(scenario).into_iter().collect(),
        named: SortedSet::new(),
        findings: Vec::new(),
    };
    for page in pages.iter() {
        for script in page.scripts() {
            lint.script(script);
        }
        lint.text(page);
    }
    for asset in pages.assets.iter().filter(|asset| !asset.base64) {
        let name = asset.path.rsplit('/').next().unwrap_or_default();
        lint.images(&folder::join("assets", name), 1, &asset.content);
    }
    lint.findings
}

struct Lint<'s> {
    scenario: &'s Scenario,
    cluster: Cluster,
    catalogue: Catalogue,
    /// The addresses that `--fetch` would download.
    downloadable: SortedSet<String>,
    /// The commands, addresses and images that were looked at, so that each is named once.
    named: SortedSet<String>,
    findings: Vec<Finding>,
}

impl Lint<'_> {
    fn add(&mut self, severity: Severity, file: &str, line: usize, message: String, hint: &str) {
        let file = folder::join(&self.scenario.source, file);
        let hint = Some(hint.to_owned()).filter(|hint| !hint.is_empty());
        self.findings.push(Finding { hint, ..Finding::in_file(severity, &file, line, message) });
    }

    fn script(&mut self, script: &Source) {
        if !is_bash(script) {
            let message = "podlab runs only scripts for bash and sh".to_owned();
            return self.add(Severity::Warning, &script.file, 1, message, "");
        }

        match outline_of(&script.content) {
            Ok(outline) => {
                for call in &outline.calls {
                    let is_defined = call.name().is_some_and(|name| outline.may_define(name));
                    self.call(&script.file, call.line, call, is_defined);
                }
            }
            Err(error) => {
                let message = format!("the script does not parse: {}", error.message);
                self.add(Severity::Error, &script.file, error.line, message, "");
            }
        }
        self.images(&script.file, 1, &script.content);
    }

    fn text(&mut self, page: &Page) {
        let file = &page.text.file;
        for entry in solution::entries(page.document(), &self.cluster, Examples::Skipped) {
            let Deed::Command(command) = &entry.deed else { continue };
            let Ok(outline) = outline_of(command) else { continue };

            // The learner's shell keeps functions and aliases from one command to the next.
            self.named.extend(
                outline.commands.iter().filter(|it| advice_for_missing(it).is_none()).cloned(),
            );
            for call in &outline.calls {
                self.call(file, entry.line, call, false);
            }
            self.images(file, entry.line, command);
        }
    }

    fn call(&mut self, file: &str, line: usize, call: &Call, may_be_defined: bool) {
        let words =
            call.words.iter().map(Option::as_deref).skip_while(|word| *word == Some("sudo"));
        let words: Vec<Option<&str>> = words.collect();
        let Some(Some(name)) = words.first() else { return };

        let advice = advice_for_missing(name);
        let is_unknown =
            advice.is_some() || !may_be_defined && !name.contains('/') && !name.starts_with('-');
        if is_unknown
            && !programs::exists(name, &self.cluster)
            && self.named.insert((*name).to_owned())
        {
            let message = match advice {
                Some("") => format!("it uses `{name}`, a product that podlab does not simulate"),
                _ => format!("podlab has no command `{name}`"),
            };
            self.add(Severity::Warning, file, line, message, advice.unwrap_or_default());
        }

        // Behind `--`, a command runs in a container.
        let arguments = words.iter().flatten().take_while(|word| **word != "--");
        let is_to_own_server = words.contains(&Some("--resolve"));
        if DOWNLOADERS.contains(name) && !is_to_own_server {
            for address in arguments.filter_map(|word| internet_address(word)) {
                self.address(file, line, address);
            }
        }
    }

    fn address(&mut self, file: &str, line: usize, address: &str) {
        let is_served = self.cluster.spec().serves(address) || has_charts_at(address);
        if !is_served && self.named.insert(address.to_owned()) {
            let message = format!("it needs {address}, and the simulation has no internet");
            let is_file = self.downloadable.contains(address);
            let hint = if is_file { "--fetch downloads it once, and keeps it" } else { "" };
            self.add(Severity::Warning, file, line, message, hint);
        }
    }

    fn images(&mut self, file: &str, first_line: usize, text: &str) {
        for (number, line) in (first_line..).zip(text.lines()) {
            let Some(image) = image_in(line) else { continue };
            let found = Reference::parse(image).ok().and_then(|it| self.catalogue.get(&it));

            if found.is_some_and(|found| found.info.is_stand_in)
                && self.named.insert(image.to_owned())
            {
                let message = format!("podlab does not know the image {image}");
                let hint =
                    "a stand-in takes its place: it starts and answers, but is not that program";
                self.add(Severity::Warning, file, number, message, hint);
            }
        }
    }
}

fn has_charts_at(address: &str) -> bool {
    let registry = address.strip_prefix("oci://").and_then(|rest| rest.rsplit_once('/'));
    let index = match registry {
        Some((registry, _chart)) => format!("https://{registry}/index.yaml"),
        None => format!("{}/index.yaml", address.trim_end_matches('/')),
    };
    podlab_guest_helm::Repositories::default().fetch(&index).is_ok()
}

fn internet_address(word: &str) -> Option<&str> {
    let address = word.strip_prefix("--filename=").unwrap_or(word);
    let rest = ["https://", "oci://"].iter().find_map(|scheme| address.strip_prefix(scheme))?;
    let host = rest.split(['/', ':']).next()?;

    let is_name = host.contains('.') && host.ends_with(char::is_alphabetic);
    (is_name && !OWN_DOMAINS.iter().any(|domain| host.ends_with(domain))).then_some(address)
}

fn image_in(line: &str) -> Option<&str> {
    let in_manifest = line.trim_start_matches([' ', '-']).strip_prefix("image: ");
    let in_command = || line.split_once("--image")?.1.strip_prefix(['=', ' ']);
    let word = in_manifest.or_else(in_command)?.split_whitespace().next()?;
    Some(word.trim_matches(['"', '\'']))
}
