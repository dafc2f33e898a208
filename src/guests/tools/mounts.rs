//! `mount` and `df`: what is mounted in the container, and how full it is.

use podlab_machine::guest::Context;
use podlab_machine::image::executable::Flavour;
use podlab_machine::kernel::mount_table::{MountEntry, mount_table};
use podlab_machine::options::Arguments;

use super::memory::human_size;

/// `mount`: only lists, because containers lack the privilege to mount.
pub(crate) fn mount(context: &mut Context<'_, '_>) -> i32 {
    let arguments = Arguments::parse(&context.argv[1..], "to");
    if !arguments.operands.is_empty() {
        context.print_error("permission denied (are you root?)");
        return 1;
    }

    for MountEntry { device, target, kind, options, .. } in
        mount_table(context.host, context.kernel)
    {
        if arguments.value('t').is_none_or(|kinds| kinds.split(',').any(|wanted| wanted == kind)) {
            context.print_line(&format!("{device} on {target} type {kind} ({options})"));
        }
    }
    0
}

/// `df [-h] [path…]`
pub(crate) fn df(context: &mut Context<'_, '_>) -> i32 {
    let (letters, operands) = context.options();
    let is_human = letters.contains('h');
    let is_gnu = context.flavour == Flavour::Gnu;
    let mut shown: Vec<MountEntry> = mount_table(context.host, context.kernel)
        .into_iter()
        .filter(|row| row.space.is_some())
        .collect();

    if operands.is_empty() {
        // Only the first mount point of the disk is listed.
        let mut seen = false;
        shown.retain(|row| row.device != "/dev/sda1" || !std::mem::replace(&mut seen, true));
    } else {
        let files: Vec<String> = operands.iter().map(|operand| context.path(operand)).collect();
        let all = shown;
        // A file lies on the deepest mount that contains it.
        let best = |file: &String| {
            (0..all.len())
                .filter(|at| contains_path(&all[*at], file))
                .max_by_key(|at| all[*at].target.len())
        };
        let mut indices: Vec<usize> = files.iter().filter_map(best).collect();
        indices.dedup();
        let numbered = all.into_iter().enumerate();
        shown = numbered.filter(|(at, _)| indices.contains(at)).map(|(_, row)| row).collect();
    }

    let size =
        |bytes: u64| if is_human { human_size(bytes, is_gnu) } else { (bytes / 1_024).to_string() };
    let mut lines: Vec<[String; 6]> = vec![[
        "Filesystem".into(),
        if is_human { "Size" } else { "1K-blocks" }.into(),
        "Used".into(),
        if is_human && is_gnu { "Avail" } else { "Available" }.into(),
        "Use%".into(),
        "Mounted on".into(),
    ]];

    for row in shown {
        let (total, used) = row.space.unwrap_or_default();
        let percent = if total == 0 { 0 } else { (u128::from(used) * 100).div_ceil(total.into()) };
        let free = total.saturating_sub(used);
        lines.push([
            row.device.into(),
            size(total),
            size(used),
            size(free),
            format!("{percent}%"),
            row.target,
        ]);
    }

    // busybox has fixed columns, GNU's are as wide as they must be.
    let min_widths =
        if is_gnu { [14, if is_human { 5 } else { 0 }, 5, 5, 4] } else { [20, 9, 9, 9, 4] };
    let width =
        |at: usize| lines.iter().map(|line| line[at].len()).max().unwrap_or(0).max(min_widths[at]);
    let [one, two, three, four, five] = [0, 1, 2, 3, 4].map(width);
    let text: String = lines
        .iter()
        .map(|[device, total, used, free, percent, target]| {
            format!("{device:<one$} {total:>two$} {used:>three$} {free:>four$} {percent:>five$} {target}\n")
        })
        .collect();

    context.print(&text);
    0
}

fn contains_path(row: &MountEntry, file: &str) -> bool {
    row.target == "/"
        || file == row.target
        || file.strip_prefix(&row.target).is_some_and(|rest| rest.starts_with('/'))
}
