//! The flags of the real kubectl. Those that a verb here lacks are named as not modelled, and never
//! as unknown.

use std::sync::LazyLock;

use crate::flags::{FlagSpec, Name, ValueKind};

const TEXT: &str = include_str!("../../../../assets/kubernetes/kubectl-flags.txt");

/// Without one of these a command still does what was asked, so it goes on after a warning. Any
/// other ends it: `set image --local` must not change the cluster.
const HARMLESS: &str = "allow-missing-template-keys cascade detach-keys force grace-period \
    openapi-patch show-managed-fields timeout wait windows-line-endings";

/// Each command that has flags, with their spellings. The global ones belong to `*`.
pub(crate) fn commands() -> impl Iterator<Item = (&'static str, &'static str)> {
    static COMMANDS: LazyLock<Vec<(&str, &str)>> = LazyLock::new(|| {
        let lines = TEXT.lines().filter(|line| !line.starts_with('#'));
        lines.filter_map(|line| line.split_once(": ")).collect()
    });
    COMMANDS.iter().copied()
}

/// The flags of a real command, and then the global ones.
pub(crate) fn of(path: &str) -> Vec<FlagSpec> {
    let line = |path: &str| commands().find(|(command, _)| *command == path);
    let lines = [line(path), line("*")].into_iter().flatten();
    lines.flat_map(|(_, flags)| flags.split(' ')).map(parse).collect()
}

/// Drops the flags that the real command lacks. They come from structs that commands share.
pub(super) fn retain_real(path: &str, specs: &mut Vec<FlagSpec>) {
    // `rolling-update` is no longer a command of kubectl.
    let Some((_, line)) = commands().find(|(command, _)| *command == path) else { return };
    let real: Vec<FlagSpec> = line.split(' ').map(parse).collect();
    specs.retain(|spec| real.iter().any(|real| real.name == spec.name));
}

pub(super) fn is_subcommand(group: &str, name: &str) -> bool {
    commands().any(|(path, _)| path.split_once(' ') == Some((group, name)))
}

pub(super) fn is_harmless(name: Name) -> bool {
    HARMLESS.split(' ').any(|harmless| name.is(harmless))
}

/// Reads `o,output=` or `local`.
fn parse(spelling: &'static str) -> FlagSpec {
    let (letter, long) = spelling.split_once(',').unwrap_or(("", spelling));
    let kind = if long.ends_with('=') { ValueKind::Text } else { ValueKind::Switch };
    let spec = FlagSpec::new(long.trim_end_matches('='), letter.chars().next(), None);
    FlagSpec { is_ignored: true, ..spec.of_kind(kind) }
}
