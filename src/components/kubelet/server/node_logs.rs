//! The kubelet's `/logs/`: the files below `/var/log` of its machine.
//!
//! Source: `pkg/kubelet/kubelet.go`, `logServer`, which is Go's `http.FileServer`. **Not
//! modelled:** queries of the journal.

use podlab_engine::percent;
use podlab_machine::Machine;
use podlab_machine::fs::{Directory, Node, content, path};
use podlab_machine::http::decode_path;

/// The content type and the body; `None` if there is no such file.
pub(super) fn serve(below: &str, machine: &Machine) -> Option<(&'static str, String)> {
    // Cleaned on its own, so that `..` does not lead out of the folder.
    let below = path::absolute("/", &decode_path(below));

    match machine.host_files_with_logs().follow(&format!("/var/log{below}"))? {
        Node::Directory(folder) => Some(("text/html; charset=utf-8", listing(folder))),
        Node::File(file) => {
            let text = match content::whole(&below, file) {
                Ok(bytes) => String::from_utf8_lossy(&bytes).into_owned(),
                Err(refusal) => format!("podlab: {refusal}\n"),
            };
            Some(("text/plain; charset=utf-8", text))
        }
        _ => None,
    }
}

fn listing(folder: &Directory) -> String {
    let mut page = String::from(
        "<!doctype html>\n<meta name=\"viewport\" content=\"width=device-width\">\n<pre>\n",
    );
    for (name, node) in folder.iter() {
        let slash = if matches!(node, Node::Directory(_)) { "/" } else { "" };
        let target = percent::encode(name.as_bytes());
        let text = html_escape::encode_text(name);
        page.push_str(&format!("<a href=\"{target}{slash}\">{text}{slash}</a>\n"));
    }
    page + "</pre>\n"
}
