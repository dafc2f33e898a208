//! `podlab web`: serves the browser version on this computer, or writes it into a folder.

use std::io::Write;
use std::net::{Ipv4Addr, SocketAddr, TcpListener};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use anyhow::{Context, ensure};
use podlab_app::text::escaped_html;
use podlab_scenario::course::{Course, Reader};
use podlab_scenario::{Language, Scenario};
use podlab_wire::site::Site;
use serde_json::{Value, json};

use super::failure::Failure;
use super::serve::reachable;
use super::{args, files, programme};

/// Browsers keep progress by address, so the port is always the same if it can be.
const DEFAULT_PORT: u16 = 7635;
/// Where the site is, seen from the program's folder: below a prefix such as /usr/local, and in
/// cargo's target folder.
const SITE_FOLDERS: [&str; 2] = ["../share/podlab/site", "../site"];
/// Packages have the site in the program, since some installers copy nothing else. `build.rs` makes
/// the list.
const BUILT_IN_SITE: &[(&str, &[u8])] = include!(concat!(env!("OUT_DIR"), "/site.rs"));
const NO_SITE: &str = "this podlab does not include the web app, which is built separately.
Run this in podlab's source folder. It needs Node 26 and Python 3, and takes about ten minutes:

  rustup target add wasm32-unknown-unknown
  node web/build.mjs --quick --debug
  cargo run -- web

To use the result with a podlab installed elsewhere, run `podlab web --site target/site`.
The packages in docs/start/install.md include the web app";
/// The file of a site that has its own lessons; `docs/reference/formats.md` describes it.
const LESSONS_FILE: &str = "lessons.json";
/// How the elements of `web/static/index.html` begin that name the site, and that describe it.
const TITLE_ELEMENTS: [&str; 2] = ["<title>", "<meta property=\"og:title\" content=\""];
const SUMMARY_ELEMENTS: [&str; 2] =
    ["<meta name=\"description\" content=\"", "<meta property=\"og:description\" content=\""];

pub fn web(args: &args::Web, out: &mut dyn Write) -> Result<u8, Failure> {
    let lessons = programme::lessons(&args.lessons)?;
    if args.export.is_some() || args.listen.is_some_and(|address| !address.ip().is_loopback()) {
        args.sharing.check_lessons(&args.lessons, &lessons)?;
    }

    let mut site = site(args.site.clone())?;
    let course = programme::course(&args.lessons)?;
    let course_text = course.and_then(|it| it.text_for(Reader::Visitor));
    if !lessons.is_empty() && !site.replace(LESSONS_FILE, lessons_file(&lessons, course_text)) {
        return Err(Failure::input(
            "this web app is from an older podlab version and does not support custom lessons",
        ));
    }
    if let Some(course) = course {
        name_after(&mut site, course);
    }

    if let Some(folder) = &args.export {
        export(&site, folder).with_context(|| folder.display().to_string())?;
        writeln!(out, "The site is in {}. Copy it to any static file server.", folder.display())?;
        if !lessons.is_empty() {
            writeln!(out, "Anyone who opens it can read your lessons, including their solutions.")?;
        }
        return Ok(0);
    }

    let listener = listen(args.listen)?;

    let address = reachable(listener.local_addr()?);
    let url = format!("http://{address}/");
    writeln!(out, "{url}")?;
    if args.listen.is_none() && address.port() != DEFAULT_PORT {
        writeln!(
            out,
            "Port {DEFAULT_PORT} is in use. The browser keeps separate progress for this address."
        )?;
    }
    if !args.no_open && open::that_detached(&url).is_err() {
        writeln!(out, "Could not start a browser; open the address manually.")?;
    }

    out.flush()?;
    site.serve(listener)?;
    Ok(0)
}

