//! What a build does about the files and users that only a real one would have.
//!
//! Commands are skipped by the machine; see [`podlab_machine::runtime::stand_in`].

use podlab_guest_common::pattern;
use podlab_machine::fs::{Directory, Node, path};
use podlab_machine::image::gaps::Knowledge;
use podlab_machine::image::spec::BuiltinKind;
use podlab_machine::image::stand_in::NON_ROOT;
use podlab_machine::image::start_file;
use podlab_model::suggest::edit_distance;

use super::Build;
use super::copy::{self, Item};
use crate::daemon::Call;
use crate::dockerfile::Kind;
use crate::image::Image;
use crate::image::users::{self, Accounts};

/// Where build tools put what they make.
const OUTPUT_FOLDERS: [&str; 4] = ["build", "dist", "publish", "target"];
/// What a real base has and its description lacks, such as certificates and time zones.
const SYSTEM_FOLDERS: [&str; 5] = ["/etc/", "/lib", "/opt/java", "/usr/lib", "/usr/share/"];
/// Bases that run whatever is copied into them, in a language that podlab does not read.
const APPLICATION_SERVERS: [&str; 2] = ["php", "tomcat"];
const PAGE: &str = "podlab placeholder for the pages that a real build would have made\n";

/// What one source of a `COPY` brings.
pub(super) struct Taken {
    pub(super) items: Vec<Item>,
    /// Why a real build would have found something that is missing.
    pub(super) gap: Option<&'static str>,
    /// Whether a real build may have found more.
    pub(super) is_partial: bool,
}

pub(super) fn is_url(source: &str) -> bool {
    source.contains("://") || source.starts_with("git@")
}

impl Build {
    /// Without an image, it comes from the context.
    pub(super) fn take(&self, from: Option<&Image>, source: &str) -> Taken {
        let items = match from {
            // The files of a stand-in are not those of the image that it stands for.
            Some(image) if has_unknown_base(image) && image.history.len() == 1 => Vec::new(),
            Some(image) => copy::select(&image.root, source),
            None => copy::select(&self.context.files, source),
        };
        let file = path::absolute("/", source);
        let gap = match from {
            _ if !items.is_empty() => None,
            _ if is_url(source) => Some("a build has no internet"),
            Some(image) if image.is_incomplete => Some("only a real build would have it"),
            Some(_) if SYSTEM_FOLDERS.iter().any(|folder| file.starts_with(folder)) => {
                Some("only the real image may have it")
            }
            None if is_output(&file) && copy::select(&self.context.whole, source).is_empty() => {
                Some("it is not in the context. For a real build you have to compile it first")
            }
            _ => None,
        };

        let may_be_more = pattern::is_pattern(source) || items.iter().any(Item::is_folder);
        let base = self.draft().image.base.as_ref();
        let is_partial = gap.is_some()
            || may_be_more && from.is_some_and(|image| image.is_incomplete)
            || base.is_some_and(|base| APPLICATION_SERVERS.contains(&base.spec.name.as_str()));
        Taken { items, gap, is_partial }
    }

    /// What a web server gets in place of a folder that is missing, so that it has a page to serve.
    pub(super) fn stand_in_pages(&self, source: &str, destination: &str) -> Option<Item> {
        use BuiltinKind::{Caddy, Httpd, Nginx};

        let mut programs = self.draft().image.base.as_ref()?.spec.programs.iter();
        let serves_files = programs.any(|it| matches!(it.builtin, Some(Caddy | Httpd | Nginx)));
        let is_folder = !path::base_name(source).trim_start_matches('.').contains('.');
        let is_program = destination.split('/').any(|part| part.ends_with("bin"));

        let pages = Directory::from_files([("index.html", PAGE.as_bytes())], 0o644);
        (serves_files && destination != "/" && is_folder && !is_program && !is_url(source))
            .then(|| Item::new("pages", Node::Directory(pages)))
    }

    /// Makes up the names in `USER[:GROUP]` that an unknown base or a skipped command may have made.
    pub(super) fn make_up_accounts(&mut self, spec: &str) {
        let image = &mut self.draft_mut().image;
        let is_unknown = has_unknown_base(image);
        if !image.is_incomplete || image.identity(spec).is_ok() {
            return;
        }

        for name in spec.split(':').filter(|name| name.starts_with(char::is_alphabetic)) {
            let mut words =
                image.history.iter().flat_map(|it| it.created_by.split([' ', '\n', ';']));
            if is_unknown || words.any(|word| word == name) {
                let known = Accounts::of(&image.root, "/etc/passwd");
                let free = (1_000..NON_ROOT).find(|id| !known.has_id(*id) && name != "nonroot");
                let id = free.unwrap_or(NON_ROOT);
                users::ensure(&mut image.root, name, id);
                crate::tree::ensure_folder(&mut image.root, &format!("/home/{name}"), id);
            }
        }
    }

