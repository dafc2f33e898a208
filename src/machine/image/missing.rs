//! The programs of real images that podlab lacks, which must not be answered as if they did not
//! exist.

/// Programs that podlab lacks and that both busybox and Debian's base system have.
/// Source: `busybox --list`.
const IN_EVERY_IMAGE: &str = "arch blkid blockdev expand factor findfs fstrim getopt groups \
    hostid ionice link logger logname losetup mkfifo mknod mkswap nice \
    pivot_root renice run-parts setpriv setsid shred taskset tty \
    umount unexpand unlink who";
const IN_BUSYBOX: &str = "busybox uudecode uuencode";
const IN_COREUTILS: &str = "csplit numfmt";

/// Whether podlab lacks a program that a real image with a shell has.
#[must_use]
pub fn is_missing_from_image(name: &str, has_busybox: bool) -> bool {
    let is_in = |list: &str| list.split(' ').any(|own| own == name);
    is_in(IN_EVERY_IMAGE) || is_in(if has_busybox { IN_BUSYBOX } else { IN_COREUTILS })
}