fn lessons_file(lessons: &[Arc<Scenario>], course: Option<String>) -> String {
    // Folders tell of the author's computer, so a file is named after its lesson.
    let entry = |lesson: &Arc<Scenario>| json!({"file": format!("{}.yaml", lesson.name()), "text": lesson.text});
    let lessons: Value = lessons.iter().map(entry).collect();
    match course {
        Some(course) => json!({"version": 2, "lessons": lessons, "course": course}).to_string(),
        None => json!({"version": 1, "lessons": lessons}).to_string(),
    }
}

/// Search engines and previews of a link read the page as it is served, and so does home until the
/// simulation has been downloaded.
fn name_after(site: &mut Site, course: &Course) {
    let index = site.files().find(|(name, _)| *name == "index.html");
    let Some(mut page) = index.map(|(_, bytes)| String::from_utf8_lossy(bytes).into_owned()) else {
        return;
    };
    page = page.replacen("<html ", "<html data-course ", 1);

    for (elements, text) in [(TITLE_ELEMENTS, &course.title), (SUMMARY_ELEMENTS, &course.summary)] {
        let text = escaped_html(text.get(Language::English).trim());
        for element in elements {
            if let Some((before, rest)) = page.split_once(element)
                && let Some(end) = rest.find(['<', '"'])
            {
                page = format!("{before}{element}{text}{}", &rest[end..]);
            }
        }
    }
    site.replace("index.html", page);
}

/// An earlier export is brought up to date. In any other folder, no file is replaced.
fn export(site: &Site, folder: &Path) -> anyhow::Result<()> {
    std::fs::create_dir_all(folder)?;
    let is_earlier_export = is_site(folder) && folder.join("module-file.js").is_file();
    if !is_earlier_export
        && let Some((name, _)) = site.files().find(|(name, _)| folder.join(name).exists())
    {
        anyhow::bail!("it already contains a different {name}; specify an empty folder");
    }

    for (name, bytes) in site.files() {
        files::write_shared_bytes(&folder.join(name), bytes)?;
    }
    Ok(())
}

fn listen(address: Option<SocketAddr>) -> anyhow::Result<TcpListener> {
    let defaults = [DEFAULT_PORT, 0].map(|port| SocketAddr::from((Ipv4Addr::LOCALHOST, port)));
    let addresses = if address.is_some() { address.as_slice() } else { &defaults };
    TcpListener::bind(addresses).with_context(|| {
        format!("cannot listen on {} (use --listen to choose another address)", addresses[0])
    })
}

pub(super) fn site(given: Option<PathBuf>) -> anyhow::Result<Site> {
    if given.is_none()
        && let Some(site) = Site::of_files(BUILT_IN_SITE)
    {
        return Ok(site);
    }
    let folder = site_folder(given)?;
    Site::read(&folder).with_context(|| folder.display().to_string())
}

/// `None` if this podlab has a site. Otherwise the command that builds one where it will be found.
pub(super) fn command_for_missing_site() -> anyhow::Result<Option<String>> {
    if !BUILT_IN_SITE.is_empty() || site_folder(None).is_ok() {
        return Ok(None);
    }
    let folder = std::env::current_exe()?.canonicalize()?.with_file_name(SITE_FOLDERS[0]);
    let build = format!("node web/build.mjs --quick --debug \"{}\"", folder.display());
    Ok(Some(format!("rustup target add wasm32-unknown-unknown && {build}")))
}

fn site_folder(given: Option<PathBuf>) -> anyhow::Result<PathBuf> {
    if let Some(folder) = given {
        ensure!(
            is_site(&folder),
            "{}: this folder does not contain the podlab web app; `node web/build.mjs FOLDER` \
             builds it",
            folder.display()
        );
        return Ok(folder);
    }
    // The program may have been started through a link.
    let program = std::env::current_exe()?.canonicalize()?;
    let mut folders = SITE_FOLDERS.into_iter().map(|folder| program.with_file_name(folder));
    folders.find(|folder| is_site(folder)).context(NO_SITE)
}

fn is_site(folder: &Path) -> bool {
    folder.join("service-worker.js").is_file()
}
