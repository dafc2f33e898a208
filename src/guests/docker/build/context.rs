//! What a build starts from: the Dockerfile, and the folder without what `.dockerignore` names.
//!
//! Source: moby/patternmatcher; buildx, `build/opt.go`; podman, `cmd/podman/common/build.go`.

use podlab_guest_common::pattern;
use podlab_machine::fs::{Directory, Errno, Node, path};

use crate::daemon::Call;
use crate::tool::{Failure, Tool};
use crate::tree;

#[derive(Clone, Debug, Default)]
pub(super) struct Context {
    /// The absolute path of the folder.
    pub(super) path: String,
    /// All of the folder.
    pub(super) whole: Directory,
    /// What is left of it for `COPY`.
    pub(super) files: Directory,
    /// The absolute path and the length of the file that has left the rest out.
    pub(super) ignore_file: Option<(String, usize)>,
}

#[derive(Clone, Debug)]
pub(super) struct Source {
    /// Without its folder.
    pub(super) name: String,
    /// `None` for standard input.
    path: Option<String>,
    pub(super) bytes: Result<Vec<u8>, Errno>,
}

struct Rule {
    parts: Vec<String>,
    /// It begins with `!`.
    is_exception: bool,
}

pub(super) fn read(call: &Call<'_>) -> Result<(Context, Source), Failure> {
    let (tool, line) = (call.tool, call.line);
    let file = line.flags.build.file.get();
    // podman takes the folder of the Dockerfile, or else the present one.
    let beside = file.and_then(|file| file.rsplit_once('/')).map(|(folder, _)| folder);
    let typed = line.operands.first().map(String::as_str).or(beside).unwrap_or(".");

    if typed.contains("://") || typed.starts_with("git@") {
        return Err(Failure::not_modelled("a context from the internet"));
    }
    if typed == "-" {
        return Ok((Context::default(), from_input(call)));
    }

    let folder = call.absolute(typed);
    let Ok(Node::Directory(whole)) = call.find(typed) else {
        return Err(tool.error(&tool.pick(
            format!(
                "ERROR: failed to build: unable to prepare context: path \"{typed}\" not found"
            ),
            format!("context must be a directory: \"{folder}\""),
        )));
    };

    let source = match file {
        Some("-") => from_input(call),
        _ => from_file(call, &folder, file)?,
    };
    Ok((Context::new(call, folder, whole, &source), source))
}

fn from_input(call: &Call<'_>) -> Source {
    Source { name: "Dockerfile".to_owned(), path: None, bytes: Ok(call.invocation.input.clone()) }
}

fn from_file(call: &Call<'_>, folder: &str, file: Option<&str>) -> Result<Source, Failure> {
    let inside = |name: &str| path::absolute(folder, name);
    let candidates = match (call.tool, file) {
        (Tool::Docker, Some(file)) => vec![call.absolute(file)],
        (Tool::Docker, None) => vec![inside("Dockerfile"), inside("dockerfile")],
        (Tool::Podman, Some(file)) => vec![call.absolute(file), inside(file)],
        (Tool::Podman, None) => vec![inside("Containerfile"), inside("Dockerfile")],
    };

    let found = candidates.iter().find(|path| call.find(path).is_ok()).unwrap_or(&candidates[0]);
    call.check_length(found)?;
    let bytes = call.read(found).map(|bytes| bytes.to_vec());
    match (&bytes, call.tool, file) {
        (Err(_), Tool::Podman, None) => Err(call.tool.error(&format!(
            "no Containerfile or Dockerfile specified or found in context directory, {folder}: no \
             such file or directory"
        ))),
        (Err(error), Tool::Podman, Some(_)) => {
            Err(call.tool.error(&format!("stat {found}: {}", error.go_message())))
        }
        _ => {
            Ok(Source { name: path::base_name(found).to_owned(), path: Some(found.clone()), bytes })
        }
    }
}

impl Context {
    fn new(call: &Call<'_>, path: String, whole: Directory, source: &Source) -> Self {
        let mut candidates: Vec<String> =
            source.path.iter().map(|dockerfile| format!("{dockerfile}.dockerignore")).collect();
        if call.tool == Tool::Podman {
            candidates.push(path::absolute(&path, ".containerignore"));
        }
        candidates.push(path::absolute(&path, ".dockerignore"));

        let read = |file: String| {
            Some((tree::read_text(call.machine.host_files(), "/", &file).ok()?, file))
        };
        let Some((text, file)) = candidates.into_iter().find_map(read) else {
            return Self { path, files: whole.clone(), whole, ignore_file: None };
        };

        let rules: Vec<Rule> = text.lines().filter_map(Rule::parse).collect();
        let files = without_ignored(&whole, &mut Vec::new(), &rules);
        Self { path, whole, files, ignore_file: Some((file, text.len())) }
    }
}

/// `above` is the path of the folder.
fn without_ignored(folder: &Directory, above: &mut Vec<String>, rules: &[Rule]) -> Directory {
    let mut kept = tree::emptied(folder);
    for (name, node) in folder.iter() {
        above.push(name.to_string());
        // The last rule that matches decides.
        let rule = rules.iter().rfind(|rule| rule.covers(above));
        let is_ignored = rule.is_some_and(|rule| !rule.is_exception);

        let node = match node {
            // An exception may keep a file in a folder that is ignored.
            Node::Directory(inner) => Some(without_ignored(inner, above, rules))
                .filter(|inner| !is_ignored || !inner.is_empty())
                .map(Node::Directory),
            _ => (!is_ignored).then_some(node.clone()),
        };
        if let Some(node) = node {
            kept.put(&[name], node).expect("a plain name is below no file");
        }
        above.pop();
    }
    kept
}

impl Rule {
    fn parse(line: &str) -> Option<Self> {
        let text = (!line.starts_with('#')).then_some(line.trim())?;
        let excepted = text.strip_prefix('!');
        let parts = path::parts("/", excepted.unwrap_or(text).trim());
        (!parts.is_empty()).then_some(Self { parts, is_exception: excepted.is_some() })
    }

    /// Whether it matches the path, or a folder above it.
    fn covers(&self, path: &[String]) -> bool {
        // At `n`: whether the parts so far match the first `n` names.
        let mut reached = vec![false; path.len() + 1];
        reached[0] = true;

        for part in &self.parts {
            let mut next = vec![false; reached.len()];
            for count in 0..reached.len() {
                next[count] = if part == "**" {
                    reached[count] || count > 0 && next[count - 1]
                } else {
                    count > 0 && reached[count - 1] && pattern::matches(part, &path[count - 1])
                };
            }
            reached = next;
        }
        reached[1..].contains(&true)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_rule_begins_at_the_top_unless_it_has_two_stars() {
        let covers = |rule, name| Rule::parse(rule).unwrap().covers(&path::parts("/", name));
        assert!(covers("*.md", "README.md") && !covers("*.md", "docs/a.md"));
        assert!(covers("**/*.md", "README.md") && covers("**/*.md", "docs/old/a.md"));
        assert!(covers("/docs/", "docs/a.md") && !covers("docs", "site/docs"));
    }
}