    /// Whether a real build would lack this file too: nothing was skipped, it was never copied from
    /// the context, or its name is misspelt.
    pub(super) fn is_left_out(&self, image: &Image, file: &str) -> bool {
        let (folder, name) = file.rsplit_once('/').unwrap_or_default();
        let own = file.trim_prefix(&image.config.working_dir);
        let was_not_copied =
            self.plan.order.len() == 1 && !copy::select(&self.context.files, own).is_empty();

        // A compiler makes `server.js` of `server.ts`.
        let ending = name.rsplit('.').next().unwrap_or_default();
        let neighbours = copy::select(&image.root, &format!("{folder}/*.{ending}"));
        let is_misspelt = neighbours.iter().any(|it| edit_distance(&it.name, name) == 1);

        let is_base_known =
            image.base.iter().all(|it| Knowledge::of(&it.spec) == Knowledge::Everything)
                && !SYSTEM_FOLDERS.iter().chain(&["/usr/local/lib"]).any(|it| file.starts_with(it));
        is_base_known && !image.is_incomplete || !is_output(file) && (was_not_copied || is_misspelt)
    }

    /// The last lines of a build. Even a quiet one has them, and one that came from the cache.
    pub(super) fn sum_up_gaps(&self, call: &mut Call<'_>, image: &Image) {
        let stages = self.plan.order.iter().map(|stage| &self.plan.file.stages[*stage]);
        let mut instructions = stages.flat_map(|stage| &stage.instructions);
        if instructions.any(|it| matches!(it.kind, Kind::Healthcheck(_))) {
            call.eprintln(
                "podlab: HEALTHCHECK is never run here. Kubernetes ignores it too, and has probes.",
            );
        }

        if image.root.get(&["etc", "nginx", "templates"]).is_some() {
            call.eprintln(
                "podlab: unlike the real nginx, this one does not read /etc/nginx/templates.",
            );
        }
        if let Some(file) = &image.absent_start_file {
            call.eprintln(&format!(
                "podlab: the image starts {file}, and has no such file. Copy it, or correct its name."
            ));
        } else if let Some(file) = missing_start_file(image).filter(|it| !is_output(it)) {
            call.eprintln(&format!(
                "podlab: the image starts {file}. A real one fails, unless its base or a skipped step brings that file."
            ));
        }
        if image.is_incomplete {
            call.eprintln(
                "podlab: this image lacks what podlab cannot build, so a real build may still fail. \
                 A placeholder runs in place of a program that is missing, as the Dockerfile starts it.",
            );
        }
    }
}

/// The path of the script or archive that the image's command starts, unless it is there.
pub(super) fn missing_start_file(image: &Image) -> Option<String> {
    let config = &image.config;
    let whole = [&config.entrypoint[..], &config.cmd].concat();

    // An entrypoint such as that of `node` passes the `CMD` on.
    [&whole, &config.cmd].into_iter().find_map(|argv| {
        let words = match &argv[..] {
            [_, flag, line, ..] if flag == "-c" && !line.contains(['$', ';', '&', '|', '*']) => {
                let words = line.split_whitespace().skip_while(|it| *it == "exec");
                words.map(str::to_owned).collect()
            }
            _ => argv.clone(),
        };
        let file = path::absolute(&config.working_dir, start_file::named_in(&words)?);
        // A described program needs no file of the name that the catalogue gives it.
        let mut of_base =
            image.base.iter().flat_map(|it| it.spec.entrypoint.iter().chain(&it.spec.cmd));
        let is_of_base = of_base.any(|it| path::base_name(it) == path::base_name(&file));
        (!is_of_base && copy::select(&image.root, &file).is_empty()).then_some(file)
    })
}

fn has_unknown_base(image: &Image) -> bool {
    image.base.iter().any(|base| Knowledge::of(&base.spec) == Knowledge::Nothing)
}

/// Whether it is compiled before the image is built, which the workstation cannot do.
fn is_output(file: &str) -> bool {
    file.split('/').any(|part| OUTPUT_FOLDERS.contains(&part))
        || matches!(file.rsplit_once('.'), Some((_, "jar" | "war")))
}
