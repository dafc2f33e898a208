//! Names what a scenario in pages needs and podlab lacks: commands, addresses and images, and the
//! scripts that do not parse. A name that is only misspelt is told as the author's mistake.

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
use crate::lint::{Finding, Severity, kubectl_typo};
use crate::scenario::Scenario;
use crate::script::{
    Outline, layers, meant_among, meant_program, misspelt_type, outline_of, script_in,
};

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
                self.calls(&script.file, None, &outline, &|name| outline.may_define(name))
            }
            Err(error) => {
                let message = format!("the script does not parse: {}", error.message);
                self.add(Severity::Error, &script.file, error.line, message, "");
            }
        }
        self.downloads(&script.file, 1, &script.content);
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
            self.calls(file, Some(entry.line), &outline, &|_| false);
            self.downloads(file, entry.line, command);
            self.images(file, entry.line, command);
        }
    }

    /// Without a `line`, each call has its own.
    fn calls(
        &mut self,
        file: &str,
        line: Option<usize>,
        outline: &Outline,
        may_define: &dyn Fn(&str) -> bool,
    ) {
        for call in &outline.calls {
            let line = line.unwrap_or(call.line);
            let words: Vec<Option<&str>> = call.words.iter().map(Option::as_deref).collect();

            for words in layers(&words) {
                match script_in(words).map(outline_of) {
                    Some(Ok(inner)) => {
                        let may_define = |name: &str| may_define(name) || inner.may_define(name);
                        self.calls(file, Some(line), &inner, &may_define);
                    }
                    Some(Err(_)) => {}
                    None => self.call(file, line, words, may_define),
                }
            }
        }
    }

    fn call(
        &mut self,
        file: &str,
        line: usize,
        words: &[Option<&str>],
        may_define: &dyn Fn(&str) -> bool,
    ) {
        let Some(Some(name)) = words.first() else { return };
        let exists = programs::exists(name, &self.cluster);
        if !exists {
            self.missing_program(file, line, name, may_define(name));
        }

        // A function such as `retry 5 kubectl …` runs its arguments.
        let is_downloader = |word: &Option<&str>| word.is_some_and(|it| DOWNLOADERS.contains(&it));
        let may_wrap = |start: &usize| *start == 0 || !exists && advice_for_missing(name).is_none();
        let Some(start) = words.iter().position(is_downloader).filter(may_wrap) else { return };
        let words = &words[start..];

        let typo = kubectl_typo(words)
            .filter(|_| start == 0)
            .or_else(|| misspelt_type(self.scenario, words));
        if let Some(message) = typo.filter(|message| self.named.insert(message.clone())) {
            self.add(Severity::Warning, file, line, message, "");
        }

        // Behind `--`, a command runs in a container.
        let arguments = words.iter().flatten().take_while(|word| **word != "--");
        if !words.contains(&Some("--resolve")) {
            for address in arguments.filter_map(|word| internet_address(word)) {
                self.address(file, line, address);
            }
        }
    }

    fn missing_program(&mut self, file: &str, line: usize, name: &str, may_be_defined: bool) {
        let advice = advice_for_missing(name);
        let is_unknown =
            advice.is_some() || !may_be_defined && !name.contains('/') && !name.starts_with('-');
        if !is_unknown || !self.named.insert(name.to_owned()) {
            return;
        }

        let (message, hint) = match (advice, meant_program(name)) {
            (Some(""), _) => (
                format!("it uses `{name}`, a product that podlab does not simulate"),
                String::new(),
            ),
            (Some(advice), _) => (format!("podlab has no command `{name}`"), advice.to_owned()),
            (None, Some(meant)) => {
                (format!("there is no command `{name}`"), format!("did you mean {meant}?"))
            }
            (None, None) => (
                format!("the command `{name}` is not found"),
                "it is misspelt, or a program that podlab does not have".to_owned(),
            ),
        };
        self.add(Severity::Warning, file, line, message, &hint);
    }

    /// Names the downloads that no call shows, such as one whose address is in a variable.
    fn downloads(&mut self, file: &str, first_line: usize, text: &str) {
        for (number, line) in (first_line..).zip(text.lines()) {
            let is_used =
                |address: &&String| line.contains(*address) && !line.trim_start().starts_with('#');
            for address in self.downloadable.iter().filter(is_used).cloned().collect::<Vec<_>>() {
                self.address(file, number, &address);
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
                let name = image.rsplit_once(':').map_or(image, |(name, _)| name);
                let known = self.catalogue.iter().map(|known| known.spec.name.as_str());
                let (message, hint) = match meant_among(name, known) {
                    Some(meant) => (
                        format!("the image {image} looks misspelt"),
                        format!("did you mean {meant}?"),
                    ),
                    None => (
                        format!("podlab does not know the image {image}"),
                        "a placeholder replaces it: it starts and answers, but is not that program"
                            .to_owned(),
                    ),
                };
                self.add(Severity::Warning, file, number, message, &hint);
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
    let address = word.trim_prefix("--filename=");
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
