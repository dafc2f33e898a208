//! Checks of source conventions: dependencies between crates, and module docs.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use podlab_engine::Sort;

/// The folders of `src`, the lowest layer first.
const LAYERS: [&str; 8] =
    ["base", "api", "machine", "components", "guests", "cluster", "learning", "faces"];

/// The parts of a cluster that talk to each other through the API server alone.
const COMPONENTS: &[&str] =
    &["scheduler", "controllers", "kubelet", "network", "storage", "monitoring"];

fn sources(folder: &Path) -> Vec<PathBuf> {
    let mut found = Vec::new();
    let mut entries: Vec<_> =
        fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()).collect();
    entries.stable_sort();
    for path in entries {
        if path.is_dir() {
            found.extend(sources(&path));
        } else if path.extension().is_some_and(|extension| extension == "rs") {
            found.push(path);
        }
    }
    found
}

fn root() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR"))
}

/// The folders of a layer's crates, below `src`.
fn crates_of(layer: &str) -> Vec<String> {
    let folder = root().join("src").join(layer);
    if folder.join("Cargo.toml").is_file() {
        return vec![layer.to_owned()];
    }
    let names = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().file_name());
    names.map(|name| format!("{layer}/{}", name.display())).collect()
}

fn manifest_in(folder: &str) -> String {
    fs::read_to_string(root().join("src").join(folder).join("Cargo.toml")).unwrap()
}

fn package_name(manifest: &str) -> String {
    manifest.split("name = ").nth(1).unwrap().split('"').nth(1).unwrap().to_owned()
}

/// The workspace dependencies in a crate's manifest. Cargo itself rejects cycles.
fn dependencies(folder: &str) -> Vec<String> {
    let manifest = manifest_in(folder);
    let tables = manifest.split("\n[").filter(|table| table.starts_with("dependencies]"));
    tables
        .flat_map(str::lines)
        .filter(|line| line.contains("workspace = true"))
        .filter_map(|line| Some(line.split_once(['.', ' '])?.0.to_owned()))
        .collect()
}

fn assert_no_violations(violations: &[String]) {
    assert!(violations.is_empty(), "\n{}\n", violations.join("\n"));
}

#[test]
fn a_layer_uses_only_those_below_it() {
    let mut violations = Vec::new();
    for (index, layer) in LAYERS.iter().enumerate() {
        let above = LAYERS[index + 1..].iter().flat_map(|layer| crates_of(layer));
        let above: Vec<String> = above.map(|folder| package_name(&manifest_in(&folder))).collect();

        for folder in crates_of(layer) {
            for used in dependencies(&folder).iter().filter(|used| above.contains(used)) {
                violations.push(format!("src/{folder} may not use {used}, of a higher layer"));
            }
        }
    }
    assert_no_violations(&violations);
}

#[test]
fn components_never_use_each_other() {
    let mut violations = Vec::new();
    for name in COMPONENTS {
        let used = dependencies(&format!("components/{name}"));
        assert!(
            used.contains(&"podlab-model".to_owned()),
            "the manifest of {name} is read wrongly: {used:?}"
        );
        for other in COMPONENTS.iter().filter(|other| used.contains(&format!("podlab-{other}"))) {
            violations.push(format!("{name} may not use {other}; talk through the API"));
        }
    }
    assert_no_violations(&violations);
}

/// So that an edit of awk, jq or nginx recompiles its crate and the top, and nothing between.
#[test]
fn only_the_top_depends_on_the_programs_of_containers() {
    let mut cargo = Command::new(env!("CARGO"));
    cargo.args(["tree", "--workspace", "--offline", "--locked", "--edges=normal", "--prefix=none"]);
    for name in ["tools", "jq", "screen", "web", "apps", "admin"] {
        cargo.arg(format!("--invert=podlab-guest-{name}"));
    }
    let output = cargo.current_dir(root()).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));

    let tree = String::from_utf8(output.stdout).unwrap();
    let names = tree.lines().filter_map(|line| Some(line.split_once(' ')?.0));
    let above: BTreeSet<_> = names.filter(|name| !name.starts_with("podlab-guest-")).collect();
    assert_eq!(above, BTreeSet::from(["podlab", "podlab-guests", "podlab-web"]));
}

