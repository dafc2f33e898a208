//! `podlab fetch`: downloads files ahead of time, so that the sandbox has them offline.

use std::io::Write;
use std::path::{Path, PathBuf};

use anyhow::{Context, ensure};
use serde::Deserialize;

use podlab_model::limits::BUNDLE_BYTES;
use podlab_scenario::words::download::{EXAMPLES, canonical};

use super::client::{self, Reach};
use super::store::Store;
use crate::failure::Failure;
use crate::{NOT_MET, disk_folder};

/// Where a clone of the site has the examples.
const EXAMPLES_IN_CLONE: &str = "content/en/examples";
/// Source: GitHub's REST API, "Get a tree".
const LIST_OF_EXAMPLES: &str = "https://api.github.com/repos/kubernetes/website/git/trees/main:content/en/examples?recursive=1";

#[derive(Debug, clap::Args)]
pub(crate) struct Fetch {
    /// The URLs to download. Cached copies are replaced.
    #[arg(value_name = "URL", required_unless_present = "examples")]
    urls: Vec<String>,
    /// Download all files under https://k8s.io/examples/, which the kubernetes.io docs use.
    #[expect(rustdoc::bare_urls, reason = "the comment is the help text")]
    #[arg(long)]
    examples: bool,
    /// With --examples: copy them from a clone of github.com/kubernetes/website instead.
    #[arg(long, value_name = "FOLDER", requires = "examples")]
    from: Option<PathBuf>,
    /// Allow downloads from this computer and private networks.
    #[arg(long)]
    fetch_private: bool,
}

#[derive(Deserialize)]
struct Tree {
    tree: Vec<TreeEntry>,
    truncated: bool,
}

#[derive(Deserialize)]
struct TreeEntry {
    path: String,
    #[serde(rename = "type")]
    kind: String,
}

/// Returns 0 if every file is kept.
pub(crate) fn fetch(args: &Fetch, out: &mut dyn Write) -> Result<u8, Failure> {
    let store = Store::in_data_folder()
        .ok_or_else(|| Failure::input("there is no folder for downloads; set PODLAB_DATA"))?;
    let reach = if args.fetch_private { Reach::Anywhere } else { Reach::Public };
    let get = |url: &str| client::get(url, reach, BUNDLE_BYTES);

    let mut urls = args.urls.clone();
    if let Some(clone) = &args.from {
        let count = copy_examples(clone, &store)?;
        writeln!(out, "saved {count} examples from {}", clone.display())?;
    } else if args.examples {
        let listed = get(LIST_OF_EXAMPLES).and_then(|list| examples_in(&list));
        urls.extend(listed.map_err(|error| {
            Failure::input(format!(
                "cannot list the examples on GitHub: {error:#}. Use --from to copy them from a \
                 clone"
            ))
        })?);
    }

    let mut code = 0;
    for url in urls {
        match get(&url).and_then(|content| store.keep(&canonical(&url), &content)) {
            Ok(()) => writeln!(out, "saved {url}")?,
            Err(error) => {
                writeln!(out, "{url} was not downloaded: {error:#}")?;
                code = NOT_MET;
            }
        }
    }
    Ok(code)
}

fn examples_in(list: &[u8]) -> anyhow::Result<Vec<String>> {
    let Tree { tree, truncated } =
        serde_json::from_slice(list).context("the response is not a Git tree")?;
    ensure!(!truncated, "the list is incomplete");
    let files = tree.into_iter().filter(|entry| entry.kind == "blob");
    Ok(files.map(|entry| format!("{EXAMPLES}{}", entry.path)).collect())
}

/// Takes the clone, or its folder of examples. Returns their number.
fn copy_examples(clone: &Path, store: &Store) -> Result<usize, Failure> {
    let inner = clone.join(EXAMPLES_IN_CLONE);
    let is_examples = clone.canonicalize().is_ok_and(|real| real.ends_with("examples"));
    if !inner.is_dir() && !is_examples {
        let name = clone.display();
        return Err(Failure::input(format!(
            "{name}: it does not contain the folder {EXAMPLES_IN_CLONE}"
        )));
    }

    let folder = disk_folder::open(if inner.is_dir() { &inner } else { clone })?;
    let paths = folder.files().map_err(Failure::input)?;
    for path in &paths {
        let content = folder.bytes(path).map_err(Failure::input)?;
        store.keep(&format!("{EXAMPLES}{path}"), &content)?;
    }
    Ok(paths.len())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_files_of_githubs_tree_are_the_examples_that_pages_name() {
        let list = br#"{"sha": "1", "truncated": false, "tree": [
            {"path": "pods", "type": "tree"}, {"path": "pods/simple-pod.yaml", "type": "blob", "size": 9}]}"#;

        assert_eq!(
            examples_in(list).unwrap(),
            [canonical("https://k8s.io/examples/pods/simple-pod.yaml")]
        );
        assert!(examples_in(br#"{"truncated": true, "tree": []}"#).is_err());
    }
}
