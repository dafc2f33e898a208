//! `agnhost mounttest`: writes files and reports their file system, mode, owner and content.

use podlab_engine::{SimDuration, SimTime};
use podlab_guest_common::server::{Started, finished};
use podlab_machine::fs::view::NodeRef;
use podlab_machine::fs::{Errno, Meta};
use podlab_machine::guest::{Guest, GuestContext};
use podlab_machine::kernel::run::Step;
use podlab_pflag::{Text, flags};

use super::open_error;

const NEW_CONTENT: &str = "mount-tester new file\n";
/// The pause between two reads of `--file_content_in_loop`. Source: `mt.go`.
const PERIOD: SimDuration = SimDuration::from_secs(2);

/// `--file_content_in_loop`: reads a file again and again, to see a volume change.
#[derive(Clone, Debug)]
struct ReadLoop {
    path: String,
    due: SimTime,
    until: SimTime,
    stops_on_new_content: bool,
    earlier_step_failed: bool,
    last_read_failed: bool,
}

flags! {
    pub(super) struct Flags {
        fs_type: Text,
        new_file_0644: Text,
        new_file_0666: Text,
        new_file_0660: Text,
        new_file_0777: Text,
        file_mode: Text,
        file_perm: Text,
        file_owner: Text,
        file_content: Text,
        file_content_in_loop: Text,
        retry_time: Option<i64>,
        break_on_expected_content: Option<bool>,
    }
}

/// The order of the steps is fixed, whatever that of the flags.
pub(super) fn start(flags: &Flags, ctx: &mut GuestContext<'_, '_>) -> Started {
    let mut results = Vec::from_iter(flags.fs_type.non_empty().map(|path| file_system(path, ctx)));
    for (flag, mode) in [
        (&flags.new_file_0644, 0o644),
        (&flags.new_file_0666, 0o666),
        (&flags.new_file_0660, 0o660),
        (&flags.new_file_0777, 0o777),
    ] {
        results.extend(flag.non_empty().map(|path| create(path, mode, ctx)));
    }
    for (flag, shown) in [
        (&flags.file_mode, Shown::Mode),
        (&flags.file_perm, Shown::Permissions),
        (&flags.file_owner, Shown::Owner),
    ] {
        results.extend(flag.non_empty().map(|path| metadata(shown, path, ctx)));
    }
    results.extend(flags.file_content.non_empty().map(|path| content(path, ctx)));

    // A step that fails does not stop the others, and its error goes to standard output too.
    for Ok(line) | Err(line) in &results {
        ctx.println(line);
    }

    let earlier_step_failed = results.iter().any(Result::is_err);
    let Some(path) = flags.file_content_in_loop.non_empty() else {
        return finished(i32::from(earlier_step_failed));
    };

    let retry_time = flags.retry_time.unwrap_or(180).clamp(0, u32::MAX.into());
    Ok(Box::new(ReadLoop {
        path: path.to_owned(),
        due: ctx.now(),
        until: ctx.now() + SimDuration::from_secs(retry_time.unsigned_abs()),
        stops_on_new_content: flags.break_on_expected_content.unwrap_or(true),
        earlier_step_failed,
        last_read_failed: false,
    }))
}

fn file_system(path: &str, ctx: &mut GuestContext<'_, '_>) -> Result<String, String> {
    let full = ctx.absolute_path(path);
    // Other types are printed as their magic numbers. Source: statfs(2).
    let kind = match ctx.view().and_then(|view| view.file_system_type(&full)) {
        Ok("ext4") => "61267",
        Ok("overlay") => "2035054128",
        Ok(name) => name,
        Err(error) => return Err(format!("error from statfs({path:?}): {}", error.go_message())),
    };
    Ok(format!("mount type of {path:?}: {kind}"))
}

fn create(path: &str, mode: u16, ctx: &mut GuestContext<'_, '_>) -> Result<String, String> {
    let full = ctx.absolute_path(path);
    let written = ctx.view().and_then(|mut view| {
        let is_new = view.find(&full).is_err();
        view.truncate(&full)?;
        view.write(&full, None, NEW_CONTENT.as_bytes())?;
        if is_new { view.set_meta(&full, |meta| meta.mode = mode) } else { Ok(()) }
    });
    written
        .map_err(|error| format!("error writing new file {path:?}: {}", open_error(path, error)))?;
    content(path, ctx)
}

enum Shown {
    Mode,
    Permissions,
    Owner,
}

fn metadata(shown: Shown, path: &str, ctx: &mut GuestContext<'_, '_>) -> Result<String, String> {
    let full = ctx.absolute_path(path);
    let found = ctx.view().and_then(|view| match view.find(&full)? {
        NodeRef::File(file) => Ok((file.meta, "")),
        NodeRef::Directory(folder) => Ok((folder.meta, "d")),
        NodeRef::Link(_) => Err(Errno::NotFound),
    });
    let (Meta { mode, owner, group, .. }, kind) = found.map_err(|error| {
        format!("error from Stat({path:?}): stat {path}: {}", error.go_message())
    })?;

    Ok(match shown {
        Shown::Mode => format!("mode of file {path:?}: {}", format_mode(kind, mode)),
        Shown::Permissions => format!("perms of file {path:?}: {}", format_mode("", mode & 0o777)),
        Shown::Owner => format!("owner UID of {path:?}: {owner}\nowner GID of {path:?}: {group}"),
    })
}

/// Go's `FileMode.String`, which puts setuid, setgid and sticky in front.
fn format_mode(kind: &str, mode: u16) -> String {
    let mut bits = "ugtrwxrwxrwx"
        .chars()
        .zip((0..12).rev())
        .map(|(letter, bit)| (mode >> bit & 1 == 1).then_some(letter));
    let front: String = kind.chars().chain(bits.by_ref().take(3).flatten()).collect();
    format!("{front:-<1}{}", bits.map(|letter| letter.unwrap_or('-')).collect::<String>())
}

fn content(path: &str, ctx: &mut GuestContext<'_, '_>) -> Result<String, String> {
    let bytes = ctx.read(path).map_err(|error| {
        format!("error reading file content for {path:?}: {}", open_error(path, error))
    })?;
    Ok(format_content(path, &bytes))
}

fn format_content(path: &str, bytes: &[u8]) -> String {
    format!("content of file {path:?}: {}", String::from_utf8_lossy(bytes))
}

impl Guest for ReadLoop {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        if ctx.now() < self.due {
            return Step::until(Some(self.due));
        }
        if ctx.now() >= self.until {
            return Step::exit(i32::from(self.earlier_step_failed || self.last_read_failed));
        }

        let path = &self.path;
        let read = ctx.read(&self.path);
        self.last_read_failed = read.is_err();
        ctx.println(&match &read {
            Ok(bytes) => format_content(path, bytes),
            Err(error) => {
                format!("Error reading file {path}: {}, retrying", open_error(path, *error))
            }
        });

        match read.ok().filter(|_| self.stops_on_new_content) {
            Some(bytes) if *bytes == NEW_CONTENT.as_bytes() => {
                return Step::exit(i32::from(self.earlier_step_failed));
            }
            Some(_) => {
                ctx.println(&format!("Unexpected content. Expected: {NEW_CONTENT}. Retrying"))
            }
            None => {}
        }

        self.due = ctx.now() + PERIOD;
        Step::until(Some(self.due))
    }
}
