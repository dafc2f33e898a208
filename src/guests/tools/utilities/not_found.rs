//! `/usr/lib/command-not-found`, which bash calls for a command that it does not find: it explains
//! a tool that podlab lacks, or suggests one whose name is close.

use podlab_guest_common::missing_tools::advice_for_missing;
use podlab_machine::guest::Context;
use podlab_model::suggest::closest;

/// The exit code of a shell for a command that does not exist.
const NOT_FOUND: i32 = 127;

/// Programs that every Ubuntu has, which must not be answered as if they did not exist. Source: the
/// packages coreutils, util-linux, bsdutils, diffutils, procps, debianutils, gzip and grep.
const BASE_SYSTEM: &str = "arch b2sum base32 basenc blkid blockdev chcon choom chrt cksum csplit \
    diff3 dir dircolors expand factor findfs findmnt flock fmt fsck fstrim getopt groups hardlink \
    hostid ionice ipcmk ipcrm ipcs last link logger logname losetup lsipc lslocks lslogins lsmem \
    lsns mcookie mkfifo mkfs mknod mkswap mountpoint namei nice numfmt pathchk pidwait pinky \
    pivot_root pmap pr prlimit ptx pwdx renice rgrep run-parts runcon runuser script sdiff \
    setarch setpriv setsid sha224sum sha384sum shred slabtop stdbuf sum taskset tsort tty umount \
    uncompress unexpand unlink users vdir w wall whereis who wipefs zcmp zdiff zegrep zfgrep \
    zgrep zless zmore";

/// What podlab has to say about a tool that it lacks, with its last newline.
pub(crate) fn explanation(name: &str) -> Option<String> {
    let is_in_base_system = BASE_SYSTEM.split(' ').any(|own| own == name);
    let advice = advice_for_missing(name).or(is_in_base_system.then_some(""))?;
    let separator = if advice.is_empty() { "" } else { "\n" };
    let place = if matches!(name, "docker" | "podman") { "machine" } else { "simulation" };
    Some(format!("podlab: {name} is not part of this {place}.{separator}{advice}\n"))
}

/// `command-not-found [--] NAME [ARG]...`
pub(crate) fn command_not_found(context: &mut Context<'_, '_>) -> i32 {
    let Some(name) = context.argv[1..].iter().find(|word| *word != "--") else { return NOT_FOUND };

    let text = explanation(name).unwrap_or_else(|| {
        let hint =
            suggestion(name, context).map(|other| format!("podlab: did you mean {other}?\n"));
        format!("{name}: command not found\n{}", hint.unwrap_or_default())
    });
    context.err.extend(text.bytes());
    NOT_FOUND
}

fn suggestion(name: &str, context: &mut Context<'_, '_>) -> Option<String> {
    // Some command is one edit away from nearly every short word, and none from a very long one.
    if !(3..=32).contains(&name.len()) {
        return None;
    }

    let search_path = context.env.get("PATH")?.clone();
    let view = context.view().ok()?;
    let commands: Vec<_> =
        search_path.split(':').flat_map(|folder| view.list(folder).unwrap_or_default()).collect();
    let others = commands.iter().map(|command| &**command).filter(|command| *command != name);
    closest(name, others).map(str::to_owned)
}
