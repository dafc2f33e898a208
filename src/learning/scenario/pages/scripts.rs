//! How the scripts and assets of pages get onto the machines, and where their output goes.

use podlab_cluster::workstation::ScriptInput;
use podlab_cluster::{Cluster, Input};
use podlab_kubectl::words::quoted;

use super::check::CHECK_TIME_MAX;
use super::spec::{Pages, Source};
use crate::script::calls_in;

const SCRIPTS: &str = "/var/lib/killercoda";
const LOGS: &str = "/var/log/killercoda";

/// Between the numbers of the timeline and those of goals. Later ones are for the pages.
pub(super) const UPLOAD_SCRIPT: u64 = 1 << 42;

/// Of a log, so many bytes are read, from its end.
const LOG_BYTES: usize = 64 << 10;

/// Makes a script keep a record of the errors that it hides.
const WATCH: &str = include_str!("../../../../assets/workstation/watch-errors.bash");

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Role {
    Background,
    Verify,
}

/// A script of a page that runs out of sight.
pub(super) struct Hidden<'p> {
    pub(super) pages: &'p Pages,
    pub(super) page: usize,
    pub(super) role: Role,
}

impl Hidden<'_> {
    pub(super) fn source(&self) -> &Source {
        let page = self.pages.get(self.page);
        let source = match self.role {
            Role::Background => &page.background,
            Role::Verify => &page.verify,
        };
        source.as_ref().expect("the page has been looked at")
    }

    /// The file with its output and its errors.
    pub(super) fn log(&self) -> String {
        let role = if self.role == Role::Verify { "verify" } else { "background" };
        format!("{LOGS}/{}-{role}.log", self.pages.name(self.page))
    }

    /// The file with what [`WATCH`] has recorded.
    pub(super) fn record(&self) -> String {
        self.log() + ".errors"
    }

    /// The script is written anew for each run, so a learner cannot change a check.
    pub(super) fn start(&self, number: u64, is_watched: bool) -> Input {
        let source = self.source();
        let file = path(self.pages, self.page, source);

        let mut text = format!(
            "mkdir -p {LOGS} \"${{1%/*}}\" && rm -f \"$1\" && cat > \"$1\" && chmod +x \"$1\" || exit\n"
        );
        if is_watched {
            let watch = format!("{SCRIPTS}/watch-errors.bash");
            text += &format!("printf %s {} > {watch}; : > \"$3\"\n", quoted(WATCH));
            text += &format!("export BASH_ENV={watch} PODLAB_ERRORS=\"$3\"\n");
        }

        text += "exec ";
        if self.role == Role::Verify {
            text += &format!("timeout -k 1 {} ", CHECK_TIME_MAX.as_secs());
        }
        if is_bash(source) {
            text += "bash ";
        }
        text += "\"$1\" < /dev/null > \"$2\" 2>&1";

        Input::Script(ScriptInput {
            number,
            text,
            arguments: vec!["bash".to_owned(), file, self.log(), self.record()],
            stdin: source.content.clone().into(),
            ..ScriptInput::default()
        })
    }
}

/// Whether it has no `#!` line, or that of a shell.
pub(super) fn is_bash(source: &Source) -> bool {
    let first = source.content.lines().next().filter(|line| line.starts_with("#!"));
    first.is_none_or(|line| line.split_whitespace().any(|word| word.ends_with("sh")))
}

fn path(pages: &Pages, page: usize, source: &Source) -> String {
    let name =
        source.file.rsplit(['/', '\\']).next().filter(|name| !matches!(*name, "" | "." | ".."));
    format!("{SCRIPTS}/{}/{}", pages.name(page), name.unwrap_or("script.sh"))
}

/// The line that runs a foreground script. What it sets stays in the learner's shell, unless it
/// could end that.
pub(super) fn foreground_line(pages: &Pages, page: usize) -> String {
    let source = pages.get(page).foreground.as_ref().expect("the page has been looked at");
    let calls = calls_in(&source.content);
    let may_exit = calls.iter().any(|call| matches!(call.name(), Some("exit" | "set" | "exec")));

    let file = quoted(&path(pages, page, source)).replace(char::is_control, "?");
    format!("{} {file}", if may_exit { "bash" } else { "source" })
}

/// Puts the assets and the foreground scripts in their places. A script does the part that takes
/// time.
pub(crate) fn upload(pages: &Pages, cluster: &mut Cluster) -> Result<(), String> {
    let mut write = |path: &str, bytes| {
        cluster.write_workstation_file(path, bytes).map_err(|error| format!("{path}: {error}"))
    };

    for (index, page) in pages.iter().enumerate() {
        if let Some(source) = &page.foreground {
            write(&path(pages, index, source), source.content.clone().into())?;
        }
    }

    let mut script = String::new();
    for (index, asset) in pages.assets.iter().enumerate() {
        let target = podlab_cluster::workstation::absolute_path(&asset.path);
        let name = quoted(&target);
        let chmod = asset.chmod.iter().map(|mode| format!("chmod -- {} {name}\n", quoted(mode)));
        let chmod: String = chmod.collect();

        let Some(node) = &asset.node else {
            write(&target, asset.bytes())?;
            script += &chmod;
            continue;
        };

        let staged = format!("{SCRIPTS}/assets/{index}");
        write(&staged, asset.bytes())?;
        let there = format!("mkdir -p \"$(dirname {name})\" && cat > {name}\n{chmod}");
        script += &format!("ssh {} {} < {staged}\n", quoted(node), quoted(&there));
    }

    if !script.is_empty() {
        let input = ScriptInput { number: UPLOAD_SCRIPT, text: script, ..ScriptInput::default() };
        cluster.submit(Input::Script(input));
    }
    Ok(())
}

/// The end of a file of the learner's machine, without colours and other control characters.
pub(super) fn read_log(cluster: &Cluster, path: &str) -> String {
    let Some(bytes) = cluster.workstation().read_file(path) else { return String::new() };
    let text = String::from_utf8_lossy(&bytes[bytes.len().saturating_sub(LOG_BYTES)..]);

    let mut plain = String::new();
    let mut letters = text.chars().peekable();
    while let Some(letter) = letters.next() {
        match letter {
            '\x1b' if letters.next_if_eq(&'[').is_some() => {
                letters.find(|last| ('@'..='~').contains(last));
            }
            '\t' => plain += "  ",
            '\n' => plain.push(letter),
            _ if letter.is_control() => {}
            _ => plain.push(letter),
        }
    }
    plain
}
