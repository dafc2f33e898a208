//! The modules of the app and of its terminal front end have an order, as crates do. It is that of
//! the table in the documentation of their parent.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use regex::Regex;

/// A crate, and a module in it whose children are ordered. That is empty for the crate itself.
const ORDERED: [(&str, &str); 4] = [
    ("src/learning/app", ""),
    ("src/learning/app", "update"),
    ("src/faces/tui", ""),
    ("src/faces/tui", "app"),
];

fn matches(pattern: &str, text: &str) -> Vec<String> {
    Regex::new(pattern).unwrap().captures_iter(text).map(|found| found[1].to_owned()).collect()
}

fn order_in(parent: &str) -> Vec<String> {
    let cells = matches(r"(?m)^//! \|([^|]*)\|", parent);
    matches(r"`(\w+)`", &cells.concat())
}

/// The files of a module, without those of its tests.
fn files_of(module: &Path) -> Vec<PathBuf> {
    if !module.is_dir() {
        return vec![module.with_extension("rs")];
    }
    let entries = fs::read_dir(module).unwrap().map(|entry| entry.unwrap().path());
    let sources = entries.filter(|path| {
        let is_source = path.is_dir() || path.extension().is_some_and(|ending| ending == "rs");
        is_source && path.file_stem().unwrap() != "tests"
    });
    sources.flat_map(|path| files_of(&path)).collect()
}

/// Every path in a source that begins with `crate` or `super`, from the root of the crate.
fn paths_in(source: &str, module: &[&str]) -> Vec<Vec<String>> {
    let code = source.split("#[cfg(test)]\nmod tests {").next().unwrap();
    let code = Regex::new(r"(?m)^ *//.*$").unwrap().replace_all(code, "");

    let mut paths = Vec::new();
    for written in matches(r"\b((?:crate|super)(?:::\w+)*(?:::\{[^;]*\})?)", &code) {
        let (stem, group) = written.split_once("::{").unwrap_or((&written, ""));
        let mut path = module.to_vec();
        for segment in stem.split("::") {
            match segment {
                "crate" => path.clear(),
                "super" => _ = path.pop(),
                name => path.push(name),
            }
        }

        let stem = Vec::from_iter(path.into_iter().map(str::to_owned));
        for name in matches(r"(?:^|,)\s*(\w+)", group) {
            paths.push([stem.clone(), vec![name]].concat());
        }
        paths.push(stem);
    }
    paths
}

fn violations(root: &Path, parent: &str) -> Vec<String> {
    let folder = root.join(parent);
    let own = if parent.is_empty() { "lib.rs" } else { "mod.rs" };
    let source = fs::read_to_string(folder.join(own)).unwrap();

    let order = order_in(&source);
    let mut declared = BTreeSet::from_iter(matches(r"(?m)^(?:pub\S* )?mod (\w+);", &source));
    declared.remove("tests");
    assert_eq!(BTreeSet::from_iter(order.clone()), declared, "the table in {}", folder.display());

    let mut found = Vec::new();
    for (place, name) in order.iter().enumerate() {
        for file in files_of(&folder.join(name)) {
            let relative = file.strip_prefix(root).unwrap().with_extension("");
            let segments = relative.iter().map(|segment| segment.to_str().unwrap());
            let module = Vec::from_iter(segments.filter(|segment| *segment != "mod"));

            for path in paths_in(&fs::read_to_string(&file).unwrap(), &module) {
                let is_forbidden = match &path[..] {
                    // What the root of a crate re-exports would hide where it comes from.
                    [used, ..] if parent.is_empty() => !order[..=place].contains(used),
                    [first, used, ..] => first == parent && order[place + 1..].contains(used),
                    _ => false,
                };
                if is_forbidden {
                    found.push(format!("{} may not use {}", file.display(), path.join("::")));
                }
            }
        }
    }
    found
}

#[test]
fn a_module_uses_only_those_before_it() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let found = ORDERED.map(|(folder, parent)| violations(&root.join(folder), parent)).concat();
    assert!(found.is_empty(), "\n{}\n", found.join("\n"));
}

#[test]
fn a_use_of_a_later_module_is_found_however_it_is_written() {
    for (low, count) in [
        ("use crate::low::Own;", 0),
        ("use crate::high::Thing;", 1),
        ("use super::{low, high};", 1),
        ("fn call() { super::high::work() }", 1),
        ("use crate::Thing;", 1),
    ] {
        let root = tempfile::tempdir().unwrap();
        let write = |name, text| fs::write(root.path().join(name), text).unwrap();
        write("lib.rs", "//! | `low` [`high`] | two |\nmod high;\npub mod low;\n");
        write("high.rs", "use crate::low::Own;");
        write("low.rs", low);
        assert_eq!(violations(root.path(), "").len(), count, "{low}");
    }
}