#[test]
fn only_the_model_uses_the_wire_types() {
    let mut violations = Vec::new();
    for name in LAYERS.iter().flat_map(|layer| crates_of(layer)) {
        if name != "api/model" && dependencies(&name).contains(&"k8s-openapi".to_owned()) {
            violations.push(format!("src/{name}: say podlab_model::core::…, not k8s_openapi"));
        }
    }
    assert_no_violations(&violations);
}

/// The folders of the crates that depend on a library.
fn users_of(library: &str) -> Vec<String> {
    let crates = LAYERS.iter().flat_map(|layer| crates_of(layer));
    crates.filter(|folder| dependencies(folder).iter().any(|used| used == library)).collect()
}

#[test]
fn only_the_faces_use_the_libraries_of_a_terminal() {
    for library in ["ratatui", "crossterm"] {
        let users = users_of(library);
        assert!(users.contains(&"faces/tui".to_owned()), "the manifests are read wrongly");
        assert!(users.iter().all(|folder| folder.starts_with("faces/")), "{library}: {users:?}");
    }
}

#[test]
fn markdown_is_parsed_in_one_crate() {
    assert_eq!(users_of("pulldown-cmark"), ["learning/scenario"]);
}

#[test]
fn a_file_says_what_it_is() {
    let mut violations = Vec::new();
    for file in sources(&root().join("src")) {
        let relative = file.strip_prefix(root()).unwrap().display().to_string();
        let text = fs::read_to_string(&file).unwrap();
        if !text.starts_with("//!") {
            violations.push(format!("{relative}: begin with //! and say what it models"));
        }
    }
    assert_no_violations(&violations);
}

/// The manifest of the crate that a source file belongs to.
fn manifest_of(source: &Path) -> PathBuf {
    let mut manifests = source.ancestors().map(|folder| folder.join("Cargo.toml"));
    manifests.find(|manifest| manifest.is_file()).unwrap()
}

/// Otherwise such an assertion would never be checked, or would be published with the site.
#[test]
fn a_crate_with_debug_assertions_has_them_on_in_tests_and_off_in_the_module() {
    let workspace = fs::read_to_string(root().join("Cargo.toml")).unwrap();
    let table = |name: &str| workspace.split("\n[").find(|table| table.starts_with(name)).unwrap();

    let mut violations = Vec::new();
    for path in [sources(&root().join("src")), sources(&root().join("web/src"))].concat() {
        if !fs::read_to_string(&path).unwrap().contains("debug_assert") {
            continue;
        }

        let name = package_name(&fs::read_to_string(manifest_of(&path)).unwrap());
        for (profile, is_on) in [("profile.dev.package]", true), ("profile.web.package]", false)] {
            let line = format!("{name}.debug-assertions = {is_on}");
            if !table(profile).lines().any(|own| own == line) {
                violations.push(format!("{}: add `{line}` to [{profile}", path.display()));
            }
        }
    }
    assert_no_violations(&violations);
}

/// `test = false` saves building a test binary, and would hide a unit test that is added later.
#[test]
fn a_crate_without_a_test_binary_has_no_unit_test() {
    let mut violations = Vec::new();
    for path in sources(&root().join("src")) {
        let manifest = manifest_of(&path);
        let has_no_binary = fs::read_to_string(&manifest).unwrap().contains("\ntest = false");
        if has_no_binary && fs::read_to_string(&path).unwrap().contains("#[test]") {
            violations.push(format!(
                "{} has a test; remove `test = false` from {}",
                path.display(),
                manifest.display()
            ));
        }
    }
    assert_no_violations(&violations);
}

/// Whether the line, or an item around it, has an attribute like `#[cfg(unix)]`.
fn is_only_for_unix(lines: &[&str], index: usize) -> bool {
    let indent = |index: usize| lines[index].len() - lines[index].trim_start().len();
    let above = lines[..index].iter().rev().map(|line| line.trim_start());
    let mut attributes = above.take_while(|line| line.starts_with(['#', '/']));
    let is_guard = |line: &str| {
        line.starts_with("#[cfg(")
            && !line.contains("not(")
            && (line.contains("unix") || line.contains("linux"))
    };

    // A signature of several lines ends with a line that begins with `)`.
    let begins_item = |index: usize| lines[index].trim_start().starts_with(char::is_alphabetic);
    let around = (0..index).rfind(|other| begins_item(*other) && indent(*other) < indent(index));
    attributes.any(is_guard) || around.is_some_and(|around| is_only_for_unix(lines, around))
}

/// Whether the `mod` line of this file, or of a module above it, has such an attribute.
fn is_module_only_for_unix(file: &Path) -> bool {
    let module = if file.ends_with("mod.rs") { file.parent().unwrap() } else { file };
    let declaration = format!("mod {};", module.file_stem().unwrap().display());
    let folder = module.parent().unwrap();

    let parents = ["mod.rs", "lib.rs", "main.rs"].map(|name| folder.join(name));
    parents.into_iter().chain([folder.with_extension("rs")]).any(|parent| {
        let Ok(text) = fs::read_to_string(&parent) else { return false };
        let lines: Vec<&str> = text.lines().collect();
        let index = lines.iter().position(|line| line.ends_with(&declaration));
        index.is_some_and(|it| is_only_for_unix(&lines, it) || is_module_only_for_unix(&parent))
    })
}

/// The gate runs on Linux, where the compiler does not notice a missing `#[cfg(unix)]`.
#[test]
fn what_only_unix_has_is_not_compiled_for_windows() {
    let paths = ["os", "signal"].map(|module| format!("{module}::unix"));

    let mut violations = Vec::new();
    for file in ["src", "tests", "benches"].iter().flat_map(|it| sources(&root().join(it))) {
        let text = fs::read_to_string(&file).unwrap();
        let lines: Vec<&str> = text.lines().collect();

        for (index, line) in lines.iter().enumerate() {
            let uses_unix = paths.iter().any(|path| line.contains(path));
            if uses_unix && !is_only_for_unix(&lines, index) && !is_module_only_for_unix(&file) {
                violations.push(format!("{}:{}: add #[cfg(unix)]", file.display(), index + 1));
            }
        }
    }
    assert_no_violations(&violations);
}

/// The workflows run only on GitHub, and that of a release only once it is too late.
#[test]
fn a_release_waits_for_the_tests_and_names_no_file_after_its_tag() {
    let text = fs::read_to_string(root().join(".github/workflows/release.yml")).unwrap();
    let jobs = &podlab_model::yaml::read("release.yml", &text).unwrap()[0].value["jobs"];

    assert_eq!(jobs["tests"]["uses"], "./.github/workflows/ci.yml");
    assert_eq!(jobs["github"]["needs"], serde_json::json!(["tests", "packages"]));
    for job in ["pages", "pypi"] {
        assert_eq!(jobs[job]["needs"], "github");
    }

    // Python writes the version 0.2.0-rc.1 as 0.2.0rc1.
    assert!(!jobs["pypi"].to_string().contains("GITHUB_REF_NAME"));
    assert!(jobs["github"].to_string().contains("--prerelease"));
}

#[test]
fn binstall_looks_for_a_zip_on_each_windows() {
    let manifest = fs::read_to_string(root().join("Cargo.toml")).unwrap();
    for processor in ["x86_64", "aarch64"] {
        let line = format!("overrides.{processor}-pc-windows-msvc.pkg-fmt = \"zip\"");
        assert!(manifest.lines().any(|own| own == line), "{line}");
    }
}
